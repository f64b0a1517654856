//! Short stories of elections and replication that real nodes can play.

use glassraft_base::NodeId;

use crate::deed::{Deed, Passage};
use crate::membership::{Membership, quorums};
use crate::rank::{length, rank};
use crate::table::{Table, node};

/// A story that begins at a table, and has one round for each term with a leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Example {
    pub(crate) start: Table,
    pub(crate) rounds: Vec<Round>,
    pub(crate) passages: Vec<Passage>,
}

impl Example {
    /// The table before the first round. All its logs are known, and nobody leads.
    #[must_use]
    pub fn start(&self) -> &Table {
        &self.start
    }

    /// The rounds, in the order of their terms.
    #[must_use]
    pub fn rounds(&self) -> &[Round] {
        &self.rounds
    }

    /// The history of a table with settings in full, because rounds leave out failed elections, commit indexes and
    /// restarts. With configurations or snapshots, every example has passages. Any other has none.
    #[doc(hidden)]
    #[must_use]
    pub fn passages(&self) -> &[Passage] {
        &self.passages
    }

    /// All that happens in a history.
    pub(crate) fn deeds(&self) -> Vec<Deed> {
        if !self.passages.is_empty() {
            return self
                .passages
                .iter()
                .flat_map(|passage| passage.deeds.clone())
                .collect();
        }
        let mut deeds = Vec::new();
        let mut previous = None;
        for round in &self.rounds {
            let leader = round.leader;
            let deposed = previous
                .replace(leader)
                .filter(|old| !round.voters.contains(old));
            deeds.extend(deposed.map(Deed::Restart));
            deeds.push(Deed::Stand {
                node: leader,
                term: round.term,
                asks: round.voters.clone(),
                is_answered: true,
            });
            deeds.push(Deed::Append {
                leader,
                count: length(round.appends),
            });
            deeds.extend(round.copies.iter().map(|&(to, last)| Deed::Replicate {
                leader,
                to,
                through: length(last),
                is_answered: true,
            }));
        }
        deeds
    }
}

/// One term: a node is elected, appends entries, and replicates a part of its log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Round {
    term: u64,
    leader: NodeId,
    voters: Vec<NodeId>,
    appends: u64,
    copies: Vec<(NodeId, u64)>,
    logs_before: Vec<Vec<u64>>,
    logs_after: Vec<Vec<u64>>,
}

/// What a leader does in its term.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Move {
    pub leader: usize,
    pub appends: usize,
    /// Rows, each with the length of the prefix that it is sent.
    pub copies: Vec<(usize, usize)>,
}

impl Round {
    /// Plays a move; `None` if too few of the nodes that `may_vote` would vote for its leader.
    pub(crate) fn play(
        membership: &Membership,
        logs: &[Vec<u64>],
        term: u64,
        planned: &Move,
        may_vote: impl Fn(usize) -> bool,
    ) -> Option<Self> {
        let leader = planned.leader;
        let mut after = logs.to_vec();
        after[leader].extend(std::iter::repeat_n(term, planned.appends));
        let mut copies = Vec::new();
        for &(row, length) in &planned.copies {
            let prefix = after[leader].get(..length)?.to_vec();
            // A follower deletes entries only on a conflict, so a prefix of its own log changes nothing.
            if !after[row].starts_with(&prefix) {
                after[row] = prefix;
                copies.push((node(row), length as u64));
            }
        }
        let mut voters: Vec<usize> = (0..logs.len())
            .filter(|&row| {
                row != leader && may_vote(row) && rank(&logs[row]) <= rank(&logs[leader])
            })
            .collect();
        // The story is easier to follow if the nodes that hear from the leader are those that elected it.
        voters.sort_by_key(|&row| after[row] == logs[row]);
        let mut chosen = quorums(membership.of(&logs[leader]), &[leader], &voters).next()?;
        chosen.sort_unstable();
        Some(Self {
            term,
            leader: node(leader),
            voters: chosen.iter().copied().map(node).collect(),
            appends: planned.appends as u64,
            copies,
            logs_before: logs.to_vec(),
            logs_after: after,
        })
    }

    /// The term. It may be more than one above that of the round before.
    #[must_use]
    pub fn term(&self) -> u64 {
        self.term
    }

    /// The node that is elected.
    #[must_use]
    pub fn leader(&self) -> NodeId {
        self.leader
    }

    /// The other nodes that vote for it. With the leader, they are just a majority, or one of each list in a joint
    /// configuration.
    #[must_use]
    pub fn voters(&self) -> &[NodeId] {
        &self.voters
    }

    /// How many entries the leader appends, before it replicates any.
    #[must_use]
    pub fn appends(&self) -> u64 {
        self.appends
    }

    /// The followers whose logs change. Each then has the leader's log up to this index, and nothing more.
    #[must_use]
    pub fn copies(&self) -> &[(NodeId, u64)] {
        &self.copies
    }

    /// The logs at the election, from index 1.
    #[must_use]
    pub fn logs_before(&self) -> &[Vec<u64>] {
        &self.logs_before
    }

    /// The logs at the end of the term, from index 1.
    #[must_use]
    pub fn logs_after(&self) -> &[Vec<u64>] {
        &self.logs_after
    }
}
