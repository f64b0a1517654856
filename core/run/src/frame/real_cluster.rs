//! The state of a real cluster, from what its members answer.

use std::rc::Rc;
use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use prost::Message;

use glassraft_base::etcd_api::{Key, RangeResponse, ResponseHeader, StatusResponse, Version};
use glassraft_base::{Configuration, NodeId, Role};

use super::{Frame, Keyspace, NodeFrame, NodeState, SharedKeyspace};

/// What is known of a member of a real cluster.
#[derive(Clone, PartialEq, Eq, Message)]
pub struct MemberReport {
    /// The address at which the member is asked; empty if only other members tell of it.
    #[prost(string, tag = "1")]
    pub url: String,
    /// The member's status; `None` if it does not report one now.
    #[prost(message, optional, tag = "2")]
    pub status: Option<StatusResponse>,
    /// Why the member reports no status, or a warning that its status is out of date.
    #[prost(string, tag = "3")]
    pub error: String,
    /// The member's ID; 0 while it is unknown.
    #[prost(uint64, tag = "4")]
    pub id: u64,
    /// The member's name, from the list of members.
    #[prost(string, tag = "5")]
    pub name: String,
    #[prost(bool, tag = "6")]
    pub is_learner: bool,
    /// How long the member took to report its status.
    #[prost(uint64, tag = "7")]
    pub answer_us: u64,
    /// The time since the member's last status, or since it was first asked.
    #[prost(uint64, tag = "8")]
    pub silent_s: u64,
    #[prost(message, optional, tag = "9")]
    pub metrics: Option<MemberMetrics>,
    /// The number of the member's cluster if there are several. It replaces etcd's identifier, which different clusters can share,
    /// and is known even while the member is silent.
    #[prost(uint64, optional, tag = "10")]
    pub cluster_number: Option<u64>,
}

/// What a member reports at `/metrics`. Each duration is the 99th percentile of the last minute, and `u64::MAX` means that it exceeds
/// the largest bucket of etcd's histogram.
#[derive(Clone, Copy, PartialEq, Eq, Message)]
pub struct MemberMetrics {
    /// The duration of a sync of the member's log.
    #[prost(uint64, optional, tag = "1")]
    pub sync_us: Option<u64>,
    /// The duration of a commit of the member's database.
    #[prost(uint64, optional, tag = "2")]
    pub commit_us: Option<u64>,
    /// A round trip to another member.
    #[prost(uint64, optional, tag = "3")]
    pub peer_us: Option<u64>,
    /// The quota of the member's database, which the status lacks before etcd 3.6.
    #[prost(uint64, optional, tag = "4")]
    pub quota_bytes: Option<u64>,
}

/// What the members of a real cluster report.
#[derive(Clone, PartialEq, Eq, Message)]
pub struct ClusterReport {
    /// The members. The first is shown as n1.
    #[prost(message, repeated, tag = "1")]
    pub members: Vec<MemberReport>,
    /// The time since a member has first named the leader in its term.
    #[prost(uint64, tag = "2")]
    pub leader_s: u64,
    /// Whether another leader or term was named before. If not, the current leader may have led for much longer.
    #[prost(bool, tag = "3")]
    pub saw_election: bool,
    /// Whether the members are asked for keys without values.
    #[prost(bool, tag = "4")]
    pub hides_values: bool,
}

/// The first keys of a member, as it last reported them.
#[derive(Clone, PartialEq, Eq, Message)]
pub struct MemberCatalog {
    #[prost(message, optional, tag = "1")]
    pub keys: Option<RangeResponse>,
    /// Why the member has not reported newer keys; empty if it has.
    #[prost(string, tag = "2")]
    pub error: String,
}

/// The catalogs of the members that are asked. They are large, so they are sent only when they change.
#[derive(Clone, PartialEq, Eq, Message)]
pub struct Catalogs {
    #[prost(message, repeated, tag = "1")]
    pub members: Vec<MemberCatalog>,
}

/// A report or the catalogs as a text without blanks.
#[must_use]
pub fn report_text(report: &impl Message) -> String {
    STANDARD_NO_PAD.encode(report.encode_to_vec())
}

