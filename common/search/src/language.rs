//! The stems of a language, and its lists of words.

use std::collections::BTreeSet;

use rust_stemmers::{Algorithm, Stemmer};

use crate::words::{Script, folded, listed};

/// British endings with the American ones, which are the only ones that the stemmer knows.
const SPELLINGS: [(&str, &str); 13] = [
    ("ise", "ize"),
    ("ised", "ized"),
    ("ises", "izes"),
    ("ising", "izing"),
    ("isation", "ization"),
    ("isations", "izations"),
    ("isable", "izable"),
    ("isability", "izability"),
    ("yse", "yze"),
    ("our", "or"),
    ("ours", "ors"),
    ("tre", "ter"),
    ("tres", "ters"),
];

pub(crate) struct Language {
    pub(crate) tag: String,
    stemmer: Option<Stemmer>,
    ignored: BTreeSet<String>,
    vague: BTreeSet<String>,
    technical: BTreeSet<String>,
    visual: BTreeSet<String>,
}

impl Language {
    /// The language with a tag. One for which we have neither a stemmer nor lists is searched by whole words.
    pub(crate) fn new(tag: &str) -> Self {
        let code = tag.split('-').next().unwrap_or(tag);
        let algorithm = match code {
            "de" => Some(Algorithm::German),
            "en" => Some(Algorithm::English),
            "es" => Some(Algorithm::Spanish),
            "fr" => Some(Algorithm::French),
            "pt" => Some(Algorithm::Portuguese),
            _ => None,
        };
        let own = |file| {
            let lines = listed(file).filter_map(|line| line.strip_prefix(code)?.strip_prefix(':'));
            lines.flat_map(str::split_whitespace)
        };
        let mut language = Self {
            tag: tag.to_owned(),
            stemmer: algorithm.map(Stemmer::create),
            ignored: own(include_str!("../words/ignored.txt"))
                .map(folded)
                .collect(),
            vague: BTreeSet::new(),
            technical: BTreeSet::new(),
            visual: BTreeSet::new(),
        };
        language.vague = own(include_str!("../words/vague.txt"))
            .map(|word| language.stem(word))
            .collect();
        language.technical = own(include_str!("../words/technical.txt"))
            .map(|word| language.stem(word))
            .collect();
        language.visual = own(include_str!("../words/visual.txt"))
            .map(|word| language.stem(word))
            .collect();
        language
    }

    pub(crate) fn stem(&self, word: &str) -> String {
        // The English stemmer takes the end of a name such as Brotli for that of an adverb.
        let stemmer = self.stemmer.as_ref();
        if self.tag == "en" && word.ends_with("li") {
            return folded(word);
        }
        let Some(stemmer) = stemmer else {
            return folded(word);
        };
        let american = SPELLINGS.iter().find_map(|(british, ending)| {
            let start = word.strip_suffix(british)?;
            (self.tag == "en" && start.len() > 2).then(|| format!("{start}{ending}"))
        });
        folded(&stemmer.stem(american.as_deref().unwrap_or(word)))
    }

    pub(crate) fn ignores(&self, word: &str) -> bool {
        self.ignored.contains(&folded(word))
    }

    pub(crate) fn ignored(&self) -> impl Iterator<Item = &str> {
        self.ignored.iter().map(String::as_str)
    }

    pub(crate) fn is_vague(&self, stem: &str) -> bool {
        self.vague.contains(stem)
    }

    pub(crate) fn is_technical(&self, stem: &str) -> bool {
        self.technical.contains(stem) || self.is_visual(stem)
    }

    pub(crate) fn is_visual(&self, stem: &str) -> bool {
        self.visual.contains(stem)
    }

    /// A text without the ignored words of several Chinese characters, which are no longer words once it is cut up.
    pub(crate) fn without_ignored_han(&self, text: &str) -> String {
        let long = self
            .ignored()
            .filter(|word| Script::of(word) == Some(Script::Han) && word.chars().count() > 1);
        long.fold(text.to_owned(), |rest, word| rest.replace(word, " "))
    }
}
