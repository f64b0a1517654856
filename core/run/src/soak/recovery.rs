//! Checks liveness: once the faults stop and a majority is connected, a leader is elected and a write succeeds.
//!
//! A recording is replayed up to its last action, and up to a few moments in the middle of membership changes. Each time
//! all faults end, but only a bare majority stays connected, usually without the leader, so that every vote is needed.
//! If Raft cannot elect any of these nodes (`electability.rs`), the other members return as well. Once a write has
//! succeeded, the clients with several endpoints have to carry on with that majority (`failover.rs`).

use std::rc::Rc;

use rand::Rng as _;
use rand::seq::SliceRandom as _;
use rand_pcg::Pcg32;

use crate::{Frame, NodeState, Recording, Replay, ReplayTarget, Run};
use glassraft_base::etcd_api::{PutRequest, Request};
use glassraft_base::{Configuration, Micros, NodeId, RequestId, Role};
use glassraft_world::{Action, EventId, EventKind, NodeEvent, SystemKind, Workload};

use super::electability::{has_electable_node, is_quorum};
use super::ending::end_now;
use super::failover::stranded_client;
use super::repairs::{
    release_messages, repair_clocks, repair_disks, repair_links, repair_options, resume_nodes,
};
use super::requests::start_program;

/// The stream of random numbers for the choice of moments and majorities.
const RANDOM_STREAM: u64 = 0x50a5;

/// The maximum number of moments that are tried in one run, for each of the two kinds in [`moments`].
const MAX_MOMENTS: usize = 2;

/// How long a majority may take. Only one of many candidates may be able to win, so this allows for hundreds of elections.
const MAX_WAIT_US: Micros = 600_000_000;

/// The nodes are excused once none has been electable for this long, plus a tenth of the time since the faults stopped.
/// That tenth is for the moments in which a new term is on its way.
const MAX_UNELECTABLE_US: Micros = 5_000_000;

/// How often the nodes and the writes are looked at.
const STEP_US: Micros = 100_000;

/// How long a write may take before the next node is asked.
const WRITE_TIMEOUT_US: Micros = 3_000_000;

/// What happened after the faults of a run had stopped.
#[derive(Clone, Debug, Default)]
pub struct RecoveryReport {
    /// The number of moments after which a write succeeded.
    pub recovered: u64,
    /// The number of moments after which no write succeeded, but no member was certain to be elected either.
    pub excused: u64,
    /// The first moment after which a write should have succeeded, but none did.
    pub standstill: Option<Standstill>,
}

/// A connected majority that made no progress.
#[derive(Clone, Debug)]
pub struct Standstill {
    /// The run, including the actions that end its faults and the writes that failed. It lasts until the check has given up.
    pub recording: Recording,
    /// The number of events when the faults had stopped.
    pub events: u64,
    /// The time at which the faults stopped.
    pub time: Micros,
    /// Which nodes were connected, and what they failed to do.
    pub evidence: String,
}

enum Outcome {
    Recovered,
    Excused,
    Stuck(Box<Standstill>),
}

/// Stops the faults of a recording at several moments, and checks each time that the cluster recovers.
///
/// Nothing is checked for Redis, students' programs and broken rules, with which a majority guarantees no progress.
///
/// # Panics
/// The recording cannot be replayed.
#[must_use]
pub fn check_recovery(recording: &Recording) -> RecoveryReport {
    let mut report = RecoveryReport::default();
    let system = recording.setup.system;
    if recording.breaks_rules() || system != SystemKind::Etcd && write_command(system).is_none() {
        return report;
    }
    let shared = Rc::new(recording.clone());
    let mut random = Pcg32::new(recording.seed, RANDOM_STREAM);
    let whole = replay(&shared, ReplayTarget::LastAction);
    let earlier = moments(&whole, &mut random)
        .into_iter()
        .map(|(event, node)| (replay(&shared, ReplayTarget::Event(event)), Some(node)));
    for (mut run, needed) in earlier.chain([(whole, None)]) {
        match recover(&mut run, needed, &mut random) {
            Outcome::Recovered => report.recovered += 1,
            Outcome::Excused => report.excused += 1,
            Outcome::Stuck(standstill) => {
                report.standstill = Some(*standstill);
                break;
            }
        }
    }
    report
}

