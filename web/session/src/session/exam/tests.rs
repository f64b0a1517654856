//! The exam tools follow their commands, without a store or a browser.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_lessons::lesson::ViewKind;
use glassraft_practice::{Kind, LessonForm};
use glassraft_run::Run;
use glassraft_world::{Setup, SystemKind};

use crate::model::{FIRST_TABLE, PageView, Progress, Prompt, Screen, TableTopic};

use super::command::ExamCommand::{Explore, Practice, Table};
use super::command::{ExamCommand, ExploreCommand, PracticeCommand, TableCommand};
use super::effect::ExamEffect::{Ask, OpenClass, OpenLesson, SetNotice, Show, StartPaused};
use super::effect::{ExamContext, ExamEffect, screen_behind};
use super::state::ExamState;

fn on<T>(screen: &Screen, act: impl FnOnce(&ExamContext) -> T) -> T {
    act(&ExamContext {
        screen,
        page: PageView::Full,
        progress: &Progress::default(),
        system: SystemKind::Etcd,
        frame: Run::new(Setup::default(), 1).unwrap().frame(),
        random: 7,
    })
}

fn send(exam: &mut ExamState, screen: &Screen, command: ExamCommand) -> Vec<ExamEffect> {
    on(screen, |context| exam.execute(command, context)).unwrap()
}

fn edit(exam: &mut ExamState, command: TableCommand) -> Vec<ExamEffect> {
    send(exam, &Screen::Table, Table(command))
}

#[test]
fn undoing_what_was_typed_leaves_a_published_state_as_it_was() {
    let mut exam = ExamState::default();
    edit(&mut exam, TableCommand::Type("11 11 1".to_owned()));
    let published = exam.clone();
    edit(&mut exam, TableCommand::Undo);
    assert_eq!(exam.table().unwrap().text, FIRST_TABLE);
    assert_eq!(published.table().unwrap().text, "11 11 1");
}

#[test]
fn the_address_of_a_vote_opens_its_table_with_covered_answers() {
    let mut exam = ExamState::default();
    let asked = edit(&mut exam, TableCommand::AskClass);
    assert!(matches!(
        asked[..],
        [OpenLesson(_, Screen::TableVote, _), OpenClass]
    ));
    let link = format!("#{}", exam.table_fragment(&Screen::TableVote).unwrap());
    let mut other = ExamState::default();
    let opened = on(&Screen::OwnRun, |it| {
        other.open_address(&link, &link[1..], it)
    });
    assert!(matches!(opened.as_deref(), Some([Show(Screen::Table)])));
    assert_eq!(other.table().unwrap().covered, TableTopic::ALL);
}

#[test]
fn the_form_for_a_message_opens_after_its_run_has_started() {
    let hand = TableCommand::Hand(NodeId::new(2).unwrap());
    let effects = edit(&mut ExamState::default(), hand);
    assert!(matches!(
        effects[..],
        [StartPaused(_, ViewKind::Logs), Ask(Prompt::Hand(_))]
    ));
}

#[test]
fn the_run_of_a_timing_opens_at_the_end_of_its_first_election() {
    for (line, at_us, terms) in [
        ("timeouts 150 150 150; delay 15", 299_999, [1, 1, 1]),
        ("timeouts 190 160 240; delay 15", 190_000, [1, 1, 1]),
        (
            "150 200 300; delay 10; n1 crashes at 190",
            400_000,
            [1, 2, 2],
        ),
        (
            "timeouts 150 200 250; delay 10; n1 leads",
            2_000_000,
            [1, 1, 1],
        ),
    ] {
        let effects = edit(
            &mut ExamState::default(),
            TableCommand::StartTimed(line.parse().unwrap()),
        );
        let [StartPaused(run, ViewKind::Sequence)] = &effects[..] else {
            panic!("the run of {line} opens");
        };
        assert_eq!(run.now(), at_us);
        assert!(
            run.frame().nodes.iter().map(|node| node.term).eq(terms),
            "{line}"
        );
    }
}

#[test]
fn the_lesson_about_a_question_leads_back_to_it() {
    let mut exam = ExamState::default();
    let next = Practice(PracticeCommand::Next(Some(Kind::Election)));
    let asked = send(&mut exam, &Screen::Exam, next);
    let [Show(question), SetNotice(None)] = &asked[..] else {
        panic!("a question is shown");
    };
    let watch = Practice(PracticeCommand::Play(LessonForm::Watch));
    let played = send(&mut exam, question, watch);
    let [OpenLesson(_, lesson, _)] = &played[..] else {
        panic!("only a lesson opens");
    };
    assert!(lesson.is_generated());
    assert_eq!(screen_behind(lesson).as_ref(), Some(question));
}

#[test]
fn a_finding_plays_only_from_the_page_of_its_search() {
    let play = |screen| {
        let command = Explore(ExploreCommand::Play(String::new()));
        send(&mut ExamState::default(), &screen, command)
    };
    assert!(play(Screen::OwnRun).is_empty());
    let effects = play(Screen::Explore(Rc::default()));
    assert!(matches!(
        effects[..],
        [OpenLesson(_, Screen::ExploreLesson(_), _)]
    ));
}
