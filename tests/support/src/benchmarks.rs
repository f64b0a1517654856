//! Benchmarks that run natively and in a browser: the throughput of the world compared with the
//! bare raft crate, the cost of an event in a long run, and the latency of a seek.
//!
//! The caller passes the clock in, because the two targets have different ones. Compared variants
//! are measured alternately and the median counts, so that other load on the machine affects both.

pub mod catalog;
mod live_run;
mod long_runs;
mod raft_crate;
mod tables;

use std::fmt::Write as _;
use std::iter::once_with;

use glassraft_base::Role;
use glassraft_run::Run;
use glassraft_run::check::{ClientChecker, Linearizability, RunObserver};
use glassraft_share::link;
use glassraft_world::{Action, Event, EventId, EventKind, Setup, Workload};

use crate::{CLIENT_TIMEOUT_US, n, put, recordings};

pub use live_run::LiveRun;
pub use long_runs::{LongRun, event_costs, seek_latencies};
pub use raft_crate::raft_crate;

/// The measured cluster sizes.
const CLUSTERS: [u8; 4] = [3, 5, 9, 15];

/// The default cluster size.
pub const NODES: u8 = 5;

/// The number of proposals between two ticks.
const PROPOSALS_PER_TICK: u64 = 1;

/// The size of a value. Keys have eight bytes, as in most runs of etcd's own `benchmark put`.
const VALUE_BYTES: usize = 256;

/// The number of measured pairs of runs.
const PAIRS: usize = 7;

/// The work of one run, and the time that it took.
#[derive(Clone, Copy, Debug)]
pub struct Throughput {
    /// The number of recorded events.
    pub events: u64,
    /// The number of sent messages.
    pub messages: u64,
    /// The elapsed time.
    pub seconds: f64,
}

impl Throughput {
    fn events_per_second(&self) -> f64 {
        self.events as f64 / self.seconds
    }

    /// Messages per second.
    #[must_use]
    pub fn messages_per_second(&self) -> f64 {
        self.messages as f64 / self.seconds
    }
}

/// Runs all benchmarks. Each item of the iterator runs one and is its report. The nodes of a
/// cluster share `ticks` ticks. `now_ms` reads a clock.
pub fn report(ticks: u64, now_ms: &impl Fn() -> f64) -> impl Iterator<Item = String> {
    let begin = move || {
        // Warm-up: a browser recompiles hot code with more optimizations.
        compare(NODES, ticks / u64::from(NODES), now_ms);
        format!(
            "median of {PAIRS} pairs; a put of {VALUE_BYTES} bytes a tick\n\
             nodes  world, record kept              bare raft crate  ratio"
        )
    };
    let of_cluster = move |nodes| compare(nodes, ticks / u64::from(nodes), now_ms);
    let of_checks = move || {
        let each = (0..PAIRS).map(|_| checks(NODES, ticks / u64::from(NODES), now_ms));
        let ns = median(each.collect());
        format!("all checks, of {NODES} nodes: {ns:.1} ns/event")
    };
    once_with(begin)
        .chain(CLUSTERS.into_iter().map(of_cluster))
        .chain(once_with(of_checks))
        .chain(once_with(move || linearizability(now_ms)))
        .chain(once_with(move || event_costs(now_ms)))
        .chain(
            [100, 10_000]
                .into_iter()
                .map(move |keys| seek_latencies(keys, 100_000, now_ms)),
        )
        .chain(once_with(links))
        .chain(tables::report(now_ms))
}

/// Compares a cluster of `nodes` nodes with the bare raft crate.
fn compare(nodes: u8, ticks: u64, now_ms: &impl Fn() -> f64) -> String {
    let pairs: Vec<(Throughput, Throughput)> = (0..PAIRS)
        .map(|_| {
            (
                world(nodes, ticks, now_ms),
                raft_crate(nodes, ticks, now_ms),
            )
        })
        .collect();
    let median =
        |of: &dyn Fn(&(Throughput, Throughput)) -> f64| median(pairs.iter().map(of).collect());
    format!(
        "{nodes:>5} {:>9.0} events/s {:>9.0} messages/s {:>9.0} messages/s {:>6.2}",
        median(&|(world, _)| world.events_per_second()),
        median(&|(world, _)| world.messages_per_second()),
        median(&|(_, bare)| bare.messages_per_second()),
        median(&|(world, bare)| world.messages_per_second() / bare.messages_per_second()),
    )
}

