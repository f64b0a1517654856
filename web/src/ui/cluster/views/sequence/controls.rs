//! Scrolling by wheel, drag, touch and keyboard, and going to the moment of an arrow.

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;

use crate::model::PageView;
use crate::session::{SessionCommand, Store, WhyCommand};
use crate::ui::cluster::entry_texts::EntryId;

use super::camera::Scroll;
use super::figures::{Drawing, End};

/// A pointer that moves further than this drags, and does not click.
const DRAG_PX: f64 = 5.0;

/// A wheel that counts in lines moves this far for each.
const LINE_PX: f64 = 24.0;

/// The part of the width that a key scrolls, and that is kept in sight around the selected event.
const PAGE: f64 = 0.25;

#[derive(Default)]
pub(super) struct Hands {
    pub(super) scroll: Scroll,
    /// The event that the keyboard has selected.
    pub(super) selected: Option<u64>,
    /// What is drawn, the place from which it counts, and the visible width.
    pub(super) drawn: Option<(Rc<Drawing>, f64, f64)>,
    /// Where the pointer went down, and the left edge then.
    grip: Option<(f64, f64)>,
    has_dragged: bool,
}

/// The handlers of the diagram. They are made once.
#[derive(Clone)]
pub(super) struct Controls {
    pub(super) on_pick: Callback<u64>,
    pub(super) on_entry: Callback<EntryId>,
    pub(super) on_return: Callback<MouseEvent>,
    pub(super) onwheel: Callback<WheelEvent>,
    pub(super) onpointerdown: Callback<PointerEvent>,
    pub(super) onpointermove: Callback<PointerEvent>,
    pub(super) onkeydown: Callback<KeyboardEvent>,
    pub(super) onblur: Callback<FocusEvent>,
}

impl Controls {
    pub(super) fn new(
        hands: &Rc<RefCell<Hands>>,
        store: &Store,
        redraw: &UseForceUpdateHandle,
    ) -> Self {
        let page = store.clone();
        let picking = Rc::clone(hands);
        let on_pick = Callback::from(move |event: u64| {
            if !picking.borrow().has_dragged {
                picking.borrow_mut().scroll.stay();
                page.send(SessionCommand::GoTo(moment_of(&page, event)));
            }
        });
        let asking = Rc::clone(hands);
        let ask = store.on(|entry: EntryId| WhyCommand::Ask(entry.question()));
        let on_entry = Callback::from(move |entry| {
            if !asking.borrow().has_dragged {
                ask.emit(entry);
            }
        });
        let on_key = handler(hands, redraw, |state, event: &KeyboardEvent| {
            state.press(event)
        });
        let typing = Rc::clone(hands);
        let pick = on_pick.clone();
        // A frame in another page leaves the vertical wheel to that page.
        let takes_vertical = store.view().page != PageView::Embedded;
        Self {
            on_pick,
            on_entry,
            on_return: handler(hands, redraw, |state, _| {
                state.scroll.release();
                true
            }),
            onwheel: handler(hands, redraw, move |state, event| {
                state.turn(event, takes_vertical)
            }),
            onpointerdown: handler(hands, redraw, |state, event: &PointerEvent| {
                state.grip = Some((event.client_x().into(), state.scroll.left()));
                state.has_dragged = false;
                false
            }),
            onpointermove: handler(hands, redraw, Hands::drag),
            onkeydown: Callback::from(move |event: KeyboardEvent| {
                let target = if event.key() == "Enter" {
                    typing.borrow().target()
                } else {
                    None
                };
                match target {
                    Some(target) => {
                        event.prevent_default();
                        typing.borrow_mut().has_dragged = false;
                        pick.emit(target);
                    }
                    None => on_key.emit(event),
                }
            }),
            onblur: handler(hands, redraw, |state, _| state.selected.take().is_some()),
        }
    }
}

