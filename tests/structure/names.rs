//! Names that change their meaning within a block.
//!
//! Clippy's `shadow_reuse` finds them, too. But it also forbids `let Some(x) = x else`, and `let x = x.clone()` before
//! a closure, after which `x` means what it meant before.

use std::collections::BTreeSet;
use syn::visit::{self, Visit};
use syn::{Expr, Ident, Local, Pat, Stmt};

/// Complaints about each `let x = x.…` after a `let` of the same block that has bound `x`.
pub(crate) fn bound_again(file: &str, tree: &syn::File) -> Vec<String> {
    let mut blocks = Blocks::default();
    blocks.visit_file(tree);
    let complaint = |name: &Ident| {
        let line = name.span().start().line;
        format!("{file}:{line}: `{name}` is bound again; write one chain, or name each step")
    };
    blocks.bound_again.iter().map(complaint).collect()
}

#[derive(Default)]
struct Blocks {
    bound_again: Vec<Ident>,
}

impl<'ast> Visit<'ast> for Blocks {
    fn visit_block(&mut self, block: &'ast syn::Block) {
        let mut bound = Bound::default();
        for statement in &block.stmts {
            if let Stmt::Local(local) = statement {
                let again = made_from_itself(local).filter(|name| bound.0.contains(*name));
                self.bound_again.extend(again.cloned());
                bound.visit_pat(&local.pat);
            }
        }
        visit::visit_block(self, block);
    }
}

/// The names in patterns.
#[derive(Default)]
struct Bound(BTreeSet<Ident>);

impl<'ast> Visit<'ast> for Bound {
    fn visit_pat_ident(&mut self, pattern: &'ast syn::PatIdent) {
        self.0.insert(pattern.ident.clone());
        visit::visit_pat_ident(self, pattern);
    }
}

/// The `x` of `let x = x.…`, unless the value is a plain clone.
fn made_from_itself(local: &Local) -> Option<&Ident> {
    let name = only_name(&local.pat)?;
    let value = &*local.init.as_ref()?.expr;
    let is_clone = matches!(value, Expr::MethodCall(call) if call.method == "clone" && is_name(&call.receiver, name));
    (begins_with(value, name) && !is_clone).then_some(name)
}

fn only_name(pattern: &Pat) -> Option<&Ident> {
    match pattern {
        Pat::Ident(named) => Some(&named.ident),
        Pat::Type(typed) => only_name(&typed.pat),
        _ => None,
    }
}

/// Whether an expression begins with this name and a dot.
fn begins_with(expression: &Expr, name: &Ident) -> bool {
    let before_dot = match expression {
        Expr::MethodCall(call) => &call.receiver,
        Expr::Field(field) => &field.base,
        Expr::Await(awaited) => &awaited.base,
        Expr::Try(tried) => return begins_with(&tried.expr, name),
        Expr::Index(indexed) => return begins_with(&indexed.expr, name),
        Expr::Cast(cast) => return begins_with(&cast.expr, name),
        Expr::Binary(binary) => return begins_with(&binary.left, name),
        _ => return false,
    };
    is_name(before_dot, name) || begins_with(before_dot, name)
}

fn is_name(expression: &Expr, name: &Ident) -> bool {
    matches!(expression, Expr::Path(path) if path.path.is_ident(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn complaints(body: &str) -> Vec<String> {
        let text = format!("fn f(given: T) {{ {body} }}");
        bound_again("a.rs", &syn::parse_file(&text).unwrap())
    }

    #[test]
    fn a_name_that_is_bound_again_is_found() {
        for body in [
            "let x = g(); let x = x.trim();",
            "let (x, y) = g(); h(y); let mut x: u8 = x.parse().ok()?;",
            "let Some(x) = g() else { return }; let x = x.field[0] as u8 + 1;",
            "let x = g(); let x = x.await;",
            "let x = g(); let x = x.field.clone();",
            "g(|| { let x = g(); let x = x.clone().trim(); });",
        ] {
            assert_eq!(complaints(body).len(), 1, "{body}");
        }
    }

    #[test]
    fn clones_patterns_and_names_from_outside_are_allowed() {
        for body in [
            "let x = g(); let x = x.clone();",
            "let x = g(); let Some(x) = x else { return };",
            "let x = g(); { let x = x.trim(); }",
            "let x = g(); let y = x.trim();",
            "let given = given.trim();",
        ] {
            assert_eq!(complaints(body), [""; 0], "{body}");
        }
    }
}
