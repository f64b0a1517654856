//! Notices for the user, and why a command fails.

use glassraft_base::Wording;
use glassraft_lessons::lesson::LessonError;
use glassraft_lessons::questions::{Obstacle, Preparation};
use glassraft_practice::PracticeError;
use glassraft_run::{BranchError, BranchId, FollowError, ReplayError, RunLimit};
use glassraft_share::{LinkError, ReadError, StartError};
use glassraft_world::promises::Promise;
use glassraft_world::{ActionError, EventId, SetupError};

use super::file_error::FileError;
use super::saved_session::{SavedAt, StorageError};
use super::search::Unavailable;
use crate::lecture::DraftError;

/// A message to the user at the top of the app.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Notice {
    /// The address of the opened page holds no valid run; a new run started.
    BadLink(LinkError),
    /// The address changed to one without a valid run; the current run continues.
    IgnoredLink(LinkError),
    /// The address names no practice question; another one is shown.
    UnknownQuestion(PracticeError),
    /// The address names an impossible experiment; *Learn* is shown.
    BadExperiment(Wording),
    /// The texts of the wanted language could not be loaded.
    LanguageMissing,
    /// The typed seed is invalid.
    BadSeed(StartError),
    /// The opened file holds no run.
    BadFile(ReadError),
    /// The opened file gives no text.
    UnreadableFile(FileError),
    /// An action in the past has started a branch.
    BranchStarted {
        name: String,
        parent: (BranchId, String),
        /// Whether the parent is the cluster of a process, on which the user may not act.
        only_watches: bool,
    },
    /// A question or a change of members needed this preparation.
    Prepared(Preparation),
    /// The user's action has taken the place of a question's later acts.
    QuestionReplaced,
    /// The result in a comparison of systems whose run has been opened.
    Verdict(String),
    /// The run was paused, because this event broke a promise.
    PromiseBroken {
        promise: Promise,
        at: EventId,
        evidence: String,
    },
    /// The run that the user has opened has taken the place of one that they had changed.
    RunReplaced,
    /// The user has chosen another size, system or seed.
    RunStarted,
    /// A run was made in a lesson that plays differently now, so it is shown without the lesson.
    LessonChanged,
    /// The learner has tried to go on with a lesson before answering its question.
    AnswerFirst,
    /// The lecturer has pressed Escape although nothing was open.
    HowToStopPresenting,
    /// The progress in a file was added to that in this browser.
    ProgressLoaded,
    /// An attempt at a task in an assignment does not fit in a link.
    AttemptTooLong,
    /// The connection to the process that runs the cluster was lost.
    Disconnected,
    /// The process shows its cluster only to holders of the token, which this tab lacks.
    TokenMissing,
    /// The connection to the process that counts the votes of a class was lost.
    ClassDisconnected,
    /// The browser did not open the speaker's window.
    WindowBlocked,
    /// The process that runs the cluster refuses a request.
    Refused(String),
    /// What the search or an address has asked for is not possible.
    Unavailable(Unavailable),
    /// A command failed.
    CommandFailed(CommandError),
    /// The last session, saved at this time, was restored.
    Restored(SavedAt),
    /// The app could not be served at this usual address, for which the browser keeps the user's work.
    UsualAddressTaken(String),
    /// An earlier version recorded the opened run, and it can take another course now.
    OlderRun,
    /// The last session cannot be restored.
    RestoreFailed(StorageError),
    /// The current session cannot be saved.
    SaveFailed(StorageError),
}

impl Notice {
    /// The error with which the cluster has refused one of the user's actions.
    pub fn refusal(&self) -> Option<&CommandError> {
        use CommandError as E;
        match self {
            Self::CommandFailed(
                error @ (E::Action(_) | E::Arrangement(_) | E::Write(_) | E::Line(_)),
            ) => Some(error),
            _ => None,
        }
    }

    /// Whether the notice says that something has failed.
    pub fn is_problem(&self) -> bool {
        !matches!(
            self,
            Self::Restored(_)
                | Self::UsualAddressTaken(_)
                | Self::OlderRun
                | Self::Prepared(_)
                | Self::QuestionReplaced
                | Self::Verdict(_)
                | Self::RunReplaced
                | Self::RunStarted
                | Self::ProgressLoaded
                | Self::LessonChanged
                | Self::AnswerFirst
                | Self::HowToStopPresenting
                | Self::BranchStarted { .. }
                | Self::PromiseBroken { .. }
        )
    }
}

/// Why a command to the session fails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CommandError {
    /// The setup of a run is invalid.
    Setup(SetupError),
    /// An action is not possible now.
    Action(ActionError),
    /// A question or a change of members does not work now.
    Arrangement(Obstacle),
    /// An operation on branches is not possible.
    Branch(BranchError),
    /// The run cannot grow, because it could no longer be saved.
    Limit(RunLimit),
    /// The command needs a new branch, for which another one has to go.
    NoRoomForBranch {
        /// The oldest branch that can be deleted, with its name.
        spare: (BranchId, String),
    },
    /// A replay does not reach its target.
    Run(ReplayError),
    /// A write cannot be sent.
    Write(DraftError),
    /// A typed line is invalid, for this reason.
    Line(String),
    /// A saved session cannot be restored.
    SavedSession(BranchError),
    /// The address of the page lets its users only watch.
    OnlyWatches,
    /// The programs of students run only in the present, so a node in the past cannot respond.
    NoPrograms,
    /// A lesson cannot be read or played.
    Lesson(LessonError),
    /// The file of a lecture has a mistake.
    Lecture(LessonError),
    /// A task cannot be read or prepared, or a run does not begin as it does.
    Task(LessonError),
    /// An assignment cannot be read, for this reason.
    Assignment(String),
    /// A file with a student's progress cannot be read, for this reason.
    Progress(String),
    /// The app does not have the same run as the process that it follows.
    Diverged(FollowError),
}

impl From<SetupError> for CommandError {
    fn from(error: SetupError) -> Self {
        Self::Setup(error)
    }
}

impl From<BranchError> for CommandError {
    fn from(error: BranchError) -> Self {
        Self::Branch(error)
    }
}

impl From<ActionError> for CommandError {
    fn from(error: ActionError) -> Self {
        Self::Action(error)
    }
}
