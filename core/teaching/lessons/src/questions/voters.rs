//! What a cluster is able to do.
//!
//! As far as possible, this depends on faults and settings rather than on roles, so that the offers stay the same during
//! an election. A script waits for a leader instead.

use std::rc::Rc;

use glassraft_base::{Configuration, MAX_NODES, Micros, NodeId, NodeOptions};
use glassraft_explanation::quorum::with_quorum;
use glassraft_run::{Frame, LinkOverride, Machine, NodeFrame, NodeState};
use glassraft_world::{DurationRange, Setup, SystemKind};

use super::writing::first_key;

/// The longest election timeout with which scripts and their clients do not give up.
const MAX_TIMEOUT_US: Micros = 10_000_000;

/// The longest time for a message and a sync with which scripts and their clients do not give up.
const MAX_HOP_US: Micros = 400_000;

/// A condition for offering a question, or for a part of its script.
#[derive(Clone, Copy, Debug)]
pub(super) enum Need {
    Not(&'static Need),
    System(SystemKind),
    /// The cluster is steady: it runs etcd or the paper's Raft, and a majority will elect a leader and keep it.
    Steady,
    /// The cluster is steady, or it is etcd without any quorum, which answers a change of its members with a refusal.
    Answering,
    /// The cluster is steady, or a leader of another system or with changed rules is running.
    Leader,
    /// The cluster runs Redis, ZooKeeper or Consul, with at least three nodes and without any fault or simulated client.
    HealthyAlternative,
    /// This many voters work together.
    Working(usize),
    /// The working voters remain a majority without one of them.
    Spare,
    /// A majority is down once the working followers have crashed.
    Outnumbered,
    /// A leader syncs an entry before any message with it arrives, and no workload keeps it busy.
    SyncsFirst,
    /// The timeouts are the default ones, and there are no pre-votes.
    PlainElections,
    /// A node can be added, unless etcd refuses.
    Room,
    /// A working voter can be removed, unless etcd refuses.
    Removable,
    /// In the paper's Raft, a running node is no member.
    Outsider,
    /// The leader has a value under the key of the questions.
    Value,
    /// The leader has committed an entry from its own term.
    OwnEntry,
    Running,
    Crashed,
    Paused,
    Cut,
    /// Dropped messages are sent again.
    Connections,
    OtherTimeouts,
    OtherDelay,
    OtherLoss,
    /// Any of `OtherTimeouts`, `OtherDelay` and `OtherLoss` holds.
    OtherTiming,
}

/// A frame with the voters that work together in it.
pub(super) struct ConnectedVoters<'a> {
    pub(super) frame: &'a Frame,
    pub(super) setup: &'a Setup,
    members: Rc<Configuration>,
    /// A majority whose nodes run and all reach each other, but no other voter; empty if there is none.
    pub(super) working: Vec<NodeId>,
    is_timely: bool,
}

impl<'a> ConnectedVoters<'a> {
    pub(super) fn of(frame: &'a Frame, setup: &'a Setup) -> Self {
        let running = frame.nodes.iter().filter(|own| is_up(own));
        let informed = frame
            .leader()
            .or(running.max_by_key(|own| own.last_index()));
        let members = informed.map(|own| Rc::clone(&own.configuration));
        let mut connected = Self {
            frame,
            setup,
            members: members.unwrap_or_default(),
            working: Vec::new(),
            is_timely: true,
        };
        if connected.is_raft() {
            connected.working = connected.find_working().unwrap_or_default();
            connected.is_timely = connected.check_timing();
        } else if connected.is_healthy_alternative() {
            connected.working = connected.members.voters.clone();
        }
        connected
    }

    pub(super) fn majority(&self) -> usize {
        self.members.voters.len() / 2 + 1
    }

