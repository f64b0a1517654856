//! How far an exhaustive search has shown each change to be safe. `tests/native/paper_raft/safe.rs` writes `searched.txt`.

use glassraft_base::{Wording, wording};
use glassraft_explore::{Bounds, SearchProblem, needs_reconfiguration, needs_snapshot, untimed};
use glassraft_logs::Table;
use glassraft_raft::RuleChanges;
use glassraft_world::orders::RuleChange;

use super::findings::Fact;

const FIGURES: &str = include_str!("searched.txt");

/// A complete search that found no violation with a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Searched {
    change: RuleChange,
    /// The number of states within [`Self::bounds`].
    pub states: u64,
    /// The total number of states in a few much smaller searches, by which a quick test notices that the model has changed.
    pub fingerprint: u64,
}

impl Searched {
    /// The bounds for a change to Figure 2.
    pub const BOUNDS: Bounds = Bounds {
        nodes: 3,
        terms: 3,
        entries: 2,
        messages: 1,
        reconfigurations: 0,
        snapshots: 0,
    };

    /// The bounds for a change, which [`Self::sentences`] spells out.
    #[must_use]
    pub fn bounds(change: RuleChange) -> Bounds {
        let mut bounds = Self::BOUNDS;
        if needs_reconfiguration(change) {
            bounds.reconfigurations = 1;
            bounds.terms = 2;
            bounds.messages = 0;
        } else if needs_snapshot(change) {
            bounds.snapshots = 2;
            bounds.terms = 2;
        }
        bounds
    }

    /// The recorded search for a change; `None` if the change violates a property, or if a search cannot see what it does.
    #[must_use]
    pub fn of(change: RuleChange) -> Option<Self> {
        let figures = FIGURES
            .lines()
            .find_map(|line| line.strip_prefix(change.name())?.strip_prefix(": "))?;
        let (states, fingerprint) = figures.split_once(' ')?;
        Some(Self {
            change,
            states: states.parse().ok()?,
            fingerprint: fingerprint.parse().ok()?,
        })
    }

    /// Asks whether some changes are safe, beginning with a new cluster unless that could elect no leader.
    #[must_use]
    pub fn question(changes: RuleChanges, bounds: Bounds) -> SearchProblem {
        let logs = (0..bounds.nodes).map(|row| vec![1; usize::from(row == 0)]);
        let table = if changes.iter().any(needs_head_start) {
            Table::of_logs(logs.collect()).ok()
        } else {
            None
        };
        SearchProblem {
            bounds,
            ..SearchProblem::new(table, changes, None)
        }
    }

    /// The result and what qualifies it. `number` writes a large number for the reader.
    #[must_use]
    pub fn sentences(self, number: fn(u64) -> String) -> Vec<Wording> {
        let states = number(self.states);
        let mut sentences = vec![if needs_reconfiguration(self.change) {
            wording!(
                "The change is safe in all {states} states within these bounds: three nodes, two terms, two entries in a log, one membership change, and no delayed message.",
                states = states
            )
        } else if needs_snapshot(self.change) {
            wording!(
                "The change is safe in all {states} states within these bounds: three nodes, two terms, two entries in a log, snapshots of both, and one delayed message at a time.",
                states = states
            )
        } else {
            wording!(
                "The change is safe in all {states} states within these bounds: three nodes, three terms, two entries in a log, and one delayed message at a time.",
                states = states
            )
        }];
        if !untimed(RuleChanges::from_iter([self.change])).is_empty() {
            sentences.push(wording!("These are the states of correct Raft, because the change affects only timing, and the search has no clocks."));
        }
        if needs_head_start(self.change) {
            sentences.push(wording!("The search began with one entry on n1, because a new cluster would elect no leader."));
        }
        sentences.push(wording!("Larger bounds may give another answer."));
        sentences
    }
}

fn needs_head_start(change: RuleChange) -> bool {
    Fact::HeadStart.about(change).is_some()
}
