//! The part that a milestone of Redis, ZooKeeper or Consul plays in the stories.

use glassraft_base::NodeId;
use glassraft_run::Frame;
use glassraft_world::{Event, Milestone};

use super::stage::Stage;
use crate::fact::milestones;
use crate::quorum::{has_quorum, reaches, with_quorum};
use crate::stop::is_told;

/// The milestones of an event that carry a story forward. The others only have their stops.
pub(super) fn notable(event: &Event, frame: &Frame) -> Vec<(NodeId, Milestone)> {
    milestones(event)
        .filter(|(node, milestone)| is_notable(*node, *milestone, frame))
        .collect()
}

fn is_notable(node: NodeId, milestone: Milestone, frame: &Frame) -> bool {
    // What a minority thinks of the others would interrupt the story of the majority.
    let counts = || has_quorum(frame, node) || with_quorum(frame).is_empty();
    match milestone {
        Milestone::MemberFailed(member) => counts() && !reaches(frame, node, member),
        Milestone::MemberReturned(_) => frame.leader().is_some_and(|leader| leader.node == node),
        _ if matches!(
            Stage::of_milestone(milestone),
            Stage::Detection | Stage::Votes
        ) =>
        {
            counts() && lacks_leader(node, frame)
        }
        _ => is_told(milestone),
    }
}

fn lacks_leader(node: NodeId, frame: &Frame) -> bool {
    frame
        .leader()
        .is_none_or(|leader| !reaches(frame, node, leader.node))
}

/// Whether a node sets out to replace its leader.
pub(super) fn begins_election(node: NodeId, milestone: Milestone, frame: &Frame) -> bool {
    let gives_up = matches!(milestone, Milestone::PrimarySuspected(_))
        || Stage::of_milestone(milestone) == Stage::Candidate;
    gives_up && lacks_leader(node, frame) && has_quorum(frame, node)
        || matches!(milestone, Milestone::ReplicaSelected(_) | Milestone::Chosen)
}

/// The node whose recovery a milestone is about.
pub(super) fn concerned(node: NodeId, milestone: Milestone) -> NodeId {
    match milestone {
        Milestone::FullCopyNeeded(other)
        | Milestone::MemberReturned(other)
        | Milestone::ServerAdded(other) => other,
        _ => node,
    }
}
