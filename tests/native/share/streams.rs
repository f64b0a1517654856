//! Exports of a run with streams: a watcher whose node crashes, a refused watcher, and a lease that
//! is kept alive.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::etcd_api::{
    LeaseGrantRequest, LeaseKeepAliveRequest, Request, StreamRequest, WatchCreateRequest,
};
use glassraft_run::Run;
use glassraft_share::export;
use glassraft_tests::{Lab, create_watch, put, watch};
use glassraft_world::{Action, EventKind, StreamEvent};
use serde_json::Value;

use super::exports::{assert_arrows, assert_clocks, events, exported};

/// Watchers, a lease, a crash and a restart.
fn streaming() -> Run {
    let mut lab = Lab::with_leader(3, 5);
    let leader = lab.leader();
    let node = lab.follower();
    let request = watch("/shelf/4");
    let watcher = lab.act(Action::OpenStream { node, request });
    let refused = create_watch(WatchCreateRequest {
        key: "b".into(),
        range_end: "a".into(),
        ..WatchCreateRequest::default()
    });
    let refused = lab.act(Action::OpenStream {
        node: leader,
        request: refused,
    });
    let grant = Request::LeaseGrant(LeaseGrantRequest { id: 7, ttl: 5 });
    let grant = lab.request(leader, grant);
    lab.outcome(grant).as_ref().as_ref().expect("it is granted");
    let kept = lab.act(Action::OpenStream {
        node: leader,
        request: StreamRequest::LeaseKeepAlive(LeaseKeepAliveRequest { id: 7 }),
    });
    lab.request(leader, put("/shelf/4", "dune\n\""));
    lab.run_for(3_000_000);
    lab.crash(node);
    lab.request(leader, put("/shelf/4", "ubik"));
    lab.run_for(1_000_000);
    lab.restart(node);
    lab.run_for(4_000_000);
    for stream in [watcher, refused, kept] {
        let stream = stream.expect("a stream has a number");
        lab.act(Action::CloseStream { stream });
    }
    lab.run_for(100_000);
    lab.run
}

/// The events of streams, with their names in files and their stream IDs.
fn steps(run: &Run) -> Vec<(u64, &'static str, u64)> {
    let steps = events(run).into_iter();
    steps
        .filter_map(|(id, event)| match &event.kind {
            EventKind::Stream {
                id: stream,
                event: step,
                ..
            } => {
                let name = match step {
                    StreamEvent::Opened(_) => "opened",
                    StreamEvent::Sent(_) => "said",
                    StreamEvent::Received(_) => "heard",
                    StreamEvent::Broke(_) => "broke",
                    StreamEvent::Closed(_) => "closed",
                };
                Some((id.0, name, stream.0))
            }
            _ => None,
        })
        .collect()
}

/// Each stream event is an object with its name, its stream, and its message in the JSON of etcd's
/// gateway.
#[test]
fn steps_of_streams_are_json() {
    let run = streaming();
    let text = exported(&run, |out, events| export::json_lines(out, events));
    let lines: Vec<Value> = text
        .lines()
        .map(|line| serde_json::from_str(line).unwrap_or_else(|e| panic!("{line}: {e}")))
        .collect();
    assert_eq!(lines.len() as u64, run.trace().len());
    let steps = steps(&run);
    for (id, name, stream) in &steps {
        let line = &lines[usize::try_from(*id).expect("it is small")];
        assert_eq!(line["event"], *name, "{line}");
        assert_eq!(line["stream"], *stream, "{line}");
    }
    let names: BTreeSet<&str> = steps.iter().map(|(_, name, _)| *name).collect();
    assert_eq!(names, ["broke", "closed", "heard", "opened", "said"].into());
    let heard: Vec<&Value> = lines
        .iter()
        .filter(|line| line["event"] == "heard")
        .map(|line| &line["heard"]["result"])
        .collect();
    let values: Vec<&Value> = heard
        .iter()
        .filter_map(|line| line["events"].as_array())
        .flatten()
        .map(|event| &event["kv"]["value"])
        .collect();
    // "dune\n\"" and "ubik" in base64.
    assert_eq!(values, ["ZHVuZQoi", "dWJpaw=="]);
    assert!(
        heard
            .iter()
            .any(|line| line["ID"] == "7" && line["TTL"] == "5")
    );
    let reason = "mvcc: watcher range is empty";
    assert!(heard.iter().any(|line| line["cancel_reason"] == reason));
    let broke = lines.iter().find(|line| line["event"] == "broke");
    assert_eq!(
        broke.expect("one breaks")["error"],
        "rpc error: code = Unavailable desc = transport is closing"
    );
}

/// The client is the host of stream events, and their causes order them.
#[test]
fn steps_of_streams_have_clocks() {
    let run = streaming();
    let clocks = assert_clocks(&run);
    for (id, _, _) in steps(&run) {
        let (host, _) = &clocks[usize::try_from(id).expect("it is small")];
        assert_eq!(host, "clients");
    }
}

/// In Perfetto, a stream is a slice that contains its received messages.
#[test]
fn a_stream_is_a_span() {
    let run = streaming();
    let all = assert_arrows(&run);
    let mut open: BTreeMap<String, u64> = BTreeMap::new();
    let mut ended = Vec::new();
    for event in &all {
        let at = event["ts"].as_u64().unwrap_or(0);
        let id = event["id"].to_string();
        match event["ph"].as_str() {
            Some("b") => assert_eq!(open.insert(id, at), None, "{event}"),
            Some("e") => {
                let began = open
                    .remove(&id)
                    .unwrap_or_else(|| panic!("no beginning: {event}"));
                ended.push(at - began);
            }
            _ => {}
        }
    }
    assert!(open.is_empty(), "{open:?} never end");
    let spans = ended.iter().filter(|span| **span >= 8_000_000).count();
    assert_eq!(spans, 3, "the watchers and the lease: {ended:?}");
    for (name, least) in [("heard", 5), ("said", 2), ("broke", 1)] {
        let count = all.iter().filter(|event| event["name"] == name).count();
        let steps = steps(&run);
        let expected = steps.iter().filter(|(_, step, _)| *step == name).count();
        assert!(count == expected && count >= least, "{name}: {count}");
    }
}
