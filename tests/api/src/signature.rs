//! Writes types, bounds and signatures, in a form that only changes when their meaning does.
//!
//! The project's type aliases and `Self` are expanded, generic parameters are numbered, all bounds move into a sorted
//! `where` clause, and the names of a function's parameters are left out.

use crate::crates::{Crates, Key};
use crate::exports::Exports;
use rustdoc_types::{
    AssocItemConstraint, AssocItemConstraintKind, Function, FunctionHeader, FunctionSignature,
    GenericArg, GenericArgs, GenericBound, GenericParamDef, GenericParamDefKind, Generics,
    ItemEnum, Path, PreciseCapturingArg, Term, TraitBoundModifier, Type, TypeAlias, WherePredicate,
};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// The modules of the standard library whose items are clear without their paths.
const FAMILIAR_MODULES: [&str; 10] = [
    "boxed", "clone", "cmp", "convert", "default", "marker", "option", "result", "string", "vec",
];

/// The place in a crate at which types are written.
#[derive(Clone)]
pub(crate) struct Scope<'a> {
    crates: &'a Crates,
    exports: &'a Exports<'a>,
    /// Collects the types and traits of the project that are written.
    mentioned: &'a RefCell<BTreeSet<Key>>,
    /// The item whose types are written.
    item: Key,
    /// What to write for `Self` and for each generic parameter.
    bindings: BTreeMap<String, String>,
    /// The number of generic parameters so far.
    parameters: usize,
}

/// The generic parameters of an item as `<T1, T2>`, and their bounds as ` where …`. Either can be empty.
pub(crate) struct Declared {
    pub(crate) parameters: String,
    pub(crate) bounds: String,
}

impl<'a> Scope<'a> {
    pub(crate) fn new(
        crates: &'a Crates,
        exports: &'a Exports<'a>,
        mentioned: &'a RefCell<BTreeSet<Key>>,
        item: Key,
    ) -> Self {
        Self {
            crates,
            exports,
            mentioned,
            item,
            bindings: BTreeMap::new(),
            parameters: 0,
        }
    }

    /// Says what `Self` stands for.
    pub(crate) fn bind_self(&mut self, written: &str) {
        self.bindings.insert("Self".to_owned(), written.to_owned());
    }

    /// Brings generic parameters into scope.
    pub(crate) fn declare(&mut self, generics: &Generics) -> Declared {
        let named = || generics.params.iter().filter(|it| !is_impl_trait(it));
        for parameter in named() {
            self.parameters += 1;
            let letter = match parameter.kind {
                GenericParamDefKind::Lifetime { .. } => "'a",
                GenericParamDefKind::Type { .. } => "T",
                GenericParamDefKind::Const { .. } => "N",
            };
            let written = format!("{letter}{}", self.parameters);
            self.bindings.insert(parameter.name.clone(), written);
        }
        let mut bounds = BTreeSet::new();
        let parameters: Vec<_> = named().map(|it| self.parameter(it, &mut bounds)).collect();
        for predicate in &generics.where_predicates {
            bounds.extend(self.predicate(predicate));
        }
        Declared {
            parameters: enclose("<", parameters, ">"),
            bounds: enclose(" where ", bounds, ""),
        }
    }

    /// Writes the signature of a function.
    pub(crate) fn function(&self, function: &Function) -> String {
        let mut inner = self.clone();
        let Declared { parameters, bounds } = inner.declare(&function.generics);
        let signature = inner.signature(&function.sig, &function.header);
        format!("{parameters}{signature}{bounds}")
    }

    /// Writes a type.
    pub(crate) fn ty(&self, ty: &Type) -> String {
        match ty {
            Type::ResolvedPath(path) => self.path(path),
            Type::Generic(name) => self.bound_name(name),
            Type::Primitive(name) => name.clone(),
            Type::Infer => "_".to_owned(),
            Type::Tuple(parts) if parts.len() == 1 => format!("({},)", self.ty(&parts[0])),
            Type::Tuple(parts) => format!("({})", self.types(parts)),
            Type::Slice(element) => format!("[{}]", self.ty(element)),
            Type::Array { type_, len } => format!("[{}; {}]", self.ty(type_), self.bound_name(len)),
            Type::Pat { type_, .. } => self.ty(type_),
            Type::ImplTrait(bounds) => format!("(impl {})", self.bounds(bounds)),
            Type::DynTrait(object) => {
                let traits = object.traits.iter().map(|it| self.path(&it.trait_));
                let lifetime = object.lifetime.iter().map(|it| self.bound_name(it));
                format!("(dyn {})", sum(traits.chain(lifetime)))
            }
            Type::FunctionPointer(pointer) => {
                format!("fn{}", self.signature(&pointer.sig, &pointer.header))
            }
            Type::RawPointer { is_mutable, type_ } => {
                let access = if *is_mutable { "mut" } else { "const" };
                format!("*{access} {}", self.ty(type_))
            }
            Type::BorrowedRef {
                lifetime,
                is_mutable,
                type_,
            } => {
                let named = lifetime.iter().filter(|name| *name != "'_");
                let written = enclose("", named.map(|name| self.bound_name(name)), " ");
                let access = if *is_mutable { "mut " } else { "" };
                format!("&{written}{access}{}", self.ty(type_))
            }
            Type::QualifiedPath {
                name,
                args,
                self_type,
                trait_,
            } => {
                let of_trait = enclose(" as ", trait_.iter().map(|path| self.path(path)), "");
                let arguments = self.arguments(args.as_deref());
                format!("<{}{of_trait}>::{name}{arguments}", self.ty(self_type))
            }
        }
    }

