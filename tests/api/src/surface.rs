//! States everything that a program can rely on as facts.
//!
//! A fact is a path, a kind and details. Whatever breaks a program takes a fact away, except for a new [`Member`].
//!
//! | kind | meaning |
//! |---|---|
//! | `mod`, `struct`, `enum`, `trait`, `type`, `fn`, `const`, `static`, `macro`, `variant`, `field` | The item exists, with this signature. |
//! | `is` | The path is another name of a type, trait or variant. |
//! | `impl` | The type has this implementation of a trait. Auto traits such as `Send` count, too. |
//! | `exhaustive` | A `match` can name all variants of the enum. |
//! | `literal` | A literal can build the struct or variant. |
//! | `discriminant` | A cast of the variant gives this number. |
//! | `const-callable` | The function is a `const fn`. |
//! | `provided` | An implementation of the trait may leave this item out. |
//! | `dyn-compatible` | The trait can be used as `dyn Trait`. |
//!
//! A name that begins with `~` belongs to a type that programs get from other items, but cannot import.

use crate::crates::{Crates, Key, is_hidden, is_non_exhaustive, is_public, name};
use crate::exports::Exports;
use crate::list::{Fact, Released};
use crate::signature::{Declared, Scope, enclose, foreign_name};
use anyhow::{Result, bail, ensure};
use rustdoc_types::{
    Enum, Id, Impl, Item, ItemEnum, Struct, StructKind, Trait, VariantKind, Visibility,
};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// Traits that the compiler implements, but that no program on a stable toolchain can name.
const UNSTABLE_TRAITS: [&str; 4] = [
    "Freeze",
    "StructuralPartialEq",
    "TrivialClone",
    "UnsafeUnpin",
];

/// The API of the facade.
#[derive(Default)]
pub(crate) struct Surface {
    pub(crate) facts: BTreeSet<Fact>,
    pub(crate) members: Vec<Member>,
}

/// A part of an item that a program may have to name, so that its addition can break the program.
pub(crate) struct Member {
    pub(crate) kind: MemberKind,
    pub(crate) path: String,
    /// The path of the enum, struct, variant or trait.
    pub(crate) owner: String,
}

#[derive(Clone, Copy)]
pub(crate) enum MemberKind {
    Variant,
    Field,
    RequiredItem,
}

/// Describes the exported items, and all types and implementations that a program can reach through them.
pub(crate) fn describe(crates: &Crates, released: &Released) -> Result<Surface> {
    let exports = Exports::find(crates, released);
    let reached = RefCell::default();
    let mut describer = Describer {
        crates,
        exports: &exports,
        released,
        reached: &reached,
        surface: Surface::default(),
    };
    for (&item, paths) in &exports.paths {
        for path in paths {
            describer.export(item, path)?;
        }
    }
    for (path, reference) in &exports.foreign {
        let target = foreign_name(crates, *reference).unwrap_or_default();
        describer.state(path, "is", &target);
    }
    // A type makes its implementations reachable, and their signatures reach further types.
    let mut types = BTreeMap::new();
    let mut impls = crates.impls();
    while types.len() < reached.borrow().len() {
        for item in reached.clone().into_inner() {
            let path = exports.name(item);
            match types.insert(path.clone(), item) {
                None => describer.type_or_trait(item, &path)?,
                Some(other) => ensure!(
                    other == item,
                    "two types are called {path}; export or rename the new one"
                ),
            }
        }
        let known = types.values().copied().collect();
        impls.retain(|block| !describer.implementation(*block, &known));
    }
    Ok(describer.surface)
}

struct Describer<'a> {
    crates: &'a Crates,
    exports: &'a Exports<'a>,
    released: &'a Released,
    /// The types and traits that are exported, or that a fact mentions.
    reached: &'a RefCell<BTreeSet<Key>>,
    surface: Surface,
}

impl<'a> Describer<'a> {
    fn state(&mut self, path: &str, kind: &str, details: &str) {
        self.surface.facts.insert(Fact::new(path, kind, details));
    }

