//! The cluster of one trial: a bare world of the paper's Raft.
//!
//! A [`Run`] would also keep a trace, frames and a timeline, which a measure does not need. The world is the same, so
//! giving a run the same actions shows the same trial.

use glassraft_base::{Micros, NodeId};
use glassraft_logs::{Row, Table};
use glassraft_raft::load_order;
use glassraft_run::{RecordedAction, Run};
use glassraft_world::orders::{Order, Setting};
use glassraft_world::{Action, DiskChange, Event, LinkChange, Setup, Simulation, SystemKind};

use crate::settings::Settings;
use crate::span::Span;

/// The leader at the start of each trial, and its term.
pub(crate) const FIRST_LEADER: NodeId = NodeId::new(1).expect("numbers start at 1");
pub(crate) const FIRST_TERM: u64 = 1;

const VALID: &str = "an experiment's settings are within the limits of a run";

/// What all trials of a series have in common: the setup, and the actions at time 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Opening {
    pub(crate) setup: Setup,
    pub(crate) actions: Vec<Action>,
}

impl Opening {
    /// Nodes with the disks of the settings, and with a delay for each sender and receiver.
    pub(crate) fn new(settings: &Settings, delay: impl Fn(NodeId, NodeId) -> Span) -> Self {
        let mut setup = Setup {
            nodes: settings.nodes,
            ..Setup::of_system(SystemKind::Raft)
        };
        // Only an action can make a link or a disk instant.
        let positive = |span: Span| span.starting_at(span.min_us.max(1));
        setup.network.latency = positive(settings.delay).latency();
        setup.disk.sync = positive(settings.disk).range();
        let mut actions = Vec::new();
        for from in NodeId::first(settings.nodes) {
            if settings.disk.range() != setup.disk.sync {
                let change = DiskChange::Sync(settings.disk.range());
                actions.push(Action::Disk { node: from, change });
            }
            for to in NodeId::first(settings.nodes) {
                let latency = delay(from, to).latency();
                if from != to && latency != setup.network.latency {
                    let change = LinkChange::Latency(latency);
                    actions.push(Action::Link { from, to, change });
                }
            }
        }
        Self { setup, actions }
    }

    pub(crate) fn set(&mut self, setting: Setting) {
        self.actions.push(Order::Set(setting).action());
    }

    /// Makes n1 the leader, with logs of these lengths, of which the first entry is committed. Leaders send nothing
    /// until that is switched on again, because n1 would otherwise begin with a round of heartbeats.
    pub(crate) fn load(&mut self, heartbeat_us: Micros, length: impl Fn(NodeId) -> u8) {
        let nodes = || NodeId::first(self.setup.nodes);
        let row = |node| {
            Row::new(Some(vec![FIRST_TERM; length(node).into()]))
                .with_term(Some(FIRST_TERM))
                .with_vote(Some(Some(FIRST_LEADER)))
                .with_commit(Some(1))
        };
        let leader = nodes()
            .skip(1)
            .fold(row(FIRST_LEADER).with_leading(true), |known, peer| {
                known
                    .with_next_index(peer, Some(u64::from(length(peer)) + 1))
                    .with_match_index(peer, Some(1))
            });
        let rows = [leader].into_iter().chain(nodes().skip(1).map(row));
        let load = Table::of_rows(rows.collect(), 1).and_then(|table| load_order(&table));
        self.set(Setting::Sending(false));
        self.set(Setting::Heartbeat(heartbeat_us.try_into().ok()));
        self.actions
            .push(load.expect("the leader has the longest log").action());
    }
}

/// A running trial.
pub(crate) struct Cluster {
    world: Box<dyn Simulation>,
    /// The events that the trial has not examined yet.
    events: Vec<Event>,
    /// The actions after those of the opening.
    later_actions: Vec<RecordedAction>,
    pub(crate) seed: u64,
}

impl Cluster {
    pub(crate) fn start(opening: &Opening, seed: u64) -> Self {
        let mut events = Vec::new();
        let mut world =
            glassraft_raft::start(opening.setup.clone(), seed, &mut events).expect(VALID);
        for action in &opening.actions {
            world.act(action.clone(), &mut events).expect(VALID);
            events.clear();
        }
        Self {
            world,
            events,
            later_actions: Vec::new(),
            seed,
        }
    }

    pub(crate) fn now(&self) -> Micros {
        self.world.now()
    }

    /// Takes actions after everything else that happens up to a time.
    pub(crate) fn act_at(&mut self, at: Micros, actions: impl IntoIterator<Item = Action>) {
        self.watch(at, |_| false);
        let step = self.world.steps();
        for action in actions {
            self.world
                .act(action.clone(), &mut self.events)
                .expect(VALID);
            self.later_actions.push(RecordedAction { step, at, action });
        }
    }

    /// Shows each event to `is_last`, until a time or the end of the step in which that returns true.
    pub(crate) fn watch(&mut self, until: Micros, mut is_last: impl FnMut(&Event) -> bool) {
        loop {
            let mut has_ended = false;
            for event in &self.events {
                has_ended |= is_last(event);
            }
            self.events.clear();
            if has_ended {
                return;
            }
            if !self.world.step_until(until, &mut self.events) {
                return self.world.advance_time_to(until);
            }
        }
    }

    /// Repeats the trial as a run, up to just after its last action.
    pub(crate) fn into_run(self, opening: &Opening) -> Run {
        let mut run = Run::new(opening.setup.clone(), self.seed).expect(VALID);
        for action in &opening.actions {
            run.act(action.clone()).expect(VALID);
        }
        for RecordedAction { step, at, action } in self.later_actions {
            if (run.steps(), run.now()) != (step, at) {
                run.advance(at);
            }
            run.act(action).expect(VALID);
        }
        run
    }
}

/// Scrambles a number with the output function of SplitMix64, so that neighbouring seeds share no trials.
pub(crate) fn scrambled(number: u64) -> u64 {
    let mut bits = number.wrapping_add(0x9e37_79b9_7f4a_7c15);
    bits = (bits ^ bits >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    bits = (bits ^ bits >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
    bits ^ bits >> 31
}
