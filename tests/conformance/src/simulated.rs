//! The simulated cluster, with the same interface as [`Etcd`](crate::etcd::Etcd).

use std::time::Duration;

use anyhow::{Result, anyhow, bail};
use glassraft_base::etcd_api::gateway::{
    self, error_json, response_json, stream_error_json, stream_response_json,
};
use glassraft_tests::{Lab, n, with_token};
use glassraft_world::Action;
use serde_json::{Value, json};

/// The timeout of a request, in µs.
const TIMEOUT_US: u64 = 60_000_000;

/// The time that a watcher gets to catch up, in µs.
const CATCH_UP_US: u64 = 2_000_000;

/// The interval at which a watcher is polled, in µs.
const POLL_INTERVAL_US: u64 = 1_000;

/// A cluster of one member.
pub(crate) struct SimulatedEtcd(Lab);

impl SimulatedEtcd {
    /// A cluster with a leader.
    pub(crate) fn start(seed: u64) -> Self {
        Self(Lab::with_leader(1, seed))
    }

    /// Advances the simulation.
    pub(crate) fn run_for(&mut self, span: Duration) {
        self.0.run_for(span.as_micros().try_into().unwrap_or(0));
    }

    /// Sends a request, and returns the body of the response.
    pub(crate) fn call(&mut self, token: &str, path: &str, body: &str) -> String {
        let request = match gateway::request_for_path(path, body) {
            Ok(request) => request,
            Err(error) => {
                let what = error.message;
                return json!({"code": 3, "message": what}).to_string();
            }
        };
        let action = Action::Request {
            node: n(1),
            request,
            timeout_us: TIMEOUT_US,
        };
        let id = self.0.act(with_token(token, action));
        match &*self.0.outcome(id.expect("a request has an ID")) {
            Ok(response) if path == gateway::KEEP_ALIVE_PATH => {
                format!("{{\"result\":{}}}", response_json(response))
            }
            Ok(response) => response_json(response),
            Err(error) if path == gateway::KEEP_ALIVE_PATH => stream_error_json(error),
            Err(error) => error_json(error),
        }
    }

    /// Creates a watcher, and returns its first response.
    pub(crate) fn first_watch_response(&mut self, token: &str, body: &str) -> Result<Value> {
        let node = n(1);
        let request = gateway::parse_watch_request(body)?;
        let stream = self
            .0
            .act(with_token(token, Action::OpenStream { node, request }))
            .expect("a stream has an ID");
        for _ in 0..TIMEOUT_US / POLL_INTERVAL_US {
            self.0.run_for(POLL_INTERVAL_US);
            let update = self
                .0
                .run
                .take_stream_update(stream)
                .ok_or_else(|| anyhow!("the stream does not exist"))?;
            if let Some(first) = update.responses.first() {
                if update.ended.is_none() {
                    self.0.act(Action::CloseStream { stream });
                }
                return Ok(serde_json::from_str(&stream_response_json(first))?);
            }
            if let Some(Err(error)) = &update.ended {
                return Ok(serde_json::from_str(&stream_error_json(error))?);
            }
        }
        bail!("the stream has no response")
    }

    /// Creates a watcher, and returns its responses after it has caught up.
    pub(crate) fn watch(&mut self, body: &str) -> Result<Vec<Value>> {
        let request = gateway::parse_watch_request(body)?;
        let node = n(1);
        let stream = self
            .0
            .act(Action::OpenStream { node, request })
            .expect("a stream has an ID");
        self.0.run_for(CATCH_UP_US);
        let update = self
            .0
            .run
            .take_stream_update(stream)
            .ok_or_else(|| anyhow!("the stream does not exist"))?;
        if update.ended.is_none() {
            self.0.act(Action::CloseStream { stream });
        }
        let lines = update.responses.iter();
        lines
            .map(|line| Ok(serde_json::from_str(&stream_response_json(line))?))
            .collect()
    }
}
