//! Where the wires run. Each rises from the card of its hub, follows a lane, and drops to the card of its peer.
//!
//! A wire gets the lowest lane that is free all along, and short wires choose first. The wires of one hub therefore nest and never
//! cross. If there are more wires than lanes, the lanes move closer together. Where even that is not enough, all wires of a hub
//! share one lane, with a branch to each peer. The wires of several hubs, such as rival candidates, cross, and would be a tangle in
//! narrower lanes, so they share lanes as soon as there are too few.

use glassraft_base::NodeId;

use crate::ui::cluster::views::geometry::Point;

use super::super::layout::{Layout, Row};
use super::super::measures::BAND_HEAD_PX;
use super::super::measures::corner;
use super::wires::Wire;

/// The least distance between two lanes, as a part of the usual one. A message then still leaves the neighbouring wires free.
const MIN_PITCH_SHARE: f64 = 0.6;

/// The largest distance between two lanes, as a multiple of the usual one. Few wires keep apart in a band that has room for more.
const MAX_PITCH_FACTOR: f64 = 1.4;

/// The least distance between two shared lanes.
const MIN_SHARED_PITCH_PX: f64 = 3.0;

/// The largest distance between two wires at a card, as a multiple of a message's font size.
const PORT_SPACING_EM: f64 = 0.7;

/// The space between a card's outermost wire and its edge.
const CARD_MARGIN_PX: f64 = 8.0;

/// The distance from the right edge of the view to the wires between two rows of nodes.
const ROW_CROSSING_PX: f64 = 4.0;

/// The radius within which a heartbeat takes a click. It keeps this distance from the cards, so that it takes none from a node.
pub(super) const HEARTBEAT_REACH_PX: f64 = 10.0;

/// The level part of a wire on which its labels stand.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Stretch {
    pub(super) y: f64,
    /// The end that is nearer to the hub.
    pub(super) start: f64,
    /// The end above the peer.
    pub(super) end: f64,
    /// Whether the stretch is only the branch of a lane that several wires share.
    pub(super) is_shared: bool,
}

/// The way of a wire from its hub to its peer.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Route {
    /// The ends and the corners.
    pub(super) points: Vec<Point>,
    pub(super) stretch: Stretch,
}

impl Route {
    /// The points from the start of the stretch to the peer.
    pub(super) fn branch(&self) -> Vec<Point> {
        let mut points = vec![Point::new(self.stretch.start, self.stretch.y)];
        points.extend(&self.points[self.points.len() - 2..]);
        points
    }
}

/// The routes of all wires, in their order.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Routes {
    pub(super) all: Vec<Route>,
    lanes: Lanes,
}

impl Routes {
    pub(super) fn new(layout: &Layout, wires: &[Wire]) -> Self {
        separate(layout, wires).unwrap_or_else(|| shared(layout, wires))
    }

    /// Whether the lanes have moved closer together.
    pub(super) fn are_crowded(&self, layout: &Layout) -> bool {
        self.lanes.count() > layout.measures.lanes
    }

    /// The height at which the clients' wire runs from the left edge of a row to `end`: above every wire that it passes.
    pub(super) fn client_lane(&self, layout: &Layout, row: usize, end: f64) -> f64 {
        let spans = self.lanes.spans.iter();
        let passed = spans.filter(|(span, _)| span.row == row && span.left <= end);
        let lane = passed.map(|(_, lane)| lane + 1).max().unwrap_or(0);
        if self.lanes.level(lane) < layout.measures.lanes.max(self.lanes.count()) {
            self.lanes.y(layout, &layout.rows[row], lane)
        } else {
            layout.rows[row].band + BAND_HEAD_PX / 2.0
        }
    }
}

/// The part of a row's width that a wire takes up in its lane.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Span {
    row: usize,
    left: f64,
    right: f64,
}

impl Span {
    fn between(row: usize, one: f64, other: f64) -> Self {
        Self {
            row,
            left: one.min(other),
            right: one.max(other),
        }
    }

    fn overlaps(&self, other: &Self) -> bool {
        self.row == other.row && self.left <= other.right && other.left <= self.right
    }
}

/// The spans that have been given a lane. Lane 0 is the lowest.
#[derive(Clone, Debug, Default, PartialEq)]
struct Lanes {
    spans: Vec<(Span, usize)>,
    /// The number of the band's lowest lanes that are left to the branches of shared ones.
    skipped: usize,
    /// Whether every other lane of the band stays empty.
    are_spread: bool,
    /// Whether each wire has a lane of its own.
    are_separate: bool,
}

impl Lanes {
    /// Gives a span the lowest lane in which it has room.
    fn take(&mut self, span: Span) -> usize {
        let is_free = |lane: &usize| {
            let mut others = self.spans.iter();
            !others.any(|(other, own)| own == lane && other.overlaps(&span))
        };
        let lane = (0..self.count()).find(is_free).unwrap_or(self.count());
        self.spans.push((span, lane));
        lane
    }

