//! Runs the same node as the world does, but without time: its disk syncs at once, and its messages go to the caller.

use raft::eraftpb::Entry;

use glassraft_base::{Clock, NodeId, Role};
use glassraft_logs::{Table, TableError};
use glassraft_world::{Node as _, Setup, SystemKind, World};

use super::values::{EntryId, Envelope, Input, NodeState, Reaction};
use crate::adjusted::Log;
use crate::changes::RuleChanges;
use crate::machine::Machine;
use crate::name::PaperRaft;
use crate::node::RaftNode;
use crate::order::LoadedNode;
use crate::replication::Occasion;
use crate::rpc::Rpc;
use crate::server::{Host, Server};
use crate::settings::{Setting, Settings};

/// Starts the nodes of a table, and gives them inputs.
pub struct Stepper {
    /// The nodes need its environment. Its time never passes.
    world: World<PaperRaft>,
    rows: Vec<LoadedNode>,
    pub(super) settings: Settings,
    commands: Commands,
}

/// A real node. It cannot be copied, so a second one in the same state has to get the same inputs.
pub struct SteppedNode {
    id: NodeId,
    node: RaftNode,
}

/// The commands of all entries so far. There are at most two for each index and term.
#[derive(Default)]
struct Commands(Vec<Vec<u8>>);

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
            rows: LoadedNode::rows_of(table)?,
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

    /// A node as the table has it.
    pub fn start(&mut self, id: NodeId) -> (SteppedNode, Reaction) {
        let mut machine = Machine::new(id, &self.world.setup, 0, self.clock());
        machine.settings = self.settings;
        let (host, row) = (&mut self.world.environment.host(id), &self.rows[id.index()]);
        let mut node = RaftNode::start(machine, host);
        node.load(row, host);
        let state = self.commands.state(id, &node);
        let reaction = Reaction {
            before_crash: row.is_down.then(|| NodeState {
                commit: row.commit,
                applied: row.commit,
                ..state.clone()
            }),
            state,
            sent: self.take_sent(id),
            has_unawaited_write: false,
        };
        (SteppedNode { id, node }, reaction)
    }

    /// Gives a node an input, and lets its disk sync.
    pub fn step(&mut self, stepped: &mut SteppedNode, input: &Input) -> Reaction {
        let (id, node, clock) = (stepped.id, &mut stepped.node, self.clock());
        let restarts = matches!(input, Input::Restart | Input::ReceiveAndRestart(_));
        let mut before_crash = None;
        node.step(&mut self.world.environment.host(id), |server, host| {
            self.commands.give(input, server, host);
            before_crash = (restarts || server.must_halt()).then(|| self.commands.running(server));
        });
        let mut sent = self.take_sent(id);
        let writes = node.server.as_ref().map_or(0, Server::pending_writes);
        let host = &mut self.world.environment.host(id);
        if restarts {
            node.crash(0, host);
            node.restart(clock, host);
        } else if writes > 0 {
            node.on_synced(writes, false, host);
        }
        let after_sync = self.take_sent(id);
        let has_unawaited_write = !restarts && writes > 0 && after_sync.is_empty();
        sent.extend(after_sync);
        Reaction {
            state: self.commands.state(id, node),
            before_crash,
            sent,
            has_unawaited_write,
        }
    }

    fn take_sent(&mut self, from: NodeId) -> Vec<Envelope> {
        let sent = self.world.environment.host(from).take_sent().into_iter();
        let mut envelopes: Vec<Envelope> = sent
            .map(|(to, rpc)| Envelope {
                from,
                to,
                term: rpc.term,
                body: rpc
                    .body
                    .map(|_, entry| self.commands.id(entry.term, &entry.data)),
            })
            .collect();
        envelopes.sort_unstable();
        envelopes
    }
}

impl Commands {
    fn id(&mut self, term: u64, data: &[u8]) -> EntryId {
        let known = self.0.iter().position(|command| command == data);
        let command = known.unwrap_or_else(|| {
            self.0.push(data.to_vec());
            self.0.len() - 1
        });
        EntryId { term, command }
    }

    fn give(&self, input: &Input, server: &mut Server, host: &mut Host<'_>) {
        match input {
            Input::Stand(term) => {
                for next in server.raft.term() + 1..=*term {
                    server.stand(|_| next == *term, host);
                }
            }
            Input::ProposeRival => server.append_rival(host),
            Input::Propose => server.append_made_up(1, host),
            &Input::Replicate(to, through) => {
                server.replicate(
                    to,
                    Occasion::Ordered {
                        through,
                        once: true,
                    },
                    host,
                );
            }
            Input::Restart => {}
            Input::Receive(message) | Input::ReceiveAndRestart(message) => {
                let body = message.body.map(|index, entry| Entry {
                    index,
                    term: entry.term,
                    data: self.0[entry.command].clone().into(),
                    ..Entry::default()
                });
                let term = message.term;
                server.deliver(message.from, Rpc { term, body }, host);
            }
        }
    }

    fn state(&mut self, id: NodeId, node: &RaftNode) -> NodeState {
        match &node.server {
            Some(server) => self.running(server),
            None => self.down(id, node.log().expect("a node that is down has a disk")),
        }
    }

    fn down(&mut self, node: NodeId, log: &Log) -> NodeState {
        let entries = log.entries().iter();
        NodeState {
            node,
            log: entries
                .map(|entry| self.id(entry.term(), entry.data()))
                .collect(),
            term: log.hard_state().term,
            vote: NodeId::from_raft(log.hard_state().vote),
            role: None,
            commit: log.hard_state().commit,
            applied: 0,
            progress: Vec::new(),
            voters: Vec::new(),
        }
    }

    fn running(&mut self, server: &Server) -> NodeState {
        let (raft, machine) = (&server.raft, &server.machine);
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
            ..self.down(machine.node, raft.log())
        }
    }
}
