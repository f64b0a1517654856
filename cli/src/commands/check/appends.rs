//! A depth-first search for the order of the gets, puts and appends on one key.
//!
//! The checker of the core cannot look ahead, so it keeps every order of overlapping appends, each with a copy of the
//! value. In a finished history, however, the next read spells out the order, which usually leaves a single choice.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use glassraft_run::check::Linearizability;

use super::prefixes::{Prefix, ReadValues};
use super::simplification::Call;

/// How many steps the search may take before it leaves the key to the checker of the core: a fixed number, and more for
/// each operation.
const MAX_STEPS: usize = 100_000;
const MAX_STEPS_PER_CALL: usize = 200;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Access {
    /// The number of the value that was read.
    Read(usize),
    /// An index into [`Search::writes`].
    Write(usize),
}

/// An operation that has succeeded.
struct Certain {
    start: u64,
    end: u64,
    access: Access,
}

/// All puts, or all appends, of one text.
struct Write {
    is_append: bool,
    text: Bytes,
    /// The start times of the writes that timed out. The earliest can stand in for any other.
    uncertain: Vec<u64>,
    /// How many of the `uncertain` writes have a place in the current order.
    used: usize,
}

/// A node of the search: all that the rest of an order depends on, once its beginning is chosen.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
struct State {
    /// An index into [`Search::certain`]. All operations before it have a place in the order, unless they are `open`.
    next: usize,
    /// The successful operations that can come next, as pairs of end time and index, in ascending order.
    open: Vec<(u64, usize)>,
    value: Prefix,
    /// Identifies the sequence of uncertain writes that have a place.
    assumed: usize,
}

/// A write that can come next, and the value that it leaves.
#[derive(Clone, Copy)]
struct Move {
    write: usize,
    /// The position of the write in [`State::open`], or `None` if it timed out.
    open: Option<usize>,
    value: Prefix,
}

struct Search {
    values: ReadValues,
    /// The operations that have succeeded, sorted by their start times.
    certain: Vec<Certain>,
    /// The indexes in `certain` of the reads, and of the puts.
    reads: BTreeSet<usize>,
    puts: BTreeSet<usize>,
    writes: Vec<Write>,
    /// The writes that timed out, by whether they append, by length and by text.
    uncertain: BTreeMap<(bool, usize), BTreeMap<Bytes, usize>>,
    /// Numbers each sequence of uncertain writes. The key is the number of the sequence without its last write, and that write.
    sequences: BTreeMap<(usize, usize), usize>,
}

/// Judges operations that are sorted by their starts. Returns `None` if that takes too long.
pub(super) fn judge_appends(calls: &[Call]) -> Option<Linearizability> {
    let mut search = Search::new(calls);
    let mut steps_left = MAX_STEPS + MAX_STEPS_PER_CALL * calls.len();
    let mut state = State {
        value: search.values.empty(),
        ..State::default()
    };
    let mut visited = BTreeSet::new();
    let mut path = Vec::new();
    let mut assumed = None::<usize>;
    let mut furthest = 0;
    loop {
        search.place_reads(&mut state);
        let Some(&(deadline, _)) = state.open.first() else {
            return Some(Linearizability::Yes);
        };
        furthest = deadline.max(furthest);
        steps_left = steps_left.checked_sub(state.open.len())?;
        let untried = if visited.insert(state.clone()) {
            search.moves(&state, deadline)
        } else {
            Vec::new()
        };
        path.push((state, assumed, untried.into_iter()));
        (state, assumed) = loop {
            let Some((before, last_assumed, moves)) = path.last_mut() else {
                return Some(Linearizability::No { at: furthest });
            };
            if let Some(next) = moves.next() {
                break (
                    search.make(before, next),
                    next.open.is_none().then_some(next.write),
                );
            }
            if let Some(write) = *last_assumed {
                search.writes[write].used -= 1;
            }
            path.pop();
        };
    }
}

impl Search {
    fn new(calls: &[Call]) -> Self {
        let mut search = Self {
            values: ReadValues::new(calls.iter().filter_map(Call::seen).collect()),
            certain: Vec::new(),
            reads: BTreeSet::new(),
            puts: BTreeSet::new(),
            writes: Vec::new(),
            uncertain: BTreeMap::new(),
            sequences: BTreeMap::new(),
        };
        let mut numbers = BTreeMap::new();
        for call in calls {
            let start = call.start;
            let place = search.certain.len();
            let is_append = call.is_append();
            if let (Some(value), Some(end)) = (call.seen(), call.end) {
                let access = Access::Read(search.values.number(&value));
                search.certain.push(Certain { start, end, access });
                search.reads.insert(place);
            }
            let Some(text) = call.written() else { continue };
            let write = *numbers.entry((is_append, text.clone())).or_insert_with(|| {
                search.writes.push(Write {
                    is_append,
                    text: text.clone(),
                    uncertain: Vec::new(),
                    used: 0,
                });
                search.writes.len() - 1
            });
            if let Some(end) = call.end {
                let access = Access::Write(write);
                search.certain.push(Certain { start, end, access });
                search.puts.extend((!is_append).then_some(place));
            } else {
                search.writes[write].uncertain.push(start);
                search
                    .uncertain
                    .entry((is_append, text.len()))
                    .or_default()
                    .insert(text, write);
            }
        }
        search
    }

