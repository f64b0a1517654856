//! Draws what a leader or a candidate counts: a box for each voter, and as many words as can be read there.

use glassraft_core::narration::Tally;
use yew::prelude::*;

use crate::texts::{self, phrase};
use crate::ui::views::geometry::Area;
use crate::ui::views::text_width::{bold_em, fitting_font, text_em};
use crate::ui::widgets::{Pip, meter, meter_width, pips, px};
use crate::words;

use super::measures::{LINE, Measures};

/// Smaller boxes cannot be counted.
const SMALLEST_PX: f64 = 4.5;

/// A box with a name in it is so many times as large as the letters.
const NAMED_EM: f64 = 1.57;

const OVERHANG_PX: f64 = 6.0;

/// The height that the bar of the majority adds to a row of boxes.
const BAR_PX: f64 = 8.0;

/// The replicas that a leader counts, if any, and lines about its majority.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Majority {
    /// During joint consensus, the new voters are followed by the old ones.
    pub(super) tallies: Vec<Tally>,
    pub(super) lines: Vec<Line>,
    /// What the colour says.
    pub(super) class: &'static str,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Line {
    pub(super) name: String,
    /// After a name, this is a remark that can be left out.
    pub(super) text: String,
    pub(super) class: &'static str,
}

impl Line {
    fn width_em(&self) -> f64 {
        bold_em(&self.name) + self.text_em(&self.text)
    }

    /// A line with a class of its own is bold.
    fn text_em(&self, text: &str) -> f64 {
        if self.class.is_empty() {
            text_em(text)
        } else {
            bold_em(text)
        }
    }
}

/// The width of a row of so many boxes with their gaps, in boxes.
fn boxes_wide(count: usize) -> f64 {
    count as f64 * 1.36 + 0.8
}

/// A row of boxes around a point.
pub(super) fn boxes(
    pips: &[(Pip, String)],
    size: f64,
    (middle, y): (f64, f64),
    class: Classes,
) -> Html {
    let x = middle - meter_width(pips.len(), (size, size)) / 2.0;
    html! { <g {class} transform={format!("translate({x:.1} {y:.1})")}>{ meter(pips, (size, size)) }</g> }
}

pub(super) fn draw_votes(measures: &Measures, votes: &[(Pip, String)], room: Area) -> Option<Html> {
    let size = (room.width / boxes_wide(votes.len()))
        .min(room.height - BAR_PX)
        .min(measures.log * 1.7);
    let middle = room.middle();
    if size < SMALLEST_PX {
        // Where boxes would be too small, the votes are only counted.
        let count = votes.iter().filter(|(pip, _)| *pip == Pip::On).count();
        let text = words::views::side(
            Tally {
                count,
                of: votes.len(),
            },
            false,
        );
        let font = fitting_font(
            text_em(&text),
            room.width,
            (measures.least, measures.small.min(room.height)),
        )?;
        return Some(
            html! { <text class="vote-count" x={px(middle.x)} y={px(middle.y)} dy="0.36em" font-size={px(font)}>{ text }</text> },
        );
    }
    let mut shown = votes.to_vec();
    if size < measures.least * NAMED_EM {
        for (_, name) in &mut shown {
            name.clear();
        }
    }
    Some(boxes(&shown, size, (middle.x, middle.y), classes!("votes")))
}

/// Where room is short, the letters shrink to the least size, and then the remark and the boxes give way.
pub(super) fn draw_majority(measures: &Measures, majority: &Majority, room: Area) -> Option<Html> {
    // The labels of two majorities cannot be broken, so they may reach into the gaps beside a narrow column.
    let overhang = if majority.tallies.len() > 1 {
        OVERHANG_PX
    } else {
        0.0
    };
    let room = Area::around(room.middle(), room.width + overhang, room.height);
    let mut brief = majority.lines.clone();
    for line in brief.iter_mut().filter(|line| !line.name.is_empty()) {
        line.text.clear();
    }
    let broken = |lines: &[Line]| -> Vec<Line> {
        lines
            .iter()
            .flat_map(|line| broken_line(line, room.width / measures.least))
            .collect()
    };
    let forms = [broken(&majority.lines), broken(&brief), joined(&brief)];
    [true, false].into_iter().find_map(|has_boxes| {
        forms
            .iter()
            .find_map(|lines| draw_form(measures, majority, lines, has_boxes, room))
    })
}

