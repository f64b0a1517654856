//! Random actions: faults, their ends, and requests of clients.

use bytes::Bytes;
use rand::Rng as _;
use rand_pcg::Pcg32;

use crate::{Frame, NodeState, Run, StreamFrame};
use glassraft_base::etcd_api::{
    CompactionRequest, Compare, CompareTarget, DeleteRangeRequest, HashKvRequest,
    LeaseGrantRequest, LeaseKeepAliveRequest, PutRequest, RangeRequest, Request, RequestOp,
    RequestUnion, StreamRequest, TargetUnion, TxnRequest, WatchCreateRequest, WatchProgressRequest,
    WatchRequest, WatchRequestUnion, prefix_range_end,
};
use glassraft_base::{Micros, NodeId};
use glassraft_world::{
    Action, ClockChange, DiskChange, DurationRange, Latency, LatencyShape, LinkChange,
    MessageFault, SystemKind,
};

use super::members::random_membership;

/// The prefix of all keys, those of the workload included.
const PREFIX: &str = "/k/";

const TIMEOUT_US: Micros = 5_000_000;

/// What happens next, with its kind. Actions that end faults are frequent, so the cluster works most of
/// the time.
pub(super) fn random_actions(
    random: &mut Pcg32,
    system: SystemKind,
    run: &Run,
) -> (&'static str, Vec<Action>) {
    let frame = run.frame();
    let node = random_node(random, frame);
    let down = || in_state(frame, |state| state == NodeState::Down);
    let ask = |request| Action::Request {
        node,
        request,
        timeout_us: TIMEOUT_US,
    };
    match random.gen_range(0..100) {
        0..6 => ("crashes", vec![Action::Crash { node }]),
        6 => {
            let all = in_state(frame, |state| state != NodeState::Down);
            let crash = |other| Action::Crash { node: other };
            ("crashes", all.into_iter().map(crash).collect())
        }
        7..20 => {
            let restart = |other| Action::Restart { node: other };
            ("restarts", down().into_iter().map(restart).collect())
        }
        20..23 => ("pauses", vec![Action::Pause { node }]),
        23..32 => {
            let paused = in_state(frame, |state| matches!(state, NodeState::Paused(_)));
            let resume = |other| Action::Resume { node: other };
            ("resumptions", paused.into_iter().map(resume).collect())
        }
        32..37 => ("partitions", vec![random_partition(random, frame)]),
        37..43 => ("repaired networks", vec![Action::Heal]),
        43..46 => ("repaired networks", repair_links(frame)),
        46..50 => ("links", vec![random_link(random, frame, node)]),
        50..55 => ("messages", random_message_fault(random, frame)),
        55..59 => ("disks", random_disk_changes(random, frame, node)),
        59..62 => {
            let change = random_clock_change(random);
            ("clocks", vec![Action::Clock { node, change }])
        }
        62..66 if system == SystemKind::Raft => ("elections", vec![Action::Campaign { node }]),
        // Some changed rules do harm only if a message arrives twice, or if a command has another effect the second time.
        66..86 if !frame.changed_rules().is_empty() => {
            ("requests", vec![random_command(random, node)])
        }
        86..92 if !frame.changed_rules().is_empty() => {
            ("messages", random_duplicate(random, frame))
        }
        // What follows is for etcd. The clients of other systems are those of the workload.
        _ if system != SystemKind::Etcd => ("pauses", Vec::new()),
        62..68 => ("changes of membership", random_membership(random, run, ask)),
        68..70 => ("elections", vec![Action::Campaign { node }]),
        70 => {
            let to = random_node(random, frame);
            ("transfers", vec![Action::TransferLeader { node, to }])
        }
        71 => ("watches", random_watch(random, frame, node)),
        72..75 => ("leases", random_lease(random, frame, node)),
        _ => ("requests", vec![ask(random_request(random, frame))]),
    }
}

/// Crashes a node, or cuts it off. Often it is back at once, with what is on its disk.
pub(super) fn strike(
    random: &mut Pcg32,
    frame: &Frame,
    node: NodeId,
) -> (&'static str, Vec<Action>) {
    match random.gen_range(0..4) {
        0 | 1 => {
            let restart = Action::Restart { node };
            ("strikes", vec![Action::Crash { node }, restart])
        }
        2 => ("strikes", vec![Action::Crash { node }]),
        _ => {
            let others = in_state(frame, |_| true)
                .into_iter()
                .filter(|other| *other != node)
                .collect();
            let groups = vec![vec![node], others];
            ("strikes", vec![Action::Partition { groups }])
        }
    }
}

fn in_state(frame: &Frame, condition: impl Fn(NodeState) -> bool) -> Vec<NodeId> {
    let nodes = frame.nodes.iter().filter(|node| condition(node.state));
    nodes.map(|node| node.node).collect()
}

/// A random node, often the leader.
fn random_node(random: &mut Pcg32, frame: &Frame) -> NodeId {
    if let Some(leader) = frame.leader()
        && random.gen_range(0..4) == 0
    {
        return leader.node;
    }
    let place = random.gen_range(0..frame.nodes.len() as u64);
    let place = usize::try_from(place).expect("it is small");
    frame.nodes[place].node
}

