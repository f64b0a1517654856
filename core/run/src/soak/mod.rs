//! Random runs with every kind of fault, held to all promises.
//!
//! [`soak`] starts a random cluster with clients, and disturbs it until it has enough events or a
//! promise is broken. A soak is a function of its seed and its [`SoakOptions`]. [`shrink()`] then removes
//! all actions that are not needed to break the promise, and [`extend_to_violation`] makes sure that a replay gets that far.
//!
//! # What a run consists of
//! - **A cluster** of one to seven voters, with random latencies and options, and clients that read and write.
//! - **Disturbances** at random times (`actions.rs`): every [`Fault`](glassraft_world::Fault) (`faults.rs`), requests of
//!   further clients (`requests.rs`), and the ends of faults (`repairs.rs`), so that clients get answers.
//! - **Clients with several endpoints** (`endpoints.rs`), in half of the runs of etcd. They watch keys and queue for a lock.
//! - **Absences** (`absence.rs`), after which a node receives old messages and a read.
//! - **Other members** (`members.rs`): the cluster shrinks to one voter and grows again, with learners, through
//!   joint consensus, and with a change while another is pending. New machines take the place of removed ones.
//! - **Strikes.** Some nodes crash or are cut off right after their role, vote or configuration has changed. Their disk
//!   and the other nodes may not know of the change yet, so a fault does the most harm then.
//!
//! With all of them, every promise must be kept. [`check_recovery`] then checks that a majority makes progress once they stop.
//!
//! # What is left out
//! The faults outside a system's model, which [`OutsideFault`](glassraft_world::OutsideFault) lists with their reasons.
//!
//! A cluster that removes members can lose its majority, and then stands still. That breaks no promise.

mod absence;
mod actions;
mod electability;
mod ending;
mod endpoints;
mod failover;
mod fault_plan;
mod faults;
mod members;
mod recovery;
mod repairs;
mod requests;
mod shrink;

use std::collections::BTreeMap;

use rand::Rng as _;
use rand_pcg::Pcg32;

use crate::check::{Linearizability, RunObserver};
use crate::{Recording, Run};
use glassraft_base::etcd_api::StreamResponse;
use glassraft_base::{BrokenRule, BrokenRules, Micros, NodeId, NodeOptions, Role};
use glassraft_raft::RuleChanges;
use glassraft_redis::Process;
use glassraft_world::orders::{Order, RuleChange, Setting};
use glassraft_world::promises::{Promise, Verdict};
use glassraft_world::{
    Action, ActionClass, DiskSetup, DurationRange, Event, EventId, EventKind, Latency,
    LatencyShape, NetworkSetup, NodeEvent, Setup, StreamEvent, SystemKind, Workload,
};

use absence::Absence;
use actions::random_actions;
pub use ending::extend_to_violation;
use endpoints::random_client;
pub use fault_plan::{AWAIT_END, FINISH, FaultClass, FaultPlan, PlanOptions, PlannedFault};
use faults::strike;
pub use recovery::{RecoveryReport, Standstill, check_recovery};
use requests::start_program;
pub use shrink::shrink;

/// The stream of random numbers for a soak. The run itself has other streams.
const RANDOM_STREAM: u64 = 0x50a4;

/// The longest time between two disturbances.
const MAX_PAUSE_US: Micros = 500_000;

/// How often a soak looks for nodes whose role, vote or configuration has changed.
const STEP_US: Micros = 5_000;

/// On average, one in this many changes of a node's role, vote or configuration is followed by a strike.
const CHANGES_PER_STRIKE: u32 = 20;

/// On average, one in this many disturbances is an [`Absence`].
const DISTURBANCES_PER_ABSENCE: u32 = 50;

/// In a run that has clients with several endpoints, one of them acts before one in this many disturbances, on average.
const DISTURBANCES_PER_CLIENT: u32 = 8;

