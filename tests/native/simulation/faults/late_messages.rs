//! Late and duplicated messages in etcd. Each script also shows that its fault remains in runs that were recorded with it.

use glassraft_base::Behaviour;
use glassraft_console::BlockingConsole;
use glassraft_world::Setup;

/// The first line of a script that fails on three nodes, of which n2 leads, and the whole output.
fn play(behaviour: Behaviour, script: &str) -> (Option<String>, String) {
    let setup = Setup {
        nodes: 3,
        behaviour,
        ..Setup::default()
    };
    let mut console = BlockingConsole::new(setup, 1).unwrap();
    let whole = format!("expect leader n2; etcdctl put door closed; sleep 1\n{script}");
    let output = whole
        .lines()
        .filter_map(|line| console.run_line(line.trim()))
        .collect();
    (console.first_failure().map(str::to_owned), output)
}

fn assert_succeeds(script: &str) {
    let (failure, output) = play(Behaviour::PRESENT, script);
    assert_eq!(failure, None, "seed 1:\n{output}");
}

fn assert_corrected(script: &str, condition: &str) {
    let last = format!("expect {condition}");
    let whole = format!("{script}\n{last}");
    assert_succeeds(&whole);
    let (failure, output) = play(Behaviour(11), &whole);
    assert_eq!(failure, Some(last), "seed 1:\n{output}");
}

/// n2 is replaced while it is paused, and then gets a read and the held messages of n1.
const READ_AT_OLD_LEADER: &str = "pause n2; cut n2; run 5s
    etcdctl --endpoints n3 put door open
    resume n2
    etcdctl --endpoints n2 get door || true &
    message from n1 release; sleep 1";

#[test]
fn a_late_reply_confirms_no_newer_read() {
    for repetition in [
        // The request is retried.
        "link n1 > n2 latency 600ms
        etcdctl --endpoints n1 get door &
        run 950ms; message from n1 hold",
        // The request is duplicated.
        "link n1 > n2 latency 300ms
        etcdctl --endpoints n1 get door &
        message from n1 duplicate; message from n1 hold; message held n1 > n2 2 release
        run 280ms; message from n1 hold",
        // A restarted member retries its announcement.
        "kill n1; link n1 > n2 latency 600ms; restart n1; run 1s; message from n1 hold",
    ] {
        assert_corrected(
            &format!("{repetition}\n{READ_AT_OLD_LEADER}"),
            "no property is violated",
        );
    }
}

#[test]
fn a_read_succeeds_although_every_answer_comes_after_a_retry() {
    assert_succeeds(
        "link n1 > n2 latency 2s; etcdctl --endpoints n1 get door\nexpect output closed",
    );
    assert_succeeds(
        "link all latency 400ms; etcdctl --endpoints n1 get door\nexpect output closed",
    );
}

#[test]
fn a_demoted_leader_asks_the_only_voter_before_a_read() {
    let script = "pause n3; cut n3; reconfigure n1 learners n2 n3; sleep 2
        cut n1; campaign n1; run 100ms
        etcdctl --endpoints n1 put door open
        heal n2 n3; link n2 n3 latency 1ms; resume n3
        etcdctl --endpoints n3 get door || true";
    assert_corrected(script, "no property is violated");
}

#[test]
fn a_link_that_duplicates_everything_repeats_no_write() {
    let script =
        "link all duplicate 100% reorder 100%; etcdctl --endpoints n1 put door open; sleep 1";
    assert_corrected(script, "revision = 3");
}

#[test]
fn a_late_rejection_leaves_next_index_above_match_index() {
    let script = "cut n2 > n1; etcdctl --endpoints n2 put a 1; etcdctl --endpoints n2 put a 2; heal
        until rejections of n1 = 1; message from n1 hold; sleep 2
        cut n2 > n1; etcdctl --endpoints n2 put a 3; heal
        until next-index n1 = 5; message from n1 release";
    assert_corrected(script, "next-index n1 = 5");
}

#[test]
fn a_command_for_all_messages_of_a_node_skips_those_that_it_does_not_fit() {
    for fate in [
        "release",
        "hold",
        "delay 1s",
        "duplicate",
        "deliver",
        "drop",
    ] {
        assert_succeeds(&format!(
            "message from n2 hold; run 200ms; message from n2 {fate}"
        ));
    }
}
