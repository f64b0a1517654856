//! Replies of a server, and how `redis-cli` prints them.

use glassraft_world::{Meaning, Outcome, Output};
use std::fmt::Write as _;

use bytes::Bytes;

/// How the protocol says that a server does not know a command. Its errors are only text, so a client has nothing else to go by.
const UNKNOWN_COMMAND: &str = "ERR unknown command";

/// How an error says that only the simulated server lacks something.
const SIMULATION: &str = "the simulation";

/// A reply, in the types of the protocol (RESP).
#[derive(Clone, Debug, PartialEq)]
pub enum Reply {
    /// A short text, such as `OK`.
    Status(&'static str),
    /// An error. Its first word is a code.
    Error(String),
    /// A number.
    Integer(i64),
    /// A string.
    Bulk(Bytes),
    /// A text of several lines, which is printed without quotes (`INFO`).
    Text(String),
    /// There is nothing.
    Nil,
    /// A list.
    Array(Vec<Reply>),
}

impl Reply {
    /// The reply to a command that has nothing else to say.
    pub const OK: Self = Self::Status("OK");

    /// The reply to a command that waits for the end of its transaction.
    pub const QUEUED: Self = Self::Status("QUEUED");

    /// The response of a client program that prints this reply as `text`.
    pub(crate) fn printed_as(&self, text: String) -> Output {
        let meaning = match self {
            Self::Error(error) if error.starts_with(UNKNOWN_COMMAND) => {
                return Output::unknown_command(text);
            }
            Self::Error(error) if error.contains(SIMULATION) => {
                return Output::response(text, Outcome::Refused).with_meaning(Meaning::Unsimulated);
            }
            Self::Error(_) => return Output::response(text, Outcome::Refused),
            Self::Integer(number) => Meaning::Number(*number),
            Self::Array(replies) if replies.iter().any(|it| matches!(it, Self::Error(_))) => {
                Meaning::PartialFailure
            }
            Self::Bulk(value) => Meaning::Found(Some(String::from_utf8_lossy(value).into())),
            Self::Nil => Meaning::Found(None),
            _ if *self == Self::OK => Meaning::Confirmation,
            _ if *self == Self::QUEUED => Meaning::Queued,
            _ => Meaning::Other,
        };
        Output::response(text, Outcome::Done).with_meaning(meaning)
    }

    /// A string.
    pub fn text(text: impl Into<String>) -> Self {
        Self::Bulk(text.into().into())
    }

    /// An error with the code `ERR`.
    pub(super) fn error(message: impl AsRef<str>) -> Self {
        Self::Error(format!("ERR {}", message.as_ref()))
    }

    /// The error for a command with a name that the server does not know.
    pub(super) fn unknown_command(words: &[impl AsRef<[u8]>]) -> Self {
        let mut texts = words.iter().map(|it| String::from_utf8_lossy(it.as_ref()));
        let name = texts.next().unwrap_or_default();
        let arguments: String = texts.map(|word| format!("'{word}' ")).collect();
        Self::Error(format!(
            "{UNKNOWN_COMMAND} '{name}', with args beginning with: {arguments}"
        ))
    }

    /// A truth value as the integer 1 or 0.
    pub(super) fn flag(is_true: bool) -> Self {
        Self::Integer(i64::from(is_true))
    }

    /// The length of something.
    pub(super) fn count(count: usize) -> Self {
        Self::Integer(i64::try_from(count).unwrap_or(i64::MAX))
    }

    /// The list of names and values of a table.
    pub(super) fn table(rows: impl IntoIterator<Item = (String, String)>) -> Self {
        let cells = rows.into_iter().flat_map(|(name, value)| [name, value]);
        Self::Array(cells.map(Self::text).collect())
    }

    /// The text that `redis-cli` prints on a terminal, without the last line end.
    #[must_use]
    pub fn for_terminal(&self) -> String {
        let mut text = String::new();
        self.write(&mut text, "");
        text
    }

    fn write(&self, out: &mut String, indent: &str) {
        match self {
            Self::Status(text) => out.push_str(text),
            Self::Error(message) => {
                let _infallible = write!(out, "(error) {message}");
            }
            Self::Integer(number) => {
                let _infallible = write!(out, "(integer) {number}");
            }
            Self::Bulk(bytes) => quote(out, bytes),
            Self::Text(text) => out.push_str(text.trim_end()),
            Self::Nil => out.push_str("(nil)"),
            Self::Array(items) if items.is_empty() => out.push_str("(empty array)"),
            Self::Array(items) => {
                let width = items.len().to_string().len();
                let inner = format!("{indent}{:width$}  ", "");
                for (place, item) in items.iter().enumerate() {
                    if place > 0 {
                        out.push('\n');
                        out.push_str(indent);
                    }
                    let _infallible = write!(out, "{:>width$}) ", place + 1);
                    item.write(out, &inner);
                }
            }
        }
    }

    /// The text that `redis-cli` prints into a pipe (`--raw`).
    #[must_use]
    pub fn raw(&self) -> String {
        match self {
            Self::Status(text) => (*text).to_owned(),
            Self::Error(message) => message.clone(),
            Self::Integer(number) => number.to_string(),
            Self::Bulk(bytes) => String::from_utf8_lossy(bytes).into_owned(),
            Self::Text(text) => text.trim_end().to_owned(),
            Self::Nil => String::new(),
            Self::Array(items) => {
                let lines: Vec<String> = items.iter().map(Self::raw).collect();
                lines.join("\n")
            }
        }
    }
}

/// A string in double quotes, with escapes for what a terminal cannot show.
fn quote(out: &mut String, bytes: &[u8]) {
    out.push('"');
    for byte in bytes {
        match byte {
            b'"' => out.push_str("\\\""),
            b'\\' => out.push_str("\\\\"),
            b'\n' => out.push_str("\\n"),
            b'\r' => out.push_str("\\r"),
            b'\t' => out.push_str("\\t"),
            7 => out.push_str("\\a"),
            8 => out.push_str("\\b"),
            b' '..=b'~' => out.push(char::from(*byte)),
            _ => {
                let _infallible = write!(out, "\\x{byte:02x}");
            }
        }
    }
    out.push('"');
}
