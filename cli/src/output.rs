//! Standard output that its reader can close early, as `head` does.

use std::fmt;
use std::io::{self, BufWriter, Stdout, Write as _};
use std::process::ExitCode;

use anyhow::Context as _;

/// The width of a report, in characters.
pub(crate) const WIDTH: usize = 100;

/// A paragraph as whole lines. The first begins with `start`, and the others are indented as far.
pub(crate) fn wrapped(start: &str, text: &str) -> String {
    let words = Vec::from_iter(text.split_whitespace()).join(" ");
    let indent = start.chars().count();
    let lines = glassraft_base::text::wrapped(&words, WIDTH.saturating_sub(indent));
    let paragraph = start.to_owned() + &lines.join(&format!("\n{:indent$}", ""));
    paragraph.trim_end().to_owned() + "\n"
}

/// Joins parts as in "a, b and c".
pub(crate) fn listed(parts: &[String]) -> String {
    match parts {
        [most @ .., last] if !most.is_empty() => format!("{} and {last}", most.join(", ")),
        _ => parts.concat(),
    }
}

/// Prints a text that is all that a command has to do.
///
/// # Errors
/// Standard output cannot be written to.
pub(crate) fn print(text: &str) -> anyhow::Result<ExitCode> {
    write(text)?;
    Ok(ExitCode::SUCCESS)
}

/// Prints a text for a command that chooses its own exit status.
///
/// # Errors
/// Standard output cannot be written to.
pub(crate) fn write(text: &str) -> anyhow::Result<()> {
    let mut output = Output::new();
    write!(output, "{text}");
    output.flush().map(drop)
}

/// Buffered standard output for the text of the core. The first error is kept until the next
/// flush, and nothing is written after it.
#[derive(Debug)]
pub(crate) struct Output {
    stdout: BufWriter<Stdout>,
    error: Option<io::Error>,
}

impl Output {
    pub(crate) fn new() -> Self {
        Self {
            stdout: BufWriter::new(io::stdout()),
            error: None,
        }
    }

    /// Writes the buffered text. Returns whether the reader is still there.
    ///
    /// # Errors
    /// Standard output cannot be written to.
    pub(crate) fn flush(&mut self) -> anyhow::Result<bool> {
        let flushed = self.stdout.flush();
        match self.error.take().map_or(flushed, Err) {
            Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(false),
            result => result.map(|()| true).context("standard output"),
        }
    }

    /// For `write!` and `writeln!`. The next flush reports an error.
    pub(crate) fn write_fmt(&mut self, text: fmt::Arguments<'_>) {
        let _reported_by_flush = fmt::Write::write_fmt(self, text);
    }
}

impl fmt::Write for Output {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        if self.error.is_none() {
            self.error = self.stdout.write_all(text.as_bytes()).err();
        }
        match self.error {
            None => Ok(()),
            Some(_) => Err(fmt::Error),
        }
    }
}
