//! Draws what a leader or a candidate counts: a box for each voter, and as many words as can be read there.

use glassraft_base::NodeId;
use glassraft_explanation::narration::Tally;
use yew::prelude::*;

use crate::texts;
use crate::ui::cluster::views::geometry::Area;
use crate::ui::cluster::views::text_width::{bold_em, text_em};
use crate::ui::shared::widgets::{MeterShape, px};

use super::measures::{LINE, Measures};

/// The height of a row of boxes with names, the width of a box beside its name, and the space below a meter, in em.
const BOX_EM: f64 = 1.6;
const PADDING_EM: f64 = 0.36;
const BELOW_EM: f64 = 0.25;

/// The height of one row of boxes with a line below it, rounded up.
pub(super) const ONE_ROW_EM: f64 = BOX_EM + BELOW_EM + LINE + 0.01;
/// The narrowest box that can still be counted, in em.
const BLANK_EM: f64 = 0.65;

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Part {
    /// The voters that count, and the number of all voters.
    Boxes(Vec<NodeId>, usize),
    /// A line with its class. Only a `count` is not bold.
    Text(String, &'static str),
    /// The name of an entry and its count. They share a line if there is room.
    NamedCount(String, String),
}

/// The class of a line that is not true yet. It keeps its place, so that nothing moves when it appears.
pub(super) const RESERVED: &str = "reserved";

/// What the boxes say, and whether those beyond the majority have a second row.
#[derive(Clone, Copy, PartialEq)]
enum Boxes {
    Names(bool),
    Numbers(bool),
    Blank(bool),
    Absent,
}

/// Draws the first of the forms that can be read. Words give way before the names in the boxes do.
pub(super) fn draw(measures: &Measures, forms: &[Vec<Part>], room: Area) -> Option<Html> {
    use Boxes::{Absent, Blank, Names, Numbers};
    let broken = |form: &Vec<Part>| -> Vec<Part> {
        let parts = form.iter();
        parts
            .flat_map(|part| broken(part, room.width / measures.least))
            .collect()
    };
    let fitted: Vec<_> = forms.iter().map(broken).collect();
    [
        Names(false),
        Names(true),
        Numbers(false),
        Numbers(true),
        Blank(false),
        Blank(true),
        Absent,
    ]
    .into_iter()
    .find_map(|boxes| {
        fitted
            .iter()
            .find_map(|form| draw_form(measures, form, boxes, room))
    })
}

/// Draws the first of the forms that can be read with one row of names.
pub(super) fn draw_with_names(
    measures: &Measures,
    forms: &[Vec<Part>],
    room: Area,
) -> Option<Html> {
    forms
        .iter()
        .find_map(|form| draw_form(measures, form, Boxes::Names(false), room))
}

fn on_one_line(name: &str, count: &str) -> String {
    format!("{name}: {count}")
}

impl Boxes {
    fn per_row(self, voters: usize) -> usize {
        match self {
            Self::Names(true) | Self::Numbers(true) | Self::Blank(true) => voters / 2 + 1,
            _ => voters.max(1),
        }
    }

    fn name(self, number: usize) -> Option<String> {
        match self {
            Self::Names(_) => Some(format!("n{number}")),
            Self::Numbers(_) => Some(number.to_string()),
            Self::Blank(_) | Self::Absent => None,
        }
    }

    /// The largest letters with which a part fits into a width, and its height in em.
    fn measure(self, part: &Part, width: f64) -> (f64, f64) {
        match part {
            Part::Text(text, class) => (width / width_em(text, class), LINE),
            Part::NamedCount(name, count) => (width / text_em(&on_one_line(name, count)), LINE),
            Part::Boxes(..) if self == Self::Absent => (f64::MAX, 0.0),
            Part::Boxes(counted, of) => {
                let highest = counted
                    .iter()
                    .map(|node| node.index() + 1)
                    .fold(*of, usize::max);
                let (across, down) = self.name(highest).map_or((BLANK_EM, 1.0), |name| {
                    (bold_em(&name) + PADDING_EM, BOX_EM)
                });
                let per_row = self.per_row(*of);
                (
                    (width - MeterShape::BAR_PX) / (per_row as f64 * across),
                    of.div_ceil(per_row) as f64 * down + BELOW_EM,
                )
            }
        }
    }
}

/// The parts one below the other, unless their letters would be too small.
fn draw_form(measures: &Measures, form: &[Part], boxes: Boxes, room: Area) -> Option<Html> {
    if boxes == Boxes::Absent && matches!(form, [Part::Boxes(..), Part::Text(_, "verdict")]) {
        // Nothing would say how many nodes count.
        return None;
    }
    let sizes: Vec<_> = form
        .iter()
        .map(|part| boxes.measure(part, room.width))
        .collect();
    let whole_em: f64 = sizes.iter().map(|(_, height_em)| height_em).sum();
    let largest = (room.height / whole_em).min(measures.log);
    if whole_em == 0.0
        || sizes
            .iter()
            .any(|(font, _)| font.min(largest) < measures.least)
    {
        return None;
    }
    let middle = room.middle().x;
    let mut bottom = room.y;
    let parts = form.iter().zip(sizes).map(|(part, (widest, height_em))| {
        let top = bottom;
        let font = widest.min(largest);
        bottom += height_em * largest;
        let line = |text: &str, class: &'static str| html! {
            <text {class} x={px(middle)} y={px(f64::midpoint(top, bottom))} dy="0.36em" font-size={px(font)}>{ text }</text>
        };
        match part {
            Part::Text(text, class) if *class != RESERVED => line(text, class),
            Part::NamedCount(name, count) => line(&on_one_line(name, count), "count"),
            Part::Boxes(counted, of) if boxes != Boxes::Absent => {
                let per_row = boxes.per_row(*of);
                let down = (height_em - BELOW_EM) * largest / of.div_ceil(per_row) as f64;
                let across = ((room.width - MeterShape::BAR_PX) / per_row as f64).min(down * 1.45);
                let shape = MeterShape { pitch: (across, down), per_row, font };
                let names: Vec<_> = counted.iter().filter_map(|node| boxes.name(node.index() + 1)).collect();
                html! {
                    <g transform={format!("translate({:.1} {top:.1})", middle - shape.width() / 2.0)}>
                        { shape.draw(Tally { count: counted.len(), of: *of }, &names) }
                    </g>
                }
            }
            _ => html! {},
        }
    });
    Some(parts.collect())
}

