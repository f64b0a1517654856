//! What the speaker sees of a lecture: the notes on the current part, and what comes next.

use glassraft_component::component;
use yew::prelude::*;

use crate::model::Item;
use crate::session::{LectureState, Turn, View, use_class, use_lecture, use_store};
use crate::texts::{self, speaker};
use crate::ui::learn::lessons::paragraphs;
use crate::ui::shared::widgets::phrase_html;
use crate::ui::teach::slide::SlideTexts;
use crate::words;

use super::answers::Next;

/// The notes while the projector shows a slide.
#[component]
pub(super) fn SlideNotes() -> Html {
    let (report, shows_code) = use_class(|class, view| (class.presented(view), class.shows_code()));
    let _talk = use_lecture(|lecture, _| lecture.talk().clone());
    let store = use_store();
    let view = store.view();
    let state = store.lecture();
    let Some(slide) = SlideTexts::shown(&state, &view) else {
        return html! {};
    };
    let lecture = || {
        Some(
            words::lecture_parts::title(&words::lecture_parts::part(
                state.followed_plan(&view)?,
                0,
            ))
            .text(),
        )
    };
    let lesson = view
        .throttled
        .lesson
        .as_ref()
        .map(|it| it.played.title.to_string());
    let at_code = report.and_then(|class| Next::of_code(&class, shows_code));
    html! {
        <>
            <header class="speaker-head"><h1>{ lesson.or_else(lecture) }</h1></header>
            <section class="say" data-testid="speaker-notes" tabindex="0">
                <h2>{ phrase_html(&slide.title) }</h2>
                { slide.lines_html() }
                <OwnNotes />
            </section>
            { Next::html(at_code.or_else(|| next_turn(&state, &view)), state.followed_plan(&view).is_some()) }
            <section class="after" data-testid="speaker-after" tabindex="0"><ComingParts /></section>
        </>
    }
}

/// What *Next* does at the end of a lesson or on a slide; `None` if nothing follows.
pub(super) fn next_turn(lecture: &LectureState, view: &View) -> Option<Next> {
    let title = match lecture.turn_onwards(view)? {
        Turn::Takeaway => texts::lesson_texts::remember().into(),
        Turn::Part(index) => words::lecture_parts::title(&words::lecture_parts::part(
            lecture.followed_plan(view)?,
            index,
        )),
        Turn::Lesson(lesson) => words::lessons::title(Item::Lesson(lesson)).into(),
        Turn::Plan => texts::plan::back().into(),
        Turn::Nowhere => return None,
    };
    Some(Next {
        label: texts::lesson_texts::next().into(),
        note: Some(title),
    })
}

/// The notes that the lecture's author has written for the current part.
#[component]
pub(super) fn OwnNotes() -> Html {
    let plan = use_lecture(|lecture, view| lecture.followed_plan(view).cloned());
    let notes = plan.map(|it| words::lecture_parts::part(&it, it.place.part).notes);
    html! {
        if let Some(written) = notes.filter(|all| !all.is_empty()) {
            <div class="own-notes" data-testid="lecture-notes">{ paragraphs(&written) }</div>
        }
    }
}

/// The prefix of the pseudo-key of a part's button, which the part's index follows. These buttons have no keys on the keyboard.
pub(super) const JUMP: &str = "part-";

#[component]
pub(super) fn ComingParts() -> Html {
    let followed = use_lecture(|lecture, view| lecture.followed_plan(view).cloned());
    let Some(plan) = followed.filter(|it| it.next_part().is_some()) else {
        return html! {};
    };
    let heading = if plan.is_at_slide() {
        speaker::after_that()
    } else {
        texts::plan::outline()
    };
    let coming = plan.place.part + 1..plan.lecture.parts().len();
    let row = |index: usize| {
        let part = words::lecture_parts::part(&plan, index);
        let minutes = ((part.planned_s.len() + 30) / 60).max(1);
        html! {
            <li><button type="button" data-testid={format!("jump-to-{}", index + 1)} data-key-of={format!("{JUMP}{index}")}>
                { phrase_html(&words::lecture_parts::title(&part)) }{ " " }<small>{ texts::learn::minutes(minutes).text() }</small>
            </button></li>
        }
    };
    html! {
        <div class="coming-parts" data-testid="coming-parts">
            <h2>{ heading }</h2>
            <ol start={(plan.place.part + 2).to_string()}>{ for coming.map(row) }</ol>
        </div>
    }
}
