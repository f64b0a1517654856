//! The arrows and their crosses.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_world::{
    Action, EventId, EventKind, MessageKind, NodeEvent, Packet, ProgramEvent, StreamEvent,
};
use scraper::ElementRef;

use crate::claims::marks::element::{ensure, has, has_class, inside};

use super::diagram::{Diagram, event_in, numbers};

pub(super) fn check(diagram: &Diagram<'_>) -> Result<(), String> {
    let arrows = diagram.all(".flow .arrow");
    let drawn: BTreeSet<u64> = arrows
        .iter()
        .map(|arrow| event_in(*arrow, "data-sent"))
        .collect();
    // For each message, the event that ends it and whether that is a loss.
    let ends: BTreeMap<u64, (u64, bool)> = diagram
        .since(0)
        .filter_map(|(id, event)| match event.kind {
            EventKind::Delivered { sent, .. } => Some((sent.0, (id, false))),
            EventKind::Lost { sent, .. } => Some((sent.0, (id, true))),
            _ => None,
        })
        .collect();
    for arrow in arrows {
        let sent = event_in(arrow, "data-sent");
        let result = match &diagram.event(sent).kind {
            EventKind::Sent { packet, .. } => message(diagram, arrow, packet, ends.get(&sent)),
            _ => exchange(diagram, arrow, sent),
        };
        result.map_err(|error| format!("the arrow of event {sent} {error}"))?;
    }
    if has(diagram.root, ".left-out") {
        return Ok(());
    }
    let first = diagram
        .visible_events()
        .first()
        .copied()
        .unwrap_or(u64::MAX);
    for (id, event) in diagram.since(0) {
        let is_due = match &event.kind {
            EventKind::Sent { packet, .. } => {
                let end = ends.get(&id).copied();
                end.is_none_or(|(last, _)| last >= first)
                    && diagram.height(packet.to).is_some()
                    && (says_something(packet)
                        || end.is_some_and(|(last, _)| changes(diagram, last)))
            }
            EventKind::Requested { .. } => id >= first,
            _ => false,
        };
        ensure(!is_due || drawn.contains(&id), || {
            format!("event {id} has no arrow: {event:?}")
        })?;
    }
    Ok(())
}

/// Whether a message is more than a sign of life, whatever becomes of it.
fn says_something(packet: &Packet) -> bool {
    match packet.kind {
        MessageKind::Append => packet.entries > 0,
        MessageKind::AppendResponse => packet.reject,
        kind => !kind.is_heartbeat(),
    }
}

/// What a node does at once after an event.
fn effects<'a>(diagram: &Diagram<'a>, id: u64) -> impl Iterator<Item = (u64, &'a EventKind)> {
    let trace = diagram.run.trace();
    let later = trace.since(EventId(id + 1));
    later
        .take_while(move |(each, _)| trace.trigger(*each) == EventId(id))
        .map(|(each, event)| (each.0, &event.kind))
}

/// Whether a node changes its role, its log or its commit index in response to an event.
fn changes(diagram: &Diagram<'_>, id: u64) -> bool {
    effects(diagram, id).any(|(_, kind)| {
        matches!(
            kind,
            EventKind::Node {
                event: NodeEvent::Became { .. }
                    | NodeEvent::Appended { .. }
                    | NodeEvent::Committed { .. },
                ..
            }
        )
    })
}

/// Whether a message is followed by nothing but a reset timer, and responses of which the same holds.
fn is_idle(diagram: &Diagram<'_>, sent: u64) -> bool {
    let mut later = diagram.run.trace().since(EventId(sent));
    let end = later.find_map(|(id, event)| match &event.kind {
        EventKind::Delivered { sent: of, .. } | EventKind::Lost { sent: of, .. } => {
            (of.0 == sent).then_some(Some(id.0))
        }
        // The user has picked it out.
        EventKind::Acted { action, .. } => {
            let is_picked = matches!(**action, Action::Message { sent: of, .. } if of.0 == sent);
            is_picked.then_some(None)
        }
        _ => None,
    });
    let is_nothing = |(id, kind): (u64, &EventKind)| match kind {
        EventKind::Node { event, .. } => matches!(event, NodeEvent::TimerReset { .. }),
        EventKind::Sent { packet, .. } => packet.kind.is_heartbeat() && is_idle(diagram, id),
        _ => false,
    };
    end.flatten()
        .is_some_and(|id| effects(diagram, id).all(is_nothing))
}

