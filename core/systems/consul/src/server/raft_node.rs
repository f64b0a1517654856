//! The raft crate's node, with access to its log.
//!
//! No other file of this crate touches the fields of the raft crate, so this is the one to check when that
//! crate is updated, along with [`campaign_as_only_voter`] and [`PendingWrites`], which etcd and Consul share.

use raft::eraftpb::{ConfChange, ConfChangeType, Entry, Message, MessageType};
use raft::{Config, INVALID_ID, RawNode, Ready, StateRole};

use crate::snapshot::Snapshot;
use glassraft_base::{Configuration, NodeId, Role};
use glassraft_world::raft_log::{LogStorage, PendingWrites, campaign_as_only_voter, configuration};
use glassraft_world::{PeerProgress, ProgressState};

pub(crate) struct RaftNode {
    raw: RawNode<LogStorage<Snapshot>>,
    writes: PendingWrites,
}

/// A node is only copied between two inputs, when it has nothing ready.
impl Clone for RaftNode {
    fn clone(&self) -> Self {
        let (writes, raw) = self.writes.copy_with(&self.raw);
        Self { raw, writes }
    }
}

impl RaftNode {
    pub(super) fn new(node: NodeId, log: LogStorage<Snapshot>) -> Self {
        let config = Config {
            id: node.raft_id(),
            // Followers keep their leader until their own timer fires.
            check_quorum: true,
            applied: log.snapshot_index(),
            max_size_per_msg: 1 << 20,
            ..Config::default()
        };
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let raw = RawNode::new(&config, log, &logger)
            .expect("a constant configuration and a log written by the library itself");
        Self {
            raw,
            writes: PendingWrites::default(),
        }
    }

    pub(super) fn log(&self) -> &LogStorage<Snapshot> {
        self.raw.store()
    }

    pub(super) fn log_mut(&mut self) -> &mut LogStorage<Snapshot> {
        self.raw.mut_store()
    }

    pub(crate) fn role(&self) -> Role {
        match self.raw.raft.state {
            StateRole::Leader => Role::Leader,
            StateRole::Candidate | StateRole::PreCandidate => Role::Candidate,
            StateRole::Follower => Role::Follower,
        }
    }

    pub(super) fn term(&self) -> u64 {
        self.raw.raft.term
    }

    pub(super) fn leader(&self) -> Option<NodeId> {
        NodeId::from_raft(self.raw.raft.leader_id)
    }

    pub(super) fn vote(&self) -> Option<NodeId> {
        NodeId::from_raft(self.raw.raft.vote)
    }

    pub(super) fn commit_index(&self) -> u64 {
        self.raw.raft.raft_log.committed
    }

    pub(super) fn last_index(&self) -> u64 {
        self.raw.raft.raft_log.last_index()
    }

    pub(super) fn is_log_durable(&self) -> bool {
        self.raw.raft.raft_log.persisted >= self.last_index()
    }

    /// What a leader believes about the log of each member, itself included, in no order. Other nodes have none.
    pub(crate) fn progress(&self) -> impl Iterator<Item = PeerProgress> {
        let raft = &self.raw.raft;
        let members = (raft.state == StateRole::Leader).then(|| raft.prs().iter());
        members.into_iter().flatten().filter_map(|(id, progress)| {
            let state = match progress.state {
                raft::ProgressState::Probe => ProgressState::Probe,
                raft::ProgressState::Replicate => ProgressState::Replicate,
                raft::ProgressState::Snapshot => ProgressState::Snapshot,
            };
            let peer = NodeId::from_raft(*id)?;
            Some(PeerProgress::new(
                peer,
                state,
                progress.next_idx,
                progress.matched,
            ))
        })
    }

    pub(super) fn campaign(&mut self) {
        // Campaigning cannot fail, because the library sees no configuration change in the log.
        let _started = self.raw.campaign();
    }

    pub(super) fn campaign_as_only_voter(&mut self) {
        campaign_as_only_voter(&mut self.raw.raft);
    }

    pub(super) fn step_down(&mut self) {
        let term = self.term();
        self.raw.raft.become_follower(term, INVALID_ID);
    }

    pub(super) fn forget_leader(&mut self) {
        self.raw.raft.leader_id = INVALID_ID;
    }