    pub(super) fn has(&self, need: Need) -> bool {
        let frame = self.frame;
        let network = &self.setup.network;
        let system = self.setup.system;
        let mut nodes = frame.nodes.iter();
        let mut links = frame.links.iter().map(|(_, _, link)| link);
        match need {
            Need::Not(other) => !self.has(*other),
            Need::System(wanted) => system == wanted,
            Need::Steady => {
                self.is_raft()
                    && self.is_timely
                    && !self.working.is_empty()
                    && frame.raft_settings().broken().is_empty()
            }
            Need::Answering => {
                self.has(Need::Steady)
                    || system == SystemKind::Etcd
                        && nodes.any(|own| is_up(own))
                        && with_quorum(frame).is_empty()
            }
            Need::Leader => {
                let has_majority = if self.is_raft() {
                    !self.working.is_empty()
                } else {
                    2 * nodes.filter(|own| is_up(own)).count() > frame.nodes.len()
                };
                let leads = frame.leader().is_some_and(|own| is_up(own));
                self.has(Need::Steady) || self.is_timely && has_majority && leads
            }
            Need::HealthyAlternative => self.is_healthy_alternative(),
            Need::Working(count) => self.working.len() >= count,
            Need::Spare => self.working.len() > self.majority(),
            Need::Outnumbered => {
                let down = nodes
                    .filter(|own| own.state == NodeState::Down && self.members.is_voter(own.node));
                self.working.len() + down.count() > self.majority()
            }
            Need::SyncsFirst => {
                frame.workload.clients == 0 && self.longest_sync_us() < self.delays().min_us
            }
            Need::PlainElections => self.workers().all(|own| {
                let options = options_of(own, self.setup);
                let usual = NodeOptions::default();
                (options.tick_us, options.election_ticks) == (usual.tick_us, usual.election_ticks)
                    && !options.pre_vote
                    && frame.given_timeouts(own.node).is_none()
            }),
            Need::Room if system == SystemKind::Raft => {
                if self.has(Need::Outsider) {
                    !self.has(Need::Cut)
                } else {
                    self.can_shrink()
                }
            }
            Need::Room => newcomer(frame).is_some(),
            Need::Outsider => self.outsider().is_some(),
            Need::Value => frame
                .leader()
                .is_some_and(|own| own.value(first_key(system)).is_some()),
            Need::OwnEntry => frame
                .leader()
                .is_some_and(|own| own.term_at(own.commit) == Some(own.term)),
            Need::Running => nodes.any(|own| own.role().is_some()),
            Need::Crashed => nodes.any(|own| own.state == NodeState::Down),
            Need::Paused => nodes.any(|own| matches!(own.state, NodeState::Paused(_))),
            Need::Cut => links.any(|link| link.cut),
            Need::Connections => !self.is_raft() && system != SystemKind::Maelstrom,
            Need::OtherTimeouts => nodes.any(|own| frame.given_timeouts(own.node).is_some()),
            Need::OtherDelay => {
                links.any(|link| link.latency.is_some_and(|it| it != network.latency))
            }
            Need::OtherLoss => {
                links.any(|link| link.loss_ppm.is_some_and(|it| it != network.loss_ppm))
            }
            Need::OtherTiming => [Need::OtherTimeouts, Need::OtherDelay, Need::OtherLoss]
                .into_iter()
                .any(|part| self.has(part)),
            Need::Removable => {
                self.can_shrink() || system == SystemKind::Etcd && self.members.voters.len() > 1
            }
        }
    }

    pub(super) fn outsider(&self) -> Option<NodeId> {
        let running = self.frame.nodes.iter().filter(|own| is_up(own));
        running
            .map(|own| own.node)
            .find(|node| !self.members.is_voter(*node))
    }

    /// Whether the working voters follow one of them, and know all that it knows. A workload never lets them catch up, so
    /// then they only need the entries up to `index`.
    pub(super) fn is_settled(&self, index: u64) -> bool {
        let Some(leader) = self.frame.followed_leader() else {
            return false;
        };
        let last = match self.frame.workload.clients {
            0 => leader.last_index(),
            _ => leader.last_index().min(index),
        };
        // Without a no-op, the entries of earlier terms wait for the next write.
        let committed = if leader.term_at(last) == Some(leader.term) {
            last
        } else {
            leader.commit.min(last)
        };
        let follows = |own: &NodeFrame| {
            let progress = self.frame.progress(leader.node, own.node);
            (own.term, own.leader) == (leader.term, Some(leader.node))
                && progress.is_some_and(|it| it.match_index() >= last)
        };
        let has_all =
            |own: &NodeFrame| own.synced >= last && own.applied >= committed && !own.is_starting;
        leader.configuration.is_voter(leader.node)
            && self
                .workers()
                .all(|own| has_all(own) && (own.node == leader.node || follows(own)))
    }

    fn is_healthy_alternative(&self) -> bool {
        let frame = self.frame;
        self.setup.system.is_alternative()
            && frame.nodes.len() >= 3
            && frame.workload.clients == 0
            && frame
                .nodes
                .iter()
                .all(|own| is_up(own) && own.machine == Machine::default())
            && !self.has(Need::Cut)
            && !self.has(Need::OtherTiming)
            && self.setup.network.latency.max_us <= MAX_HOP_US
    }

    fn is_raft(&self) -> bool {
        matches!(self.setup.system, SystemKind::Etcd | SystemKind::Raft)
    }

    fn can_shrink(&self) -> bool {
        self.working.len() >= needed_for_change(self.members.voters.len())
    }

    fn workers(&self) -> impl Iterator<Item = &NodeFrame> {
        self.working
            .iter()
            .map(|node| &*self.frame.nodes[node.index()])
    }

