//! The ends of the logs. An entry has the same place in every log, so a missing one is a gap.

use std::rc::Rc;

use glassraft_core::narration::Subject;
use glassraft_core::raft_log::LogEntry;
use glassraft_core::trace::{Frame, NodeFrame, NodeState};

use crate::ui::entries::{is_doomed, value};
use crate::words;

use super::super::named::NamedEntries;
use super::super::text_width::text_em;
use super::difference::first_difference;

/// How many values are spelled out. All other entries are narrow bars.
const MAX_SPELLED: usize = 2;

/// The maximum number of bars.
const MAX_BARS: usize = 4;

/// The longest value, and the shortest cut of one that still says something.
const MAX_CHARS: usize = 14;

const MIN_CHARS: usize = 4;

/// The width of a bar, the space beside a text, and the space between two entries, in em.
const BAR_EM: f64 = 0.75;

const PADDING_EM: f64 = 0.72;

pub(in crate::ui::stage) const GAP_EM: f64 = 0.18;

/// A value that is a little too long gets smaller letters, down to this part, and less space beside it, in em.
const SMALLEST: f64 = 0.75;

const TIGHT_PADDING_EM: f64 = 0.45;

/// The space for the number of a term, in em.
const TERM_EM: f64 = 0.75;

/// A place in all logs.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(in crate::ui::stage) struct Slot {
    pub(in crate::ui::stage) index: u64,
    /// The left edge and the width, in em.
    pub(in crate::ui::stage) left_em: f64,
    pub(in crate::ui::stage) width_em: f64,
    pub(in crate::ui::stage) is_spelled: bool,
    /// Whether it stands for this entry and all before it.
    pub(in crate::ui::stage) is_stack: bool,
}

impl Slot {
    /// The size of the letters with which a text has room here, as a part of the usual one.
    pub(in crate::ui::stage) fn letters(&self, text: &str, has_terms: bool) -> f64 {
        if text.is_empty() {
            return 1.0;
        }
        let term_em = if has_terms { TERM_EM } else { 0.0 };
        let fitting = (self.width_em - TIGHT_PADDING_EM) / (text_em(text) + term_em);
        fitting.clamp(SMALLEST, 1.0)
    }
}

/// What a node has at a place.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::ui::stage) enum Cell {
    Missing,
    /// The entry is a part of the node's snapshot.
    Compacted,
    /// A stack of older entries, with the term of the last one.
    Stack {
        count: u64,
        term: u64,
        committed: bool,
    },
    Entry {
        entry: LogEntry,
        /// Empty for a bar.
        text: String,
        committed: bool,
        synced: bool,
        /// Whether the leader is about to delete it.
        doomed: bool,
    },
}

/// How many entries are searched for those that Kubernetes has not written for itself.
const MAX_SEARCHED: usize = 256;

/// Below this width of a log, the older entries are not counted.
const COUNTED_EM: f64 = 6.0;

/// Then only the edge of their stack is shown, so that a value has room.
const EDGE_EM: f64 = 0.25;

/// The width of a bar that has to make room. Only its colour tells its term.
const THIN_BAR_EM: f64 = 0.3;

/// The letters shrink to this part before the bars become thin, and never below this size.
const SHRUNK_BEFORE_THIN: f64 = 0.85;

const SMALLEST_PX: f64 = 6.0;

/// The places of all logs.
pub(super) struct Places {
    /// The oldest first. If there are older entries, the first place stands for them.
    pub(super) slots: Vec<Slot>,
    /// Whether the entries need the numbers of their terms.
    pub(super) has_terms: bool,
    /// The size of the letters, in pixels.
    pub(super) font: f64,
}

