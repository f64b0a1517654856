//! Words with a condition, and how a text is read.

use std::sync::OnceLock;

use glassraft_base::NodeId;
use regex::{Captures, Regex};

use super::moment::Moment;

/// A sentence, and what must hold when it appears.
pub(super) struct Claim {
    /// The words in each voice. `{node}`, `{number}`, `{nodes}` (“n1, n2 and n3”), `{entry}` and `{text}` stand for what
    /// differs, and `{line}` for the rest of a text. An entry's name depends on its content (`named.rs`).
    pub(super) says: &'static [&'static str],
    /// The arguments are in the order of the words, which is the same in each voice.
    pub(super) holds: fn(&Moment<'_>, &Args<'_>) -> bool,
}

/// What stood for the braces of a claim.
pub(super) struct Args<'t>(pub(super) Captures<'t>);

impl<'t> Args<'t> {
    /// The text of an argument, from 0.
    pub(super) fn text(&self, place: usize) -> &'t str {
        self.0.get(place + 1).map_or("", |found| found.as_str())
    }

    pub(super) fn node(&self, place: usize) -> NodeId {
        let number = self
            .text(place)
            .trim_start_matches('n')
            .parse()
            .ok()
            .and_then(NodeId::new);
        number.expect("the words of the claim have a node there")
    }

    /// Nodes that are separated by commas and “and”.
    pub(super) fn nodes(&self, place: usize) -> Vec<NodeId> {
        let words = self.text(place).split([' ', ',']);
        let numbers = words.filter_map(|word| word.strip_prefix('n')?.parse().ok());
        numbers.filter_map(NodeId::new).collect()
    }

    pub(super) fn number(&self, place: usize) -> u64 {
        let text = self.text(place).to_lowercase();
        let word = NUMBERS.iter().position(|word| *word == text);
        match word {
            Some(word) => word as u64,
            None => text
                .parse()
                .expect("the words of the claim have a number there"),
        }
    }
}

/// Numbers as words.
const NUMBERS: [&str; 16] = [
    "no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven",
    "twelve", "thirteen", "fourteen", "fifteen",
];

/// Finds the words of a claim at the beginning of a text.
pub(super) struct Pattern {
    words: &'static str,
    /// The longest part outside of braces. Looking for it is much faster than compiling and matching the expression.
    literal: &'static str,
    expression: OnceLock<Regex>,
}

impl Pattern {
    pub(super) fn new(words: &'static str) -> Self {
        let literals = words.split(['{', '}']).step_by(2);
        Self {
            words,
            literal: literals.max_by_key(|part| part.len()).unwrap_or_default(),
            expression: OnceLock::new(),
        }
    }

    pub(super) fn captures<'t>(&self, text: &'t str) -> Option<Captures<'t>> {
        if !text.contains(self.literal) {
            return None;
        }
        let compiled = self.expression.get_or_init(|| expression(self.words));
        compiled.captures(text)
    }
}

/// The words of a claim as a regular expression, which matches at the beginning of a text.
fn expression(words: &str) -> Regex {
    let escaped = regex::escape(words);
    let numbers = format!(r"(\d+|(?i:{}))", NUMBERS.join("|"));
    let pattern = escaped
        .replace(r"\{node\}", r"(n\d+)")
        .replace(r"\{nodes\}", r"(n\d+(?:(?:, | and )n\d+)*)")
        .replace(r"\{number\}", &numbers)
        .replace(r"\{entry\}", "(.+?)")
        .replace(r"\{text\}", "(.+?)")
        .replace(r"\{line\}", "(.+)");
    Regex::new(&format!("^{pattern}(?: |$)")).expect("words are a valid expression")
}
