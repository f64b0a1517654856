//! The format of a trace, and files as people have them.

use glassraft_diagnosis::{Rule, Test, is_trace};
use glassraft_sample::{sample, seed, shuffled};
use serde_json::json;

use super::by_hand::{Lab, read};

const MANUAL: &str = include_str!("../../../docs/formats.md");

/// A trace in which node 1 votes for an empty log, and the line of that vote.
fn with_mistake() -> (String, u32) {
    let mut lab = Lab::working();
    lab.save(2, 2, 2, &[]);
    let call = lab.ask((2, 1), 2, &[]);
    lab.save(1, 2, 2, &[1, 1]);
    let line = lab.answer(call, 2, true);
    (lab.text(), line.try_into().unwrap())
}

fn first_departures(text: &str, names: &[&str]) -> Vec<(u32, Rule)> {
    let trace = read(text.as_bytes(), names).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let first = |test: &Test| test.judge().departures.first().map(|of| (of.line, of.rule));
    trace.tests.iter().filter_map(first).collect()
}

/// The manual's example has eleven lines, and is a clean trace.
#[test]
fn the_example_is_a_clean_trace() {
    let example: Vec<_> = MANUAL
        .lines()
        .filter(|line| line.starts_with("{\"t\""))
        .collect();
    assert_eq!(example.len(), 11);
    assert!(is_trace(example[0].as_bytes()) && !is_trace(b"{\"version\":1}"));
    assert_eq!(first_departures(&example.join("\n"), &[]), []);
}

/// Other spellings, line ends and spaces, and an enumeration for success, change nothing.
#[test]
fn the_same_trace_may_be_written_differently() {
    let (text, line) = with_mistake();
    let unsaved: String = text
        .lines()
        .map(|of| {
            if of.contains("\"save\"") {
                "\n".to_owned()
            } else {
                format!("{of}\n")
            }
        })
        .collect();
    for variant in [
        format!("\u{feff}{}", text.replace('\n', "\r\n")),
        text.replace(',', ", ").replace(':', ": ") + "\n\n",
        text.replace("\"args\":{\"Term", "\"args\":{\"LeaderTerm")
            .replace("Entries\":", "logs\":"),
        text.replace("LastLog", "candidate_last_log_")
            .replace("VoteGranted", "Voted"),
        text.replace("\"Term\":1,\"Command\"", "\"CommandTerm\":1,\"Data\""),
        unsaved.replace("\"VoteGranted\":true", "\"VoteGranted\":\"yes\""),
        unsaved.replace("\"Success\":true", "\"Err\":3"),
    ] {
        assert_eq!(
            first_departures(&variant, &[]),
            [(line, Rule::UpToDate)],
            "{variant}"
        );
    }
}

/// Each test of a file is judged on its own, and lines count through the file.
#[test]
fn a_file_may_have_several_tests() {
    let clean = Lab::working().text();
    let (text, line) = with_mistake();
    let offset = u32::try_from(clean.lines().count()).unwrap();
    assert_eq!(
        first_departures(&format!("{clean}{text}{clean}"), &[]),
        [(offset + line, Rule::UpToDate)]
    );
}

/// An unknown name is reported with the flag that resolves it.
#[test]
fn a_field_can_be_named() {
    let (text, line) = with_mistake();
    let renamed = text.replace("LastLogTerm", "PrefixTerm");
    let error = read(renamed.as_bytes(), &[]).unwrap_err();
    assert_eq!(error.line, Some(6));
    assert!(
        error.reason.contains("--field LastLogTerm=PrefixTerm"),
        "{error}"
    );
    assert_eq!(
        first_departures(&renamed, &["lastLogTerm=PrefixTerm"]),
        [(line, Rule::UpToDate)]
    );
    let waived = read(renamed.as_bytes(), &["LastLogTerm="]).unwrap().tests[0].judge();
    assert!(waived.is_clean() && waived.caveats.concat().contains("lack LastLogTerm"));
}

/// Repeated entries are read as if they were written out, also at another index, where they contradict the first.
#[test]
fn entries_can_be_repeated_by_number() {
    let first = json!([{"Term": 1, "Command": 103}, {"Term": 1, "Command": 104}]);
    for (previous, repeated, expected) in [
        (2, [0, 2], Ok(None)),
        (3, [1, 1], Ok(None)),
        (3, [0, 2], Ok(Some("send-own-log"))),
        (2, [1, 2], Err(())),
    ] {
        let mut lab = Lab::working();
        for (index, items) in [(2, first.clone()), (previous, json!([repeated]))] {
            let args = json!({"Term": 1, "PrevLogIndex": index, "PrevLogTerm": 1, "Entries": {"items": items}, "LeaderCommit": 0});
            lab.call((0, 2), "AppendEntries", &args);
        }
        let found =
            read(lab.text().as_bytes(), &[]).map(|_| lab.departures().first().map(|of| of.1));
        assert_eq!(found.map_err(drop), expected, "{previous}, {repeated:?}");
    }
}

