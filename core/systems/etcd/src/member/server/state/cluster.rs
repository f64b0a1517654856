//! The cluster as a node has applied it, and the node's own membership.

use std::rc::Rc;

use raft::eraftpb::ConfState;

use crate::member::identity::Identity;
use crate::member::membership::{MemberChange, Membership};
use crate::member::snapshot::SnapshotState;
use glassraft_base::etcd_api::ClusterMemberAttrSetRequest;
use glassraft_base::{Behaviour, Change, Configuration, Micros};
use glassraft_world::raft_log::{configuration, sorted_conf_state};

/// Whether a node serves clients. After a start it does so once a leader knows it (`etcdserver/server.go`, `ReadyNotify`).
/// The first members of a cluster serve at once, because there is nothing that they could miss.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Service {
    /// The node does not serve clients yet. It may have asked a leader for a read index, with this context.
    Closed {
        read_index: Option<u64>,
    },
    /// The node serves clients once it has applied this entry.
    OpenFrom {
        index: u64,
    },
    Open,
}

/// The configuration and the members as of the last applied entry.
#[derive(Clone, Debug)]
pub(crate) struct Cluster {
    // Shared with the batches of the database.
    conf_state: Rc<ConfState>,
    /// `conf_state` in numbers of nodes.
    configuration: Rc<Configuration>,
    membership: Rc<Membership>,
    /// The node's own identifier.
    member_id: u64,
    /// Whether a member runs on the node's number.
    is_member: bool,
    /// Whether the member on the node's number is this node, and not the removed machine that it replaces. Until then, the node starts no
    /// election.
    is_admitted: bool,
    /// When to publish the node's name and client addresses; `None` once the other members know
    /// them.
    publish_at: Option<Micros>,
    service: Service,
}

impl Cluster {
    /// The cluster before the first entry of the log.
    pub(crate) fn new(identity: &Identity, conf_state: ConfState) -> Self {
        let membership = Membership::new(&identity.initial_cluster, true);
        let serves_at_once = !identity.behaviour.has(Change::KeptDatabase)
            || identity.starts == 0 && !identity.joined_later();
        Self {
            configuration: Rc::new(configuration(&conf_state)),
            conf_state: Rc::new(sorted_conf_state(conf_state)),
            is_member: membership.member_on(identity.node.raft_id()).is_some(),
            membership: Rc::new(membership),
            member_id: identity.member_id,
            is_admitted: !identity.joined_later(),
            publish_at: (!serves_at_once && !identity.joined_later()).then_some(0),
            service: if serves_at_once {
                Service::Open
            } else {
                Service::Closed { read_index: None }
            },
        }
    }

    /// Replaces the cluster by that of a snapshot.
    pub(crate) fn install(&mut self, snapshot: &SnapshotState) {
        self.membership = Rc::clone(&snapshot.membership);
        self.conf_state = Rc::clone(&snapshot.conf_state);
        self.configuration = Rc::new(configuration(&snapshot.conf_state));
    }

    /// Applies a change of the members, after the raft crate has applied its part of it and
    /// returned `conf_state`; `None` if only addresses change.
    pub(crate) fn apply(
        &mut self,
        change: &MemberChange,
        conf_state: Option<ConfState>,
        behaviour: Behaviour,
    ) {
        if let Some(conf_state) = conf_state {
            self.conf_state = Rc::new(sorted_conf_state(conf_state));
        }
        Rc::make_mut(&mut self.membership).apply(change, &self.conf_state, behaviour);
    }

    /// Follows a change of `conf_state`. Returns whether there was one.
    pub(crate) fn update_configuration(&mut self) -> bool {
        let configuration = configuration(&self.conf_state);
        let has_changed = *self.configuration != configuration;
        if has_changed {
            self.configuration = Rc::new(configuration);
        }
        has_changed
    }

    /// Sets the name and the client addresses that a member has published. `is_own` says that it was this node, since its
    /// start: then it serves clients.
    pub(crate) fn set_attributes(&mut self, request: &ClusterMemberAttrSetRequest, is_own: bool) {
        Rc::make_mut(&mut self.membership).set_attributes(request);
        if is_own && !self.serves_clients() {
            self.open_from(0);
        }
    }

