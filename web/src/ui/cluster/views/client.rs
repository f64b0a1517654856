//! The clients of the nodes: what they are doing, and the mark that shows it.

use glassraft_base::{NodeId, RequestId};
use glassraft_component::component;
use glassraft_explanation::narration::Subject;
use glassraft_explanation::outcome::{Finding, RedisFate};
use glassraft_explanation::stop::ReadResult;
use glassraft_run::{Asked, ProgramFrame, StreamUse, Told};
use glassraft_world::{Outcome, SystemKind};
use web_sys::Element;
use yew::prelude::*;

use crate::model::PageView;
use crate::session::{LessonView, Store, View, WhyCommand, use_store, use_view};
use crate::texts::{self, phrase};
use crate::ui::shared::widgets::px;
use crate::words::{self, ClientStatus};

use super::geometry::Point;
use super::text_width::bold_em;

/// The longest value that a client shows.
const MAX_CHARS: usize = 10;

/// The node radius at which a client's mark has its natural size and does not cover the node's name. The mark scales with the radius.
const MARKED_RADIUS_PX: f64 = 20.0;

/// What the clients at a node do.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct AtNode {
    pub(super) node: usize,
    /// The node that the user's client talks to, which is another one once it has searched for the leader.
    pub(super) server: usize,
    pub(super) user: Option<(ClientStatus, Option<ReadResult>)>,
    pub(super) workload: Option<ClientStatus>,
    /// The node from which the user's client has just moved here.
    pub(super) came_from: Option<usize>,
    /// Whether the open answer is about a request of the user's client here.
    pub(super) is_asked_about: bool,
}

pub(super) fn all(view: &View) -> Vec<AtNode> {
    let nodes = view.frame.nodes.iter();
    nodes.filter_map(|node| at_node(view, node.node)).collect()
}

/// The click handler of a group of clients, which asks about the latest request of the one below the pointer.
pub(super) fn ask_on_click(store: &Store) -> Callback<MouseEvent> {
    store.on(|click: MouseEvent| WhyCommand::AskAboutClient(clicked_node(&click)))
}

fn clicked_node(click: &MouseEvent) -> Option<NodeId> {
    let client = click
        .target_dyn_into::<Element>()?
        .closest("[data-node]")
        .ok()??;
    NodeId::new(client.get_attribute("data-node")?.parse().ok()?)
}

#[derive(PartialEq, Properties)]
pub(super) struct ClientMarksProps {
    /// The centres of the nodes, by [`NodeId::index`].
    pub(super) centers: Vec<Point>,
    pub(super) radius: f64,
    /// The size of the letters of a stale value.
    #[prop_or(11.0)]
    pub(super) font: f64,
}

/// The clients as marks alone, for a picture that has no room for boxes.
#[component]
pub(super) fn ClientMarks(props: &ClientMarksProps) -> Html {
    let onclick = ask_on_click(&use_store());
    let drawn = use_view(all).into_iter().filter_map(|client| {
        let stale = client
            .user
            .as_ref()
            .and_then(|(_, read)| read.as_ref())
            .filter(|read| read.newer.is_some());
        if let Some(read) = stale {
            return Some(stale_label(
                client.node,
                read,
                *props.centers.get(client.server)?,
                props,
            ));
        }
        let status = client.user.map(|(status, _)| status).or(client.workload)?;
        // These states have no symbol, and an empty bubble would tell the user nothing.
        if matches!(status, ClientStatus::Connected | ClientStatus::Streams(_)) {
            return None;
        }
        let Point { x, y } = *props.centers.get(client.server)?;
        let transform = format!(
            "translate({x:.1} {y:.1}) scale({:.2})",
            props.radius / MARKED_RADIUS_PX
        );
        Some(html! {
            <g key={client.node} {transform}>
                { bubble(client.node, &status, corner(Point::default(), MARKED_RADIUS_PX), 0.75) }
            </g>
        })
    });
    html! { <g class="clients asks" {onclick}>{ for drawn }</g> }
}

/// What a client has read, with the newer value beside a stale one.
pub(super) fn result(read: &ReadResult) -> String {
    let shown = |held: Option<&[u8]>| {
        held.map_or_else(
            || texts::views::no_such_key().to_owned(),
            |value| {
                words::kubernetes::fact(value).unwrap_or_else(|| words::beginning(value, MAX_CHARS))
            },
        )
    };
    let value = shown(read.value.as_deref());
    match &read.newer {
        Some((_, newer)) => phrase!(
            texts::story_lines::Newer,
            value,
            newer = shown(newer.as_deref())
        )
        .text(),
        None => value,
    }
}

