//! The class follows the lecturer's commands and the reports of its process.

use glassraft_lessons::lesson::LessonSource;

use crate::model::{ClassOrder, ClassReport, Item, PageView, VotePhase};
use crate::session::learn::lesson_view::LessonView;
use crate::session::store::Store;

use super::state::ClassEffect::{Order, Play, PreviousPause, ShowPage};
use super::state::{ClassCommand, ClassState, News};

/// An open class that votes on the question of the second step.
fn report(phase: VotePhase) -> ClassReport {
    ClassReport {
        has_started: true,
        phones: 3,
        languages: Vec::new(),
        answered: 0,
        question: Some("2".to_owned()),
        phase: Some(phase),
        votes: None,
        so_far: None,
        agrees: false,
        address: Some("class.example".to_owned()),
        error: None,
    }
}

/// A lesson that waits at that question, or at its answer.
fn lesson(is_answered: bool) -> LessonView {
    let Some(Item::Lesson(lesson)) = Item::lesson("the-leader-dies") else {
        panic!("the lesson exists");
    };
    let store = Store::still_lesson(LessonSource::BuiltIn(lesson));
    let shown = || store.view().throttled.lesson.clone().unwrap();
    let pauses = shown().pauses;
    let index = pauses
        .iter()
        .position(|it| it.step == 1 && it.answered == is_answered);
    store.show_still_pause(index.unwrap());
    shown()
}

#[test]
fn the_code_is_shown_until_the_class_starts_and_again_on_request() {
    let mut class = ClassState::default();
    let opened = class.execute(ClassCommand::Open, None);
    assert_eq!(
        opened,
        [Order(ClassOrder::Open), ShowPage(PageView::Presenting)]
    );
    assert!(class.shows_code());
    let started = class.execute(ClassCommand::Start, None);
    assert_eq!(started, [Order(ClassOrder::Start), Play]);
    assert!(!class.shows_code());
    assert_eq!(class.execute(ClassCommand::ToggleCode, None), []);
    assert!(class.shows_code());
    let closed = class.execute(ClassCommand::Close, None);
    assert_eq!(closed, [Order(ClassOrder::Close), ShowPage(PageView::Full)]);
    assert!(!class.shows_code());
}

#[test]
fn asking_again_first_hides_an_answer_that_is_shown() {
    let again = |is_answered| {
        ClassState::default().execute(ClassCommand::AskAgain, Some(&lesson(is_answered)))
    };
    assert_eq!(again(false), [Order(ClassOrder::AskAgain)]);
    assert_eq!(again(true), [PreviousPause, Order(ClassOrder::AskAgain)]);
}

#[test]
fn only_the_report_that_closes_the_votes_decides_the_question() {
    let mut class = ClassState::default();
    let question = lesson(false);
    let shown = Some(&question);
    assert_eq!(
        class.receive(report(VotePhase::First), shown),
        News::default()
    );
    assert!(class.is_voting(shown) && !class.is_voting(None));
    assert!(class.receive(report(VotePhase::Done), shown).is_decided);
    assert!(!class.is_voting(shown));
    assert!(!class.receive(report(VotePhase::Done), shown).is_decided);
}

#[test]
fn a_refused_class_can_be_opened_again_until_its_process_has_gone() {
    let mut class = ClassState::default();
    let refused = ClassReport {
        address: None,
        error: Some("no network".to_owned()),
        ..report(VotePhase::First)
    };
    let news = class.receive(refused, None);
    assert_eq!(news.refusal.as_deref(), Some("no network"));
    assert!(class.can_open());
    assert!(!class.disconnect() && !class.can_open());
}
