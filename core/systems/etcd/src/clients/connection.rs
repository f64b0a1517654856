//! What a client knows about the connection of one request or stream: where it may go, and whether it still works.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_base::etcd_api::Error;
use glassraft_world::{Dial, MoveReason};

/// gRPC pings no more often than this, whatever its client asks for (`KeepaliveMinPingTime`).
const MIN_KEEPALIVE_TIME_US: Micros = 10_000_000;

/// How long gRPC waits for the answer to a ping if its client sets no timeout.
const DEFAULT_KEEPALIVE_TIMEOUT_US: Micros = 20_000_000;

/// The nodes that a client may connect to.
#[derive(Clone, Debug, Default)]
pub(crate) enum Endpoints {
    /// The client knows only the node that its call names, and waits for it however long it is away.
    #[default]
    One,
    /// A client of the workload has long been connected to every node. It sends no pings, so it does not notice a paused one.
    All,
    /// The client has a list of endpoints, as `etcdctl` does.
    Listed(Rc<Dial>),
}

impl Endpoints {
    pub(crate) fn dial(&self) -> Option<&Dial> {
        match self {
            Self::Listed(dial) => Some(dial),
            Self::One | Self::All => None,
        }
    }

    /// Whether the client has another node to turn to.
    pub(crate) fn are_several(&self) -> bool {
        match self {
            Self::One => false,
            Self::All => true,
            Self::Listed(dial) => dial.endpoints.len() > 1,
        }
    }
}

/// The state of a call's connection.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Connection {
    /// How the node has failed the call, until the client has connected again.
    pub(crate) failure: Option<MoveReason>,
    /// When the client last heard from the node.
    pub(crate) heard_at: Micros,
    /// When the client next sends a ping, or stops waiting for the answer to one. Timers for other times are obsolete.
    pub(crate) ping_at: Option<Micros>,
}

impl Connection {
    /// A connection that has just been made.
    pub(crate) fn new(now: Micros, endpoints: &Endpoints) -> Self {
        let pinging = endpoints.dial().filter(|dial| dial.keepalive_time_us > 0);
        Self {
            failure: None,
            heard_at: now,
            ping_at: pinging.map(|dial| ping_due_at(now, dial)),
        }
    }

    pub(crate) fn fail(&mut self, error: &Error) {
        self.ping_at = None;
        self.failure = Some(match error {
            Error::ConnectionClosed => MoveReason::Unreachable,
            Error::NotSupportedForLearner => MoveReason::Learner,
            _ => MoveReason::Failed,
        });
    }

    /// Pings the node if it has been silent. Returns the time of the next check, or `None` if the answer is overdue.
    pub(crate) fn ping(&mut self, now: Micros, dial: &Dial, node_answers: bool) -> Option<Micros> {
        if node_answers && now >= ping_due_at(self.heard_at, dial) {
            self.heard_at = now;
        }
        let due_at = ping_due_at(self.heard_at, dial);
        let timeout_us = match dial.keepalive_timeout_us {
            0 => DEFAULT_KEEPALIVE_TIMEOUT_US,
            given => given,
        };
        let overdue_at = due_at.saturating_add(timeout_us);
        self.ping_at = [due_at, overdue_at].into_iter().find(|at| *at > now);
        self.ping_at
    }
}

fn ping_due_at(heard_at: Micros, dial: &Dial) -> Micros {
    heard_at.saturating_add(dial.keepalive_time_us.max(MIN_KEEPALIVE_TIME_US))
}