fn width_em(text: &str, class: &str) -> f64 {
    if class == "count" {
        text_em(text)
    } else {
        bold_em(text)
    }
}

/// Breaks a line of text that is too long into several.
fn broken(part: &Part, room_em: f64) -> Vec<Part> {
    match part {
        Part::Boxes(..) => vec![part.clone()],
        Part::Text(text, class) => wrapped(text, class, room_em),
        Part::NamedCount(name, count) => {
            let line = on_one_line(name, count);
            if width_em(&line, "count") <= room_em {
                return vec![Part::Text(line, "count")];
            }
            // A count stays in one piece below the name of its entry.
            [&format!("{name}:"), count]
                .map(|half| wrapped(half, "count", room_em))
                .concat()
        }
    }
}

fn wrapped(text: &str, class: &'static str, room_em: f64) -> Vec<Part> {
    let mut lines: Vec<String> = Vec::new();
    for word in texts::unbreakable(text) {
        match lines.last_mut() {
            // A range in a configuration, such as {1–3}, stays in one piece.
            Some(line)
                if line.ends_with('–')
                    || width_em(format!("{line}{word}").trim_end(), class) <= room_em =>
            {
                line.push_str(word);
            }
            _ => lines.push(word.to_owned()),
        }
    }
    lines
        .iter()
        .map(|line| Part::Text(line.trim_end().to_owned(), class))
        .collect()
}
