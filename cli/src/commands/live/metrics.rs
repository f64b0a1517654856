//! The metrics of the nodes: those that the dashboard and the alerts of etcd's project read (`contrib/mixin`).
//!
//! The thread of the run counts what happens in the cluster ([`Observer`]), and each gRPC call counts itself
//! ([`Call`]). A node that starts counts from 0.

use std::collections::{BTreeSet, HashMap};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{SystemTime, UNIX_EPOCH};

use axum::body::Body;
use axum::http::HeaderMap;
use axum::http::Response;
use glassraft_base::etcd_api::{
    CLUSTER_VERSION, Error, Request, StatusResponse, StreamResponse, VERSION, member_id,
};
use glassraft_base::{MAX_PROGRAM_NODES, Micros, NodeId, RequestId};
use glassraft_run::Run;
use glassraft_world::{Event, EventKind, LossReason, MessageKind, NodeEvent};
use http_body_util::BodyExt as _;
use prometheus::core::Collector;
use prometheus::proto::Gauge;
use prometheus::{
    Histogram, HistogramOpts, HistogramVec, IntCounter, IntCounterVec, IntGauge, Opts, Registry,
    TextEncoder, exponential_buckets,
};
use tonic::Code;

/// The text for `expect`: names and labels are constants, so nothing about them can be wrong at run time.
const VALID: &str = "the metric is valid";

/// The methods with streams and their kinds, as Go's metrics name them.
const STREAMS: [(&str, &str); 5] = [
    ("etcdserverpb.KV/RangeStream", "server_stream"),
    ("etcdserverpb.Lease/LeaseKeepAlive", "bidi_stream"),
    ("etcdserverpb.Maintenance/Snapshot", "server_stream"),
    ("etcdserverpb.Watch/Watch", "bidi_stream"),
    ("grpc.health.v1.Health/Watch", "server_stream"),
];

/// The methods without streams that [`Request::METHODS`] lacks. A call of `Downgrade` is refused here.
const OTHERS: [&str; 3] = [
    "etcdserverpb.Maintenance/Downgrade",
    "grpc.health.v1.Health/Check",
    "grpc.health.v1.Health/List",
];

/// The metrics of all nodes.
#[derive(Clone, Debug)]
pub(super) struct Metrics(Arc<Mutex<Vec<Arc<NodeMetrics>>>>);

impl Metrics {
    pub(super) fn new() -> Self {
        let nodes = NodeId::first(MAX_PROGRAM_NODES).map(|_| Arc::default());
        Self(Arc::new(Mutex::new(nodes.collect())))
    }

    pub(super) fn of(&self, node: NodeId) -> Arc<NodeMetrics> {
        Arc::clone(&self.lock()[node.index()])
    }

    fn restart(&self, node: NodeId) {
        self.lock()[node.index()] = Arc::default();
    }

    fn lock(&self) -> MutexGuard<'_, Vec<Arc<NodeMetrics>>> {
        self.0.lock().expect("nothing panics while it has the lock")
    }
}

/// The metrics of one node since its start.
#[derive(Debug)]
pub(super) struct NodeMetrics {
    registry: Registry,
    /// When the node started, in seconds since the Unix epoch.
    started_at_s: f64,
    started_calls: IntCounterVec,
    handled_calls: IntCounterVec,
    client_requests: IntCounterVec,
    watchers: IntGauge,
    /// The messages of clients' calls, without their frames.
    pub(super) client_received_bytes: IntCounter,
    pub(super) client_sent_bytes: IntCounter,
    leader_changes: IntCounter,
    failed_proposals: IntCounter,
    pending_proposals: IntGauge,
    peer_sent_bytes: IntCounterVec,
    peer_received_bytes: IntCounterVec,
    peer_sent_failures: IntCounterVec,
    round_trips: HistogramVec,
    syncs: Histogram,
}

/// Adds a metric to those that the node reports.
fn add<M: Collector + Clone + 'static>(registry: &Registry, metric: prometheus::Result<M>) -> M {
    let metric = metric.expect(VALID);
    registry.register(Box::new(metric.clone())).expect(VALID);
    metric
}

