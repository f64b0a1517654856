//! Random actions: requests, faults and administration. Impossible actions are among them.

use glassraft_base::etcd_api::{
    AlarmRequest, CLUSTER_TOKEN, CompactionRequest, Compare, DefragmentRequest, DeleteRangeRequest,
    HashKvRequest, HashRequest, LeaseGrantRequest, LeaseKeepAliveRequest, LeaseLeasesRequest,
    LeaseRevokeRequest, LeaseTimeToLiveRequest, MoveLeaderRequest, PutRequest, RangeRequest,
    Request, RequestOp, RequestUnion, RestoreConfig, SnapshotRequest, StatusRequest, TxnRequest,
    member_id,
};
use glassraft_base::{NodeId, NodeOptions, ReadMode};
use glassraft_run::{Frame, Run};
use glassraft_world::{
    Action, ClockChange, DiskChange, DurationRange, EventId, Latency, LatencyShape, LinkChange,
    MessageFault, Setup, Workload,
};

use crate::{add, get, n, promote, put, remove};

/// A setup of five nodes that take snapshots often.
#[must_use]
pub fn setup() -> Setup {
    let mut setup = Setup::default();
    setup.options.snapshot_entries = 20;
    setup.options.catch_up_entries = 4;
    setup
}

/// Runs until `events` events are recorded, and performs random actions at random times. The run is
/// stepped and advanced in turn.
pub fn disturb(run: &mut Run, dice: &mut Dice, events: u64) {
    disturb_with(run, dice, events, |stepped| _ = stepped.step());
}

/// Like [`disturb`], but waits at most a second for an event. Faults can silence a cluster, whose idle ticks would then
/// take nearly all of a test's time.
pub fn disturb_without_long_silence(run: &mut Run, dice: &mut Dice, events: u64) {
    disturb_with(run, dice, events, |stepped| {
        _ = stepped.step_until(stepped.now() + 1_000_000);
    });
}

fn disturb_with(run: &mut Run, dice: &mut Dice, events: u64, step: fn(&mut Run)) {
    while run.trace().len() < events {
        if dice.roll(2) == 0 {
            step(run);
        } else {
            run.advance(run.now() + dice.roll(50_000));
        }
        if dice.roll(6) > 0 {
            continue;
        }
        let action = random_action(dice.draw(), run.frame());
        // An action that is impossible at this moment is refused.
        let _refused = run.act(action);
    }
}

/// Restores nodes from snapshots while random actions happen: all nodes or some, with the token of
/// the old cluster or another.
#[derive(Debug, Default)]
pub struct RandomRestores {
    /// The last snapshot that was taken.
    snapshot: Vec<u8>,
}

impl RandomRestores {
    /// Runs for `events` events with random actions, then restores some of the five nodes from a
    /// snapshot. Returns the number of restored nodes.
    pub fn disturb(&mut self, run: &mut Run, dice: &mut Dice, events: u64) -> usize {
        let end = run.trace().len() + events;
        disturb(run, dice, end);
        let id = |number: u64| n(u8::try_from(number).expect("it is small"));
        let view = run.view(id(1 + dice.roll(5)));
        if let Some(catalog) = view.and_then(|view| view.catalog)
            && (dice.roll(4) == 0 || self.snapshot.is_empty())
        {
            self.snapshot = catalog.encode();
        }
        let mut members: Vec<NodeId> = (1..=5).filter(|_| dice.roll(3) > 0).map(id).collect();
        if members.is_empty() {
            members = vec![n(1)];
        }
        let config = RestoreConfig {
            snapshot: self.snapshot.clone().into(),
            token: dice
                .choose(&[CLUSTER_TOKEN, CLUSTER_TOKEN, "again"])
                .to_owned(),
            members: members.clone(),
        };
        let mut restored = 0;
        for node in members {
            // An action that is impossible at this moment is refused.
            for action in [Action::Crash { node }, Action::Wipe { node }] {
                let _refused = run.act(action);
            }
            let config = Box::new(config.clone());
            restored += usize::from(run.act(Action::Restore { node, config }).is_ok());
            let _refused = run.act(Action::Restart { node });
            if dice.roll(4) == 0 {
                break;
            }
        }
        restored
    }
}

