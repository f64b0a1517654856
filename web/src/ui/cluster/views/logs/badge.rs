//! The badge at the start of a row: the shape of the node's role, and its election timer. A click crashes or restarts it.

use glassraft_base::NodeId;
use glassraft_component::component;
use yew::prelude::*;

use crate::model::MenuTarget;
use crate::session::{use_clock, use_store, use_view};
use crate::ui::shared::widgets::px;
use crate::{texts, words};

use super::super::appearance::{NodeAppearance, role};
use super::super::node_and_message_shapes::node_shape;
use super::super::node_controls::{MENU_RADIUS_PX, NodeControls, UPPER_RIGHT, dots, is_named};
use super::super::text_width::text_em;
use super::super::timer_arc::{arc, passed};

/// The strokes of the shapes are made for a node of this radius, so a badge is such a node, scaled.
const DRAWN_RADIUS_PX: f64 = 24.0;

/// In a smaller badge, the name takes more of the room.
const SMALL_RADIUS_PX: f64 = 15.0;

#[derive(PartialEq, Properties)]
pub(super) struct BadgeProps {
    pub(super) node: NodeId,
    pub(super) radius: f64,
    pub(super) least_font: f64,
    pub(super) open_menu: Callback<MenuTarget>,
}

#[component]
pub(super) fn Badge(props: &BadgeProps) -> Html {
    let BadgeProps {
        node: id, radius, ..
    } = *props;
    let store = use_store();
    let (look, voice, system) = use_view(move |view| {
        let look = view
            .frame
            .node(id)
            .map(|node| NodeAppearance::of(&view.frame, node));
        (look, view.voice, view.setup.system)
    });
    let is_named = use_view(move |view| is_named(view, id));
    let Some(look) = look else {
        return html! { <g /> };
    };
    let NodeControls {
        onclick,
        onkeydown,
        oncontextmenu,
        onmore,
    } = NodeControls::new(&store, id, &props.open_menu);
    let name = id.to_string();
    let hint = words::views::click_hint(look.state).map(str::to_owned);
    let said = [name.clone(), role(&look, voice, system)]
        .into_iter()
        .chain(hint);
    let label = texts::series(said).text();
    let font = radius * if radius < SMALL_RADIUS_PX { 1.25 } else { 1.02 }
        / text_em(&name).max(1.3)
        * 1.05;
    html! {
        <g class={classes!("node", look.state_name(), is_named.then_some("named"), look.outdated.then_some("outdated"))}
            tabindex="0" role="button" aria-label={label}
            data-testid={format!("node-{}", id.number())} data-role={look.state_name()}
            data-term={look.term.to_string()} data-commit={look.commit.to_string()}
            data-applied={look.applied.to_string()} data-last={look.last.to_string()}
            {onclick} {onkeydown} {oncontextmenu}>
            <g transform={scaled(radius)}>{ node_shape(look.state, DRAWN_RADIUS_PX) }</g>
            <text class="name" dy="0.36em" font-size={px(font.max(props.least_font))}>{ name }</text>
            if radius >= MENU_RADIUS_PX { { dots(id, radius, UPPER_RIGHT, onmore) } }
        </g>
    }
}

fn scaled(radius: f64) -> String {
    format!("scale({:.3})", radius / DRAWN_RADIUS_PX)
}

#[derive(PartialEq, Properties)]
pub(super) struct BadgeTimerProps {
    pub(super) node: NodeId,
    pub(super) radius: f64,
}

#[component]
pub(super) fn BadgeTimer(props: &BadgeTimerProps) -> Html {
    let node = props.node;
    let passed = use_clock(move |view, clock| passed(view, clock, node));
    html! { <g transform={scaled(props.radius)}>{ passed.map(|part| arc(DRAWN_RADIUS_PX + 4.6, part)) }</g> }
}
