//! Lists in sentences, and sentences one after the other.

use super::common;
use super::{Phrase, phrase};

/// The items one after the other: “n1, n2 and n3”.
pub fn list<T: Into<Phrase>>(items: impl IntoIterator<Item = T>) -> Phrase {
    let mut items = items.into_iter().map(Into::into).peekable();
    let mut all: Phrase = items.next().unwrap_or_default();
    while let Some(item) = items.next() {
        all = if items.peek().is_some() {
            phrase!(common::ListNext, items = all, item)
        } else {
            phrase!(common::ListLast, items = all, item)
        };
    }
    all
}

/// Labels one after the other, each of which stands for itself: “leader; 2 entries, all committed”.
pub fn series<T: Into<Phrase>>(labels: impl IntoIterator<Item = T>) -> Phrase {
    labels
        .into_iter()
        .map(Into::into)
        .reduce(|before, label| phrase!(common::SeriesNext, before, label))
        .unwrap_or_default()
}

impl Phrase {
    /// The sentence with another one after it.
    #[must_use]
    pub fn then(self, next: impl Into<Self>) -> Self {
        self.and(common::sentence_gap()).and(next)
    }
}