/// A file may end anywhere after its first line, and the mistake is found as soon as its line is whole.
#[test]
fn a_trace_may_be_cut_off() {
    let (text, line) = with_mistake();
    for end in text.find('\n').unwrap()..text.len() {
        let trace =
            read(&text.as_bytes()[..end], &[]).unwrap_or_else(|error| panic!("{end}: {error}"));
        let whole = u32::try_from(text[..=end].matches('\n').count()).unwrap();
        let is_inside = !text[end - 1..=end].contains('\n');
        assert_eq!(trace.cut_line, is_inside.then_some(whole + 1), "{end}");
        assert_eq!(trace.tests[0].judge().is_clean(), whole < line, "{end}");
    }
}

/// What is not a trace is refused with its line and the reason.
#[test]
fn bad_input_says_what_and_where() {
    let begin = r#"{"ev":"begin","nodes":3}"#;
    for (text, message) in [
        (String::new(), "the trace contains no test"),
        (
            "Test (3A): initial election".to_owned(),
            "line 1: this is not an event",
        ),
        (
            r#"{"ev":"start","node":0}"#.to_owned(),
            "line 1: a trace must start with",
        ),
        (
            r#"{"ev":"begin","nodes":3,"version":3}"#.to_owned(),
            "needs a newer Glassraft",
        ),
        (
            format!("{begin}\n{{\"ev\":\"start\",\"node\":3}}"),
            "line 2: there is no node 3",
        ),
        (
            format!("{begin}\n{{\"ev\":\"tick\",\"node\":0}}"),
            "line 2: `tick' is not one of",
        ),
        (
            format!("{begin}\n{{\"ev\":\"st\n{begin}"),
            "line 2: the JSON on this line is incomplete",
        ),
        (
            format!("{begin}\n{}", " ".repeat(17 << 20)),
            "line 2: the line is longer than 16 MiB",
        ),
    ] {
        let error = read(text.as_bytes(), &[]).unwrap_err().to_string();
        assert!(error.contains(message), "{error}");
    }
}

/// Whatever numbers a lab writes, and whichever line is lost, the trace is judged or refused without a panic.
#[test]
fn no_number_causes_a_panic() {
    let (text, _) = with_mistake();
    let digits = text
        .match_indices(|sign: char| sign.is_ascii_digit())
        .map(|(at, _)| at);
    let values = [
        "-1",
        "0",
        "7",
        "2147483647",
        "9007199254740992",
        "-9223372036854775808",
        "null",
        "[]",
    ];
    let changed = digits
        .flat_map(|at| values.map(|value| format!("{}{value}{}", &text[..at], &text[at + 1..])));
    let shortened = text.lines().map(|line| text.replacen(line, "", 1));
    let mut judged = 0;
    for variant in sample(600, shuffled(changed.chain(shortened))) {
        println!("seed {}: {variant}", seed());
        for test in read(variant.as_bytes(), &[])
            .iter()
            .flat_map(|trace| &trace.tests)
        {
            let lines = test.judge().departures.into_iter().map(|of| of.line);
            assert!(lines.is_sorted());
            assert_eq!(test.moment(u32::MAX).len(), test.nodes);
            assert!(
                test.events
                    .iter()
                    .all(|event| test.describe(event).ends_with('.'))
            );
            judged += 1;
        }
    }
    assert!(judged > 0, "seed {}", seed());
}

/// One error names all unknown fields, and suggests a name only if its words fit.
#[test]
fn suggested_names_fit_their_fields() {
    let ours = ["Entries", "PrevLogIndex", "PrevLogTerm", "LeaderCommit"];
    for (theirs, is_telling) in [
        (
            [
                "FreshEntries",
                "IndexBeforeEntries",
                "TermBeforeEntries",
                "LastCommittedLogIndex",
            ],
            true,
        ),
        (["Load", "Anchor", "Age", "SafeIndex"], false),
    ] {
        let pairs = || ours.into_iter().zip(theirs);
        let text = pairs().fold(Lab::working().text(), |old, (field, name)| {
            old.replace(&format!("{field:?}"), &format!("{name:?}"))
        });
        let error = read(text.as_bytes(), &[]).unwrap_err();
        for (field, name) in pairs() {
            let flag = format!("--field {field}={}", if is_telling { name } else { "NAME" });
            assert!(error.reason.contains(&flag), "{error}");
        }
    }
}