/// The size of a soak.
#[derive(Clone, Copy, Debug)]
pub struct SoakOptions {
    /// The system that runs.
    pub system: SystemKind,
    /// The number of nodes; `None` for 1 to 7, depending on the seed, or the three of another system than
    /// etcd.
    pub nodes: Option<u8>,
    /// The number of events after which a run ends.
    pub events: u64,
    /// The rules that all nodes break.
    pub broken_rules: BrokenRules,
}

impl SoakOptions {
    /// A soak of this many events, on a number of nodes that depends on the seed, in which no rule is broken.
    #[must_use]
    pub fn of_system(system: SystemKind, events: u64) -> Self {
        Self {
            system,
            nodes: None,
            events,
            broken_rules: BrokenRules::default(),
        }
    }
}

/// A promise that was broken.
#[derive(Clone, Debug, PartialEq)]
pub struct BrokenPromise {
    pub promise: Promise,
    /// The event that broke the promise.
    pub at: EventId,
    /// The time of the event that broke the promise.
    pub time: Micros,
    /// The evidence that the promise was broken.
    pub evidence: String,
}

/// The result of a soak.
#[derive(Clone, Debug)]
pub struct SoakReport {
    /// The number of events.
    pub events: u64,
    /// The number of disturbances of each kind.
    pub disturbances: BTreeMap<&'static str, u64>,
    /// The number of elected leaders.
    pub elections: u64,
    /// The number of client operations that were judged.
    pub operations: u64,
    /// The number of changes that watchers were told.
    pub watched: u64,
    /// Whether the search for an order of the clients' operations was too long.
    pub is_undecided: bool,
    /// The inputs that reproduce the run.
    pub recording: Recording,
    /// Whether a client saw what no single server would have answered, in a system that does not promise
    /// that (Redis).
    pub has_anomaly: bool,
    /// The promise that was broken first.
    pub broken: Option<BrokenPromise>,
}

/// Disturbs a random cluster.
#[must_use]
pub fn soak(seed: u64, options: SoakOptions) -> SoakReport {
    soak_with_changes(seed, options, RuleChanges::default())
}

/// Disturbs a random cluster in which these rules of the paper's Raft are changed, as well as those that have the name
/// of a broken rule in the options. Other systems ignore the changes.
#[must_use]
pub fn soak_with_changes(seed: u64, options: SoakOptions, changes: RuleChanges) -> SoakReport {
    let mut random = Pcg32::new(seed, RANDOM_STREAM);
    let system = options.system;
    let mut setup = match system {
        SystemKind::Etcd => random_setup(&mut random, options.nodes),
        SystemKind::Raft => Setup {
            options: NodeOptions::default(),
            ..random_setup(&mut random, options.nodes)
        },
        other => random_setup_of(other, &mut random, options.nodes),
    };
    setup.system = system;
    setup.options.broken_rules = options.broken_rules;
    // Lease reads need CheckQuorum.
    setup.options.check_quorum |= setup.options.breaks(BrokenRule::ReadByLease);
    let mut judged = JudgedRun {
        run: Run::new(setup, seed).expect("random setups are valid"),
        observer: RunObserver::new(),
        elections: 0,
        watched: 0,
    };
    let workload = Action::Workload {
        workload: random_workload(&mut random),
    };
    judged.run.act(workload).expect("the workload is valid");
    if system == SystemKind::Raft {
        let rules = options.broken_rules.iter();
        let named = rules.filter_map(|rule| RuleChange::from_name(rule.name()));
        for change in changes.union(named.collect()).iter() {
            let order = Order::Set(Setting::Break(change));
            judged
                .run
                .act(order.action())
                .expect("any rule can be changed");
        }
    }
    for action in preparations(system, judged.run.setup().nodes, &mut random) {
        judged.run.act(action).expect("the node is up");
    }
    let disturbances = judged.disturb(&mut random, options.events);
    let JudgedRun { run, observer, .. } = &judged;
    SoakReport {
        events: run.trace().len(),
        disturbances,
        elections: judged.elections,
        operations: observer.linearizability.judged(),
        watched: judged.watched,
        is_undecided: observer.linearizability.verdict() == Linearizability::Undecided
            || !observer.undecided().is_empty(),
        has_anomaly: !Promise::Linearizability.is_promised_by(system)
            && !observer.verdict(Promise::Linearizability).is_held(),
        broken: first_broken(run, observer),
        recording: run.recording().clone(),
    }
}

