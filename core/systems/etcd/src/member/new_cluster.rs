//! A stopped member begins a new cluster, and what an administrator has to know before starting it.

use std::rc::Rc;

use glassraft_base::etcd_api::{MemberInfo, RestoreConfig};
use glassraft_base::{Clock, NodeId};
use glassraft_catalog::Catalog;
use glassraft_world::{Environment, Setup};

use super::database::DataDir;
use super::identity::{InitialCluster, KeptIds};
use super::membership::Membership;
use super::restore::initial_log;
use super::server::Server;
use super::snapshot::{Log, SnapshotState};
use super::{Member, State};
use crate::clients::Clients;

impl Member {
    /// Makes a node that is down a member of a new cluster that starts with this catalog.
    pub(crate) fn restore(&mut self, config: &RestoreConfig, catalog: Catalog) {
        let cluster = config.into();
        let log = initial_log(config, catalog, Membership::new(&cluster, false));
        self.begin(cluster, log);
    }

    /// Makes a node that is down the only member (`etcdserver/bootstrap.go`, `ForceNewCluster`). etcd appends the removals
    /// to the old log, whereas a new log lets the checks judge the two clusters separately.
    pub(crate) fn force_new_cluster(&mut self, config: &RestoreConfig, commit: u64) {
        let state = self.committed_state(commit);
        let cluster = InitialCluster {
            members: config.members.clone(),
            // A node can be forced more than once.
            token: format!("{}-{}", config.token, self.identity.starts),
            kept: Some(KeptIds {
                cluster: self.identity.reported_cluster_id(),
                member: self.own_id(),
            }),
        };
        let mut membership = Membership::new(&cluster, false);
        membership.succeed(&state.membership);
        self.begin(cluster, initial_log(config, state.catalog, membership));
    }

    fn begin(&mut self, cluster: InitialCluster, log: Log) {
        self.state = State::Crashed(Box::new(DataDir {
            log,
            database: None,
        }));
        self.identity = Rc::new(self.identity.moved_to(cluster));
        self.removed_at = None;
        self.replaced_ids.clear();
        self.data_since = Some(self.stopped_at);
    }

    /// The database of a stopped node lags behind its log, so a server outside of the run applies the rest up to `commit`.
    fn committed_state(&self, commit: u64) -> SnapshotState {
        let DataDir { log, database } = match &self.state {
            State::Running(server) => return server.snapshot_state(),
            State::Crashed(data_dir) => &**data_dir,
        };
        let mut hard_state = log.hard_state().clone();
        hard_state.commit = hard_state.commit.max(commit.min(log.last()));
        let copy = DataDir {
            log: log.rewritten(hard_state, log.last()),
            database: database.clone(),
        };
        let node = self.identity.node;
        let mut outside = Environment::new(&Setup::default(), 0, Clients::default());
        let clock = Clock::new(self.identity.options.tick_us, 0, 0);
        Server::start(
            Rc::clone(&self.identity),
            copy,
            clock,
            &mut outside.host(node),
        )
        .snapshot_state()
    }

    fn own_id(&self) -> u64 {
        let joined = self.identity.join_record;
        joined.map_or(self.identity.member_id, |record| {
            record.member_id.unwrap_or(self.last_id)
        })
    }

    /// The highest commit index that the member knows, or knew when it stopped.
    #[must_use]
    pub fn own_commit(&self) -> u64 {
        self.view().commit.max(self.last_commit)
    }

    /// The catalog in the node's data directory, if the entries up to `commit` are committed.
    #[must_use]
    pub fn stored_catalog(&self, commit: u64) -> Catalog {
        self.committed_state(commit).catalog
    }

    /// The members and the token with which the node's cluster began.
    #[must_use]
    pub fn initial_cluster(&self) -> (&[NodeId], &str) {
        let cluster = &self.identity.initial_cluster;
        (&cluster.members, &cluster.token)
    }

    /// The member on a node, if this one is running and knows of one.
    #[must_use]
    pub fn member_on(&self, node: NodeId) -> Option<&MemberInfo> {
        self.server()?.known_member(node)
    }

    /// Whether this member is running, and would tell the other one that it has been removed.
    #[must_use]
    pub fn has_removed(&self, other: &Self) -> bool {
        self.identity.reported_cluster_id() == other.identity.reported_cluster_id()
            && self
                .server()
                .is_some_and(|server| server.has_removed(other.own_id()))
    }

    /// How often the node has restarted.
    #[must_use]
    pub fn restarts(&self) -> u16 {
        self.identity.starts
    }
}
