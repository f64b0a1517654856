//! Whether an entry can still be lost.
//!
//! This module collects the logs that each node can come to have: through a crash, from a message in flight, and from any present
//! or future leader. Even a leader that has the entry matters, because it can replace a voter's last entries with older
//! ones, after which that voter accepts a candidate whom it would have refused.

use glassraft_base::{NodeId, Role};
use glassraft_raft::has_majority;
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::{MessageKind, Packet};

use super::lineage::{Lineage, Tip};

/// Stands for a term that no node has reached.
const FUTURE: u64 = u64::MAX;

/// What a node writes to its disk.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct Persistent {
    pub(super) term: u64,
    pub(super) vote: Option<NodeId>,
    pub(super) log: Tip,
}

pub(super) struct Risk<'a> {
    pub(super) lineage: &'a Lineage,
    pub(super) entry: Tip,
    /// The states that each node can come to have. There are a few for each term, configuration and message.
    pub(super) states: Vec<(NodeId, Persistent)>,
}

/// By how many the members that agree outnumber the others.
fn margin(members: &[NodeId], agrees: impl Fn(NodeId) -> bool) -> i32 {
    members
        .iter()
        .map(|node| if agrees(*node) { 1 } else { -1 })
        .sum()
}

impl Risk<'_> {
    /// Whether one of the logs so far lacks the entry and can win an election.
    pub(super) fn is_evident(&self) -> bool {
        let mut logs = self.states.iter().map(|(_, state)| state.log);
        logs.any(|log| !self.lineage.contains(log, self.entry) && self.can_win(log))
    }

    /// Whether a log that lacks the entry can ever win an election. `logs` are those in the nodes' memory.
    pub(super) fn exists(&mut self, frame: &Frame, logs: &[Tip], messages: &[Packet]) -> bool {
        loop {
            let known = self.states.len();
            for message in messages {
                self.deliver(message);
            }
            for (node, log) in frame.nodes.iter().zip(logs) {
                if self.can_lead_its_term(node, *log, messages) {
                    self.replicate(log.led_in(node.term), node.term);
                    if self.can_win_by_reconfiguring(node, *log) {
                        return true;
                    }
                }
            }
            let mut tried = Vec::new();
            for at in 0..known {
                let log = self.states[at].1.log;
                if !tried.contains(&log) && self.can_win(log) {
                    self.replicate(log, FUTURE);
                }
                tried.push(log);
            }
            let is_evident = self.is_evident();
            if is_evident || self.states.len() == known {
                return is_evident;
            }
        }
    }

    fn can_be(&self, node: NodeId, fits: impl Fn(&Persistent) -> bool) -> bool {
        self.states
            .iter()
            .any(|(of, state)| *of == node && fits(state))
    }

    fn can_win(&self, log: Tip) -> bool {
        let latest = self.lineage.configurations_in(log).next();
        latest.is_none_or(|(_, members)| {
            has_majority(members, |voter| {
                self.can_be(voter, |state| state.log <= log)
            })
        })
    }

    /// Whether a node leads its current term, or can still win it. A candidate keeps the votes that were granted before the voters' logs
    /// grew.
    fn can_lead_its_term(&self, node: &NodeFrame, log: Tip, messages: &[Packet]) -> bool {
        let is_under_way = |from| {
            messages.iter().any(|sent| {
                (sent.kind, sent.from, sent.to, sent.term.into())
                    == (MessageKind::VoteResponse, from, node.node, node.term)
                    && !sent.reject
            })
        };
        let grants = |state: &Persistent| {
            let is_free = state.vote.is_none_or(|vote| vote == node.node);
            state.log <= log && (state.term < node.term || state.term == node.term && is_free)
        };
        match node.role() {
            Some(Role::Candidate) => has_majority(&node.configuration, |voter| {
                node.votes.contains(&voter) || is_under_way(voter) || self.can_be(voter, grants)
            }),
            role => role == Some(Role::Leader),
        }
    }

    /// Whether a leader that lacks the entry can win again by changing the configuration. Once it has committed an entry of its term, even
    /// a stale leader can append a configuration in which it needs fewer votes: the new half of a joint one, or one in which a single
    /// server breaks a tie.
    fn can_win_by_reconfiguring(&self, leader: &NodeFrame, log: Tip) -> bool {
        let longest = log.led_in(leader.term);
        let members = &leader.configuration;
        let lead = || {
            margin(&members.voters, |voter| {
                self.can_be(voter, |state| state.log <= longest)
            })
        };
        let is_joint = !members.outgoing.is_empty();
        !self.lineage.contains(log, self.entry)
            && if is_joint {
                lead() > 0
            } else {
                log.term == leader.term && lead() >= 0
            }
    }

    fn deliver(&mut self, message: &Packet) {
        let term = message.term.into();
        let index = u64::from(message.index);
        let (needed, last) = match message.kind {
            MessageKind::Append if message.entries > 0 => {
                (index, index + u64::from(message.entries))
            }
            MessageKind::Snapshot => (0, index),
            _ => return,
        };
        let sent = self.lineage.prefix(self.lineage.tip(term, u64::MAX), last);
        for at in 0..self.states.len() {
            let (node, state) = self.states[at];
            if node == message.to
                && state.term <= term
                && (needed..last).contains(&self.lineage.shared(state.log, sent))
            {
                self.add(node, term, sent);
            }
        }
    }

    /// Adds the states that the leader of `term` can bring about by replicating `log`. It can stop after any entry, but few places matter:
    /// the first conflicting entry makes the most lenient voter, whereas the best candidates end just before the watched entry, just before
    /// a configuration, or with the leader's log.
    fn replicate(&mut self, log: Tip, term: u64) {
        let lineage = self.lineage;
        for at in 0..self.states.len() {
            let (node, state) = self.states[at];
            let shared = lineage.shared(state.log, log);
            if state.term > term || shared == log.index {
                continue;
            }
            let conflict = (shared < state.log.index).then_some(shared + 1);
            let configurations = lineage
                .configurations_in(log)
                .map(|(entry, _)| entry.index.saturating_sub(1));
            let ends = configurations
                .take_while(|end| *end > shared)
                .chain(conflict)
                .chain([self.entry.index - 1, log.index]);
            for end in ends.filter(|end| *end > shared) {
                self.add(node, term, lineage.prefix(log, end));
            }
        }
    }

    fn add(&mut self, node: NodeId, term: u64, log: Tip) {
        if !self.can_be(node, |known| known.log == log && known.term <= term) {
            // The term has a leader, so no other candidate can use the node's vote.
            let vote = Some(node);
            self.states.push((node, Persistent { term, vote, log }));
        }
    }
}
