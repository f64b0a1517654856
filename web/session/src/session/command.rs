//! Commands of the user to the session.

use std::rc::Rc;

use glassraft_assignments::Work;
use glassraft_base::{Micros, NodeId};
use glassraft_console::EntryId;
use glassraft_experiments::Experiment;
use glassraft_lessons::lesson::{LessonSource, ViewKind};
use glassraft_lessons::questions::{Arrangement, WhatIf};
use glassraft_run::{BranchId, Recording, StepKind};
use glassraft_share::backup::Backup;
use glassraft_share::{Position, Start};
use glassraft_world::{Action, Setup, SystemKind};

use crate::model::{
    ClientWrite, Destination, FuturesCommand, Inspection, Item, Notice, PageView, Prompt, QuizKind,
    SearchRequest, SessionToOpen, Speed, Tab, TaskToOpen, Theme, TrialId,
};
use crate::texts::Voice;

use super::cluster::client_form::FormCommand;
use super::cluster::why_state::WhyCommand;
use super::exam::{ChangeCommand, ExamCommand, ExploreCommand, PracticeCommand, TableCommand};
use super::learn::lab_trace::TraceSource;
use super::teach::class::ClassCommand;
use super::teach::lecture::{LectureCommand, PlanCommand};

/// A command of the user.
#[derive(Clone, Debug, PartialEq)]
pub enum SessionCommand {
    // Time.
    TogglePlay,
    SetSpeed(Speed),
    /// Pause, and take a step of the chosen size.
    Step,
    /// Pause, and take such a step back.
    StepBack,
    /// Pause, and show the next event of the chosen kind, even if the steps go by phases.
    SmallStep,
    /// Pause, and show the previous event of that kind.
    SmallStepBack,
    /// Pause, so that not even an action lets the run play on.
    Freeze,
    /// Pause, and show what has come of the last action.
    SkipToOutcome,
    /// Step to events of this kind, or else by phases.
    SetStepKind(Option<StepKind>),
    /// Shows the same moment in another view.
    ShowView(ViewKind),
    /// Shows only what a node knows, or everything again.
    SeeAs(Option<NodeId>),
    /// Give most of the Cluster view to the catalogs, or return it to the logs.
    EnlargeCatalogs(bool),
    /// Pause, and show the moment at this time.
    Seek(Micros),
    /// Pause, and show the moment after this many events.
    GoTo(u64),
    /// Pause, and show this moment.
    ShowMoment(Position),
    /// Show the event or time that this text names, and run to it if it is in the future.
    GoToMoment(String),
    /// Show the newest moment.
    ToLive,
    /// Run until this condition holds.
    RunUntil(String),
    /// Remove the result of the last `RunUntil`.
    DismissResult,
    /// Let time pass until all commands of the console have ended.
    FinishCommands,
    /// Cancel background work, and stop waiting for a condition or for commands.
    Cancel,

    // Runs and sessions.
    /// Start the same run again, without its actions.
    RestartRun,
    /// Start a run with the default settings.
    StartRun(Start),
    StartRunWith(Rc<Setup>),
    /// Start a run with the default settings and a new seed. The present one is kept.
    StartFresh,
    /// Start a fresh run with this many nodes. The present run is kept.
    StartFreshWith(u8),
    /// Start a fresh run of this system. The present run is kept.
    StartFreshOn(SystemKind),
    /// Start a new cluster of this system, and ask it a question.
    AskOf(SystemKind, WhatIf),
    /// Exchange the run with the one that was shown before it.
    SwapRuns,
    /// Open the run of the app's address.
    OpenAddress,
    /// Open the lesson, task or screen with this fragment, which the search has found.
    OpenFound(String),
    /// Open the text of a file: a link, a scenario or a session.
    OpenFile(Rc<String>),
    /// Show a backup, and start a cluster with it.
    OpenBackup(Rc<Backup>),
    OpenSession(Rc<SessionToOpen>),

    // Lessons.
    /// Open a lesson and play it to its first pause.
    OpenLesson(Rc<LessonSource>),
    /// Continue the lesson, or return to it.
    NextPause,
    /// Show the pause before, or return to the lesson.
    PreviousPause,
    /// Show the present pause of the lesson again.
    ReturnToLesson,
    /// Choose an answer to the question of the lesson.
    Guess(usize),
    LeaveLesson,
    /// Show a moment of a recorded run, and go on from there.
    GoOnFrom(Rc<Recording>, Position),
    /// Open one run of a comparison, and play it from this moment with its verdict beside it.
    PlayFrom(Rc<Recording>, Position, String),

    /// A command about the path, a quiz or a task.
    Learn(LearnCommand),

    Assignment(AssignmentCommand),

    /// A command about a table of logs, a changed rule, the exhaustive search or a generated question.
    Exam(ExamCommand),

    /// A command about the trace of a lab.
    Trace(TraceCommand),
    Experiment(ExperimentCommand),

    /// A command about the class that votes.
    Class(ClassCommand),

    /// Asks something in place of the sentence above the view, or shows that sentence again.
    Ask(Option<Prompt>),
    /// Changes the client's form.
    Form(FormCommand),
    /// A command of the lecturer.
    Lecture(LectureCommand),
    /// Shows something of a test of programs in place of the view, or the view again.
    Inspect(Inspection),

