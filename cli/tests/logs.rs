//! `glassraft logs`, and tables as the start of other subcommands.

use serde_json::{Value, json};

use crate::process::{output, text};

fn printed(arguments: &[&str], input: &[u8]) -> String {
    let result = output(arguments, input);
    assert_eq!(result.status.code(), Some(0), "{}", text(&result.stderr));
    text(&result.stdout)
}

/// The three answers for a table.
fn answers(words: &[&str], input: &[u8]) -> Value {
    let arguments = [&["logs"], words, &["--format", "json"]].concat();
    let all: Value = serde_json::from_str(&printed(&arguments, input)).unwrap();
    json!([all["possible"], all["can_win"], all["safe_prefix"]])
}

/// The table can come in one argument, in several, or on standard input.
#[test]
fn a_table_is_read_however_it_is_given() {
    let table = "1122224 1113 11222 1 112222";
    let expected = json!([true, [1, 2, 5], 2]);
    assert_eq!(answers(&[table], b""), expected);
    assert_eq!(
        answers(&table.split(' ').collect::<Vec<_>>(), b""),
        expected
    );
    let marked = format!("\u{feff}{}\r\n", table.replace(' ', "\r\n"));
    let utf16: Vec<u8> = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
    assert_eq!(answers(&["-"], marked.as_bytes()), expected);
    assert_eq!(answers(&["-"], &utf16), expected);
    for words in [
        &["- 11 11"][..],
        &["-", "11", "11"],
        &["", "11", "11"],
        &["-", "1 1", "1 1"],
    ] {
        assert_eq!(answers(words, b""), json!([true, [2, 3], 2]), "{words:?}");
    }
    assert_eq!(answers(&["-", "-", "-"], b""), json!([true, [1, 2, 3], 0]));
}

/// An impossible table is an answer, which names the property and marks the cells.
#[test]
fn an_impossible_table_is_an_answer() {
    assert_eq!(answers(&["113 123 1"], b""), json!([false, null, null]));
    let report = printed(&["logs", "113 123 1"], b"");
    assert!(
        report.contains("1 [2] 3") && report.contains("Matching"),
        "{report}"
    );
    assert!(!report.contains("Who can become leader?"), "{report}");
}

/// A table with a leader also gets the requests with which it repairs each follower.
#[test]
fn the_text_tells_the_repairs() {
    let report = printed(&["logs", "1144 1222 11; n1 leads"], b"");
    let repair = "n2 refuses (4,4), (3,4) and (2,1), accepts (1,1) and ends with 1144.";
    assert!(report.contains(repair), "{report}");
}

/// The text has the three answers, their assumption and examples.
#[test]
fn the_text_explains_the_answers() {
    let report = printed(&["logs", "12", "12", "13"], b"");
    for part in [
        "read as `12 12 13'",
        "needs a leader in term 4",
        "n1 can win, with the vote of n2.",
        "assumes that all nodes restart",
        "Entry 1 is certain to survive.",
        "how entry 2 of term 2 can be lost",
    ] {
        assert!(report.contains(part), "{part}: {report}");
    }
}

/// `exec` and `run` start from a table.
#[test]
fn other_subcommands_start_from_a_table() {
    let lines = b"expect no leader\nshow --logs\ncampaign n2\nuntil logs = 12 12 12\n";
    let session = printed(&["exec", "--logs", "- 12 12"], lines);
    assert_eq!(session.matches("[exit 0]").count(), 4, "{session}");
    assert!(session.contains("\n- 12 12\n"), "{session}");
    printed(
        &["run", "#logs=-+12+12", "--until", "log n1 = 12", "--hash"],
        b"",
    );
}

/// The leader of a table sends nothing, so it does not learn of an election in which it is not asked.
#[test]
fn a_table_can_start_in_manual_mode() {
    let lines = b"stand n2 asks n3\nrun 5s\nexpect leaders = 2\n";
    let session = printed(
        &["exec", "--manual", "--logs", "11 11 1; n1 leads term 1"],
        lines,
    );
    assert_eq!(session.matches("[exit 0]").count(), 3, "{session}");
}

/// The answers include what the leader may commit, and lines that lead to the table.
#[test]
fn a_history_comes_with_its_script() {
    let table = "1133 113 113 11 1; n1 leads term 3; n1 commit 2";
    assert!(
        printed(&["logs", table], b"")
            .contains("What may n1 commit with these replicas?\n  Entries 1 to 3.")
    );
    let all: Value =
        serde_json::from_str(&printed(&["logs", table, "--format=json"], b"")).unwrap();
    assert_eq!(all["may_commit"], 3);
    let lines = format!(
        "{}expect leader n1 and commit = 2 on n1\n",
        all["script"].as_str().unwrap()
    );
    let session = printed(&["exec", "--manual"], lines.as_bytes());
    assert_eq!(
        session.matches("[exit 0]").count(),
        lines.lines().count(),
        "{session}"
    );
}

