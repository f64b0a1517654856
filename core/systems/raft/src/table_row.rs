//! The row of a table from which a node starts, and its word in an order.

use glassraft_base::{Configuration, NodeId};
use glassraft_logs::{Table, TableError};

use crate::configuration::encode;
use crate::order_words::{list, number, read_list, read_optional};
use crate::store::Proposal;

/// A node in a table, with nothing left open.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LoadedNode {
    /// The terms of the node's entries, from index 1.
    pub log: Vec<u64>,
    /// The node's currentTerm.
    pub term: u64,
    /// The node's votedFor.
    pub vote: Option<NodeId>,
    /// The node's commitIndex.
    pub commit: u64,
    /// If the node leads, its nextIndex for each node, by [`NodeId::index`].
    pub next_index: Option<Vec<u64>>,
    /// Whether the node has crashed.
    pub is_down: bool,
    /// The initial configuration; `None` for all nodes.
    pub members: Option<Vec<NodeId>>,
    /// The entries that hold a configuration, by ascending index.
    pub configurations: Vec<(u64, Configuration)>,
    /// The index up to which a snapshot has replaced the entries, or 0.
    pub snapshot: u64,
    /// The node's lastApplied; `None` if that equals its commitIndex.
    pub applied: Option<u64>,
    /// If the node leads, its matchIndex for each node; `None` if all are 0.
    pub match_index: Option<Vec<u64>>,
    /// If the node is a candidate, the other nodes whose votes it has counted.
    pub votes: Option<Vec<NodeId>>,
}

impl LoadedNode {
    /// The node's lastApplied, whether the row names it or not.
    #[doc(hidden)]
    #[must_use]
    pub fn last_applied(&self) -> u64 {
        self.applied.unwrap_or(self.commit)
    }

    pub(crate) fn rows_of(table: &Table) -> Result<Vec<Self>, TableError> {
        let starts = table.to_start()?;
        let rows = starts.iter().map(|start| Self {
            log: start.log().to_vec(),
            term: start.term(),
            vote: start.vote(),
            commit: start.commit(),
            next_index: start
                .leads()
                .then(|| table.nodes().map(|peer| start.next_index(peer)).collect()),
            is_down: start.is_down(),
            members: start.members().map(<[NodeId]>::to_vec),
            configurations: start.configurations().to_vec(),
            snapshot: start.snapshot(),
            applied: Some(start.applied()).filter(|index| *index != start.commit()),
            match_index: table
                .nodes()
                .any(|peer| start.match_index(peer) > 0)
                .then(|| table.nodes().map(|peer| start.match_index(peer)).collect()),
            votes: start.is_candidate().then(Vec::new),
        });
        Ok(rows.collect())
    }

    /// What one of the node's entries holds.
    pub(crate) fn command(&self, index: u64, term: u64) -> Vec<u8> {
        match self.configurations.iter().find(|(at, _)| *at == index) {
            Some((_, configuration)) => encode(configuration),
            None => Proposal::made_up(index, term).encode(),
        }
    }

    /// The row as one word, such as `1,2,4/4/n1/1/4,4,3/up`, with the first six fields in their order. The others follow by name
    /// where they are needed, as in `/snapshot=2`, and a configuration by its index, as in `/3=n1,n2+n2,n3`.
    pub(crate) fn word(&self) -> String {
        let log = list(&self.log);
        let vote = list(self.vote.as_slice());
        let next_index = list(self.next_index.as_deref().unwrap_or_default());
        let state = if self.is_down { "down" } else { "up" };
        let Self { term, commit, .. } = self;
        let mut fields = vec![format!("{log}/{term}/{vote}/{commit}/{next_index}/{state}")];
        // A caller may have changed only the first six fields, so the later ones, such as matchIndex, are made consistent with them.
        let match_index: Option<Vec<u64>> =
            self.match_index.as_ref().zip(self.next_index.as_ref()).map(
                |(all_matched, all_next)| {
                    let pairs = all_matched.iter().zip(all_next);
                    pairs
                        .map(|(matched, next)| next.saturating_sub(1).min(*matched))
                        .collect()
                },
            );
        let stands = self.vote.is_some() && self.next_index.is_none();
        let named = [
            ("members", self.members.as_deref().map(list)),
            (
                "snapshot",
                (self.snapshot > 0).then(|| self.snapshot.to_string()),
            ),
            (
                "applied",
                (self.last_applied() < *commit).then(|| self.last_applied().to_string()),
            ),
            ("match", match_index.as_deref().map(list)),
            (
                "votes",
                if stands {
                    self.votes.as_deref().map(list)
                } else {
                    None
                },
            ),
        ];
        for (name, given) in named {
            fields.extend(given.map(|value| format!("{name}={value}")));
        }
        for (index, members) in &self.configurations {
            let old = list(&members.outgoing);
            let new = list(&members.voters);
            fields.push(format!("{index}={old}+{new}"));
        }
        fields.join("/")
    }

    pub(crate) fn read(word: &str) -> Option<Self> {
        let fields: Vec<&str> = word.split('/').collect();
        let [
            log,
            term,
            vote,
            commit,
            next,
            state @ ("up" | "down"),
            ref named @ ..,
        ] = fields[..]
        else {
            return None;
        };
        let mut row = Self {
            log: read_list(log, number)?,
            term: number(term)?,
            vote: read_optional(vote, NodeId::parse)?,
            commit: number(commit)?,
            next_index: read_optional(next, |all| read_list(all, number))?,
            is_down: state == "down",
            members: None,
            configurations: Vec::new(),
            snapshot: 0,
            applied: None,
            match_index: None,
            votes: None,
        };
        let nodes = |names| read_list(names, NodeId::parse);
        for field in named {
            match field.split_once('=')? {
                ("members", names) => row.members = Some(nodes(names)?),
                ("snapshot", index) => row.snapshot = number(index)?,
                ("applied", index) => row.applied = Some(number(index)?),
                ("match", indexes) => row.match_index = Some(read_list(indexes, number)?),
                ("votes", names) => row.votes = Some(nodes(names)?),
                (index, names) => {
                    let (old, new) = names.split_once('+')?;
                    let members = Configuration {
                        outgoing: nodes(old)?,
                        voters: nodes(new)?,
                        learners: Vec::new(),
                    };
                    row.configurations.push((number(index)?, members));
                }
            }
        }
        Some(row)
    }
}
