//! What the keys of the presenter mode do. A click on one presses it.

use glassraft_component::component;
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use gloo::utils::window;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use crate::model::Prompt;
use crate::session::{
    LectureState, SessionCommand, Store, Turn, View, use_lecture, use_store, use_view,
};
use crate::texts::{self, keys, lecture, quick_actions};
use crate::ui::cluster::actions::{is_cut, paused_node};
use crate::ui::shared::widgets::{key_button, key_hint};
use crate::{browser, words};

/// How long the keys stay after the pointer has moved, in ms.
const KEYS_SHOWN_MS: u32 = 3_000;

/// Whether the presentation has just begun, the pointer has just moved, or an unknown key was pressed.
#[hook]
fn use_is_asked() -> bool {
    let is_asked = use_state_eq(|| false);
    let timer = use_mut_ref(|| None::<Timeout>);
    let set = is_asked.setter();
    use_effect_with((), move |()| {
        let ask = move || {
            set.set(true);
            let set = set.clone();
            *timer.borrow_mut() = Some(Timeout::new(KEYS_SHOWN_MS, move || set.set(false)));
        };
        ask();
        let on_key = ask.clone();
        let listeners = [
            EventListener::new(&window(), "pointermove", move |_| ask()),
            // The app takes the keys that it knows, but it may hear those of a slide remote after this listener.
            EventListener::new(&window(), "keydown", move |event| {
                let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key);
                let turns = key.is_some_and(|name| {
                    name == " " || name.starts_with("Page") || name.starts_with("Arrow")
                });
                if !turns && !event.default_prevented() {
                    on_key();
                }
            }),
        ];
        move || drop(listeners)
    });
    *is_asked
}

/// The two keys that stay in sight beside the timeline when the others have faded.
pub(crate) fn key_reminder() -> Html {
    html! {
        <p class="key-reminder">{ key_hint(&["→"], quick_actions::step()) }{ key_hint(&["?"], quick_actions::more()) }</p>
    }
}

/// The line with the presenter's keys. They fade, unless they are asked for or the lecturer needs one to begin or to get back.
#[component]
pub(crate) fn KeyLine() -> Html {
    let store = use_store();
    let (playing, has_lesson, nodes) = use_view(|view| {
        let has_lesson = view.throttled.lesson.is_some();
        (view.playing, has_lesson, view.frame.nodes.len())
    });
    let (prompt, paused) = use_view(|view| {
        (
            view.prompt.clone(),
            if view.seen_by().is_none() {
                paused_node(&view.frame)
            } else {
                None
            },
        )
    });
    let is_fresh = use_view(|view| view.is_fresh() && view.has_former);
    let turn = use_lecture(LectureState::turn_onwards);
    let is_improvising = use_view(View::is_improvising);
    let hides_run = use_view(|view| view.shows_slide() || view.asks_without_picture());
    let part = use_lecture(|lecture, view| lecture.followed_plan(view).map(|plan| plan.place.part));
    let is_needed = prompt.is_some()
        || is_improvising
        || part == Some(0)
        || (!has_lesson && !hides_run && (is_fresh || paused.is_some()));
    let is_shown = use_is_asked() || is_needed;
    let cut = use_view(|view| {
        if view.seen_by().is_some() {
            quick_actions::cut_or_heal_key()
        } else if is_cut(&view.frame) {
            quick_actions::heal_key()
        } else {
            quick_actions::cut_key()
        }
    });
    // A lesson has one row of keys, so those for improvising replace others once the lecturer has acted.
    let has_left = use_view(|view| {
        view.throttled
            .lesson
            .as_ref()
            .is_some_and(|lesson| lesson.left)
    });
    let steps_on = use_view(View::steps_on_beside_lesson);
    let can_skip =
        use_view(|view| view.has_outcomes() && view.throttled.lesson.is_none() || view.can_skip());
    let comma = use_view(comma_label);
    let may_ask_why = use_view(View::may_ask_why);
    let may_start = !browser::is_served_live();
    let close = key_button("Escape", keys::escape(), lecture::close());
    let content = match prompt.as_deref() {
        Some(Prompt::Request) => html! {
            <>
                <button type="button" class="primary" data-testid="write-own" data-key-of="Enter">
                    <kbd>{ keys::enter() }</kbd>{ lecture::write_it() }
                </button>
                if may_start { { key_hint(&[keys::shift_enter()], lecture::in_new_run()) } }
                { key_hint(&[keys::tab()], lecture::other_field()) }
                { key_hint(&["↑"], lecture::earlier()) }
                { close }
            </>
        },
        Some(Prompt::WhatIf | Prompt::Hand(_)) => close,
        None if hides_run => slide_keys(&store, &store.view()),
        None => {
            let (go_on, label) = match (has_lesson && !has_left, playing) {
                (true, _) => (SessionCommand::NextPause, next_label(turn)),
                (false, true) => (SessionCommand::TogglePlay, texts::playback::pause()),
                (false, false) => (SessionCommand::TogglePlay, quick_actions::resume()),
            };
            let arrows_label = if has_left && !steps_on {
                texts::panel::lesson()
            } else {
                quick_actions::step_keys()
            };
            html! {
                <>
                    { arrows(arrows_label) }
                    if can_skip {
                        { key_button(">", ">", texts::outcomes::skip_key()) }
                    }
                    if is_improvising {
                        <button type="button" class="primary" data-testid="back-to-lecture" data-key-of="0"
                            title={texts::plan::back()}>
                            <kbd>{ "0" }</kbd>{ texts::plan::lecture() }
                        </button>
                    } else if turn != Some(Turn::Nowhere) {
                        { space_button(&store, go_on, label) }
                    }
                    if !(has_left && may_ask_why) { { key_button(",", ",", comma) } }
                    { key_button("w", "W", quick_actions::write_key()) }
                    if !has_lesson || has_left { { key_button("e", "E", lecture::step_write_key()) } }
                    if let Some(node) = paused {
                        { key_button("p", "P", &lecture::wake_key(node).text()) }
                    }
                    if nodes > 1 && (!has_lesson || has_left) { { key_button("c", "C", cut) } }
                    { key_button("i", "I", lecture::what_if_key()) }
                    if has_lesson && may_ask_why { { key_button("y", "Y", texts::why::key()) } }
                    if has_lesson && !has_left { { key_button("s", "S", lecture::speaker_key()) } }
                    // Without a keyboard, these buttons are the only way.
                    if browser::is_touch_screen() {
                        if !has_lesson { { key_button("t", "T", lecture::type_key()) } }
                        if may_start { { key_button("n", "N", lecture::anew_key()) } }
                    }
                    { key_button("?", "?", quick_actions::more()) }
                </>
            }
        }
    };
    let test_id = if playing { "keys-meanwhile" } else { "keys" };
    html! {
        <div class={classes!("key-line", hides_run.then_some("on-slide"), (!is_shown).then_some("faded"))} data-testid={test_id}>
            { content }
        </div>
    }
}