/// Two or three sides. With two, one node may be on both.
fn random_partition(random: &mut Pcg32, frame: &Frame) -> Action {
    let sides = random.gen_range(2..=3_u8);
    let mut groups = vec![Vec::new(); sides.into()];
    for node in &frame.nodes {
        let side = random.gen_range(0..sides);
        groups[usize::from(side)].push(node.node);
    }
    let bridge = random_node(random, frame);
    if sides == 2 && random.gen_range(0..3) == 0 {
        for group in &mut groups {
            if !group.contains(&bridge) {
                group.push(bridge);
            }
        }
    }
    groups.retain(|group| !group.is_empty());
    Action::Partition { groups }
}

fn random_link(random: &mut Pcg32, frame: &Frame, from: NodeId) -> Action {
    let ppm = random.gen_range(0..300_000);
    let change = match random.gen_range(0..5) {
        0 => LinkChange::Cut(true),
        1 => LinkChange::Loss(ppm),
        2 => LinkChange::Reorder(ppm),
        3 => LinkChange::Bandwidth(random.gen_range(1_000..100_000)),
        _ => LinkChange::Latency(Latency {
            min_us: 1_000,
            max_us: random.gen_range(2_000..2_000_000),
            shape: LatencyShape::Even,
        }),
    };
    let to = random_node(random, frame);
    Action::Link { from, to, change }
}

/// Heals the network, and makes its slow and lossy links good again.
pub(super) fn repair_links(frame: &Frame) -> Vec<Action> {
    let good = Latency {
        min_us: 1_000,
        max_us: 20_000,
        shape: LatencyShape::LongTail,
    };
    let repairs = frame.links.iter().flat_map(|(from, to, link)| {
        let is_slow = link.latency.is_some_and(|latency| latency != good);
        let is_set = |value: Option<u32>| value.is_some_and(|value| value > 0);
        let repairs = [
            is_slow.then_some(LinkChange::Latency(good)),
            is_set(link.loss_ppm).then_some(LinkChange::Loss(0)),
            is_set(link.reorder_ppm).then_some(LinkChange::Reorder(0)),
            is_set(link.bandwidth_bytes_per_s).then_some(LinkChange::Bandwidth(0)),
        ]
        .into_iter()
        .flatten();
        repairs.map(move |change| Action::Link { from, to, change })
    });
    [Action::Heal].into_iter().chain(repairs).collect()
}

/// A fault of one message, and the release of one that was held. No duplicates: a proposal that
/// arrives twice takes effect twice.
fn random_message_fault(random: &mut Pcg32, frame: &Frame) -> Vec<Action> {
    let in_flight = frame.in_flight.by_age();
    if in_flight.is_empty() {
        return Vec::new();
    }
    let fault = match random.gen_range(0..4) {
        0 => MessageFault::Drop,
        1 => MessageFault::Deliver,
        2 => MessageFault::Hold,
        _ => MessageFault::Delay(random.gen_range(1..3_000_000)),
    };
    let mut random_message = || {
        let place = random.gen_range(0..in_flight.len() as u64);
        in_flight[usize::try_from(place).expect("it is small")].sent
    };
    [fault, MessageFault::Release]
        .map(|fault| Action::Message {
            sent: random_message(),
            fault,
        })
        .into()
}

fn random_duplicate(random: &mut Pcg32, frame: &Frame) -> Vec<Action> {
    let in_flight = frame.in_flight.by_age();
    let chosen = in_flight.iter().filter(|_| random.gen_range(0..2) == 0);
    let duplicates = chosen.map(|message| Action::Message {
        sent: message.sent,
        fault: MessageFault::Duplicate,
    });
    duplicates.collect()
}

/// A command for the store of the paper's Raft, most often one that appends.
fn random_command(random: &mut Pcg32, node: NodeId) -> Action {
    let (key, value) = (random.gen_range(0..4_u8), random.gen_range(0..1_000_u32));
    let line = match random.gen_range(0..8) {
        0 => format!("kv del list{key}"),
        1 | 2 => format!("kv get list{key}"),
        _ => format!("kv append list{key} {value};"),
    };
    let words = line.split(' ').map(str::to_owned).collect();
    Action::StartProgram { node, words }
}

/// A full or a slow disk. More often, all disks work again.
fn random_disk_changes(random: &mut Pcg32, frame: &Frame, node: NodeId) -> Vec<Action> {
    let sync = |max_us| {
        DiskChange::Sync(DurationRange {
            min_us: 1_000,
            max_us,
        })
    };
    let change = match random.gen_range(0..4) {
        0 => DiskChange::Full(true),
        1 => sync(random.gen_range(20_000..2_000_000)),
        _ => {
            let repairs = [DiskChange::Full(false), sync(20_000)];
            let all = in_state(frame, |_| true).into_iter();
            let repair = |other| {
                repairs.map(|change| Action::Disk {
                    node: other,
                    change,
                })
            };
            return all.flat_map(repair).collect();
        }
    };
    vec![Action::Disk { node, change }]
}

