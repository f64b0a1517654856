//! The points of no return on the timeline. Pressing one goes to its step and explains it.

use std::ops::Range;

use glassraft_component::component;
use glassraft_explanation::survival::NoReturn;
use yew::prelude::*;

use crate::browser::set_style;
use crate::session::{SessionCommand, use_store, use_view};
use crate::texts::{self, phrase};
use crate::ui::shared::widgets::use_escape;

/// The width of a mark, in CSS pixels.
pub(super) const MARK_PX: f64 = 24.0;

/// The width of the diamond that a mark shows, in CSS pixels.
const DIAMOND_PX: f64 = 16.0;

/// The part of the timeline that is hidden by a mark at this position.
pub(super) fn covered_by(x: f64) -> Range<f64> {
    x - DIAMOND_PX / 2.0..x + DIAMOND_PX / 2.0
}

#[derive(PartialEq, Properties)]
pub(super) struct NoReturnProps {
    /// Each point with its distance from the left edge, the most relevant first.
    pub(super) points: Vec<(NoReturn, f64)>,
    /// Whether there is room for a label to the left of the first.
    pub(super) has_label: bool,
}

#[component]
pub(super) fn NoReturnMarks(props: &NoReturnProps) -> Html {
    let store = use_store();
    let pressed = use_state_eq(|| None::<NoReturn>);
    let (stopped_at, _) =
        use_view(|view| ((!view.playing).then_some(view.frame.events), view.language));
    let explained = pressed.filter(|point| Some(point.events) == stopped_at);
    let marks = use_node_ref();
    let close = pressed.setter();
    use_escape(
        &marks,
        explained.is_some(),
        Callback::from(move |()| close.set(None)),
    );
    let mark = |&(point, _, ref place): &(NoReturn, f64, NodeRef)| {
        let is_open = explained == Some(point);
        let store = store.clone();
        let on_press = pressed.setter();
        let on_leave = pressed.setter();
        let onclick = move |_| {
            on_press.set((!is_open).then_some(point));
            store.send(SessionCommand::GoTo(point.events));
        };
        let name = texts::playback::no_return_of(point.index).text();
        html! {
            <button key={point.events} type="button" data-testid="no-return" ref={place} title={name.clone()}
                aria-label={name} aria-expanded={is_open.to_string()} {onclick} onblur={move |_| on_leave.set(None)}>
                if props.has_label && props.points[0].0 == point { <span>{ texts::playback::no_return() }</span> }
            </button>
        }
    };
    let mut in_order = Vec::from_iter(
        props
            .points
            .iter()
            .map(|&(point, x)| (point, x, NodeRef::default())),
    );
    in_order.sort_by_key(|(point, ..)| point.events);
    let placed = in_order.clone();
    use_effect(move || {
        for (_, x, place) in placed {
            set_style(&place, "left", &format!("{x:.0}px"));
        }
    });
    html! {
        <div class="no-return" ref={marks}>
            <>{ for in_order.iter().map(mark) }</>
            <p role="status" data-testid="no-return-reason">
                if let Some(point) = explained {
                    <b>{ texts::playback::no_return_of(point.index).text() }</b>
                    { phrase!(texts::playback::NoReturnReason, index = point.index, term = point.term).text() }
                    if !point.is_committed { { " " }{ texts::playback::no_return_early() } }
                    <small>{ texts::playback::no_return_assumes() }</small>
                }
            </p>
        </div>
    }
}