/// The labels of the two majorities of joint consensus. A single majority needs none.
fn labels(tallies: &[Tally]) -> Vec<String> {
    let [new, old] = tallies else {
        return Vec::new();
    };
    vec![
        phrase!(texts::views::NewSide, voters = new.count, of = new.of).text(),
        words::views::side(*old, true),
    ]
}

/// A row for each tally and these lines below, unless their letters would be too small.
fn draw_form(
    measures: &Measures,
    majority: &Majority,
    lines: &[Line],
    has_boxes: bool,
    room: Area,
) -> Option<Html> {
    let Majority { tallies, class, .. } = majority;
    let labels = labels(tallies);
    let label_em = labels
        .iter()
        .map(|label| text_em(label))
        .fold(0.0, f64::max);
    let rows = if has_boxes {
        tallies.len()
    } else {
        labels.len()
    };
    let boxes_wide = boxes_wide(tallies.iter().map(|tally| tally.of).max().unwrap_or(0));
    let row_em = label_em
        + if has_boxes && !labels.is_empty() {
            boxes_wide * 0.6
        } else {
            0.0
        };
    let widest_em = lines.iter().map(Line::width_em).fold(row_em, f64::max);
    let font = (room.height / (rows + lines.len()) as f64 / LINE)
        .min(room.width / widest_em)
        .min(measures.log);
    let for_boxes = room.width - label_em * font;
    let for_row = (room.height - lines.len() as f64 * font * LINE) / rows.max(1) as f64;
    let size = (for_boxes / boxes_wide)
        .min(for_row - BAR_PX)
        .min(measures.log * 1.25);
    if font < measures.least || has_boxes && size < SMALLEST_PX {
        return None;
    }
    let row_height = (font * LINE).max(if has_boxes { size + BAR_PX } else { 0.0 });
    let counts = tallies.iter().take(rows).enumerate().map(|(place, tally)| {
        let y = room.y + row_height * (place as f64 + 0.5);
        let label_x = room.middle().x + if has_boxes { for_boxes / 2.0 } else { 0.0 };
        // One of two majorities alone commits nothing, so both have the same colour.
        html! {
            <g>
                if has_boxes { { boxes(&pips(*tally), size, (room.x + for_boxes / 2.0, y), classes!("copies", *class)) } }
                if let Some(label) = labels.get(place) {
                    <text class="joint" x={px(label_x)} y={px(y)} dy="0.36em" font-size={px(font)}>{ label }</text>
                }
            </g>
        }
    });
    let written = lines.iter().enumerate().map(|(place, line)| {
        let y = room.y + row_height * rows as f64 + font * LINE * (place as f64 + 0.5);
        html! {
            <text class={classes!(line.class, *class)} x={px(room.middle().x)} y={px(y)} dy="0.36em" font-size={px(font)}>
                if !line.name.is_empty() { <tspan class="name">{ &line.name }</tspan> }{ &line.text }
            </text>
        }
    });
    Some(counts.chain(written).collect())
}

/// A line as several ones, if it is too long.
fn broken_line(line: &Line, room_em: f64) -> Vec<Line> {
    if line.width_em() <= room_em {
        return vec![line.clone()];
    }
    let mut parts = vec![line.name.clone()];
    let mut start = String::new();
    for word in texts::unbreakable(line.text.trim_start()) {
        if line.text_em(format!("{start}{word}").trim_end()) > room_em {
            parts.push(std::mem::take(&mut start).trim_end().to_owned());
        }
        start.push_str(word);
    }
    parts.push(start);
    let class = line.class;
    let lines = parts.into_iter().enumerate().map(|(place, part)| {
        let (name, text) = if place == 0 {
            (part, String::new())
        } else {
            (String::new(), part)
        };
        Line { name, text, class }
    });
    lines
        .filter(|shorter| !(shorter.name.is_empty() && shorter.text.is_empty()))
        .collect()
}

/// The lines as one, if they are about the same.
fn joined(lines: &[Line]) -> Vec<Line> {
    let [first, rest @ ..] = lines else {
        return Vec::new();
    };
    if rest.iter().any(|line| line.class != first.class) {
        return lines.to_vec();
    }
    let mut one = first.clone();
    for line in rest {
        one.text = format!("{} {}{}", one.text, line.name, line.text);
    }
    vec![one]
}
