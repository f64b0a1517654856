//! What to say of systems side by side: the verdict on each, before the class sees it.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_lessons::lesson::LessonSource;
use yew::prelude::*;

use crate::session::{Lane, use_class, use_lecture, use_store};
use crate::ui::learn::lessons::{paragraphs, text_html};
use crate::ui::learn::side_by_side::{use_played, verdicts};
use crate::ui::shared::widgets::PtrEq;
use crate::ui::teach::class::{SYSTEMS_QUESTION, question_on_systems};
use crate::words;

use super::answers::{Answer, Next, question};
use super::plan::{OwnNotes, next_turn};

#[derive(PartialEq, Properties)]
pub(super) struct SystemsNotesProps {
    pub(super) source: PtrEq<LessonSource>,
    pub(super) is_covered: bool,
}

#[component]
pub(super) fn SystemsNotes(props: &SystemsNotesProps) -> Html {
    let played = use_played(&props.source);
    let title = use_memo(props.source.clone(), |source| {
        words::course::lesson_title(source)
    });
    let (report, shows_code) = use_class(|class, view| (class.presented(view), class.shows_code()));
    let is_shown = use_lecture(|lecture, _| lecture.shows_verdicts());
    let class = report.as_deref().map(|report| (report, SYSTEMS_QUESTION));
    let at_code = report
        .as_ref()
        .and_then(|report| Next::of_code(report, shows_code));
    let store = use_store();
    let view = store.view();
    let at_question = || (!is_shown).then(|| Next::of_question(class, props.is_covered));
    let next = at_code
        .or_else(at_question)
        .or_else(|| next_turn(&store.lecture(), &view));
    let (text, right) = question_on_systems(&verdicts(&played.lanes));
    let answer = |(index, lane): (usize, &Rc<Lane>)| {
        let verdict = lane.steps.iter().rev().find_map(|step| step.verdict());
        Answer {
            text: lane.system.name().into(),
            reason: html! { <p>{ for verdict.map(text_html) }</p> },
            is_right: right.contains(&index),
        }
    };
    let answers = played.lanes.iter().enumerate().map(answer).collect();
    html! {
        <>
            <header class="speaker-head"><h1>{ title.to_string() }</h1></header>
            <section class="say" data-testid="speaker-notes" tabindex="0">
                <OwnNotes />
                { for played.lanes.first().map(|lane| paragraphs(&lane.intro)) }
                if played.is_done { { question(text.into(), answers, class, props.is_covered && !is_shown) } }
            </section>
            { Next::html(next, store.lecture().followed_plan(&view).is_some()) }
        </>
    }
}
