//! The clients of the nodes: the user's as a box that says what it has heard, those of the workload as a mark.

use std::rc::Rc;

use glassraft_core::base::{NodeId, RequestId};
use glassraft_core::trace::StreamUse;
use glassraft_core::world::Outcome;
use yew::prelude::*;

use crate::session::{ReadReply, View, use_view};
use crate::texts;
use crate::ui::widgets::px;
use crate::words::{self, ClientStatus, beginning};

use super::geometry::{Area, Point};
use super::layout::Layout;
use super::text_width::text_em;

/// The longest value in a box.
const MAX_CHARS: usize = 10;

/// Beside a node of this radius, a mark leaves its name free. It is scaled with smaller and larger ones.
const MARKED_RADIUS_PX: f64 = 20.0;

#[derive(PartialEq, Properties)]
pub(super) struct ClientsProps {
    pub(super) layout: Rc<Layout>,
    /// By [`NodeId::index`].
    pub(super) lifts: Rc<[f64]>,
}

/// What the clients at a node do.
#[derive(Clone, Debug, PartialEq)]
struct AtNode {
    node: usize,
    user: Option<(ClientStatus, Option<ReadReply>)>,
    workload: Option<ClientStatus>,
}

fn all(view: &View) -> Vec<AtNode> {
    let nodes = view.frame.nodes.iter();
    nodes.filter_map(|node| at_node(view, node.node)).collect()
}

/// The clients, each with the place of its box if it has one.
fn placed(clients: Vec<AtNode>, layout: &Layout, lifts: &[f64]) -> Vec<(AtNode, Option<Area>)> {
    let mut taken = Vec::new();
    let place = |client: AtNode| {
        let has_box = client.user.is_some();
        let place = has_box
            .then(|| place(layout, lifts, client.node, &taken))
            .flatten();
        taken.extend(place);
        (client, place)
    };
    clients.into_iter().map(place).collect()
}

/// The boxes of the clients. They cover what is below them.
pub(super) fn boxes(view: &View, layout: &Layout, lifts: &[f64]) -> Vec<Area> {
    let clients = placed(all(view), layout, lifts);
    clients.into_iter().filter_map(|(_, place)| place).collect()
}

#[component]
pub(super) fn Clients(props: &ClientsProps) -> Html {
    let clients = use_view(all);
    let voice = use_view(|view| view.voice);
    let ClientsProps { layout, lifts } = props;
    let drawn = placed(clients, layout, lifts)
        .into_iter()
        .filter_map(|(client, place)| {
            let lift = lifts.get(client.node).copied()?;
            let center = layout.center(client.node, lift)?;
            let html = match (&client.user, place) {
                (Some((status, read)), Some(place)) => draw_box(
                    client.node,
                    words::stage::client(voice, status),
                    status,
                    read.as_ref(),
                    place,
                    (center, layout.measures.radius),
                ),
                (user, _) => {
                    let status = user.as_ref().map(|(status, _)| status);
                    mark(
                        client.node,
                        status.or(client.workload.as_ref())?,
                        center,
                        layout.measures.radius,
                    )
                }
            };
            Some(html! { <g key={client.node}>{ html }</g> })
        });
    html! { <g class="clients">{ for drawn }</g> }
}

#[derive(PartialEq, Properties)]
pub(super) struct ClientMarksProps {
    /// The centres of the nodes, by [`NodeId::index`].
    pub(super) centers: Vec<Point>,
    pub(super) radius: f64,
}

/// The clients as marks alone, for a picture that has no room for boxes.
#[component]
pub(super) fn ClientMarks(props: &ClientMarksProps) -> Html {
    let drawn = use_view(all).into_iter().filter_map(|client| {
        let status = client.user.map(|(status, _)| status).or(client.workload)?;
        // Without a sign in it, a mark would only be a blot.
        if matches!(status, ClientStatus::Connected | ClientStatus::Streams(_)) {
            return None;
        }
        let Point { x, y } = *props.centers.get(client.node)?;
        let transform = format!("translate({x:.1} {y:.1}) scale({:.2})", props.radius / MARKED_RADIUS_PX);
        Some(html! { <g key={client.node} {transform}>{ mark(client.node, &status, Point::default(), MARKED_RADIUS_PX) }</g> })
    });
    html! { <g class="clients">{ for drawn }</g> }
}

