//! Programs of students as a network: in the places that their neighbours give them, and above their services. Columns
//! have no room for 25 nodes, and programs without a log have nothing to put into one.

use std::collections::BTreeMap;

use glassraft_base::{Micros, NodeId};
use glassraft_component::component;
use glassraft_explanation::narration::has_terms;
use glassraft_maelstrom::figures::Broadcast;
use glassraft_maelstrom::line::MessageLine;
use glassraft_run::{Frame, NodeState};
use glassraft_world::{EventId, MAX_NODES, Service, SystemKind, Topology};
use yew::prelude::*;

use crate::browser::Size;
use crate::model::MenuTarget;
use crate::session::{View, use_clock, use_store, use_view};
use crate::texts::numbers::{decimal, seconds};
use crate::texts::{phrase, workloads};
use crate::ui::cluster::views::geometry::Point;
use crate::ui::cluster::views::node_controls::NodeControls;
use crate::ui::shared::widgets::px;
use crate::words;

use super::mesh_places::Places;

/// More programs than this that report no role have too little room in columns.
const MAX_COLUMNS: usize = 7;

/// The maximum number of drawn messages, and of those that show their type.
const MAX_DRAWN: usize = 200;
const MAX_NAMED: usize = 6;

/// The maximum number of links that show their number of messages.
const MAX_NUMBERED: usize = 48;

/// The room between two nodes that such a number needs, and the height of the two lines about the slowest broadcast.
const NUMBER_PX: f64 = 24.0;
const NOTE_PX: f64 = 44.0;

/// A node that hears a number later than this is amber. This is the limit of challenge 3d.
const LATE_US: Micros = 600_000;

/// Whether the view is a network.
pub(crate) fn is_mesh(view: &View) -> bool {
    let frame = &view.frame;
    let is_tested = frame.topology != Topology::Total || frame.uses_service.contains(&true);
    let is_wide = frame.nodes.len() > MAX_COLUMNS;
    view.setup.system == SystemKind::Maelstrom
        && (frame.nodes.len() > MAX_NODES.into() || (is_tested || is_wide) && !has_terms(frame))
}

#[derive(PartialEq, Properties)]
pub(in crate::ui::cluster::views) struct MeshProps {
    pub(in crate::ui::cluster::views) size: Size,
    /// Called with the message under the pointer.
    pub(in crate::ui::cluster::views) on_point: Callback<Option<EventId>>,
    pub(in crate::ui::cluster::views) open_menu: Callback<MenuTarget>,
}

/// What a test that has ended has measured.
struct Measured {
    slowest: Broadcast,
    /// The messages on each link for one broadcast.
    links: BTreeMap<(NodeId, NodeId), f64>,
}

