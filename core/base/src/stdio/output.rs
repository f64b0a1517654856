//! Lines that commands print, and their exit statuses.

use serde::{Deserialize, Serialize};

use crate::cut;

/// The longest typed line, with its here-document, in bytes.
pub const MAX_LINE_BYTES: usize = 16 * 1024 * 1024;

/// How many characters of a typed line are kept for display.
pub const MAX_DISPLAYED_CHARS: usize = 1_000;

/// A standard stream of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StdStream {
    /// Standard output.
    Stdout,
    /// Standard error.
    Stderr,
    /// Standard input, echoed as a terminal does.
    Stdin,
}

/// A line that a command printed, or that the user typed for it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OutputLine {
    /// The stream that the line belongs to.
    pub stream: StdStream,
    /// The text without its line end.
    pub text: String,
    /// The failure that the line reports, if the shell has to tell it from others.
    #[serde(skip)]
    pub failure: Option<Failure>,
}

impl OutputLine {
    /// A line that is only for the user to read.
    pub fn new(stream: StdStream, text: impl Into<String>) -> Self {
        Self {
            stream,
            text: text.into(),
            failure: None,
        }
    }
}

/// A failure that a command's exit status does not identify.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    /// A client program does not know the command or a flag, so that another try would fail too.
    UnknownCommand,
    /// A request of `etcdctl` has failed, so that another try may succeed.
    Request,
}

/// Splits a text into lines of one stream.
pub fn lines(stream: StdStream, text: &str) -> impl Iterator<Item = OutputLine> {
    text.lines().map(move |text| OutputLine::new(stream, text))
}

/// The last lines that a command printed, and its exit status.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CommandOutput {
    pub lines: Vec<OutputLine>,
    pub exit: i32,
}

impl CommandOutput {
    /// Prints `text` to standard output and exits with status 0.
    pub fn success(text: &str) -> Self {
        Self {
            lines: lines(StdStream::Stdout, text).collect(),
            exit: 0,
        }
    }

    /// Prints `text` to standard error and exits with `exit`.
    pub fn failure(text: impl AsRef<str>, exit: i32) -> Self {
        Self {
            lines: lines(StdStream::Stderr, text.as_ref()).collect(),
            exit,
        }
    }

    /// Exits without printing anything.
    pub fn silent(exit: i32) -> Self {
        Self {
            lines: Vec::new(),
            exit,
        }
    }

    /// The same output, whose first line reports this failure.
    #[must_use]
    pub fn reporting(mut self, failure: Failure) -> Self {
        if let Some(first) = self.lines.first_mut() {
            first.failure = Some(failure);
        }
        self
    }

    /// Appends a text to one of the streams.
    pub fn print(&mut self, stream: StdStream, text: &str) {
        self.lines.extend(lines(stream, text));
    }
}

/// Shortens a typed text for display.
pub fn displayed(text: &str) -> String {
    truncate(text, MAX_DISPLAYED_CHARS)
}

/// Shortens a text to `max_chars` and appends its full size.
pub fn truncate(text: &str, max_chars: usize) -> String {
    match cut(text, max_chars) {
        Some(start) => format!("{start}… ({} bytes)", text.len()),
        None => text.to_owned(),
    }
}
