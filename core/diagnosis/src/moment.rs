//! The state of the nodes after a line, as far as the trace reveals it.

use crate::entries::{Index, Term};
use crate::judge::{Judge, Node};
use crate::trace::{Event, Test, What};

/// The maximum number of entries that are shown. Of a longer log, only the end is shown.
const MAX_SHOWN_ENTRIES: Index = 10_000;

/// The role in which a node has last acted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// The node has not stood for election in its term, or has followed a leader since.
    Follower,
    /// The node has asked for votes in its term.
    Candidate,
    /// The node has sent requests as the leader of its term.
    Leader,
}

/// One node. A trace shows a change only when the node saves or sends, so these values can lag behind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeState {
    pub is_down: bool,
    pub role: Role,
    pub term: Option<Term>,
    /// The candidate for which the node has voted in its term; `None` if it has not, or the trace does not say.
    pub vote: Option<usize>,
    /// Whether a save reveals the vote. Only then does `None` mean that the node has not voted.
    pub is_vote_saved: bool,
    /// The last index that the node's snapshot covers; 0 if it has none, or the trace does not say.
    pub snapshot_index: Index,
    /// The index of the first element of `log`. Earlier entries are in a snapshot, or too many to show.
    pub first_index: Index,
    /// The terms of the node's entries, where they are known.
    pub log: Vec<Option<Term>>,
    /// Whether the log is that of a save. Otherwise it is what messages prove, and more entries may follow.
    pub is_log_saved: bool,
    /// The last index that the node has applied since it started.
    pub applied: Option<Index>,
}

/// The part of a [`NodeState`] that a sequence diagram shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LaneState {
    pub is_down: bool,
    pub role: Role,
    pub term: Option<Term>,
}

/// Follows the nodes from event to event.
struct Replay<'a> {
    test: &'a Test,
    judge: Judge<'a>,
    /// The latest term that each node has led since it started. A faulty lab may have two leaders in one term.
    led: Vec<Option<Term>>,
}

impl<'a> Replay<'a> {
    fn new(test: &'a Test) -> Self {
        Self {
            test,
            judge: Judge::through(test, 0),
            led: vec![None; test.nodes],
        }
    }

    fn take(&mut self, event: &Event) {
        self.judge.take(event);
        let led = &mut self.led[event.node];
        match event.what {
            What::Start => *led = None,
            What::Send { call } => {
                let sent = self.test.calls[call].request.as_replication();
                *led = sent.map(|(term, _)| term).max(*led);
            }
            _ => {}
        }
    }

    fn lane_state(&self, number: usize) -> LaneState {
        let node = &self.judge.nodes[number];
        let term = node
            .saved_term
            .or(node.stated.map(|stated| stated.term))
            .max(node.active_in);
        let role = match node.active_in.filter(|active| Some(*active) == term) {
            Some(_) if self.led[number] == term => Role::Leader,
            Some(_) => Role::Candidate,
            None => Role::Follower,
        };
        LaneState {
            is_down: !node.is_up,
            role,
            term,
        }
    }
}

impl Test {
    /// How the nodes stand after each of these ascending lines. This takes as long as one [`Self::moment`].
    #[must_use]
    pub fn lane_states(&self, lines: &[u32]) -> Vec<Vec<LaneState>> {
        let mut replay = Replay::new(self);
        let mut events = self.events.iter().peekable();
        let after = |line: &u32| {
            while let Some(event) = events.next_if(|next| next.line <= *line) {
                replay.take(event);
            }
            (0..self.nodes)
                .map(|node| replay.lane_state(node))
                .collect()
        };
        lines.iter().map(after).collect()
    }

    /// Each event, and how its node stands after it.
    pub fn course(&self) -> impl Iterator<Item = (&Event, LaneState)> {
        let mut replay = Replay::new(self);
        self.events.iter().map(move |event| {
            replay.take(event);
            (event, replay.lane_state(event.node))
        })
    }

    /// The nodes after a line.
    #[must_use]
    pub fn moment(&self, line: u32) -> Vec<NodeState> {
        let mut replay = Replay::new(self);
        for event in self.events.iter().take_while(|event| event.line <= line) {
            replay.take(event);
        }
        let state = |(number, node): (usize, &Node)| {
            let LaneState {
                is_down,
                role,
                term,
            } = replay.lane_state(number);
            let saved_vote = if node.saved_term == term {
                node.saved_vote
            } else {
                None
            };
            let vote = match saved_vote {
                Some(saved) => usize::try_from(saved)
                    .ok()
                    .filter(|other| *other < self.nodes),
                None => node
                    .last_vote
                    .filter(|(of, _)| Some(*of) == term)
                    .map(|(_, candidate)| candidate),
            };
            let (first_index, log) = self.log_of(node);
            NodeState {
                is_down,
                role,
                term,
                vote,
                is_vote_saved: saved_vote.is_some(),
                snapshot_index: if node.log.is_known {
                    node.log.covered
                } else {
                    0
                },
                first_index,
                log,
                is_log_saved: node.log.is_known,
                applied: node.applied,
            }
        };
        replay.judge.nodes.iter().enumerate().map(state).collect()
    }

    fn log_of(&self, node: &Node) -> (Index, Vec<Option<Term>>) {
        let start = |first: Index, last: Index| first.max(last - MAX_SHOWN_ENTRIES + 1);
        if node.log.is_known {
            let last = node.log.last_index();
            let first = start(node.log.covered + 1, last);
            return (
                first,
                (first..=last)
                    .map(|index| node.log.term_at(index, &self.items))
                    .collect(),
            );
        }
        let Some((end, _)) = node.has else {
            return (1, Vec::new());
        };
        let first = start(1, end.index);
        let mut terms = Vec::new();
        for (from, last) in self.entries.stretches(end) {
            terms.extend((from.max(first)..=last.index).map(|_| Some(last.term)));
        }
        terms.resize((first..=end.index).count(), None);
        terms.reverse();
        (first, terms)
    }
}
