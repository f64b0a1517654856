//! The details of the shown event: its fields, its causes and its effects.

use glassraft_run::{ChainEnd, EventField};
use glassraft_world::{EventId, SystemKind};
use yew::prelude::*;

use crate::session::{EventDetail, EventRow, SessionCommand, Store, View};
use crate::texts::numbers::seconds;
use crate::texts::{self, Voice, phrase};
use crate::ui::shared::widgets::phrase_html;
use crate::words;

/// The maximum number of listed causes.
const MAX_CAUSES: usize = 16;

pub(super) fn details(store: &Store, context: &EventContext) -> Html {
    let detail =
        (!context.playing).then(|| store.query(|session| session.events().detail(context.shown)));
    let content = match detail {
        // The details change too fast to be read while the run plays.
        None => html! { <p class="empty">{ texts::event_list::pause_first() }</p> },
        Some(None) => html! { <p class="empty">{ texts::event_list::no_event() }</p> },
        Some(Some(detail)) => content(store, (context.voice, context.system), &detail),
    };
    html! {
        <div class="event-detail" data-testid="event-detail">
            <div class="scroller" tabindex="0" role="region" aria-label={texts::event_list::details()}>{ content }</div>
        </div>
    }
}

fn content(store: &Store, voice: (Voice, SystemKind), detail: &EventDetail) -> Html {
    let facts = detail.fields.iter().enumerate().map(|(index, fact)| {
        html! { <div key={index}><dt>{ fact.name }</dt><dd>{ value(store, fact) }</dd></div> }
    });
    let causes = detail.causes.as_ref().map(|reason| {
        let lines = reason.chain.iter().skip(1);
        let cut = reason.chain.len() > MAX_CAUSES + 1;
        let root = if cut { ChainEnd::TooLong } else { reason.end };
        html! {
            <>
                <h3>{ texts::event_list::causes() }</h3>
                <ol class="event-links">{ for lines.take(MAX_CAUSES).map(|row| link(store, voice, row)) }</ol>
                <p class="note">{ words::views::root(root) }</p>
            </>
        }
    });
    let effects = &detail.effects;
    let effects_note = if effects.is_empty() {
        texts::event_list::no_effects()
    } else if detail.has_more_effects {
        texts::event_list::more_effects()
    } else {
        ""
    };
    html! {
        <>
            <h2>
                { phrase!(texts::event_list::Event, number = detail.row.id.0, kind = detail.kind).text() }
                <small>
                    { texts::common::seconds(seconds(detail.row.at, 6)).text() }{ " · " }{ detail.row.node.to_string() }
                </small>
            </h2>
            <p data-testid="event-told">{ phrase_html(&detail.row.phrase(voice.0, voice.1)) }</p>
            <p class="trace-line" data-testid="trace-line">{ &detail.row.trace_text }</p>
            <dl class="facts">{ for facts }</dl>
            { causes }
            <h3>{ texts::event_list::effects() }</h3>
            <ol class="event-links" data-testid="effects">{ for effects.iter().map(|row| link(store, voice, row)) }</ol>
            <p class="note" hidden={effects_note.is_empty()}>{ effects_note }</p>
        </>
    }
}

/// The value of a field. If it names an event, it leads there.
fn value(store: &Store, fact: &EventField) -> Html {
    let Some(id) = fact.linked_event else {
        return html! { { &fact.value } };
    };
    let onclick = go(store, id);
    html! { <button type="button" class="as-link" {onclick} title={texts::event_list::go_there()}>{ &fact.value }</button> }
}

/// A list item that leads to an event.
fn link(store: &Store, (voice, system): (Voice, SystemKind), row: &EventRow) -> Html {
    let id = row.id.0.to_string();
    let at = seconds(row.at, 6);
    html! {
        <li key={row.id.0}>
            <button type="button" class="event-link" data-event={id.clone()} onclick={go(store, row.id)}
                title={row.trace_text.clone()}>
                <span class="id">{ id }</span><span class="when">{ texts::common::seconds(at).text() }</span>
                <span class="what">{ phrase_html(&row.phrase(voice, system)) }</span>
            </button>
        </li>
    }
}

fn go(store: &Store, id: EventId) -> Callback<MouseEvent> {
    store.on_click(SessionCommand::GoTo(id.0 + 1))
}

/// The parts of the view that the list depends on.
#[derive(Clone, PartialEq)]
pub(super) struct EventContext {
    pub(super) run: u64,
    pub(super) branch: u32,
    pub(super) shown: u64,
    pub(super) recorded: u64,
    pub(super) dropped: u64,
    pub(super) nodes: u8,
    pub(super) playing: bool,
    pub(super) voice: Voice,
    pub(super) system: SystemKind,
}

impl EventContext {
    pub(super) fn of(view: &View) -> Self {
        let throttled = &view.throttled;
        Self {
            run: view.runs,
            branch: throttled.branch.0,
            shown: throttled.frame.events,
            recorded: throttled.recorded,
            dropped: throttled.dropped,
            nodes: u8::try_from(throttled.frame.nodes.len()).unwrap_or(u8::MAX),
            playing: view.playing,
            voice: view.voice,
            system: view.setup.system,
        }
    }
}
