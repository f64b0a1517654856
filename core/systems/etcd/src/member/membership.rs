//! The members of the cluster as replicated state (`etcdserver/api/membership/cluster.go`).
//!
//! The raft crate knows members by the numbers of their nodes, clients know them by etcd's
//! identifiers. A node that is removed and added again gets a new identifier.

use std::collections::{BTreeMap, BTreeSet};

use prost::Message as _;
use raft::eraftpb::{ConfChangeSingle, ConfChangeType, ConfState};

use glassraft_base::etcd_api::{self, ClusterMemberAttrSetRequest, Error, MemberInfo};
use glassraft_base::{Behaviour, Change, MAX_NODES, Micros};

use super::identity::InitialCluster;

/// The maximum number of learners (`membership/cluster.go`, `maxLearners`).
const MAX_LEARNERS: usize = 1;

/// The raft crate's identifier of the first member that runs on no node of the simulation. It never starts.
const FIRST_ELSEWHERE: u64 = MAX_NODES as u64 + 1;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, prost::Enumeration)]
#[repr(i32)]
pub(crate) enum MemberChangeKind {
    /// A list of voters and learners; see [`super::Member::reconfigure`]. The raft crate's part of
    /// the entry says what changes.
    Reconfigure = 0,
    Add = 1,
    Remove = 2,
    /// Changes the peer addresses.
    Update = 3,
    /// Makes a learner a voter.
    Promote = 4,
}

/// The context of a configuration change in the log. (etcd writes JSON,
/// `membership.ConfigChangeContext`.)
#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct MemberChange {
    #[prost(enumeration = "MemberChangeKind", tag = "1")]
    pub(crate) kind: i32,
    /// The member to change; empty for [`MemberChangeKind::Reconfigure`].
    #[prost(message, repeated, tag = "2")]
    pub(crate) members: Vec<MemberInfo>,
    /// When the change was requested. A machine that replaces a removed one tells by it which of
    /// the two is meant.
    #[prost(uint64, tag = "3")]
    pub(crate) requested_at: Micros,
}

/// The members, as of the last applied entry. Snapshots contain it in this encoding.
#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Membership {
    /// The members, by the Raft ID of their node.
    #[prost(btree_map = "uint64, message", tag = "1")]
    members: BTreeMap<u64, MemberInfo>,
    /// The identifiers of removed members, sorted. They are never used again.
    #[prost(uint64, repeated, tag = "2")]
    removed: Vec<u64>,
    /// When the newest change was requested.
    #[prost(uint64, tag = "3")]
    changed_at: Micros,
}

impl Membership {
    /// The initial members. `have_started` says whether they have published their names and client
    /// addresses.
    pub(crate) fn new(cluster: &InitialCluster, have_started: bool) -> Self {
        let member = |node: u64, id| {
            let mut member = MemberInfo {
                id,
                peer_urls: vec![etcd_api::peer_url(node)],
                ..MemberInfo::default()
            };
            if have_started {
                member.name = format!("n{node}");
                member.client_urls = vec![etcd_api::client_url(node)];
            }
            (node, member)
        };
        let nodes = cluster.members.iter();
        Self {
            members: nodes
                .map(|node| member(node.raft_id(), cluster.member_id(*node)))
                .collect(),
            ..Self::default()
        }
    }

    /// Counts the members of an earlier cluster as removed, unless they belong to this one.
    pub(crate) fn succeed(&mut self, earlier: &Self) {
        let ids = earlier.members.values().map(|member| member.id);
        let gone: BTreeSet<u64> = ids
            .chain(earlier.removed.iter().copied())
            .filter(|id| self.node_of(*id).is_none())
            .collect();
        self.removed = gone.into_iter().collect();
    }

    pub(crate) fn has_removed(&self, id: u64) -> bool {
        self.removed.contains(&id)
    }