fn replay(recording: &Rc<Recording>, target: ReplayTarget) -> Run {
    let mut replay = Replay::new(Rc::clone(recording), target).expect("the setup is valid");
    replay.advance(|| false).expect("the run was recorded");
    replay.into_run().expect("it has come to the end")
}

/// Some events in which a new machine first hears of a leader, and some in which a node changes its configuration, each
/// with that node.
fn moments(run: &Run, random: &mut Pcg32) -> Vec<(EventId, NodeId)> {
    let mut contacts = Vec::new();
    let mut changes = Vec::new();
    let mut joining = Vec::new();
    let initial = Configuration::of_first(run.setup().nodes);
    let mut known = vec![&initial; run.frame().nodes.len()];
    for (id, event) in run.trace().since(EventId(0)) {
        match &event.kind {
            EventKind::Acted { node, action } if matches!(**action, Action::Join { .. }) => {
                joining.push(*node);
                known[node.index()] = &initial;
            }
            EventKind::Node {
                node,
                event: NodeEvent::Became {
                    leader: Some(_), ..
                },
            } if joining.contains(node) => {
                joining.retain(|other| other != node);
                contacts.push((id, *node));
            }
            EventKind::Node {
                node,
                event: NodeEvent::Configured { configuration },
            } if *known[node.index()] != **configuration => {
                known[node.index()] = configuration;
                changes.push((id, *node));
            }
            _ => {}
        }
    }
    let chosen = [&contacts, &changes].map(|all| all.choose_multiple(random, MAX_MOMENTS));
    chosen.into_iter().flatten().copied().collect()
}

/// Ends the faults, and waits for a write: first in a bare majority, which has the `needed` node, then among all members.
fn recover(run: &mut Run, needed: Option<NodeId>, random: &mut Pcg32) -> Outcome {
    let majority = bare_majority(run, needed, random);
    for action in repairs(run) {
        let _refused = run.act(action);
    }
    match await_write(run, &majority) {
        Outcome::Excused => {
            let all = members(run);
            await_write(run, &all)
        }
        outcome => outcome,
    }
}

/// The newest configuration that a node has applied.
fn newest_configuration(frame: &Frame) -> &Configuration {
    let newest = frame.nodes.iter().max_by_key(|node| node.applied);
    &newest.expect("a cluster has nodes").configuration
}

fn members(run: &Run) -> Vec<NodeId> {
    let frame = run.frame();
    let configuration = newest_configuration(frame);
    let present = frame
        .nodes
        .iter()
        .filter(|node| node.state != NodeState::Removed);
    present
        .map(|node| node.node)
        // In the paper's Raft and in Consul, a node may act on a configuration that no other has heard of.
        .filter(|node| {
            matches!(run.setup().system, SystemKind::Raft | SystemKind::Consul)
                || configuration.is_voter(*node)
                || configuration.learners.contains(node)
        })
        .collect()
}

/// Leaves out members for as long as the others are a majority.
fn bare_majority(run: &Run, needed: Option<NodeId>, random: &mut Pcg32) -> Vec<NodeId> {
    let frame = run.frame();
    let mut kept = members(run);
    let mut order = kept.clone();
    order.shuffle(random);
    let leader = frame.leader().filter(|_| random.gen_range(0..4) > 0);
    order.retain(|node| Some(*node) != needed);
    for left_out in leader.map(|first| first.node).into_iter().chain(order) {
        let stays = |node| node != left_out && kept.contains(&node);
        if is_quorum(newest_configuration(frame), stays) {
            kept.retain(|node| *node != left_out);
        }
    }
    kept
}

