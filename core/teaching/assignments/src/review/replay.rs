//! Replays a run that a student has handed in.

use std::rc::Rc;

use glassraft_base::{Behaviour, Micros};
use glassraft_lessons::task::{AFTERMATH_US, Judge, Task};
use glassraft_run::{Recording, Replay, ReplayTarget};
use glassraft_share::{Start, limits, link};

/// How long a run is played after its last action if its link names a later moment: an hour, in µs.
const MAX_AFTERMATH_US: Micros = 3_600_000_000;

/// A run that is being replayed under a judge.
pub struct Review {
    replay: Replay,
    judge: Judge,
}

impl Review {
    /// Starts to replay the link of a run.
    ///
    /// # Errors
    /// The link is damaged, or the run does not begin as the task does.
    pub fn begin(task: &Task, run: &str) -> Result<Self, String> {
        let recording = link::decode(run, Start::default()).map_err(|error| error.to_string())?;
        let prepared = task.prepare_for(&recording).map_err(|error| error.reason)?;
        let last_action = recording.actions.last();
        let last_at = last_action.map_or(0, |last| last.at).max(prepared.start.at);
        let shown_at = link::split_moment(run).1.map_or(0, |shown| shown.at);
        let end = shown_at.clamp(last_at + AFTERMATH_US, last_at + MAX_AFTERMATH_US);
        let replay = Replay::new(Rc::new(recording), ReplayTarget::Time(end));
        Ok(Self {
            replay: replay.map_err(|error| error.to_string())?,
            judge: Judge::new(Rc::new(prepared)),
        })
    }

    /// Replays a little, and returns whether the judge has seen enough.
    ///
    /// # Errors
    /// The run is too long, or has an action that is impossible.
    pub fn advance(&mut self) -> Result<bool, String> {
        let progress = self.replay.advance(|| true);
        let run = self.replay.run();
        self.judge.observe(run);
        let is_too_long = self.judge.has_given_up() || run.steps() > limits::MAX_STEPS;
        match progress {
            _ if self.judge.solved().is_some() => Ok(true),
            _ if is_too_long => Err("the run is longer than tasks allow".to_owned()),
            Err(reason) => Err(format!("the run cannot be replayed: {reason}")),
            Ok(reached) => Ok(reached.done),
        }
    }

    /// The judge, which holds what was found so far.
    #[must_use]
    pub fn judge(&self) -> &Judge {
        &self.judge
    }

    /// The whole run.
    #[must_use]
    pub fn recording(&self) -> &Recording {
        self.replay.recording()
    }

    /// A note if the run has an older behaviour, under which the task may have been easier.
    #[must_use]
    pub fn behaviour_note(&self) -> Option<String> {
        let own = self.recording().setup.behaviour;
        let present = Behaviour::PRESENT;
        (own < present).then(|| format!("recorded under the older behaviour {own} (now {present})"))
    }
}
