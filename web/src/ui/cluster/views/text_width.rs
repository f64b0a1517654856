//! Fitting texts into a picture.

pub(crate) use crate::ui::shared::widgets::text_em;

/// The approximate width of a bold text in em.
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
