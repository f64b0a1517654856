//! The result of a quiz. Each mistake leads to its lesson.

use std::rc::Rc;

use glassraft_core::scene::SceneSource;
use yew::prelude::*;

use crate::model::{Item, Quiz, QuizAnswer};
use crate::session::{LearnCommand, SessionCommand, use_store};
use crate::texts::{self, phrase};
use crate::ui::scenes::text_html;
use crate::ui::widgets::use_lost_focus;
use crate::words;

#[derive(PartialEq, Properties)]
pub(super) struct QuizResultProps {
    pub(super) quiz: Rc<Quiz>,
}

#[component]
pub(super) fn QuizResult(props: &QuizResultProps) -> Html {
    let store = use_store();
    let place = use_lost_focus();
    let Quiz { kind, answers, .. } = &*props.quiz;
    let wrong: Vec<&QuizAnswer> = answers.iter().filter(|answer| !answer.is_right).collect();
    let right = answers.len() - wrong.len();
    // A lesson with two mistakes stands once.
    let is_first = |(index, answer): &(usize, &&QuizAnswer)| {
        let mut earlier = wrong[..*index].iter();
        earlier.all(|other| other.question.lesson != answer.question.lesson)
    };
    let mistake = |(_, answer): (usize, &&QuizAnswer)| {
        let lesson = answer.question.lesson;
        let open = SessionCommand::OpenScene(Rc::new(SceneSource::BuiltIn(lesson)));
        html! {
            <li key={lesson.name}>
                <button type="button" data-kind="scene" data-testid={format!("scene-{}", lesson.name)} onclick={store.on_click(open)}>
                    <span class="title">{ texts::lessons::title(Item::Lesson(lesson)) }</span>
                </button>
                <p>{ answer.remember.as_ref().map(text_html) }</p>
            </li>
        }
    };
    html! {
        <section class="up-next quiz-result" data-testid="quiz-result" data-right={right.to_string()} data-wrong={wrong.len().to_string()}
            ref={place} tabindex="-1">
            <p class="lead">{ words::learn::quiz(*kind) }</p>
            <h2>{ phrase!(texts::quiz::Result, right, answers = answers.len()).text() }</h2>
            <p>{ if wrong.is_empty() { texts::quiz::all_right().to_owned() } else { texts::quiz::mistakes(wrong.len()).text() } }</p>
            <ul class="path-items">{ for wrong.iter().enumerate().filter(is_first).map(mistake) }</ul>
            <button type="button" class="primary" data-testid="quiz-close" onclick={store.on_click(SessionCommand::Learn(LearnCommand::DismissQuiz))}>{ texts::quiz::close() }</button>
        </section>
    }
}