/// Like [`disturb`], with every kind of request. Separate, because the recorded hashes depend on
/// the actions of [`disturb`].
pub fn disturb_by_requests(run: &mut Run, dice: &mut Dice, events: u64) {
    while run.trace().len() < events {
        run.advance(run.now() + dice.roll(100_000));
        let action = match dice.roll(8) {
            0 => random_action(dice.draw(), run.frame()),
            1..=4 => random_request(dice.draw(), run.frame()),
            _ => continue,
        };
        // An action that is impossible at this moment is refused.
        let _refused = run.act(action);
    }
}

/// A random request to a random node, about a few keys and leases.
#[must_use]
pub fn random_request(dice: u64, frame: &Frame) -> Action {
    let mut dice = Dice(dice);
    let nodes = frame.nodes.len() as u64;
    let node = n(u8::try_from(dice.roll(nodes) + 1).unwrap_or(1));
    let member = member_id(dice.roll(nodes + 1) + 1);
    let id = small(&mut dice, 5);
    let newest = frame.nodes.iter().map(|other| other.revision).max();
    let revision = newest.unwrap_or(1) - 3 + small(&mut dice, 5);
    let request = match dice.roll(24) {
        0..=3 => Request::LeaseGrant(LeaseGrantRequest {
            id,
            // Etcd raises a shorter TTL to a minimum that depends on the member's settings.
            ttl: 2 + small(&mut dice, 20),
        }),
        4 => Request::LeaseRevoke(LeaseRevokeRequest { id }),
        5..=7 => Request::LeaseKeepAlive(LeaseKeepAliveRequest { id }),
        8 | 9 => Request::LeaseTimeToLive(LeaseTimeToLiveRequest { id, keys: true }),
        10 => Request::LeaseLeases(LeaseLeasesRequest {}),
        11 | 12 => Request::Put(random_put(&mut dice, id)),
        13..=15 => Request::Txn(random_txn(&mut dice, id)),
        16 => Request::Compaction(CompactionRequest {
            revision,
            physical: true,
        }),
        17 => Request::Alarm(AlarmRequest {
            // Deactivated more often than activated.
            action: dice.choose(&[0, 1, 2, 2, 2]),
            member_id: member,
            alarm: 1,
        }),
        18 => Request::Status(StatusRequest {}),
        19 => Request::Hash(HashRequest {}),
        20 => Request::HashKv(HashKvRequest { revision }),
        21 => Request::Defragment(DefragmentRequest {}),
        22 => Request::Snapshot(SnapshotRequest {}),
        _ => Request::MoveLeader(MoveLeaderRequest { target_id: member }),
    };
    Action::Request {
        node,
        request,
        timeout_us: dice.choose(&[300_000, 5_000_000, 9_000_000]),
    }
}

fn small(dice: &mut Dice, sides: u64) -> i64 {
    i64::try_from(dice.roll(sides)).unwrap_or(0)
}

fn random_put(dice: &mut Dice, lease: i64) -> PutRequest {
    PutRequest {
        key: format!("k{}", dice.roll(7)).into(),
        value: "x"
            .repeat(usize::try_from(dice.roll(100)).unwrap_or(0))
            .into(),
        lease,
        prev_kv: dice.roll(2) == 0,
        ..PutRequest::default()
    }
}

fn random_txn(dice: &mut Dice, lease: i64) -> TxnRequest {
    let key = format!("k{}", dice.roll(7));
    let compare = Compare {
        key: key.clone().into(),
        target: dice.choose(&[0, 1, 2, 3, 4]),
        result: dice.choose(&[0, 1, 2, 3]),
        ..Compare::default()
    };
    let range = RequestUnion::Range(RangeRequest {
        key: key.clone().into(),
        serializable: dice.roll(2) == 0,
        ..RangeRequest::default()
    });
    let delete = RequestUnion::DeleteRange(DeleteRangeRequest {
        key: key.into(),
        ..DeleteRangeRequest::default()
    });
    let op = |request| RequestOp {
        request: Some(request),
    };
    let success = match dice.roll(3) {
        0 => op(range.clone()),
        1 => op(delete),
        _ => op(RequestUnion::Put(random_put(dice, lease))),
    };
    TxnRequest {
        compare: vec![compare],
        success: vec![success, op(range.clone())],
        failure: vec![op(range)],
    }
}

