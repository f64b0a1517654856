//! The three questions about a table, and the answer to the second: who can become leader.

use glassraft_base::{NodeId, Wording, wording};

use crate::consistency;
use crate::example::{Example, Move, Round};
use crate::history::{self, Effort, Possibility};
use crate::rank::{majority, rank};
use crate::state::State;
use crate::survival::Survival;
use crate::table::{Table, node};

/// An answer that unknown logs may leave open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It holds whatever the unknown logs are.
    Yes,
    /// It fails whatever the unknown logs are.
    No,
    /// The known logs do not decide it.
    Unknown,
}

/// How a node would fare if it stood in a new term before any log changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Candidate {
    node: NodeId,
    can_win: Verdict,
    voters: Vec<NodeId>,
    example: Option<Example>,
}

impl Candidate {
    /// `filled` has a log for each node, unless none was found that fits the settings.
    fn of(state: &State<'_>, row: usize, filled: Option<&[Vec<u64>]>) -> Self {
        let is_up = |other: usize| !state.table.rows[other].is_down;
        let others = (0..state.size()).filter(|&other| other != row && is_up(other) && is_up(row));
        let would_vote = |other: usize| {
            Some(rank(state.logs[other].as_ref()?) <= rank(state.logs[row].as_ref()?))
        };
        let voters: Vec<NodeId> = others
            .clone()
            .filter(|&other| would_vote(other) == Some(true))
            .map(node)
            .collect();
        let open = others.filter(|&other| would_vote(other).is_none()).count();
        let needed = majority(state.size()) - 1;
        let can_win = if !is_up(row) || voters.len() + open < needed {
            Verdict::No
        } else if voters.len() >= needed {
            Verdict::Yes
        } else {
            Verdict::Unknown
        };
        let example = filled.filter(|_| can_win == Verdict::Yes).and_then(|logs| {
            let mut start = state.restarted(logs);
            for (at, own) in start.rows.iter_mut().enumerate() {
                own.is_down = !is_up(at);
            }
            let planned = Move {
                leader: row,
                appends: 0,
                copies: Vec::new(),
            };
            let round = Round::play(logs, start.highest_term() + 1, &planned, |it| {
                voters.contains(&node(it))
            })?;
            Some(Example {
                start,
                rounds: vec![round],
            })
        });
        Self {
            node: node(row),
            can_win,
            voters,
            example,
        }
    }

    /// The node.
    #[must_use]
    pub fn node(&self) -> NodeId {
        self.node
    }

    /// Whether a majority would vote for it. A node that is down neither stands nor votes.
    #[must_use]
    pub fn can_win(&self) -> Verdict {
        self.can_win
    }

    /// The other nodes that would certainly vote for it, even if they are too few.
    #[must_use]
    pub fn voters(&self) -> &[NodeId] {
        &self.voters
    }

    /// The election that it wins.
    #[must_use]
    pub fn example(&self) -> Option<Example> {
        self.example.clone()
    }
}

/// Whether Raft can reach a table, who can become leader, and which entries survive.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answers {
    possible: Possibility,
    assumptions: Vec<Wording>,
    arises_unsynced: bool,
    candidates: Vec<Candidate>,
    survival: Option<Survival>,
}

impl Answers {
    /// Answers quickly enough for each keystroke.
    #[must_use]
    pub fn of(table: &Table) -> Self {
        Self::with_effort(table, Effort::Quick)
    }

    /// Answers with a chosen limit on the search for a history. The other answers need no search.
    #[must_use]
    pub fn with_effort(table: &Table, effort: Effort) -> Self {
        let state = match consistency::resolve(table) {
            Ok(state) => state,
            Err(violation) => {
                return Self {
                    possible: Possibility::No(violation),
                    assumptions: Vec::new(),
                    arises_unsynced: false,
                    candidates: Vec::new(),
                    survival: None,
                };
            }
        };
        let possible = history::find(&state, effort);
        let history = match &possible {
            Possibility::Yes(history) => Some(history),
            _ => None,
        };
        let filled = history::completion(&state, history).ok();
        Self {
            assumptions: assumptions(&state),
            arises_unsynced: history.is_none() && history::arises_unsynced(&state, effort),
            candidates: (0..state.size())
                .map(|row| Candidate::of(&state, row, filled.as_deref()))
                .collect(),
            survival: Some(Survival::of(&state)),
            possible,
        }
    }

    /// Whether Raft can reach the table.
    #[must_use]
    pub fn possible(&self) -> &Possibility {
        &self.possible
    }

    /// What the search for a history took into account besides the logs, in whole sentences.
    #[must_use]
    pub fn assumptions(&self) -> &[Wording] {
        &self.assumptions
    }

    /// How real nodes can reach a table for which no history by the rules of Figure 2 was found, if that is known.
    #[must_use]
    pub fn beyond_figure_2(&self) -> Option<Wording> {
        self.arises_unsynced.then(|| wording!(
            "These logs can arise if a leader sends entries while it is still writing them, and crashes before they reach its disk. Figure 2 leaves this out, but it is safe, and real systems do it (§10.2.1 of Ongaro's dissertation)."
        ))
    }

    /// One for each node, or none if the table is impossible.
    #[must_use]
    pub fn candidates(&self) -> &[Candidate] {
        &self.candidates
    }

    /// The fate of the entries; `None` if the table is impossible.
    #[must_use]
    pub fn survival(&self) -> Option<&Survival> {
        self.survival.as_ref()
    }
}

fn assumptions(state: &State<'_>) -> Vec<Wording> {
    let leaders = state.rows().filter(|(_, row)| row.leads);
    let mut all: Vec<Wording> = leaders
        .map(|(at, _)| {
            wording!(
                "{node} was elected in term {term}.",
                node = node(at),
                term = state.terms[at]
            )
        })
        .collect();
    if state.is_dated {
        all.push(wording!(
            "No term after {highest} has begun.",
            highest = state.highest
        ));
    }
    if state
        .rows()
        .any(|(at, row)| row.vote.is_some() || !row.leads && state.terms[at] < state.highest)
    {
        all.push(wording!(
            "The nodes have the terms and votes that the table names."
        ));
    }
    if let Some((_, prefix)) = state.committed() {
        all.push(wording!(
            "The log is committed up to index {index}.",
            index = prefix.len()
        ));
    }
    if state.table.first_index > 1 {
        all.push(wording!(
            "All nodes have the same committed entries before index {index}.",
            index = state.table.first_index
        ));
    }
    if state.complete().is_none() {
        all.push(wording!(
            "The unknown logs may hold whatever makes the table possible."
        ));
    }
    all
}
