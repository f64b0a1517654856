//! The messages in flight, those that wait for a paused node, and those that were lost.

use glassraft_base::NodeId;
use glassraft_run::NodeState;
use glassraft_world::{EventId, EventKind, LossReason, MessageKind, Packet};
use scraper::ElementRef;

use super::element::{attribute, ensure, has, has_class, inside, node_in, text, texts};
use super::logs::names;
use super::rendered::{Rendered, delivered};

pub(super) fn check(rendered: &Rendered<'_>) -> Result<(), String> {
    for message in rendered.read(".message") {
        let id = attribute(message, "data-testid").trim_start_matches("message-");
        let id = EventId(id.parse().map_err(|_| "a message without a number")?);
        let event = rendered.run.trace().get(id).map(|event| &event.kind);
        let Some(EventKind::Sent { packet, .. }) = event else {
            return Err(format!("message {} was not sent", id.0));
        };
        let result = check_message(message, id, packet, rendered);
        result.map_err(|error| {
            format!(
                "{:?} from {} to {}: {error}",
                packet.kind, packet.from, packet.to
            )
        })?;
    }
    for pill in rendered.read(".arrived .pill") {
        let mut arrivals = rendered
            .frame
            .nodes
            .iter()
            .flat_map(|node| delivered(rendered, node.node, rendered.view.now));
        ensure(arrivals.any(|packet| says(pill, packet, rendered)), || {
            format!("“{}” has not just arrived", text(pill))
        })?;
    }
    rendered
        .read(".queue")
        .into_iter()
        .try_for_each(|queue| check_queue(queue, rendered))
}

fn check_message(
    message: ElementRef<'_>,
    id: EventId,
    packet: &Packet,
    rendered: &Rendered<'_>,
) -> Result<(), String> {
    let frame = rendered.frame;
    let flight = frame.in_flight.get(id);
    let loss = frame.lost_messages.iter().find(|loss| loss.sent == id);
    let is_lost = has_class(message, "lost");
    ensure(
        is_lost == loss.is_some() && is_lost != flight.is_some(),
        || format!("it is shown as lost: {is_lost}"),
    )?;
    let spoken = attribute(message, "aria-label");
    let way = format!(", {} to {}", packet.from, packet.to);
    ensure(spoken.contains(&way), || format!("“{spoken}”"))?;
    let receiver = frame.node(packet.to).ok_or("no receiver")?;
    let is_over = loss.is_some_and(|loss| match loss.reason {
        LossReason::Cut => !frame.links.get(packet.from, packet.to).cut,
        LossReason::ReceiverDown => receiver.role().is_some(),
        _ => false,
    });
    ensure(!is_over, || "its cross outlasts the fault".to_owned())?;
    if let Some(flight) = flight {
        let will_be_lost = receiver.role().is_none() || frame.links.get(packet.from, packet.to).cut;
        let flags = [
            (", held", flight.arrives_at.is_none()),
            (
                ", will be lost",
                flight.arrives_at.is_some() && will_be_lost,
            ),
        ];
        for (flag, is_so) in flags {
            ensure(spoken.contains(flag) == is_so, || format!("“{spoken}”"))?;
        }
    }
    for entry in inside(message, ".chip") {
        let last = frame.last_entry_in(packet).ok_or("it carries no entry")?;
        let shown = text(entry);
        let (value, more) = match shown.rsplit_once(" +") {
            Some((value, more)) => (value, more.parse().unwrap_or(0)),
            None => (shown.as_str(), 0),
        };
        let sent = frame
            .node(packet.from)
            .and_then(|sender| sender.entry(last));
        let is_named = sent.is_none_or(|sent| value.is_empty() || names(value, sent));
        ensure(
            is_named && packet.entries > more && (value.is_empty() || packet.entries == more + 1),
            || format!("it does not bring “{shown}”"),
        )?;
    }
    let commit = if packet.label == 0 {
        Some(packet.commit.into())
    } else {
        frame.last_entry_in(packet)
    };
    let tells = commit > Some(receiver.commit);
    ensure(tells || !has(message, ".tick"), || {
        "it tells of no commit".to_owned()
    })?;
    for pill in inside(message, ".pill") {
        ensure(says(pill, packet, rendered), || {
            format!("it does not say “{}”", text(pill))
        })?;
    }
    texts(message, ".label")
        .iter()
        .try_for_each(|label| check_label(label, packet))
}

