//! Why elections have brought no lasting leader. Only what has been observed counts as a cause.

use std::collections::BTreeSet;

use glassraft_base::{NodeId, Role};
use glassraft_run::{Frame, NodeFrame};

use crate::electability::is_outdated;
use crate::goals::have_same_timeouts;
use crate::quorum::{is_open, is_up, reaches, with_quorum, working_leader};
use crate::split_vote::split_vote;

/// Why elections have brought no lasting leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    /// Nodes that cannot reach each other compete.
    Links,
    /// The timeouts are all the same, or they expire before heartbeats and votes arrive.
    Timing,
    /// The votes were split in this many terms.
    SplitVotes(usize),
    /// These nodes stood with a log that was too old to win a majority.
    OutdatedLogs(Vec<NodeId>),
}

/// What has gone wrong in the elections since the user's last action.
#[derive(Clone, Debug, Default)]
pub struct FailedElections {
    /// How often a timer has expired although its node had a leader, or its votes were still under way.
    early_timeouts: u64,
    split_terms: usize,
    last_split_term: u64,
    outdated_candidates: BTreeSet<NodeId>,
}

impl FailedElections {
    /// Notes that a node's election timer has expired in the last event of a frame.
    pub fn note_timeout(&mut self, node: NodeId, frame: &Frame) {
        self.early_timeouts += u64::from(is_early(node, frame));
    }

    /// Notes that a node has stood for election in the last event of a frame.
    pub fn note_candidacy(&mut self, node: NodeId, frame: &Frame) {
        if is_outdated(frame, &frame.nodes[node.index()]) {
            self.outdated_candidates.insert(node);
        }
    }

    /// Notes that a vote has been cast in the last event of a frame.
    pub fn note_vote(&mut self, term: u64, frame: &Frame) {
        if term > self.last_split_term && split_vote(frame, term).is_some() {
            self.split_terms += 1;
            self.last_split_term = term;
        }
    }

    /// The causes after this many terms, the main one first. There may be none.
    #[must_use]
    pub fn causes(&self, terms: u64, frame: &Frame) -> Vec<Cause> {
        if has_rivals_apart(frame) {
            return vec![Cause::Links];
        }
        if have_same_timeouts(frame) || 2 * self.early_timeouts >= terms {
            return vec![Cause::Timing];
        }
        let mut causes = Vec::new();
        if !self.outdated_candidates.is_empty() {
            causes.push(Cause::OutdatedLogs(
                self.outdated_candidates.iter().copied().collect(),
            ));
        }
        if self.split_terms > 0 {
            causes.push(Cause::SplitVotes(self.split_terms));
        }
        // Split votes are the main cause only if they have spoilt most of the elections.
        if 2 * self.split_terms as u64 > terms {
            causes.reverse();
        }
        causes
    }
}

/// Whether a voter that a node cannot reach can still reach that node's side, and may therefore depose it.
#[must_use]
pub fn can_be_disturbed(frame: &Frame, leader: &NodeFrame) -> bool {
    let is_heard = |node| {
        frame
            .nodes
            .iter()
            .any(|own| reaches(frame, leader.node, own.node) && is_open(frame, node, own.node))
    };
    leader.configuration.voters.iter().any(|voter| {
        is_up(frame, *voter) && !reaches(frame, leader.node, *voter) && is_heard(*voter)
    })
}

/// Whether [`can_be_disturbed`] holds for any node that can lead.
#[must_use]
pub fn has_rivals_apart(frame: &Frame) -> bool {
    with_quorum(frame)
        .into_iter()
        .any(|node| can_be_disturbed(frame, &frame.nodes[node.index()]))
}

fn is_early(node: NodeId, frame: &Frame) -> bool {
    let own = &frame.nodes[node.index()];
    let awaits_votes = own.role() == Some(Role::Candidate)
        && frame.in_flight.iter().any(|flight| {
            let packet = &flight.packet;
            flight.arrives_at.is_some()
                && u64::from(packet.term) == own.term
                && (packet.from == node || packet.to == node)
        });
    awaits_votes || working_leader(frame).is_some_and(|leader| reaches(frame, leader.node, node))
}
