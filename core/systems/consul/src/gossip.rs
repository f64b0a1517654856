//! Failure detection by gossip between the agents (Serf on `memberlist`).
//!
//! Every second an agent probes another. Without a response within 0.5 s it asks the others to try, and at
//! the end of the second it suspects the node. The suspected agent can contradict. If it does not, it
//! counts as failed after 4 s; in clusters of four nodes or more that takes up to 24 s, unless others
//! confirm the suspicion.

use std::collections::BTreeSet;

use glassraft_base::{Behaviour, Change, NodeId};
use glassraft_world::Milestone;

use super::address;
use super::effects::Effects;
use super::message::{Gossip, Liveness, Rumor};

/// The time between two probes (`ProbeInterval`).
const PROBE_MS: u64 = 1_000;

/// How long an agent waits for the response to a direct probe (`ProbeTimeout`).
const PROBE_TIMEOUT_MS: u64 = 500;

/// The time from a suspicion to the failure, by the number of confirmations (`suspicion.go`).
const SUSPICION_MS: [u64; 3] = [24_000, 11_381, 4_000];

/// The time between two attempts to reach a failed agent (`ReconnectInterval`).
const RECONNECT_MS: u64 = 30_000;

/// An agent, as another one sees it.
#[derive(Clone, Debug, Default)]
struct Member {
    liveness: Liveness,
    incarnation: u64,
    /// Whether the member has been heard since the agent started.
    is_heard: bool,
    suspected_at_ms: u64,
    suspected_by: BTreeSet<NodeId>,
}

/// A probe that has not ended.
#[derive(Clone, Copy, Debug)]
struct Probe {
    target: NodeId,
    is_acked: bool,
    has_asked_others: bool,
}

/// What an agent knows of all agents.
#[derive(Clone, Debug)]
pub(super) struct Membership {
    node: NodeId,
    behaviour: Behaviour,
    /// What the agent knows of each member, by node.
    members: Vec<Member>,
    incarnation: u64,
    /// The number of probes.
    sequence: u64,
    probe: Option<Probe>,
    probe_at_ms: u64,
    reconnect_at_ms: u64,
}

impl Membership {
    /// An agent that starts and joins the others.
    pub(super) fn start(
        node: NodeId,
        nodes: u8,
        behaviour: Behaviour,
        effects: &mut Effects<'_>,
    ) -> Self {
        let membership = Self {
            node,
            behaviour,
            members: vec![Member::default(); nodes.into()],
            incarnation: 0,
            sequence: 0,
            probe: None,
            probe_at_ms: effects.now_ms + effects.draw_ms(1, PROBE_MS),
            reconnect_at_ms: effects.now_ms + RECONNECT_MS,
        };
        for other in membership.others() {
            effects.gossip(other, Gossip::Join);
        }
        membership
    }

    /// Whether a node lives, as far as the agent knows.
    pub(super) fn liveness(&self, node: NodeId) -> Liveness {
        self.members[node.index()].liveness
    }

    /// Whether a node has given a sign of life, and has not failed since. An agent that starts merely assumes that all are alive.
    pub(super) fn is_known_to_live(&self, node: NodeId) -> bool {
        node == self.node
            || self.members[node.index()].is_heard && self.liveness(node) != Liveness::Failed
    }

    fn nodes(&self) -> u8 {
        u8::try_from(self.members.len()).unwrap_or(u8::MAX)
    }

    fn others(&self) -> impl Iterator<Item = NodeId> + use<> {
        let own = self.node;
        NodeId::first(self.nodes()).filter(move |node| *node != own)
    }

    /// The next time at which something is due.
    pub(super) fn next_deadline_ms(&self) -> u64 {
        let asks_others = self
            .probe
            .filter(|probe| !probe.is_acked)
            .filter(|probe| !probe.has_asked_others);
        let asks_at = asks_others.map(|_| self.probe_at_ms - PROBE_MS + PROBE_TIMEOUT_MS);
        let fails_at = self
            .members
            .iter()
            .filter_map(|member| self.fails_at(member));
        let dates = fails_at.chain(asks_at).chain([self.reconnect_at_ms]);
        dates.fold(self.probe_at_ms, u64::min)
    }

