//! Entries, configurations and snapshots as plain values.

use std::fmt;

use glassraft_base::{Configuration, NodeId};

/// A set of nodes, with a bit for each [`NodeId::index`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct NodeSet(pub(super) u16);

impl NodeSet {
    pub(super) fn of(nodes: &[NodeId]) -> Self {
        Self(nodes.iter().fold(0, |bits, node| bits | 1 << node.index()))
    }

    /// The nodes in ascending order.
    #[must_use]
    pub fn nodes(self) -> Vec<NodeId> {
        NodeId::first(16)
            .filter(|node| self.contains(*node))
            .collect()
    }

    pub(super) fn contains(self, node: NodeId) -> bool {
        self.0 >> node.index() & 1 == 1
    }

    pub(super) fn renamed(self, names: &[NodeId]) -> Self {
        let moved = names
            .iter()
            .enumerate()
            .map(|(at, name)| (self.0 >> at & 1) << name.index());
        Self(moved.sum())
    }
}

/// A [`Configuration`] that can be copied and ordered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Members {
    pub(super) voters: NodeSet,
    outgoing: NodeSet,
}

impl Members {
    /// The members of a configuration.
    #[must_use]
    pub fn of(configuration: &Configuration) -> Self {
        Self {
            voters: NodeSet::of(&configuration.voters),
            outgoing: NodeSet::of(&configuration.outgoing),
        }
    }

    /// These members as a [`Configuration`].
    #[must_use]
    pub fn configuration(self) -> Configuration {
        Configuration {
            voters: self.voters.nodes(),
            outgoing: self.outgoing.nodes(),
            ..Configuration::default()
        }
    }

    /// Whether the configuration is joint, and so needs two majorities.
    #[must_use]
    pub fn is_joint(self) -> bool {
        self.outgoing.0 != 0
    }

    /// How many membership changes a log with these configurations has begun. Leaving a joint one is no new change.
    pub fn changes(all: impl Iterator<Item = Self>) -> u64 {
        let mut was_joint = false;
        all.filter(|next| !std::mem::replace(&mut was_joint, next.is_joint()) || next.is_joint())
            .count() as u64
    }

    pub(super) fn renamed(self, names: &[NodeId]) -> Self {
        Self {
            voters: self.voters.renamed(names),
            outgoing: self.outgoing.renamed(names),
        }
    }
}

impl fmt::Display for NodeSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names: Vec<String> = self.nodes().iter().map(NodeId::to_string).collect();
        f.write_str(&names.join(" "))
    }
}

impl fmt::Display for Members {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_joint() {
            write!(f, "{} + ", self.outgoing)?;
        }
        self.voters.fmt(f)
    }
}

/// An entry of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct EntryId {
    /// The entry's term.
    pub term: u64,
    pub(super) content: Content,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Content {
    /// The number under which the stepper knows a command.
    Command(u32),
    Members(Members),
}

impl EntryId {
    /// The configuration in the entry, if it has one.
    #[must_use]
    pub fn members(&self) -> Option<Members> {
        match self.content {
            Content::Command(_) => None,
            Content::Members(members) => Some(members),
        }
    }

    /// Gives each of the entry's members the name that stands at that node's index.
    pub fn rename(&mut self, names: &[NodeId]) {
        if let Content::Members(members) = &mut self.content {
            *members = members.renamed(names);
        }
    }
}

/// A snapshot.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SnapshotId {
    /// The entries that the snapshot stands for. No node can read them, but the properties are about them.
    pub entries: Vec<EntryId>,
    /// The snapshot's lastIncludedTerm and its configuration, which a changed rule can get wrong.
    pub(super) term: u64,
    pub(super) members: Members,
}

impl SnapshotId {
    pub(super) fn index(&self) -> u64 {
        self.entries.len() as u64
    }

    pub(super) fn rename(&mut self, names: &[NodeId]) {
        self.members = self.members.renamed(names);
        for entry in &mut self.entries {
            entry.rename(names);
        }
    }
}
