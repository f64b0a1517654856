//! Changes of the membership: joint consensus (§6), and the single-server changes of Ongaro's dissertation (§4.1).

use std::rc::Rc;

use glassraft_base::{Configuration, NodeId};
use glassraft_world::orders::RuleChange::{
    ChangeBeforeOwnCommit, HearRemovedNodes, LeaveJointEarly, OverlapChanges, ResignBeforeCommit,
    StandOnlyAsMember, SwitchDirectly,
};
use glassraft_world::{ActionError, NodeEvent, Ruling, ensure, ensure_valid};

use crate::changes;
use crate::configuration::{encode, is_joint, of_members};
use crate::replication::Occasion;
use crate::rpc::Rpc;
use crate::server::{Host, Server};

/// What a leader is asked to do with its configuration.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum MemberChange {
    /// The leader goes over to these members by joint consensus.
    Joint(Vec<NodeId>),
    Add(NodeId),
    Remove(NodeId),
}

impl Server {
    /// The configuration with which a leader begins a change, or the reason why it must not.
    pub(crate) fn next_configuration(
        &self,
        change: &MemberChange,
    ) -> Result<Configuration, ActionError> {
        ensure(self.is_leader(), ActionError::NotLeader(self.machine.node))?;
        let present = self.raft.configuration();
        if let MemberChange::Joint(new) = change
            && is_joint(present)
            && self.raft.is_configuration_committed()
        {
            // This is the second step of a change, which the leader has not yet taken by itself.
            let next = of_members(new.clone());
            if next.voters == present.voters {
                return Ok(next);
            }
        }
        let is_settled = self.raft.is_configuration_committed() && !is_joint(present);
        ensure_valid(
            is_settled || self.breaks(OverlapChanges),
            "the previous membership change",
            "complete and committed before the next one begins",
        )?;
        let mut members = present.voters.clone();
        match change {
            MemberChange::Joint(new) => members.clone_from(new),
            MemberChange::Add(node) => {
                ensure_valid(
                    !members.contains(node),
                    "the node to add",
                    "outside the configuration",
                )?;
                members.push(*node);
            }
            MemberChange::Remove(node) => {
                ensure_valid(members.contains(node), "the node to remove", "a member")?;
                members.retain(|member| member != node);
            }
        }
        let mut next = of_members(members);
        ensure_valid(
            !next.voters.is_empty(),
            "the number of members",
            "at least 1",
        )?;
        ensure_valid(
            next.voters != present.voters,
            "the new configuration",
            "different from the present one",
        )?;
        if matches!(change, MemberChange::Joint(_)) {
            if !self.breaks(SwitchDirectly) {
                next.outgoing.clone_from(&present.voters);
            }
        } else {
            // An earlier leader may have begun another change, whose majorities need not overlap with this one's. After a
            // commit in this term, no node with that entry can be elected (Ongaro, 2015).
            let is_established = self.raft.has_committed_in_term();
            ensure_valid(
                is_established || self.breaks(ChangeBeforeOwnCommit),
                "an entry from the leader's own term",
                "committed before it adds or removes a single member",
            )?;
        }
        Ok(next)
    }

    /// Lets a leader begin a change, unless it must not.
    pub(crate) fn change_members(&mut self, change: &MemberChange, host: &mut Host<'_>) {
        if let Ok(next) = self.next_configuration(change) {
            self.raft
                .reach(&[SwitchDirectly, ChangeBeforeOwnCommit, OverlapChanges]);
            self.append_configuration(&next, host);
            self.after_applying(host);
        }
    }

    /// Appends a configuration to a leader's log, where it counts at once.
    fn append_configuration(&mut self, configuration: &Configuration, host: &mut Host<'_>) {
        self.replication
            .non_voters
            .retain(|node| !configuration.is_voter(*node));
        self.raft.propose(encode(configuration));
        self.persist_and_apply(host);
        self.replicate_to_all(Occasion::Appended, host);
    }

