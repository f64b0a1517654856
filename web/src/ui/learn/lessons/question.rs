//! The question of a step. The class answers before the run does.

use glassraft_component::component;
use glassraft_lessons::lesson::PlayedQuestion;
use yew::prelude::*;

use crate::session::{LessonView, SessionCommand, Store, use_store};
use crate::texts;

use super::text::text_html;

#[derive(PartialEq, Properties)]
pub(crate) struct LessonQuestionProps {
    pub(crate) lesson: LessonView,
}

/// The question at which the lesson waits, or whose answer it shows. It stays while the run plays to the answer.
#[component]
pub(crate) fn LessonQuestion(props: &LessonQuestionProps) -> Html {
    let store = use_store();
    let lesson = &props.lesson;
    let pause = lesson.pauses[lesson.current];
    let step = &lesson.played.steps[pause.step];
    let question = if (lesson.arrived || pause.answered) && !lesson.left {
        step.question.as_ref()
    } else {
        None
    };
    let guess = lesson.guesses.get(&pause.step).copied();
    question.map_or_else(Html::default, |question| {
        html! {
            <>
                <h2 class="unseen">{ text_html(&step.heading) }</h2>
                { question_html(&store, question, guess, pause.answered && lesson.arrived) }
            </>
        }
    })
}

/// A question with its answers. `guess` is the chosen answer, and `answered` whether the run has shown the right one. Then only these two
/// are left, with the reason why the guess is wrong.
pub(crate) fn question_html(
    store: &Store,
    question: &PlayedQuestion,
    guess: Option<usize>,
    answered: bool,
) -> Html {
    let answer = |(index, text)| {
        let is_right = answered && index == question.right;
        let is_guess = guess == Some(index);
        if answered && !is_right && !is_guess {
            return html! {};
        }
        let onclick = store.on_click(SessionCommand::Guess(index));
        let mark = if is_right {
            texts::lesson_texts::right()
        } else if answered {
            texts::lesson_texts::wrong()
        } else if is_guess {
            texts::lesson_texts::guess()
        } else {
            ""
        };
        let reason = if answered && is_guess && !is_right {
            question.reasons.get(index).and_then(Option::as_ref)
        } else {
            None
        };
        html! {
            <li key={index}>
                <button type="button" data-testid={format!("answer-{}", index + 1)} {onclick} disabled={answered}
                    class={classes!("answer", is_right.then_some("right"), is_guess.then_some("guess"))}
                    aria-pressed={is_guess.to_string()} data-right={is_right.to_string()}>
                    <span class="letter">{ letter(index) }</span>
                    <span class="text">{ text_html(text) }</span>
                    <span class="mark">{ mark }</span>
                </button>
                { for reason.map(|reason| html! { <p class="reason">{ text_html(reason) }</p> }) }
            </li>
        }
    };
    html! {
        <section class={classes!("question", answered.then_some("answered"))} data-testid="question"
            data-answered={answered.to_string()}>
            <h3>{ text_html(&question.text) }</h3>
            <ol data-testid="lesson-answers">{ for question.answers.iter().enumerate().map(answer) }</ol>
        </section>
    }
}

/// A, B, C, …
pub(crate) fn letter(index: usize) -> char {
    ('A'..='Z').nth(index).unwrap_or('?')
}
