//! Keys, values and times as they appear in a sentence.

use glassraft_base::text::{shorten, tenths};
use glassraft_base::{Micros, Wording};

/// The maximum length of a key or a value in a sentence.
const MAX_CHARS: usize = 24;

/// A key or a value on one line.
pub(super) fn shown(bytes: &[u8]) -> Wording {
    let text = String::from_utf8_lossy(bytes).replace(char::is_control, " ");
    if text.trim().is_empty() {
        return Wording::Literal(format!("\"{text}\""));
    }
    Wording::Literal(shorten(&text, MAX_CHARS))
}

/// A time that has yet to pass, rounded up to a tenth of a second.
pub(super) fn time_left(us: Micros) -> Wording {
    Wording::Amount(tenths(us.max(1).next_multiple_of(100_000)))
}
