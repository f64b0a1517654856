//! What the app shows below its header.
//!
//! Moving to another screen adds an entry to the browser's history, whereas acting in a run only rewrites the address. A
//! run that makes way for a lesson waits in `web/session/src/session/store/previous_runs.rs`.

use std::rc::Rc;

use glassraft_experiments::Experiment;
use glassraft_lessons::scene::SceneSource;
use glassraft_lessons::timing::Timing;
use glassraft_share::{TableStart, link};

use super::assignment::OpenAssignment;
use super::exercise::{Exercise, PracticeLink};
use super::experiment::WatchedTrial;
use super::explore_query::Query;
use super::rule_mistake::Mistake;
use super::search::SearchRequest;

/// One of the four places in the header.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Destination {
    Cluster,
    Learn,
    Exam,
    Teach,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Screen {
    /// The user's own run, or that of a lesson or a task.
    Run,
    Learn,
    Exam,
    Teach,
    /// A lesson that plays on several systems.
    SideBySide(Rc<SceneSource>),
    /// The editor for a table of logs.
    Table,
    /// A lesson that plays an example from the table.
    TableExample,
    /// A lesson that asks the class about the table.
    TableVote,
    /// The list of all rules and their changes.
    Changes,
    Change(Mistake),
    ChangeLesson(Mistake),
    /// An election with given numbers, as they are typed.
    Timing(Rc<str>),
    /// The exhaustive search.
    Explore(Rc<Query>),
    /// A lesson that plays what the search has found.
    ExploreLesson(Rc<Query>),
    /// A generated question, or the lesson about it.
    Practice(Rc<Exercise>),
    Assignment(OpenAssignment),
    /// The trace of a student's lab, or the offer to open one.
    Trace,
    /// The chart of many runs.
    Experiment(Rc<Experiment>),
    /// One of the runs of an experiment.
    Trial(Rc<WatchedTrial>),
}

impl Screen {
    /// Whether the screen is a lesson that leads back to a table, a changed rule, a search or a generated question, or a trial that leads
    /// back to its chart.
    pub fn is_lesson(&self) -> bool {
        matches!(
            self,
            Self::TableExample
                | Self::TableVote
                | Self::ChangeLesson(_)
                | Self::ExploreLesson(_)
                | Self::Trial(_)
        ) || matches!(self, Self::Practice(exercise) if exercise.lesson.is_some())
    }

    /// Whether the run is in sight. Otherwise it waits.
    pub fn shows_run(&self) -> bool {
        *self == Self::Run || self.is_lesson()
    }

    /// The name in the address of a screen that is never presented, such as one that only offers others.
    pub fn name(&self) -> Option<&'static str> {
        match self {
            Self::Learn => Some("learn"),
            Self::Exam => Some("exam"),
            Self::Teach => Some("teach"),
            Self::Changes => Some("changes"),
            Self::Timing(_) => Some("timing"),
            Self::Explore(_) => Some(Query::NAME),
            Self::Trace => Some("trace"),
            _ => None,
        }
    }

    /// The screen that a fragment names, unless opening it depends on what the browser has stored.
    pub fn from_fragment(fragment: &str) -> Option<Self> {
        if let Some(Ok((source, _))) = SceneSource::from_fragment(link::split_moment(fragment).0) {
            return source
                .is_for_several()
                .then(|| Self::SideBySide(Rc::new(source)));
        }
        if let Some(line) = fragment.split('&').next()?.strip_prefix("timing=") {
            return Some(Self::Timing(
                Timing::line_in_address(&line.replace('+', " ")).into(),
            ));
        }
        [
            Self::Learn,
            Self::Exam,
            Self::Teach,
            Self::Changes,
            Self::Trace,
        ]
        .into_iter()
        .find(|screen| screen.name() == Some(fragment))
        .or_else(|| Mistake::from_fragment(fragment).map(Self::Change))
        .or_else(|| Some(Self::Explore(Query::from_fragment(fragment)?.into())))
    }

    /// Whether a fragment names a screen behind which the run waits, or a request that leaves the run open.
    pub fn is_cover(fragment: &str) -> bool {
        Self::from_fragment(fragment).is_some()
            || TableStart::text_in(fragment).is_some()
            || OpenAssignment::from_fragment(fragment).is_some()
            || Experiment::from_fragment(fragment).is_some()
            || SearchRequest::from_fragment(fragment).is_some()
            || PracticeLink::read(fragment).is_some()
    }
}