    fn count(&self) -> usize {
        let lanes = self.spans.iter().map(|(_, lane)| lane + 1);
        lanes.max().unwrap_or(0)
    }

    /// The distance between two lanes at which all of them fit into the band.
    fn pitch(&self, layout: &Layout) -> f64 {
        let measures = &layout.measures;
        if self.are_separate && self.count() < measures.lanes {
            // One further lane is left to the clients' wire.
            let factor = (measures.lanes - 1) as f64 / self.count().max(1) as f64;
            return measures.lane_pitch() * factor.min(MAX_PITCH_FACTOR);
        }
        if self.count() <= measures.lanes {
            return measures.lane_pitch();
        }
        (measures.lanes - 1) as f64 * measures.lane_pitch() / (self.count() - 1) as f64
    }

    /// The number of the band's lanes below one that has been given out.
    fn level(&self, lane: usize) -> usize {
        self.skipped + if self.are_spread { 2 * lane } else { lane }
    }

    fn y(&self, layout: &Layout, row: &Row, lane: usize) -> f64 {
        let pitch = self.pitch(layout).max(MIN_SHARED_PITCH_PX);
        let lowest = row.card - layout.measures.lowest_lane();
        (lowest - self.level(lane) as f64 * pitch).max(row.band + BAND_HEAD_PX)
    }
}

/// Gives each wire a lane of its own, if the band has enough of them.
fn separate(layout: &Layout, wires: &[Wire]) -> Option<Routes> {
    if layout.is_stacked() {
        return None;
    }
    let ends = Vec::from_iter(wires.iter().map(|wire| {
        let start = port(layout, wires, wire.hub, wire.peer);
        (start, port(layout, wires, wire.peer, wire.hub))
    }));
    // A wire across a partition comes and goes with its messages, so it chooses last and moves no other.
    let turn = |place: &usize| {
        let Wire { hub, peer, .. } = wires[*place];
        let is_across = layout.cut_between(hub.index(), peer.index()).is_some();
        let reach = Span::between(0, middle(layout, hub), middle(layout, peer));
        let columns = layout.columns.iter();
        let passed = columns.filter(|column| (reach.left..reach.right).contains(&column.middle()));
        (is_across, passed.count())
    };
    let mut order = Vec::from_iter(0..wires.len());
    order.sort_by_key(turn);
    let mut lanes = Lanes {
        are_separate: true,
        ..Lanes::default()
    };
    let mut lane_of = vec![0; wires.len()];
    for place in order {
        let (start, end) = ends[place];
        lane_of[place] = lanes.take(Span::between(0, start, end));
    }
    let least_share = if has_rivals(wires) {
        1.0
    } else {
        MIN_PITCH_SHARE
    };
    if lanes.pitch(layout) < least_share * layout.measures.lane_pitch() - f64::EPSILON.sqrt() {
        return None;
    }
    let row = layout.rows.first()?;
    let route = |(&(start, end), lane): (&(f64, f64), usize)| {
        let y = lanes.y(layout, row, lane);
        let corners = [(start, row.card), (start, y), (end, y), (end, row.card)];
        Route {
            points: corners.map(|(x, height)| Point::new(x, height)).into(),
            stretch: Stretch {
                y,
                start,
                end,
                is_shared: false,
            },
        }
    };
    let all = ends.iter().zip(lane_of).map(route).collect();
    Some(Routes { all, lanes })
}

/// Whether more than one hub has several wires.
fn has_rivals(wires: &[Wire]) -> bool {
    let has_several = |hub: &NodeId| wires.iter().filter(|wire| wire.hub == *hub).count() > 1;
    let mut hubs = wires.iter().map(|wire| wire.hub).filter(has_several);
    hubs.next()
        .is_some_and(|first| hubs.any(|other| other != first))
}

/// Where the wire to `other` leaves the card of `node`. The wire to the farthest node is the innermost, so that none cross.
fn port(layout: &Layout, wires: &[Wire], node: NodeId, other: NodeId) -> f64 {
    let own = middle(layout, node);
    let distance = middle(layout, other) - own;
    let others = wires.iter().filter_map(|wire| match (wire.hub, wire.peer) {
        (hub, peer) if hub == node => Some(peer),
        (hub, peer) if peer == node => Some(hub),
        _ => None,
    });
    let farther = others.filter(|third| (middle(layout, *third) - own) / distance > 1.0);
    let is_hub = wires.iter().any(|wire| wire.hub == node);
    let innermost = if is_hub {
        beside_client(layout)
    } else {
        spacing(layout) / 2.0
    };
    own + distance.signum() * (innermost + farther.count() as f64 * spacing(layout))
}

