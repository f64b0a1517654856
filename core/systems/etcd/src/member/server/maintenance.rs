//! Maintenance requests (`etcdserver/api/v3rpc/maintenance.go`).

use crate::Host;
use crate::clients::respond;
use glassraft_base::etcd_api::{
    AlarmType, CLUSTER_VERSION, DowngradeInfo, EmptyResponse, Error, HashKvRequest, HashResponse,
    MoveLeaderRequest, Response, SnapshotResponse, StatusResponse, VERSION,
};
use glassraft_base::{NodeId, RequestId};

use super::Server;

/// The size of etcd's database file without any keys, in bytes.
const EMPTY_DB_BYTES: u64 = 20_480;

/// The size of a page of etcd's database file, in bytes.
const PAGE_BYTES: u64 = 4_096;

/// The maximum number of hashes of compacted revisions that a member keeps (`hashStorageMaxSize`).
const MAX_COMPACTION_HASHES: usize = 10;

/// Estimates the size of etcd's database file from the catalog's size, as the quota counts it.
fn db_size(cost_bytes: u64) -> i64 {
    let pages = cost_bytes.div_ceil(PAGE_BYTES);
    (EMPTY_DB_BYTES + pages * PAGE_BYTES).cast_signed()
}

impl Server {
    pub(in crate::member) fn status(&self) -> StatusResponse {
        let mut errors = Vec::new();
        if !self.raft.has_leader() {
            errors.push(Error::NoLeader.message());
        }
        for alarm in self.catalog.alarms() {
            let name = match alarm.alarm() {
                AlarmType::None => "NONE",
                AlarmType::NoSpace => "NOSPACE",
                AlarmType::Corrupt => "CORRUPT",
            };
            errors.push(format!("memberID:{} alarm:{name}", alarm.member_id));
        }
        let leader = self.cluster.membership().member_on(self.raft.leader_id());
        StatusResponse {
            header: Some(self.header(self.catalog.revision())),
            version: VERSION.to_owned(),
            db_size: db_size(self.db_size_bytes),
            db_size_in_use: db_size(self.catalog.cost_bytes()),
            leader: leader.map_or(0, |leader| leader.id),
            raft_index: self.raft.commit_index(),
            raft_term: self.raft.term(),
            raft_applied_index: self.applied,
            errors,
            is_learner: self.is_learner(),
            storage_version: CLUSTER_VERSION.to_owned(),
            db_size_quota: self.identity.options.quota_bytes.cast_signed(),
            downgrade_info: Some(DowngradeInfo::default()),
        }
    }

    /// The hash of the whole store.
    pub(super) fn hash(&self) -> Response {
        Response::Hash(HashResponse {
            header: Some(self.header(self.catalog.revision())),
            hash: self.catalog.hash(),
        })
    }

    /// Compacts the catalog, and keeps the hash of what it held. So members can be compared at that revision, although
    /// they compact at different times (`mvcc/hash.go`, `hashStorage`).
    pub(super) fn compact(&mut self, revision: i64) -> Result<Response, Error> {
        self.catalog.check_compaction(revision)?;
        let hash = self.catalog.hash_for_compaction(revision);
        self.keep_catalog(self.applied - 1);
        self.catalog.compact(revision)?;
        self.compaction_hashes.push_back(hash);
        if self.compaction_hashes.len() > MAX_COMPACTION_HASHES {
            self.compaction_hashes.pop_front();
        }
        Ok(Response::Compaction(EmptyResponse::default()))
    }

    /// The hash of all versions up to a revision.
    pub(super) fn hash_kv(&self, request: &HashKvRequest) -> Result<Response, Error> {
        let mut kept = self.compaction_hashes.iter();
        let response = match kept.find(|hash| hash.hash_revision == request.revision) {
            Some(hash) => hash.clone(),
            None => self.catalog.hash_kv(request.revision)?,
        };
        Ok(self.with_header(Response::HashKv(response)))
    }

    /// Frees the space that compaction has left in the file. (etcd copies the file and serves no
    /// requests meanwhile. A run's file is so small that this takes no time here.)
    pub(super) fn defragment(&mut self) -> Response {
        self.db_size_bytes = self.catalog.cost_bytes();
        Response::Defragment(EmptyResponse::default())
    }

    pub(super) fn snapshot(&self) -> Response {
        Response::Snapshot(SnapshotResponse {
            header: None,
            remaining_bytes: 0,
            blob: self.catalog.encode().into(),
            version: CLUSTER_VERSION.to_owned(),
        })
    }

    /// Transfers the leadership. The client gets the response when the other member leads. If the
    /// transfer fails, the request times out, as in etcd.
    pub(super) fn move_leader(
        &mut self,
        id: RequestId,
        request: &MoveLeaderRequest,
        host: &mut Host<'_>,
    ) -> Result<(), Error> {
        if !self.raft.is_leader() {
            return Err(Error::NotLeader);
        }
        let membership = self.cluster.membership();
        let node = membership.node_of(request.target_id);
        let member = node.and_then(|node| membership.member_on(node));
        let is_voter = member.is_some_and(|member| !member.is_learner);
        if !is_voter {
            return Err(Error::BadLeaderTransferee);
        }
        let Some(to) = node.and_then(NodeId::from_raft) else {
            return Err(Error::BadLeaderTransferee);
        };
        if to == self.identity.node {
            respond(host, id, Ok(Self::transferred()));
            return Ok(());
        }
        self.requests.check_limit()?;
        self.raft.transfer_leader(to);
        self.requests.await_transfer(id, to);
        Ok(())
    }

    /// The response to a leadership transfer that has succeeded.
    pub(super) fn transferred() -> Response {
        Response::MoveLeader(EmptyResponse::default())
    }
}