impl Default for NodeMetrics {
    fn default() -> Self {
        let registry = Registry::new();
        let counter = |name, help| add(&registry, IntCounter::new(name, help));
        let gauge = |name, help| add(&registry, IntGauge::new(name, help));
        let counters = |name, help, labels: &[&str]| {
            add(&registry, IntCounterVec::new(Opts::new(name, help), labels))
        };
        let seconds = |name, help, first, buckets| {
            let buckets = exponential_buckets(first, 2.0, buckets).expect(VALID);
            HistogramOpts::new(name, help).buckets(buckets)
        };
        // All nodes are in one process.
        #[cfg(target_os = "linux")]
        registry
            .register(Box::new(
                prometheus::process_collector::ProcessCollector::for_self(),
            ))
            .expect(VALID);
        let now = SystemTime::now().duration_since(UNIX_EPOCH);
        Self {
            started_at_s: now.map_or(0.0, |now| now.as_secs_f64().floor()),
            started_calls: counters(
                "grpc_server_started_total",
                "The number of gRPC calls started.",
                &["grpc_type", "grpc_service", "grpc_method"],
            ),
            handled_calls: counters(
                "grpc_server_handled_total",
                "The number of gRPC calls completed, by status code.",
                &["grpc_type", "grpc_service", "grpc_method", "grpc_code"],
            ),
            client_requests: counters(
                "etcd_server_client_requests_total",
                "The number of gRPC calls started, by client version.",
                &["client_api_version", "type"],
            ),
            watchers: gauge(
                "etcd_debugging_mvcc_watcher_total",
                "The number of watches that gRPC clients have open.",
            ),
            client_received_bytes: counter(
                "etcd_network_client_grpc_received_bytes_total",
                "The number of bytes received from gRPC clients.",
            ),
            client_sent_bytes: counter(
                "etcd_network_client_grpc_sent_bytes_total",
                "The number of bytes sent to gRPC clients.",
            ),
            leader_changes: counter(
                "etcd_server_leader_changes_seen_total",
                "The number of leader changes that this member has seen.",
            ),
            failed_proposals: counter(
                "etcd_server_proposals_failed_total",
                "The number of proposals that failed.",
            ),
            pending_proposals: gauge(
                "etcd_server_proposals_pending",
                "The number of proposals that are waiting for a result.",
            ),
            peer_sent_bytes: counters(
                "etcd_network_peer_sent_bytes_total",
                "The number of bytes sent to each peer.",
                &["To"],
            ),
            peer_received_bytes: counters(
                "etcd_network_peer_received_bytes_total",
                "The number of bytes received from each peer.",
                &["From"],
            ),
            peer_sent_failures: counters(
                "etcd_network_peer_sent_failures_total",
                "The number of messages to each peer that were lost.",
                &["To"],
            ),
            round_trips: add(
                &registry,
                HistogramVec::new(
                    seconds(
                        "etcd_network_peer_round_trip_time_seconds",
                        "The time from a heartbeat to its response.",
                        0.000_1,
                        16,
                    ),
                    &["To"],
                ),
            ),
            syncs: add(
                &registry,
                Histogram::with_opts(seconds(
                    "etcd_disk_wal_fsync_duration_seconds",
                    "The time that each disk sync takes.",
                    0.001,
                    14,
                )),
            ),
            registry,
        }
    }
}