/// Reports the lengths of links, which do not depend on the machine.
fn links() -> String {
    let mut text = "characters of a link, median and longest of 25 lectures".to_owned();
    for actions in [10, 200, 1_000] {
        let mut lengths: Vec<usize> = (0..25)
            .map(|seed| {
                let link = link::encode(&recordings::lecture(seed, actions));
                link.expect("a lecture fits a link").len()
            })
            .collect();
        lengths.sort_unstable();
        let middle = lengths[lengths.len() / 2];
        let longest = lengths[lengths.len() - 1];
        write!(text, "\n{actions:>7} actions {middle:>6} {longest:>6}")
            .expect("writing to a string cannot fail");
    }
    text
}

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

/// Measures the world, with its network, disks, clients, catalogs and record.
pub fn world(nodes: u8, ticks: u64, now_ms: &impl Fn() -> f64) -> Throughput {
    let mut start = now_ms();
    let mut start_counts = (0, 0);
    let run = run_workload(nodes, ticks, |run, tick| {
        if tick == 0 {
            start_counts = (run.trace().len(), run.frame().messages_sent);
            start = now_ms();
        }
    });
    let seconds = (now_ms() - start) / 1e3;
    let frame = run.frame();
    assert_eq!(
        frame.leader().and_then(|leader| leader.role()),
        Some(Role::Leader)
    );
    Throughput {
        events: run.trace().len() - start_counts.0,
        messages: frame.messages_sent - start_counts.1,
        seconds,
    }
}

/// Measures the checks during the same work, in ns per event.
pub fn checks(nodes: u8, ticks: u64, now_ms: &impl Fn() -> f64) -> f64 {
    let mut watch = RunObserver::new();
    let mut spent_ms = 0.0;
    run_workload(nodes, ticks, |run, _| {
        let start = now_ms();
        watch
            .catch_up(run.trace())
            .expect("the record keeps a tick");
        spent_ms += now_ms() - start;
    });
    assert_eq!(watch.first_violation(), None);
    spent_ms * 1e6 / watch.seen() as f64
}

/// Measures the verdict on a history of 10 000 operations by 10 clients on 20 keys.
fn linearizability(now_ms: &impl Fn() -> f64) -> String {
    const OPERATIONS: u64 = 10_000;
    let mut run = Run::new(Setup::default(), 1).expect("the default setup is valid");
    let workload = Workload {
        clients: 10,
        keys: 20,
        ..Workload::default()
    };
    run.act(Action::Workload { workload })
        .expect("the workload is valid");
    let mut observer = RunObserver::new();
    let mut history = Vec::new();
    while observer.linearizability.judged() < OPERATIONS {
        let first = EventId(run.trace().len());
        run.advance(run.now() + 1_000_000);
        observer
            .catch_up(run.trace())
            .expect("the record keeps a second");
        let of_clients = |(_, event): &(EventId, &Event)| {
            matches!(
                event.kind,
                EventKind::Requested { .. } | EventKind::Responded { .. }
            )
        };
        let new = run.trace().since(first).filter(of_clients);
        history.extend(new.map(|(id, event)| (id, event.clone())));
    }
    let each = (0..PAIRS).map(|_| {
        let mut checker = ClientChecker::default();
        let start = now_ms();
        for (id, event) in &history {
            checker.observe(*id, event);
        }
        assert_eq!(checker.verdict(), Linearizability::Yes);
        now_ms() - start
    });
    let ms = median(each.collect());
    format!("linearizability of {OPERATIONS} operations by 10 clients on 20 keys: {ms:.0} ms")
}

/// Runs a cluster with a leader and a steady load. Calls `before_proposal` before each proposal.
fn run_workload(nodes: u8, ticks: u64, mut before_proposal: impl FnMut(&Run, u64)) -> Run {
    let setup = Setup {
        nodes,
        ..Setup::default()
    };
    let tick_us = setup.options.tick_us;
    let mut run = Run::new(setup, 1).expect("the default setup is valid");
    while run.frame().leader().is_none() {
        run.step();
    }
    let leader = run.frame().leader().map_or(n(1), |leader| leader.node);
    let value = "v".repeat(VALUE_BYTES);
    for proposal in 0..ticks * PROPOSALS_PER_TICK {
        before_proposal(&run, proposal);
        let action = Action::Request {
            node: leader,
            request: put(&key(proposal), &value),
            timeout_us: CLIENT_TIMEOUT_US,
        };
        run.act(action).expect("the leader runs");
        run.advance(run.now() + tick_us / PROPOSALS_PER_TICK);
    }
    run
}

/// One of a hundred keys of eight bytes.
fn key(proposal: u64) -> String {
    format!("/key/{:03}", proposal % 100)
}
