//! The labels of the rows of a catalog, which are as long as their room allows.

use crate::shared::key_labels::{MODULUS, checksum, excerpt, shelf_label, suffix};
use crate::shared::known_keys::KnownKeys;

/// The most characters of a key that a catalog shows.
const MAX_LISTED_CHARS: usize = 96;

/// A key in a list.
pub struct ListedKey<'a> {
    pub key: &'a [u8],
    /// What the label should say: the key, or a name that several keys may share, such as that of an object of Kubernetes.
    pub name: &'a [u8],
}

/// The longest labels that fit at their places in a list. No two are equal, even if their checksums collide.
///
/// If the list `is_complete`, no key is out of sight, so the labels only have to differ from each other.
pub fn distinct_labels(
    keys: &[ListedKey<'_>],
    is_complete: bool,
    known: &KnownKeys,
    fits: impl Fn(usize, &str) -> bool,
) -> Vec<String> {
    let longest = |place: usize, suffix: &str| {
        longest_label(keys[place].name, suffix, |text| fits(place, text))
    };
    let plain = Vec::from_iter((0..keys.len()).map(|place| longest(place, "")));
    let mut labels = Vec::new();
    for (place, (listed, own)) in keys.iter().zip(&plain).enumerate() {
        let is_unique = plain.iter().filter(|other| *other == own).count() == 1;
        if is_unique && (is_complete || !own.contains('…') || shelf_label(listed.key).is_some()) {
            labels.push(own.clone());
            continue;
        }
        let is_free = |label: &String| {
            !labels.contains(label) && (label == own && is_unique || !plain.contains(label))
        };
        let lengths = (1..=own.chars().count()).rev();
        let mut excerpts = lengths.filter_map(|chars| known.excerpt(listed.key, chars));
        if let Some(label) = excerpts.find(|label| fits(place, label) && is_free(label)) {
            labels.push(label);
            continue;
        }
        let first = checksum(listed.key);
        let mut candidates = (first..first + MODULUS).map(|sum| longest(place, &suffix(sum)));
        let free = candidates.find(is_free);
        labels.push(free.expect("a list on the screen has fewer keys than there are checksums"));
    }
    labels
}

fn longest_label(name: &[u8], suffix: &str, fits: impl Fn(&str) -> bool) -> String {
    let label = |chars| excerpt(name, chars) + suffix;
    let whole = label(MAX_LISTED_CHARS);
    if fits(&whole) {
        return whole;
    }
    let lengths = Vec::from_iter(1..name.len().min(MAX_LISTED_CHARS));
    label(lengths.partition_point(|chars| fits(&label(*chars))))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    fn listed(keys: &[&str], is_complete: bool, known: &KnownKeys) -> Vec<String> {
        let rows = keys.iter().map(|key| ListedKey {
            key: key.as_bytes(),
            name: key.as_bytes(),
        });
        distinct_labels(&Vec::from_iter(rows), is_complete, known, |_, text| {
            text.chars().count() <= 8
        })
    }

    #[test]
    fn a_list_has_checksums_where_another_key_could_have_the_same_label() {
        let keys = ["/a/profile", "/b/profile", "/a/address", "/a"];
        for (is_complete, expected) in [
            (true, [true, true, false, false]),
            (false, [true, true, true, false]),
        ] {
            let labels = listed(&keys, is_complete, &KnownKeys::default());
            assert!(
                labels.iter().map(|label| label.contains('~')).eq(expected),
                "{labels:?}"
            );
        }
    }

    #[test]
    fn known_keys_need_no_checksums_even_if_others_are_out_of_sight() {
        let keys = ["/a/profile", "/a/address", "/b/profile"];
        assert_eq!(
            listed(&keys[..2], false, &KnownKeys::from_keys(&keys)),
            ["/a/prof…", "…address"]
        );
    }

    #[test]
    fn a_list_tells_keys_with_the_same_checksum_apart() {
        let keys = ["/ayaa/profile", "/gaxv/profile"];
        assert_eq!(checksum(keys[0].as_bytes()), checksum(keys[1].as_bytes()));
        assert_eq!(
            BTreeSet::from_iter(listed(&keys, true, &KnownKeys::default())).len(),
            2
        );
    }
}
