//! What the store has to know about a command before it executes it.

use crate::model::{CommandError, Notice, Prompt};

use super::command::{LearnCommand, SessionCommand, TraceCommand};

#[derive(Clone, Copy)]
pub(super) struct Properties {
    /// Whether the command opens what the address already names, and so adds no entry to the browser's history.
    pub(super) follows_address: bool,
    /// Whether the command is about the run that the user sees, and not about the rest of the app or another run.
    pub(super) needs_run: bool,
    /// Whether the command pauses the run, even if it then fails.
    pub(super) pauses: bool,
    /// Whether the command acts on the cluster, and leaves it to the user whether the run plays.
    pub(super) acts: bool,
    /// Whether the command takes back or replaces the last action.
    replaces_action: bool,
    is_search: bool,
}

/// The properties of most commands.
const PLAIN: Properties = Properties {
    follows_address: false,
    needs_run: false,
    pauses: false,
    acts: false,
    replaces_action: false,
    is_search: false,
};
const ON_RUN: Properties = Properties {
    needs_run: true,
    ..PLAIN
};

impl Properties {
    /// The properties of a command. The match names every command, so that a new one cannot get its properties by accident.
    #[expect(
        clippy::too_many_lines,
        reason = "it is a table with a row for each command"
    )]
    pub(super) fn of(command: &SessionCommand) -> Self {
        use SessionCommand as C;

        match command {
            C::Step
            | C::StepBack
            | C::SmallStep
            | C::SmallStepBack
            | C::PreviousPause
            | C::ExplainLine(..)
            | C::StepThrough(..) => Self {
                pauses: true,
                ..ON_RUN
            },
            C::Undo | C::Redo | C::SwapEndings => Self {
                pauses: true,
                replaces_action: true,
                ..ON_RUN
            },
            C::Arrange(_) => Self {
                replaces_action: true,
                ..ON_RUN
            },
            C::ToggleNode(_) | C::Act(_) | C::SubmitLine(..) | C::RunLine(..) | C::Write(_) => {
                Self {
                    acts: true,
                    ..ON_RUN
                }
            }
            C::NextPause
            | C::SkipToOutcome
            | C::Learn(LearnCommand::RestartTask)
            | C::Futures(_)
            | C::Why(_)
            | C::TypeInput(..) => ON_RUN,
            C::Freeze
            | C::Seek(_)
            | C::GoTo(_)
            | C::ReturnToLesson
            | C::ShowMoment(_)
            | C::ShowBranchAt(..)
            | C::Ask(Some(Prompt::Hand(_)))
            | C::HashBranches
            | C::CompareBranches(_) => Self {
                pauses: true,
                ..PLAIN
            },
            C::OpenAddress => Self {
                follows_address: true,
                ..PLAIN
            },
            C::Trace(TraceCommand::Open(source)) => Self {
                follows_address: source.served_as.is_some(),
                ..PLAIN
            },
            C::Search(_) => Self {
                is_search: true,
                ..PLAIN
            },
            C::TogglePlay
            | C::SetSpeed(_)
            | C::SetStepKind(_)
            | C::ShowView(_)
            | C::SeeAs(_)
            | C::EnlargeCatalogs(_)
            | C::GoToMoment(_)
            | C::ToLive
            | C::RunUntil(_)
            | C::DismissResult
            | C::FinishCommands
            | C::Cancel
            | C::RestartRun
            | C::StartRun(_)
            | C::StartRunWith(_)
            | C::StartFresh
            | C::StartFreshWith(_)
            | C::StartFreshOn(_)
            | C::AskOf(..)
            | C::SwapRuns
            | C::OpenFound(_)
            | C::OpenFile(_)
            | C::OpenBackup(_)
            | C::OpenSession(_)
            | C::OpenLesson(_)
            | C::Guess(_)
            | C::LeaveLesson
            | C::GoOnFrom(..)
            | C::PlayFrom(..)
            | C::Learn(_)
            | C::Assignment(_)
            | C::Exam(_)
            | C::Trace(_)
            | C::Experiment(_)
            | C::Class(_)
            | C::Ask(_)
            | C::Form(_)
            | C::Lecture(_)
            | C::Inspect(_)
            | C::SwitchBranch(_)
            | C::RenameBranch(..)
            | C::DeleteBranch(_)
            | C::UndeleteBranch
            | C::StopCommand(_)
            | C::AddFile(..)
            | C::ShowNotice(_)
            | C::DismissNotice
            | C::ShowPage(_)
            | C::Go(_)
            | C::Close
            | C::ShowTab(_)
            | C::ToggleDrawer
            | C::ToggleRoutineMessages
            | C::SetVoice(_)
            | C::SetTheme(_) => PLAIN,
        }
    }

    /// Whether a notice is about something that the command takes back or moves on from.
    pub(super) fn outdates(self, notice: &Notice) -> bool {
        match notice {
            Notice::Prepared(_) | Notice::QuestionReplaced => self.needs_run,
 _ if notice.refusal().is_some() => self.needs_run,
            Notice::RunStarted
            | Notice::AnswerFirst
            | Notice::HowToStopPresenting
            // Its offer holds only for the moment at which the command was refused.
            | Notice::CommandFailed(CommandError::NoRoomForBranch { .. }) => true,
            Notice::Unavailable(_) => self.needs_run || self.is_search,
            Notice::BranchStarted { .. }
            | Notice::PromiseBroken { .. }
            | Notice::CommandFailed(_) => self.replaces_action,
            _ => false,
        }
    }
}
