//! The timeline of the presenter mode: only the bar, and the moments of a lesson. Outside a lesson, a click on the bar shows that
//! moment, and asks why a node leads then or why none does.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_component::component;
use glassraft_reasons::Question;
use web_sys::Element;
use yew::prelude::*;

use crate::browser::use_size;
use crate::session::{SessionCommand, Store, WhyCommand, use_store, use_view};
use crate::ui::shared::widgets::px;

use super::moments::{MomentScale, moments};
use super::term_bar::{Naming, ribbon};
use super::timeline::{use_times, window};

#[component]
pub(crate) fn ThinTimeline() -> Html {
    let place = use_node_ref();
    let size = use_size(&place);
    let past = use_view(|view| Rc::clone(&view.throttled.timeline));
    let (now, start, end) = use_times();
    // What a question has recorded ahead would give its answer away.
    let is_asking = use_view(|view| view.throttled.running_question.is_some());
    let drawn_end = if is_asking { now } else { end };
    let lesson = use_view(|view| view.throttled.lesson.clone());
    let (voice, system) = use_view(|view| (view.voice, view.setup.system));
    let naming = lesson.is_none().then_some(Naming {
        voice,
        system,
        font: size.height * 0.72,
        covered: &[],
    });
    let window = window(end, lesson.is_some());
    // The first and the last moment need room at the ends.
    let (side, bar) = match lesson {
        Some(_) => (size.height / 2.0, size.height * 0.24),
        None => (0.0, size.height),
    };
    let width = (size.width - 2.0 * side).max(1.0);
    let x = |at: Micros| at.saturating_sub(start) as f64 / window as f64 * width;
    let y = size.height / 2.0;
    let scale = MomentScale {
        y,
        radius: size.height * 0.44,
        end: x(end),
        width,
    };
    let asks = use_view(|view| view.may_ask_why() && view.throttled.lesson.is_none());
    let store = use_store();
    let onclick = asks.then(|| ask_on_click(store, place.clone()));
    html! {
        <div class={classes!("thin-timeline", lesson.is_some().then_some("has-moments"), asks.then_some("asks"))} ref={place}
            aria-hidden="true" {onclick}>
            <svg width={px(size.width)} height={px(size.height)}>
                <g transform={format!("translate({side:.1} 0)")}>
                    <rect class="future" y={px(y - bar / 2.0)} width={px(width)} height={px(bar)} />
                    { ribbon(system, &past, drawn_end, (y, bar), naming, &x) }
                    { for lesson.map(|lesson| moments(&lesson, scale, x)) }
                </g>
            </svg>
        </div>
    }
}

#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "a part of the window's time"
)]
fn ask_on_click(store: Store, bar: NodeRef) -> Callback<MouseEvent> {
    Callback::from(move |click: MouseEvent| {
        let Some(area) = bar
            .cast::<Element>()
            .map(|own| own.get_bounding_client_rect())
        else {
            return;
        };
        let clock = store.clock();
        let share = (f64::from(click.client_x()) - area.left()) / area.width();
        let at = clock.window_start + (share * window(clock.end, false) as f64) as Micros;
        if at < clock.end {
            store.send(SessionCommand::Seek(at));
        } else if !store.view().live {
            store.send(SessionCommand::ToLive);
        }
        store.send(WhyCommand::Ask(Question::Leader).into());
    })
}