/// A run, with everything that is counted and checked while it advances.
struct JudgedRun {
    run: Run,
    observer: RunObserver,
    elections: u64,
    watched: u64,
}

impl JudgedRun {
    /// Disturbs the run until it has this many events, or a promise is broken. Returns the number of disturbances of each kind.
    fn disturb(&mut self, random: &mut Pcg32, events: u64) -> BTreeMap<&'static str, u64> {
        let mut disturbances = BTreeMap::new();
        let mut next_at = random.gen_range(0..MAX_PAUSE_US);
        let mut absence: Option<Absence> = None;
        let has_moving_clients =
            self.run.setup().system == SystemKind::Etcd && self.run.recording().seed % 4 >= 2;
        while self.run.trace().len() < events && self.observer.first_violation().is_none() {
            let changed = self.advance((self.run.now() + STEP_US).min(next_at));
            if let Some(ongoing) = &mut absence {
                self.act(ongoing.proceed(random, &self.run));
            }
            let (kind, actions) = if let Some(ended) = absence.take_if(|it| it.is_over(&self.run)) {
                ("absences", ended.end(random, &self.run))
            } else if let Some(node) = changed
                && random.gen_ratio(1, CHANGES_PER_STRIKE)
            {
                self.advance(self.run.now() + random_delay(random));
                ("strikes", strike(random, self.run.frame(), node))
            } else if self.run.now() >= next_at {
                next_at = self.run.now() + random.gen_range(0..MAX_PAUSE_US);
                if absence.is_none() && random.gen_ratio(1, DISTURBANCES_PER_ABSENCE) {
                    absence = Some(Absence::random(random, &self.run));
                }
                if has_moving_clients && random.gen_ratio(1, DISTURBANCES_PER_CLIENT) {
                    self.act(random_client(random, self.run.frame()));
                    *disturbances.entry("requests").or_insert(0) += 1;
                }
                // Repairs would cut most absences short.
                if absence.is_some() && random.gen_ratio(4, 5) {
                    continue;
                }
                random_actions(random, &self.run)
            } else {
                continue;
            };
            if self.act(actions) > 0 {
                *disturbances.entry(kind).or_insert(0) += 1;
            }
        }
        // The last actions may have had effects at once.
        self.advance(self.run.now());
        disturbances
    }

    /// Takes those of the actions that are possible at this moment and within the system's model, and counts them.
    fn act(&mut self, mut actions: Vec<Action>) -> usize {
        let system = self.run.setup().system;
        actions.retain(|action| {
            !matches!(
                ActionClass::of(system, action),
                ActionClass::OutsideModel(_)
            )
        });
        actions
            .into_iter()
            .filter_map(|action| self.run.act(action).ok())
            .count()
    }

    /// Advances to the time `at`. Returns the last node whose role, vote or configuration has changed.
    fn advance(&mut self, at: Micros) -> Option<NodeId> {
        let first = EventId(self.run.trace().len());
        self.observer
            .advance(&mut self.run, at)
            .expect("the trace keeps the events of a step");
        let mut changed = None;
        for (_, event) in self.run.trace().since(first) {
            self.watched += changes_told(event);
            if let EventKind::Node { node, event } = &event.kind {
                self.elections += u64::from(is_election(event));
                if is_change(event) {
                    changed = Some(*node);
                }
            }
        }
        changed
    }
}

/// A delay of up to 128 ms, with a random order of magnitude: some bugs show only if a node crashes before the next
/// message, others after a few messages and before the end of a slow write.
fn random_delay(random: &mut Pcg32) -> Micros {
    let longest = 1_000 << random.gen_range(0..8);
    random.gen_range(0..longest)
}

