//! The words as the texts spell them. A word that is mistyped or unfinished has no useful stem, so it is looked up here.

use std::collections::{BTreeMap, BTreeSet};

use crate::language::Language;
use crate::words::folded;

/// The shortest word that is corrected. In a shorter one, changing a letter usually makes another word.
const MIN_CORRECTED_LETTERS: usize = 5;

/// The stems of each word, which is spelled without accents.
#[derive(Default)]
pub(crate) struct Vocabulary(BTreeMap<String, BTreeSet<String>>);

impl Vocabulary {
    /// Adds a word, and returns its stem.
    pub(crate) fn learn(&mut self, word: &str, language: &Language) -> String {
        let stem = language.stem(word);
        self.0.entry(folded(word)).or_default().insert(stem.clone());
        stem
    }

    pub(crate) fn stems(&self, word: &str) -> impl Iterator<Item = &String> {
        self.0.get(&folded(word)).into_iter().flatten()
    }

    /// The stems of all words that pass a test.
    pub(crate) fn stems_where(&self, fits: impl Fn(&str) -> bool) -> BTreeSet<String> {
        let fitting = self.0.iter().filter(|(word, _)| fits(word));
        fitting.flat_map(|(_, stems)| stems).cloned().collect()
    }
}

/// Whether one slip of a finger turns the word into what was typed.
pub(crate) fn is_mistyped(typed: &str, word: &str) -> bool {
    let begins_alike = typed.chars().next() == word.chars().next();
    // One slip cannot change both ends, which rules out most words cheaply.
    if !begins_alike && typed.chars().next_back() != word.chars().next_back() {
        return false;
    }
    let typed_letters = typed.chars().count();
    let letters = word.chars().count();
    if typed_letters.abs_diff(letters) > 1
        || typed_letters < 3
        || strsim::osa_distance(typed, word) != 1
    {
        return false;
    }
    let is_swap = strsim::hamming(typed, word) == Ok(2);
    // People rarely get the first letter wrong, whereas many short words rhyme.
    is_swap
        || typed_letters.max(letters) >= MIN_CORRECTED_LETTERS + if begins_alike { 0 } else { 2 }
}
