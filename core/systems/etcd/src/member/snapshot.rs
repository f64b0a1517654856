//! Snapshots: the state of a node after an entry, on a disk or in a message.

use std::rc::Rc;

use prost::Message as _;
use raft::eraftpb::{ConfState, Snapshot, SnapshotMetadata};

use glassraft_catalog::Catalog;
use glassraft_world::RestoredState;
use glassraft_world::raft_log::{LogSnapshot, LogStorage, configuration};

use super::membership::Membership;

/// A member's log.
pub(crate) type Log = LogStorage<SnapshotState>;

/// The state of a node after the entry at `index`.
#[derive(Clone, Debug)]
pub(crate) struct SnapshotState {
    pub(crate) index: u64,
    /// The term of the last entry that the snapshot includes.
    pub(crate) term: u64,
    pub(crate) conf_state: Rc<ConfState>,
    pub(crate) catalog: Catalog,
    pub(crate) membership: Rc<Membership>,
}

/// The data of the raft crate's snapshot.
#[derive(Clone, PartialEq, prost::Message)]
struct SnapshotData {
    #[prost(bytes = "vec", tag = "1")]
    catalog: Vec<u8>,
    #[prost(bytes = "vec", tag = "2")]
    membership: Vec<u8>,
}

impl LogSnapshot for SnapshotState {
    fn index(&self) -> u64 {
        self.index
    }

    fn term(&self) -> u64 {
        self.term
    }

    fn conf_state(&self) -> &ConfState {
        &self.conf_state
    }
}

impl SnapshotState {
    pub(crate) fn encode(&self) -> Snapshot {
        let data = SnapshotData {
            catalog: self.catalog.encode(),
            membership: self.membership.encode_to_vec(),
        };
        Snapshot {
            data: data.encode_to_vec().into(),
            metadata: Some(SnapshotMetadata {
                conf_state: Some((*self.conf_state).clone()),
                index: self.index,
                term: self.term,
            }),
        }
    }

    /// Decodes the state in a snapshot; `None` if the bytes are damaged, or if the members are not those of the configuration.
    pub(crate) fn decode(snapshot: &Snapshot) -> Option<Self> {
        let metadata = snapshot.metadata.as_ref()?;
        let conf_state = metadata.conf_state.clone()?;
        let data = SnapshotData::decode(&snapshot.data[..]).ok()?;
        let membership = Membership::from_bytes(&data.membership)?;
        if metadata.index == 0 || conf_state.voters.is_empty() || !membership.matches(&conf_state) {
            return None;
        }
        Some(Self {
            index: metadata.index,
            term: metadata.term,
            conf_state: Rc::new(conf_state),
            catalog: Catalog::decode(&data.catalog)?,
            membership: Rc::new(membership),
        })
    }

    pub(crate) fn to_restored_state(&self) -> RestoredState {
        RestoredState {
            index: self.index,
            term: self.term,
            revision: self.catalog.revision(),
            versions: self.catalog.versions(),
            configuration: configuration(&self.conf_state),
        }
    }
}