/// A callback that draws the diagram again if `handle` has changed it.
fn handler<E: 'static>(
    hands: &Rc<RefCell<Hands>>,
    redraw: &UseForceUpdateHandle,
    handle: impl Fn(&mut Hands, &E) -> bool + 'static,
) -> Callback<E> {
    let hands = Rc::clone(hands);
    let redraw = redraw.clone();
    Callback::from(move |event: E| {
        let has_changed = handle(&mut hands.borrow_mut(), &event);
        if has_changed {
            redraw.force_update();
        }
    })
}

/// The number of events at the end of an event's step. A lesson does not go beyond what it has shown.
fn moment_of(store: &Store, event: u64) -> u64 {
    let view = store.view();
    let end = store.query(|session| session.events().end_of_step(event));
    match view.throttled.lesson {
        Some(_) => end.min(store.clock().frame.events),
        None => end,
    }
}

impl Hands {
    fn turn(&mut self, event: &WheelEvent, takes_vertical: bool) -> bool {
        let across = event.delta_x();
        let down = event.delta_y();
        let is_vertical = takes_vertical && down.abs() > across.abs();
        let unit = match event.delta_mode() {
            WheelEvent::DOM_DELTA_PIXEL => 1.0,
            _ => LINE_PX,
        };
        let by = unit * if is_vertical { down } else { across };
        // With Ctrl, the wheel zooms the page.
        let has_moved = !event.ctrl_key() && self.scroll.move_to(self.scroll.left() + by);
        if has_moved {
            event.prevent_default();
        }
        has_moved
    }

    fn drag(&mut self, event: &PointerEvent) -> bool {
        if event.buttons() != 1 {
            self.grip = None;
        }
        let Some((gripped, left)) = self.grip else {
            return false;
        };
        let moved = f64::from(event.client_x()) - gripped;
        self.has_dragged |= moved.abs() > DRAG_PX;
        self.has_dragged && self.scroll.move_to(left - moved)
    }

    /// Handles a key. The plain left and right arrow keys are left alone, so that they keep stepping through the run.
    fn press(&mut self, event: &KeyboardEvent) -> bool {
        let width = self.drawn.as_ref().map_or(0.0, |(.., width)| *width);
        let left = self.scroll.left();
        match (event.key().as_str(), event.shift_key()) {
            ("ArrowLeft", true) => drop(self.scroll.move_to(left - PAGE * width)),
            ("ArrowRight", true) => drop(self.scroll.move_to(left + PAGE * width)),
            ("ArrowUp", false) => self.select(false),
            ("ArrowDown", false) => self.select(true),
            _ => return false,
        }
        event.prevent_default();
        true
    }

    /// Selects the next event or the previous one, or else the last in sight, and keeps its neighbours in sight.
    fn select(&mut self, is_forward: bool) {
        let Some((drawing, origin, width)) = &self.drawn else {
            return;
        };
        let left = self.scroll.left();
        let lines = drawing.lines.iter().chain(&drawing.flying);
        let arrows = lines.map(|line| (line.sent, line.from.x + origin));
        let others = drawing
            .told
            .iter()
            .map(|(event, at)| (*event, at.x + origin));
        let in_sight = arrows
            .chain(others)
            .filter(|(_, x)| (left..left + width).contains(x));
        let found = match self.selected {
            Some(known) if is_forward => in_sight
                .filter(|(event, _)| *event > known)
                .min_by_key(|(event, _)| *event),
            known => in_sight
                .filter(|(event, _)| known.is_none_or(|known| *event < known))
                .max_by_key(|(event, _)| *event),
        };
        let margin = PAGE * width;
        let wanted = match found {
            Some((_, x)) => left.clamp(x + margin - width, x - margin),
            None if is_forward => left + margin,
            None => left - margin,
        };
        self.selected = found.map(|(event, _)| event).or(self.selected);
        self.scroll.move_to(wanted);
    }

    /// The event that Enter goes to.
    fn target(&self) -> Option<u64> {
        let (selected, (drawing, ..)) = self.selected.zip(self.drawn.as_ref())?;
        let line = drawing.lines.iter().find(|line| line.sent == selected);
        Some(match line.map(|line| line.end) {
            Some(End::Arrives(event) | End::Lost(event)) => event,
            _ => selected,
        })
    }
}
