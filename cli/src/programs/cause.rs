//! Finds the exception or panic in a program's standard error. Most languages print it first, followed by a stack trace
//! of any length, so it is rarely the last line.

use glassraft_maelstrom::HostNote;

use std::time::{Duration, Instant};

use glassraft_base::shorten;

const MAX_CHARS: usize = 300;

/// The time after an error from which an ordinary log line shows that the program has survived it.
const SURVIVED: Duration = Duration::from_secs(3);

/// How runtimes and shells begin the line with an error.
const STARTS: [&str; 13] = [
    "panic: ",
    "fatal error: ",
    "Exception in thread \"",
    "Caused by: ",
    "Unhandled exception",
    "Uncaught ",
    "PHP Fatal error",
    "FATAL ERROR: ",
    "fatal runtime error: ",
    "** (",
    "Segmentation fault",
    "Bus error",
    "Floating point exception",
];

/// What a line has announced.
#[derive(Debug, Default)]
enum Expected {
    #[default]
    Nothing,
    /// The next line that is not indented names the error, as after Python's traceback or Node.js's source excerpt.
    Error,
    /// The next line is the message of the error, as in Rust, C++ and Clojure.
    Message,
}

/// Reads the lines of one process.
#[derive(Debug, Default)]
pub(super) struct CauseFinder {
    found: Option<(String, Instant)>,
    expected: Expected,
}

impl CauseFinder {
    /// The latest error.
    pub(super) fn cause(&self) -> Option<&str> {
        self.found.as_ref().map(|(text, _)| text.as_str())
    }

    pub(super) fn read(&mut self, line: &str) {
        let text = line.trim();
        if text.is_empty() || matches!(HostNote::read(text), Some(HostNote::LastError(_))) {
            return;
        }
        if let (Expected::Message, Some(heading)) = (&self.expected, self.cause()) {
            self.note(&format!("{text} ({})", heading.trim_end_matches(':')));
        } else if text.starts_with("Traceback (most recent")
            || text.bytes().all(|byte| byte == b'^')
        {
            self.expected = Expected::Error;
        } else if !line.starts_with(char::is_whitespace) {
            self.read_unindented(text);
        }
    }

    fn read_unindented(&mut self, line: &str) {
        let is_panic = line.starts_with("thread '") && line.contains(" panicked at ");
        let headings = ["terminate called after throwing", "Execution error"];
        if is_panic && line.ends_with(':') || headings.iter().any(|start| line.starts_with(start)) {
            self.note(line);
            self.expected = Expected::Message;
        } else if let Some(message) = ruby_message(line) {
            self.note(message);
        } else if is_panic
            || matches!(self.expected, Expected::Error)
            || STARTS.iter().any(|start| line.starts_with(start))
            || begins_with_exception(line)
        {
            self.note(line);
        } else {
            self.found.take_if(|(_, at)| at.elapsed() > SURVIVED);
        }
    }

    fn note(&mut self, error: &str) {
        self.found = Some((shorten(error, MAX_CHARS), Instant::now()));
        self.expected = Expected::Nothing;
    }
}

/// Recognises lines such as `TypeError: …`, `Error [CODE]: …` and `java.io.EOFException`.
fn begins_with_exception(line: &str) -> bool {
    let is_name = |letter: char| letter.is_alphanumeric() || "._$".contains(letter);
    let rest = line.trim_start_matches(is_name);
    let name = &line[..line.len() - rest.len()];
    (name.ends_with("Error") || name.ends_with("Exception"))
        && (rest.is_empty() || rest.starts_with(": ") || rest.starts_with(" ["))
}

/// The end of a line such as `node.rb:3:in 'fetch': key not found (KeyError)`.
fn ruby_message(line: &str) -> Option<&str> {
    let (place, rest) = line.split_once(":in ")?;
    let (_, message) = rest.split_once("': ")?;
    place.ends_with(char::is_numeric).then_some(message)
}
