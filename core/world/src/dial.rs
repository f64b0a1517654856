//! A client of etcd that knows several endpoints.

use glassraft_base::etcd_api::AuthenticateRequest;
use glassraft_base::{MAX_NODES, Micros, NodeId};

use crate::action_error::{ActionError, ensure_valid};

/// The configuration of the client that sends the next request or opens the next stream.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dial {
    /// The nodes that the client may connect to, in the order in which it tries them. There is at least one.
    pub endpoints: Vec<NodeId>,
    /// After how much silence the client pings its node; 0 if it never does.
    pub keepalive_time_us: Micros,
    /// How long the client waits for the answer to a ping.
    pub keepalive_timeout_us: Micros,
    /// The credentials with which the client logs in again before it restores a stream.
    pub login: Option<AuthenticateRequest>,
}

impl Dial {
    /// A client with these endpoints and the defaults of `etcdctl`.
    #[must_use]
    pub fn new(endpoints: Vec<NodeId>) -> Self {
        Self {
            endpoints,
            keepalive_time_us: 2_000_000,
            keepalive_timeout_us: 6_000_000,
            login: None,
        }
    }

    /// Checks the number of endpoints.
    ///
    /// # Errors
    /// There are none, or more than a cluster can have.
    pub fn check(&self) -> Result<(), ActionError> {
        let is_valid = (1..=usize::from(MAX_NODES)).contains(&self.endpoints.len());
        ensure_valid(is_valid, "the number of endpoints", "1 to 15")
    }
}
