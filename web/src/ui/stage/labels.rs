//! The names on the left of the columns, and the line below them.

use std::rc::Rc;

use glassraft_core::world::SystemKind;
use yew::prelude::*;

use crate::session::use_view;
use crate::texts;
use crate::ui::widgets::px;
use crate::words::{ending, readable, shortened};

use super::content::{CardRow, Content};
use super::layout::{Layout, Row};
use super::measures::StageKind;
use super::named::use_named;
use super::text_width::{letters, text_em};

/// How much wider the letters of a title are.
const BOLD: f64 = 1.05;

/// The maximum length of a key in its tooltip.
const MAX_TITLE_CHARS: usize = 400;

/// With less room than this, only the end of a key is named: there keys usually differ.
const FEW_CHARS: usize = 8;

/// The width of each letter of a key.
const KEY_LETTER_EM: f64 = 0.605;

/// Smaller letters cannot be read.
const SMALLEST_PX: f64 = 7.0;

#[derive(PartialEq, Properties)]
pub(super) struct LabelsProps {
    pub(super) layout: Rc<Layout>,
    pub(super) content: Rc<Content>,
}

#[component]
pub(super) fn Labels(props: &LabelsProps) -> Html {
    let LabelsProps { layout, content } = props;
    let catalog = use_view(|view| match view.setup.system_kind() {
        // Its catalog is a list of services.
        SystemKind::Consul => texts::stage::keys(),
        _ => texts::stage::catalog(),
    });
    let named = use_named();
    let rows = layout
        .rows
        .iter()
        .map(|row| names(layout, content, row, catalog, &named.keys));
    html! { <g class="names">{ for rows }</g> }
}

fn names(
    layout: &Layout,
    content: &Content,
    row: &Row,
    catalog: &'static str,
    named: &[String],
) -> Html {
    let measures = &layout.measures;
    let x = match (layout.is_narrow(), layout.kind) {
        (true, _) => 5.0,
        (false, StageKind::Page) => 14.0,
        (false, StageKind::Projected) => measures.title * 1.4,
    };
    let room = layout.labels - x - if layout.is_narrow() { 2.0 } else { 6.0 };
    let title = |y: f64, name: &'static str| {
        let font = measures.title.min(room / (text_em(name) * BOLD));
        html! { <text class="title" x={px(x)} y={px(y)} dy="0.36em" font-size={px(font)}>{ name }</text> }
    };
    let log = if layout.is_narrow() {
        texts::stage::log_short()
    } else {
        texts::stage::log()
    };
    // Keys that are a little too long have smaller letters.
    let widest = content.keys.rows.iter().map(name_em).fold(1.0, f64::max);
    // The end of a key tells it from others. Names of objects have to be whole.
    let has_objects = content.keys.rows.iter().any(|key| key.kind.is_some());
    let smallest = if layout.is_narrow() && has_objects {
        0.6
    } else {
        0.78
    };
    let font = (room / widest).clamp(measures.key * smallest, measures.key);
    let keys = content.keys.rows.iter().enumerate().map(|(place, key)| {
        let middle = f64::midpoint(key.span.0, key.span.1);
        // The widest one fits exactly, but for the rounding.
        let chars = if name_em(key) * font < room + 0.1 {
            key.name.len()
        } else {
            letters(room, font).max(3)
        };
        let y = row.card + measures.card * middle;
        let title = html! { <title>{ readable(&key.key, MAX_TITLE_CHARS) }</title> };
        let whole = named.iter().find(|name| *name.as_bytes() == *key.name);
        if let Some(whole) = whole.filter(|_| chars < key.name.len()) {
            let height = measures.card * (key.span.1 - key.span.0);
            let (lines, small) = broken(whole, x, (room, height), font);
            return html! {
                <g key={place}><text class="key-name" y={px(y)} font-size={px(small)}>{ title }{ lines }</text></g>
            };
        }
        // The kind of an object stands above its name.
        let y = if key.kind.is_some() { y + font * 0.45 } else { y };
        let kind = key.kind.as_ref().and_then(|kind| {
            let small = font.min(room / (texts::width(kind) as f64 * 0.58)) * 0.8;
            (small >= SMALLEST_PX).then(|| {
                html! { <text class="kind-name" x={px(x)} y={px(y - font * 1.1)} dy="0.36em" font-size={px(small)}>{ &**kind }</text> }
            })
        });
        html! {
            <g key={place}>
                { kind }
                <text class={classes!("key-name", key.kind.is_some().then_some("object"))} x={px(x)} y={px(y)} dy="0.36em" font-size={px(font)}>
                    { title }{ name(&key.name, chars) }
                </text>
            </g>
        }
    });
    html! {
        <g key={px(row.card)}>
            if !content.slots.is_empty() { { title(row.log + measures.chip / 2.0, log) } }
            if !layout.is_narrow() && layout.has_catalogs { { title(row.log + measures.chip + measures.arrow * 0.6, catalog) } }
            { for keys }
        </g>
    }
}

/// A whole key in two lines, broken at its last slash, and the size of the letters with which they have room.
fn broken(key: &str, x: f64, (width, height): (f64, f64), font: f64) -> (Html, f64) {
    let (first, second) = key.split_at(key.rfind('/').unwrap_or(0));
    let longest_em = first.len().max(second.len()) as f64 * KEY_LETTER_EM;
    let lines = html! {
        <>
            if first.is_empty() {
                <tspan x={px(x)} dy="0.36em">{ second }</tspan>
            } else {
                <tspan x={px(x)} dy="-0.14em">{ first }</tspan><tspan x={px(x)} dy="1em">{ second }</tspan>
            }
        </>
    };
    (
        lines,
        font.min(width / longest_em)
            .min((height / 2.0).max(SMALLEST_PX)),
    )
}

/// The width of a name in em. Only keys have letters of one width.
fn name_em(key: &CardRow) -> f64 {
    match key.kind {
        Some(_) => text_em(&readable(&key.name, MAX_TITLE_CHARS)),
        None => key.name.len() as f64 * KEY_LETTER_EM,
    }
}

fn name(key: &[u8], chars: usize) -> String {
    if key.len() > chars && chars < FEW_CHARS {
        ending(key, chars - 1)
    } else {
        shortened(key, chars)
    }
}
