//! The words of the notices at the top of the app.

use glassraft_run::RunLimit;

use crate::cluster::{ask, promises, what_happens_if};
use crate::model::{CommandError, FileError, MAX_FILE_MIB, Notice, SavedAt};
use crate::shared::search;
use crate::shared::sessions::error as storage_error;
use crate::texts::{self, Phrase, phrase};

/// The words of a notice. `when` formats a date, which only the browser can do.
pub fn notice(notice: &Notice, when: fn(SavedAt) -> String) -> Phrase {
    match notice {
        Notice::BadLink(error) => texts::notice::bad_link(error.to_string()),
        Notice::IgnoredLink(error) => texts::notice::ignored_link(error.to_string()),
        Notice::Unavailable(reason) => search::unavailable(*reason).into(),
        Notice::LanguageMissing => texts::notice::language_missing().into(),
        Notice::BadSeed(error) => texts::notice::problem(error.to_string()),
        Notice::BadFile(error) => texts::notice::problem(error.to_string()),
        Notice::UnreadableFile(FileError::Unreadable) => texts::notice::unreadable_file().into(),
        Notice::UnreadableFile(FileError::TooLarge) => texts::backup::too_large(MAX_FILE_MIB),
        Notice::UnreadableFile(FileError::Backup(error)) => {
            texts::backup::unreadable(error.to_string())
        }
        Notice::UnreadableFile(FileError::Packed) => texts::backup::packed().into(),
        Notice::UnreadableFile(FileError::Incomplete) => texts::notice::incomplete_file().into(),
        Notice::UnreadableFile(FileError::Foreign) => texts::notice::foreign_file().into(),
        Notice::UnreadableFile(FileError::Gone) => texts::backup::gone().into(),
        Notice::UnreadableFile(FileError::NotText(error)) => {
            texts::notice::not_a_text(error.to_string())
        }
        Notice::Restored(saved_at) => texts::notice::restored(when(*saved_at)),
        Notice::UsualAddressTaken(address) => texts::notice::usual_address_taken(address),
        Notice::Prepared(done) => what_happens_if::preparation(*done),
        Notice::Verdict(text) => text.clone().into(),
        Notice::QuestionReplaced => texts::what_happens_if::replaced().into(),
        Notice::RunReplaced => texts::notice::run_replaced().into(),
        Notice::RunStarted => texts::notice::run_started().into(),
        Notice::OlderRun => texts::notice::older_run().into(),
        Notice::RestoreFailed(error) => texts::notice::not_restored(storage_error(error)),
        Notice::SaveFailed(error) => texts::notice::not_saved(storage_error(error)),
        Notice::BranchStarted {
            name,
            parent: (_, parent),
            only_watches,
        } => {
            if *only_watches {
                phrase!(texts::notice::WatchedOnly, parent, branch = name)
            } else {
                texts::notice::past_changed(name)
            }
        }
        Notice::PromiseBroken {
            promise, evidence, ..
        } => phrase!(
            texts::notice::PromiseBroken,
            promise = promises::name(*promise),
            evidence
        ),
        Notice::ProgressLoaded => texts::learn::progress_loaded().into(),
        Notice::AttemptTooLong => texts::tasks::hand_in_too_long().into(),
        Notice::LessonChanged => texts::notice::lesson_changed().into(),
        Notice::AnswerFirst => texts::notice::answer_first().into(),
        Notice::HowToStopPresenting => texts::notice::how_to_stop_presenting().into(),
        Notice::TokenMissing => texts::notice::token_missing().into(),
        Notice::Disconnected => texts::notice::disconnected().into(),
        Notice::ClassDisconnected => texts::notice::phones_disconnected().into(),
        Notice::WindowBlocked => texts::speaker::blocked().into(),
        Notice::BadExperiment(reason) => texts::experiment::invalid(texts::told(reason)),
        Notice::UnknownQuestion(error) => texts::practice::unknown(texts::told(error.wording())),
        Notice::Refused(reason) if reason.is_empty() => texts::notice::no_answer().into(),
        Notice::Refused(reason) => texts::notice::problem(reason.trim()),
        Notice::CommandFailed(error) => failure(error),
    }
}

/// Why a command has failed.
pub fn failure(error: &CommandError) -> Phrase {
    let error = match error {
        CommandError::OnlyWatches => return texts::notice::may_only_watch().into(),
        CommandError::Write(cause) => return ask::error(*cause),
        CommandError::Arrangement(found) => return what_happens_if::obstacle(found),
        CommandError::NoPrograms => return texts::notice::programs_cannot_go_back().into(),
        CommandError::Limit(RunLimit::Length) => return texts::notice::run_too_long().into(),
        CommandError::Limit(RunLimit::Size) => return texts::notice::run_too_large().into(),
        CommandError::NoRoomForBranch { spare: (_, name) } => {
            return texts::notice::no_room_for_branch(name);
        }
        CommandError::Lesson(error) => {
            return phrase!(
                texts::notice::BadLesson,
                line = error.line,
                reason = &error.reason
            );
        }
        CommandError::Lecture(error) => {
            return phrase!(
                texts::plan::BadLecture,
                line = error.line,
                reason = &error.reason
            );
        }
        CommandError::Task(error) => {
            return phrase!(
                texts::notice::BadTask,
                line = error.line,
                reason = &error.reason
            );
        }
        CommandError::Assignment(reason) => return texts::assignment::invalid(reason),
        CommandError::Progress(reason) => return texts::learn::bad_progress(reason),
        CommandError::SavedSession(error) => {
            return texts::notice::damaged_session(error.to_string());
        }
        CommandError::Diverged(error) => return texts::notice::diverged(error.to_string()),
        CommandError::Setup(error) => error.to_string(),
        CommandError::Branch(error) => error.to_string(),
        CommandError::Run(error) => error.to_string(),
        CommandError::Action(error) => error.to_string(),
        CommandError::Line(error) => error.clone(),
    };
    texts::notice::not_possible(error)
}
