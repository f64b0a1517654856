//! Lays out the visible part of a chart. This takes time in proportion to what is visible.

use std::collections::BTreeMap;

use glassraft_base::Micros;
use glassraft_explanation::sequence::{
    Arrow, Chart, Content, Fault, Party, Remark, SLANT_EM, WAIT_EM,
};

use crate::texts::{duration, sequence};
use crate::ui::cluster::views::geometry::{Area, Point};
use crate::ui::cluster::views::message::Look;
use crate::ui::cluster::views::text_width::{bold_em, text_em};
use crate::words;

use super::excerpt::{Excerpt, Sheet};
use super::figures::{
    BAND_LETTERS, Band, Drawing, End, Line, PhaseBand, Sign, SignKind, Stretch, chip_width,
};
use super::label_placement::{Room, Side};
use super::labelling::{self, Naming};
use super::labels::{Figure, Label};
use super::layout::Layout;
use super::wording::{self, Tone};

/// The maximum number of arrows. The oldest are left out, and a notice says how many.
const MAX_ARROWS: usize = 400;

/// The maximum number of arrows that enter from the left on one link. A connection that waits behind a partition holds
/// dozens of messages, whose arrows would merge into a wedge.
const MAX_BACKLOG: usize = 3;

/// Long lines are cut this far outside of the visible part, in px.
const BEYOND_PX: f64 = 4_096.0;

struct Drafter<'a> {
    sheet: &'a Sheet<'a>,
    layout: &'a Layout,
    excerpt: &'a Excerpt,
    drawing: Drawing,
}

pub(super) fn draw(
    chart: &Chart,
    layout: &Layout,
    excerpt: &Excerpt,
    naming: Naming<'_>,
) -> Drawing {
    let Excerpt { inner, outer, .. } = excerpt;
    let in_em = outer.start / layout.em..outer.end / layout.em;
    let points = chart.axis.around(&in_em, excerpt.scale, excerpt.events);
    let (Some(first), Some(last)) = (points.clone().next(), points.clone().next_back()) else {
        return Drawing::default();
    };
    let sheet = &Sheet {
        chart,
        layout,
        excerpt,
        events: first.first..(last.last + 1).min(excerpt.events),
        inner: inner.start - excerpt.origin..inner.end - excerpt.origin,
    };
    let mut drafter = Drafter {
        sheet,
        layout,
        excerpt,
        drawing: Drawing::default(),
    };
    drafter.lanes();
    let left_out = drafter.arrows();
    for (event, note) in sheet
        .notes()
        .filter(|(event, _)| chart.arrow(*event).is_none())
    {
        if let Some(at) = sheet.place_of(event, note) {
            drafter.mark(event, at, note.party, &note.remark);
        }
    }
    drafter.drawing.room = drafter.room();
    drafter.phases();
    for point in points.filter(|point| point.waited.is_some()) {
        let ended = point.waited.map(|waited| (point.first, waited));
        drafter.band(sheet.px(point.start()) - sheet.fixed(WAIT_EM), ended);
    }
    if excerpt.is_waiting && last.last + 1 >= excerpt.events {
        drafter.band(sheet.px(last.end()), None);
    }
    drafter.notice(left_out);
    labelling::label(sheet, &mut drafter.drawing, naming);
    drafter.end_at_entries();
    let mut drawing = drafter.drawing;
    drawing.told.sort_by_key(|(event, _)| *event);
    drawing.told.dedup_by_key(|(event, _)| *event);
    drawing
}

