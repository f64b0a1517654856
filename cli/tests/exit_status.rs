//! The exit status: 1 for a failure, 3 for an undecided result, and what `--strict` adds.

use glassraft_console::BlockingConsole;
use glassraft_share::link;
use glassraft_world::Setup;
use serde_json::Value;

use crate::check::undecidable_history;
use crate::conventions::{folder, run};
use crate::stand_in::StandIn;

/// A command that makes Lease Lifetime undecided once it has run `TOO_MANY_LEASES` times.
const GRANT: &str = "etcdctl lease grant 9000";

const TOO_MANY_LEASES: usize = 501;

/// Checks the status of a line without `--strict` and with it, and that the option does not change the output.
#[track_caller]
fn assert_statuses(folder: &StandIn, line: &str, usual: i32, with_strict: i32) {
    let plain = run(folder, line);
    let strict = run(folder, &format!("{line} --strict"));
    assert_eq!(
        (plain.status.code(), strict.status.code()),
        (Some(usual), Some(with_strict)),
        "{line}: {strict:?}"
    );
    assert_eq!(plain.stdout, strict.stdout, "{line}");
}

#[test]
fn the_worst_history_decides() {
    let folder = folder();
    folder.write("hard.log", undecidable_history());
    folder.write("empty.log", "");
    for (files, status) in [
        ("good.log", 0),
        ("bad.log good.log", 1),
        ("bad.log --format json", 1),
        ("hard.log", 3),
        ("hard.log good.log", 3),
        ("bad.log hard.log", 1),
        ("bad.log empty.log", 2),
    ] {
        assert_statuses(&folder, &format!("check {files}"), status, status);
    }
}

#[test]
fn a_lab_passes_only_if_each_of_its_tests_does() {
    let folder = folder();
    let trace = include_str!("longest-log.jsonl");
    let start = |lines| String::from_iter(trace.split_inclusive('\n').take(lines));
    let hung = start(8).replace("\"version\":1", "\"version\":2");
    let ended = |has_failed| format!("{hung}{{\"ev\":\"end\",\"failed\":{has_failed}}}\n");
    folder.write("hung.jsonl", &hung);
    folder.write("failed.jsonl", ended(true));
    folder.write("passed.jsonl", ended(false));
    // These have version 1, which records no result. In the last one, node 1 never answers the request that it has received.
    folder.write("clean.jsonl", start(10));
    folder.write("silent.jsonl", start(4));
    let later = r#"{"t":9000000,"ev":"send","node":2,"id":2,"to":1,"rpc":"RequestVote","args":{"Term":1,"LastLogIndex":0,"LastLogTerm":0}}"#;
    folder.write("stuck.jsonl", start(7) + later + "\n");
    for (files, status) in [
        ("passed.jsonl clean.jsonl", 0),
        ("hung.jsonl", 1),
        ("failed.jsonl passed.jsonl", 1),
        ("silent.jsonl", 3),
        ("stuck.jsonl passed.jsonl", 3),
        ("silent.jsonl failed.jsonl", 1),
    ] {
        assert_statuses(&folder, &format!("diagnose {files}"), status, status);
    }
}

#[test]
fn a_run_with_an_undecided_property_has_not_passed() {
    let folder = folder();
    let mut console = BlockingConsole::new(Setup::default(), 1).expect("the setup is valid");
    for _ in 0..TOO_MANY_LEASES {
        console.run_line(GRANT);
    }
    let recording = console.run().recording();
    folder.write(
        "leases.txt",
        link::encode(recording).expect("it fits into a link"),
    );
    for (line, status) in [
        ("run nodes=1", 0),
        ("run leases.txt --hash", 3),
        ("run leases.txt --hash --until no_leader_within_1s", 2),
        ("soak --seeds 0..1 --events 99", 0),
    ] {
        assert_statuses(&folder, line, status, status);
    }
}

/// In about one of 30 random runs of the paper's Raft, the search for a linearization reaches its limit.
#[test]
fn one_undecided_run_among_many_counts_only_with_strict() {
    let cases = [
        ("20..40", 20, 0),
        ("20..40 --strict", 20, 3),
        ("23..24", 1, 3),
    ];
    for (seeds, runs, status) in cases {
        let line = format!("soak --system raft --format json --seeds {seeds}");
        let ended = run(&folder(), &line);
        let summary: Value = serde_json::from_slice(&ended.stdout).expect("it is JSON");
        assert_eq!(summary["runs"], runs, "{line}");
        assert_eq!(summary["undecided"], 1, "choose other seeds: {line}");
        assert_eq!(ended.status.code(), Some(status), "{line}");
    }
}

