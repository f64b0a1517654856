//! Long runs: the cost of an event, and the latency of a seek.

use std::fmt::Write as _;
use std::rc::Rc;

use glassraft_run::{Replay, ReplayTarget, Run};
use glassraft_world::{Action, EventId, Setup};

use super::NODES;
use crate::{CLIENT_TIMEOUT_US, n, put, trace_hash};

/// The lengths of a run at which the cost of an event is measured, in events.
const AGES: [u64; 3] = [1_000, 100_000, 1_000_000];

/// The number of events per measurement.
const MEASURED_EVENTS: u64 = 2_000;

/// The number of consecutive measurements at each length, except the first.
const MEASUREMENTS: usize = 5;

/// The number of keys. All of them exist after the first thousand events, so that the catalog's
/// size does not influence the comparison.
const KEYS: u64 = 10;

/// The number of measured runs.
const ROUNDS: usize = 20;

/// The number of measured seeks.
const SEEKS: usize = 1_000;

const VALUE_BYTES: usize = 64;

/// A cluster with a leader that receives five puts per second.
pub struct LongRun {
    pub run: Run,
    proposals: u64,
    keys: u64,
}

impl LongRun {
    /// A new run with `keys` different keys.
    #[must_use]
    pub fn new(keys: u64) -> Self {
        let setup = Setup {
            nodes: NODES,
            ..Setup::default()
        };
        let mut run = Run::new(setup, 1).expect("the setup is valid");
        while run.frame().leader().is_none() {
            run.step();
        }
        Self {
            run,
            proposals: 0,
            keys,
        }
    }

    /// A run with `events` events.
    #[must_use]
    pub fn with_events(keys: u64, events: u64) -> Self {
        let mut long_run = Self::new(keys);
        long_run.run_until(events);
        long_run
    }

    /// Runs until `events` events are recorded.
    pub fn run_until(&mut self, events: u64) {
        let value = "v".repeat(VALUE_BYTES);
        while self.run.trace().len() < events {
            // Consecutive puts change different keys.
            let key = self.proposals.wrapping_mul(7_919) % self.keys;
            self.proposals += 1;
            let action = Action::Request {
                node: n(1),
                request: put(&format!("/key/{key:05}"), &value),
                timeout_us: CLIENT_TIMEOUT_US,
            };
            self.run.act(action).expect("no node crashes");
            self.run.advance(self.run.now() + 200_000);
        }
    }
}

/// Reports the cost of an event at different lengths of a run.
///
/// Each run reuses the memory of the previous one. In a new process, the allocation of fresh pages
/// would make young runs look slow. Other load on the machine only adds time, so the fastest tenth
/// counts.
pub fn event_costs(now_ms: &impl Fn() -> f64) -> String {
    // Warm-up: memory is allocated, and a browser recompiles hot code with more optimizations.
    measure_run(now_ms, |_, _| {});
    let mut event_costs: [Vec<f64>; AGES.len()] = Default::default();
    for _ in 0..ROUNDS {
        measure_run(now_ms, |age, ns| event_costs[age].push(ns));
    }
    let mut text = format!("cost of an event, of {NODES} nodes, fastest tenth of {ROUNDS} runs");
    let ns = event_costs.map(|mut ns| {
        ns.sort_by(f64::total_cmp);
        ns[ns.len() / 10]
    });
    for (age, cost) in AGES.iter().zip(ns) {
        let young = AGES[0];
        let ratio = cost / ns[0];
        write!(
            text,
            "\n  after {age:>9} events {cost:>6.0} ns, {ratio:.2} of what it was after {young}"
        )
        .expect("writing to a string cannot fail");
    }
    text
}

/// Measures one run. `report` receives the index into [`AGES`] and the cost of an event in ns.
fn measure_run(now_ms: &impl Fn() -> f64, mut report: impl FnMut(usize, f64)) {
    let mut long_run = LongRun::new(KEYS);
    for (index, age) in AGES.into_iter().enumerate() {
        long_run.run_until(age);
        let measurements = if index == 0 { 1 } else { MEASUREMENTS };
        for _ in 0..measurements {
            let from = long_run.run.trace().len();
            let start = now_ms();
            long_run.run_until(from + MEASURED_EVENTS);
            let events = long_run.run.trace().len() - from;
            report(index, (now_ms() - start) * 1e6 / events as f64);
        }
    }
}

/// Reports the latency of seeks to random events of a run.
pub fn seek_latencies(keys: u64, events: u64, now_ms: &impl Fn() -> f64) -> String {
    let run = LongRun::with_events(keys, events).run;
    let mut dice = 1_u64;
    let mut latencies: Vec<f64> = (0..SEEKS)
        .map(|_| {
            dice = dice.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            let target = (dice >> 33) % events;
            let start = now_ms();
            let frame = run.frame_after(target).expect("the record is complete");
            assert_eq!(frame.events, target);
            now_ms() - start
        })
        .collect();
    latencies.sort_by(f64::total_cmp);
    let hash_start = now_ms();
    let _hash = trace_hash(&run);
    let hashed_ms = now_ms() - hash_start;
    let recording = Rc::new(run.recording().clone());
    drop(run);
    let start = now_ms();
    let target = ReplayTarget::Event(EventId(events - 1));
    let mut again = Replay::new(recording, target).expect("the recording is valid");
    let progress = again.advance(|| false).expect("the recording is valid");
    assert!(progress.done);
    format!(
        "any of {events} events, {NODES} nodes, {keys} keys\n  \
         seek p50 {:.2} ms, p95 {:.2} ms, worst {:.2} ms; hash of all {hashed_ms:.0} ms; \
         re-execution {:.0} ms",
        latencies[SEEKS / 2],
        latencies[SEEKS * 95 / 100],
        latencies[SEEKS - 1],
        now_ms() - start
    )
}