/// The value of a stale read, as a label above its node, because it is too important for a mere mark.
fn stale_label(of: usize, read: &ReadResult, node: Point, props: &ClientMarksProps) -> Html {
    let text = result(read);
    let font = props.font;
    let width = (bold_em(&text) + 0.8) * font;
    let height = font * 1.3;
    let x = node.x - props.radius;
    let y = node.y - props.radius * 0.95 - height;
    html! {
        <g key={of} class="client read old" data-testid="client" data-node={(of + 1).to_string()}>
            <rect x={px(x)} y={px(y)} width={px(width)} height={px(height)} rx="5" />
            <text class="detail" x={px(x + width / 2.0)} y={px(y + height / 2.0)} dy="0.36em" font-size={px(font)}>{ text }</text>
        </g>
    }
}

fn at_node(view: &View, node: NodeId) -> Option<AtNode> {
    let of_user = status(view, node, false);
    let workload = status(view, node, true);
    // Kubernetes reads and watches all the time. Only waiting and failing are worth showing.
    let is_news = |status: &ClientStatus| {
        matches!(
            status,
            ClientStatus::Waiting(_) | ClientStatus::GaveUp | ClientStatus::Failed
        )
    };
    let is_busy = view.frame.has_kubernetes();
    let user = empty_promise(view, node)
        .or_else(|| moved_stream(view, node))
        .or(of_user)
        .or_else(|| last_answer(view, node))
        .filter(|(status, _)| !is_busy || is_news(status));
    let server = if user.is_some() {
        view.frame.server_of_client(node)
    } else {
        node
    };
    let client = AtNode {
        node: node.index(),
        server: server.index(),
        came_from: view.frame.moved_to(node).map(|(_, from)| from.index()),
        is_asked_about: view.why.client() == Some(node),
        user,
        workload: workload.map(|(status, _)| status),
    };
    (client.user.is_some() || client.workload.is_some()).then_some(client)
}

/// What a client does whose stream has just moved to a node. For that moment, it matters more than the node's other clients.
fn moved_stream(view: &View, node: NodeId) -> Option<(ClientStatus, Option<ReadResult>)> {
    let (call, _) = view.frame.moved_to(node)?;
    if !view.frame.streams.contains_key(&call) {
        return None;
    }
    Some((ClientStatus::Streams(view.frame.stream_use(node)?), None))
}

/// The OK of a primary of Redis that has since been cut off or replaced. It stays in sight until the write's fate has been told.
fn empty_promise(view: &View, node: NodeId) -> Option<(ClientStatus, Option<ReadResult>)> {
    let last = view
        .frame
        .exchanges()
        .iter()
        .rfind(|own| own.node == node)?;
    if view.setup.system != SystemKind::Redis {
        return None;
    }
    let (Asked::Write(value), Told::Ok) = (&last.asked, &last.told) else {
        return None;
    };
    let is_at_stake = |finding: &Finding| match finding {
        Finding::Acknowledged(writes, RedisFate::Lost | RedisFate::Undecided(_)) => {
            writes.iter().any(|it| it.value() == Some(value))
        }
        _ => false,
    };
    let has_spread = || {
        let mut others = view.frame.nodes.iter().filter(|other| other.node != node);
        others.any(|other| {
            other
                .newest_entries()
                .any(|entry| Subject::of_entry(entry).value() == Some(value))
        })
    };
    let is_shown = match view.outcome() {
        Some(outcome) => outcome.findings.iter().any(is_at_stake),
        None => view.throttled.insight.awaits_outcome && !has_spread(),
    };
    is_shown.then_some((ClientStatus::Answered, None))
}

/// The client's last answer in the presenter mode. That mode has no list of answers, so the client shows it until the next action.
fn last_answer(view: &View, node: NodeId) -> Option<(ClientStatus, Option<ReadResult>)> {
    let is_kept = view.page == PageView::Presenting
        && view.throttled.actions > view.throttled.prepared
        && view
            .throttled
            .lesson
            .as_ref()
            .is_none_or(|lesson| lesson.left);
    let exchange = view
        .frame
        .current_exchange()
        .filter(|last| is_kept && last.node == node)?;
    Some(match exchange.told.clone() {
        Told::Waiting => return None,
        Told::Ok => (ClientStatus::Answered, None),
        Told::Value { value, newer } => (
            ClientStatus::Answered,
            Some(ReadResult {
                node,
                key: exchange.key.clone(),
                value,
                newer,
            }),
        ),
        Told::Refused(_) => (ClientStatus::Failed, None),
        Told::NoAnswer => (ClientStatus::GaveUp, None),
    })
}