    fn scope(&self, item: Key) -> Scope<'a> {
        Scope::new(self.crates, self.exports, self.reached, item)
    }

    fn export(&mut self, item: Key, path: &str) -> Result<()> {
        let mut scope = self.scope(item);
        let crates = self.crates;
        match &crates[item].inner {
            ItemEnum::Module(_) => self.state(path, "mod", ""),
            ItemEnum::Struct(_) | ItemEnum::Enum(_) | ItemEnum::Trait(_) => {
                self.reached.borrow_mut().insert(item);
                let chosen = self.exports.name(item);
                if chosen != path {
                    self.state(path, "is", &chosen);
                }
            }
            ItemEnum::Variant(_) => self.state(path, "is", name(&crates[item])),
            ItemEnum::TypeAlias(alias) => {
                let Declared { parameters, .. } = scope.declare(&alias.generics);
                let target = scope.ty(&alias.type_);
                self.state(path, "type", &format!("{parameters} = {target}"));
            }
            ItemEnum::Function(_) => self.function_or_associated(&crates[item], path, &scope, ""),
            ItemEnum::Constant { type_, .. } => self.state(path, "const", &scope.ty(type_)),
            ItemEnum::Static(global) => self.state(path, "static", &scope.ty(&global.type_)),
            ItemEnum::Macro(text) => {
                for pattern in macro_patterns(text) {
                    self.state(path, "macro", &pattern);
                }
            }
            _ => bail!("{path} is a kind of item that the API check cannot describe"),
        }
        Ok(())
    }

    fn type_or_trait(&mut self, item: Key, path: &str) -> Result<()> {
        let crates = self.crates;
        match &crates[item].inner {
            ItemEnum::Struct(described) => self.structure(item, described, path),
            ItemEnum::Enum(described) => self.enumeration(item, described, path),
            ItemEnum::Trait(described) => self.trait_definition(item, described, path),
            _ => bail!("{path} is a kind of type that the API check cannot describe"),
        }
        Ok(())
    }

    fn structure(&mut self, item: Key, described: &Struct, path: &str) {
        let mut scope = self.scope(item);
        let Declared { parameters, bounds } = scope.declare(&described.generics);
        scope.bind_self(&format!("{path}{parameters}"));
        self.state(path, "struct", &format!("{parameters}{bounds}"));
        let (shape, fields) = match &described.kind {
            StructKind::Unit => ("", Vec::new()),
            StructKind::Tuple(fields) => ("(..)", fields.iter().flatten().copied().collect()),
            StructKind::Plain { fields, .. } => ("{..}", fields.clone()),
        };
        self.fields(item, path, shape, &fields, &scope);
    }

    fn enumeration(&mut self, item: Key, described: &Enum, path: &str) {
        let crates = self.crates;
        let mut scope = self.scope(item);
        let Declared { parameters, bounds } = scope.declare(&described.generics);
        scope.bind_self(&format!("{path}{parameters}"));
        self.state(path, "enum", &format!("{parameters}{bounds}"));
        if !is_non_exhaustive(&crates[item]) {
            self.state(path, "exhaustive", "");
        }
        let mut discriminants = Vec::new();
        let mut can_be_cast = true;
        let mut number = -1_i128;
        for key in described.variants.iter().map(|id| item.with(*id)) {
            let ItemEnum::Variant(variant) = &crates[key].inner else {
                continue;
            };
            let own_path = format!("{path}::{}", name(&crates[key]));
            let (shape, fields) = match &variant.kind {
                VariantKind::Plain => ("", Vec::new()),
                VariantKind::Tuple(fields) => ("(..)", fields.iter().flatten().copied().collect()),
                VariantKind::Struct { fields, .. } => ("{..}", fields.clone()),
            };
            self.state(&own_path, "variant", shape);
            if !shape.is_empty() {
                self.fields(key, &own_path, shape, &fields, &scope);
            } else if !is_non_exhaustive(&crates[key]) {
                self.state(&own_path, "literal", "");
            }
            let explicit = variant.discriminant.as_ref();
            number = explicit
                .and_then(|given| given.value.parse().ok())
                .unwrap_or(number + 1);
            can_be_cast &= fields.is_empty();
            discriminants.push((own_path.clone(), number));
            self.surface.members.push(Member {
                kind: MemberKind::Variant,
                path: own_path,
                owner: path.to_owned(),
            });
        }
        for (variant, value) in discriminants {
            // The first variant with a field ends all casts. It is judged as growth, and not once for each number.
            if can_be_cast || self.released.has(&variant, "discriminant") {
                self.state(&variant, "discriminant", &value.to_string());
            }
        }
    }

    /// Describes the fields of a struct or variant.
    fn fields(&mut self, owner: Key, path: &str, shape: &str, fields: &[Id], scope: &Scope<'_>) {
        let crates = self.crates;
        let mut are_all_public = true;
        for key in fields.iter().map(|id| owner.with(*id)) {
            let field = &crates[key];
            let own_path = format!("{path}::{}", name(field));
            let is_of_variant = field.visibility == Visibility::Default;
            let is_public = is_public(field) || is_of_variant && !is_hidden(field);
            if is_public && let ItemEnum::StructField(ty) = &field.inner {
                self.state(&own_path, "field", &scope.ty(ty));
            }
            are_all_public &= is_public;
            self.surface.members.push(Member {
                kind: MemberKind::Field,
                path: own_path,
                owner: path.to_owned(),
            });
        }
        // The first private field ends all literals. It is judged as growth, like a public one.
        let is_literal = are_all_public || self.released.has(path, "literal");
        if is_literal && !is_non_exhaustive(&crates[owner]) {
            self.state(path, "literal", shape);
        }
    }

    fn trait_definition(&mut self, item: Key, described: &Trait, path: &str) {
        let crates = self.crates;
        let mut scope = self.scope(item);
        let Declared { parameters, bounds } = scope.declare(&described.generics);
        let supertraits = scope.bounds(&described.bounds);
        let colon = if supertraits.is_empty() { "" } else { ": " };
        let details = format!("{parameters}{colon}{supertraits}{bounds}");
        self.state(path, "trait", &details);
        if described.is_dyn_compatible {
            self.state(path, "dyn-compatible", "");
        }
        for member in described.items.iter().map(|id| &crates[item.with(*id)]) {
            let own_path = format!("{path}::{}", name(member));
            let is_provided = match &member.inner {
                ItemEnum::Function(function) => function.has_body,
                ItemEnum::AssocConst { value, .. } => value.is_some(),
                _ => false,
            };
            let is_public = !is_hidden(member);
            if is_public {
                self.function_or_associated(member, &own_path, &scope, "");
            }
            if !is_provided {
                self.surface.members.push(Member {
                    kind: MemberKind::RequiredItem,
                    path: own_path,
                    owner: path.to_owned(),
                });
            } else if is_public {
                self.state(&own_path, "provided", "");
            }
        }
    }

    /// Describes a function, or an item of a trait or an `impl` block. `context` is appended to its signature.
    fn function_or_associated(
        &mut self,
        item: &Item,
        path: &str,
        scope: &Scope<'_>,
        context: &str,
    ) {
        let (kind, details) = match &item.inner {
            ItemEnum::Function(function) => {
                if function.header.is_const {
                    self.state(path, "const-callable", "");
                }
                ("fn", scope.function(function))
            }
            ItemEnum::AssocConst { type_, .. } => ("const", scope.ty(type_)),
            ItemEnum::AssocType {
                generics, bounds, ..
            } => {
                let mut inner = scope.clone();
                let declared = inner.declare(generics);
                let parts = [declared.parameters, inner.bounds(bounds), declared.bounds];
                ("type", parts.concat())
            }
            _ => return,
        };
        self.state(path, kind, &format!("{details}{context}"));
    }

    /// Describes an `impl` block if its first line mentions only `known` types and traits, and says whether it did.
    fn implementation(&mut self, item: Key, known: &BTreeSet<Key>) -> bool {
        let crates = self.crates;
        let ItemEnum::Impl(block) = &crates[item].inner else {
            return false;
        };
        let Some(owner) = self.owner(item, block, known) else {
            return false;
        };
        let mut scope = self.scope(item);
        let Declared { parameters, bounds } = scope.declare(&block.generics);
        let target = scope.ty(&block.for_);
        scope.bind_self(&target);
        let members = block.items.iter().map(|id| &crates[item.with(*id)]);
        let Some(implemented) = &block.trait_ else {
            let context = if target == owner {
                String::new()
            } else {
                format!(" in impl{parameters} {target}{bounds}")
            };
            for member in members.filter(|member| is_public(member)) {
                let path = format!("{owner}::{}", name(member));
                self.function_or_associated(member, &path, &scope, &context);
            }
            return true;
        };
        let written = scope.path(implemented);
        if !block.is_negative && !UNSTABLE_TRAITS.contains(&written.as_str()) {
            let types = members.filter_map(|member| match &member.inner {
                ItemEnum::AssocType {
                    type_: Some(ty), ..
                } => Some(format!("{} = {}", name(member), scope.ty(ty))),
                _ => None,
            });
            let body = enclose(" { ", types.collect::<BTreeSet<_>>(), " }");
            let for_target = enclose(" for ", (target != owner).then_some(target), "");
            let details = format!("{parameters} {written}{for_target}{bounds}{body}");
            self.state(&owner, "impl", &details);
        }
        true
    }

    /// The type or trait under which an `impl` block is listed, if programs can use the block.
    fn owner(&self, item: Key, block: &Impl, known: &BTreeSet<Key>) -> Option<String> {
        let mentioned = RefCell::default();
        let scope = Scope::new(self.crates, self.exports, &mentioned, item);
        let first_name = || {
            let names: Vec<_> = mentioned
                .borrow()
                .iter()
                .map(|key| self.exports.name(*key))
                .collect();
            names.into_iter().min()
        };
        scope.ty(&block.for_);
        let of_target = first_name();
        if let Some(implemented) = &block.trait_ {
            scope.path(implemented);
        }
        let is_usable = mentioned.borrow().is_subset(known) && !is_hidden(&self.crates[item]);
        if !is_usable {
            return None;
        }
        of_target.or_else(first_name)
    }
}

/// The patterns of a macro's rules. Rustdoc writes the macro with the same placeholder for each body.
fn macro_patterns(text: &str) -> Vec<String> {
    let rules = text.split_once('{').map_or(text, |(_, rules)| rules);
    let mut patterns: Vec<_> = rules.split("=> { ... };").collect();
    patterns.pop();
    let on_one_line = |pattern: &str| pattern.split_whitespace().collect::<Vec<_>>().join(" ");
    patterns.into_iter().map(on_one_line).collect()
}
