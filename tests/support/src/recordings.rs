//! Recordings for the tests of links and files: random ones, and realistic ones.

use glassraft_base::etcd_api::{
    CLUSTER_TOKEN, DeleteRangeRequest, MemberAddRequest, MemberListRequest, MemberPromoteRequest,
    MemberRemoveRequest, MemberUpdateRequest, PutRequest, RangeRequest, Request, RestoreConfig,
};
use glassraft_base::{BrokenRule, NodeId, NodeOptions, ReadMode, RequestId};
use glassraft_run::{RecordedAction, Recording, Run, systems};
use glassraft_world::{
    Action, ClockChange, DiskChange, DurationRange, EventId, Exercise, Latency, LatencyShape,
    LinkChange, MessageFault, ProgramAction, Setup, Workload,
};

use crate::calls::{any_on_stream, any_request_stored_as_json};
use crate::{CLIENT_TIMEOUT_US, Lab, get, n, put};

/// Random numbers from a seed: SplitMix64 (Steele, Lea and Flood, "Fast splittable pseudorandom
/// number generators", 2014).
#[derive(Clone, Debug)]
pub struct Random(u64);

impl Random {
    /// A generator with this seed.
    #[must_use]
    pub fn new(seed: u64) -> Self {
        Self(seed)
    }

    /// The next number.
    pub fn draw(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }

    /// A number below `end`, which must not be 0.
    pub fn below(&mut self, end: u64) -> u64 {
        self.draw() % end
    }

    /// An index into a list of this length.
    pub fn index(&mut self, len: usize) -> usize {
        usize::try_from(self.below(len as u64)).expect("it is below a usize")
    }

    /// Returns true with a probability of `percent`.
    pub fn chance(&mut self, percent: u64) -> bool {
        self.below(100) < percent
    }

    /// A number below `end`, as a `u32`.
    pub fn small(&mut self, end: u32) -> u32 {
        u32::try_from(self.below(end.into())).expect("it is below a u32")
    }

    /// A random number of up to `bits` bits. Every length is equally likely.
    pub fn magnitude(&mut self, bits: u64) -> u64 {
        let bits = u32::try_from(self.below(bits + 1)).expect("a number has 64 bits");
        self.draw() & u64::MAX.checked_shr(64 - bits).unwrap_or(0)
    }

    /// A random node, usually of the first five.
    pub fn node(&mut self) -> NodeId {
        let end = if self.chance(90) { 5 } else { 15 };
        n(u8::try_from(1 + self.below(end)).expect("15 is small"))
    }

    fn nodes(&mut self) -> Vec<NodeId> {
        (0..self.below(6)).map(|_| self.node()).collect()
    }

    fn span(&mut self) -> DurationRange {
        DurationRange {
            min_us: self.magnitude(30),
            max_us: self.magnitude(30),
        }
    }

    fn shape(&mut self) -> LatencyShape {
        [
            LatencyShape::Even,
            LatencyShape::Bell,
            LatencyShape::LongTail,
        ][self.index(3)]
    }

    /// A random key or value.
    pub fn bytes(&mut self) -> Vec<u8> {
        let len = self.below(12);
        if self.chance(20) {
            (0..len).map(|_| self.draw().to_le_bytes()[0]).collect()
        } else {
            format!("/k/{}", self.below(20)).into_bytes()
        }
    }
}

/// A random recording with `actions` actions. It respects the limits of links, but a replay of it
/// can fail.
#[must_use]
pub fn any(random: &mut Random, actions: usize) -> Recording {
    let mut step = 0;
    let mut at = 0;
    let setup = any_setup(random);
    let seed = random.magnitude(64);
    let actions = (0..actions).map(|_| {
        step += random.magnitude(10);
        at += random.magnitude(24);
        let mut action = any_action(random);
        if matches!(action, Action::Request { .. }) && random.chance(20) {
            let token = format!("{}.{}", random.draw(), random.below(99));
            action = Action::WithToken {
                token,
                action: Box::new(action),
            };
        }
        RecordedAction { step, at, action }
    });
    Recording {
        setup,
        seed,
        actions: actions.collect(),
    }
}

