//! Runs the same node as the world does, but without time: its disk syncs at once, and its messages go to the caller.

use glassraft_base::{Clock, NodeId, Role};
use glassraft_logs::{Table, TableError};
use glassraft_world::orders::{LoadedNode, RuleChange, Setting};
use glassraft_world::{Node as _, Setup, SystemKind, World};

use super::commands::{Commands, snapshot_id, through};
use super::entries::{EntryId, Members, NodeSet};
use super::values::{Envelope, Input, NodeState, Reaction};
use crate::changes::{Leftovers, RuleChanges};
use crate::log::Log;
use crate::machine::Machine;
use crate::membership::MemberChange;
use crate::name::PaperRaft;
use crate::node::RaftNode;
use crate::replication::Occasion;
use crate::server::{Host, Server};
use crate::settings::Settings;
use crate::table_row::{command_of, rows_of};

/// Starts the nodes of a table, and gives them inputs.
pub struct Stepper {
    /// A world whose time never passes, because the nodes need its environment.
    world: World<PaperRaft>,
    rows: Vec<LoadedNode>,
    pub(super) settings: Settings,
    commands: Commands,
}

/// A real node. It cannot be copied, so a second one in the same state has to get the same inputs.
pub struct SteppedNode {
    id: NodeId,
    node: RaftNode,
    /// [`NodeState::history`], which the node itself forgets when it takes a snapshot.
    history: Vec<EntryId>,
}

impl Stepper {
    /// A stepper for nodes with these changes.
    ///
    /// # Errors
    /// Real nodes cannot start from the table.
    pub fn new(table: &Table, changes: RuleChanges) -> Result<Self, TableError> {
        let setup = Setup {
            nodes: table.nodes().last().map_or(1, NodeId::number),
            ..Setup::of_system(SystemKind::Raft)
        };
        let manual = Settings::default()
            .with(Setting::Timers(false))
            .with(Setting::Sending(false));
        Ok(Self {
            rows: rows_of(table)?,
            world: World::new(setup, 0, &mut Vec::new())
                .expect("a table has no more nodes than a cluster"),
            settings: manual.with_broken(changes),
            commands: Commands::default(),
        })
    }

    /// The number of nodes.
    #[must_use]
    pub fn nodes(&self) -> u8 {
        self.world.setup.nodes
    }

    fn clock(&self) -> Clock {
        Clock::new(self.world.setup.options.tick_us, 0, 0)
    }

    /// Whether the node is a candidate in the starting table, and is still in the term of that election.
    pub(super) fn stands_at_start(&self, state: &NodeState) -> bool {
        let row = &self.rows[state.node.index()];
        row.votes.is_some() && row.term == state.term
    }

    /// Whether a renaming leaves the initial configuration as it is. A node returns to that if it loses its log.
    #[must_use]
    pub fn keeps_members(&self, names: &[NodeId]) -> bool {
        let initial = self.rows[0].members.as_deref().map(NodeSet::of);
        initial.is_none_or(|members| members.renamed(names) == members)
    }

    /// A node as the table has it.
    pub fn start(&mut self, id: NodeId) -> (SteppedNode, Reaction) {
        let mut machine = Machine::new(id, &self.world.setup, 0, self.clock());
        machine.settings = self.settings;
        let host = &mut self.world.environment.host(id);
        let row = &self.rows[id.index()];
        let mut node = RaftNode::start(machine, host);
        node.load(row, host);
        let terms = (1..).zip(&row.log);
        let history: Vec<EntryId> = terms
            .map(|(index, &term)| self.commands.id(term, &command_of(row, index, term)))
            .collect();
        let state = self.commands.state(id, &node, &history);
        let reaction = Reaction {
            before_crash: row.is_down.then(|| NodeState {
                commit: row.commit,
                applied: row.last_applied(),
                ..state.clone()
            }),
            state,
            sent: self.take_sent(id, &history),
            has_unawaited_write: false,
            can_be_interrupted: false,
        };
        (SteppedNode { id, node, history }, reaction)
    }