#[component]
pub(in crate::ui::cluster::views) fn Mesh(props: &MeshProps) -> Html {
    let store = use_store();
    let (_events, is_live) = use_view(|view| (view.throttled.frame.events, view.live));
    let view = store.view();
    let frame = &view.throttled.frame;
    // The figures are those of the newest moment.
    let measured = store.query(|session| {
        let figures = &session.programs().checks()?.figures;
        let all = &figures.broadcasts;
        if !is_live {
            return None;
        }
        let slowest = figures.slowest()?;
        let links = figures
            .links
            .iter()
            .map(|(link, count)| (*link, *count as f64 / all.len() as f64));
        Some(Measured {
            slowest: slowest.clone(),
            links: links.collect(),
        })
    });
    let note = measured.as_ref().map(|known| {
        phrase!(
            workloads::LinksNote,
            number = known.slowest.number.to_string(),
            seconds = seconds(LATE_US, 1)
        )
    });
    let size = Size {
        height: props.size.height - if note.is_some() { NOTE_PX } else { 0.0 },
        ..props.size
    };
    let places = Places::new(frame, size);
    let node = |id: NodeId| {
        let state = frame.node(id)?.state;
        let Point { x, y } = places.node(id)?;
        let way = measured.as_ref().map(|known| known.slowest.ways.get(&id));
        let (class, name, below) = match (state, way) {
            (NodeState::Down | NodeState::Removed, _) => (
                "down",
                workloads::node_down(id),
                workloads::down().to_owned(),
            ),
            (NodeState::Paused(_), _) => (
                "paused",
                workloads::node_paused(id),
                workloads::paused().to_owned(),
            ),
            (NodeState::Up(role), None) => (role.name(), workloads::node_up(id), String::new()),
            (_, Some(None)) => (
                "never",
                workloads::node_up(id),
                workloads::never().to_owned(),
            ),
            (_, Some(Some(first))) if first.links == 0 => (
                "heard",
                workloads::node_up(id),
                workloads::first().to_owned(),
            ),
            (_, Some(Some(later))) => (
                if later.took_us > LATE_US {
                    "late"
                } else {
                    "heard"
                },
                workloads::node_up(id),
                workloads::seconds(seconds(later.took_us, 2)).text(),
            ),
        };
        let radius = places.radius;
        let NodeControls {
            onclick,
            onkeydown,
            oncontextmenu,
            ..
        } = NodeControls::new(&store, id, &props.open_menu);
        let font = (radius * 0.55).max(11.0);
        Some(html! {
            <g key={id.number()} class={classes!("mesh-node", class)} transform={format!("translate({x:.1} {y:.1})")}
                role="button" tabindex="0"
                data-testid={format!("mesh-{id}")} data-state={class} aria-label={name.text()} {onkeydown}
                {onclick} {oncontextmenu}>
                <title>{ name.text() }</title>
                <circle r={px(radius)} />
                <text class="name" dy={if below.is_empty() { "0.35em" } else { "0" }} font-size={px(font)}>{ id.to_string() }</text>
                <text dy="1.15em" font-size={px(font * 0.75)}>{ below }</text>
            </g>
        })
    };
    html! {
        <div class="mesh" data-testid="mesh">
            <svg width={px(size.width)} height={px(size.height)} role="group" aria-label={workloads::network()}>
                { links(frame, &places, measured.as_ref()) }
                <g>{ for NodeId::first(view.nodes()).filter_map(node) }</g>
                <g>{ for places.services.iter().map(service) }</g>
                <MeshFlights places={places.clone()} on_point={props.on_point.clone()} />
            </svg>
            if let Some(note) = note { <p data-testid="mesh-note">{ note.text() }</p> }
        </div>
    }
}

fn service((service, Point { x, y }): (&Service, &Point)) -> Html {
    html! {
        <g key={service.name()} class="mesh-service" transform={format!("translate({x:.1} {y:.1})")}
            data-testid={format!("service-{}", service.name())}>
            <rect x="-45" y="-22" width="90" height="44" rx="10" /><text dy="0.35em">{ service.name() }</text>
        </g>
    }
}

/// Draws the links between neighbours, and dashed links between other nodes whose programs have exchanged messages.
fn links(frame: &Frame, places: &Places, measured: Option<&Measured>) -> Html {
    let count = u8::try_from(frame.nodes.len()).unwrap_or(0);
    let pairs = NodeId::first(count)
        .flat_map(|high| NodeId::first(high.number() - 1).map(move |low| (low, high)));
    let drawn = pairs.filter_map(|(low, high)| {
        let load = measured.and_then(|known| known.links.get(&(low, high))).copied();
        let is_near = frame.topology.links(low, high, count);
        let is_plain = is_near && (frame.topology != Topology::Total || frame.nodes.len() <= MAX_COLUMNS);
        let from = places.node(low)?;
        let to = places.node(high)?;
        let is_cut = frame.links.get(low, high).cut || frame.links.get(high, low).cut;
        let class = classes!("mesh-link", (!is_near).then_some("other"), is_cut.then_some("cut"));
        let width = load.map_or(2.0, |messages| (messages * 4.0).clamp(1.0, 12.0));
        let has_room = (to.x - from.x).hypot(to.y - from.y) > 2.0 * places.radius + NUMBER_PX;
        let is_numbered = is_near && has_room && measured.is_some_and(|known| known.links.len() <= MAX_NUMBERED);
        (is_plain || load.is_some()).then(|| html! {
            <g key={format!("{low}-{high}")} {class}>
                <line x1={px(from.x)} y1={px(from.y)} x2={px(to.x)} y2={px(to.y)} stroke-width={px(width)} />
                if is_numbered && let Some(messages) = load {
                    <text x={px(from.x.midpoint(to.x))} y={px(from.y.midpoint(to.y))} dy="0.35em">{ decimal(messages, 1) }</text>
                }
            </g>
        })
    });
    html! { <g>{ for drawn }</g> }
}

