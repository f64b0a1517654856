//! The findings about a table, with their reasons and caveats.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use glassraft_base::{NodeId, Wording};
use glassraft_logs::{
    Answers, Candidate, Cell, Committable, Fate, Majority, Possibility, Row, Survival, Table,
    Verdict, Violation,
};

use crate::lesson::Repair;

/// All that is said about a table. A part that does not apply to it is empty.
#[derive(Debug, PartialEq, Eq)]
pub struct Report {
    pub reach: Reach,
    /// The caveats of the answer in `reach`.
    pub caveats: Vec<Wording>,
    /// What the answer in `reach` takes as given.
    pub assumptions: Vec<Wording>,
    /// Each node's prospect of becoming leader. An impossible table has them only if a wrong change of members reaches it.
    pub prospects: Vec<Prospect>,
    /// What can come of the elections under way. It is empty if there are no prospects.
    pub elections: Vec<Wording>,
    pub survivors: Option<Survivors>,
    pub commit: Option<Commit>,
    pub acknowledgements: Vec<Wording>,
    pub applications: Vec<Wording>,
    pub repairs: Vec<Repaired>,
    pub ranking: Option<Ranking>,
    /// Whether all logs are known. With configurations, a fate can be undecided even so.
    pub are_logs_known: bool,
}

impl Report {
    pub(super) fn of(table: &Table, answers: &Answers) -> Self {
        let candidates = answers.candidates().iter();
        let reasons = table.ranking_reasons();
        Self {
            reach: Reach::of(answers.possible()),
            caveats: answers.caveats(),
            assumptions: answers.assumptions().to_vec(),
            prospects: candidates.map(|it| Prospect::of(table, it)).collect(),
            elections: answers.elections().to_vec(),
            survivors: answers.survival().map(|it| Survivors::of(table, it)),
            commit: answers.committable().map(|it| Commit::of(table, it)),
            acknowledgements: answers.acknowledgements().to_vec(),
            applications: answers.applications().to_vec(),
            repairs: match answers.possible() {
                Possibility::No(_) => Vec::new(),
                _ => Repaired::all(table),
            },
            ranking: (!reasons.is_empty()).then(|| Ranking {
                line: table.ranking_line(),
                reasons,
            }),
            are_logs_known: table.rows().iter().all(|row| row.log().is_some()),
        }
    }
}

/// Whether Raft can reach the logs.
#[derive(Debug, PartialEq, Eq)]
pub enum Reach {
    /// A history leads to the logs.
    Yes {
        /// The number of elections in the history; `None` if a count of its rounds might omit elections without a winner.
        elections: Option<usize>,
        /// The terms in which the history needs a leader that the table does not show.
        unshown_terms: Vec<u64>,
    },
    /// The logs violate a property.
    No(Violation),
    /// No history was found.
    Undecided,
}

impl Reach {
    fn of(possibility: &Possibility) -> Self {
        match possibility {
            Possibility::Yes(history) => {
                let example = history.example();
                Self::Yes {
                    elections: example.is_told_by_rounds().then(|| example.rounds().len()),
                    unshown_terms: history.unshown_terms().to_vec(),
                }
            }
            Possibility::No(violation) => Self::No(violation.clone()),
            Possibility::Undecided { .. } => Self::Undecided,
        }
    }
}

/// Whether a node can become leader, and why.
#[derive(Debug, PartialEq, Eq)]
pub struct Prospect {
    pub node: NodeId,
    pub chance: Chance,
    /// The other nodes that would certainly vote for this one.
    pub voters: Vec<NodeId>,
    /// The node's votes in each part of its configuration; `None` if that does not let it stand.
    pub majorities: Option<Vec<Majority>>,
    /// The whole answer, if configurations make a list of voters too little to explain it.
    pub reason: Option<Wording>,
}

/// How a node would fare in an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Chance {
    /// The node is down, and so does not stand.
    Down,
    /// The node gets enough votes.
    Wins,
    /// The node is up, but cannot win.
    Loses,
    /// The unknown logs may decide.
    Open,
}

impl Prospect {
    fn of(table: &Table, candidate: &Candidate) -> Self {
        let node = candidate.node();
        Self {
            node,
            chance: match candidate.can_win() {
                Verdict::Yes => Chance::Wins,
                Verdict::No if table.row(node).is_some_and(Row::is_down) => Chance::Down,
                Verdict::No => Chance::Loses,
                Verdict::Unknown => Chance::Open,
            },
            voters: candidate.voters().to_vec(),
            majorities: candidate
                .may_stand()
                .then(|| candidate.majorities().to_vec()),
            reason: candidate.reason(),
        }
    }
}

