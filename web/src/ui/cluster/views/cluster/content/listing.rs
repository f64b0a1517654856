//! Which keys have rows in the catalogs.

use std::rc::Rc;

use glassraft_lessons::visible_data::WantedKeys;
use glassraft_run::{Frame, KeyIndex};

/// The part of the enlarged catalogs that the user looks at.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::ui::cluster::views) struct Browsing {
    pub(in crate::ui::cluster::views) prefix: String,
    pub(in crate::ui::cluster::views) only_differences: bool,
    /// The number of rows that have been scrolled out at the top.
    pub(in crate::ui::cluster::views) scrolled: usize,
}

/// The keys in sight, in the order of the store.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::ui::cluster::views) struct Listing {
    pub(in crate::ui::cluster::views) keys: Vec<Rc<[u8]>>,
    /// The number of keys in sight that at least one node has.
    pub(in crate::ui::cluster::views) shown: usize,
    /// The number of keys that at least one node has, whether in sight or not.
    pub(in crate::ui::cluster::views) total: usize,
    /// The number of keys on which the nodes differ.
    pub(in crate::ui::cluster::views) differing: usize,
    /// The number of further rows that scrolling reaches.
    pub(in crate::ui::cluster::views) overflow: usize,
    /// The place of the caption's key among all rows.
    pub(in crate::ui::cluster::views) subject: Option<usize>,
}

fn exists(index: &KeyIndex, key: &[u8]) -> bool {
    index
        .all()
        .binary_search_by(|other| other[..].cmp(key))
        .is_ok()
}

impl Listing {
    fn new(index: &KeyIndex, mut keys: Vec<Rc<[u8]>>) -> Self {
        keys.sort();
        Self {
            shown: keys.iter().filter(|key| exists(index, key)).count(),
            total: index.all().len(),
            differing: index.differing().len(),
            keys,
            ..Self::default()
        }
    }

    /// The most important keys, for so many rows.
    pub(super) fn compact(
        frame: &Frame,
        index: &KeyIndex,
        wanted: &WantedKeys,
        rows: usize,
    ) -> Self {
        let mut keys = wanted.first(rows);
        // Kubernetes has hundreds of keys of its own.
        let others = index
            .differing()
            .iter()
            .take(rows)
            .chain(index.all().iter().take(rows));
        for key in others
            .filter(|_| !frame.has_kubernetes())
            .map(|key| Rc::from(&key[..]))
        {
            if keys.len() < rows && !keys.contains(&key) {
                keys.push(key);
            }
        }
        Self::new(index, keys)
    }

    /// So many rows of all keys. The `current` keys have rows even if they are yet to be written, or have just been deleted.
    pub(super) fn enlarged(
        index: &KeyIndex,
        browsing: &Browsing,
        mut current: Vec<Rc<[u8]>>,
        subject: Option<&[u8]>,
        rows: usize,
    ) -> Self {
        let prefix = browsing.prefix.as_bytes();
        let all = if browsing.only_differences {
            index.differing()
        } else {
            index.all()
        };
        let from_prefix = &all[all.partition_point(|key| key[..] < *prefix)..];
        let stored = &from_prefix[..from_prefix.partition_point(|key| key.starts_with(prefix))];
        current.retain(|key| {
            key.starts_with(prefix) && !browsing.only_differences && !exists(index, key)
        });
        current.sort();
        current.dedup();
        let place = |key: &[u8]| {
            stored.partition_point(|other| other[..] < *key)
                + current.partition_point(|other| **other < *key)
        };
        let overflow = (stored.len() + current.len()).saturating_sub(rows);
        let first = browsing.scrolled.min(overflow);
        let passed = current.partition_point(|key| place(key) < first);
        let mut keys = current[passed..].to_vec();
        keys.extend(
            stored[first - passed..]
                .iter()
                .take(rows)
                .map(|key| Rc::from(&key[..])),
        );
        keys.sort();
        keys.truncate(rows);
        Self {
            overflow,
            subject: subject.filter(|key| key.starts_with(prefix)).map(place),
            ..Self::new(index, keys)
        }
    }
}

#[cfg(test)]
mod tests {
    use glassraft_console::BlockingConsole;
    use glassraft_world::Setup;

    use super::*;

    #[test]
    fn scrolling_and_filters_reach_every_key_in_its_order() {
        let mut console = BlockingConsole::new(Setup::default(), 7).unwrap();
        console.run_line("until leader; etcdctl put c 1; etcdctl put b2 1; etcdctl put a 1; sleep 1; kill n5; sleep 3");
        console.run_line("etcdctl put b1 1; etcdctl del c; sleep 1");
        let mut index = KeyIndex::default();
        index.update(console.run().frame());
        for (prefix, only_differences, scrolled, expected) in [
            ("", false, 0, "a b"),
            ("", false, 1, "b b1"),
            ("", false, 2, "b1 b2"),
            ("", false, 99, "b2 c"),
            ("b", false, 99, "b1 b2"),
            ("", true, 0, "b1 c"),
            ("c", true, 0, "c"),
            ("z", false, 3, ""),
        ] {
            let browsing = Browsing {
                prefix: prefix.to_owned(),
                only_differences,
                scrolled,
            };
            let listing = Listing::enlarged(&index, &browsing, vec![Rc::from(&b"b"[..])], None, 2);
            assert_eq!(
                listing.keys.join(&b' '),
                expected.as_bytes(),
                "seed 7, {browsing:?}"
            );
            assert_eq!((listing.total, listing.differing), (4, 2));
        }
    }
}
