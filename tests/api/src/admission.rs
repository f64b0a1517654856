//! Decides which additions may join the API, where they would have to stay for ever.

use crate::exports::UNNAMEABLE;
use crate::list::{Fact, MANUAL};

/// The kinds of facts that introduce an item. Variants, fields and implementations come with their type.
const ITEMS: [&str; 10] = [
    "mod", "struct", "enum", "trait", "type", "fn", "const", "static", "macro", "is",
];

/// What speaks against a new fact, if anything does. `manual` is the text of [`MANUAL`].
pub(crate) fn objection(fact: &Fact, manual: &str) -> Option<String> {
    let Fact {
        path,
        kind,
        details,
    } = fact;
    let name = short_name(path);
    if kind == "exhaustive" || kind == "literal" && !details.is_empty() {
        Some(format!(
            "closed: {path} could never gain a variant or field. Mark it as #[non_exhaustive]."
        ))
    } else if ITEMS.contains(&kind.as_str()) && !is_named(&name, manual) {
        Some(format!(
            "untaught: {path} is exported, but {MANUAL} does not name `{name}`."
        ))
    } else {
        None
    }
}

/// An item's name without its modules, such as `Run` or `Run::step`.
fn short_name(path: &str) -> String {
    let mut names = path.trim_start_matches(UNNAMEABLE).rsplit("::");
    let own = names.next().unwrap_or_default();
    match names.next() {
        Some(owner) if owner.starts_with(char::is_uppercase) => format!("{owner}::{own}"),
        _ => own.to_owned(),
    }
}

/// Whether the code in a page of Markdown has this name, by itself or within a path.
fn is_named(name: &str, page: &str) -> bool {
    let ends_path = |sign: char| !sign.is_alphanumeric() && !matches!(sign, '_' | ':');
    let wanted = format!(":{name}:");
    let code = page.split('`').skip(1).step_by(2);
    code.flat_map(|span| span.split(ends_path))
        .any(|path| format!(":{path}:").contains(&wanted))
}
