//! What a search is asked, and what it may spend.

use std::fmt;

use glassraft_base::{NodeId, wording};
use glassraft_logs::{Row, Table};
use glassraft_raft::{NodeState, RuleChange, RuleChanges};

use crate::error::ExploreError;
use crate::goal::Goal;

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
}

impl Default for Bounds {
    fn default() -> Self {
        Self {
            nodes: 3,
            terms: 3,
            entries: 2,
            messages: 1,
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
    };

    /// The usual bounds for new nodes. Some changes matter only in a story like that of Figure 8, which takes a fourth
    /// term: two leaders create rival entries, a third replicates one of them, and a fourth overwrites it.
    fn of_changes(changes: RuleChanges) -> Self {
        let usual = Self::default();
        let needs_more = changes.contains(RuleChange::CommitByCounting)
            || changes.contains(RuleChange::KeepTail);
        Self {
            terms: usual.terms + u64::from(needs_more),
            ..usual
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
        Self {
            nodes,
            terms: table.highest_term() + if nodes > usual.nodes { 1 } else { 2 },
            entries: table.first_index() + longest.unwrap_or(0) as u64,
            messages: if nodes > usual.nodes {
                0
            } else {
                usual.messages
            },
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

impl fmt::Display for Bounds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let counted =
            |count: u64, one, many| format!("{count} {}", if count == 1 { one } else { many });
        write!(
            f,
            "{}, {}, {} and {}",
            counted(self.nodes.into(), "node", "nodes"),
            counted(self.terms, "term", "terms"),
            counted(self.entries, "entry", "entries"),
            counted(self.messages.into(), "delayed message", "delayed messages")
        )
    }
}

/// When a search gives up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Budget {
    /// The most states that it keeps.
    pub states: u64,
    /// The most memory for them and for the nodes' reactions.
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
pub struct Question {
    /// The state at the start; `None` for new nodes.
    pub table: Option<Table>,
    /// The rules that the nodes get wrong.
    pub changes: RuleChanges,
    /// What ends the search; `None` for a violation of any property.
    pub goal: Option<Goal>,
    /// The states that it covers.
    pub bounds: Bounds,
}

impl Question {
    /// A question with the usual bounds, raised to the terms and indexes that its goal names.
    #[must_use]
    pub fn new(table: Option<Table>, changes: RuleChanges, goal: Option<Goal>) -> Self {
        let mut bounds = table
            .as_ref()
            .map_or_else(|| Bounds::of_changes(changes), Bounds::of_table);
        let (terms, entries) = goal.as_ref().map_or((0, 0), Goal::needs);
        bounds.terms = terms.clamp(bounds.terms, Bounds::MAX.terms);
        bounds.entries = entries.clamp(bounds.entries, Bounds::MAX.entries);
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
