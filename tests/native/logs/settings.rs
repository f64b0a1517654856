//! Terms, votes, leaders and commit indexes: what they rule out, and what real nodes start from.

use glassraft_base::NodeId;
use glassraft_logs::{Answers, Candidate, Cell, Fate, NodeStart, Possibility, Property, Verdict};

use super::examples::check_examples;
use super::table;

fn cell(node: u8, index: u64) -> Cell {
    Cell {
        node: NodeId::new(node).unwrap(),
        index,
    }
}

#[test]
fn an_impossible_table_names_its_property_and_cannot_start() {
    for (text, property) in [
        ("121 1 1", Property::RisingTerms),
        ("1123 1223 11", Property::LogMatching),
        ("12 112 1", Property::ElectionSafety),
        ("12 13 14", Property::ElectionRestriction),
        (
            "112 112 113; n3 leads term 3",
            Property::ElectionRestriction,
        ),
        ("12 12 1; n1 n2 lead term 2", Property::ElectionSafety),
        ("12 122 1; n1 leads term 2", Property::LeaderAppendOnly),
        ("12 12 1; n1 term 1", Property::CurrentTerm),
        ("- - -; n1 leads term 0", Property::CurrentTerm),
        ("12 1 1; n2 n3 term 1", Property::Vote),
        ("1 1 1; n1 leads term 2; n2 n3 voted for n2", Property::Vote),
        ("1 1 1; n1 leads; n1 voted for n2", Property::Vote),
        ("11 1 1; n2 commit 2", Property::CommitIndex),
        ("124 12 12 1 13; commit 2", Property::LeaderCompleteness),
        ("12 13 ?; all committed", Property::LeaderCompleteness),
        ("11 1 1; n1 leads; nextIndex n2 0", Property::NextIndex),
        ("11 1 1; n1 leads; nextIndex n2 4", Property::NextIndex),
    ] {
        let asked = table(text);
        let answers = Answers::of(&asked);
        let Possibility::No(violation) = answers.possible() else {
            panic!("{text}: {:?}", answers.possible());
        };
        assert_eq!(violation.property(), property, "{text}: {violation}");
        assert!(answers.candidates().is_empty() && answers.survival().is_none());
        assert_eq!(asked.to_start().unwrap_err().violation(), Some(violation));
    }
}

#[test]
fn a_violation_marks_cells_by_their_real_indexes() {
    let refusal = table("1123 1223 11; first index 5").to_start().unwrap_err();
    let violation = refusal.violation().unwrap();
    assert_eq!(violation.cells(), [cell(1, 6), cell(2, 6)]);
    assert_eq!(violation.context(), [cell(1, 8), cell(2, 8)]);
}

#[test]
fn a_history_agrees_with_the_settings() {
    for text in [
        "124 12 12 1 13; n1 leads term 4; n5 is down; commit 1",
        "124 124 124 1 13; n1 leads; commit 3",
        "12 1 13 1 1; n1 leads term 2; n3 leads term 3",
        "1144 11555 ? ? ?; n1 leads term 6",
        "2 223 224; first index 20; n3 leads term 5",
        "1 1 1; term 2; n2 voted for n3",
        "11 ? ?; commit 2",
    ] {
        let asked = table(text);
        let answers = Answers::of(&asked);
        assert!(matches!(answers.possible(), Possibility::Yes(_)), "{text}");
        assert!(!answers.assumptions().is_empty(), "{text}");
        check_examples(&asked, &answers);
    }
}

fn states(text: &str) -> Vec<(u64, Option<u8>, u64)> {
    let state = |start: &NodeStart| {
        (
            start.term(),
            start.vote().map(NodeId::number),
            start.commit(),
        )
    };
    table(text).to_start().unwrap().iter().map(state).collect()
}

