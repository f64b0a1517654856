//! What stands on the lanes and the arrows: a few words, a message's label, an entry or a value.

use yew::prelude::*;

use crate::ui::cluster::entry_texts::{EntryId, EntryLabel};
use crate::ui::cluster::views::appearance::term_class;
use crate::ui::cluster::views::data::{Freshness, ShownValue};
use crate::ui::cluster::views::entry::{EntryText, body};
use crate::ui::cluster::views::geometry::{Area, Point};
use crate::ui::cluster::views::message::Shape;
use crate::ui::cluster::views::text_width::{bold_em, text_em};
use crate::ui::cluster::views::value::Value;
use crate::ui::shared::widgets::px;

use super::layout::Layout;

/// The height of a line of words, and the room beside words and within a box, in em.
const WORDS_EM: f64 = 1.15;
const BESIDE_WORDS_EM: f64 = 0.2;
const PADDING_EM: f64 = 0.45;

/// The letters of messages, entries and values, as a part of the others.
pub(super) const BOXED_LETTERS: f64 = 0.92;

pub(super) struct Label {
    pub(super) event: u64,
    pub(super) figure: Figure,
    /// The middle of the label.
    pub(super) at: Point,
    /// Whether the label belongs to the step that the caption is about.
    pub(super) is_current: bool,
}

#[derive(Clone)]
pub(super) enum Figure {
    /// Words with the class of their style.
    Words(String, &'static str),
    Message(Shape),
    Entry(Entry),
    Value(String),
}

/// An entry as its node appends or commits it.
#[derive(Clone)]
pub(super) struct Entry {
    pub(super) id: EntryId,
    pub(super) term: Option<String>,
    pub(super) label: EntryLabel,
    pub(super) is_command: bool,
    pub(super) is_committed: bool,
}

impl Entry {
    fn text(&self, layout: &Layout) -> EntryText<'_> {
        EntryText {
            term: self.term.clone(),
            label: Some(&self.label),
            is_command: self.is_command,
            is_stressed: self.is_committed,
            font: layout.font(BOXED_LETTERS),
            least: layout.least,
        }
    }
}

impl Figure {
    /// The area that the figure takes around the origin.
    pub(super) fn area(&self, layout: &Layout) -> Area {
        let font = layout.font(BOXED_LETTERS);
        let around = |width, height| Area::around(Point::default(), width, height);
        match self {
            Self::Words(text, class) => {
                let letters_em = if *class == "quiet" { text_em } else { bold_em };
                around(
                    (letters_em(text) + 2.0 * BESIDE_WORDS_EM) * layout.em,
                    WORDS_EM * layout.em,
                )
            }
            Self::Message(shape) => around(shape.width, shape.height),
            Self::Entry(entry) => {
                let indent = entry.text(layout).indent().max(PADDING_EM * font);
                around(
                    indent + (bold_em(&entry.label.to_string()) + PADDING_EM) * font,
                    layout.chip(),
                )
            }
            Self::Value(text) => around((bold_em(text) + 2.0 * PADDING_EM) * font, layout.chip()),
        }
    }

    /// Tells two figures of one event apart.
    fn kind(&self) -> &'static str {
        match self {
            Self::Words(_, class) => class,
            _ => "boxed",
        }
    }
}

impl Label {
    /// Draws the label. `on_entry` is called with an entry that the user clicks.
    pub(super) fn draw(
        &self,
        layout: &Layout,
        is_ahead: bool,
        on_entry: Option<&Callback<EntryId>>,
    ) -> Html {
        let area = self.figure.area(layout);
        let content = match &self.figure {
            Figure::Words(text, class) => {
                html! { <text class={classes!("remark", *class)} dy="0.36em">{ text }</text> }
            }
            Figure::Message(shape) => html! { <g class={shape.classes()}>{ shape.draw() }</g> },
            Figure::Entry(entry) => {
                let id = entry.id;
                let state = if entry.is_committed {
                    "subject"
                } else {
                    "uncommitted"
                };
                html! {
                    <g class={classes!("chip", term_class(id.term), state)} data-index={id.index.to_string()}
                        onclick={on_entry.map(|ask| ask.reform(move |_: MouseEvent| id))}>
                        { body(area, true, false) }{ entry.text(layout).draw(area) }
                    </g>
                }
            }
            Figure::Value(text) => {
                let value = ShownValue {
                    text: text.clone(),
                    spoken: Some(text.clone()),
                    freshness: Freshness::New,
                    ..ShownValue::default()
                };
                let font = layout.font(BOXED_LETTERS);
                html! {
                    <g transform={format!("translate({} {})", px(area.x), px(area.y))}>
                        <Value {value} {font} width={area.width} height={area.height} tag_font={font} mark={None} below_entry={None}
                            is_pointed=false />
                    </g>
                }
            }
        };
        let class = classes!(
            "label",
            self.is_current.then_some("current"),
            is_ahead.then_some("ahead")
        );
        html! {
            <g key={format!("{} {}", self.event, self.figure.kind())} {class} data-event={self.event.to_string()}
                transform={format!("translate({} {})", px(self.at.x), px(self.at.y))}>{ content }</g>
        }
    }
}