    /// Lets a leader take the next step of a change once its configuration is committed, whoever has begun the change.
    pub(crate) fn continue_change(&mut self, host: &mut Host<'_>) {
        if !self.is_leader() {
            return;
        }
        let latest = self.raft.configuration_at(u64::MAX);
        let is_committed = self.raft.is_configuration_committed();
        if is_joint(latest)
            && !self.machine.deferred.finishing
            && (is_committed || self.breaks(LeaveJointEarly))
        {
            self.note(Ruling::JointCommitted, host);
            self.append_configuration(&of_members(latest.voters.clone()), host);
            self.raft.reach(&[LeaveJointEarly]);
            // The new members alone may already have confirmed a query.
            self.answer_queries(host);
        }
        if !self
            .raft
            .configuration_at(u64::MAX)
            .is_voter(self.machine.node)
            && (self.raft.is_configuration_committed() || self.breaks(ResignBeforeCommit))
        {
            self.resign(host);
        }
    }

    fn resign(&mut self, host: &mut Host<'_>) {
        self.note(Ruling::Resigned, host);
        self.raft.reach(&[ResignBeforeCommit]);
        self.raft.resign();
        self.persist_and_apply(host);
        self.reset_timer(host);
    }

    /// Whether the node may start an election. One that is being removed may until it knows that its removal is
    /// committed, because it can be the only node whose log is good enough (dissertation §4.2.2).
    pub(crate) fn may_stand(&self) -> bool {
        let raft = &self.raft;
        let node = self.machine.node;
        raft.configuration().is_voter(node)
            || !raft.is_configuration_committed()
                && !self.breaks(StandOnlyAsMember)
                && raft
                    .configuration_at(raft.configuration_index() - 1)
                    .is_voter(node)
    }

    /// Whether the node disregards a RequestVote. A removed node gets no heartbeats, so it stands again and again, and
    /// each new term would depose the leader. A follower that lags behind may still take it for a member, so the rule
    /// covers all candidates. Members are exempt only if the user has made them stand, or if the run has never had a
    /// node outside the configuration, and so follows Figure 2 alone. Without timers, no timeout would ever pass.
    pub(crate) fn disregards(&self, candidate: NodeId, request: &Rpc, host: &Host<'_>) -> bool {
        let covers_members = request.follows_timeout && host.environment.clients.has_outsiders;
        self.machine.settings.timers()
            && !self.breaks(HearRemovedNodes)
            && (covers_members || !self.raft.configuration().is_voter(candidate))
            && self.knows_working_leader(host.now())
    }

    /// Gives a node with an empty log its initial configuration.
    pub(crate) fn begin_with(&mut self, members: &Rc<Configuration>, host: &mut Host<'_>) {
        self.machine.members = Rc::clone(members);
        self.raft.configurations = vec![(0, Rc::clone(members))];
        self.adopt_configuration(host);
        self.reset_timer(host);
    }

    /// Counts by the latest configuration from now on. Entries that lacked a majority may have one among its members.
    pub(crate) fn adopt_configuration(&mut self, host: &mut Host<'_>) {
        while self.raft.use_latest_configuration() || std::mem::take(&mut self.owes_commit) {
            let before = self.raft.commit_index();
            self.raft.count_replicas();
            changes::commit(&mut self.raft, &self.machine, before);
        }
        self.report_configuration(host);
    }

    /// Reports a new configuration. The event also stops the timer of a node outside it, so it is repeated when that
    /// node may no longer stand.
    pub(crate) fn report_configuration(&mut self, host: &mut Host<'_>) {
        let configuration = Rc::clone(self.raft.configuration());
        let present = Some((Rc::clone(&configuration), self.may_stand()));
        if present != self.reported_members {
            self.reported_members = present;
            host.environment.clients.has_outsiders |=
                configuration.voters.len() < self.machine.nodes.into();
            host.emit(NodeEvent::Configured { configuration });
        }
    }
}
