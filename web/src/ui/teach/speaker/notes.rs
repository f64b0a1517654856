//! What to say: at a step of a lesson, and without one.

use glassraft_component::component;
use glassraft_lessons::lesson::PlayedQuestion;
use yew::prelude::*;

use crate::session::{LessonView, View, use_class, use_lecture, use_store, use_view};
use crate::texts::{self, speaker};
use crate::ui::cluster::rules::{RulesPanel, has_rule_line};
use crate::ui::learn::lessons::{paragraphs, remember_html, step_class, text_html};
use crate::ui::shared::widgets::phrase_html;

use super::answers::{Answer, Next, question};
use super::plan::{ComingParts, OwnNotes, next_turn};

#[derive(PartialEq, Properties)]
pub(super) struct LessonNotesProps {
    pub(super) lesson: LessonView,
    pub(super) is_covered: bool,
}

#[component]
pub(super) fn LessonNotes(props: &LessonNotesProps) -> Html {
    let LessonNotesProps { lesson, is_covered } = props;
    let (report, shows_code) = use_class(|class, view| (class.presented(view), class.shows_code()));
    let has_rules = use_view(|view| has_rule_line(view) && !view.asks_without_picture());
    let (is_lecture, _) =
        use_lecture(|lecture, view| (lecture.followed_plan(view).is_some(), view.page));
    let store = use_store();
    let pause = lesson.pauses[lesson.current];
    let steps = &lesson.played.steps;
    let step = &steps[pause.step];
    let name = lesson.question_name().unwrap_or_default();
    let class = report.as_deref().map(|report| (report, name.as_str()));
    let is_last = lesson.current + 1 == lesson.pauses.len();
    let at_code = report
        .as_ref()
        .and_then(|report| Next::of_code(report, shows_code));
    let next = at_code.or_else(|| {
        Some(match (lesson.left, lesson.arrived) {
            (true, _) => Next::new(texts::lesson_texts::return_to_step(pause.step + 1)),
            (_, false) => Next::new(texts::lesson_texts::skip()),
            _ if is_last => return next_turn(&store.lecture(), &store.view()),
            _ if lesson.waits_for_answer() => Next::of_question(class, *is_covered),
            _ => Next::new(texts::lesson_texts::next()),
        })
    });
    // What follows a question gives its answer away.
    let hides = *is_covered && step.question.is_some() && !(pause.answered && lesson.arrived);
    let mark = |index| html! { <i class={step_class(index, pause.step)}>{ index + 1 }</i> };
    let following = match steps.get(pause.step + 1) {
        Some(later) => {
            html! { <><h3>{ text_html(&later.heading) }</h3>{ paragraphs(&later.part.text) }</> }
        }
        None => lesson.played.remember.iter().map(remember_html).collect(),
    };
    html! {
        <>
            <header class="speaker-head">
                <h1>{ lesson.played.title.to_string() }</h1><span aria-hidden="true">{ for (0..steps.len()).map(mark) }</span>
            </header>
            <section class="say" data-testid="speaker-notes" data-step={(pause.step + 1).to_string()} tabindex="0">
                <h2>{ text_html(&step.heading) }</h2>
                <OwnNotes />
                if pause.step == 0 { { paragraphs(&lesson.played.intro) } }
                { paragraphs(&step.part.text) }
                if let Some(asked) = &step.question { { question(text_html(&asked.text), answers(asked), class, hides) } }
                if has_rules && !hides && !lesson.waits_for_answer() { <RulesPanel /> }
            </section>
            { Next::html(next, is_lecture) }
            <section class="after" data-testid="speaker-after" tabindex="0">
                if !hides {
                    if pause.step + 1 < steps.len() { <h2>{ speaker::after_that() }</h2> }
                    { following }
                }
                <ComingParts />
            </section>
        </>
    }
}

fn answers(question: &PlayedQuestion) -> Vec<Answer> {
    let answer = |(index, text)| {
        let is_right = index == question.right;
        let against = question
            .reasons
            .get(index)
            .map_or(&[][..], Option::as_slice);
        Answer {
            text: text_html(text),
            reason: paragraphs(if is_right {
                &question.reveal.text
            } else {
                against
            }),
            is_right,
        }
    };
    question.answers.iter().enumerate().map(answer).collect()
}

#[component]
pub(super) fn FreeNotes() -> Html {
    let sentence = use_view(View::caption);
    let has_rules = use_view(|view| view.setup.system.has_raft_log());
    html! {
        <>
            <header class="speaker-head"><h1>{ speaker::no_lesson() }</h1></header>
            <section class="say" data-testid="speaker-notes" tabindex="0">
                <p>{ for sentence.as_ref().map(phrase_html) }</p>
                if has_rules { <RulesPanel /> }
            </section>
            { Next::html(Some(Next::new(texts::panel::next_step())), false) }
        </>
    }
}
