//! `glassraft soak` as a child process.

use crate::process::{glassraft, output, text};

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
    assert_eq!(number("violations"), 0);
}

/// In both runs, the cluster is quiet at some moment between the last necessary action and the violation.
#[test]
fn a_saved_file_and_its_link_show_the_violation_in_a_plain_replay() {
    let folder = tempfile::tempdir().unwrap();
    for seeds in ["10..11", "11..12"] {
        let rule = "drop-watch-event";
        let soak = glassraft(&["soak", "--seeds", seeds, "--break", rule, "--format=json"])
            .current_dir(&folder)
            .output()
            .unwrap();
        let summary: serde_json::Value = serde_json::from_slice(&soak.stdout).unwrap();
        let finding = &summary["findings"][0];
        for source in ["file", "link"] {
            let replay = glassraft(&["run", finding[source].as_str().unwrap()])
                .current_dir(&folder)
                .output()
                .unwrap();
            assert_eq!(replay.status.code(), Some(1), "the {source} of {seeds}");
        }
    }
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