#[derive(PartialEq, Properties)]
struct MeshFlightsProps {
    places: Places,
    on_point: Callback<Option<EventId>>,
}

/// The messages under way: a request is a dot, and a reply a ring.
#[component]
fn MeshFlights(props: &MeshFlightsProps) -> Html {
    let MeshFlightsProps { places, on_point } = props;
    let store = use_store();
    let (events, now) = use_clock(|_, clock| (clock.frame.events, clock.now));
    let of_services = use_memo(events, |_| {
        store.query(|session| session.programs().service_flights())
    });
    let clock = store.clock();
    let flights = clock.frame.in_flight.by_age();
    let calls = of_services
        .iter()
        .filter(|flight| flight.message.arrives_at > now);
    let count = flights.len() + calls.clone().count();
    let mark = |sent: EventId,
                (from, to): (Point, Point),
                part: f64,
                is_reply: bool,
                kind: Option<String>| {
        let Point { x, y } = places.between(from, to, part);
        let enter = on_point.reform(move |_: PointerEvent| Some(sent));
        let leave = on_point.reform(|_: PointerEvent| None);
        html! {
            <g key={sent.0} class={classes!("mesh-message", is_reply.then_some("reply"))} data-testid="mesh-message"
                transform={format!("translate({x:.1} {y:.1})")} onpointerenter={enter} onpointerleave={leave}>
                <circle r="5" />
                if let Some(kind) = kind { <text y="-10">{ words::views::same_messages(&kind, 1) }</text> }
            </g>
        }
    };
    let between_nodes = flights.iter().filter_map(|flight| {
        let way = places
            .node(flight.packet.from)
            .zip(places.node(flight.packet.to))?;
        let kind = (count <= MAX_NAMED)
            .then(|| store.query(|session| session.programs().message_type(flight.sent)))
            .flatten();
        Some(mark(
            flight.sent,
            way,
            flight.progress(now),
            flight.packet.kind.is_response(),
            kind,
        ))
    });
    let with_services = calls.filter_map(|flight| {
        let message = &flight.message;
        let service: Service = flight.message.service;
        let (node, other) = places
            .node(flight.node)
            .zip(places.services.get(&service).copied())?;
        let way = if message.is_reply {
            (other, node)
        } else {
            (node, other)
        };
        let part = now.saturating_sub(flight.sent_at) as f64
            / (message.arrives_at - flight.sent_at) as f64;
        let line = (count <= MAX_NAMED)
            .then(|| MessageLine::parse(&message.line))
            .flatten();
        Some(mark(
            flight.sent,
            way,
            part,
            message.is_reply,
            line.map(|known| known.body.kind),
        ))
    });
    html! {
        <g>
            <g>{ for with_services.chain(between_nodes).take(MAX_DRAWN) }</g>
            if count > MAX_DRAWN { <text class="mesh-more" x="16" y="14">{ workloads::more_messages(count - MAX_DRAWN).text() }</text> }
        </g>
    }
}
