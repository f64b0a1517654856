//! A chart as paths, texts and the places of its trials. All lengths are in em, so that one layout serves a phone and a
//! projector.

use yew::prelude::*;

use crate::browser::Size;
use crate::model::TrialId;
use crate::ui::shared::widgets::{px, text_em};

/// The height of a line of text.
pub(super) const ROW: f64 = 1.4;

/// A smaller chart is laid out in this size, in pixels, and scaled down.
const LEAST: Size = Size {
    width: 320.0,
    height: 184.0,
};

pub(super) type Place = (f64, f64);

pub(super) fn distance(one: Place, other: Place) -> f64 {
    let across = one.0 - other.0;
    let down = one.1 - other.1;
    (across * across + down * down).sqrt()
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Area {
    pub(super) left: f64,
    pub(super) top: f64,
    pub(super) right: f64,
    pub(super) bottom: f64,
}

impl Area {
    /// The area of a line of text that begins at `left` and is centred vertically on `y`.
    pub(super) fn of_text((left, y): Place, width: f64) -> Self {
        Self {
            left,
            top: y - 0.65,
            right: left + width,
            bottom: y + 0.65,
        }
    }

    /// The place at these shares of the area's width and height, from the bottom left.
    pub(super) fn at(self, across: f64, up: f64) -> Place {
        (
            self.left + across * self.width(),
            self.bottom - up * (self.bottom - self.top),
        )
    }

    pub(super) fn width(self) -> f64 {
        self.right - self.left
    }

    pub(super) fn nearest_to(self, (x, y): Place) -> Place {
        (
            x.max(self.left).min(self.right),
            y.max(self.top).min(self.bottom),
        )
    }

    pub(super) fn overlaps(self, other: Self) -> bool {
        self.left < other.right
            && other.left < self.right
            && self.top < other.bottom
            && other.top < self.bottom
    }
}

/// The part of a text that stands at its place.
#[derive(Clone, Copy)]
pub(super) enum Anchor {
    Start,
    Middle,
    End,
}

/// The width of a text, which may be bold. The signs in numbers count as letters of a similar width.
pub(super) fn width_of(text: &str) -> f64 {
    text_em(
        &text
            .replace('–', "0")
            .replace(['%', '+'], "W")
            .replace('\u{202f}', " "),
    ) * 1.1
}

/// The classes of a part of the line with this index, which give it that line's colour and dashes.
pub(super) fn toned(part: &str, line: usize) -> String {
    format!("{part} tone-{line}")
}

pub(super) struct Drawing {
    /// The pixels in an em.
    pub(super) font: f64,
    pub(super) width: f64,
    pub(super) height: f64,
    /// The trials of each line, in the order of the arrow keys.
    pub(super) spots: Vec<Vec<(Place, TrialId)>>,
    /// What the texts cover.
    pub(super) taken: Vec<Area>,
    paths: Vec<Html>,
    texts: Vec<Html>,
}

impl Drawing {
    pub(super) fn new(size: Size) -> Self {
        let width = size.width.max(LEAST.width);
        let height = size.height.max(LEAST.height);
        let fitting = |columns: f64, rows: f64| (width / columns).min(height / rows);
        let font = fitting(40.0, 17.0)
            .clamp(12.0, 16.0)
            .max(fitting(54.0, 22.0));
        Self {
            font,
            width: width / font,
            height: height / font,
            spots: Vec::new(),
            taken: Vec::new(),
            paths: Vec::new(),
            texts: Vec::new(),
        }
    }

    pub(super) fn px(&self, length: f64) -> String {
        px(length * self.font)
    }

    pub(super) fn line(&mut self, class: &str, places: &[Place]) {
        let pairs: Vec<String> = places
            .iter()
            .map(|(x, y)| format!("{},{}", self.px(*x), self.px(*y)))
            .collect();
        self.paths
            .push(html! { <polyline class={class.to_owned()} points={pairs.join(" ")} /> });
    }

    pub(super) fn dot(&mut self, class: &str, (x, y): Place, radius: f64) {
        self.paths.push(html! { <circle class={class.to_owned()} cx={self.px(x)} cy={self.px(y)} r={self.px(radius)} /> });
    }

    pub(super) fn block(&mut self, class: &str, area: Area) {
        self.paths.push(html! {
            <rect class={class.to_owned()} x={self.px(area.left)} y={self.px(area.top)} width={self.px(area.width())}
                height={self.px(area.bottom - area.top)} rx="3" />
        });
    }

    pub(super) fn text(&mut self, class: &str, (x, y): Place, anchor: Anchor, text: &str) {
        let (side, before) = match anchor {
            Anchor::Start => ("from-here", 0.0),
            Anchor::Middle => ("around-here", 0.5),
            Anchor::End => ("up-to-here", 1.0),
        };
        let width = width_of(text);
        self.taken
            .push(Area::of_text((x - before * width, y), width));
        self.texts.push(html! { <text class={format!("{class} {side}")} x={self.px(x)} y={self.px(y + 0.35)}>{ text }</text> });
    }

    /// Says in the top left corner what is measured.
    pub(super) fn heading(&mut self, text: &str) {
        self.text("axis-text", (0.2, ROW / 2.0), Anchor::Start, text);
    }

    pub(super) fn html(&self) -> Html {
        html! { <><g>{ for self.paths.iter().cloned() }</g><g>{ for self.texts.iter().cloned() }</g></> }
    }
}
