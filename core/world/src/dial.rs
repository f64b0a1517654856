//! How a recording says that a client of etcd knows several endpoints.

use glassraft_base::etcd_api::AuthenticateRequest;
use glassraft_base::{MAX_NODES, Micros, NodeId};

use crate::action::Action;

/// The first word of the action that records a [`Dial`].
const NAME: &str = "dial";

/// The configuration of the client that sends the next request or opens the next stream.
///
/// The released [`Action`] names one node for each call and cannot grow, so this is recorded directly before the call, as the words of
/// an [`Action::StartProgram`]. It starts no program and has no event.
#[derive(Clone, Debug, PartialEq)]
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

    /// The action that records the configuration.
    #[must_use]
    pub fn action(&self) -> Action {
        let names: Vec<String> = self.endpoints.iter().map(NodeId::to_string).collect();
        let mut words = vec![
            NAME.to_owned(),
            names.join(","),
            self.keepalive_time_us.to_string(),
            self.keepalive_timeout_us.to_string(),
        ];
        if let Some(login) = &self.login {
            words.extend([login.name.clone(), login.password.clone()]);
        }
        Action::StartProgram {
            node: const { NodeId::new(1).expect("numbers start at 1") },
            words,
        }
    }

    /// The configuration that an action records, if any.
    #[must_use]
    pub fn of(action: &Action) -> Option<Self> {
        let Action::StartProgram { words, .. } = action else {
            return None;
        };
        let [name, endpoints, time, timeout, credentials @ ..] = &words[..] else {
            return None;
        };
        if name != NAME || endpoints.split(',').count() > usize::from(MAX_NODES) {
            return None;
        }
        let login = match credentials {
            [] => None,
            [user, password] => Some(AuthenticateRequest {
                name: user.clone(),
                password: password.clone(),
            }),
            _ => return None,
        };
        Some(Self {
            endpoints: endpoints
                .split(',')
                .map(NodeId::parse)
                .collect::<Option<_>>()?,
            keepalive_time_us: time.parse().ok()?,
            keepalive_timeout_us: timeout.parse().ok()?,
            login,
        })
    }
}
