//! A transaction, as far as its client knows it.

use serde_json::Value;

use glassraft_base::NodeId;
use glassraft_world::{EventId, Outcome};

/// One read or write. Keys and values are whole numbers, as in Maelstrom.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Access {
    /// The key, and its list, or its value as a list of one. Empty if it has none.
    Read(i64, Vec<i64>),
    Write(i64, i64),
    Append(i64, i64),
}

impl Access {
    /// Reads the field `txn`; `None` if it has anything else.
    pub(super) fn parse_all(steps: &Value) -> Option<Vec<Self>> {
        steps.as_array()?.iter().map(Self::parse).collect()
    }

    fn parse(step: &Value) -> Option<Self> {
        let key = step[1].as_i64()?;
        Some(match (step[0].as_str()?, &step[2]) {
            ("r", Value::Null) => Self::Read(key, Vec::new()),
            ("r", Value::Array(list)) => {
                Self::Read(key, list.iter().map(Value::as_i64).collect::<Option<_>>()?)
            }
            ("r", value) => Self::Read(key, vec![value.as_i64()?]),
            ("w", value) => Self::Write(key, value.as_i64()?),
            ("append", value) => Self::Append(key, value.as_i64()?),
            _ => return None,
        })
    }

    pub(super) fn key(&self) -> i64 {
        match self {
            Self::Read(key, _) | Self::Write(key, _) | Self::Append(key, _) => *key,
        }
    }

    pub(super) fn written(&self) -> Option<i64> {
        match self {
            Self::Read(..) => None,
            Self::Write(_, value) | Self::Append(_, value) => Some(*value),
        }
    }
}

#[derive(Clone, Debug)]
pub(super) struct Transaction {
    pub(super) node: NodeId,
    pub(super) began: EventId,
    /// The answer, if it has succeeded.
    pub(super) ended: Option<EventId>,
    /// `Unknown` while it is open.
    pub(super) outcome: Outcome,
    /// Its reads have values only if it has succeeded.
    pub(super) accesses: Vec<Access>,
}

impl Transaction {
    /// The reads that are its first access to their key, if it has succeeded.
    pub(super) fn outer_reads(&self) -> impl Iterator<Item = (i64, &[i64])> {
        let all = self
            .accesses
            .iter()
            .enumerate()
            .filter(|_| self.ended.is_some());
        all.filter_map(|(place, access)| match access {
            Access::Read(key, values) => {
                let is_first = self.accesses[..place]
                    .iter()
                    .all(|earlier| earlier.key() != *key);
                is_first.then_some((*key, &values[..]))
            }
            _ => None,
        })
    }

    /// The last value that it writes to a key.
    pub(super) fn final_write(&self, key: i64) -> Option<i64> {
        let of_key = self.accesses.iter().filter(|access| access.key() == key);
        of_key.rev().find_map(Access::written)
    }

    /// Its steps as they are typed, with what it has read: `r 1 = 3, w 2 4`.
    pub(super) fn text(&self, has_lists: bool) -> String {
        let steps = self.accesses.iter().map(|access| match access {
            Access::Read(key, _) if self.ended.is_none() => format!("r {key}"),
            Access::Read(key, values) => format!("r {key} = {}", version(values, has_lists)),
            Access::Write(key, value) => format!("w {key} {value}"),
            Access::Append(key, value) => format!("append {key} {value}"),
        });
        steps.collect::<Vec<_>>().join(", ")
    }
}

/// What a read has returned.
pub(super) fn version(values: &[i64], is_list: bool) -> String {
    match values {
        [] => "null".to_owned(),
        [value] if !is_list => value.to_string(),
        list => format!("{list:?}"),
    }
}