fn at_node(view: &View, node: NodeId) -> Option<AtNode> {
    let (of_user, workload) = (status(view, node, false), status(view, node, true));
    // Kubernetes reads and watches all the time. Only waiting and failing are worth showing.
    let is_news = |status: &ClientStatus| {
        matches!(
            status,
            ClientStatus::Waiting(_) | ClientStatus::GaveUp | ClientStatus::Failed
        )
    };
    let is_busy = view.frame.has_kubernetes();
    let user = of_user.filter(|(status, _)| !is_busy || is_news(status));
    let client = AtNode {
        node: node.index(),
        user,
        workload: workload.map(|(status, _)| status),
    };
    (client.user.is_some() || client.workload.is_some()).then_some(client)
}

/// The status of the clients at a node, and what was read. An open request counts more than the last reply.
fn status(view: &View, node: NodeId, workload: bool) -> Option<(ClientStatus, Option<ReadReply>)> {
    let is_workload = |request: &RequestId| view.frame.clients.values().any(|id| id == request);
    let open = view
        .frame
        .requests
        .iter()
        .filter(|(id, request)| request.node == node && is_workload(id) == workload);
    if let Some(status) = program_status(view, node).filter(|_| !workload) {
        return Some((status, None));
    }
    match open.count() {
        0 => {
            let mut replies = view.replies.iter().rev();
            let reply = replies.find(|reply| reply.node == node && reply.workload == workload);
            let Some(reply) = reply else {
                let stream = view.frame.stream_use(node).filter(|_| !workload)?;
                return Some((ClientStatus::Streams(stream), None));
            };
            let status = if reply.ok {
                ClientStatus::Answered
            } else if reply.unknown {
                ClientStatus::GaveUp
            } else {
                ClientStatus::Failed
            };
            Some((status, reply.read.clone()))
        }
        count => Some((ClientStatus::Waiting(count), None)),
    }
}

/// The status of the newest client program at a node.
fn program_status(view: &View, node: NodeId) -> Option<ClientStatus> {
    let mut programs = view.frame.programs.values().rev();
    let program = programs.find(|program| program.node == node)?;
    let outcome = program.printed.as_ref().and_then(|output| output.outcome);
    Some(match outcome {
        _ if program.is_paused => ClientStatus::Paused,
        Some(Outcome::Done) => ClientStatus::Answered,
        Some(Outcome::Refused) => ClientStatus::Failed,
        Some(Outcome::Unknown) => ClientStatus::GaveUp,
        None if program.typed.is_some() && program.prompt.is_none() => ClientStatus::Waiting(1),
        None => ClientStatus::Connected,
    })
}

fn class(status: &ClientStatus) -> &'static str {
    match status {
        ClientStatus::Answered | ClientStatus::Streams(StreamUse::Holds(_)) => "ok",
        ClientStatus::Waiting(_) | ClientStatus::Connected | ClientStatus::Streams(_) => "waiting",
        ClientStatus::Paused => "paused",
        ClientStatus::GaveUp | ClientStatus::Failed => "failed",
    }
}

/// The place for the box at a node: at the leader's height, above the node, or beside it if it leads.
fn place(layout: &Layout, lifts: &[f64], node: usize, taken: &[Area]) -> Option<Area> {
    let column = layout.columns.get(node)?;
    let row = layout.rows.get(column.row)?;
    let font = layout.measures.small;
    let height = (font * 3.4).max(38.0);
    let is_raised = |place: usize| lifts.get(place).is_some_and(|lift| *lift > 0.0);
    let above = |place: usize| {
        let there = layout.columns.get(place)?;
        let width = (there.width - 2.0).min(font * 7.2).max(font * 4.4);
        Some(Area {
            x: there.middle() - width / 2.0,
            y: row.top,
            width,
            height,
        })
    };
    let mut area = if is_raised(node) {
        let is_free = |other: &usize| {
            let there = layout.columns.get(*other);
            let is_near =
                there.is_some_and(|there| (there.row, there.side) == (column.row, column.side));
            let area = above(*other);
            is_near
                && !is_raised(*other)
                && area.is_some_and(|area| taken.iter().all(|taken| taken.x != area.x))
        };
        let away = |other: &usize| (layout.columns[*other].x - column.x).abs();
        let others = (0..layout.columns.len()).filter(is_free);
        let neighbour = others.min_by(|a, b| away(a).total_cmp(&away(b)));
        // Left of the first column, there is room above the names.
        let width = (layout.labels - 12.0).min(font * 7.2);
        let is_first = column.x < layout.labels + 14.0 && layout.sides.is_empty();
        let before_first = (is_first && width >= font * 4.8).then_some(Area {
            x: 6.0,
            y: row.top,
            width,
            height,
        });
        // On a phone, a side with few nodes has room behind the last one.
        let end = column.x + column.width;
        let mut in_row = layout
            .columns
            .iter()
            .filter(|other| other.row == column.row);
        let width_behind = (layout.size.width - end - 16.0).min(font * 7.2);
        let after_last = (in_row.all(|other| other.x <= column.x) && width_behind >= font * 4.8)
            .then_some(Area {
                x: end + 8.0,
                y: row.top,
                width: width_behind,
                height,
            });
        before_first.or(after_last).or_else(|| above(neighbour?))?
    } else {
        above(node)?
    };
    let highest = row.low - layout.measures.timer_radius() - height - 10.0;
    area.y = (row.high - height / 2.0).min(highest).max(row.top);
    Some(area)
}

