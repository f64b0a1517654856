//! A table is read as it was meant: no node is invented, and no setting goes to another node.

use glassraft_lessons::lesson::replayed_answers;
use glassraft_logs::{Effort, Possibility, Table};

use super::reading::dice;
use super::table;

#[test]
fn braces_rows_without_logs_and_columns_of_state_are_read() {
    for (text, meant) in [
        (
            "11{124} 1 1 11; members 1 2 3",
            "11 1 1 11; members 1 2 3; entry 2 is 1 2 4",
        ),
        (
            "S1: 1 1 {1,2,4}\nS2: 1\nS3: 1\nS4: 1 1\nmembers 1 2 3",
            "11 1 1 11; members 1 2 3; entry 2 is 1 2 4",
        ),
        ("S1: crashed\nS2: 1 1 2\nS3: 1 1", "? 112 11; n1 is down"),
        ("| A | 1 1 |\n| B | down |\n| C | 1 |", "11 ? 1; n2 is down"),
        ("S1 - crashed\nS2 - 1 1 2", "? 112; n1 is down"),
        ("Server 1 - [1,2]\nServer 2 - down", "12 ?; n2 is down"),
        ("1 {1,2}\n2 {1,2}\n3 {1}", "12 12 1"),
        ("0 (1 1)\n1 (1)", "11 1"),
        (
            "S1: 1 1 [1,2,4]\nS2: 1\nS3: 1\nS4: 1 1\nmembers 1 2 3",
            "11 1 1 11; members 1 2 3; entry 2 is 1 2 4",
        ),
        ("Alice: crashed\nBob: 1 1", "? 11; n1 is down"),
        (
            "leader: 1\nfollower: crashed\nfollower: 1",
            "1 ? 1; n1 leads; n2 is down",
        ),
        ("1 1 1; n1 is up; n2 is down", "1 1 1; n2 is down"),
        ("1 1 1; n2 is down; n1 is up", "1 1 1; n2 is down"),
        ("1 1 1; n3 is a follower, n2 is a leader", "1 1 1; n2 leads"),
        ("1 1 1; in term 2, n3 leads", "1 1 1; n3 leads term 2"),
        ("A: 1\nB: 1\nnode 2 is down", "1 1; n2 is down"),
        (
            "Server|Role|Log\nS1|leader|1\nS2|follower|",
            "1 -; n1 leads",
        ),
        (
            "Server,Role,Log,\nS1,leader,1 2,\nS2,follower,1,",
            "12 1; n1 leads",
        ),
        (
            "Server;Log;Role;;\nS1;1 2;leader;;\nS2;1;follower;;",
            "12 1; n1 leads",
        ),
        ("id|votedFor|log\n0|-1|1\n1||1", "1 1; n1 has not voted"),
        (
            "Network partitioned\n1 2 3\nleader 1\nfollower 1",
            "1 1; n1 leads",
        ),
        ("1: crashed\n2: 1 1", "? 11; n1 is down"),
        ("A: 1 1 (1,2)\nB: 1\nmembers A", "11{12} 1; members n1"),
        ("n1: 1\nn2: 1\nn3: offline", "1 1 ?; n3 is down"),
        ("S1: 1\nS2: 1\nn2: down", "1 1; n2 is down"),
        (
            "| Server | currentTerm | Log |\n|---|---|---|\n| S1 | 3 | 1 1 3 |\n| S2 | 3 | 1 1 |\n| S3 | 2 | 1 |",
            "113 11 1; term 3; n3 term 2",
        ),
        (
            "id,log,term\n1,\"1,1,3\",3\n2,\"1,1\",3\n3,1,2",
            "113 11 1; term 3; n3 term 2",
        ),
        (
            "Node  Current term  Log\nA     3   1 1 3\nB     3   1 1\nC     2   1",
            "113 11 1; term 3; n3 term 2",
        ),
        (
            "Server\tRole\tvotedFor\t1\t2\nS1\tleader\tS1\t1\t2\nS2\tfollower\t\t1\nS3\tdown\t-\t1\t\nS1 commit 1",
            "12 1 1; n1 leads; n1 voted for n1; n3 has not voted; n3 is down; n1 commit 1",
        ),
        (
            "11 11 1; n1 leads; the followers have commit 1",
            "11 11 1; n1 leads; n2 n3 commit 1",
        ),
        (
            "1 1 1; the candidate is in term 3; n2 is candidate",
            "1 1 1; n2 is candidate in term 3",
        ),
    ] {
        assert_eq!(table(text), table(meant), "{text}");
    }
}

