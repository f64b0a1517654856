//! The identity of a node: its number, its cluster and its options.

use glassraft_base::etcd_api;
use glassraft_base::{Behaviour, Micros, NodeId, NodeOptions};
use glassraft_world::DurationRange;

/// The members that a cluster starts with. The identifiers of the cluster and of these members
/// are derived from it.
#[derive(Clone, Debug)]
pub(crate) struct InitialCluster {
    /// etcd's `--initial-cluster`, sorted. All of these members are voters.
    pub(crate) members: Vec<NodeId>,
    /// etcd's `--initial-cluster-token`.
    pub(crate) token: String,
    /// The identifiers of an earlier cluster, if the only member has forced this cluster out of it.
    pub(crate) kept: Option<KeptIds>,
}

/// The identifiers that `--force-new-cluster` leaves unchanged.
#[derive(Clone, Copy, Debug)]
pub(crate) struct KeptIds {
    pub(crate) cluster: u64,
    pub(crate) member: u64,
}

impl InitialCluster {
    /// The nodes 1 to `nodes`, with etcd's default token.
    pub(crate) fn of_size(nodes: u8) -> Self {
        Self {
            members: NodeId::first(nodes).collect(),
            token: etcd_api::CLUSTER_TOKEN.to_owned(),
            kept: None,
        }
    }

    pub(crate) fn member_id(&self, node: NodeId) -> u64 {
        match self.kept {
            Some(kept) if self.members == [node] => kept.member,
            _ => etcd_api::member_id_with_token(node.raft_id(), &self.token),
        }
    }
}

/// The identity of a node. It does not change while the node runs.
#[derive(Clone, Debug)]
pub(crate) struct Identity {
    pub(crate) node: NodeId,
    pub(crate) options: NodeOptions,
    /// The range of election timeouts with which the node starts, if the user has given one.
    pub(crate) timeout_range: Option<DurationRange>,
    pub(crate) cluster_id: u64,
    pub(crate) member_id: u64,
    pub(crate) behaviour: Behaviour,
    /// Seeds the election timeouts.
    pub(crate) seed: u64,
    /// The number of restarts, replacements of the machine included.
    pub(crate) starts: u16,
    pub(crate) initial_cluster: InitialCluster,
    /// How the node joined the cluster; `None` for an initial member.
    pub(crate) join_record: Option<JoinRecord>,
}

/// When a machine joined a running cluster.
///
/// A removed node may be replaced by a new machine with the same number, which then replays
/// configuration changes that were meant for its predecessor. These times tell them apart.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct JoinRecord {
    pub(crate) joined_at: Micros,
    /// When the removal of the predecessor was requested; 0 without one.
    pub(crate) predecessor_removed_at: Micros,
    /// The identifier under which the machine was added; `None` if it was not added before it joined.
    pub(crate) member_id: Option<u64>,
}

impl Identity {
    pub(crate) fn new(
        node: NodeId,
        initial_cluster: InitialCluster,
        options: NodeOptions,
        (seed, behaviour): (u64, Behaviour),
    ) -> Self {
        let members = &initial_cluster.members;
        let member_ids = members
            .iter()
            .map(|member| etcd_api::member_id_with_token(member.raft_id(), &initial_cluster.token));
        Self {
            node,
            options,
            timeout_range: None,
            cluster_id: etcd_api::cluster_id(member_ids),
            member_id: initial_cluster.member_id(node),
            behaviour,
            seed,
            starts: 0,
            initial_cluster,
            join_record: None,
        }
    }

    /// The identity of this machine as an initial member of another cluster.
    pub(crate) fn moved_to(&self, initial_cluster: InitialCluster) -> Self {
        Self {
            starts: self.starts,
            timeout_range: self.timeout_range,
            ..Self::new(
                self.node,
                initial_cluster,
                self.options.clone(),
                (self.seed, self.behaviour),
            )
        }
    }

    /// The cluster's identifier for clients. A forced cluster reports that of its predecessor, although the network keeps
    /// the two apart, as etcd does by refusing the messages of removed members.
    pub(crate) fn reported_cluster_id(&self) -> u64 {
        self.initial_cluster
            .kept
            .map_or(self.cluster_id, |kept| kept.cluster)
    }

    /// Whether the node joined a running cluster.
    pub(crate) fn joined_later(&self) -> bool {
        self.join_record.is_some()
    }

    /// Whether a member with this node's number, changed by a request of that time, is this machine and not its
    /// predecessor. The machine may have been added before it joined, so if its identifier is unknown, the time of the
    /// predecessor's removal decides.
    pub(crate) fn is_member(&self, member_id: u64, requested_at: Micros) -> bool {
        self.join_record
            .is_none_or(|record| match record.member_id {
                Some(own) => member_id == own,
                None => requested_at > record.predecessor_removed_at,
            })
    }

    /// Whether a change that removes this node's number means this machine.
    pub(crate) fn is_removed_by(&self, requested_at: Micros) -> bool {
        self.join_record
            .is_none_or(|record| requested_at > record.joined_at)
    }

    /// The election timeout of a term, in ticks: a pure function of seed, node and term.
    pub(crate) fn election_timeout_ticks(&self, term: u64) -> usize {
        self.election_timeout_after(0, term)
    }

    /// The election timeout of a term, in ticks, for a timer that has already counted `elapsed` ticks without expiring.
    pub(crate) fn election_timeout_after(&self, elapsed: usize, term: u64) -> usize {
        let ticks = u64::from(self.options.election_ticks);
        let least = (elapsed as u64 + 1).clamp(ticks, 2 * ticks - 1);
        usize::try_from(least + self.draw(term) % (2 * ticks - least)).unwrap_or(usize::MAX)
    }

    /// The election timeout of a term, in µs, drawn from a range that the user has given.
    pub(crate) fn election_timeout_us(&self, term: u64, range: DurationRange) -> Micros {
        range.min_us + self.draw(term) % (range.max_us - range.min_us + 1)
    }

    fn draw(&self, term: u64) -> u64 {
        mix(mix(self.seed ^ self.node.raft_id()) ^ term)
    }

    /// Whether the node has made this request identifier since its start.
    pub(crate) fn is_own_request(&self, id: u64) -> bool {
        id >> 40 == self.first_request_id() >> 40
    }

    /// The first request identifier of this start. It contains the node and the start, so
    /// identifiers are unique over a run.
    pub(crate) fn first_request_id(&self) -> u64 {
        self.node.raft_id() << 56 | u64::from(self.starts) << 40
    }
}

/// The finalizer of SplitMix64 (Steele et al. 2014): a bijection that scatters similar inputs.
pub(crate) fn mix(seed: u64) -> u64 {
    let mut z = seed.wrapping_add(0x9e37_79b9_7f4a_7c15);
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}
