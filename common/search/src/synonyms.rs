//! Other words for the same thing, from `words/synonyms.txt` and from a translation's list of terms.

use crate::language::Language;
use crate::vocabulary::Vocabulary;
use crate::words::{listed, words};

/// A phrase that people type, and a term that the texts may have instead.
pub(crate) struct Synonym {
    /// The stems of all words of the phrase, including the ignored ones.
    pub(crate) typed: Vec<String>,
    pub(crate) term: String,
}

impl Synonym {
    /// Builds a synonym from two phrases, each with its language. The typed words join the vocabulary, so that they can be mistyped too.
    pub(crate) fn new(
        typed: (&str, &Language),
        meant: (&str, &Language),
        vocabulary: &mut Vocabulary,
    ) -> Self {
        let learn = |word: &String| vocabulary.learn(word, typed.1);
        // A translation may list its nouns with their articles.
        let is_article = |word: &&String| typed.1.tag != meant.1.tag && typed.1.ignores(word);
        let kept = words(meant.0)
            .into_iter()
            .filter(|word| !meant.1.ignores(word));
        // The index has single stems and pairs.
        let stems: Vec<_> = kept.take(2).map(|word| meant.1.stem(&word)).collect();
        Self {
            typed: words(typed.0)
                .iter()
                .skip_while(is_article)
                .map(learn)
                .collect(),
            term: stems.join(" "),
        }
    }
}

/// The phrases of `words/synonyms.txt` that people type in a language, each with an English one that they may mean.
pub(crate) fn phrases(tag: &str) -> Vec<(&'static str, &'static str)> {
    let mut found = Vec::new();
    for line in listed(include_str!("../words/synonyms.txt")) {
        let (code, rule) = line.split_once(": ").unwrap_or(("en", line));
        if tag.split('-').next() == Some(code) {
            let (typed, meant) = rule.split_once(" -> ").unwrap_or((rule, rule));
            for phrase in typed.split(", ") {
                let others = meant.split(", ").filter(|other| *other != phrase);
                found.extend(others.map(|other| (phrase, other)));
            }
        }
    }
    found
}
