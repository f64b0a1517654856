//! Which events belong to the story of an election.

use glassraft_base::{NodeId, Role};
use glassraft_run::{Frame, Trace};
use glassraft_world::{Event, EventId, EventKind, MessageKind, NodeEvent, SystemKind};

use super::course::{Course, Deed};
use super::instant::arrival;

/// A node that is cut off stands again and again, so the story starts over after this many candidacies.
const MAX_CANDIDACIES: usize = 4;

/// What the last event of a frame contributes to an election. `was` is the role of its node before it.
pub(super) fn deed(
    trace: &Trace,
    event: &Event,
    was: Option<Role>,
    frame: &Frame,
) -> Option<(NodeId, Deed)> {
    let (system, node) = (trace.system_kind(), event.node());
    let is_raft = system.has_raft_log();
    let deed = match &event.kind {
        EventKind::Sent { packet, .. }
            if is_raft && packet.kind == MessageKind::VoteResponse && packet.reject =>
        {
            Deed::Denied(packet.to)
        }
        EventKind::Delivered { packet, .. }
            if is_raft && packet.kind == MessageKind::VoteResponse && !packet.reject =>
        {
            let is_current = frame.node(node)?.term == u64::from(packet.term);
            return is_current.then_some((packet.from, Deed::Counted(node)));
        }
        EventKind::Node { event: inner, .. } => match *inner {
            NodeEvent::Crashed(_) if was == Some(Role::Leader) && frame.leader().is_none() => {
                Deed::Crashed
            }
            NodeEvent::Voted { candidate, .. }
                if candidate != node && system != SystemKind::ZooKeeper =>
            {
                Deed::Voted(candidate)
            }
            NodeEvent::Became { role, term, leader } => match role {
                Role::PreCandidate => Deed::Polled,
                Role::Candidate => Deed::Stood(is_raft.then_some(term)),
                Role::Follower => Deed::Followed(leader?),
                Role::Leader if was == Some(Role::Leader) => return None,
                Role::Leader => {
                    let vote = arrival(trace, EventId(frame.events - 1)).filter(|message| {
                        is_raft
                            && message.packet.kind == MessageKind::VoteResponse
                            && frame.changed_rules().is_empty()
                    });
                    return Some(vote.map_or((node, Deed::Won), |last| {
                        (last.packet.from, Deed::Elected(node))
                    }));
                }
            },
            _ => return None,
        },
        _ => return None,
    };
    Some((node, deed))
}

/// Whether a deed begins a new story, instead of continuing the latest one.
pub(super) fn begins(deed: &Deed, latest: Option<&Course>) -> bool {
    match deed {
        Deed::Crashed => true,
        Deed::Polled | Deed::Stood(_) => latest.is_none_or(|course| {
            let candidacies = course.doers(|earlier| matches!(earlier, Deed::Stood(Some(_))));
            course.is_decided() || candidacies.count() >= MAX_CANDIDACIES
        }),
        _ => deed.is_decision() && latest.is_none_or(Course::is_decided),
    }
}
