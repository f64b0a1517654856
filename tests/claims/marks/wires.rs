//! Where the wires and their messages are drawn. Everything is read from the coordinates in the picture.

use glassraft_base::NodeId;
use glassraft_explanation::story::Stage;
use glassraft_run::{InFlightMessage, LinkOverride, News};
use glassraft_world::{EventId, MessageKind, SystemKind};
use scraper::ElementRef;

use super::element::{attribute, ensure, has_class, inside, text};
use super::messages::{merged, sent};
use super::rendered::{Rendered, is_acknowledged};

/// The app rounds its coordinates to a tenth of a pixel.
const ROUNDING_PX: f64 = 0.25;

/// Up to this number of nodes, the band has room for every message.
const MAX_ROOMY_NODES: usize = 5;

/// The app draws no more messages than this.
const MAX_DRAWN: usize = 150;

type Point = (f64, f64);

/// A rectangle, by its left, top, right and bottom edge.
type Bounds = [f64; 4];

pub(super) fn check(rendered: &Rendered<'_>) -> Result<(), String> {
    for wire in rendered.read(".link-place") {
        let (a, b) = ends(attribute(wire, "data-testid").trim_start_matches("link-"));
        check_wire(wire, a, b, rendered)
            .map_err(|error| format!("the wire of {a} and {b}: {error}"))?;
    }
    let mut marks = Vec::new();
    for sign in rendered.read(".fault-sign") {
        let (a, b) = ends(attribute(sign, "data-link"));
        check_sign(sign, a, b, rendered)
            .map_err(|error| format!("the sign of {a} and {b}: {error}"))?;
        marks.push((text(sign), rectangle(inside(sign, "rect")[0])));
    }
    let mut drawn = Vec::new();
    for arrow in rendered.peek(".network .on-wire") {
        let (from, to) = if has_class(arrow, "arrived") {
            ends(attribute(arrow, "data-route"))
        } else {
            let (id, packet) = sent(arrow, rendered)?;
            drawn.push(id);
            (packet.from, packet.to)
        };
        drawn.extend(merged(arrow));
        let bounds = check_arrow(arrow, from, to, rendered)
            .map_err(|error| format!("“{}” from {from} to {to}: {error}", text(arrow)))?;
        marks.push((text(arrow), bounds));
    }
    for quiet in rendered.peek(".network .routine") {
        let (id, packet) = sent(quiet, rendered)?;
        route(packet.from, packet.to, rendered)?;
        // A message with news may do without its label only if its receiver is down, or has given away the vote that it asks for.
        // So may the news of a commit, as long as the step or the phase is that of its leader's majority.
        let receiver = &rendered.frame.nodes[packet.to.index()];
        let has_voted = receiver.term == u64::from(packet.term) && receiver.vote.is_some();
        let view = rendered.view;
        let is_at_leader = view.stop().map_or_else(
            || {
                view.phase()
                    .is_some_and(|phase| phase.stage == Stage::Majority)
            },
            |stop| stop.node() == packet.from,
        );
        let is_early = is_at_leader && rendered.frame.news(&packet) == Some(News::Commit);
        // So may any message at the very moment at which a step has stopped. `standing_out.rs` checks those that the caption mentions.
        let stopped_at = view
            .outcome()
            .map(|outcome| outcome.at)
            .or(view.phase().map(|phase| phase.at))
            .or(view.stop().map(|stop| stop.at));
        let is_at_still = !view.playing && view.step_kind.is_none() && stopped_at == Some(view.now);
        if receiver.role().is_none()
            || is_at_still
            || packet.kind == MessageKind::VoteRequest && has_voted
            || is_early
        {
            drawn.push(id);
        }
    }
    if rendered.frame.nodes.len() <= MAX_ROOMY_NODES {
        check_nothing_is_covered(&marks, rendered)?;
    }
    check_no_news_is_missing(&drawn, rendered)
}

fn ends(numbers: &str) -> (NodeId, NodeId) {
    let (one, other) = numbers.split_once('-').unwrap();
    let node = |number: &str| NodeId::new(number.parse().unwrap()).unwrap();
    (node(one), node(other))
}

fn numbers(list: &str) -> Vec<f64> {
    let parts = list.split(|sign: char| !sign.is_ascii_digit() && !".-".contains(sign));
    parts.filter_map(|part| part.parse().ok()).collect()
}

fn rectangle(rect: ElementRef<'_>) -> Bounds {
    let [x, y, width, height] =
        ["x", "y", "width", "height"].map(|name| attribute(rect, name).parse().unwrap_or(0.0));
    [x, y, x + width, y + height]
}

fn card(node: NodeId, rendered: &Rendered<'_>) -> Bounds {
    let column = rendered.peek(&format!("[data-column='{}']", node.number()))[0];
    let x = numbers(attribute(column, "transform"))[0];
    let [left, top, right, bottom] = rectangle(inside(column, ".column-body")[0]);
    [x + left, top, x + right, bottom]
}

