//! Sentences about the paper's Raft, where they differ from those about etcd.

use glassraft_core::base::{HaltReason, NodeId, Role};
use glassraft_core::narration::Sentence;
use glassraft_core::systems::raft::{Order, Request, Setting, Settings};
use glassraft_core::world::{Action, EventKind, MessageKind, NodeEvent, Packet, SystemKind};

use crate::model::{Call, Voice, as_shown};
use crate::texts::{Phrase, Piece, actions, changes, events, list, messages, paper, phrase};

use super::systems;

/// The library is a story about etcd.
const VOICE: Voice = Voice::Technical;

/// `None` if the sentence about etcd holds.
pub(super) fn sentence(sentence: &Sentence) -> Option<Phrase> {
    match sentence {
        Sentence::Acted { action } => match &**action {
            Action::StartProgram { node, .. } => order(*node, Order::of(action)?),
            _ => None,
        },
        Sentence::Halted {
            node,
            reason: HaltReason::LogLost,
        } => Some(changes::halts(*node)),
        Sentence::MessageSent { packet, to } => {
            let (from, to, message) = (packet.from, list(to.iter().copied()), message(packet)?);
            Some(phrase!(events::Sent, voice = VOICE, from, to, message))
        }
        Sentence::Routine(EventKind::Delivered { packet, .. }) => {
            let (from, to, message) = (packet.from, packet.to, message(packet)?);
            Some(phrase!(events::Received, voice = VOICE, from, to, message))
        }
        Sentence::Routine(EventKind::Node {
            node,
            event:
                NodeEvent::Became {
                    role: Role::Leader,
                    term,
                    ..
                },
        }) => Some(phrase!(changes::Leads, node, term)),
        // etcd keeps its catalog on its disk.
        Sentence::ClusterStarted { .. }
        | Sentence::Quiet(_)
        | Sentence::Crashed { .. }
        | Sentence::Restarted { .. } => systems::sentence(SystemKind::Raft, sentence),
        _ => None,
    }
}

fn message(packet: &Packet) -> Option<Phrase> {
    Some(match as_shown(SystemKind::Raft, packet).kind {
        MessageKind::Heartbeat => messages::with_heartbeat(VOICE).into(),
        MessageKind::HeartbeatResponse => messages::with_heartbeat_response(VOICE).into(),
        // The reason can also be the term of the request.
        MessageKind::AppendResponse if packet.reject => paper::with_rejection().into(),
        _ => return None,
    })
}

fn order(node: NodeId, order: Order) -> Option<Phrase> {
    Some(match order {
        Order::Load(_) => paper::loaded().into(),
        Order::Set(changed) => setting(changed)?,
        Order::Hand { from, request } => {
            let name = match request {
                Request::RequestVote { .. } => Call::RequestVote.name(),
                _ => Call::AppendEntries.name(),
            };
            phrase!(paper::Handed, node, name, from)
        }
        Order::Stand { .. } => actions::campaign(VOICE, node),
        Order::Propose { count } => phrase!(paper::Propose, node, count),
        Order::ProposeRival => phrase!(paper::Propose, node, count = 1_u64),
        Order::Hold { to, .. } => phrase!(paper::HoldNext, node, to),
        Order::Replicate { to, .. } => phrase!(paper::Replicate, node, to),
        _ => return None,
    })
}

fn setting(setting: Setting) -> Option<Phrase> {
    Some(match setting {
        Setting::NoOp(is_on) => paper::set_no_op(is_on),
        Setting::FastBackUp(is_on) => paper::set_fast_back_up(is_on),
        Setting::MaxEntries(count) => paper::set_max_entries(count.unwrap_or(0)),
        Setting::Timers(is_on) => paper::set_timers(is_on),
        Setting::Sending(is_on) => paper::set_sending(is_on),
        Setting::Break(change) | Setting::Keep(change) => {
            let name = Piece::Code(change.name().to_owned());
            phrase!(
                changes::Set,
                is_on = setting == Setting::Break(change),
                name
            )
        }
        _ => return None,
    })
}

/// What the nodes do not do by themselves; `None` if they do everything.
pub(crate) fn manual_mode(settings: Settings) -> Option<Phrase> {
    match (settings.timers(), settings.sending()) {
        (true, true) => None,
        (false, true) => setting(Setting::Timers(false)),
        (true, false) => setting(Setting::Sending(false)),
        (false, false) => Some(paper::manual_mode().into()),
    }
}
