//! Reads the entries of a request, which may refer to earlier ones instead of repeating them.

use std::ops::Range;

use serde_json::value::RawValue;

use super::fields::Vocabulary;
use super::items::Items;
use super::json::{self, Object};
use crate::entries::{Entries, EntryId, Index, Known, Term};
use crate::saved_state::{Item, ItemId};

/// How many entries the requests of a test may place at new indexes. References could otherwise make a small file take
/// any amount of time and memory.
const MAX_PLACED_ENTRIES: usize = 5_000_000;

/// The entries of one request, as stretches of [`Sent::items`].
pub(super) type Parts = Vec<Range<usize>>;

/// Where an item was last placed. The items from `since` up to it were placed in a row.
#[derive(Clone, Copy, Debug)]
struct Placed {
    index: Index,
    before: Option<Term>,
    since: usize,
}

/// The items that the requests of a test have carried.
#[derive(Debug, Default)]
pub(super) struct Sent {
    items: Vec<(ItemId, Option<Placed>)>,
    /// For each numbered object, its position in `items`.
    numbered: Vec<usize>,
    /// For each item, its first position in `items`.
    positions: Vec<Option<usize>>,
    placed: usize,
}

/// Whether a value is a list that may refer to earlier ones.
pub(super) fn is_compact(value: &RawValue) -> bool {
    let inner = value.get().strip_prefix('{');
    inner.is_some_and(|text| text.trim_start().starts_with("\"items\""))
}

/// Joins a list of bare commands and an equally long list of their terms into a list of entries.
pub(super) fn zip(commands: &RawValue, terms: &RawValue) -> Option<Box<RawValue>> {
    let left = json::list(commands)?;
    let right = json::list(terms)?;
    if left.len() != right.len() || left.iter().any(|of| of.get().starts_with('{')) {
        return None;
    }
    let pairs = left.iter().zip(right);
    let entries: Vec<_> = pairs
        .map(|(command, term)| format!(r#"{{"Term":{term},"Command":{command}}}"#))
        .collect();
    RawValue::from_string(format!("[{}]", entries.join(","))).ok()
}

impl Sent {
    pub(super) fn first(&self, parts: &Parts, items: &Items) -> Option<Item> {
        Some(items.all[self.items[parts.first()?.start].0 as usize])
    }

    /// Reads a list that may refer to earlier ones. `line` is that of the request if the list holds its entries.
    pub(super) fn read(
        &mut self,
        value: &RawValue,
        items: &mut Items,
        names: &mut Vocabulary,
        line: Option<u32>,
    ) -> Result<Parts, String> {
        let compact = Some(value)
            .filter(|of| is_compact(of))
            .and_then(|of| Object::of(of)?.get("items"));
        let mut parts = Parts::new();
        for element in json::list(compact.unwrap_or(value)).unwrap_or_default() {
            let part = match compact {
                Some(_) if element.get().starts_with('[') => self.repeated(element)?,
                Some(_) => {
                    self.numbered.push(self.items.len());
                    self.push(items.item(element, names, line))
                }
                None => self.find(items.item(element, names, line), parts.last()),
            };
            match parts.last_mut() {
                Some(last) if last.end == part.start => last.end = part.end,
                _ => parts.push(part),
            }
        }
        Ok(parts)
    }

    fn repeated(&self, pair: &RawValue) -> Result<Range<usize>, String> {
        let found = || {
            let (first, count): (usize, usize) = serde_json::from_str(pair.get()).ok()?;
            let last = first.checked_add(count.checked_sub(1)?)?;
            let part = *self.numbered.get(first)?..self.numbered.get(last)? + 1;
            (part.len() == count).then_some(part)
        };
        found().ok_or_else(|| {
            "the request repeats entries that no earlier line of this test has".to_owned()
        })
    }

    fn push(&mut self, id: ItemId) -> Range<usize> {
        self.items.push((id, None));
        self.items.len() - 1..self.items.len()
    }

    fn find(&mut self, id: ItemId, previous: Option<&Range<usize>>) -> Range<usize> {
        let next = previous
            .map(|part| part.end)
            .filter(|at| self.items.get(*at).is_some_and(|item| item.0 == id));
        self.positions
            .resize(self.positions.len().max(id as usize + 1), None);
        match next.or(self.positions[id as usize]) {
            Some(at) => at..at + 1,
            None => {
                self.positions[id as usize] = Some(self.items.len());
                self.push(id)
            }
        }
    }

    /// Adds the entries after a previous one to those that are known. Returns the last, unless an entry has no term,
    /// and the first that contradicts an earlier request.
    pub(super) fn place(
        &mut self,
        parts: &Parts,
        previous: (Index, Option<Term>),
        line: u32,
        items: &Items,
        entries: &mut Entries,
    ) -> Result<(Option<EntryId>, Option<EntryId>), String> {
        let (mut index, mut before) = previous;
        let mut contradiction = None;
        for part in parts {
            // Usually, an earlier request has placed all but the last few.
            let is_placed = |at: &usize| {
                self.items[*at].1.is_some_and(|placed| {
                    placed.since <= part.start
                        && placed.index == index + 1 + (at - part.start) as Index
                })
            };
            let has_same_start = self.items[part.start]
                .1
                .is_some_and(|placed| placed.before == before);
            let done = if has_same_start {
                part.clone().rev().find(is_placed)
            } else {
                None
            };
            if let Some(at) = done {
                index += (at - part.start) as Index + 1;
                before = items.all[self.items[at].0 as usize].term;
            }
            for at in done.map_or(part.start, |last| last + 1)..part.end {
                let item = items.all[self.items[at].0 as usize];
                let Some(term) = item.term else {
                    return Ok((None, None));
                };
                index += 1;
                let id = EntryId { term, index };
                // A leader may send the dummy at index 0 along.
                if index > 0
                    && !entries.add(
                        id,
                        Known {
                            command: item.command,
                            before: if index > 1 { before } else { None },
                        },
                        line,
                    )
                {
                    contradiction = contradiction.or(Some(id));
                }
                self.mark(at, index, before, items);
                before = Some(term);
            }
            if self.placed > MAX_PLACED_ENTRIES {
                return Err(format!(
                    "the requests of this test place more than {MAX_PLACED_ENTRIES} entries"
                ));
            }
        }
        Ok((before.map(|term| EntryId { term, index }), contradiction))
    }

    fn mark(&mut self, at: usize, index: Index, before: Option<Term>, items: &Items) {
        let row = at.checked_sub(1).and_then(|left| {
            let (id, placed) = self.items[left];
            placed.filter(|of| of.index == index - 1 && items.all[id as usize].term == before)
        });
        let since = row.map_or(at, |of| of.since);
        self.items[at].1 = Some(Placed {
            index,
            before,
            since,
        });
        self.placed += 1;
    }
}