/// The status of the clients at a node, and what was read. An open request counts more than the last reply.
fn status(view: &View, node: NodeId, workload: bool) -> Option<(ClientStatus, Option<ReadResult>)> {
    let is_workload = |request: &RequestId| view.frame.clients.values().any(|id| id == request);
    let open = view
        .frame
        .requests
        .iter()
        .filter(|(id, request)| request.node == node && is_workload(id) == workload);
    if !workload && let Some(status) = program_status(view, node) {
        let last = if status == ClientStatus::Answered {
            view.replies.iter().rfind(|reply| reply.node == node)
        } else {
            None
        };
        return Some((
            status,
            last.and_then(|reply| reply.read.clone())
                .or_else(|| last_answer(view, node)?.1),
        ));
    }
    match open.count() {
        0 => {
            let unseen = view
                .throttled
                .lesson
                .as_ref()
                .map_or(0, LessonView::first_shown_reply);
            let mut replies = view
                .replies
                .iter()
                .rev()
                .take_while(|reply| reply.event.0 >= unseen);
            let reply = replies.find(|reply| reply.node == node && reply.workload == workload);
            let Some(reply) =
                reply.filter(|own| workload || !own.ok || !has_acted_since_answer(view, node))
            else {
                if workload {
                    return None;
                }
                let stream = view.frame.stream_use(node)?;
                return Some((ClientStatus::Streams(stream), None));
            };
            let status = if reply.ok {
                ClientStatus::Answered
            } else if reply.is_unanswered {
                ClientStatus::GaveUp
            } else {
                ClientStatus::Failed
            };
            Some((status, reply.read.clone()))
        }
        count => Some((ClientStatus::Waiting(count), None)),
    }
}

/// Whether the user has done something else since a node's last answer. A lesson may still want to point at that answer.
fn has_acted_since_answer(view: &View, node: NodeId) -> bool {
    let is_free =
        view.has_outcomes() && view.throttled.lesson.is_none() && view.throttled.cluster.is_none();
    is_free && !view.frame.has_fresh_answer(node)
}

/// The status of the newest client program at a node. If that has nothing to show, an older one may still wait for the user's request.
fn program_status(view: &View, node: NodeId) -> Option<ClientStatus> {
    let programs = &view.frame.programs;
    let newest = programs
        .values()
        .rev()
        .find(|program| program.node == node)?;
    status_of(view, newest).or_else(|| {
        let mut exchanges = view.frame.exchanges().iter();
        let open = exchanges.rfind(|own| own.node == node && own.told == Told::Waiting)?;
        status_of(view, programs.get(&open.client)?)
    })
}

/// The status of a client program; `None` if it has nothing to show.
fn status_of(view: &View, program: &ProgramFrame) -> Option<ClientStatus> {
    let node = program.node;
    let outcome = program.printed.as_ref().and_then(|output| output.outcome);
    Some(match outcome {
        _ if program.is_paused => ClientStatus::Paused,
        // Above a node that has since crashed, or after another action, an old OK would seem to be about the present.
        Some(Outcome::Done) if view.frame.node(node)?.role().is_none() => return None,
        Some(Outcome::Done) if has_acted_since_answer(view, node) => {
            return None;
        }
        Some(Outcome::Done) => ClientStatus::Answered,
        Some(Outcome::Refused) => ClientStatus::Failed,
        Some(Outcome::Unknown) => ClientStatus::GaveUp,
        None if program.typed.is_some() && program.prompt.is_none() => ClientStatus::Waiting(1),
        None if !accepts_clients(view, node) => return None,
        None => ClientStatus::Connected,
    })
}

/// Whether a node runs. A server of ZooKeeper also closes its clients' connections while it has no leader.
fn accepts_clients(view: &View, node: NodeId) -> bool {
    view.frame.node(node).is_some_and(|own| {
        own.role().is_some() && (own.leader.is_some() || view.setup.system != SystemKind::ZooKeeper)
    })
}

pub(super) fn class(status: &ClientStatus) -> &'static str {
    match status {
        ClientStatus::Answered | ClientStatus::Streams(StreamUse::Holds(_)) => "ok",
        ClientStatus::Waiting(_) | ClientStatus::Connected | ClientStatus::Streams(_) => "waiting",
        ClientStatus::Paused => "paused",
        ClientStatus::GaveUp | ClientStatus::Failed => "failed",
    }
}

/// Where a node has the mark of its clients. The button of its menu is on the other side.
pub(super) fn corner(node: Point, radius: f64) -> Point {
    Point::new(node.x - radius * 0.86, node.y - radius * 0.86)
}

/// A speech bubble that points to the node.
pub(super) fn bubble(of: usize, status: &ClientStatus, Point { x, y }: Point, scale: f64) -> Html {
    let glyph = match status {
        // A number could not be read in a shrunken bubble, so only its tooltip counts the requests.
        ClientStatus::Waiting(_) if scale < 1.0 => {
            html! { <path class="glyph-line" d="M-3-3a3 3 0 1 1 3 3v1.5M0 5.5v.01" /> }
        }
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
    html! {
        <g class={classes!("badge", class(status))} data-testid="client" data-node={(of + 1).to_string()}
            transform={format!("translate({x:.1} {y:.1}) scale({scale:.2})")}>
            <title>{ words::views::client_title(status) }</title>
            <path class="bubble" transform="scale(-1 1)"
                d="M-9-9h18a3 3 0 0 1 3 3v12a3 3 0 0 1-3 3H-4l-6 6 1-6a3 3 0 0 1-3-3V-6a3 3 0 0 1 3-3z" />
            { glyph }
        </g>
    }
}
