//! Where the card of an explanation goes.

use crate::browser::Size;
use crate::ui::cluster::views::Area;

/// The space between the card and its mark, and between the card and the edge of the window.
const GAP_PX: f64 = 8.0;

/// Places a card below, above or beside its mark. It leaves the mark and the caption free if the window allows that at all, and then
/// covers as little of `important` as it can.
pub(super) fn place(
    card: Size,
    mark: Area,
    caption: Option<Area>,
    important: &[Area],
    window: Size,
) -> Area {
    let Size { width, height } = card;
    let centred_x = mark.middle().x - width / 2.0;
    let centred_y = mark.middle().y - height / 2.0;
    let sides = [
        (centred_x, mark.y + mark.height + GAP_PX),
        (centred_x, mark.y - GAP_PX - height),
        (mark.x + mark.width + GAP_PX, centred_y),
        (mark.x - GAP_PX - width, centred_y),
    ];
    // A card slides down rather than cover the caption.
    let top = caption.map_or(0.0, |line| line.y + line.height + GAP_PX);
    let lowered = sides.map(|(x, y)| (x, y.max(top)));
    let in_window = |(x, y): (f64, f64)| Area {
        x: x.min(window.width - width - GAP_PX).max(GAP_PX),
        y: y.min(window.height - height - GAP_PX).max(GAP_PX),
        width,
        height,
    };
    // A mark that is a mere line has no area of its own.
    let ring = Area::around(mark.middle(), mark.width + GAP_PX, mark.height + GAP_PX);
    let cost = |area: Area| {
        (
            overlap(area, ring),
            caption.map_or(0.0, |line| overlap(area, line)),
            important
                .iter()
                .map(|other| overlap(area, *other))
                .sum::<f64>(),
        )
    };
    sides
        .into_iter()
        .chain(lowered)
        .map(in_window)
        .fold(in_window(sides[0]), |best, area| {
            if cost(area) < cost(best) { area } else { best }
        })
}

/// The number of pixels that two areas share.
fn overlap(one: Area, other: Area) -> f64 {
    let width = (one.x + one.width).min(other.x + other.width) - one.x.max(other.x);
    let height = (one.y + one.height).min(other.y + other.height) - one.y.max(other.y);
    width.max(0.0) * height.max(0.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_card_does_not_cover_a_line_near_the_bottom() {
        let card = Size {
            width: 300.0,
            height: 170.0,
        };
        let window = Size {
            width: 390.0,
            height: 664.0,
        };
        let line = Area {
            x: 150.0,
            y: 600.0,
            width: 0.0,
            height: 6.0,
        };
        assert!(place(card, line, None, &[], window).y + card.height < line.y);
    }

    #[test]
    fn a_card_stays_in_a_small_window_and_off_its_mark_and_the_caption() {
        let card = Size {
            width: 300.0,
            height: 210.0,
        };
        for (width, height) in [(390.0, 664.0), (683.0, 325.0)] {
            for (column, row) in (0..10)
                .flat_map(|column| (0..10).map(move |row| (f64::from(column), f64::from(row))))
            {
                let mark = Area {
                    x: column * width / 10.0,
                    y: row * height / 10.0,
                    width: 36.0,
                    height: 30.0,
                };
                let caption = Area {
                    x: 0.0,
                    y: 48.0,
                    width,
                    height: 56.0,
                };
                let placed = place(card, mark, Some(caption), &[], Size { width, height });
                assert!(overlap(placed, caption) <= 0.0, "{mark:?}");
                assert!(overlap(placed, mark) <= 0.0, "{mark:?}");
                assert!(
                    placed.x + card.width <= width && placed.y + card.height <= height,
                    "{mark:?}"
                );
            }
        }
    }
}
