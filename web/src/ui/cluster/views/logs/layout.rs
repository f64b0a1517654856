//! What the Logs view shows, and where.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_lessons::paper::has_own_members;
use glassraft_lessons::sides::Sides;
use glassraft_lessons::visible_data::{WantedKeys, is_contradicted};
use glassraft_run::{Frame, NodeFrame, RaftStep};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Packet, RaftMessage, SystemKind};

use crate::browser::Size;

use crate::session::{LessonView, View};
use crate::texts::Voice;
use crate::ui::cluster::entry_texts::{SHORT_KEY_CHARS, key_lengths};
use crate::ui::cluster::rules::DecidingRule;
use crate::words::KnownKeys;
use crate::words::rule_changes::about;

use super::super::appearance::names_changes;
use super::super::data::Fingerprint;
use super::super::display::{DisplayKind, NARROW_PX, least_font};
use super::super::geometry::Area;
use super::super::head::{Corners, Details, Extent, HeadPlace};
use super::super::lesson_focus::Named;
use super::columns::{Column, Planner};
use super::exchange::Exchange;
use super::field_choice::{AskedFields, fitting_fields};
use super::fields::Field;
use super::focus::Focus;
use super::heights::{Heights, Wanted};
use super::labels::label_em;
use super::lane::Lane;

/// The logs have at least this part of the width, however short they are, unless the user has asked for the variables.
const LOG_SHARE: f64 = 0.5;
const SHARE_BESIDE_VARIABLES: f64 = 0.24;

/// Logs that name their keys may need this part of the width, in the smallest letters.
const KEYED_SHARE: f64 = 0.3;

/// The letters in the logs shrink to this part for the sake of useful columns, and as far as they can be read for
/// essential ones.
const SHRUNK: f64 = 0.8;

/// The keys give way if they would leave fewer entries than this with their values.
const MIN_LABELS: usize = 2;

/// With this many entries in sight, neither the letters shrink nor the keys give way for the sake of older ones.
const ENOUGH_LABELS: usize = 5;

/// From this width on, in small letters, the heads name their roles and terms.
const WIDE_HEADS_EM: f64 = 48.0;

/// What the user has chosen in the view.
#[derive(Clone, Copy, Default, PartialEq)]
pub(super) struct Choices {
    /// The leader whose nextIndex and matchIndex are marked.
    pub(super) leader: Option<NodeId>,
    /// Whether the nodes' variables and the message's fields are shown under the paper's names.
    pub(super) shows_variables: bool,
}

impl Choices {
    /// The least part of the width that the logs have.
    fn log_share(self) -> f64 {
        if self.shows_variables {
            SHARE_BESIDE_VARIABLES
        } else {
            LOG_SHARE
        }
    }
}

/// A field with its left edge and its width.
pub(super) struct Placed {
    pub(super) field: Field,
    pub(super) left: f64,
    pub(super) width: f64,
}

pub(super) struct Layout {
    pub(super) frame: Frame,
    pub(super) system: SystemKind,
    pub(super) voice: Voice,
    pub(super) broken_rules: Vec<&'static str>,
    pub(super) names_changes: bool,
    /// What the broken rules protect, or what the changed nodes do.
    pub(super) about_broken_rules: String,
    pub(super) step: Option<Rc<RaftStep>>,
    /// The message of a stop that has no step of Raft, as in a read.
    pub(super) message: Option<RaftMessage>,
    /// The message that the caption names: the one that the step has received, unless it is about what the leader sends.
    pub(super) named_message: Option<Packet>,
    pub(super) exchange: Option<Exchange>,
    pub(super) focus: Focus,
    /// Whether a lesson waits for an answer.
    pub(super) is_asking: bool,
    pub(super) sides: Sides,
    pub(super) heights: Heights,
    /// The left edge of the cards. The sides of a partition and the ways of the messages are shown before it.
    pub(super) cards: f64,
    pub(super) head_width: f64,
    pub(super) fields: Vec<Placed>,
    /// The edges of the room for the logs, and the size of their letters.
    pub(super) log_left: f64,
    pub(super) log_right: f64,
    pub(super) log_font: f64,
    pub(super) columns: Vec<Column>,
    /// Whether all columns show their values. Otherwise, terms are bare numbers.
    pub(super) has_one_width: bool,
    /// The longest key that an entry shows.
    pub(super) key_chars: usize,
    pub(super) known_keys: KnownKeys,
}