/// The actions that stop the workload, and end all faults except crashes. Actions on removed nodes are refused.
fn repairs(run: &Run) -> Vec<Action> {
    let frame = run.frame();
    let workload = Workload::default();
    [
        repair_links(frame),
        vec![Action::Workload { workload }],
        release_messages(frame),
        repair_disks(run),
        repair_clocks(frame),
        resume_nodes(frame),
        repair_options(run),
    ]
    .concat()
}

/// Starts and connects these nodes, isolates all others, and asks the nodes in turn for a write while one of them leads.
fn await_write(run: &mut Run, connected: &[NodeId]) -> Outcome {
    let groups = vec![connected.to_vec()];
    if run.act(Action::Partition { groups }).is_err() {
        return Outcome::Excused;
    }
    restart(run, connected);
    let events = run.trace().len();
    let time = run.now();
    let stuck = |ended: &mut Run, evidence| {
        Outcome::Stuck(Box::new(Standstill {
            recording: end_now(ended),
            events,
            time,
            evidence,
        }))
    };
    let mut asked = connected.iter().cycle();
    let mut writes = Vec::new();
    let mut next_write_at = time;
    let mut unelectable_us = 0;
    while run.now() < time + MAX_WAIT_US {
        if run.now() >= next_write_at
            && has_leader(run.frame(), connected)
            && let Some(node) = asked.next()
            && let Ok(write) = run.act(write_at(*node, run.setup().system))
        {
            writes.extend(write);
            next_write_at = run.now() + WRITE_TIMEOUT_US;
        }
        run.advance(run.now() + STEP_US);
        // A node may still crash in its next snapshot, because that order cannot be withdrawn, so crashed nodes are restarted.
        if run.setup().system == SystemKind::Raft {
            restart(run, connected);
        }
        if writes.iter().any(|write| has_succeeded(run, *write)) {
            let Some(evidence) = stranded_client(run, connected) else {
                return Outcome::Recovered;
            };
            return stuck(run, evidence);
        }
        if !has_electable_node(run, connected) {
            unelectable_us += STEP_US;
        }
        if unelectable_us > MAX_UNELECTABLE_US + (run.now() - time) / 10 {
            return Outcome::Excused;
        }
    }
    let names: Vec<String> = connected.iter().map(NodeId::to_string).collect();
    let failure = if writes.is_empty() {
        "elected no leader"
    } else {
        "completed no write"
    };
    let evidence = format!(
        "a connected majority ({}) {failure} in the {} s after the faults had stopped",
        names.join(", "),
        MAX_WAIT_US / 1_000_000
    );
    stuck(run, evidence)
}

fn restart(run: &mut Run, nodes: &[NodeId]) {
    for &node in nodes {
        let _is_running = run.act(Action::Restart { node });
    }
}

fn has_leader(frame: &Frame, connected: &[NodeId]) -> bool {
    let mut nodes = connected.iter().filter_map(|node| frame.node(*node));
    nodes.any(|node| node.role() == Some(Role::Leader))
}

/// The client program that writes, in the systems that have one and guarantee progress to a majority.
fn write_command(system: SystemKind) -> Option<&'static str> {
    match system {
        SystemKind::Raft => Some("kv put recovered yes"),
        SystemKind::Consul => Some("consul kv put recovered yes"),
        SystemKind::ZooKeeper => Some("zkCli.sh create -s /recovered yes"),
        _ => None,
    }
}

fn write_at(node: NodeId, system: SystemKind) -> Action {
    match write_command(system) {
        Some(line) => start_program(node, line),
        None => Action::Request {
            node,
            request: Request::Put(PutRequest {
                key: "recovered".into(),
                value: "yes".into(),
                ..PutRequest::default()
            }),
            timeout_us: WRITE_TIMEOUT_US,
        },
    }
}

fn has_succeeded(run: &mut Run, write: RequestId) -> bool {
    run.take_result(write).is_some_and(|result| result.is_ok())
        || run
            .take_program_update(write)
            .is_some_and(|update| update.exit == Some(0))
}
