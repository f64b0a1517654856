//! The beginnings of the lanes: who they belong to. A click on a node's badge crashes or restarts it.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_explanation::narration::recent_keys;
use glassraft_explanation::sequence::Party;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::model::MenuTarget;
use crate::session::{use_store, use_view};
use crate::ui::cluster::views::appearance::{display_state, is_outdated};
use crate::ui::cluster::views::geometry::Point;
use crate::ui::cluster::views::node_and_message_shapes::node_shape;
use crate::ui::cluster::views::node_controls::{MENU_RADIUS_PX, NodeControls, UPPER_RIGHT, dots};
use crate::ui::cluster::views::text_width::text_em;
use crate::ui::shared::widgets::px;
use crate::{texts, words};

use super::layers::chip;
use super::layout::{Layout, VALUE_EM};
use super::wording;

/// The longest value below a badge, and the longest key.
const MAX_VALUE_CHARS: usize = 8;

#[derive(PartialEq, Properties)]
pub(super) struct BadgesProps {
    pub(super) layout: Rc<Layout>,
    /// The terms of the nodes at the left edge of the diagram.
    pub(super) terms: Vec<(NodeId, u64)>,
    pub(super) open_menu: Callback<MenuTarget>,
}

#[component]
pub(super) fn Badges(
    BadgesProps {
        layout,
        terms,
        open_menu,
    }: &BadgesProps,
) -> Html {
    let (voice, _) = use_view(|view| (view.voice, view.language));
    let badges = layout.lanes.iter().filter_map(|party| {
        let y = layout.y(*party)?;
        let key = format!("{party:?}");
        if let Party::Node(node) = *party {
            return Some(html! { <Badge {key} {node} layout={Rc::clone(layout)} {open_menu} /> });
        }
        let name = wording::party(voice, *party, layout.shares_lane);
        let (x, font) = fitted(layout, &name, layout.badges(), layout.left - layout.roles - layout.em);
        Some(html! { <text {key} class="guest-name" x={px(x)} y={px(y)} dy="0.36em" font-size={px(font)}>{ name }</text> })
    });
    let chips = terms.iter().filter_map(|(node, term)| {
        let at = Point::new(layout.names.midpoint(layout.left), layout.y(Party::Node(*node))?);
        Some(html! { <g key={node.number()} data-node={node.number().to_string()}>{ chip(*term, at, layout.chip(), layout.least) }</g> })
    });
    html! { <><g>{ for badges }</g><g class="first-terms" aria-hidden="true">{ for chips }</g>
        if layout.shows_values() { <Values layout={Rc::clone(layout)} /> }
    </> }
}

/// Whether a key or a value stays clear of the lanes.
fn has_room(layout: &Layout, text: &str) -> bool {
    let room = if layout.has_values {
        layout.left - layout.roles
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
        let below = layout.radius * 1.1 + layout.em * VALUE_EM * 0.42;
        (
            layout.badges(),
            layout.names - layout.roles,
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

#[derive(PartialEq, Properties)]
struct BadgeProps {
    node: NodeId,
    layout: Rc<Layout>,
    open_menu: Callback<MenuTarget>,
}

/// A node as it is at the shown moment.
#[component]
fn Badge(props: &BadgeProps) -> Html {
    let node = props.node;
    let layout = &props.layout;
    let look = use_view(move |view| {
        let known = view.frame.node(node)?;
        let has_role = view.setup.system != SystemKind::Maelstrom || known.reports_role();
        let state = display_state(&view.frame, known);
        Some((
            state,
            (known.term, known.commit, known.applied),
            is_outdated(&view.frame, known),
            has_role,
        ))
    });
    let (voice, system, _) = use_view(|view| (view.voice, view.setup.system, view.language));
    let store = use_store();
    let (Some((state, (term, commit, applied), outdated, has_role)), Some(y)) =
        (look, layout.y(Party::Node(node)))
    else {
        return html! { <g /> };
    };
    let name = node.to_string();
    let role = (has_role || state.is_down()).then(|| {
        if outdated {
            words::views::outdated(voice, system)
        } else {
            words::views::role(voice, system, state).to_owned()
        }
    });
    let mut said = vec![name.clone()];
    said.extend(role.clone());
    said.extend((term > 0).then(|| words::views::term(voice, system, term)));
    said.extend(words::views::click_hint(state).map(str::to_owned));
    let radius = layout.radius;
    let middle = layout.badges();
    let (x, name_x, font) = if layout.has_names_in_badges() {
        (middle, 0.0, radius * (1.55 / text_em(&name)).min(0.85))
    } else {
        let font = layout.em.min(layout.pitch * 0.92);
        (
            layout.names - radius * 1.2,
            -radius * 1.3 - font * 1.15,
            font,
        )
    };
    let NodeControls {
        onclick,
        onkeydown,
        oncontextmenu,
        onmore,
    } = NodeControls::new(&store, node, &props.open_menu);
    html! {
        <g class={classes!("node", state.name(), outdated.then_some("outdated"), (!layout.has_names_in_badges()).then_some("tiny"))}
            tabindex="0" role="button" transform={format!("translate({x:.1} {y:.1})")} aria-label={texts::series(said).text()}
            data-testid={format!("node-{}", node.number())} data-role={state.name()} data-term={term.to_string()}
            data-commit={commit.to_string()} data-applied={applied.to_string()} {onclick} {onkeydown} {oncontextmenu}>
            { node_shape(state, radius) }
            <text class="name" x={px(name_x)} dy="0.36em" font-size={px(font.max(layout.least))}>{ name }</text>
            if layout.roles > 0.0 && let Some(word) = role { { role_name(&word, x, layout) } }
            if radius >= MENU_RADIUS_PX { { dots(node, radius, UPPER_RIGHT, onmore) } }
        </g>
    }
}

/// The role before a badge that stands at `x`.
fn role_name(word: &str, x: f64, layout: &Layout) -> Html {
    let font = (layout.roles / text_em(word))
        .min(layout.font(0.85))
        .min(layout.pitch)
        .max(layout.least);
    html! { <text class="role-name" x={px(layout.roles - x)} dy="0.36em" font-size={px(font)}>{ word }</text> }
}