impl Places {
    /// The places that fit into `room` pixels. They include the entries in which the logs differ and those that a text
    /// names, even if that takes smaller letters than `font`.
    pub(super) fn of(frame: &Frame, named: &NamedEntries, room: f64, font: f64) -> Self {
        let (slots, has_terms) = slots(frame, room / font);
        let usual = Self {
            slots,
            has_terms,
            font,
        };
        // What a workload or Kubernetes writes always differs somewhere, and the letters would never come to rest. So
        // only the lasting difference of a node that is down or cut off is unfolded.
        let is_busy = frame.workload.clients > 0 || frame.has_kubernetes();
        let is_apart = |node: &Rc<NodeFrame>| {
            let mut others = frame.nodes.iter();
            !matches!(node.state, NodeState::Up(_))
                || others.any(|other| frame.links.get(other.node, node.node).cut)
        };
        let difference = first_difference(frame);
        if is_busy && (difference.is_none() || !frame.nodes.iter().any(is_apart)) {
            return usual;
        }
        let essential = named.essential();
        let mut own = usual.slots.iter().filter(|slot| !slot.is_stack);
        let newest_value = own.rfind(|slot| slot.is_spelled).map(|slot| slot.index);
        // If not everything fits, the oldest named values give way first: the catalogs show them.
        let mut by_age = essential.to_vec();
        by_age.sort_unstable();
        let fewer = (1..by_age.len()).map(|dropped| (difference, &by_age[dropped..]));
        let wishes = [(difference, &named.indexes[..]), (difference, essential)]
            .into_iter()
            .chain(fewer)
            .chain([(difference, &[][..]), (None, essential)]);
        for (attempt, (from, spelled)) in wishes.enumerate() {
            let Some(first) = spelled.iter().copied().chain(from).min() else {
                continue;
            };
            if usual.shows(frame, first, spelled) {
                return usual;
            }
            let fitted = |is_thin| Self::from_index(frame, first, spelled, is_thin, (room, font));
            // The newest value stays spelled out if that costs nothing.
            let with_newest = [spelled, newest_value.as_slice()].concat();
            let richer = Self::from_index(frame, first, &with_newest, false, (room, font));
            let roomy = richer.filter(|places| places.font >= font).or_else(|| {
                fitted(false).filter(|places| places.font >= font * SHRUNK_BEFORE_THIN)
            });
            // A value that is repeated is not worth smaller letters.
            let smallest = match attempt {
                0 => font * SHRUNK_BEFORE_THIN,
                _ => SMALLEST_PX,
            };
            let thin = || fitted(true).filter(|places| places.font >= smallest);
            if let Some(places) = roomy.or_else(thin) {
                return places;
            }
        }
        usual
    }

    /// Whether every entry from `first` on has a place, and those in `spelled` have their whole values.
    fn shows(&self, frame: &Frame, first: u64, spelled: &[u64]) -> bool {
        let slot = |index: u64| {
            let mut own = self.slots.iter().filter(|slot| !slot.is_stack);
            own.find(|slot| slot.index == index)
        };
        let is_whole = |index: &u64| {
            slot(*index).is_some_and(|slot| {
                let needed_em = value_em(frame, *index) * SMALLEST + TIGHT_PADDING_EM;
                slot.is_spelled && needed_em <= slot.width_em
            })
        };
        slot(first).is_some() && spelled.iter().all(is_whole)
    }

    /// A place for each entry from `first` on, with letters as large as `room` allows. `None` if even the thinnest bars
    /// have no room.
    fn from_index(
        frame: &Frame,
        first: u64,
        spelled: &[u64],
        is_thin: bool,
        (room, font): (f64, f64),
    ) -> Option<Self> {
        let last = frame.nodes.iter().map(|node| node.last_index()).max()?;
        let thinnest_px = (THIN_BAR_EM + GAP_EM) * SMALLEST_PX;
        if last.saturating_sub(first) as f64 * thinnest_px > room {
            return None;
        }
        let entries = |index: u64| frame.nodes.iter().filter_map(move |node| node.entry(index));
        let mut terms = (first..=last).flat_map(entries).map(LogEntry::term);
        let first_term = terms.next();
        let has_terms = !is_thin && terms.any(|term| Some(term) != first_term);
        let (bar_em, around_em) = match (is_thin, has_terms) {
            (true, _) => (THIN_BAR_EM, TIGHT_PADDING_EM),
            (false, true) => (BAR_EM + 0.2, PADDING_EM + TERM_EM),
            (false, false) => (BAR_EM, PADDING_EM),
        };
        let mut slots = Vec::new();
        let mut left_em = 0.0;
        for index in (first - 1).max(1)..=last {
            let is_stack = index < first;
            let is_spelled = if is_stack {
                !is_thin
            } else {
                spelled.contains(&index) && value_em(frame, index) > 0.0
            };
            let width_em = match (is_stack, is_spelled) {
                (true, true) => text_em(&words::stage::older(index)) + PADDING_EM,
                (true, false) => EDGE_EM,
                (false, true) => value_em(frame, index) + around_em,
                (false, false) => bar_em,
            };
            slots.push(Slot {
                index,
                left_em,
                width_em,
                is_spelled,
                is_stack,
            });
            left_em += width_em + GAP_EM;
        }
        Some(Self {
            slots,
            has_terms,
            font: font.min(room / (left_em - GAP_EM)),
        })
    }