fn any_setup(random: &mut Random) -> Setup {
    let mut setup = Setup::default();
    if random.chance(20) {
        let all = Vec::from_iter(systems::all());
        setup.system = all[random.index(all.len())];
    }
    if random.chance(50) {
        setup.nodes = u8::try_from(1 + random.below(15)).expect("15 is small");
    }
    if random.chance(30) {
        setup.network.latency = Latency {
            min_us: 1 + random.magnitude(20),
            max_us: 2_000_000,
            shape: random.shape(),
        };
        setup.network.loss_ppm = random.small(1_000_001);
        setup.network.duplicate_ppm = random.small(1_000_001);
        setup.network.reorder_ppm = random.small(1_000_001);
        setup.network.bandwidth_bytes_per_s = random.small(u32::MAX);
        setup.disk.sync.max_us = 60_000;
    }
    if random.chance(30) {
        setup.options = any_options(random);
    }
    setup
}

fn any_options(random: &mut Random) -> NodeOptions {
    let read_mode = [ReadMode::ReadIndex, ReadMode::Lease][random.index(2)];
    NodeOptions {
        tick_us: 1_000 + random.magnitude(20),
        election_ticks: 101 + random.small(800),
        heartbeat_ticks: 1 + random.small(100),
        pre_vote: random.chance(50),
        // Lease reads require it.
        check_quorum: read_mode == ReadMode::Lease || random.chance(50),
        max_size_per_message_bytes: random.magnitude(30),
        max_inflight_messages: 1 + random.small(1_000),
        quota_bytes: random.magnitude(30),
        read_mode,
        snapshot_entries: 1 + random.small(100_000),
        catch_up_entries: random.small(100_000),
        strict_reconfig_check: random.chance(50),
        progress_notify_us: 100_000 + random.magnitude(30),
        broken_rules: BrokenRule::ALL[random.index(5)..][..random.index(2)]
            .iter()
            .copied()
            .collect(),
    }
}

/// A random action, possible or not.
pub fn any_action(random: &mut Random) -> Action {
    let node = random.node();
    match random.below(27) {
        kind @ 0..=2 => Action::Request {
            node,
            request: match kind {
                0 if random.chance(50) => any_request_about_members(random),
                0 => any_request_stored_as_json(random),
                _ => any_request(random),
            },
            timeout_us: if random.chance(70) {
                CLIENT_TIMEOUT_US
            } else {
                random.magnitude(36)
            },
        },
        3 => Action::Crash { node },
        4 => Action::Restart { node },
        5 => Action::Pause { node },
        6 => Action::Resume { node },
        7 => Action::Disk {
            node,
            change: any_disk_change(random),
        },
        8 => Action::Wipe { node },
        9 => Action::Clock {
            node,
            change: any_clock_change(random),
        },
        10 => Action::Link {
            from: node,
            to: random.node(),
            change: any_link_change(random),
        },
        11 => Action::Partition {
            groups: (0..random.below(5)).map(|_| random.nodes()).collect(),
        },
        12 => Action::Heal,
        13 => Action::Message {
            sent: EventId(random.magnitude(64)),
            fault: any_message_fault(random),
        },
        14 => Action::Campaign { node },
        15 => Action::ElectionTimeout {
            node,
            ticks: random.small(2_000),
        },
        16 => Action::TransferLeader {
            node,
            to: random.node(),
        },
        17 => Action::Options {
            node,
            options: Box::new(any_options(random)),
        },
        18 => Action::Join { node },
        19 => Action::Reconfigure {
            node,
            voters: random.nodes(),
            learners: random.nodes(),
        },
        20 => Action::OpenStream {
            node,
            request: any_on_stream(random),
        },
        21 => {
            let stream = RequestId(random.magnitude(64));
            if random.chance(60) {
                Action::SendOnStream {
                    stream,
                    request: any_on_stream(random),
                }
            } else {
                Action::CloseStream { stream }
            }
        }
        22 => Action::Restore {
            node,
            config: Box::new(any_restore_config(random)),
        },
        23 if random.chance(40) => Action::CancelRequest {
            request: RequestId(random.magnitude(64)),
        },
        23 => any_external_stream(random, node),
        24 if random.chance(20) => Action::Output {
            node,
            line: any_words(random).join(" "),
            is_error: random.chance(50),
        },
        24 => Action::StartProgram {
            node,
            words: any_words(random),
        },
        25 => Action::Program {
            program: RequestId(random.magnitude(64)),
            input: any_program_input(random),
        },
        _ => Action::Workload {
            workload: any_workload(random),
        },
    }
}

fn any_disk_change(random: &mut Random) -> DiskChange {
    match random.below(3) {
        0 => DiskChange::Sync(random.span()),
        1 => DiskChange::Full(random.chance(50)),
        _ => DiskChange::Lies(random.chance(50)),
    }
}

