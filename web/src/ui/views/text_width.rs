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

/// The same in bold letters.
pub(super) fn bold_em(text: &str) -> f64 {
    text_em(text) * 1.1
}

/// The size up to `largest` at which a text of this width fits into `room`, unless that is below `least`.
pub(super) fn fitting_font(width_em: f64, room: f64, (least, largest): (f64, f64)) -> Option<f64> {
    Some(largest.min(room / width_em)).filter(|font| *font >= least)
}

/// A text in two lines of similar width, if it has a space to break at. The first line keeps the space.
pub(super) fn halves(text: &str) -> Option<[&str; 2]> {
    let spaces = text.match_indices(' ').map(|(place, _)| place + 1);
    let nearest = spaces.min_by_key(|place| place.abs_diff(text.len() / 2))?;
    Some(text.split_at(nearest).into())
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