fn overlap(one: Bounds, other: Bounds) -> bool {
    (0..2).all(|axis| {
        one[axis] + ROUNDING_PX < other[axis + 2] && other[axis] + ROUNDING_PX < one[axis + 2]
    })
}

/// The ends and the corners of the wire between two nodes, in the order from the first to the second.
fn route(from: NodeId, to: NodeId, rendered: &Rendered<'_>) -> Result<Vec<Point>, String> {
    let name = format!("link-{}-{}", from.min(to).number(), from.max(to).number());
    let line = rendered
        .peek(&format!("[data-testid='{name}'] .wire:not(.branch)"))
        .pop()
        .ok_or("it has no wire")?;
    let all = numbers(attribute(line, "d"));
    let all = Vec::from_iter(all.chunks(2).map(|point| (point[0], point[1])));
    // A rounded corner has three points, of which the second is the corner itself.
    let corners = all[1..all.len() - 1].chunks(3).map(|curve| curve[1]);
    let mut points = Vec::from_iter(
        [all[0]]
            .into_iter()
            .chain(corners)
            .chain([all[all.len() - 1]]),
    );
    let is_on = |(x, y): Point, node| {
        let [left, top, right, _] = card(node, rendered);
        (left..right).contains(&x) && (y - top).abs() < ROUNDING_PX
    };
    if !is_on(points[0], from) {
        points.reverse();
    }
    ensure(
        is_on(points[0], from) && is_on(points[points.len() - 1], to),
        || "its wire does not join the two cards".to_owned(),
    )?;
    Ok(points)
}

/// A wire joins two cards and passes behind none, and its name and its class tell whether it is cut.
fn check_wire(
    wire: ElementRef<'_>,
    a: NodeId,
    b: NodeId,
    rendered: &Rendered<'_>,
) -> Result<(), String> {
    for leg in route(a, b, rendered)?.windows(2) {
        let (x1, y1) = leg[0];
        let (x2, y2) = leg[1];
        let bounds = [x1.min(x2), y1.min(y2), x1.max(x2), y1.max(y2)];
        let mut nodes = rendered.frame.nodes.iter();
        ensure(
            !nodes.any(|node| overlap(bounds, card(node.node, rendered))),
            || "it passes behind a card".to_owned(),
        )?;
    }
    let name = attribute(wire, "aria-label");
    let is_cut = |from, to| rendered.frame.links.get(from, to).cut;
    for (from, to) in [(a, b), (b, a)] {
        let says_cut =
            name.contains("; cut:") || name.contains(&format!("cut from {from} to {to}"));
        ensure(says_cut == is_cut(from, to), || format!("“{name}”"))?;
    }
    let has_sign = !rendered
        .peek(&format!(
            ".fault-sign.cut[data-link='{}-{}']",
            a.number(),
            b.number()
        ))
        .is_empty();
    let has_cut = is_cut(a, b) || is_cut(b, a);
    ensure(
        has_class(wire, "cut") == has_cut && has_sign == has_cut,
        || format!("it is shown as cut: {}", !has_cut),
    )
}

/// The sign of a fault names one that the link has, in the direction of its arrow or else in both.
fn check_sign(
    sign: ElementRef<'_>,
    a: NodeId,
    b: NodeId,
    rendered: &Rendered<'_>,
) -> Result<(), String> {
    let said = text(sign);
    let [left, top, right, bottom] = rectangle(inside(sign, "rect")[0]);
    let heads_right = heads_right(
        (left.midpoint(right), top.midpoint(bottom)),
        &route(a, b, rendered)?,
    )
    .ok_or("it is off its wire")?;
    let (first, second) = if heads_right { (a, b) } else { (b, a) };
    let directions = match (said.contains('→'), said.contains('←')) {
        (true, _) => vec![(first, second)],
        (_, true) => vec![(second, first)],
        _ => vec![(a, b), (b, a)],
    };
    let nodes = || rendered.frame.nodes.iter().map(|node| node.node);
    let default = &rendered.view.setup.network;
    let latency = |link: LinkOverride| link.latency.unwrap_or(default.latency).max_us;
    let all = nodes().flat_map(|from| {
        nodes()
            .filter(move |to| *to != from)
            .map(move |to| (from, to))
    });
    let fastest = all
        .map(|(from, to)| latency(rendered.frame.links.get(from, to)))
        .min();
    let holds = |link: LinkOverride| match said.trim_end_matches(['→', '←']).split(' ').next() {
        Some("✕") => link.cut,
        Some("lossy" | "%") => link.loss_ppm > Some(default.loss_ppm),
        Some("slow" | "◷") => Some(latency(link)) > fastest,
        Some("changed" | "!") => !link.cut && rendered.frame.links.iter().next().is_some(),
        _ => false,
    };
    let names_ends = !said.contains(" n")
        || said.contains(&format!("{first} ")) && said.ends_with(&format!(" {second}"));
    let is_so = directions
        .into_iter()
        .all(|(from, to)| holds(rendered.frame.links.get(from, to)));
    ensure(is_so && names_ends, || format!("“{said}”"))
}

