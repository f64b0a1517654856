//! How a node reports its role, its commitIndex and its contents. The app knows a node only from its events.

use std::rc::Rc;

use glassraft_base::{Contents, NodeId};
use glassraft_world::{NodeEvent, Note, PeerProgress, Ruling};

use crate::changes;
use crate::log::status_of;
use crate::replication::Replication;
use crate::server::{Host, Reported, Server};
use crate::status::Status;

impl Server {
    /// Marks the end of what the node has done in response to one input.
    pub(crate) fn end_step(&mut self, host: &mut Host<'_>) {
        self.note_reached(host);
        self.report_status(host);
        if self.is_leader() {
            host.end_leader_step(self.shown_progress());
        } else {
            host.end_raft_step();
        }
    }

    /// Records a decision of the node, so that a caption can explain it.
    pub(crate) fn note(&self, ruling: Ruling, host: &mut Host<'_>) {
        host.note(Note::Ruled(self.machine.node, ruling));
    }

    /// Reports a new role, term, leader or vote. A new role, term or leader also ends what the node was doing as a leader.
    pub(crate) fn report_role(&mut self, host: &mut Host<'_>) {
        let raft = &self.raft;
        let role = raft.role();
        let term = raft.term();
        let leader = raft.leader();
        let vote = raft.vote();
        let now = Reported {
            role,
            term,
            leader,
            vote,
        };
        let last = std::mem::replace(&mut self.reported, now);
        self.changed.has_cleared_vote |= term == last.term && last.vote.is_some() && vote.is_none();
        if (role, term, leader) != (last.role, last.term, last.leader) {
            host.emit(NodeEvent::Became { role, term, leader });
            // A deposed leader owes its clients nothing: they will try again.
            self.callers.clear();
            self.queries.clear();
            self.replication = Replication::new(self.machine.least_timeout_ticks());
        }
        if let Some(candidate) = vote
            && (term, vote) != (last.term, last.vote)
        {
            host.emit(NodeEvent::Voted { term, candidate });
        }
    }

    /// Reports commitIndex if it has changed.
    pub(crate) fn report_commit(&mut self, host: &mut Host<'_>) {
        if self.reported_commit != self.raft.commit_index() {
            changes::on_commit(&mut self.raft, &self.machine, self.reported_commit);
            self.reported_commit = self.raft.commit_index();
            let index = self.reported_commit;
            host.emit(NodeEvent::Committed { index });
        }
    }

    /// Reports the state machine and the node's [`Status`].
    pub(crate) fn report_contents(&mut self, host: &mut Host<'_>) {
        let status = self.status();
        if status != *self.reported_status {
            self.reported_status = Rc::new(status);
        }
        let contents = self.store.with_status(Rc::clone(&self.reported_status));
        host.emit(NodeEvent::Updated(Contents::new(contents)));
    }

    /// Reports the node's contents if its [`Status`] has changed.
    pub(crate) fn report_status(&mut self, host: &mut Host<'_>) {
        if self.status() != *self.reported_status {
            self.report_contents(host);
        }
    }

    fn status(&self) -> Status {
        Status {
            queries: self
                .queries
                .iter()
                .map(|query| query.state.clone())
                .collect(),
            has_cleared_vote: self.changed.has_cleared_vote && self.raft.vote().is_none(),
            ..status_of(self.raft.log(), self.raft.configuration_index())
        }
    }

    /// A leader's nextIndex and matchIndex for each node.
    pub(crate) fn progress(&self) -> impl Iterator<Item = PeerProgress> {
        NodeId::first(self.machine.nodes).filter_map(|node| self.raft.progress(node))
    }

    /// A leader's progress for itself and for the nodes to which it sends.
    pub(crate) fn shown_progress(&self) -> impl Iterator<Item = PeerProgress> {
        self.progress().filter(|of| {
            of.peer() == self.machine.node || self.replication.serves(&self.raft, of.peer())
        })
    }
}