#[test]
fn a_start_fills_in_what_the_table_leaves_open() {
    // n1 lacks the entry of term 2, so it leads the next term, and n2 cannot have voted for it.
    assert_eq!(
        states("1 12 1; n1 leads"),
        [(3, Some(1), 0), (3, None, 0), (3, Some(1), 0)]
    );
    // Had n2 not voted, n3 could win term 2 again.
    assert_eq!(
        states("12 1 1; n3 term 1"),
        [(2, Some(1), 0), (2, Some(1), 0), (1, Some(1), 0)]
    );
    let starts = table("33 ? -; first index 3; commit 4; n1 leads")
        .to_start()
        .unwrap();
    assert_eq!(starts[1].log(), [1, 1, 3, 3]);
    assert_eq!((starts[2].log(), starts[2].commit()), (&[1, 1][..], 2));
    assert_eq!(starts[0].next_index(cell(2, 0).node), 5);
}

#[test]
fn an_unknown_log_votes_for_any_node_with_the_log_of_its_leader() {
    let answers = Answers::of(&table("12 12 ?; n1 leads term 2"));
    assert!(
        answers.candidates()[..2]
            .iter()
            .all(|each| each.voters().len() == 2)
    );
}

#[test]
fn nodes_that_are_down_or_unknown_change_who_can_win() {
    use Verdict::{No, Unknown, Yes};
    for (text, expected) in [
        ("12 11 1", [Yes, Yes, No]),
        ("12 11 1; n3 is down", [Yes, No, No]),
        ("12 11 1; n1 is down", [No, Yes, No]),
        ("12 11 ?", [Yes, Unknown, Unknown]),
        ("12 ? ?; n1 leads", [Yes, Unknown, Unknown]),
        ("12 1 ?; n1 commit 2", [Yes, No, Unknown]),
    ] {
        let answers = Answers::of(&table(text));
        let verdicts: Vec<_> = answers
            .candidates()
            .iter()
            .map(Candidate::can_win)
            .collect();
        assert_eq!(verdicts, expected, "{text}");
    }
}

#[test]
fn an_entry_of_the_latest_term_on_a_majority_is_certain_whatever_is_unknown() {
    for (text, safe) in [
        ("12 12 ?; n1 leads term 2", 2),
        ("12 12 ?; term 3", 2),
        ("12 12 ?; term 4", 0),
        ("12 12 ?", 0),
        ("124 12 12 ? ?; n1 leads term 4", 0),
    ] {
        let answers = Answers::of(&table(text));
        assert_eq!(answers.survival().unwrap().safe_prefix(), safe, "{text}");
        let first = answers.survival().unwrap().caveats()[0].to_string();
        assert_eq!(first.contains("not exact"), safe == 0, "{text}");
    }
}

#[test]
fn beside_an_unknown_log_a_commit_decides_a_fate() {
    let answers = Answers::of(&table("122 11 ?; n1 commit 2"));
    let survival = answers.survival().unwrap();
    assert!(!survival.is_exact());
    let fates = [cell(1, 2), cell(1, 3), cell(2, 2), cell(3, 1)].map(|it| survival.fate(it));
    assert_eq!(
        fates,
        [
            Some(Fate::Certain),
            Some(Fate::Unknown),
            Some(Fate::Doomed),
            None
        ]
    );
}

/// Only a violated property is a no. Here n1 has won term 2, and lacks the entry that it has sent to n2.
#[test]
fn an_exhausted_search_is_no_proof() {
    for (text, arises_unsynced) in [
        ("1 12 1; n2 n3 voted for n1; n1 is down", true),
        (
            "- 1 1; n1 n3 term 2; n2 term 1; n1 n2 voted for nobody; n3 voted for n3; commit 1",
            false,
        ),
    ] {
        let answers = Answers::of(&table(text));
        let open = Possibility::Undecided {
            is_out_of_budget: false,
        };
        assert_eq!(*answers.possible(), open, "{text}");
        assert_eq!(
            answers.beyond_figure_2().is_some(),
            arises_unsynced,
            "{text}"
        );
    }
}

#[test]
fn an_example_elects_a_node_that_is_up_if_one_will_do() {
    let answers = Answers::of(&table("12 12 1; n1 is down"));
    let example = answers.survival().unwrap().example_of_survival(cell(1, 2));
    assert_eq!(example.unwrap().rounds()[0].leader().number(), 2);
}
