//! The catalog of a node: a card whose values turn when they change.

use yew::prelude::*;

use crate::texts;
use crate::ui::views::asking::Asking;
use crate::ui::views::data::{Freshness, ShownValue};
use crate::ui::views::text_width::{bold_em, halves, text_em};
use crate::ui::widgets::px;

use super::content::{Content, NodeContent};
use super::layout::Layout;
use super::measures::inset;

/// The catalog: the same keys at the same heights in every column.
pub(super) fn card(
    layout: &Layout,
    content: &Content,
    node: &NodeContent,
    width: f64,
    asking: &Asking,
) -> Html {
    let height = layout.measures.card;
    let inset = inset(width);
    let inner = width - 2.0 * inset;
    let rows = content.keys.rows.iter().zip(&node.values).enumerate().map(|(place, (row, value))| {
        let (top, bottom) = (row.span.0 * height, row.span.1 * height);
        let onclick = asking.onclick(node.node, (!content.keys.are_services).then_some(&row.key));
        html! {
            <g key={place} class="card-row" {onclick} transform={format!("translate({inset:.1} {top:.1})")}>
                <Value value={value.clone()} font={row.font} width={inner} height={bottom - top}
                    tag_font={layout.measures.small.min(row.font * 0.6).max(layout.measures.least)} />
                if place > 0 { <path class="card-line" d={format!("M0 0H{}", px(inner))} /> }
            </g>
        }
    });
    let clip = format!("card-{}", node.node.number());
    html! {
        <g class={classes!("askable", asking.is_open(node.node, None).then_some("asked"))}
            data-testid={format!("catalog-{}", node.node.number())}>
            <clipPath id={clip.clone()}><rect x={px(inset)} width={px(inner)} height={px(height)} rx="8" /></clipPath>
            <rect class="card-paper" onclick={asking.onclick(node.node, None)} x={px(inset)} width={px(inner)} height={px(height)} rx="8" />
            <g clip-path={format!("url(#{clip})")}>{ for rows }</g>
            <rect class="card-edge" x={px(inset)} width={px(inner)} height={px(height)} rx="8" />
        </g>
    }
}

#[derive(PartialEq, Properties)]
struct ValueProps {
    value: ShownValue,
    /// The size of its letters.
    font: f64,
    width: f64,
    height: f64,
    tag_font: f64,
}

/// Whether this value has just replaced an old one, so that now all nodes have the same.
#[hook]
fn use_is_last(value: &ShownValue) -> bool {
    let cell = use_mut_ref(|| (value.clone(), false));
    let mut last = cell.borrow_mut();
    if last.0 != *value {
        let was_old = last.0.freshness == Freshness::Old && last.0.text != value.text;
        *last = (value.clone(), was_old && value.freshness == Freshness::Same);
    }
    last.1
}

#[component]
fn Value(props: &ValueProps) -> Html {
    let ValueProps {
        value,
        font,
        width,
        height,
        tag_font,
    } = props;
    let is_last = use_is_last(value);
    let (class, tag) = match value.freshness {
        Freshness::Same if is_last => ("same last", None),
        Freshness::Same => ("same", None),
        Freshness::New => ("new", None),
        Freshness::Old => ("old", Some(texts::views::old())),
    };
    let bar = (height * 0.07).clamp(2.0, 7.0);
    let broken = halves(&value.text).filter(|_| bold_em(&value.text) * font > *width);
    let text_height = font * if broken.is_some() { 2.1 } else { 1.0 };
    // The tag stands beside the value or above it. In a row that is too small for both, it is a folded corner.
    let tag_width = tag.map_or(0.0, |tag| text_em(tag) * tag_font + 6.0);
    let is_beside = text_em(&value.text) * font + 2.0 * tag_width + 4.0 <= *width;
    let has_tag = is_beside || tag_width <= *width && tag_font * 1.15 + text_height <= *height;
    let middle = if has_tag && !is_beside && tag.is_some() {
        (height / 2.0).max(tag_font * 1.15 + text_height * 0.45)
    } else {
        height / 2.0
    };
    // A new value is another element, which turns into view.
    let key = format!("{} {}", value.text, value.is_absent);
    html! {
        <g class={classes!("value", class, value.is_absent.then_some("absent"))}>
            <rect class="value-paper" width={px(*width)} height={px(*height)} />
            <rect class="value-bar" y={px(height - bar)} width={px(*width)} height={px(bar)} />
            <g key={key} class="turns" transform={format!("translate({:.1} {:.1})", width / 2.0, middle)}>
                <text font-size={px(*font)} dy="0.36em">
                    if let Some([first, second]) = broken {
                        <tspan x="0" dy="-0.2em">{ first }</tspan><tspan x="0" dy="1.1em">{ second }</tspan>
                    } else {
                        { &value.text }
                    }
                </text>
            </g>
            if let Some(tag) = tag.filter(|_| has_tag) {
                <text class="tag" x={px(width - 5.0)} y={px(tag_font * 1.05)} font-size={px(*tag_font)}>{ tag }</text>
            } else if let Some(name) = tag {
                <path class="tag" d={format!("M{} 0v9l-9-9z", px(*width))}><title>{ name }</title></path>
            }
        </g>
    }
}
