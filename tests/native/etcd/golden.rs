//! Repeats the recorded calls in order, and compares the responses with etcd's.

use glassraft_base::etcd_api::gateway::{
    self, error_json, response_json, stream_error_json, stream_response_json,
};
use glassraft_base::etcd_api::{Code, Error, member_id};
use glassraft_base::{NodeId, RequestId};
use glassraft_tests::recorded::{
    self, Call, FAULTS, SEND_PAUSE_MS, STARTS, Start, pause_ms, read_time_ms,
};
use glassraft_tests::{Lab, n, with_token};
use glassraft_world::{Action, Setup};
use serde_json::{Value, json};

use super::concurrency;
use super::masks::{Exclusion, exclusion, mask};

/// The groups whose responses are all the same as etcd's.
const PASSING: &[&str] = &[
    "kv",
    "txn",
    "lease",
    "watch",
    "compaction",
    "cluster",
    "maintenance",
    "leader-change",
    "websocket",
    "lock-election",
    "quorum-loss",
    "quota",
    "auth",
    "single",
];

/// The timeout of a call, in µs. It is longer than any timeout of a member.
const TIMEOUT_US: u64 = 60_000_000;

/// The quota of the simulated cluster where etcd had one. The catalog's size differs from that of etcd's database
/// file. In both cases the sixth value exceeds the quota.
const QUOTA_BYTES: u64 = 50_000;

/// More than the recorder ever stored.
const UNLIMITED_BYTES: u64 = 1 << 30;

/// Stands for the response of a request that was retried until its timeout.
const TIMED_OUT: &str = "retried until the timeout";

/// A response that differs from etcd's.
#[derive(Debug)]
struct Difference {
    group: String,
    text: String,
}

#[test]
fn responses_are_the_same_as_etcds() {
    let differences = all_differences();
    let mut groups: Vec<String> = Vec::new();
    for call in recorded::calls() {
        if !groups.contains(&call.group) {
            groups.push(call.group);
        }
    }
    let mut wrong = Vec::new();
    for group in &groups {
        let of_group = differences.iter().filter(|found| found.group == **group);
        let texts: Vec<&str> = of_group.map(|found| &*found.text).collect();
        println!("{group}: {} differences", texts.len());
        texts.iter().for_each(|text| println!("  {text}"));
        match (texts.is_empty(), PASSING.contains(&&**group)) {
            (false, true) => wrong.push(format!("{group} has differences")),
            (true, false) => wrong.push(format!("{group} has none, but is not in PASSING")),
            _ => {}
        }
    }
    assert!(wrong.is_empty(), "{wrong:?}; see the differences above");
}

fn all_differences() -> Vec<Difference> {
    let mut all = Vec::new();
    for start in STARTS {
        let mut replay = Replay::new(start);
        for call in start.calls() {
            if let Some(text) = replay.difference(&call) {
                let group = call.group;
                all.push(Difference { group, text });
            }
        }
    }
    all
}

/// A simulated cluster that receives the recorded calls.
struct Replay {
    lab: Lab,
    /// IDs, names and addresses of the recording, with those of the simulated cluster.
    substitutions: Vec<(String, String)>,
}

impl Replay {
    /// A cluster whose first node is the leader, like the first member of the recording.
    fn new(start: &Start) -> Self {
        let mut setup = Setup {
            nodes: start.members,
            ..Setup::default()
        };
        setup.options.quota_bytes = match start.quota_bytes {
            0 => UNLIMITED_BYTES,
            _ => QUOTA_BYTES,
        };
        let mut labs = (1..).map(|seed| {
            let mut lab = Lab::with_setup(setup.clone(), seed);
            lab.until("a leader, and its first entry on every node", |frame| {
                frame.leader().is_some() && frame.nodes.iter().all(|node| node.applied > 0)
            });
            lab
        });
        let lab = labs.find_map(|mut lab| (lab.leader() == n(1)).then_some(lab));
        let mut substitutions = Vec::new();
        let mut substitute = |recorded: String, here: String| substitutions.push((recorded, here));
        for (node, id) in start.member_ids() {
            substitute(id, member_id(node).to_string());
            substitute(
                format!("\"name\":\"m{node}\""),
                format!("\"name\":\"n{node}\""),
            );
        }
        substitute("\"name\":\"one\"".to_owned(), "\"name\":\"n1\"".to_owned());
        for port in 1..=9 {
            let client = 23_790 + port;
            let peer = 23_800 + port;
            let node = if start.members == 1 && port == 5 {
                1
            } else {
                port
            };
            substitute(
                format!("http://127.0.0.1:{client}"),
                format!("http://n{node}:2379"),
            );
            substitute(
                format!("http://127.0.0.1:{peer}"),
                format!("http://n{node}:2380"),
            );
        }
        Self {
            lab: lab.expect("one of the seeds elects n1"),
            substitutions,
        }
    }

