//! A transaction, as far as its client knows it.

use serde_json::Value;

use glassraft_base::NodeId;
use glassraft_world::promises::Evidence;
use glassraft_world::{EventId, Outcome};

/// One read or write. Keys and values are whole numbers, as in Maelstrom.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Access {
    /// The key, its values, and whether they came as a list. A register has at most one value.
    Read(i64, Vec<i64>, bool),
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
            ("r", Value::Null) => Self::Read(key, Vec::new(), false),
            ("r", Value::Array(list)) => Self::Read(
                key,
                list.iter().map(Value::as_i64).collect::<Option<_>>()?,
                true,
            ),
            ("r", value) => Self::Read(key, vec![value.as_i64()?], false),
            ("w", value) => Self::Write(key, value.as_i64()?),
            ("append", value) => Self::Append(key, value.as_i64()?),
            _ => return None,
        })
    }

    pub(super) fn key(&self) -> i64 {
        match self {
            Self::Read(key, ..) | Self::Write(key, _) | Self::Append(key, _) => *key,
        }
    }

    /// Whether this step of a reply belongs to that step of the request.
    pub(super) fn answers(&self, asked: &Self) -> bool {
        match (self, asked) {
            (Self::Read(key, ..), Self::Read(wanted, ..)) => key == wanted,
            _ => self == asked,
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
    /// The answer, if the transaction has succeeded.
    pub(super) ended: Option<EventId>,
    /// How the transaction has ended; `Unknown` while it is open.
    pub(super) outcome: Outcome,
    /// The transaction's steps. Its reads have values only if it has succeeded.
    pub(super) accesses: Vec<Access>,
}

impl Transaction {
    /// The value that the transaction read from a register before it did anything else with it.
    pub(super) fn first_read(&self, key: i64) -> Option<i64> {
        match self.accesses.iter().find(|access| access.key() == key)? {
            Access::Read(_, values, _) if self.ended.is_some() => values.last().copied(),
            _ => None,
        }
    }

    /// The values that the transaction writes to a key before one of its steps, the latest first.
    pub(super) fn writes_before(&self, step: usize, key: i64) -> impl Iterator<Item = i64> {
        let earlier = self.accesses[..step].iter().rev();
        earlier
            .filter(move |access| access.key() == key)
            .filter_map(Access::written)
    }

    /// The last value that the transaction writes to a key.
    pub(super) fn final_write(&self, key: i64) -> Option<i64> {
        self.writes_before(self.accesses.len(), key).next()
    }

    /// The transaction as the evidence names it.
    pub(super) fn name(&self) -> Evidence {
        let event = self.ended.unwrap_or(self.began);
        Evidence::from(format!("[{}] at {}", self.text(), self.node)).citing(event)
    }

    /// The transaction's steps as they are typed, with what it has read: `r 1 = 3, w 2 4`.
    pub(super) fn text(&self) -> String {
        let steps = self.accesses.iter().map(|access| match access {
            Access::Read(key, ..) if self.ended.is_none() => format!("r {key}"),
            Access::Read(key, values, is_list) => {
                format!("r {key} = {}", version(values, *is_list))
            }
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