/// Lets the wires of each hub share a lane, which is their *trunk*. The labels stand on the branch to each peer. Below a single
/// trunk, that branch has a level part of its own if the band has the room. Several trunks keep apart instead.
fn shared(layout: &Layout, wires: &[Wire]) -> Routes {
    let mut lanes = Lanes::default();
    let trunks = trunks(layout, wires).into_iter();
    let taken = Vec::from_iter(trunks.map(|(hub, span)| ((hub, span.row), lanes.take(span))));
    let has_low_branches = lanes.count() == 1 && layout.measures.lanes > 1;
    if has_low_branches {
        lanes.skipped = (layout.measures.lanes - 2).max(1);
    }
    lanes.are_spread = !has_low_branches && 2 * lanes.count() <= layout.measures.lanes;
    let lane = |hub: NodeId, row: usize| {
        let found = taken.iter().find(|(trunk, _)| *trunk == (hub, row));
        found.map_or(0, |(_, own)| *own)
    };
    let route = |wire: &Wire| {
        let hub_row = row_of(layout, wire.hub);
        let peer_row = row_of(layout, wire.peer);
        let peer_lane = lane(wire.hub, peer_row);
        let trunk_y = lanes.y(layout, &layout.rows[peer_row], peer_lane);
        let direction = (middle(layout, wire.peer) - entry(layout, wire)).signum();
        let leaving = if hub_row == peer_row { direction } else { 1.0 };
        let start = middle(layout, wire.hub) + leaving * beside_client(layout);
        let mut points = vec![Point::new(start, layout.rows[hub_row].card)];
        let mut joins_at = start;
        if hub_row != peer_row {
            let hub_y = lanes.y(layout, &layout.rows[hub_row], lane(wire.hub, hub_row));
            joins_at = entry(layout, wire);
            points.extend([Point::new(start, hub_y), Point::new(joins_at, hub_y)]);
        }
        // The branches of different trunks end side by side.
        let end = middle(layout, wire.peer) + direction * spacing(layout) * (1 + peer_lane) as f64;
        let length = (end - joins_at).abs();
        let longest = layout.columns[wire.peer.index()].width - spacing(layout);
        let stretch = Stretch {
            y: if has_low_branches {
                trunk_y + lanes.skipped as f64 * layout.measures.lane_pitch()
            } else {
                trunk_y
            },
            start: end - direction * length.min(longest),
            end,
            is_shared: true,
        };
        if has_low_branches && length > longest {
            points.extend([
                Point::new(joins_at, trunk_y),
                Point::new(stretch.start, trunk_y),
            ]);
            joins_at = stretch.start;
        }
        points.extend([
            Point::new(joins_at, stretch.y),
            Point::new(end, stretch.y),
            Point::new(end, layout.rows[peer_row].card),
        ]);
        Route { points, stretch }
    };
    let all = wires.iter().map(route).collect();
    Routes { all, lanes }
}

/// The part of each row that the wires of each hub span together.
fn trunks(layout: &Layout, wires: &[Wire]) -> Vec<(NodeId, Span)> {
    let mut trunks: Vec<(NodeId, Span)> = Vec::new();
    for wire in wires {
        for node in [wire.hub, wire.peer] {
            let span = Span::between(
                row_of(layout, node),
                middle(layout, node),
                entry(layout, wire),
            );
            let mut known = trunks.iter_mut();
            match known.find(|(hub, own)| *hub == wire.hub && own.row == span.row) {
                Some((_, own)) => {
                    own.left = own.left.min(span.left);
                    own.right = own.right.max(span.right);
                }
                None => trunks.push((wire.hub, span)),
            }
        }
    }
    trunks
}

/// Where a wire enters the row of its peer: at its hub, or from the other row at the right edge.
fn entry(layout: &Layout, wire: &Wire) -> f64 {
    if row_of(layout, wire.hub) == row_of(layout, wire.peer) {
        middle(layout, wire.hub)
    } else {
        layout.size.width - ROW_CROSSING_PX
    }
}

fn row_of(layout: &Layout, node: NodeId) -> usize {
    layout.columns[node.index()].row
}

fn middle(layout: &Layout, node: NodeId) -> f64 {
    layout.columns[node.index()].middle()
}

/// The distance from the middle of a hub's card to its innermost wire, which leaves room for the wire of a client.
fn beside_client(layout: &Layout) -> f64 {
    spacing(layout) * 1.1
}

/// The distance between two wires at a card, at which those to all other nodes have room on one side.
fn spacing(layout: &Layout) -> f64 {
    let width = layout
        .columns
        .iter()
        .map(|column| column.width)
        .fold(0.0, f64::max);
    let room = width / 2.0 - corner(width) / 2.0 - CARD_MARGIN_PX;
    let widest = layout.measures.message * PORT_SPACING_EM;
    (room / layout.columns.len() as f64).clamp(1.0, widest)
}
