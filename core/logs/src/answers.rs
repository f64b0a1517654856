//! The three questions about a table, and the answer to the second: who can become leader.

use glassraft_base::{NodeId, Wording, wording};

use crate::consistency;
use crate::deed::{Deed, Held};
use crate::example::{Example, Move, Round};
use crate::history::{self, Effort, Possibility};
use crate::origins;
use crate::rank::{majority, rank, shared};
use crate::row::Row;
use crate::state::{Rules, State};
use crate::survival::Survival;
use crate::table::{Table, node};
use crate::violation::{Property, Violation};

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
    fn of(state: &State<'_>, row: usize, filled: Option<&[Vec<u64>]>, survival: &Survival) -> Self {
        let is_up = |other: usize| !state.table.rows[other].is_down;
        let others = (0..state.size()).filter(|&other| other != row && is_up(other) && is_up(row));
        let own = state.logs[row].as_deref();
        let would_vote = |other: usize| match (state.logs[other].as_deref(), own) {
            (Some(voter), Some(log)) => Some(rank(voter) <= rank(log)),
            (None, Some(log)) => {
                // No entry is later than its node's term, and a leader has all entries of its own.
                let (last, term) = (rank(log).0, state.terms[other]);
                let leading = state
                    .leader_of(term)
                    .and_then(|leader| state.logs[leader].as_deref());
                (state.is_dated && (term < last || term == last && leading == own)).then_some(true)
            }
            (_, None) => None,
        };
        let is_ruled_out = own.is_some_and(|log| survival.rules_out(log));
        let voters: Vec<NodeId> = others
            .clone()
            .filter(|&other| would_vote(other) == Some(true))
            .map(node)
            .collect();
        let open = others.filter(|&other| would_vote(other).is_none()).count();
        let needed = majority(state.size()) - 1;
        let can_win = if !is_up(row) || is_ruled_out || voters.len() + open < needed {
            Verdict::No
        } else if voters.len() >= needed {
            Verdict::Yes
        } else {
            Verdict::Unknown
        };
        let example = filled.filter(|_| can_win == Verdict::Yes).and_then(|logs| {
            let mut start = state.restarted(logs);
            for (at, each) in start.rows.iter_mut().enumerate() {
                each.is_down = !is_up(at);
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
                passages: Vec::new(),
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

/// What the latest leader of a table may commit, once it knows what the other nodes have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Committable {
    /// The leader.
    pub leader: NodeId,
    /// Its term.
    pub term: u64,
    /// The last entry of that term that the table shows on a majority.
    pub index: Option<u64>,
}

impl Committable {
    fn of(state: &State<'_>) -> Option<Self> {
        let logs = state.complete()?;
        let leaders = state.rows().filter(|(_, row)| row.leads && !row.is_down);
        let (term, row) = leaders.map(|(at, _)| (state.terms[at], at)).max()?;
        let among = |latest: u64| {
            let held = logs
                .iter()
                .zip(&state.terms)
                .filter(|(_, own)| **own <= latest);
            let mut matching: Vec<usize> = held.map(|(log, _)| shared(log, &logs[row])).collect();
            matching.sort_unstable();
            let last = *matching.iter().nth_back(majority(logs.len()) - 1)?;
            (last > state.table.hidden() && logs[row][last - 1] == term).then_some(last as u64)
        };
        // The table does not say whether a node in a later term has its replicas from this leader.
        let index = among(term);
        (index == among(state.highest)).then_some(Self {
            leader: node(row),
            term,
            index,
        })
    }

    /// Why the leader may commit nothing, if that is so.
    #[must_use]
    pub fn reason(&self) -> Option<Wording> {
        self.index.is_none().then(|| wording!(
            "It needs a majority for an entry from its own term {term}. An earlier leader may have committed older entries.",
            term = self.term
        ))
    }
}

/// Whether Raft can reach a table, who can become leader, and which entries survive.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answers {
    possible: Possibility,
    assumptions: Vec<Wording>,
    /// Why Figure 2 rules out a table that real systems may reach.
    obstacle: Option<Violation>,
    /// The rules under which a table without a history can arise.
    departure: Option<Rules>,
    committable: Option<Committable>,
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
        Self::decide(table, effort, &|_, _| true)
    }

    /// Answers, and says yes only if `replay` confirms it. That function plays deeds on new nodes, and returns what they
    /// then hold.
    #[doc(hidden)]
    #[must_use]
    pub fn replayed(
        table: &Table,
        effort: Effort,
        replay: impl Fn(&[Deed]) -> Option<Vec<Held>>,
    ) -> Self {
        Self::decide(table, effort, &|state, example| {
            replay(&example.deeds()).is_some_and(|nodes| state.is_met_by(&nodes))
        })
    }

    fn decide(
        table: &Table,
        effort: Effort,
        confirms: &dyn Fn(&State<'_>, &Example) -> bool,
    ) -> Self {
        let state = match checked(table) {
            Ok(state) => state,
            Err(violation) => {
                return Self {
                    possible: Possibility::No(violation),
                    // A leader whose term is not named might have this state in a later one.
                    assumptions: consistency::resolve(table).map_or(Vec::new(), |state| {
                        elections(&state, |row| row.term.is_none())
                    }),
                    obstacle: None,
                    departure: None,
                    committable: None,
                    candidates: Vec::new(),
                    survival: None,
                };
            }
        };
        let open = Possibility::Undecided {
            is_out_of_budget: false,
        };
        let obstacle = origins::check(&state, Rules::Figure2).err();
        let found = if obstacle.is_some() {
            open.clone()
        } else {
            history::find(&state, effort)
        };
        let arises = |rules: &Rules| history::arises_under(&state, *rules, effort);
        let departures = (found == open && !arises(&Rules::Figure2)).then_some([
            Rules::DurableCommit,
            Rules::EarlySending,
            Rules::Lenient,
        ]);
        let history = match &found {
            Possibility::Yes(history) => Some(history),
            _ => None,
        };
        let filled = history::completion(&state, history).ok();
        let survival = Survival::of(&state);
        Self {
            assumptions: assumptions(&state),
            obstacle,
            departure: departures.into_iter().flatten().find(arises),
            committable: Committable::of(&state),
            candidates: (0..state.size())
                .map(|row| Candidate::of(&state, row, filled.as_deref(), &survival))
                .collect(),
            survival: Some(survival),
            possible: if history.is_none_or(|told| confirms(&state, told.example())) {
                found
            } else {
                open
            },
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
        let early = wording!(
            "These logs can arise if a leader sends entries while it is still writing them, and crashes before they reach its disk. Figure 2 leaves this out, but it is safe, and real systems do it (§10.2.1 of Ongaro's dissertation)."
        );
        let durable = wording!(
            "This table needs a leader that gives up its role within its term and keeps its commit index. In Figure 2 that takes a restart, which resets commitIndex, whereas etcd keeps it. If a node still leads, name it."
        );
        match self.departure? {
            Rules::Figure2 => None,
            Rules::EarlySending => Some(early),
            Rules::DurableCommit => Some(durable),
            Rules::Lenient => Some(wording!(
                "{claim} {detail}",
                claim = early,
                detail = durable
            )),
        }
    }

    /// What qualifies the first answer, in whole sentences.
    #[doc(hidden)]
    #[must_use]
    pub fn caveats(&self) -> Vec<Wording> {
        let mut all = Vec::new();
        match &self.possible {
            // Further voters could have elected the leader.
            Possibility::No(violation) if violation.property() == Property::ElectionRestriction => {
                all.push(wording!("If the table shows only part of a cluster, add a question mark for each other node."));
            }
            Possibility::Undecided { is_out_of_budget } => {
                if let Some(violation) = &self.obstacle {
                    all.push(wording!(
                        "By the rules of Figure 2 there is none. {reason}",
                        reason = violation.wording().clone()
                    ));
                }
                all.extend(self.beyond_figure_2());
                if *is_out_of_budget {
                    all.push(wording!("The search reached its limit before it had tried everything, so the question remains open."));
                } else if all.is_empty() {
                    all.push(wording!("The search does not cover every conceivable history, so the question remains open."));
                }
                all.push(wording!(
                    "The other answers assume that the logs can arise."
                ));
            }
            Possibility::Yes(_) | Possibility::No(_) => {}
        }
        all
    }

    /// What the leader may commit; `None` unless the table names one that is up, all logs are known, and the answer does
    /// not hinge on nodes that have left its term.
    #[doc(hidden)]
    #[must_use]
    pub fn committable(&self) -> Option<Committable> {
        self.committable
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

/// The state that a table describes, unless no real system can reach it.
fn checked(table: &Table) -> Result<State<'_>, Violation> {
    let mut state = consistency::resolve(table)?;
    // That a node has not voted says something only about a certain term.
    state.is_dated |= table.rows.iter().any(|row| row.vote.is_some());
    origins::check(&state, Rules::Lenient)?;
    Ok(state)
}

/// The terms of some of the leaders.
fn elections(state: &State<'_>, is_told: fn(&Row) -> bool) -> Vec<Wording> {
    let leaders = state.rows().filter(|(_, row)| row.leads && is_told(row));
    leaders
        .map(|(at, _)| {
            wording!(
                "{node} was elected in term {term}.",
                node = node(at),
                term = state.terms[at]
            )
        })
        .collect()
}

fn assumptions(state: &State<'_>) -> Vec<Wording> {
    let mut all = elections(state, |_| true);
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
    if state.rows().any(|(_, row)| !row.next_indexes.is_empty()) {
        all.push(wording!(
            "A leader may choose any nextIndex, so a history need not end with those of the table."
        ));
    }
    if state.complete().is_none() {
        all.push(wording!(
            "The unknown logs may hold whatever makes the table possible."
        ));
    }
    all
}
