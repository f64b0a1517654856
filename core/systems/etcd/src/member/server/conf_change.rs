//! Configuration changes, from a client's request to the new configuration
//! (`etcdserver/server.go`, `AddMember` to `applyConfChange`).
//!
//! The member that gets the request makes etcd's checks, proposes a configuration change, and
//! responds when it applies the entry. A change that has become invalid by then is skipped, and the
//! client gets etcd's error. While another change is pending, the raft crate replaces the proposal
//! by an empty entry, as etcd's does; the client's request then times out, as in etcd.

use std::rc::Rc;

use bytes::Bytes;
use prost::Message as _;
use raft::eraftpb::{
    ConfChange, ConfChangeSingle, ConfChangeType, ConfChangeV2, ConfState, Entry, EntryType,
    Message, MessageType,
};

use crate::Host;
use crate::member::membership::{MemberChange, MemberChangeKind};
use crate::message::send_message;
use glassraft_base::etcd_api::{
    self, Attributes, Changes, ClusterMemberAttrSetRequest, Error, InternalRaftRequest,
    MemberAddResponse, MemberInfo, MembersResponse, Operation, Request, Response,
};
use glassraft_base::{BrokenRule, HaltReason, Micros, NodeId, RequestId};
use glassraft_world::NodeEvent;
use glassraft_world::raft_log::LogEntry;

use super::Server;
use super::state::open_requests::{Proposal, READ_INDEX_RETRY_US, Waiter};

/// How long a member has to be connected to count as healthy, in µs (`etcdserver/server.go`,
/// `HealthInterval`).
pub const HEALTH_INTERVAL_US: Micros = 5_000_000;

/// The context of an entry by which a leader refuses a forwarded proposal. (In etcd, members
/// forward promotions by HTTP, `promoteMemberHTTP`.)
const REFUSAL: &[u8] = b"refused";

/// The errors for which a leader refuses a promotion. A refusal contains the index.
const REFUSALS: [Error; 2] = [Error::LearnerNotReady, Error::NotEnoughStarted];

impl Server {
    pub(super) fn is_learner(&self) -> bool {
        self.cluster.is_learner(&self.identity)
    }

    /// Checks a client's change of the members and proposes it.
    pub(super) fn change_members(
        &mut self,
        id: RequestId,
        request: &Request,
        host: &mut Host<'_>,
    ) -> Result<(), Error> {
        self.requests.check_limit()?;
        let now = host.now();
        let (kind, member) = requested_change(request, now)?;
        match kind {
            MemberChangeKind::Add => self.check_add(&member, host)?,
            MemberChangeKind::Remove => self.check_remove(member.id, host)?,
            // Another member leaves this check to the leader, which alone knows the progress of the
            // learner.
            MemberChangeKind::Promote if self.raft.is_leader() => self.check_promote(member.id)?,
            MemberChangeKind::Promote
            | MemberChangeKind::Update
            | MemberChangeKind::Reconfigure => {}
        }
        let change = MemberChange {
            kind: kind.into(),
            members: vec![member],
            requested_at: now,
        };
        // An invalid change is proposed, too, and refused when it is applied.
        let single = self
            .cluster
            .membership()
            .validate(&change)
            .ok()
            .flatten()
            .unwrap_or_default();
        let request_id = self.requests.next_id();
        let proposal = Proposal::ConfChange(Box::new(ConfChange {
            change_type: single.change_type,
            node_id: single.node_id,
            context: change.encode_to_vec().into(),
            id: request_id,
        }));
        self.requests
            .queue_proposal(request_id, proposal, Waiter::new(id), now);
        self.propose_queued(host);
        Ok(())
    }

    /// Checks whether a member may be added (etcd's `mayAddMember`, `IsReadyToAddVotingMember` and
    /// `isConnectedToQuorumAfterAddingNewMemberSince`). The new member counts as one that has not started.
    fn check_add(&self, member: &MemberInfo, host: &Host<'_>) -> Result<(), Error> {
        if !self.identity.options.strict_reconfig_check {
            return Ok(());
        }
        let membership = self.cluster.membership();
        let voters = membership.voters().count();
        let started = membership
            .voters()
            .filter(|(_, has_started)| *has_started)
            .count();
        let quorum = majority(voters + 1);
        // A cluster of one can always grow.
        if !member.is_learner && started < quorum && (started, voters) != (1, 1) {
            return Err(Error::NotEnoughStarted);
        }
        if voters > 1 && self.count_connected_voters(host) < quorum {
            return Err(Error::Unhealthy);
        }
        Ok(())
    }

