//! Renamings of the nodes, and numbered values that can be renamed by looking them up.

use std::collections::BTreeMap;
use std::ops::Index;

use glassraft_base::NodeId;

/// The most nodes whose names are exchanged. Five have 120 renamings, each of which is tried on every state.
const MAX_RENAMED: usize = 5;

/// The number of a value in a [`Pool`], or of a state.
pub(crate) type Id = u32;

/// Stands for no value, and sorts after all others.
pub(crate) const NONE: Id = Id::MAX;

pub(crate) fn id(position: usize) -> Id {
    Id::try_from(position).expect("a search stops before it runs out of numbers")
}

/// The renamings that change neither the start nor the goal.
pub(crate) struct Symmetry {
    /// The new name of each node, in ascending order, so that the first renaming changes nothing.
    pub(crate) renamings: Vec<Vec<NodeId>>,
    /// For each renaming, the index of the node that gets each name.
    pub(crate) sources: Vec<Vec<usize>>,
    /// For two renamings, the one that has the effect of both in turn.
    products: Vec<Vec<usize>>,
}

impl Symmetry {
    /// The renamings that leave the `fixed` nodes alone, and under which the start is the same.
    pub(crate) fn new(
        nodes: u8,
        fixed: &[NodeId],
        keeps_start: impl Fn(&[NodeId]) -> bool,
    ) -> Self {
        let unnamed = NodeId::first(nodes).filter(|node| !fixed.contains(node));
        let free: Vec<usize> = unnamed.map(NodeId::index).take(MAX_RENAMED).collect();
        let mut renamings: Vec<Vec<NodeId>> = vec![NodeId::first(nodes).collect()];
        for (count, &last) in free.iter().enumerate() {
            for known in renamings.clone() {
                for &earlier in &free[..count] {
                    let mut names = known.clone();
                    names.swap(earlier, last);
                    renamings.push(names);
                }
            }
        }
        renamings.retain(|names| keeps_start(names));
        renamings.sort_unstable();
        let inverse = |names: &Vec<NodeId>| {
            let mut sources: Vec<usize> = (0..names.len()).collect();
            sources.sort_unstable_by_key(|&source| names[source]);
            sources
        };
        let product = |first: &[NodeId], second: &[NodeId]| {
            let both = first.iter().map(|name| &second[name.index()]);
            renamings.partition_point(|names| names.iter().lt(both.clone()))
        };
        Self {
            sources: renamings.iter().map(inverse).collect(),
            products: (renamings.iter())
                .map(|first| {
                    renamings
                        .iter()
                        .map(|second| product(first, second))
                        .collect()
                })
                .collect(),
            renamings,
        }
    }
}

/// A set of numbered values, which also holds every renamed form of each value.
pub(crate) struct Pool<T> {
    pub(crate) values: Vec<T>,
    ids: BTreeMap<T, Id>,
    /// For each value, its number under each renaming.
    images: Vec<Id>,
    renamings: usize,
    rename: fn(&T, &[NodeId]) -> T,
}

impl<T: Clone + Ord> Pool<T> {
    pub(crate) fn new(symmetry: &Symmetry, rename: fn(&T, &[NodeId]) -> T) -> Self {
        Self {
            values: Vec::new(),
            ids: BTreeMap::new(),
            images: Vec::new(),
            renamings: symmetry.renamings.len(),
            rename,
        }
    }

    /// The number of a value, which is added if it is new.
    pub(crate) fn add(&mut self, value: &T, symmetry: &Symmetry) -> Id {
        if let Some(known) = self.ids.get(value) {
            return *known;
        }
        let mut forms = Vec::new();
        let mut added = Vec::new();
        for (names, products) in symmetry.renamings.iter().zip(&symmetry.products) {
            let entry = self.ids.entry((self.rename)(value, names));
            forms.push(*entry.or_insert_with_key(|form| {
                added.push(products);
                self.values.push(form.clone());
                id(self.values.len() - 1)
            }));
        }
        self.images
            .extend(added.into_iter().flatten().map(|&renaming| forms[renaming]));
        forms[0]
    }

    /// The number of a value under a renaming. [`NONE`] stays as it is.
    #[inline]
    pub(crate) fn image(&self, value: Id, renaming: usize) -> Id {
        if value == NONE {
            return NONE;
        }
        self.images[value as usize * self.renamings + renaming]
    }

    /// An estimate of the pool's memory, without long lists in the values.
    pub(crate) fn bytes(&self) -> u64 {
        (6 * size_of::<T>() + 4 * self.renamings) as u64 * self.values.len() as u64
    }
}

impl<T> Index<Id> for Pool<T> {
    type Output = T;

    fn index(&self, value: Id) -> &T {
        &self.values[value as usize]
    }
}
