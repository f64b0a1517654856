//! Words of the core in the language of the app.

use glassraft_base::{NodeId, Wording};
use glassraft_languages::digest;

use super::common;
use super::language::po_texts;
use super::list::list;
use super::phrase::Phrase;

/// The names of the arguments that hold what a user has typed, which is text even if it looks like the name of a node.
const TYPED_ARGUMENTS: [&str; 2] = ["key", "value"];

/// Translates what the core has said. A template without a translation stays English.
pub fn told(wording: &Wording) -> String {
    match wording {
        Wording::Template(english, arguments) => {
            Wording::fill(translated(english), arguments, told)
        }
        Wording::Literal(text) => text.clone(),
        Wording::Amount(text) => text.replace('.', common::decimal_point()),
        Wording::Nodes(nodes) => list(nodes.iter().copied()).text(),
    }
}

/// Like [`told`], but the names of nodes stay marked, as they are in a caption.
pub fn told_phrase(wording: &Wording) -> Phrase {
    match wording {
        Wording::Template(english, arguments) => filled(translated(english), arguments),
        Wording::Literal(text) => {
            named_node(text).map_or_else(|| text.clone().into(), Phrase::from)
        }
        Wording::Amount(_) => told(wording).into(),
        Wording::Nodes(nodes) => list(nodes.iter().copied()),
    }
}

fn translated(english: &'static str) -> &'static str {
    let found =
        po_texts("core").and_then(|all| all.get(english).or_else(|| all.get(&digest(english))));
    found.map_or(english, String::as_str)
}

fn filled(template: &str, arguments: &[(&str, Wording)]) -> Phrase {
    let mut parts = template.split('{');
    let mut phrase = Phrase::from(parts.next().unwrap_or_default());
    for part in parts {
        let (name, rest) = part.split_once('}').unwrap_or(("", part));
        let argument = match arguments.iter().find(|(known, _)| *known == name) {
            Some((_, typed)) if TYPED_ARGUMENTS.contains(&name) => told(typed).into(),
            Some((_, other)) => told_phrase(other),
            None => Phrase::default(),
        };
        phrase = phrase.and(argument).and(rest);
    }
    phrase
}

fn named_node(text: &str) -> Option<NodeId> {
    let node = NodeId::new(text.strip_prefix('n')?.parse().ok()?)?;
    (node.to_string() == text).then_some(node)
}
