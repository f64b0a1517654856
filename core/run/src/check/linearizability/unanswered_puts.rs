//! The puts whose clients got no response.
//!
//! Such a put can take effect at any later moment, so a long history collects more and more of them. It only matters
//! while another operation depends on its value, however, so the search looks them up by value instead of trying all.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;

use super::effect::{Effect, Need, Open, OpenOperation};
use super::keys::KeySpan;

/// The maximum number of puts. Further ones count towards the search's own limit on uncertain operations.
const MAX_PUTS: usize = 100_000;

/// A key, and the value that is put there.
type Written = (Bytes, Bytes);

/// Puts with the same effect. The earliest can stand in for any other.
#[derive(Clone, Debug)]
struct EqualPuts {
    operation: OpenOperation,
    /// When each of the puts started. The set is never empty.
    starts: BTreeSet<u64>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct UnansweredPuts {
    by_value: BTreeMap<Written, Vec<EqualPuts>>,
    by_start: BTreeMap<u64, Written>,
}

impl UnansweredPuts {
    pub(super) fn is_empty(&self) -> bool {
        self.by_start.is_empty()
    }

    /// Adds an operation that puts a known value at its only key, perhaps on a condition. Returns false for any other.
    pub(super) fn insert(&mut self, start: u64, operation: &OpenOperation) -> bool {
        let (Some(key), [effect]) = (operation.single_key(), &operation.effects[..]) else {
            return false;
        };
        if self.by_start.len() >= MAX_PUTS {
            return false;
        }
        let Some(value) = effect.final_value() else {
            return false;
        };
        let written = (key.clone(), value.clone());
        self.by_start.insert(start, written.clone());
        let known = self.by_value.entry(written).or_default();
        match known
            .iter_mut()
            .find(|puts| puts.operation.effects == operation.effects)
        {
            Some(puts) => _ = puts.starts.insert(start),
            None => known.push(EqualPuts {
                operation: operation.clone(),
                starts: BTreeSet::from([start]),
            }),
        }
        true
    }

    pub(super) fn remove(&mut self, start: u64) {
        if let Some(written) = self.by_start.remove(&start)
            && let Some(known) = self.by_value.get_mut(&written)
        {
            known.retain_mut(|puts| {
                puts.starts.remove(&start);
                !puts.starts.is_empty()
            });
            if known.is_empty() {
                self.by_value.remove(&written);
            }
        }
    }

    /// Adds the puts of a search over other keys.
    pub(super) fn join(&mut self, other: Self) {
        self.by_value.extend(other.by_value);
        self.by_start.extend(other.by_start);
    }

    /// Whether a put can replace the value of a key by the start of `value`.
    pub(super) fn can_write_start_of(&self, key: &Bytes, value: &[u8]) -> bool {
        self.in_span(KeySpan::key(key))
            .any(|((_, written), _)| value.starts_with(written))
    }

    /// The puts before `end` on which the open operations can depend, directly or through each other. Operations that
    /// already have their place are left out on both sides.
    pub(super) fn needed_by<'a>(
        &'a self,
        open: &Open<'a>,
        end: u64,
        is_placed: impl Fn(u64) -> bool,
    ) -> Open<'a> {
        let mut needed = Vec::new();
        if self.is_empty() {
            return needed;
        }
        let missing = open.iter().filter(|(start, _)| !is_placed(*start));
        let mut needs: Vec<Need<'_>> = missing
            .flat_map(|(_, operation)| &operation.effects)
            .flat_map(Effect::needs)
            .collect();
        let mut seen_values = BTreeSet::new();
        let mut seen_spans = BTreeSet::new();
        while let Some(need) = needs.pop() {
            let found: Vec<_> = match need {
                Need::Value(key, value) => self
                    .by_value
                    .get_key_value(&(key.clone(), value.clone()))
                    .into_iter()
                    .collect(),
                Need::Any(span) if seen_spans.insert(span.clone()) => self.in_span(span).collect(),
                Need::Any(_) => continue,
            };
            let new = found
                .into_iter()
                .filter(|(written, _)| seen_values.insert(*written));
            for puts in new.flat_map(|(_, known)| known) {
                if let Some(start) = puts.starts.range(..end).find(|start| !is_placed(**start)) {
                    needed.push((*start, &puts.operation));
                    needs.extend(puts.operation.effects.iter().flat_map(Effect::needs));
                }
            }
        }
        needed
    }

    fn in_span(&self, span: KeySpan) -> impl Iterator<Item = (&Written, &Vec<EqualPuts>)> {
        let from_start = self.by_value.range((span.start().clone(), Bytes::new())..);
        from_start.take_while(move |((key, _), _)| span.contains(key))
    }
}