    /// Opens the operations that can come next, and places the reads that fit, since a later place would be no better.
    fn place_reads(&self, state: &mut State) {
        let fits = |place: usize| match self.certain[place].access {
            Access::Read(read) => self
                .values
                .rest(state.value, read)
                .is_some_and(<[u8]>::is_empty),
            Access::Write(_) => false,
        };
        state.open.retain(|(_, place)| !fits(*place));
        while let Some(call) = self.certain.get(state.next)
            && state.open.first().is_none_or(|(end, _)| call.start < *end)
        {
            if !fits(state.next) {
                let earlier = state.open.partition_point(|(end, _)| *end < call.end);
                state.open.insert(earlier, (call.end, state.next));
            }
            state.next += 1;
        }
    }

    /// The values of which the next read returns one, and the time by which it does.
    fn next_reads(&self, state: &State) -> (BTreeSet<usize>, u64) {
        let mut values = BTreeSet::new();
        let mut until = u64::MAX;
        let open = state.open.iter().map(|(_, place)| place);
        for place in open.chain(self.reads.range(state.next..)) {
            let call = &self.certain[*place];
            if call.start > until {
                break;
            }
            if let Access::Read(value) = call.access {
                values.insert(value);
                until = until.min(call.end);
            }
        }
        (values, until)
    }

    /// The uncertain writes that lead towards one of these reads, each with its earliest unused start.
    fn useful_uncertain(&self, value: Prefix, reads: &BTreeSet<usize>) -> BTreeMap<usize, u64> {
        let found = self
            .uncertain
            .iter()
            .flat_map(|(&(is_append, length), texts)| {
                let base = if is_append {
                    value
                } else {
                    self.values.empty()
                };
                reads.iter().filter_map(move |read| {
                    let number = *texts.get(self.values.rest(base, *read)?.get(..length)?)?;
                    let write = &self.writes[number];
                    Some((number, *write.uncertain.get(write.used)?))
                })
            });
        found.collect()
    }

    /// The writes that can come next, of which those that lead towards the next read come first.
    fn moves(&self, state: &State, deadline: u64) -> Vec<Move> {
        let (reads, until) = self.next_reads(state);
        let uncertain = self.useful_uncertain(state.value, &reads);
        let can_be_replaced = state
            .open
            .iter()
            .any(|(_, place)| self.puts.contains(place))
            || self
                .puts
                .range(state.next..)
                .next()
                .is_some_and(|put| self.certain[*put].start < until)
            || uncertain
                .iter()
                .any(|(write, start)| !self.writes[*write].is_append && *start < until);
        let certain = state
            .open
            .iter()
            .enumerate()
            .filter_map(|(open, (_, place))| match self.certain[*place].access {
                Access::Write(write) => Some((write, Some(open))),
                Access::Read(_) => None,
            });
        let started = uncertain.iter().filter(|(_, start)| **start < deadline);
        let mut moves = Vec::new();
        let mut tried = BTreeSet::new();
        for (write, open) in certain.chain(started.map(|(write, _)| (*write, None))) {
            // Among equal writes, the one that ends first can stand in for the others.
            if !tried.insert(write) {
                continue;
            }
            let Write {
                is_append, text, ..
            } = &self.writes[write];
            let base = if *is_append {
                state.value
            } else {
                self.values.empty()
            };
            let value = self.values.append(base, text);
            if reads
                .iter()
                .any(|read| self.values.rest(value, *read).is_some())
            {
                moves.push(Move { write, open, value });
            } else if can_be_replaced || reads.is_empty() {
                moves.push(Move {
                    write,
                    open,
                    value: Prefix::default(),
                });
            }
        }
        moves.sort_by_key(|next| next.value == Prefix::default());
        moves
    }

    fn make(&mut self, before: &State, next: Move) -> State {
        let mut state = State {
            value: next.value,
            ..before.clone()
        };
        if let Some(open) = next.open {
            state.open.remove(open);
        } else {
            self.writes[next.write].used += 1;
            let unused = self.sequences.len() + 1;
            state.assumed = *self
                .sequences
                .entry((before.assumed, next.write))
                .or_insert(unused);
        }
        state
    }
}
