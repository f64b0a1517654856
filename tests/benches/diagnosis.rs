//! The time and memory for diagnosing a trace, beside those for parsing its JSON. `cargo xtask bench diagnosis` runs it.

use std::fmt::Write as _;
use std::hint::black_box;
use std::time::Instant;

use glassraft_diagnosis::{FieldNames, Reader};
use peak_alloc::PeakAlloc;

#[global_allocator]
static MEMORY: PeakAlloc = PeakAlloc;

const NODES: usize = 5;

/// How many entries each leader appends.
const ENTRIES_PER_TERM: usize = 50;

/// A correct run in which the nodes take turns to lead, and replicate one entry at a time. Each request also repeats
/// up to `repeated` entries that the follower already has.
fn trace(bytes: usize, repeated: usize) -> String {
    let mut text = format!("{{\"ev\":\"begin\",\"nodes\":{NODES}}}\n");
    let mut id = 0;
    let mut log = Vec::new();
    let mut terms = vec![0];
    for term in 1.. {
        let leader = term % NODES;
        for round in 0..=ENTRIES_PER_TERM {
            let kept = log.len();
            let first = log.len().saturating_sub(repeated);
            let (rpc, args, result) = if round == 0 {
                (
                    "RequestVote",
                    format!(r#""LastLogIndex":{kept},"LastLogTerm":{}"#, terms[kept]),
                    "VoteGranted",
                )
            } else {
                log.push(format!(
                    r#"{{"Term":{term},"Command":{}}}"#,
                    (1_u64 << 60) + kept as u64
                ));
                terms.push(term);
                let entries = log[first..].join(",");
                let previous = format!(r#""PrevLogIndex":{first},"PrevLogTerm":{}"#, terms[first]);
                (
                    "AppendEntries",
                    format!(r#"{previous},"Entries":[{entries}],"LeaderCommit":{kept}"#),
                    "Success",
                )
            };
            let state = format!(
                r#""state":[{term},{leader},{{"keep":{kept},"add":[{}]}}]"#,
                log[kept..].concat()
            );
            let mut line = |kind: &str, node: usize, fields: &str| {
                let at = text.len();
                writeln!(text, r#"{{"t":{at},"ev":"{kind}","node":{node},{fields}}}"#)
                    .expect("a string has room");
            };
            line("save", leader, &state);
            for node in (0..NODES).filter(|node| *node != leader) {
                id += 1;
                line(
                    "send",
                    leader,
                    &format!(
                        r#""id":{id},"to":{node},"rpc":"{rpc}","args":{{"Term":{term},{args}}}"#
                    ),
                );
                line("recv", node, &format!(r#""id":{id}"#));
                line("save", node, &state);
                line(
                    "reply",
                    node,
                    &format!(r#""id":{id},"reply":{{"Term":{term},"{result}":true}}"#),
                );
                line("return", leader, &format!(r#""id":{id},"ok":true"#));
            }
            if text.len() >= bytes {
                return text;
            }
        }
    }
    text
}

fn shortest(work: impl Fn()) -> f64 {
    let once = |_| {
        let start = Instant::now();
        work();
        start.elapsed().as_secs_f64()
    };
    (0..3).map(once).fold(f64::INFINITY, f64::min)
}

fn diagnose(text: &str) {
    let mut reader = Reader::new(FieldNames::default());
    reader.feed(text.as_bytes()).expect("the trace is valid");
    let verdict = reader.finish().expect("the trace is whole").tests[0].judge();
    assert!(
        verdict.is_clean() && verdict.caveats.is_empty(),
        "{verdict:?}"
    );
}

fn main() {
    for (name, repeated) in [("short lines", 0), ("100 entries in each request", 100)] {
        let small = trace(5_000_000, repeated);
        let large = trace(50_000_000, repeated);
        let parsing = shortest(|| {
            for line in large.lines() {
                black_box(serde_json::from_str::<serde_json::Value>(line).expect("it is JSON"));
            }
        });
        let before = MEMORY.current_usage();
        MEMORY.reset_peak_usage();
        let [short, long] = [&small, &large].map(|text| shortest(|| diagnose(text)));
        println!(
            "50 MB, {name}: {long:.2} s, {:.1} times the parsing and {:.1} times 5 MB, in {} MB",
            long / parsing,
            long / short,
            (MEMORY.peak_usage() - before) / 1_000_000
        );
    }
}
