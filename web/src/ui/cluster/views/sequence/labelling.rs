//! Chooses the labels of a drawing, and gives the most important ones their room first.

use std::collections::BTreeSet;

use glassraft_explanation::narration::{Subject, Tally};
use glassraft_explanation::sequence::{Arrow, Content, Note, Party, Remark, SLANT_EM};
use glassraft_world::raft_log::LogEntry;

use crate::texts::{phrase, sequence};
use crate::ui::cluster::entry_texts::EntryId;
use crate::ui::cluster::views::geometry::{Area, Point};
use crate::ui::cluster::views::message::{self, Look, Shape};
use crate::words;

use super::excerpt::Sheet;
use super::figures::{Drawing, End, Line};
use super::label_placement::{Side, on_arrow};
use super::labels::{BOXED_LETTERS, Entry, Figure, Label};
use super::named_values::Mention;
use super::wording::{self, Tone};

/// The maximum number of notes and messages that are offered a place. Those that matter least are left out.
const MAX_LABELS: usize = 56;

/// Lanes that are closer than this have words only above them, since words between two could otherwise belong to either.
const TWO_ROWS_EM: f64 = 3.9;

/// The label of the message that an event has sent.
pub(super) type Naming<'a> = &'a dyn Fn(u64, &Arrow) -> Option<message::Label>;

/// How much a label matters, in descending order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Current,
    User,
    Incident,
    Entry,
    Message,
    Detail,

    Workload,
}

enum Candidate<'a> {
    Note(u64, &'a Note),
    Message(Line),
}

struct Labeller<'a> {
    sheet: &'a Sheet<'a>,
    drawing: &'a mut Drawing,
}

pub(super) fn label(sheet: &Sheet<'_>, drawing: &mut Drawing, naming: Naming<'_>) {
    let notes = sheet.notes().filter(|(event, note)| {
        sheet
            .place_of(*event, note)
            .is_some_and(|at| sheet.inner.contains(&at.x))
    });
    let mut candidates = Vec::from_iter(
        notes.map(|(event, note)| (rank(sheet, event, note), Candidate::Note(event, note))),
    );
    if sheet.excerpt.is_hurried {
        candidates.retain(|(rank, _)| *rank != Rank::Entry);
    } else {
        for line in broadcasts(sheet, drawing) {
            let rank = if line.is_current {
                Rank::Current
            } else {
                Rank::Message
            };
            candidates.push((rank, Candidate::Message(line)));
        }
    }
    candidates.sort_by_key(|(rank, _)| *rank);
    candidates.truncate(MAX_LABELS);

    let mut labeller = Labeller { sheet, drawing };
    for mention in &sheet.excerpt.mentions {
        labeller.mention(mention);
    }
    for (_, candidate) in candidates {
        match candidate {
            Candidate::Note(event, note) if !labeller.has_label(event) => {
                labeller.note(event, note, None);
            }
            Candidate::Note(..) => {}
            Candidate::Message(line) => labeller.message(line, naming),
        }
    }
    labeller.drawing.labels.sort_by_key(|label| label.event);
}

fn rank(sheet: &Sheet<'_>, event: u64, note: &Note) -> Rank {
    match note.remark {
        _ if matches!(note.party, Party::Worker(_)) => Rank::Workload,
        _ if sheet.is_current(event) => Rank::Current,
        _ if note.party.is_client() => Rank::User,
        Remark::Network(_)
        | Remark::Crashes
        | Remark::Stops
        | Remark::Leads(_)
        | Remark::Commits(..) => Rank::Incident,
        Remark::Appends { .. } | Remark::Applies(_) => Rank::Entry,

        _ => Rank::Detail,
    }
}

/// The arrows that should have a label, the newest first. Of a broadcast, that is the current or the shortest one on each side.
fn broadcasts(sheet: &Sheet<'_>, drawing: &Drawing) -> Vec<Line> {
    let all = drawing.lines.iter().chain(&drawing.flying);
    let mut lines = Vec::from_iter(
        all.filter(|line| {
            !line.is_pale && (line.end == End::UnderWay || line.to.x > sheet.inner.start)
        })
        .copied(),
    );
    let length = |line: &Line| (line.to.y - line.from.y).abs();
    lines.sort_by(|one, other| {
        other
            .is_current
            .cmp(&one.is_current)
            .then(length(one).total_cmp(&length(other)))
    });
    lines.retain(|line| line.is_current || line.tone != Tone::Heartbeat);
    let mut labelled = BTreeSet::new();
    lines.retain(|line| {
        let Some(arrow) = sheet.chart.arrow(line.sent) else {
            return false;
        };
        let Content::Packet(packet) = arrow.content else {
            return arrow.content != Content::Client;
        };
        // A leader tells each follower of a commit as soon as that has the entry, so this broadcast takes several steps.
        let step = match line.tone {
            Tone::Commit => Some(packet.commit.into()),
            _ => sheet
                .chart
                .axis
                .last_of(line.sent + 1)
                .map(|point| point.first),
        };
        let says = (
            packet.kind as u8,
            packet.label,
            packet.index,
            packet.entries,
            packet.reject,
        );
        labelled.insert((step, packet.from, packet.from < packet.to, says))
    });
    lines.sort_by_key(|line| std::cmp::Reverse(line.sent));
    lines
}

