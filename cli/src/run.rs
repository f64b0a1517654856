//! `glassraft run`: plays a recording and prints its events.

use std::ffi::OsString;
use std::fmt;
use std::io::{self, Write as _};
use std::process::ExitCode;

use anyhow::{Context as _, bail};
use glassraft_core::console::{PlaybackError, PlaybackResult, Player, WaitResult};
use glassraft_core::promises::Verdict;
use glassraft_core::share::export::{self, Summary};
use glassraft_core::trace::TraceLimits;
use glassraft_core::world::{Event, EventId};
use lexopt::{Arg, Parser, ValueExt as _};

use crate::output::Output;
use crate::{help, input, promises};

/// The maximum number of events in the formats that need all events at once.
const MAX_EXPORTED: usize = 1_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Format {
    Text,
    JsonLines,
    Shiviz,
    Perfetto,
    Summary,
}

const FORMATS: [(&str, Format); 5] = [
    ("text", Format::Text),
    ("jsonl", Format::JsonLines),
    ("shiviz", Format::Shiviz),
    ("perfetto", Format::Perfetto),
    ("summary", Format::Summary),
];

#[derive(Debug, Default)]
struct Options {
    /// The file or link to play.
    source: Option<OsString>,
    until: Option<String>,
    format: Option<Format>,
    hash: bool,
}

/// Plays a recording.
///
/// # Errors
/// The options or the recording are invalid, or the condition of `--until` does not come to
/// hold.
pub(crate) fn run(arguments: &mut Parser) -> anyhow::Result<ExitCode> {
    let Some(options) = parse(arguments)? else {
        return help::print(help::RUN);
    };
    let source = options
        .source
        .context("SCENARIO or LINK is missing; `-' is standard input")?;
    let (name, text) = input::read_file_or_link(&source)?;
    let recording = input::read_recording(&text).with_context(|| name.clone())?;
    let format = match options.format {
        None if !options.hash => Some(Format::Text),
        format => format,
    };
    let limits = match format {
        Some(Format::Shiviz | Format::Perfetto) => TraceLimits {
            max_events: MAX_EXPORTED,
        },
        _ => TraceLimits::default(),
    };
    let has_condition = options.until.is_some();
    let mut player = Player::new(recording, limits);
    if let Some(until) = options.until {
        player = player.until(until);
    }
    let mut output = Output::new();
    let mut summary = Summary::default();
    let played = player.play(|id, event| {
        summary.add(event);
        print_event(&mut output, format, id, event).is_ok()
    });
    let played = match played {
        Err(PlaybackError::Stopped) => {
            output.flush()?;
            return Ok(ExitCode::SUCCESS);
        }
        Err(error @ PlaybackError::Condition(_)) => return Err(error).context("--until"),
        played => played.context(name)?,
    };
    let _reported_by_flush = print_result(&mut output, format, &mut summary, &played);
    if options.hash {
        writeln!(output, "{}", played.hash);
    }
    output.flush()?;
    let status = promises::report(&played.observer);
    match played.wait {
        WaitResult::TimedOut(why) if has_condition && status == ExitCode::SUCCESS => {
            bail!("--until: {why}")
        }
        _ => Ok(status),
    }
}

/// Prints an event, in the formats that do not need all events at once.
fn print_event(
    output: &mut Output,
    format: Option<Format>,
    id: EventId,
    event: &Event,
) -> fmt::Result {
    match format {
        Some(Format::Text) => export::text(output, [(id, event)]),
        Some(Format::JsonLines) => export::json_lines(output, [(id, event)]),
        _ => Ok(()),
    }
}

/// Prints the formats that need all events at once.
fn print_result(
    output: &mut Output,
    format: Option<Format>,
    summary: &mut Summary,
    played: &PlaybackResult,
) -> fmt::Result {
    let trace = played.run.trace();
    let first = EventId(trace.dropped());
    if matches!(format, Some(Format::Shiviz | Format::Perfetto)) && first.0 > 0 {
        let _stderr_closed = writeln!(
            io::stderr(),
            "glassraft: the first {} events are left out of the export",
            first.0
        );
    }
    match format {
        Some(Format::Shiviz) => export::shiviz(output, trace.since(first)),
        Some(Format::Perfetto) => export::perfetto(output, trace.since(first)),
        Some(Format::Summary) => {
            let verdicts = played
                .observer
                .verdicts()
                .map(|(property, verdict)| export::Verdict {
                    promise: property.name().to_owned(),
                    broken_by: match verdict {
                        Verdict::Held => None,
                        Verdict::Violated { at, .. } => Some(*at),
                    },
                });
            summary.verdicts = verdicts.collect();
            write!(output, "{summary}");
            Ok(())
        }
        Some(Format::Text | Format::JsonLines) | None => Ok(()),
    }
}

fn parse(arguments: &mut Parser) -> anyhow::Result<Option<Options>> {
    let mut options = Options::default();
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Short('h') | Arg::Long("help") => return Ok(None),
            Arg::Long("until") => options.until = Some(arguments.value()?.string()?),
            Arg::Long("format") => {
                options.format = Some(parse_format(&arguments.value()?.string()?)?);
            }
            Arg::Long("hash") => options.hash = true,
            Arg::Value(source) if options.source.is_none() => options.source = Some(source),
            other => return Err(other.unexpected().into()),
        }
    }
    Ok(Some(options))
}

fn parse_format(name: &str) -> anyhow::Result<Format> {
    let found = FORMATS.iter().find(|(known, _)| *known == name);
    let (_, format) = *found.with_context(|| {
        let names = FORMATS.map(|(known, _)| known).join(", ");
        format!("--format: `{name}' is none of {names}")
    })?;
    Ok(format)
}
