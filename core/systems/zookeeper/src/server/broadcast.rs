//! Broadcast: the leader proposes a change, every server logs it, and a majority of acknowledgements commits
//! it. All servers apply the changes in the order of their numbers.

use std::collections::BTreeSet;
use std::rc::Rc;

use crate::effects::Effects;
use crate::ids::{SessionId, Zxid};
use crate::message::Body;
use crate::request::Write;
use crate::storage::{Written, entry};
use crate::tree::Change;
use glassraft_base::{NodeId, RequestId};
use glassraft_world::NodeEvent;
use glassraft_world::raft_log::Entries;

use super::state::{Outstanding, Phase, Progress, Server, Stage, expiry_ms};

impl Server {
    /// Turns a request into a change, and proposes it.
    pub(super) fn propose(
        &mut self,
        session: SessionId,
        xid: u64,
        client: Option<RequestId>,
        write: &Write,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        let Phase::Leading(leading) = &mut self.phase else {
            return;
        };
        if leading.stage != Stage::Broadcast {
            return;
        }
        let change = Rc::new(Change {
            client,
            ..leading.proposed.prepare(session, xid, now_ms, write)
        });
        let _response = leading.proposed.apply(&change, &mut Vec::new());
        match write {
            Write::CreateSession(timeout_ms) => {
                let expiry_ms = expiry_ms(now_ms, *timeout_ms);
                leading.expiries.insert(session, expiry_ms);
            }
            Write::CloseSession => {
                leading.expiries.remove(&session);
            }
            _ => {}
        }
        for (node, learner) in &leading.learners {
            if learner.progress >= Progress::Synchronizing {
                let proposal = Body::Proposal(Rc::clone(&change));
                effects.send(*node, learner.connection, proposal);
            }
        }
        leading.outstanding.push_back(Outstanding {
            change: Rc::clone(&change),
            acks: BTreeSet::new(),
            syncs: Vec::new(),
        });
        self.statistics.proposals += 1;
        let size = change.size();
        let sizes = self.statistics.proposal_sizes;
        let (_, least, most) = sizes.unwrap_or((size, size, size));
        self.statistics.proposal_sizes = Some((size, least.min(size), most.max(size)));
        self.append(change, effects);
    }

    /// Writes a proposal to the log. Its acknowledgement follows once it is durable.
    pub(super) fn append(&mut self, change: Rc<Change>, effects: &mut Effects) {
        let zxid = change.zxid;
        self.add_to_log([change], effects);
        self.write(Written::Change(self.storage.files.last(), zxid), effects);
    }

    /// Adds changes to the log, without writing it to the disk.
    pub(super) fn add_to_log(
        &mut self,
        changes: impl IntoIterator<Item = Rc<Change>>,
        effects: &mut Effects,
    ) {
        let mut entries = Entries::new();
        let mut first_left = None;
        for change in changes {
            entries.push(entry(self.storage.files.last() + 1, &change));
            first_left = self.storage.append(change).or(first_left);
        }
        if !entries.is_empty() {
            effects.event(NodeEvent::Appended { entries });
        }
        if let Some(first) = first_left {
            let snapshot = first - 1;
            effects.event(NodeEvent::Compacted { snapshot, first });
        }
    }

    /// Starts a disk write.
    pub(super) fn write(&mut self, written: Written, effects: &mut Effects) {
        let connection = self.connection().unwrap_or_default();
        self.storage.write(written, connection);
        effects.write();
    }

    /// Handles the disk's report that it has finished some writes.
    pub(crate) fn on_synced(
        &mut self,
        writes: usize,
        is_lie: bool,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        for (written, connection) in self.storage.sync(writes, is_lie) {
            if let Written::Change(through, _) | Written::History(through) = written {
                effects.event(NodeEvent::Synced { through });
            }
            if self.connection() == Some(connection) {
                self.on_written(written, connection, now_ms, effects);
            }
        }
    }

