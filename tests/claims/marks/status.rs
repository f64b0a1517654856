//! The label between a node and its log.

use glassraft_base::{NodeId, Role};
use glassraft_explanation::narration::Subject;
use glassraft_run::NodeFrame;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{EventId, EventKind, MessageKind, NodeEvent};

use super::element::{ensure, has_class, is_part_of, node_in, texts};
use super::rendered::{Rendered, delivered};

pub(super) fn check(rendered: &Rendered<'_>) -> Result<(), String> {
    let mut expiries = Vec::new();
    for label in rendered.read(".node-status") {
        let node = node_in(label, "data-testid")
            .and_then(|id| rendered.frame.node(id))
            .ok_or("a label of no node")?;
        let said = texts(label, "title").concat();
        ensure(holds(&said, node, rendered), || {
            format!("“{said}” is not true of {}", node.node)
        })?;
        if has_class(label, "time-left") {
            expiries.push((
                rendered.frame.timer(node).map(|timer| timer.expires_at),
                has_class(label, "first"),
            ));
        }
    }
    let is_first = |at| expiries.iter().all(|(other, _)| at <= *other);
    ensure(
        expiries
            .iter()
            .all(|(at, is_marked)| !is_marked || is_first(*at)),
        || "the marked timer is not the first".to_owned(),
    )
}

pub(super) fn holds(said: &str, node: &NodeFrame, rendered: &Rendered<'_>) -> bool {
    if let Some((part, fault)) = said.split_once(" · ") {
        return holds(part, node, rendered) && holds(fault, node, rendered);
    }
    let candidate = |name| {
        let found = rendered.frame.node(NodeId::parse(name)?);
        found.filter(|own| (own.role(), own.term) == (Some(Role::Candidate), node.term))
    };
    let end = |own: &NodeFrame| (own.term_at(own.last_index()), own.last_index());
    match Vec::from_iter(said.split_whitespace())[..] {
        [seconds, "s", "left"] => rendered.frame.timer(node).is_some_and(|timer| {
            let tenths = (timer.expires_at - rendered.view.now).div_ceil(100_000);
            seconds == format!("{}.{}", tenths / 10, tenths % 10)
        }),
        ["voted", "for", "itself"] => node.vote == Some(node.node),
        // A server of ZooKeeper passes on the best vote that it has heard of, whatever has become of that candidate.
        ["voted", "for", name] if !rendered.view.setup.system.has_raft_log() => {
            node.role() == Some(Role::Candidate) && node.vote == NodeId::parse(name)
        }
        ["voted", "for", name] => node.vote == NodeId::parse(name),
        ["storing", "its", "own", "vote"] => {
            node.vote == Some(node.node) && has_unsent_vote(node, rendered)
        }
        ["storing", "vote", "for", name] => {
            node.role().is_some()
                && node.vote == NodeId::parse(name)
                && has_unsent_vote(node, rendered)
        }
        ["refused", name] => candidate(name).is_some_and(|own| {
            end(node) > end(own)
                && delivered(rendered, node.node, 0).any(|packet| {
                    (packet.kind, packet.from, u64::from(packet.term))
                        == (MessageKind::VoteRequest, own.node, own.term)
                })
        }),
        ["term", own, "not", other] => (node.first_index..=node.last_index()).any(|index| {
            let term = |of: &NodeFrame| of.term_at(index).map(|term| term.to_string());
            term(node).as_deref() == own.strip_suffix(',')
                && rendered
                    .frame
                    .nodes
                    .iter()
                    .any(|leader| term(leader).as_deref() == Some(other))
        }),
        ["deleted", ..] => has_deleted(&said["deleted ".len()..], node, rendered),
        ["stepped", "down"] => {
            let earlier = rendered
                .view
                .throttled
                .insight
                .subject
                .as_ref()
                .and_then(|stop| rendered.run.frame_after(stop.events.start).ok());
            node.role() == Some(Role::Follower)
                && earlier.is_some_and(|frame| {
                    frame.nodes[node.node.index()].role() == Some(Role::Leader)
                })
        }
        ["not", "yet", "on", "disk"] => node.synced < node.last_index(),
        ["full", "disk"] => node.machine.disk_full,
        ["slow", "disk"] => node.machine.sync_latency.is_some(),
        ["fast", "clock"] => node.machine.clock_ppm > 0,
        ["slow", "clock"] => node.machine.clock_ppm < 0,
        _ => false,
    }
}

/// Whether a node has once appended an entry with this value, and no longer has it.
pub(super) fn has_deleted(value: &str, node: &NodeFrame, rendered: &Rendered<'_>) -> bool {
    let past = (0..rendered.frame.events).filter_map(|id| rendered.run.trace().get(EventId(id)));
    let appended = past.filter_map(|event| match &event.kind {
        EventKind::Node {
            node: at,
            event: NodeEvent::Appended { entries },
        } if *at == node.node => Some(entries),
        _ => None,
    });
    appended.flat_map(|entries| entries.iter()).any(|entry| {
        node.entry(entry.index()).map(LogEntry::term) != Some(entry.term())
            && Subject::of_entry(entry)
                .value()
                .is_some_and(|whole| is_part_of(value, whole))
    })
}

/// Whether a node has not announced its vote since it cast it, or since it was last asked for it.
fn has_unsent_vote(node: &NodeFrame, rendered: &Rendered<'_>) -> bool {
    let past = (0..rendered.frame.events).rev();
    let mut events = past.filter_map(|id| rendered.run.trace().get(EventId(id)));
    let last = events.find_map(|event| match &event.kind {
        EventKind::Node {
            node: at,
            event: NodeEvent::Voted { .. },
        } if *at == node.node => Some(true),
        EventKind::Delivered { packet, .. }
            if packet.to == node.node && packet.kind == MessageKind::VoteRequest =>
        {
            (node.vote == Some(packet.from)).then_some(true)
        }
        EventKind::Sent { packet, .. }
            if packet.from == node.node && packet.kind == MessageKind::VoteResponse =>
        {
            (!packet.reject && u64::from(packet.term) == node.term && node.vote == Some(packet.to))
                .then_some(false)
        }
        _ => None,
    });
    last == Some(true)
}
