//! Sentences about single events.

use glassraft_base::{NodeId, Role, TimerKind};
use glassraft_explanation::narration::Subject;
use glassraft_run::systems::message_name;
use glassraft_world::{EventKind, MessageKind, NodeEvent, Packet, StreamEvent};

use crate::shared::names::{card, typed};
use crate::texts::numbers::seconds;
use crate::texts::{Phrase, Voice, events, list, messages, phrase};

/// A message that was sent, to one node or to several.
pub(crate) fn sent(voice: Voice, packet: &Packet, to: &[NodeId]) -> Phrase {
    let from = packet.from;
    let to = list(to.iter().copied());
    let message = with_article(voice, packet);
    phrase!(events::Sent, from, to, message)
}

/// An event that happens all the time.
pub(crate) fn routine(voice: Voice, event: &EventKind) -> Phrase {
    match event {
        EventKind::Delivered { packet, .. } => {
            let from = packet.from;
            let to = packet.to;
            let message = with_article(voice, packet);
            phrase!(events::Received, from, to, message)
        }
        EventKind::Rerouted { to, arrives_at, .. } => match arrives_at {
            Some(at) => phrase!(events::Rerouted, voice, to, time = seconds(*at, 3)),
            None => events::held(voice, *to),
        },
        EventKind::Stream { node, event, .. } => match event {
            StreamEvent::Received(_) => events::stream_receives(voice, *node),
            StreamEvent::Closed(_) | StreamEvent::Broke(_) => events::stream_closes(voice, *node),
            StreamEvent::Opened(_) | StreamEvent::Sent(_) => events::stream_sends(voice, *node),
        },
        EventKind::Node { node, event } => node_event(voice, *node, event),
        // These have sentences of their own.
        EventKind::Sent { .. }
        | EventKind::Lost { .. }
        | EventKind::Acted { .. }
        | EventKind::Program { .. }
        | EventKind::Requested { .. }
        | EventKind::Responded { .. } => Phrase::default(),
    }
}

/// A message with its article, and with what it says.
fn with_article(voice: Voice, packet: &Packet) -> Phrase {
    let Packet {
        kind,
        reject,
        term,
        index,
        entries,
        ..
    } = *packet;
    if packet.label != 0 {
        return message_name(packet).into();
    }
    match kind {
        MessageKind::Append if entries > 0 => phrase!(
            messages::WithEntries,
            voice,
            last = index + u32::from(entries),
            first = index + 1,
            entries
        ),
        MessageKind::Append => messages::with_commit(voice, packet.commit),
        MessageKind::AppendResponse if reject => messages::with_rejection(voice, index),
        MessageKind::AppendResponse => messages::with_acknowledgement(voice, index),
        MessageKind::VoteResponse | MessageKind::PreVoteResponse if reject => {
            messages::with_refusal(voice).into()
        }
        MessageKind::VoteResponse => messages::with_vote(voice).into(),
        MessageKind::PreVoteResponse => messages::with_pre_vote(voice).into(),
        MessageKind::VoteRequest => messages::asking_for_vote(voice, term),
        MessageKind::PreVoteRequest => messages::asking_for_pre_vote(voice, term),
        MessageKind::TimeoutNow => messages::asking_for_election(voice).into(),
        MessageKind::TransferLeader => messages::asking_for_transfer(voice).into(),
        MessageKind::ReadIndex => messages::asking_for_read_index(voice).into(),
        MessageKind::ReadIndexResponse => messages::with_read_index(voice, index),
        MessageKind::Proposal => messages::with_proposal(voice).into(),
        MessageKind::Heartbeat => messages::with_heartbeat(voice).into(),
        MessageKind::HeartbeatResponse => messages::with_heartbeat_response(voice).into(),
        MessageKind::Snapshot => messages::with_snapshot(voice).into(),
        MessageKind::LeaseRequest => messages::asking_for_lease(voice).into(),
        MessageKind::LeaseResponse => messages::with_lease(voice).into(),
    }
}

/// What happens inside a node.
fn node_event(voice: Voice, node: NodeId, event: &NodeEvent) -> Phrase {
    match event {
        NodeEvent::Started { term, .. } => phrase!(events::Started, voice, node, term),
        NodeEvent::LogReset { before } => phrase!(events::LogReset, node, index = before),
        NodeEvent::Updated(_) => events::updated(node),
        NodeEvent::Crashed(_) => events::crashed(voice, node),
        NodeEvent::TimedOut(TimerKind::Election) => events::election_timed_out(voice, node),
        NodeEvent::TimedOut(TimerKind::Heartbeat) => events::heartbeat_timed_out(voice, node),
        NodeEvent::TimerReset { expires_at } => phrase!(
            events::TimerReset,
            voice,
            node,
            time = seconds(*expires_at, 3)
        ),
        NodeEvent::Became {
            role: Role::Follower,
            leader,
            term,
        } => match leader {
            Some(leader) => phrase!(events::Follows, voice, node, leader, term),
            None => phrase!(events::HasNoLeader, voice, node, term),
        },
        NodeEvent::Voted { candidate, term } if *candidate == node => {
            phrase!(events::VotedForItself, voice, node, term)
        }
        NodeEvent::Voted { candidate, term } => {
            phrase!(events::Voted, voice, node, candidate, term)
        }
        NodeEvent::Appended { entries } => match &entries[..] {
            [] => Phrase::default(),
            [entry] => {
                let subject = Subject::of_entry(entry);
                let named = match voice {
                    Voice::Technical => typed(&subject).into(),
                    Voice::Library => card(&subject),
                };
                phrase!(
                    events::Appended,
                    voice,
                    node,
                    index = entry.index(),
                    entry = named
                )
            }
            [first, .., last] => phrase!(
                events::AppendedSeveral,
                voice,
                node,
                first = first.index(),
                last = last.index()
            ),
        },
        // Index 0: the log is empty.
        NodeEvent::Synced { through: 0 } => events::synced_vote(voice, node),
        NodeEvent::Synced { through } => phrase!(events::Synced, voice, node, index = through),
        NodeEvent::Committed { index } => phrase!(events::Committed, voice, node, index),
        NodeEvent::Applied { index, changes } => match changes.last() {
            Some(last) => phrase!(
                events::AppliedChange,
                voice,
                node,
                index,
                revision = last.kv.mod_revision
            ),
            None => phrase!(events::Applied, voice, node, index),
        },
        NodeEvent::LeasesTimed { deadlines } => {
            phrase!(events::LeasesTimed, voice, node, leases = deadlines.len())
        }
        NodeEvent::Restored(restored) => {
            phrase!(events::Restored, voice, node, index = restored.index)
        }
        NodeEvent::ServesClients(true) => events::serves_clients(voice, node),
        NodeEvent::ServesClients(false) => events::serves_no_clients(voice, node),
        // These have sentences of their own.
        NodeEvent::TimedOut(TimerKind::CheckQuorum)
        | NodeEvent::Became { .. }
        | NodeEvent::Configured { .. }
        | NodeEvent::Compacted { .. }
        | NodeEvent::Logged(_)
        | NodeEvent::Heard(_)
        | NodeEvent::Service(_)
        | NodeEvent::Halted { .. } => node.into(),
    }
}
