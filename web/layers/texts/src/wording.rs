//! Words of the core in the language of the app.

use glassraft_base::Wording;
use glassraft_languages::digest;

use super::common;
use super::language::po_texts;
use super::list::list;

/// Translates what the core has said. A template without a translation stays English.
pub fn told(wording: &Wording) -> String {
    match wording {
        Wording::Template(english, arguments) => {
            let translated = po_texts("core")
                .and_then(|all| all.get(*english).or_else(|| all.get(&digest(english))));
            Wording::fill(translated.map_or(english, String::as_str), arguments, told)
        }
        Wording::Literal(text) => text.clone(),
        Wording::Amount(text) => text.replace('.', common::decimal_point()),
        Wording::Nodes(nodes) => list(nodes.iter().copied()).text(),
    }
}
