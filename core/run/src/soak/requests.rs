//! Random requests of clients, beside those of the workload.

use bytes::Bytes;
use rand::Rng as _;
use rand::seq::SliceRandom as _;
use rand_pcg::Pcg32;

use crate::{Frame, StreamFrame};
use glassraft_base::etcd_api::{
    CompactionRequest, Compare, CompareTarget, DeleteRangeRequest, HashKvRequest,
    LeaseGrantRequest, LeaseKeepAliveRequest, PutRequest, RangeRequest, Request, RequestOp,
    RequestUnion, StreamRequest, TargetUnion, TxnRequest, WatchCreateRequest, WatchProgressRequest,
    WatchRequest, WatchRequestUnion, prefix_range_end,
};
use glassraft_base::{Micros, NodeId};
use glassraft_world::{Action, SystemKind};

/// The prefix of all keys, those of the workload included.
const PREFIX: &str = "/k/";

const TIMEOUT_US: Micros = 5_000_000;

/// A client of etcd sends a request to a node.
pub(super) fn ask(node: NodeId, request: Request) -> Action {
    Action::Request {
        node,
        request,
        timeout_us: TIMEOUT_US,
    }
}

/// A client program starts beside a node.
pub(super) fn start_program(node: NodeId, line: &str) -> Action {
    let words = line.split(' ').map(str::to_owned).collect();
    Action::StartProgram { node, words }
}

/// A key that can be written and read in any system, to see whether a node knows of the latest write.
pub(super) struct Probe {
    system: SystemKind,
    key: String,
}

impl Probe {
    pub(super) fn random(random: &mut Pcg32, system: SystemKind) -> Self {
        let key = match system {
            SystemKind::Etcd => format!("{PREFIX}{}", random.gen_range(0..5)),
            // Without revisions, many concurrent writes of one key leave linearizability undecided.
            _ => format!("probe{}", random.gen_range(0..16)),
        };
        Self { system, key }
    }

    pub(super) fn read(&self, node: NodeId) -> Action {
        let key = self.key.clone();
        let line = match self.system {
            SystemKind::Etcd => {
                return ask(
                    node,
                    Request::Range(RangeRequest {
                        key: key.into(),
                        ..RangeRequest::default()
                    }),
                );
            }
            SystemKind::Redis => format!("redis-cli GET {key}"),
            SystemKind::ZooKeeper => format!("zkCli.sh get /{key}"),
            SystemKind::Consul => format!("consul kv get {key}"),
            _ => format!("kv get {key}"),
        };
        start_program(node, &line)
    }

    pub(super) fn write(&self, random: &mut Pcg32, node: NodeId) -> Action {
        let key = self.key.clone();
        let value = random.gen_range(0..1_000_000);
        let line = match self.system {
            SystemKind::Etcd => {
                return ask(
                    node,
                    Request::Put(PutRequest {
                        key: key.into(),
                        ..random_put(random)
                    }),
                );
            }
            SystemKind::Redis => format!("redis-cli SET {key} {value}"),
            SystemKind::ZooKeeper => format!("zkCli.sh create /{key} {value}"),
            SystemKind::Consul => format!("consul kv put {key} {value}"),
            _ => format!("kv put {key} {value}"),
        };
        start_program(node, &line)
    }
}

/// A request to any system. Some of these programs keep running, so that they can be paused and killed, and some cause
/// faults of their own.
pub(super) fn random_call(
    random: &mut Pcg32,
    system: SystemKind,
    frame: &Frame,
    node: NodeId,
) -> Action {
    let lines: &[&str] = match system {
        SystemKind::Etcd => return ask(node, random_request(random, frame)),
        SystemKind::Redis => &[
            "redis-cli SUBSCRIBE news",
            "redis-cli DEBUG SLEEP 1",
            "redis-cli SHUTDOWN",
        ],
        SystemKind::ZooKeeper => &["zkCli.sh", "zkCli.sh create -e /owner me"],
        SystemKind::Consul => &[
            "consul lock owner sleep 5",
            "consul operator raft transfer-leader",
        ],
        // Many unanswered `append` commands leave linearizability undecided, so they are sent only while a rule of Raft is changed.
        _ if !frame.changed_rules().is_empty() => return random_command(random, node),
        _ => &[],
    };
    match (random.gen_range(0..5), lines.choose(random)) {
        (0, Some(line)) => start_program(node, line),
        (1 | 2, _) => Probe::random(random, system).write(random, node),
        _ => Probe::random(random, system).read(node),
    }
}

/// A command for the store of the paper's Raft, most often one that appends, which shows if it is executed twice.
fn random_command(random: &mut Pcg32, node: NodeId) -> Action {
    let key = random.gen_range(0..4_u8);
    let value = random.gen_range(0..1_000_u32);
    let line = match random.gen_range(0..8) {
        0 => format!("kv del list{key}"),
        1 | 2 => format!("kv get list{key}"),
        _ => format!("kv append list{key} {value};"),
    };
    start_program(node, &line)
}

/// A new lease, or a key for an old one. Some leases are renewed.
pub(super) fn random_lease(random: &mut Pcg32, frame: &Frame, node: NodeId) -> Vec<Action> {
    let leases = frame.leader().map(|leader| leader.lease_timers.iter());
    let lease = leases.and_then(|leases| leases.map(|(lease, _)| lease).last());
    let request = |request| ask(node, request);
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
pub(super) fn random_watch(random: &mut Pcg32, frame: &Frame, node: NodeId) -> Vec<Action> {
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