    fn find_working(&self) -> Option<Vec<NodeId>> {
        let mut up = self.members.voters.clone();
        up.retain(|node| self.frame.node(*node).is_some_and(|own| is_up(own)));
        let is_cut = |from: NodeId, to: NodeId| self.frame.links.get(from, to).cut;
        let reached =
            |from: &NodeId| Vec::from_iter(up.iter().copied().filter(|to| !is_cut(*from, *to)));
        let side = up
            .iter()
            .map(reached)
            .find(|nodes| nodes.len() >= self.majority())?;
        let is_clean = side.iter().all(|&inside| {
            up.iter().all(|&other| {
                [is_cut(inside, other), is_cut(other, inside)] == [!side.contains(&other); 2]
            })
        });
        (is_clean && self.members.outgoing.is_empty()).then_some(side)
    }

    /// The links between the working voters.
    fn links(&self) -> impl Iterator<Item = LinkOverride> {
        self.working.iter().flat_map(move |from| {
            let others = self.working.iter().filter(move |to| *to != from);
            others.map(move |to| self.frame.links.get(*from, *to))
        })
    }

    fn delays(&self) -> DurationRange {
        let all = || {
            self.links()
                .map(|link| link.latency.unwrap_or(self.setup.network.latency))
        };
        DurationRange {
            min_us: all().map(|latency| latency.min_us).min().unwrap_or(0),
            max_us: all().map(|latency| latency.max_us).max().unwrap_or(0),
        }
    }

    fn longest_sync_us(&self) -> Micros {
        let syncs = self
            .workers()
            .map(|own| own.machine.sync_latency.unwrap_or(self.setup.disk.sync));
        syncs.map(|sync| sync.max_us).max().unwrap_or(0)
    }

    /// Raft's timing requirement (§5.6): messages and syncs take much less time than a timeout, and timeouts differ by more
    /// than they take.
    fn check_timing(&self) -> bool {
        let settings = self.frame.raft_settings();
        let network = &self.setup.network;
        let hop_us = self.delays().max_us + self.longest_sync_us();
        let timeouts = |own: &NodeFrame| timeouts_of(self.frame, self.setup, own);
        let is_sound = |own: &NodeFrame| {
            let options = options_of(own, self.setup);
            let range = timeouts(own);
            let usual_us = options.tick_us * Micros::from(options.heartbeat_ticks);
            let heartbeat_us = settings.heartbeat_us().map_or(usual_us, Micros::from);
            range.min_us >= heartbeat_us + 4 * hop_us
                && range.max_us <= MAX_TIMEOUT_US
                && own.machine.clock_ppm == 0
                && !own.machine.disk_full
        };
        let is_reliable = |link: LinkOverride| {
            link.loss_ppm.unwrap_or(network.loss_ppm) == 0
                && link
                    .bandwidth_bytes_per_s
                    .unwrap_or(network.bandwidth_bytes_per_s)
                    == 0
        };
        let narrow = self
            .workers()
            .map(timeouts)
            .filter(|range| range.max_us - range.min_us < 2 * hop_us);
        settings.timers()
            && settings.sending()
            && hop_us <= MAX_HOP_US
            && narrow.count() <= 1
            && self.workers().all(is_sound)
            && self.links().all(is_reliable)
    }
}

fn is_up(node: &NodeFrame) -> bool {
    matches!(node.state, NodeState::Up(_))
}

fn options_of<'a>(node: &'a NodeFrame, setup: &'a Setup) -> &'a NodeOptions {
    node.next_options.as_deref().unwrap_or(&setup.options)
}

/// How many voters have to work, so that they are still a majority after one of them has left or another has been added.
pub(super) fn needed_for_change(voters: usize) -> usize {
    voters.div_ceil(2) + 1
}

/// The range from which a node of etcd or the paper's Raft draws its election timeouts.
#[must_use]
pub fn timeouts_of(frame: &Frame, setup: &Setup, node: &NodeFrame) -> DurationRange {
    let min_us = options_of(node, setup).election_timeout_us();
    let max_us = 2 * min_us;
    frame
        .given_timeouts(node.node)
        .unwrap_or(DurationRange { min_us, max_us })
}

/// The node that etcd can add next: one that was removed, or else a new one.
#[must_use]
pub fn newcomer(frame: &Frame) -> Option<NodeId> {
    NodeId::first(MAX_NODES).find(|node| is_vacant(frame, *node))
}

/// Whether etcd has added a member whose machine has yet to start.
#[must_use]
pub fn is_awaited(frame: &Frame, node: NodeId) -> bool {
    let members = frame.followed_leader().map(|leader| &leader.configuration);
    is_vacant(frame, node)
        && members.is_some_and(|all| all.is_voter(node) || all.learners.contains(&node))
}

fn is_vacant(frame: &Frame, node: NodeId) -> bool {
    frame
        .node(node)
        .is_none_or(|own| own.state == NodeState::Removed)
}
