//! What the editor says of a table agrees with the core, and real nodes play the lessons that it writes.

use std::collections::BTreeSet;

use glassraft_lessons::lesson::LessonSource;
use glassraft_logs::{Cell, Fate, Possibility, Survival, Table, Verdict};
use glassraft_world::raft_log::LogEntry;
use regex::Regex;

use crate::model::{Answered, Asked, Figure, Ring, TableDraft, TableTopic};
use crate::session::Store;
use crate::texts::Phrase;
use crate::words::log_table::{
    StoryPanels, beside_row, cards, example_lesson, examples, headline, repair_lesson, vote_lesson,
    vote_topics,
};

use super::seeds;

/// The examples of the editor, some tables with settings, and random tables, of which half are arbitrary.
fn drafts(random: u64) -> impl Iterator<Item = TableDraft> {
    let own = [
        "1",
        "- - -",
        "3 334 335; first index 10",
        "112 11 1; n1 is down",
        "122 122 12; n1 leads term 2; n1 commit 2; n2 commit 1; n3 has not voted",
        "13 13 2; n1 leads term 3; n1 commit 1",
        "[9,10] [9,10] [9]",
    ];
    let written = examples()
        .into_iter()
        .map(|(_, text)| text)
        .chain(own)
        .map(str::to_owned);
    let generated = seeds(random).map(|seed| {
        let generate = if seed % 2 == 0 {
            Table::random
        } else {
            Table::arbitrary
        };
        generate(seed, [3, 4, 5, 7, 9][(seed % 5) as usize], 6).to_string()
    });
    written.chain(generated).map(|text| {
        let draft = TableDraft::new(&text, 1);
        assert_eq!(draft.error, None, "{text}");
        draft
    })
}

/// The numbers in a text, which include those of its nodes.
fn numbers(text: &str) -> Vec<u64> {
    text.split(|sign: char| !sign.is_ascii_digit())
        .filter_map(|digits| digits.parse().ok())
        .collect()
}

/// The numbers that a right answer about a topic names.
fn right_numbers(answered: &Answered, topic: TableTopic) -> Vec<u64> {
    let answers = &answered.answers;
    let first = answered.table.first_index();
    if topic == TableTopic::Leaders {
        let winners = answers
            .candidates()
            .iter()
            .filter(|it| it.can_win() == Verdict::Yes);
        return winners.map(|it| it.node().raft_id()).collect();
    }
    let last = answers.survival().map_or(0, Survival::safe_prefix);
    if last < first {
        return Vec::new();
    }
    Vec::from_iter(BTreeSet::from([first, last]))
}

/// All questions that a click can ask.
fn questions(answered: &Answered) -> Vec<Asked> {
    let entries = answered
        .cells()
        .flat_map(|cell| [Asked::Loss(cell), Asked::Survival(cell)]);
    let leaders = answered.table.nodes().map(Asked::Leader);
    [Asked::History]
        .into_iter()
        .chain(leaders)
        .chain(entries)
        .collect()
}

/// The terms in a figure, by node.
fn logs_in(figure: &Figure) -> Vec<Vec<u64>> {
    let rows = figure.rows.iter();
    rows.map(|row| {
        row.entries
            .iter()
            .flatten()
            .map(|entry| entry.term)
            .collect()
    })
    .collect()
}

