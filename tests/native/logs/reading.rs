//! Tables as people type, paste and save them.

use glassraft_base::NodeId;
use glassraft_logs::{Answers, Possibility, Row, Table};
use glassraft_sample::sample_size;

use super::table;

const SPELLINGS: &[&str] = &[
    "112 11 -",
    "112, 11, –",
    "112; 11; -",
    "1,1,2 1,1 -",
    "1-1-2 1-1 -",
    "112 11 _",
    "1 1 2, 1 1, -",
    "1 1 2\t1 1\t-",
    "{1, 1, 2}, {1, 1}, {}",
    "1 1 2\n1 1\n_",
    "(1,1,2)\n(1,1)\n()",
    "- [1,1,2]\n- [1,1]\n- []",
    "1)\t1\t1\t2\n2)\t1\t1\n3)",
    "Server #1: 1 1 2\nServer #2: 1 1\nServer #3:",
    "Follower 1 1 1 2\nFollower 2 1 1\nFollower 3",
    "node,log\n1,112\n2,11\n3,",
    "| Server | Log |\n|---|---|\n| 1 | 1 1 2 |\n| 2 | 1 1 |\n| 3 | |",
    "| | | |\n|---|---|---|\n| 1 | 1 | 2 |\n| 1 | 1 | |\n| | | |",
    "| 1 | 2 | 3 |\n| - | - | - |\n| 1 | 1 | 2 |\n| 1 | 1 | |\n| - | - | - |",
    "1 1 2 / 1 1 / -",
    "[1,1,2] [1,1] []",
    "[\n [1, 1, 2],\n [1, 1],\n []\n]",
    "{\n \"S1\": [\n  1,\n  1,\n  2\n ],\n \"S2\": [1, 1],\n \"S3\": []\n}",
    "[\"112\",\"11\",\"\"]",
    "[\n '1 1 2',\n '1 1',\n ''\n]",
    "[[1,1,2],\n[1,1],[]]",
    "[1] 1 1 2\n[2] 1 1\n[3]",
    "[0] [1,1,2]\n[1] [1,1]\n[2] []",
    "[1][1][2]\n[1][1]\n-",
    "Knoten,1,2,3\nS1,1,1,2\nS2,1,1,\nS3,,,",
    "S1: 112 S2: 11 S3: -",
    "(a) 1 1 2\n(b) 1 1\n(c)",
    "(1) 1 1 2\n(2) 1 1\n(3)",
    "S3:\nS1: 1, 1, 2\nS2: 1, 1",
    "Server 1 1 1 2\nServer 2 1 1\nServer 3 empty",
    "The logs:\n- A: T1 T1 T2\n- B: T1 T1\n- C: ∅",
    "1 1 2\n1 1\n-\n",
    "```text\nindex 1 2 3\nn1    1 1 2 # the longest\nn2    1 1\nn3\n```",
    "| | 1 | 2 | 3 |\n|---|---|---|---|\n| **S1** | 1 | 1 | 2 |\n| S2 | 1 | 1 | |\n| S3 | | | |",
    "| Server | 1 | 2 | 3 |\n|:-:|:-:|:-:|:-:|\n| 1 | 1 | 1 | 2 |\n| 2 | 1 | 1 | - |\n| 3 | - | - | - |",
    "| 1 | 2 | 3 |\n|-|-|-|\n| 1 | 1 | 2 |\n| 1 | 1 | |\n| | | |",
    "\u{feff},1,2,3\r\n\"S1\",1,1,2\r\n\"S2\",1,1,\r\n\"S3\",,,\r\n",
    "S1;1;1;2\rS2;1;1;\rS3;;;",
    "1\t1\t2\n1\t1\t\n\t\t\n",
    "alpha\t\t1 1 2\nb\t\t1 1\nc",
    "S1\tS2\tS3\n1\t1\t\n1\t1\t\n2\t\t",
    "Ｓ１：１　１　２\nS₂:\u{a0}1\u{a0}1\nS3: —",
];

#[test]
fn many_spellings_give_the_same_table() {
    for text in SPELLINGS {
        assert_eq!(table(text).to_string(), "112 11 -", "{text:?}");
    }
}

#[test]
fn an_empty_log_counts_in_any_place() {
    for (text, canonical) in [
        ("112,,1", "112 - 1"),
        ("1 1 2 | | 1", "112 - 1"),
        ("empty\n112\n1", "- 112 1"),
    ] {
        assert_eq!(table(text).to_string(), canonical, "{text:?}");
    }
}

