//! The result of a quiz. Each mistake leads to its lesson.

use std::rc::Rc;

use glassraft_lessons::lesson::LessonSource;
use yew::prelude::*;

use crate::model::{Item, Quiz, QuizAnswer};
use crate::session::{LearnCommand, SessionCommand, Store};
use crate::texts::{self, phrase};
use crate::ui::learn::lessons::text_html;
use crate::ui::shared::widgets::{Button, Weight};
use crate::words;

pub(super) fn quiz_result(store: &Store, quiz: &Quiz) -> Html {
    let Quiz { kind, answers, .. } = quiz;
    let wrong: Vec<&QuizAnswer> = answers.iter().filter(|answer| !answer.is_right).collect();
    let right = answers.len() - wrong.len();
    // A lesson with two mistakes is listed only once.
    let is_first = |(index, answer): &(usize, &&QuizAnswer)| {
        let mut earlier = wrong[..*index].iter();
        earlier.all(|other| other.question.lesson != answer.question.lesson)
    };
    let mistake = |(_, answer): (usize, &&QuizAnswer)| {
        let lesson = answer.question.lesson;
        let open = SessionCommand::OpenLesson(Rc::new(LessonSource::BuiltIn(lesson)));
        html! {
            <li key={lesson.name}>
                <Button test_id={format!("lesson-{}", lesson.name)} label={words::lessons::title(Item::Lesson(lesson))}
                    weight={Weight::Row} onclick={store.on_click(open)} />
                <p>{ answer.remember.as_ref().map(text_html) }</p>
            </li>
        }
    };
    html! {
        <section class="tile quiz-result" data-testid="quiz-result" data-right={right.to_string()} data-wrong={wrong.len().to_string()}>
            <h3>
                <small>{ words::course::quiz(*kind) }</small>
                { " " }
                { phrase!(texts::quiz::Result, right, answers = answers.len()).text() }
            </h3>
            <p>{ if wrong.is_empty() { texts::quiz::all_right().to_owned() } else { texts::quiz::mistakes(wrong.len()).text() } }</p>
            <ul class="list-rows">{ for wrong.iter().enumerate().filter(is_first).map(mistake) }</ul>
            <Button test_id="quiz-close" label={texts::quiz::close()} weight={Weight::Primary}
                onclick={store.on_click(LearnCommand::DismissQuiz)} />
        </section>
    }
}
