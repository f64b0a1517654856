//! Puts the labels of a table into sentences that speak of n1, n2 and so on.

use glassraft_base::NodeId;

use crate::table::node;

/// What the answers call each node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Names(Vec<String>);

impl Names {
    /// Each node has the label of its row. One whose label is missing or shared, such as `follower`, keeps its number.
    #[must_use]
    pub fn of(labels: &[Option<String>]) -> Self {
        let name = |(row, label): (usize, &Option<String>)| match label {
            Some(own)
                if labels.iter().filter(|other| *other == label).count() == 1
                    && own.parse() != Ok(row + 1) =>
            {
                // In a sentence, `a` would be an article, and `0` a count.
                let is_slight = own.len() == 1 && !own.starts_with(char::is_uppercase);
                if is_slight {
                    format!("({own})")
                } else {
                    own.clone()
                }
            }
            _ => node(row).to_string(),
        };
        let all: Vec<String> = labels.iter().enumerate().map(name).collect();
        // A row without a label can have the number with which another is labelled.
        let are_distinct = (0..all.len()).all(|row| !all[..row].contains(&all[row]));
        if are_distinct {
            Self(all)
        } else {
            Self::default()
        }
    }

    /// Adds its number to each name that does not end with it, for sentences beside a picture of n1, n2 and so on.
    #[must_use]
    pub fn with_numbers(mut self) -> Self {
        for (row, name) in self.0.iter_mut().enumerate() {
            if !name.ends_with(&(row + 1).to_string()) {
                *name = format!("{} ({})", name.trim_matches(['(', ')']), node(row));
            }
        }
        self
    }

    /// The name of a node.
    #[must_use]
    pub fn name(&self, id: NodeId) -> String {
        self.0
            .get(id.index())
            .cloned()
            .unwrap_or_else(|| id.to_string())
    }

    /// A text in any language with these names. What stands in quotation marks is meant to be typed, and stays.
    #[must_use]
    pub fn apply(&self, text: &str) -> String {
        let mut named = String::new();
        let mut is_quoted = false;
        let ends_word = |sign: char| !sign.is_ascii_alphanumeric();
        for piece in text.split_inclusive(ends_word) {
            let word = piece.trim_end_matches(ends_word);
            let id = word
                .strip_prefix('n')
                .and_then(|digits| NodeId::new(digits.parse().ok()?));
            named += &match id {
                Some(known) if !is_quoted => self.name(known),
                _ => word.to_owned(),
            };
            named += &piece[word.len()..];
            is_quoted ^= piece.ends_with(['“', '”', '„', '«', '»', '「', '」']);
        }
        named
    }
}
