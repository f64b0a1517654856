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
