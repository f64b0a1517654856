//! What an event says about the contents of a store.

use anyhow::{Context as _, bail, ensure};
use bytes::Bytes;
use clojure_reader::edn::Edn;
use glassraft_base::etcd_api::{Compare, CompareTarget, TargetUnion};
use glassraft_run::check::{Effect, KeySpan, Outcome, Pair, Step};

use super::event::{Event, EventKind};

/// The key of a history with only one register. No other register has an empty key.
const REGISTER: Bytes = Bytes::new();

/// Precedes the values of a key-value store that are not strings, so that `5` differs from `"5"`. No UTF-8 text contains
/// this byte.
const NOT_A_STRING: u8 = 0xff;

/// What a history is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Format {
    /// Registers, with `:read`, `:write` and `:cas`.
    Jepsen,
    /// A key-value store, with `:get`, `:put` and `:append`.
    Kv,
}

/// A part of an operation.
#[derive(Debug)]
pub(super) enum Moment {
    /// The client starts an operation, which may have `effect`. A read has none.
    Start { key: Bytes, effect: Option<Effect> },
    /// The operation has ended. Its key is known only if the event names it.
    End {
        key: Option<Bytes>,
        outcome: Outcome,
    },
}

impl Format {
    /// Reads an event. A response about a register need not repeat `pending_key`, the key of its invocation.
    ///
    /// # Errors
    /// The format has no such operation, or not with this value.
    pub(super) fn read(
        self,
        event: &Event<'_>,
        pending_key: Option<&Bytes>,
    ) -> anyhow::Result<Moment> {
        let ended = |key, outcome| Ok(Moment::End { key, outcome });
        match event.kind {
            EventKind::Invoke => {
                let (key, effect) = self.effect(event, pending_key, true)?;
                Ok(Moment::Start {
                    key,
                    effect: (!is_read(event)).then_some(effect),
                })
            }
            EventKind::Ok => {
                let (key, effect) = self.effect(event, pending_key, true)?;
                ended(Some(key), Outcome::Ok(effect))
            }
            // The register had another value, unless there was an error. That can stand in place of the value.
            EventKind::Fail if event.operation == "cas" && !event.has_error => {
                match self.effect(event, pending_key, false) {
                    Ok((key, effect)) => ended(Some(key), Outcome::Ok(effect)),
                    Err(_) => ended(None, Outcome::Failed),
                }
            }
            EventKind::Fail => ended(None, Outcome::Failed),
            EventKind::Info => ended(None, Outcome::Unknown),
        }
    }

    /// The key of an operation, and what the operation did to it.
    fn effect(
        self,
        event: &Event<'_>,
        pending_key: Option<&Bytes>,
        succeeded: bool,
    ) -> anyhow::Result<(Bytes, Effect)> {
        let operation = &*event.operation;
        let known = match self {
            Self::Jepsen => ["read", "write", "cas"],
            Self::Kv => ["get", "put", "append"],
        };
        ensure!(
            known.contains(&operation),
            "`{} :{operation}' is not a supported operation; this format has :{}",
            event.kind,
            known.join(", :")
        );
        let not_read_yet = Edn::Nil;
        let value = match &event.value {
            Some(value) => value,
            None if event.kind == EventKind::Invoke && is_read(event) => &not_read_yet,
            None => bail!("`:value' is missing"),
        };
        let (key, value) = match self {
            Self::Jepsen => {
                let (key, value) = split_key(operation, value);
                (key.or(event.key.as_ref()), value)
            }
            Self::Kv => {
                let key = event.key.as_ref();
                (Some(key.context("`:key' is missing")?), value)
            }
        };
        let key = match key {
            Some(Edn::Nil) => bail!("the key must not be nil"),
            Some(key) => self.content(key)?.unwrap_or_default(),
            None => pending_key.cloned().unwrap_or(REGISTER),
        };
        let steps = match operation {
            "read" | "get" => vec![read(&key, self.content(value)?)],
            "write" | "put" => vec![write(&key, self.content(value)?)],
            "cas" => {
                let [old, new] = pair(value)
                    .with_context(|| format!("`{value}' does not have the form `[OLD NEW]'"))?;
                let compared = compared(&key, self.content(old)?, succeeded);
                if succeeded {
                    vec![compared, write(&key, self.content(new)?)]
                } else {
                    vec![compared]
                }
            }
            _ => {
                // Appending a number appends its digits.
                let text = self
                    .content(value)?
                    .map(|typed| typed.slice(usize::from(typed.starts_with(&[NOT_A_STRING]))..));
                let appended = text.map(|text| Step::Appended {
                    key: key.clone(),
                    text,
                });
                appended.into_iter().collect()
            }
        };
        Ok((key, Effect(steps)))
    }

