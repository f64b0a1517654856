//! A label that points at a node, and says what the user can do there.

use yew::prelude::*;

use crate::ui::cluster::views::geometry::{Area, Point};
use crate::ui::cluster::views::text_width::bold_em;
use crate::ui::shared::widgets::px;

use super::layout::Layout;

/// The smallest and the largest letters of the label.
const FONTS_PX: (f64, f64) = (12.0, 15.0);

/// The height of the label, and the length of the tip with which it points at the node.
const HEIGHT_EM: f64 = 2.8;
const TIP_PX: f64 = 8.0;

/// The height of a label that has only one line.
const LOW_HEIGHT_EM: f64 = 1.5;

/// Where a hint may stand. It prefers the place below the node.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct FreePlaces {
    /// Whether the node has no meter.
    pub(super) below: bool,
    /// Whether the hint may cover the wires.
    pub(super) above: bool,
}

/// Draws a hint at the node with this index; `None` if it has no room.
pub(super) fn node_hint(
    layout: &Layout,
    node: usize,
    lines: [&str; 2],
    free: FreePlaces,
) -> Option<Html> {
    let width_em = bold_em(lines[0]).max(bold_em(lines[1])) + 0.6;
    let mut place = if free.below {
        below(layout, node, width_em)
    } else {
        None
    };
    if place.is_none() && free.above {
        place = above(layout, node, width_em, HEIGHT_EM);
    }
    if let Some((area, tip)) = place {
        let Point { x, y } = area.middle();
        return Some(label(
            area,
            tip,
            area.height / HEIGHT_EM,
            html! {
                <>
                    <text class="what" x={px(x)} y={px(y)} dy="-0.22em">{ lines[0] }</text>{ " " }
                    <text x={px(x)} y={px(y)} dy="0.95em">{ lines[1] }</text>
                </>
            },
        ));
    }
    if !free.above {
        return None;
    }
    // Two lines would cover the node.
    let (area, tip) = above(
        layout,
        node,
        bold_em(lines[0]) + bold_em(lines[1]) + 1.0,
        LOW_HEIGHT_EM,
    )?;
    let Point { x, y } = area.middle();
    Some(label(
        area,
        tip,
        FONTS_PX.0,
        html! {
            <text x={px(x)} y={px(y)} dy="0.36em"><tspan class="what">{ lines[0] }</tspan>{ " " }{ lines[1] }</text>
        },
    ))
}

fn label(area: Area, tip: Point, font: f64, words: Html) -> Html {
    html! {
        <g class="node-hint" font-size={px(font)}>
            <path d="M0-1 1 0 0 1-1 0z" transform={format!("translate({:.1} {:.1}) scale({TIP_PX})", tip.x, tip.y)} />
            <rect x={px(area.x)} y={px(area.y)} width={px(area.width)} height={px(area.height)} rx="9" />
            { words }
        </g>
    }
}

/// The place of the label, and the point of its edge that has the tip.
fn below(layout: &Layout, node: usize, width_em: f64) -> Option<(Area, Point)> {
    let room = layout.meter_area(node)?;
    let font = (room.width / width_em)
        .min((room.height + 2.0 - TIP_PX) / HEIGHT_EM)
        .min(FONTS_PX.1);
    let tip = Point::new(layout.center(node)?.x, room.y + TIP_PX - 2.0);
    let middle = Point::new(room.middle().x, tip.y + HEIGHT_EM * font / 2.0);
    let width = room.width.min((width_em + 0.4) * font);
    (font >= FONTS_PX.0).then(|| (Area::around(middle, width, HEIGHT_EM * font), tip))
}

fn above(layout: &Layout, node: usize, width_em: f64, height_em: f64) -> Option<(Area, Point)> {
    let width = width_em * FONTS_PX.0;
    let height = height_em * FONTS_PX.0;
    let card = layout.row_of(node)?.card;
    let bottom = (card - TIP_PX).max(height);
    if bottom > card {
        return None;
    }
    let tip = Point::new(layout.center(node)?.x, bottom);
    // Near an edge, the label leans towards it, because most of the node's wires run the other way.
    let off_centre = 4.0 * tip.x / layout.size.width - 2.0;
    let lean = (width / 2.0 - 2.0 * TIP_PX) * off_centre.clamp(-1.0, 1.0);
    let x = (tip.x + lean)
        .min(layout.size.width - width / 2.0)
        .max(width / 2.0);
    let middle = Point::new(x, bottom - height / 2.0);
    Some((Area::around(middle, width, height), tip))
}