/// Reads what [`report_text`] has written.
#[must_use]
pub fn read_report<T: Message + Default>(text: &str) -> Option<T> {
    T::decode(&*STANDARD_NO_PAD.decode(text).ok()?).ok()
}

impl ClusterReport {
    /// The members, each with the node that shows it.
    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, &MemberReport)> + Clone {
        let count = u8::try_from(self.members.len()).unwrap_or(u8::MAX);
        (1..=count).filter_map(NodeId::new).zip(&self.members)
    }

    fn statuses(&self) -> impl Iterator<Item = &StatusResponse> {
        self.members
            .iter()
            .filter_map(|member| member.status.as_ref())
    }

    /// The identifiers of the clusters to which the members belong, in the order of the nodes.
    #[must_use]
    pub fn clusters(&self) -> Vec<u64> {
        let mut clusters = Vec::new();
        for id in self.members.iter().filter_map(MemberReport::cluster) {
            if !clusters.contains(&id) {
                clusters.push(id);
            }
        }
        clusters
    }

    /// Whether the members belong to different clusters, whose terms, indexes and keys cannot be compared.
    #[must_use]
    pub fn is_mixed(&self) -> bool {
        self.clusters().len() > 1
    }

    /// The members that can be in the same cluster as this one, including itself.
    pub fn peers(&self, member: &MemberReport) -> impl Iterator<Item = (NodeId, &MemberReport)> {
        let own = member.cluster();
        let is_mixed = self.is_mixed();
        self.nodes()
            .filter(move |(_, other)| !is_mixed || other.cluster() == own)
    }

    /// The identifier and the term of the newest leader that a voter names, unless that leader says that it has stepped
    /// down. Learners do not count, because they never time out, and so name their last leader for ever. Members of
    /// different clusters have no common leader.
    #[must_use]
    pub fn named_leader(&self) -> Option<(u64, u64)> {
        let named = self
            .statuses()
            .filter(|status| status.leader != 0 && !status.is_learner);
        let (id, term) = named
            .map(|status| (status.leader, status.raft_term))
            .max_by_key(|(_, term)| *term)?;
        let own = self
            .node_of(id)
            .and_then(|node| self.members[node.index()].status.as_ref());
        let has_stepped_down =
            own.is_some_and(|status| status.raft_term >= term && status.leader != id);
        (!has_stepped_down && !self.is_mixed()).then_some((id, term))
    }

    /// The node that shows a member.
    #[must_use]
    pub fn node_of(&self, id: u64) -> Option<NodeId> {
        let found = self.nodes().find(|(_, member)| id != 0 && member.id == id);
        found.map(|(node, _)| node)
    }

    /// How many entries a member has not applied, of those that any member of its cluster has committed.
    #[must_use]
    pub fn lag(&self, member: &MemberReport) -> Option<u64> {
        let statuses = self
            .peers(member)
            .filter_map(|(_, peer)| peer.status.as_ref());
        let committed = statuses.map(|status| status.raft_index).max()?;
        if !member.is_current() {
            return None;
        }
        let applied = member.applied()?;
        Some(committed.saturating_sub(applied))
    }

    /// Whether a member has an alarm such as `NOSPACE`. Each status lists those of all members.
    #[must_use]
    pub fn has_alarm(&self, name: &str) -> bool {
        let mut errors = self.statuses().flat_map(|status| &status.errors);
        errors.any(|error| error.contains(name))
    }

    /// The state of the cluster, as far as its members report it.
    #[must_use]
    pub fn frame(&self, catalogs: &Catalogs) -> Frame {
        let nodes = self.nodes().map(|(node, member)| {
            let group = |is_learner: bool| {
                let own = self
                    .peers(member)
                    .filter(|(_, peer)| peer.learns() == is_learner);
                own.map(|(peer, _)| peer).collect()
            };
            let mut frame = member.frame(node, catalogs.members.get(node.index()));
            frame.configuration = Rc::new(Configuration {
                voters: group(false),
                outgoing: Vec::new(),
                learners: group(true),
            });
            let named = member.status.as_ref().map_or(0, |status| status.leader);
            let leader = self
                .peers(member)
                .find(|(_, peer)| named != 0 && peer.id == named);
            frame.leader = leader.map(|(peer, _)| peer);
            if let Some((_, term)) = self
                .named_leader()
                .filter(|(id, _)| !member.is_asked() && *id == member.id)
            {
                frame.state = NodeState::Up(Role::Leader);
                frame.term = term;
            }
            Rc::new(frame)
        });
        Frame {
            nodes: nodes.collect(),
            ..Frame::new(0)
        }
    }
}