#[test]
fn settings_are_read_in_plain_words() {
    for (text, canonical) in [
        (
            "12 1 ?, S1 leads term 2, S3 is cut off",
            "12 1 ?; n1 leads term 2; n3 is down",
        ),
        (
            "leader for term 3: 1 2\n(a) 1\n(b) 1\nb has crashed",
            "12 1 1; n1 leads term 3; n3 is down",
        ),
        (
            "S1 (leader): 1 2\nS2: 1 (down)",
            "12 1; n1 leads; n2 is down",
        ),
        (
            "S1: log=[1,2] currentTerm=3 votedFor=null\nS2: [1] commitIndex=1",
            "12 1; n1 term 3; n1 voted for nobody; n2 commit 1",
        ),
        ("12 12 1; term 3; commit 2", "12 12 1; term 3; commit 2"),
        ("11 11 1\nall committed", "11 11 1; commit 2"),
        (
            "12 1 1; leader: n1; nextIndex[n2] = 2",
            "12 1 1; n1 leads; n1 nextIndex n2 2",
        ),
        ("2 22, starting at index 20", "2 22; first index 20"),
        ("   20 21\nS1: 9 10\nS2: 9", "[9,10] [9]; first index 20"),
    ] {
        assert_eq!(table(text).to_string(), canonical, "{text:?}");
    }
}

#[test]
fn ambiguous_input_comes_with_a_remark() {
    for (text, canonical, remark) in [
        ("1 1 2", "1 1 2", "the log of a node"),
        ("1,1,2", "112", "a single node"),
        ("10 11", "[10,11]", "a single node"),
        ("S1: 12 12\nS2: 12", "[12,12] [12]", "a single entry"),
        ("S1: 1 2\nS2: 12", "12 12", "two entries"),
        ("1 2 3\n1 2\n1", "123 12 1", "as a log"),
        ("1 2 3\n1 1 2\n1 1\n1", "112 11 1", "as the indexes"),
        ("1 2 3\n1\n1\n1", "123 1 1 1", "as a log"),
        ("1 2\n1 1\n1", "12 11 1", "as a log"),
        ("1234\n1122\n11", "1234 1122 11", "as a log"),
        ("10,11\n3,4\n3", "34 3; first index 10", "as the indexes"),
        ("[1] 1 1", "1 1 1", "3 nodes"),
        ("1 1 2,1 1,1", "112 11 1", "3 nodes"),
        ("1 1,1 1,1", "1 11 11", "3 nodes"),
        ("[[1],\n[1],[2]]", "1 1 2", "3 nodes"),
        ("[[1]\n[1] [2]]", "1 1 2", "3 nodes"),
        ("[1] 112 [2] 11", "1 112 2 11", "4 nodes"),
        ("[112,11]", "[112,11]", "a single node"),
        ("[112] [11]", "[112] [11]", "a single entry"),
        ("Raft 1 2\nS1 1 1\nS2 1", "11 1", "as the indexes"),
        ("L 1 2 3\nF1 1 2\nF2 1", "123 12 1", "as a log"),
        ("east 1 2 3\nwest 1 2\nnorth 1", "123 12 1", "as a log"),
        ("9,11,12", "9 11 12", "two entries"),
        ("index 0 1\nS1 1 1", "11", "counts from 1"),
    ] {
        let reading = Table::read(text).unwrap();
        assert_eq!(reading.table().to_string(), canonical, "{text:?}");
        assert!(
            reading
                .remarks()
                .iter()
                .any(|it| it.to_string().contains(remark)),
            "{reading:?}"
        );
    }
}

#[test]
fn a_mistake_is_reported_with_its_place() {
    let long = "1".repeat(33);
    for (text, place, problem) in [
        ("102 1 1", (1, 2), "term 0"),
        ("S1: 1 _ 3\nS2: 1", (1, 7), "no gaps"),
        ("11-3 1 1", (1, 3), "no gaps"),
        ("11-3", (1, 3), "no gaps"),
        ("1\t1\t2\n\t1\t", (2, 1), "no gaps"),
        ("    1 2 3\nS1: 1   3\nS2: 1", (2, 7), "no gaps"),
        ("S1: 1 ? 2", (1, 7), "whole log"),
        ("[1,99999999999999999999999]", (1, 4), "999"),
        ("1 1 1 1 1 1 1 1 1 1", (1, 19), "9 nodes"),
        (&long, (1, 33), "32 entries"),
        ("11 1; comit 2", (1, 7), "comit"),
        ("x", (1, 1), "“x” is not"),
        ("1x", (1, 2), "“x” is not"),
        ("112 x 1", (1, 5), "“x” is not"),
        ("11[12] 11", (1, 3), "“[” is not"),
        ("1,2,a,", (1, 5), "“a” is not"),
        ("[1,1] [1,2", (1, 7), "“[” is not"),
        ("11 1\nn7 is down", (2, 1), "no node n7"),
        ("S1,1,1\nS2,1,\nTotal,2,1", (3, 1), "Leave out “Total”"),
        ("Server,Log,Length\nS1,112,3", (1, 12), "Leave out “Length”"),
        ("[\"11\",\"\",\"1~\"]", (1, 12), "“~” is not"),
        ("S1: 1x3\nS2: 1", (1, 6), "“x3” is not"),
        ("11 1; term", (1, 7), "a number"),
        ("S1: 1\nS1: 2", (2, 1), "Two rows"),
    ] {
        let error = Table::read(text).unwrap_err();
        assert_eq!(error.place(), Some(place), "{text:?}: {error}");
        assert!(error.to_string().contains(problem), "{text:?}: {error}");
    }
    assert!(
        Table::read(&"1 ".repeat(1_000_000))
            .unwrap_err()
            .to_string()
            .contains("too long")
    );
    assert!(
        Table::read(" \n")
            .unwrap_err()
            .to_string()
            .contains("at least one log")
    );
}