    /// Writes the name of a type or trait with its arguments.
    pub(crate) fn path(&self, path: &Path) -> String {
        let reference = self.item.with(path.id);
        let arguments = path.args.as_deref();
        let name = match self.crates.definition(reference) {
            Some(own) => {
                if let ItemEnum::TypeAlias(alias) = &self.crates[own].inner {
                    return self.expand(own, alias, arguments);
                }
                self.mentioned.borrow_mut().insert(own);
                self.exports.name(own)
            }
            None => foreign_name(self.crates, reference).unwrap_or_else(|| path.path.clone()),
        };
        name + &self.arguments(arguments)
    }

    /// Writes bounds as `A + B`.
    pub(crate) fn bounds(&self, bounds: &[GenericBound]) -> String {
        sum(bounds.iter().map(|bound| self.bound(bound)))
    }

    fn expand(&self, item: Key, alias: &TypeAlias, arguments: Option<&GenericArgs>) -> String {
        let given = match arguments {
            Some(GenericArgs::AngleBracketed { args, .. }) => args.as_slice(),
            _ => &[],
        };
        let mut inner = Self::new(self.crates, self.exports, self.mentioned, item);
        for (index, parameter) in alias.generics.params.iter().enumerate() {
            let written = match (given.get(index), &parameter.kind) {
                (Some(argument), _) => self.argument(argument),
                (
                    None,
                    GenericParamDefKind::Type {
                        default: Some(default),
                        ..
                    },
                ) => inner.ty(default),
                (None, _) => "_".to_owned(),
            };
            inner.bindings.insert(parameter.name.clone(), written);
        }
        inner.ty(&alias.type_)
    }

    fn bound_name(&self, name: &str) -> String {
        self.bindings
            .get(name)
            .map_or(name, String::as_str)
            .to_owned()
    }

    fn types(&self, types: &[Type]) -> String {
        enclose("", types.iter().map(|ty| self.ty(ty)), "")
    }

    fn signature(&self, signature: &FunctionSignature, header: &FunctionHeader) -> String {
        // Only a parameter that is called `self` allows the syntax of a method call.
        let inputs = signature.inputs.iter().map(|(name, ty)| {
            let receiver = if name == "self" { "self: " } else { "" };
            format!("{receiver}{}", self.ty(ty))
        });
        format!(
            "({}){}{}{}",
            enclose("", inputs, ""),
            self.output(signature.output.as_ref()),
            if header.is_async { " async" } else { "" },
            if header.is_unsafe { " unsafe" } else { "" },
        )
    }

    fn output(&self, output: Option<&Type>) -> String {
        enclose(" -> ", output.map(|ty| self.ty(ty)), "")
    }

    fn arguments(&self, arguments: Option<&GenericArgs>) -> String {
        match arguments {
            None => String::new(),
            Some(GenericArgs::ReturnTypeNotation) => "(..)".to_owned(),
            Some(GenericArgs::Parenthesized { inputs, output }) => {
                format!("({}){}", self.types(inputs), self.output(output.as_ref()))
            }
            Some(GenericArgs::AngleBracketed { args, constraints }) => {
                let plain = args.iter().map(|argument| self.argument(argument));
                let named = constraints.iter().map(|it| self.constraint(it));
                enclose("<", plain.chain(named), ">")
            }
        }
    }

    fn argument(&self, argument: &GenericArg) -> String {
        match argument {
            GenericArg::Lifetime(name) => self.bound_name(name),
            GenericArg::Type(ty) => self.ty(ty),
            GenericArg::Const(constant) => self.bound_name(&constant.expr),
            GenericArg::Infer => "_".to_owned(),
        }
    }

