//! The three questions about a table.

use glassraft_base::{Wording, wording};

use crate::candidate::{self, Candidate};
use crate::committable::{self, Committable};
use crate::consistency;
use crate::example::Example;
use crate::history::{self, Effort, Possibility};
use crate::history_step::{Held, HistoryStep};
use crate::plausibility;
use crate::rank::before;
use crate::row::Row;
use crate::state::{Rules, State};
use crate::survival::Survival;
use crate::table::{Table, node};
use crate::violation::{Property, Violation};

/// Whether Raft can reach a table, who can become leader, and which entries survive.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answers {
    possible: Possibility,
    assumptions: Vec<Wording>,
    /// Why Figure 2 rules out a table that real systems may reach.
    obstacle: Option<Violation>,
    /// The rules under which a table without a history can arise.
    departure: Option<Rules>,
    /// Whether a matchIndex lies before the entry at which its leader began to probe, which few histories bring about.
    has_low_match: bool,
    committable: Option<Committable>,
    candidates: Vec<Candidate>,
    elections: Vec<Wording>,
    acknowledgements: Vec<Wording>,
    applications: Vec<Wording>,
    survival: Option<Survival>,
}

impl Answers {
    /// Answers the questions about a table, quickly enough to run at each keystroke.
    #[must_use]
    pub fn of(table: &Table) -> Self {
        Self::with_effort(table, Effort::Quick)
    }

    /// Answers the questions about a table, with a chosen limit on the search for a history. Only reachability needs a search.
    #[must_use]
    pub fn with_effort(table: &Table, effort: Effort) -> Self {
        Self::decide(table, effort, &|_, _| true)
    }

    /// Answers the questions about a table, and says that Raft can reach it only if `replay` confirms the history. That
    /// callback plays steps on new nodes, and returns what they then hold.
    #[must_use]
    pub fn replayed(
        table: &Table,
        effort: Effort,
        replay: impl Fn(&[HistoryStep]) -> Option<Vec<Held>>,
    ) -> Self {
        Self::decide(table, effort, &|state, example| {
            replay(&example.history_steps()).is_some_and(|nodes| state.is_met_by(&nodes))
        })
    }

    fn refuted(table: &Table, violation: Violation) -> Self {
        let resolved = consistency::resolve(table).ok();
        // Showing who can win after an unsafe membership change explains why it is dangerous.
        let careless = if violation.property() == Property::Membership {
            resolved.as_ref()
        } else {
            None
        };
        let candidates = careless.map_or(Vec::new(), |state| {
            Candidate::all(state, state.complete().as_deref(), None)
        });
        Self {
            possible: Possibility::No(violation),
            // The table may be possible if a leader without a named term leads a later one, so the answer says which term it assumed.
            assumptions: resolved
                .iter()
                .flat_map(|state| elections(state, |row| row.term.is_none()))
                .chain(omissions(table))
                .collect(),
            obstacle: None,
            departure: None,
            has_low_match: false,
            committable: None,
            elections: careless
                .map_or(Vec::new(), |state| candidate::elections(state, &candidates)),
            acknowledgements: careless
                .and_then(committable::acknowledgements)
                .unwrap_or_default(),
            applications: Vec::new(),
            candidates,
            survival: None,
        }
    }

    fn decide(
        table: &Table,
        effort: Effort,
        confirms: &dyn Fn(&State<'_>, &Example) -> bool,
    ) -> Self {
        let state = match checked(table) {
            Ok(state) => state,
            Err(violation) => return Self::refuted(table, violation),
        };
        let open = Possibility::Undecided {
            is_out_of_budget: false,
        };
        let obstacle = plausibility::check(&state, Rules::Figure2).err();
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
        let candidates = Candidate::all(&state, filled.as_deref(), Some(&survival));
        Self {
            assumptions: assumptions(&state),
            obstacle,
            departure: departures.into_iter().flatten().find(arises),
            has_low_match: state.known().iter().any(|&(row, log)| {
                let early = 1..before(log, state.terms[row]).len() as u64;
                table.rows[row]
                    .match_indexes
                    .values()
                    .any(|index| early.contains(index))
            }),
            committable: Committable::of(&state),
            elections: candidate::elections(&state, &candidates),
            acknowledgements: committable::acknowledgements(&state).unwrap_or_default(),
            applications: committable::applications(&state),
            candidates,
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

    /// What qualifies the answer to whether Raft can reach the table, in whole sentences.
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
                if self.has_low_match {
                    all.push(wording!("A follower's first acknowledgement covers all that it shares with the new leader, so a matchIndex between 0 and that index may be the obstacle."));
                }
                all.push(wording!(
                    "The other answers assume that the logs can arise."
                ));
            }
            Possibility::Yes(_) | Possibility::No(_) => {}
        }
        all
    }

    /// What the leader may commit; `None` unless the table names one that is up, and either gives its matchIndex, or shows
    /// all logs so that the answer does not hinge on nodes that have left its term.
    #[must_use]
    pub fn committable(&self) -> Option<Committable> {
        self.committable
    }

    /// Whether the candidates that the table names can still win their terms, and whether two nodes can win the same.
    #[must_use]
    pub fn elections(&self) -> &[Wording] {
        &self.elections
    }

    /// Whose acknowledgements the leader needs and has, in a table with configurations or a matchIndex.
    #[must_use]
    pub fn acknowledgements(&self) -> &[Wording] {
        &self.acknowledgements
    }

    /// What each node whose lastApplied is named may apply next.
    #[must_use]
    pub fn applications(&self) -> &[Wording] {
        &self.applications
    }

    /// How each node would fare in an election. It is empty if the table violates a property other than [`Property::Membership`].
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
    // A vote, or the lack of one, belongs to a particular term, so a table that states either also fixes the terms.
    state.is_dated |= table.rows.iter().any(|row| row.vote.is_some());
    plausibility::check(&state, Rules::Lenient)?;
    Ok(state)
}

/// A sentence for each leader that `is_told` selects, which names the term in which it was elected.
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
    all.extend(omissions(state.table));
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

/// What is assumed about the configurations and the snapshots, beyond what the table shows.
fn omissions(table: &Table) -> Vec<Wording> {
    let changes = table.has_membership().then(|| {
        wording!("No change of the members is begun other than those that the table shows.")
    });
    let (term, index) = table.guess.until;
    let guess = (index > 0).then(|| wording!("The table does not decide which terms precede entry {index} of term {term} in the snapshot, so they are chosen to fit the other logs.", index = index, term = term));
    changes.into_iter().chain(guess).collect()
}
