//! The catalog of a node, which has the same keys at the same heights in every column.

use web_sys::Element;
use yew::prelude::*;

use crate::ui::cluster::views::catalog_controls::Asking;
use crate::ui::cluster::views::data::Source;
use crate::ui::cluster::views::value::Value;
use crate::ui::shared::widgets::px;

use super::content::{Content, NodeContent};
use super::measures::inset;

/// How far the line between a log and its catalog stands above the first value.
const LINE_ABOVE_PX: f64 = 6.0;

/// The entry that has written the value below the pointer.
pub(super) fn source_below(event: &PointerEvent) -> Option<Source> {
    let value = event
        .target_dyn_into::<Element>()?
        .closest("[data-source]")
        .ok()??;
    let number = |name| value.get_attribute(name)?.parse().ok();
    Some(Source {
        index: number("data-source")?,
        term: number("data-source-term"),
    })
}

pub(super) fn catalog(
    content: &Content,
    node: &NodeContent,
    width: f64,
    asking: &Asking,
    pointed: Option<Source>,
) -> Html {
    let measures = &content.layout.measures;
    let keys = &content.keys;
    let height = measures.catalog_height;
    let inset = inset(width);
    let inner = width - 2.0 * inset;
    let rows = keys.rows.iter().zip(&node.values).enumerate().map(|(place, (row, value))| {
        let top = row.span.0 * height;
        let bottom = row.span.1 * height;
        let own_key = (!keys.are_services).then_some(&*row.key);
        let identity = own_key.map_or_else(|| place.to_string(), |key| key.escape_ascii().to_string());
        let entry = value.source.and_then(|source| content.rows.iter().find(|of_log| of_log.indexes.contains(&source.index)));
        let below_entry = entry.map(|of_log| measures.log_height - of_log.y + measures.catalog_gap + top);
        let font = if value.is_absent { row.font.min(measures.second) } else { row.font };
        html! {
            <g key={identity} class={classes!("card-row", asking.is_chosen(node.node, own_key).then_some("asked"))}
                onclick={asking.onclick(node.node, own_key)} transform={format!("translate({inset:.1} {top:.1})")}>
                <Value value={value.clone()} {font} width={inner} height={bottom - top} mark={keys.mark} {below_entry}
                    is_pointed={pointed.is_some() && pointed == value.source}
                    tag_font={measures.small.min(row.font * 0.6).max(measures.least)} />
            </g>
        }
    });
    html! {
        <g class="askable" data-testid={format!("catalog-{}", node.node.number())}>
            <rect class="card-paper" onclick={asking.onclick(node.node, None)} x={px(inset)} width={px(inner)} height={px(height)} rx="6" />
            <path class="card-line" d={format!("M0 {}h{}", px(-(measures.catalog_gap / 2.0).min(LINE_ABOVE_PX)), px(width))} />
            <g>{ for rows }</g>
        </g>
    }
}
