//! Messages of students' programs to receivers that do not exist: each ends at a cross beside its sender.

use std::collections::BTreeMap;
use std::rc::Rc;

use glassraft_base::{Micros, NodeId};
use glassraft_component::component;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::session::{STRAY_SHOWN_US, StrayMessage, use_store, use_view};
use crate::ui::cluster::views::shapes::cross;
use crate::ui::cluster::views::text_width::letters;
use crate::ui::shared::widgets::px;
use crate::words;

use super::layout::Layout;

#[derive(PartialEq, Properties)]
pub(super) struct StrayMessagesProps {
    pub(super) layout: Rc<Layout>,
}

#[component]
pub(super) fn StrayMessages(props: &StrayMessagesProps) -> Html {
    let store = use_store();
    let shown = use_view(|view| {
        let has_programs = view.setup.system == SystemKind::Maelstrom;
        has_programs.then_some(view.frame.events)
    });
    let strays = use_memo(shown, |shown| match shown {
        Some(_) => store.query(|session| session.programs().stray_messages()),
        None => BTreeMap::new(),
    });
    let last: Option<Micros> = strays.values().map(|stray| stray.at).max();
    let is_recent = use_view(move |view| {
        last.is_some_and(|last| view.now.saturating_sub(last) <= STRAY_SHOWN_US)
    });
    if !is_recent {
        return html! {};
    }
    let drawn = strays
        .iter()
        .filter_map(|(node, stray)| draw(*node, stray, &props.layout));
    html! { <g>{ for drawn }</g> }
}

/// The end of the message, below the node on its left.
fn draw(node: NodeId, stray: &StrayMessage, layout: &Layout) -> Option<Html> {
    let center = layout.center(node.index())?;
    let radius = layout.measures.radius;
    let scale = layout.measures.scale();
    let away = |times: f64| (center.x - radius * times, center.y + radius * times * 0.7);
    let (from_x, from_y) = away(0.8);
    let (x, y) = away(1.3);
    let name = words::views::to_nobody(&stray.kind, &stray.receiver);
    // The label with the receiver's name may extend as far as the next node on the left.
    let column = layout.columns.get(node.index())?;
    let others = layout
        .columns
        .iter()
        .filter(|other| other.row == column.row && other.x < column.x);
    let edge = others
        .map(|other| other.middle() + radius)
        .fold(0.0, f64::max);
    let font = layout.measures.log;
    let end = 13.0 * scale;
    let label =
        words::views::no_such_receiver(&stray.receiver, letters(x - end - edge - 4.0, font));
    Some(html! {
        <g key={node.number()} class="stray" data-testid={format!("stray-{node}")}>
            <title>{ name }</title>
            <path class="way" d={format!("M{} {}L{} {}", px(from_x), px(from_y), px(x), px(y))} />
            <g transform={format!("translate({x:.1} {y:.1})")}>
                { cross(scale) }
                <text class="label" x={px(-end)} dy="0.36em" font-size={px(font)}>{ label }</text>
            </g>
        </g>
    })
}