impl Layout {
    pub(super) fn new(
        view: &View,
        named: &Named,
        choices: Choices,
        exchange: Option<Exchange>,
        (size, kind): (Size, DisplayKind),
    ) -> Self {
        let lesson = view.throttled.lesson.as_ref();
        let is_asking = lesson.is_some_and(LessonView::waits_for_answer);
        let frame = Fingerprint::frame(view);
        // A phone, or the picture beside a vote, has room only for the logs.
        let is_vote = is_asking && size.width < NARROW_PX;
        let step = if is_vote {
            None
        } else {
            shown_step(view, choices)
        };
        let broken_rules = view.modifications();
        let focus = Focus::new(frame, step.as_deref(), named, choices.leader, exchange);
        let wishes = focus.wishes(frame);
        let known_keys = KnownKeys::of(frame);
        let key_chars = fitting_key_chars(
            frame,
            &focus,
            &known_keys,
            size.width / least_font(kind, size),
        );
        let highest_term = frame.nodes.iter().map(|node| node.term).max().unwrap_or(0);
        let label = |index, chars| label_em(frame, index, &focus.named, &known_keys, chars);
        let planner = |chars| Planner::new(&wishes, highest_term, &label, chars);
        let (essential_em, useful_em) = planner(key_chars).needed_em();
        // Under a workload, the width that the logs need changes all the time, so fitting the heads and fields to it would make them
        // flicker.
        let is_steady = frame.workload.clients == 0;
        let wanted = wanted_parts(view, named, choices, size, is_vote);
        let mut heights = Heights::new(size, kind, frame.nodes.len(), wanted)
            .leaving_room_for(if is_steady { essential_em } else { 0.0 });
        let exchange = if heights.lane > 0.0 { exchange } else { None };
        heights.receiver = exchange.map(|shown| shown.packet.to.index());
        let sides = Sides::of(frame);
        let cards = cards_left(&heights, &sides);
        let head_width = head_width(&heights);
        let left = cards + head_width;
        let right = size.width - heights.margin - heights.small * 0.3;

        // A table or a lesson is about its whole logs, which are not folded for the sake of values or catalogs.
        let keeps_all = lesson.is_some() || frame.loaded_at().is_some();
        let whole = if is_steady && keeps_all {
            useful_em * heights.font
        } else {
            0.0
        };
        let needed = whole.max(size.width * choices.log_share());
        let keys = WantedKeys::of(
            frame,
            Fingerprint::typed_key(view),
            named,
            &focus.named.values,
        );
        let asked = AskedFields {
            keys: &keys,
            named,
            shows_variables: choices.shows_variables,
            needs_term: head_place(&heights, cards, head_width, 0).details == Details::Neither,
        };
        let [before, after] =
            fitting_fields(view, kind, &asked, &focus, &heights, right - left - needed);
        let width = |field: &Field| field.width(&heights, &frame.nodes);
        let log_left = left + before.iter().map(width).sum::<f64>() + heights.small * 0.5;
        let log_right = right - after.iter().map(width).sum::<f64>();
        let room = (log_right - log_left).max(1.0);
        let fonts = log_fonts(&heights, room / essential_em, room / useful_em);
        let Plan {
            key_chars,
            log_font,
            columns,
            has_one_width,
        } = best_plan(key_chars, room, fonts, keeps_all, &planner);
        Self {
            fields: side_by_side(before, left, &width)
                .chain(side_by_side(after, log_right, &width))
                .collect(),
            columns,
            has_one_width,
            frame: frame.clone(),
            system: view.setup.system,
            voice: view.voice,
            names_changes: names_changes(view),
            about_broken_rules: about(&broken_rules, view.setup.system),
            broken_rules,
            named_message: step.as_deref().and_then(|own| named_message(view, own)),
            step,
            message: view.stop().and_then(|stop| Some(stop.message?.0)),
            focus,
            is_asking,
            sides,
            heights,
            cards,
            head_width,
            exchange,
            log_left,
            log_right,
            log_font,
            key_chars,
            known_keys,
        }
    }

