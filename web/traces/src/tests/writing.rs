//! Writes and opens small traces.

use serde_json::{Value, json};

use crate::{Opening, Refusal, Viewer};

/// The four lines after which three nodes run.
pub(super) fn begin(name: &str) -> Vec<Value> {
    let starts = (0..3).map(|node| json!({"ev": "start", "node": node}));
    [json!({"ev": "begin", "nodes": 3, "test": name})]
        .into_iter()
        .chain(starts)
        .collect()
}

/// The four lines of a call that succeeds.
pub(super) fn call(
    id: u64,
    (from, to): (u8, u8),
    rpc: &str,
    args: &Value,
    reply: &Value,
) -> Vec<Value> {
    vec![
        json!({"ev": "send", "node": from, "id": id, "to": to, "rpc": rpc, "args": args}),
        json!({"ev": "recv", "node": to, "id": id}),
        json!({"ev": "reply", "node": to, "id": id, "reply": reply}),
        json!({"ev": "return", "node": from, "id": id, "ok": true}),
    ]
}

pub(super) fn vote(id: u64, candidate: u8, voter: u8) -> Vec<Value> {
    let args = json!({"Term": 1, "LastLogIndex": 0, "LastLogTerm": 0});
    call(
        id,
        (candidate, voter),
        "RequestVote",
        &args,
        &json!({"Term": 1, "VoteGranted": true}),
    )
}

/// Node 0 replicates so many entries to node 1.
pub(super) fn append(id: u64, count: u64) -> Vec<Value> {
    let entries: Vec<Value> = (0..count)
        .map(|command| json!({"Term": 1, "Command": command}))
        .collect();
    let args = json!({"Term": 1, "PrevLogIndex": 0, "PrevLogTerm": 0, "Entries": entries, "LeaderCommit": 0});
    call(
        id,
        (0, 1),
        "AppendEntries",
        &args,
        &json!({"Term": 1, "Success": true}),
    )
}

pub(super) fn text(parts: &[Vec<Value>]) -> String {
    parts
        .iter()
        .flatten()
        .map(|event| event.to_string() + "\n")
        .collect()
}

pub(super) fn open(parts: &[Vec<Value>]) -> Viewer {
    read(&text(parts), "").unwrap()
}

pub(super) fn read(whole: &str, fragment: &str) -> Result<Viewer, Refusal> {
    let mut opening = Opening::new(whole.len() as f64, fragment)?;
    opening.feed(whole.as_bytes())?;
    opening.finish()
}

/// Copies of these events with a time of `ms` milliseconds.
pub(super) fn at(ms: u64, events: &[Value]) -> Vec<Value> {
    let mut timed = events.to_vec();
    for event in &mut timed {
        event["t"] = json!(ms * 1_000);
    }
    timed
}

pub(super) fn end(ms: u64, failed: bool) -> Vec<Value> {
    at(ms, &[json!({"ev": "end", "failed": failed})])
}