fn revision(header: Option<&ResponseHeader>) -> Option<i64> {
    header.map(|known| known.revision)
}

impl MemberCatalog {
    /// The revision at which the member reported these keys.
    #[must_use]
    pub fn revision(&self) -> Option<i64> {
        revision(self.keys.as_ref()?.header.as_ref())
    }
}

impl MemberReport {
    /// Whether the member has an address here. A port-forward leads to one member only.
    #[must_use]
    pub fn is_asked(&self) -> bool {
        !self.url.is_empty()
    }

    /// Whether the member has a status, and the next one is not overdue.
    #[must_use]
    pub fn is_current(&self) -> bool {
        self.status.is_some() && self.error.is_empty()
    }

    /// What tells the member's cluster from others.
    #[must_use]
    pub fn cluster(&self) -> Option<u64> {
        let stated = || Some(self.status.as_ref()?.header.as_ref()?.cluster_id);
        self.cluster_number.or_else(stated)
    }

    /// Whether the member responds with one of etcd's errors instead of its status, for example because it requires a login.
    #[must_use]
    pub fn is_refusing(&self) -> bool {
        self.status.is_none() && self.error.starts_with("etcdserver: ")
    }

    /// The member's applied index. Before etcd 3.4, the status has none.
    #[must_use]
    pub fn applied(&self) -> Option<u64> {
        Some(self.status.as_ref()?.raft_applied_index).filter(|index| *index > 0)
    }

    /// The revision in the member's status.
    #[must_use]
    pub fn revision(&self) -> Option<i64> {
        revision(self.status.as_ref()?.header.as_ref())
    }

    /// The size at which the member's database raises the alarm `NOSPACE`.
    #[must_use]
    pub fn quota_bytes(&self) -> Option<u64> {
        let stated = u64::try_from(self.status.as_ref()?.db_size_quota).ok();
        let measured = self.metrics.and_then(|metrics| metrics.quota_bytes);
        stated.into_iter().chain(measured).find(|bytes| *bytes > 0)
    }

    /// The size of the member's database, in percent of its quota.
    #[must_use]
    pub fn fill_percent(&self) -> Option<u64> {
        Some(
            self.status
                .as_ref()?
                .db_size
                .unsigned_abs()
                .saturating_mul(100)
                / self.quota_bytes()?,
        )
    }

    fn learns(&self) -> bool {
        self.status
            .as_ref()
            .map_or(self.is_learner, |status| status.is_learner)
    }

    fn frame(&self, node: NodeId, catalog: Option<&MemberCatalog>) -> NodeFrame {
        let mut frame = NodeFrame::new(node);
        if let Some(status) = &self.status {
            let leads = status.leader != 0 && status.leader == self.id;
            frame.state = NodeState::Up(if leads { Role::Leader } else { Role::Follower });
            frame.term = status.raft_term;
            frame.commit = status.raft_index;
            frame.applied = status.raft_applied_index;
            // No member reports its log.
            frame.first_index = status.raft_index + 1;
            frame.synced = status.raft_index;
        }
        // The catalog of a member that has never answered is unknown.
        frame.revision = catalog.and_then(MemberCatalog::revision).unwrap_or(0);
        if let Some(keys) = catalog.and_then(|known| known.keys.as_ref()) {
            let versions = keys.kvs.iter().map(|kv| {
                let version = Version {
                    kv: kv.clone(),
                    sub: 0,
                    deleted: false,
                };
                (Key::from(&kv.key), Arc::new(version))
            });
            frame.keyspace = SharedKeyspace::from(versions.collect::<Keyspace>());
        }
        frame
    }
}
