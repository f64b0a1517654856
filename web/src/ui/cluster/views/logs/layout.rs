//! What the Logs view shows, and where. When the width is short, the fields give way before the logs shrink.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_lessons::paper::has_own_members;
use glassraft_lessons::sides::Sides;
use glassraft_lessons::visible_data::{
    MAX_KEYS, WantedKeys, hidden_keys, is_contradicted, leaders,
};
use glassraft_run::{Frame, NodeFrame, RaftStep};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Packet, RaftMessage, SystemKind};

use crate::browser::Size;
use crate::model::PageView;
use crate::session::View;
use crate::texts::Voice;
use crate::ui::cluster::entry_texts::{SHORT_KEY_CHARS, key_lengths};
use crate::ui::cluster::rules::DecidingRule;
use crate::words::KnownKeys;
use crate::words::rule_changes::about;
use crate::words::systems::first_key;

use super::super::appearance::names_changes;
use super::super::data::{Fingerprint, KeyValues};
use super::super::display::{DisplayKind, NARROW_PX, least_font};
use super::super::geometry::Point;
use super::super::lesson_focus::Named;
use super::columns::{Column, Planner};
use super::fields::Field;
use super::focus::Focus;
use super::heights::Heights;
use super::labels::{MAX_VALUE_CHARS, label_em};
use super::lane::Lane;

/// The logs have at least this part of the width, however short they are.
const LOG_SHARE: f64 = 0.4;

/// The logs' least part of the width on a projector, whose fields are wide, unless a lesson names what matters.
const PROJECTED_LOG_SHARE: f64 = 0.24;

/// Logs that name their keys may need this part of the width, in the smallest letters.
const KEYED_SHARE: f64 = 0.3;

/// The letters in the logs shrink to this part for the sake of useful columns, and as far as they can be read for
/// essential ones.
const SHRUNK: f64 = 0.8;

/// The keys give way if they would leave fewer entries than this with their values.
const MIN_LABELS: usize = 2;

/// The place of matchIndex and nextIndex among the fields that appear as the room grows.
const BELIEFS_RANK: usize = 3;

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
    pub(super) focus: Focus,
    /// Whether a lesson waits for an answer.
    pub(super) is_asking: bool,
    pub(super) sides: Sides,
    pub(super) heights: Heights,
    /// The left edge of the badges. The sides of a partition are shown before it.
    pub(super) badges: f64,
    pub(super) fields: Vec<Placed>,
    /// The edges of the room for the logs, and the size of their letters.
    pub(super) log_left: f64,
    pub(super) log_right: f64,
    pub(super) log_font: f64,
    pub(super) columns: Vec<Column>,
    /// The longest key that an entry shows.
    pub(super) key_chars: usize,
    pub(super) known_keys: KnownKeys,
}

