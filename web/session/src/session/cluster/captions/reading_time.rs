//! How long it takes to read a caption.

use crate::model::Speed;
use crate::texts::{Phrase, width};

/// How long even a short caption stays while the run plays, in ms of real time.
pub const READING_MS: f64 = 1_400.0;
/// How long it takes to read a word aloud, in ms.
const WORD_MS: f64 = 200.0;
/// In a script without blanks, a word is about this many columns wide.
const WORD_WIDTH: usize = 6;

/// How long a caption stays while the run plays, in ms. The faster speeds leave no time to read it aloud, and the slower ones
/// leave time to talk about it.
pub fn reading_ms(caption: &Phrase, speed: Speed) -> f64 {
    let Some(factor) = slowness(speed) else {
        return READING_MS;
    };
    let text = caption.text();
    let words = text
        .split_whitespace()
        .count()
        .max(width(&text) / WORD_WIDTH);
    // The time of one more word lets the eye find the new caption.
    factor * READING_MS.max((words + 1) as f64 * WORD_MS)
}

/// How many times as long everything takes as at the default speed; `None` for the faster speeds.
pub(crate) fn slowness(speed: Speed) -> Option<f64> {
    Some(speed.flight_ms()? / Speed::default().flight_ms()?).filter(|factor| *factor >= 1.0)
}
