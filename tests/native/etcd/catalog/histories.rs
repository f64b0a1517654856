//! Random histories: compared with the model, continued from snapshots, and with compactions.

use glassraft_catalog::Catalog;
use glassraft_tests::recordings::Random;

use super::model::Model;
use super::random_requests::{CatalogRequest, apply, apply_to_model, random_request, range};
use super::range as plain_range;

const HISTORIES: u64 = 60;
const REQUESTS: usize = 150;

#[test]
fn every_response_is_the_same_as_the_models() {
    for seed in 0..HISTORIES {
        let mut random = Random::new(seed);
        let mut catalog = Catalog::new();
        let mut model = Model::new();
        for number in 0..REQUESTS {
            let request = random_request(&mut random, model.revision());
            let expected = apply_to_model(&mut model, &request);
            let (changes, response) = apply(&mut catalog, &request);
            assert_eq!(response, expected, "seed {seed}, {number}: {request:?}");
            let changed_keys: Vec<_> = changes.iter().map(|change| change.kv.key.clone()).collect();
            let model_changes = model.changes.iter();
            let newest: Vec<_> = model_changes
                .filter(|change| change.revision == catalog.revision())
                .map(|change| change.key.clone())
                .collect();
            if !changes.is_empty() {
                assert_eq!(
                    changed_keys, newest,
                    "seed {seed}, {number}: the changes of {request:?}"
                );
            }
            compare_with_model(seed, &catalog, &model);
        }
    }
}

/// Compares the revision, the leases, the kept versions and their cost.
fn compare_with_model(seed: u64, catalog: &Catalog, model: &Model) {
    assert_eq!(catalog.revision(), model.revision(), "seed {seed}");
    let leases: Vec<i64> = catalog.leases().map(|(id, _)| id).collect();
    let expected: Vec<i64> = model.leases.keys().copied().collect();
    assert_eq!(leases, expected, "seed {seed}");
    for (id, lease) in catalog.leases() {
        let keys = model.keys_of_lease(id);
        assert!(
            lease.keys().map(|key| &key.0).eq(&keys),
            "seed {seed}: lease {id}"
        );
    }
    let kept = model.changes.iter().filter(|change| model.is_kept(change));
    let found = catalog
        .changes_since(0)
        .map(|version| (version.kv.mod_revision, &version.kv.key));
    assert!(
        found.eq(kept.map(|change| (change.revision, &change.key))),
        "seed {seed}"
    );
    let versions = catalog.changes_since(0);
    let costs = versions.map(|version| 256 + version.kv.key.len() + version.kv.value.len());
    let bytes = costs.sum::<usize>() + 64 * leases.len();
    assert_eq!(catalog.cost_bytes(), bytes as u64, "seed {seed}");
}

#[test]
fn a_history_continued_from_a_snapshot_gives_the_same_catalog() {
    for seed in 0..HISTORIES {
        let mut random = Random::new(seed);
        let mut catalog = Catalog::new();
        let mut restored: Vec<Catalog> = Vec::new();
        for _ in 0..REQUESTS {
            let request = random_request(&mut random, catalog.revision());
            let (_, response) = apply(&mut catalog, &request);
            for other in &mut restored {
                let (_, same) = apply(other, &request);
                assert_eq!(same, response, "seed {seed}: {request:?}");
            }
            if random.chance(5) {
                let image = catalog.encode();
                restored.push(Catalog::decode(&image).expect("the image is valid"));
            }
        }
        for other in &restored {
            assert_eq!(*other, catalog, "seed {seed}");
            assert_eq!(other.hash(), catalog.hash(), "seed {seed}");
            assert_eq!(other.hash_kv(0), catalog.hash_kv(0), "seed {seed}");
        }
    }
}

#[test]
fn compaction_does_not_change_later_revisions() {
    let mut shorter = 0;
    for seed in 0..HISTORIES {
        let mut random = Random::new(seed);
        let mut whole = Catalog::new();
        let mut compacted = Catalog::new();
        for _ in 0..REQUESTS {
            let request = random_request(&mut random, whole.revision());
            let changed = !matches!(
                request,
                CatalogRequest::Compact(_) | CatalogRequest::Txn(_) | CatalogRequest::Range(_)
            );
            if changed {
                let (_, expected) = apply(&mut whole, &request);
                let (_, response) = apply(&mut compacted, &request);
                assert_eq!(response, expected, "seed {seed}: {request:?}");
            } else if let CatalogRequest::Compact(revision) = request {
                let _refused = compacted.compact(revision);
            }
            let read = range(&mut random, whole.revision());
            let readable = read.revision <= 0 || read.revision >= compacted.compacted();
            if readable {
                let response = compacted.range(&read);
                assert_eq!(response, whole.range(&read), "seed {seed}: {read:?}");
            }
        }
        shorter += u64::from(compacted.version_count() < whole.version_count());
    }
    assert!(shorter > HISTORIES / 2, "too few histories were compacted");
}

#[test]
fn a_clone_does_not_change_with_the_original() {
    let mut random = Random::new(7);
    let mut catalog = Catalog::new();
    let mut snapshots = Vec::new();
    for _ in 0..REQUESTS {
        let everything = plain_range("\0", "\0", 0);
        let now = catalog.range(&everything).expect("the newest revision");
        snapshots.push((catalog.clone(), now, catalog.encode()));
        apply(
            &mut catalog,
            &random_request(&mut random, snapshots[0].0.revision() + 20),
        );
    }
    for (snapshot, then, image) in snapshots {
        assert_eq!(snapshot.range(&plain_range("\0", "\0", 0)), Ok(then));
        assert_eq!(snapshot.encode(), image);
    }
}

#[test]
fn a_damaged_snapshot_never_decodes_to_the_same_catalog() {
    let mut random = Random::new(3);
    let mut catalog = Catalog::new();
    for _ in 0..40 {
        let request = random_request(&mut random, catalog.revision());
        apply(&mut catalog, &request);
    }
    let image = catalog.encode();
    for index in 0..image.len() {
        assert_ne!(
            Catalog::decode(&image[..index]),
            Some(catalog.clone()),
            "cut at {index}"
        );
        let mut damaged = image.clone();
        damaged[index] ^= 1 << random.below(8);
        if let Some(other) = Catalog::decode(&damaged) {
            assert_ne!(other, catalog, "byte {index} has no meaning");
            // A catalog that was decoded must not panic, whatever it contains.
            for _ in 0..3 {
                let request = random_request(&mut random, other.revision().min(1_000));
                apply(&mut other.clone(), &request);
            }
        }
    }
}
