//! A whole test of a lab, with the lanes, chips and bars of the Sequence view, but along an even axis of time.

use glassraft_traces::{Finding, Lane, Mark, Overview, Period};
use yew::prelude::*;

use crate::texts::{duration, trace};
use crate::ui::cluster::views::lab_trace::{moved, path, text};
use crate::ui::cluster::views::text_width::bold_em;
use crate::ui::shared::widgets::px;

use super::lab_trace::{lane_class, term_chip};

/// The room for the names of the nodes, for half a chip, for the pins of the findings and for the times, in px.
const LEFT: f64 = 36.0;
const HALF_CHIP: f64 = 14.0;
const TOP: f64 = 20.0;
const BOTTOM: f64 = 18.0;

/// The distance between two lanes, and how far each lies below the top of its row.
const PITCH: f64 = 40.0;
const LANE: f64 = 23.0;

/// The width of a slice of time.
const SLICE: f64 = 2.0;

/// The size of the letters.
const EM: f64 = 12.0;

/// The least distance between two numbers on a lane, which leaves its colour in sight, and between two times.
const NUMBER_GAP: f64 = 84.0;
const TICK_GAP: f64 = 70.0;

/// The most ticks on the axis. With more, it would need digits that durations do not show.
const MAX_TICKS: f64 = 14.0;

/// An overview at a width. An element with `data-line` stands for exactly that line.
#[derive(Clone, Copy)]
pub(crate) struct OverviewLayout<'a> {
    pub(crate) overview: &'a Overview,
    pub(crate) width: f64,
}

