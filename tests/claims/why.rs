//! The picture shows an answer as the core gives it, and shows none that would give something away. The core tests the answers
//! themselves.

use glassraft_base::NodeId;
use glassraft_lessons::lesson::LessonSource;
use glassraft_lessons::questions::WhatIf;
use glassraft_lessons::task::TaskSource;
use glassraft_reasons::{Question, questions};
use glassraft_world::SystemKind;
use scraper::Html;

use crate::session::{Store, WhyCommand};
use crate::ui::cluster::views::static_html::{self, SCREENS};
use crate::words;

use super::marks::element::{attribute, inside, texts};
use super::wires::in_cluster_of;

/// Entry 3 is stuck, because n3 is down, n5 is paused, and the replies of n4 are cut off.
const STUCK: &str =
    "etcdctl put x 1; run 300ms; kill n3; pause n5; cut n4 > n1; etcdctl put x 7 &; run 300ms";

const ENTRY: Question = Question::Entry {
    index: 3,
    term: None,
};

fn is_answered(store: &Store, question: Question) -> bool {
    store.why_still(WhyCommand::Ask(question));
    store.view().why.answer().is_some()
}

fn without_blanks(text: &str) -> String {
    text.split_whitespace().collect()
}

#[test]
fn a_stuck_entry_is_outlined_with_its_repair_and_the_wire_in_its_way() {
    let store = in_cluster_of(5, SystemKind::Etcd, &format!("{STUCK}; cut n4 > n2"));
    assert!(is_answered(&store, ENTRY));
    for screen in &SCREENS[..2] {
        let html = Html::parse_fragment(&static_html::html(&store, *screen));
        let named = |selector, name| {
            Vec::from_iter(
                inside(html.root_element(), selector)
                    .into_iter()
                    .map(|found| attribute(found, name)),
            )
        };
        assert_eq!(
            texts(html.root_element(), "[data-testid=repair]"),
            ["Restart n3"]
        );
        assert_eq!(named(".in-the-way", "data-testid"), ["link-1-4"]);
        assert_eq!(
            named("[data-column='1'] .chip:has(.asked-about)", "data-index"),
            ["3"]
        );
    }
}

#[test]
fn each_node_shows_its_own_reason_or_at_least_its_sign() {
    let faults = "etcdctl put x 1; run 300ms; kill n3; cut n2 > n1; etcdctl put x 7 &; run 30ms";
    let election = "etcdctl put x 1; run 300ms; kill n1; campaign n2; run 60ms";
    for nodes in [3, 5, 9] {
        for lines in [faults, election] {
            let store = in_cluster_of(nodes, SystemKind::Etcd, lines);
            for answer in store.query(|session| questions(session.moment())) {
                assert!(is_answered(&store, answer.question.clone()));
                for screen in SCREENS {
                    let case = format!("{nodes} nodes, {}: {}", screen.name, answer.title());
                    let html = Html::parse_fragment(&static_html::html(&store, screen));
                    let picture = html.root_element();
                    assert!(
                        texts(picture, ".sentence")[0]
                            .starts_with(&answer.sentences()[0].to_string()),
                        "{case}"
                    );
                    for reason in &answer.nodes {
                        let number = reason.node.number();
                        let drawn = texts(
                            picture,
                            &format!("[data-testid=reason-{number}] .reason-label"),
                        )
                        .concat();
                        let is_whole =
                            without_blanks(&drawn) == without_blanks(&words::why::label(reason));
                        // On a phone, or among many nodes, a list beside the picture may have the words.
                        let may_be_sign = screen.name == "phone" || nodes > 5;
                        assert!(
                            is_whole || may_be_sign && drawn == words::why::sign(reason),
                            "{case}: {drawn}"
                        );
                        assert!(
                            texts(picture, "[role=status]")[0]
                                .contains(&reason.label().to_string()),
                            "{case}"
                        );
                    }
                }
            }
        }
    }
}

#[test]
fn an_answer_ends_with_a_step_an_action_or_playing_on() {
    let moves: [fn(&Store); 4] = [
        |store| store.step_still(true),
        |store| store.step_still(false),
        |store| store.type_still(NodeId::new(1).unwrap(), "restart n3"),
        |store| store.play_still(0.0),
    ];
    for go_on in moves {
        let store = in_cluster_of(5, SystemKind::Etcd, STUCK);
        assert!(is_answered(&store, ENTRY));
        go_on(&store);
        assert!(store.view().why.answer().is_none());
    }
}

#[test]
fn no_answer_is_given_in_a_task_an_open_question_or_the_view_of_one_node() {
    let task = Store::still_task(TaskSource::built_in("two-crashes").unwrap());
    assert!(!is_answered(&task, Question::Leader));

    let lesson = Store::still_lesson(LessonSource::built_in("minority-cannot-write").unwrap());
    let pauses = lesson
        .view()
        .throttled
        .lesson
        .as_ref()
        .unwrap()
        .pauses
        .len();
    let mut questions_seen = 0;
    for pause in 0..pauses {
        lesson.show_still_pause(pause);
        let is_open = lesson
            .view()
            .throttled
            .lesson
            .as_ref()
            .unwrap()
            .waits_for_answer();
        assert_eq!(
            is_answered(&lesson, Question::Leader),
            !is_open,
            "pause {pause}"
        );
        questions_seen += usize::from(is_open);
    }
    assert!(questions_seen > 0);

    let arranged = in_cluster_of(5, SystemKind::Etcd, "etcdctl put x 1");
    arranged.ask_still(WhatIf::BothSides);
    assert!(arranged.view().throttled.running_question.is_some());
    assert!(is_answered(&arranged, Question::Leader));

    let store = in_cluster_of(5, SystemKind::Etcd, STUCK);
    assert!(is_answered(&store, ENTRY));
    store.see_still(NodeId::new(2).unwrap());
    assert!(store.view().why.answer().is_none() && !is_answered(&store, ENTRY));
}

/// The lines that lead to a moment, and a part of one of its answers.
#[rustfmt::skip]
const DECIDING: &[(SystemKind, &str, &str)] = &[
    (SystemKind::Etcd, "kill n3; transfer n3; put a", "was trying to hand over to n3"),
    (SystemKind::Etcd, "kill n3; transfer n3; n2$ etcdctl put x 1 &; skip", "was trying to hand over to n3"),
    (SystemKind::Etcd, "etcdctl get x --rev=99 &; skip", "a revision that the catalog has not reached yet"),
    (SystemKind::Etcd, "etcdctl put x 1 --lease=abc &; skip", "the lease that it named"),
    (SystemKind::Etcd, "cut n1 n5; skip; put a; skip; to n5 has not", "CheckQuorum"),
];

#[test]
fn a_reason_names_the_check_that_has_decided() {
    for (system, lines, part) in DECIDING {
        let store = super::outcome_captions::after(*system, lines);
        let answers = store.query(|session| questions(session.moment()));
        let said = Vec::from_iter(
            answers
                .iter()
                .map(|answer| words::why::caption(answer).text()),
        );
        assert!(
            said.iter().any(|text| text.contains(part)),
            "{lines}: {said:#?}"
        );
    }
}

#[test]
fn a_running_timer_is_explained_by_the_missing_heartbeats() {
    let store = super::outcome_captions::after(SystemKind::Etcd, "kill n1");
    store.press_still(true);
    assert!(is_answered(
        &store,
        Question::Timer(NodeId::new(3).unwrap())
    ));
    let said = super::endings::caption(&store);
    assert!(
        said.contains("no heartbeat can restart it while n1 is down"),
        "{said}"
    );
}
