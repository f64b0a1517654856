//! Finds the words of a claim about a step in its sentence.
//!
//! Unlike a caption's claim, such a claim covers a whole sentence that is put together from several messages.

use std::sync::OnceLock;

use regex::Regex;

use crate::claims::claim::{Args, NUMBERS};

/// The words of a claim. `{node}`, `{number}`, `{nodes}`, `{entry}` and `{text}` stand for what differs, and `{line}` for the rest.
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

    pub(super) fn arguments<'t>(&self, text: &'t str) -> Option<Args<'t>> {
        if !text.contains(self.literal) {
            return None;
        }
        let compiled = self.expression.get_or_init(|| expression(self.words));
        let captures = compiled.captures(text)?;
        let parts = captures
            .iter()
            .skip(1)
            .map(|part| part.map_or("", |found| found.as_str()));
        Some(Args(parts.collect()))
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
