//! A node, running or not, as the world calls it.

use std::any::Any;
use std::rc::Rc;

use raft::eraftpb::{Entry, HardState};

use crate::table_row::command_of;
use glassraft_base::{Clock, HaltReason, Micros, NodeId, Role};
use glassraft_world::orders::LoadedNode;
use glassraft_world::{Node, PeerProgress};

use crate::adjusted::Adjusted;
use crate::changes::RuleChanges;
use crate::client::ClientRequest;
use crate::configuration::{configuration_of, of_members};
use crate::log::{Log, durable_log, empty_log};
use crate::machine::Machine;
use crate::name::PaperRaft;
use crate::rpc::Rpc;
use crate::server::{Host, Server};
use crate::store::RaftContents;

/// A node. Exactly one of its two fields is set.
#[derive(Clone)]
pub(crate) struct RaftNode {
    pub(crate) server: Option<Server>,
    stopped: Option<(Machine, Log)>,
}

impl RaftNode {
    /// Starts a node with an empty disk.
    pub(crate) fn start(machine: Machine, host: &mut Host<'_>) -> Self {
        let log = empty_log(machine.nodes);
        let mut server = Server::start(machine, log, host);
        server.end_step(host);
        Self {
            server: Some(server),
            stopped: None,
        }
    }

    pub(crate) fn machine(&self) -> Option<&Machine> {
        let running = self.server.as_ref().map(|server| &server.machine);
        running.or(self.stopped.as_ref().map(|(machine, _)| machine))
    }

    pub(crate) fn machine_mut(&mut self) -> Option<&mut Machine> {
        let running = self.server.as_mut().map(|server| &mut server.machine);
        running.or(self.stopped.as_mut().map(|(machine, _)| machine))
    }

    pub(crate) fn reseed(&mut self, seed: u64, host: &mut Host<'_>) {
        if let Some(machine) = self.machine_mut() {
            machine.reseed(seed);
        }
        if let Some(server) = &mut self.server {
            server.redraw_timeout(host);
        }
    }

    /// Lets a running node handle one input.
    pub(crate) fn step(
        &mut self,
        host: &mut Host<'_>,
        input: impl FnOnce(&mut Server, &mut Host<'_>),
    ) {
        let Some(server) = &mut self.server else {
            return;
        };
        input(server, host);
        if server.has_crashed {
            // The snapshot is saved, and with it everything that was written earlier.
            self.crash(usize::MAX, host);
            host.report_crash();
        } else if server.must_halt() {
            self.halt(HaltReason::LogLost, host);
        } else {
            server.end_step(host);
        }
    }

    /// Gives a node that has done nothing yet the disk and the memory of a table's row.
    pub(crate) fn load(&mut self, row: &LoadedNode, host: &mut Host<'_>) {
        let Some(server) = &mut self.server else {
            return;
        };
        if let Some(members) = &row.members {
            server.machine.members = Rc::new(of_members(members.clone()));
        }
        let made_up = (1..).zip(&row.log).map(|(index, &term)| Entry {
            index,
            term,
            data: command_of(row, index, term).into(),
            ..Entry::default()
        });
        let state = HardState {
            term: row.term,
            vote: row.vote.map_or(raft::INVALID_ID, NodeId::raft_id),
            commit: 0,
        };
        let pool = &mut host.environment.pool;
        let log = durable_log(server.machine.nodes, state, made_up.collect(), pool);
        let mut raft = Adjusted::new(&server.machine, log);
        raft.assume(row);
        // The nodes start from the table as it is, so no changed rule acts yet.
        let settings = server.machine.settings;
        server.machine.settings = settings.with_broken(RuleChanges::default());
        server.load(raft, row, host);
        if row.is_down {
            self.stop(0, host);
        }
        if let Some(machine) = self.machine_mut() {
            machine.settings = settings;
        }
    }

    fn stop(&mut self, synced: usize, host: &mut Host<'_>) {
        if let Some(server) = self.server.take() {
            self.stopped = Some(server.crash(synced, host));
        }
    }

    /// The log as the node sees it, or as its disk has it while it is down.
    pub(crate) fn log(&self) -> Option<&Log> {
        let running = self.server.as_ref().map(|server| server.raft.log());
        running.or(self.stopped.as_ref().map(|(_, log)| log))
    }
}

/// What a node of the world really holds, for tests that compare a frame with it; `None` for a node of another system.
/// The terms that it has discarded are 0.
#[must_use]
pub fn inspect(node: &dyn Any) -> Option<LoadedNode> {
    let node: &RaftNode = node.downcast_ref()?;
    let log = node.log()?;
    let server = node.server.as_ref();
    let leader = server.filter(|server| server.is_leader());
    let candidate = server.filter(|server| server.raft.role() == Role::Candidate);
    let machine = node.machine()?;
    let members = &machine.members.voters;
    let commit = server.map_or(log.hard_state().commit, |server| server.raft.commit_index());
    let applied = server.map_or(0, |server| server.last_applied);
    Some(LoadedNode {
        log: (1..=log.last())
            .map(|index| log.term_at(index).unwrap_or(0))
            .collect(),
        term: log.hard_state().term,
        vote: NodeId::from_raft(log.hard_state().vote),
        commit,
        next_index: leader.map(|leader| leader.progress().map(|of| of.next_index()).collect()),
        is_down: server.is_none(),
        members: (members.len() < machine.nodes.into()).then(|| members.clone()),
        configurations: log
            .entries()
            .iter()
            .filter_map(|entry| Some((entry.index(), configuration_of(entry)?)))
            .collect(),
        snapshot: log.snapshot_index(),
        applied: (applied != commit).then_some(applied),
        match_index: leader.map(|leader| leader.progress().map(|of| of.match_index()).collect()),
        votes: candidate.map(|candidate| {
            machine
                .peers()
                .filter(|peer| candidate.raft.has_vote_of(*peer))
                .collect()
        }),
    })
}

impl Node<PaperRaft> for RaftNode {
    fn is_running(&self) -> bool {
        self.server.is_some()
    }

