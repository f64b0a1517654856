//! What the app shows below its header, and whose it is.
//!
//! The address, a reload, *Back*, *Share*, *Sessions*, *Present* and a class's vote all read the [`Screen`]. The matches here name every
//! variant, so that the compiler asks what each of them means for a new screen.
//!
//! Moving to another screen adds an entry to the browser's history, whereas acting in a run only rewrites the address. The user's own
//! run waits meanwhile in `web/session/src/session/store/shelf.rs`.

use std::rc::Rc;

use glassraft_experiments::Experiment;
use glassraft_lessons::lesson::LessonSource;
use glassraft_lessons::timing::Timing;
use glassraft_share::{TableStart, link};
use serde::{Deserialize, Serialize};

use super::assignment::OpenAssignment;
use super::exercise::{Exercise, PracticeLink};
use super::experiment::WatchedTrial;
use super::explore_query::Query;
use super::rule_mistake::Mistake;
use super::search::SearchRequest;

/// One of the four places in the header.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Destination {
    Cluster,
    Learn,
    Exam,
    Teach,
}

/// The screen from which a run was opened, and to which closing that run leads.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WayBack {
    pub destination: Destination,
    /// The fragment of the screen's address; `None` for the first page of the destination.
    pub fragment: Option<String>,
}

/// What a screen has that the user can take along.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shareable {
    Nothing,
    Link,
    LinkAndPicture,
    /// A run, which has a link, pictures, videos, handouts, a file and its events.
    Run,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Screen {
    /// The user's own run, to which *Cluster* leads. Only the user's explicit choice replaces it.
    OwnRun,
    /// A lesson, which may be a part of a lecture or a question of a quiz.
    Lesson,
    Task,
    /// A slide of a lecture.
    Slide,
    /// A run that another screen has opened, such as the cluster that starts from a table.
    Example(Rc<WayBack>),
    Learn,
    Exam,
    Teach,
    /// A lesson that plays on several systems.
    SideBySide(Rc<LessonSource>),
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
    /// Whether the screen has a run that is in sight. Otherwise the run waits.
    pub fn shows_run(&self) -> bool {
        self.shareable() == Shareable::Run
    }

    /// Whether the screen is a lesson that a table, a changed rule, a search or a generated question has made, or a trial of a chart.
    /// Its run is put away as soon as the user moves to another screen.
    pub fn is_generated(&self) -> bool {
        self.shows_run()
            && !matches!(
                self,
                Self::OwnRun | Self::Lesson | Self::Task | Self::Slide | Self::Example(_)
            )
    }

    /// What *Share* and *Sessions* act on.
    pub fn shareable(&self) -> Shareable {
        match self {
            Self::OwnRun
            | Self::Lesson
            | Self::Task
            | Self::Slide
            | Self::Example(_)
            | Self::Trial(_)
            | Self::TableExample
            | Self::TableVote
            | Self::ChangeLesson(_)
            | Self::ExploreLesson(_) => Shareable::Run,
            Self::Practice(exercise) if exercise.lesson.is_some() => Shareable::Run,
            Self::Practice(_) | Self::Table | Self::Experiment(_) => Shareable::LinkAndPicture,
            Self::Change(_) | Self::SideBySide(_) | Self::Timing(_) | Self::Explore(_) => {
                Shareable::Link
            }
            // In an assignment, a student would take the link for the one to hand in.
            Self::Assignment(_)
            | Self::Learn
            | Self::Exam
            | Self::Teach
            | Self::Changes
            | Self::Trace => Shareable::Nothing,
        }
    }

    /// Whether the screen can be shown on a projector, without the header.
    pub fn can_be_presented(&self) -> bool {
        self.name().is_none() && self.shareable() != Shareable::Nothing
    }

    /// Whether the screen asks questions on which a class can vote.
    pub fn has_votes(&self) -> bool {
        match self {
            Self::Lesson
            | Self::Slide
            | Self::SideBySide(_)
            | Self::TableExample
            | Self::TableVote
            | Self::ChangeLesson(_)
            | Self::ExploreLesson(_) => true,
            Self::Practice(exercise) => exercise.lesson.is_some(),
            Self::OwnRun
            | Self::Task
            | Self::Example(_)
            | Self::Trial(_)
            | Self::Learn
            | Self::Exam
            | Self::Teach
            | Self::Table
            | Self::Changes
            | Self::Change(_)
            | Self::Timing(_)
            | Self::Explore(_)
            | Self::Assignment(_)
            | Self::Trace
            | Self::Experiment(_) => false,
        }
    }

    /// The place in the header to which the screen belongs.
    pub fn destination(&self) -> Destination {
        match self {
            Self::OwnRun => Destination::Cluster,
            Self::Example(back) => back.destination,
            Self::Learn
            | Self::Lesson
            | Self::Task
            | Self::SideBySide(_)
            | Self::Assignment(_)
            | Self::Experiment(_)
            | Self::Trial(_)
            | Self::Trace => Destination::Learn,
            Self::Exam
            | Self::Table
            | Self::TableExample
            | Self::TableVote
            | Self::Changes
            | Self::Change(_)
            | Self::ChangeLesson(_)
            | Self::Timing(_)
            | Self::Explore(_)
            | Self::ExploreLesson(_)
            | Self::Practice(_) => Destination::Exam,
            Self::Teach | Self::Slide => Destination::Teach,
        }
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
        if let Some(Ok((source, _))) = LessonSource::from_fragment(link::split_moment(fragment).0) {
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
