//! `glassraft soak` as a child process.

use crate::process::{output, text};

#[test]
fn random_runs_keep_all_promises() {
    let arguments = ["soak", "--seeds", "0..8", "--events", "1000", "--jobs", "2"];
    let output = output(&arguments, b"");
    let stdout = text(&output.stdout);
    let number = |name: &str| -> u64 {
        let line = stdout.lines().find(|line| line.starts_with(name));
        let number = line.and_then(|line| line.split_whitespace().next_back());
        number
            .and_then(|number| number.parse().ok())
            .expect("the summary has the number")
    };
    assert_eq!(output.status.code(), Some(0), "{stdout}");
    assert_eq!(number("runs"), 8);
    assert!(number("events") >= 8_000);
    assert!(number("judged operations") > 8);
    assert!(number("recoveries") >= 8);
    assert_eq!(number("broken promises"), 0);
}

#[test]
fn invalid_seeds_are_named() {
    for seeds in ["7", "5..5", "a..b"] {
        let output = output(&["soak", "--seeds", seeds], b"");
        let stderr = text(&output.stderr);
        assert!(
            stderr.contains(&format!("`{seeds}' is not a range")),
            "{stderr}"
        );
        assert_eq!(output.status.code(), Some(2));
    }
}