#[test]
fn the_answers_and_marks_are_those_of_the_core() {
    for draft in drafts(200) {
        let answered = &draft.answered;
        let text = &draft.text;
        let said: Vec<String> = cards(&draft)
            .iter()
            .map(|card| card.answer.text())
            .collect();
        let figure = Figure::of(answered, |_| true, None);
        let mut offending = BTreeSet::new();
        for row in &figure.rows {
            for entry in row.entries.iter().flatten() {
                let cell = Cell {
                    node: row.node,
                    index: entry.index,
                };
                assert_eq!(Some(entry.term), answered.table.term_at(cell), "{text}");
                assert_eq!(
                    entry.fate,
                    answered.answers.survival().and_then(|it| it.fate(cell)),
                    "{text}"
                );
                offending.extend((entry.ring == Some(Ring::Offending)).then_some(cell));
            }
        }
        match answered.answers.possible() {
            Possibility::No(violation) => {
                assert!(
                    said[0].starts_with("No: ")
                        && said[1..].concat() == answered.table.ranking_line(),
                    "{text}: {said:?}"
                );
                let drawn = violation
                    .cells()
                    .iter()
                    .filter(|cell| answered.table.term_at(**cell).is_some());
                assert_eq!(offending, drawn.copied().collect(), "{text}");
                continue;
            }
            Possibility::Yes(_) => assert!(said[0].starts_with("Yes"), "{text}: {said:?}"),
            Possibility::Undecided { .. } => assert_eq!(said[0], "No history was found.", "{text}"),
        }
        assert!(offending.is_empty(), "{text}");
        if !said[1].contains("depend") {
            assert_eq!(
                numbers(&said[1]),
                right_numbers(answered, TableTopic::Leaders),
                "{text}"
            );
        }
        assert_eq!(
            numbers(&said[2]),
            right_numbers(answered, TableTopic::Survival),
            "{text}"
        );
        for (candidate, row) in answered.answers.candidates().iter().zip(&figure.rows) {
            assert_eq!(row.can_win, Some(candidate.can_win()), "{text}");
            let beside = beside_row(answered, row.node).unwrap_or_default().text();
            if beside.contains("would vote") {
                let voters: Vec<u64> = candidate
                    .voters()
                    .iter()
                    .map(|node| node.raft_id())
                    .collect();
                assert_eq!(numbers(&beside), voters, "{text}");
                let has_majority = 2 * (voters.len() + 1) > figure.rows.len();
                assert_eq!(
                    has_majority,
                    !beside.starts_with("only") && !beside.starts_with("nobody"),
                    "{text}"
                );
            }
        }
    }
}

#[test]
fn each_headline_holds_and_its_storyboard_ends_as_it_says() {
    let on_majority = Regex::new(r"is on (\w+) of").expect("the pattern is valid");
    let words = [
        "no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine",
    ];
    for draft in drafts(40).filter(|draft| !draft.answered.is_impossible()) {
        let answered = &draft.answered;
        let table = draft.table();
        for asked in questions(answered) {
            let said = headline(answered, Some(asked)).text();
            let context = format!("{table}: {asked:?}");
            let example = answered.example(asked);
            let story = example.map(|it| StoryPanels::of(answered, asked, &it));
            let end = story
                .as_ref()
                .and_then(|it| it.panels.last())
                .map(|panel| &panel.figure);
            match asked {
                Asked::History => {
                    for (row, log) in table
                        .rows()
                        .iter()
                        .zip(end.map(logs_in).unwrap_or_default())
                    {
                        let compacted = (table.first_index()..=row.snapshot()).count();
                        assert!(
                            row.log().is_none_or(|known| known[compacted..] == log),
                            "{context}"
                        );
                    }
                }
                Asked::Leader(node) => {
                    assert_eq!(
                        said == format!("{node} can become leader."),
                        end.is_some(),
                        "{context}: {said}"
                    );
                    let caption = story.as_ref().map(|it| it.panels[0].caption.text());
                    assert!(
                        caption.is_none_or(|it| ["wins", "is elected"]
                            .iter()
                            .any(|verb| it.starts_with(&format!("{node} {verb}")))),
                        "{context}"
                    );
                }
                Asked::Loss(cell) | Asked::Survival(cell) => {
                    let term = table.term_at(cell).expect("the cell has an entry");
                    assert_eq!(numbers(&said), [cell.index, term], "{context}");
                    // A snapshot holds the entries that are certain to survive, and no others.
                    let is_certain = answered.fate(cell) == Some(Fate::Certain);
                    let holders = |figure: &Figure| {
                        figure
                            .entries()
                            .filter(|it| (it.index, it.term) == (cell.index, term))
                            .count()
                            + figure
                                .rows
                                .iter()
                                .filter_map(|row| row.snapshot)
                                .filter(|(last, _)| is_certain && *last >= cell.index)
                                .count()
                    };
                    if let Some(found) = on_majority.captures(&said) {
                        let count = holders(&Figure::of(answered, |_| false, None));
                        assert!(
                            *words[count] == found[1] && 2 * count > table.rows().len(),
                            "{context}"
                        );
                    }
                    let is_loss = asked == Asked::Loss(cell);
                    let fate = answered.fate(cell);
                    assert_eq!(
                        said.contains("certain"),
                        fate == Some(Fate::Certain),
                        "{context}"
                    );
                    if answered.answers.survival().is_some_and(Survival::is_exact) {
                        let excluded = said.contains(if is_loss { "certain" } else { "never" });
                        let expected = if is_loss { 0 } else { table.rows().len() };
                        assert_eq!(
                            end.map(holders),
                            (!excluded).then_some(expected),
                            "{context}: {said}"
                        );
                    }
                }
            }
        }
    }
}