impl NodeMetrics {
    /// All metrics, as Prometheus reads them. `status` has those that the node itself knows.
    pub(super) fn text(&self, status: &StatusResponse) -> String {
        self.list_calls();
        let registry = Registry::new();
        let gauge = |options: Opts, value: i64| {
            add(&registry, IntGauge::with_opts(options)).set(value);
        };
        let member = status.header.as_ref().map_or(0, |header| header.member_id);
        let number = |number: u64| i64::try_from(number).unwrap_or(i64::MAX);
        for (name, help, label, value) in [
            (
                "etcd_cluster_version",
                "The version of the cluster.",
                "cluster_version",
                CLUSTER_VERSION.to_owned(),
            ),
            (
                "etcd_server_version",
                "The version of the member.",
                "server_version",
                VERSION.to_owned(),
            ),
            (
                "etcd_server_id",
                "The ID of the member.",
                "server_id",
                format!("{member:x}"),
            ),
        ] {
            gauge(Opts::new(name, help).const_label(label, value), 1);
        }
        for (name, help, value) in [
            (
                "etcd_server_has_leader",
                "Whether the member knows of a leader.",
                i64::from(status.leader != 0),
            ),
            (
                "etcd_server_is_leader",
                "Whether the member is the leader.",
                i64::from(status.leader == member),
            ),
            (
                "etcd_server_is_learner",
                "Whether the member is a learner.",
                i64::from(status.is_learner),
            ),
            (
                "etcd_server_proposals_committed_total",
                "The commit index.",
                number(status.raft_index),
            ),
            (
                "etcd_server_proposals_applied_total",
                "The index of the last applied entry.",
                number(status.raft_applied_index),
            ),
            (
                "etcd_server_quota_backend_bytes",
                "The maximum size of the database in bytes.",
                status.db_size_quota,
            ),
            (
                "etcd_mvcc_db_total_size_in_bytes",
                "The size of the database.",
                status.db_size,
            ),
            (
                "etcd_mvcc_db_total_size_in_use_in_bytes",
                "The size of the database without free pages.",
                status.db_size_in_use,
            ),
        ] {
            gauge(Opts::new(name, help), value);
        }
        let mut families = self.registry.gather();
        let start = families
            .iter_mut()
            .find(|family| family.name() == "process_start_time_seconds");
        if let Some(start) = start.and_then(|family| family.mut_metric().first_mut()) {
            // All nodes share a process. A dashboard has to see that this one was started again.
            let mut started = Gauge::default();
            started.set_value(self.started_at_s);
            start.set_gauge(started);
        }
        families.extend(registry.gather());
        let text = TextEncoder::new().encode_to_string(&families);
        text.expect("a text can grow")
    }

    /// Lists every method with a count of 0 until a client calls it.
    fn list_calls(&self) {
        for (path, kind) in methods() {
            let [kind, service, method] = labels(kind, &path);
            self.started_calls
                .with_label_values(&[&kind, &service, &method]);
            for code in 0..=Code::Unauthenticated as i32 {
                let labels = [&kind, &service, &method, &name(Code::from_i32(code))];
                self.handled_calls.with_label_values(&labels);
            }
        }
    }
}

/// All gRPC methods that etcd counts from its start, with their kinds.
fn methods() -> impl Iterator<Item = (String, &'static str)> {
    let requests = Request::METHODS
        .iter()
        .map(|(method, _)| format!("etcdserverpb.{method}"));
    let unary = requests
        .chain(OTHERS.map(str::to_owned))
        .filter(|method| STREAMS.iter().all(|(stream, _)| stream != method))
        .map(|method| (method, "unary"));
    unary.chain(STREAMS.map(|(method, kind)| (method.to_owned(), kind)))
}

/// Counts what happens in the cluster.
#[derive(Debug)]
pub(super) struct Observer {
    metrics: Metrics,
    /// The IDs of the members, by node.
    members: Vec<String>,
    /// The leaders that the nodes know.
    leaders: HashMap<NodeId, NodeId>,
    /// The proposals without a result.
    proposals: HashMap<RequestId, NodeId>,
}

impl Observer {
    pub(super) fn new(metrics: Metrics) -> Self {
        let members =
            NodeId::first(MAX_PROGRAM_NODES).map(|node| format!("{:x}", member_id(node.raft_id())));
        Self {
            metrics,
            members: members.collect(),
            leaders: HashMap::new(),
            proposals: HashMap::new(),
        }
    }

