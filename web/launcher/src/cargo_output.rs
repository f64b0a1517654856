//! Reads what cargo prints while it builds, and passes it on to the terminal.

use std::env;
use std::io::{self, BufReader, IsTerminal as _, Read as _, Write as _};
use std::process::{Command, ExitStatus, Stdio};

use anstream::adapter::strip_str;

/// A line of cargo's output that is longer than this is passed on in parts.
const MAX_LINE_BYTES: usize = 16 * 1024;

/// The width of cargo's progress bar. Cargo cannot measure the terminal through a pipe.
const BAR_COLUMNS: &str = "72";

/// How many of the crates and build scripts cargo has compiled.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Compiled {
    pub(crate) done: u32,
    pub(crate) total: u32,
}

/// A line that cargo has printed, without its colours.
pub(crate) enum Line<'a> {
    Progress(Compiled),
    Message(&'a str),
}

/// Runs cargo to its end, and reports each line that it prints. The progress bar is the only place where stable cargo says
/// how much is left, so it is switched on even without a terminal.
pub(crate) fn follow(cargo: &mut Command, report: impl Fn(Line<'_>)) -> io::Result<ExitStatus> {
    cargo.env("CARGO_TERM_PROGRESS_WHEN", "always");
    cargo.env("CARGO_TERM_PROGRESS_WIDTH", BAR_COLUMNS);
    if env::var_os("CARGO_TERM_COLOR").is_none() {
        cargo.env("CARGO_TERM_COLOR", "always");
    }
    let mut process = cargo.stderr(Stdio::piped()).spawn()?;
    let output = BufReader::new(process.stderr.take().expect("it is piped"));
    let mut line = Vec::new();
    for byte in output.bytes() {
        let byte = byte?;
        line.push(byte);
        if matches!(byte, b'\n' | b'\r') || line.len() == MAX_LINE_BYTES {
            pass_on(&line, &report);
            line.clear();
        }
    }
    pass_on(&line, &report);
    process.wait()
}

fn pass_on(line: &[u8], report: impl Fn(Line<'_>)) {
    let plain = strip_str(&String::from_utf8_lossy(line)).to_string();
    let is_bar = plain.ends_with('\r');
    // Without escape codes, a bar could not be erased again.
    let mut terminal = anstream::stderr();
    let shows_bars =
        io::stderr().is_terminal() && terminal.current_choice() != anstream::ColorChoice::Never;
    if !is_bar || shows_bars {
        let _unread = terminal.write_all(line);
    }
    if !is_bar {
        report(Line::Message(&plain));
    } else if let Some(compiled) = parse_progress_bar(&plain) {
        report(Line::Progress(compiled));
    }
}

/// Reads a bar such as `Building [=>   ] 12/345: serde, syn`.
fn parse_progress_bar(bar: &str) -> Option<Compiled> {
    let (_, rest) = bar.trim().strip_prefix("Building [")?.split_once("] ")?;
    let (done, total) = rest.split(':').next()?.split_once('/')?;
    Some(Compiled {
        done: done.trim().parse().ok()?,
        total: total.parse().ok()?,
    })
}