    /// Whether an entry in which the logs differ has no place of its own.
    pub(super) fn folds_difference(&self, frame: &Frame) -> bool {
        let last = frame.nodes.iter().map(|node| node.last_index()).max();
        first_difference(frame)
            .zip(last)
            .is_some_and(|(first, last)| {
                let own = self.slots.iter().filter(|slot| !slot.is_stack);
                own.filter(|slot| slot.index >= first).count() as u64 + first <= last
            })
    }

    /// Which of these values the logs spell out.
    pub(super) fn spelled(&self, frame: &Frame, values: &[String]) -> Vec<String> {
        let slots = self.slots.iter();
        let shown: Vec<String> = slots
            .filter(|slot| slot.is_spelled && !slot.is_stack)
            .flat_map(|slot| {
                let entries = frame.nodes.iter().filter_map(|node| node.entry(slot.index));
                entries.map(|entry| fitting_value(entry, slot.width_em))
            })
            .collect();
        let is_shown = |value: &&String| shown.contains(value);
        values.iter().filter(is_shown).cloned().collect()
    }
}

/// The width of the widest value that a log has at an index.
fn value_em(frame: &Frame, index: u64) -> f64 {
    let entries = frame.nodes.iter().filter_map(|node| node.entry(index));
    let widths = entries.map(|entry| text_em(&name(entry, MAX_CHARS)));
    widths.fold(0.0, f64::max)
}

/// The places of as many of the newest entries as have room, and whether they need the numbers of their terms.
fn slots(frame: &Frame, room_em: f64) -> (Vec<Slot>, bool) {
    let (without_stack, has_terms) = newest(frame, room_em);
    let hidden = |slots: &[Slot]| slots.first().map_or(0, |slot| slot.index - 1);
    let width_em = match hidden(&without_stack) {
        0 => return (without_stack, has_terms),
        _ if room_em < COUNTED_EM => EDGE_EM,
        count => text_em(&words::stage::older(count)) + PADDING_EM,
    };
    let (mut slots, _) = newest(frame, room_em - width_em - GAP_EM);
    // Values that have no room become bars, and then all entries can have a place.
    if hidden(&slots) == 0 {
        return (slots, has_terms);
    }
    for slot in &mut slots {
        slot.left_em += width_em + GAP_EM;
    }
    let stack = Slot {
        index: hidden(&slots),
        left_em: 0.0,
        width_em,
        is_spelled: room_em >= COUNTED_EM,
        is_stack: true,
    };
    slots.insert(0, stack);
    (slots, has_terms)
}

