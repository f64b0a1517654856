//! The width of texts in a picture, as far as it can be known without drawing them.

/// The approximate width of a text in em. The fonts of systems differ, so it is rather too large.
pub(crate) fn text_em(text: &str) -> f64 {
    let em = |character: char| match character {
        'f' | 'i' | 'j' | 'l' | 'r' | 't' | 'I' | ' ' | '.' | ',' | ':' | '/' | '\'' | '-' => 0.4,
        'm' | 'w' | 'M' | 'W' | '@' | '…' => 0.98,
        'A'..='Z' => 0.72,
        '\u{1100}'.. => 1.05,
        _ => 0.62,
    };
    text.chars().map(em).sum()
}

/// How many average letters of this size have room.
#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "a small positive number"
)]
pub(super) fn letters(room: f64, font: f64) -> usize {
    (room / (font * 0.6)).clamp(1.0, 200.0) as usize
}
