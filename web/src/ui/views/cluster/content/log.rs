//! The ends of the logs. An entry has the same place in every log, so a missing one is a gap.

use std::rc::Rc;

use glassraft_core::narration::Subject;
use glassraft_core::raft_log::LogEntry;
use glassraft_core::trace::{Frame, NodeFrame, NodeState};

use crate::ui::entries::{is_doomed, value};
use crate::ui::views::data::first_difference;
use crate::ui::views::named::NamedEntries;
use crate::ui::views::text_width::text_em;
use crate::words;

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

pub(in crate::ui::views) const GAP_EM: f64 = 0.18;

/// A value that is a little too long gets smaller letters, down to this part, and less space beside it, in em.
const SMALLEST: f64 = 0.75;

const TIGHT_PADDING_EM: f64 = 0.45;

/// The space between a term and a value, or around a term alone, in em.
const TERM_GAP_EM: f64 = 0.3;

/// A place in all logs.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(in crate::ui::views) struct Slot {
    pub(in crate::ui::views) index: u64,
    /// The left edge and the width, in em.
    pub(in crate::ui::views) left_em: f64,
    pub(in crate::ui::views) width_em: f64,
    pub(in crate::ui::views) is_spelled: bool,
    /// Whether it stands for this entry and all before it.
    pub(in crate::ui::views) is_stack: bool,
    /// The part of the width that the term takes.
    term_em: f64,
    /// The smallest letters that can be read, as a part of the usual ones.
    least: f64,
}

impl Slot {
    /// The size of the letters with which a text has room here, as a part of the usual one.
    pub(in crate::ui::views) fn letters(&self, text: &str) -> f64 {
        if text.is_empty() {
            1.0
        } else {
            self.fitting(text_em(text)).min(1.0).max(self.least)
        }
    }

    fn fitting(&self, value_em: f64) -> f64 {
        self.width_em / (value_em + self.term_em + TIGHT_PADDING_EM)
    }

    fn has_room(&self, value_em: f64) -> bool {
        self.fitting(value_em) + 0.001 >= self.least.max(SMALLEST)
    }
}

/// The width of a log, and the usual and the smallest size of its letters, in pixels.
#[derive(Clone, Copy)]
pub(super) struct Room {
    pub(super) width: f64,
    pub(super) font: f64,
    pub(super) least: f64,
}

/// What a node has at a place.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::ui::views) enum Cell {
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

/// Below this width of a log, the older entries are not counted, and only colours tell the terms.
const COUNTED_EM: f64 = 6.0;

/// Then only the edge of their stack is shown, so that a value has room.
const EDGE_EM: f64 = 0.25;

/// The distance between bars that have to make room: at most in em, and at least in pixels. Only their colours tell their
/// terms.
const THIN_PITCH_EM: f64 = 0.55;

const THINNEST_PITCH_PX: f64 = 2.5;

/// The letters shrink to this part before the bars become thin.
const SHRUNK_BEFORE_THIN: f64 = 0.75;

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
    /// The places that have room. They include the entries in which the logs differ and those that a text names, even if
    /// that takes smaller letters and thin bars.
    pub(super) fn of(frame: &Frame, named: &NamedEntries, room: Room) -> Self {
        let font = room.font;
        let (slots, has_terms) = slots(frame, room.width / font, room.least / font);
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
        // If not everything fits, the values that a catalog shows give way first, and then the oldest.
        let mut by_need = essential.to_vec();
        by_need.sort_by_key(|index| (!is_in_catalog(frame, *index), *index));
        let fewer = (1..by_need.len()).map(|dropped| (difference, &by_need[dropped..]));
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
            let fitted = |is_thin| Self::from_index(frame, first, spelled, is_thin, room);
            // The newest value stays spelled out if that costs nothing.
            let with_newest = [spelled, newest_value.as_slice()].concat();
            let richer = Self::from_index(frame, first, &with_newest, false, room);
            let roomy = richer.filter(|places| places.font >= font).or_else(|| {
                fitted(false).filter(|places| places.font >= font * SHRUNK_BEFORE_THIN)
            });
            // A value that is repeated is not worth smaller letters.
            let smallest = match attempt {
                0 => font * SHRUNK_BEFORE_THIN,
                _ => room.least,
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
            slot(*index)
                .is_some_and(|slot| slot.is_spelled && slot.has_room(value_em(frame, *index)))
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
        room: Room,
    ) -> Option<Self> {
        let last = frame.nodes.iter().map(|node| node.last_index()).max()?;
        if last.saturating_sub(first) as f64 * THINNEST_PITCH_PX > room.width {
            return None;
        }
        let entries = |index: u64| frame.nodes.iter().filter_map(move |node| node.entry(index));
        let mut terms = (first..=last).flat_map(entries).map(LogEntry::term);
        let first_term = terms.next();
        let has_terms = !is_thin && terms.any(|term| Some(term) != first_term);
        let slot_at = |index: u64| {
            let is_stack = index < first;
            let is_spelled = if is_stack {
                !is_thin
            } else {
                spelled.contains(&index) && value_em(frame, index) > 0.0
            };
            let term_em = term_em(frame, index, has_terms);
            let width_em = match (is_spelled, is_thin) {
                (true, _) if is_stack => text_em(&words::views::older(index)) + PADDING_EM,
                (true, true) => value_em(frame, index) + TIGHT_PADDING_EM,
                (true, false) => value_em(frame, index) + PADDING_EM + term_em,
                (false, true) => THIN_PITCH_EM - GAP_EM,
                (false, false) => BAR_EM.max(term_em),
            };
            Slot {
                index,
                left_em: 0.0,
                width_em,
                is_spelled,
                is_stack,
                term_em,
                least: 1.0,
            }
        };
        let mut slots: Vec<Slot> = ((first - 1).max(1)..=last).map(slot_at).collect();
        let whole_em = line_up(&mut slots, GAP_EM);
        let font = room.font.min(room.width / whole_em);
        if font < room.least {
            // The letters can shrink no further, so the bars and the gaps have to.
            let words_em: f64 = slots
                .iter()
                .filter(|slot| slot.is_spelled)
                .map(|slot| slot.width_em)
                .sum();
            let squeezed = (room.width / room.least - words_em) / (whole_em - words_em).max(GAP_EM);
            if !is_thin || squeezed * THIN_PITCH_EM * room.least < THINNEST_PITCH_PX {
                return None;
            }
            for bar in slots.iter_mut().filter(|slot| !slot.is_spelled) {
                bar.width_em *= squeezed;
            }
            line_up(&mut slots, GAP_EM * squeezed);
        }
        Some(Self {
            slots,
            has_terms,
            font: font.max(room.least),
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
                entries.map(|entry| fitting_value(entry, slot))
            })
            .collect();
        let is_shown = |value: &&String| shown.contains(value);
        values.iter().filter(is_shown).cloned().collect()
    }
}