impl Drafter<'_> {
    fn lanes(&mut self) {
        let far_right = self.excerpt.outer.end - self.excerpt.origin;
        for party in &self.layout.lanes {
            let Some(y) = self.layout.y(*party) else {
                continue;
            };
            let stretch = |since, state, term, from: f64| Stretch {
                party: *party,
                since,
                state,
                term,
                x: from.max(-BEYOND_PX)..far_right,
                y,
            };
            let Party::Node(node) = *party else {
                self.drawing.growing.push(stretch(0, None, 0, -BEYOND_PX));
                continue;
            };
            let spans = self.sheet.chart.spans(node, self.sheet.events.clone());

            for (place, span) in spans.iter().enumerate() {
                let at = Point::new(self.sheet.x(span.since), y);
                // The first span reaches into the margin.
                let is_first = self
                    .sheet
                    .chart
                    .axis
                    .first()
                    .is_some_and(|of| span.since <= of.last);
                let from = if is_first { -BEYOND_PX } else { at.x };
                let mut part = stretch(span.since, Some(span.state), span.term, from);
                match spans.get(place + 1) {
                    Some(next) => {
                        part.x.end = self.sheet.x(next.since);
                        self.drawing.stretches.push(part);
                    }
                    None => self.drawing.growing.push(part),
                }
                if at.x - chip_width(span.term, self.layout.chip()) / 2.0 < self.sheet.inner.start {
                    continue;
                }
                let chip = span.enters_term.then_some(SignKind::Term(span.term));
                if let Some(kind) = chip.or(span.stops.then_some(SignKind::Crash)) {
                    let event = span.since;
                    self.drawing.signs.push(Sign { event, at, kind });
                }
                self.tell(span.since, at);
            }
        }
    }

    fn tell(&mut self, event: u64, at: Point) {
        if self.sheet.inner.contains(&at.x) {
            self.drawing.told.push((event, at));
        }
        if self.sheet.is_current(event) {
            self.drawing.ring.get_or_insert(at);
        }
    }

    /// Returns the number of the oldest messages for which there is no room.
    fn arrows(&mut self) -> usize {
        let mut all: Vec<_> = self.sheet.chart.arrows(self.sheet.events.clone()).collect();
        let thinned = self.thin_backlogs(&mut all);
        let left_out = all.len().saturating_sub(MAX_ARROWS);
        // A step that begins with a message's arrival is about that message, and not about the replies.
        let ends_now = |arrow: &Arrow| arrow.end.is_some_and(|end| self.sheet.is_current(end));
        let is_arrival =
            |(sent, arrow): &(u64, &Arrow)| ends_now(arrow) && !self.sheet.is_current(*sent);
        let has_arrival = all.iter().any(is_arrival);
        for (sent, arrow) in &all[left_out..] {
            let Some(mut line) = self.line(*sent, arrow) else {
                continue;
            };
            line.is_current = if has_arrival {
                arrow.end.is_some_and(|end| self.sheet.is_current(end))
            } else {
                self.sheet.is_current(*sent)
            };
            if line.is_current && !self.sheet.is_current(*sent) && !arrow.is_lost {
                let y = self.layout.y(arrow.to).unwrap_or(line.to.y);
                self.drawing.ring = Some(Point { y, ..line.to });
            }
            line.is_current |= self.excerpt.stressed.contains(sent);
            line.is_pale &= !line.is_current;
            match line.end {
                End::UnderWay => self.drawing.flying.push(line),
                _ => self.drawing.lines.push(line),
            }
        }
        thinned + left_out
    }

    /// Keeps only the newest arrow of each backlog, and returns how many others there were.
    fn thin_backlogs(&self, arrows: &mut Vec<(u64, &Arrow)>) -> usize {
        let enters = |sent: u64, arrow: &Arrow| {
            let end = arrow.end.filter(|end| *end < self.excerpt.events);
            let is_seen = end.is_none_or(|end| {
                self.sheet.x(end) > self.sheet.inner.start && !self.sheet.is_current(end)
            });
            is_seen && self.sheet.x(sent) < self.sheet.inner.start
        };
        let mut backlogs = BTreeMap::<_, usize>::new();
        for (_, arrow) in arrows.iter().filter(|(sent, arrow)| enters(*sent, arrow)) {
            *backlogs.entry((arrow.from, arrow.to)).or_default() += 1;
        }
        // A few messages under way are what any busy link has.
        backlogs.retain(|_, count| *count > MAX_BACKLOG);
        let before = arrows.len();
        arrows.retain(|(sent, arrow)| {
            let backlog = backlogs.get_mut(&(arrow.from, arrow.to));
            backlog.filter(|_| enters(*sent, arrow)).is_none_or(|left| {
                *left -= 1;
                *left == 0
            })
        });
        before - arrows.len()
    }

    fn line(&self, sent: u64, arrow: &Arrow) -> Option<Line> {
        let layout = self.layout;
        let start = layout.y(arrow.from)?;
        let goal = layout.y(arrow.to)?;
        let end = match arrow.end.filter(|end| *end < self.excerpt.events) {
            Some(event) if arrow.is_lost => End::Lost(event),
            Some(event) => End::Arrives(event),
            None => End::UnderWay,
        };
        let x = self.sheet.x(sent);
        let slant = self.sheet.fixed(SLANT_EM);
        let edge = layout.thickness() / 2.0 + 1.0;
        let (to_x, short) = match end {
            End::Arrives(_) if arrow.to.is_client() => (x + slant, 1.0),
            End::Arrives(event) => (self.sheet.x(event), edge),
            End::Lost(event) if self.sheet.x(event) == x => (x + slant, layout.pitch * 0.36),
            End::Lost(event) => (self.sheet.x(event), layout.pitch * 0.36),
            End::UnderWay => (x, edge),
        };
        // A program may send a message to itself, which goes round below its lane.
        let down = if goal < start { -1.0 } else { 1.0 };
        let mut from = if arrow.from.is_client() {
            Point::new(x - slant, start)
        } else {
            Point::new(x, start + down * edge)
        };
        let mut to = Point::new(to_x, goal - down * short);
        if start == goal {
            to.y = from.y;
        }
        if from.x < -BEYOND_PX && end != End::UnderWay && to.x > 0.0 {
            from = from.toward(to, (-BEYOND_PX - from.x) / (to.x - from.x));
        }
        Some(Line {
            sent,
            from,
            to,
            tone: Tone::of(arrow, self.excerpt.system),
            is_outside_raft: matches!(arrow.content, Content::Packet(packet) if packet.label != 0),
            end,
            is_current: false,
            is_pale: arrow.is_moot && end != End::UnderWay || self.excerpt.aside.contains(&sent),
        })
    }

    /// The room between the arrows, chips, bars and crosses.
    fn room(&self) -> Room {
        let em = self.layout.em;
        let drawing = &self.drawing;
        // Of a message under way, only the direction is known.
        let ahead = |line: &Line| Point::new(line.from.x + em * 3.0, line.to.y);
        let done = drawing.lines.iter().map(|line| (line.from, line.to));
        let flying = drawing.flying.iter().map(|line| (line.from, ahead(line)));
        let inner = &self.sheet.inner;
        let bounds = Area {
            x: inner.start,
            y: 0.0,
            width: inner.end - inner.start,
            height: self.layout.bottom,
        };
        let mut room = Room::new(bounds, done.chain(flying).collect());
        let chip = self.layout.chip();
        for sign in &drawing.signs {
            match sign.kind {
                SignKind::Term(term) => room.take(sign.at, chip_width(term, chip), chip),
                _ => room.take(sign.at, em * 0.4, chip),
            }
        }
        for line in &drawing.lines {
            if matches!(line.end, End::Lost(_)) {
                room.take(line.to, em * 0.7, em * 0.7);
            }
        }
        room
    }

    /// The title of the present phase gets its room first. A title stands at the beginning of its band, so that it stays
    /// there as the band grows.
    fn phases(&mut self) {
        let Sheet {
            chart,
            layout,
            excerpt,
            ref inner,
            ..
        } = *self.sheet;
        let em = layout.em;
        let phases = &excerpt.phases;
        let places = phases.places(&chart.axis, excerpt.scale, excerpt.events);
        let visible = |x: f64| {
            (x * em - excerpt.origin).clamp(
                excerpt.outer.start - excerpt.origin,
                excerpt.outer.end - excerpt.origin,
            )
        };
        let bands = phases
            .stages
            .iter()
            .zip(places)
            .enumerate()
            .map(|(place, (own, x))| PhaseBand {
                stage: own.stage,
                since: own.at,
                x: visible(x.start)..visible(x.end),
                is_present: phases.present == Some(place),
                title: None,
            });
        let mut bands = Vec::from_iter(bands.filter(|band| !band.x.is_empty()));
        let mut by_importance = Vec::from_iter(&mut bands);
        by_importance.sort_by_key(|band| !band.is_present);
        for band in by_importance {
            let font = layout.font(BAND_LETTERS);
            let width = bold_em(words::phases::title(band.stage)) * font;
            let start = band.x.start.max(inner.start);
            let x = (start + 0.4 * em + width / 2.0).min(start.midpoint(band.x.end));
            // The titles of narrow bands take turns in two rows.
            let rows = [0.9 * font, 2.0 * font];
            let places = [Side::Middle, Side::Near]
                .map(|side| side.places(x, &rows, width, em))
                .concat();
            band.title = self
                .drawing
                .room
                .take_first(Area::around(Point::default(), width, font), &places);
        }
        self.drawing.phases = bands;
    }

    fn band(&mut self, start: f64, ended: Option<(u64, Micros)>) {
        let layout = self.layout;
        let width = self.sheet.fixed(WAIT_EM);
        let inset = self.sheet.fixed(0.85);
        let font = layout.font(BAND_LETTERS * self.excerpt.scale.fixed.max(0.75));
        // A wait that goes on needs the room of its longest label.
        let text = duration(ended.map_or(999_000, |(_, waited)| waited));
        let area = Area::around(Point::default(), (text_em(&text) + 0.4) * font, font);
        // If waits follow each other closely, every second one has its label at its top.
        let places = Side::Middle.places(
            start + width / 2.0,
            &[layout.foot(), layout.top() + font * 0.6, font],
            area.width,
            font,
        );
        let place = self.drawing.room.take_first(area, &places);
        let until = ended.map_or(self.excerpt.events, |(event, _)| event);
        self.drawing.bands.push(Band {
            since: self
                .sheet
                .chart
                .axis
                .last_of(until)
                .map_or(0, |point| point.last),
            ended,
            x: start + inset..start + width - inset,
            label: place.map(|at| (at, font)),
        });
    }

    /// Says how many messages are not drawn.
    fn notice(&mut self, left_out: usize) {
        if left_out == 0 {
            return;
        }
        let figure = Figure::Words(sequence::left_out(left_out).text(), "left-out");
        let area = figure.area(self.layout);
        let at = Point::new(
            self.sheet.inner.start + area.width / 2.0,
            self.layout.foot() - area.height,
        );
        self.drawing.room.take(at, area.width, area.height);
        self.drawing.labels.push(Label {
            event: 0,
            figure,
            at,
            is_current: false,
        });
    }

    /// Lets an arrow end at the entry or the value that it has brought, whose outline then takes the place of the ring.
    fn end_at_entries(&mut self) {
        let on_lanes = self
            .drawing
            .labels
            .iter()
            .filter(|label| matches!(label.figure, Figure::Entry(_) | Figure::Value(_)));
        for label in on_lanes {
            let size = label.figure.area(self.layout);
            let area = Area::around(label.at, size.width, size.height);
            let covers = |point: &Point| area.overlaps(&Area::around(*point, 1.0, 1.0));
            for line in self
                .drawing
                .lines
                .iter_mut()
                .filter(|line| covers(&line.to))
            {
                line.to.y = if line.from.y < area.y {
                    area.y
                } else {
                    area.bottom()
                };
            }
            self.drawing.ring.take_if(|ring| covers(ring));
        }
    }

    /// Marks the place of a note that belongs to no arrow.
    fn mark(&mut self, event: u64, at: Point, party: Party, remark: &Remark) {
        let kind = match remark {
            Remark::Network(fault) => {
                let is_cut = matches!(fault, Fault::Cut | Fault::Partition(_));
                let kind = SignKind::Network { is_cut };
                self.drawing.signs.push(Sign { event, at, kind });
                self.drawing.told.push((event, at));
                return;
            }
            // The arrow of the vote stands for its count, which therefore needs no sign.
            Remark::Votes { .. } => return,
            _ => party.is_client().then(|| SignKind::Dot {
                is_failure: wording::look(remark) == Some(Look::Refusal),
            }),
        };
        let sign = kind.map(|kind| Sign { event, at, kind });
        self.drawing.signs.extend(sign);
        self.tell(event, at);
    }
}