impl Labeller<'_> {
    fn has_label(&self, event: u64) -> bool {
        self.drawing.labels.iter().any(|label| label.event == event)
    }

    fn add(&mut self, event: u64, figure: Figure, at: Point) {
        let is_current = self.sheet.is_current(event);
        self.drawing.labels.push(Label {
            event,
            figure,
            at,
            is_current,
        });
    }

    fn shape(&self, text: String, look: Look, is_reply: bool) -> Shape {
        let layout = self.sheet.layout;
        let shape = Shape::around(text, look, is_reply, layout.font(BOXED_LETTERS));
        Shape {
            height: shape.height.max(layout.chip() * 0.92),
            ..shape
        }
    }

    fn message(&mut self, line: Line, naming: Naming<'_>) {
        let Some(arrow) = self.sheet.chart.arrow(line.sent) else {
            return;
        };
        let Some(label) = naming(line.sent, arrow) else {
            return;
        };
        let is_reply = match arrow.content {
            Content::Packet(packet) => packet.kind.is_response(),
            _ => matches!(arrow.from, Party::Service(_)),
        };
        let shapes = [label.full, label.short].map(|text| self.shape(text, label.look, is_reply));
        if line.end == End::UnderWay {
            self.drawing
                .flying_labels
                .push((line.sent, shapes[0].clone()));
            return;
        }
        for figure in shapes.map(Figure::Message) {
            let area = figure.area(self.sheet.layout);
            let places = on_arrow(
                line.from,
                line.to,
                line.to.y,
                self.sheet.layout.pitch,
                area.width,
            );
            if let Some(at) = self.drawing.room.take_first(area, &places) {
                self.drawing.labels.push(Label {
                    event: line.sent,
                    figure,
                    at,
                    is_current: line.is_current,
                });
                return;
            }
        }
    }

    /// Labels the note with a named value, or else repeats that value at the left edge, past which the diagram has scrolled.
    fn mention(&mut self, mention: &Mention) {
        let sheet = self.sheet;
        let Some((event, note)) = sheet.chart.notes(mention.event..mention.event + 1).next() else {
            return;
        };
        let Some(at) = sheet.place_of(event, note) else {
            return;
        };
        if sheet.inner.contains(&at.x) && !self.has_label(event) {
            self.note(event, note, Some(&mention.value));
        }
        if self.has_label(event) || at.x > sheet.inner.start + sheet.fixed(SLANT_EM) {
            return;
        }

        for said in wording::naming(
            sheet.excerpt.voice,
            sheet.excerpt.system,
            &note.remark,
            &mention.value,
        ) {
            let figure = Figure::Words(format!("← {said}"), "earlier");
            let area = figure.area(sheet.layout);
            let rows = self.rows(at.y, note, area.height);
            let x = sheet.inner.start + area.width / 2.0 + 1.0;
            let places = [x, x + area.width]
                .map(|middle| Side::Near.places(middle, &rows, area.width, sheet.layout.em));
            if let Some(place) = self.drawing.room.take_first(area, &places.concat()) {
                return self.add(event, figure, place);
            }
        }
    }

    /// Gives a note the longest label that has room. That has to include the value `named`.
    fn note(&mut self, event: u64, note: &Note, named: Option<&str>) {
        let sheet = self.sheet;
        let Some(at) = sheet.place_of(event, note) else {
            return;
        };

        // A node that appends an entry and applies it in one step does so from left to right.
        let step = sheet
            .chart
            .axis
            .last_of(event + 1)
            .map_or(event, |point| point.first);
        let earlier = sheet.chart.notes(step..event).rfind(|(_, other)| {
            other.party == note.party
                && matches!(other.remark, Remark::Appends { .. } | Remark::Commits(..))
        });
        if let Some((before, other)) = earlier.filter(|(before, _)| !self.has_label(*before)) {
            self.note(before, other, None);
        }
        for figure in self.figures(note, named) {
            let area = figure.area(sheet.layout);
            let places = self.places(event, note, &figure, at);
            let room = &mut self.drawing.room;
            let found = match figure {
                Figure::Words(..) => room.take_clearest(area, &places),
                _ => room.take_first(area, &places),
            };
            if let Some(place) = found {
                self.add(event, figure, place);
                return self.explain(event, &note.remark, place);
            }
        }
    }

    /// The forms that the label of a note can have, the longest first.
    fn figures(&self, note: &Note, named: Option<&str>) -> Vec<Figure> {
        let excerpt = self.sheet.excerpt;
        let remark = &note.remark;
        let texts = || match named {
            Some(value) => wording::naming(excerpt.voice, excerpt.system, remark, value),
            None => wording::label(
                excerpt.voice,
                excerpt.system,
                remark,
                &excerpt.known_keys,
                excerpt.key_lengths,
            ),
        };
        match (remark, wording::look(remark)) {
            (Remark::Appends { entry, count, .. }, _) => self.entries(entry, *count, false),
            (Remark::Commits(entry, _), _) => self.entries(entry, 1, true),
            (Remark::Applies(_), _) => texts().into_iter().map(Figure::Value).collect(),
            (_, Some(look)) => texts()
                .into_iter()
                .map(|text| Figure::Message(self.shape(text, look, look != Look::Request)))
                .collect(),
            (_, None) => texts()
                .into_iter()
                .map(|text| Figure::Words(text, wording::class(remark)))
                .collect(),
        }
    }

    /// An entry with its term and each length of its key, and then without either. The last of several has their number instead of a term.
    fn entries(&self, entry: &LogEntry, count: usize, is_committed: bool) -> Vec<Figure> {
        let excerpt = self.sheet.excerpt;
        let number = (count > 1).then(|| format!("×{count}"));
        let term = number
            .clone()
            .or_else(|| words::views::short_term_in(excerpt.system, entry.term()));
        let with_term = excerpt
            .key_lengths
            .iter()
            .chain(&[0])
            .map(|key_chars| (term.clone(), *key_chars));
        let figure = |(term, key_chars)| {
            let label = wording::entry(entry, &excerpt.known_keys, key_chars);
            let is_command = !matches!(Subject::of_entry(entry), Subject::Empty(_));
            Figure::Entry(Entry {
                id: EntryId::of(entry),
                term,
                label,
                is_command,
                is_committed,
            })
        };
        with_term.chain([(number, 0)]).map(figure).collect()
    }

    fn places(&self, event: u64, note: &Note, figure: &Figure, at: Point) -> Vec<Point> {
        let layout = self.sheet.layout;
        let Area { width, height, .. } = figure.area(layout);
        let beside =
            |side: Side| side.places(at.x, &self.rows(at.y, note, height), width, layout.em);
        match figure {
            Figure::Words(..) if matches!(note.remark, Remark::Leads(_)) => beside(Side::Right),
            Figure::Words(..) => beside(Side::Any),
            Figure::Message(_) => {
                // The label stands at the client's end of its arrow.
                let own = self.drawing.lines.iter().filter(|line| line.sent == event);
                let ends = own.map(|line| {
                    if matches!(note.remark, Remark::Hears(_)) {
                        (line.to, line.from)
                    } else {
                        (line.from, line.to)
                    }
                });
                let on_own = ends.flat_map(|(client, node)| {
                    on_arrow(client, node, node.y, layout.pitch, width)
                        .into_iter()
                        .take(3)
                });
                on_own.chain(beside(Side::Near)).collect()
            }
            // What a node does after something else in the same step stands behind that.
            Figure::Entry(_) | Figure::Value(_) => {
                let shifts = [0.0, 0.2, -0.2, 0.4, -0.4, 0.8, 1.3, 1.8];
                shifts
                    .map(|shift| Point::new(at.x + shift * width, at.y))
                    .into()
            }
        }
    }

    /// Says above an entry at this place which majority has committed it, or which entry it has pushed out.
    fn explain(&mut self, event: u64, remark: &Remark, entry: Point) {
        let Sheet {
            layout, excerpt, ..
        } = *self.sheet;
        let figure = match remark {
            Remark::Commits(_, Some(Tally { count, of })) if excerpt.keeps_rules => Figure::Words(
                phrase!(sequence::Majority, count = *count, of = *of).text(),
                "quorum",
            ),
            Remark::Appends {
                deleted: Some(old), ..
            } => Figure::Words(
                wording::entry(old, &excerpt.known_keys, 0).to_string(),
                "deleted",
            ),
            _ => return,
        };
        let area = figure.area(layout);
        let away = layout.chip().midpoint(area.height) + 1.0;
        let rows = [entry.y - away, entry.y + away];
        let count = if layout.pitch >= TWO_ROWS_EM * layout.em {
            2
        } else {
            1
        };
        if let Some(at) = self.drawing.room.take_clearest(
            area,
            &Side::Near.places(entry.x, &rows[..count], area.width, layout.em),
        ) {
            self.add(event, figure, at);
        }
    }

    /// The rows in which a label of this height can stand beside a lane.
    fn rows(&self, lane: f64, note: &Note, height: f64) -> Vec<f64> {
        let layout = self.sheet.layout;
        let em = layout.em;
        let away = layout.chip().midpoint(height) + 0.5;
        let above = lane - away;
        let below = lane + away;
        let is_last = layout.lanes.last().and_then(|last| layout.y(*last)) == Some(lane);
        match (note.party, &note.remark) {
            (_, Remark::Network(_)) => vec![layout.top() + em * 0.4, layout.foot()],
            (Party::User, _) => vec![below, above, lane],
            (Party::Worker(_), _) if is_last => vec![above, below],
            // The label lies on its own lane.
            _ if layout.pitch < away + em * 0.7 => vec![lane],
            _ if layout.pitch >= TWO_ROWS_EM * em || is_last => vec![above, below],
            _ => vec![above],
        }
    }
}
