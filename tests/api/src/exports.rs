//! The paths that a program can write, and the one name by which the facts refer to each type.

use crate::crates::{Crates, Key, is_hidden, is_public, name};
use crate::list::Released;
use rustdoc_types::{ItemEnum, Use};
use std::collections::BTreeMap;

/// The mark before the name of a type that occurs in signatures, but has no path that a program can write.
pub(crate) const UNNAMEABLE: char = '~';

/// Everything that the facade exports. Paths leave out the facade's own name.
pub(crate) struct Exports<'a> {
    crates: &'a Crates,
    released: &'a Released,
    /// The paths of each item of the project. An alias that only renames a type counts as a path of that type.
    pub(crate) paths: BTreeMap<Key, Vec<String>>,
    /// The re-exports of other projects' items, with their paths.
    pub(crate) foreign: Vec<(String, Key)>,
}

impl<'a> Exports<'a> {
    /// Walks through the public modules of the facade.
    pub(crate) fn find(crates: &'a Crates, released: &'a Released) -> Self {
        let mut exports = Self {
            crates,
            released,
            paths: BTreeMap::new(),
            foreign: Vec::new(),
        };
        exports.add_children(crates.root(), "", &[]);
        exports
    }

    /// The name of a type or trait.
    ///
    /// A type keeps the name under which it was released for as long as that name leads to it, so neither a new
    /// re-export nor a renaming behind an alias changes any fact.
    pub(crate) fn name(&self, item: Key) -> String {
        let own_name = name(&self.crates[item]);
        let unnameable = format!("{UNNAMEABLE}{own_name}");
        let paths = self.paths.get(&item).map_or(&[][..], Vec::as_slice);
        let mut candidates = paths.iter().chain([&unnameable]);
        let released = candidates.find(|path| self.released.defines_type(path));
        let best = paths.iter().min_by_key(|path| {
            let is_renamed = path.rsplit("::").next() != Some(own_name);
            (is_renamed, path.starts_with("prelude::"), *path)
        });
        released.or(best).unwrap_or(&unnameable).clone()
    }

    /// `around` has the modules that are being visited, because modules can re-export each other in a circle.
    fn add_children(&mut self, parent: Key, prefix: &str, around: &[Key]) {
        if around.contains(&parent) {
            return;
        }
        let inside = [around, &[parent]].concat();
        let crates = self.crates;
        match &crates[parent].inner {
            ItemEnum::Module(module) => {
                let children = module.items.iter().map(|id| parent.with(*id));
                for child in children.filter(|child| is_public(&crates[*child])) {
                    if let ItemEnum::Use(import) = &crates[child].inner {
                        self.add_import(child, import, prefix, &inside);
                    } else {
                        self.add(child, &format!("{prefix}{}", name(&crates[child])), &inside);
                    }
                }
            }
            ItemEnum::Enum(described) => {
                for variant in described.variants.iter().map(|id| parent.with(*id)) {
                    let path = format!("{prefix}{}", name(&crates[variant]));
                    self.add(variant, &path, &inside);
                }
            }
            _ => {}
        }
    }

    fn add_import(&mut self, item: Key, import: &Use, prefix: &str, around: &[Key]) {
        let reference = import.id.map_or(item, |id| item.with(id));
        let path = format!("{prefix}{}", import.name);
        match import.id.and_then(|_| self.crates.definition(reference)) {
            Some(target) if import.is_glob => self.add_children(target, prefix, around),
            Some(target) => self.add(target, &path, around),
            None => self.foreign.push((path, reference)),
        }
    }

    fn add(&mut self, item: Key, path: &str, around: &[Key]) {
        if is_hidden(&self.crates[item]) {
            return;
        }
        let paths = self.paths.entry(self.crates.behind_alias(item));
        paths.or_default().push(path.to_owned());
        if matches!(self.crates[item].inner, ItemEnum::Module(_)) {
            self.add_children(item, &format!("{path}::"), around);
        }
    }
}
