//! The recorded calls of etcd's JSON gateway, and the clusters that answered them.
//! `cargo xtask conformance --record` renews them.

use std::collections::BTreeMap;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::Value;

const GOLDEN: &str = include_str!("../../native/etcd/recordings/golden.jsonl");

/// A start of etcd during the recording.
#[derive(Clone, Copy, Debug)]
pub struct Start {
    /// The number of the first call after the start.
    pub first: u64,
    /// The number of members: three, whose ports for clients end with their numbers, or a single one.
    pub members: u8,
    /// The storage quota, in bytes; 0 for the default.
    pub quota_bytes: u64,
}

/// All starts. The calls of each have numbers up to the next.
pub const STARTS: &[Start] = &[
    start(1, 3),
    start(245, 3),
    start(271, 1),
    start(294, 1),
    Start {
        quota_bytes: 100_000,
        ..start(379, 1)
    },
];

const fn start(first: u64, members: u8) -> Start {
    Start {
        first,
        members,
        quota_bytes: 0,
    }
}

/// Faults of the recording: the call that follows, whether the members crash or restart, and their
/// numbers.
pub const FAULTS: &[(u64, bool, &[u8])] = &[(253, true, &[1, 3]), (269, false, &[1, 3])];

/// How long the recorder waits before a call, in ms.
#[must_use]
pub fn pause_ms(call: &Call) -> u64 {
    match (&*call.path, &*call.group) {
        // The ID of the member depends on the second.
        ("/v3/cluster/member/add", _) => 1_000,
        // Etcd knows the size of its database file after the next commit.
        (_, "quota") => 150,
        _ => 0,
    }
}

/// The recorder's wait after a message on a stream, in ms.
pub const SEND_PAUSE_MS: u64 = 300;

/// The time for which the recorder reads a stream, in ms.
#[must_use]
pub fn read_time_ms(call: &Call) -> u64 {
    if call.name.contains("expiry") {
        // The lease has to expire first.
        4_000
    } else {
        1_200
    }
}

impl Start {
    /// The IDs of the members, by their numbers.
    #[must_use]
    pub fn member_ids(&self) -> BTreeMap<u64, String> {
        let mut ids = BTreeMap::new();
        for call in self.calls() {
            let response = call.responses.first().map_or("", String::as_str);
            let response: Value = serde_json::from_str(response).unwrap_or_default();
            let own = &response["header"]["member_id"];
            let own_number = if self.members == 1 { 1 } else { call.port % 10 };
            let listed = response["members"]
                .as_array()
                .into_iter()
                .flatten()
                .filter_map(|member| {
                    let number = member["name"].as_str()?.strip_prefix('m')?;
                    Some((number.parse().ok()?, &member["ID"]))
                });
            for (number, id) in listed.chain([(own_number, own)]) {
                if let Some(id) = id.as_str() {
                    ids.insert(number, id.to_owned());
                }
            }
        }
        ids
    }

    /// The calls up to the next start.
    #[must_use]
    pub fn calls(&self) -> Vec<Call> {
        let later = STARTS.iter().map(|start| start.first);
        let end = later.filter(|first| *first > self.first).min();
        let mut all = calls();
        all.retain(|call| (self.first..end.unwrap_or(u64::MAX)).contains(&call.seq));
        all
    }
}

/// A recorded call.
#[derive(Clone, Debug)]
pub struct Call {
    /// Counted from 1.
    pub seq: u64,
    /// The name of the case.
    pub name: String,
    /// The group of related calls.
    pub group: String,
    /// The client port of the member that received the call.
    pub port: u64,
    /// The path of the URL.
    pub path: String,
    /// The complete body. Empty for a stream.
    pub request: String,
    /// The response, or all lines of a stream's response.
    pub responses: Vec<String>,
    /// The HTTP status; 0 for streams.
    pub status: u64,
    /// The messages that the client sent on a stream. Empty for other calls.
    pub stream: Vec<String>,
    /// The whole recorded object.
    pub raw: Value,
}