/// A box with a line to the node. The node has this centre and radius.
fn draw_box(
    of: usize,
    name: &str,
    status: &ClientStatus,
    read: Option<&ReadReply>,
    place: Area,
    (node, radius): (Point, f64),
) -> Html {
    let Area {
        x,
        y,
        width,
        height,
    } = place;
    let middle = place.middle();
    let is_above = (middle.x - node.x).abs() < 1.0;
    // The line ends at the edge of the node.
    let wire = if is_above {
        format!(
            "M{} {}V{}",
            px(middle.x),
            px(place.bottom()),
            px(node.y - radius)
        )
    } else if middle.x < node.x {
        format!(
            "M{} {}H{}",
            px(place.right()),
            px(middle.y),
            px(node.x - radius * 0.9)
        )
    } else {
        format!("M{} {}H{}", px(x), px(middle.y), px(node.x + radius * 0.9))
    };
    let heard = match read {
        Some(ReadReply {
            value: Some(value), ..
        }) => words::kubernetes::fact(value).unwrap_or_else(|| beginning(value, MAX_CHARS)),
        Some(ReadReply { value: None, .. }) => texts::stage::no_such_key().to_owned(),
        None => words::stage::client_status(status),
    };
    let font = |text: &str| (height * 0.35).min((width - 8.0) / text_em(text).max(1.0));
    let is_old = read.is_some_and(|read| read.is_old);
    html! {
        <g class={classes!("client", class(status), is_old.then_some("old"), read.map(|_| "read"))} data-testid="client" data-node={(of + 1).to_string()}>
            <path class="client-line" d={wire} />
            <rect x={px(x)} y={px(y)} width={px(width)} height={px(height)} rx="9" />
            <text class="name" x={px(middle.x)} y={px(y + height * 0.31)} dy="0.36em" font-size={px(font(name))}>{ name }</text>
            <text class="detail" x={px(middle.x)} y={px(y + height * 0.7)} dy="0.36em" font-size={px(font(&heard))}>{ heard }</text>
        </g>
    }
}

/// A speech bubble that points to the node.
fn mark(of: usize, status: &ClientStatus, node: Point, radius: f64) -> Html {
    let glyph = match status {
        ClientStatus::Waiting(count) => {
            let text = match count {
                1 => "?".to_owned(),
                2..100 => count.to_string(),
                _ => "99+".to_owned(),
            };
            html! { <text class="glyph" font-size="11" dy="0.36em">{ text }</text> }
        }
        ClientStatus::Connected | ClientStatus::Streams(_) => html! {},
        ClientStatus::Paused => html! { <path class="glyph-line" d="M-2.6-3v6M2.6-3v6" /> },
        ClientStatus::Answered => html! { <path class="glyph-line" d="M-4 .2-1.2 3.2 4-3" /> },
        ClientStatus::GaveUp | ClientStatus::Failed => {
            html! { <path class="glyph-line" d="M-3.2-3.2 3.2 3.2M3.2-3.2-3.2 3.2" /> }
        }
    };
    // The button of the node's menu is on the other side.
    let (x, y) = (node.x - radius * 0.86, node.y - radius * 0.86);
    let scale = (radius / 36.0).max(0.75);
    html! {
        <g class={classes!("badge", class(status))} data-testid="client" data-node={(of + 1).to_string()} transform={format!("translate({x:.1} {y:.1}) scale({scale:.2})")}>
            <title>{ words::stage::client_title(status) }</title>
            <path class="bubble" transform="scale(-1 1)" d="M-9-9h18a3 3 0 0 1 3 3v12a3 3 0 0 1-3 3H-4l-6 6 1-6a3 3 0 0 1-3-3V-6a3 3 0 0 1 3-3z" />
            { glyph }
        </g>
    }
}