/// A random action. Actions that repair the cluster are frequent enough that it works most of the
/// time.
#[must_use]
pub fn random_action(dice: u64, frame: &Frame) -> Action {
    let mut dice = Dice(dice);
    let nodes = frame.nodes.len() as u64;
    let node = n(u8::try_from(dice.roll(nodes) + 1).unwrap_or(1));
    let key = format!("k{}", dice.roll(7));
    let request = |request, timeout_us| Action::Request {
        node,
        request,
        timeout_us,
    };
    match dice.roll(20) {
        0 => Action::Crash { node },
        1..=4 => Action::Restart { node },
        5..=8 => request(put(&key, "x"), 5_000_000),
        9 | 10 => request(get(&key), 300_000),
        11..=17 => random_fault(dice.draw(), frame),
        _ => random_admin_action(dice.draw()),
    }
}

/// A random action of an administrator, on up to seven nodes: membership, leadership, restarts and
/// settings.
#[must_use]
pub fn random_admin_action(dice: u64) -> Action {
    let node = n(u8::try_from(dice % 7).expect("less than 7") + 1);
    let bits = dice / 1_024;
    let chosen = |shift: u64| {
        let of = move |number: &u8| bits >> (shift + u64::from(*number)) & 1 == 1;
        (1..=7).filter(of).map(n).collect::<Vec<NodeId>>()
    };
    let request = |request| Action::Request {
        node,
        request,
        timeout_us: 5_000_000,
    };
    let other = u8::try_from(bits % 7).expect("less than 7") + 1;
    match dice / 16 % 17 {
        0 => Action::Join { node },
        1 => Action::Wipe { node },
        2 => Action::Crash { node },
        3..=5 => Action::Restart { node },
        6 => Action::Campaign { node },
        7 => Action::TransferLeader { node, to: n(other) },
        8 => Action::ElectionTimeout {
            node,
            ticks: 10 + u32::from(other),
        },
        9 => {
            let voters = chosen(0);
            let mut learners = chosen(8);
            learners.retain(|learner| !voters.contains(learner));
            Action::Reconfigure {
                node,
                voters,
                learners,
            }
        }
        10 => request(add(other, (bits / 64).is_multiple_of(2))),
        11 => {
            let id = member_id(other.into());
            let asks = [remove(id), promote(id)];
            request(asks[usize::from(bits.is_multiple_of(3))].clone())
        }
        12 => Action::Options {
            node,
            options: Box::new(random_options(bits)),
        },
        _ => request(put(&format!("k{}", bits % 5), "x")),
    }
}

fn random_options(bits: u64) -> NodeOptions {
    let mut dice = Dice(bits);
    let lease = dice.roll(3) == 0;
    NodeOptions {
        tick_us: dice.choose(&[50_000, 100_000, 100_000]),
        snapshot_entries: dice.choose(&[5, 20, 1_000]),
        catch_up_entries: dice.choose(&[0, 4]),
        pre_vote: dice.roll(2) == 0,
        check_quorum: lease || dice.roll(2) == 0,
        read_mode: if lease {
            ReadMode::Lease
        } else {
            ReadMode::ReadIndex
        },
        ..NodeOptions::default()
    }
}

/// A random fault. The actions that end faults are as frequent as faults.
#[must_use]
pub fn random_fault(dice: u64, frame: &Frame) -> Action {
    let mut dice = Dice(dice);
    let nodes = frame.nodes.len() as u64;
    let mut any_node = || {
        let number = u8::try_from(dice.roll(nodes) + 1).expect("at most 15 nodes");
        NodeId::new(number).expect("numbers begin with 1")
    };
    let node = any_node();
    let to = any_node();
    match dice.roll(20) {
        0 => Action::Pause { node },
        1..=3 => Action::Resume { node },
        4 | 5 => Action::Disk {
            node,
            change: random_disk_change(&mut dice),
        },
        6 | 7 => Action::Clock {
            node,
            change: match dice.roll(4) {
                0 => ClockChange::Jump(100_000 * (1 + dice.roll(30))),
                1 | 2 => ClockChange::Rate(0),
                _ => ClockChange::Rate(i32::try_from(dice.roll(1_000_000)).unwrap_or(0) - 500_000),
            },
        },
        8 | 9 => Action::Link {
            from: node,
            to,
            change: random_link_change(&mut dice),
        },
        10 => Action::Partition {
            groups: vec![vec![node, to], others(frame, node, to)],
        },
        11..=14 => Action::Heal,
        15..=18 => random_message_fault(&mut dice, frame),
        _ => Action::Workload {
            workload: Workload {
                clients: u32::try_from(dice.roll(4)).unwrap_or(0),
                serializable_percent: 20,
                ..Workload::default()
            },
        },
    }
}

