//! Which keys take up the room in a backup. The outline contains none of their values.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use glassraft_base::etcd_api::{AlarmType, Version};
use glassraft_base::kubernetes::Head;
use glassraft_base::text::shorten;
use glassraft_catalog::StoredCatalog;

/// How many of the largest groups are listed.
pub const MAX_GROUPS: usize = 200;

/// How many of the largest keys are listed.
pub const MAX_ROWS: usize = 50_000;

/// The longest key or name.
const MAX_CHARS: usize = 200;

/// How much room a set of keys takes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Usage {
    /// The number of keys that exist at the last revision.
    pub keys: u64,
    /// The number of versions that no compaction has removed, including deletions and the versions of deleted keys.
    pub versions: u64,
    /// The size of the keys and values of all versions.
    pub bytes: u64,
}

impl Usage {
    fn add(&mut self, version: &Version) {
        self.versions += 1;
        self.bytes += (version.kv.key.len() + version.kv.value.len()) as u64;
    }
}

/// The keys with one beginning: `/registry/pods/`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Group {
    /// The common prefix; empty for keys that have no folder.
    pub prefix: String,
    pub usage: Usage,
}

/// A key that exists.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyRow {
    pub key: String,
    /// The length of the prefix of the key's group.
    prefix_bytes: usize,
    /// `Deployment default/web`, if its value is an object of Kubernetes that is not encrypted.
    pub object: Option<String>,
    /// The revision of the key's last change.
    pub revision: i64,
    pub usage: Usage,
}

impl KeyRow {
    /// The prefix of the key's group.
    #[must_use]
    pub fn prefix(&self) -> &str {
        self.key.get(..self.prefix_bytes).unwrap_or_default()
    }
}

/// The statistics of a backup. Its lists begin with the largest item.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outline {
    pub file_bytes: u64,
    /// Whether the hash at the end of the file is wrong.
    pub is_changed: bool,
    pub revision: i64,
    /// The revision of the last compaction.
    pub compacted: Option<i64>,
    pub leases: u64,
    /// The names of the active alarms, such as `NOSPACE` and `CORRUPT`.
    pub alarms: Vec<String>,
    pub usage: Usage,
    pub groups: Vec<Group>,
    pub rows: Vec<KeyRow>,
}

impl Outline {
    pub(super) fn of(stored: &StoredCatalog, file_bytes: u64) -> Self {
        let catalog = &stored.catalog;
        let mut usage = Usage::default();
        let mut by_prefix = BTreeMap::<&[u8], Usage>::new();
        for version in catalog.changes_since(0) {
            usage.add(version);
            by_prefix
                .entry(prefix(&version.kv.key))
                .or_default()
                .add(version);
        }
        let mut keys = Vec::new();
        for newest in catalog.iter() {
            let mut own = Usage {
                keys: 1,
                ..Usage::default()
            };
            catalog
                .history(&newest.kv.key)
                .for_each(|version| own.add(version));
            by_prefix.entry(prefix(&newest.kv.key)).or_default().keys += 1;
            keys.push((&newest.kv, own));
        }
        usage.keys = keys.len() as u64;
        keys.sort_by_key(|(_, own)| Reverse(own.bytes));
        let rows = keys.into_iter().take(MAX_ROWS).map(|(kv, own)| KeyRow {
            key: text(&kv.key),
            prefix_bytes: text(prefix(&kv.key)).len(),
            object: Head::read(&kv.key, &kv.value).map(|head| object(&head)),
            revision: kv.mod_revision,
            usage: own,
        });
        let mut groups = Vec::from_iter(by_prefix);
        groups.sort_by_key(|(_, own)| Reverse(own.bytes));
        let largest = groups.into_iter().take(MAX_GROUPS);
        let alarms = [
            (AlarmType::NoSpace, "NOSPACE"),
            (AlarmType::Corrupt, "CORRUPT"),
        ]
        .into_iter();
        let active = alarms.filter(|(alarm, _)| catalog.has_alarm(*alarm));
        Self {
            file_bytes,
            is_changed: stored.is_changed,
            revision: catalog.revision(),
            compacted: Some(catalog.compacted()).filter(|revision| *revision > 0),
            leases: catalog.leases().count() as u64,
            alarms: active.map(|(_, name)| name.to_owned()).collect(),
            usage,
            groups: largest
                .map(|(start, own)| Group {
                    prefix: text(start),
                    usage: own,
                })
                .collect(),
            rows: rows.collect(),
        }
    }
}

/// The first folder of a key. In Kubernetes, it is that of the resource, which may follow a group with a dot in its name.
fn prefix(key: &[u8]) -> &[u8] {
    let depth = match key.strip_prefix(b"/registry/") {
        Some(rest)
            if rest
                .iter()
                .take_while(|byte| **byte != b'/')
                .any(|byte| *byte == b'.') =>
        {
            3
        }
        Some(_) => 2,
        None => 1,
    };
    let ends = key
        .iter()
        .enumerate()
        .skip(1)
        .filter(|(_, byte)| **byte == b'/');
    ends.take(depth).last().map_or(&[], |(end, _)| &key[..=end])
}

fn object(head: &Head) -> String {
    let slash = if head.namespace.is_empty() { "" } else { "/" };
    text(format!("{} {}{slash}{}", head.kind, head.namespace, head.name).as_bytes())
}

/// Bytes as a short text. Control characters are replaced, because the text is also printed to terminals.
fn text(bytes: &[u8]) -> String {
    let lossy = String::from_utf8_lossy(bytes);
    shorten(&lossy.replace(char::is_control, "\u{fffd}"), MAX_CHARS)
}
