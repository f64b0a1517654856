//! Which entries have a place in the logs, and which show their values. An entry has the same place in every log.
//!
//! The wishes for room are granted in the order of their importance. If an essential one is left over, smaller letters are
//! tried, and then values that stand upright like the titles of books on a shelf.

use std::rc::Rc;

use glassraft_collections::DynSort as _;
use glassraft_explanation::narration::Subject;
use glassraft_lessons::in_sight::{NamedEntries, first_difference};
use glassraft_run::{Frame, NodeFrame, NodeState};
use glassraft_world::raft_log::LogEntry;

use crate::ui::entries::{key_lengths, keyed_value};
use crate::ui::views::text_width::text_em;
use crate::{texts, words};

/// How many of the newest entries are searched, and how many can have a place without being essential.
const MAX_SEARCHED: usize = 256;
const MAX_OPTIONAL: usize = 6;

/// How many of the entries in which the logs differ ask for their values.
const MAX_DIFFERING: usize = 16;

/// The least weight of an entry that a text names. Only for such an entry do all give up their keys.
const NAMED_WEIGHT: usize = 4 * MAX_DIFFERING;

/// The longest value, and the shortest cut of one that still says something.
const MAX_CHARS: usize = 14;
const MIN_CHARS: usize = 4;

/// In em: the space around a text, the width of an upright value, and the least room for a value that is cut.
const PADDING_EM: f64 = 0.6;
const UPRIGHT_EM: f64 = 1.4;
const CUT_EM: f64 = 3.2;

/// The width of an entry that shows only its colour.
const THIN_PX: f64 = 2.5;

/// The parts of the usual size to which the letters shrink. The last one stands for the smallest that can be read.
const SHRUNK: [f64; 4] = [1.0, 0.88, 0.76, 0.0];

/// The room of a log, in pixels.
#[derive(Clone, Copy)]
pub(super) struct Room {
    pub(super) width: f64,
    /// The greatest height that entries can grow to.
    pub(super) height: f64,
    /// The usual and the smallest size of the letters, and the size of the indexes.
    pub(super) font: f64,
    pub(super) least: f64,
    pub(super) index_font: f64,
}

/// A place in all logs. Its width includes the gap to the next.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(in crate::ui::views) struct Slot {
    pub(in crate::ui::views) index: u64,
    pub(in crate::ui::views) width: f64,
    /// Whether it stands for this entry and all before it.
    pub(in crate::ui::views) is_stack: bool,
    /// The room for a text, across or upright.
    length: f64,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::ui::views) struct Places {
    /// The oldest first.
    pub(in crate::ui::views) slots: Vec<Slot>,
    pub(in crate::ui::views) font: f64,
    pub(in crate::ui::views) is_upright: bool,
    /// Whether entries of several terms are in sight, so that they name their terms where there is room.
    has_terms: bool,
    /// How much of their keys the entries show.
    key_chars: usize,
}

/// An entry that asks for a place with its index and its value.
struct Wish {
    /// The number of newer entries.
    age: usize,
    value_em: f64,
    /// What is lost without it; 0 if it is optional.
    weight: usize,
}

/// What the logs ask for.
struct Wishes {
    /// The indexes that can have a place, the newest first.
    indexes: Vec<u64>,
    /// How many of them reach back to the first difference.
    differing: usize,
    /// The most important first.
    entries: Vec<Wish>,
    key_chars: usize,
}

fn entries_at(frame: &Frame, index: u64) -> impl Iterator<Item = &LogEntry> {
    frame.nodes.iter().filter_map(move |node| node.entry(index))
}

/// The value that an entry writes. A no-op is named only while it is the only entry, and what Kubernetes writes for itself
/// never is.
fn name(frame: &Frame, entry: &LogEntry, key_chars: usize, chars: usize) -> String {
    match Subject::of_entry(entry) {
        Subject::Empty(_) if frame.nodes.iter().all(|node| node.last_index() <= 1) => {
            texts::views::first_entry().to_owned()
        }
        Subject::Empty(_) => String::new(),
        subject if frame.is_background(&subject) => String::new(),
        _ => keyed_value(entry, key_chars, chars),
    }
}

