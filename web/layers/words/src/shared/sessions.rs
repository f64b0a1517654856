//! Saved sessions.

use crate::model::{MAX_BYTES, MAX_NAMED, SavedAt, SessionMessage, SessionSummary, StorageError};
use crate::texts::{self, Phrase, phrase};

/// The words of a message about saved sessions. A session without a name is called by its date, which `when` formats.
pub fn message(message: &SessionMessage, when: fn(SavedAt) -> String) -> Phrase {
    let title = |summary: &SessionSummary| {
        let name = summary.name.clone();
        name.unwrap_or_else(|| when(summary.saved_at))
    };
    match message {
        SessionMessage::Saved(name) => texts::sessions::was_saved(name),
        SessionMessage::Exists(summary) => texts::sessions::exists(title(summary)),
        SessionMessage::Deleted(summary, _) => texts::sessions::was_deleted(title(summary)),
        SessionMessage::Failed(problem) => error(problem),
    }
}

pub fn error(error: &StorageError) -> Phrase {
    match error {
        StorageError::Unavailable => texts::sessions::no_storage().into(),
        StorageError::Full => texts::sessions::storage_full().into(),
        StorageError::TooLarge(bytes) => {
            phrase!(texts::sessions::TooLarge, bytes, limit = MAX_BYTES)
        }
        StorageError::TooMany => texts::sessions::too_many(MAX_NAMED),
        StorageError::ExceedsLimits(error) => texts::sessions::exceeds_limits(error.to_string()),
        StorageError::NameTaken(name) => texts::sessions::name_taken(name),
        StorageError::NotFound => texts::sessions::not_found().into(),
        StorageError::Damaged(error) => texts::sessions::invalid(error.to_string()),
        StorageError::NotText => texts::sessions::not_a_text().into(),
        StorageError::Browser(error) => texts::sessions::database_error(error),
    }
}