    /// Switches to a configuration. The library changes one server at a time, and needs a voter throughout, so new voters come first.
    pub(super) fn configure(&mut self, next: &Configuration) {
        let used = configuration(&self.raw.raft.prs().conf().to_conf_state());
        for &node in &next.voters {
            if !used.is_voter(node) {
                self.change_server(node, ConfChangeType::AddNode);
            }
        }
        for &node in &next.learners {
            if !used.learners.contains(&node) {
                self.change_server(node, ConfChangeType::AddLearnerNode);
            }
        }
        for &node in used.voters.iter().chain(&used.learners) {
            if !next.is_voter(node) && !next.learners.contains(&node) {
                self.change_server(node, ConfChangeType::RemoveNode);
            }
        }
    }

    fn change_server(&mut self, node: NodeId, kind: ConfChangeType) {
        let change = ConfChange {
            change_type: kind as i32,
            node_id: node.raft_id(),
            ..ConfChange::default()
        };
        self.raw
            .apply_conf_change(&change)
            .expect("one server changes, and a voter remains");
    }

    /// Sends a heartbeat to every follower.
    pub(super) fn ping(&mut self) {
        self.raw.ping();
    }

    pub(super) fn step(&mut self, message: Message) {
        // The library refuses messages that make no sense any more.
        let _refused = self.raw.step(message);
    }

    /// Proposes a command. Returns false if the library drops the proposal.
    pub(super) fn propose(&mut self, command: Vec<u8>) -> bool {
        self.raw.propose(Vec::new(), command).is_ok()
    }

    /// Asks a majority whether this server still leads. `number` comes back with the answer.
    pub(super) fn read_index(&mut self, number: u64) {
        self.raw.read_index(number.to_be_bytes().to_vec());
    }

    /// Adapts a message to a log that a lost disk has shortened. Returns whether the library can handle it.
    ///
    /// After such a loss, the servers know entries of each other that are not there any more. The library
    /// panics then, where `hashicorp/raft` sends them again.
    pub(super) fn adapt_to_lost_log(&mut self, message: &mut Message) -> bool {
        let raft = &mut self.raw.raft;
        let last = raft.raft_log.last_index();
        match message.get_msg_type() {
            MessageType::MsgHeartbeat => message.commit = message.commit.min(last),
            // An entry that both have lost would count as the same.
            MessageType::MsgAppend => return message.log_term > 0 || message.index <= last,
            MessageType::MsgAppendResponse if message.reject => {
                let progress = raft.mut_prs().get_mut(message.from);
                if let Some(progress) = progress
                    && message.reject_hint < progress.matched
                {
                    progress.matched = 0;
                    progress.become_probe();
                    progress.next_idx = message.reject_hint + 1;
                }
            }
            MessageType::MsgAppendResponse => return message.index <= last,
            _ => {}
        }
        true
    }

    /// Forgets what the leader knows of a follower's log.
    pub(super) fn probe_again(&mut self, follower: NodeId) {
        if let Some(progress) = self.raw.raft.mut_prs().get_mut(follower.raft_id()) {
            let next = progress.matched + 1;
            progress.matched = 0;
            progress.become_probe();
            progress.next_idx = next;
        }
    }

    pub(super) fn has_ready(&self) -> bool {
        self.raw.has_ready()
    }

    pub(super) fn ready(&mut self) -> Ready {
        let ready = self.raw.ready();
        self.writes.note_ready(&ready);
        ready
    }

    /// Notes that the disk begins to write these entries, and the leader's snapshot that ends at this index.
    pub(super) fn begin_write(&mut self, snapshot: Option<u64>, entries: &[Entry]) {
        self.writes.push(snapshot, entries);
    }

    /// Tells the library that the log has the contents of a [`Ready`], although the disk may not have them yet.
    pub(super) fn advance(&mut self, ready: Ready) {
        self.raw.advance_append_async(ready);
        self.writes.persist_if_idle(&mut self.raw);
    }

    /// Tells the library that the oldest `writes` are durable.
    pub(super) fn on_persisted(&mut self, writes: usize) {
        self.writes.persist(writes, &mut self.raw);
        self.writes.persist_if_idle(&mut self.raw);
    }

    pub(super) fn advance_apply_to(&mut self, index: u64) {
        self.raw.advance_apply_to(index);
    }

    /// Marks the entries of a leader's snapshot as applied. The library would do so only once the snapshot is
    /// durable, and it looks for unapplied entries before an election.
    pub(super) fn skip_to_snapshot(&mut self, index: u64) {
        self.raw.raft.raft_log.applied = index;
    }
}