#[expect(
    clippy::cast_possible_truncation,
    reason = "only whole slices, rows and ticks count"
)]
impl OverviewLayout<'_> {
    /// How many slices fit into a width.
    pub(crate) fn slices(width: f64) -> u32 {
        ((width - LEFT - HALF_CHIP) / SLICE) as u32
    }

    /// The line to which a point leads.
    pub(crate) fn line_at(self, x: f64, y: f64) -> Option<u32> {
        let slice = (x - LEFT) / self.span() * self.overview.ends.len() as f64;
        self.overview
            .line_near(((y - TOP) / PITCH) as usize, slice as usize)
    }

    pub(crate) fn draw(self, findings: &[Finding], line: u32) -> Html {
        let lanes = self.overview.lanes.iter().enumerate();
        let mut parts = vec![self.axis()];
        let now = self.x(self.overview.slice_of(line));
        parts.push(path(
            "cursor",
            format!("M{now:.1} {}V{}", TOP - 4.0, self.bottom()),
        ));
        parts.extend(lanes.map(|(node, lane)| moved(0.0, y(node), self.lane(node, lane))));
        // The first finding lies on top.
        parts.extend(findings.iter().rev().map(|found| self.pin(found)));
        html! {
            <svg class="sequence" width={px(self.width)} height={px(self.bottom() + BOTTOM)} aria-hidden="true">
                { Html::from_iter(parts) }
            </svg>
        }
    }

    fn span(self) -> f64 {
        (self.width - LEFT - HALF_CHIP).max(1.0)
    }

    fn x(self, slice: usize) -> f64 {
        LEFT + self.span() * slice as f64 / self.overview.ends.len() as f64
    }

    fn bottom(self) -> f64 {
        TOP + PITCH * self.overview.lanes.len() as f64
    }

    fn axis(self) -> Html {
        let tick = |at_us: u64| {
            let x = LEFT + self.span() * at_us as f64 / self.overview.duration_us.max(1) as f64;
            let label = if at_us == 0 {
                "0".to_owned()
            } else {
                duration(at_us)
            };
            let middle = x.min(self.width - bold_em(&label) * EM / 2.0);
            [
                path(
                    "grid-line",
                    format!("M{x:.1} {TOP}V{}", self.bottom() + 2.0),
                ),
                text("remark quiet", middle, self.bottom() + 10.0, &label),
            ]
        };
        let times = self
            .overview
            .ticks_us((self.span() / TICK_GAP).min(MAX_TICKS) as u64);
        times
            .first()
            .map(|_| 0)
            .into_iter()
            .chain(times)
            .flat_map(tick)
            .collect()
    }

    fn lane(self, node: usize, lane: &Lane) -> Html {
        let mut parts = vec![text("remark node-number", 12.0, 0.0, &format!("n{node}"))];
        for (place, (from, role)) in lane.roles.iter().enumerate() {
            let until = lane
                .roles
                .get(place + 1)
                .map_or(self.overview.ends.len(), |next| next.0);
            parts.push(path(
                lane_class(*role),
                format!("M{:.1} 0H{:.1}", self.x(*from), self.x(until)),
            ));
        }
        parts.push(self.marks("notch", &lane.terms, "m0 -5v10"));
        parts.extend(
            lane.unreachable
                .iter()
                .map(|it| self.band("unreachable", it)),
        );
        parts.extend(
            lane.open_handlers
                .iter()
                .map(|it| self.band("unanswered", it)),
        );
        parts.extend([
            self.marks("rejections", &lane.rejections, "m0 8v7"),
            self.marks("commits", &lane.commits, "m0 12h0.1"),
            self.marks("exchange", &lane.applies, "m-3.5 -17h7l-3.5 6z"),
        ]);
        for mark in self.numbered_terms(lane) {
            let chip = u64::try_from(mark.value).map(|term| term_chip(term, 17.0));
            parts.push(leading_to(
                mark.line,
                self.x(mark.slice),
                chip.unwrap_or_default(),
            ));
        }
        parts.push(self.marks("crash", &lane.crashes, "m0 -10v20"));
        parts.extend(self.indexes(&lane.applies));
        parts.extend(lane.open_handlers.iter().filter_map(|it| self.waited(it)));
        Html::from_iter(parts)
    }

    /// One path with the same shape at each mark.
    fn marks(self, class: &'static str, marks: &[Mark], shape: &str) -> Html {
        let one = |mark: &Mark| format!("M{:.1} 0{shape}", self.x(mark.slice));
        path(class, marks.iter().map(one).collect())
    }

    /// The terms that have room for a chip. Of several that begin close together, the last gets the chip, because it is the one that lasts.
    fn numbered_terms(self, lane: &Lane) -> Vec<Mark> {
        let is_clear = |term: &Mark| {
            let mut bars = lane.crashes.iter().map(|crash| self.x(crash.slice));
            bars.all(|bar| (bar - self.x(term.slice)).abs() > HALF_CHIP)
        };
        let mut kept: Vec<Mark> = lane.terms.iter().rev().copied().filter(is_clear).collect();
        kept.dedup_by(|mark, later| self.x(later.slice) - self.x(mark.slice) < NUMBER_GAP);
        kept
    }

    /// The index behind each apply that has room for it.
    fn indexes(self, applies: &[Mark]) -> impl Iterator<Item = Html> {
        applies.iter().enumerate().filter_map(move |(place, mark)| {
            let index = mark.value.to_string();
            let start = self.x(mark.slice) + 5.0;
            let width = bold_em(&index) * EM;
            let next = applies
                .get(place + 1)
                .map_or(self.width, |it| self.x(it.slice) - 10.0);
            (start + width <= next).then(|| {
                leading_to(
                    mark.line,
                    start + width / 2.0,
                    text("index", 0.0, -14.5, &index),
                )
            })
        })
    }

    fn band(self, class: &'static str, period: &Period) -> Html {
        let from = self.x(period.slices.0);
        let to = self.x(period.slices.1 + 1);
        html! { <rect {class} x={px(from)} y="-11" width={px(to - from)} height="22" rx="4" /> }
    }

    /// The longest label that fits into the band of an open handler.
    fn waited(self, period: &Period) -> Option<Html> {
        let from = self.x(period.slices.0);
        let to = self.x(period.slices.1 + 1);
        // Rounded down, as in the checker's sentence about the same wait.
        let unit_us = match period.longest_us {
            0..1_000_000 => 1_000,
            1_000_000..10_000_000 => 100_000,
            _ => 1_000_000,
        };
        let time = duration(period.longest_us / unit_us * unit_us);
        let mut labels = [trace::open_for(&time).text(), time].into_iter();
        let label = labels.find(|it| bold_em(it) * EM + 2.0 * HALF_CHIP < to - from)?;
        Some(leading_to(
            period.line,
            from.midpoint(to),
            text("remark fails", 0.0, 0.0, &label),
        ))
    }

    fn pin(self, found: &Finding) -> Html {
        let (class, sign) = if found.is_possibility {
            ("pin possible", "?")
        } else {
            ("pin", "!")
        };
        let content = html! {
            <g {class} data-testid="trace-pin"><title>{ &found.text }</title><circle cy="9" r="8" />{ text("", 0.0, 9.0, sign) }</g>
        };
        leading_to(
            found.line,
            self.x(self.overview.slice_of(found.line)),
            content,
        )
    }
}

fn y(node: usize) -> f64 {
    TOP + PITCH * node as f64 + LANE
}

fn leading_to(line: u32, x: f64, content: Html) -> Html {
    html! { <g data-line={line.to_string()} transform={format!("translate({x:.1})")}>{ content }</g> }
}