#[test]
fn covered_answers_leave_no_trace() {
    for mut draft in drafts(20) {
        draft.cover(TableTopic::ALL.to_vec());
        let figure = Figure::of(&draft.answered, |topic| draft.shows(topic), None);
        assert!(
            figure
                .entries()
                .all(|entry| entry.fate.is_none() && entry.ring.is_none()),
            "{}",
            draft.text
        );
        assert!(
            figure.rows.iter().all(|row| row.can_win.is_none()),
            "{}",
            draft.text
        );
        assert_eq!(
            (draft.focus(), draft.example(), cards(&draft).len()),
            (None, None, 3),
            "{}",
            draft.text
        );
    }
}

/// Playing a lesson checks its `expect` lines.
#[test]
fn real_nodes_end_with_the_last_table_of_the_storyboard() {
    for draft in drafts(10) {
        let answered = &draft.answered;
        for asked in [Asked::History, answered.most_telling()] {
            let Some(example) = answered.example(asked) else {
                continue;
            };
            let lesson = example_lesson(answered, asked, &example);
            println!("{lesson}");
            let store = Store::still_lesson(LessonSource::Text(lesson));
            let pauses = store
                .view()
                .throttled
                .lesson
                .as_ref()
                .map_or(0, |shown| shown.pauses.len());
            store.show_still_pause(pauses - 1);
            let view = store.view();
            let logs = view.frame.nodes.iter().map(|node| {
                let entries = (answered.table.first_index().max(node.first_index)..)
                    .map_while(|index| node.entry(index));
                entries.map(LogEntry::term).collect()
            });
            let end = StoryPanels::of(answered, asked, &example).panels.pop();
            assert_eq!(
                end.map(|panel| logs_in(&panel.figure)),
                Some(logs.collect()),
                "{}",
                draft.text
            );
        }
    }
}

#[test]
fn a_vote_has_one_right_answer_among_different_ones() {
    for draft in drafts(10) {
        let answered = &draft.answered;
        let text = &draft.text;
        let topics = vote_topics(answered);
        assert_eq!(
            answered.is_impossible(),
            topics == [TableTopic::Reach] && answered.answers.survival().is_none(),
            "{text}"
        );
        if topics.is_empty() {
            continue;
        }
        let lesson = vote_lesson(answered, &topics);
        println!("{lesson}");
        let view = Store::still_lesson(LessonSource::Text(lesson)).view();
        let steps = &view
            .throttled
            .lesson
            .as_ref()
            .expect("the lesson is open")
            .played
            .steps;
        for (topic, step) in topics.iter().zip(steps) {
            let question = step.question.as_ref().expect("each topic is a question");
            let answers: Vec<String> = question.answers.iter().map(ToString::to_string).collect();
            assert_eq!(
                BTreeSet::from_iter(&answers).len(),
                answers.len(),
                "{text}: {answers:?}"
            );
            let right = &answers[question.right];
            match topic {
                TableTopic::Reach => assert_eq!(right == "No", answered.is_impossible(), "{text}"),
                _ => assert_eq!(numbers(right), right_numbers(answered, *topic), "{text}"),
            }
        }
    }
}

