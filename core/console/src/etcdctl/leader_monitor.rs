//! When a stream that requires a leader ends (`etcdserver/api/v3rpc/interceptor.go`, `monitorLeader`).
//!
//! The console decides this in the member's place, because the streams of a recording cannot both require a leader and
//! reconnect after a crash.

use glassraft_base::{Micros, NodeId};
use glassraft_run::{NodeState, Run};

/// For how many election timeouts an open stream outlasts the leader.
const MAX_TIMEOUTS: u64 = 3;

#[derive(Debug)]
pub(super) struct LeaderMonitor {
    pub(super) stream: usize,
    /// When the stream ends, unless the member finds a leader first.
    pub(super) deadline: Option<Micros>,
}

impl LeaderMonitor {
    /// Whether the stream ends now. `node` is the member to which it is connected at present.
    pub(super) fn has_expired(&mut self, run: &Run, node: NodeId) -> bool {
        if !lacks_leader(run, node) {
            self.deadline = None;
            return false;
        }
        let member = run.member(node);
        self.deadline = member.map(|own| {
            self.deadline
                .unwrap_or(run.now() + MAX_TIMEOUTS * own.options().election_timeout_us())
        });
        self.deadline.is_some_and(|at| at <= run.now())
    }
}

/// Whether a member refuses a new stream. A real one hears of a new leader before `etcdctl` has started, whereas a script
/// would overtake that message here.
pub(super) fn refuses_stream(run: &Run, node: NodeId) -> bool {
    let is_about_to_follow = run
        .frame()
        .leader()
        .zip(run.frame().node(node))
        .is_some_and(|(leader, own)| {
            leader.term >= own.term && run.connected_since(node, leader.node).is_some()
        });
    lacks_leader(run, node) && !is_about_to_follow
}

/// Whether a member would answer that it has no leader. One that is down, paused or still starting answers nothing.
fn lacks_leader(run: &Run, node: NodeId) -> bool {
    run.frame().node(node).is_some_and(|own| {
        let is_running = own.role().is_some() && !matches!(own.state, NodeState::Paused(_));
        is_running && !own.is_starting && own.applied > 0 && own.leader.is_none()
    })
}
