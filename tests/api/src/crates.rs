//! The descriptions of several crates, joined so that a reference can lead from one into another.

use rustdoc_types::{Attribute, Crate, Id, Item, ItemEnum, ItemKind, Type, Visibility};
use std::collections::HashMap;
use std::ops::Index;

/// An item as one crate refers to it. Each crate has its own numbers, also for the items of other crates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Key {
    krate: usize,
    id: Id,
}

impl Key {
    /// Another item that the same crate refers to.
    pub(crate) fn with(self, id: Id) -> Self {
        Self { id, ..self }
    }
}

/// The facade and the crates behind it.
pub(crate) struct Crates {
    crates: Vec<Crate>,
    /// Their items, by the paths at which they are defined. All crates agree on these paths.
    definitions: HashMap<(Vec<String>, ItemKind), Key>,
}

impl Crates {
    /// Joins crates, of which the facade is the first.
    pub(crate) fn new(crates: Vec<Crate>) -> Self {
        let mut definitions = HashMap::new();
        for (krate, described) in crates.iter().enumerate() {
            for (&id, summary) in &described.paths {
                if summary.crate_id == 0 && described.index.contains_key(&id) {
                    definitions.insert((summary.path.clone(), summary.kind), Key { krate, id });
                }
            }
        }
        Self {
            crates,
            definitions,
        }
    }

    /// The root module of the facade.
    pub(crate) fn root(&self) -> Key {
        let id = self.crates[0].root;
        Key { krate: 0, id }
    }

    /// The definition of an item, unless it belongs to a dependency or to the standard library.
    pub(crate) fn definition(&self, reference: Key) -> Option<Key> {
        let described = &self.crates[reference.krate];
        let item = described.index.get(&reference.id);
        if item.is_some_and(|local| local.crate_id == 0) {
            return Some(reference);
        }
        let summary = described.paths.get(&reference.id)?;
        let place = (summary.path.clone(), summary.kind);
        self.definitions.get(&place).copied()
    }

    /// The path at which an item is defined, beginning with its crate.
    pub(crate) fn path(&self, reference: Key) -> Option<&[String]> {
        let summary = self.crates[reference.krate].paths.get(&reference.id)?;
        Some(&summary.path)
    }

    /// The type that an alias merely gives another name, or else the item itself.
    pub(crate) fn behind_alias(&self, item: Key) -> Key {
        if let ItemEnum::TypeAlias(alias) = &self[item].inner
            && let Type::ResolvedPath(path) = &alias.type_
            && path.args.is_none()
            && let Some(target) = self.definition(item.with(path.id))
        {
            return self.behind_alias(target);
        }
        item
    }

    /// The `impl` blocks of all crates, including those that the compiler derives for auto traits.
    pub(crate) fn impls(&self) -> Vec<Key> {
        let mut impls = Vec::new();
        for (krate, described) in self.crates.iter().enumerate() {
            for (&id, item) in &described.index {
                // What a blanket implementation gives a type follows from the other implementations.
                if matches!(&item.inner, ItemEnum::Impl(block) if block.blanket_impl.is_none()) {
                    impls.push(Key { krate, id });
                }
            }
        }
        impls.sort_unstable();
        impls
    }
}

impl Index<Key> for Crates {
    type Output = Item;

    fn index(&self, definition: Key) -> &Item {
        &self.crates[definition.krate].index[&definition.id]
    }
}

/// The name of an item, or nothing if it has none.
pub(crate) fn name(item: &Item) -> &str {
    item.name.as_deref().unwrap_or_default()
}

/// Whether an item is `#[doc(hidden)]`, which means that only the other crates of the project may use it.
pub(crate) fn is_hidden(item: &Item) -> bool {
    let mut attributes = item.attrs.iter();
    attributes
        .any(|attribute| matches!(attribute, Attribute::Other(text) if text == "#[doc(hidden)]"))
}

/// Whether an item is `pub` and not hidden.
pub(crate) fn is_public(item: &Item) -> bool {
    item.visibility == Visibility::Public && !is_hidden(item)
}

/// Whether an item is `#[non_exhaustive]`.
pub(crate) fn is_non_exhaustive(item: &Item) -> bool {
    item.attrs.contains(&Attribute::NonExhaustive)
}