/// Whether a route runs to the right at a point; `None` if the point is on no level part of it.
fn heads_right((x, y): Point, route: &[Point]) -> Option<bool> {
    route.windows(2).find_map(|leg| {
        let (x1, y1) = leg[0];
        let (x2, y2) = leg[1];
        let is_level = (y1 - y).abs() < ROUNDING_PX && (y2 - y).abs() < ROUNDING_PX;
        let is_between = x1.min(x2) - ROUNDING_PX <= x && x <= x1.max(x2) + ROUNDING_PX;
        (is_level && is_between).then_some(x1 < x2)
    })
}

/// An arrow lies on the wire of its two nodes, and points along it to the receiver. Returns the room that it takes.
fn check_arrow(
    arrow: ElementRef<'_>,
    from: NodeId,
    to: NodeId,
    rendered: &Rendered<'_>,
) -> Result<Bounds, String> {
    let place = numbers(attribute(
        arrow.parent().and_then(ElementRef::wrap).unwrap(),
        "transform",
    ));
    let x = place[0];
    let y = place[1];
    // The path's first point is the arrow's tip, and its second lies on the bottom edge.
    let outline = numbers(attribute(inside(arrow, ".arrow-body")[0], "d"));
    let tip = outline[0];
    let half_height = outline[3];
    let heading = heads_right((x, y), &route(from, to, rendered)?).ok_or("it is off its wire")?;
    ensure(heading == (tip > 0.0), || {
        "it points the wrong way".to_owned()
    })?;
    Ok([
        x - tip.abs(),
        y - half_height,
        x + tip.abs(),
        y + half_height,
    ])
}

fn check_nothing_is_covered(
    marks: &[(String, Bounds)],
    rendered: &Rendered<'_>,
) -> Result<(), String> {
    let cards = rendered
        .frame
        .nodes
        .iter()
        .map(|node| (node.node.to_string(), card(node.node, rendered)));
    let clients = rendered
        .peek(".client rect")
        .into_iter()
        .map(|rect| ("a client".to_owned(), rectangle(rect)));
    let mut taken = Vec::from_iter(cards.chain(clients));
    for (name, bounds) in marks {
        if let Some((other, _)) = taken.iter().find(|(_, own)| overlap(*own, *bounds)) {
            return Err(format!(
                "a mark on a wire covers another thing: “{name}” and “{other}”"
            ));
        }
        taken.push((name.clone(), *bounds));
    }
    Ok(())
}

/// A message that will change something at its receiver is drawn, unless an arrow on the same wire says the same.
fn check_no_news_is_missing(drawn: &[EventId], rendered: &Rendered<'_>) -> Result<(), String> {
    let frame = rendered.frame;
    let system = rendered.view.setup.system;
    let may_be_left_out = |flight: &InFlightMessage, news: News| {
        let packet = flight.packet;
        let is_repeated = frame.in_flight.iter().any(|other| {
            let own = other.packet;
            let says_same = match packet.kind {
                MessageKind::AppendResponse => (own.kind, own.index) == (packet.kind, packet.index),
                _ => news == News::Commit && own.commit == packet.commit,
            };
            other.sent != flight.sent && (own.from, own.to) == (packet.from, packet.to) && says_same
        });
        let is_known = packet.kind == MessageKind::AppendResponse
            && !packet.reject
            && is_acknowledged(
                rendered,
                &frame.nodes[packet.to.index()],
                packet.from,
                packet.index.into(),
            );
        // A member that has restarted reads for itself, and TCP piles up messages at a cut.
        let is_own_read = system == SystemKind::Etcd
            && frame.requests.is_empty()
            && matches!(
                packet.kind,
                MessageKind::ReadIndex | MessageKind::ReadIndexResponse
            );
        let is_piled_up = system.is_alternative() && frame.links.get(packet.from, packet.to).cut;
        is_repeated || is_known || is_own_read || is_piled_up
    };
    let is_missing = |flight: &&InFlightMessage| {
        let news = frame.news(&flight.packet);
        !drawn.contains(&flight.sent) && news.is_some_and(|own| !may_be_left_out(flight, own))
    };
    match frame.in_flight.iter().find(is_missing) {
        Some(flight) if frame.in_flight.iter().count() <= MAX_DRAWN => {
            Err(format!("{:?} is not drawn", flight.packet))
        }
        _ => Ok(()),
    }
}
