//! Texts of one or more lines in a picture.

use yew::prelude::*;

use crate::texts::unbreakable;
use crate::ui::shared::widgets::px;

use super::text_width::bold_em;

/// The distance between two lines, in em.
pub(super) const LEADING: f64 = 1.2;

/// The lines of a text in this width. A word that is wider has a line of its own.
pub(super) fn wrap(text: &str, width_em: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for part in unbreakable(text) {
        match lines.last_mut() {
            Some(last) if bold_em(last) + bold_em(part.trim_end()) <= width_em => {
                last.push_str(part);
            }
            _ => lines.push(part.to_owned()),
        }
    }
    lines
}

/// The width of the longest line, in em.
pub(super) fn widest(lines: &[String]) -> f64 {
    lines
        .iter()
        .map(|line| bold_em(line.trim_end()))
        .fold(0.0, f64::max)
}

/// Centred lines from `top` downwards.
pub(super) fn paragraph(lines: &[String], (x, top): (f64, f64), font: f64) -> Html {
    let placed = lines.iter().enumerate().map(|(place, line)| {
        html! {
            <tspan x={px(x)} y={px(top + (place as f64 * LEADING + 0.95) * font)}>{ line }</tspan>
        }
    });
    html! { <text class="remark" font-size={px(font)}>{ for placed }</text> }
}

/// One line around a point, which may be bold. It is condensed if it is wider than `room`.
pub(super) fn line(
    class: &'static str,
    text: &str,
    (x, y): (f64, f64),
    font: f64,
    room: f64,
) -> Html {
    let length = (bold_em(text) * font > room).then(|| px(room.max(1.0)));
    html! {
        <text {class} x={px(x)} y={px(y)} dy="0.35em" font-size={px(font)} textLength={length} lengthAdjust="spacingAndGlyphs">
            { text }
        </text>
    }
}