    /// Tells the leader of a finished write, or counts it as the leader.
    fn on_written(
        &mut self,
        written: Written,
        connection: u32,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        let leader = match &self.phase {
            Phase::Following(following) => Some(following.leader),
            _ => None,
        };
        match (written, leader) {
            (Written::AcceptedEpoch, None) => self.tell_epoch(now_ms, effects),
            (Written::AcceptedEpoch, Some(_)) => self.tell_history(effects),
            (Written::History(_), None) => self.on_history_written(now_ms, effects),
            (Written::History(_), Some(leader)) => {
                effects.send(leader, connection, Body::AckNewLeader);
            }
            (Written::Change(_, zxid), None) => {
                self.acknowledge(self.node, zxid, now_ms, effects);
            }
            (Written::Change(_, zxid), Some(leader)) => {
                effects.send(leader, connection, Body::Ack { zxid });
            }
        }
    }

    /// Counts the acknowledgement of a proposal and of all before it, and commits what has a majority.
    pub(super) fn acknowledge(
        &mut self,
        from: NodeId,
        zxid: Zxid,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        if let Phase::Leading(leading) = &mut self.phase {
            let proposals = leading.outstanding.iter_mut();
            for proposal in proposals.take_while(|proposal| proposal.change.zxid <= zxid) {
                proposal.acks.insert(from);
            }
        }
        while let Some(proposal) = self.next_committed() {
            let Phase::Leading(leading) = &self.phase else {
                return;
            };
            for (node, learner) in &leading.learners {
                if learner.progress >= Progress::Synchronizing {
                    let commit = Body::Commit {
                        zxid: proposal.change.zxid,
                    };
                    effects.send(*node, learner.connection, commit);
                }
            }
            self.apply_next(now_ms, effects);
            for (server, session, xid) in proposal.syncs {
                self.end_sync(server, session, xid, effects);
            }
        }
    }

    /// Takes the oldest proposal, if it has a majority.
    fn next_committed(&mut self) -> Option<Outstanding> {
        let majority = self.majority();
        let Phase::Leading(leading) = &mut self.phase else {
            return None;
        };
        let acks = leading.outstanding.front()?.acks.len();
        (acks >= majority).then(|| leading.outstanding.pop_front())?
    }

    /// Applies the next change of the log, and tells the clients that wait for it. Returns whether there
    /// was one.
    pub(super) fn apply_next(&mut self, now_ms: u64, effects: &mut Effects) -> bool {
        let next = self.storage.files.change(self.tree.changes + 1);
        let Some(change) = next.cloned() else {
            return false;
        };
        let mut fired = Vec::new();
        let response = self.tree.apply(&change, &mut fired);
        self.statistics.commits += 1;
        effects.event(NodeEvent::Committed {
            index: self.tree.changes,
        });
        for event in &fired {
            self.tell_watchers(event, effects);
        }
        self.respond_to_change(&change, response, now_ms, effects);
        true
    }

    /// Applies everything that the log has, while there are no clients.
    pub(super) fn apply_rest_of_log(&mut self) {
        let rest = self.storage.files.after(self.tree.changes);
        for change in rest.cloned().collect::<Vec<_>>() {
            let _response = self.tree.apply(&change, &mut Vec::new());
        }
    }

    /// Handles a `sync` as the leader: it ends when all proposals so far are committed. The leader does not
    /// ask whether it still leads.
    pub(super) fn on_sync(
        &mut self,
        server: NodeId,
        session: SessionId,
        xid: u64,
        effects: &mut Effects,
    ) {
        let Phase::Leading(leading) = &mut self.phase else {
            return;
        };
        match leading.outstanding.back_mut() {
            Some(last) => last.syncs.push((server, session, xid)),
            None => self.end_sync(server, session, xid, effects),
        }
    }

    fn end_sync(&mut self, server: NodeId, session: SessionId, xid: u64, effects: &mut Effects) {
        if server == self.node {
            self.on_synced_with_leader(session, xid, effects);
        } else if let Phase::Leading(leading) = &self.phase
            && let Some(learner) = leading.learners.get(&server)
        {
            let response = Body::Synced { session, xid };
            effects.send(server, learner.connection, response);
        }
    }
}
