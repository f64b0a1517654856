//! A node is away for a while, and then receives messages from before it left.
//!
//! Independent faults hardly ever line up like this, but it is where a node may take an old reply for a new one. The node
//! is usually the leader, and is often away for long enough that another takes over and accepts writes.

use rand::Rng as _;
use rand::seq::SliceRandom as _;
use rand_pcg::Pcg32;

use crate::Run;
use glassraft_base::{Micros, NodeId};
use glassraft_world::{Action, EventId, MessageFault};

use super::faults::{isolate, random_node};
use super::repairs::release_messages;
use super::requests::Probe;

pub(super) struct Absence {
    node: NodeId,
    probe: Probe,
    /// Whether the network holds back copies of the messages, and lets the messages themselves through.
    keeps_copies: bool,
    /// The messages that were sent before this event have been dealt with.
    seen: EventId,
    /// When the node leaves; `None` once it has left. Until then, the network collects messages for it.
    leaves_at: Option<Micros>,
    returns_at: Micros,
    next_request_at: Micros,
}

impl Absence {
    pub(super) fn random(random: &mut Pcg32, run: &Run) -> Self {
        let leader = run.frame().leader().filter(|_| random.gen_ratio(3, 4));
        let leaves_at = run.now() + random.gen_range(100_000..800_000);
        Self {
            node: leader.map_or_else(|| random_node(random, run.frame()), |leader| leader.node),
            probe: Probe::random(random, run.setup().system),
            keeps_copies: random.gen_ratio(1, 2),
            seen: EventId(0),
            leaves_at: Some(leaves_at),
            returns_at: leaves_at + random.gen_range(500_000..5_000_000),
            next_request_at: run.now(),
        }
    }

    pub(super) fn is_over(&self, run: &Run) -> bool {
        run.now() >= self.returns_at
    }

    /// What happens at this moment of the absence. Clients read before it, and write during it.
    pub(super) fn proceed(&mut self, random: &mut Pcg32, run: &Run) -> Vec<Action> {
        let node = self.node;
        let mut actions = Vec::new();
        if run.now() >= self.next_request_at {
            self.next_request_at = run.now() + random.gen_range(200_000..1_000_000);
            let asked = random_node(random, run.frame());
            actions.push(match self.leaves_at {
                Some(_) => self.probe.read(asked),
                None => self.probe.write(random, asked),
            });
        }
        if self.leaves_at.take_if(|at| run.now() >= *at).is_some() {
            actions.push(isolate(run.frame(), node));
            match random.gen_range(0..4) {
                0 => actions.push(Action::Crash { node }),
                1 => {}
                _ => actions.push(Action::Pause { node }),
            }
        } else if self.leaves_at.is_some() {
            actions.extend(self.collect_messages(random, run));
        }
        actions
    }

    fn collect_messages(&mut self, random: &mut Pcg32, run: &Run) -> Vec<Action> {
        let first = std::mem::replace(&mut self.seen, EventId(run.trace().len()));
        let mut actions = Vec::new();
        for message in run.frame().in_flight.by_age() {
            let sent = message.sent;
            if sent >= first
                && message.packet.to == self.node
                && !message.is_copy
                && (self.keeps_copies || random.gen_ratio(1, 2))
            {
                let faults = [
                    self.keeps_copies.then_some(MessageFault::Duplicate),
                    Some(MessageFault::Hold),
                ];
                actions.extend(
                    faults
                        .into_iter()
                        .flatten()
                        .map(|fault| Action::Message { sent, fault }),
                );
            }
        }
        actions
    }

    /// The node returns, and gets a read before the old messages and before any news.
    pub(super) fn end(self, random: &mut Pcg32, run: &Run) -> Vec<Action> {
        let node = self.node;
        let mut releases = release_messages(run.frame());
        if random.gen_ratio(1, 2) {
            releases.shuffle(random);
        }
        let read = self.probe.read(node);
        [
            vec![Action::Restart { node }, Action::Resume { node }, read],
            releases,
            vec![Action::Heal],
        ]
        .concat()
    }
}
