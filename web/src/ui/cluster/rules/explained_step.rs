//! Which step is explained at the shown moment.

use glassraft_explanation::stop::Stop;
use glassraft_lessons::lesson::ViewKind;
use glassraft_run::RaftStep;

use crate::session::{Insight, View};
use crate::words::rules::{Reasoning, explain, explain_stop};

/// What the panel explains.
pub(crate) enum Explained<'a> {
    Stop(&'a Stop),
    /// Between two stops, the Logs view has the latest step of Raft as its caption, and so do the rules of a lesson.
    Step(&'a RaftStep),
}

impl<'a> Explained<'a> {
    pub(crate) fn of(view: &'a View, insight: &'a Insight) -> Option<Self> {
        let latest = || view.throttled.step.as_deref().map(Self::Step);
        let shows_steps = view.picture == ViewKind::Logs
            || view.seen_by().is_some()
            || view.throttled.lesson.is_some();
        if insight.stop.is_none()
            && insight.outcome.is_none()
            && insight.phase.is_none()
            && shows_steps
        {
            return latest();
        }
        if insight.shows_table {
            return None;
        }
        insight.subject.as_deref().map(Self::Stop)
    }

    pub(super) fn step(&self) -> Option<&'a RaftStep> {
        match self {
            Self::Stop(stop) => stop.step.as_deref(),
            Self::Step(step) => Some(step),
        }
    }
}

/// Why the node has done what the caption says.
pub(super) fn reasoning(view: &View, insight: &Insight) -> Option<Reasoning> {
    if view.is_question_open() {
        return None;
    }
    Some(match Explained::of(view, insight)? {
        Explained::Stop(stop) => explain_stop(stop, &view.setup),
        Explained::Step(step) => explain(step, &view.setup),
    })
}
