//! Why elections have brought no lasting leader. Only what has been observed counts as a cause.

use std::collections::BTreeSet;

use glassraft_base::{NodeId, Role};
use glassraft_reasons::split_vote;
use glassraft_reasons::{have_same_timeouts, is_outdated};
use glassraft_run::Frame;

use super::finding::Cause;
use super::rest::has_rivals_apart;
use crate::fact::Fact;
use crate::quorum::{reaches, working_leader};

/// What has gone wrong in the elections since the user's last action.
#[derive(Clone, Debug, Default)]
pub(super) struct FailedElections {
    /// How often a timer has expired although its node had a leader, or its votes were still under way.
    early_timeouts: u64,
    split_terms: usize,
    last_split_term: u64,
    outdated_candidates: BTreeSet<NodeId>,
}

impl FailedElections {
    /// Looks at the last event of a frame.
    pub(super) fn observe(&mut self, node: NodeId, fact: &Fact<'_>, frame: &Frame) {
        match *fact {
            Fact::TimedOut => self.early_timeouts += u64::from(is_early(node, frame)),
            Fact::Stood { .. } if is_outdated(frame, &frame.nodes[node.index()]) => {
                self.outdated_candidates.insert(node);
            }
            Fact::Voted { term, .. } | Fact::VotedForItself { term }
                if term > self.last_split_term && split_vote(frame, term).is_some() =>
            {
                self.split_terms += 1;
                self.last_split_term = term;
            }
            _ => {}
        }
    }

    /// The causes after this many terms, the main one first. There may be none.
    pub(super) fn causes(&self, terms: u64, frame: &Frame) -> Vec<Cause> {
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