    /// Decodes the members; `None` if the bytes are damaged.
    pub(crate) fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let membership = Self::decode(bytes).ok()?;
        let mut nodes = membership.members.keys();
        let all_known = nodes.all(|node| (1..=u64::from(u8::MAX)).contains(node));
        all_known.then_some(membership)
    }

    /// Whether these are the members of the configuration.
    pub(crate) fn matches(&self, conf_state: &ConfState) -> bool {
        self.members.keys().eq(&conf_state_nodes(conf_state))
    }

    /// The member that runs on a node.
    pub(crate) fn member_on(&self, node: u64) -> Option<&MemberInfo> {
        self.members.get(&node)
    }

    /// The node of the member with this identifier.
    pub(crate) fn node_of(&self, id: u64) -> Option<u64> {
        let mut members = self.members.iter();
        let (node, _) = members.find(|(_, member)| member.id == id)?;
        Some(*node)
    }

    /// All members, by identifier (`membership/cluster.go`, `Members`).
    pub(crate) fn list(&self) -> Vec<MemberInfo> {
        let mut list: Vec<MemberInfo> = self.members.values().cloned().collect();
        list.sort_by_key(|member| member.id);
        list
    }

    /// The nodes of the voters, and whether each has started, which it shows by its name.
    pub(crate) fn voters(&self) -> impl Iterator<Item = (u64, bool)> {
        let voters = self.members.iter().filter(|(_, member)| !member.is_learner);
        voters.map(|(node, member)| (*node, !member.name.is_empty()))
    }

    /// When the newest change was requested.
    pub(crate) fn changed_at(&self) -> Micros {
        self.changed_at
    }

    /// Validates a change and returns the raft crate's part of it; `None` if only addresses change
    /// (`membership/cluster.go`, `ValidateConfigurationChange`).
    ///
    /// # Errors
    /// The error that etcd answers.
    pub(crate) fn validate(
        &self,
        change: &MemberChange,
    ) -> Result<Option<ConfChangeSingle>, Error> {
        if change.kind() == MemberChangeKind::Reconfigure {
            return Ok(None);
        }
        let member = change.members.first().ok_or(Error::MemberNotFound)?;
        if self.removed.contains(&member.id) {
            return Err(Error::MemberNotFound);
        }
        let node = self.node_of(member.id).ok_or(Error::MemberNotFound);
        let (node_id, change_type) = match change.kind() {
            MemberChangeKind::Add if member.is_learner => {
                (self.validate_add(member)?, ConfChangeType::AddLearnerNode)
            }
            MemberChangeKind::Add => (self.validate_add(member)?, ConfChangeType::AddNode),
            MemberChangeKind::Promote => {
                let node = node?;
                if self
                    .member_on(node)
                    .is_none_or(|promoted| !promoted.is_learner)
                {
                    return Err(Error::MemberNotLearner);
                }
                (node, ConfChangeType::AddNode)
            }
            MemberChangeKind::Remove => (node?, ConfChangeType::RemoveNode),
            MemberChangeKind::Update | MemberChangeKind::Reconfigure => {
                node?;
                self.validate_urls(member)?;
                return Ok(None);
            }
        };
        Ok(Some(ConfChangeSingle {
            change_type: change_type as i32,
            node_id,
        }))
    }

    /// Returns the raft crate's identifier of the new member: its node, or one beyond the nodes.
    fn validate_add(&self, member: &MemberInfo) -> Result<u64, Error> {
        if self.node_of(member.id).is_some() {
            return Err(Error::MemberExists);
        }
        self.validate_urls(member)?;
        let is_free = |id: &u64| !self.members.contains_key(id);
        let free = match node_of_urls(&member.peer_urls) {
            // Otherwise the member on this node has other addresses since an update.
            Some(node) => Some(node).filter(is_free),
            None => (FIRST_ELSEWHERE..=u8::MAX.into()).find(is_free),
        };
        let node = free.ok_or(Error::PeerUrlExists)?;
        let learners = self.members.values().filter(|other| other.is_learner);
        if member.is_learner && learners.count() >= MAX_LEARNERS {
            return Err(Error::TooManyLearners);
        }
        Ok(node)
    }

    /// Checks that a member's peer addresses are free.
    ///
    /// # Errors
    /// Another member has one of these addresses.
    fn validate_urls(&self, member: &MemberInfo) -> Result<(), Error> {
        let others = self.members.values().filter(|other| other.id != member.id);
        let mut taken = others.flat_map(|other| &other.peer_urls);
        if taken.any(|url| member.peer_urls.contains(url)) {
            return Err(Error::PeerUrlExists);
        }
        Ok(())
    }

    /// Applies a change that the raft crate has applied; `conf_state` is the new configuration.
    pub(crate) fn apply(
        &mut self,
        change: &MemberChange,
        conf_state: &ConfState,
        behaviour: Behaviour,
    ) {
        self.changed_at = change.requested_at;
        if change.kind() == MemberChangeKind::Update {
            for update in &change.members {
                if let Some(member) = self.member_mut(update.id) {
                    member.peer_urls.clone_from(&update.peer_urls);
                }
            }
        }
        self.sync_with(conf_state, &change.members, behaviour);
    }

    /// Adds and removes members, so that they match the configuration. A new member that is not
    /// among `added` gets the identifier that `etcdctl member add` would have given it.
    fn sync_with(&mut self, conf_state: &ConfState, added: &[MemberInfo], behaviour: Behaviour) {
        let nodes = conf_state_nodes(conf_state);
        let gone = self.members.extract_if(.., |node, _| !nodes.contains(node));
        self.removed.extend(gone.map(|(_, member)| member.id));
        self.removed.sort();
        self.removed.dedup();
        let seconds = self.changed_at / 1_000_000;
        let removed = &self.removed;
        let is_free =
            |id: &u64| !behaviour.has(Change::MessagesForMembers) || !removed.contains(id);
        for node in nodes {
            let is_on_node = |member: &&MemberInfo| match node_of_urls(&member.peer_urls) {
                Some(on) => on == node,
                None => node >= FIRST_ELSEWHERE,
            };
            let unnamed = || {
                let peer_urls = vec![etcd_api::peer_url(node)];
                let mut ids = (seconds..).map(|at| etcd_api::added_member_id(&peer_urls, at));
                MemberInfo {
                    id: ids.find(is_free).unwrap_or_default(),
                    peer_urls,
                    ..MemberInfo::default()
                }
            };
            let new = || {
                added
                    .iter()
                    .find(is_on_node)
                    .cloned()
                    .unwrap_or_else(unnamed)
            };
            let member = self.members.entry(node).or_insert_with(new);
            member.is_learner = conf_state.learners.contains(&node);
        }
    }

    /// Sets the name and the client addresses that a member has published.
    pub(crate) fn set_attributes(&mut self, request: &ClusterMemberAttrSetRequest) {
        if let Some(attributes) = &request.attributes
            && let Some(member) = self.member_mut(request.member_id)
        {
            member.name.clone_from(&attributes.name);
            member.client_urls.clone_from(&attributes.client_urls);
        }
    }

    fn member_mut(&mut self, id: u64) -> Option<&mut MemberInfo> {
        self.members.values_mut().find(|member| member.id == id)
    }
}

/// The nodes of a configuration, voters and learners.
fn conf_state_nodes(conf_state: &ConfState) -> BTreeSet<u64> {
    let lists = [
        &conf_state.voters,
        &conf_state.voters_outgoing,
        &conf_state.learners,
        &conf_state.learners_next,
    ];
    lists.into_iter().flatten().copied().collect()
}

/// The node that listens at one of these peer addresses. etcd accepts any address; the simulated network has only
/// those of its nodes.
fn node_of_urls(urls: &[String]) -> Option<u64> {
    let mut nodes = urls
        .iter()
        .filter_map(|url| etcd_api::node_of_peer_url(url));
    nodes.find(|node| (1..FIRST_ELSEWHERE).contains(node))
}