#[test]
fn a_refusal_names_its_cause() {
    for (text, cause) in [
        ("11 11 1; entry 2 is committed", "“commit 2”"),
        ("11 11 1; entries 1-2 are committed", "“commit 2”"),
        ("11 11 1; entry 2 is new", "must give its configuration"),
        ("1 1 1; n1 leads, followers are down", "a semicolon"),
        ("1 1 1; n1 leads; the leader and n2 are down", "a semicolon"),
        ("1 1 1; n1 leads; n2 and the leader are down", "a semicolon"),
        ("1 1 1; n1 is down, all in term 3", "a semicolon"),
        ("1 1 1; commit 1, n2 is down", "a semicolon"),
        ("1 1 1; n1 leads; a follower is down", "Say which node"),
        ("1 1 1; n1 has the vote of n2", "n2 voted for n1"),
        ("S1: 1; term 3\nS2: 1; term 2", "Say which node"),
        ("1 1; n1 is stale; n2 leads", "“stale”"),
        ("11 11 1; 5 nodes", "are a log"),
        ("11 11 1; leader 2", "are a log"),
        ("11 11 1; terms 2 2 1", "are a log"),
        ("S1: 1\nS2: 1\ncrashed: 2", "are a log"),
        ("Server|Epoch|Log\nS1|1|1 1", "The column “Epoch”"),
        ("Server|lastLogTerm\nS1|3", "The column “lastLogTerm”"),
        ("S2: 1\nS3: 1\nS1 is down", "no node S1"),
        ("S0: 1\nS1: 1\nS2 leads", "no node S2"),
        ("A: 1\nB: 1\nS1 leads", "no node S1"),
        ("S1: 1\nS2: 1\nquorum: 2", "“quorum”"),
        ("Server|Term|Log|Rack\nS1|1|1|4", "The column “Rack”"),
        ("Server|Log|Term\nS1|1", "one cell for each column"),
        (
            "1 1 1; n1 leads term 1; n2 leads term 2; the leader is down",
            "Say which node",
        ),
    ] {
        let said = Table::read(text).expect_err(text).to_string();
        assert!(said.contains(cause), "{text}: {said}");
    }
}

#[test]
fn an_entry_may_repeat_the_members() {
    for text in [
        "111 111 11 -; entry 1 is {1,2,3}; entry 3 adds n4",
        "11 11 1 - -; entry 1 is {1,2,3}",
        "12 12 1 - -; entry 1 is C_old; entry 2 is 123+345",
        "1{1}1{12} 11",
        "12{123} 12 1",
    ] {
        let answers = replayed_answers(&table(text), Effort::Thorough);
        assert!(
            matches!(answers.possible(), Possibility::Yes(_)),
            "{text}: {:?}",
            answers.possible()
        );
    }
}

#[test]
fn an_ambiguous_text_comes_with_its_readings_in_the_plain_notation() {
    for (text, readings) in [
        ("1 1 2; n1 leads", ""),
        (
            "S2: 1\nS3: 1\nn2 is down",
            "1 1; n2 is down or 1 1; n1 is down",
        ),
        (
            "S1 - crashed\nS2 1 1",
            "- 11; n1 is down or ? 11; n1 is down",
        ),
        (
            "11 112 1; n2 was the leader",
            "11 112 1; n2 leads or 11 112 1",
        ),
        ("11 112 1; n2 was the leader and crashed", ""),
        ("1,1,2", "112 or 1 1 2"),
        ("[112, 11]", "[112,11] or 112 11"),
        ("1 2 3\n1 2\n1", "123 12 1 or 12 1"),
        ("S1: 1 2\nS2: 12", "12 12 or [1,2] [12]"),
        (
            "1 1; n1 term 2; n1 term 3",
            "1 1; n1 term 3 or 1 1; n1 term 2",
        ),
        (
            "S0: 1\nS1: 1\nn1 is down",
            "1 1; n1 is down or 1 1; n2 is down",
        ),
    ] {
        let choices = Table::read(text).unwrap().choices();
        assert_eq!(choices.join(" or "), readings, "{text}");
        assert!(
            choices
                .iter()
                .all(|plain| Table::read(plain).unwrap().choices().is_empty())
        );
    }
}

#[test]
fn shuffling_the_settings_and_renaming_the_nodes_changes_no_table() {
    let settings = [
        "term 3",
        "<2> term 4",
        "<2> voted for <1>",
        "commit 1",
        "the leader has commit 2",
        "the followers have commit 0",
        "nextIndex 2",
        "nextIndex <2> 3",
        "<1> snapshot 1",
        "entry 2 removes <3>",
        "<1> matchIndex <2> 1",
    ];
    let styles = [
        ["S1", "S2", "S3"],
        ["C", "A", "B"],
        ["n0", "n1", "n2"],
        ["P7", "P2", "P4"],
    ];
    for seed in 0..200 {
        let mut below = dice(seed);
        let mut chosen = Vec::from_iter(
            settings
                .into_iter()
                .filter(|_| below(2) == 0)
                .chain(["<1> leads"]),
        );
        let third = ["1", "crashed"][below(2)];
        let texts = styles.map(|[one, two, three]| {
            chosen.sort_by_cached_key(|_| below(1_000));
            format!(
                "<1>: 1 1 3\n<2>: 1 1\n<3>: {third}\n{}",
                chosen.join(["; ", "\n"][below(2)])
            )
            .replace("<1>", one)
            .replace("<2>", two)
            .replace("<3>", three)
        });
        for text in &texts {
            assert_eq!(table(text), table(&texts[0]), "{text}");
        }
    }
}