/// Whether every value that the logs have at an index is in some catalog.
fn is_in_catalog(frame: &Frame, index: u64) -> bool {
    entries_at(frame, index)
        .map(Subject::of_entry)
        .all(|subject| {
            let is_held = |key| {
                frame
                    .nodes
                    .iter()
                    .any(|node| node.held(key).as_deref() == subject.value())
            };
            subject.written_key().is_none_or(is_held)
        })
}

/// The width of the index above an entry.
pub(in crate::ui::views) fn index_em(label: &str) -> f64 {
    text_em(label) + 0.35
}

impl Wishes {
    fn new(frame: &Frame, named: &NamedEntries, difference: Option<u64>, key_chars: usize) -> Self {
        let last = frame.nodes.iter().map(|node| node.last_index()).max();
        let mut indexes: Vec<u64> = (1..=last.unwrap_or(0)).rev().take(MAX_SEARCHED).collect();
        let value_em = |index: u64| {
            let widths = entries_at(frame, index)
                .map(|entry| text_em(&name(frame, entry, key_chars, MAX_CHARS)));
            widths.fold(0.0, f64::max)
        };
        if frame.has_kubernetes() && difference.is_none() {
            let is_news = |index: &u64| {
                entries_at(frame, *index)
                    .next()
                    .is_some_and(|entry| !name(frame, entry, 0, MIN_CHARS).is_empty())
            };
            let news: Vec<u64> = indexes
                .iter()
                .copied()
                .filter(is_news)
                .take(MAX_OPTIONAL)
                .collect();
            // A log without news is still a log.
            if !news.is_empty() {
                indexes = news;
            }
        }
        let differing =
            difference.map_or(0, |first| indexes.partition_point(|index| *index >= first));
        let newest = |count: usize| indexes.iter().copied().take(count);
        // A value that a catalog shows gives way first, and then the oldest.
        let weight = |index: u64| NAMED_WEIGHT * if is_in_catalog(frame, index) { 1 } else { 16 };
        let mut essential: Vec<_> = named
            .essential()
            .iter()
            .map(|index| (*index, weight(*index)))
            .collect();
        essential.sort_dyn_by_key(|(index, weight)| std::cmp::Reverse((*weight, *index)));
        let written = newest(MAX_OPTIONAL / 2).find(|index| value_em(*index) > 0.0);
        let needed = written
            .into_iter()
            .chain(difference)
            .chain(newest(differing.clamp(1, MAX_DIFFERING)));
        let optional = named
            .indexes
            .iter()
            .copied()
            .chain(newest(differing.min(MAX_DIFFERING) + MAX_OPTIONAL));
        let weighted = essential
            .into_iter()
            .chain(needed.map(|index| (index, 1)))
            .chain(optional.map(|index| (index, 0)));
        let mut entries: Vec<Wish> = Vec::new();
        for (index, weight) in weighted {
            if let Some(age) = indexes.iter().position(|other| *other == index)
                && entries.iter().all(|wish| wish.age != age)
            {
                entries.push(Wish {
                    age,
                    value_em: value_em(index),
                    weight,
                });
            }
        }
        Self {
            indexes,
            differing,
            entries,
            key_chars,
        }
    }
}

/// Places that are being handed out, the newest first.
struct Plan<'a> {
    indexes: &'a [u64],
    slots: Vec<Slot>,
    /// The width that is left, and the width that is kept for the stack of older entries.
    free: f64,
    stack: f64,
}