fn any_clock_change(random: &mut Random) -> ClockChange {
    if random.chance(50) {
        ClockChange::Rate(i32::try_from(random.below(9_900_001)).unwrap_or(0) - 900_000)
    } else {
        ClockChange::Jump(random.magnitude(20))
    }
}

fn any_message_fault(random: &mut Random) -> MessageFault {
    match random.below(6) {
        0 => MessageFault::Deliver,
        1 => MessageFault::Drop,
        2 => MessageFault::Duplicate,
        3 => MessageFault::Delay(random.magnitude(36)),
        4 => MessageFault::Hold,
        _ => MessageFault::Release,
    }
}

fn any_restore_config(random: &mut Random) -> RestoreConfig {
    RestoreConfig {
        snapshot: random.bytes().into(),
        members: random.nodes(),
        token: if random.chance(50) {
            CLUSTER_TOKEN.to_owned()
        } else {
            format!("again-{}", random.below(99))
        },
    }
}

fn any_external_stream(random: &mut Random, node: NodeId) -> Action {
    let open = Action::OpenStream {
        node,
        request: any_on_stream(random),
    };
    Action::External {
        action: Box::new(if random.chance(50) {
            open
        } else {
            Action::WithToken {
                token: "no.1".to_owned(),
                action: Box::new(open),
            }
        }),
        requires_leader: random.chance(50),
    }
}

fn any_program_input(random: &mut Random) -> ProgramAction {
    match random.below(5) {
        0 => ProgramAction::Interrupt,
        1 => ProgramAction::Pause,
        2 => ProgramAction::Resume,
        3 => ProgramAction::Kill,
        _ => ProgramAction::Line(any_words(random)),
    }
}

fn any_workload(random: &mut Random) -> Workload {
    let exercise = random.index(2 * Exercise::ALL.len());
    let exercise = Exercise::ALL.get(exercise).copied();
    Workload {
        clients: random.small(101),
        keys: 1 + random.small(10_000),
        read_percent: random.small(101),
        serializable_percent: random.small(101),
        think: random.span(),
        timeout_us: random.magnitude(36),
        lin_kv: exercise.is_none() && random.chance(50),
        exercise,
        ..Workload::default()
    }
}

fn any_words(random: &mut Random) -> Vec<String> {
    let words = (0..random.below(5)).map(|_| random.draw().to_string());
    words.collect()
}

fn any_link_change(random: &mut Random) -> LinkChange {
    match random.below(6) {
        0 => LinkChange::Cut(random.chance(50)),
        1 => LinkChange::Latency(Latency {
            min_us: random.magnitude(30),
            max_us: random.magnitude(30),
            shape: random.shape(),
        }),
        2 => LinkChange::Loss(random.small(1_000_001)),
        3 => LinkChange::Duplicate(random.small(1_000_001)),
        4 => LinkChange::Reorder(random.small(1_000_001)),
        _ => LinkChange::Bandwidth(random.small(u32::MAX)),
    }
}

/// A random request about members.
pub fn any_request_about_members(random: &mut Random) -> Request {
    let id = random.magnitude(64);
    let mut peer_urls = || -> Vec<String> {
        let len = if random.chance(80) {
            1
        } else {
            random.below(17)
        };
        (0..len)
            .map(|_| match random.below(4) {
                0 => format!("/{}", random.draw()),
                _ => format!("http://n{}:2380", 1 + random.below(20)),
            })
            .collect()
    };
    match id % 5 {
        0 => Request::MemberAdd(MemberAddRequest {
            peer_urls: peer_urls(),
            is_learner: random.chance(50),
        }),
        1 => Request::MemberUpdate(MemberUpdateRequest {
            id,
            peer_urls: peer_urls(),
        }),
        2 => Request::MemberRemove(MemberRemoveRequest { id }),
        3 => Request::MemberPromote(MemberPromoteRequest { id }),
        _ => Request::MemberList(MemberListRequest::default()),
    }
}