    pub(super) fn observe(&mut self, run: &Run, event: &Event) {
        match &event.kind {
            EventKind::Node { node, event } => self.observe_node(run, *node, event),
            EventKind::Requested {
                id, node, request, ..
            } if is_proposal(request) => {
                self.proposals.insert(*id, *node);
                self.metrics.of(*node).pending_proposals.inc();
            }
            EventKind::Responded {
                id,
                result,
                unknown,
                ..
            } => {
                let Some(node) = self.proposals.remove(id) else {
                    return;
                };
                let metrics = self.metrics.of(node);
                metrics.pending_proposals.dec();
                let was_dropped =
                    matches!(**result, Err(Error::ProposalDropped | Error::NotProposed));
                metrics
                    .failed_proposals
                    .inc_by(u64::from(*unknown || was_dropped));
            }
            EventKind::Lost { packet, reason, .. } if *reason != LossReason::NoReceiver => {
                let metrics = self.metrics.of(packet.from);
                self.counter(&metrics.peer_sent_failures, packet.to).inc();
            }
            EventKind::Delivered { packet, .. }
                if packet.kind == MessageKind::HeartbeatResponse =>
            {
                if let Some(us) = round_trip_us(run, event) {
                    let metrics = self.metrics.of(packet.to);
                    let member = &self.members[packet.from.index()];
                    metrics
                        .round_trips
                        .with_label_values(&[member])
                        .observe(seconds(us));
                }
            }
            _ => {}
        }
    }

    fn observe_node(&mut self, run: &Run, node: NodeId, event: &NodeEvent) {
        match event {
            NodeEvent::Started { .. } => {
                self.metrics.restart(node);
                self.leaders.remove(&node);
                self.proposals.retain(|_, at| *at != node);
                let status = run.member_status(node);
                if let Some(header) = status.and_then(|status| status.header) {
                    self.members[node.index()] = format!("{:x}", header.member_id);
                }
            }
            NodeEvent::Became {
                leader: Some(leader),
                ..
            } if self.leaders.insert(node, *leader) != Some(*leader) => {
                self.metrics.of(node).leader_changes.inc();
            }
            NodeEvent::Became { leader: None, .. } => {
                self.leaders.remove(&node);
            }
            _ => {}
        }
    }

    /// Counts what no event carries. The first call only begins to measure it.
    pub(super) fn measure(&self, run: &mut Run) {
        let measured = run.take_measurements();
        for ((from, to), bytes) in measured.sent_bytes {
            let metrics = self.metrics.of(from);
            self.counter(&metrics.peer_sent_bytes, to).inc_by(bytes);
        }
        for ((from, to), bytes) in measured.received_bytes {
            let metrics = self.metrics.of(to);
            self.counter(&metrics.peer_received_bytes, from)
                .inc_by(bytes);
        }
        for (node, us) in measured.syncs {
            self.metrics.of(node).syncs.observe(seconds(us));
        }
    }

    fn counter(&self, counters: &IntCounterVec, peer: NodeId) -> IntCounter {
        counters.with_label_values(&[&self.members[peer.index()]])
    }
}

/// Whether the member proposes an entry for the request. etcd counts no changes of members here.
fn is_proposal(request: &Request) -> bool {
    match request {
        Request::Txn(txn) => !txn.is_read_only(),
        request => !matches!(
            request,
            Request::Range(_)
                | Request::MemberList(_)
                | Request::MemberAdd(_)
                | Request::MemberRemove(_)
                | Request::MemberUpdate(_)
                | Request::MemberPromote(_)
                | Request::LeaseKeepAlive(_)
                | Request::LeaseTimeToLive(_)
                | Request::LeaseLeases(_)
                | Request::MoveLeader(_)
                | Request::Status(_)
                | Request::Hash(_)
                | Request::HashKv(_)
                | Request::Defragment(_)
                | Request::Snapshot(_)
        ),
    }
}

/// The time since the heartbeat whose response was delivered; `None` if the trace has dropped it.
fn round_trip_us(run: &Run, delivered: &Event) -> Option<Micros> {
    let sent = |event: &Event| match event.kind {
        EventKind::Delivered { sent, .. } => run.trace().get(sent),
        _ => None,
    };
    let response = sent(delivered)?;
    let heartbeat = sent(run.trace().get(response.cause()?)?)?;
    Some(delivered.at - heartbeat.at)
}

