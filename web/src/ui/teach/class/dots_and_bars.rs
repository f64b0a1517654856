//! A dot is a phone. It is filled by an answer, and becomes a piece of a bar.

use yew::prelude::*;

use crate::texts;
use crate::ui::shared::widgets::px;

/// Above this number of phones, one bar stands for all dots.
const MAX_DOTS: usize = 100;

/// The place for dots, with the size of one.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct DotArea {
    pub(super) width: f64,
    pub(super) height: f64,
    /// The largest distance between two dots.
    pub(super) pitch: f64,
}

impl DotArea {
    /// The largest distance at which all dots have room, and how many stand in a row.
    fn arrange(self, dots: usize) -> (f64, usize) {
        let rows = (1..=dots.max(1)).map(|rows| {
            let columns = dots.div_ceil(rows).max(1);
            let pitch = self.pitch.min(self.width / columns as f64);
            (pitch.min(self.height / rows as f64), rows)
        });
        let (pitch, _) = rows.fold(
            (0.0, 1),
            |best, next| if next.0 > best.0 { next } else { best },
        );
        (pitch, whole(self.width / pitch).max(1))
    }
}

#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "a number of columns is small and not negative"
)]
fn whole(columns: f64) -> usize {
    (columns + 1e-6) as usize
}

/// A dot for each phone. The first `filled` have answered; without a number, the last phone has just come.
pub(super) fn dots(phones: usize, filled: Option<usize>, area: DotArea) -> Html {
    let DotArea {
        width, mut height, ..
    } = area;
    let answered = filled.unwrap_or(0).min(phones);
    let content = if phones > MAX_DOTS {
        let part = answered as f64 / phones as f64;
        html! {
            <>
                <rect class="dot" x="1" y={px(height / 3.0)} width={px(width - 2.0)} height={px(height / 3.0)} rx="6" />
                <rect class="dot on" x="1" y={px(height / 3.0)} width={px((width - 2.0) * part)} height={px(height / 3.0)} rx="6" />
            </>
        }
    } else {
        let (pitch, columns) = area.arrange(phones);
        height = pitch * phones.div_ceil(columns) as f64;
        let dot = |index: usize| {
            let class = classes!(
                "dot",
                (index < answered).then_some("on"),
                (filled.is_none() && index + 1 == phones).then_some("new"),
            );
            let place = |cell: usize| px((cell as f64 + 0.5) * pitch);
            html! { <circle key={index} {class} cx={place(index % columns)} cy={place(index / columns)} r={px(pitch * 0.37)} /> }
        };
        (0..phones).map(dot).collect()
    };
    html! { <svg class="phone-dots" viewBox={format!("0 0 {} {}", px(width), px(height))} aria-hidden="true">{ content }</svg> }
}

/// The widest piece of a bar, and the width of the longest bar.
const PIECE: f64 = 14.0;
const BAR: f64 = 340.0;

/// The votes for one answer as a bar of pieces. `most` is the number of votes of the longest bar.
pub(super) fn bar(votes: usize, most: usize, height: f64) -> Html {
    let piece = PIECE.min(BAR / most.max(1) as f64);
    let width = piece * votes as f64;
    let pieces = if most > MAX_DOTS {
        html! { <rect width={px(width)} height={px(height)} rx="2" /> }
    } else {
        (0..votes)
            .map(|index| {
                let gap = piece * 0.2;
                html! { <rect x={px(index as f64 * piece)} width={px(piece - gap)} height={px(height)} rx="2" /> }
            })
            .collect()
    };
    html! {
        <svg class="votes" viewBox={format!("0 0 {} {}", px(width.max(0.1)), px(height))} width={rem(width)} height={rem(height)}
            role="img" aria-label={texts::class::votes(votes).text()}>{ pieces }</svg>
    }
}

/// A length for a projector of 720 pixels.
fn rem(pixels: f64) -> String {
    format!("{:.3}rem", pixels / 16.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_dots_have_room() {
        let area = DotArea {
            width: 216.0,
            height: 60.0,
            pitch: 20.0,
        };
        for dots in 1..=MAX_DOTS {
            let (pitch, columns) = area.arrange(dots);
            assert!(pitch * columns as f64 <= area.width + 1e-3, "{dots}");
            let rows = dots.div_ceil(columns);
            assert!(
                pitch * rows as f64 <= area.height + 1e-3,
                "{dots} dots, {rows} rows"
            );
        }
    }
}