fn others(frame: &Frame, node: NodeId, to: NodeId) -> Vec<NodeId> {
    let nodes = frame.nodes.iter().map(|other| other.node);
    nodes.filter(|other| ![node, to].contains(other)).collect()
}

fn random_disk_change(dice: &mut Dice) -> DiskChange {
    match dice.roll(12) {
        0 => DiskChange::Full(true),
        1..=6 => DiskChange::Full(false),
        7 => DiskChange::Lies(true),
        8 | 9 => DiskChange::Lies(false),
        _ => DiskChange::Sync(DurationRange {
            min_us: 1_000,
            max_us: 1_000 + dice.roll(200_000),
        }),
    }
}

fn random_link_change(dice: &mut Dice) -> LinkChange {
    let ppm = dice.choose(&[0, 0, 20_000, 300_000]);
    match dice.roll(7) {
        0 => LinkChange::Cut(true),
        1 => LinkChange::Cut(false),
        2 => LinkChange::Loss(ppm),
        3 => LinkChange::Duplicate(ppm),
        4 => LinkChange::Reorder(ppm),
        5 => LinkChange::Bandwidth(dice.choose(&[0, 0, 1_000, 100_000])),
        _ => LinkChange::Latency(Latency {
            min_us: 1_000,
            max_us: 2_000 + dice.roll(200_000),
            shape: dice.choose(&[
                LatencyShape::Even,
                LatencyShape::Bell,
                LatencyShape::LongTail,
            ]),
        }),
    }
}

/// A random fault of a message in flight.
fn random_message_fault(dice: &mut Dice, frame: &Frame) -> Action {
    let flights = frame.in_flight.by_age();
    let place = dice.roll(flights.len().max(1) as u64);
    let flight = flights.into_iter().zip(0..).find(|(_, at)| *at == place);
    let sent = flight.map_or(EventId(0), |(flight, _)| flight.sent);
    let fault = match dice.roll(8) {
        0 => MessageFault::Deliver,
        1 => MessageFault::Drop,
        2 => MessageFault::Duplicate,
        3 => MessageFault::Delay(1 + dice.roll(500_000)),
        4 => MessageFault::Hold,
        _ => MessageFault::Release,
    };
    Action::Message { sent, fault }
}

/// Pseudo-random numbers for the test's choices. The run has its own generator.
pub struct Dice(u64);

impl Dice {
    /// A generator with this seed.
    #[must_use]
    pub fn new(seed: u64) -> Self {
        Self(seed.wrapping_mul(0x9e37_79b9_7f4a_7c15) | 1)
    }

    /// The next number.
    pub fn draw(&mut self) -> u64 {
        self.roll(u64::MAX) << 32 | self.roll(u64::MAX)
    }

    /// One element of a slice, which must not be empty.
    pub fn choose<T: Copy>(&mut self, from: &[T]) -> T {
        let place = self.roll(from.len() as u64);
        from[usize::try_from(place).unwrap_or(0)]
    }

    /// The next number below `sides`.
    pub fn roll(&mut self, sides: u64) -> u64 {
        let next = self.0.wrapping_mul(6_364_136_223_846_793_005);
        self.0 = next.wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % sides
    }
}

/// The xorshift generator, for runs with a simple mix of actions.
pub struct XorShift(u64);

impl XorShift {
    /// A generator with this seed.
    #[must_use]
    pub fn new(seed: u64) -> Self {
        Self(seed.wrapping_mul(0x9e37_79b9_7f4a_7c15) | 1)
    }

    /// The next number.
    pub fn draw(&mut self) -> u64 {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        self.0
    }

    /// The next number below `sides`.
    pub fn roll(&mut self, sides: u64) -> u64 {
        (self.draw() >> 16) % sides
    }
}