    /// Gives a node an input, and lets its disk sync.
    pub fn step(&mut self, stepped: &mut SteppedNode, input: &Input) -> Reaction {
        let id = stepped.id;
        let node = &mut stepped.node;
        let history = &mut stepped.history;
        let clock = self.clock();
        let offered = input.envelope().and_then(Envelope::snapshot);
        let mut restarts = matches!(input, Input::Restart | Input::ReceiveAndRestart(_));
        let mut before_crash = None;
        let mut has_installed = false;
        let has_higher_term = input
            .envelope()
            .zip(node.log())
            .is_some_and(|(message, log)| message.term > log.hard_state().term);
        node.step(&mut self.world.environment.host(id), |server, host| {
            let extent = |log: &Log| (log.snapshot_index(), log.first(), log.last());
            let earlier = extent(server.raft.log());
            server.machine.crashes_in_snapshot =
                restarts || matches!(input, Input::SnapshotAndRestart(_));
            self.commands.give(input, server, host);
            server.machine.crashes_in_snapshot = false;
            if let Some(snapshot) = offered
                && extent(server.raft.log()) != earlier
            {
                history.splice(
                    ..snapshot.entries.len().min(history.len()),
                    snapshot.entries.iter().copied(),
                );
                has_installed = true;
            }
            restarts |= server.has_crashed;
            before_crash =
                (restarts || server.must_halt()).then(|| self.commands.running(server, history));
        });
        let mut sent = self.take_sent(id, history);
        let pending = |of: &RaftNode| of.server.as_ref().map_or(0, Server::pending_writes);
        let has_written = pending(node) > 0;
        let host = &mut self.world.environment.host(id);
        if restarts {
            node.crash(0, host);
            node.restart(clock, host);
        }
        // A sync can commit a joint configuration, after which the leader writes the new one.
        while pending(node) > 0 {
            node.on_synced(pending(node), false, host);
        }
        let after_sync = self.take_sent(id, history);
        let has_unawaited_write = !restarts && has_written && after_sync.is_empty();
        sent.extend(after_sync);
        let state = self.commands.state(id, node, history);
        let writes_twice = self.settings.breaks(RuleChange::DeleteBeforeWriting)
            && input
                .envelope()
                .and_then(Envelope::append_entries)
                .is_some()
            || self.settings.breaks(RuleChange::SaveVoteBeforeTerm) && has_higher_term;
        history.clear();
        history.extend(state.history());
        Reaction {
            state,
            before_crash,
            can_be_interrupted: has_installed
                || has_written && writes_twice
                || has_unawaited_write && !sent.is_empty(),
            sent,
            has_unawaited_write,
        }
    }

    fn take_sent(&mut self, from: NodeId, history: &[EntryId]) -> Vec<Envelope> {
        let sent = self.world.environment.host(from).take_sent().into_iter();
        let mut envelopes: Vec<Envelope> = sent
            .map(|(to, rpc)| Envelope {
                from,
                to,
                term: rpc.term,
                body: rpc.body.map(
                    |_, entry| self.commands.id(entry.term, &entry.data),
                    |snapshot| snapshot_id(snapshot, history),
                ),
            })
            .collect();
        envelopes.sort_unstable();
        envelopes
    }
}

impl Commands {
    fn give(&self, input: &Input, server: &mut Server, host: &mut Host<'_>) {
        let mut change_members = |change| server.change_members(&change, host);
        match *input {
            Input::Reconfigure(voters) => change_members(MemberChange::Joint(voters.nodes())),
            Input::AddMember(node) => change_members(MemberChange::Add(node)),
            Input::RemoveMember(node) => change_members(MemberChange::Remove(node)),
            Input::Stand(term) if term == server.raft.term() => server.ask_again(|_| true, host),
            Input::Stand(term) if server.may_stand() => {
                for next in server.raft.term() + 1..=term {
                    server.stand(|_| next == term, host);
                }
            }
            Input::ProposeRival => server.append_rival(host),
            Input::Propose => server.append_made_up(1, host),
            Input::Replicate(to, through) => server.replicate(
                to,
                Occasion::Ordered {
                    through,
                    once: true,
                },
                host,
            ),
            Input::Snapshot(index) | Input::SnapshotAndRestart(index)
                if server.check_snapshot(index).is_ok() =>
            {
                server.take_snapshot(index, host);
            }
            Input::Receive(ref message) | Input::ReceiveAndRestart(ref message) => {
                server.deliver(message.from, self.rpc(message), host);
            }
            Input::Restart
            | Input::Stand(_)
            | Input::Snapshot(_)
            | Input::SnapshotAndRestart(_) => {}
        }
    }

    fn state(&mut self, id: NodeId, node: &RaftNode, history: &[EntryId]) -> NodeState {
        match &node.server {
            Some(server) => self.running(server, history),
            None => self.down(
                id,
                node.log().expect("a node that is down has a disk"),
                history,
            ),
        }
    }

    fn down(&mut self, node: NodeId, log: &Log, history: &[EntryId]) -> NodeState {
        let entries = log.entries().iter();
        let discarded = log.first() - 1;
        NodeState {
            node,
            log: through(history, discarded)
                .chain(entries.map(|entry| self.id(entry.term(), entry.data())))
                .collect(),
            term: log.hard_state().term,
            vote: NodeId::from_raft(log.hard_state().vote),
            role: None,
            commit: log.hard_state().commit,
            applied: 0,
            progress: Vec::new(),
            voters: Vec::new(),
            members: None,
            leftovers: Leftovers::default(),
            configurations: Vec::new(),
            snapshot: log
                .snapshot_state()
                .map(|saved| Box::new(snapshot_id(saved, history))),
            discarded: (discarded, log.term_at(discarded).unwrap_or(0)),
        }
    }

    fn running(&mut self, server: &Server, history: &[EntryId]) -> NodeState {
        let raft = &server.raft;
        let machine = &server.machine;
        let is_voter = |node: &NodeId| raft.role() == Role::Candidate && raft.has_vote_of(*node);
        NodeState {
            role: Some(raft.role()),
            commit: raft.commit_index(),
            applied: server.last_applied,
            progress: server
                .progress()
                .map(|peer| (peer.next_index(), peer.match_index()))
                .collect(),
            voters: NodeId::first(machine.nodes).filter(is_voter).collect(),
            members: Some(Members::of(raft.configuration())),
            leftovers: raft.leftovers.clone(),
            configurations: raft
                .configurations
                .iter()
                .map(|(index, known)| (*index, Members::of(known)))
                .collect(),
            ..self.down(machine.node, raft.log(), history)
        }
    }
}
