//! The report and the storyboards that the app and the program lay out.

use glassraft_base::NodeId;
use glassraft_lessons::lesson::{Beat, ExampleScript};
use glassraft_lessons::what_if::{Answered, Asked, Chance, Pace, Reach, RepairKind, Report};
use glassraft_logs::{Cell, Fate, Passage, Sentence};

use super::{logs_of, table};

fn report(text: &str) -> Report {
    Answered::of(table(text)).report
}

fn chances(text: &str) -> Vec<Chance> {
    report(text).prospects.iter().map(|it| it.chance).collect()
}

fn on_n1(index: u64) -> Cell {
    let node = NodeId::new(1).unwrap();
    Cell { node, index }
}

#[test]
fn figure_8_puts_the_entry_on_a_majority_at_risk() {
    let found = report("124 12 12 1 13; n1 leads");
    let survivors = found.survivors.unwrap();
    let commit = found.commit.unwrap();
    assert_eq!((survivors.safe_prefix, survivors.is_open), (1, false));
    assert_eq!(
        survivors.uncertain,
        [(Fate::Depends, vec![(2, 2), (3, 2), (4, 3)])]
    );
    assert_eq!(survivors.at_risk, Some((2, on_n1(2))));
    assert!(commit.index.is_none() && commit.reason.is_some() && !commit.has_match_index);
}

#[test]
fn impossible_logs_are_only_refuted_and_ranked() {
    let found = report("1123 1223 11; n1 leads");
    assert!(matches!(found.reach, Reach::No(_)) && found.ranking.is_some());
    assert!(found.prospects.is_empty() && found.repairs.is_empty());
    assert_eq!((found.survivors, found.commit), (None, None));
}

#[test]
fn the_report_claims_no_more_than_is_known() {
    assert_eq!(
        chances("112 11 1; n1 is down"),
        [Chance::Down, Chance::Wins, Chance::Loses]
    );
    assert_eq!(
        chances("11 11 ?"),
        [Chance::Wins, Chance::Wins, Chance::Open]
    );
    assert!(report("11 11 ?").survivors.unwrap().is_open);
    assert!(!report("1 2 -").survivors.unwrap().is_open);
    for (text, elections) in [
        ("- - -", Some(0)),
        ("1 1 1", Some(1)),
        ("1 1 1; n1 leads", None),
    ] {
        let expected = Reach::Yes {
            elections,
            unshown_terms: Vec::new(),
        };
        assert_eq!(report(text).reach, expected, "{text}");
    }
}

#[test]
fn a_repair_tells_whether_the_fast_back_up_or_a_snapshot_matters() {
    let repairs = report("1144 1222 11 114 ?; n1 leads; first index 3").repairs;
    assert_eq!(repairs[0].repair_kind, RepairKind::BacksUp);
    assert_eq!(repairs[2].repair_kind, RepairKind::BacksUpAlike);
    let behind = report("snapshot(5,2)3 11222 11; n1 leads").repairs.pop();
    assert!(matches!(
        behind.unwrap().repair_kind,
        RepairKind::Snapshot(_)
    ));
}

#[test]
fn a_storyboard_and_its_lesson_tell_the_same() {
    let answered = Answered::of(table("12 1 1; n1 is down"));
    let cell = on_n1(2);
    let asked = Asked::Survival(cell);
    let example = answered.example(asked).unwrap();
    let [brief, roomy] =
        [Pace::Brief, Pace::Roomy].map(|pace| answered.storyboard(asked, &example, pace));
    assert_eq!((brief.len(), roomy.len()), (1, 3));
    assert_eq!(brief[0].sentences[0], Sentence::Restarts(vec![cell.node]));
    assert_eq!(brief[0].sentences.last(), Some(&Sentence::Kept));
    let story = ExampleScript::of(&example);
    assert_eq!(story.beats().len(), roomy.len());
    for (beat, panel) in story.beats().iter().zip(roomy) {
        let caption = answered.caption(asked, &example, beat);
        assert_eq!(caption.terms, [panel.term]);
        assert_eq!(caption.sentences, panel.sentences);
    }
}

#[test]
fn every_history_has_passages_that_end_in_its_table() {
    let said = |all: &[Passage]| Vec::from_iter(all.iter().flat_map(|it| it.sentences.clone()));
    for text in [
        "1",
        "12 12 13",
        "124 12 12 1 13; n1 leads",
        "12 1 1 12 -; entry 2 is joint n1 n2 n3 to n3 n4 n5",
        "snapshot(5,2)3 11222 11; n1 leads",
    ] {
        let answered = Answered::of(table(text));
        let example = answered.example(Asked::History).expect(text);
        for pace in [Pace::Brief, Pace::Roomy] {
            let mut panels = answered.storyboard(Asked::History, &example, pace);
            assert_eq!(said(&panels), said(example.passages()), "{text}");
            let end = panels.pop().unwrap().nodes.into_iter().map(|own| own.log);
            assert_eq!(Vec::from_iter(end), logs_of(&answered.table), "{text}");
        }
        let story = ExampleScript::of(&example);
        let played = story.beats().iter().flat_map(Beat::passages);
        assert!(played.eq(0..example.passages().len()), "{text}");
    }
}
