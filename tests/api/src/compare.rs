//! Decides which differences from the released API break programs.

use crate::list::{Fact, GROWTH, Released};
use crate::surface::{Member, MemberKind, Surface};
use std::collections::BTreeSet;

/// The kind of fact that marks a variant or field which broke programs when it was released. It keeps the reason in
/// [`GROWTH`] from becoming stale once the member is recorded.
const GROWN: &str = "grown";

/// How the API differs from the released one.
pub(crate) struct Comparison {
    /// The facts that are not recorded yet.
    pub(crate) additions: Vec<Fact>,
    /// One message for each difference that is not acceptable.
    pub(crate) failures: Vec<String>,
}

/// Compares the API with the released one. `reasons` has the paths that [`GROWTH`] lists.
pub(crate) fn compare(
    surface: &Surface,
    released: &Released,
    reasons: &BTreeSet<String>,
) -> Comparison {
    let members = surface.members.iter();
    let grown: Vec<&Member> = members
        .filter(|member| is_growth(member, released))
        .collect();
    let mut facts = surface.facts.clone();
    let public = grown.iter().filter(|member| member.is_public);
    facts.extend(public.map(|member| Fact::new(&member.path, GROWN, "")));

    let mut additions: Vec<Fact> = facts.difference(&released.facts).cloned().collect();
    let mut failures = Vec::new();
    for lost in released.facts.difference(&facts) {
        // A type has many implementations, so a new one says nothing about a lost one.
        let replaces =
            |new: &Fact| new.path == lost.path && new.kind == lost.kind && new.kind != "impl";
        failures.push(match additions.iter().position(replaces) {
            Some(index) => format!("changed: {lost}\n     to: {}", additions.remove(index)),
            None => format!("removed: {lost}"),
        });
    }
    for member in &grown {
        failures.extend(objection(member, reasons.contains(&member.path)));
    }
    for path in reasons {
        if !grown.iter().any(|member| member.path == *path) {
            failures.push(format!(
                "stale: {GROWTH} lists {path}, which is no variant or field that breaks programs"
            ));
        }
    }
    Comparison {
        additions,
        failures,
    }
}

/// Whether a member was added to an item of which programs could already name all members.
fn is_growth(member: &Member, released: &Released) -> bool {
    let (closed, kinds): (_, &[_]) = match member.kind {
        MemberKind::Variant => ("exhaustive", &["variant"]),
        MemberKind::Field => ("literal", &["field"]),
        MemberKind::RequiredItem => ("trait", &["fn", "const", "type"]),
    };
    let is_released = kinds.iter().any(|kind| released.has(&member.path, kind));
    released.has(&member.path, GROWN) || released.has(&member.owner, closed) && !is_released
}

/// What speaks against a new member, if anything does.
fn objection(member: &Member, has_reason: bool) -> Option<String> {
    let (what, broken) = match member.kind {
        MemberKind::Variant => ("variant", "an exhaustive match"),
        MemberKind::Field => ("field", "a literal"),
        MemberKind::RequiredItem => ("required item", "an implementation"),
    };
    let remedy = if member.kind == MemberKind::RequiredItem {
        "Give it a default.".to_owned()
    } else if !member.can_grow {
        "If it cannot be avoided, it must hold a single type that is #[non_exhaustive].".to_owned()
    } else if !has_reason {
        format!("If it cannot be avoided, list it with its reason in {GROWTH}.")
    } else {
        return None;
    };
    let Member { path, owner, .. } = member;
    Some(format!(
        "grown: {path} is a new {what}, which breaks {broken} of {owner}. {remedy}"
    ))
}
