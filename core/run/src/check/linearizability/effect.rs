//! The effect of an operation, with everything that its client saw of it.

use std::cmp::Ordering;
use std::collections::BTreeMap;

use bytes::Bytes;

use glassraft_base::etcd_api::{Compare, CompareResult, CompareTarget, TargetUnion};

use super::keys::{Content, Contents, KeySpan, Pair};

/// What a client knows of its operation.
#[derive(Clone, Debug, PartialEq)]
pub enum Outcome {
    /// The operation had this effect.
    Ok(Effect),
    /// The operation had no effect, and never will.
    Failed,
    /// The operation may take effect at any moment after its start, or never.
    Unknown,
}

/// What an operation did, in one moment. All steps must be possible in the order of the list.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Effect(pub Vec<Step>);

/// An operation that may still need a place.
#[derive(Clone, Debug)]
pub(super) struct OpenOperation {
    /// The keys that the operation can read or write.
    pub(super) spans: Vec<KeySpan>,
    /// The effects that the operation can have had, of which one has happened.
    pub(super) effects: Vec<Effect>,
    /// Whether the operation certainly took effect.
    pub(super) is_certain: bool,
}

impl OpenOperation {
    /// The key, if the operation is about one.
    pub(super) fn single_key(&self) -> Option<&Bytes> {
        let key = self.spans.first()?.single_key()?;
        let is_same = |span: &KeySpan| span.single_key() == Some(key);
        self.spans.iter().all(is_same).then_some(key)
    }
}

/// Open operations with their starts.
pub(super) type Open<'a> = Vec<(u64, &'a OpenOperation)>;

/// A part of an operation's effect.
#[derive(Clone, Debug, PartialEq)]
pub enum Step {
    /// The conditions of a transaction all held, or they did not.
    Compared {
        /// The conditions.
        compares: Vec<Compare>,
        /// Whether all conditions held.
        succeeded: bool,
    },
    /// The client saw all pairs in a range.
    Read {
        /// The range.
        span: KeySpan,
        pairs: BTreeMap<Bytes, Pair>,
    },
    /// The client saw the number of keys in a range.
    Counted {
        /// The range.
        span: KeySpan,
        /// The number of keys.
        count: usize,
    },
    /// A key got a new pair. Without a value, it keeps the old one.
    Put {
        key: Bytes,
        /// The new pair.
        pair: Pair,
    },
    /// A text was appended to a value. A missing key has the empty value.
    Appended { key: Bytes, text: Bytes },
    /// The keys of a range were deleted.
    Deleted {
        /// The range.
        span: KeySpan,
    },
}

/// The puts on which an operation can depend.
pub(super) enum Need<'a> {
    /// The puts that give this key this value.
    Value(&'a Bytes, &'a Bytes),
    /// All puts in a range of keys.
    Any(KeySpan),
}

impl Effect {
    /// The contents after the effect; `None` if the client would have seen something else.
    pub(super) fn apply(&self, before: &Contents) -> Option<Contents> {
        let mut contents = before.clone();
        let mut steps = self.0.iter();
        steps
            .all(|step| step.apply(&mut contents))
            .then_some(contents)
    }

    /// The revision that the operation made, if it put something and its client was told.
    pub(super) fn revision(&self) -> Option<i64> {
        self.0.iter().find_map(|step| match step {
            Step::Put { pair, .. } => pair.mod_revision,
            _ => None,
        })
    }

    /// The value that the operation leaves for good, if its last step is a put.
    pub(super) fn final_value(&self) -> Option<&Bytes> {
        match self.0.last()? {
            Step::Put { pair, .. } if !pair.is_leased => pair.value.as_ref(),
            _ => None,
        }
    }

