//! What a practice question shows, in the look of the Logs view: the logs, what else their nodes know, and the message.

use glassraft_practice::{Field, Message, Question, ShownNode};
use yew::prelude::*;

use crate::browser::Size;
use crate::model::{Figure, FigureEntry};
use crate::texts::told;
use crate::ui::shared::widgets::px;
use crate::words;

use super::log_table::{Grid, LEFT, PITCH, TOP, draw_entry, framed};
use super::text_width::text_em;

/// The least width of the picture, so that short logs are not drawn larger than long ones.
const MIN_WIDTH: f64 = 400.0;

/// The letters of the facts about a node, and the height of a line of them.
const FACT_FONT: f64 = 17.0;
const FACT_LINE: f64 = 24.0;

/// What stands between two facts.
const SEPARATOR: &str = " · ";

/// The space below the facts, which keeps them closer to their own row than to the next.
const GAP: f64 = 8.0;

/// The room of the card's title, and of a line of its fields.
const TITLE_HEIGHT: f64 = 36.0;
const FIELD_HEIGHT: f64 = 48.0;

/// The fields in a line of the card. With more, their names could not be read on a phone.
const FIELDS_IN_LINE: usize = 3;

/// The most letters in a field's name that fit into a full line of the card.
const MAX_NAME: usize = 12;

/// Draws a practice question. Without a size, the rows are as high as two lines of text.
pub(crate) fn question_svg(question: &Question, size: Option<Size>) -> Html {
    let figure = Figure::of_question(question);
    let grid = Grid::of(&figure, 0);
    let width = (grid.right() + 4.0).max(MIN_WIDTH);
    let mut bottom = TOP;
    let mut rows = Vec::new();
    for (row, shown) in figure.rows.iter().zip(question.rows()) {
        let middle = bottom + PITCH / 2.0;
        let lines = fact_lines(shown, width - LEFT);
        let gap = if lines.is_empty() { 0.0 } else { GAP };
        bottom += PITCH + FACT_LINE * lines.len() as f64 + gap;
        rows.push(html! {
            <g transform={format!("translate(0 {middle})")}>
                <>{ grid.row(row) }</>
                <>{ for lines.iter().enumerate().map(|(number, line)| draw_facts(number, line)) }</>
            </g>
        });
    }
    let card = question.message().map(|message| {
        let top = bottom;
        let lines = message.fields().len().div_ceil(fields_in_line(message));
        let height = TITLE_HEIGHT + FIELD_HEIGHT * lines as f64 + GAP / 2.0;
        bottom += height;
        html! { <g transform={format!("translate(2 {top})")}>{ draw_card(message, width - 4.0, height) }</g> }
    });
    let content = html! {
        <>
            { grid.indexes() }
            <g font-size="26">{ for rows }</g>
            { card }
        </>
    };
    let height = bottom + 4.0;
    let label = words::practice::spoken(question);
    framed(content, Size { width, height }, size, &label)
}

fn fields_in_line(message: &Message) -> usize {
    let is_long = |field: &Field| field.name().len() > MAX_NAME;
    FIELDS_IN_LINE - usize::from(message.fields().iter().any(is_long))
}

fn draw_card(message: &Message, width: f64, height: f64) -> Html {
    let in_line = fields_in_line(message);
    let left = 2.0 * GAP;
    let pitch = (width - 4.0 * GAP) / in_line as f64;
    let field = |(place, field): (usize, &Field)| {
        let x = px(left + pitch * (place % in_line) as f64);
        let y = TITLE_HEIGHT + FIELD_HEIGHT * (place / in_line) as f64;
        html! {
            <>
                <text class="field-name start" x={x.clone()} y={px(y + 14.0)} font-size="16">{ field.name() }</text>
                <g transform={format!("translate({x} {})", px(y + 33.0))}>{ draw_value(field) }</g>
            </>
        }
    };
    html! {
        <g class="message-card">
            <rect width={px(width)} height={px(height)} rx="12" />
            <text class="title start" x={px(left)} y={px(TITLE_HEIGHT - 9.0)} font-size="19">{ told(&message.title()) }</text>
            <>{ for message.fields().iter().enumerate().map(field) }</>
        </g>
    }
}

/// Draws the value of a field. Entries are drawn as cells, because the same field in the Logs view gives their indexes, not their terms.
fn draw_value(field: &Field) -> Html {
    let value = told(field.value());
    let terms: Result<Vec<u64>, _> = value.split(' ').map(str::parse).collect();
    let Some(terms) = terms.ok().filter(|_| field.name() == "entries") else {
        return html! { <text class="given start" dy="0.3em" font-size="23">{ value }</text> };
    };
    let entry = |(column, term)| draw_entry((column, &FigureEntry::plain(0, term, None)));
    html! {
        <g transform={format!("translate(0 2) scale(0.6) translate({} 0)", -LEFT - 4.0)} font-size="30">
            { for terms.into_iter().enumerate().map(entry) }
        </g>
    }
}

/// The facts about a node, broken into lines that fit a width.
fn fact_lines(node: &ShownNode, width: f64) -> Vec<Vec<&Field>> {
    let length =
        |fact: &Field| text_em(fact.name()) + text_em(&told(fact.value())) + text_em(SEPARATOR);
    let mut lines: Vec<Vec<&Field>> = Vec::new();
    for fact in node.facts() {
        let fits = |line: &[&Field]| {
            let used: f64 = line.iter().copied().map(length).sum();
            (used + length(fact) - text_em(SEPARATOR)) * FACT_FONT <= width
        };
        match lines.last_mut() {
            Some(line) if fits(line) => line.push(fact),
            _ => lines.push(vec![fact]),
        }
    }
    lines
}

fn draw_facts(number: usize, line: &[&Field]) -> Html {
    let fact = |(place, fact): (usize, &&Field)| {
        let before = if place == 0 { "" } else { SEPARATOR };
        html! {
            <>
                <tspan class="field-name">{ format!("{before}{} ", fact.name()) }</tspan>
                <tspan font-weight="700">{ told(fact.value()) }</tspan>
            </>
        }
    };
    let y = PITCH / 2.0 + FACT_LINE * (number as f64 + 0.4);
    html! {
        <text class="start" x={px(LEFT + 4.0)} y={px(y)} dy="0.36em" font-size={px(FACT_FONT)}>
            { for line.iter().enumerate().map(fact) }
        </text>
    }
}