    /// Checks whether a member may be removed (etcd's `mayRemoveMember` and `IsReadyToRemoveVotingMember`).
    fn check_remove(&self, id: u64, host: &Host<'_>) -> Result<(), Error> {
        if !self.identity.options.strict_reconfig_check {
            return Ok(());
        }
        let membership = self.cluster.membership();
        let node = membership.node_of(id);
        let member = node.and_then(|node| membership.member_on(node));
        if member.is_some_and(|member| member.is_learner) {
            return Ok(());
        }
        let others: Vec<bool> = membership
            .voters()
            .filter(|(voter, _)| Some(*voter) != node)
            .map(|(_, has_started)| has_started)
            .collect();
        let started = others.iter().filter(|has_started| **has_started).count();
        if started < others.len() / 2 + 1 {
            return Err(Error::NotEnoughStarted);
        }
        let is_up = |peer| peer == self.identity.node || host.connected_since(peer).is_some();
        if !node.and_then(NodeId::from_raft).is_some_and(is_up) {
            // The member is unreachable, so removing it does not shrink the quorum of healthy members.
            return Ok(());
        }
        let voters = membership.voters().count();
        if self.count_connected_voters(host) < 2 + voters.saturating_sub(1) / 2 {
            return Err(Error::Unhealthy);
        }
        Ok(())
    }

    /// Checks at the leader whether a learner may be promoted (etcd's `mayPromoteMember`). The learner needs nine tenths of the leader's
    /// log, and a majority of the voters, counting the learner, must have started.
    fn check_promote(&self, id: u64) -> Result<(), Error> {
        let membership = self.cluster.membership();
        let matched = |node| self.raft.match_index(node);
        let leader = matched(self.raft.id()).unwrap_or(0);
        let learner = membership.node_of(id).and_then(matched);
        if learner.is_some_and(|learner| learner * 10 < leader * 9) {
            return Err(Error::LearnerNotReady);
        }
        if !self.identity.options.strict_reconfig_check {
            return Ok(());
        }
        let voters = membership.voters().count();
        let started = membership.voters().filter(|(_, has_started)| *has_started);
        if started.count() + 1 < majority(voters + 1) {
            return Err(Error::NotEnoughStarted);
        }
        Ok(())
    }

    /// Counts the voters that have been connected for the health interval, and this node.
    fn count_connected_voters(&self, host: &Host<'_>) -> usize {
        let is_healthy = |node: &NodeId| {
            let since = host.connected_since(*node);
            *node == self.identity.node
                || since.is_some_and(|since| since + HEALTH_INTERVAL_US < host.now())
        };
        let voters = self.cluster.membership().voters();
        let nodes = voters.filter_map(|(node, _)| NodeId::from_raft(node));
        nodes.filter(is_healthy).count()
    }

    /// Handles the proposals that the raft crate must not see: a promotion that this leader refuses,
    /// and the refusal of one that this node has forwarded. Returns whether this was one.
    pub(super) fn intercept_proposal(&mut self, message: &Message, host: &mut Host<'_>) -> bool {
        let Some(entry) = message.entries.first() else {
            return false;
        };
        if entry.context == REFUSAL {
            self.handle_refusal(entry, host);
            return true;
        }
        if !self.raft.is_leader() || entry.entry_type != EntryType::EntryConfChange as i32 {
            return false;
        }
        let Ok(proposed) = ConfChange::decode(&entry.data[..]) else {
            return true;
        };
        let change = MemberChange::decode(&proposed.context[..]).unwrap_or_default();
        if change.kind() != MemberChangeKind::Promote {
            return false;
        }
        let member_id = change.members.first().map_or(0, |member| member.id);
        let Err(error) = self.check_promote(member_id) else {
            return false;
        };
        let index = REFUSALS.iter().position(|refusal| *refusal == error);
        let refusal = Entry {
            context: Bytes::from_static(REFUSAL),
            index: index.unwrap_or(0) as u64,
            data: proposed.id.to_be_bytes().to_vec().into(),
            ..Entry::default()
        };
        let mut response = Message {
            to: message.from,
            from: self.raft.id(),
            entries: vec![refusal],
            ..Message::default()
        };
        response.set_msg_type(MessageType::MsgPropose);
        send_message(host, &mut response);
        true
    }

    fn handle_refusal(&mut self, entry: &Entry, host: &mut Host<'_>) {
        let index = usize::try_from(entry.index).unwrap_or(usize::MAX);
        if let (Ok(id), Some(error)) = (entry.data[..].try_into(), REFUSALS.get(index))
            && let Some(waiter) = self.requests.take_write(u64::from_be_bytes(id))
        {
            waiter.respond(Err(error.clone()), host);
        }
    }

