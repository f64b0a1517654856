//! `consul watch`: prints a value once, or each time it changes (`command/watch/watch.go`).

use serde::Serialize;

use crate::http::{KeyPair, Request, indented, to_json};
use crate::state::base64_text;
use glassraft_base::{Micros, NodeId};

use super::flags::Flags;
use super::kv::read;
use super::task::{CallResult, Purpose, Steps, Task, body};

/// The pause before the next attempt after an error (`watch/plan.go`, `retryInterval`).
const RETRY_US: Micros = 5_000_000;

/// A key in the order of Consul's Go client.
#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
struct WatchedKey {
    key: String,
    create_index: u64,
    modify_index: u64,
    lock_index: u64,
    flags: u64,
    #[serde(with = "base64_text")]
    value: String,
    session: String,
}

impl From<KeyPair> for WatchedKey {
    fn from(pair: KeyPair) -> Self {
        Self {
            key: pair.key,
            create_index: pair.create_index,
            modify_index: pair.modify_index,
            lock_index: pair.lock_index,
            flags: pair.flags,
            value: pair.value,
            session: pair.session,
        }
    }
}

/// A running `consul watch`.
#[derive(Clone, Debug)]
pub(super) struct Watch {
    pub(super) node: NodeId,
    request: Request,
    is_key: bool,
    /// Whether the program runs `cat` on each change. Without a command it ends after the first value.
    runs_on: bool,
    index: u64,
    last: Option<String>,
    retry_at: Option<Micros>,
}

impl Watch {
    /// Reads the words after `watch`.
    pub(super) fn parse(words: &[String], beside: NodeId) -> Result<Self, String> {
        let flags = Flags::parse(words, &["shell"], &["type", "key", "prefix"])?;
        let path = match flags.get("type") {
            "" => return Err("Watch type must be specified".to_owned()),
            "key" => format!("/v1/kv/{}", flags.get("key")),
            "keyprefix" => format!("/v1/kv/{}", flags.get("prefix")),
            "services" => "/v1/catalog/services".to_owned(),
            other => return Err(format!("Unsupported watch type: {other}")),
        };
        let runs_on = match flags.arguments.as_slice() {
            [] => false,
            [cat] if cat == "cat" => true,
            _ => return Err("Only `cat' can read what has changed".to_owned()),
        };
        let request = Request::get(path).flag("stale", flags.has("stale"));
        Ok(Self {
            node: flags.node(beside)?,
            request: request.flag("recurse", flags.get("type") == "keyprefix"),
            is_key: flags.get("type") == "key",
            runs_on,
            index: 0,
            last: None,
            retry_at: None,
        })
    }

    fn ask(&self, steps: &mut Steps) {
        let request = self.request.clone().with("index", self.index.to_string());
        steps.call(Purpose::Command, request);
    }

    /// What the program prints of a response.
    fn value(&self, json: &str) -> Result<String, String> {
        if !self.request.path.starts_with("/v1/kv/") {
            return Ok(json.to_owned());
        }
        let pairs: Vec<KeyPair> = read(json)?;
        let mut keys: Vec<WatchedKey> = pairs.into_iter().map(WatchedKey::from).collect();
        Ok(if self.is_key {
            to_json(&keys.pop())
        } else {
            to_json(&keys)
        })
    }
}

impl Task for Watch {
    fn start(&mut self, steps: &mut Steps) {
        self.ask(steps);
    }

    fn on_response(&mut self, _: Purpose, result: CallResult, steps: &mut Steps) {
        let index = result.as_ref().ok().and_then(|response| response.index);
        let json = match result {
            Ok(response) if response.status == 404 => Ok("[]".to_owned()),
            result => body(&self.request, self.node, result).map(|response| response.body),
        };
        let Ok(value) = json.and_then(|json| self.value(&json)) else {
            self.index = 0;
            self.retry_at = Some(steps.wake_after(RETRY_US));
            return;
        };
        // An index that goes back means that the client has to start again.
        let newest = index.unwrap_or(0);
        self.index = if newest < self.index { 0 } else { newest };
        if self.last.as_ref() != Some(&value) {
            steps.print(if self.runs_on {
                value.clone()
            } else {
                indented(&value, "    ")
            });
            self.last = Some(value);
        }
        if self.runs_on {
            self.ask(steps);
        } else {
            steps.exit(0);
        }
    }

    fn on_time(&mut self, steps: &mut Steps) {
        if self.retry_at.take_if(|at| *at <= steps.now).is_some() {
            self.ask(steps);
        }
    }

    fn interrupt(&mut self, steps: &mut Steps) {
        steps.exit(0);
    }
}
