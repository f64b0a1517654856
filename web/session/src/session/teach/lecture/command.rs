//! The commands of a lecturer.

use std::rc::Rc;

use glassraft_lessons::lecture::{LecturePlace, LectureSource};
use glassraft_lessons::lesson::BuiltInLesson;

/// A command of a lecturer.
#[derive(Clone, Debug, PartialEq)]
pub enum LectureCommand {
    Plan(PlanCommand),
    /// Follow *Next* from a slide, or from the end of a lesson.
    TurnOnwards(Turn),
    /// Follow *Back* from a slide, or from the start of a lesson.
    TurnBackwards(Turn),
    /// Blank the screen, or show it again.
    ToggleBlank,
    /// The systems side by side have shown their verdicts, or hidden them.
    VerdictsShown(bool),
    /// Open the speaker's window, or close it.
    ShowSpeaker(bool),
}

/// A command about the plan of a lecture.
#[derive(Clone, Debug, PartialEq)]
pub enum PlanCommand {
    /// Present a lecture from its title slide.
    Open(Rc<LectureSource>),
    /// Present a lecture from the place that its link names.
    OpenAt(Rc<LectureSource>, LecturePlace),
    /// Jump to the part with this index.
    GoTo(usize),
    /// Show the place at which the lecturer began to improvise.
    Return,
    ResetClock,
    End,
}

/// Where a key leads, if that is not another pause of the lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Turn {
    /// From the last pause to the takeaway, or back.
    Takeaway,
    /// To the part of the lecture with this index.
    Part(usize),
    /// To a neighbouring lesson of the course.
    Lesson(&'static BuiltInLesson),
    /// From the end of an improvised lesson back to the lecture.
    Plan,
    /// Nothing lies in this direction.
    Nowhere,
}