fn random_clock_change(random: &mut Pcg32) -> ClockChange {
    match random.gen_range(0..4) {
        0 => ClockChange::Jump(random.gen_range(100_000..3_000_000)),
        1 => ClockChange::Rate(0),
        _ => ClockChange::Rate(random.gen_range(-500_000..1_000_000)),
    }
}

/// A new lease, or a key for an old one. Some leases are renewed.
fn random_lease(random: &mut Pcg32, frame: &Frame, node: NodeId) -> Vec<Action> {
    let leases = frame.leader().map(|leader| leader.lease_timers.iter());
    let lease = leases.and_then(|leases| leases.map(|(lease, _)| lease).last());
    let request = |request| Action::Request {
        node,
        request,
        timeout_us: TIMEOUT_US,
    };
    match (lease, random.gen_range(0..3)) {
        (Some(id), 0) => vec![Action::OpenStream {
            node,
            request: StreamRequest::LeaseKeepAlive(LeaseKeepAliveRequest { id }),
        }],
        (Some(lease), 1) => vec![request(Request::Put(PutRequest {
            key: random_key(random),
            value: format!("leased-{}", random.gen_range(0..1_000_000)).into(),
            lease,
            ..PutRequest::default()
        }))],
        _ => vec![request(Request::LeaseGrant(LeaseGrantRequest {
            ttl: random.gen_range(1..6),
            id: 0,
        }))],
    }
}

/// A stream with a watcher, or another watcher for an open stream, and then a request for the stream's progress. Many
/// watchers begin in the past, and have to catch up.
fn random_watch(random: &mut Pcg32, frame: &Frame, node: NodeId) -> Vec<Action> {
    let newest = frame.nodes.iter().map(|other| other.revision).max();
    let create = WatchCreateRequest {
        key: PREFIX.into(),
        range_end: prefix_range_end(PREFIX.as_bytes()),
        start_revision: random.gen_range(0..=newest.unwrap_or(0).max(0)),
        prev_kv: random.gen_range(0..2) == 0,
        ..WatchCreateRequest::default()
    };
    let watch = |request| {
        StreamRequest::Watch(WatchRequest {
            request: Some(request),
        })
    };
    let create = watch(WatchRequestUnion::Create(create));
    let watching = |stream: &StreamFrame| stream.watchers.iter().next().is_some();
    let mut open = frame.streams.iter().filter(|(_, stream)| watching(stream));
    match open.next_back() {
        Some((stream, _)) if random.gen_range(0..3) > 0 => {
            let progress = watch(WatchRequestUnion::Progress(WatchProgressRequest {}));
            let stream = *stream;
            let send = |request| Action::SendOnStream { stream, request };
            vec![send(create), send(progress)]
        }
        _ => vec![Action::OpenStream {
            node,
            request: create,
        }],
    }
}

fn random_request(random: &mut Pcg32, frame: &Frame) -> Request {
    let newest = frame
        .nodes
        .iter()
        .map(|node| node.revision)
        .max()
        .unwrap_or(1);
    match random.gen_range(0..20) {
        0..6 => Request::Put(random_put(random)),
        6..12 => Request::Range(RangeRequest {
            key: random_key(random),
            ..RangeRequest::default()
        }),
        12 | 13 => Request::Range(RangeRequest {
            key: PREFIX.into(),
            range_end: prefix_range_end(PREFIX.as_bytes()),
            ..RangeRequest::default()
        }),
        // The previous value tells which of several uncertain puts took effect.
        14 | 15 => Request::DeleteRange(DeleteRangeRequest {
            key: random_key(random),
            prev_kv: true,
            ..DeleteRangeRequest::default()
        }),
        16 | 17 => {
            let put = random_put(random);
            let get = RangeRequest {
                key: put.key.clone(),
                ..RangeRequest::default()
            };
            let compare = Compare {
                key: put.key.clone(),
                target: CompareTarget::Mod.into(),
                target_union: Some(TargetUnion::ModRevision(newest)),
                ..Compare::default()
            };
            let operation = |request| RequestOp {
                request: Some(request),
            };
            Request::Txn(TxnRequest {
                compare: vec![compare],
                success: vec![operation(RequestUnion::Put(put))],
                failure: vec![operation(RequestUnion::Range(get))],
            })
        }
        18 => Request::HashKv(HashKvRequest { revision: 0 }),
        _ => Request::Compaction(CompactionRequest {
            revision: (newest - 20).max(1),
            physical: false,
        }),
    }
}

fn random_put(random: &mut Pcg32) -> PutRequest {
    PutRequest {
        key: random_key(random),
        value: format!("user-{}", random.gen_range(0..1_000_000)).into(),
        prev_kv: random.gen_range(0..2) == 0,
        ..PutRequest::default()
    }
}

fn random_key(random: &mut Pcg32) -> Bytes {
    format!("{PREFIX}{}", random.gen_range(0..5)).into()
}
