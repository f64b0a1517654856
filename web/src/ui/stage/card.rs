//! The catalog of a node: a card whose values turn when they change.

use glassraft_core::etcd_api::Key;
use yew::prelude::*;

use crate::texts;
use crate::ui::widgets::px;

use super::content::{Content, Freshness, NodeContent, ShownValue};
use super::layout::Layout;

/// The catalog: the same keys at the same heights in every column.
pub(super) fn card(
    layout: &Layout,
    content: &Content,
    node: &NodeContent,
    width: f64,
    on_key: Option<&Callback<Key>>,
) -> Html {
    let height = layout.measures.card;
    let inset = (width * 0.036).clamp(2.0, 7.0);
    let inner = width - 2.0 * inset;
    let rows = content.keys.rows.iter().zip(&node.values).enumerate().map(|(place, (row, value))| {
        let (top, bottom) = (row.span.0 * height, row.span.1 * height);
        let of = Key(row.key.to_vec().into());
        let onclick = on_key.map(|on_key| on_key.reform(move |_: MouseEvent| of.clone()));
        html! {
            <g key={place} class={on_key.map(|_| "card-row")} {onclick} transform={format!("translate({inset:.1} {top:.1})")}>
                <Value value={value.clone()} font={row.font} width={inner} height={bottom - top} small={layout.measures.small} />
                if place > 0 { <path class="card-line" d={format!("M0 0H{}", px(inner))} /> }
            </g>
        }
    });
    let clip = format!("card-{}", node.node.number());
    html! {
        <>
            <clipPath id={clip.clone()}><rect x={px(inset)} width={px(inner)} height={px(height)} rx="8" /></clipPath>
            <rect class="card-paper" x={px(inset)} width={px(inner)} height={px(height)} rx="8" />
            <g clip-path={format!("url(#{clip})")}>{ for rows }</g>
            <rect class="card-edge" x={px(inset)} width={px(inner)} height={px(height)} rx="8" />
        </>
    }
}

#[derive(PartialEq, Properties)]
struct ValueProps {
    value: ShownValue,
    /// The size of its letters.
    font: f64,
    width: f64,
    height: f64,
    /// The size of the smallest letters.
    small: f64,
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
        small,
    } = props;
    let is_last = use_is_last(value);
    let (class, tag) = match value.freshness {
        Freshness::Same if is_last => ("same last", None),
        Freshness::Same => ("same", None),
        Freshness::New => ("new", None),
        Freshness::Old => ("old", Some(texts::stage::old())),
    };
    let bar = (height * 0.07).clamp(3.0, 7.0);
    let tag_font = small.min(font * 0.8);
    // A new value is another element, which turns into view.
    let key = format!("{} {}", value.text, value.is_absent);
    html! {
        <g class={classes!("value", class, value.is_absent.then_some("absent"))}>
            <rect class="value-paper" width={px(*width)} height={px(*height)} />
            <rect class="value-bar" y={px(height - bar)} width={px(*width)} height={px(bar)} />
            <g key={key} class="turns" transform={format!("translate({:.1} {:.1})", width / 2.0, height / 2.0)}>
                <text font-size={px(*font)} dy="0.36em">{ &value.text }</text>
            </g>
            if let Some(tag) = tag {
                <text class="tag" x={px(width - 5.0)} y={px(tag_font * 1.05)} font-size={px(tag_font)}>{ tag }</text>
            }
        </g>
    }
}
