//! Short stories of elections and replication that real nodes can play.

use glassraft_base::NodeId;

use crate::history_step::{Held, HistoryStep, Passage, Sentence};
use crate::membership::{Membership, quorums};
use crate::rank::{length, rank};
use crate::table::{Table, node};

/// A story that begins at a table, and has one round for each term with a leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Example {
    start: Table,
    rounds: Vec<Round>,
    passages: Vec<Passage>,
    is_told_by_rounds: bool,
}

impl Example {
    /// Creates an example. If `passages` is empty, because the story was not narrated step by step, the rounds supply them.
    pub(crate) fn new(start: Table, rounds: Vec<Round>, mut passages: Vec<Passage>) -> Self {
        let is_told_by_rounds = passages.is_empty();
        if is_told_by_rounds {
            let mut previous = None;
            for round in &rounds {
                passages.extend(round.passages(&start, previous.replace(round.leader)));
            }
        }
        Self {
            start,
            rounds,
            passages,
            is_told_by_rounds,
        }
    }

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

    /// The story in full. There are no passages only if nothing happens.
    #[must_use]
    pub fn passages(&self) -> &[Passage] {
        &self.passages
    }

    /// Whether each passage is the election, the appending or the replication of a round. Rounds leave out failed
    /// elections, commit indexes and restarts, so the history of a table with settings is told step by step instead, as
    /// is every example with configurations or snapshots.
    #[must_use]
    pub fn is_told_by_rounds(&self) -> bool {
        self.is_told_by_rounds
    }

    /// All that happens in a history.
    pub(crate) fn history_steps(&self) -> Vec<HistoryStep> {
        let all = self
            .passages
            .iter()
            .flat_map(|passage| &passage.history_steps);
        all.cloned().collect()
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
        chosen.sort();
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

    /// A passage for each part of the round in which something happens. `previous` led the round before.
    fn passages(&self, start: &Table, previous: Option<NodeId>) -> Vec<Passage> {
        let leader = self.leader;
        let term = self.term;
        let count = self.appends;
        let passage = |history_steps, sentence, logs: &[Vec<u64>]| {
            let nodes = logs.iter().enumerate().map(|(row, log)| Held {
                log: log.clone(),
                leads: row == leader.index(),
                is_down: start.rows[row].is_down,
                ..Held::default()
            });
            Passage {
                term,
                leader: Some(leader),
                history_steps,
                sentences: vec![sentence],
                nodes: nodes.collect(),
            }
        };
        let deposed = previous.filter(|old| !self.voters.contains(old));
        let mut election = Vec::from_iter(deposed.map(HistoryStep::Restart));
        election.push(HistoryStep::Stand {
            node: leader,
            term,
            asks: self.voters.clone(),
            is_answered: true,
        });
        let mut all = vec![passage(election, self.election(), &self.logs_before)];
        let own = &self.logs_after[leader.index()];
        let append = HistoryStep::Append {
            leader,
            count: length(count),
        };
        if count == 0 {
            // Only a leader can play this step, so it still proves that the election was won.
            all[0].history_steps.push(append);
        } else {
            let mut appended = passage(
                vec![append],
                Sentence::Appends { leader, count },
                &self.logs_before,
            );
            appended.nodes[leader.index()].log.clone_from(own);
            all.push(appended);
        }
        if !self.copies.is_empty() {
            let history_steps = self
                .copies
                .iter()
                .map(|&(to, last)| HistoryStep::Replicate {
                    leader,
                    to,
                    through: length(last),
                    is_answered: true,
                });
            let sentence = Sentence::Replicates {
                copies: self.copies.clone(),
                last: own.len() as u64,
            };
            all.push(passage(history_steps.collect(), sentence, &self.logs_after));
        }
        all
    }

    /// Who wins the term, and with which votes.
    #[must_use]
    pub fn election(&self) -> Sentence {
        Sentence::Elected {
            leader: self.leader,
            term: self.term,
            voters: self.voters.clone(),
        }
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

    /// The other nodes that vote for the leader. With the leader, they are a bare majority (of each list, in a joint configuration).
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
