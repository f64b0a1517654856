//! The texts of a node: its name, and its role and term inside it or below it.

use yew::prelude::*;

use crate::model::DisplayState;
use crate::ui::cluster::views::appearance::NodeAppearance;
use crate::ui::cluster::views::text_width::text_em;
use crate::ui::shared::widgets::px;
use crate::{texts, words};

use super::layout::Layout;
use super::measures::{Details, Measures};

/// How much of the gaps beside its column a text may use.
const OVERHANG_PX: f64 = 4.0;

/// A text around a point, from the centre of the node.
struct Line {
    text: String,
    x: f64,
    y: f64,
    font: f64,
}

pub(super) struct NodeLabel {
    name: Line,
    role: Option<Line>,
    term: Option<Line>,
}

impl NodeLabel {
    /// Lays out the texts of a node. A role or a term that is wider than its column is left out.
    pub(super) fn new(
        look: &NodeAppearance,
        role: Option<String>,
        term: Option<String>,
        layout: &Layout,
    ) -> Self {
        let measures = &layout.measures;
        let Measures {
            radius,
            least,
            details,
            ..
        } = *measures;
        let room = layout
            .columns
            .get(look.node.index())
            .map_or(0.0, |column| column.width + OVERHANG_PX);
        let width = |text: &Option<String>| {
            text.as_ref()
                .map_or(0.0, |text| (text_em(text) + 0.6) * least)
        };
        // The height, the size of the letters and the widest text are parts of the radius.
        let inside = |text: Option<String>, (y, font, widest): (f64, f64, f64)| {
            text.map(|text| Line {
                x: 0.0,
                y: y * radius,
                font: (radius * font.min(widest / text_em(&text))).max(least),
                text,
            })
        };
        let below = |text: Option<String>, x: f64, line: f64| {
            text.map(|text| Line {
                text,
                x,
                y: measures.below(line + 0.5),
                font: least,
            })
        };
        let role_width = width(&role);
        let term_width = width(&term);
        // Where only one of them has room, it matters more that a node is down or still joining.
        let prefers_role = term.is_none()
            || look.state.is_down()
            || matches!(look.state, DisplayState::Waiting | DisplayState::Outside)
                && look.term == 0;
        let second = (0.36, 0.4, 1.5);
        let placed = match details {
            Details::BothInside => [
                inside(role, (0.03, 0.3, 1.72)),
                inside(term, (0.45, 0.3, 1.3)),
            ],
            Details::RoleBelow => [below(role, 0.0, 0.0), inside(term, second)],
            Details::TwoLinesBelow => [below(role, 0.0, 0.0), below(term, 0.0, 1.0)],
            Details::OneLineBelow if role_width + term_width <= room + least => [
                below(role, -term_width / 2.0, 0.0),
                below(term, role_width / 2.0, 0.0),
            ],
            Details::TermInside if prefers_role => [inside(role, second), None],
            Details::TermInside => [None, inside(term, second)],
            Details::Neither => [None, None],
            _ if prefers_role => [below(role, 0.0, 0.0), None],
            _ => [None, below(term, 0.0, 0.0)],
        };
        let lacks_term = term_width - 0.6 * least > room && !prefers_role;
        let lines = placed
            .map(|line| line.filter(|line| !lacks_term && text_em(&line.text) * line.font <= room));
        let (y, font) = match (lines.iter().flatten().any(|line| line.y < radius), details) {
            (true, Details::BothInside) => (-0.42, 0.5),
            (true, _) => (-0.3, 0.6),
            (false, _) => (0.0, 0.72),
        };
        let name = Line {
            text: look.node.to_string(),
            x: 0.0,
            y: y * radius,
            font: (font * radius).max(least),
        };
        let [role_line, term_line] = lines;
        Self {
            name,
            role: role_line,
            term: term_line,
        }
    }

    pub(super) fn texts(&self) -> Vec<&str> {
        let lines = [&self.name].into_iter().chain(&self.role).chain(&self.term);
        lines.map(|line| line.text.as_str()).collect()
    }

    /// Draws the texts. While the user points at the node, a hint about what a click does replaces its role and term.
    pub(super) fn draw(&self, look: &NodeAppearance, measures: &Measures) -> Html {
        let action = words::views::click_action(look.state);
        let has_two_lines =
            measures.details == Details::BothInside && self.role.is_some() && self.term.is_some();
        let hints = action.into_iter().flat_map(|action| {
            has_two_lines
                .then(texts::views::click)
                .into_iter()
                .chain([action])
        });
        let click = hints.zip(self.role.iter().chain(&self.term)).map(|(hint, line)| {
            let font = line.font.min(measures.radius * 1.72 / text_em(hint)).max(measures.least);
            html! { <text class="click-action" font-size={px(font)} y={px(line.y)} dy="0.36em">{ hint }</text> }
        });
        // While nodes are in different terms, each wears the colour of its own.
        let worn = (look.marks_term && !look.state.is_down()).then_some(look.term);
        html! {
            <g class={classes!(action.map(|_| "has-click-action"))}>
                { self.name.draw("name", None) }
                { self.role.as_ref().map(|line| line.draw("detail", None)) }
                { self.term.as_ref().map(|line| line.draw("detail of-term", worn)) }
                <>{ for click }</>
            </g>
        }
    }
}

impl Line {
    fn draw(&self, class: &'static str, worn: Option<u64>) -> Html {
        let Self { x, y, font, .. } = *self;
        let width = (text_em(&self.text) + 0.5) * font;
        let height = 1.2 * font;
        // The space separates the lines for screen readers.
        html! {
            <>
                <g class={worn.map(|term| format!("worn term-{}", term % 8))}>
                    if worn.is_some() {
                        <rect class="box" x={px(x - width / 2.0)} y={px(y - height / 2.0)} width={px(width)} height={px(height)} rx="5" />
                    }
                    <text {class} font-size={px(font)} x={px(x)} y={px(y)} dy="0.36em">{ &self.text }</text>
                </g>
                { " " }
            </>
        }
    }
}
