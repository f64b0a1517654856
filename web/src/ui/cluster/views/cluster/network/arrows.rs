//! What the arrows of a wire say, and how wide they are, at each level of detail.

use std::rc::Rc;

use crate::model::MessageFlag;
use crate::texts::flights;
use crate::ui::cluster::views::geometry::{Area, Point};
use crate::ui::cluster::views::message::{Label, Look, width_em};
use crate::ui::cluster::views::messages_in_flight::MovingMessage;

use super::routing::Stretch;

/// A message with its label.
#[derive(Clone, PartialEq)]
pub(super) struct Traveller {
    pub(super) message: MovingMessage,
    pub(super) label: Rc<Label>,
    /// How far the message has come, from 0 to 1.
    pub(super) part: f64,
    /// Whether the message goes from the hub to the peer.
    pub(super) is_outward: bool,
    /// Whether the message has just been delivered.
    pub(super) has_arrived: bool,
}

impl Traveller {
    /// The flag that has a sign on the message. A message that will be lost has a broken outline instead.
    fn flag(&self) -> Option<MessageFlag> {
        self.message
            .flag
            .filter(|flag| *flag != MessageFlag::Doomed)
    }
}

/// The mark of one message, or of several that have merged.
pub(super) struct Arrow<'a> {
    /// The messages, the foremost first.
    pub(super) travellers: Vec<&'a Traveller>,
    pub(super) text: String,
    /// The flag whose sign stands at the tail.
    pub(super) flag: Option<MessageFlag>,
    pub(super) heads_right: bool,
    pub(super) area: Area,
}

impl Arrow<'_> {
    /// The look of the arrow's messages, or a neutral one if they differ.
    pub(super) fn look(&self) -> Look {
        let first = self.travellers[0].label.look;
        let is_shared = self.travellers.iter().all(|it| it.label.look == first);
        if is_shared { first } else { Look::Mixed }
    }

    /// How far the foremost message is from the left end of its way, from 0 to 1.
    pub(super) fn part_from_left(&self) -> f64 {
        let part = self.travellers[0].part;
        if self.heads_right { part } else { 1.0 - part }
    }
}

/// How much the arrows of a wire say, from the most to the least.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Detail {
    Full,
    Short,
    /// The short labels, which may reach beyond the corners of the wire.
    Overhanging,
    Merged,
    /// Only the number of the merged messages.
    Count,
    /// Only the direction.
    Bare,
}

impl Detail {
    pub(super) const ALL: [Self; 6] = [
        Self::Full,
        Self::Short,
        Self::Overhanging,
        Self::Merged,
        Self::Count,
        Self::Bare,
    ];
}

/// The arrows for the messages of a wire, from left to right. They have their sizes, but not yet their places.
pub(super) fn arrows(
    stretch: Stretch,
    travellers: &[Traveller],
    detail: Detail,
    font: f64,
    height: f64,
) -> Vec<Arrow<'_>> {
    let mut arrows = Vec::new();
    for group in groups(travellers, detail) {
        let text = text(&group, detail);
        let flag = if detail >= Detail::Count {
            None
        } else {
            group[0].flag()
        };
        let width = width_em(&text, flag) * font;
        let arrow = Arrow {
            heads_right: group[0].is_outward == (stretch.start < stretch.end),
            area: Area::around(Point::new(0.0, stretch.y), width, height),
            travellers: group,
            text,
            flag,
        };
        arrows.push(arrow);
    }
    // Of two messages that are level, the older one is ahead. Two that meet have just passed each other.
    let (mut rightwards, leftwards): (Vec<_>, Vec<_>) =
        arrows.into_iter().partition(|arrow| arrow.heads_right);
    rightwards.reverse();
    arrows = leftwards;
    arrows.extend(rightwards);
    arrows.sort_by(|one, other| one.part_from_left().total_cmp(&other.part_from_left()));
    arrows
}

/// The messages for which each arrow stands, the foremost first.
fn groups(travellers: &[Traveller], detail: Detail) -> Vec<Vec<&Traveller>> {
    let mut ahead_first = Vec::from_iter(travellers);
    ahead_first.sort_by(|one, other| other.part.total_cmp(&one.part));
    let merges = detail >= Detail::Merged;
    let mut groups: Vec<Vec<&Traveller>> = Vec::new();
    for traveller in ahead_first {
        // When room is short, leave out delivered and lost messages, so that those in flight keep their labels.
        let is_gone = traveller.has_arrived || traveller.message.lost.is_some();
        if is_gone && (detail >= Detail::Count || merges && travellers.len() > 1) {
            continue;
        }
        let same_way = groups
            .iter_mut()
            .find(|group| group[0].is_outward == traveller.is_outward);
        match same_way {
            Some(group) if merges => group.push(traveller),
            _ => groups.push(vec![traveller]),
        }
    }
    groups
}

fn text(group: &[&Traveller], detail: Detail) -> String {
    let label = &group[0].label;
    let text = match (detail, group.len()) {
        (Detail::Full, _) if group[0].message.lost.is_none() => label.full.clone(),
        (Detail::Bare, _) | (Detail::Count, 1) => String::new(),
        (Detail::Count, count) => format!("✉{count}"),
        (_, 1) => label.short.clone(),
        (_, count) => flights::several(count).text(),
    };
    match group[0].message.lost {
        Some(_) => flights::lost_label(text).text(),
        None => text,
    }
}
