//! Where the boxes, arrows and tokens of the Roles view stand.
//!
//! The boxes form one row. An arrow to the next box runs above them, and every other arrow has a lane of its own below.

use glassraft_explanation::roles::{DiagramRole, Reason, Transition};

use crate::browser::Size;
use crate::texts::roles;
use crate::ui::cluster::views::geometry::{Area, Point};
use crate::ui::cluster::views::head::{Corners, HeadPlace};
use crate::ui::cluster::views::wrapped_text::{LEADING, widest, wrap};
use crate::words::roles::reason;

/// How far an arrow rises above the boxes, and how much room a lane has beside its label, in em.
const RISE_EM: f64 = 1.3;
const LANE_EM: f64 = 0.9;

/// The lowest and the highest box, in em.
const BOX_EM: (f64, f64) = (5.5, 15.0);

/// The largest width and height of a head, in em.
const HEAD_EM: (f64, f64) = (9.0, 3.2);

/// The box of a station.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Place {
    pub(super) station: DiagramRole,
    pub(super) x: f64,
    pub(super) width: f64,
}

impl Place {
    pub(super) fn at(self, part: f64) -> f64 {
        self.x + part * self.width
    }
}

#[derive(Clone, PartialEq)]
pub(super) struct Arrow {
    pub(super) ends: (DiagramRole, DiagramRole),
    pub(super) text: &'static str,
    pub(super) is_lit: bool,
    /// The arrow's start, its two corners and its tip.
    pub(super) points: [Point; 4],
    /// The lines of the arrow's label, and the middle of their upper edge.
    pub(super) label: (Vec<String>, Point),
}

pub(super) struct Diagram {
    pub(super) font: f64,
    pub(super) places: Vec<Place>,
    /// The upper edge of the boxes, and their height.
    pub(super) top: f64,
    pub(super) height: f64,
    pub(super) arrows: Vec<Arrow>,
}

/// The arrows that are always drawn.
fn usual(
    stations: &[DiagramRole],
    checks_quorum: bool,
) -> Vec<((DiagramRole, DiagramRole), &'static str)> {
    let rising = stations.windows(2).map(|pair| {
        let why = match pair[0] {
            DiagramRole::Down if pair[1] == DiagramRole::Learner => {
                return ((pair[0], pair[1]), roles::start_as_learner());
            }
            DiagramRole::Down => Reason::Start,
            DiagramRole::Learner => Reason::Membership,
            DiagramRole::Follower => Reason::Timeout,
            DiagramRole::PreCandidate => Reason::PreVotes,
            DiagramRole::Candidate | DiagramRole::Leader => Reason::Votes,
        };
        ((pair[0], pair[1]), reason(why))
    });
    let first = if stations.contains(&DiagramRole::PreCandidate) {
        DiagramRole::PreCandidate
    } else {
        DiagramRole::Candidate
    };
    let falling = [
        (
            (DiagramRole::Candidate, DiagramRole::Follower),
            roles::leader_or_term(),
        ),
        (
            (DiagramRole::Leader, DiagramRole::Follower),
            if checks_quorum {
                roles::term_or_no_quorum()
            } else {
                reason(Reason::HigherTerm)
            },
        ),
        (
            (DiagramRole::PreCandidate, DiagramRole::Follower),
            reason(Reason::Leader),
        ),
        (
            (DiagramRole::Candidate, DiagramRole::PreCandidate),
            reason(Reason::NoWinner),
        ),
    ];
    let past_learner = stations.contains(&DiagramRole::Learner).then(|| {
        (
            (DiagramRole::Down, DiagramRole::Follower),
            reason(Reason::Start),
        )
    });
    rising
        .chain([((first, first), reason(Reason::NoWinner))])
        .chain(
            falling
                .into_iter()
                .filter(|((from, to), _)| stations.contains(from) && stations.contains(to)),
        )
        .chain(past_learner)
        .collect()
}

