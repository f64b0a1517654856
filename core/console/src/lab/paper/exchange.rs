//! `stand`, `propose` and `replicate` while they wait for replies and disks.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use glassraft_base::stdio::{CommandOutput, OutputLine};
use glassraft_base::{Configuration, HaltReason, Micros, NodeId, Role, Wording};
use glassraft_raft::answers_snapshot;
use glassraft_run::{Frame, NodeFrame, NodeState, Run};
use glassraft_world::orders::{Order, RuleChange};
use glassraft_world::{EventId, EventKind, MessageKind, NodeEvent, Note, Packet, Ruling};

use super::state::holdings;
use crate::context::{CommandContext, Process};

/// How long the command waits for the next reply, in µs. A held message or a stuck disk would never end the wait.
pub(super) const MAX_SILENCE_US: Micros = 5_000_000;

/// Why a node cannot go on, whichever rules are changed.
pub(super) const HALTS: &str =
    "halts because its log would have a gap, or would end before its commitIndex";

/// The messages that follow an order, until the last reply has arrived or is lost.
#[derive(Debug)]
pub(super) struct Exchange {
    node: NodeId,
    goal: Goal,
    peers: BTreeMap<NodeId, Peer>,
    /// The node's commitIndex before the order.
    commit: u64,
    /// The configuration that the node used before the order.
    configuration: Option<Rc<Configuration>>,
    /// Whether the node has stepped down because it is outside its configuration.
    has_resigned: bool,
    /// The nodes that could not go on.
    halted: BTreeSet<NodeId>,
    /// The message that the previous event has sent, if it has sent one.
    just_sent: Option<Packet>,
    next_event: EventId,
    deadline: Micros,
}

#[derive(Clone, Copy, Debug)]
enum Goal {
    Votes {
        term: u64,
    },
    /// The node has synced its log.
    Disk,
    Acknowledgements {
        through: u64,
        once: bool,
    },
}

#[derive(Clone, Copy, Debug, Default)]
struct Peer {
    /// Whether the last reply was positive; `None` before the first.
    has_agreed: Option<bool>,
    rejections: u32,
    /// The lowest index that the peer has rejected, and the highest that it has accepted.
    lowest: Option<u32>,
    highest: Option<u32>,
    /// Whether no further reply is expected.
    is_done: bool,
    /// Why the peer has not replied to a request that has arrived.
    silence: Option<Ruling>,
}

impl Peer {
    /// Whether a reply gets further than all before it. With a changed rule, a repair can go round in circles.
    fn gets_further(&mut self, reply: &Packet) -> bool {
        let before = (self.lowest, self.highest);
        if reply.reject {
            self.lowest = Some(self.lowest.map_or(reply.index, |it| it.min(reply.index)));
        } else if reply.entries > 0 || answers_snapshot(reply) {
            self.highest = self.highest.max(Some(reply.index));
        }
        before != (self.lowest, self.highest)
    }
}

/// The term in which a node stands if it is told to time out until it reaches `term`.
fn term_of_election(frame: &Frame, node: NodeId, term: u64) -> u64 {
    let stays = frame.raft_settings().breaks(RuleChange::StandInSameTerm) && frame.nodes.len() > 1;
    let own = if stays { frame.node(node) } else { None };
    own.map_or(term, |it| it.term.max(1))
}