/// Numbers below a bound, from a linear congruential generator.
pub(super) fn dice(mut state: u64) -> impl FnMut(usize) -> usize {
    move |bound| {
        state = state
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1);
        usize::try_from(state >> 33).unwrap() % bound
    }
}

/// A table with any settings, which seldom fit its logs.
fn with_any_settings(seed: u64) -> Table {
    let mut below = dice(seed);
    let plain = Table::arbitrary(seed, 1 + below(5), 4);
    let nodes: Vec<NodeId> = plain.nodes().collect();
    let factor = [1, 1, 4][below(3)];
    let rows = plain.rows().iter().map(|row| {
        let log = row
            .log()
            .map(|log| log.iter().map(|term| term * factor).collect());
        let mut sometimes = |bound| (below(7) == 0).then(|| below(bound));
        Row::new(log.filter(|_| sometimes(1).is_none()))
            .with_term(sometimes(13).map(|term| term as u64 * factor))
            .with_vote(sometimes(nodes.len() + 1).map(|at| nodes.get(at).copied()))
            .with_commit(sometimes(4).map(|index| index as u64))
            .with_down(sometimes(1).is_some())
            .with_next_index(nodes[0], sometimes(5).map(|index| index as u64))
            .with_leading(sometimes(1).is_some())
    });
    Table::of_rows(rows.collect(), 1 + u64::from(seed.is_multiple_of(5))).unwrap()
}

/// Checks what the raft crate relies on, and that the answers agree with the start.
fn check_start(asked: &Table) {
    let answers = Answers::of(asked);
    let Ok(starts) = asked.to_start() else {
        assert!(
            !matches!(answers.possible(), Possibility::Yes(_)),
            "{asked}"
        );
        return;
    };
    super::examples::check_examples(asked, &answers);
    for start in &starts {
        let last = start.log().len() as u64;
        assert!(
            start.log().is_sorted()
                && start
                    .log()
                    .iter()
                    .all(|term| (1..=start.term()).contains(term)),
            "{asked}"
        );
        assert!(
            start.commit() <= last && (start.term() > 0 || !start.leads()),
            "{asked}"
        );
        assert!(
            asked
                .nodes()
                .all(|peer| (1..=last + 1).contains(&start.next_index(peer))),
            "{asked}"
        );
    }
}

#[test]
fn every_table_is_read_back_from_its_line_and_starts_only_if_it_is_sound() {
    for seed in 0..sample_size(400, 1500) {
        let asked = with_any_settings(seed);
        assert_eq!(table(&asked.to_string()), asked, "seed {seed}: {asked}");
        check_start(&asked);
    }
}

#[test]
fn damaged_text_gives_a_table_or_a_message() {
    let pieces: Vec<&str> = "0 9 12 - ? [ ] ( ) : ; , | . \t \n # é n1 S2 leads term commit next voted index first 99999999999999999999".split(' ').chain([" "]).collect();
    for seed in 0..sample_size(1500, 5000) {
        let mut below = dice(seed);
        let mut text: Vec<char> = SPELLINGS[below(SPELLINGS.len())].chars().collect();
        for _ in 0..=below(5) {
            let from = below(text.len() + 1);
            let to = (from + below(12).saturating_sub(4)).min(text.len());
            text.splice(from..to, pieces[below(pieces.len())].chars());
        }
        let damaged: String = text.into_iter().collect();
        match Table::read(&damaged) {
            Ok(reading) => assert_eq!(
                &table(&reading.table().to_string()),
                reading.table(),
                "seed {seed}: {damaged:?}"
            ),
            Err(error) => assert!(error.to_string().ends_with('.'), "seed {seed}: {damaged:?}"),
        }
    }
}

#[test]
fn editing_keeps_the_settings_with_their_nodes() {
    let before = table("1 12 12; n2 leads; n3 voted for n2; n2 nextIndex n1 1; n2 nextIndex n3 2");
    let first = NodeId::new(1).unwrap();
    let after = before
        .without_node(first)
        .unwrap()
        .with_node_added()
        .unwrap();
    assert_eq!(
        after.to_string(),
        "12 12 -; n1 leads; n2 voted for n1; n1 nextIndex n2 2"
    );
    assert!(after.with_log(first, Some(vec![0])).is_err());
    assert!(table("1").without_node(first).is_err());
}
