//! Where the messages and the fault of a wire stand on its stretch.
//!
//! A message wants the place that it has reached. If that would cover a neighbour, the two queue in their true order. If the queue
//! is longer than the stretch, the labels shrink, and in the end all messages of one direction merge into one arrow with a count.

use crate::ui::cluster::views::geometry::{Area, Point};
use crate::ui::cluster::views::message::PADDING_EM;
use crate::ui::cluster::views::text_width::bold_em;

use super::super::measures::Measures;
use super::arrows::{Arrow, Detail, Traveller, arrows};
use super::routing::Stretch;

/// The space between two marks on a wire.
const GAP_PX: f64 = 3.0;

/// The largest part of a stretch that the sign of a fault takes, unless it has no shorter form.
const MAX_SIGN_SHARE: f64 = 0.5;
const MAX_CROWDED_SIGN_SHARE: f64 = 0.17;

/// The length that a sign leaves to the messages, in em. A cut leaves it on each of its sides.
const MIN_SIDE_EM: f64 = 3.0;

/// How far a message keeps from the ends of its stretch, where the wires of a hub come together: in em, and at most as a part of the way.
const END_MARGIN_EM: f64 = 2.5;
const MAX_MARGIN_SHARE: f64 = 0.25;

/// The messages on one wire.
#[derive(Clone, Copy)]
pub(super) struct Traffic<'a> {
    pub(super) stretch: Stretch,
    pub(super) sign: Option<&'a Sign>,
    pub(super) travellers: &'a [Traveller],
}

/// The sign of a fault, which stays in its place while messages pass.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Sign {
    pub(super) text: String,
    pub(super) area: Area,
    /// Whether the sign stops the messages of both directions, so that each stays on the side of its sender.
    pub(super) divides: bool,
}

/// The marks that have been placed in a band, which later ones must not cover.
#[derive(Clone, PartialEq)]
pub(super) struct Marks {
    font: f64,
    height: f64,
    /// Whether the lanes are so close that a mark also takes room from the neighbouring ones.
    is_crowded: bool,
    taken: Vec<Area>,
}

impl Marks {
    pub(super) fn new(measures: &Measures, is_crowded: bool) -> Self {
        Self {
            font: measures.message,
            height: measures.message_height(),
            is_crowded,
            taken: Vec::new(),
        }
    }

    /// Places the longest of the texts that leaves room for messages, as near to `x` as possible.
    pub(super) fn place_sign(
        &mut self,
        stretch: Stretch,
        texts: &[String],
        x: f64,
        divides: bool,
    ) -> Option<Sign> {
        let whole = Room::of(stretch);
        let length = whole.right - whole.left;
        // A single symbol stands in a circle.
        let width = |text: &str| match text.chars().count() {
            1 => self.height,
            _ => (bold_em(text) + PADDING_EM) * self.font,
        };
        let share = if self.is_crowded {
            MAX_CROWDED_SIGN_SHARE
        } else {
            MAX_SIGN_SHARE
        };
        let fits = |text: &&String| width(text) <= share * length;
        let text = texts.iter().find(fits).or(texts.last())?;
        let spare = length - width(text);
        let side = MIN_SIDE_EM * self.font;
        let room = if divides {
            whole.widened(-side.min(spare / 2.0))
        } else {
            // On a short stretch, the sign reaches beyond the corner, but its middle stays on the wire.
            whole.widened((side - spare).clamp(0.0, width(text) / 2.0))
        };
        let mut wanted = Area::around(Point::new(x, stretch.y), width(text), self.height);
        // A sign gives way towards its hub. Beyond the cut, it could fill what is left of a shorter wire in the next lane.
        if divides
            && stretch.start < stretch.end
            && let Some(other) = self.covered_by(&wanted)
        {
            wanted.x = other.x - wanted.width - GAP_PX;
        }
        let mut area = [wanted];
        if !self.queue(&mut area, room) {
            area = [wanted];
            self.queue(&mut area, whole);
        }
        self.taken.extend(area);
        Some(Sign {
            text: text.clone(),
            area: area[0],
            divides,
        })
    }

