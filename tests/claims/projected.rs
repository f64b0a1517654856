//! What a class sees in lessons and lectures agrees with their texts, and gives no answer away.

use glassraft_lessons::lecture::{Content, Lecture, built_in_lectures};
use glassraft_lessons::lesson::{Lesson, LessonPlayer, LessonSource, built_in_lessons};
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::orders::RuleChange;
use glassraft_world::raft_log::LogEntry;
use regex::Regex;
use scraper::Html;

use crate::model::{TableDraft, TableTopic};
use crate::session::Store;
use crate::ui::cluster::views::static_html::{self, SCREENS};
use crate::words::{log_table, rule_changes};

use super::marks::element::texts;

/// For each pause, the texts of some elements on the projector.
fn projected(source: LessonSource, selector: &str) -> Vec<Vec<String>> {
    let store = Store::still_lesson(source);
    let lesson = store.view().throttled.lesson.clone().expect("it is open");
    let at = |pause| {
        store.show_still_pause(pause);
        texts(
            Html::parse_fragment(&static_html::html(&store, SCREENS[1])).root_element(),
            selector,
        )
    };
    (0..lesson.pauses.len()).map(at).collect()
}

#[test]
fn a_restored_rule_is_not_blamed_for_an_earlier_violation() {
    let lesson = built_in_lessons()
        .find(|it| it.name == "read-only-queries")
        .unwrap();
    let marks = projected(LessonSource::BuiltIn(lesson), ".broken, .modified");
    assert_eq!(Vec::from_iter(marks.iter().map(Vec::len)), [2, 0, 2, 0, 0]);
    let own = projected(LessonSource::Text(lesson.source.to_owned()), ".broken");
    assert_eq!(
        own[..2],
        [
            ["✕ violated: Linearizability"],
            ["violated earlier: Linearizability"]
        ]
    );
}

#[test]
fn a_lesson_that_returns_to_earlier_logs_returns_to_their_commit_indexes() {
    let state = |frame: &Frame| {
        let of_node = |node: &NodeFrame| {
            (
                Vec::from_iter(node.log.iter().map(LogEntry::term)),
                node.role().map(|_| node.commit),
            )
        };
        Vec::from_iter(frame.nodes.iter().map(|node| of_node(node)))
    };
    for lesson in built_in_lessons().filter(|it| it.source.contains("\nagain logs")) {
        let mut player = LessonPlayer::new(Lesson::parse(lesson.source).unwrap()).unwrap();
        while !player.advance(|| false).unwrap() {}
        let (runs, played) = player.into_runs();
        let first = played.pauses().into_iter().filter(|pause| pause.run == 0);
        let seen: Vec<_> = first
            .map(|pause| state(&runs[0].frame_after(pause.position.events).unwrap()))
            .collect();
        for run in runs.into_iter().skip(1) {
            let store = Store::still(run);
            store.show_time(1);
            let start = state(&store.view().frame);
            assert!(seen.contains(&start), "{}: {start:?}", lesson.name);
        }
    }
}

#[test]
fn only_a_lesson_that_explains_them_shows_the_addresses_of_members() {
    let has_members =
        |source: &str| source.contains("\njoin ") || source.contains("\nreconfigure ");
    for lesson in built_in_lessons().filter(|it| has_members(it.source)) {
        let labels = projected(LessonSource::BuiltIn(lesson), "svg text").concat();
        let mut prose = lesson.source.split("```").step_by(2);
        assert_eq!(
            labels.iter().any(|label| label.contains("address")),
            prose.any(|text| text.contains("address")),
            "{}",
            lesson.name
        );
    }
}

/// The text names them without a slash, so `visible_data` does not take them for keys.
#[test]
fn the_keys_of_figure_12_are_projected_wherever_its_text_names_them() {
    let lesson = built_in_lessons()
        .find(|it| it.name == "figure-12")
        .unwrap();
    let pauses = projected(LessonSource::BuiltIn(lesson), "svg text, svg text > title");
    for labels in [&pauses[0], &pauses[1], &pauses[4]] {
        for key in ["x", "y"] {
            let shows = |label: &String| {
                label
                    .split(|sign: char| !sign.is_alphabetic())
                    .any(|word| word == key)
            };
            assert!(labels.iter().any(shows), "{key} is not among {labels:?}");
        }
    }
}