/// Which entries survive if all nodes restart.
#[derive(Debug, PartialEq, Eq)]
pub struct Survivors {
    /// The last index that is certain to survive, or 0.
    pub safe_prefix: u64,
    /// Whether none of the entries shown is known to be certain, although some might be.
    pub is_open: bool,
    pub caveats: Vec<Wording>,
    /// Each other fate that occurs, with the term and the index of its entries, in that order.
    pub uncertain: Vec<(Fate, Vec<(u64, u64)>)>,
    /// The term and a replica of the entry whose loss makes the best example.
    pub at_risk: Option<(u64, Cell)>,
}

impl Survivors {
    fn of(table: &Table, survival: &Survival) -> Self {
        let entries = entries(table);
        let with_fate = |fate: Fate| {
            let all = entries.iter();
            all.filter(move |(_, cells)| survival.fate(cells[0]) == Some(fate))
        };
        let uncertain = [Fate::Depends, Fate::Unknown, Fate::Doomed]
            .into_iter()
            .map(|fate| (fate, Vec::from_iter(with_fate(fate).map(|(it, _)| *it))));
        // The entry with the most replicas is the one whose loss surprises most.
        let widest = |fate| with_fate(fate).min_by_key(|(_, cells)| Reverse(cells.len()));
        let at_risk = widest(Fate::Depends).or_else(|| widest(Fate::Doomed));
        Self {
            safe_prefix: survival.safe_prefix(),
            is_open: !survival.is_exact() && survival.safe_prefix() < table.first_index(),
            caveats: survival.caveats(),
            uncertain: uncertain.filter(|(_, found)| !found.is_empty()).collect(),
            at_risk: at_risk.map(|(&(term, _), cells)| (term, cells[0])),
        }
    }
}

/// The cells of each entry, by its term and index.
fn entries(table: &Table) -> BTreeMap<(u64, u64), Vec<Cell>> {
    let mut entries: BTreeMap<_, Vec<Cell>> = BTreeMap::new();
    for (node, row) in table.nodes().zip(table.rows()) {
        for (index, term) in (table.first_index()..).zip(row.log().unwrap_or_default()) {
            let cell = Cell { node, index };
            if !table.is_guessed(cell) {
                entries.entry((*term, index)).or_default().push(cell);
            }
        }
    }
    entries
}

/// What the leader may commit.
#[derive(Debug, PartialEq, Eq)]
pub struct Commit {
    pub leader: NodeId,
    /// The last index that the leader may commit. If there is none, `reason` says why.
    pub index: Option<u64>,
    pub reason: Option<Wording>,
    /// Whether the answer goes by the leader's matchIndex rather than by the logs.
    pub has_match_index: bool,
}

impl Commit {
    fn of(table: &Table, found: Committable) -> Self {
        let row = &table.rows()[found.leader.index()];
        Self {
            leader: found.leader,
            index: found.index,
            reason: found.reason(),
            has_match_index: table.nodes().any(|peer| row.match_index(peer).is_some()),
        }
    }
}

/// How the leader repairs one follower, without and with the fast back-up.
#[derive(Debug, PartialEq, Eq)]
pub struct Repaired {
    pub plain: Repair,
    pub fast: Repair,
    pub repair_kind: RepairKind,
}

/// What there is to tell about a repair.
#[derive(Debug, PartialEq, Eq)]
pub enum RepairKind {
    /// The follower needs the snapshot, as this story says.
    Snapshot(Wording),
    /// The follower accepts the first request.
    Accepts,
    /// The follower refuses requests, and the fast back-up takes other steps.
    BacksUp,
    /// The follower refuses requests, and the fast back-up changes nothing.
    BacksUpAlike,
}

impl Repaired {
    fn all(table: &Table) -> Vec<Self> {
        // Both lists have the same followers.
        let both = std::iter::zip(Repair::all(table, false), Repair::all(table, true));
        let all = both.map(|(plain, fast)| Self {
            repair_kind: match plain.snapshot_story() {
                Some(story) => RepairKind::Snapshot(story),
                None if plain.refused().is_empty() => RepairKind::Accepts,
                None if plain.next_indexes() == fast.next_indexes() => RepairKind::BacksUpAlike,
                None => RepairKind::BacksUp,
            },
            plain,
            fast,
        });
        all.collect()
    }
}

/// How up-to-date the logs are.
#[derive(Debug, PartialEq, Eq)]
pub struct Ranking {
    /// The nodes in their order.
    pub line: String,
    pub reasons: Vec<Wording>,
}
