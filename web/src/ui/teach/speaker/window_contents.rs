//! The contents of the window: the notes, the clock, the projector and the keys.

use std::rc::Rc;

use glassraft_component::component;
use gloo::timers::callback::Interval;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use crate::browser::{self, Mirror};
use crate::model::{PageView, Punctuality};
use crate::session::{ClassState, LessonView, View, use_class, use_lecture, use_view};
use crate::texts::{self, keys, lecture, quick_actions, speaker};
use crate::ui::cluster::prompt::Prompted;
use crate::ui::cluster::what_happens_if::QuestionList;
use crate::ui::cluster::why::WhyList;
use crate::ui::shared::widgets::{PtrEq, key_button, key_hint};
use crate::words;

use super::notes::{FreeNotes, LessonNotes};
use super::plan::SlideNotes;
use super::systems::SystemsNotes;

/// The pseudo-key of the clock's button, which has no key on the keyboard.
pub(super) const CLOCK: &str = "clock";

/// What the speaker has chosen.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct SpeakerChoices {
    /// When the clock began, in ms since the Unix epoch.
    pub(super) started_ms: Option<u64>,
    /// Whether the speaker wants answers and votes even if the class may see this window.
    pub(super) was_uncovered: bool,
    pub(super) shows_all_keys: bool,
}

#[derive(PartialEq, Properties)]
pub(super) struct WindowContentsProps {
    pub(super) state: SpeakerChoices,
}

#[component]
pub(super) fn WindowContents(props: &WindowContentsProps) -> Html {
    let SpeakerChoices {
        started_ms,
        was_uncovered,
        shows_all_keys,
    } = props.state;
    let is_covered = use_one_screen() && !was_uncovered;
    let lesson = use_view(|view| view.throttled.lesson.clone());
    let systems = use_view(|view| view.side_by_side().cloned().map(PtrEq));
    let has_class = use_class(ClassState::presented).is_some();
    let is_presenting = use_view(|view| view.page == PageView::Presenting);
    let (shows_slide, is_alone) =
        use_view(|view| (view.shows_slide(), view.asks_without_picture()));
    let is_improvising = use_view(View::is_improvising);
    let all_keys =
        (shows_all_keys || lesson.is_none() && systems.is_none()) && !shows_slide && !is_alone;
    let lists_why = use_view(|view| view.why.list().is_some());
    let lists_questions = use_view(View::lists_questions);
    let has_view = is_presenting && systems.is_none();
    let asks = lesson.as_ref().is_some_and(LessonView::waits_for_answer);
    let notes = match (systems, lesson) {
        (Some(source), _) => {
            let key = Rc::as_ptr(&source.0) as usize;
            html! { <><SystemsNotes {key} {source} {is_covered} /></> }
        }
        _ if shows_slide => html! { <SlideNotes /> },
        (None, Some(lesson)) => html! { <LessonNotes {lesson} {is_covered} /> },
        (None, None) => html! { <FreeNotes /> },
    };
    html! {
        <main class="speaker-window" data-testid="speaker">
            { notes }
            <Clock {started_ms} />
            <figure class="projector">
                <Projector />
                <figcaption>{ if is_presenting { speaker::on_projector() } else { speaker::not_presenting() } }</figcaption>
            </figure>
            <Prompted />
            if lists_questions {
                <div class="speaker-offers"><QuestionList />{ key_button("Escape", keys::escape(), lecture::close()) }</div>
            } else if lists_why {
                <div class="speaker-offers"><WhyList />{ key_button("Escape", keys::escape(), lecture::close()) }</div>
            }
            <nav class="speaker-keys" aria-label={speaker::keys()}>
                { key_button("ArrowLeft", "←", speaker::back()) }
                if is_improvising { { key_button("0", "0", texts::plan::lecture()) } }
                if has_class && !shows_slide { { key_button("v", "V", speaker::ask_anew()) } }
                if has_class { { key_button("q", "Q", speaker::phone_code()) } }
                if has_view && all_keys { { lecture_keys(asks && !has_class) } }
                if has_view { { key_button(".", ".", speaker::dark()) } }
                { key_button("s", "S", lecture::close()) }
                { key_button("?", "?", if shows_all_keys { speaker::fewer_keys() } else { speaker::all_keys() }) }
            </nav>
        </main>
    }
}

/// The hints for the lecturer's keys. While a question is open, `C` can be an answer.
fn lecture_keys(letters_answer: bool) -> Html {
    html! {
        <>
            { key_button(" ", keys::space(), speaker::play()) }
            { key_button("w", "W", quick_actions::write_key()) }
            { key_button("e", "E", lecture::step_write_key()) }
            { key_button("t", "T", lecture::type_key()) }
            { key_hint(&["1–9"], quick_actions::crash_keys()) }
            { key_button("l", "L", speaker::crash_leader()) }
            { key_button("r", "R", speaker::restart()) }
            { key_button("p", "P", speaker::pause_leader()) }
            if !letters_answer { { key_button("c", "C", quick_actions::cut_key()) } }
            { key_button("i", "I", lecture::what_if_key()) }
            { key_button("n", "N", lecture::anew_key()) }
            { key_button("z", "Z", speaker::run_before()) }
        </>
    }
}

/// Whether the class may see this window. A lecturer can switch to mirroring at any time.
#[hook]
fn use_one_screen() -> bool {
    let has_one = use_state_eq(browser::has_one_screen);
    let set = has_one.setter();
    use_effect_with((), move |()| {
        let timer = Interval::new(250, move || set.set(browser::has_one_screen()));
        move || drop(timer)
    });
    *has_one
}

#[derive(PartialEq, Properties)]
struct ClockProps {
    started_ms: Option<u64>,
}

#[component]
fn Clock(props: &ClockProps) -> Html {
    let update = use_force_update();
    use_effect_with((), move |()| {
        let timer = Interval::new(250, move || update.force_update());
        move || drop(timer)
    });
    let now = browser::epoch_ms();
    let plan = use_lecture(|lecture, _| lecture.plan().cloned());
    let started_ms = plan.as_ref().map_or(props.started_ms, |it| it.started_ms);
    let seconds = now.saturating_sub(started_ms.unwrap_or(now)) / 1_000;
    let punctuality = plan.as_ref().map(|it| it.punctuality(seconds));
    let total = plan.map(|it| texts::plan::of_minutes(u64::from(it.lecture.minutes())).text());
    html! {
        <button type="button" class="clock" data-testid="speaker-clock" data-key-of={CLOCK} title={speaker::restart_clock()}>
            if let Some(state) = punctuality {
                <span class={classes!("punctuality", matches!(state, Punctuality::Behind(_)).then_some("behind"))}
                    data-testid="punctuality">
                    { words::lecture_parts::punctuality(state) }
                </span>
            }
            <b>{ format!("{}:{:02}", seconds / 60, seconds % 60) }</b>{ " " }{ total.unwrap_or_else(|| speaker::since_start().to_owned()) }
        </button>
    }
}

#[component]
fn Projector() -> Html {
    let frame = use_node_ref();
    use_effect_with(frame.clone(), |frame| {
        let mirror = frame.get().map(|node| Mirror::new(node.unchecked_into()));
        move || drop(mirror)
    });
    html! { <div><iframe ref={frame} data-testid="projector" title={speaker::on_projector()} inert=true /></div> }
}
