//! Sentences about the paper's Raft, where they differ from those about etcd.

use glassraft_base::{Configuration, HaltReason, NodeId, Role};
use glassraft_explanation::narration::Caption;
use glassraft_raft::Settings;
use glassraft_world::orders::{Deferral, Order, Request, Setting};
use glassraft_world::{EventKind, MessageKind, NodeEvent, Packet, SystemKind};

use crate::cluster::systems;
use crate::model::{Call, as_shown};
use crate::texts::{
    Phrase, Piece, Voice, actions, events, list, messages, paper, phrase, raft_rules, rule_changes,
    whole_paper,
};

/// The paper's Raft always uses the technical voice, because the library is a story about etcd.
const VOICE: Voice = Voice::Technical;

/// The words for a sentence in the paper's Raft; `None` if those for etcd are true of it too.
pub(crate) fn sentence(caption: &Caption) -> Option<Phrase> {
    match caption {
        Caption::Halted {
            node,
            reason: HaltReason::LogLost,
        } => Some(rule_changes::halts(*node)),
        Caption::MembershipChanged {
            node,
            configuration: used,
        } => Some(configuration(*node, used)),
        // The snapshot may also be the leader's.
        Caption::CompactedLog {
            node,
            snapshot,
            first,
        } => Some(phrase!(raft_rules::Compacts, node, index = snapshot, first)),
        Caption::MessageSent { packet, to } => {
            let from = packet.from;
            let to = list(to.iter().copied());
            let message = message(packet)?;
            Some(phrase!(events::Sent, from, to, message))
        }
        Caption::Routine(EventKind::Delivered { packet, .. }) => {
            let from = packet.from;
            let to = packet.to;
            let message = message(packet)?;
            Some(phrase!(events::Received, from, to, message))
        }
        Caption::Routine(EventKind::Node {
            node,
            event:
                NodeEvent::Became {
                    role: Role::Leader,
                    term,
                    ..
                },
        }) => Some(phrase!(rule_changes::Leads, node, term)),
        // The sentences for etcd do not fit here, because they assume that a node keeps its catalog on disk.
        Caption::ClusterStarted { .. }
        | Caption::Quiet(_)
        | Caption::Crashed { .. }
        | Caption::Restarted { .. } => systems::sentence(SystemKind::Raft, caption),
        _ => None,
    }
}

/// Which configuration a node uses.
pub fn configuration(node: NodeId, used: &Configuration) -> Phrase {
    let [old, new] = [&used.outgoing, &used.voters].map(|voters| list(voters.iter().copied()));
    if used.outgoing.is_empty() {
        phrase!(whole_paper::Uses, node, new)
    } else {
        phrase!(whole_paper::UsesJoint, node, old, new)
    }
}

fn message(packet: &Packet) -> Option<Phrase> {
    Some(match as_shown(SystemKind::Raft, packet).kind {
        MessageKind::Heartbeat => messages::with_heartbeat(VOICE).into(),
        MessageKind::HeartbeatResponse => messages::with_heartbeat_response(VOICE).into(),
        // Unlike the words for etcd, these name no mismatched index, because the request may have been rejected for its stale term.
        MessageKind::AppendResponse if packet.reject => paper::with_rejection().into(),
        _ => return None,
    })
}

pub(crate) fn order(node: NodeId, order: &Order) -> Phrase {
    match order {
        Order::Load(_) => paper::loaded().into(),
        Order::Set(changed) => setting(*changed),
        Order::Hand { from, request } => {
            let name = match request {
                Request::RequestVote { .. } => Call::RequestVote.name(),
                Request::InstallSnapshot { .. } => Call::InstallSnapshot.name(),
                Request::AppendEntries { .. } => Call::AppendEntries.name(),
            };
            phrase!(paper::Handed, node, name, from)
        }
        Order::Stand { .. } => actions::campaign(VOICE, node),
        Order::Propose { count } => phrase!(paper::Propose, node, count),
        Order::ProposeRival => phrase!(paper::Propose, node, count = 1_u64),
        Order::Members(members) => whole_paper::first_members(list(members.iter().copied())),
        Order::Reconfigure(members) => {
            phrase!(
                whole_paper::Reconfigure,
                node,
                members = list(members.iter().copied())
            )
        }
        Order::AddMember(member) => phrase!(whole_paper::Add, node, member),
        Order::RemoveMember(member) => phrase!(whole_paper::Remove, node, member),
        Order::Snapshot(_) => whole_paper::snapshot(node),
        Order::CrashInSnapshot => whole_paper::will_crash(node),
        Order::Timeouts(_) => whole_paper::set_timeout(node),
        Order::Hold { to, .. } => phrase!(paper::HoldNext, node, to),
        Order::Replicate { to, .. } => phrase!(paper::Replicate, node, to),
        Order::Defer(Deferral::Nothing) => paper::defers_nothing(node),
        Order::Defer(_) => paper::defers(node),
    }
}

fn setting(setting: Setting) -> Phrase {
    match setting {
        Setting::NoOp(is_on) => paper::set_no_op(is_on),
        Setting::FastBackUp(is_on) => paper::set_fast_back_up(is_on),
        Setting::MaxEntries(count) => paper::set_max_entries(count.unwrap_or(0)),
        Setting::SnapshotEntries(None) => whole_paper::set_no_snapshots().into(),
        Setting::SnapshotEntries(Some(count)) => whole_paper::set_snapshots(count),
        Setting::ReadIndex(true) => whole_paper::set_read_index().into(),
        Setting::ReadIndex(false) => whole_paper::set_read_log().into(),
        Setting::Heartbeat(_) => whole_paper::set_heartbeat().into(),
        Setting::Timers(is_on) => paper::set_timers(is_on),
        Setting::Sending(is_on) => paper::set_sending(is_on),
        Setting::Break(change) | Setting::Keep(change) => {
            let name = Piece::Code(change.name().to_owned());
            phrase!(
                rule_changes::Set,
                is_on = setting == Setting::Break(change),
                name
            )
        }
    }
}

/// What the nodes do not do by themselves; `None` if they do everything.
pub fn manual_mode(settings: Settings) -> Option<Phrase> {
    match (settings.timers(), settings.sending()) {
        (true, true) => None,
        (false, true) => Some(setting(Setting::Timers(false))),
        (true, false) => Some(setting(Setting::Sending(false))),
        (false, false) => Some(paper::manual_mode().into()),
    }
}
