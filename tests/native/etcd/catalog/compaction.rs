//! Compaction, with the example from the start of etcd's `mvcc/key_index.go`.

use glassraft_base::etcd_api::Error;
use glassraft_catalog::Catalog;

use super::{do_delete, do_put, keys, range};

/// A key with two generations. All revisions are one higher than in etcd's example, because an
/// empty catalog has revision 1.
fn two_generations() -> Catalog {
    let mut catalog = Catalog::new();
    do_put(&mut catalog, "foo", "2");
    do_put(&mut catalog, "foo", "3");
    do_delete(&mut catalog, "foo", "");
    do_put(&mut catalog, "foo", "5");
    do_delete(&mut catalog, "foo", "");
    catalog
}

fn kept_after(revision: i64) -> Vec<i64> {
    let mut catalog = two_generations();
    catalog.compact(revision).expect("the revision exists");
    let by_key: Vec<i64> = catalog.history(b"foo").map(|v| v.kv.mod_revision).collect();
    let by_revision: Vec<i64> = catalog
        .changes_since(0)
        .map(|v| v.kv.mod_revision)
        .collect();
    assert_eq!(by_key, by_revision);
    assert_eq!(catalog.version_count(), by_key.len());
    by_key
}

#[test]
fn compaction_keeps_the_newest_version_of_existing_keys() {
    assert_eq!(kept_after(1), [2, 3, 4, 5, 6]);
    assert_eq!(kept_after(2), [2, 3, 4, 5, 6]);
    assert_eq!(kept_after(3), [3, 4, 5, 6]);
    // The deletion in the compacted revision is kept.
    assert_eq!(kept_after(4), [4, 5, 6]);
    assert_eq!(kept_after(5), [5, 6]);
    assert_eq!(kept_after(6), [6]);
}

#[test]
fn stepwise_compaction_keeps_the_same_versions() {
    for last in 1..=6 {
        let mut catalog = two_generations();
        for revision in 0..=last {
            catalog.compact(revision).expect("the revisions ascend");
        }
        let kept: Vec<i64> = catalog
            .changes_since(0)
            .map(|v| v.kv.mod_revision)
            .collect();
        assert_eq!(kept, kept_after(last), "up to {last}");
    }
}

#[test]
fn revisions_below_the_compacted_one_cannot_be_read() {
    let mut catalog = two_generations();
    catalog.compact(3).expect("the revision exists");
    let at = |revision| keys(&catalog, &range("foo", "", revision));
    assert_eq!(at(2), Err(Error::Compacted));
    assert_eq!(at(3), Ok(vec![("foo".to_owned(), 3)]));
    assert_eq!(at(4), Ok(Vec::new()));
    assert_eq!(at(7), Err(Error::FutureRevision));
    assert_eq!(at(0), at(6));
}

#[test]
fn revision_0_can_be_compacted_once() {
    let mut catalog = Catalog::new();
    assert_eq!(catalog.compacted(), -1);
    assert_eq!(catalog.compact(2), Err(Error::FutureRevision));
    assert_eq!(catalog.compact(-1), Err(Error::Compacted));
    assert_eq!(catalog.compact(0), Ok(()));
    assert_eq!(catalog.compact(0), Err(Error::Compacted));
    assert_eq!(Catalog::decode(&catalog.encode()), Some(catalog));
}

#[test]
fn compacted_versions_cost_nothing() {
    let mut catalog = Catalog::new();
    for number in 0..1_000 {
        do_put(&mut catalog, &format!("k{}", number % 10), "value");
    }
    let newest = catalog.revision();
    catalog.compact(newest).expect("the revision exists");
    assert_eq!(catalog.version_count(), 10);
    assert_eq!(catalog.cost_bytes(), 10 * (256 + 2 + 5));
    do_delete(&mut catalog, "k", "l");
    catalog.compact(newest + 1).expect("the revision exists");
    assert_eq!(catalog.iter().count(), 0);
    // The next compaction removes the deletions in the compacted revision.
    assert_eq!(catalog.version_count(), 10);
    do_put(&mut catalog, "other", "");
    do_delete(&mut catalog, "other", "");
    catalog.compact(newest + 3).expect("the revision exists");
    assert_eq!(catalog.version_count(), 1);
}