#[test]
fn the_last_command_of_a_script_decides_unless_a_property_does() {
    let folder = folder();
    let grants = format!("{GRANT}\n").repeat(TOO_MANY_LEASES);
    for (script, usual, with_strict) in [
        ("", 0, 0),
        ("echo '[exit 1]'\nexpect no leader || true\n", 0, 0),
        ("false\nshow\n", 0, 1),
        ("expect no leader\nshow\n", 1, 1),
        ("show\nexpect no leader\n", 1, 1),
        ("expect no leader\n\n# The end.\n", 1, 1),
        ("nonsense\n", 1, 1),
        ("echo 'a\n", 1, 1),
        ("etcdctl put k <<END\nv\n", 1, 1),
        (&grants, 3, 3),
        (&format!("false\n{grants}"), 3, 1),
        (&format!("{grants}expect no leader\n"), 1, 1),
    ] {
        folder.write("script.txt", script);
        assert_statuses(&folder, "exec script.txt --nodes 1", usual, with_strict);
    }
    folder.write("script.txt", b"echo \xff\n");
    assert_statuses(&folder, "exec script.txt", 1, 1);
}

#[test]
fn strict_notices_each_failure_that_the_script_does_not_handle() {
    let folder = folder();
    for (script, status) in [
        ("expect no leader; echo x", 1),
        ("expect no leader && echo x; echo y", 1),
        ("expect no leader; clear", 1),
        ("expect no leader; expect no leader || true", 1),
        ("expect no leader &", 1),
        ("until no leader within 1s &\nsleep 2", 1),
        ("expect no leader || true; echo x", 0),
        ("expect no leader && echo x || echo y; echo z", 0),
        ("sh -c 'false; true'; echo $(false; true)", 0),
        ("kill leader; retry 20 etcdctl put k v; echo x", 0),
        ("etcdctl watch k &\nkill %1", 0),
        ("etcdctl lock k &\nsleep 1\nkill %1\nsleep 1", 0),
    ] {
        folder.write("script.txt", format!("{script}\necho end\n"));
        let ended = run(&folder, "exec script.txt --strict");
        assert_eq!(ended.status.code(), Some(status), "{script}: {ended:?}");
        let named = format!("failed is `{}'", script.lines().next().unwrap());
        let said = String::from_utf8_lossy(&ended.stderr);
        assert_eq!(said.contains(&named), status == 1, "{script}: {said}");
    }
}

#[test]
fn the_answer_no_is_a_failure_only_with_strict() {
    let folder = folder();
    for (line, usual, with_strict) in [
        ("logs 21 1 1", 0, 1),
        ("logs 12 1 1", 0, 0),
        ("logs 11 11 11; term 1; commit 2", 3, 3),
        ("timing timeouts 150 150 150; delay 10", 0, 1),
        ("timing timeouts 150 200 250; delay 10", 0, 0),
        ("timing timeouts 1000 1001 1002; delay 400", 3, 3),
        ("experiment failover --trials 2 --timeout 150", 0, 1),
        (
            "experiment failover --trials 2 --timeout 150 --format csv",
            0,
            1,
        ),
        ("experiment failover --trials 2", 0, 0),
        ("experiment failover --trials 2 --link 1", 0, 0),
        (
            "explore --logs 1_1_- --terms 2 --entries 1 --goal entry_1_of_n1_is_lost",
            0,
            1,
        ),
        (
            "explore --logs 1_1_- --terms 2 --entries 1 --goal n2_is_leader",
            0,
            0,
        ),
        ("search xyzzyq", 0, 1),
    ] {
        assert_statuses(&folder, line, usual, with_strict);
    }
}

#[test]
fn strict_can_stand_anywhere() {
    let folder = folder();
    for (line, status) in [
        ("--strict search xyzzyq", 1),
        ("--strict --strict logs --strict -_21_1", 1),
        ("--strict task check links.txt", 1),
        ("task --strict check links.txt", 1),
        ("task check --strict links.txt", 1),
        ("--strict lesson --list", 0),
        ("link an-election --strict", 0),
        ("--strict --version", 0),
    ] {
        let ended = run(&folder, line);
        assert_eq!(ended.status.code(), Some(status), "{line}: {ended:?}");
    }
}
