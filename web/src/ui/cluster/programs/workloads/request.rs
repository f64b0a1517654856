//! One request across all nodes. Each node has a row, below the row of the node that first told it of the request.

use glassraft_base::{Micros, NodeId};
use glassraft_component::component;
use glassraft_run::check::spread::{MAX_SEARCHED, Novelty, Party, Spread, Telling};
use glassraft_world::EventId;
use yew::prelude::*;

use crate::browser::{Size, use_size};
use crate::session::{SessionCommand, Store, use_store, use_view};
use crate::texts::numbers::seconds;
use crate::texts::{Piece, common, phrase, workloads};
use crate::ui::shared::widgets::{inspection_head, phrase_html, px};
use crate::words::readable;
use crate::words::workloads::{party, telling, told_name};

/// The maximum number of drawn messages, and of listed ones.
const MAX_DRAWN: usize = 200;
const MAX_LISTED: usize = 40;

/// The longest request in the sentence, and the longest message in the list.
const MAX_REQUEST_CHARS: usize = 40;
const MAX_LINE_CHARS: usize = 400;

/// The room for names on the left, for counts on the right and for times below, in CSS pixels.
const LEFT_PX: f64 = 68.0;
const RIGHT_PX: f64 = 62.0;
const AXIS_PX: f64 = 20.0;

/// The minimum and the maximum height of a row.
const ROW_PX: (f64, f64) = (15.0, 70.0);

#[derive(PartialEq, Properties)]
pub(crate) struct RequestProps {
    pub(crate) event: EventId,
}

#[component]
pub(crate) fn Request(props: &RequestProps) -> Html {
    let store = use_store();
    let event = props.event;
    let (searched, nodes) = use_view(move |view| {
        (
            view.throttled.recorded.min(event.0 + MAX_SEARCHED),
            view.nodes(),
        )
    });
    let found = use_memo(searched, |_| {
        store.query(|session| session.programs().spread(event))
    });
    let chosen = use_state_eq(|| None::<Party>);
    let place = use_node_ref();
    let size = use_size(&place);
    let Some(spread) = &*found else {
        return inspection_head(&store, html! { { workloads::gone() } }, "");
    };
    let mut rows = spread.parties();
    let untold: Vec<Party> = NodeId::first(nodes)
        .map(Party::Node)
        .filter(|one| !rows.contains(one))
        .collect();
    rows.extend(untold);
    let again = spread
        .tellings
        .iter()
        .find(|one| one.told == Novelty::Again);
    let selected = chosen
        .or(again.or(spread.tellings.first()).map(|one| one.to))
        .unwrap_or(rows[0]);
    let request = Piece::Strong(readable(
        spread.words.join(" ").as_bytes(),
        MAX_REQUEST_CHARS,
    ));
    let title = phrase!(
        workloads::Reached,
        request,
        node = spread.node,
        count = spread.count(Novelty::First)
    );
    let left_out = spread.tellings.len().saturating_sub(MAX_DRAWN);
    let notes = [
        Some(workloads::legend().to_owned()),
        (!spread.is_certain).then(|| workloads::not_certain().to_owned()),
        (left_out > 0).then(|| workloads::left_out(left_out).text()),
    ];
    let note = notes
        .into_iter()
        .flatten()
        .collect::<Vec<_>>()
        .join(common::sentence_gap());
    html! {
        <>
            { inspection_head(&store, phrase_html(&title), &note) }
            <div class="spread">
                <div class="scroller" ref={place}>{ diagram(spread, &rows, size, selected, &chosen.setter()) }</div>
                { list(&store, spread, selected) }
            </div>
        </>
    }
}