#[test]
fn both_entries_of_a_repeated_request_have_labels() {
    for change in [RuleChange::NoDuplicateFilter, RuleChange::FilterOnArrival] {
        let pauses = projected(
            LessonSource::Text(rule_changes::harm_lesson(change).unwrap()),
            ".cell text",
        );
        for labels in pauses {
            assert!(
                labels
                    .iter()
                    .filter(|label| label.contains("append"))
                    .count()
                    >= 2,
                "{change}: {labels:?}"
            );
        }
    }
}

#[test]
fn the_replay_with_the_correct_rule_goes_as_far_as_its_text() {
    let told = Regex::new(r"n(\d) (wins term|commits entr\w+(?: \d+ \w+)?) (\d+)").unwrap();
    let mut checked = 0;
    for lesson in RuleChange::ALL
        .iter()
        .filter_map(|change| rule_changes::harm_lesson(*change))
    {
        let (_, replay) = lesson.rsplit_once("\n## ").unwrap();
        let Some(last) = told.captures_iter(replay).last() else {
            continue;
        };
        let mut player = LessonPlayer::new(Lesson::parse(&lesson).unwrap()).unwrap();
        while !player.advance(|| false).unwrap() {}
        let node = &player.run().frame().nodes[last[1].parse::<usize>().unwrap() - 1];
        let reached = if &last[2] == "wins term" {
            node.term
        } else {
            node.commit
        };
        assert!(reached >= last[3].parse().unwrap(), "{replay}");
        checked += 1;
    }
    assert!(checked > 0);
}

#[test]
fn the_settings_of_a_table_are_told_in_sentences() {
    for (table, sentences) in [
        (
            "11 1 1 11 -; members n1 n2 n3; entry 2 is n1 n2 n3 + n3 n4 n5",
            "The initial configuration consists of n1, n2 and n3. Entry 2 of term 1 begins a change to n3, n4 and n5 by joint consensus.",
        ),
        (
            "1123 11233 11222; n1 snapshot 4",
            "On n1, a snapshot covers the log up to index 4.",
        ),
        (
            "12 12 1; n1 leads term 2; n3 is down; n2 voted for n1; commit 1; n1 nextIndex n2 3; n1 nextIndex n3 2",
            "n1 acts as leader. n3 is down. On n1, currentTerm is 2. On n2, votedFor is n1. \
             On n1, n2 and n3, commitIndex is 1. On n1, nextIndex is 3 for n2 and 2 for n3.",
        ),
    ] {
        let lesson =
            log_table::vote_lesson(&TableDraft::new(table, 1).answered, &[TableTopic::Reach]);
        assert!(
            lesson.contains(&format!("of an entry. {sentences}\n")),
            "{lesson}"
        );
    }
}

/// How often the most frequent letter is right in the votes on these changes.
fn best_guess(asked: &[RuleChange]) -> usize {
    let mut counts = [0; 4];
    for change in asked {
        let lesson = rule_changes::vote_lesson(*change);
        let mut answers = lesson.lines().filter(|line| line.starts_with("- ["));
        counts[answers.position(|line| line.starts_with("- [x]")).unwrap()] += 1;
    }
    counts.into_iter().max().unwrap()
}

#[test]
fn no_letter_wins_most_votes_on_changed_rules() {
    assert!(best_guess(RuleChange::ALL) * 3 < RuleChange::ALL.len());
    for known in built_in_lectures() {
        let lecture = Lecture::parse(known.source).unwrap();
        let asked = Vec::from_iter(
            lecture
                .parts()
                .iter()
                .filter_map(|part| match part.content {
                    Content::Change(change) => Some(change),
                    _ => None,
                }),
        );
        assert!(
            best_guess(&asked) <= asked.len().div_ceil(2),
            "{}",
            known.name
        );
    }
}