/// Where an arrow begins, and its tip or the middle of its cross.
fn ends_of(arrow: ElementRef<'_>) -> [f64; 4] {
    let shaft = numbers(inside(arrow, ".shaft")[0], "d");
    let tip = inside(arrow, "path.tip")
        .first()
        .map(|tip| numbers(*tip, "d"));
    let end = tip.as_ref().map_or(&shaft[2..], |corners| &corners[..]);
    [shaft[0], shaft[1], end[0], end[1]]
}

fn message(
    diagram: &Diagram<'_>,
    arrow: ElementRef<'_>,
    packet: &Packet,
    end: Option<&(u64, bool)>,
) -> Result<(), String> {
    let sent = event_in(arrow, "data-sent");
    let [x, y, end_x, end_y] = ends_of(arrow);
    // A very long arrow is cut.
    if x > diagram.visible.start - 2_000.0 {
        diagram.found(sent, x)?;
        ensure(diagram.is_at(packet.from, y), || {
            "begins at another lane".into()
        })?;
    }
    let is_lost = end.is_some_and(|(_, is_lost)| *is_lost);
    let has_shape = has(arrow, ".loss") == is_lost && has(arrow, "circle.tip") == end.is_none();
    ensure(has_shape && x <= end_x, || {
        format!("does not show its end, {end:?}")
    })?;
    if let Some((event, _)) = end {
        ensure(diagram.is_at(packet.to, end_y), || {
            "ends at another lane".into()
        })?;
        if !is_lost {
            diagram.found(*event, end_x)?;
        }
    }
    let is_coloured = match packet.kind {
        _ if packet.reject => has_class(arrow, "no"),
        _ if has_class(arrow, "commit") => packet.entries == 0 && packet.kind.is_from_leader(),
        _ if diagram.run.setup().system.is_heartbeat(packet) => has_class(arrow, "beat"),
        MessageKind::VoteRequest | MessageKind::PreVoteRequest | MessageKind::VoteResponse => {
            has_class(arrow, "vote")
        }
        MessageKind::Append | MessageKind::Snapshot => has_class(arrow, "entries"),
        MessageKind::AppendResponse => has_class(arrow, "yes"),
        _ => !has_class(arrow, "beat") && !has_class(arrow, "no"),
    };
    ensure(is_coloured, || {
        format!("has the wrong colour for {packet:?}")
    })?;
    let trigger = diagram.event(diagram.run.trace().trigger(EventId(sent)).0);
    let is_by_timer = matches!(
        trigger.kind,
        EventKind::Node {
            event: NodeEvent::TimedOut(_),
            ..
        }
    );
    let is_useless = packet.kind.is_heartbeat() && is_by_timer && is_idle(diagram, sent);
    ensure(!is_useless, || "is a heartbeat that changes nothing".into())
}

/// An arrow between a node and a client or a service.
fn exchange(diagram: &Diagram<'_>, arrow: ElementRef<'_>, id: u64) -> Result<(), String> {
    let event = diagram.event(id);
    let [x, y, end_x, end_y] = ends_of(arrow);
    let redirection = match &event.kind {
        EventKind::Program {
            event: ProgramEvent::Printed(output),
            ..
        } => output.redirection(),
        _ => None,
    };
    let (leaves_node, is_instant) = match &event.kind {
        _ if redirection.is_some() => (false, true),
        EventKind::Requested { .. } => (false, true),
        EventKind::Responded { .. } => (true, true),
        EventKind::Program { event: of, .. } => (matches!(of, ProgramEvent::Printed(_)), true),
        EventKind::Stream { event: of, .. } => (matches!(of, StreamEvent::Received(_)), true),
        EventKind::Node {
            event: NodeEvent::Service(message),
            ..
        } => (!message.is_reply, false),
        other => return Err(format!("stands for {other:?}")),
    };
    diagram.found(id, if is_instant && !leaves_node { end_x } else { x })?;
    let (at_node, at_other) = if leaves_node { (y, end_y) } else { (end_y, y) };
    let guests = diagram.all(".lane.guest").into_iter();
    let mut heights = guests.map(|lane| numbers(lane, "d")[1]);
    // A client of the paper's Raft that has been redirected gets its answer from the leader.
    let then = diagram.run.frame_after(id).expect("it is recorded");
    let is_from_leader = leaves_node
        && then
            .leader()
            .is_some_and(|own| own.has_paper_raft() && diagram.is_at(own.node, at_node));
    let joins = (diagram.is_at(redirection.unwrap_or(event.node()), at_node) || is_from_leader)
        && heights.any(|lane| (lane - at_other).abs() < 12.0);
    ensure(joins || has(arrow, "circle.tip"), || {
        "joins other lanes".into()
    })
}
