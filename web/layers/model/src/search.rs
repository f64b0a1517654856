//! What an address can ask of the search, and why a result may be impossible to open.

use percent_encoding::percent_decode_str;

/// The length of what can be typed into the search.
pub const MAX_SEARCH_CHARS: usize = 600;

/// What an address asks of the search. Unlike other addresses, these name nothing that stays on the screen, so the app carries them out
/// once.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SearchRequest {
    /// `#search=WORDS` opens the search.
    Words(String),
    /// `#manual-search=WORDS` opens the search in the manual's own tab, where it hides the app and leads back to the manual.
    FromManual(String),
    /// `#action=NAME` carries out one of the app's actions.
    Action(String),
    /// `#what-if=NAME` arranges a question of the class.
    WhatIf(String),
    /// `#mark=ID` points at a mark or a control, and explains it.
    Mark(String),
}

impl SearchRequest {
    /// The search for the beginning of this text, on one line.
    pub fn words(text: &str) -> Self {
        Self::Words(search_line(text))
    }

    /// The words with which the search opens; `None` if something else is asked for.
    pub fn first_words(&self) -> Option<&str> {
        match self {
            Self::Words(words) | Self::FromManual(words) => Some(words),
            Self::Action(_) | Self::WhatIf(_) | Self::Mark(_) => None,
        }
    }

    /// Reads a fragment, with or without its `#`.
    pub fn from_fragment(fragment: &str) -> Option<Self> {
        let mut parameters = fragment.trim_start_matches('#').split('&');
        let first = parameters.find(|parameter| !parameter.starts_with("lang="))?;
        match first.split_once('=').unwrap_or((first, "")) {
            ("search", words) => Some(Self::Words(decoded(words))),
            ("manual-search", words) => Some(Self::FromManual(decoded(words))),
            ("action", name) => Some(Self::Action(name.to_owned())),
            ("mark", id) => Some(Self::Mark(id.to_owned())),
            ("what-if", name) => Some(Self::WhatIf(name.to_owned())),
            _ => None,
        }
    }
}

/// The words in an address.
fn decoded(words: &str) -> String {
    search_line(&percent_decode_str(&words.replace('+', " ")).decode_utf8_lossy())
}

/// The beginning of a text, on one line.
fn search_line(text: &str) -> String {
    let line = Vec::from_iter(text.split_whitespace()).join(" ");
    line.chars().take(MAX_SEARCH_CHARS).collect()
}

/// Why a result cannot be opened now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unavailable {
    /// The app is a single file.
    NoManual,
    /// No action or question has this name.
    Unknown,
    /// Opening the result would do the student's work in a task.
    InTask,
    NotHere,
    OtherSystem,
    /// The cluster is a real one, or that of a process.
    Outside,
    Unfit,
    NoLeader,
    Full,
    /// A run of the paper's Raft cannot grow, and has no running node that could join its cluster.
    NoOutsider,
    /// There is nothing to heal, restart or undo.
    Needless,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_keeps_the_words_as_they_were_typed() {
        for (fragment, words) in [
            ("#search", ""),
            ("search=", ""),
            ("#search=split+brain?&view=present", "split brain?"),
            ("#lang=ja&search=%E9%81%B8%E6%8C%99", "選挙"),
            ("#search=2f%2B1%20%26%0A100%", "2f+1 & 100%"),
        ] {
            assert_eq!(
                SearchRequest::from_fragment(fragment),
                Some(SearchRequest::Words(words.to_owned()))
            );
        }
        assert_eq!(SearchRequest::from_fragment("#seed=7&search=x"), None);
    }
}
