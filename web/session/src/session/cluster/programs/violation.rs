//! Why a student's program has broken a promise.

use std::rc::Rc;

use glassraft_lessons::lesson::recorded_faults;
use glassraft_run::check::{Explanation, to_explain};
use glassraft_world::Action;

use crate::{texts, words};

use super::Programs;

impl Programs<'_> {
    /// The faults up to the broken promise as a lesson, for `glassraft soak --program`.
    pub fn recorded_test(&self) -> String {
        let run = self.0.run();
        let Some((promise, at)) = to_explain(self.0.console.observer()) else {
            let title = texts::violation::test_of_run().to_owned();
            return recorded_faults(run, title, run.now()).to_string();
        };
        let end = run.trace().get(at).map_or(run.now(), |event| event.at);
        let title = texts::violation::test_of_promise(words::promises::name(promise));
        recorded_faults(run, title.text(), end).to_string()
    }

    /// Whether a user has delayed, dropped or duplicated a message. Such a fault cannot be repeated.
    pub fn has_message_faults(&self) -> bool {
        let mut taken = self.0.run().recording().actions.iter();
        taken.any(|taken| matches!(taken.action, Action::Message { .. }))
    }

    /// The moments that explain a broken promise, whether the shown moment is before or after it.
    pub(crate) fn explanation(&self) -> Option<Rc<Explanation>> {
        self.0
            .caches
            .explanation(&self.0.branches, self.0.console.observer())
    }
}
