//! The console's commands for sections 6 to 8 of the paper, and the checks of the properties in such runs.

use super::paper::{assert_fails, manual, play};

#[test]
fn joint_consensus_is_played_by_hand() {
    let console = &mut manual("- - - - -");
    play(
        console,
        "set members n1 n2 n3\n stand n1\n propose\n replicate followers\n expect logs = 1 1 1 - - and time < 2s",
    );
    assert_eq!(
        play(console, "reconfigure n5 n4 n3"),
        "n1 has the log 11 with the configuration n1 n2 n3 + n3 n4 n5\n"
    );
    play(
        console,
        "replicate n2 n3\n expect commit = 1 and joint on 3 nodes and members = n1 n2 n3 + n3 n4 n5",
    );
    play(
        console,
        "kill n4 n5\n expect not n1 reaches majority\n restart all\n expect n1 reaches majority",
    );
    assert!(
        play(console, "replicate n4")
            .ends_with("n1 now has the log 111 with the configuration n3 n4 n5\n")
    );
    assert_eq!(
        play(console, "member list on n1"),
        "n1 uses n3 n4 n5 (entry 3, not known to be committed)\n"
    );
    assert!(play(console, "show").contains("n5 uses n1 n2 n3 (the initial configuration)"));
    assert_fails(
        console,
        "expect joint",
        "n1 uses the configuration n3 n4 n5",
    );
    assert!(play(console, "replicate followers").contains("n1 is no longer the leader"));
    play(console, "set manual off\n until leader");
    play(
        console,
        "propose\n until quiet\n member add n2\n until members = n2 n3 n4 n5 on n2\n expect no property is violated",
    );
}

#[test]
fn a_snapshot_is_taken_sent_and_interrupted() {
    let console = &mut manual("1222 1222 111; n1 leads term 2; n1 commit 3");
    assert_eq!(
        play(console, "snapshot n1"),
        "n1 has a snapshot through index 3 (term 2) and the log 2 from index 4\n"
    );
    assert!(play(console, "log n1").contains("with the last term 2 and the members n1 n2 n3"));
    let crash = play(console, "kill n3 between-writes\n replicate n3");
    assert_eq!(
        crash,
        "n3 has crashed with a snapshot through index 3 (term 2) and the log 111\n"
    );
    play(
        console,
        "expect time < 2s\n restart n3\n expect first = 4 on n3\n replicate n3\n expect log n3 = 2 from 4",
    );
    assert_eq!(
        play(console, "hand n2 InstallSnapshot offset 0 done true"),
        "n2 receives InstallSnapshot from n1: term 2, lastIncludedIndex 3, lastIncludedTerm 2\nn2 answers: term 2\n\
         n2 is a follower in term 2, has a snapshot through index 3 (term 2) and the log 2 from index 4, and its commitIndex is 3\n"
    );
    play(
        console,
        "snapshot n1 crash\n expect n1 is down and snapshot = 4 on n1 and first = 4 on n1\n expect no property is violated",
    );
}

/// No log has the entries of these snapshots, so the checks have only their last index and term.
#[test]
fn a_made_up_snapshot_violates_the_properties() {
    let hand = "hand n3 InstallSnapshot term 2 lastIncludedIndex 2 lastIncludedTerm 2";
    for (table, then, property) in [
        ("11 11 -; n1 commit 2", "show", "State Machine Safety"),
        (
            "11 11 -",
            "hand n2 AppendEntries from n1 leaderCommit 2\n show",
            "State Machine Safety",
        ),
        ("1 1 -", "stand n1 asks n2\n show", "Leader Completeness"),
        (
            "111 111 -",
            "stand n1 asks n2\n show",
            "Leader Completeness",
        ),
    ] {
        let shown = play(&mut manual(table), &format!("{hand}\n{then}"));
        assert!(
            shown.contains(&format!("{property} broken")),
            "{table}: {shown}"
        );
    }
    play(
        &mut manual("12 12 -"),
        &format!(
            "{hand}\n stand n1\n propose\n replicate followers\n expect commit = 3 and no property is violated"
        ),
    );
}

#[test]
fn given_numbers_decide_an_election_and_a_read_needs_no_entry() {
    let console = &mut manual("- - -");
    play(
        console,
        "set manual off heartbeat 50ms read-mode read-index
         disk all sync 0ms
         link all latency 10ms
         election-timeout n2 160ms n1 n3 190ms,300ms
         until leader
         expect leader n2 and time = 180ms
         put a 1
         get a
         expect output 1
         expect last = 1",
    );
    assert!(play(console, "set").ends_with("read-mode read-index\nheartbeat 50ms\n"));
}

#[test]
fn a_wrong_line_says_what_is_wrong() {
    let console = &mut manual("11 11 1; n1 leads term 1; n1 commit 1");
    for (line, reason) in [
        ("member add n9", "there is no node n9"),
        ("member remove n2 n3", "use `reconfigure'"),
        ("reconfigure n1 learners n2", "no learners"),
        ("snapshot n1 through 2 crash", "snapshot: "),
        ("hand n2 InstallSnapshot done false", "one chunk"),
        ("election-timeout n2 160ms n3", "a timeout with a unit"),
        ("set read-mode lease", "log or read-index"),
        ("set snapshot-entries 0", "from 1 on"),
    ] {
        assert_fails(console, line, reason);
    }
    play(console, "snapshot n1\n expect n1 is up");
}

#[test]
fn a_winner_that_steps_down_at_once_has_still_won() {
    let console = &mut manual("11 11 11; entry 2 is n1 n2 n3 + n2 n3; commit 2");
    let told = play(console, "set break resign-before-commit\n stand n1");
    assert!(
        told.starts_with("n1 has won term 2, but has stepped down"),
        "{told}"
    );
}

/// The nodes report a table row by row, so n1's commit is known before the leader's log.
#[test]
fn a_table_with_a_later_leader_violates_nothing() {
    for known in ["n1 commit 1", "n1 snapshot 1"] {
        let table = format!("1 12 12; n2 leads term 2; n1 term 1; {known}");
        play(
            &mut manual(&table),
            "replicate followers\n expect no property is violated",
        );
    }
}