impl Plan<'_> {
    /// The greatest width that an entry could get, if all newer ones have at least a thin place.
    fn available(&self, age: usize) -> f64 {
        match self.slots.get(age) {
            Some(slot) => self.free + slot.width,
            None if self.indexes[age] == 1 => {
                self.free + self.stack - (age - self.slots.len()) as f64 * THIN_PX
            }
            None => self.free - (age - self.slots.len()) as f64 * THIN_PX,
        }
    }

    /// Gives an entry at least this width and this room for its text, if they are available.
    fn grant(&mut self, age: usize, width: f64, length: f64) -> bool {
        let available = self.available(age);
        if width > available {
            return false;
        }
        let added = self.indexes[..=age].iter().skip(self.slots.len());
        self.slots.extend(added.map(|&index| Slot {
            index,
            width: THIN_PX,
            is_stack: false,
            length: 0.0,
        }));
        let slot = &mut self.slots[age];
        (slot.width, slot.length) = (slot.width.max(width), slot.length.max(length));
        self.free = available - slot.width;
        true
    }

    /// The last index that has no place of its own.
    fn folded(&self) -> u64 {
        self.slots.last().map_or(0, |oldest| oldest.index - 1)
    }

    /// Adds the stack, and shares out what is left, up to `air` for each place.
    fn finish(mut self, air: f64) -> Vec<Slot> {
        let (index, width) = (self.folded(), self.stack);
        self.slots.extend((index > 0).then_some(Slot {
            index,
            width,
            is_stack: true,
            length: 0.0,
        }));
        let share = (self.free / self.slots.len() as f64).min(air);
        let oldest_first = self.slots.into_iter().rev();
        oldest_first
            .map(|slot| Slot {
                width: slot.width + share,
                ..slot
            })
            .collect()
    }
}

impl Places {
    pub(super) fn of(frame: &Frame, named: &NamedEntries, room: Room) -> Self {
        // What a workload or Kubernetes writes always differs somewhere, and the letters would never come to rest. So
        // only the lasting difference of a node that is down or cut off is unfolded.
        let is_apart = |node: &Rc<NodeFrame>| {
            let mut others = frame.nodes.iter();
            !matches!(node.state, NodeState::Up(_))
                || others.any(|other| frame.links.get(other.node, node.node).cut)
        };
        let has_workload = frame.workload.clients > 0;
        let is_restless =
            (has_workload || frame.has_kubernetes()) && !frame.nodes.iter().any(is_apart);
        let difference = first_difference(frame).filter(|_| !is_restless);
        let best_with = |lengths: &[usize]| {
            let wishes: Vec<_> = lengths
                .iter()
                .map(|chars| Wishes::new(frame, named, difference, *chars))
                .collect();
            Self::best(frame, &wishes, room)
        };
        let (lost, keyed) = best_with(key_lengths(frame));
        let bare = (lost >= NAMED_WEIGHT).then(|| best_with(&[0]));
        bare.filter(|(less, _)| less / NAMED_WEIGHT < lost / NAMED_WEIGHT)
            .map_or(keyed, |(_, places)| places)
    }

    /// The first of the attempts that lose least, after the weight that it loses.
    fn best(frame: &Frame, choices: &[Wishes], room: Room) -> (usize, Self) {
        let mut best = (usize::MAX, Self::default());
        for is_upright in [false, true] {
            for wishes in choices {
                for part in SHRUNK {
                    if best.0 > 0 && !(is_upright && frame.workload.clients > 0) {
                        let font = (room.font * part).max(room.least);
                        let tried = Self::attempt(frame, wishes, Room { font, ..room }, is_upright);
                        best = std::cmp::min_by_key(best, tried, |(lost, _)| *lost);
                    }
                }
            }
        }
        best
    }

