//! The order of commands and snapshots on applyCh, and what compaction may remove.

use serde_json::{Value, json};

use super::by_hand::Lab;

/// Node 0 has committed five entries with node 1, in a trace that records snapshots.
fn committed() -> Lab {
    let mut lab = Lab::new().with("", |line| line["version"] = json!(2));
    lab.elect(0, 1, 1, &[]);
    for log in [&[][..], &[1; 5]] {
        lab.save(0, 1, 0, log);
        let call = lab.append((0, 1), 1, &[], log, 0);
        lab.save(1, 1, 0, log);
        lab.answer(call, 1, true);
    }
    lab
}

/// The first entry of a term may be left out only if it can be a no-op entry.
#[test]
fn a_command_is_not_excused_as_a_no_op() {
    let mut lab = committed();
    let line = lab.apply(0, 2);
    assert_eq!(lab.departures(), [(line, "apply-in-order")]);
    for no_op in [json!(null), json!("noop"), json!(-1)] {
        let replace = |command: &mut Value| *command = no_op.clone();
        let verdict = lab
            .with("/args/Entries/0/Command", replace)
            .with("/state/2/0/Command", replace)
            .verdict(&[]);
        assert!(
            verdict.is_clean() && verdict.caveats.concat().contains("MIT's tester"),
            "{verdict:?}"
        );
    }
}

/// A snapshot must neither be overtaken nor take the state machine back, but a tester may ignore covered commands.
#[test]
fn snapshots_take_their_turn() {
    for (steps, wrong) in [
        ("1 snapshot 3 4", None),
        ("snapshot 3 restart 3", None),
        ("1 2 snapshot 3", None),
        ("snapshot 1 2 3", None),
        ("snapshot 1 pass", None),
        ("1 3 snapshot", Some(1)),
        ("3", Some(0)),
        ("1 2 3 snapshot 4", Some(3)),
        ("1 2 3 snapshot 3 4 pass", Some(3)),
        ("snapshot 1", Some(1)),
        ("snapshot 4 5", Some(1)),
        ("snapshot 3 restart 5", Some(3)),
    ] {
        let mut lab = committed();
        lab.call(
            (0, 1),
            "InstallSnapshot",
            &json!({"Term": 1, "LastIncludedIndex": 2, "LastIncludedTerm": 1}),
        );
        let take = |step: &str| match step {
            "snapshot" => lab.event("snapshot", 1, json!({"index": 2})),
            "restart" => lab.event("start", 1, json!({})),
            "pass" => lab.event("end", 1, json!({"failed": false})),
            index => lab.apply(1, index.parse().unwrap()),
        };
        let lines: Vec<_> = steps.split(' ').map(take).collect();
        let expected = wrong.map(|at: usize| (lines[at], "apply-in-order"));
        assert_eq!(lab.departures(), Vec::from_iter(expected), "{steps}");
    }
}

/// A snapshot through index 2 must leave entry 3, whether or not the log has a dummy or indexes.
#[test]
fn compaction_keeps_the_entry_after_the_snapshot() {
    for (has_dummy, has_indexes) in [(false, false), (true, false), (true, true)] {
        for next in [3, 4] {
            let mut lab = committed();
            // Indexes reveal the gap even if the lost entry has been applied.
            for index in 1..=2 + usize::from(has_indexes) {
                lab.apply(0, index);
            }
            let commands = has_dummy
                .then_some(None)
                .into_iter()
                .chain((100 + next..=105).map(Some));
            let log: Value = commands
                .map(|command| json!({"Term": 1, "Command": command}))
                .collect();
            let line = lab.event("save", 0, json!({"state": [1, 0, log]}));
            let written = lab.with("/state/2", |items| {
                if has_indexes {
                    for item in items.as_array_mut().unwrap().iter_mut() {
                        item["Index"] =
                            json!(item["Command"].as_i64().map_or(2, |command| command - 100));
                    }
                }
            });
            let expected = (next == 4).then_some((line, "keep-log-after-snapshot"));
            assert_eq!(
                written.departures(),
                Vec::from_iter(expected),
                "{has_dummy}, {has_indexes}"
            );
        }
    }
}

/// A lab may send its snapshots in AppendEntries.
#[test]
fn a_snapshot_may_travel_with_the_entries() {
    let mut lab = committed();
    let args = json!({"Term": 1, "PrevLogIndex": 5, "PrevLogTerm": 1, "Entries": [], "LeaderCommit": 5, "Snapshot": "90 bytes"});
    let call = lab.call((0, 2), "AppendEntries", &args);
    lab.save(2, 1, -1, &[]);
    lab.answer(call, 1, true);
    let verdict = lab.verdict(&[]);
    assert!(
        verdict.is_clean() && verdict.caveats.concat().contains("same RPC"),
        "{verdict:?}"
    );
}

/// An earlier departure that has done no harm is not named as the reason for a failure.
#[test]
fn a_skipped_entry_explains_more_than_a_cleared_vote() {
    let mut lab = committed();
    lab.save(1, 1, -1, &[1; 5]);
    let call = lab.append((0, 1), 1, &[1; 5], &[], 0);
    lab.answer(call, 1, true);
    let line = lab.apply(0, 3);
    let verdict = lab.verdict(&[]);
    assert_eq!(verdict.departures.len(), 2);
    assert_eq!(verdict.reason().unwrap().line() as usize, line);
}
