//! The states that a search has reached, in the order in which it reached them.
//!
//! Whole states are kept, and not only their hashes, so that a collision cannot hide one. The memory comes in small
//! parts, because growing a single table would block the app and double the table's size for a moment.

use std::ops::{Index, IndexMut};

use hashbrown::HashTable;

use crate::state::{Cluster, Delayed, State, agree, cluster_of, hash};
use crate::symmetry::{Id, NONE, id};

/// The number of tables, and of rows in a block.
const TABLES: usize = 256;
const BLOCK: usize = 4_096;

/// The table for a hash, by bits that the table itself does not use.
fn table_of(hash: u64) -> usize {
    (hash >> 40) as usize % TABLES
}

/// A list of rows of equal width that grows without moving them.
pub(crate) struct Rows<T> {
    blocks: Vec<Vec<T>>,
    width: usize,
    pub(crate) count: usize,
}

impl<T> Rows<T> {
    fn new(width: usize) -> Self {
        Self {
            blocks: Vec::new(),
            width,
            count: 0,
        }
    }

    #[inline]
    fn row(&self, row: Id) -> &[T] {
        &self.blocks[row as usize / BLOCK][row as usize % BLOCK * self.width..][..self.width]
    }

    fn push(&mut self, row: impl IntoIterator<Item = T>) -> Id {
        if self.count.is_multiple_of(BLOCK) {
            self.blocks.push(Vec::with_capacity(BLOCK * self.width));
        }
        self.blocks[self.count / BLOCK].extend(row);
        self.count += 1;
        id(self.count - 1)
    }

    fn bytes(&self) -> u64 {
        self.blocks.len() as u64 * (BLOCK * self.width * size_of::<T>()) as u64
    }
}

/// The first item of a row.
impl<T> Index<Id> for Rows<T> {
    type Output = T;

    #[inline]
    fn index(&self, row: Id) -> &T {
        &self.row(row)[0]
    }
}

impl<T> IndexMut<Id> for Rows<T> {
    fn index_mut(&mut self, row: Id) -> &mut T {
        &mut self.blocks[row as usize / BLOCK][row as usize % BLOCK * self.width]
    }
}

/// The sets of delayed messages with which a cluster has been reached.
pub(crate) struct Variants {
    /// The sets other than the empty one, in ascending order.
    sets: Vec<Delayed>,
    has_empty: bool,
    newest_group: Id,
}

impl Variants {
    #[inline]
    pub(crate) fn contains(&self, delayed: Delayed) -> bool {
        if delayed == Delayed::EMPTY {
            self.has_empty
        } else {
            self.sets.binary_search(&delayed).is_ok()
        }
    }
}

/// The states of one depth that differ only in their delayed messages, and so share most of their steps.
#[derive(Clone, Copy)]
pub(crate) struct Group {
    pub(crate) cluster: Id,
    pub(crate) size: u32,
    newest: Id,
    /// The first of the group's states. Those of later groups have higher numbers.
    oldest: Id,
}

/// A state, as a member of its group.
pub(crate) struct Member {
    delayed: Delayed,
    /// The state from which this one was reached.
    pub(crate) parent: Id,
    /// The member that joined the group before this one.
    previous: Id,
}

pub(crate) struct Seen {
    tables: Vec<HashTable<Id>>,
    clusters: Rows<Id>,
    /// The variants of each cluster.
    pub(crate) variants: Rows<Variants>,
    pub(crate) groups: Rows<Group>,
    pub(crate) states: Rows<Member>,
    /// The number of groups that no state can join any more, because the search has reached their depth.
    pub(crate) closed: usize,
    /// The memory of the tables and of the sets in `variants`.
    scattered_bytes: u64,
}

impl Seen {
    pub(crate) fn new(nodes: usize) -> Self {
        Self {
            tables: vec![HashTable::new(); TABLES],
            clusters: Rows::new(nodes + 1),
            variants: Rows::new(1),
            groups: Rows::new(1),
            states: Rows::new(1),
            closed: 0,
            scattered_bytes: 0,
        }
    }