    fn progress(&self) -> Vec<PeerProgress> {
        self.server
            .iter()
            .flat_map(Server::shown_progress)
            .collect()
    }

    fn next_tick_us(&self) -> Micros {
        self.machine().map_or(0, |machine| machine.clock.tick_us())
    }

    fn tick(&mut self, clock: Clock, host: &mut Host<'_>) {
        self.step(host, |server, host| {
            server.machine.clock = clock;
            server.tick(host);
        });
    }

    fn set_clock(&mut self, clock: Clock, host: &mut Host<'_>) {
        if let Some(server) = &mut self.server {
            server.change_rate(clock.rate_ppm(), host.now());
            server.machine.clock = clock;
            server.report_timer(host);
        }
    }

    fn jump_clock(&mut self, span_us: Micros) {
        if let Some(server) = &mut self.server {
            server.jump_clock(span_us);
        }
    }

    fn deliver(&mut self, from: NodeId, message: &mut Rpc, host: &mut Host<'_>) {
        let rpc = std::mem::take(message);
        self.step(host, |server, host| server.deliver(from, rpc, host));
    }

    fn receive(&mut self, request: ClientRequest, host: &mut Host<'_>) {
        self.step(host, |server, host| server.serve(request, host));
    }

    fn on_synced(&mut self, writes: usize, is_lie: bool, host: &mut Host<'_>) {
        self.step(host, |server, host| server.on_synced(writes, is_lie, host));
    }

    fn wake(&mut self, host: &mut Host<'_>) {
        self.step(host, Server::wake);
    }

    fn crash(&mut self, synced: usize, host: &mut Host<'_>) {
        self.stop(synced, host);
        host.end_raft_step();
    }

    fn restart(&mut self, clock: Clock, host: &mut Host<'_>) {
        if let Some((mut machine, log)) = self.stopped.take() {
            machine.clock = clock;
            self.server = Some(Server::start(machine, log, host));
            host.end_raft_step();
        }
    }

    fn wipe(&mut self) {
        if let Some((machine, log)) = &mut self.stopped {
            *log = empty_log(machine.nodes);
            machine.store = RaftContents::default();
            machine.executed = 0;
        }
    }
}
