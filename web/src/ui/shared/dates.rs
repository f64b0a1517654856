//! The texts that can contain a date, which the browser formats.

use crate::browser;
use crate::model::{Notice, SavedAt};
use crate::texts::{self, Phrase};
use crate::words;

pub(crate) fn when(saved_at: SavedAt) -> String {
    browser::format_date(texts::sessions::language(), saved_at.0)
}

pub(crate) fn notice(notice: &Notice) -> Phrase {
    words::notice(notice, when)
}
