//! Below the timeline: what the clients of a student's program have asked, and when they had an answer.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_component::component;
use glassraft_world::Outcome;
use yew::prelude::*;

use crate::browser::use_size;
use crate::model::Inspection;
use crate::session::{
    ClientRequest, ClientRow, SessionCommand, Store, TimelineWindow, use_store, use_view,
};
use crate::ui::shared::widgets::{PtrEq, px};
use crate::{texts, words};

use super::timeline::{Scale, use_times};
use super::violation_chart::has_story;

/// The height of a row, and of a request in it, in CSS pixels.
const ROW_PX: f64 = 18.0;
const BAR_PX: f64 = 13.0;

/// The width of a letter, to find out whether a text has room.
const LETTER_PX: f64 = 7.2;

#[component]
pub(super) fn Requests() -> Html {
    let place = use_node_ref();
    let size = use_size(&place);
    let past = use_view(|view| Rc::clone(&view.throttled.timeline));
    let is_hidden = use_view(has_story);
    let (_, start, end) = use_times();
    let scale = Scale::new(size.width, end, false);
    let rows = if is_hidden { 0 } else { past.requests.len() };
    let height = ROW_PX * rows as f64;
    // The drawing stays the same while time passes, and is only shifted.
    let shift = scale.length(past.anchor) - scale.length(start);
    html! {
        <div class="requests" ref={place}>
            if rows > 0 && size.width > 80.0 {
                <svg width={px(size.width)} height={px(height)} data-testid="requests">
                    <g transform={format!("translate({shift:.1} 0)")}><Drawing past={PtrEq(past.clone())} {scale} /></g>
                    { for past.requests.iter().enumerate().map(name) }
                </svg>
            }
        </div>
    }
}

/// The name of a client, above its oldest requests.
fn name((place, row): (usize, &ClientRow)) -> Html {
    let name = words::playback::client_name(row.client);
    let y = ROW_PX * place as f64;
    let width = texts::width(&name) as f64 * LETTER_PX + 10.0;
    html! {
        <g key={place} class="name">
            <rect y={px(y)} width={px(width)} height={px(ROW_PX)} />
            <text y={px(y + ROW_PX / 2.0)} dy="0.35em">{ name }</text>
        </g>
    }
}

#[derive(PartialEq, Properties)]
struct DrawingProps {
    past: PtrEq<TimelineWindow>,
    scale: Scale,
}

#[component]
fn Drawing(props: &DrawingProps) -> Html {
    let store = use_store();
    let DrawingProps { past, scale } = props;
    let rows = past.requests.iter().enumerate().map(|(place, row)| {
        let x = |at: Micros| scale.length(at.saturating_sub(past.anchor));
        // A client program soon sends its next request, so its newest one has no room for a text. A typed request does.
        let mut next_x = match row.client {
            Some(_) => 0.0,
            None => f64::MAX,
        };
        let requests = row.requests.iter().map(|request| {
            let drawn = draw(request, x, ROW_PX * place as f64, next_x, &store);
            next_x = x(request.at);
            drawn
        });
        html! { <g key={place}>{ for requests }</g> }
    });
    html! { <>{ for rows }</> }
}

/// A request, with its text if the next one leaves room.
fn draw(
    request: &ClientRequest,
    x: impl Fn(Micros) -> f64,
    y: f64,
    next_x: f64,
    store: &Store,
) -> Html {
    let from = x(request.at);
    let until = request.answer.as_ref().map(|(at, _)| x(*at));
    let answer = request.answer.as_ref().map(|(_, answer)| &**answer);
    let class = match answer.and_then(|answer| answer.outcome) {
        Some(Outcome::Done) => "done",
        Some(Outcome::Refused) => "refused",
        Some(Outcome::Unknown) | None => "unknown",
    };
    let text = words::playback::client_request(&request.words, answer);
    let text_x = until.unwrap_or(from) + 5.0;
    // An unanswered request gets no text here, because the client's box in the view already shows it.
    let has_room = until.is_some() && text_x + texts::width(&text) as f64 * LETTER_PX < next_x;
    let width = until.map_or(3.0, |until| (until - from).max(3.0));
    let clicked = store.clone();
    let event = request.event;
    let onclick = Callback::from(move |_: MouseEvent| {
        clicked.send(SessionCommand::GoTo(event.0 + 1));
        clicked.send(SessionCommand::Inspect(Inspection::Request(event)));
    });
    html! {
        <g key={request.event.0} class={classes!("request", class)} {onclick}>
            <title>{ text.clone() }</title>
            <rect x={px(from)} y={px(y + (ROW_PX - BAR_PX) / 2.0)} width={px(width)} height={px(BAR_PX)} rx="3" />
            if has_room { <text x={px(text_x)} y={px(y + ROW_PX / 2.0)} dy="0.35em">{ text }</text> }
        </g>
    }
}
