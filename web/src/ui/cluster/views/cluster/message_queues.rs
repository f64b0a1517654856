//! The messages that wait until the process of a paused node continues: a stack with their number.

use glassraft_base::NodeId;
use glassraft_run::NodeState;
use yew::prelude::*;

use crate::session::View;
use crate::texts::{self, phrase};
use crate::ui::cluster::views::geometry::{Area, Point};
use crate::ui::cluster::views::undelivered::waits;

use super::free_space::Space;
use super::layout::Layout;

/// The stack of so many messages at a node.
pub(super) fn draw(
    (node, count): (NodeId, usize),
    layout: &Layout,
    lifts: &[f64],
    space: &mut Space,
) -> Option<Html> {
    let center = layout.center(node.index(), *lifts.get(node.index())?)?;
    let (radius, column) = (layout.measures.radius, layout.columns.get(node.index())?);
    // The sign of the pause is on the other side.
    let wanted = Point {
        x: center.x - (radius * 1.5).min(column.width / 2.0),
        y: center.y + radius * 0.5,
    };
    let scale = (radius / 52.0).max(layout.measures.least / 22.0);
    let Point { x, y } = space.take(
        Area::around(wanted, 50.0 * scale, 44.0 * scale),
        column.width,
    )?;
    Some(html! {
        <g key={format!("queue-{node}")} class="queue" data-testid={format!("queue-{node}")}
            transform={format!("translate({x:.1} {y:.1}) scale({scale:.2})")}>
            <title>{ phrase!(texts::flights::Waiting, node, messages = count).text() }</title>
            { stack(count) }
        </g>
    })
}

pub(super) fn stack(count: usize) -> Html {
    html! {
        <>
            <path d="M-25 6V-22H9M-21 10V-18H13M-17-14H17V14H-17Z" />
            <text dy="0.36em" font-size="22">{ count }</text>
        </>
    }
}

/// How many messages wait at each node that will change something there.
pub(super) fn queues(view: &View) -> Vec<(NodeId, usize)> {
    let frame = &view.frame;
    let paused = frame
        .nodes
        .iter()
        .filter(|node| matches!(node.state, NodeState::Paused(_)));
    let queue = |node: NodeId| {
        let flights = frame.in_flight.iter();
        let waiting = flights.filter(|flight| {
            flight.packet.to == node && waits(view, flight) && frame.news(&flight.packet).is_some()
        });
        (node, waiting.count())
    };
    let queues = paused.map(|node| queue(node.node));
    queues.filter(|(_, count)| *count > 0).collect()
}