fn diagram(
    spread: &Spread,
    rows: &[Party],
    size: Size,
    selected: Party,
    select: &UseStateSetter<Option<Party>>,
) -> Html {
    // The messages that tell a node first are never left out.
    let mut drawn: Vec<&Telling> = spread.tellings.iter().collect();
    drawn.sort_by_key(|one| one.told != Novelty::First);
    drawn.truncate(MAX_DRAWN);
    let span_us = drawn
        .iter()
        .map(|one| one.ended_at - spread.at)
        .max()
        .unwrap_or(0)
        .max(1_000);
    let row_px = ((size.height - AXIS_PX - 4.0) / rows.len() as f64).clamp(ROW_PX.0, ROW_PX.1);
    let right = (size.width - RIGHT_PX).max(LEFT_PX + 20.0);
    let bottom = row_px * rows.len() as f64;
    let x =
        |at: Micros| LEFT_PX + (right - LEFT_PX - 8.0) * (at - spread.at) as f64 / span_us as f64;
    let y = |of: Party| row_px * (rows.iter().position(|row| *row == of).unwrap_or(0) as f64 + 0.5);
    let row = |of: &Party| {
        let own = *of;
        let name = party(*of);
        let set = select.clone();
        let told = spread
            .tellings
            .iter()
            .filter(|one| one.to == own && matches!(one.told, Novelty::First | Novelty::Again));
        let count = told.clone().count();
        let is_origin = own == Party::Node(spread.node);
        let since = if is_origin {
            Some(spread.at)
        } else {
            told.map(|one| one.ended_at).next()
        };
        let heard = match own {
            Party::Service(_) => String::new(),
            Party::Node(_) if is_origin && count == 0 => workloads::asked().to_owned(),
            Party::Node(_) => workloads::heard(count + usize::from(is_origin)).text(),
        };
        let onclick = Callback::from(move |_: MouseEvent| set.set(Some(own)));
        let keyboard = select.clone();
        let onfocus = Callback::from(move |_: FocusEvent| keyboard.set(Some(own)));
        let class = classes!(
            "row",
            (own == selected).then_some("selected"),
            (count + usize::from(is_origin) > 1).then_some("repeated")
        );
        html! {
            <g key={name.clone()} {class} {onclick} {onfocus} tabindex="0" role="button" aria-label={workloads::row(&name).text()}
                data-testid={format!("spread-{name}")} transform={format!("translate(0 {:.1})", y(own))}>
                <rect x="1" y={px(-row_px / 2.0)} width={px((size.width - 2.0).max(0.0))} height={px(row_px)} rx="4" />
                <text class="name" x={px(LEFT_PX - 10.0)} dy="0.35em">{ &name }</text>
                <line x1={px(LEFT_PX)} x2={px(right)} />
                if let Some(at) = since { <line class="knows" x1={px(x(at).min(right))} x2={px(right)} /> }
                <text x={px(right + 8.0)} dy="0.35em">{ heard }</text>
            </g>
        }
    };
    let message = |one: &&Telling| {
        // A lost message ends on its way.
        let reach = if one.told == Novelty::Lost { 0.5 } else { 1.0 };
        let x1 = x(one.sent_at);
        let y1 = y(one.from);
        let x2 = x(one.ended_at);
        let y2 = y1 + (y(one.to) - y1) * reach;
        html! {
            <g key={one.event.0} class={classes!("telling", told_name(one.told), (one.to == selected).then_some("selected"))}>
                <line x1={px(x1)} y1={px(y1)} x2={px(x2)} y2={px(y2)} /><circle cx={px(x2)} cy={px(y2)} r="3.5" />
            </g>
        }
    };
    let time = |at: Micros| workloads::seconds(seconds(at, 3)).text();
    html! {
        <svg width={px(size.width)} height={px(bottom + AXIS_PX)} role="group" aria-label={workloads::diagram()} data-testid="spread">
            <g>{ for rows.iter().map(row) }</g>
            <g>{ for drawn.iter().rev().map(message) }</g>
            <text class="axis" x={px(LEFT_PX)} y={px(bottom + 14.0)}>{ time(0) }</text>
            <text class="axis name" x={px(right)} y={px(bottom + 14.0)}>{ time(span_us) }</text>
        </svg>
    }
}

/// The messages to one row. A click goes to the moment of one.
fn list(store: &Store, spread: &Spread, selected: Party) -> Html {
    let all: Vec<&Telling> = spread
        .tellings
        .iter()
        .filter(|one| one.to == selected)
        .collect();
    let item = |one: &&Telling| {
        html! {
            <li key={one.event.0} class={told_name(one.told)}>
                <button type="button" data-testid="telling" onclick={store.on_click(SessionCommand::GoTo(one.event.0 + 1))}>
                    <time>{ workloads::seconds(seconds(one.ended_at - spread.at, 3)).text() }</time>
                    <span>{ phrase_html(&telling(one)) }</span>
                    <code>{ readable(one.line.as_bytes(), MAX_LINE_CHARS) }</code>
                </button>
            </li>
        }
    };
    html! {
        <div class="scroller tellings">
            <h3>{ workloads::messages_to(party(selected)).text() }</h3>
            if all.is_empty() { <p>{ workloads::no_messages() }</p> }
            <ol>{ for all.iter().take(MAX_LISTED).map(item) }</ol>
            if all.len() > MAX_LISTED { <p>{ workloads::left_out(all.len() - MAX_LISTED).text() }</p> }
        </div>
    }
}
