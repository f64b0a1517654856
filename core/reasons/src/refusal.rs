//! Why a node refuses its vote.

use glassraft_base::NodeId;
use glassraft_run::NodeFrame;
use glassraft_world::Packet;

/// Why a node refuses its vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// The voter has voted for this node in the same term.
    Voted(NodeId),
    /// The voter knows the leader of the term.
    Follows(NodeId),
    /// The voter's log ends in a later term than that of the candidate.
    LaterTerm { own: u64, candidate: u64 },
    /// Both logs end in the same term, and the voter's has this many more entries.
    MoreEntries(u64),
}

/// Why a node will refuse its vote to the candidate that sends this request. `None` if it may vote for it.
#[must_use]
pub fn refusal(voter: &NodeFrame, request: &Packet) -> Option<Refusal> {
    spent_vote(voter, request.from, request.term.into()).or_else(|| {
        let last = voter.last_index();
        let candidate = (request.log_term.into(), request.index.into());
        log_ahead((voter.term_at(last)?, last), candidate)
    })
}

/// Why a node has no vote left for a candidate in a term.
pub(crate) fn spent_vote(voter: &NodeFrame, candidate: NodeId, term: u64) -> Option<Refusal> {
    if voter.term != term {
        return None;
    }
    match (voter.vote, voter.leader) {
        (Some(vote), _) if vote == candidate => None,
        (Some(other), _) => Some(Refusal::Voted(other)),
        (None, Some(leader)) if !voter.has_paper_raft() => Some(Refusal::Follows(leader)),
        (None, _) => None,
    }
}

/// How a voter's log is more up-to-date than a candidate's (§5.4.1). Each is given as the term and the index of its last entry.
pub(crate) fn log_ahead(voter: (u64, u64), candidate: (u64, u64)) -> Option<Refusal> {
    if voter <= candidate {
        return None;
    }
    Some(if voter.0 > candidate.0 {
        Refusal::LaterTerm {
            own: voter.0,
            candidate: candidate.0,
        }
    } else {
        Refusal::MoreEntries(voter.1 - candidate.1)
    })
}
