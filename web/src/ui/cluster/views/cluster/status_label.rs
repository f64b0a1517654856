//! Draws the label between a node and its log.

use glassraft_base::NodeId;
use yew::prelude::*;

use crate::ui::cluster::views::geometry::Area;
use crate::ui::cluster::views::text_width::{bold_em, fitting_font};
use crate::ui::shared::widgets::px;

use super::measures::Measures;
use super::status::Status;

/// The space around the words, in em.
const PADDING_EM: f64 = 0.3;

/// Draws the longest form that can be read at the bottom of the area between a node and its log.
pub(super) fn draw(
    status: &Status,
    fault: Option<Status>,
    node: NodeId,
    measures: &Measures,
    front: Area,
    onclick: Option<Callback<MouseEvent>>,
) -> Option<Html> {
    // The label keeps clear of a meter above it, unless it could not be read then.
    let lowest = 1.2 * measures.least;
    let usual = measures.status - 2.0;
    let height = Some(usual.min(front.height - 1.0).max(lowest))
        .filter(|own| *own <= usual.min(front.height + 2.0))?;
    let sizes = (
        measures.least,
        measures.log.min(height * 0.75).max(measures.least),
    );
    let texts = status.forms(node, fault);
    let (text, font) = texts.iter().find_map(|text| {
        Some((
            text,
            fitting_font(bold_em(text) + PADDING_EM, front.width, sizes)?,
        ))
    })?;
    let width = (bold_em(text) + PADDING_EM) * font;
    let x = front.middle().x;
    let y = front.bottom() - height / 2.0;
    Some(html! {
        <g class={classes!("node-status", status.class(), onclick.is_some().then_some("asks"))}
            data-testid={format!("status-{}", node.number())} {onclick}>
            <title>{ texts[0].clone() }</title>
            <rect x={px(x - width / 2.0)} y={px(y - height / 2.0)} width={px(width)} height={px(height)} />
            <text x={px(x)} y={px(y)} dy="0.35em" font-size={px(font)}>{ text.clone() }</text>
        </g>
    })
}
