//! The commands of the exam tools.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_lessons::timing::Timing;
use glassraft_logs::{Table, TableError};
use glassraft_practice::{Kind, LessonForm, Value};
use glassraft_world::orders::{RuleChange, Setting};

use crate::model::{Asked, Mistake, Query, Searched, TableTopic};

/// A command to one of the exam tools.
#[derive(Clone, Debug, PartialEq)]
pub enum ExamCommand {
    Practice(PracticeCommand),
    Table(TableCommand),
    Change(ChangeCommand),
    Explore(ExploreCommand),
}

/// A command in the practice, or one that leads there.
#[derive(Clone, Debug, PartialEq)]
pub enum PracticeCommand {
    /// Ask a new question, from now on only of this kind if one is given.
    Next(Option<Kind>),
    /// Ask a new question about the same rule.
    AnotherLikeThis,
    /// Answer the part of the question with this index, or take its answer back.
    Enter(usize, Option<Value>),
    Check,
    /// Open the lesson in which real nodes answer the question.
    Play(LessonForm),
}

/// A command in the editor for a table of logs, or one that leads there.
#[derive(Clone, Debug, PartialEq)]
pub enum TableCommand {
    Open,
    /// Open the editor with the logs that the run shows.
    EditLogs,
    /// The text of the field after a keystroke.
    Type(String),
    /// A whole new text.
    Replace(String),
    /// The result of a change in the grid.
    Edit(Result<Table, TableError>),
    Undo,
    Ask(Asked),
    /// Open the lesson in which the leader repairs its followers.
    PlayRepair,
    /// Hide the answers on these topics, and show the others.
    Cover(Vec<TableTopic>),
    /// Choose a variant of Raft for `Start`.
    Vary(Setting),
    /// Open the lesson that plays the storyboard on real nodes.
    Play,
    /// Open the lesson that puts the questions to a vote.
    AskClass,
    /// Start a run of the paper's Raft from the table.
    Start,
    /// Start that run in manual mode, and open the form that hands this node a message.
    Hand(NodeId),
    /// Show who leads with the timeouts and delays of this line.
    Time(String),
    /// Start a run with these timeouts and delays.
    StartTimed(Timing),
}

/// A command on the page about a changed rule, or one that leads there.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ChangeCommand {
    ShowAll,
    Show(Mistake),
    /// Hide the verdict, or reveal it.
    Cover(bool),
    /// Open the lesson that plays the storyboard on real nodes.
    Play(RuleChange),
    /// Open the lesson that puts the verdict to a vote.
    AskClass(RuleChange),
    /// Open the task of finding the harm.
    Find(RuleChange),
    /// Let the nodes make the mistake from now on, or no longer.
    Switch(Mistake, bool),
    /// Open the editor for a table, from which the nodes will start with the change.
    UseInTable(RuleChange),
}

/// A command about the exhaustive search.
#[derive(Clone, Debug, PartialEq)]
pub enum ExploreCommand {
    /// Show the form with these contents.
    Show(Rc<Query>),
    /// Remember an outcome, so that it is still there after a visit to another screen.
    Keep(Rc<Searched>),
    /// Open the lesson with this Markdown, which plays a finding.
    Play(String),
}
