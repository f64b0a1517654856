//! Opening and closing an explanation, by pointer, touch and keyboard.

use std::cell::RefCell;
use std::rc::Rc;

use glassraft_component::component;
use glassraft_world::SystemKind;
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo::timers::callback::Timeout;
use gloo::utils::window;
use wasm_bindgen::JsCast as _;
use web_sys::Element;
use yew::prelude::*;

use crate::browser;
use crate::model::PageDialog;
use crate::session::{Store, use_store};
use crate::words::legend::Mark;

use super::card::{Card, Explained, Trigger};
use super::elements::{element_of, mark_at, visible};

/// How long the pointer has to rest on a mark, so that merely passing over it opens nothing.
const REST_MS: u32 = 700;
/// The time that the pointer has for crossing the gap between a mark and its card.
const LEAVE_MS: u32 = 200;

/// The elements on which a click already does something else.
const CLICKABLE: &str = "button, [role=button], [role=option], [role=slider], .askable, .link-place, .fault-sign, \
    .card-head, .of-node, .first-click, .idle-client, .may-ask :is(.asks, [data-entry-term]), [data-testid^=catalog-]:is(.row *)";

#[derive(PartialEq, Properties)]
pub(crate) struct ExplainerProps {
    /// What the search has asked for.
    pub(crate) requested: Option<PageDialog>,
    pub(crate) on_dialog: Callback<Option<PageDialog>>,
}

#[component]
pub(crate) fn Explainer(props: &ExplainerProps) -> Html {
    let store = use_store();
    let render = use_force_update();
    let state = use_memo((), |()| State {
        store,
        render,
        open: RefCell::default(),
        pointed: RefCell::default(),
        timer: RefCell::default(),
    });
    let listening = Rc::clone(&state);
    use_effect_with((), move |()| {
        let listeners = listening.listen();
        move || drop((listeners, listening.timer.take()))
    });
    let asked = Rc::clone(&state);
    let on_dialog = props.on_dialog.clone();
    use_effect_with(props.requested, move |requested| {
        match requested {
            Some(PageDialog::Tour) => asked.turn(true),
            Some(PageDialog::Mark(id)) => asked.point_at(id),
            _ => return,
        }
        on_dialog.emit(None);
    });
    let turning = Rc::clone(&state);
    let closing = Rc::clone(&state);
    let on_close = Callback::from(move |()| closing.close());
    let close = on_close.clone();
    let on_legend = props.on_dialog.reform(move |()| {
        close.emit(());
        Some(PageDialog::Help)
    });
    let open = state.open.borrow().clone();
    html! {
        <div>
            if let Some(explained) = open { <Card {explained} on_turn={move |forward| turning.turn(forward)} {on_legend} {on_close} /> }
        </div>
    }
}

struct State {
    store: Store,
    render: UseForceUpdateHandle,
    open: RefCell<Option<Explained>>,
    /// The mark below the pointer. After a click, it is not explained again until the pointer has left it.
    pointed: RefCell<Option<Element>>,
    timer: RefCell<Option<Timeout>>,
}

