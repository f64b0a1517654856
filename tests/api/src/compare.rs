//! Decides which differences from the released API break programs.

use crate::list::{Fact, Released};
use crate::surface::{Member, MemberKind, Surface};

/// How the API differs from the released one.
pub(crate) struct Comparison {
    /// The facts that are not recorded yet.
    pub(crate) additions: Vec<Fact>,
    /// One message for each difference that is not acceptable.
    pub(crate) failures: Vec<String>,
}

/// Compares the API with the released one.
pub(crate) fn compare(surface: &Surface, released: &Released) -> Comparison {
    let facts = &surface.facts;
    let mut additions: Vec<Fact> = facts.difference(&released.facts).cloned().collect();
    let mut failures = Vec::new();
    for lost in released.facts.difference(facts) {
        // A type has many implementations, so a new one says nothing about a lost one.
        let replaces =
            |new: &Fact| new.path == lost.path && new.kind == lost.kind && new.kind != "impl";
        failures.push(match additions.iter().position(replaces) {
            Some(index) => format!("changed: {lost}\n     to: {}", additions.remove(index)),
            None => format!("removed: {lost}"),
        });
    }
    let members = surface.members.iter();
    let grown = members.filter(|member| is_growth(member, released));
    failures.extend(grown.map(objection));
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
    released.has(&member.owner, closed) && !is_released
}

/// What speaks against a new member.
fn objection(member: &Member) -> String {
    let (what, broken) = match member.kind {
        MemberKind::Variant => ("variant", "an exhaustive match"),
        MemberKind::Field => ("field", "a literal"),
        MemberKind::RequiredItem => ("item without a default", "an implementation"),
    };
    let Member { path, owner, .. } = member;
    format!("grown: {path} is a new {what}, which breaks {broken} of {owner}.")
}
