//! Converts between the entries and snapshots of real nodes and their plain values.

use std::rc::Rc;

use raft::eraftpb::Entry;

use super::entries::{Content, EntryId, Members, SnapshotId};
use super::values::Envelope;
use crate::configuration::{decode_configuration, encode};
use crate::log::Snapshot;
use crate::rpc::Rpc;
use crate::store::RaftContents;

/// The commands of all entries so far. There are at most two for each index and term.
#[derive(Default)]
pub(super) struct Commands(Vec<Vec<u8>>);

impl Commands {
    pub(super) fn id(&mut self, term: u64, data: &[u8]) -> EntryId {
        let content = match (0..).zip(&self.0).find(|(_, command)| *command == data) {
            Some((number, _)) => Content::Command(number),
            None => {
                let Some(configuration) = decode_configuration(data) else {
                    self.0.push(data.to_vec());
                    return self.id(term, data);
                };
                Content::Members(Members::of(&configuration))
            }
        };
        EntryId { term, content }
    }

    pub(super) fn rpc(&self, message: &Envelope) -> Rpc {
        let entry = |index, id: &EntryId| {
            let data = match id.content {
                Content::Command(number) => self.0[number as usize].clone(),
                Content::Members(members) => encode(&members.configuration()),
            };
            Entry {
                index,
                term: id.term,
                data: data.into(),
                ..Entry::default()
            }
        };
        // Only clients look at the state machine.
        let snapshot = |id: &SnapshotId| {
            Rc::new(Snapshot::new(
                id.index(),
                id.term,
                Rc::new(id.members.configuration()),
                RaftContents::default(),
            ))
        };
        Rpc::new(message.term, message.body.map(entry, snapshot))
    }
}

/// The entries up to an index.
pub(super) fn through(entries: &[EntryId], index: u64) -> impl Iterator<Item = EntryId> {
    (0..index).zip(entries).map(|(_, entry)| *entry)
}

/// The value of a snapshot that was made from these entries.
pub(super) fn snapshot_id(snapshot: &Snapshot, entries: &[EntryId]) -> SnapshotId {
    SnapshotId {
        entries: through(entries, snapshot.index).collect(),
        term: snapshot.term,
        members: Members::of(&snapshot.configuration),
    }
}
