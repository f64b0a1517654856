//! What a student enters, and its textual form.

use std::fmt;

use glassraft_base::{NodeId, Wording, wording};
use glassraft_console::notation;
use serde::{Deserialize, Serialize};

use crate::error::PracticeError;

/// The answer to one part of a question. The app stores unfinished answers with the names of the variants, so these must not change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Value {
    /// Yes or no.
    Flag(bool),
    /// A term, an index or a count.
    Number(u64),
    /// The terms of a log's entries, from index 1.
    Log(Vec<u64>),
    /// A set of nodes.
    Nodes(Vec<NodeId>),
}

impl Value {
    /// The value for people.
    #[must_use]
    pub fn wording(&self) -> Wording {
        match self {
            Self::Flag(true) => wording!("yes"),
            Self::Flag(false) => wording!("no"),
            Self::Number(number) => Wording::from(*number),
            Self::Log(terms) if !terms.is_empty() => Wording::from(joined(terms, " ")),
            Self::Nodes(nodes) if !nodes.is_empty() => Wording::from(&nodes[..]),
            Self::Log(_) | Self::Nodes(_) => wording!("none"),
        }
    }
}

/// One word: `yes`, `4`, `1124` or `n1,n3`. An empty log or set is `-`.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Flag(flag) => f.write_str(if *flag { "yes" } else { "no" }),
            Self::Number(number) => number.fmt(f),
            Self::Log(terms) => f.write_str(&notation::log(terms)),
            Self::Nodes(nodes) if nodes.is_empty() => f.write_str("-"),
            Self::Nodes(nodes) => f.write_str(&joined(nodes, ",")),
        }
    }
}

pub(crate) fn joined<T: ToString>(items: impl IntoIterator<Item = T>, between: &str) -> String {
    let texts: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    texts.join(between)
}

/// A value for each part of a question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer(Vec<Value>);

impl Answer {
    /// An answer with these values, in the order of the parts. The order within a set of nodes does not matter.
    #[must_use]
    pub fn new(mut values: Vec<Value>) -> Self {
        for value in &mut values {
            if let Value::Nodes(nodes) = value {
                nodes.sort();
                nodes.dedup();
            }
        }
        Self(values)
    }

    /// The values.
    #[must_use]
    pub fn values(&self) -> &[Value] {
        &self.0
    }

    /// A copy of the answer with another value for one part.
    pub(crate) fn with(&self, part: usize, value: Value) -> Self {
        let mut values = self.0.clone();
        values[part] = value;
        Self::new(values)
    }

    /// Reads an answer to these parts. A log or a set of nodes may take several words.
    pub(crate) fn read(text: &str, parts: &[Part]) -> Result<Self, PracticeError> {
        let lower = text.to_lowercase();
        let pieces = lower.split(|sign: char| sign.is_whitespace() || ",;[]".contains(sign));
        let words: Vec<&str> = pieces.filter(|it| !["", "and"].contains(it)).collect();
        let surplus = words.len().saturating_sub(parts.len());
        let mut rest = &words[..];
        let values = parts.iter().map(|part| {
            let is_wide = !matches!(part.input, Input::Choice(_));
            let (own, later) = rest.split_at_checked(if is_wide { 1 + surplus } else { 1 })?;
            rest = later;
            part.input.read(own)
        });
        match values.collect() {
            Some(all) if rest.is_empty() => Ok(Self::new(all)),
            _ => Err(PracticeError(wording!(
                "the answer must have the form “{form}”",
                form = joined(parts.iter().map(|part| part.input.form()), " ")
            ))),
        }
    }
}

impl From<Value> for Answer {
    fn from(value: Value) -> Self {
        Self::new(vec![value])
    }
}

/// The values with spaces between them, as in `yes no 1124 2`.
impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&joined(&self.0, " "))
    }
}

/// How a student answers a part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    /// The student chooses one of these flags or numbers.
    Choice(Vec<Value>),
    /// The student edits a log.
    Log {
        /// The log before the student changes it.
        start: Vec<u64>,
        /// The terms that new entries can have.
        terms: Vec<u64>,
    },
    /// The student chooses any of these nodes.
    Nodes(Vec<NodeId>),
}

impl Input {
    pub(crate) fn yes_or_no() -> Self {
        Self::Choice(vec![Value::Flag(true), Value::Flag(false)])
    }

    pub(crate) fn numbers(numbers: impl IntoIterator<Item = u64>) -> Self {
        Self::Choice(numbers.into_iter().map(Value::Number).collect())
    }

    pub(crate) fn is_yes_or_no(&self) -> bool {
        *self == Self::yes_or_no()
    }

    fn form(&self) -> &'static str {
        match self {
            Self::Choice(_) if self.is_yes_or_no() => "yes|no",
            Self::Choice(_) => "N",
            Self::Log { .. } => "1122",
            Self::Nodes(_) => "n1,n2",
        }
    }

    /// Reads a value from its words. A number need not be among the choices, because a sheet leaves a blank for it.
    fn read(&self, words: &[&str]) -> Option<Value> {
        Some(match (self, words) {
            (Self::Choice(_), [word]) if self.is_yes_or_no() => Value::Flag(match *word {
                "yes" | "y" | "true" => true,
                "no" | "n" | "false" => false,
                _ => return None,
            }),
            (Self::Choice(_), _) => Value::Number(words.first()?.parse().ok()?),
            (Self::Log { .. }, ["-" | "none"]) => Value::Log(Vec::new()),
            (Self::Log { .. }, _) => {
                let digits = words.iter().flat_map(|word| word.chars());
                let terms = digits.map(|digit| digit.to_digit(10).map(u64::from));
                Value::Log(terms.collect::<Option<_>>()?)
            }
            (Self::Nodes(_), ["-" | "none"]) => Value::Nodes(Vec::new()),
            (Self::Nodes(known), _) => {
                let nodes = words.iter().map(|word| {
                    let number = word.strip_prefix(['n', 's']).unwrap_or(word);
                    NodeId::new(number.parse().ok()?).filter(|node| known.contains(node))
                });
                Value::Nodes(nodes.collect::<Option<_>>()?)
            }
        })
    }
}

/// One thing that a question asks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    label: Wording,
    input: Input,
}

impl Part {
    pub(crate) fn new(label: Wording, input: Input) -> Self {
        Self { label, input }
    }

    /// What the part asks.
    #[must_use]
    pub fn label(&self) -> &Wording {
        &self.label
    }

    /// How the part is answered.
    #[must_use]
    pub fn input(&self) -> &Input {
        &self.input
    }
}
