//! The revisions of a cluster's store: what each changed, and what clients were told.

use std::collections::{BTreeMap, VecDeque};

use bytes::Bytes;

use glassraft_base::NodeId;
use glassraft_base::etcd_api::{Changes, HashKvResponse, KeyValue, Request, Response, Version};
use glassraft_world::EventId;
use glassraft_world::promises::{Evidence, Promise, Reporter};

use super::digest;

/// The maximum size of the remembered revisions. Older ones are forgotten, and a check that needs them is undecided.
const MAX_BYTES: usize = 16 << 20;

/// The size of a change without its key and value.
const OVERHEAD_BYTES: usize = 128;

/// The maximum number of acknowledged writes and of hashes that are remembered, newest first.
const MAX_RESPONSES: usize = 10_000;

/// The revision of the first change of an empty store.
const FIRST_REVISION: i64 = 2;

/// A revision, as the first node applied it.
#[derive(Clone, Debug)]
struct Revision {
    changes: Changes,
    digest: u64,
    node: NodeId,
    at: EventId,
}

/// A put of which a client was told the revision.
#[derive(Clone, Debug)]
struct AcknowledgedPut {
    key: Bytes,
    /// The value that was written; `None` if the put kept the old value.
    value: Option<Bytes>,
    at: EventId,
}

/// The revisions of a store.
#[derive(Clone, Debug, Default)]
pub(super) struct RevisionLog {
    /// The number of the first remembered revision.
    first: i64,
    /// The last revision that was dropped for lack of room.
    forgotten: i64,
    revisions: VecDeque<Revision>,
    bytes: usize,
    acknowledged: BTreeMap<i64, AcknowledgedPut>,
    /// The highest revision in a response to a client, and the event of the response.
    newest_told: Option<(i64, EventId)>,
    /// The last revision that a client has compacted. Its deletions, and older ones, may be gone.
    compacted: i64,
    /// The first hash of each pair of a revision and the compacted revision.
    hashes: BTreeMap<(i64, i64), (u32, NodeId)>,
}

impl RevisionLog {
    /// The last revision that a node has applied.
    fn last(&self) -> i64 {
        self.first + i64::try_from(self.revisions.len()).unwrap_or(i64::MAX) - 1
    }

    /// Whether a revision was dropped for lack of room.
    pub(super) fn has_forgotten(&self, revision: i64) -> bool {
        (1..=self.forgotten).contains(&revision)
    }

    fn get(&self, revision: i64) -> Option<&Revision> {
        let offset = revision.checked_sub(self.first)?;
        self.revisions.get(usize::try_from(offset).ok()?)
    }

    /// The changes from one revision to another, both included; `None` if some are not remembered, or
    /// compacted.
    pub(super) fn changes(&self, first: i64, last: i64) -> Option<impl Iterator<Item = &Version>> {
        let first = first.max(FIRST_REVISION);
        let is_known = first >= self.first && first > self.compacted && last <= self.last();
        let revisions = (first..=last).filter_map(|revision| self.get(revision));
        is_known
            .then(|| revisions.flat_map(|revision| revision.changes.iter().map(|change| &**change)))
    }

    /// Whether a key had this pair at the pair's own revision. A forgotten revision counts as correct.
    pub(super) fn had(&self, pair: &KeyValue) -> bool {
        self.get(pair.mod_revision).is_none_or(|revision| {
            let mut changes = revision.changes.iter();
            changes.any(|change| !change.deleted && change.kv == *pair)
        })
    }

    /// Records and checks the changes of an entry that a node has applied.
    pub(super) fn apply(&mut self, node: NodeId, changes: &Changes, report: &mut Reporter<'_>) {
        let Some(revision) = changes.last().map(|change| change.kv.mod_revision) else {
            return;
        };
        self.check_acknowledged(revision, changes, node, report);
        if self.has_forgotten(revision) {
            report.undecided(Promise::SameRevisions);
        }
        let digest = digest::changes(changes.iter().map(|change| &**change));
        match self.get(revision) {
            Some(known) if known.digest != digest => {
                let evidence = Evidence::from(format!(
                    "revision {revision} contains different changes on {node} and {}",
                    known.node
                ))
                .citing(known.at);
                report.violation(Promise::SameRevisions, evidence);
            }
            None if revision > self.last() => self.add(
                revision,
                Revision {
                    changes: changes.clone(),
                    digest,
                    node,
                    at: report.event,
                },
            ),
            _ => {}
        }
    }

