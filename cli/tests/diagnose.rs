//! `glassraft diagnose`.

use std::io::Write as _;

use flate2::Compression;
use flate2::write::GzEncoder;
use serde_json::{Value, json};

use crate::process::{output, text};

/// Node 2 lacks the committed entry of term 2, and node 0 votes for its longer log in line 36.
const TRACE: &str = include_str!("longest-log.jsonl");

fn printed(arguments: &[&str], input: &[u8], status: i32) -> String {
    let result = output(&[&["diagnose"], arguments].concat(), input);
    let all = text(&result.stdout) + &text(&result.stderr);
    assert_eq!(result.status.code(), Some(status), "{all}");
    all
}

/// The trace in version 2, with the tester's verdict.
fn ended(trace: &str, has_failed: bool) -> String {
    let end = json!({"ev": "end", "failed": has_failed});
    format!("{}{end}\n", trace.replace("\"version\":1", "\"version\":2"))
}

/// The report begins as the tutorial shows it, and goes on to the rule change and the violated property.
#[test]
fn the_report_is_that_of_the_tutorial() {
    let tutorial = include_str!("../../docs/debugging-a-lab.md");
    let shown = tutorial
        .split("```text\n")
        .nth(1)
        .and_then(|rest| rest.split("```").next());
    let report = printed(&["-"], ended(TRACE, true).as_bytes(), 1);
    assert!(report.starts_with(shown.unwrap()), "{report}");
    assert!(report.contains("glassraft open '#change=vote-for-longest-log'"));
    assert!(
        report.contains("property is Leader Completeness"),
        "{report}"
    );
}

/// A compressed trace gives the same JSON as a plain one, even if its checksum is cut off.
#[test]
fn json_names_the_line_the_node_and_the_rule() {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(TRACE.as_bytes()).unwrap();
    let packed = encoder.finish().unwrap();
    for input in [TRACE.as_bytes(), &packed, &packed[..packed.len() - 4]] {
        let found: Value = serde_json::from_str(&printed(&["--format", "json"], input, 1)).unwrap();
        let first = &found["departures"][0];
        assert_eq!(
            json!([first["line"], first["node"], first["rule"]]),
            json!([36, 0, "up-to-date-log"])
        );
        assert_eq!(found["violations"][0]["property"], "Leader Completeness");
    }
}

/// A clean result says what was checked, what a trace cannot show, and where it was cut off.
#[test]
fn a_clean_trace_exits_with_0() {
    let report = printed(&["-"], &TRACE.as_bytes()[..1000], 0);
    for part in [
        "No departure",
        "is cut off",
        "The checks cover",
        "cannot show",
    ] {
        assert!(report.replace('\n', " ").contains(part), "{report}");
    }
}

/// An unknown field is an error that the flag resolves.
#[test]
fn unreadable_input_exits_with_2() {
    let renamed = TRACE.replace("\"Entries\"", "\"Batch\"");
    assert!(printed(&["-"], renamed.as_bytes(), 2).contains("--field Entries=Batch"));
    assert!(printed(&["--field", "Entries=Batch", "-"], renamed.as_bytes(), 1).contains("line 36"));
    assert!(printed(&["--field", "Batch", "-"], b"", 2).contains("Entries=Batch"));
    assert!(printed(&["-"], b"PASS\n", 2).contains("standard input: line 1"));
}

/// A file beyond the limit is refused by its size, without being read.
#[test]
fn a_huge_file_is_refused() {
    let file = tempfile::NamedTempFile::new().unwrap();
    file.as_file().set_len((512 << 20) + 1).unwrap();
    assert!(printed(&[file.path().to_str().unwrap()], b"", 2).contains("limit of 512 MiB"));
}

/// Among several files, the failed test comes first, and the mistake that all tests share is told once.
#[test]
fn a_summary_covers_several_files() {
    let file = tempfile::NamedTempFile::new().unwrap();
    let passing = ended(TRACE, false).replace("TestRejoin", "TestLucky");
    std::fs::write(&file, passing.repeat(18)).unwrap();
    let path = file.path().to_str().unwrap();
    let failing = ended(TRACE, true);
    let report = printed(&[path, "-"], failing.as_bytes(), 1);
    assert!(
        report.starts_with("Of 19 tests, 1 failed and 18 passed."),
        "{report}"
    );
    assert!(report.find("- TestRejoin failed.").unwrap() < report.find("TestLucky").unwrap());
    assert_eq!(report.matches("granted its vote").count(), 1, "{report}");
    assert!(report.contains("18 other tests (TestLucky)") && !report.contains("got away"));
    let found: Value = serde_json::from_str(&printed(
        &["--format", "json", path, "-"],
        failing.as_bytes(),
        1,
    ))
    .unwrap();
    let last = &found["tests"][18];
    assert_eq!(json!([last["file"], last["outcome"]]), json!([2, "failed"]));
}

/// A weak sign in an old trace needs `--failed`, with which the test counts as failed.
#[test]
fn the_user_can_say_that_a_test_failed() {
    let line = TRACE
        .lines()
        .position(|text| text.contains("recv"))
        .unwrap()
        + 1;
    let start: String = TRACE.split_inclusive('\n').take(line).collect();
    let observed = |arguments: &[&str], status| {
        serde_json::from_str::<Value>(&printed(arguments, start.as_bytes(), status)).unwrap()["observations"].take()
    };
    assert_eq!(observed(&["--format", "json"], 0), json!([]));
    let first = &observed(&["--format", "json", "--failed"], 1)[0];
    assert_eq!(
        json!([first["line"], first["kind"], first["possibility"]]),
        json!([line, "open-handler", true])
    );
}
