//! What a search is asked, and what it may spend.

use std::fmt;

use glassraft_base::{NodeId, wording};
use glassraft_logs::{Cell, Row, Table};
use glassraft_raft::{Members, NodeState, Room, RuleChanges};
use glassraft_world::orders::RuleChange;

use crate::error::ExploreError;
use crate::goal::Goal;
use crate::rule_coverage::{needs_reconfiguration, needs_snapshot};

/// The states that a search covers. Restarts and lost messages are not limited.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// The number of nodes.
    pub nodes: u8,
    /// The highest term.
    pub terms: u64,
    /// The highest index in any log.
    pub entries: u64,
    /// How many messages can be delayed at once. All others arrive at once or are lost, apart from those that are in
    /// flight at a table.
    pub messages: u8,
    /// A leader begins a membership change, of either kind, only while its log has fewer of them than this.
    pub reconfigurations: u64,
    /// The highest index through which a node takes a snapshot.
    pub snapshots: u64,
}

impl Default for Bounds {
    fn default() -> Self {
        Self {
            nodes: 3,
            terms: 3,
            entries: 2,
            messages: 1,
            reconfigurations: 0,
            snapshots: 0,
        }
    }
}

impl Bounds {
    /// The highest bounds. They leave room beyond every table, although no search could exhaust them.
    pub const MAX: Self = Self {
        nodes: 9,
        terms: 1_024,
        entries: 256,
        messages: 3,
        reconfigurations: 256,
        snapshots: 256,
    };

    /// The usual bounds for new nodes, which include those of each change.
    fn of_changes(changes: RuleChanges) -> Self {
        let widest = changes
            .iter()
            .map(Self::of_change)
            .reduce(|one, other| Self {
                nodes: one.nodes.max(other.nodes),
                terms: one.terms.max(other.terms),
                entries: one.entries.max(other.entries),
                messages: one.messages.max(other.messages),
                ..one
            });
        widest.unwrap_or_default()
    }

    /// The usual bounds for one change. If it needs one bound to be higher, it gets a lower one elsewhere, so that its search can still
    /// end.
    fn of_change(change: RuleChange) -> Self {
        let (nodes, terms, entries, messages) = match change {
            // As in Figure 8, two leaders create rival entries, a third replicates one of them, and a fourth overwrites it.
            RuleChange::CommitByCounting
            | RuleChange::KeepTail
            | RuleChange::MatchFromRejection => (3, 4, 2, 1),
            // Among three nodes, the first vote that a candidate receives ends the election.
            RuleChange::CountDuplicateVotes | RuleChange::KeepCountedVotes => (4, 2, 1, 1),
            // Only with an even number of members can two rival changes have majorities that do not overlap.
            RuleChange::ChangeBeforeOwnCommit => (4, 3, 1, 0),
            // A violation takes two configurations and one other entry.
            RuleChange::OverlapChanges | RuleChange::UseCommittedConfiguration => (3, 2, 3, 0),
            // The snapshot needs a later term than its entry, and the next election a third one.
            RuleChange::SnapshotWithCurrentTerm => (3, 3, 2, 0),
            _ if needs_reconfiguration(change) => (3, 2, 2, 0),
            // If terms can fall, no state can forget its earlier leaders, which multiplies the states just as snapshots do.
            _ if needs_snapshot(change) || change == RuleChange::LowerTerm => (3, 2, 2, 1),
            _ => return Self::default(),
        };
        Self {
            nodes,
            terms,
            entries,
            messages,
            ..Self::default()
        }
    }

    /// The usual bounds for a table: one more entry, and two more terms. More than three nodes have so many states that
    /// they get only one more term, and no delayed message.
    #[must_use]
    pub fn of_table(table: &Table) -> Self {
        let usual = Self::default();
        let nodes = table.nodes().last().map_or(1, NodeId::number);
        let longest = table
            .rows()
            .iter()
            .filter_map(Row::log)
            .map(<[u64]>::len)
            .max();
        let entries = table.first_index() + longest.unwrap_or(0) as u64;
        Self {
            nodes,
            terms: table.highest_term() + if nodes > usual.nodes { 1 } else { 2 },
            entries,
            messages: if nodes > usual.nodes {
                0
            } else {
                usual.messages
            },
            reconfigurations: changes_in(table).max(table.has_membership().into()),
            snapshots: if table.has_snapshots() { entries } else { 0 },
        }
    }

    /// The bounds that a single node keeps.
    #[must_use]
    pub fn room(self) -> Room {
        Room {
            terms: self.terms,
            entries: self.entries,
            reconfigurations: self.reconfigurations,
            snapshots: self.snapshots,
        }
    }