    /// The node that corresponds to the recorded member.
    fn node(call: &Call) -> NodeId {
        match call.port {
            23_792 => n(2),
            23_793 => n(3),
            _ => n(1),
        }
    }

    fn translate(&self, recorded: &str) -> String {
        let substitutions = self.substitutions.iter();
        substitutions.fold(recorded.to_owned(), |text, (recorded, here)| {
            text.replace(recorded, here)
        })
    }

    /// Sends a recorded request, and compares the response.
    fn difference(&mut self, call: &Call) -> Option<String> {
        self.apply_faults(call.seq);
        self.lab.run_for(pause_ms(call) * 1_000);
        let exclusion = exclusion(&call.name);
        if let Some(Exclusion::Skipped) = exclusion {
            return None;
        }
        if call.raw["kind"] != "unary" {
            return self.stream_difference(call);
        }
        let node = Self::node(call);
        let response = if concurrency::is_served(&call.path) {
            concurrency::serve(&call.path, &call.request, &mut |path, body| {
                let response = self.call(node, path, &body.to_string());
                serde_json::from_str(&response).expect("a response is JSON")
            })
        } else {
            self.call_with_token(&self.token(call), node, &call.path, &call.request)
        };
        self.substitutions.extend(call.generated_id(&response));
        match exclusion {
            Some(_) => None,
            None => self.compare(&call.name, &call.responses[0], &response),
        }
    }

    fn compare(&self, name: &str, recorded: &str, response: &str) -> Option<String> {
        let read = |text: &str| -> Value {
            let mut value = serde_json::from_str(text).unwrap_or_else(|_| json!(text));
            mask(&mut value);
            value
        };
        let etcd = read(&self.translate(recorded));
        let here = read(response);
        if here == json!(TIMED_OUT) {
            let code = etcd.get("code").or_else(|| etcd.pointer("/error/code"));
            let retried = [Code::Unavailable, Code::DeadlineExceeded];
            let is_retried = retried.iter().any(|it| code == Some(&json!(*it as u8)));
            return (!is_retried).then(|| format!("{name}:\n    etcd {etcd}\n    here {here}"));
        }
        (etcd != here).then(|| format!("{name}:\n    etcd {etcd}\n    here {here}"))
    }

    /// Crashes or restarts members as the recorder did.
    fn apply_faults(&mut self, seq: u64) {
        for (_, is_crash, nodes) in FAULTS.iter().filter(|(before, ..)| *before == seq) {
            for node in nodes.iter().map(|node| n(*node)) {
                if *is_crash {
                    self.lab.crash(node);
                } else {
                    self.lab.restart(node);
                }
            }
            if !is_crash {
                self.lab.until("a leader", |frame| frame.leader().is_some());
            }
        }
    }