/// The number of changes that an event tells a watcher.
fn changes_told(event: &Event) -> u64 {
    match &event.kind {
        EventKind::Stream {
            event: StreamEvent::Received(response),
            ..
        } => match &**response {
            StreamResponse::Watch(watch) => watch.events.len() as u64,
            StreamResponse::LeaseKeepAlive(_) => 0,
        },
        _ => 0,
    }
}

/// Whether a node's role, vote or configuration has changed.
fn is_change(event: &NodeEvent) -> bool {
    matches!(
        event,
        NodeEvent::Became { .. } | NodeEvent::Voted { .. } | NodeEvent::Configured { .. }
    )
}

fn is_election(event: &NodeEvent) -> bool {
    matches!(
        event,
        NodeEvent::Became {
            role: Role::Leader,
            ..
        }
    )
}

fn first_broken(run: &Run, observer: &RunObserver) -> Option<BrokenPromise> {
    let (promise, at) = observer.first_violation()?;
    let Verdict::Violated { evidence, .. } = observer.verdict(promise) else {
        return None;
    };
    Some(BrokenPromise {
        promise,
        at,
        time: run.trace().get(at).map_or(run.now(), |event| event.at),
        evidence: evidence.to_string(),
    })
}

fn random_setup(random: &mut Pcg32, nodes: Option<u8>) -> Setup {
    let mut setup = Setup {
        nodes: nodes.unwrap_or_else(|| random.gen_range(1..=7)),
        network: NetworkSetup {
            latency: Latency {
                min_us: 1_000,
                max_us: random.gen_range(2_000..200_000),
                shape: LatencyShape::LongTail,
            },
            ..NetworkSetup::default()
        },
        disk: DiskSetup {
            sync: DurationRange {
                min_us: 1_000,
                max_us: random.gen_range(2_000..100_000),
            },
        },
        ..Setup::default()
    };
    setup.options.pre_vote = random.gen_range(0..2) == 0;
    setup.options.check_quorum = random.gen_range(0..4) > 0;
    setup.options.snapshot_entries = random.gen_range(10..500);
    setup.options.catch_up_entries = random.gen_range(0..50);
    // The check refuses most changes of the members while nodes crash.
    setup.options.strict_reconfig_check = random.gen_range(0..4) == 0;
    if random.gen_range(0..4) == 0 {
        // Each message has one entry.
        setup.options.max_size_per_message_bytes = 1;
    }
    setup
}

/// Other systems have their own defaults, and nodes in one data centre.
fn random_setup_of(system: SystemKind, random: &mut Pcg32, nodes: Option<u8>) -> Setup {
    let mut setup = Setup::of_system(system);
    setup.nodes = nodes.unwrap_or(setup.nodes);
    setup.network.latency.max_us = random.gen_range(2_000..20_000);
    setup
}

/// Chooses a variant of the paper's Raft, and makes a failover of Redis so fast that it happens between two disturbances.
fn preparations(system: SystemKind, nodes: u8, random: &mut Pcg32) -> Vec<Action> {
    if system == SystemKind::Raft {
        let settings = [
            Setting::NoOp(random.gen_range(0..2) == 0),
            Setting::FastBackUp(random.gen_range(0..2) == 0),
            Setting::ReadIndex(random.gen_range(0..2) == 0),
            Setting::MaxEntries((random.gen_range(0..4) == 0).then_some(1)),
        ];
        return settings.map(|setting| Order::Set(setting).action()).into();
    }
    if system != SystemKind::Redis {
        return Vec::new();
    }
    let actions = NodeId::first(nodes).map(|node| {
        let port = Process::Sentinel.port(node);
        let words =
            format!("redis-cli -p {port} SENTINEL SET mymaster down-after-milliseconds 500");
        start_program(node, &words)
    });
    actions.collect()
}

fn random_workload(random: &mut Pcg32) -> Workload {
    Workload {
        clients: random.gen_range(1..=6),
        keys: random.gen_range(1..=5),
        think: DurationRange {
            min_us: 10_000,
            max_us: random.gen_range(50_000..1_000_000),
        },
        ..Workload::default()
    }
}
