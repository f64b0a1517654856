//! A label that points at a node, and says what the user can do there.

use glassraft_base::NodeId;
use yew::prelude::*;

use crate::browser::Size;
use crate::ui::cluster::views::geometry::{Area, Point};
use crate::ui::cluster::views::head::{Corners, HeadPlace};
use crate::ui::cluster::views::text_width::bold_em;
use crate::ui::shared::widgets::px;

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

/// How far a label reaches into a head that has no wires above it, where only a narrow gap is free.
const OVERLAP_PX: f64 = 2.0;

/// The heads of a picture, at which hints can stand.
#[derive(Clone, PartialEq)]
pub(crate) struct HintRoom {
    pub(crate) size: Size,
    pub(crate) heads: Vec<(NodeId, HeadPlace)>,
}

impl HintRoom {
    fn head(&self, node: NodeId) -> Option<&HeadPlace> {
        self.heads
            .iter()
            .find_map(|(own, head)| (*own == node).then_some(head))
    }

    fn has_head_above(&self, head: &HeadPlace) -> bool {
        let is_above = |other: &HeadPlace| {
            other.area.x < head.area.right()
                && head.area.x < other.area.right()
                && other.area.y < head.area.y
        };
        self.heads.iter().any(|(_, other)| is_above(other))
    }

    /// Whether an area covers the shape or the texts of a head.
    fn hides_head(&self, area: &Area) -> bool {
        let content =
            |head: &HeadPlace| Area::around(head.area.middle(), head.area.width, 2.0 * head.radius);
        self.heads
            .iter()
            .any(|(_, head)| content(head).overlaps(area))
    }
}

/// Where a hint may stand. It prefers the place below the node.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct FreePlaces {
    pub(crate) below: Option<Area>,
    /// Whether the hint may cover the wires.
    pub(crate) above: bool,
}

/// Draws a hint at a node; `None` if it has no room.
pub(crate) fn node_hint(
    room: &HintRoom,
    node: NodeId,
    lines: [&str; 2],
    free: FreePlaces,
) -> Option<Html> {
    let head = room.head(node)?;
    let width_em = bold_em(lines[0]).max(bold_em(lines[1])) + 0.6;
    let mut place = free.below.and_then(|area| below(head, area, width_em));
    if place.is_none() && free.above && head.corners == Corners::Upper {
        place = above(room, head, width_em * FONTS_PX.0, HEIGHT_EM * FONTS_PX.0);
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
    let (area, tip) = line_place(
        room,
        head,
        bold_em(lines[0]) + bold_em(lines[1]),
        FONTS_PX.0,
    )?;
    (head.corners == Corners::Upper || !room.hides_head(&area)).then(|| one_line(area, tip, words))
}

/// Draws a few words at a node; `None` if they have no room.
pub(super) fn cue(room: &HintRoom, node: NodeId, text: &str) -> Option<Html> {
    let head = room.head(node)?;
    let (area, tip) = line_place(room, head, bold_em(text), FONTS_PX.0.max(head.least))?;
    Some(one_line(area, tip, html! { { text } }))
}

/// The place of a label of one line, and the point of its edge that has the tip.
fn line_place(
    room: &HintRoom,
    head: &HeadPlace,
    width_em: f64,
    font: f64,
) -> Option<(Area, Point)> {
    let width = (width_em + 1.0) * font;
    let height = LOW_HEIGHT_EM * font;
    if head.corners == Corners::Upper || room.has_head_above(head) {
        return above(room, head, width, height);
    }
    // A heading stands above the first of several rows.
    let tip = Point::new(head.center.x, head.area.bottom() - OVERLAP_PX);
    let x = head.area.x.min(room.size.width - width);
    Some((
        Area {
            x,
            y: tip.y,
            width,
            height,
        },
        tip,
    ))
}

fn one_line(area: Area, tip: Point, words: Html) -> Html {
    let Point { x, y } = area.middle();
    let line = html! { <text x={px(x)} y={px(y)} dy="0.36em">{ words }</text> };
    label(area, tip, area.height / LOW_HEIGHT_EM, line)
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
fn below(head: &HeadPlace, room: Area, width_em: f64) -> Option<(Area, Point)> {
    let font = (room.width / width_em)
        .min((room.height + 2.0 - TIP_PX) / HEIGHT_EM)
        .min(FONTS_PX.1);
    let tip = Point::new(head.center.x, room.y + TIP_PX - 2.0);
    let width = room.width.min((width_em + 0.4) * font);
    // In a wide card, the node is far from the middle.
    let x = tip
        .x
        .min(room.right() - width / 2.0)
        .max(room.x + width / 2.0);
    let middle = Point::new(x, tip.y + HEIGHT_EM * font / 2.0);
    (font >= FONTS_PX.0).then(|| (Area::around(middle, width, HEIGHT_EM * font), tip))
}

fn above(room: &HintRoom, head: &HeadPlace, width: f64, height: f64) -> Option<(Area, Point)> {
    let lowest = head.area.y + OVERLAP_PX;
    let wanted = if head.corners == Corners::Upper {
        head.area.y - TIP_PX
    } else {
        lowest
    };
    let bottom = wanted.max(height);
    if bottom > lowest {
        return None;
    }
    let tip = Point::new(head.center.x, bottom);
    // Near an edge, the label leans towards it, because most of the node's wires run the other way.
    let off_centre = 4.0 * tip.x / room.size.width - 2.0;
    let lean = (width / 2.0 - 2.0 * TIP_PX) * off_centre.clamp(-1.0, 1.0);
    let x = (tip.x + lean)
        .min(room.size.width - width / 2.0)
        .max(width / 2.0);
    let middle = Point::new(x, bottom - height / 2.0);
    Some((Area::around(middle, width, height), tip))
}
