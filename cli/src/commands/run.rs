//! `glassraft run`: plays a recording and prints its events.

use std::ffi::OsString;
use std::fmt;
use std::io::{self, Write as _};
use std::process::ExitCode;

use anyhow::{Context as _, bail};
use clap::{ArgMatches, Command};
use glassraft_console::{PlaybackError, PlaybackResult, Player, WaitResult};
use glassraft_run::TraceLimits;
use glassraft_share::export::{self, Summary};
use glassraft_world::promises::Verdict;
use glassraft_world::{Event, EventId};

use crate::arguments::{one_of, option, path_operand, subcommand, switch, value};
use crate::output::Output;
use crate::status::Status;
use crate::{built_in, input, promises};

/// The maximum number of events in the formats that need all events at once.
const MAX_EXPORTED: usize = 1_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Format {
    Text,
    Json,
    JsonLines,
    Shiviz,
    Perfetto,
    Summary,
}

const FORMATS: [(&str, Format); 6] = [
    ("text", Format::Text),
    ("jsonl", Format::JsonLines),
    ("shiviz", Format::Shiviz),
    ("perfetto", Format::Perfetto),
    ("summary", Format::Summary),
    ("json", Format::Json),
];

const DESCRIPTION: &str = "\
Replays a scenario file, a session file or a link in simulated time and prints its events.

After the last action, the run continues until no request is pending and all running nodes have applied the same \
log entries, but for no more than 60 seconds.";

const UNTIL_HELP: &str = "\
Continue until this condition holds. The conditions are those of the console's `until' command, such as \"leader \
changes\", \"commit >= 9 on n2\", \"event >= 900\", \"time >= 30s\" or \"a property is violated within 10s\". Type \
`help until' in the console for the full list.";

const FORMAT_HELP: &str = "\
Choose the output format:
  text      one line per event (the default)
  json      one JSON array of all events
  jsonl     one JSON object per event
  shiviz    a log with vector clocks, for ShiViz
  perfetto  trace-event JSON, for ui.perfetto.dev
  summary   leaders, commits and the results of requests";

pub(crate) fn command() -> Command {
    subcommand("run", "Replay a recorded run and print its events", DESCRIPTION)
        .override_usage("glassraft run [OPTIONS] SCENARIO|LINK")
        .args([
            path_operand("source", "SCENARIO|LINK").help(
                "Replay this file or link; `-' reads standard input. A link can be a full URL or just the part after \
                 `#'.",
            ),
            option("until", "COND").help(UNTIL_HELP),
            option("format", "FORMAT")
                .value_parser(one_of(FORMATS.to_vec()))
                .hide_possible_values(true)
                .help(FORMAT_HELP),
            switch("hash").help("Print the hash that identifies the run. Nothing else is printed unless you also \
                                 give --format."),
        ])
        .after_help(format!(
            "The shiviz and perfetto formats include at most the last {MAX_EXPORTED} events. If a checked property \
             is violated, the property and the event that violated it are reported on standard error.\n\nThe exit \
             status is 1 if a checked property was violated, otherwise 3 if one is undecided, and 0 if all hold. It is 2 \
             if the input is invalid or COND was not met in time."
        ))
}

/// Plays a recording.
///
/// # Errors
/// The options or the recording are invalid, or the condition of `--until` does not come to
/// hold.
pub(crate) fn run(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let until: Option<String> = value(matches, "until");
    let prints_hash = matches.get_flag("hash");
    if prints_hash && value(matches, "format") == Some(Format::Json) {
        bail!("--hash cannot be used with --format json, which prints only the array of events");
    }
    let source: OsString = value(matches, "source")
        .context("SCENARIO or LINK is missing; use `-' to read standard input")?;
    let (name, text) = input::read_file_or_link(&source)
        .map_err(|error| built_in::explain_no_run(&source, error))?;
    let recording = input::read_recording(&text).with_context(|| name.clone())?;
    let format = match value(matches, "format") {
        None if !prints_hash => Some(Format::Text),
        format => format,
    };
    let limits = match format {
        Some(Format::Shiviz | Format::Perfetto) => TraceLimits {
            max_events: MAX_EXPORTED,
        },
        _ => TraceLimits::default(),
    };
    let has_condition = until.is_some();
    let mut player = Player::new(recording, limits);
    if let Some(until) = until {
        player = player.until(until);
    }
    let mut output = Output::new();
    let mut summary = Summary::default();
    let mut is_first = true;
    let played = player.play(|id, event| {
        if format == Some(Format::Json) {
            write!(output, "{}", if is_first { '[' } else { ',' });
            is_first = false;
        }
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
    if format == Some(Format::Json) {
        writeln!(output, "{}", if is_first { "[]" } else { "]" });
    }
    let _reported_by_flush = print_result(&mut output, format, &mut summary, &played);
    if prints_hash {
        writeln!(output, "{}", played.hash);
    }
    output.flush()?;
    let status = promises::report(&played.observer);
    match played.wait {
        WaitResult::TimedOut(why) if has_condition && status != Status::Failed => {
            bail!("--until: {why}")
        }
        _ => Ok(status.into()),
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
        Some(Format::Json | Format::JsonLines) => export::json_lines(output, [(id, event)]),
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
            "glassraft: the run is too long to export in full, so its first {} events were omitted",
            first.0
        );
    }
    match format {
        Some(Format::Shiviz) => export::shiviz(output, trace.since(first)),
        Some(Format::Perfetto) => export::perfetto(output, trace.since(first)),
        Some(Format::Summary) => {
            let observer = played.observer.concluded();
            let verdicts = observer
                .verdicts()
                .map(|(property, verdict)| export::Verdict {
                    promise: property.name().to_owned(),
                    broken_by: match verdict {
                        Verdict::Held => None,
                        Verdict::Violated { at, .. } => Some(*at),
                    },
                });
            summary.verdicts = verdicts.collect();
            let undecided = observer.undecided();
            let names: Vec<&str> = undecided.iter().map(|promise| promise.name()).collect();
            summary.write(output, &names)
        }
        Some(Format::Text | Format::Json | Format::JsonLines) | None => Ok(()),
    }
}
