//! Reads the values of a save, also from within structs.

use std::collections::BTreeMap;

use serde_json::value::RawValue;

use super::fields::{Field, FieldNames, Vocabulary, simplified};
use super::items::Items;
use super::json::{self, Object};
use crate::saved_state::{Givens, ListChange, OTHER_VALUES, Save, Told};

/// The maximum number of numbers and lists in a save. Further ones are ignored.
const MAX_PLACES: usize = 16;

/// The maximum depth of structs in a save. Deeper values are ignored.
const MAX_DEPTH: usize = 4;

/// The places of the values that a trace has saved so far, by their paths, such as `2` or `1.VotedFor`.
#[derive(Debug, Default)]
pub(super) struct Places {
    numbers: BTreeMap<String, usize>,
    lists: BTreeMap<String, usize>,
}

fn put<T: Clone>(
    places: &mut BTreeMap<String, usize>,
    path: &str,
    values: &mut Vec<Option<T>>,
    value: T,
) {
    if places.len() < MAX_PLACES && !places.contains_key(path) {
        places.insert(path.to_owned(), places.len());
    }
    if let Some(&place) = places.get(path) {
        values.resize(values.len().max(place + 1), None);
        values[place] = Some(value);
    }
}

fn paths(places: &BTreeMap<String, usize>) -> Vec<String> {
    let mut all: Vec<_> = places.keys().cloned().collect();
    all.sort_by_key(|path| places[path]);
    all
}

impl Places {
    /// # Errors
    /// A flag names a value that no save has.
    pub(super) fn givens(&self, names: &FieldNames) -> Result<Givens, String> {
        Ok(Givens {
            term: self.told(Field::CurrentTerm, names)?,
            vote: self.told(Field::VotedFor, names)?,
            log: self.told(Field::Log, names)?,
            snapshot_index: self.told(Field::SnapshotIndex, names)?,
            last_index_offset: names.number(Field::LastLogOffset),
            names: paths(&self.numbers),
        })
    }

    fn told(&self, field: Field, names: &FieldNames) -> Result<Told, String> {
        let (places, kind) = match field {
            Field::Log => (&self.lists, "list"),
            _ => (&self.numbers, "number"),
        };
        let name = match names.value(field) {
            Some("") => return Ok(Told::Absent),
            Some(given) if !self.numbers.is_empty() || !self.lists.is_empty() => given,
            _ => return Ok(Told::Nothing),
        };
        let mut found = places
            .iter()
            .filter(|(path, _)| format!(".{}", simplified(path)).ends_with(&format!(".{name}")));
        match (found.next(), found.next()) {
            (Some((_, place)), None) => Ok(Told::At(*place)),
            _ if places.is_empty() => Err(format!(
                "`--field {}' must name a saved {kind}, but the lab saves none",
                field.name()
            )),
            _ => Err(format!(
                "`--field {}' must name one saved {kind} by its position, counted from 1 in the order of encoding; the choices are {}",
                field.name(),
                paths(places).join(", ")
            )),
        }
    }

    pub(super) fn read(
        &mut self,
        state: &RawValue,
        items: &mut Items,
        names: &mut Vocabulary,
    ) -> Save {
        let values = json::list(state).unwrap_or_else(|| vec![state]);
        let mut save = Save::default();
        let numbered = values.into_iter().enumerate().rev();
        let mut pending: Vec<_> = numbered
            .map(|(at, value)| ((at + 1).to_string(), value, 0))
            .collect();
        while let Some((path, value, depth)) = pending.pop() {
            let object = Object::of(value);
            let difference = object.as_ref().and_then(|of| {
                let keep = usize::try_from(json::number(of.get("keep")?)?).ok()?;
                Some((keep, json::list(of.get("add")?)?))
            });
            if let Some((keep, added)) = difference.or_else(|| Some((0, json::list(value)?))) {
                let add = added
                    .iter()
                    .map(|item| items.item(item, names, None))
                    .collect();
                put(
                    &mut self.lists,
                    &path,
                    &mut save.lists,
                    ListChange { keep, add },
                );
            } else if let Some(Object(fields)) = object {
                let inner = fields.into_iter().rev().filter(|_| depth < MAX_DEPTH);
                pending
                    .extend(inner.map(|(name, of)| (format!("{path}.{}", name.0), of, depth + 1)));
            } else if value.get() != "null" {
                let number = json::number(value)
                    .unwrap_or_else(|| OTHER_VALUES + i64::from(items.command(value)));
                put(&mut self.numbers, &path, &mut save.numbers, number);
            }
        }
        save
    }
}
