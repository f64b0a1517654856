//! Which events of an election are worth a sentence.

use glassraft_base::{Micros, NodeId, Role};
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::{MessageKind, Packet};

use super::{Caption, Tally};
use crate::fact::Fact;

/// Whether a node runs etcd. The servers of other systems report what they hold.
pub(super) fn is_etcd(node: &NodeFrame) -> bool {
    node.contents.is_none()
}

/// Whether a node reports its new role as soon as it stands.
pub(super) fn reports_candidacy(node: &NodeFrame) -> bool {
    is_etcd(node) || node.has_paper_raft()
}

/// Narrates a change of role. `heard` is the last message that has arrived.
pub(super) fn narrate_role(
    was: &NodeFrame,
    fact: &Fact<'_>,
    heard: Option<(Micros, Packet)>,
    before: &Frame,
) -> Option<Caption> {
    let node = was.node;
    let previous = was.role()?;
    match *fact {
        Fact::Won { term } => Some(Caption::Elected { node, term }),
        Fact::Followed { term, led, .. } if led || previous == Role::Candidate => {
            let told_by = heard.filter(|(_, packet)| {
                packet.to == node && u64::from(packet.term) == term && term > was.term
            });
            let followed = before.followed_leader();
            Some(Caption::SteppedDown {
                node,
                led,
                term,
                told_by: told_by.map(|(_, packet)| packet.from),
                was_followed: followed.is_some_and(|leader| leader.node == node),
            })
        }
        Fact::Stood { term, .. } if reports_candidacy(was) => {
            let timer = was.election_timer;
            Some(Caption::StartedElection {
                node,
                term,
                timed_out: timer.is_some_and(|timer| timer.expires_at <= before.at),
            })
        }
        Fact::Polled => Some(Caption::StartedPreVote {
            node,
            term: was.term + 1,
        }),
        _ => None,
    }
}

pub(super) fn narrate_vote(
    node: NodeId,
    candidate: NodeId,
    term: u64,
    after: &Frame,
) -> Option<Caption> {
    let configuration = &after.node(candidate)?.configuration;
    let has_voted = |voter: NodeId| {
        let voter = after.node(voter);
        voter.is_some_and(|voter| voter.term == term && voter.vote == Some(candidate))
    };
    let outgoing = &configuration.outgoing;
    Some(Caption::Voted {
        node,
        candidate,
        term,
        votes: Tally::of(&configuration.voters, has_voted),
        outgoing: (!outgoing.is_empty()).then(|| Tally::of(outgoing, has_voted)),
    })
}

/// A vote that arrives at a candidate.
pub(super) fn narrate_vote_arrival(
    packet: &Packet,
    before: &Frame,
    after: &Frame,
) -> Option<Caption> {
    let was = before.node(packet.to)?;
    let is = after.node(packet.to)?;
    if packet.kind != MessageKind::VoteResponse || was.votes.len() == is.votes.len() {
        return None;
    }
    let configuration = &is.configuration;
    let has_voted = |voter: NodeId| is.votes.contains(&voter);
    Some(Caption::GotVote {
        node: packet.to,
        from: packet.from,
        votes: configuration
            .outgoing
            .is_empty()
            .then(|| Tally::of(&configuration.voters, has_voted)),
        under_way: after.votes(packet.to).under_way.len(),
    })
}