    /// Checks that the bounds are within their limits, and that they include these nodes.
    pub(crate) fn check(self, start: &[&NodeState]) -> Result<(), ExploreError> {
        let term = start.iter().map(|node| node.term).fold(1, u64::max);
        let index = start.iter().map(|node| node.last_index()).fold(0, u64::max);
        Err(ExploreError(if usize::from(self.nodes) != start.len() {
            wording!(
                "The number of nodes must be {rows}, as in the table.",
                rows = start.len()
            )
        } else if !(term..=Self::MAX.terms).contains(&self.terms) {
            wording!(
                "The bound on terms is the highest term of any node, and must be between {least} and {most}.",
                least = term,
                most = Self::MAX.terms
            )
        } else if !(index..=Self::MAX.entries).contains(&self.entries) {
            wording!(
                "The bound on entries is the length of the longest log, and must be between {least} and {most}.",
                least = index,
                most = Self::MAX.entries
            )
        } else if self.messages > Self::MAX.messages {
            wording!(
                "At most {most} messages can be delayed at once.",
                most = u64::from(Self::MAX.messages)
            )
        } else {
            return Ok(());
        }))
    }
}

/// The most membership changes that any log of a table has begun.
fn changes_in(table: &Table) -> u64 {
    let counts = table.nodes().zip(table.rows()).map(|(node, row)| {
        let cells = (table.first_index()..).zip(row.log().unwrap_or_default());
        let entries = cells.filter_map(|(index, _)| table.configuration_at(Cell { node, index }));
        Members::changes(entries.map(Members::of))
    });
    counts.max().unwrap_or(0)
}

impl fmt::Display for Bounds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let counted =
            |count: u64, one, many| format!("{count} {}", if count == 1 { one } else { many });
        write!(
            f,
            "{}, {}, {}",
            counted(self.nodes.into(), "node", "nodes"),
            counted(self.terms, "term", "terms"),
            counted(self.entries, "entry", "entries")
        )?;
        if self.reconfigurations > 0 {
            write!(
                f,
                ", {}",
                counted(
                    self.reconfigurations,
                    "membership change",
                    "membership changes"
                )
            )?;
        }
        if self.snapshots > 0 {
            write!(f, ", snapshots through index {}", self.snapshots)?;
        }
        write!(
            f,
            " and {}",
            counted(self.messages.into(), "delayed message", "delayed messages")
        )
    }
}

/// When a search gives up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Budget {
    /// The most states that the search keeps.
    pub states: u64,
    /// The most memory for the states and for the nodes' reactions.
    pub bytes: u64,
}

impl Default for Budget {
    fn default() -> Self {
        Self {
            states: u64::MAX,
            bytes: 2_000_000_000,
        }
    }
}

/// What to search for, and where.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchProblem {
    /// The state at the start; `None` for new nodes.
    pub table: Option<Table>,
    /// The rules that the nodes get wrong.
    pub changes: RuleChanges,
    /// What ends the search; `None` for a violation of any property.
    pub goal: Option<Goal>,
    /// The states that the search covers.
    pub bounds: Bounds,
}

impl SearchProblem {
    /// A question with the usual bounds, raised to the terms and indexes that its goal names.
    #[must_use]
    pub fn new(table: Option<Table>, changes: RuleChanges, goal: Option<Goal>) -> Self {
        let mut bounds = table
            .as_ref()
            .map_or_else(|| Bounds::of_changes(changes), Bounds::of_table);
        let (terms, entries) = goal.as_ref().map_or((0, 0), Goal::needs);
        bounds.terms = terms.clamp(bounds.terms, Bounds::MAX.terms);
        bounds.entries = entries.clamp(bounds.entries, Bounds::MAX.entries);
        if changes.iter().any(needs_reconfiguration)
            || goal.as_ref().is_some_and(Goal::names_members)
        {
            let begun = table.as_ref().map_or(0, changes_in);
            bounds.reconfigurations =
                1 + begun.max(changes.contains(RuleChange::OverlapChanges).into());
        }
        if changes.iter().any(needs_snapshot)
            || goal.as_ref().is_some_and(Goal::names_snapshots)
            || bounds.snapshots > 0
        {
            bounds.snapshots = bounds.entries;
        }
        Self {
            table,
            changes,
            goal,
            bounds,
        }
    }

    /// The table from which the nodes start.
    pub(crate) fn start(&self) -> Result<Table, ExploreError> {
        match &self.table {
            Some(table) => Ok(table.clone()),
            None if (1..=Bounds::MAX.nodes).contains(&self.bounds.nodes) => {
                Ok(Table::of_logs(vec![Vec::new(); self.bounds.nodes.into()])?)
            }
            None => Err(ExploreError(wording!(
                "The number of nodes must be between 1 and {most}.",
                most = u64::from(Bounds::MAX.nodes)
            ))),
        }
    }
}