impl Diagram {
    /// Lays out the diagram. The boxes do not depend on the `lit` transition, so they stand still. A low picture labels only that arrow.
    pub(super) fn new(
        stations: &[DiagramRole],
        checks_quorum: bool,
        lit: Option<Transition>,
        size: Size,
        least: f64,
    ) -> Self {
        let weight = |station: &DiagramRole| match station {
            DiagramRole::Down => 0.6,
            DiagramRole::Follower => 1.35,
            _ => 1.0,
        };
        let font = (size.height / 21.5)
            .min(size.width / (12.0 * stations.len() as f64))
            .max(least);
        let gap = if size.width > 40.0 * font {
            2.2 * font
        } else {
            0.6 * font
        };
        let unit =
            (size.width - gap * stations.len() as f64) / stations.iter().map(weight).sum::<f64>();
        let places = stations.iter().scan(gap / 2.0, |x, station| {
            let place = Place {
                station: *station,
                x: *x,
                width: unit * weight(station),
            };
            *x += place.width + gap;
            Some(place)
        });
        let mut diagram = Self {
            font,
            places: places.collect(),
            top: 0.0,
            height: 0.0,
            arrows: Vec::new(),
        };
        let mut all = usual(stations, checks_quorum);
        let lanes = 3.0 + diagram.pre_vote_lanes();
        let rising = all[..stations.len() - 1]
            .iter()
            .map(|(ends, text)| wrap(text, diagram.span(*ends).1 / font).len());
        let lines = rising.fold(2, usize::max) as f64;
        let full = [
            RISE_EM + (lines + 1.0) * LEADING + 0.6,
            lanes * (LANE_EM + LEADING) + 0.6,
        ];
        // In a narrow picture, the two labels in the lane of the pre-candidate would run into each other.
        let is_sparse = size.height / font < full[0] + BOX_EM.0 + full[1]
            || lanes > 3.0 && size.width < 55.0 * font;
        let [above, below] = if is_sparse {
            [RISE_EM + LEADING + 0.5, lanes * LANE_EM]
        } else {
            full
        }
        .map(|em| em * font);
        diagram.height = (size.height - above - below).clamp(2.0 * font, BOX_EM.1 * font);
        diagram.top = above + (size.height - above - below - diagram.height).max(0.0) / 2.0;
        let taken = lit.map(|it| ((it.from, it.to), reason(it.reason)));
        all.extend(taken.filter(|(ends, _)| all.iter().all(|(known, _)| known != ends)));
        for (number, (ends, text)) in all.into_iter().enumerate() {
            let own = taken.filter(|(of, _)| *of == ends).map(|(_, why)| why);
            let mut arrow = if number < stations.len() {
                diagram.above(
                    ends,
                    own.unwrap_or(text),
                    if is_sparse { 0.0 } else { lines },
                )
            } else {
                diagram.below(ends, own.unwrap_or(text), is_sparse)
            };
            arrow.is_lit = own.is_some();
            if is_sparse {
                arrow.label.0 = Vec::from_iter(own.map(str::to_owned));
                arrow.label.1.y = diagram.top - above;
            }
            let half = (widest(&arrow.label.0) * font).min(size.width) / 2.0;
            arrow.label.1.x = arrow.label.1.x.max(half).min(size.width - half);
            diagram.arrows.push(arrow);
        }
        diagram
    }

    pub(super) fn place(&self, station: DiagramRole) -> Place {
        *self
            .places
            .iter()
            .find(|place| place.station == station)
            .unwrap_or(&self.places[0])
    }

    /// The middle and the width of the room between the middles of two boxes, which leaves a loop free.
    fn span(&self, (from, to): (DiagramRole, DiagramRole)) -> (f64, f64) {
        let [left, right] = [from, to].map(|station| self.place(station).at(0.5));
        (f64::midpoint(left, right), right - left - 1.8 * self.font)
    }

    /// An arrow to the next box, or a loop that rises above this many lines of their labels.
    fn above(&self, ends: (DiagramRole, DiagramRole), text: &'static str, lines: f64) -> Arrow {
        let from = self.place(ends.0);
        let to = self.place(ends.1);
        let font = self.font;
        let (middle, room) = self.span(ends);
        let (xs, rise, label) = if from == to {
            (
                [middle - 0.6 * font, middle + 0.6 * font],
                RISE_EM + lines * LEADING + 0.1,
                vec![text.to_owned()],
            )
        } else {
            (
                [from.at(0.75), to.at(0.25)],
                RISE_EM,
                wrap(text, room / font),
            )
        };
        let y = self.top - rise * font;
        let corner = Point::new(middle, y - (label.len() as f64 * LEADING + 0.25) * font);
        Arrow {
            ends,
            text,
            is_lit: false,
            points: course(xs, self.top, y),
            label: (label, corner),
        }
    }