    /// Whether an entry is struck out. During a question none is, because that could give the answer away.
    pub(super) fn is_struck(&self, node: &NodeFrame, entry: &LogEntry) -> bool {
        !self.is_asking && is_contradicted(&self.frame, node, entry)
    }

    /// Whether all logs are empty, which leaves the marks nothing to point at.
    pub(super) fn is_blank(&self) -> bool {
        self.frame.nodes.iter().all(|node| node.last_index() == 0)
    }

    pub(super) fn head(&self, node: NodeId) -> HeadPlace {
        head_place(&self.heights, self.cards, self.head_width, node.index())
    }

    pub(super) fn lane(&self) -> Lane {
        Lane {
            right: self.cards,
            width: lane_width(&self.heights),
            rows: self.frame.nodes.len(),
            heights: self.heights,
        }
    }

    /// The left edge and the width of a column, with half a gap on each side.
    pub(super) fn span(&self, column: &Column) -> (f64, f64) {
        (
            self.log_left + column.left_em * self.log_font,
            column.width_em * self.log_font,
        )
    }

    pub(super) fn column_of(&self, index: u64) -> Option<&Column> {
        self.columns.iter().find(|column| column.has(index))
    }
}

/// The usual font size of the logs, a shrunk one, and that of logs with terms alone. The arguments are the sizes at which the essential
/// and the useful columns would just fit.
fn log_fonts(heights: &Heights, essential: f64, useful: f64) -> [f64; 3] {
    let shrunk = heights.font * SHRUNK;
    [
        heights.font,
        shrunk,
        useful.clamp(shrunk, heights.font).min(essential),
    ]
    .map(|font| font.max(heights.least))
}

struct Plan {
    key_chars: usize,
    log_font: f64,
    columns: Vec<Column>,
    has_one_width: bool,
}

impl Plan {
    /// The number of columns that show their values.
    fn labels(&self) -> usize {
        self.columns
            .iter()
            .filter(|column| column.is_labelled)
            .count()
    }
}

/// Columns have one width and show values while those fit, if need be in the `shrunk` font size or without their keys.
fn best_plan<'a>(
    key_chars: usize,
    room: f64,
    [usual, shrunk, of_terms]: [f64; 3],
    keeps_all: bool,
    planner: &impl Fn(usize) -> Planner<'a>,
) -> Plan {
    let with_values = |(chars, log_font)| {
        let columns = planner(chars).with_values(room / log_font, keeps_all)?;
        Some(Plan {
            key_chars: chars,
            log_font,
            columns,
            has_one_width: true,
        })
    };
    let lengths = (key_chars > 0).then_some(key_chars).into_iter().chain([0]);
    let tried = lengths.flat_map(|chars| [(chars, usual), (chars, shrunk)]);
    let mut best = None;
    for plan in tried.filter_map(with_values) {
        if plan.labels() > ENOUGH_LABELS || !plan.columns.iter().any(Column::is_fold) {
            return plan;
        }
        best = Some(plan);
    }
    if let Some(plan) = best {
        return plan;
    }
    let log_font = of_terms;
    let with_terms = |chars| Plan {
        key_chars: chars,
        log_font,
        columns: planner(chars).columns(room / log_font),
        has_one_width: false,
    };
    let keyed = with_terms(key_chars);
    let bare = with_terms(0);
    if keyed.labels() < bare.labels().min(MIN_LABELS) {
        bare
    } else {
        keyed
    }
}

