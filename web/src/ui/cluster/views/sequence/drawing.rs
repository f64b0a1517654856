//! Lays out the visible part of a chart. This takes time in proportion to what is visible.

use std::collections::BTreeMap;
use std::ops::Range;

use glassraft_base::Micros;
use glassraft_explanation::sequence::{
    Arrow, Chart, Content, Extent, Fault, Note, Party, Remark, SLANT_EM, Scale, WAIT_EM,
};
use glassraft_world::SystemKind;

use crate::texts::{Voice, duration};
use crate::ui::cluster::views::geometry::Point;
use crate::ui::cluster::views::text_width::text_em;
use crate::words::KnownKeys;

use super::figures::{
    BAND_LETTERS, Band, Drawing, End, Label, Line, Sign, SignKind, Stretch, chip_width,
};
use super::in_flight::WAITS_BETWEEN;
use super::label_placement::{LabelRequest, Room, Side};
use super::layout::Layout;
use super::named_values::{Mention, has_value};
use super::wording::{self, Tone};

/// The maximum number of arrows. The oldest are left out, and the legend says how many.
const MAX_ARROWS: usize = 400;

/// The maximum number of arrows that enter from the left on one link. A connection that waits behind a partition holds
/// dozens of messages, whose arrows would merge into a wedge.
const MAX_BACKLOG: usize = 3;

/// The maximum number of notes that are offered a place. Those of the lowest rank are left out.
const MAX_LABELS: usize = 48;

/// From this rank on, a label is left out rather than crossed by an arrow.
const MINOR: u8 = 3;

/// Lanes that are closer than this have labels only above them, since a label between two could otherwise belong to either.
const TWO_ROWS_EM: f64 = 3.9;

/// Long lines are cut this far outside of the visible part, in px.
const BEYOND_PX: f64 = 4_096.0;

/// What is drawn of a chart. A drawing is renewed only if this changes.
#[derive(Clone, PartialEq)]
pub(super) struct Excerpt {
    /// The places that are certainly visible, in px from the beginning of the chart.
    pub(super) inner: Range<f64>,
    /// The places that may be visible, in px from the beginning of the chart.
    pub(super) outer: Range<f64>,
    /// The place from which the drawing counts. Browsers lose precision with large coordinates.
    pub(super) origin: f64,
    pub(super) scale: Scale,
    /// The number of events that may be drawn.
    pub(super) events: u64,
    /// The events of the step that is emphasised.
    pub(super) current: Option<Range<u64>>,
    /// Whether the diagram ends in a long wait.
    pub(super) is_waiting: bool,
    /// The values that the text beside the diagram names.
    pub(super) mentions: Vec<Mention>,
    /// The lengths with which labels may show their keys.
    pub(super) key_lengths: &'static [usize],
    pub(super) known_keys: KnownKeys,
    pub(super) voice: Voice,
    pub(super) system: SystemKind,
}

struct Drafter<'a> {
    chart: &'a Chart,
    layout: &'a Layout,
    excerpt: &'a Excerpt,
    /// The events that may be visible.
    events: Range<u64>,
    /// The places that are certainly visible, from the origin.
    inner: Range<f64>,
    drawing: Drawing,
}

pub(super) fn draw(chart: &Chart, layout: &Layout, excerpt: &Excerpt) -> Drawing {
    let Excerpt { inner, outer, .. } = excerpt;
    let in_em = outer.start / layout.em..outer.end / layout.em;
    let points = chart.axis.around(&in_em, excerpt.scale, excerpt.events);
    let (Some(first), Some(last)) = (points.clone().next(), points.clone().next_back()) else {
        return Drawing::default();
    };
    let mut drafter = Drafter {
        chart,
        layout,
        excerpt,
        events: first.first..(last.last + 1).min(excerpt.events),
        inner: inner.start - excerpt.origin..inner.end - excerpt.origin,
        drawing: Drawing::default(),
    };
    drafter.lanes();
    drafter.arrows();
    let mut room = drafter.room();
    for point in points.filter(|point| point.waited.is_some()) {
        let end = drafter.px(point.start());
        let ended = point.waited.map(|waited| (point.first, waited));
        drafter.band(end - drafter.fixed(WAIT_EM), ended, &mut room);
    }
    if excerpt.is_waiting && last.last + 1 >= excerpt.events {
        drafter.band(drafter.px(last.end()), None, &mut room);
    }
    drafter.notes(&mut room);
    drafter.drawing.told.sort_by_key(|(event, _)| *event);
    drafter.drawing.told.dedup_by_key(|(event, _)| *event);
    drafter.drawing
}

