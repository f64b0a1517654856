//! Nodes that answer all of Maelstrom's workloads correctly, because they share one memory. A test can alter their
//! replies.

use std::collections::BTreeMap;

use glassraft_base::{Micros, NodeId};
use glassraft_console::parse_actions;
use glassraft_run::Run;
use glassraft_run::check::RunObserver;
use glassraft_world::{Action, EventId, EventKind, NodeEvent, Setup, SystemKind};
use serde_json::{Map, Value, json};

use crate::chaos::Dice;

/// Three such nodes. Now and then they reject an update, or leave its outcome open.
pub struct SharedStore {
    pub run: Run,
    pub observer: RunObserver,
    workload: &'static str,
    dice: Dice,
    sum: i64,
    /// All values that each key was given.
    keys: BTreeMap<String, Vec<Value>>,
    seen: u64,
}

impl SharedStore {
    #[must_use]
    pub fn new(workload: &'static str, seed: u64) -> Self {
        Self {
            run: Run::new(Setup::of_system(SystemKind::Maelstrom), seed)
                .expect("the setup is valid"),
            observer: RunObserver::new(),
            workload,
            dice: Dice::new(seed),
            sum: 0,
            keys: BTreeMap::new(),
            seen: 0,
        }
    }

    /// Runs a console line that takes no time.
    pub fn line(&mut self, line: &str) {
        for action in parse_actions(&self.run, line).expect(line) {
            self.run.act(action).expect(line);
        }
    }

    /// Sends a message from a node.
    pub fn send(&mut self, node: NodeId, dest: &str, body: &Value) {
        let line = format!(r#"{{"dest":"{dest}","body":{body}}}"#);
        self.run
            .act(Action::Output {
                node,
                line,
                is_error: false,
            })
            .expect("the node runs");
    }

    /// Answers the clients for some time. `alter` sees the body of each reply before it is sent.
    pub fn serve(&mut self, span_us: Micros, mut alter: impl FnMut(&mut Value)) {
        let end = self.run.now() + span_us;
        while self.run.step_until(end).is_some() {
            while let Some(event) = self.run.trace().get(EventId(self.seen)) {
                self.seen += 1;
                let EventKind::Node {
                    node,
                    event: NodeEvent::Heard(ref line),
                } = event.kind
                else {
                    continue;
                };
                let message: Value = serde_json::from_str(line).expect("a message is JSON");
                if let Some(client) = message["src"].as_str().filter(|name| name.starts_with('c')) {
                    let mut reply = self.answer(&message["body"]);
                    alter(&mut reply);
                    reply["in_reply_to"] = message["body"]["msg_id"].clone();
                    self.send(node, client, &reply);
                }
            }
            self.observer
                .catch_up(self.run.trace())
                .expect("no event is missing");
        }
    }

    fn answer(&mut self, request: &Value) -> Value {
        let kind = request["type"].as_str().expect("a request has a type");
        let can_fail = ["broadcast", "add", "send", "txn", "write"].contains(&kind);
        let error = |code: u32| json!({"type": "error", "code": code});
        match self.dice.roll(40) {
            0 if can_fail => error(11),
            1 if can_fail => error(13),
            2 if can_fail => {
                self.execute(kind, request);
                error(13)
            }
            _ => self.execute(kind, request).map_or_else(
                || error(22),
                |mut reply| {
                    reply["type"] = format!("{kind}_ok").into();
                    reply
                },
            ),
        }
    }

    /// The fields of the reply; `None` if a comparison fails.
    fn execute(&mut self, kind: &str, request: &Value) -> Option<Value> {
        let values = self.keys.entry(request["key"].to_string()).or_default();
        if kind == "cas" && values.last() != Some(&request["from"]) {
            return None;
        }
        let written = ["message", "element", "msg", "value", "to"]
            .iter()
            .find_map(|name| request.get(name));
        values.extend(written.cloned());
        self.sum += request["delta"].as_i64().unwrap_or(0);
        Some(match (kind, self.workload) {
            ("echo", _) => json!({"echo": request["echo"]}),
            ("generate", _) => json!({"id": self.seen}),
            ("read", "broadcast") => json!({"messages": values}),
            ("read", "g-set") => json!({"value": values}),
            ("read", "lin-kv") => json!({"value": values.last()}),
            ("read", _) => json!({"value": self.sum}),
            ("send", _) => json!({"offset": values.len() - 1}),
            ("poll", _) => json!({"msgs": self.poll(request["offsets"].as_object()?)}),
            ("list_committed_offsets", _) => json!({"offsets": {request["keys"][0].as_str()?: -1}}),
            ("txn", _) => {
                json!({"txn": request["txn"].as_array()?.iter().map(|step| self.step(step)).collect::<Value>()})
            }
            _ => json!({}),
        })
    }

    fn poll(&self, offsets: &Map<String, Value>) -> Value {
        let logs = offsets.iter().map(|(key, from)| {
            let first = serde_json::from_value(from.clone()).expect("no offset is negative");
            let log = self
                .keys
                .get(&json!(key).to_string())
                .map_or(&[][..], Vec::as_slice);
            (
                key,
                json!(
                    log.iter()
                        .enumerate()
                        .skip(first)
                        .take(10)
                        .collect::<Vec<_>>()
                ),
            )
        });
        logs.collect()
    }

    fn step(&mut self, step: &Value) -> Value {
        let values = self.keys.entry(step[1].to_string()).or_default();
        if step[0] != "r" {
            values.push(step[2].clone());
            step.clone()
        } else if self.workload == "txn-list-append" {
            json!(["r", step[1], values])
        } else {
            json!(["r", step[1], values.last()])
        }
    }
}
