//! One failover: the leader crashes, and the others elect a new one.

use glassraft_base::{Micros, NodeId, Role};
use glassraft_world::orders::{Order, Setting};
use glassraft_world::{Action, Event, EventKind, NodeEvent, TimeoutRange};

use crate::cluster::{Cluster, FIRST_LEADER, FIRST_TERM, Opening, scrambled};
use crate::settings::{Settings, Start};
use crate::summary::Measure;

/// A trial is given up after the paper's 10 s, clamped to between `MIN_TIMEOUTS` and `MAX_TIMEOUTS` times the longest election timeout.
const USUAL_LIMIT_US: Micros = 10_000_000;
const MIN_TIMEOUTS: u64 = 30;
const MAX_TIMEOUTS: u64 = 100;

/// For how long after the victory needless elections are counted, as a multiple of the longest timeout.
const WATCHED_TIMEOUTS: u64 = 10;

/// The most heartbeat intervals during which needless elections are counted. With a very wide range of timeouts, one trial
/// would otherwise take seconds.
const MAX_WATCHED_HEARTBEATS: u64 = 200;

pub(crate) fn limit_us(settings: &Settings) -> Micros {
    let longest_us = settings.timeout.max_us;
    USUAL_LIMIT_US.clamp(MIN_TIMEOUTS * longest_us, MAX_TIMEOUTS * longest_us)
}

pub(crate) fn watch_us(settings: &Settings) -> Micros {
    (WATCHED_TIMEOUTS * settings.timeout.max_us)
        .min(MAX_WATCHED_HEARTBEATS * heartbeat_us(settings))
}

/// The heartbeat interval, which is half of the shortest timeout, as in §9.3.
fn heartbeat_us(settings: &Settings) -> Micros {
    settings.timeout.min_us / 2
}

pub(crate) fn opening(settings: &Settings) -> Opening {
    let survivors = settings.nodes - settings.down;
    let length = |node: NodeId| match settings.start {
        Start::Paper if node.number() <= settings.nodes - survivors / 2 => 2,
        _ => 1,
    };
    let mut opening = Opening::new(settings, |_, _| settings.delay);
    opening.load(heartbeat_us(settings), length);
    let range = Some(settings.timeout.range());
    opening
        .actions
        .push(Action::TimeoutRange(TimeoutRange { node: None, range }));
    let crashes = NodeId::first(settings.down)
        .skip(1)
        .map(|node| Action::Crash { node });
    opening.actions.extend(crashes);
    if settings.start == Start::Paper {
        // The last heartbeats carry no entries, so the short logs stay short.
        for to in NodeId::first(settings.nodes).skip(1) {
            let heartbeat = Order::Replicate {
                to,
                through: Some(1),
                once: true,
            };
            opening.actions.push(heartbeat.at(FIRST_LEADER));
        }
    }
    opening
}

pub(crate) fn measure(settings: &Settings, cluster: &mut Cluster) -> Measure {
    let crash_at = match settings.start {
        Start::Together => 0,
        Start::Paper => scrambled(cluster.seed) % heartbeat_us(settings),
    };
    let sending = Order::Set(Setting::Sending(true)).action();
    cluster.act_at(crash_at, [sending, Action::Crash { node: FIRST_LEADER }]);
    let mut elections = Elections::default();
    let victory = elections.await_victory(cluster, limit_us(settings));
    if let Some(Victory { at, .. }) = victory {
        // If no gap between two heartbeats can reach a timeout, a leader whom all follow will lead for ever.
        let is_steady =
            heartbeat_us(settings) + settings.delay.width_us() < settings.timeout.min_us;
        cluster.watch(at + watch_us(settings), |event| {
            elections.observe(event);
            is_steady && elections.followers + 1 == settings.nodes - settings.down
        });
    }
    let further_terms = victory.map_or(0, |first| elections.term - first.term);
    Measure {
        time_us: victory.map(|first| first.at - crash_at),
        messages: elections.messages,
        is_split_vote: !elections.is_first_term_won,
        needless_elections: further_terms.try_into().unwrap_or(u32::MAX),
    }
}

#[derive(Clone, Copy)]
pub(crate) struct Victory {
    pub(crate) node: NodeId,
    pub(crate) at: Micros,
    term: u64,
}

/// What the events have told of the elections since the crash.
#[derive(Default)]
pub(crate) struct Elections {
    first_victory: Option<Victory>,
    is_first_term_won: bool,
    /// The highest term, and the nodes that have heard from its leader.
    term: u64,
    followers: u8,
    /// The messages before the first victory.
    messages: u32,
}

impl Elections {
    pub(crate) fn await_victory(
        &mut self,
        cluster: &mut Cluster,
        limit_us: Micros,
    ) -> Option<Victory> {
        cluster.watch(cluster.now() + limit_us, |event| {
            self.observe(event);
            self.first_victory.is_some()
        });
        self.first_victory
    }

    fn observe(&mut self, event: &Event) {
        match event.kind {
            EventKind::Sent { .. } if self.first_victory.is_none() => self.messages += 1,
            EventKind::Node {
                node,
                event: NodeEvent::Became { role, term, leader },
            } => {
                if term > self.term {
                    self.term = term;
                    self.followers = 0;
                }
                if role == Role::Leader {
                    let at = event.at;
                    self.first_victory.get_or_insert(Victory { node, at, term });
                    self.is_first_term_won |= term == FIRST_TERM + 1;
                } else if term == self.term && leader.is_some() {
                    self.followers += 1;
                }
            }
            _ => {}
        }
    }
}
