//! The event inspector: all recorded events, and the details of the shown one.

mod detail;
mod filters;

use glassraft_component::component;
use glassraft_run::{EventClass, EventFilter};
use yew::prelude::*;

use crate::session::{EventRow, SessionCommand, use_store, use_view};
use crate::texts::{self, numbers::seconds, phrase};
use crate::ui::shared::kept_state::use_kept_state;
use crate::ui::shared::widgets::{VisibleRows, callback, phrase_html, use_rows};
use crate::words;

use detail::{EventContext, details};
use filters::{filters, sign_and_name};

#[component]
pub(crate) fn Events() -> Html {
    let filter = use_kept_state("event filter", EventFilter::default());
    let context = use_view(EventContext::of);
    let store = use_store();
    // The next run may have fewer nodes.
    let reset = filter.setter();
    use_effect_with(context.run, move |_| {
        move || reset.set(EventFilter::default())
    });
    let heartbeats = use_kept_state("heartbeats in events", false);
    let has_heartbeats = *heartbeats || filter.message.is_some();
    let choose_heartbeats = heartbeats.setter();
    let listed = store.query(|session| session.events().filter(&filter, has_heartbeats));
    let rows = use_rows(listed.total, false, listed.shown_index);
    let choose = use_callback(filter.setter(), |chosen, set| set.set(chosen));
    let page = isize::try_from(rows.drawn.len().saturating_sub(3)).unwrap_or(1);
    let onkeydown = callback(&store, move |store, event: KeyboardEvent| {
        let steps = match event.key().as_str() {
            "ArrowDown" => 1,
            "ArrowUp" => -1,
            "PageDown" => page.max(1),
            "PageUp" => -page.max(1),
            "Home" => isize::MIN,
            "End" => isize::MAX,
            "Enter" => 0,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        if let Some(id) = store.query(|session| session.events().neighbour(steps)) {
            store.send(SessionCommand::GoTo(id.0 + 1));
        }
    });
    let (from, to) = rows.seen;
    let total = listed.total;
    let showing = (total > 0)
        .then(|| texts::event_list::rows(phrase!(texts::panel::Showing, from, to, total)).text());
    let dropped =
        (context.dropped > 0).then(|| texts::views::events_dropped(context.dropped).text());
    html! {
        <>
            <div class="events" data-testid="events">
                <h2 class="unseen">{ texts::event_list::title() }</h2>
                { filters(&context, &listed.types, &filter, &choose) }
                <div class="listed">
                    <label class="ticked">
                        <input type="checkbox" data-testid="list-heartbeats" checked={has_heartbeats} disabled={filter.message.is_some()}
                            onchange={move |_| choose_heartbeats.set(!has_heartbeats)} />
                        { texts::event_list::heartbeats() }
                    </label>
                    <small>{ showing }</small>
                </div>
                <div class="scroller" ref={rows.scroller.clone()} onscroll={rows.onscroll.clone()} {onkeydown}
                    tabindex="0" role="region" aria-label={texts::event_list::list_hint()} title={texts::event_list::list_hint()}
                    data-testid="event-list">
                    <table class="event-rows" aria-rowcount={(total + 1).to_string()}>
                        <thead>
                            <tr>
                                <th class="id" scope="col">{ texts::event_list::number() }</th>
                                <th class="when" scope="col">{ texts::event_list::time() }</th>
                                <th class="class" scope="col"><span class="unseen">{ texts::event_list::kind() }</span></th>
                                <th scope="col">{ texts::event_list::text() }</th>
                            </tr>
                        </thead>
                        <tbody>
                            { rows.above() }
                            { body(&store, &rows, &context) }
                            { rows.below(total) }
                        </tbody>
                    </table>
                    <p class="empty" hidden={total > 0}>{ texts::event_list::no_match() }</p>
                </div>
                <p class="note" hidden={dropped.is_none()}>{ dropped }</p>
            </div>
            { details(&store, &context) }
        </>
    }
}

fn body(store: &crate::session::Store, rows: &VisibleRows, context: &EventContext) -> Html {
    let shown = context.shown;
    let first = rows.drawn.start;
    let drawn = store.query(|session| session.events().rows(rows.drawn.clone()));
    let row = |(index, row): (usize, EventRow)| {
        let events = row.id.0 + 1;
        let onclick = store.on_click(SessionCommand::GoTo(events));
        let is_shown = events == shown;
        let (sign, name) = sign_and_name(row.class);
        let fault = row.class == EventClass::Fault || row.violated.is_some();
        let violation = row.violated.map(|property| {
            html! { <b class="breach">{ texts::event_list::broken_promise(words::promises::name(property)).text() }{ " " }</b> }
        });
        html! {
            <tr key={row.id.0} class={classes!(is_shown.then_some("shown"), fault.then_some("fault"), (events > shown).then_some("future"))}
                aria-rowindex={(first + index + 2).to_string()} aria-current={is_shown.then_some("true")}
                data-testid="event-row" data-event={row.id.0.to_string()} {onclick}>
                <td class="id">{ row.id.0 }</td>
                <td class="when">{ seconds(row.at, 6) }</td>
                <td class="class" title={name}><span aria-hidden="true">{ sign }</span><span class="unseen">{ name }</span></td>
                <td class="what" title={row.trace_text.clone()}>
                    <div>{ violation }{ phrase_html(&row.phrase(context.voice, context.system)) }</div>
                </td>
            </tr>
        }
    };
    html! { <>{ for drawn.into_iter().enumerate().map(row) }</> }
}
