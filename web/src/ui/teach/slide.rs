//! A slide of a lecture, or the takeaway of a lesson, in place of the run.

use glassraft_component::component;
use glassraft_lessons::lecture::{self, Content};
use glassraft_lessons::lesson::Text;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::model::Item;
use crate::session::{LectureState, View, use_lecture, use_store};
use crate::texts::{self, Phrase};
use crate::ui::learn::lessons::text_html;
use crate::ui::shared::widgets::{fits_height, phrase_html, shrink_until, use_fit};
use crate::words;

/// What a slide says, in the current language.
pub(crate) struct SlideTexts {
    pub(crate) title: Phrase,
    /// The paragraphs and items, each after its bullet or number.
    pub(crate) lines: Vec<(Option<String>, Text)>,
}

impl SlideTexts {
    /// The texts of the slide that is shown, if there is one.
    pub(crate) fn shown(lecture: &LectureState, view: &View) -> Option<Self> {
        if lecture.talk().shows_takeaway {
            let lesson = view.throttled.lesson.as_ref()?;
            let mut takeaway = lesson.played.remember.clone()?;
            // A phone may have another language than the projector.
            words::lessons::translation(lesson.lesson.map(Item::Lesson)).apply(&mut takeaway);
            return Some(Self {
                title: texts::lesson_texts::remember().into(),
                lines: vec![(None, takeaway)],
            });
        }
        let plan = lecture.followed_plan(view)?;
        match words::lecture_parts::part(plan, plan.place.part).content {
            Content::Slide(slide) => Some(Self::of(&slide)),
            _ => None,
        }
    }

    pub(crate) fn of(slide: &lecture::Slide) -> Self {
        let lines = slide.lines.iter();
        Self {
            title: words::video::phrase(&slide.title),
            lines: lines
                .map(|line| (line.marker.clone(), line.text.clone()))
                .collect(),
        }
    }

    pub(crate) fn lines_html(&self) -> Html {
        let line = |(marker, text): &(Option<String>, Text)| {
            html! {
                <p class="slide-line">
                    { for marker.iter().map(|marker| html! { <b>{ marker.clone() }</b> }) }<span>{ text_html(text) }</span>
                </p>
            }
        };
        self.lines.iter().map(line).collect()
    }
}

#[component]
pub(crate) fn Slide() -> Html {
    let (talk, _) = use_lecture(|lecture, view| (lecture.talk().clone(), view.runs));
    let store = use_store();
    let room = use_fit(fit);
    let kind = match talk.plan {
        _ if talk.shows_takeaway => "takeaway",
        Some(plan) if plan.place.part == 0 => "title",
        _ => "text",
    };
    html! {
        <section ref={room} class="slide" data-testid="slide" data-kind={kind} aria-live="polite">
            if let Some(slide) = SlideTexts::shown(&store.lecture(), &store.view()) {
                <div><h2>{ phrase_html(&slide.title) }</h2>{ slide.lines_html() }</div>
            }
        </section>
    }
}

/// Makes the letters of a full slide smaller.
fn fit(slide: &HtmlElement) {
    shrink_until(slide, &["1", "0.85", "0.72", "0.6", "0.5"], fits_height);
}
