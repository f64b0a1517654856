//! Which keys are worth showing, if there is room for a few.

use std::cmp::Reverse;

use bytes::Bytes;

use glassraft_base::etcd_api::KeyValue;
use glassraft_base::kubernetes::{self, Head};
use glassraft_run::{Asked, Frame, NodeFrame};
use glassraft_world::raft_log::LogEntry;

use super::Subject;

/// How many objects of Kubernetes are compared, if the log does not name enough.
const MAX_SEARCHED_KEYS: usize = 1_000;

/// How many of the last entries of a log are searched for a second key.
const MAX_SEARCHED_ENTRIES: usize = 32;

/// Whether a value alone would not tell what is written, because the catalogs, the ends of the logs and the latest requests have more
/// than one key, or because it is a bare number.
#[must_use]
pub fn writes_need_keys(frame: &Frame) -> bool {
    let mut first: Option<Vec<u8>> = None;
    let mut is_second = |key: &[u8]| first.get_or_insert_with(|| key.to_vec()).as_slice() != key;
    // A write that a follower forwards is in no log yet.
    for exchange in frame.exchanges() {
        if let Asked::Write(value) = &exchange.asked
            && (is_second(&exchange.key) || is_number(value))
        {
            return true;
        }
    }
    let mut searched = Vec::new();
    frame.nodes.iter().any(|node| {
        // Nodes that have come equally far have the same keys.
        let progress = (last_term_and_index(node), node.applied_index());
        if searched.contains(&progress) {
            return false;
        }
        searched.push(progress);
        let mut names = node.contents.iter().flat_map(|contents| contents.keys(2));
        let mut own = node.keyspace.first_keys(2).into_iter();
        let mut entries = node.newest_entries().take(MAX_SEARCHED_ENTRIES);
        names.any(|name| is_second(name.as_bytes()))
            || own.any(|key| is_second(key))
            || entries.any(|entry| {
                let subject = Subject::of_entry(entry);
                subject.written_key().is_some_and(&mut is_second) || writes_number(&subject)
            })
    })
}

/// Whether a client writes a number, which could be taken for an index, a term or a count.
#[must_use]
pub fn writes_number(subject: &Subject) -> bool {
    subject.place().is_none() && subject.value().is_some_and(is_number)
}

fn is_number(value: &[u8]) -> bool {
    let is_numeric = |byte: &u8| byte.is_ascii_digit() || b"+-.,".contains(byte);
    !value.is_empty() && value.iter().all(is_numeric)
}

/// The keys that were written last, the newest first. While simulated clients write all the time, these
/// are the first keys of the catalog, so that they stay the same.
#[must_use]
pub fn recent_keys(frame: &Frame, max: usize) -> Vec<Bytes> {
    let mut keys: Vec<Bytes> = Vec::new();
    let is_busy = frame.workload.clients > 0;
    let newest = frame
        .nodes
        .iter()
        .max_by_key(|node| last_term_and_index(node));
    if !is_busy && let Some(node) = newest {
        for entry in node.newest_entries() {
            if keys.len() >= max {
                return keys;
            }
            let subject = Subject::of_entry(entry);
            // Owned objects are skipped too, because the many pods of a deployment would crowd out the deployment itself.
            if frame.is_background(&subject) || frame.is_about_owned_object(&subject) {
                continue;
            }
            if let Some(key) = subject
                .written_key()
                .filter(|key| !keys.iter().any(|known| known == key))
            {
                keys.push(Bytes::copy_from_slice(key));
            }
        }
    }
    let fullest = frame.nodes.iter().max_by_key(|node| node.applied_index());
    for key in fullest.iter().flat_map(|node| older_keys(node, max)) {
        if keys.len() >= max {
            break;
        }
        if !keys.contains(&key) {
            keys.push(key);
        }
    }
    keys
}

fn last_term_and_index(node: &NodeFrame) -> (u64, u64) {
    let last = node.last_index();
    (node.entry(last).map_or(0, LogEntry::term), last)
}

/// Keys of a catalog that the log no longer names: the first ones, or the newest objects of Kubernetes.
fn older_keys(node: &NodeFrame, max: usize) -> Vec<Bytes> {
    if let Some(contents) = &node.contents {
        return contents.keys(max).into_iter().map(Bytes::from).collect();
    }
    if !node.has_kubernetes() {
        return node.keyspace.first_keys(max).into_iter().cloned().collect();
    }
    let versions = node.keyspace.values().take(MAX_SEARCHED_KEYS);
    // What Kubernetes writes for itself is worth showing only while there is nothing else.
    let is_background = |kv: &&KeyValue| kubernetes::is_background(&kv.key, &kv.value);
    let (background, users): (Vec<_>, Vec<_>) =
        versions.map(|version| &version.kv).partition(is_background);
    let mut kvs = if users.is_empty() { background } else { users };
    kvs.sort_by_cached_key(|kv| {
        (
            Head::read(&kv.key, &kv.value).is_some_and(|head| head.is_owned),
            Reverse(kv.mod_revision),
        )
    });
    kvs.into_iter().map(|kv| kv.key.clone()).collect()
}
