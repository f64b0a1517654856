//! How a node starts from its disk, and what a crash leaves of it.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use glassraft_base::{Contents, NodeId, Role};
use glassraft_world::{DurableState, NodeEvent, Ruling};

use crate::adjusted::Adjusted;
use crate::changes;
use crate::log::{Log, configurations_in, recover, status_of};
use crate::machine::Machine;
use crate::replication::Replication;
use crate::server::{Host, Reported, Server, Timer};
use crate::store::{RaftContents, shown};

impl Server {
    /// Starts a node from the contents of its disk.
    pub(crate) fn start(machine: Machine, mut log: Log, host: &mut Host<'_>) -> Self {
        changes::before_start(&mut log, &machine);
        let was_interrupted = recover(&mut log);
        let mut server = Self::new(machine, log);
        server.raft.reach(changes::AT_START);
        server.raft.after_start(&server.machine.members);
        let Reported { term, vote, .. } = server.reported;
        host.emit(NodeEvent::Started {
            term,
            vote,
            commit: server.reported_commit,
        });
        if let Some(snapshot) = server.raft.log().snapshot_state().cloned() {
            server.restore(&snapshot, host);
        }
        if was_interrupted {
            server.note(Ruling::SnapshotRecovered, host);
            server.report_compaction(host);
            let through = server.raft.last_index();
            host.emit(NodeEvent::Synced { through });
        }
        server.report_configuration(host);
        server.report_contents(host);
        server.reset_timer(host);
        server.apply_committed(host);
        server.note_reached(host);
        server
    }

    /// A follower with the term, vote and log from its disk.
    fn new(machine: Machine, log: Log) -> Self {
        let raft = Adjusted::new(&machine, log);
        Self {
            store: machine.store.clone(),
            last_applied: 0,
            reported: Reported {
                role: Role::Follower,
                term: raft.term(),
                leader: None,
                vote: raft.vote(),
            },
            reported_commit: raft.commit_index(),
            reported_members: None,
            reported_status: Rc::default(),
            timer: Timer::default(),
            queries: Vec::new(),
            round: 0,
            has_crashed: false,
            owes_commit: false,
            replication: Replication::new(machine.least_timeout_ticks()),
            callers: BTreeMap::new(),
            waiting: VecDeque::new(),
            started_writes: 0,
            synced_writes: 0,
            changed: changes::Memory::default(),
            machine,
            raft,
        }
    }

    /// Stops the node without warning. The oldest `synced` of its pending writes are durable.
    pub(crate) fn crash(mut self, synced: usize, host: &mut Host<'_>) -> (Machine, Log) {
        self.raft.reach(changes::AT_CRASH);
        self.note_reached(host);
        self.machine.store = self.store_after_crash();
        self.machine.executed = self.executed_after_crash();
        let mut log = self.raft.into_log();
        log.sync(synced, false);
        let lost = changes::lose_in_crash(&mut log, self.reported_commit, &self.machine);
        let rollback = self.changed.whole_rollback(&log, host).unwrap_or(lost);
        host.emit(NodeEvent::Crashed(Box::new(DurableState {
            term: log.hard_state().term,
            vote: NodeId::from_raft(log.hard_state().vote),
            commit: log.hard_state().commit,
            from: rollback.from,
            restored: rollback.entries.iter().map(shown).collect(),
            first: log.first(),
            snapshot: log.snapshot_index(),
            database: None,
        })));
        let (index, configuration) = configurations_in(&log, &self.machine.members)
            .pop()
            .unwrap_or_default();
        if self
            .reported_members
            .is_none_or(|(reported, _)| reported != configuration)
        {
            host.emit(NodeEvent::Configured { configuration });
        }
        let contents = RaftContents::default().with_status(Rc::new(status_of(&log, index)));
        host.emit(NodeEvent::Updated(Contents::new(contents)));
        (self.machine, log)
    }

    /// Whether entries that the node took for committed have been cut from its log, so that it cannot go on. That
    /// takes a disk that has lost data, a hand-made message, or a changed rule.
    pub(crate) fn must_halt(&self) -> bool {
        self.raft.commit_index() > self.raft.last_index() || self.changed.is_stuck
    }
}
