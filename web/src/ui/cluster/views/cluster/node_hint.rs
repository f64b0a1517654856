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

/// The radius of the label's corners.
const CORNER_PX: f64 = 9.0;

/// The least distance from the middle of the tip to an end of the label, at which the tip is clear of the corner.
const TIP_MARGIN_PX: f64 = TIP_PX + CORNER_PX / 2.0;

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
        place = above(layout, node, width_em * FONTS_PX.0, HEIGHT_EM * FONTS_PX.0);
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
    let words = html! { <><tspan class="what">{ lines[0] }</tspan>{ " " }{ lines[1] }</> };
    let width_em = bold_em(lines[0]) + bold_em(lines[1]);
    line_above(layout, node, words, width_em, FONTS_PX.0)
}

/// Draws a few words above the node with this index; `None` if they have no room.
pub(super) fn cue(layout: &Layout, node: usize, text: &str) -> Option<Html> {
    let font = FONTS_PX.0.max(layout.measures.least);
    line_above(layout, node, html! { { text } }, bold_em(text), font)
}

fn line_above(layout: &Layout, node: usize, words: Html, width_em: f64, font: f64) -> Option<Html> {
    let (area, tip) = above(layout, node, (width_em + 1.0) * font, LOW_HEIGHT_EM * font)?;
    let Point { x, y } = area.middle();
    let line = html! { <text x={px(x)} y={px(y)} dy="0.36em">{ words }</text> };
    Some(label(area, tip, font, line))
}

/// Draws a label whose tip is as close to the point `aim` of its upper or lower edge as the corners allow.
fn label(area: Area, aim: Point, font: f64, words: Html) -> Html {
    let x = aim
        .x
        .min(area.right() - TIP_MARGIN_PX)
        .max(area.x + TIP_MARGIN_PX);
    html! {
        <g class="node-hint" font-size={px(font)}>
            <path d="M0-1 1 0 0 1-1 0z" transform={format!("translate({x:.1} {:.1}) scale({TIP_PX})", aim.y)} />
            <rect x={px(area.x)} y={px(area.y)} width={px(area.width)} height={px(area.height)} rx={px(CORNER_PX)} />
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
    let width = room.width.min((width_em + 0.4) * font);
    // In a wide card, the node is far from the middle.
    let x = tip
        .x
        .min(room.right() - width / 2.0)
        .max(room.x + width / 2.0);
    let middle = Point::new(x, tip.y + HEIGHT_EM * font / 2.0);
    (font >= FONTS_PX.0).then(|| (Area::around(middle, width, HEIGHT_EM * font), tip))
}

fn above(layout: &Layout, node: usize, width: f64, height: f64) -> Option<(Area, Point)> {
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