fn seconds(us: Micros) -> f64 {
    std::time::Duration::from_micros(us).as_secs_f64()
}

/// A gRPC call. It is counted as canceled if it is dropped before it has a status.
#[derive(Debug)]
pub(super) struct Call {
    metrics: Arc<NodeMetrics>,
    labels: [String; 3],
    has_ended: bool,
}

impl Call {
    /// Counts the start of a call. The kind is that of Go's metrics, such as `unary`.
    pub(super) fn begin(metrics: &Arc<NodeMetrics>, kind: &str, path: &str, client: &str) -> Self {
        let labels = labels(kind, path);
        metrics.started_calls.with_label_values(&labels).inc();
        let of_client = [client, if kind == "unary" { kind } else { "stream" }];
        metrics.client_requests.with_label_values(&of_client).inc();
        Self {
            metrics: Arc::clone(metrics),
            labels,
            has_ended: false,
        }
    }

    /// Counts the end of the call when its status is sent.
    pub(super) fn watch(mut self, response: Response<tonic::body::Body>) -> Response<Body> {
        self.read_status(response.headers());
        response.map(|body| {
            Body::new(body.map_frame(move |frame| {
                if let Some(trailers) = frame.trailers_ref() {
                    self.read_status(trailers);
                }
                frame
            }))
        })
    }

    fn read_status(&mut self, headers: &HeaderMap) {
        if let Some(status) = headers.get("grpc-status") {
            self.end(Code::from_bytes(status.as_bytes()));
        }
    }

    fn end(&mut self, code: Code) {
        if !self.has_ended {
            self.has_ended = true;
            let [kind, service, method] = &self.labels;
            let labels = [kind, service, method, &name(code)];
            self.metrics.handled_calls.with_label_values(&labels).inc();
        }
    }
}

impl Drop for Call {
    fn drop(&mut self) {
        self.end(Code::Cancelled);
    }
}

/// The version that a client names in its metadata, such as 3.7. Others are not told apart, so the metrics stay small.
pub(super) fn client_version(headers: &HeaderMap) -> &str {
    let is_known = |version: &&str| {
        let minor = version.strip_prefix("3.");
        let number = minor.and_then(|minor| minor.parse::<u8>().ok());
        number.is_some_and(|number| Some(&*number.to_string()) == minor)
    };
    headers
        .get("client-api-version")
        .and_then(|version| version.to_str().ok())
        .filter(is_known)
        .unwrap_or("unknown")
}

/// Counts the watches of a stream, which end with it.
#[derive(Debug)]
pub(super) struct Watches {
    metrics: Arc<NodeMetrics>,
    /// The IDs of the open watches. They are kept because the end of a watch can be reported twice.
    open: BTreeSet<i64>,
}

impl Watches {
    pub(super) fn new(metrics: Arc<NodeMetrics>) -> Self {
        Self {
            metrics,
            open: BTreeSet::new(),
        }
    }

    /// Reads what a client is told.
    pub(super) fn observe(&mut self, response: &StreamResponse) {
        let StreamResponse::Watch(response) = response else {
            return;
        };
        if response.created && self.open.insert(response.watch_id) {
            self.metrics.watchers.inc();
        }
        if response.canceled && self.open.remove(&response.watch_id) {
            self.metrics.watchers.dec();
        }
    }
}

impl Drop for Watches {
    fn drop(&mut self) {
        let open = i64::try_from(self.open.len()).unwrap_or(i64::MAX);
        self.metrics.watchers.sub(open);
    }
}

/// The labels of a method: its kind, its service and its name.
fn labels(kind: &str, path: &str) -> [String; 3] {
    let (service, method) = path.split_once('/').unwrap_or((path, ""));
    [kind, service, method].map(str::to_owned)
}

/// The name of a status in Go.
fn name(code: Code) -> String {
    match code {
        Code::Ok => "OK".to_owned(),
        Code::Cancelled => "Canceled".to_owned(),
        code => format!("{code:?}"),
    }
}
