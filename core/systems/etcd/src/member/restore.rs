//! A new cluster from a snapshot of an old one, as `etcdutl snapshot restore` creates it
//! (`etcdutl/snapshot/v3_snapshot.go`, `Restore`).
//!
//! All new members start with the same data: the store of the snapshot, and a new log. The log
//! has one committed entry of term 1 for each member, by which it was added, and a snapshot that
//! includes them (`saveDB`, `saveWALAndSnap`). So revisions continue; indexes, terms and members
//! start anew. The cluster's identifier is derived from the members' addresses and the token: with
//! the old ones, the new cluster has the identifier of the old.

use std::rc::Rc;

use raft::eraftpb::{ConfState, HardState};

use glassraft_base::NodeId;
use glassraft_base::etcd_api::RestoreConfig;
use glassraft_catalog::Catalog;

use super::identity::InitialCluster;
use super::membership::Membership;
use super::snapshot::{Log, SnapshotState};

impl From<&RestoreConfig> for InitialCluster {
    fn from(config: &RestoreConfig) -> Self {
        Self {
            members: config.members.clone(),
            token: config.token.clone(),
            kept: None,
        }
    }
}

/// The initial log of each member.
pub(super) fn initial_log(config: &RestoreConfig, catalog: Catalog, membership: Membership) -> Log {
    let members = config.members.iter();
    let conf_state = ConfState {
        voters: members.map(|member| member.raft_id()).collect(),
        ..ConfState::default()
    };
    let snapshot = SnapshotState {
        index: config.index(),
        term: RestoreConfig::TERM,
        conf_state: Rc::new(conf_state.clone()),
        catalog,
        membership: Rc::new(membership),
    };
    let hard_state = HardState {
        term: RestoreConfig::TERM,
        vote: config.vote().map_or(0, NodeId::raft_id),
        commit: config.index(),
    };
    let snapshot = Rc::new(snapshot);
    Log::from_snapshot(conf_state, snapshot, hard_state)
}
