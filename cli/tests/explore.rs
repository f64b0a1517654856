//! `glassraft explore`.

use serde_json::{Value, json};

use crate::process::{output, text};

/// Bounds within which a search takes only a moment.
const SMALL: [&str; 7] = [
    "explore",
    "--terms",
    "1",
    "--entries",
    "1",
    "--messages",
    "0",
];

fn printed(options: &[&str], status: i32) -> String {
    let result = output(&[&SMALL, options].concat(), b"");
    assert_eq!(
        result.status.code(),
        Some(status),
        "{options:?}: {}",
        text(&result.stderr)
    );
    text(if status == 2 {
        &result.stderr
    } else {
        &result.stdout
    })
}

fn answer(options: &[&str], status: i32) -> Value {
    serde_json::from_str(&printed(&[options, &["--format", "json"]].concat(), status)).unwrap()
}

/// Both formats give the number of states and the bounds, and the number of threads changes nothing.
#[test]
fn correct_raft_has_no_violation() {
    let found = answer(&["--jobs", "1"], 0);
    assert_eq!(
        json!([
            found["violation"],
            found["complete"],
            found["bounds"]["terms"]
        ]),
        json!([null, true, 1])
    );
    assert_eq!(found, answer(&["--jobs", "3"], 0));
    let report = printed(&[], 0);
    assert!(
        report.contains(&format!("no violation in {} states", found["states"])),
        "{report}"
    );
    assert!(report.contains("Bounds:  3 nodes, 1 term"), "{report}");
}

/// The storyboard tells the cause, and the link leads to the same violation.
#[test]
fn a_violation_has_a_storyboard_and_a_link() {
    let options = ["--break", "forget-vote,keep-commit-index"];
    let found = answer(&options, 1);
    let report = printed(&options, 1);
    assert_eq!(found["violation"], "Election Safety");
    assert!(report.contains("has forgotten its vote."), "{report}");
    assert_eq!(report.matches("now leads term 1.").count(), 2, "{report}");
    let link = found["link"].as_str().unwrap();
    assert!(report.contains(link), "{report}");
    let replay = output(&["run", link, "--format", "summary"], b"");
    assert_eq!(replay.status.code(), Some(1), "{}", text(&replay.stderr));
}

/// A node that skips terms is said to stand in the one that it wins.
#[test]
fn an_election_is_told_with_its_final_term() {
    let found = answer(&["--terms=3", "--goal=n1 is leader and term >= 3 on n1"], 0);
    let caption = found["steps"][0]["caption"].as_str().unwrap();
    assert!(
        caption.starts_with("n1 starts an election in term 3."),
        "{caption}"
    );
}

/// The captions say both when a message is held back and when it arrives.
#[test]
fn a_delayed_message_is_told() {
    let found = answer(&["--break=count-old-votes", "--terms=2", "--messages=1"], 1);
    let steps = found["steps"].to_string();
    assert!(steps.contains("is delayed."), "{steps}");
    assert!(steps.contains("RequestVote from term 1 reaches"), "{steps}");
}

/// An entry can be lost until its leader has replicated it to a majority.
#[test]
fn a_goal_is_reached_or_ruled_out() {
    let ask = |table| {
        answer(
            &[
                "--logs",
                table,
                "--goal",
                "entry 1 of n1 is lost",
                "--terms=2",
            ],
            0,
        )
    };
    let possible = ask("1 - -");
    let impossible = ask("1 1 -; n1 leads term 1");
    assert_eq!(
        json!([possible["reached"], possible["violation"]]),
        json!([true, null])
    );
    assert_eq!(possible["steps"][2]["nodes"][0]["log"], json!([2]));
    assert_eq!(
        json!([impossible["reached"], impossible["complete"]]),
        json!([false, true])
    );
}

/// A harmful change never looks safe merely because its harm lies outside the search.
#[test]
fn what_was_not_covered_is_said() {
    let found = answer(&["--break", "read-locally,commit-by-counting"], 0);
    assert_eq!(found["unchecked"], json!(["read-locally"]));
    let caveats = found["caveats"].to_string();
    assert!(
        caveats.contains("was not checked") && caveats.contains("is known to violate Lineariz"),
        "{caveats}"
    );
}

/// Nodes can start from this table, although n1 cannot have committed an entry of an earlier term.
#[test]
fn an_impossible_start_is_pointed_out() {
    let table = "--logs=124 124 124 1 13; n1 leads term 4; n1 commit 2";
    let report = printed(
        &[table, "--terms=4", "--entries=3", "--goal=n1 is leader"],
        0,
    );
    assert!(
        report.contains("Correct Raft cannot reach this table."),
        "{report}"
    );
}

/// A search that gives up claims nothing.
#[test]
fn a_spent_budget_is_no_answer() {
    for limit in ["--max-states=50", "--max-memory=1"] {
        let found = answer(&["--terms=4", "--entries=3", "--goal=term >= 5", limit], 3);
        assert_eq!(
            json!([found["violation"], found["reached"], found["complete"]]),
            json!([null, null, false])
        );
    }
}

/// The message names what is wrong.
#[test]
fn bad_input_is_refused() {
    for (option, part) in [
        ("--break=nothing", "no rule `nothing'"),
        ("--break=forget-leases", "etcd"),
        ("--goal=it rains", "--goal"),
        ("--logs=1 % 2", "table"),
        ("--nodes=0", "nodes"),
        ("--nodes=259", "nodes"),
        ("--terms=x", "not a whole number"),
        ("--jobs=0", "--jobs"),
        ("--max-memory=0", "--max-memory"),
    ] {
        let message = printed(&[option], 2);
        assert!(message.contains(part), "{option}: {message}");
    }
}

/// A rule of sections 6 and 7 switches on the steps that it needs, and the answer says if the user switches them off.
#[test]
fn configurations_and_snapshots_are_searched_and_shown() {
    for (change, shown, without, caveat) in [
        (
            "--break=count-removed-leader",
            "now uses the configuration",
            "--reconfigurations=0",
            "No leader begins a membership change",
        ),
        (
            "--break=snapshot-uncommitted",
            "(snapshot through 1)",
            "--snapshots=0",
            "No node takes a snapshot",
        ),
    ] {
        let report = printed(&[change, "--terms=2", "--entries=2"], 1);
        assert!(report.contains(shown), "{report}");
        assert!(printed(&[change, without], 0).contains(caveat));
    }
}

#[test]
fn a_search_from_a_table_first_says_that_it_tries_no_earlier_replies() {
    let table = "11 11 11; n1 leads term 1; n2 n3 term 2";
    let goal = "commit >= 2 on n1 and term = 1 on n1";
    let result = output(
        &[
            "explore",
            "--logs",
            table,
            "--goal",
            goal,
            "--terms",
            "2",
            "--entries",
            "2",
        ],
        b"",
    );
    let printed = text(&result.stdout);
    assert!(
        printed.contains("Unless earlier replies")
            && printed.contains("bounds.\nWhatever its bounds"),
        "{printed}"
    );
}