#[test]
fn an_answer_claims_no_more_than_is_known() {
    let said = |text: &str, card: usize| {
        let found = cards(&TableDraft::new(text, 1)).remove(card);
        found
            .notes
            .into_iter()
            .fold(found.answer, Phrase::then)
            .text()
    };
    assert!(said("1144 133; n1 leads", 0).contains("only part of a cluster"));
    assert!(said("1 2 -", 2).starts_with("None of these entries."));
    assert!(said("11 11 ?", 2).starts_with("No entry is known to be certain."));
    assert!(said("1 12 1; n2 n3 voted for n1; n1 is down", 0).contains("§10.2.1"));
}

#[test]
fn a_node_that_is_down_restarts_before_it_is_elected() {
    let answered = TableDraft::new("12 1 1; n1 is down", 1).answered;
    let asked = Asked::Survival(answered.cells().last().expect("it has entries"));
    let example = answered.example(asked).expect("n1 can win");
    let beginning = "This begins with a restart of n1. n1 wins";
    let story = StoryPanels::of(&answered, asked, &example);
    assert!(story.panels[0].caption.text().starts_with(beginning));
    assert!(example_lesson(&answered, asked, &example).contains(beginning));
}

#[test]
fn real_nodes_play_the_repairs_that_the_panel_tells() {
    let mut draft = TableDraft::new("1144 1222 11 114 ?; n1 leads; first index 3", 1);
    let told = cards(&draft).pop().expect("it has cards").notes[0].text();
    assert_eq!(
        told,
        "n2 refuses (6,4), (5,4) and (4,1), accepts (3,1) and ends with 1144. \
         Its nextIndex goes 7 → 6 → 5 → 4, or 7 → 4 with the fast back-up."
    );
    for is_fast in [false, true] {
        let lesson = repair_lesson(&draft.answered, is_fast).expect("n1 leads");
        let store = Store::still_lesson(LessonSource::Text(lesson));
        store.show_still_pause(2);
        let frame = &store.view().frame;
        assert_eq!(frame.raft_settings().fast_back_up(), is_fast);
        assert!(frame.nodes[..4].iter().all(|node| node.last_index() == 6));
    }
    draft.cover(vec![TableTopic::Reach]);
    assert_eq!(cards(&draft).len(), 3);
}

#[test]
fn a_leader_may_commit_up_to_its_last_own_entry_on_a_majority() {
    for (table, expected) in [
        ("124 12 12 1 13; n1 leads", Some("None of these entries.")),
        ("124 124 124 1 13; n1 leads", Some("Entries 1 to 3.")),
        (
            "124 124 124 1 13; n1 leads term 5",
            Some("None of these entries."),
        ),
        (
            "12 122 12 1; n2 leads; first index 7",
            Some("Entries 7 and 8."),
        ),
        ("12 1 ?; n1 leads", None),
        ("12 12 1", None),
    ] {
        let all = cards(&TableDraft::new(table, 1));
        let answer = all
            .iter()
            .find(|card| card.id == "commit")
            .map(|card| card.answer.text());
        assert_eq!(answer.as_deref(), expected, "{table}");
    }
}

/// Each line has a table, a card, and a part of what the card has to say.
#[test]
fn the_cards_answer_the_usual_exam_questions() {
    for case in include_str!("exam_questions.txt").lines() {
        let [table, id, expected] = case.split(" | ").collect::<Vec<_>>()[..] else {
            panic!("{case}");
        };
        let draft = TableDraft::new(table, 1);
        assert_eq!(draft.error, None, "{case}");
        let card = cards(&draft)
            .into_iter()
            .find(|card| card.id == id)
            .expect(case);
        let said = card
            .notes
            .into_iter()
            .fold(card.answer, Phrase::then)
            .text();
        assert!(said.contains(expected), "{case}: {said}");
    }
}