    /// The arrows back to and from the pre-candidate share a lane, inside all others.
    fn pre_vote_lanes(&self) -> f64 {
        self.places
            .iter()
            .any(|place| place.station == DiagramRole::PreCandidate)
            .into()
    }

    /// An arrow in a lane below the boxes, with its label beneath it. Each lane encloses those before it.
    fn below(
        &self,
        ends: (DiagramRole, DiagramRole),
        text: &'static str,
        is_sparse: bool,
    ) -> Arrow {
        let from = self.place(ends.0);
        let to = self.place(ends.1);
        let font = self.font;
        let edge = self.top + self.height;
        let inner = self.pre_vote_lanes();
        let ([start, end], depth) = match ends {
            (DiagramRole::PreCandidate, DiagramRole::Follower) => ([0.3, 0.8], 0.0),
            (DiagramRole::Candidate, DiagramRole::PreCandidate) => ([0.3, 0.7], 0.0),
            (DiagramRole::Down, DiagramRole::Follower) => ([0.8, 0.06], 0.0),
            (DiagramRole::Candidate, DiagramRole::Follower) if inner > 0.0 => ([0.8, 0.42], inner),
            (DiagramRole::Candidate, DiagramRole::Follower) => ([0.5, 0.75], 0.0),
            (DiagramRole::Leader, DiagramRole::Follower) => ([0.8, 0.3], inner + 1.0),
            (DiagramRole::Leader, _) => ([0.92, 0.5], inner + 2.0),
            (_, DiagramRole::Follower) => ([0.15, 0.15], inner + 2.0),
            _ => ([0.15, 0.5], inner + 2.0),
        };
        let xs = [from.at(start), to.at(end)];
        let y = edge + font * (1.2 + depth * if is_sparse { 0.6 } else { LANE_EM + LEADING });
        let label = vec![text.to_owned()];
        // The candidate's label is longer than its arrow, and must not cross the leader's.
        let leftmost = if ends == (DiagramRole::Candidate, DiagramRole::Follower) {
            to.at(0.3) + (widest(&label) / 2.0) * font
        } else {
            0.0
        };
        let corner = Point::new(f64::midpoint(xs[0], xs[1]).max(leftmost), y + 0.15 * font);
        Arrow {
            ends,
            text,
            is_lit: false,
            points: course(xs, edge, y),
            label: (label, corner),
        }
    }

    /// The place of the head of one of `count` nodes in a box.
    pub(super) fn head(
        &self,
        station: DiagramRole,
        number: usize,
        count: usize,
        least: f64,
    ) -> HeadPlace {
        let place = self.place(station);
        let title = 1.8 * self.font;
        let gap = 0.25 * self.font;
        let in_columns = |columns: usize| {
            let width = (place.width - gap) / columns as f64;
            let height = ((self.height - title - gap) / count.div_ceil(columns) as f64)
                .min(HEAD_EM.1 * self.font);
            let middle = Point::new(
                place.x + gap / 2.0 + width * ((number % columns) as f64 + 0.5),
                self.top + title + height * ((number / columns) as f64 + 0.5),
            );
            let area = Area::around(
                middle,
                (width - gap).min(HEAD_EM.0 * self.font),
                (height - gap).max(1.0),
            );
            HeadPlace::filling(area, Corners::All, (self.font, least), true)
        };
        let by_detail = |one: &HeadPlace, other: &HeadPlace| {
            one.details
                .cmp(&other.details)
                .then(one.radius.total_cmp(&other.radius))
        };
        (2..=count)
            .map(in_columns)
            .fold(in_columns(1), |best, other| {
                std::cmp::max_by(other, best, by_detail)
            })
    }
}

fn course([from, to]: [f64; 2], edge: f64, y: f64) -> [Point; 4] {
    [(from, edge), (from, y), (to, y), (to, edge)].map(|(x, level)| Point::new(x, level))
}