    /// Opens a stream, makes the recorded calls while it is open, and compares all messages.
    fn stream_difference(&mut self, call: &Call) -> Option<String> {
        let node = Self::node(call);
        let steps = steps(call);
        let mut opened: Option<RequestId> = None;
        let mut difference = None;
        for step in &steps {
            match step {
                Step::Send(text) => {
                    let parsed = match &*call.path {
                        gateway::KEEP_ALIVE_PATH => {
                            gateway::parse_keep_alive_request(&self.translate(text))
                        }
                        _ => gateway::parse_watch_request(&self.translate(text)),
                    };
                    let request = parsed.expect(&call.name);
                    let action = match opened {
                        None => with_token(&self.token(call), Action::OpenStream { node, request }),
                        Some(stream) => Action::SendOnStream { stream, request },
                    };
                    let number = self.lab.act(action);
                    opened = opened.or(number);
                    self.lab.run_for(SEND_PAUSE_MS * 1_000);
                }
                Step::Call(path, body, recorded) => {
                    let response = self.call(node, path, body);
                    let name = format!("{} ({path})", call.name);
                    difference = difference.or(self.compare(&name, recorded, &response));
                }
            }
        }
        self.lab.run_for(read_time_ms(call) * 1_000);
        let stream = opened.expect("a stream has a first message");
        let received = self.lab.run.take_stream_update(stream).unwrap_or_default();
        if received.ended.is_none() {
            self.lab.act(Action::CloseStream { stream });
        }
        let mut lines = received
            .responses
            .iter()
            .map(|message| stream_response_json(message));
        let mut recorded = recorded_lines(call).into_iter();
        loop {
            let (etcd, here) = match (recorded.next(), lines.next()) {
                (None, None) => return difference,
                (etcd, here) => (etcd.unwrap_or_default(), here.unwrap_or_default()),
            };
            difference = difference.or(self.compare(&call.name, &etcd, &here));
        }
    }

    fn call(&mut self, node: NodeId, path: &str, body: &str) -> String {
        self.call_with_token("", node, path, body)
    }

    /// Sends a request with a token, or without one if it is empty.
    fn call_with_token(&mut self, token: &str, node: NodeId, path: &str, body: &str) -> String {
        let request = match gateway::request_for_path(path, &self.translate(body)) {
            Ok(request) => request,
            Err(problem) => {
                let what = problem.message;
                return json!({"code": 3, "message": what}).to_string();
            }
        };
        let is_read = request.is_repeatable();
        let action = Action::Request {
            node,
            request,
            timeout_us: TIMEOUT_US,
        };
        let id = self.lab.act(with_token(token, action));
        match &*self.lab.outcome(id.expect("a request has an ID")) {
            Ok(response) if path == gateway::KEEP_ALIVE_PATH => {
                format!("{{\"result\":{}}}", response_json(response))
            }
            Ok(response) => response_json(response),
            // The recorder sent the request once. The simulated client retries reads until its
            // timeout, like etcd's client (`client/v3/retry.go`).
            Err(Error::DeadlineExceeded) if is_read => TIMED_OUT.to_owned(),
            Err(error) if path == gateway::KEEP_ALIVE_PATH => stream_error_json(error),
            Err(error) => error_json(error),
        }
    }

    /// The token of a call, translated for the simulated cluster. Empty if there is none.
    fn token(&self, call: &Call) -> String {
        let token = call.raw["req_headers"]["Authorization"].as_str();
        self.translate(token.unwrap_or_default())
    }
}

/// An action while a stream is open.
enum Step {
    /// Sends a message on the stream.
    Send(String),
    /// Makes a call: the path, the body, and etcd's response.
    Call(String, String, String),
}

/// The actions of the recorder during a stream. It sent all messages before it made other calls,
/// except for web sockets, whose order is in the log.
fn steps(call: &Call) -> Vec<Step> {
    let side_call = |made: &Value, path: &str| {
        let text = |name: &str| {
            made[name]
                .as_str()
                .expect("the recording is complete")
                .to_owned()
        };
        Step::Call(text(path), made["request"].to_string(), text("response"))
    };
    let list = |name: &str| call.raw[name].as_array().into_iter().flatten();
    let messages = call.stream.iter().map(|text| Step::Send(text.clone()));
    let side = list("side_calls").map(|made| side_call(made, "path"));
    let logged = list("log").filter_map(|entry| match entry.get("send") {
        Some(message) => Some(Step::Send(message.to_string())),
        None => entry.get("side").map(|_| side_call(entry, "side")),
    });
    messages.chain(side).chain(logged).collect()
}

/// The messages that etcd sent on a stream.
fn recorded_lines(call: &Call) -> Vec<String> {
    let log = call.raw["log"].as_array().into_iter().flatten();
    let logged = log.filter_map(|entry| entry["text"].as_str());
    let lines = call.responses.iter().map(String::as_str);
    lines.chain(logged).map(str::to_owned).collect()
}
