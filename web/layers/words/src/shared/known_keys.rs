//! Labels without checksums, for a cluster whose keys are few enough to compare.
//!
//! A label such as `…/name` or `/orders…2` is used only if it matches exactly one of the keys in the logs and the catalogs. Two keys
//! therefore never share a label, and a reader can tell which row of a catalog an entry belongs to.

use std::collections::BTreeSet;

use glassraft_explanation::narration::Subject;
use glassraft_run::Frame;

use crate::shared::key_labels::{CHECKSUM_LABEL_CHARS, escaped, key_checksum, key_label};
use crate::shared::user_text::isolated;
use crate::texts::graphemes;

/// The keys of a cluster are compared only up to these limits, because that happens for every picture.
const MAX_KEYS: usize = 64;
const MAX_KEY_BYTES: usize = 256;
const MAX_ENTRIES: usize = 200;

/// All keys in the logs and catalogs of a frame, or none if there are too many. A key that is not known gets a checksum.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct KnownKeys(BTreeSet<String>);

/// The part of a key that a label shows.
#[derive(Clone, Copy)]
enum Excerpt<'a> {
    /// The beginning and the end, either of which may be empty.
    Ends(&'a str, &'a str),
    Middle(&'a str),
}

impl Excerpt<'_> {
    fn matches(self, key: &str) -> bool {
        match self {
            Self::Ends(start, end) => key.starts_with(start) && key.ends_with(end),
            Self::Middle(part) => key.contains(part),
        }
    }

    fn label(self) -> String {
        match self {
            Self::Ends(start, end) => {
                format!("{}…{}", escaped(start.as_bytes()), escaped(end.as_bytes()))
            }
            Self::Middle(part) => format!("…{}…", escaped(part.as_bytes())),
        }
    }
}

impl KnownKeys {
    pub fn of(frame: &Frame) -> Self {
        Self::gather(frame).unwrap_or_default()
    }

    fn gather(frame: &Frame) -> Option<Self> {
        let mut known = Self::default();
        let mut searched = Vec::new();
        for node in &frame.nodes {
            if node.log.len() > MAX_ENTRIES {
                return None;
            }
            // Nodes that have come equally far have the same keys.
            let progress = (node.first_index, node.end_of_log(), node.applied_index());
            if searched.contains(&progress) {
                continue;
            }
            searched.push(progress);
            for key in node.keyspace.first_keys(MAX_KEYS + 1) {
                known.add(key)?;
            }
            for fact in node
                .contents
                .iter()
                .flat_map(|contents| contents.facts(MAX_KEYS + 1))
            {
                known.add(fact.name.to_string().as_bytes())?;
            }
            for entry in node.newest_entries() {
                if let Some(key) = Subject::of_entry(entry).written_key().or(entry.read_key()) {
                    known.add(key)?;
                }
            }
        }
        Some(known)
    }

    /// Adds a key. `None` if the keys cannot be compared any more: there are too many, or this one is no plain text.
    fn add(&mut self, key: &[u8]) -> Option<()> {
        if key.len() > MAX_KEY_BYTES {
            return None;
        }
        let text = str::from_utf8(key).ok()?;
        if !self.0.contains(text) {
            self.0.insert(text.to_owned());
        }
        (self.0.len() <= MAX_KEYS && !text.contains('…')).then_some(())
    }

    /// A key in about `max_chars` characters. It has a checksum only if no excerpt of that length tells it from the other keys.
    pub fn label(&self, key: &[u8], max_chars: usize) -> String {
        let general = key_label(key, max_chars);
        if !general.ends_with(&key_checksum(key)) {
            return general;
        }
        // The ellipsis needs a character too, but a very short excerpt would not be recognised.
        let shortest = max_chars.saturating_sub(1).max(CHECKSUM_LABEL_CHARS / 2);
        let mut lengths = shortest..max_chars.max(CHECKSUM_LABEL_CHARS);
        lengths
            .find_map(|chars| self.excerpt(key, chars))
            .unwrap_or(general)
    }