impl Exchange {
    /// Begins to watch a run in which a node is about to get these orders.
    pub(super) fn new(run: &Run, node: NodeId, orders: &[Order]) -> Self {
        let frame = run.frame();
        let (last, commit) = frame
            .node(node)
            .map_or((0, 0), |own| (own.last_index(), own.commit));
        let mut goal = Goal::Disk;
        let mut peers = Vec::new();
        for order in orders {
            match *order {
                // The requests to the nodes that are not asked are lost, which takes a write, too.
                Order::Stand { term, .. } => {
                    goal = Goal::Votes {
                        term: term_of_election(frame, node, term),
                    };
                    let is_voter = |id| {
                        frame
                            .node(node)
                            .is_some_and(|own| own.configuration.is_voter(id))
                    };
                    let all = frame.nodes.iter().map(|each| each.node);
                    peers.extend(all.filter(|id| *id != node && is_voter(*id)));
                }
                Order::Replicate { to, through, once } => {
                    let through = through.unwrap_or(last);
                    goal = Goal::Acknowledgements { through, once };
                    peers.push(to);
                }
                _ => {}
            }
        }
        Self {
            node,
            goal,
            peers: peers.into_iter().map(|id| (id, Peer::default())).collect(),
            commit,
            configuration: frame.node(node).map(|own| Rc::clone(&own.configuration)),
            has_resigned: false,
            halted: BTreeSet::new(),
            just_sent: None,
            next_event: EventId(run.trace().len()),
            deadline: run.now() + MAX_SILENCE_US,
        }
    }

    /// The peer that a message of this exchange comes from or goes to.
    fn peer_of(&mut self, packet: &Packet) -> Option<&mut Peer> {
        let belongs = match (self.goal, packet.kind) {
            (Goal::Votes { term }, MessageKind::VoteRequest | MessageKind::VoteResponse) => {
                u64::from(packet.term) >= term
            }
            (
                Goal::Acknowledgements { .. },
                MessageKind::Append | MessageKind::Snapshot | MessageKind::AppendResponse,
            ) => true,
            _ => false,
        };
        let (own, other) = if packet.kind.is_response() {
            (packet.to, packet.from)
        } else {
            (packet.from, packet.to)
        };
        let is_own = belongs && own == self.node;
        self.peers
            .get_mut(&other)
            .filter(|peer| is_own && !peer.is_done)
    }

    fn observe(&mut self, event: &EventKind, at: Micros) {
        let goal = self.goal;
        let just_sent = self.just_sent.take();
        match event {
            EventKind::Sent { packet, .. } => self.just_sent = Some(*packet),
            // The network holds this message on the user's order, so the command does not wait for it.
            EventKind::Rerouted {
                arrives_at: None, ..
            } => {
                if let Some(peer) = just_sent.and_then(|packet| self.peer_of(&packet)) {
                    peer.is_done = true;
                }
            }
            EventKind::Node {
                node,
                event:
                    NodeEvent::Halted {
                        reason: HaltReason::LogLost,
                    },
            } => {
                self.halted.insert(*node);
            }
            EventKind::Lost { packet, .. } => {
                if let Some(peer) = self.peer_of(packet) {
                    peer.is_done = true;
                }
            }
            EventKind::Delivered { packet, .. } if packet.kind.is_response() => {
                let Some(peer) = self.peer_of(packet) else {
                    return;
                };
                let is_news = peer.gets_further(packet);
                peer.has_agreed = Some(!packet.reject);
                peer.rejections += u32::from(packet.reject);
                peer.is_done = match goal {
                    Goal::Acknowledgements {
                        through,
                        once: false,
                    } => !packet.reject && u64::from(packet.index) >= through,
                    _ => true,
                };
                if is_news {
                    self.deadline = at + MAX_SILENCE_US;
                }
            }
            _ => {}
        }
    }

    fn observe_note(&mut self, note: &Note) {
        self.has_resigned |=
            matches!(note, Note::Ruled(node, Ruling::Resigned) if *node == self.node);
        if let Note::Ruled(node, ruling) = note
            && let (Goal::Votes { .. }, Ruling::VoteDisregarded)
            | (Goal::Acknowledgements { .. }, Ruling::SnapshotInterrupted) = (self.goal, ruling)
            && let Some(peer) = self.peers.get_mut(node).filter(|peer| !peer.is_done)
        {
            peer.is_done = true;
            peer.silence = Some(*ruling);
        }
    }

