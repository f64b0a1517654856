//! The things of a diagram with their places, in px. Each names the event that it stands for.

use std::ops::Range;

use glassraft_base::Micros;
use glassraft_explanation::sequence::Party;
use glassraft_explanation::story::Stage;
use glassraft_run::NodeState;

use crate::ui::cluster::views::geometry::Point;
use crate::ui::cluster::views::message::Shape;

use super::label_placement::Room;
use super::labels::Label;
use super::wording::Tone;

/// The letters of a phase's title and of a wait's length, as a part of the others.
pub(super) const BAND_LETTERS: f64 = 0.9;

/// The visible part of the diagram, without what moves between two events.
#[derive(Default)]
pub(super) struct Drawing {
    pub(super) phases: Vec<PhaseBand>,
    pub(super) bands: Vec<Band>,
    pub(super) stretches: Vec<Stretch>,
    /// The last stretch of each lane, which grows to the end of the diagram.
    pub(super) growing: Vec<Stretch>,
    pub(super) lines: Vec<Line>,
    /// The messages that are under way at the end of the diagram, each with the whole way that it has to go.
    pub(super) flying: Vec<Line>,
    pub(super) signs: Vec<Sign>,
    pub(super) labels: Vec<Label>,
    /// The labels of the messages under way, each with the event that has sent it. They move, and take what `room` is left.
    pub(super) flying_labels: Vec<(u64, Shape)>,
    pub(super) room: Room,
    /// Where the current step has happened.
    pub(super) ring: Option<Point>,
    /// The events other than messages that a screen reader tells, and where they are.
    pub(super) told: Vec<(u64, Point)>,
}

/// The part of the diagram that belongs to a phase.
pub(super) struct PhaseBand {
    pub(super) stage: Stage,
    pub(super) since: Micros,
    pub(super) x: Range<f64>,
    pub(super) is_present: bool,
    /// The middle of the title; `None` if it has no room.
    pub(super) title: Option<Point>,
}

/// A long wait.
pub(super) struct Band {
    /// The last event before the wait.
    pub(super) since: u64,
    /// The first event after the wait, and the wait's length; `None` until the wait has ended.
    pub(super) ended: Option<(u64, Micros)>,
    pub(super) x: Range<f64>,
    /// Where the band's label stands, and its font size.
    pub(super) label: Option<(Point, f64)>,
}

/// A part of a lane.
#[derive(Clone)]
pub(super) struct Stretch {
    pub(super) party: Party,
    pub(super) since: u64,
    /// The state of the lane's node; `None` for a client or a service.
    pub(super) state: Option<NodeState>,
    pub(super) term: u64,
    pub(super) x: Range<f64>,
    pub(super) y: f64,
}

/// An arrow.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Line {
    pub(super) sent: u64,
    pub(super) from: Point,
    pub(super) to: Point,
    pub(super) tone: Tone,
    /// Whether the message belongs to another protocol, and only borrows its tone from Raft.
    pub(super) is_outside_raft: bool,
    pub(super) end: End,
    pub(super) is_current: bool,
    /// Whether the message does not matter, or not at the shown moment.
    pub(super) is_pale: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    Arrives(u64),
    Lost(u64),
    UnderWay,
}

pub(super) struct Sign {
    pub(super) event: u64,
    pub(super) at: Point,
    pub(super) kind: SignKind,
}

#[derive(Clone, Copy)]
pub(super) enum SignKind {
    /// The chip of a node that enters this term.
    Term(u64),
    /// The bar at which a node stops.
    Crash,
    /// A client asks or hears something, and no arrow shows it.
    Dot { is_failure: bool },
    /// The line through all lanes at which the network changes.
    Network { is_cut: bool },
}

/// The width of a term's chip of this height.
pub(super) fn chip_width(term: u64, height: f64) -> f64 {
    let digits = term.checked_ilog10().unwrap_or(0) + 1;
    height * (0.55 + 0.45 * f64::from(digits.min(2)))
}
