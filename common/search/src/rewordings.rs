//! Phrases that do not mean what their words say, such as "head librarian" or "start over", from `words/rewordings.txt`.

use crate::language::Language;
use crate::vocabulary::Vocabulary;
use crate::words::{listed, words};

pub(crate) struct Rewording {
    /// The stems of all words of the phrase, including the ignored ones.
    pub(crate) typed: Vec<String>,
    /// The words that replace the phrase.
    pub(crate) meant: Vec<String>,
}

/// All rewordings in the order in which they apply. Their words join the vocabulary, so that they can be mistyped too.
pub(crate) fn rewordings(english: &Language, vocabulary: &mut Vocabulary) -> Vec<Rewording> {
    let mut found = Vec::new();
    let lines = listed(include_str!("../words/rewordings.txt"));
    for (phrases, meant) in lines.filter_map(|line| line.split_once(" -> ")) {
        found.extend(phrases.split(", ").map(|phrase| {
            Rewording {
                typed: words(phrase)
                    .iter()
                    .map(|word| vocabulary.learn(word, english))
                    .collect(),
                meant: words(meant),
            }
        }));
    }
    found
}