    fn add(&mut self, number: i64, revision: Revision) {
        if number != self.last() + 1 || self.revisions.is_empty() {
            self.revisions.clear();
            self.bytes = 0;
            self.first = number;
        }
        self.bytes += size(&revision.changes);
        self.revisions.push_back(revision);
        while self.bytes > MAX_BYTES
            && let Some(oldest) = self.revisions.pop_front()
        {
            self.bytes -= size(&oldest.changes);
            self.forgotten = self.first;
            self.first += 1;
        }
    }

    fn check_acknowledged(
        &self,
        revision: i64,
        changes: &Changes,
        node: NodeId,
        report: &mut Reporter<'_>,
    ) {
        if let Some(put) = self.acknowledged.get(&revision)
            && !put.is_in(changes)
        {
            report.violation(Promise::Durability, write_lost(revision, put.at, node));
        }
    }

    /// The highest revision in a response to a client, and the event of the response.
    pub(super) fn newest_told(&self) -> Option<(i64, EventId)> {
        self.newest_told
    }

    /// Records and checks a node's response to a client.
    pub(super) fn respond(
        &mut self,
        node: NodeId,
        request: &Request,
        response: &Response,
        report: &mut Reporter<'_>,
    ) {
        let told = response.header().map_or(0, |header| header.revision);
        let newest = self
            .newest_told
            .map_or(FIRST_REVISION - 1, |(newest, _)| newest);
        if told > newest {
            self.newest_told = Some((told, report.event));
        }
        match (request, response) {
            (Request::Put(put), Response::Put(done)) => {
                let revision = done.header.as_ref().map_or(0, |header| header.revision);
                let acknowledged = AcknowledgedPut {
                    key: put.key.clone(),
                    value: (!put.ignore_value).then(|| put.value.clone()),
                    at: report.event,
                };
                self.acknowledged.insert(revision, acknowledged);
                if self.acknowledged.len() > MAX_RESPONSES {
                    self.acknowledged.pop_first();
                }
                if self.has_forgotten(revision) {
                    report.undecided(Promise::Durability);
                }
                if let Some(known) = self.get(revision) {
                    self.check_acknowledged(revision, &known.changes, known.node, report);
                }
            }
            (Request::HashKv(_), Response::HashKv(hash)) => self.compare_hash(node, hash, report),
            (Request::Compaction(compaction), Response::Compaction(_)) => {
                self.compacted = self.compacted.max(compaction.revision);
            }
            _ => {}
        }
    }

    fn compare_hash(&mut self, node: NodeId, hash: &HashKvResponse, report: &mut Reporter<'_>) {
        let revision = hash.hash_revision;
        // The hash that a compaction keeps counts a deletion at its revision in another way than a later one.
        let deletes = |known: &Revision| known.changes.iter().any(|change| change.deleted);
        if self.get(revision).is_some_and(deletes) {
            return;
        }
        let first = self.hashes.entry((revision, hash.compact_revision));
        let (first, first_node) = *first.or_insert((hash.hash, node));
        if first != hash.hash {
            let evidence =
                format!("{node} and {first_node} have different hashes for revision {revision}");
            report.violation(Promise::SameRevisions, evidence);
        }
        if self.hashes.len() > MAX_RESPONSES {
            self.hashes.pop_first();
        }
    }
}

impl AcknowledgedPut {
    fn is_in(&self, changes: &Changes) -> bool {
        changes.iter().any(|change| {
            let is_same_value = self
                .value
                .as_ref()
                .is_none_or(|value| *value == change.kv.value);
            !change.deleted && change.kv.key == self.key && is_same_value
        })
    }
}

pub(super) fn write_lost(revision: i64, acknowledged_at: EventId, node: NodeId) -> Evidence {
    Evidence::from(format!("revision {revision} was acknowledged"))
        .citing(acknowledged_at)
        .then(format!(", but {node} has lost it"))
}

fn size(changes: &Changes) -> usize {
    let pairs = changes.iter().map(|change| &change.kv);
    pairs
        .map(|kv| OVERHEAD_BYTES + kv.key.len() + kv.value.len())
        .sum()
}
