//! `glassraft experiment`.

use glassraft_run::Run;
use glassraft_share::{Start, link};
use serde_json::{Value, json};

use crate::process::{output, text};

fn printed(line: &str, status: i32) -> String {
    let words = Vec::from_iter(["experiment"].into_iter().chain(line.split_whitespace()));
    let result = output(&words, b"");
    assert_eq!(
        result.status.code(),
        Some(status),
        "{line}: {}",
        text(&result.stderr)
    );
    text(if status == 2 {
        &result.stderr
    } else {
        &result.stdout
    })
}

fn figures(line: &str) -> Value {
    serde_json::from_str(&printed(&format!("{line} --format json"), 0)).unwrap()
}

/// The first of four timeouts from 150 to 300 ms expires after 180 ms on average, and the votes take another 20.
#[test]
fn a_failover_has_its_figures_at_the_top_level() {
    let found = figures(
        "failover --nodes 5 --down 1 --timeout 150..300 --delay 10 --disk 0 --trials 1000 --seed 1",
    );
    for (field, expected) in [
        ("split_vote_rate", 0.01..0.04),
        ("median_ms", 190.0..200.0),
        ("mean_ms", 198.0..210.0),
    ] {
        assert!(
            expected.contains(&found[field].as_f64().unwrap()),
            "{found}"
        );
    }
    assert_eq!(found["unfinished"], 0);
    assert_eq!(
        found,
        figures("http://localhost/#experiment=failover&amp;nodes=5")
    );
}

/// Every trial has the same measure with any number of threads, and another one with another seed.
#[test]
fn only_the_seed_changes_the_trials() {
    for (name, series) in [("failover", 1), ("write-cost", 42), ("data-centres", 9)] {
        let csv = |options| printed(&format!("{name} --trials 35 --format csv {options}"), 0);
        let alone = csv("--jobs 1");
        let widths = Vec::from_iter(alone.lines().map(|line| line.split(',').count()));
        assert_eq!(widths, vec![widths[0]; 1 + 35 * series]);
        assert_eq!(alone, csv("--jobs 3"));
        assert_ne!(alone, csv("--seed 2"));
    }
}

/// Trials without a leader appear in each format, and yield no made-up time.
#[test]
fn unfinished_trials_are_shown() {
    let line = "failover --timeout 150..150 --trials 3";
    let found = figures(line);
    let fields = ["unfinished", "split_vote_rate", "median_ms", "mean_ms"];
    assert_eq!(
        json!(fields.map(|field| &found[field])),
        json!([3, 1.0, null, null])
    );
    assert!(printed(line, 0).contains("no result within 10000 ms"));
    assert_eq!(
        printed(&format!("{line} --format csv"), 0)
            .matches(",false,,")
            .count(),
        3
    );
    assert!(printed("figure-16-top --trials 3", 0).contains("over 10000"));
}

#[test]
fn the_figures_of_the_paper_come_with_their_caveats() {
    for (name, is_cited) in [("figure-16-bottom", true), ("failover", false)] {
        let report = printed(&format!("{name} --trials 3"), 0);
        for caveat in ["fitted", "too short a log"] {
            assert_eq!(report.contains(caveat), is_cited, "{report}");
        }
    }
}

/// The link to the slowest trial gets its leader at the reported time.
#[test]
fn a_link_shows_the_reported_trial() {
    let found = figures("failover --trials 50");
    let address = printed(&format!("failover --link {}", found["slowest_trial"]), 0);
    let mut run = Run::replay(&link::decode(address.trim(), Start::default()).unwrap()).unwrap();
    while run.frame().leader().is_none() {
        run.step_until(10_000_000).unwrap();
    }
    assert_eq!(found["slowest_ms"], run.now() as f64 / 1_000.0);
}

/// Each message says what would be allowed.
#[test]
fn impossible_settings_are_refused() {
    for (line, expected) in [
        ("", "NAME is missing"),
        ("fail", "failover, write-cost"),
        ("failover --down 3", "no majority is left"),
        ("failover --delay -1", "from 0 to 1500"),
        ("failover --trials 99999999999", "from 1 to 1000000"),
        ("failover --jobs 0", "from 1 to 256"),
        ("failover --link 0", "from 1 to 1000"),
        ("write-cost --down 1", "no setting “down”"),
        ("experiment=failover --nodes 3", "its own settings"),
    ] {
        let message = printed(line, 2);
        assert!(message.contains(expected), "{line}: {message}");
    }
}
