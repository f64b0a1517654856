//! Opening and closing the window, and its keys.

use std::rc::Rc;

use glassraft_component::component;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use crate::browser::{self, SecondWindow};
use crate::model::Notice;
use crate::session::{LectureCommand, PlanCommand, SessionCommand, Store, use_lecture, use_store};
use crate::texts;
use crate::ui::shared::language::InLanguage;

use super::answers::UNCOVER;
use super::plan::JUMP;
use super::window_contents::{CLOCK, SpeakerChoices, WindowContents};

/// How long the main window says that the window was blocked, in ms.
const NOTICE_MS: u32 = 5_000;

/// The speaker's window. The app keeps this component while the window is closed, so the clock keeps running.
#[component]
pub(crate) fn Speaker() -> Html {
    let store = use_store();
    let is_open = use_lecture(|lecture, _| lecture.has_speaker());
    let state = use_reducer(SpeakerChoices::default);
    let root = use_state_eq(|| None);
    let set_root = root.setter();
    let dispatcher = state.dispatcher();
    use_effect_with(is_open, move |is_open| {
        let opened = is_open.then(|| open(&store, dispatcher)).flatten();
        set_root.set(opened.as_ref().map(|window| window.root.clone()));
        move || drop(opened)
    });
    let shown = if is_open { (*root).clone() } else { None };
    shown.map_or_else(Html::default, |root| {
        create_portal(
            html! { <InLanguage><WindowContents state={*state} /></InLanguage> },
            root,
        )
    })
}

/// What changes the speaker's choices.
pub(super) enum Change {
    Opened,
    RestartClock,
    Uncover,
    ToggleKeys,
}

impl Reducible for SpeakerChoices {
    type Action = Change;

    fn reduce(self: Rc<Self>, change: Change) -> Rc<Self> {
        let mut state = *self;
        match change {
            Change::Opened => {
                state.started_ms.get_or_insert_with(browser::epoch_ms);
                state.was_uncovered = false;
            }
            Change::RestartClock => state.started_ms = Some(browser::epoch_ms()),
            Change::Uncover => state.was_uncovered = true,
            Change::ToggleKeys => state.shows_all_keys = !state.shows_all_keys,
        }
        state.into()
    }
}

fn open(store: &Store, state: UseReducerDispatcher<SpeakerChoices>) -> Option<SecondWindow> {
    let closing = store.clone();
    let close = Callback::from(move |()| {
        closing.send(SessionCommand::Lecture(LectureCommand::ShowSpeaker(false)));
    });
    state.dispatch(Change::Opened);
    let on_close = close.clone();
    let lecture = store.clone();
    let on_key = Callback::from(move |(key, repeats): (String, bool)| match &*key {
        "s" | "S" | "?" if repeats => {}
        "s" | "S" => on_close.emit(()),
        "?" => state.dispatch(Change::ToggleKeys),
        CLOCK => {
            state.dispatch(Change::RestartClock);
            lecture.send(PlanCommand::ResetClock.into());
        }
        UNCOVER => state.dispatch(Change::Uncover),
        // This window lists the parts itself, and could not close a dialog on the projector.
        "o" | "O" => {}
        _ => match key.strip_prefix(JUMP).and_then(|index| index.parse().ok()) {
            Some(part) => lecture.send(PlanCommand::GoTo(part).into()),
            None => browser::press(&key, repeats),
        },
    });
    let window = SecondWindow::open(texts::speaker::title(), on_key, close.clone());
    if window.is_none() {
        close.emit(());
        store.send(SessionCommand::ShowNotice(Notice::WindowBlocked));
        let later = store.clone();
        let dismiss = move || {
            if later.view().notice.as_deref() == Some(&Notice::WindowBlocked) {
                later.send(SessionCommand::DismissNotice);
            }
        };
        Timeout::new(NOTICE_MS, dismiss).forget();
    }
    window
}