    fn has_ended(&self, frame: &Frame, own: &NodeFrame) -> bool {
        let NodeState::Up(role) = own.state else {
            return true;
        };
        let is_paused = |id: NodeId| {
            frame
                .node(id)
                .is_some_and(|it| matches!(it.state, NodeState::Paused(_)))
        };
        // A leader that was deposed sends no more requests, so only the first reply of each peer is still to come.
        let is_deposed = matches!(self.goal, Goal::Acknowledgements { .. }) && role != Role::Leader;
        let mut peers = self.peers.iter();
        match self.goal {
            Goal::Disk => own.synced >= own.last_index(),
            Goal::Votes { .. } if self.peers.is_empty() => role != Role::Candidate,
            _ => peers.all(|(id, peer)| {
                peer.is_done
                    || is_paused(*id)
                    || self.halted.contains(id)
                    || is_deposed && peer.has_agreed.is_some()
            }),
        }
    }

    fn election(&self, own: &NodeFrame, term: u64) -> String {
        let node = self.node;
        let with_answer = |answer: bool| -> Vec<NodeId> {
            let found = self
                .peers
                .iter()
                .filter(|(_, peer)| peer.has_agreed == Some(answer));
            found.map(|(id, _)| *id).collect()
        };
        let silent = self.peers.iter().filter(|(_, peer)| peer.silence.is_some());
        let mut text = if own.role() == Some(Role::Leader) && own.term == term {
            format!("{node} is the leader of term {term}")
        } else if self.has_resigned {
            format!(
                "{node} has won term {term}, but has stepped down because it is outside its configuration"
            )
        } else {
            format!("{node} has not won term {term}")
        };
        for (voters, did) in [
            (with_answer(true), "voted for it"),
            (with_answer(false), "refused"),
            (
                silent.map(|(id, _)| *id).collect(),
                "disregarded the request",
            ),
        ] {
            if !voters.is_empty() {
                text += &format!("; {} {did}", Wording::Nodes(voters));
            }
        }
        text
    }

    fn replication(&self, frame: &Frame, own: &NodeFrame) -> Vec<String> {
        let peers = self.peers.iter().filter_map(|(id, peer)| {
            let log = holdings(frame.node(*id)?);
            Some(match (peer.has_agreed, peer.rejections) {
                _ if self.halted.contains(id) => format!("{id} has {log}, and {HALTS}"),
                _ if peer.silence.is_some() => format!("{id} has crashed with {log}"),
                (None, _) => format!("{id} has not answered"),
                (_, 0) => format!("{id} has {log}"),
                (_, 1) => format!("{id} has {log}, after one rejection"),
                (_, count) => format!("{id} has {log}, after {count} rejections"),
            })
        });
        let deposed = own.role() != Some(Role::Leader);
        let fate = deposed.then(|| format!("{} is no longer the leader", self.node));
        peers.chain(fate).collect()
    }
}

impl Process for Exchange {
    fn poll(
        &mut self,
        context: &mut CommandContext<'_>,
        _: &mut Vec<OutputLine>,
    ) -> Option<CommandOutput> {
        let run = &*context.run;
        let frame = context.run.frame();
        for (id, event) in run.trace().since(self.next_event) {
            self.next_event = EventId(id.0 + 1);
            self.observe(&event.kind, event.at);
            for note in event.notes() {
                self.observe_note(note);
            }
        }
        let own = frame.node(self.node)?;
        if !self.has_ended(frame, own) && run.now() < self.deadline {
            return None;
        }
        let mut lines = match self.goal {
            Goal::Votes { term } => vec![self.election(own, term)],
            Goal::Disk => vec![format!("{} has {}", self.node, holdings(own))],
            Goal::Acknowledgements { .. } => self.replication(frame, own),
        };
        if own.commit > self.commit {
            lines.push(format!(
                "{} has committed up to index {}",
                self.node, own.commit
            ));
        }
        if !matches!(self.goal, Goal::Disk)
            && self.configuration.as_ref() != Some(&own.configuration)
        {
            lines.push(format!("{} now has {}", self.node, holdings(own)));
        }
        if matches!(self.goal, Goal::Disk) && self.has_resigned {
            lines.push(format!("{} is no longer the leader", self.node));
        }
        Some(CommandOutput::success(&lines.join("\n")))
    }

    fn next_deadline(&self) -> Option<Micros> {
        Some(self.deadline)
    }

    fn advances_time(&self) -> bool {
        true
    }
}