    /// When a suspected agent counts as failed.
    fn fails_at(&self, member: &Member) -> Option<u64> {
        if member.liveness != Liveness::Suspect {
            return None;
        }
        let confirmations = match self.members.len() {
            0..=3 => SUSPICION_MS.len(),
            _ => member.suspected_by.len().saturating_sub(1),
        };
        let span_ms = SUSPICION_MS[confirmations.min(SUSPICION_MS.len() - 1)];
        Some(member.suspected_at_ms + span_ms)
    }

    /// Does what is due.
    pub(super) fn tick(&mut self, effects: &mut Effects<'_>) {
        let now_ms = effects.now_ms;
        if now_ms >= self.probe_at_ms {
            self.end_probe(effects);
            self.start_probe(effects);
        }
        if now_ms + PROBE_MS >= self.probe_at_ms + PROBE_TIMEOUT_MS {
            self.ask_others(effects);
        }
        for node in self.others() {
            let fails_at = self.fails_at(&self.members[node.index()]);
            if fails_at.is_some_and(|at| at <= now_ms) {
                self.set(node, Liveness::Failed, effects);
                self.spread(node, effects);
            }
        }
        if now_ms >= self.reconnect_at_ms {
            self.reconnect_at_ms = now_ms + RECONNECT_MS;
            for node in self.others() {
                if self.liveness(node) == Liveness::Failed {
                    effects.gossip(node, Gossip::Join);
                }
            }
        }
    }

    fn start_probe(&mut self, effects: &mut Effects<'_>) {
        self.probe_at_ms = effects.now_ms + PROBE_MS;
        self.sequence += 1;
        let last = self.probe.map_or(self.node, |probe| probe.target);
        // The members are probed in turn, skipping those that have failed.
        let after = self.others().filter(|node| *node > last);
        let before = self.others().filter(|node| *node <= last);
        let mut order = after.chain(before);
        let target = order.find(|node| self.liveness(*node) != Liveness::Failed);
        self.probe = target.map(|target| Probe {
            target,
            is_acked: false,
            has_asked_others: false,
        });
        if let Some(target) = target {
            let sequence = self.sequence;
            let origin = self.node;
            effects.gossip(target, Gossip::Ping { sequence, origin });
        }
    }

    /// Lets the other agents probe a node that has not answered.
    fn ask_others(&mut self, effects: &mut Effects<'_>) {
        let Some(probe) = &mut self.probe else {
            return;
        };
        if probe.is_acked || std::mem::replace(&mut probe.has_asked_others, true) {
            return;
        }
        let sequence = self.sequence;
        let target = probe.target;
        for other in self.others().filter(|other| *other != target) {
            if self.liveness(other) == Liveness::Alive {
                effects.gossip(other, Gossip::PingRequest { sequence, target });
            }
        }
    }

    /// Suspects a node that has not answered.
    fn end_probe(&mut self, effects: &mut Effects<'_>) {
        let Some(probe) = self.probe.filter(|probe| !probe.is_acked) else {
            return;
        };
        let target = probe.target;
        if self.liveness(target) == Liveness::Alive {
            effects.log(format!(
                "agent.server.memberlist.lan: memberlist: Suspect {target} has failed, no acks received"
            ));
            self.set(target, Liveness::Suspect, effects);
        }
        self.members[target.index()].suspected_by.insert(self.node);
        self.spread(target, effects);
    }

    /// Tells all others what the agent thinks of a node.
    fn spread(&self, about: NodeId, effects: &mut Effects<'_>) {
        for other in self.others() {
            effects.gossip(other, Gossip::Rumor(self.rumor(about)));
        }
    }

