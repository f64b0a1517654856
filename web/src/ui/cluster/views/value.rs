//! A value in a catalog, with the entry that has written it.

use glassraft_component::component;
use yew::prelude::*;

use crate::texts;
use crate::ui::cluster::views::appearance::term_class;
use crate::ui::cluster::views::data::{Freshness, ShownValue, Source};
use crate::ui::cluster::views::geometry::Area;
use crate::ui::cluster::views::text_width::{bold_em, halves};
use crate::ui::shared::widgets::px;

use super::entry::sliding_copy;

/// The space before a value and after its mark.
const PADDING_PX: f64 = 6.0;

/// The space between the colours of two rows.
const ROW_GAP_PX: f64 = 2.0;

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
    // “Not yet” needs no tag.
    let tag = (value.freshness == Freshness::Old && (!value.is_absent || value.source.is_some()))
        .then(texts::views::old);
    // The tag takes the place of the entry's number.
    let mark = if tag.is_none() { props.mark } else { None };
    let room = width - mark.map_or(0.0, |(own, _)| own + PADDING_PX);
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
    let tag_width_at = |size: f64| tag.map_or(0.0, |name| bold_em(name) * size + 6.0);
    let fits_beside =
        |size: f64| bold_em(&value.text) * font + sides * tag_width_at(size) + PADDING_PX <= room;
    let tag_font = if fits_beside(font) { font } else { tag_font };
    let tag_width = tag_width_at(tag_font);
    let is_beside = fits_beside(tag_font);
    let is_above =
        tag.is_some() && !is_beside && tag_width <= room && tag_font * 1.15 + text_height <= height;
    let centre = height / 2.0;
    let (tag_middle, middle) = if is_above {
        (
            tag_font * 0.7,
            centre.max(tag_font * 1.15 + text_height * 0.45),
        )
    } else {
        (centre, centre)
    };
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
            <rect class="value-paper" y={px(ROW_GAP_PX / 2.0)} width={px(width)} height={px((height - ROW_GAP_PX).max(0.0))} rx="6" />
            <g {key} class={classes!("turns", props.mark.map(|_| "from-left"))} transform={format!("translate({x:.1} {middle:.1})")}>
                <text font-size={px(font)} dy="0.36em">
                    if let Some([first, second]) = broken {
                        <tspan x="0" dy="-0.2em">{ first }</tspan><tspan x="0" dy="1.1em">{ second }</tspan>
                    } else {
                        { &value.text }
                    }
                </text>
            </g>
            { value.source.map(|source| origin(props, source, mark, change.has_arrived)) }
            if (is_beside || is_above) && let Some(name) = tag {
                <text class="tag" x={px(room - PADDING_PX + 1.0)} y={px(tag_middle)} dy="0.36em" font-size={px(tag_font)}>{ name }</text>
            } else if let Some(name) = tag {
                <path class="tag" d={format!("M{} 0v9l-9-9z", px(width))}><title>{ name }</title></path>
            }
        </g>
    }
}

/// The index of the entry that has written a value, if `mark` gives it room, and that entry's movement from the log.
fn origin(props: &ValueProps, source: Source, mark: Option<(f64, f64)>, has_arrived: bool) -> Html {
    let &ValueProps { width, height, .. } = props;
    html! {
        <g key={source.index} class={classes!("source", source.term.map(term_class))}>
            if let Some((_, font)) = mark {
                <text x={px(width - PADDING_PX)} y={px(height / 2.0)} dy="0.36em" font-size={px(font)}>
                    { format!("#{}", source.index) }
                </text>
            }
            if has_arrived && let Some(distance) = props.below_entry {
                { sliding_copy(Area { x: 0.0, y: 0.0, width, height: height.min(props.font * 1.4) }, distance) }
            }
        </g>
    }
}