/// A random request about keys.
pub fn any_request(random: &mut Random) -> Request {
    let key = random.bytes().into();
    let second = random.bytes().into();
    let plain = random.chance(50);
    let mut number = || {
        if plain || random.chance(60) {
            return 0;
        }
        let number = random.magnitude(63).cast_signed();
        if random.chance(20) { -number } else { number }
    };
    let numbers = [(); 7].map(|()| number());
    let mut flag = || !plain && random.chance(30);
    match flag() as u8 + 2 * u8::from(flag()) {
        0 => Request::Put(PutRequest {
            key,
            value: second,
            lease: numbers[0],
            prev_kv: flag(),
            ignore_value: flag(),
            ignore_lease: flag(),
        }),
        1 => Request::DeleteRange(DeleteRangeRequest {
            key,
            range_end: second,
            prev_kv: flag(),
        }),
        _ => Request::Range(RangeRequest {
            key,
            range_end: second,
            limit: numbers[0],
            revision: numbers[1],
            sort_order: i32::try_from(numbers[2] % 3).unwrap_or(0),
            sort_target: i32::try_from(numbers[2] % 5).unwrap_or(0),
            serializable: flag(),
            keys_only: flag(),
            count_only: flag(),
            min_mod_revision: numbers[3],
            max_mod_revision: numbers[4],
            min_create_revision: numbers[5],
            max_create_revision: numbers[6],
        }),
    }
}

/// A recording like that of a half-hour lecture: actions a few seconds apart, with the times, steps
/// and messages of a real run. More than half are puts and reads with short keys and values; the
/// others are crashes, restarts, partitions and message faults.
#[must_use]
pub fn lecture(seed: u64, actions: usize) -> Recording {
    lecture_with_run(seed, actions).0
}

/// Like [`lecture`], with the run that the times come from. The run performs the requests, crashes
/// and restarts only.
#[must_use]
pub fn lecture_with_run(seed: u64, actions: usize) -> (Recording, Run) {
    const NAMES: [&str; 8] = [
        "dune", "ubik", "solaris", "emma", "faust", "ivanhoe", "kim", "odyssey",
    ];
    let mut random = Random::new(seed);
    let mut lab = Lab::new(5, seed);
    let mut lecture = Vec::new();
    let mut down: Option<NodeId> = None;
    while lecture.len() < actions {
        lab.run_for(500_000 + random.below(8_000_000));
        let node = n(u8::try_from(1 + random.below(5)).expect("5 is small"));
        let action = match (random.below(20), down) {
            (0..=9, _) => {
                let key = format!("/shelf/{}", random.below(10));
                let name = NAMES[random.index(NAMES.len())];
                let value = if random.chance(50) {
                    name.to_owned()
                } else {
                    format!("v{}", lecture.len())
                };
                request(node, put(&key, &value))
            }
            (10 | 11, _) => request(node, get(&format!("/shelf/{}", random.below(10)))),
            (12 | 13, None) => Action::Crash { node },
            (12..=14, Some(crashed)) => Action::Restart { node: crashed },
            (15 | 16, _) => {
                let split = 1 + random.index(4);
                let nodes: Vec<NodeId> = (1..=5).map(n).collect();
                let groups = [&nodes[..split], &nodes[split..]].map(<[_]>::to_vec);
                Action::Partition {
                    groups: groups.into(),
                }
            }
            (14 | 17, _) => Action::Heal,
            _ => {
                let flights = lab.run.frame().in_flight.by_age();
                let Some(flight) = flights.last() else {
                    continue;
                };
                let faults = [
                    MessageFault::Drop,
                    MessageFault::Deliver,
                    MessageFault::Duplicate,
                    MessageFault::Hold,
                ];
                Action::Message {
                    sent: flight.sent,
                    fault: faults[random.index(4)],
                }
            }
        };
        match &action {
            Action::Crash { node: crashed } => down = Some(*crashed),
            Action::Restart { .. } => down = None,
            _ => {}
        }
        // The other actions are recorded only. A read takes their place in the run, to get a time
        // and a step.
        let is_performed = matches!(
            action,
            Action::Request { .. } | Action::Crash { .. } | Action::Restart { .. }
        );
        let performed = if is_performed {
            action.clone()
        } else {
            request(node, get("stamp"))
        };
        lab.act(performed);
        let timestamp = lab
            .run
            .recording()
            .actions
            .last()
            .expect("the recording is valid");
        lecture.push(RecordedAction {
            action,
            ..timestamp.clone()
        });
    }
    let recording = Recording {
        actions: lecture,
        ..lab.run.recording().clone()
    };
    (recording, lab.run)
}

fn request(node: NodeId, request: Request) -> Action {
    Action::Request {
        node,
        request,
        timeout_us: CLIENT_TIMEOUT_US,
    }
}