impl Call {
    /// The ID or token that etcd generated for the recorded response, and the one in another response to this call.
    /// `None` if they are equal.
    #[must_use]
    pub fn generated_id(&self, response: &str) -> Option<(String, String)> {
        let pointer = match &*self.path {
            "/v3/lease/grant" => "/ID",
            "/v3/cluster/member/add" => "/member/ID",
            "/v3/auth/authenticate" => "/token",
            _ => return None,
        };
        let id = |text: &str| -> Option<String> {
            let value: Value = serde_json::from_str(text).ok()?;
            Some(value.pointer(pointer)?.as_str()?.to_owned())
        };
        let recorded = id(&self.responses[0])?;
        let here = id(response)?;
        (recorded != here && recorded.len() > 10).then_some((recorded, here))
    }
}

/// All calls, in order.
///
/// # Panics
/// The recording is damaged.
#[must_use]
pub fn calls() -> Vec<Call> {
    GOLDEN.lines().map(call).collect()
}

fn call(line: &str) -> Call {
    let raw: Value = serde_json::from_str(line).expect("a recorded line is JSON");
    let text = |name: &str| raw[name].as_str().unwrap_or_default().to_owned();
    let texts = |name: &str| -> Vec<String> {
        let list = raw[name].as_array().into_iter().flatten();
        list.map(|one| one.as_str().unwrap_or_default().to_owned())
            .collect()
    };
    let responses = match raw.get("response_text") {
        Some(body) => vec![body.as_str().unwrap_or_default().trim_end().to_owned()],
        None => texts("response_lines"),
    };
    Call {
        seq: raw["seq"].as_u64().expect("a call has a number"),
        name: text("name"),
        group: text("group"),
        port: raw["port"].as_u64().expect("a call has a port"),
        path: text("path"),
        request: restore_body(&text("name"), &text("request")),
        responses,
        status: raw["status"].as_u64().unwrap_or_default(),
        stream: texts("request_stream"),
        raw,
    }
}

/// Restores a body that the recorder truncated. The recorded length confirms the result.
fn restore_body(name: &str, recorded: &str) -> String {
    let Some((prefix, length)) = recorded.split_once("...<") else {
        return recorded.to_owned();
    };
    let put = |key: &str| {
        let key = STANDARD.encode(key);
        format!("{{\"request_put\": {{\"key\": \"{key}\", \"value\": \"dg==\"}}}}")
    };
    let puts = |range: std::ops::Range<u32>| {
        let puts: Vec<String> = range.map(|number| put(&format!("m/{number}"))).collect();
        puts.join(", ")
    };
    let value = |key: &str, bytes: usize| {
        let key = STANDARD.encode(key);
        let value = STANDARD.encode("x".repeat(bytes));
        format!("{{\"key\": \"{key}\", \"value\": \"{value}\"}}")
    };
    let body = match name {
        "big-request" => value("big", 1_600_000),
        "huge-request" => value("big", 3_000_000),
        "txn-too-many-ops" => format!("{{\"success\": [{}]}}", puts(0..129)),
        "txn-128-ops-ok" => {
            let list: Vec<String> = (0..128).map(|n| put(&format!("m/{n:03}"))).collect();
            format!("{{\"success\": [{}]}}", list.join(", "))
        }
        "txn-nested-too-many" => {
            let inner = puts(0..127);
            let outer = put("m/out");
            format!("{{\"success\": [{{\"request_txn\": {{\"success\": [{inner}]}}}}, {outer}]}}")
        }
        _ => value(&name.replace("quota-put-", "q"), 9_000),
    };
    assert!(body.starts_with(prefix), "{name}");
    let digits = length.trim_end_matches(" bytes>");
    assert_eq!(body.len().to_string(), digits, "{name}");
    body
}