/// Whether a message says what a pill does. That is green only if the entry is committed, and tells of a commit only if the
/// leader has no uncommitted entry that it could be taken to mean.
fn says(pill: ElementRef<'_>, packet: &Packet, rendered: &Rendered<'_>) -> bool {
    let Packet {
        from,
        to,
        index,
        commit,
        ..
    } = *packet;
    let (sender, receiver) = (
        &rendered.frame.nodes[from.index()],
        &rendered.frame.nodes[to.index()],
    );
    let (expected, is_green) = match packet.kind {
        MessageKind::AppendResponse => (
            format!("{from} has entry {index}"),
            receiver.commit >= index.into(),
        ),
        MessageKind::VoteResponse => (format!("vote from {from}"), false),
        MessageKind::PreVoteResponse => (format!("pre-vote from {from}"), false),
        _ if sender.last_index() > sender.commit.max(commit.into())
            || receiver.commit >= commit.into() =>
        {
            return false;
        }
        _ => (format!("entry {commit} committed"), true),
    };
    !packet.reject && text(pill) == expected && has_class(pill, "of-commit") == is_green
}

/// The name beside the shape of a message.
fn check_label(label: &str, packet: &Packet) -> Result<(), String> {
    if packet.label != 0 {
        return Ok(());
    }
    let is_vote = matches!(
        packet.kind,
        MessageKind::VoteResponse | MessageKind::PreVoteResponse
    );
    let term = format!("t{}", packet.term);
    let is_so = match label {
        "yes" => is_vote && !packet.reject,
        "no" => packet.reject,
        "no match" => packet.kind == MessageKind::AppendResponse && packet.reject,
        "proposal" => packet.kind == MessageKind::Proposal,
        "ReadIndex" => packet.kind == MessageKind::ReadIndex,
        "snapshot" => packet.kind == MessageKind::Snapshot,
        "lease?" => packet.kind == MessageKind::LeaseRequest,
        "lease" => packet.kind == MessageKind::LeaseResponse && !packet.reject,
        "no lease" => packet.kind == MessageKind::LeaseResponse && packet.reject,
        _ => match (label.rsplit_once(' '), packet.kind) {
            (Some(("RequestVote", named)), MessageKind::VoteRequest)
            | (Some(("PreVote", named)), MessageKind::PreVoteRequest) => named == term,
            (Some(("read at", index)), MessageKind::ReadIndexResponse) => {
                index == packet.index.to_string()
            }
            (Some(("append", index)), MessageKind::Append) => {
                index.split('–').next() == Some(&(packet.index + 1).to_string())
            }
            _ => false,
        },
    };
    ensure(is_so, || format!("it does not say “{label}”"))
}

/// The messages that have reached a paused node, and wait there. Only those count that still change something.
fn check_queue(queue: ElementRef<'_>, rendered: &Rendered<'_>) -> Result<(), String> {
    let node: NodeId = node_in(queue, "data-testid").ok_or("a queue of no node")?;
    let frame = rendered.frame;
    let flights = frame.in_flight.iter();
    let waiting = flights.filter(|flight| {
        let has_arrived = flight.arrives_at.is_some_and(|at| at <= rendered.view.now);
        flight.packet.to == node && has_arrived && frame.news(&flight.packet).is_some()
    });
    let (count, shown) = (waiting.count().to_string(), texts(queue, "text").concat());
    let is_paused = frame
        .node(node)
        .is_some_and(|node| matches!(node.state, NodeState::Paused(_)));
    ensure(is_paused && shown == count, || {
        format!("{shown} messages wait at {node}, but it is {count}")
    })
}
