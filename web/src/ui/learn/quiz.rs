//! The panel of a quiz: one step of a lesson, with its question.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_lessons::lesson::{PlayedLesson, PlayedStep};
use yew::prelude::*;

use crate::model::Quiz;
use crate::session::{LessonView, QuestionState, SessionCommand, Store, View, use_store, use_view};
use crate::texts::{self, phrase};
use crate::ui::learn::lessons::{paragraphs, question_html, remember_html, use_fitted_text};
use crate::ui::shared::widgets::use_lost_focus;

#[derive(PartialEq, Properties)]
pub(crate) struct QuizPanelProps {
    pub(crate) quiz: Rc<Quiz>,
    pub(crate) lesson: LessonView,
}

#[component]
pub(crate) fn QuizPanel(props: &QuizPanelProps) -> Html {
    let QuizPanelProps { quiz, lesson } = props;
    let store = use_store();
    let state = use_view(View::question_state);
    let place = use_lost_focus();
    let body = use_fitted_text();
    let (Some(state), Some(present), Some(asked)) = (state, quiz.present, quiz.question()) else {
        return html! {};
    };
    let step = &lesson.played.steps[asked.step];
    let Some(question) = &step.question else {
        return html! {};
    };
    let answer = quiz.answer();
    let is_asked = state != QuestionState::Playing || lesson.pauses[lesson.current].answered;
    let part = answer.map_or(&step.part, |_| &question.reveal);
    let guess = lesson.guesses.get(&asked.step).copied();
    let remember = answer.filter(|answer| !answer.is_right);
    html! {
        <section class="lesson" data-testid="quiz" data-number={(present + 1).to_string()} data-questions={quiz.questions.len().to_string()}
            data-lesson={asked.lesson.name} data-step={(asked.step + 1).to_string()} data-state={format!("{state:?}")} ref={place}
            tabindex="-1">
            <header class="steps">
                <p>{ phrase!(texts::quiz::Number, number = present + 1, questions = quiz.questions.len()).text() }</p>
                <span>{ lesson.played.title.to_string() }</span>
            </header>
            <div class="lesson-body" ref={body} aria-live="polite">
                <h2 class="unseen">{ lesson.played.title.to_string() }</h2>
                if answer.is_some() { { question_html(&store, question, guess, true) } }
                <div key={present} class="lesson-text scroller" tabindex="0">
                    if answer.is_none() { { before(&lesson.played, asked.step) } }
                    <div class="explanation">{ paragraphs(&part.text) }</div>
                </div>
                if is_asked && answer.is_none() { { question_html(&store, question, guess, false) } }
                { for remember.and_then(|answer| answer.remember.as_ref()).map(remember_html) }
            </div>
            <div class="lesson-buttons">{ button(&store, quiz, state) }</div>
        </section>
    }
}

/// The texts of the earlier steps, on request.
fn before(played: &PlayedLesson, step: usize) -> Html {
    let texts = |earlier: &PlayedStep| {
        let reveal = earlier.question.as_ref().map(|it| &it.reveal.text);
        html! { <>{ paragraphs(&earlier.part.text) }{ for reveal.map(|text| paragraphs(text)) }</> }
    };
    html! {
        <details class="earlier-steps">
            <summary>{ texts::quiz::before() }</summary>
            { paragraphs(&played.intro) }
            { for played.steps[..step].iter().map(texts) }
        </details>
    }
}

fn button(store: &Store, quiz: &Quiz, state: QuestionState) -> Html {
    let label = match state {
        QuestionState::Playing => texts::lesson_texts::skip(),
        QuestionState::Open => texts::lesson_texts::choose_answer(),
        QuestionState::Guessed => texts::lesson_texts::show_answer(),
        QuestionState::Answered if quiz.answers.len() < quiz.questions.len() => texts::quiz::next(),
        QuestionState::Answered => texts::quiz::to_result(),
        QuestionState::Left => texts::quiz::to_question(),
    };
    html! {
        <button type="button" class="primary" data-testid="quiz-next" aria-disabled={(state == QuestionState::Open).to_string()}
            onclick={store.on_click(SessionCommand::NextPause)}>{ label }</button>
    }
}