/// A button that shows only its key.
fn bare_key(key: &str, name: &str, label: String) -> Html {
    html! {
        <button type="button" class="key-hint" data-testid={format!("key-{key}")} data-key-of={key.to_owned()} aria-label={label}
            data-repeats="true">
            <kbd>{ name }</kbd>
        </button>
    }
}

/// The arrow keys. They stand first, so that no changing label moves them from under the pointer.
fn arrows(label: &'static str) -> Html {
    html! {
        <span class="arrows">
            { bare_key("ArrowLeft", "←", texts::playback::step_back().to_owned()) }
            { key_button("ArrowRight", "→", label) }
        </span>
    }
}

fn comma_label(view: &View) -> &'static str {
    match view.lesson_chart() {
        Some(_) => texts::plan::sliders_key(),
        None => texts::views::view_key(),
    }
}

fn next_label(turn: Option<Turn>) -> &'static str {
    match turn {
        Some(Turn::Lesson(_)) => texts::learn::next_lesson(),
        _ => quick_actions::resume(),
    }
}

fn space_button(store: &Store, command: SessionCommand, label: &'static str) -> Html {
    html! {
        <button type="button" class="primary" data-testid="key-next" data-repeats="true" onclick={store.on_click(command)}>
            <kbd>{ quick_actions::space_key() }</kbd>{ label }
        </button>
    }
}

/// The few keys that work while no run is in sight.
fn slide_keys(store: &Store, view: &View) -> Html {
    let lecture = store.lecture();
    let turn = lecture.turn_onwards(view);
    let plan = lecture.followed_plan(view);
    let is_title = plan.is_some_and(|shown| shown.place.part == 0);
    html! {
        <>
            if turn != Some(Turn::Nowhere) { { space_button(store, SessionCommand::NextPause, next_label(turn)) } }
            if !is_title { { key_button("ArrowLeft", "←", texts::speaker::back()) } }
            if view.is_improvising() { { key_button("0", "0", texts::plan::back()) } }
            { key_button("s", "S", lecture::speaker_key()) }
            if let Some(followed) = plan {
                { key_button("o", "O", if is_title { texts::plan::outline_and_handout() } else { texts::plan::outline_key() }) }
                <span class="lecture-place">{ words::lecture_parts::place(followed) }</span>
            }
        </>
    }
}