impl Drafter<'_> {
    fn px(&self, extent: Extent) -> f64 {
        self.excerpt.scale.of(extent) * self.layout.em - self.excerpt.origin
    }

    fn fixed(&self, em: f64) -> f64 {
        em * self.excerpt.scale.fixed * self.layout.em
    }

    fn x(&self, event: u64) -> f64 {
        self.px(self.chart.axis.x(event))
    }

    fn is_current(&self, event: u64) -> bool {
        let current = self.excerpt.current.as_ref();
        current.is_some_and(|step| step.contains(&event))
    }

    fn lanes(&mut self) {
        let far_right = self.excerpt.outer.end - self.excerpt.origin;
        for party in &self.layout.lanes {
            let Some(y) = self.layout.y(*party) else {
                continue;
            };
            let stretch = |since, state, from: f64| Stretch {
                party: *party,
                since,
                state,
                x: from.max(-BEYOND_PX)..far_right,
                y,
            };
            let Party::Node(node) = *party else {
                self.drawing.growing.push(stretch(0, None, -BEYOND_PX));
                continue;
            };
            let spans = self.chart.spans(node, self.events.clone());
            let mut first_term = None;
            for (place, span) in spans.iter().enumerate() {
                let at = Point::new(self.x(span.since), y);
                // The first span reaches into the margin.
                let is_first = self
                    .chart
                    .axis
                    .first()
                    .is_some_and(|of| span.since <= of.last);
                let from = if is_first { -BEYOND_PX } else { at.x };
                let mut part = stretch(span.since, Some(span.state), from);
                match spans.get(place + 1) {
                    Some(next) => {
                        part.x.end = self.x(next.since);
                        self.drawing.stretches.push(part);
                    }
                    None => self.drawing.growing.push(part),
                }
                if at.x - chip_width(span.term, self.layout.chip()) / 2.0 < self.inner.start {
                    first_term = if span.term > 0 {
                        Some((node, span.term))
                    } else {
                        None
                    };
                    continue;
                }
                let chip = span.enters_term.then_some(SignKind::Term(span.term));
                if let Some(kind) = chip.or(span.stops.then_some(SignKind::Crash)) {
                    let event = span.since;
                    self.drawing.signs.push(Sign { event, at, kind });
                }
                self.tell(span.since, at);
            }
            self.drawing.first_terms.extend(first_term);
        }
    }

    fn tell(&mut self, event: u64, at: Point) {
        if self.inner.contains(&at.x) {
            self.drawing.told.push((event, at));
        }
        if self.is_current(event) {
            self.drawing.ring.get_or_insert(at);
        }
    }

    fn arrows(&mut self) {
        let mut all: Vec<_> = self.chart.arrows(self.events.clone()).collect();
        let thinned = self.thin_backlogs(&mut all);
        let left_out = all.len().saturating_sub(MAX_ARROWS);
        self.drawing.left_out = thinned + left_out;
        // A step that begins with a message's arrival is about that message, and not about the replies.
        let ends_now = |arrow: &Arrow| arrow.end.is_some_and(|end| self.is_current(end));
        let is_arrival = |(sent, arrow): &(u64, &Arrow)| ends_now(arrow) && !self.is_current(*sent);
        let has_arrival = all.iter().any(is_arrival);
        for (sent, arrow) in &all[left_out..] {
            let Some(mut line) = self.line(*sent, arrow) else {
                continue;
            };
            line.is_current = if has_arrival {
                arrow.end.is_some_and(|end| self.is_current(end))
            } else {
                self.is_current(*sent)
            };
            if line.is_current && !self.is_current(*sent) && !arrow.is_lost {
                let y = self.layout.y(arrow.to).unwrap_or(line.to.y);
                self.drawing.ring = Some(Point { y, ..line.to });
            }
            let is_visible = line.end == End::UnderWay || line.to.x > self.inner.start;
            if is_visible && let Some(name) = wording::name(self.excerpt.voice, arrow) {
                self.drawing.name(line.tone, name);
            }
            match line.end {
                End::UnderWay => self.drawing.flying.push(line),
                _ => self.drawing.lines.push(line),
            }
        }
    }

    /// Keeps only the newest arrow of each backlog, and returns how many others there were.
    fn thin_backlogs(&self, arrows: &mut Vec<(u64, &Arrow)>) -> usize {
        let enters = |sent: u64, arrow: &Arrow| {
            let end = arrow.end.filter(|end| *end < self.excerpt.events);
            let is_seen =
                end.is_none_or(|end| self.x(end) > self.inner.start && !self.is_current(end));
            is_seen && self.x(sent) < self.inner.start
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
        let x = self.x(sent);
        let slant = self.fixed(SLANT_EM);
        let edge = layout.thickness() / 2.0 + 1.0;
        let (to_x, short) = match end {
            End::Arrives(_) if arrow.to.is_client() => (x + slant, 1.0),
            End::Arrives(event) => (self.x(event), edge),
            End::Lost(event) if self.x(event) == x => (x + slant, layout.pitch * 0.36),
            End::Lost(event) => (self.x(event), layout.pitch * 0.36),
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
            tone: Tone::of(arrow),
            is_outside_raft: matches!(arrow.content, Content::Packet(packet) if packet.label != 0),
            end,
            is_current: false,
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
        let bounds = (self.inner.clone(), 0.0..self.layout.bottom + em * 0.5);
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

    fn band(&mut self, start: f64, ended: Option<(u64, Micros)>, room: &mut Room) {
        let width = self.fixed(WAIT_EM);
        let inset = self.fixed(0.85);
        let font = self
            .layout
            .font(BAND_LETTERS * self.excerpt.scale.fixed.max(0.75));
        // A wait that goes on needs the room of its longest label.
        let text = duration(ended.map_or(999_000, |(_, waited)| waited));
        let request = LabelRequest {
            x: start + width / 2.0,
            rows: &[self.layout.em * 0.75],
            font,
            is_bold: false,
            side: Side::Middle,
            max_crossings: usize::MAX,
        };
        // If waits follow each other closely, every second one has its label at its foot.
        let rows = &[self.layout.bottom - self.layout.em * 0.15];
        let place = room
            .place(&text, &request)
            .or_else(|| room.place(&text, &LabelRequest { rows, ..request }));
        let until = ended.map_or(self.excerpt.events, |(event, _)| event);
        self.drawing.bands.push(Band {
            since: self.chart.axis.last_of(until).map_or(0, |point| point.last),
            ended,
            x: start + inset..start + width - inset,
            label: place.map(|at| (at, font)),
        });
    }

    fn notes(&mut self, room: &mut Room) {
        let mut candidates = Vec::new();
        for (event, note) in self.chart.notes(self.events.clone()).rev() {
            let is_replaced = note.until.is_some_and(|until| until < self.excerpt.events);
            if is_replaced {
                continue;
            }
            let Some(y) = self.layout.y(note.party) else {
                continue;
            };
            let arrow = self.chart.arrow(event);
            let slant = match arrow.filter(|of| of.content == Content::Client) {
                Some(of) if of.to.is_client() => self.fixed(SLANT_EM),
                Some(_) => -self.fixed(SLANT_EM),
                None => 0.0,
            };
            let at = Point::new(self.x(event) + slant, y);
            if arrow.is_none() {
                self.mark(event, at, note.party, &note.remark);
            }
            if self.inner.contains(&at.x) {
                candidates.push((wording::rank(note.party, &note.remark), event, at, note));
            }
        }
        // A message that has been under way since before the left edge says there what it carries.
        for line in self
            .drawing
            .flying
            .iter()
            .filter(|line| line.from.x < self.inner.start)
        {
            let carried = self.chart.notes(line.sent..line.sent + 1).next();
            if let Some((event, note)) =
                carried.filter(|(_, of)| wording::class(&of.remark) == "carried")
            {
                let x = self.inner.start + self.layout.em;
                let at = Point::new(x, line.from.toward(line.to, WAITS_BETWEEN.0).y);
                candidates.push((1, event, at, note));
            }
        }
        candidates.sort_by_key(|(rank, ..)| *rank);
        let excerpt = self.excerpt;
        for mention in excerpt.mentions.iter().filter(|mention| !mention.is_held) {
            let value = Some(&*mention.value);
            let mut own = candidates
                .iter()
                .filter(|(.., note)| has_value(&note.remark, &mention.value));
            if !own.any(|(_, event, at, note)| self.label(*event, *at, note, (0, value), room)) {
                self.recall(mention, room);
            }
        }
        candidates.truncate(MAX_LABELS);
        for (rank, event, at, note) in candidates {
            if self.drawing.labels.iter().all(|label| label.event != event) {
                self.label(event, at, note, (rank, None), room);
            }
        }
        self.drawing.labels.sort_by_key(|label| label.event);
    }

    /// Repeats the newest label of a named value at the left edge, if the diagram has scrolled past it.
    fn recall(&mut self, mention: &Mention, room: &mut Room) {
        let mut notes = self.chart.notes(mention.event..mention.event + 1);
        let Some((event, note)) = notes
            .next()
            .filter(|(event, _)| self.x(*event) < self.inner.start + self.fixed(SLANT_EM))
        else {
            return;
        };
        let Some(y) = self.layout.y(note.party) else {
            return;
        };
        let em = self.layout.em;
        let class = wording::class(&note.remark);
        let rows = self.rows(y, note.party, &note.remark);
        let Excerpt { voice, system, .. } = *self.excerpt;
        let texts = wording::naming(voice, system, &note.remark, &mention.value);
        let label = texts.into_iter().find_map(|said| {
            let text = format!("← {said}");
            let request = |side| LabelRequest {
                x: self.inner.start + (text_em(&text) * 0.55 + 0.3) * em,
                rows: &rows,
                font: em,
                is_bold: true,
                side,
                max_crossings: usize::MAX,
            };
            let mut sides = [Side::Middle, Side::Right].into_iter();
            let at = sides.find_map(|side| room.place(&text, &request(side)))?;
            Some(Label {
                event,
                text,
                class,
                at,
            })
        });
        self.drawing.labels.extend(label);
    }

    /// Gives a note the longest label that has room, and returns whether there is one. It has to include `value`.
    fn label(
        &mut self,
        event: u64,
        at: Point,
        note: &Note,
        (rank, value): (u8, Option<&str>),
        room: &mut Room,
    ) -> bool {
        let class = wording::class(&note.remark);
        let request = LabelRequest {
            x: at.x,
            rows: &self.rows(at.y, note.party, &note.remark),
            font: self.layout.em,
            is_bold: !matches!(class, "quiet" | "asks"),
            side: match note.remark {
                Remark::Leads(_) => Side::Right,
                _ if note.party.is_client() => Side::Near,
                _ => Side::Any,
            },
            max_crossings: if rank < MINOR { usize::MAX } else { 0 },
        };
        let Excerpt { voice, system, .. } = *self.excerpt;
        let texts = match value {
            Some(named) => wording::naming(voice, system, &note.remark, named),
            None => wording::label(
                voice,
                system,
                &note.remark,
                &self.excerpt.known_keys,
                self.excerpt.key_lengths,
            ),
        };
        let label = texts.into_iter().find_map(|text| {
            Some(Label {
                event,
                class,
                at: room.place(&text, &request)?,
                text,
            })
        });
        label
            .map(|placed| self.drawing.labels.push(placed))
            .is_some()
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
            // The arrows of these remarks stand for them, so they need no sign.
            Remark::Votes { .. } | Remark::ArrivesLate(_) => return,
            _ => party.is_client().then(|| SignKind::Dot {
                is_failure: wording::class(remark) == "fails",
            }),
        };
        let sign = kind.map(|kind| Sign { event, at, kind });
        self.drawing.signs.extend(sign);
        self.tell(event, at);
    }

    /// The heights at which a label can stand.
    fn rows(&self, lane: f64, party: Party, remark: &Remark) -> Vec<f64> {
        let Layout { em, pitch, .. } = *self.layout;
        let away = match party {
            Party::Node(_) => self.layout.chip() / 2.0 + em * 0.6,
            _ => em * 0.85,
        };
        let above = lane - away;
        let below = lane + away;
        let is_last = self
            .layout
            .lanes
            .last()
            .and_then(|last| self.layout.y(*last))
            == Some(lane);
        match (party, remark) {
            (_, Remark::Network(_)) => vec![em * 0.75, self.layout.bottom - em * 0.2],
            _ if self.layout.y(party) != Some(lane) => vec![lane],
            (Party::User, _) => vec![above, above - em * 1.2, below],
            (Party::Worker(_), _) if is_last => vec![below, above],
            // The label lies on its own lane.
            _ if pitch < away + em * 0.7 => vec![lane],
            _ if pitch >= TWO_ROWS_EM * em || is_last => vec![above, below],
            _ => vec![above],
        }
    }
}
