//! A log entry, which looks the same in every view: a box in the colour of its term, with the term and the command.

use glassraft_world::EventId;
use yew::prelude::*;

use crate::ui::cluster::entry_texts::EntryLabel;
use crate::ui::shared::widgets::px;
use crate::words;

use super::appearance::term_class;
use super::geometry::Area;
use super::text_width::{bold_em, text_em};

/// The space before and after the term.
const INDENT_EM: f64 = 0.42;

/// The font size of the term, as a part of that of its entry.
const TERM_SHARE: f64 = 0.86;

/// How much the estimated width of a bold text may exceed its room. A key is never bold, so the real text is narrower.
const BOLD_OVERHANG_EM: f64 = 0.3;

/// The space on each side of the arrow in `x←1`.
const ARROW_GAP: &str = "0.2em";

/// The corners of a larger entry are no rounder.
const MAX_ROUNDED_PX: f64 = 30.0;

/// What an entry says.
pub(super) struct EntryText<'a> {
    /// The mark of the term, such as `t3`.
    pub(super) term: Option<String>,
    pub(super) label: Option<&'a EntryLabel>,
    /// Whether the label is a client's command, rather than a description.
    pub(super) is_command: bool,
    /// Whether the label is bold, if there is room for that.
    pub(super) is_stressed: bool,
    pub(super) font: f64,
    /// The smallest legible font size.
    pub(super) least: f64,
}

impl EntryText<'_> {
    fn term_font(&self) -> f64 {
        (TERM_SHARE * self.font).max(self.least)
    }

    /// The distance from the entry's left edge to its label.
    pub(super) fn indent(&self) -> f64 {
        self.term.as_ref().map_or(0.0, |mark| {
            2.0 * INDENT_EM * self.font + text_em(mark) * self.term_font()
        })
    }

    /// Draws the label after the term, or in the middle of the area if there is no term.
    pub(super) fn draw(&self, area: Area) -> Html {
        let font = self.font;
        let y = px(area.middle().y);
        let x = if self.term.is_some() {
            area.x + self.indent()
        } else {
            area.middle().x
        };
        let bold = self
            .label
            .map_or(0.0, |text| font * bold_em(&text.to_string()));
        let has_room = self.indent() + bold <= area.width + BOLD_OVERHANG_EM * font;
        let class = classes!(
            (self.is_stressed && has_room).then_some("stressed"),
            (!self.is_command).then_some("described"),
            self.term.is_some().then_some("after-term")
        );
        html! {
            <>
                if let Some(mark) = &self.term {
                    <text class="term" x={px(area.x + INDENT_EM * font)} y={y.clone()} dy="0.36em" font-size={px(self.term_font())}>
                        { mark }
                    </text>
                }
                if let Some(text) = self.label {
                    <text {class} x={px(x)} {y} dy="0.34em" font-size={px(font)}>{ command(text) }</text>
                }
            </>
        }
    }
}

/// In a write such as `x←1`, the key is quieter than the value.
fn command(EntryLabel { key, value }: &EntryLabel) -> Html {
    let Some(key) = key else {
        return value.as_str().into();
    };
    html! {
        <>
            <tspan class="written-key">{ words::isolated(key) }</tspan><tspan class="written-key" dx={ARROW_GAP}>{ "←" }</tspan>
            <tspan dx={ARROW_GAP}>{ value }</tspan>
        </>
    }
}

/// A rectangle with the corners of an entry.
pub(super) fn rect(class: &'static str, area: Area) -> Html {
    let corner = area.height.min(area.width).min(MAX_ROUNDED_PX) / 5.0;
    html! { <rect {class} x={px(area.x)} y={px(area.y)} width={px(area.width)} height={px(area.height)} rx={px(corner)} /> }
}

/// The box of an entry. A struck one has a line from corner to corner, which also shows in print.
pub(super) fn body(area: Area, is_synced: bool, is_struck: bool) -> Html {
    let inset = area.height * 0.1;
    let stroke = format!(
        "M{} {}L{} {}",
        px(area.x + inset),
        px(area.bottom() - inset),
        px(area.right() - inset),
        px(area.y + inset)
    );
    html! {
        <>
            { rect("paper", area) }
            { rect("box", area) }
            if !is_synced { { rect("unsynced", area) } }
            if is_struck { <path class="struck" d={stroke} stroke-width={px((area.height * 0.05).max(1.2))} /> }
        </>
    }
}

/// An entry of this term that leaves its place, because another has replaced it in an event.
pub(super) fn pushed_out(area: Area, term: u64, event: EventId) -> Html {
    html! { <g class={classes!("pushed-out", term_class(term))} data-movement={event.0.to_string()}>{ rect("overwritten", area) }</g> }
}

/// A copy of an entry, which slides into an area from this far above it. The style sheet moves it by one unit, which is scaled to that
/// distance.
pub(super) fn sliding_copy(area: Area, distance: f64) -> Html {
    let radius = area.height / 5.0;
    html! {
        <g transform={format!("translate({:.1} {:.1}) scale(1 {distance:.1})", area.x, area.y)}>
            <rect class="arriving" width={px(area.width)} height={format!("{:.3}", area.height / distance)} rx={px(radius)}
                ry={format!("{:.3}", radius / distance)} />
        </g>
    }
}
