//! Looks for the reason why a test hung or was too slow.
//!
//! The tester disturbs a cluster on purpose, so almost anything may happen for a while. It gives up only when a fault
//! lasts, which is why most signs count only if they last until the end. Each file goes through the events once or
//! twice, and keeps a fixed amount of state for each node or pair of nodes.
//!
//! A departure blames a step, whereas an observation only states a fact about a test that is not known to have passed,
//! and suggests causes. `Verdict::findings` and `Summary` rank both for the program and the app.

mod causes;
mod elections;
mod handlers;
mod messages;
mod notes;
mod progress;
mod repair;
mod run;
mod starts;
mod timers;

pub use notes::counted;

use crate::observation::Observation;
use crate::trace::Test;
use crate::verdict::Outcome;
use notes::Notes;
use run::Run;

impl Test {
    /// How the test ended.
    #[must_use]
    pub fn outcome(&self) -> Outcome {
        match self.end {
            Some(end) if end.has_failed => Outcome::Failed,
            Some(_) => Outcome::Passed,
            None if self.version >= 2 => Outcome::Unfinished,
            None if self.is_said_to_have_failed => Outcome::Failed,
            None => Outcome::Unknown,
        }
    }

    pub(crate) fn observations(&self) -> Vec<Observation> {
        if self.outcome() == Outcome::Passed {
            return Vec::new();
        }
        let run = Run::of(self, self.outcome().is_failure());
        let mut notes = Notes::default();
        handlers::observe(&run, &mut notes);
        starts::observe(&run, &mut notes);
        messages::observe(&run, &mut notes);
        // A stuck node also stops elections and commits, and their usual causes would mislead.
        if !notes.has_stuck_node() {
            repair::observe(&run, &mut notes);
            elections::observe(&run, &mut notes);
            timers::observe(&run, &mut notes);
            progress::observe(&run, &mut notes);
        }
        notes.ranked(run.has_failed)
    }
}