impl Layout {
    /// Lays out the view. `selected` is the leader that the user has chosen, and `is_asking` whether a lesson waits for an answer.
    pub(super) fn new(
        view: &View,
        named: &Named,
        selected: Option<NodeId>,
        is_asking: bool,
        (size, kind): (Size, DisplayKind),
    ) -> Self {
        let frame = Fingerprint::frame(view);
        // A phone, or the picture beside a vote, has room only for the logs.
        let is_vote = is_asking && size.width < NARROW_PX;
        let step = if is_vote {
            None
        } else {
            view.throttled.step.clone()
        };
        let broken_rules = view.modifications();
        let focus = Focus::new(frame, step.as_deref(), named, selected);
        let wishes = focus.wishes(frame);
        let known_keys = KnownKeys::of(frame);
        let key_chars = fitting_key_chars(
            frame,
            &focus,
            &known_keys,
            size.width / least_font(kind, size),
        );
        let label = |index| label_em(frame, index, &focus.named, &known_keys, key_chars);
        let highest_term = frame.nodes.iter().map(|node| node.term).max().unwrap_or(0);
        let (essential_em, useful_em) = Planner::new(&wishes, highest_term, &label).needed_em();
        // Under a workload, the width that the logs need changes all the time, so fitting the badges and fields to it would make them
        // flicker.
        let is_steady = frame.workload.clients == 0;
        let heights = Heights::new(
            (size, kind),
            frame.nodes.len(),
            !is_vote,
            !broken_rules.is_empty(),
            has_own_members(frame) && !is_vote,
        )
        .leaving_room_for(if is_steady { essential_em } else { 0.0 });
        let sides = Sides::of(frame);
        let has_gutter =
            !sides.groups.is_empty() || kind == DisplayKind::Page && !heights.is_narrow();
        let badges = heights.margin + if has_gutter { heights.small * 1.5 } else { 0.0 };
        let left = badges + badge_width(&heights) + lane_width(&heights);
        let right = size.width - heights.margin - heights.small * 0.3;

        let needed = if is_steady {
            (useful_em * heights.font).max(size.width * log_share(view, kind))
        } else {
            size.width * 0.55
        };
        let keys = WantedKeys::of(
            frame,
            Fingerprint::typed_key(view),
            named,
            &focus.named.values,
        );
        let [mut before, after] = fitting_fields(
            view,
            kind,
            (&keys, named, &focus),
            &heights,
            right - left - needed,
        );

        let width = |field: &Field| field.width(&heights, &frame.nodes);
        // The badges show the roles too, so those give way before entries are folded.
        let taken = before.iter().chain(&after).map(width).sum::<f64>() + heights.small * 0.3;
        if is_steady
            && taken + useful_em * (heights.font * SHRUNK).max(heights.least) > right - left
        {
            before.retain(|field| !matches!(field, Field::Role(..)));
        }
        let log_left = left + before.iter().map(width).sum::<f64>() + heights.small * 0.3;
        let log_right = right - after.iter().map(width).sum::<f64>();
        let room = (log_right - log_left).max(1.0);
        let log_font = (room / useful_em)
            .clamp(heights.font * SHRUNK, heights.font)
            .min(room / essential_em)
            .max(heights.least);
        let (key_chars, columns) = with_or_without_keys(key_chars, |chars| {
            let label = |index| label_em(frame, index, &focus.named, &known_keys, chars);
            Planner::new(&wishes, highest_term, &label).columns(room / log_font)
        });
        Self {
            fields: side_by_side(before, left, &width)
                .chain(side_by_side(after, log_right, &width))
                .collect(),
            columns,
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
            badges,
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

    /// The centre of a node's badge.
    pub(super) fn badge(&self, node: NodeId) -> Point {
        Point {
            x: self.badges + badge_width(&self.heights) / 2.0,
            y: self.heights.middle(node.index()),
        }
    }

    pub(super) fn lane(&self) -> Lane {
        Lane {
            left: self.badges + badge_width(&self.heights),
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

/// The columns that `plan` makes for keys of this length, or for no keys if those would crowd out the values, with the length chosen.
fn with_or_without_keys(
    key_chars: usize,
    plan: impl Fn(usize) -> Vec<Column>,
) -> (usize, Vec<Column>) {
    let labels = |columns: &[Column]| columns.iter().filter(|column| column.is_labelled).count();
    let keyed = plan(key_chars);
    let bare = plan(0);
    if labels(&keyed) < labels(&bare).min(MIN_LABELS) {
        (0, bare)
    } else {
        (key_chars, keyed)
    }
}

/// The least part of the width that the logs have.
fn log_share(view: &View, kind: DisplayKind) -> f64 {
    if kind == DisplayKind::Projected && view.throttled.lesson.is_none() {
        PROJECTED_LOG_SHARE
    } else {
        LOG_SHARE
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
        let label = |index| label_em(frame, index, &focus.named, known, *chars);
        let (essential_em, useful_em) = Planner::new(&wishes, 0, &label).needed_em();
        if *chars > SHORT_KEY_CHARS {
            frame.workload.clients == 0 && useful_em <= width_em * KEYED_SHARE
        } else {
            focus.named.indexes.is_empty() || essential_em <= width_em * KEYED_SHARE
        }
    };
    key_lengths(frame).iter().copied().find(fits).unwrap_or(0)
}

fn badge_width(heights: &Heights) -> f64 {
    heights.radius() * 2.6
}

fn lane_width(heights: &Heights) -> f64 {
    heights.font * if heights.is_narrow() { 1.6 } else { 2.3 }
}

/// The fields before the logs and after them: those that are always shown or that the text names, and then as many as fit into `room`.
fn fitting_fields(
    view: &View,
    kind: DisplayKind,
    (keys, focus, marked): (&WantedKeys, &Named, &Focus),
    heights: &Heights,
    room: f64,
) -> [Vec<Field>; 2] {
    let frame = Fingerprint::frame(view);
    let system = view.setup.system;
    let is_presented = kind == DisplayKind::Projected || view.page == PageView::Presenting;
    let has_roles = kind == DisplayKind::Projected && !heights.is_narrow();
    let roles = has_roles.then(|| Field::roles(frame, view.voice, system));
    // In a lesson, a key has no column while it is only in the logs, or while the text is not about data.
    let is_about_data = focus.has_catalogs || !focus.keys.is_empty() || !focus.values.is_empty();
    let is_worth_showing = |key: &Rc<[u8]>| {
        view.throttled.lesson.is_none()
            || is_about_data && frame.nodes.iter().any(|node| node.held(key).is_some())
    };
    let newest = frame.nodes.iter().max_by_key(|node| node.applied_index());
    let configuration = frame.leader().or(newest).map(|node| &node.configuration);
    let joint = configuration.filter(|configuration| !configuration.outgoing.is_empty());
    let members = has_own_members(frame)
        .then_some(Field::Configuration)
        .or(joint.cloned().map(Field::Membership));
    let beliefs = Rc::from_iter(
        frame
            .nodes
            .iter()
            .map(|node| marked.progress(frame, node.node)),
    );
    // These fields stay during an election, so that the logs do not move.
    let has_beliefs =
        frame.nodes.len() > 1 && system.has_raft_log() && system != SystemKind::Maelstrom;
    let with = |(extras, names_roles): (usize, bool)| {
        // The paper's variable names need a header of two lines. Without one, such a field appears only if the text names it.
        let named = |rank: usize, field: Field| {
            let has_room = extras >= rank && heights.has_tall_header;
            (has_room || focus.variables.contains(&field.name())).then_some(field)
        };
        let before = [
            if names_roles { roles.clone() } else { None },
            (leaders(frame).count() > 1).then_some(Field::Selector),
            members.clone(),
            Some(Field::CurrentTerm),
            named(1, Field::VotedFor),
        ];
        let commit = is_presented.then_some(Field::CommitIndex);
        let belief = |field: Field| {
            if has_beliefs {
                named(BELIEFS_RANK, field)
            } else {
                None
            }
        };
        let numbers = [
            belief(Field::MatchIndex(Rc::clone(&beliefs))),
            belief(Field::NextIndex(Rc::clone(&beliefs))),
            commit.or_else(|| named(4, Field::CommitIndex)),
            named(5, Field::LastApplied),
        ];
        let count = usize::from(extras >= 2) + extras.saturating_sub(5);
        let mut shown = keys.first(count);
        // An empty catalog can be clicked, too.
        if shown.is_empty() && count > 0 {
            shown.push(first_key(system).as_bytes().into());
        }
        shown.retain(is_worth_showing);
        let counts =
            !heights.has_tall_header && !shown.is_empty() && hidden_keys(frame, &shown) > 0;
        let catalog = shown.into_iter().map(|key| {
            let values = KeyValues::of(frame, &key, MAX_VALUE_CHARS);
            Field::Catalog(key, values)
        });
        let after = numbers
            .into_iter()
            .flatten()
            .chain(catalog)
            .chain(counts.then_some(Field::HiddenKeys));
        [
            before.into_iter().flatten().collect::<Vec<_>>(),
            after.collect(),
        ]
    };
    let fits = |fields: &[Vec<Field>; 2]| {
        let all = fields.iter().flatten();
        all.map(|field| field.width(heights, &frame.nodes))
            .sum::<f64>()
            <= room
    };
    // The badges show the roles too, so those give way to the leader's beliefs.
    let rich = (BELIEFS_RANK..=4 + MAX_KEYS)
        .rev()
        .map(|extras| (extras, true));
    let without_roles = has_beliefs.then_some((BELIEFS_RANK, false));
    let poor = (1..BELIEFS_RANK).rev().map(|extras| (extras, true));
    let mut richest_first = rich.chain(without_roles).chain(poor).map(with);
    richest_first.find(fits).unwrap_or_else(|| with((0, true)))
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