    /// The puts that could make the operation possible, if they came just before it.
    pub(super) fn needs(&self) -> Vec<Need<'_>> {
        let mut needs = Vec::new();
        for step in &self.0 {
            match step {
                Step::Read { pairs, .. } => {
                    needs.extend(pairs.iter().map(|(key, pair)| match &pair.value {
                        Some(value) => Need::Value(key, value),
                        None => Need::Any(KeySpan::key(key)),
                    }));
                }
                Step::Compared {
                    compares,
                    succeeded,
                } => {
                    needs.extend(
                        compares
                            .iter()
                            .map(|compare| match expected_value(compare) {
                                Some(value) if *succeeded => Need::Value(&compare.key, value),
                                _ => Need::Any(KeySpan::new(&compare.key, &compare.range_end)),
                            }),
                    );
                }
                Step::Counted { span, .. } => needs.push(Need::Any(span.clone())),
                Step::Appended { key, .. }
                | Step::Put {
                    key,
                    pair: Pair { value: None, .. },
                } => needs.push(Need::Any(KeySpan::key(key))),
                Step::Put { .. } | Step::Deleted { .. } => {}
            }
        }
        needs
    }

    /// The key to which the operation appends, if that is all it does.
    pub(super) fn appended_key(&self) -> Option<&Bytes> {
        match &self.0[..] {
            [Step::Appended { key, .. }] => Some(key),
            _ => None,
        }
    }

    /// The value of a key that the client saw, perhaps after appending to it, if that is all it saw.
    pub(super) fn read_value(&self, of: &Bytes) -> Option<&[u8]> {
        match &self.0[..] {
            [Step::Read { span, pairs }] | [Step::Appended { .. }, Step::Read { span, pairs }]
                if span.single_key() == Some(of) =>
            {
                match pairs.get(of) {
                    Some(pair) => pair.value.as_deref(),
                    None => Some(b""),
                }
            }
            _ => None,
        }
    }

    /// Whether the operation can replace the value of a key by the start of `value`.
    pub(super) fn can_write_start_of(&self, of: &Bytes, value: &[u8]) -> bool {
        self.0.iter().any(|step| match step {
            Step::Put { key, pair } => {
                let written = pair.value.as_ref();
                key == of && written.is_none_or(|written| value.starts_with(written))
            }
            Step::Deleted { span } => span.contains(of),
            _ => false,
        })
    }

    /// Whether the operation is possible with this content of a key, and any contents of the others.
    pub(super) fn allows(&self, key: &Bytes, content: &Content) -> bool {
        for step in &self.0 {
            let is_possible = match step {
                Step::Read { span, pairs } if span.contains(key) => {
                    content.after_read(pairs.get(key)).is_some()
                }
                Step::Counted { span, count } if span.single_key() == Some(key) => match content {
                    Content::Missing => *count == 0,
                    Content::Stored(pair) => *count == 1 || pair.is_leased,
                    Content::Unknown => true,
                },
                Step::Put { key: put, pair } if put == key => {
                    return pair.value.is_some() || *content != Content::Missing;
                }
                // Later steps see what the operation itself has written.
                Step::Appended { key: written, .. } if written == key => return true,
                Step::Deleted { span } if span.contains(key) => return true,
                _ => true,
            };
            if !is_possible {
                return false;
            }
        }
        true
    }

    /// Whether the operation depends on the contents of a range.
    pub(super) fn depends_on(&self, span: &KeySpan) -> bool {
        self.0.iter().any(|step| match step {
            Step::Compared { compares, .. } => compares
                .iter()
                .any(|compare| KeySpan::new(&compare.key, &compare.range_end).overlaps(span)),
            Step::Read { span: read, .. } | Step::Counted { span: read, .. } => read.overlaps(span),
            Step::Put { key, pair } => pair.value.is_none() && span.contains(key),
            Step::Appended { key, .. } => span.contains(key),
            Step::Deleted { .. } => false,
        })
    }

    /// The ranges that the operation changes.
    pub(super) fn written(&self) -> impl Iterator<Item = KeySpan> {
        self.0.iter().filter_map(|step| match step {
            Step::Put { key, .. } | Step::Appended { key, .. } => Some(KeySpan::key(key)),
            Step::Deleted { span } => Some(span.clone()),
            Step::Compared { .. } | Step::Read { .. } | Step::Counted { .. } => None,
        })
    }
}

