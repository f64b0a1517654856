//! A lab's trace repeats the same log entries in many lines, within the lists of its messages and saved states. This module numbers
//! each element of such a list, and each client command in one, so that it is parsed and stored only once.

use std::collections::BTreeMap;

use serde_json::Value;
use serde_json::value::RawValue;

use super::fields::{Field, Shape, Vocabulary, simplified};
use super::json::{self, Object};
use crate::entries::{CommandId, NULL_COMMAND};
use crate::saved_state::{Item, ItemId, MAX_ITEM_NUMBERS};

/// How much of a command is shown.
const MAX_COMMAND_CHARS: usize = 24;

#[derive(Debug)]
pub(super) struct Items {
    pub(super) all: Vec<Item>,
    pub(super) commands: Vec<String>,
    /// Whether an entry has several fields that may be its command.
    pub(super) has_unclear_commands: bool,
    by_text: BTreeMap<Box<str>, ItemId>,
    commands_by_text: BTreeMap<Box<str>, CommandId>,
}

impl Default for Items {
    fn default() -> Self {
        Self {
            all: Vec::new(),
            commands: vec!["null".to_owned()],
            has_unclear_commands: false,
            by_text: BTreeMap::new(),
            commands_by_text: BTreeMap::from([("null".into(), NULL_COMMAND)]),
        }
    }
}

/// The number that the next element of a list gets. No trace is long enough to overflow a `u32`.
fn next<T>(list: &[T]) -> u32 {
    u32::try_from(list.len()).unwrap_or(u32::MAX)
}

impl Items {
    pub(super) fn command(&mut self, value: &RawValue) -> CommandId {
        if let Some(id) = self.commands_by_text.get(value.get()) {
            return *id;
        }
        // Spaces and escapes may differ between the places where a command is written.
        let text = match serde_json::from_str::<Value>(value.get()) {
            Ok(parsed) if !parsed.is_number() => parsed.to_string(),
            _ => value.get().to_owned(),
        };
        let id = *self
            .commands_by_text
            .entry(text.as_str().into())
            .or_insert(next(&self.commands));
        if id == next(&self.commands) {
            self.commands
                .push(match text.char_indices().nth(MAX_COMMAND_CHARS) {
                    Some((end, _)) => format!("{}…", &text[..end]),
                    None => text,
                });
        }
        id
    }

    /// Reads an element of a list. `sent_in` is the line of the request that carries it, in which case it must be an entry.
    pub(super) fn item(
        &mut self,
        value: &RawValue,
        names: &mut Vocabulary,
        sent_in: Option<u32>,
    ) -> ItemId {
        if let Some(id) = self.by_text.get(value.get()).copied()
            && (sent_in.is_none() || self.all[id as usize].term.is_some())
        {
            return id;
        }
        let fields = Object::of(value).map(|object| object.0).unwrap_or_default();
        let meanings: Vec<_> = fields
            .iter()
            .map(|(name, _)| match sent_in {
                Some(line) => names.meaning(Shape::Entry, &name.0, line),
                None => names.given.meaning(Shape::Entry, &name.0),
            })
            .collect();
        let place = |wanted: Field| {
            let ranks = meanings.iter().enumerate().filter_map(|(at, meaning)| {
                meaning
                    .filter(|(field, _)| *field == wanted)
                    .map(|(_, rank)| (rank, at))
            });
            ranks.min().map(|(_, at)| at)
        };
        let term_place = place(Field::EntryTerm);
        let mut numbers = [None; MAX_ITEM_NUMBERS];
        let others = fields
            .iter()
            .enumerate()
            .filter(|(at, _)| Some(*at) != term_place);
        for (number, (_, (_, other))) in numbers.iter_mut().zip(others.clone()) {
            *number = other.get().parse().ok();
        }
        let command_place = place(Field::Command).or_else(|| {
            let is_index = |name: &str| {
                ["index", "idx"]
                    .iter()
                    .any(|end| simplified(name).ends_with(end))
            };
            let mut rest = others.filter(|(_, (name, _))| !is_index(&name.0));
            let (only, _) = rest.next()?;
            let is_unclear = rest.next().is_some();
            self.has_unclear_commands |= is_unclear && term_place.is_some();
            (!is_unclear).then_some(only)
        });
        let item = Item {
            term: term_place.and_then(|at| json::number(fields[at].1)),
            // Without a recognised command, the whole entry tells it from others.
            command: self.command(command_place.map_or(value, |at| fields[at].1)),
            numbers,
        };
        let id = *self
            .by_text
            .entry(value.get().into())
            .or_insert(next(&self.all));
        if id == next(&self.all) {
            self.all.push(item);
        }
        id
    }
}