    /// Serves clients once this entry is applied.
    pub(crate) fn open_from(&mut self, index: u64) {
        self.service = Service::OpenFrom { index };
        self.publish_at = None;
    }

    /// Whether the other members know the node's name and client addresses from an earlier start.
    pub(crate) fn is_published(&self, identity: &Identity) -> bool {
        let member = self.membership.member_on(identity.node.raft_id());
        member.is_some_and(|member| !member.client_urls.is_empty())
    }

    /// The context with which the node has asked a leader for a read index, if it still waits.
    pub(crate) fn awaited_read_index(&self) -> Option<u64> {
        match self.service {
            Service::Closed { read_index } => read_index,
            Service::OpenFrom { .. } | Service::Open => None,
        }
    }

    /// Records that the node has asked the leader for a read index, with this context.
    pub(crate) fn await_read_index(&mut self, context: u64) {
        self.service = Service::Closed {
            read_index: Some(context),
        };
    }

    /// Handles the leader's read index: if the node has been waiting for it, it serves clients once that entry is applied.
    pub(crate) fn on_read_index(&mut self, context: u64, index: u64) {
        let expected = Service::Closed {
            read_index: Some(context),
        };
        if self.service == expected {
            self.open_from(index);
        }
    }

    /// Serves clients from now on, if everything is applied for that. Returns whether this has changed.
    pub(crate) fn open_at(&mut self, applied: u64) -> bool {
        let opens = matches!(self.service, Service::OpenFrom { index } if index <= applied);
        if opens {
            self.service = Service::Open;
        }
        opens
    }

    pub(crate) fn serves_clients(&self) -> bool {
        self.service == Service::Open
    }

    /// Updates the node's own membership after a change that was requested at that time. Returns
    /// whether the node has been removed.
    pub(crate) fn update_own_membership(
        &mut self,
        identity: &Identity,
        requested_at: Micros,
    ) -> bool {
        let member = self.membership.member_on(identity.node.raft_id());
        let was_member = std::mem::replace(&mut self.is_member, member.is_some());
        let is_published = member.is_some_and(|member| !member.client_urls.is_empty());
        self.member_id = member.map_or(self.member_id, |member| member.id);
        let is_removed = was_member && !self.is_member && identity.is_removed_by(requested_at);
        if self.is_member {
            self.is_admitted |= identity.is_member(self.member_id, requested_at);
        } else if !is_removed && identity.joined_later() {
            self.is_admitted = false;
        }
        let is_closed = matches!(self.service, Service::Closed { .. });
        let must_publish = self.is_member && self.is_admitted && (!is_published || is_closed);
        self.publish_at = must_publish.then(|| self.publish_at.unwrap_or(0));
        is_removed
    }

    /// Whether to publish the node's name and client addresses now.
    pub(crate) fn is_publish_due(&self, now: Micros) -> bool {
        self.publish_at.is_some_and(|at| at <= now)
    }

    /// Publishes again what may have been on its way to a former leader. (etcd waits for its request timeout, but there a
    /// message takes less than a millisecond.)
    pub(crate) fn publish_through_new_leader(&mut self) {
        if !self.serves_clients() {
            self.publish_at = self.publish_at.and(Some(0));
        }
    }

    pub(crate) fn retry_publish_at(&mut self, at: Micros) {
        self.publish_at = Some(at);
    }

    pub(crate) fn conf_state(&self) -> &Rc<ConfState> {
        &self.conf_state
    }

    pub(crate) fn configuration(&self) -> &Rc<Configuration> {
        &self.configuration
    }

    pub(crate) fn membership(&self) -> &Rc<Membership> {
        &self.membership
    }

    pub(crate) fn member_id(&self) -> u64 {
        self.member_id
    }

    pub(crate) fn is_admitted(&self) -> bool {
        self.is_admitted
    }

    /// Whether the node is a learner.
    pub(crate) fn is_learner(&self, identity: &Identity) -> bool {
        let member = self.membership.member_on(identity.node.raft_id());
        self.is_admitted && member.is_some_and(|member| member.is_learner)
    }
}