    /// A write as in the Raft paper: `x←5`. With `key_chars` of 0, the key is left out.
    pub fn with_key(&self, key: Option<&[u8]>, key_chars: usize, value: &str) -> String {
        match key {
            Some(key) if key_chars > 0 && !value.is_empty() => {
                format!("{}←{value}", isolated(&self.label(key, key_chars)))
            }
            _ => value.to_owned(),
        }
    }

    /// A label with so many characters of a key that matches no other key, if there is one.
    pub(super) fn excerpt(&self, key: &[u8], chars: usize) -> Option<String> {
        let key = self.0.get(str::from_utf8(key).ok()?)?;
        let others = || self.0.iter().filter(|other| *other != key);
        let starts = Vec::from_iter(graphemes(key).map(|(start, _)| start).chain([key.len()]));
        let length = starts.len() - 1;
        if !(2..length).contains(&chars) {
            return None;
        }
        let ends = |first: usize| {
            Excerpt::Ends(
                &key[..starts[first]],
                &key[starts[length - (chars - first)]..],
            )
        };
        // The middle is taken from where the key departs from the one that is most like it.
        let in_common = |other: &String| {
            graphemes(key)
                .zip(graphemes(other))
                .take_while(|(own, theirs)| own == theirs)
                .count()
        };
        let from = others()
            .map(in_common)
            .max()
            .unwrap_or(0)
            .saturating_sub(1)
            .min(length - chars);
        let middle = Excerpt::Middle(&key[starts[from]..starts[from + chars - 1]]);
        // Keys usually differ at their ends, but a row of digits, such as the lease of a lock, says less than the name before it.
        let ends_in_number = key[starts[length - chars]..]
            .chars()
            .all(|sign| sign.is_ascii_hexdigit());
        let choices = if ends_in_number {
            [
                ends(chars),
                ends(chars - 1),
                ends(chars / 2),
                ends(0),
                middle,
            ]
        } else {
            [
                ends(0),
                ends(chars),
                ends(chars / 2),
                ends(chars - 1),
                middle,
            ]
        };
        let found = choices
            .into_iter()
            .find(|choice| !others().any(|other| choice.matches(other)))?;
        Some(found.label())
    }
}

#[cfg(test)]
impl KnownKeys {
    pub(super) fn from_keys(keys: &[&str]) -> Self {
        Self(keys.iter().map(|key| (*key).to_owned()).collect())
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    #[test]
    fn a_label_shows_what_sets_its_key_apart() {
        let expected = [
            ("/users/ada/name", "…da/name"),
            ("/users/bob/name", "…ob/name"),
            ("/orders/1798984800000001", "/order…1"),
            ("/orders/1798984800000002", "/order…2"),
            ("door/200000000000000", "door/20…"),
            ("/services/mail/address", "…/mail/…"),
            ("/services/shop/address", "…/shop/…"),
            ("/a", "/a"),
        ];
        let known = KnownKeys::from_keys(&expected.map(|(key, _)| key));
        for (key, label) in expected {
            assert_eq!(known.label(key.as_bytes(), 8), label);
        }
        assert_eq!(
            known.label(b"/not/in/the/cluster", 8),
            key_label(b"/not/in/the/cluster", 8)
        );
    }

    /// Keys of only two letters have much in common.
    #[test]
    fn no_two_keys_share_a_label_of_any_length() {
        for step in (1..2_000_u32).step_by(37) {
            let keys = Vec::from_iter(
                (0..8).map(|number| format!("{:014b}", number * step).replace('1', "é")),
            );
            let known = KnownKeys(keys.iter().cloned().collect());
            let mut owners = BTreeMap::new();
            for key in &keys {
                for chars in 1..16 {
                    let label = known.label(key.as_bytes(), chars);
                    assert_eq!(*owners.entry(label.clone()).or_insert(key), key, "{label}");
                }
            }
        }
    }
}