/// The places of the newest entries.
fn newest(frame: &Frame, room_em: f64) -> (Vec<Slot>, bool) {
    let last = frame
        .nodes
        .iter()
        .map(|node| node.last_index())
        .max()
        .unwrap_or(0);
    let entries = |index: u64| frame.nodes.iter().filter_map(move |node| node.entry(index));
    let nearest = (last.saturating_sub(MAX_SPELLED as u64 + MAX_BARS as u64)..=last).rev();
    let mut terms = nearest
        .take(MAX_SPELLED + 1)
        .flat_map(&entries)
        .map(LogEntry::term);
    let first_term = terms.next();
    let has_terms = terms.any(|term| Some(term) != first_term);
    let term_em = if has_terms { TERM_EM } else { 0.0 };
    let bar_em = BAR_EM + if has_terms { 0.2 } else { 0.0 };
    let mut slots = Vec::new();
    let (mut spelled, mut bars, mut used) = (0, 0, 0.0);
    let newest = || (1..=last).rev().take(MAX_SEARCHED);
    let is_background = |entry: &LogEntry| frame.is_background(&Subject::of_entry(entry));
    let is_news = |index: u64| !entries(index).any(is_background);
    let has_kubernetes = frame.has_kubernetes();
    // A log without news is still a log.
    let is_written = |entry: &LogEntry| !matches!(Subject::of_entry(entry), Subject::Empty(_));
    let has_news =
        !has_kubernetes || newest().any(|index| is_news(index) && entries(index).any(is_written));
    if !has_news {
        spelled = MAX_SPELLED;
    }
    for index in newest() {
        if has_kubernetes && has_news && !is_news(index) {
            continue;
        }
        let mut names =
            entries(index).filter(|entry| !matches!(Subject::of_entry(entry), Subject::Empty(_)));
        let is_spelled = spelled < MAX_SPELLED && names.next().is_some();
        let whole_em = if is_spelled {
            value_em(frame, index) + PADDING_EM + term_em
        } else {
            bar_em
        };
        // The first value is shortened if it has to be.
        let room = room_em - used;
        let wanted_em = if slots.is_empty() {
            whole_em.min(room)
        } else {
            whole_em
        };
        let (width_em, is_spelled) = if is_spelled && wanted_em > room {
            (bar_em, false)
        } else {
            (wanted_em, is_spelled)
        };
        if width_em > room || !is_spelled && bars == MAX_BARS {
            break;
        }
        spelled += usize::from(is_spelled);
        bars += usize::from(!is_spelled);
        used += width_em + GAP_EM;
        slots.push(Slot {
            index,
            left_em: 0.0,
            width_em,
            is_spelled,
            is_stack: false,
        });
        // Older values are not named when a newer one had no room.
        if !is_spelled && spelled > 0 {
            spelled = MAX_SPELLED;
        }
    }
    slots.reverse();
    let mut left_em = 0.0;
    for slot in &mut slots {
        slot.left_em = left_em;
        left_em += slot.width_em + GAP_EM;
    }
    (slots, has_terms)
}

pub(super) fn cells(frame: &Frame, node: &NodeFrame, slots: &[Slot]) -> Vec<Cell> {
    let leader = frame.leader();
    let commit = frame.known_commit(node);
    let cell = |slot: &Slot| {
        let held = slot.index.min(node.last_index());
        if slot.is_stack && held > 0 {
            return Cell::Stack {
                count: held,
                term: node.entry(held).map_or(0, LogEntry::term),
                committed: held <= commit || node.lacks_commit(),
            };
        }
        let Some(entry) = node.entry(slot.index) else {
            return if slot.index < node.first_index {
                Cell::Compacted
            } else {
                Cell::Missing
            };
        };
        Cell::Entry {
            entry: entry.clone(),
            text: if slot.is_spelled {
                fitting_value(entry, slot.width_em)
            } else {
                String::new()
            },
            committed: slot.index <= commit || node.lacks_commit(),
            synced: slot.index <= node.synced,
            doomed: leader.is_some_and(|leader| is_doomed(entry, node, leader, &frame.links)),
        }
    };
    slots.iter().map(cell).collect()
}

/// The value that an entry writes. The empty entry of a leader has no name.
fn name(entry: &LogEntry, chars: usize) -> String {
    match Subject::of_entry(entry) {
        Subject::Empty(_) => String::new(),
        _ => value(entry, chars),
    }
}

/// As much of a value as has room.
fn fitting_value(entry: &LogEntry, width_em: f64) -> String {
    let whole = name(entry, MAX_CHARS);
    if text_em(&whole) * SMALLEST + TIGHT_PADDING_EM <= width_em {
        return whole;
    }
    let mut lengths = (MIN_CHARS..=MAX_CHARS)
        .rev()
        .map(|chars| name(entry, chars));
    let fitting = lengths.find(|text| text_em(text) + PADDING_EM <= width_em + 0.01);
    fitting.unwrap_or_default()
}

/// The middle of the last applied entry, in em. `None` if the node has applied nothing, or is down.
pub(super) fn applied_em(node: &NodeFrame, slots: &[Slot]) -> Option<f64> {
    let applied = node.applied_index();
    node.role().filter(|_| applied > 0)?;
    let first = slots.first()?;
    let at = slots
        .iter()
        .rev()
        .find(|slot| slot.index <= applied || slot.is_stack);
    Some(at.map_or(first.left_em, |slot| slot.left_em + slot.width_em / 2.0))
}