    /// The places with letters of one size and direction, after the weight of the wishes that they leave unfulfilled.
    fn attempt(frame: &Frame, wishes: &Wishes, room: Room, is_upright: bool) -> (usize, Self) {
        let (
            Wishes {
                indexes, entries, ..
            },
            font,
        ) = (wishes, room.font);
        let stack = 2.0 * THIN_PX;
        let mut plan = Plan {
            indexes,
            slots: Vec::new(),
            free: room.width - stack,
            stack,
        };
        if let Some(age) = wishes.differing.checked_sub(1) {
            plan.grant(age, THIN_PX, 0.0);
        }
        let numbered =
            |age: usize| (index_em(&indexes[age].to_string()) * room.index_font).max(0.7 * font);
        let whole = |wish: &Wish| {
            if wish.value_em > 0.0 {
                (wish.value_em + PADDING_EM) * font
            } else {
                0.0
            }
        };
        let width = |wish: &Wish| {
            let longest = if is_upright {
                UPRIGHT_EM * font
            } else {
                f64::MAX
            };
            whole(wish).min(longest).max(numbered(wish.age))
        };
        let length = |wish: &Wish| whole(wish).min(if is_upright { room.height } else { f64::MAX });
        let (needed, optional) = entries.split_at(entries.partition_point(|wish| wish.weight > 0));
        let refused: Vec<_> = needed
            .iter()
            .filter(|wish| !plan.grant(wish.age, width(wish), length(wish)))
            .collect();
        for wish in &refused {
            let rest = plan.available(wish.age);
            if rest >= CUT_EM * font {
                plan.grant(wish.age, rest, rest.min(length(wish)));
            } else if wish.age == 0 || wish.age < plan.slots.len() {
                plan.grant(wish.age, numbered(wish.age).min(rest), 0.0);
            }
        }
        let mut lost: usize = needed
            .iter()
            .map(|wish| {
                let (across, along) = plan
                    .slots
                    .get(wish.age)
                    .map_or((0.0, 0.0), |slot| (slot.width, slot.length));
                let faults = [
                    across < numbered(wish.age),
                    along < whole(wish),
                    along < whole(wish).min(CUT_EM * font),
                ];
                wish.weight * faults.into_iter().filter(|is_fault| *is_fault).count()
            })
            .sum();
        let term_at = |age: usize| entries_at(frame, indexes[age]).map(LogEntry::term);
        let terms = || (0..indexes.len().min(plan.slots.len() + 1)).flat_map(term_at);
        let has_terms = terms().min() != terms().max();
        let widens = has_terms && !is_upright;
        let with_term = |wish: &Wish| {
            let term = words::views::short_term(term_at(wish.age).max().unwrap_or(0));
            whole(wish).max(0.2 * font) + text_em(&format!("{term} ")) * font
        };
        let labelled = index_em(&words::views::older(plan.folded())) * room.index_font - stack;
        if plan.folded() > 0 && (0.0..plan.free).contains(&labelled) {
            (plan.free, plan.stack) = (plan.free - labelled, stack + labelled);
        } else if plan.folded() > 0 && wishes.differing > 2 {
            // A node that is far behind would be left with a sliver.
            lost += 1;
        }
        for wish in needed.iter().filter(|_| widens) {
            plan.grant(wish.age, with_term(wish), with_term(wish));
        }
        for wish in optional {
            // An older entry is not worth a row of thin ones before it.
            if wish.age <= plan.slots.len()
                && !(widens && plan.grant(wish.age, with_term(wish), with_term(wish)))
            {
                plan.grant(wish.age, width(wish), length(wish));
            }
        }
        (
            lost,
            Self {
                slots: plan.finish(0.5 * font),
                font,
                is_upright,
                has_terms,
                key_chars: wishes.key_chars,
            },
        )
    }

    /// The height that upright values need.
    pub(super) fn height(&self) -> f64 {
        let upright = self.slots.iter().filter(|_| self.is_upright);
        upright.map(|slot| slot.length).fold(0.0, f64::max)
    }

    /// As much of an entry's value as has room, and whether its term stands before that.
    pub(super) fn text(&self, frame: &Frame, entry: &LogEntry, slot: &Slot) -> (String, bool) {
        let fits =
            |text: &str| (text_em(text.trim_end()) + PADDING_EM) * self.font <= slot.length + 0.01;
        // A whole value says more than its key with a few letters.
        let bare = (MIN_CHARS..=MAX_CHARS).rev().map(|chars| (0, chars));
        let mut cuts = [(self.key_chars, MAX_CHARS), (self.key_chars, MAX_CHARS / 2)]
            .into_iter()
            .filter(|_| self.key_chars > 0)
            .chain(bare)
            .take_while(|_| slot.length > 0.0)
            .map(|(key_chars, chars)| name(frame, entry, key_chars, chars));
        let text = cuts.find(|cut| fits(cut)).unwrap_or_default();
        let has_room = if self.is_upright {
            text.is_empty() && slot.width >= 1.1 * self.font
        } else {
            fits(&format!(
                "{} {text}",
                words::views::short_term(entry.term())
            ))
        };
        (text, self.has_terms && has_room)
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
}