    fn rumor(&self, about: NodeId) -> Rumor {
        let member = &self.members[about.index()];
        Rumor {
            about,
            liveness: member.liveness,
            incarnation: if about == self.node {
                self.incarnation
            } else {
                member.incarnation
            },
        }
    }

    fn set(&mut self, node: NodeId, liveness: Liveness, effects: &mut Effects<'_>) {
        let member = &mut self.members[node.index()];
        let last = std::mem::replace(&mut member.liveness, liveness);
        member.suspected_by.clear();
        member.suspected_at_ms = effects.now_ms;
        let (event, milestone) = match liveness {
            Liveness::Failed => ("EventMemberFailed", Milestone::MemberFailed(node)),
            Liveness::Alive if last == Liveness::Failed => {
                ("EventMemberJoin", Milestone::MemberReturned(node))
            }
            _ => return,
        };
        effects.reach(milestone);
        let ip = address::ip(node);
        effects.log(format!("agent.server.serf.lan: serf: {event}: {node} {ip}"));
    }

    /// Handles gossip of another agent.
    pub(super) fn deliver(&mut self, from: NodeId, gossip: Gossip, effects: &mut Effects<'_>) {
        self.members[from.index()].is_heard = true;
        match gossip {
            Gossip::Ping { sequence, origin } => {
                effects.gossip(from, Gossip::Ack { sequence, origin });
            }
            Gossip::PingRequest { sequence, target } => {
                let origin = from;
                effects.gossip(target, Gossip::Ping { sequence, origin });
            }
            Gossip::Ack { sequence, origin } if origin != self.node => {
                effects.gossip(origin, Gossip::Ack { sequence, origin });
            }
            Gossip::Ack { sequence, .. } => {
                if let Some(probe) = &mut self.probe
                    && sequence == self.sequence
                {
                    probe.is_acked = true;
                }
            }
            Gossip::Rumor(rumor) => self.hear(from, rumor, effects),
            Gossip::Join => {
                effects.gossip(from, Gossip::Rumor(self.rumor(from)));
                effects.gossip(from, Gossip::Rumor(self.rumor(self.node)));
            }
        }
    }

    fn hear(&mut self, from: NodeId, rumor: Rumor, effects: &mut Effects<'_>) {
        let Rumor {
            about,
            liveness,
            incarnation,
        } = rumor;
        if about == self.node {
            if liveness != Liveness::Alive && incarnation >= self.incarnation {
                // The agent refutes the suspicion.
                self.incarnation = incarnation + 1;
                self.spread(about, effects);
            }
            return;
        }
        if self.behaviour.has(Change::ConsulAutopilot) && self.liveness(from) != Liveness::Alive {
            if about != from {
                // A rumour from a node that does not count as alive was held back by a cut link, whereas real gossip would have
                // been lost. It is ignored, so that Autopilot does not take away a healthy server's vote because of it.
                return;
            }
            if incarnation <= self.members[from.index()].incarnation {
                // The sender counts as alive again only once it has refuted the rumour about itself, so it is told that rumour.
                effects.gossip(from, Gossip::Rumor(self.rumor(from)));
            }
        }
        let member = &mut self.members[about.index()];
        let is_news = match liveness {
            Liveness::Alive => incarnation > member.incarnation,
            Liveness::Suspect => {
                if incarnation >= member.incarnation && member.liveness == Liveness::Suspect {
                    member.suspected_by.insert(from);
                }
                incarnation >= member.incarnation && member.liveness == Liveness::Alive
            }
            Liveness::Failed => {
                incarnation >= member.incarnation && member.liveness != Liveness::Failed
            }
        };
        if is_news {
            member.incarnation = incarnation;
            self.set(about, liveness, effects);
            if liveness == Liveness::Suspect {
                self.members[about.index()].suspected_by.insert(from);
            }
        }
    }
}