/// Puts the slots side by side, and returns the width of all.
fn line_up(slots: &mut [Slot], gap_em: f64) -> f64 {
    let mut left_em = 0.0;
    for slot in slots {
        slot.left_em = left_em;
        left_em += slot.width_em + gap_em;
    }
    left_em - gap_em
}

/// Whether every value that the logs have at an index is in some catalog.
fn is_in_catalog(frame: &Frame, index: u64) -> bool {
    let entries = frame.nodes.iter().filter_map(|node| node.entry(index));
    entries.map(Subject::of_entry).all(|subject| {
        subject.written_key().is_none_or(|key| {
            frame
                .nodes
                .iter()
                .any(|node| node.held(key).as_deref() == subject.value())
        })
    })
}

/// The width of the highest term that a log has at an index, if terms are shown.
fn term_em(frame: &Frame, index: u64, has_terms: bool) -> f64 {
    let entries = frame.nodes.iter().filter_map(|node| node.entry(index));
    let highest = entries.map(LogEntry::term).max().filter(|_| has_terms);
    highest.map_or(0.0, |term| {
        text_em(&words::views::short_term(term)) + TERM_GAP_EM
    })
}

/// The width of the widest value that a log has at an index.
fn value_em(frame: &Frame, index: u64) -> f64 {
    let entries = frame.nodes.iter().filter_map(|node| node.entry(index));
    let widths = entries.map(|entry| text_em(&name(entry, MAX_CHARS)));
    widths.fold(0.0, f64::max)
}

/// The places of as many of the newest entries as have room, and whether they need the numbers of their terms.
fn slots(frame: &Frame, room_em: f64, least: f64) -> (Vec<Slot>, bool) {
    let last = frame
        .nodes
        .iter()
        .map(|node| node.last_index())
        .max()
        .unwrap_or(0);
    let entries = |index: u64| frame.nodes.iter().filter_map(move |node| node.entry(index));
    let mut terms = (last.saturating_sub(MAX_SPELLED as u64)..=last)
        .flat_map(entries)
        .map(LogEntry::term);
    let first_term = terms.next();
    let has_terms = room_em >= COUNTED_EM && terms.any(|term| Some(term) != first_term);
    let fitting = |free_em| newest(frame, last, has_terms, (free_em, least));
    let without_stack = fitting(room_em);
    let hidden = |slots: &[Slot]| slots.first().map_or(0, |slot| slot.index - 1);
    let width_em = match hidden(&without_stack) {
        0 => return (without_stack, has_terms),
        _ if room_em < COUNTED_EM => EDGE_EM,
        count => text_em(&words::views::older(count)) + PADDING_EM,
    };
    let mut slots = fitting(room_em - width_em - GAP_EM);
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
        term_em: 0.0,
        least,
    };
    slots.insert(0, stack);
    (slots, has_terms)
}

/// The places of the newest entries.
fn newest(frame: &Frame, last: u64, has_terms: bool, (room_em, least): (f64, f64)) -> Vec<Slot> {
    let entries = |index: u64| frame.nodes.iter().filter_map(move |node| node.entry(index));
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
        let term_em = term_em(frame, index, has_terms);
        let bar_em = BAR_EM.max(term_em);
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
            term_em,
            least,
        });
        // Older values are not named when a newer one had no room.
        if !is_spelled && spelled > 0 {
            spelled = MAX_SPELLED;
        }
    }
    slots.reverse();
    line_up(&mut slots, GAP_EM);
    slots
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
                fitting_value(entry, slot)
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
fn fitting_value(entry: &LogEntry, slot: &Slot) -> String {
    let mut lengths = (MIN_CHARS..=MAX_CHARS)
        .rev()
        .map(|chars| name(entry, chars));
    let fitting = lengths.find(|text| slot.has_room(text_em(text)));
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