    pub(crate) fn cluster(&self, cluster: Id) -> Cluster {
        cluster_of(self.clusters.row(cluster))
    }

    #[inline]
    pub(crate) fn find(&self, cluster: &Cluster) -> Option<Id> {
        let sum = hash(&cluster[..self.clusters.width]);
        let is_same = |known: &Id| agree(self.clusters.row(*known), cluster);
        self.tables[table_of(sum)].find(sum, is_same).copied()
    }

    /// Adds a cluster that [`Self::find`] does not find.
    pub(crate) fn add_cluster(&mut self, cluster: &Cluster) -> Id {
        let words = &cluster[..self.clusters.width];
        let sum = hash(words);
        let added = self.clusters.push(words.iter().copied());
        let table = &mut self.tables[table_of(sum)];
        let before = table.allocation_size();
        table.insert_unique(sum, added, |known| hash(self.clusters.row(*known)));
        self.scattered_bytes += (table.allocation_size() - before) as u64;
        self.variants.push([Variants {
            sets: Vec::new(),
            has_empty: false,
            newest_group: NONE,
        }])
    }

    /// Adds a state that the variants of its cluster lack.
    pub(crate) fn add_state(&mut self, cluster: Id, delayed: Delayed, parent: Id) {
        let Variants {
            sets,
            has_empty,
            newest_group,
        } = &mut self.variants[cluster];
        if delayed == Delayed::EMPTY {
            *has_empty = true;
        } else {
            let before = sets.capacity();
            sets.insert(sets.partition_point(|known| *known < delayed), delayed);
            // The allocator needs some room, too.
            self.scattered_bytes +=
                ((sets.capacity() - before) * size_of::<Delayed>() * 5 / 4) as u64;
        }
        if *newest_group == NONE || (*newest_group as usize) < self.closed {
            *newest_group = self.groups.push([Group {
                cluster,
                size: 0,
                newest: NONE,
                oldest: id(self.states.count),
            }]);
        }
        let group = &mut self.groups[*newest_group];
        group.size += 1;
        group.newest = self.states.push([Member {
            delayed,
            parent,
            previous: group.newest,
        }]);
    }

    /// A state, and those that joined its group before it.
    fn chain(&self, state: Id) -> impl Iterator<Item = Id> {
        std::iter::successors(Some(state), |later| {
            Some(self.states[*later].previous).filter(|earlier| *earlier != NONE)
        })
    }

    /// The delayed messages and the number of each state in a group.
    pub(crate) fn members(&self, group: Group) -> impl Iterator<Item = (Delayed, Id)> {
        self.chain(group.newest)
            .map(|state| (self.states[state].delayed, state))
    }

    /// The states that led to the newest one, from that one back to the first after the start.
    pub(crate) fn ancestors(&self) -> impl Iterator<Item = Id> {
        let parent = |state: &Id| (*state > 0).then(|| self.states[*state].parent);
        std::iter::successors(Some(id(self.states.count - 1)), parent).filter(|state| *state > 0)
    }

    /// The state with a number. This has to search for its group, which saves a third of the memory for members.
    pub(crate) fn state(&self, state: Id) -> State {
        let oldest = self.chain(state).last().unwrap_or(state);
        let blocks = &self.groups.blocks;
        let block = &blocks[blocks.partition_point(|groups| groups[0].oldest <= oldest) - 1];
        let group = block[block.partition_point(|group| group.oldest < oldest)];
        State {
            cluster: self.cluster(group.cluster),
            delayed: self.states[state].delayed,
        }
    }

    pub(crate) fn bytes(&self) -> u64 {
        self.scattered_bytes
            + self.clusters.bytes()
            + self.variants.bytes()
            + self.groups.bytes()
            + self.states.bytes()
    }
}
