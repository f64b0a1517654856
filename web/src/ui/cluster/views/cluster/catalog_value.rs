//! A value in a catalog, with the entry that has written it.

use glassraft_component::component;
use yew::prelude::*;

use crate::texts;
use crate::ui::cluster::views::data::{Freshness, ShownValue, Source};
use crate::ui::cluster::views::text_width::{bold_em, halves, text_em};
use crate::ui::shared::widgets::px;

/// The space before a value and after its mark.
const PADDING_PX: f64 = 6.0;

/// The usual thickness of the stripe below a value, which shows the term of its entry where the index has no room.
const MAX_STRIPE_PX: f64 = 3.0;

/// The thickness to which the stripe below a value may shrink in a low row.
const MIN_STRIPE_PX: f64 = 1.0;

/// The space between the stripe and the bottom of the row.
const BELOW_STRIPE_PX: f64 = 0.5;

/// How far letters such as “y” reach below the nominal height of a text.
const DESCENDER_OVERHANG_EM: f64 = 0.06;

#[derive(PartialEq, Properties)]
pub(super) struct ValueProps {
    pub(super) value: ShownValue,
    /// The font size of the value.
    pub(super) font: f64,
    pub(super) width: f64,
    pub(super) height: f64,
    pub(super) tag_font: f64,
    /// The width and the size of the letters of the mark that names its entry, if there is room for that.
    pub(super) mark: Option<(f64, f64)>,
    /// How far the value stands below the log entry that has written it.
    pub(super) below_entry: Option<f64>,
    pub(super) is_pointed: bool,
}

/// How a value has come into its row.
#[derive(Clone, Copy, Default)]
struct Change {
    /// The value's entry was applied while the row was in sight.
    has_arrived: bool,
    /// The value has replaced a stale one, so that all nodes now have the same.
    is_last: bool,
}

#[hook]
fn use_change(value: &ShownValue) -> Change {
    let cell = use_mut_ref(|| (value.clone(), Change::default()));
    let (before, change) = &mut *cell.borrow_mut();
    if before != value {
        let index = |of: &ShownValue| of.source.map(|source| source.index);
        // A node that lacked a key has not caught up merely because the others have deleted it.
        let has_caught_up = before.text != value.text
            && !(before.is_absent && value.is_absent && value.source.is_none());
        change.is_last = before.freshness == Freshness::Old
            && has_caught_up
            && value.freshness == Freshness::Same;
        if index(before) != index(value) {
            change.has_arrived = index(before) < index(value);
        }
        before.clone_from(value);
    }
    *change
}

#[component]
pub(super) fn Value(props: &ValueProps) -> Html {
    let &ValueProps {
        ref value,
        font,
        width,
        height,
        tag_font,
        ..
    } = props;
    let change = use_change(value);
    let freshness = match value.freshness {
        Freshness::Same if change.is_last => "same last",
        Freshness::Same => "same",
        Freshness::New => "new",
        Freshness::Old => "old",
    };
    // “Missing” needs no tag.
    let tag = (value.freshness == Freshness::Old && (!value.is_absent || value.source.is_some()))
        .then(texts::views::old);
    let room = width - props.mark.map_or(0.0, |(mark, _)| mark + PADDING_PX);
    let (x, sides) = if props.mark.is_some() {
        (PADDING_PX, 1.0)
    } else {
        (width / 2.0, 2.0)
    };
    let broken = if bold_em(&value.text) * font > room {
        halves(&value.text)
    } else {
        None
    };
    let text_height = font * if broken.is_some() { 2.1 } else { 1.0 };
    // The tag stands beside the value or above it. In a row that is too small for both, it is a folded corner.
    let tag_width = tag.map_or(0.0, |name| bold_em(name) * tag_font + 6.0);
    let is_beside = text_em(&value.text) * font + sides * tag_width + PADDING_PX <= room;
    let is_above =
        tag.is_some() && !is_beside && tag_width <= room && tag_font * 1.15 + text_height <= height;
    let centre = (height - props.mark.map_or(MAX_STRIPE_PX, |_| 0.0)) / 2.0;
    let (tag_middle, middle) = if is_above {
        (
            tag_font * 0.7,
            centre.max(tag_font * 1.15 + text_height * 0.45),
        )
    } else {
        (centre, centre)
    };
    let text_bottom = middle + text_height / 2.0 + DESCENDER_OVERHANG_EM * font;
    let class = classes!(
        "value",
        freshness,
        value.is_absent.then_some("absent"),
        value.spoken.is_none().then_some("described"),
        props.is_pointed.then_some("pointed")
    );
    // A changed value gets another key, so that Yew creates a new element and its CSS animation plays.
    let key = format!("{} {}", value.text, value.is_absent);
    html! {
        <g {class} data-source={value.source.map(|source| source.index.to_string())}
            data-source-term={value.source.and_then(|source| source.term).map(|term| term.to_string())}>
            <rect class="value-paper" width={px(width)} height={px(height)} rx="6" />
            <g {key} class={classes!("turns", props.mark.map(|_| "from-left"))} transform={format!("translate({x:.1} {middle:.1})")}>
                <text font-size={px(font)} dy="0.36em">
                    if let Some([first, second]) = broken {
                        <tspan x="0" dy="-0.2em">{ first }</tspan><tspan x="0" dy="1.1em">{ second }</tspan>
                    } else {
                        { &value.text }
                    }
                </text>
            </g>
            { value.source.map(|source| mark(props, source, text_bottom, change.has_arrived)) }
            if (is_beside || is_above) && let Some(name) = tag {
                <text class="tag" x={px(room - 4.0)} y={px(tag_middle)} dy="0.36em" font-size={px(tag_font)}>{ name }</text>
            } else if let Some(name) = tag {
                <path class="tag" d={format!("M{} 0v9l-9-9z", px(width))}><title>{ name }</title></path>
            }
        </g>
    }
}

/// The index of an entry in the colour of its term, or only a stripe of that colour below `text_bottom`.
fn mark(props: &ValueProps, source: Source, text_bottom: f64, has_arrived: bool) -> Html {
    let &ValueProps { width, height, .. } = props;
    let stripe_bottom = height - BELOW_STRIPE_PX;
    let stripe = (stripe_bottom - text_bottom).clamp(MIN_STRIPE_PX, MAX_STRIPE_PX);
    html! {
        <g key={source.index} class={classes!("source", source.term.map(|term| format!("term-{}", term % 8)))}>
            if let Some((mark, font)) = props.mark {
                <g transform={format!("translate({:.1} {:.1})", width - PADDING_PX - mark / 2.0, height / 2.0)}>
                    <rect class="box" x={px(-mark / 2.0)} y={px(-font * 0.62)} width={px(mark)} height={px(font * 1.24)} rx="4" />
                    <text dy="0.36em" font-size={px(font)}>{ format!("#{}", source.index) }</text>
                </g>
            } else {
                <rect class="box" x="3" y={px(stripe_bottom - stripe)} width={px((width - 6.0).max(0.0))} height={px(stripe)} />
            }
            // The style sheet moves a copy of the entry down by one unit, which is scaled to the distance from the log.
            if has_arrived && let Some(distance) = props.below_entry {
                <g transform={format!("scale(1 {distance:.1})")}>
                    <rect class="box arriving" width={px(width)} height={format!("{:.3}", height.min(props.font * 1.4) / distance)} />
                </g>
            }
        </g>
    }
}
