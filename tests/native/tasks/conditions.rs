//! The conditions that tasks need, in the console.

use glassraft_console::ConditionWait;
use glassraft_tests::{Lab, n, printed};

/// Types lines at n1. All but those of clients have to succeed.
fn play(lab: &mut Lab, lines: &[&str]) {
    for line in lines {
        let entry = lab.type_line(n(1), line);
        let is_fine = entry.exit == Some(0) || line.starts_with("etcdctl");
        let seed = lab.run.recording().seed;
        assert!(is_fine, "seed {seed}: {line}: {}", printed(&entry));
    }
}

#[test]
fn expect_counts_nodes_and_what_has_happened() {
    play(
        &mut Lab::with_leader(5, 7),
        &[
            "expect elections = 1 and crashes = 0 and writes = 0 and leaders = 1",
            "etcdctl put k old",
            "until quiet",
            "expect voters = 5 and learners = 0 and candidates = 0",
            "cut n5",
            "etcdctl put k new",
            "until value k = new on 4 nodes",
            "expect logged k = new on 4 nodes and not logged k = new on n5",
            "expect majority and n1 reaches majority and not n5 reaches majority",
            "etcdctl get k",
            "etcdctl get k --endpoints n5 --consistency=s",
            "expect reads = 2 and old reads = 1 and old reads of old at n5 = 1",
            "expect stale reads = 1 and stale reads of old at n5 = 1",
            "kill n3 n4",
            "expect no majority and running = 3 and crashes = 2 and crashes of n3 = 1",
            "etcdctl put k never",
            "expect ok writes = 2 and failed writes of never = 1 and lost writes = 0",
        ],
    );
}

#[test]
fn a_link_that_loses_everything_is_as_good_as_cut() {
    play(
        &mut Lab::with_leader(3, 7),
        &[
            "link all loss 99%",
            "expect majority",
            "link n3 loss 100%",
            "expect not n3 reaches majority",
            "link n1 n2 loss 0%",
            "etcdctl put k v",
            "expect n1 has caught up and not n3 has caught up",
        ],
    );
}

#[test]
fn a_removed_member_has_not_crashed() {
    play(
        &mut Lab::with_leader(3, 7),
        &[
            "run 6s",
            "member remove n3",
            "until n3 is removed",
            "expect crashes = 0 and voters = 2",
        ],
    );
}

#[test]
fn until_waits_for_a_span_to_the_microsecond() {
    let mut lab = Lab::with_leader(3, 7);
    play(&mut lab, &["kill all"]);
    let start = lab.run.now();
    play(&mut lab, &["until no leader for 2500ms"]);
    assert_eq!(lab.run.now(), start + 2_500_000, "seed 7");
    play(
        &mut lab,
        &["restart all", "until no leader then leader for 1s"],
    );
}

#[test]
fn while_counts_only_what_begins_meanwhile() {
    let mut lab = Lab::with_leader(3, 7);
    play(&mut lab, &["etcdctl put k v", "kill n3"]);
    let entry = lab.type_line(n(1), "until ok writes > 0 while n3 is down within 1s");
    assert_eq!(
        printed(&entry),
        "until: `ok writes > 0 while n3 is down' was not met within 1 s: no write since then"
    );
    play(
        &mut lab,
        &["clients 1 reads 0%", "until ok writes > 1 while n3 is down"],
    );
}

#[test]
fn a_condition_that_makes_no_sense_there_is_refused_with_the_reason() {
    let mut lab = Lab::with_leader(3, 7);
    for (line, complaint) in [
        ("expect leader for 1s", "use `until'"),
        ("until never leader", "only tasks can use them"),
        ("until always leader then quiet", "cannot follow"),
        ("until old writes > 0", "`writes' is not `reads'"),
        ("until crashes", "a comparison"),
        ("until value k = v on 3", "`nodes'"),
        (
            "until leader for ever",
            "a duration of up to 24h with a unit",
        ),
    ] {
        let entry = lab.type_line(n(1), line);
        assert_eq!(entry.exit, Some(2), "{line}");
        assert!(
            printed(&entry).contains(complaint),
            "{line}: {}",
            printed(&entry)
        );
    }
}

/// The page checks its own conditions on single frames, also of the past.
#[test]
fn a_page_takes_the_conditions_that_one_frame_decides() {
    let lab = Lab::with_leader(3, 7);
    let read = |line: &str| ConditionWait::parse(line, lab.run.frame(), 0);
    for line in ["no majority", "leaders >= 2", "logged k = v on 1 node"] {
        assert_eq!(read(line).map(|wait| wait.to_string()).as_deref(), Ok(line));
    }
    for line in [
        "crashes of n1 > 0",
        "leader for 1s",
        "failed reads of v at n2 = 1",
    ] {
        let error = read(line).expect_err(line);
        assert!(
            error.starts_with(&format!("`{line}' covers more")),
            "{error}"
        );
    }
}