impl State {
    fn listen(self: &Rc<Self>) -> [EventListener; 6] {
        // Capturing lets the card take Escape and the arrow keys before the page's shortcuts do.
        let options = EventListenerOptions {
            phase: EventListenerPhase::Capture,
            passive: true,
        };
        let on = |name: &'static str, handle: fn(&Rc<Self>, &Event, &Element)| {
            let state = Rc::clone(self);
            EventListener::new_with_options(&window(), name, options, move |event| {
                if let Some(target) = event.target_dyn_into() {
                    handle(&state, event, &target);
                }
            })
        };
        [
            on("pointermove", |state, event, target| {
                state.hover(event.unchecked_ref(), target);
            }),
            on("pointerdown", |state, _, target| {
                state.dismiss_outside(target);
            }),
            on("wheel", |state, _, target| state.dismiss_outside(target)),
            on("click", |state, _, target| state.click(target)),
            on("keydown", |state, event, target| state.press(event, target)),
            on("keyup", |state, event, target| {
                state.follow_tab(event, target);
            }),
        ]
    }

    fn system(&self) -> SystemKind {
        self.store.view().setup.system
    }

    fn trigger(&self) -> Option<Trigger> {
        self.open.borrow().as_ref().map(|open| open.trigger)
    }

    fn show(&self, explained: Option<Explained>) {
        self.timer.take();
        let previous = self.open.replace(explained);
        if previous != *self.open.borrow() {
            self.render.force_update();
        }
    }

    fn explained_at(&self, target: &Element, trigger: Trigger) -> Option<Explained> {
        // An open answer and an invitation stand in the picture, so a card that was not asked for must not cover it.
        let view = self.store.view();
        let is_picture_needed = view.why.answer().is_some() || view.invitation().is_some();
        if is_picture_needed && trigger != Trigger::Click && !target.has_attribute("data-mark") {
            return None;
        }
        let (mark, element) = mark_at(target, self.system())?;
        Some(Explained {
            mark,
            element: Some(element),
            trigger,
        })
    }

    fn point_at(&self, id: &str) {
        self.show(Mark::from_id(id).map(|mark| Explained {
            mark,
            element: element_of(mark, self.system()),
            trigger: Trigger::Click,
        }));
    }

    fn turn(&self, is_forward: bool) {
        let from = self.open.borrow().as_ref().map(|open| open.mark);
        match Explained::on_tour(from, is_forward, self.system()) {
            None => self.close(),
            next => self.show(next),
        }
    }

    fn close(&self) {
        if self.trigger() == Some(Trigger::Tour) {
            browser::focus_named_in_place("explain-marks");
        }
        self.show(None);
    }

    fn dismiss_outside(&self, target: &Element) {
        if !is_in(target, ".mark-card") {
            self.show(None);
        }
    }

    fn hover(self: &Rc<Self>, event: &PointerEvent, target: &Element) {
        if matches!(self.trigger(), Some(Trigger::Click | Trigger::Tour))
            || event.pointer_type() == "touch"
        {
            return;
        }
        if is_in(target, ".mark-card") {
            self.pointed.replace(Some(target.clone()));
            self.timer.take();
            return;
        }
        let next = self.explained_at(target, Trigger::Hover);
        let element = next
            .as_ref()
            .and_then(|explained| explained.element.clone());
        if self.pointed.replace(element.clone()) == element || event.buttons() != 0 {
            return;
        }
        self.after(LEAVE_MS, move |state| {
            if *state.open.borrow() != next {
                state.show(None);
                state.after(REST_MS - LEAVE_MS, |later| {
                    later.show(if has_open_menu() { None } else { next });
                });
            }
        });
    }

    fn after(self: &Rc<Self>, delay_ms: u32, then: impl FnOnce(&Rc<Self>) + 'static) {
        let state = Rc::clone(self);
        self.timer
            .replace(Some(Timeout::new(delay_ms, move || then(&state))));
    }

    fn click(&self, target: &Element) {
        if is_in(target, ".explain-marks") {
            self.show(None);
            self.turn(true);
        } else if !is_in(target, CLICKABLE) && !is_in(target, ".mark-card") {
            self.show(self.explained_at(target, Trigger::Click));
        }
    }

    fn press(&self, event: &Event, target: &Element) {
        match (key_of(event).as_str(), self.trigger()) {
            ("Escape", Some(_)) => self.close(),
            ("ArrowRight", Some(Trigger::Tour)) => self.turn(true),
            ("ArrowLeft", Some(Trigger::Tour)) => self.turn(false),
            _ => return self.dismiss_outside(target),
        }
        event.stop_propagation();
    }

    fn follow_tab(&self, event: &Event, target: &Element) {
        if key_of(event) == "Tab" && !is_in(target, ".mark-card") {
            self.show(self.explained_at(target, Trigger::Focus));
        }
    }
}

fn key_of(event: &Event) -> String {
    event.dyn_ref().map(KeyboardEvent::key).unwrap_or_default()
}

fn is_in(element: &Element, selector: &str) -> bool {
    matches!(element.closest(selector), Ok(Some(_)))
}

fn has_open_menu() -> bool {
    !visible(".menu, .dropdown-panel, dialog[open]").is_empty()
}
