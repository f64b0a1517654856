//! The reads of `lin-kv` before the first successful write.
//!
//! The linearizability checker leaves them out, because a counter answers `read` too. Once a write shows that the program
//! is a key-value store, a value that such a read has invented is a violation after all.

use std::collections::BTreeSet;

use glassraft_world::Outcome;
use glassraft_world::promises::{Promise, Reporter};

use super::exact::in_one_line;
use super::operations::{Answer, Asked};
use super::request::{NO_VALUE, text};

/// How many writes are remembered. After that, the verdict is undecided.
const MAX_ATTEMPTS: usize = 65_536;

/// The longest key or value in the evidence.
const MAX_CHARS: usize = 40;

#[derive(Clone, Debug, Default)]
pub(super) struct FirstReads {
    /// Whether a write has succeeded, or a request of another type may have stored something.
    is_over: bool,
    /// The keys and values that clients have tried to write.
    attempts: BTreeSet<(String, String)>,
    /// The evidence of the first read that returned something else.
    invented: Option<String>,
}

impl FirstReads {
    pub(super) fn ask(&mut self, asked: &Asked) {
        let field = match asked.kind() {
            "write" => "value",
            "cas" => "to",
            kind => {
                self.is_over |= kind != "read";
                return;
            }
        };
        self.is_over |= self.attempts.len() == MAX_ATTEMPTS;
        if !self.is_over {
            self.attempts
                .insert((text(&asked.body["key"]), text(&asked.body[field])));
        }
    }

    pub(super) fn hear(&mut self, asked: &Asked, answer: &Answer<'_>, reporter: &mut Reporter<'_>) {
        if self.is_over || answer.outcome != Outcome::Done || asked.body["key"].is_null() {
            return;
        }
        if asked.kind() != "read" {
            self.is_over = true;
            if let Some(evidence) = self.invented.take() {
                reporter.violation(Promise::Linearizability, evidence);
            }
            return;
        }
        let read = (text(&asked.body["key"]), answer.text.to_owned());
        if self.invented.is_none() && answer.text != NO_VALUE && !self.attempts.contains(&read) {
            let [key, value] = [read.0, read.1].map(|word| in_one_line(&word, MAX_CHARS));
            self.invented = Some(format!(
                "{} returned {value} for key {key} (event {}), although no client had written it",
                asked.node, answer.event.0
            ));
        }
    }

    /// Why not all of these reads were judged.
    pub(super) fn undecided(&self) -> Option<String> {
        (self.attempts.len() == MAX_ATTEMPTS)
            .then(|| format!("none of the first {MAX_ATTEMPTS} writes succeeded"))
    }
}
