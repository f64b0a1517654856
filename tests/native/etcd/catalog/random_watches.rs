//! Random histories with watchers. The events of a watcher must lead from the keys at its start to
//! the keys at its end.

use std::collections::BTreeMap;

use glassraft_base::etcd_api::{Event, KeyValue, WatchCreateRequest};
use glassraft_tests::recordings::Random;
use prost::bytes::Bytes;

use super::model::{KeyChange, Model, is_within};
use super::random_requests::{apply, apply_to_model, random_request, revision};
use super::watched_catalog::{WatchedCatalog, create};

/// A watcher and its received events.
struct Watcher {
    id: i64,
    key: Bytes,
    range_end: Bytes,
    start: i64,
    events: Vec<Event>,
    last_message: i64,
    canceled: bool,
    /// Set when the watcher has caught up: the changes that were compacted by then.
    caught_up: Option<Vec<KeyChange>>,
}

#[test]
fn watchers_receive_every_change_that_was_not_compacted() {
    for seed in 0..60 {
        run_with_watchers(seed);
    }
}

fn run_with_watchers(seed: u64) {
    let mut random = Random::new(seed);
    let mut watched = WatchedCatalog::default();
    let mut model = Model::new();
    let mut watchers: Vec<Watcher> = Vec::new();
    for _ in 0..200 {
        let request = random_request(&mut random, model.revision());
        apply_to_model(&mut model, &request);
        watched.apply(|catalog| apply(catalog, &request).0);
        if random.chance(10) {
            watchers.push(create_watcher(&mut random, &mut watched, model.revision()));
        }
        if random.chance(20) {
            catch_up(&mut watched, &model, &mut watchers);
        }
        receive(&mut watched, &mut watchers, seed);
    }
    catch_up(&mut watched, &model, &mut watchers);
    receive(&mut watched, &mut watchers, seed);
    assert!(
        watchers.iter().any(|watcher| watcher.events.len() > 20),
        "seed {seed}: no watcher received many events"
    );
    for watcher in &watchers {
        check_watcher(watcher, &model, seed);
    }
}

fn create_watcher(random: &mut Random, watched: &mut WatchedCatalog, newest: i64) -> Watcher {
    let (key, range_end) = [("a", ""), ("a", "c"), ("b", "\0"), ("\0", "\0")][random.index(4)];
    // Negative revisions have a test of their own.
    let start_revision = match revision(random, newest) {
        -1 => 0,
        start_revision => start_revision,
    };
    watched.create(WatchCreateRequest {
        start_revision,
        prev_kv: true,
        ..create(key, range_end)
    });
    let created = watched.responses.pop().expect("a creation is answered");
    assert!(created.created && !created.canceled);
    let start = if start_revision == 0 {
        newest + 1
    } else {
        start_revision
    };
    Watcher {
        id: created.watch_id,
        key: key.into(),
        range_end: range_end.into(),
        start,
        events: Vec::new(),
        last_message: 0,
        canceled: false,
        caught_up: (start > newest).then(Vec::new),
    }
}

/// A watcher of an old revision receives the versions that exist when it catches up.
fn catch_up(watched: &mut WatchedCatalog, model: &Model, watchers: &mut [Watcher]) {
    for watcher in watchers
        .iter_mut()
        .filter(|watcher| watcher.caught_up.is_none())
    {
        let past = model
            .changes
            .iter()
            .filter(|change| change.revision >= watcher.start);
        let compacted_changes = past
            .filter(|change| !model.is_kept(change))
            .cloned()
            .collect();
        watcher.caught_up = Some(compacted_changes);
    }
    watched.catch_up();
}

fn receive(watched: &mut WatchedCatalog, watchers: &mut [Watcher], seed: u64) {
    for response in watched.responses.drain(..) {
        let watcher = watchers
            .iter_mut()
            .find(|watcher| watcher.id == response.watch_id)
            .expect("the watcher was created");
        assert!(
            !watcher.canceled,
            "seed {seed}: a canceled watcher received a response"
        );
        watcher.canceled = response.header.is_some_and(|header| header.revision == 0);
        assert_eq!(response.canceled, response.compact_revision != 0);
        let revision = |event: &Event| event.kv.as_ref().map_or(0, |kv| kv.mod_revision);
        let revisions: Vec<i64> = response.events.iter().map(revision).collect();
        assert!(
            revisions.is_sorted() && watcher.canceled == revisions.is_empty(),
            "seed {seed}: {revisions:?}"
        );
        if let (Some(first), Some(last)) = (revisions.first(), revisions.last()) {
            assert!(
                *first > watcher.last_message,
                "seed {seed}: a revision was split between two responses"
            );
            watcher.last_message = *last;
        }
        watcher.events.extend(response.events);
    }
}

fn check_watcher(watcher: &Watcher, model: &Model, seed: u64) {
    let what = format!("seed {seed}, watcher {} from {}", watcher.id, watcher.start);
    let compacted_changes = watcher
        .caught_up
        .as_ref()
        .expect("every watcher has caught up");
    if watcher.canceled {
        assert!(
            watcher.events.is_empty() && watcher.start < model.compacted,
            "{what}"
        );
        return;
    }
    let wanted = |change: &&KeyChange| {
        change.revision >= watcher.start
            && is_within(&change.key, &watcher.key, &watcher.range_end)
            && !compacted_changes.contains(change)
    };
    let changes: Vec<&KeyChange> = model.changes.iter().filter(wanted).collect();
    assert_eq!(watcher.events.len(), changes.len(), "{what}");
    for (event, change) in watcher.events.iter().zip(&changes) {
        let kv = event.kv.as_ref().expect("an event has a key");
        assert_eq!(
            (&kv.key, kv.mod_revision),
            (&change.key, change.revision),
            "{what}"
        );
        assert_eq!(
            (event.r#type == 0).then_some(kv),
            change.after.as_ref(),
            "{what}"
        );
        // `prev_kv` is the value before the revision, even if the transaction changed the key more
        // than once. A created key has none, even if the same transaction deleted it before.
        let is_created = event.r#type == 0 && kv.create_revision == kv.mod_revision;
        let before = if is_created {
            None
        } else {
            model.keyspace(change.revision - 1).get(&change.key)
        };
        let is_readable = change.revision > model.compacted;
        if event.prev_kv.is_some() || is_readable {
            assert_eq!(event.prev_kv.as_ref(), before, "{what}: before {change:?}");
        }
    }
    // The keys before the start, changed by the received events, must be the current keys.
    let initial_revision = (watcher.start - 1).clamp(1, model.revision());
    let mut keyspace = keys_of(model, initial_revision, watcher);
    for event in &watcher.events {
        let kv = event.kv.clone().expect("an event has a key");
        match event.r#type {
            0 => keyspace.insert(kv.key.clone(), kv),
            _ => keyspace.remove(&kv.key),
        };
    }
    if compacted_changes.is_empty() {
        assert_eq!(
            keyspace,
            keys_of(model, model.revision(), watcher),
            "{what}"
        );
    }
}

fn keys_of(model: &Model, revision: i64, watcher: &Watcher) -> BTreeMap<Bytes, KeyValue> {
    let all = model.keyspace(revision).iter();
    let keys_of = all.filter(|(key, _)| is_within(key, &watcher.key, &watcher.range_end));
    keys_of.map(|(key, kv)| (key.clone(), kv.clone())).collect()
}