    /// A key or a value as bytes; `None` if the key is missing.
    fn content(self, value: &Edn<'_>) -> anyhow::Result<Option<Bytes>> {
        Ok(match value {
            Edn::Nil => None,
            // In a key-value store, a missing key has the empty value.
            Edn::Str(text) if self == Self::Kv => {
                (!text.is_empty()).then(|| Bytes::copy_from_slice(text.as_bytes()))
            }
            Edn::Vector(_) | Edn::List(_) | Edn::Map(_) | Edn::Set(_) => {
                bail!("`{value}' is not a single value")
            }
            _ => {
                let text = match value {
                    // `to_string` would print `5.0` as the integer `5`.
                    Edn::Double(number) => format!("{:?}", number.0),
                    _ => value.to_string(),
                };
                let mark = (self == Self::Kv).then_some(NOT_A_STRING);
                Some(mark.into_iter().chain(text.bytes()).collect())
            }
        })
    }
}

fn is_read(event: &Event<'_>) -> bool {
    matches!(&*event.operation, "read" | "get")
}

/// Splits the `[KEY VALUE]` that tests of many registers write for each value. The value of a `:cas` is itself a pair.
fn split_key<'v, 'a>(operation: &str, value: &'v Edn<'a>) -> (Option<&'v Edn<'a>>, &'v Edn<'a>) {
    match pair(value) {
        Some([key, value]) if operation != "cas" || pair(value).is_some() => (Some(key), value),
        _ => (None, value),
    }
}

/// The elements of a vector with two; it can have a tag, as in `#independent/tuple [0 1]`.
fn pair<'v, 'a>(value: &'v Edn<'a>) -> Option<&'v [Edn<'a>; 2]> {
    match value {
        Edn::Tagged(_, value) => pair(value),
        Edn::Vector(items) => items.as_array(),
        _ => None,
    }
}

fn stored(value: Bytes) -> Pair {
    Pair {
        value: Some(value),
        ..Pair::default()
    }
}

fn read(key: &Bytes, content: Option<Bytes>) -> Step {
    let found = content.map(|value| (key.clone(), stored(value)));
    Step::Read {
        span: KeySpan::key(key),
        pairs: found.into_iter().collect(),
    }
}

fn write(key: &Bytes, content: Option<Bytes>) -> Step {
    match content {
        Some(value) => Step::Put {
            key: key.clone(),
            pair: stored(value),
        },
        None => Step::Deleted {
            span: KeySpan::key(key),
        },
    }
}

/// Whether a key had the old content of a `:cas`.
fn compared(key: &Bytes, old: Option<Bytes>, succeeded: bool) -> Step {
    let (target, operand) = match old {
        Some(value) => (CompareTarget::Value, TargetUnion::Value(value)),
        // Only a missing key has version 0.
        None => (CompareTarget::Version, TargetUnion::Version(0)),
    };
    let compare = Compare {
        key: key.clone(),
        target: target.into(),
        target_union: Some(operand),
        ..Compare::default()
    };
    Step::Compared {
        compares: vec![compare],
        succeeded,
    }
}