    fn constraint(&self, constraint: &AssocItemConstraint) -> String {
        let name = constraint.name.clone() + &self.arguments(constraint.args.as_deref());
        match &constraint.binding {
            AssocItemConstraintKind::Equality(term) => format!("{name} = {}", self.term(term)),
            AssocItemConstraintKind::Constraint(bounds) => {
                format!("{name}: {}", self.bounds(bounds))
            }
        }
    }

    fn term(&self, term: &Term) -> String {
        match term {
            Term::Type(ty) => self.ty(ty),
            Term::Constant(constant) => self.bound_name(&constant.expr),
        }
    }

    fn bound(&self, bound: &GenericBound) -> String {
        match bound {
            GenericBound::TraitBound {
                trait_, modifier, ..
            } => {
                let is_relaxed = *modifier == TraitBoundModifier::Maybe;
                format!("{}{}", if is_relaxed { "?" } else { "" }, self.path(trait_))
            }
            GenericBound::Outlives(lifetime) => self.bound_name(lifetime),
            GenericBound::Use(captured) => {
                let names = captured.iter().map(|argument| {
                    let (PreciseCapturingArg::Lifetime(name) | PreciseCapturingArg::Param(name)) =
                        argument;
                    self.bound_name(name)
                });
                format!("use<{}>", enclose("", names, ""))
            }
        }
    }

    /// Writes the declaration of a generic parameter, and adds its bounds to `all_bounds`.
    fn parameter(&self, parameter: &GenericParamDef, all_bounds: &mut BTreeSet<String>) -> String {
        let name = self.bound_name(&parameter.name);
        match &parameter.kind {
            GenericParamDefKind::Lifetime { outlives } => {
                all_bounds.extend(self.outlives(&name, outlives));
                name
            }
            GenericParamDefKind::Type {
                bounds, default, ..
            } => {
                all_bounds.extend(self.each_bound(&name, bounds));
                name + &enclose(" = ", default.iter().map(|ty| self.ty(ty)), "")
            }
            GenericParamDefKind::Const { type_, default } => {
                let value = enclose(" = ", default.clone(), "");
                format!("const {name}: {}{value}", self.ty(type_))
            }
        }
    }

    fn predicate(&self, predicate: &WherePredicate) -> Vec<String> {
        match predicate {
            WherePredicate::BoundPredicate { type_, bounds, .. } => {
                self.each_bound(&self.ty(type_), bounds)
            }
            WherePredicate::LifetimePredicate { lifetime, outlives } => {
                self.outlives(&self.bound_name(lifetime), outlives)
            }
            WherePredicate::EqPredicate { lhs, rhs } => {
                vec![format!("{} = {}", self.ty(lhs), self.term(rhs))]
            }
        }
    }

    fn each_bound(&self, subject: &str, bounds: &[GenericBound]) -> Vec<String> {
        let write = |bound| format!("{subject}: {}", self.bound(bound));
        bounds.iter().map(write).collect()
    }

    fn outlives(&self, subject: &str, lifetimes: &[String]) -> Vec<String> {
        let write = |lifetime: &String| format!("{subject}: {}", self.bound_name(lifetime));
        lifetimes.iter().map(write).collect()
    }
}

/// The name of an item of another project. It leaves out the inner modules, which are often private, and can change with
/// an update.
pub(crate) fn foreign_name(crates: &Crates, reference: Key) -> Option<String> {
    let is_std = |name: &str| ["core", "alloc", "std"].contains(&name);
    Some(match crates.path(reference)? {
        [krate, module, .., name] if is_std(krate) => {
            if FAMILIAR_MODULES.contains(&module.as_str()) {
                name.clone()
            } else {
                format!("std::{module}::{name}")
            }
        }
        [krate, .., name] => format!("{krate}::{name}"),
        short => short.concat(),
    })
}

/// Whether the compiler has made a parameter for an `impl Trait` among the arguments, where it is written already.
fn is_impl_trait(parameter: &GenericParamDef) -> bool {
    matches!(parameter.kind, GenericParamDefKind::Type { is_synthetic, .. } if is_synthetic)
}

/// Writes a list with commas between `open` and `close`, or nothing if it is empty.
pub(crate) fn enclose(open: &str, parts: impl IntoIterator<Item = String>, close: &str) -> String {
    let all: Vec<_> = parts.into_iter().collect();
    if all.is_empty() {
        String::new()
    } else {
        format!("{open}{}{close}", all.join(", "))
    }
}

fn sum(bounds: impl Iterator<Item = String>) -> String {
    let mut sorted: Vec<_> = bounds.collect();
    sorted.sort_unstable();
    sorted.join(" + ")
}
