//! The texts in a head: the node's name in its shape, and its role and term beside or below that.

use glassraft_base::Role;
use yew::prelude::*;

use crate::model::DisplayState;
use crate::ui::cluster::views::appearance::{NodeAppearance, term_class};
use crate::ui::cluster::views::text_width::{bold_em, text_em};
use crate::ui::shared::widgets::px;

use crate::words::views::short_term;

use super::place::{Details, HeadPlace};

/// The font size of a name, and the largest of a role, in radii of the node.
const NAME_RADII: f64 = 0.7;
const MAX_ROLE_RADII: f64 = 0.8;

/// How far a name moves down to make room for a crown, in radii.
const BELOW_CROWN_RADII: f64 = 0.26;

/// The distance from the centre of a node to the texts beside it, in radii.
const BESIDE_RADII: f64 = 1.3;

/// The font size of a term, as a part of that of a role.
const TERM_SHARE: f64 = 0.88;

/// The distance from the middle of the head to that of either line, as a multiple of the role's font size.
const HALF_LEADING: f64 = 0.62;

/// The space between a text and the edge of its card.
const MARGIN_PX: f64 = 4.0;

/// How far a text may reach into the area of the menu's button, whose outline is further inside.
const BUTTON_OVERLAP_PX: f64 = 2.0;

/// The part of its estimated width that a condensed text keeps. One that would need more condensing is left out.
const MIN_CONDENSED: f64 = 0.8;

/// The place of a line, from the centre of the node.
#[derive(Clone, Copy)]
struct Place {
    x: f64,
    y: f64,
    font: f64,
    least: f64,
    room: f64,
}

/// A text that fits into its place.
struct Line {
    text: String,
    place: Place,
}

pub(crate) struct NodeLabel {
    name: String,
    role: Option<Line>,
    term: Option<Line>,
}

impl NodeLabel {
    /// Lays out the texts of a node. A role or a term that is too wide for its card is left out.
    pub(crate) fn new(
        look: &NodeAppearance,
        role: Option<String>,
        term: Option<String>,
        head: &HeadPlace,
    ) -> Self {
        let [first, second] = places(
            head,
            role.is_some() && term.is_some() && head.details != Details::OneLineBeside,
        );
        let fitting = |text: Option<String>, place: Place| {
            let fits = |own: &String| text_em(own) * place.least * MIN_CONDENSED <= place.room;
            text.filter(fits).map(|text| Line { text, place })
        };
        // Where only one of them has room, it matters more that a node is down or still joining.
        let prefers_role = term.is_none()
            || look.state.is_down()
            || matches!(look.state, DisplayState::Waiting | DisplayState::Outside)
                && look.term == 0;
        let (role, term) = match head.details {
            Details::Neither => (None, None),
            Details::OneLineBelow | Details::OneLineBeside if prefers_role => {
                (fitting(role, first), None)
            }
            Details::OneLineBeside => {
                let short = term.is_some().then(|| short_term(look.term));
                (None, fitting(term, first).or_else(|| fitting(short, first)))
            }
            Details::OneLineBelow => (None, fitting(term, first)),
            Details::Beside | Details::TwoLinesBelow => {
                let term = fitting(term, second);
                // A role alone would suggest that the node has no term.
                let role = if term.is_some() || prefers_role {
                    role
                } else {
                    None
                };
                (fitting(role, first), term)
            }
        };
        Self {
            name: look.node.to_string(),
            role,
            term,
        }
    }

    pub(crate) fn texts(&self) -> Vec<&str> {
        let lines = self.role.iter().chain(&self.term);
        let details = lines.map(|line| line.text.as_str());
        [self.name.as_str()].into_iter().chain(details).collect()
    }

    /// Draws the name within the node's shape.
    pub(crate) fn name(&self, shape: DisplayState, head: &HeadPlace) -> Html {
        let radius = head.radius;
        let font = (NAME_RADII * radius).min(1.6 * radius / bold_em(&self.name));
        let y = name_height(shape, radius);
        html! { <text class="name" font-size={px(font.max(head.least))} y={px(y)} dy="0.36em">{ &self.name }</text> }
    }

    /// Draws the role and the term.
    pub(crate) fn details(&self, look: &NodeAppearance) -> Html {
        let term_classes = classes!(
            "detail",
            "of-term",
            (look.term > 0).then(|| term_class(look.term))
        );
        html! {
            <g class="node-details" aria-hidden="true">
                { self.role.as_ref().map(|line| line.place.draw(classes!("detail", "of-role"), &line.text)) }
                { self.term.as_ref().map(|line| line.place.draw(term_classes, &line.text)) }
            </g>
        }
    }
}

/// How far below the centre of its shape a name stands.
pub(super) fn name_height(shape: DisplayState, radius: f64) -> f64 {
    match shape {
        DisplayState::Up(Role::Leader) | DisplayState::Paused(Role::Leader) => {
            BELOW_CROWN_RADII * radius
        }
        _ => 0.0,
    }
}

/// The places of the role and of the term. Beside a node, a single line stands in the middle.
fn places(head: &HeadPlace, has_both: bool) -> [Place; 2] {
    let HeadPlace {
        area,
        center,
        radius,
        least,
        ..
    } = *head;
    if !head.details.is_beside() {
        return head.lines_below.map(|y| Place {
            x: area.middle().x - center.x,
            y,
            font: head.font,
            least,
            room: area.width - MARGIN_PX / 2.0,
        });
    }
    let x = BESIDE_RADII * radius;
    let room = area.right() - center.x - x - MARGIN_PX;
    let room_before_button = head
        .menu_button
        .map_or(room, |button| button.x + BUTTON_OVERLAP_PX - center.x - x);
    let font = head.font.min(MAX_ROLE_RADII * radius).max(least);
    let offset = if has_both { HALF_LEADING * font } else { 0.0 };
    let role = Place {
        x,
        y: -offset,
        font,
        least,
        room: if has_both { room } else { room_before_button },
    };
    let term = Place {
        y: offset,
        font: TERM_SHARE * font,
        room: room_before_button,
        ..role
    };
    [role, term]
}

impl Place {
    /// Draws a text here. One that is too wide gets smaller letters first, and is then condensed.
    fn draw(self, class: Classes, text: &str) -> Html {
        let width_em = text_em(text);
        let font = self.font.min(self.room / width_em).max(self.least);
        let length = (width_em * self.least > self.room).then(|| px(self.room));
        // The space keeps the lines apart in a copied text.
        html! {
            <>
                { " " }
                <text {class} font-size={px(font)} x={px(self.x)} y={px(self.y)} dy="0.36em" textLength={length}
                    lengthAdjust="spacingAndGlyphs">{ text }</text>
            </>
        }
    }
}
