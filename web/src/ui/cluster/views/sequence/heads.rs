//! The beginnings of the lanes: who they belong to. A click on a node's head crashes or restarts it.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_explanation::narration::recent_keys;
use glassraft_explanation::sequence::Party;

use yew::prelude::*;

use crate::model::MenuTarget;
use crate::session::{View, use_store, use_view};

use crate::ui::cluster::views::geometry::Point;

use crate::ui::cluster::views::head::Head;
use crate::ui::cluster::views::text_width::text_em;
use crate::ui::shared::widgets::px;
use crate::words;

use super::layers::chip;
use super::layout::Layout;
use super::wording;

/// The longest value below a head, and the longest key.
const MAX_VALUE_CHARS: usize = 8;

#[derive(PartialEq, Properties)]
pub(super) struct HeadsProps {
    pub(super) layout: Rc<Layout>,
    /// The terms of the nodes at the left edge of the diagram.
    pub(super) terms: Vec<(NodeId, u64)>,
    pub(super) open_menu: Callback<MenuTarget>,
}

#[component]
pub(super) fn Heads(
    HeadsProps {
        layout,
        terms,
        open_menu,
    }: &HeadsProps,
) -> Html {
    let (voice, _) = use_view(|view| (view.voice, view.language));
    let named = use_view(View::named_nodes);
    let heads = layout.lanes.iter().filter_map(|party| {
        let y = layout.y(*party)?;
        let key = format!("{party:?}");
        if let Party::Node(node) = *party {
            let place = layout.head(y);
            return Some(html! { <g {key} class={named.contains(&node).then_some("named")}><Head {node} {place} {open_menu} /></g> });
        }
        let name = wording::party(voice, *party, layout.shares_lane);
        let (x, font) = fitted(layout, &name, layout.heads(), layout.left - layout.em);
        Some(html! { <text {key} class="guest-name" x={px(x)} y={px(y)} dy="0.36em" font-size={px(font)}>{ name }</text> })
    });
    let chips = terms.iter().filter_map(|(node, term)| {
        let at = Point::new(layout.names.midpoint(layout.left), layout.y(Party::Node(*node))?);
        Some(html! { <g key={node.number()} data-node={node.number().to_string()}>{ chip(*term, at, layout.chip(), layout.least) }</g> })
    });
    html! { <><g>{ for heads }</g><g class="first-terms" aria-hidden="true">{ for chips }</g>
        if layout.shows_values() { <Values layout={Rc::clone(layout)} /> }
    </> }
}

/// Whether a key or a value stays clear of the lanes.
fn has_room(layout: &Layout, text: &str) -> bool {
    let room = if layout.has_values {
        layout.left
    } else {
        layout.values + layout.em * 0.8
    };
    text_em(text) * 1.1 * layout.least <= room
}

/// The longest beginning of a value that has room.
fn shortened(layout: &Layout, value: &[u8]) -> String {
    let cut = |chars| words::beginning(value, chars);
    let mut forms = (2..=MAX_VALUE_CHARS).rev().map(cut);
    forms
        .find(|text| has_room(layout, text))
        .unwrap_or_else(|| cut(1))
}

/// The middle of a bold text and the size of its letters. If the smallest ones need more than `room`, the text moves
/// away from the edge of the picture.
fn fitted(layout: &Layout, text: &str, middle: f64, room: f64) -> (f64, f64) {
    let width_em = text_em(text) * 1.1;
    let font = (room / width_em)
        .min(layout.em)
        .min(layout.pitch)
        .max(layout.least);
    let half = width_em * font / 2.0 + 1.0;
    (middle.min(layout.size.width - half).max(half), font)
}

#[derive(PartialEq, Properties)]
struct ValuesProps {
    layout: Rc<Layout>,
}

/// What each node holds at the shown moment for the key that was written last.
#[component]
fn Values(props: &ValuesProps) -> Html {
    let layout = &props.layout;
    let _changes = use_view(|view| {
        let nodes = view.frame.nodes.iter();
        let states: Vec<_> = nodes
            .map(|node| (node.state, node.applied, node.last_index()))
            .collect();
        (states, view.runs, view.throttled.branch, view.language)
    });
    let view = use_store().view();
    let Some(key) = recent_keys(&view.frame, 1).into_iter().next() else {
        return html! {};
    };
    let (middle, room, below, key_y) = if layout.has_values {
        let below = layout.below_head();
        (
            layout.heads(),
            layout.names,
            below,
            layout.bottom + layout.em * 1.2,
        )
    } else {
        let middle = layout.size.width - layout.em * 0.4 - layout.values / 2.0;
        (middle, layout.values, 0.0, layout.em * 0.75)
    };
    let running = view.frame.nodes.iter().filter(|node| node.role().is_some());
    let values = running.filter_map(|node| {
        let held = node.held(&key)?;
        let value = shortened(layout, &held);
        let y = layout.y(Party::Node(node.node))? + below;
        let (x, font) = fitted(layout, &value, middle, room);
        let said = words::views::spoken_value(&key, &value, false);
        Some(html! {
            <text key={node.node.number()} class="held-value" x={px(x)} y={px(y)} dy="0.36em" font-size={px(font)}
                data-node={node.node.number().to_string()}><title>{ said }</title>{ value }</text>
        })
    });
    let listed = words::ListedKey {
        key: &key,
        name: &key,
    };
    let name = words::distinct_labels(
        &[listed],
        !view.names_keys(),
        &words::KnownKeys::of(&view.frame),
        |_, text| has_room(layout, text),
    )
    .concat();
    let (x, font) = fitted(layout, &name, middle, room);
    html! {
        <g class="held-values">
            <text class="held-key" x={px(x)} y={px(key_y)} dy="0.36em" font-size={px(font)}>{ name }</text>
            <>{ for values }</>
        </g>
    }
}