    // Branches.
    SwitchBranch(BranchId),
    /// Show a branch after this many events.
    ShowBranchAt(BranchId, u64),
    RenameBranch(BranchId, String),
    DeleteBranch(BranchId),
    /// Restore the branch that was deleted last.
    UndeleteBranch,
    /// Compute the trace hash of every branch.
    HashBranches,
    /// Find the first event that differs in two branches.
    CompareBranches([BranchId; 2]),

    // The cluster.
    /// Crash a running node, restart a crashed one.
    ToggleNode(NodeId),
    Act(Vec<Action>),
    /// Ask a question of the class, which pauses the run, or change the members.
    Arrange(Arrangement),
    Futures(FuturesCommand),
    /// Ask why something in the picture is as it is.
    Why(WhyCommand),
    /// Pause, and return to the moment before the last action.
    Undo,
    Redo,
    /// Exchange the run with the one that its last action has replaced after an *Undo*.
    SwapEndings,

    // The console.
    /// Run a line at the prompt of a node.
    SubmitLine(NodeId, String),
    /// Run a line at the prompt of a node, and close the form that has made the line.
    RunLine(NodeId, String),
    /// Run a line at the prompt of a node, pause, and show the step that it causes with its rules.
    ExplainLine(NodeId, String),
    /// Send this write, and close the form that has made it.
    Write(ClientWrite),
    /// Pause, send this write, and show its first step.
    StepThrough(ClientWrite),
    /// Send a line to a command that reads input; `None` is the end of input.
    TypeInput(EntryId, Option<String>),
    /// Interrupt a command, as Ctrl-C does.
    StopCommand(EntryId),
    /// Add a file that commands can read.
    AddFile(String, Rc<Vec<u8>>),

    // The rest of the app.
    ShowNotice(Notice),
    DismissNotice,
    /// Open the search, or close it.
    Search(Option<SearchRequest>),
    ShowPage(PageView),
    Go(Destination),
    /// Leave the screen that covers the run, for the one from which the user came.
    Close,
    /// Open the drawer with this tool.
    ShowTab(Tab),
    ToggleDrawer,
    ToggleRoutineMessages,
    SetVoice(Voice),
    SetTheme(Theme),
}

/// A command of a student.
#[derive(Clone, Debug, PartialEq)]
pub enum LearnCommand {
    /// Open a task, or a lesson where the student has left it.
    Open(Item),
    /// The verdicts of the systems side by side are shown, which finishes their lesson.
    FinishSideBySide,
    StartQuiz(QuizKind),
    /// Remove the result of the last quiz.
    DismissQuiz,
    OpenTask(TaskToOpen),
    /// Play the solution of the task.
    WatchSolution,
    /// Begin another attempt at the task.
    RestartTask,
    /// Show the next hint of the task.
    ShowHint,
    /// Leave the task, or return to its assignment.
    LeaveTask,
}

/// A command on the page of an assignment, or one that leads there.
#[derive(Clone, Debug, PartialEq)]
pub enum AssignmentCommand {
    /// Make this work the user's own, and show it.
    Resume(Rc<Work>),
    /// Store a changed answer or explanation.
    Save(Rc<Work>),
    /// Store what has been entered into the parts of the question with this variant, even if some are still open.
    Enter(u64, Vec<Option<glassraft_practice::Value>>),
    /// Ask for the student's name again.
    ChangeStudent,
    OpenTask(TaskToOpen),
}

/// A command about the trace of a lab.
#[derive(Clone, Debug, PartialEq)]
pub enum TraceCommand {
    /// Read this trace, and show its first finding.
    Open(Rc<TraceSource>),
    /// Show this line.
    GoTo(u32),
    /// Take so many steps, or go back if the number is negative.
    Step(i32),
}

/// A command about an experiment.
#[derive(Clone, Debug, PartialEq)]
pub enum ExperimentCommand {
    /// Show the page of this experiment.
    Show(Rc<Experiment>),
    /// Open the run of one trial.
    Watch(Rc<Experiment>, TrialId),
    /// Return from that run to the page, lesson or lecture with the chart.
    Return,
}

/// Lets handlers take the commands of these groups directly.
macro_rules! groups {
    ($($group:ident => $wrap:expr,)+) => {$(
        impl From<$group> for SessionCommand {
            fn from(command: $group) -> Self {
                $wrap(command).into()
            }
        }
    )+};
}
groups! {
    LearnCommand => SessionCommand::Learn,
    AssignmentCommand => SessionCommand::Assignment,
    FuturesCommand => SessionCommand::Futures,
    WhyCommand => SessionCommand::Why,
    ExperimentCommand => SessionCommand::Experiment,
    TraceCommand => SessionCommand::Trace,
    ClassCommand => SessionCommand::Class,
    FormCommand => SessionCommand::Form,
    LectureCommand => SessionCommand::Lecture,
    ExamCommand => SessionCommand::Exam,
    PlanCommand => LectureCommand::Plan,
    PracticeCommand => ExamCommand::Practice,
    TableCommand => ExamCommand::Table,
    ChangeCommand => ExamCommand::Change,
    ExploreCommand => ExamCommand::Explore,
}