    /// Applies a configuration change.
    #[cold]
    pub(super) fn apply_conf_change(&mut self, entry: &LogEntry, host: &mut Host<'_>) {
        self.report_applied(Changes::new(), host);
        let Some((id, conf_change)) = entry.conf_change() else {
            return;
        };
        let mut change = MemberChange::decode(&conf_change.context[..]).unwrap_or_default();
        if conf_change.changes.is_empty() {
            // The end of joint consensus belongs to the change that started it.
            change.requested_at = self.cluster.membership().changed_at();
        }
        let result = self.execute_conf_change(conf_change, &change);
        if self.cluster.update_configuration() {
            self.report_configuration(host);
        }
        if let Some(waiter) = self.requests.take_write(id) {
            let response = result.map(|()| self.member_response(&change));
            waiter.respond(response, host);
        }
        self.update_own_membership(change.requested_at);
    }

    fn execute_conf_change(
        &mut self,
        conf_change: ConfChangeV2,
        change: &MemberChange,
    ) -> Result<(), Error> {
        let conf_change = if change.kind() == MemberChangeKind::Reconfigure {
            conf_change
        } else if let Some(single) = self.cluster.membership().validate(change)? {
            ConfChangeV2 {
                changes: vec![single],
                ..ConfChangeV2::default()
            }
        } else {
            self.cluster.apply(change, None, self.identity.behaviour);
            return Ok(());
        };
        // The crate refuses a configuration without voters, and one that does not follow joint
        // consensus.
        let is_joint = conf_change.changes.len() > 1;
        let applied = if is_joint && self.breaks(BrokenRule::ChangeAtOnce) {
            self.change_at_once(conf_change.changes)
        } else {
            self.raft.apply_conf_change(&conf_change)
        };
        let conf_state = applied.map_err(|_| Error::NotEnoughStarted)?;
        let behaviour = self.identity.behaviour;
        self.cluster.apply(change, Some(conf_state), behaviour);
        Ok(())
    }

    /// Changes the members one after the other in the same entry ([`BrokenRule::ChangeAtOnce`]).
    fn change_at_once(&mut self, changes: Vec<ConfChangeSingle>) -> raft::Result<ConfState> {
        let mut conf_state = (**self.cluster.conf_state()).clone();
        for change in changes {
            conf_state = self.raft.apply_conf_change(&ConfChangeV2 {
                changes: vec![change],
                ..ConfChangeV2::default()
            })?;
        }
        Ok(conf_state)
    }

    pub(super) fn report_configuration(&mut self, host: &mut Host<'_>) {
        let configuration = Rc::clone(self.cluster.configuration());
        host.emit(NodeEvent::Configured { configuration });
        self.clear_timer_of_non_voter();
    }

    /// Clears the reported election timer of a node without a vote. It needs no event, because the
    /// configuration implies it.
    pub(super) fn clear_timer_of_non_voter(&mut self) {
        if !self.cluster.configuration().is_voter(self.identity.node) {
            self.reported.election_timeout_at = None;
        }
    }

    /// Updates the node's own membership after a change that was requested at that time. A node
    /// that was removed halts.
    #[cold]
    pub(super) fn update_own_membership(&mut self, requested_at: Micros) {
        let identity = &self.identity;
        if self.cluster.update_own_membership(identity, requested_at) {
            self.pending_halt = Some((HaltReason::Removed, requested_at));
        }
    }

    /// Publishes the node through a leader, once there is one (`etcdserver/server.go`, `publishV3`).
    ///
    /// A new member publishes its name and client addresses by an entry, until it applies that itself. etcd does so at
    /// each start. Here a restarted member asks the leader for a read index in place of that, so that the log has what
    /// users did. Either way, it has applied everything that was committed before, when it serves clients.
    #[cold]
    pub(super) fn publish(&mut self, now: Micros) {
        if !self.raft.has_leader() {
            return;
        }
        if self.cluster.is_published(&self.identity) {
            if self.raft.is_leader() {
                // The first entry of its term has everything before it.
                self.cluster.open_from(self.raft.last_index());
                return;
            }
            // The response to an earlier request counts, too.
            let asked = self.cluster.awaited_read_index();
            let context = asked.unwrap_or_else(|| self.requests.next_id());
            self.raft.read_index(context);
            self.cluster.await_read_index(context);
            self.cluster.retry_publish_at(now + READ_INDEX_RETRY_US);
            return;
        }
        let retry_at = now + self.identity.options.request_timeout_us();
        self.cluster.retry_publish_at(retry_at);
        let node = self.identity.node;
        let request = ClusterMemberAttrSetRequest {
            member_id: self.cluster.member_id(),
            attributes: Some(Attributes {
                name: node.to_string(),
                client_urls: vec![etcd_api::client_url(node.raft_id())],
            }),
        };
        let id = self.requests.next_id();
        let request = InternalRaftRequest::new(id, Operation::Attributes(request));
        self.raft.propose(request.encode_to_vec());
    }