/// The latest step. One that the caption has left behind would only distract, unless a lesson or the user has asked for its message.
fn shown_step(view: &View, choices: Choices) -> Option<Rc<RaftStep>> {
    if view.throttled.lesson.is_some() || choices.shows_variables {
        view.throttled.step.clone()
    } else {
        view.present_step().cloned()
    }
}

fn named_message(view: &View, step: &RaftStep) -> Option<Packet> {
    let received = step.received()?;
    let sends = DecidingRule::of(view).is_some_and(|rule| rule.is_about_sending());
    let named = if sends { step.sent.first()? } else { received };
    Some(named.packet)
}

/// The longest key that the entries can show in a view of this width, in its smallest letters. Keys give way to what a
/// text names.
fn fitting_key_chars(frame: &Frame, focus: &Focus, known: &KnownKeys, width_em: f64) -> usize {
    let fits = |chars: &usize| {
        let wishes = focus.wishes(frame);
        let label = |index, length| label_em(frame, index, &focus.named, known, length);
        let (essential_em, useful_em) = Planner::new(&wishes, 0, &label, *chars).needed_em();
        if *chars > SHORT_KEY_CHARS {
            frame.workload.clients == 0 && useful_em <= width_em * KEYED_SHARE
        } else {
            focus.named.indexes.is_empty() || essential_em <= width_em * KEYED_SHARE
        }
    };
    key_lengths(frame).iter().copied().find(fits).unwrap_or(0)
}

/// What the view would like to show beside its rows. `is_vote` says that it has room only for the logs.
fn wanted_parts(view: &View, named: &Named, choices: Choices, size: Size, is_vote: bool) -> Wanted {
    let frame = Fingerprint::frame(view);
    Wanted {
        lane: !is_vote && frame.nodes.len() > 1 && view.setup.system.has_raft_log(),
        // A lesson's text speaks of the fields.
        message_fields: choices.shows_variables
            || view.throttled.lesson.is_some() && size.width >= NARROW_PX,
        variables: choices.shows_variables || !named.variables.is_empty(),
        notice: !view.modifications().is_empty(),
        majorities: has_own_members(frame) && !is_vote,
    }
}

fn head_place(heights: &Heights, left: f64, width: f64, row: usize) -> HeadPlace {
    let area = Area {
        x: left,
        y: heights.middle(row) - heights.card() / 2.0,
        width,
        height: heights.card(),
    };
    HeadPlace::filling(area, Corners::Left, (heights.font, heights.least), false)
}

fn head_width(heights: &Heights) -> f64 {
    let extent = if heights.is_cramped {
        Extent::Shape
    } else if heights.size.width >= WIDE_HEADS_EM * heights.small {
        Extent::Texts
    } else {
        Extent::Button
    };
    HeadPlace::width(heights.card(), (heights.font, heights.least), extent)
}

fn cards_left(heights: &Heights, sides: &Sides) -> f64 {
    let gutter = if sides.groups.is_empty() {
        0.0
    } else {
        heights.small * 1.5
    };
    heights.margin + gutter + lane_width(heights)
}

fn lane_width(heights: &Heights) -> f64 {
    heights.font * if heights.is_narrow() { 1.6 } else { 2.0 }
}

/// Places fields one after another, from `start` to the right.
fn side_by_side(
    fields: Vec<Field>,
    start: f64,
    width_of: &impl Fn(&Field) -> f64,
) -> impl Iterator<Item = Placed> {
    fields.into_iter().scan(start, move |next, field| {
        let left = *next;
        let width = width_of(&field);
        *next += width;
        Some(Placed { field, left, width })
    })
}