impl Step {
    /// Applies the step. Returns whether it is possible.
    fn apply(&self, contents: &mut Contents) -> bool {
        match self {
            Self::Compared {
                compares,
                succeeded,
            } => {
                let mut results = compares.iter().map(|compare| holds(compare, contents));
                if *succeeded {
                    results.all(|held| held != Some(false))
                } else {
                    results.any(|held| held != Some(true))
                }
            }
            Self::Read { span, pairs } => contents.read(span, pairs),
            Self::Counted { span, count } => contents.can_count(span, *count),
            Self::Put { key, pair } => {
                let mut pair = pair.clone();
                match contents.get(key) {
                    Content::Missing if pair.value.is_none() => return false,
                    Content::Missing | Content::Unknown => {}
                    Content::Stored(old) => {
                        let Some(next) = old.replaced_by(&pair) else {
                            return false;
                        };
                        pair = next;
                        pair.value = pair.value.or_else(|| old.value.clone());
                    }
                }
                contents.set(key, Content::Stored(pair));
                true
            }
            Self::Appended { key, text } => {
                let value = match contents.get(key) {
                    Content::Missing => Some(text.clone()),
                    Content::Stored(Pair {
                        value: Some(old), ..
                    }) => Some([&old[..], text].concat().into()),
                    Content::Stored(_) | Content::Unknown => None,
                };
                let pair = Pair {
                    value,
                    ..Pair::default()
                };
                contents.set(key, Content::Stored(pair));
                true
            }
            Self::Deleted { span } => {
                contents.delete(span);
                true
            }
        }
    }
}

/// The value that a condition requires of its key, if only one will do.
fn expected_value(compare: &Compare) -> Option<&Bytes> {
    match (compare.target(), compare.result(), &compare.target_union) {
        (CompareTarget::Value, CompareResult::Equal, Some(TargetUnion::Value(value)))
            if compare.range_end.is_empty() =>
        {
            Some(value)
        }
        _ => None,
    }
}

/// Whether a condition holds; `None` if that depends on something that no client knows.
fn holds(compare: &Compare, contents: &Contents) -> Option<bool> {
    if !compare.range_end.is_empty() {
        return None;
    }
    let of_missing = || match compare.target() {
        CompareTarget::Value => false,
        _ => matches(compare, 0.cmp(&operand(compare))),
    };
    match contents.get(&compare.key) {
        Content::Missing => Some(of_missing()),
        Content::Unknown => None,
        Content::Stored(pair) => {
            let held = holds_for_pair(compare, pair)?;
            (!pair.is_leased || held == of_missing()).then_some(held)
        }
    }
}

fn holds_for_pair(compare: &Compare, pair: &Pair) -> Option<bool> {
    let order = match compare.target() {
        CompareTarget::Value => match &compare.target_union {
            Some(TargetUnion::Value(value)) => pair.value.as_ref()?.cmp(value),
            _ => pair.value.as_ref()?[..].cmp(b""),
        },
        CompareTarget::Mod if pair.mod_revision.is_some() => {
            pair.mod_revision?.cmp(&operand(compare))
        }
        // Clients know only that these numbers are positive.
        CompareTarget::Version | CompareTarget::Create | CompareTarget::Mod
            if operand(compare) < 1 =>
        {
            Ordering::Greater
        }
        _ => return None,
    };
    Some(matches(compare, order))
}

/// The number that a condition compares with. One of another kind than the target counts as 0.
fn operand(compare: &Compare) -> i64 {
    match (compare.target(), &compare.target_union) {
        (CompareTarget::Version, Some(TargetUnion::Version(number)))
        | (CompareTarget::Create, Some(TargetUnion::CreateRevision(number)))
        | (CompareTarget::Mod, Some(TargetUnion::ModRevision(number)))
        | (CompareTarget::Lease, Some(TargetUnion::Lease(number))) => *number,
        _ => 0,
    }
}

fn matches(compare: &Compare, order: Ordering) -> bool {
    match compare.result() {
        CompareResult::Equal => order == Ordering::Equal,
        CompareResult::NotEqual => order != Ordering::Equal,
        CompareResult::Greater => order == Ordering::Greater,
        CompareResult::Less => order == Ordering::Less,
    }
}