    fn member_response(&self, change: &MemberChange) -> Response {
        let members = MembersResponse {
            header: None,
            members: self.cluster.membership().list(),
        };
        self.with_member_header(match change.kind() {
            MemberChangeKind::Remove => Response::MemberRemove(members),
            MemberChangeKind::Update => Response::MemberUpdate(members),
            MemberChangeKind::Promote => Response::MemberPromote(members),
            MemberChangeKind::Add | MemberChangeKind::Reconfigure => {
                Response::MemberAdd(MemberAddResponse {
                    header: None,
                    member: change.members.first().cloned(),
                    members: members.members,
                })
            }
        })
    }

    pub(super) fn list_members(&self) -> Response {
        self.with_member_header(Response::MemberList(MembersResponse {
            header: None,
            members: self.cluster.membership().list(),
        }))
    }

    /// Completes the header of a response about members, from which etcd leaves out the revision.
    fn with_member_header(&self, mut response: Response) -> Response {
        response.set_header(self.header(0));
        response
    }

    /// Proposes a configuration, unless it is the present one.
    pub(crate) fn reconfigure(
        &mut self,
        voters: &[NodeId],
        learners: &[NodeId],
        host: &mut Host<'_>,
    ) {
        let changes = changes_to(self.cluster.conf_state(), voters, learners);
        if !changes.is_empty() {
            let change = MemberChange {
                kind: MemberChangeKind::Reconfigure.into(),
                members: Vec::new(),
                requested_at: host.now(),
            };
            let conf_change = ConfChangeV2 {
                changes,
                context: change.encode_to_vec().into(),
                ..ConfChangeV2::default()
            };
            // No client waits for the result.
            self.raft.propose_joint_change(conf_change);
        }
        self.drain_ready(host);
    }
}

/// The number of votes that form a majority of this many voters.
fn majority(voters: usize) -> usize {
    voters / 2 + 1
}

/// The change that a client requests, and the member to change.
fn requested_change(
    request: &Request,
    now: Micros,
) -> Result<(MemberChangeKind, MemberInfo), Error> {
    let member = |id, peer_urls: &[String]| MemberInfo {
        id,
        peer_urls: peer_urls.to_vec(),
        ..MemberInfo::default()
    };
    Ok(match request {
        Request::MemberAdd(add) => {
            check_urls(&add.peer_urls)?;
            let id = etcd_api::added_member_id(&add.peer_urls, now / 1_000_000);
            let member = MemberInfo {
                is_learner: add.is_learner,
                ..member(id, &add.peer_urls)
            };
            (MemberChangeKind::Add, member)
        }
        Request::MemberRemove(remove) => (MemberChangeKind::Remove, member(remove.id, &[])),
        Request::MemberPromote(promote) => (MemberChangeKind::Promote, member(promote.id, &[])),
        Request::MemberUpdate(update) => (
            MemberChangeKind::Update,
            member(update.id, &update.peer_urls),
        ),
        _ => unreachable!("no other request changes members"),
    })
}

fn check_urls(urls: &[String]) -> Result<(), Error> {
    match etcd_api::parse_urls(urls) {
        Ok(urls) if !urls.is_empty() => Ok(()),
        _ => Err(Error::BadMemberUrls),
    }
}

/// The changes that lead from a configuration to these voters and learners.
fn changes_to(
    current: &ConfState,
    voters: &[NodeId],
    learners: &[NodeId],
) -> Vec<ConfChangeSingle> {
    let change = |node_id, change_type: ConfChangeType| ConfChangeSingle {
        change_type: change_type as i32,
        node_id,
    };
    let has = |list: &[NodeId], id: u64| list.iter().any(|node| node.raft_id() == id);
    let mut changes = Vec::new();
    for id in voters.iter().map(|node| node.raft_id()) {
        if !current.voters.contains(&id) {
            changes.push(change(id, ConfChangeType::AddNode));
        }
    }
    for id in learners.iter().map(|node| node.raft_id()) {
        if !current.learners.contains(&id) {
            changes.push(change(id, ConfChangeType::AddLearnerNode));
        }
    }
    for id in current.voters.iter().chain(&current.learners).copied() {
        if !has(voters, id) && !has(learners, id) {
            changes.push(change(id, ConfChangeType::RemoveNode));
        }
    }
    changes
}