    /// Places the messages of all wires. If a wire finds no room at all, the others say less.
    pub(super) fn place_messages<'a>(&self, wires: &[Traffic<'a>]) -> Vec<Arrow<'a>> {
        // A short wire has the least choice, so its messages come first.
        let length = |wire: &Traffic<'_>| (wire.stretch.end - wire.stretch.start).abs();
        let mut shortest_first = Vec::from_iter(wires);
        shortest_first.sort_by(|one, other| length(one).total_cmp(&length(other)));
        let mut all = Vec::new();
        for fullest in [Detail::Full, Detail::Short, Detail::Count, Detail::Bare] {
            let mut marks = self.clone();
            let mut fits = true;
            all.clear();
            for wire in &shortest_first {
                let (placed, has_room) = marks.place_on_wire(wire, fullest);
                all.extend(placed);
                fits &= has_room;
            }
            if fits {
                break;
            }
        }
        all
    }

    /// Places the messages of a wire with as much detail as has room, and returns whether even the least has.
    fn place_on_wire<'a>(&mut self, wire: &Traffic<'a>, fullest: Detail) -> (Vec<Arrow<'a>>, bool) {
        let Traffic {
            stretch,
            sign,
            travellers,
        } = *wire;
        let mut placed = Vec::new();
        let mut fits = false;
        for detail in Detail::ALL.into_iter().filter(|detail| *detail >= fullest) {
            placed = arrows(stretch, travellers, detail, self.font, self.height);
            fits = self.arrange(&mut placed, stretch, sign, detail);
            if fits {
                break;
            }
        }
        self.taken.extend(placed.iter().map(|arrow| arrow.area));
        (placed, fits)
    }

    /// Moves the arrows to their places, and returns whether all of them have room.
    fn arrange(
        &self,
        arrows: &mut [Arrow<'_>],
        stretch: Stretch,
        sign: Option<&Sign>,
        detail: Detail,
    ) -> bool {
        let room_of = |arrow: &Arrow<'_>| Room::of(stretch).beside(sign, arrow.heads_right);
        for arrow in arrows.iter_mut() {
            let room = room_of(arrow);
            let slack = room.right - room.left - arrow.area.width;
            let margin = (END_MARGIN_EM * self.font).min(slack.max(0.0) * MAX_MARGIN_SHARE);
            arrow.area.x = room.left + margin + (slack - 2.0 * margin) * arrow.part_from_left();
        }
        // A cut divides the arrows into two queues.
        arrows.sort_by(|one, other| room_of(one).left.total_cmp(&room_of(other).left));
        let mut fits = true;
        for group in arrows.chunk_by_mut(|one, next| room_of(one) == room_of(next)) {
            let mut areas = Vec::from_iter(group.iter().map(|arrow| arrow.area));
            let tight = room_of(&group[0]);
            // The middle of an arrow stays on the stretch even if its ends do not.
            let wide = Room {
                left: tight
                    .left
                    .min(Room::of(stretch).left - areas[0].width / 2.0),
                right: tight
                    .right
                    .max(Room::of(stretch).right + areas[areas.len() - 1].width / 2.0),
            };
            let wanted = areas.clone();
            let mut has_room = self.queue(&mut areas, tight);
            if !has_room && detail >= Detail::Overhanging {
                areas = wanted;
                has_room = self.queue(&mut areas, wide.beside(sign, group[0].heads_right));
            }
            fits &= has_room;
            for (arrow, area) in group.iter_mut().zip(areas) {
                arrow.area = area;
            }
        }
        fits
    }

    /// Moves areas sideways until none covers another or an earlier mark, and keeps their order. Returns whether they fit into the room.
    fn queue(&self, areas: &mut [Area], room: Room) -> bool {
        let mut limit = room.left;
        for area in areas.iter_mut() {
            area.x = area.x.max(limit);
            while let Some(other) = self.covered_by(area) {
                area.x = other.right() + GAP_PX;
            }
            limit = area.right() + GAP_PX;
        }
        let mut fits = true;
        limit = room.right;
        for area in areas.iter_mut().rev() {
            area.x = area.x.min(limit - area.width);
            while let Some(other) = self.covered_by(area) {
                area.x = other.x - area.width - GAP_PX;
            }
            fits &= area.x >= room.left - 0.01;
            area.x = area.x.max(room.left);
            limit = area.x - GAP_PX;
        }
        fits
    }

    fn covered_by(&self, area: &Area) -> Option<&Area> {
        self.taken.iter().find(|other| other.overlaps(area))
    }
}

/// The part of a stretch in which marks can stand.
#[derive(Clone, Copy, PartialEq)]
struct Room {
    left: f64,
    right: f64,
}

impl Room {
    fn of(stretch: Stretch) -> Self {
        Self {
            left: stretch.start.min(stretch.end),
            right: stretch.start.max(stretch.end),
        }
    }

    fn widened(self, by: f64) -> Self {
        Self {
            left: self.left - by,
            right: self.right + by,
        }
    }

    /// What a sign leaves to the messages of one direction: the side of their sender if it divides the wire, and else the larger side.
    fn beside(self, sign: Option<&Sign>, heads_right: bool) -> Self {
        let Some(Sign { area, divides, .. }) = sign else {
            return self;
        };
        let is_left_larger = area.x - self.left > self.right - area.right();
        let takes_left = if *divides {
            heads_right
        } else {
            is_left_larger
        };
        if takes_left {
            Self {
                right: area.x - GAP_PX,
                ..self
            }
        } else {
            Self {
                left: area.right() + GAP_PX,
                ..self
            }
        }
    }
}