/// Input that cannot be used gives a reason and the status 2.
#[test]
fn bad_input_is_explained() {
    for (arguments, reason) in [
        (&["logs"][..], "TABLE is missing"),
        (&["logs", "-"], "standard input"),
        (&["exec", "--manual", "--system=etcd"], "--system raft"),
        (&["logs", "12 1~ 1"], "cannot be read"),
        (&["logs", "1 1 1 1 1 1 1 1 1 1"], "9"),
        (&["logs", "1", "--formt", "json"], "did you mean `--format'"),
        (&["exec", "--logs", "113 123 1"], "differ at entry 2"),
        (&["exec", "--logs", "1 1 1 1 1 1 1 1 1 1"], "9"),
        (
            &["exec", "--logs", "1 1 1", "--nodes", "5"],
            "the table has 3 nodes",
        ),
        (
            &["exec", "--logs", "1 1 1", "--system", "etcd"],
            "--system raft",
        ),
        (&["run", "#logs=113+123+1"], "differ at entry 2"),
    ] {
        let result = output(arguments, b"");
        let error = text(&result.stderr);
        assert!(error.contains(reason), "{arguments:?}: {error}");
        assert_eq!(
            (result.status.code(), result.stdout.len()),
            (Some(2), 0),
            "{arguments:?}"
        );
    }
}

/// `--break` takes the rules of the chosen system, and points to the other system for the rest.
#[test]
fn rules_are_broken_on_the_command_line() {
    let exec = ["exec", "--logs", "111 12 12; n2 commit 2", "--break"];
    let changed = [&exec[..], &["keep-tail,vote-for-longest-log"]].concat();
    let result = output(&changed, b"stand n1\n");
    assert_eq!(result.status.code(), Some(1));
    assert!(text(&result.stderr).contains("Leader Completeness"));
    let names = printed(&["soak", "--system", "raft", "--break", "list"], b"");
    assert!(names.contains("\nvote-twice") && !names.contains("read-by-lease"));
    let mut lines = names.lines();
    let listed = lines.find(|line| line.starts_with("stand-once ")).unwrap();
    assert!(listed.contains("can stop progress  That can happen if"));
    assert!(listed.contains("states within these bounds"));
    assert_eq!(printed(&[&exec[..], &["list"]].concat(), b""), names);
    let real = printed(&[&exec[..], &["real-bugs"]].concat(), b"");
    assert!(real.starts_with("forget-vote ") && !real.contains("vote-twice"));
    assert!(real.lines().all(|line| line.contains(": https://")));
    for (line, reason) in [
        ("exec --break vote-twice", "only with --system raft"),
        ("exec --break real-bugs", "only be used with --system raft"),
        (
            "soak --system raft --break read-by-lease",
            "only with --system etcd",
        ),
        (
            "exec --system redis --break forget-vote",
            "etcd or --system raft",
        ),
    ] {
        let refused = output(&line.split(' ').collect::<Vec<_>>(), b"");
        assert_eq!(refused.status.code(), Some(2), "{line}");
        assert!(text(&refused.stderr).contains(reason), "{line}");
    }
}

#[test]
fn configurations_snapshots_and_the_ranking_are_reported() {
    let joint = "12 1 1 12 -; entry 2 is {1,2,3}+{3,4,5}";
    let all: Value =
        serde_json::from_str(&printed(&["logs", joint, "--format", "json"], b"")).unwrap();
    assert_eq!(all["can_win"], json!([1, 2, 3, 4]));
    assert_eq!(all["ranking"], json!([[1, 4], [2, 3], [5]]));
    assert_eq!(
        all["majorities"][1]["needs"],
        json!([{"members": [1, 2, 3], "needed": 2, "votes": [2, 3]}])
    );
    printed(
        &["exec", "--manual", "--nodes", "5"],
        all["script"].as_str().unwrap().as_bytes(),
    );
    for (table, part) in [
        (joint, "{n1, n2, n3} + {n3, n4, n5}"),
        ("1133; matchIndex 4 3 2 0", "Entries 1 to 3."),
        ("snapshot(110,2) snapshot(100,2) ?", "index  100  110\n"),
        ("1124 113 11222", "n1 > n2 > n3"),
    ] {
        let report = printed(&["logs", table], b"");
        assert!(report.contains(part), "{report}");
    }
}

#[test]
fn the_answers_use_the_labels_of_the_rows() {
    let printed = text(&output(&["logs", "-"], b"S0: 1 1 2\nS1: 1 1\nS2: 1\nS0 leads").stdout);
    let (table, answers) = printed.split_once("Can Raft").unwrap();
    assert!(
        table.contains("S0 = n1") && answers.contains("S1 can win, with the vote of S2."),
        "{printed}"
    );
    assert!(
        !["n1", "n2", "n3"].iter().any(|name| answers.contains(name)),
        "{printed}"
    );
}
