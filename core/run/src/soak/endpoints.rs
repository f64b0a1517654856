//! Clients of etcd that know several endpoints: they send requests, watch keys and queue for a lock.

use bytes::Bytes;
use rand::Rng as _;
use rand::seq::SliceRandom as _;
use rand_pcg::Pcg32;

use crate::Frame;
use glassraft_base::NodeId;
use glassraft_base::etcd_api::{
    LeaseGrantRequest, LeaseKeepAliveRequest, QueueKey, Request, StreamRequest,
};
use glassraft_world::{Action, Dial, SystemKind};

use super::requests::{ask, random_call, random_watch};

/// The name of the lock for which the clients queue.
const LOCK: &[u8] = b"/lock";

/// The time to live of the leases for the lock, in seconds. It is long enough to outlast most faults, and no other lease has it.
const LOCK_TTL_S: i64 = 40;

/// From this many open streams on, the clients only send requests, because watch events would crowd out the rest of the run.
const MAX_STREAMS: usize = 6;

/// The next calls of a client that knows all nodes or two of them, in a random order.
pub(super) fn random_client(random: &mut Pcg32, frame: &Frame) -> Vec<Action> {
    let mut endpoints: Vec<NodeId> = frame.nodes.iter().map(|own| own.node).collect();
    endpoints.shuffle(random);
    if random.gen_ratio(1, 4) {
        endpoints.truncate(2);
    }
    let node = endpoints[0];
    let has_room = frame.streams.len() < MAX_STREAMS;
    let calls = match random.gen_range(0..4) {
        0 if has_room => random_watch(random, frame, node),
        1 | 2 if has_room => queue_for_lock(frame, node),
        _ => vec![random_call(random, SystemKind::Etcd, frame, node)],
    };
    let dial = Dial::new(endpoints);
    let mut actions = Vec::new();
    for call in calls {
        if call.is_call() {
            actions.push(Action::Dial(dial.clone()));
        }
        actions.push(call);
    }
    actions
}

/// Joins the lock's queue with a lease that nobody renews, or else asks for such a lease.
fn queue_for_lock(frame: &Frame, node: NodeId) -> Vec<Action> {
    let is_renewed = |id| {
        let mut leases = frame
            .streams
            .values()
            .flat_map(|stream| stream.leases.iter());
        leases.any(|kept| kept.lease == id)
    };
    let mut timers = frame
        .leader()
        .into_iter()
        .flat_map(|leader| leader.lease_timers.iter());
    let Some((id, _)) = timers.find(|(id, timer)| timer.ttl_s == LOCK_TTL_S && !is_renewed(*id))
    else {
        let grant = LeaseGrantRequest {
            ttl: LOCK_TTL_S,
            id: 0,
        };
        return vec![ask(node, Request::LeaseGrant(grant))];
    };
    let request = StreamRequest::LeaseKeepAlive(LeaseKeepAliveRequest { id });
    let key = QueueKey::new(LOCK, id, Bytes::new());
    vec![
        Action::OpenStream { node, request },
        ask(node, key.create_request()),
    ]
}
