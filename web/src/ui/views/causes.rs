//! Why the event of the caption happened: the chain of its causes, back to an action or a timer.

use glassraft_core::trace::ChainEnd;
use gloo::events::EventListener;
use gloo::utils::window;
use web_sys::Element;
use yew::prelude::*;

use crate::browser;
use crate::session::{EventRow, SessionCommand, View, use_store, use_view};
use crate::texts;
use crate::ui::widgets::event_link;
use crate::words;

/// The maximum number of listed causes.
const MAX_SHOWN: usize = 12;

/// The event whose causes are listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Open {
    /// The number of events up to and including it.
    about: u64,
    /// The number of shown events when the user last used the list. When it changes, the list is
    /// about the event of the caption again.
    at: u64,
}

/// The event of the caption, or else the shown one, as a number of events.
fn captioned(view: &View) -> u64 {
    let caption = view.throttled.caption.as_ref();
    caption.map_or(view.throttled.frame.events, |caption| caption.events)
}

/// The list lies over the panel, so it closes when the user turns to that.
fn close_for_panel(set: &UseStateSetter<Option<Open>>) -> impl FnOnce() + use<> {
    let set = set.clone();
    let listener = EventListener::new(&window(), "focusin", move |event| {
        let target = event.target_dyn_into::<Element>();
        if target.is_some_and(|focused| matches!(focused.closest(".panel"), Ok(Some(_)))) {
            set.set(None);
        }
    });
    move || drop(listener)
}

#[component]
pub(super) fn Causes() -> Html {
    let store = use_store();
    let open = use_state_eq(|| None::<Open>);
    use_effect_with(open.setter(), close_for_panel);
    let (events, captioned, playing, voice) = use_view(|view| {
        let events = view.throttled.frame.events;
        (
            events,
            captioned(view),
            view.playing,
            (view.voice, view.setup.system_kind()),
        )
    });
    let about = open
        .map(|open| {
            if open.at == events {
                open.about
            } else {
                captioned
            }
        })
        .filter(|_| !playing);
    let reason = about.and_then(|about| store.query(|session| session.main_causes(about)));
    let onclick = {
        let (open, store) = (open.clone(), store.clone());
        Callback::from(move |_: MouseEvent| {
            // The list is closed while the run plays: it would change too fast to be read.
            let is_closed = open.is_none() || store.view().playing;
            if store.view().playing {
                store.send(SessionCommand::TogglePlay);
            }
            let opened = Open {
                about: captioned,
                at: events,
            };
            open.set(is_closed.then_some(opened));
        })
    };
    let list = reason.zip(about).map(|(reason, about)| {
        let is_cut = reason.chain.len() > MAX_SHOWN;
        let row = |(index, row): (usize, &EventRow)| {
            let (open, store, at) = (open.clone(), store.clone(), row.id.0 + 1);
            // The last line of a cut chain shows the chain from there.
            let continues = is_cut && index + 1 == MAX_SHOWN;
            let about = if continues { at } else { about };
            let go_there = Callback::from(move |_: MouseEvent| {
                open.set(Some(Open { about, at }));
                store.send(SessionCommand::GoTo(at));
            });
            event_link(voice, row, at == events, go_there)
        };
        let shown = reason.chain.iter().take(MAX_SHOWN);
        let rows = shown.enumerate().map(row);
        let root = if is_cut {
            ChainEnd::TooLong
        } else {
            reason.end
        };
        html! {
            <div class="why-list" data-testid="why-list">
                <ol class="event-links">{ for rows }</ol>
                <p class="note">{ words::views::root(root) }</p>
            </div>
        }
    });
    let onkeydown = {
        let open = open.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" && open.is_some() {
                event.prevent_default();
                event.stop_propagation();
                open.set(None);
                browser::focus_named("why");
            }
        })
    };
    html! {
        <div class="why" {onkeydown}>
            <button type="button" data-testid="why" title={texts::views::why_hint()} aria-expanded={about.is_some().to_string()} {onclick}>{ texts::views::why() }</button>
            <>{ list }</>
        </div>
    }
}
