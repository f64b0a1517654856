//! `glassraft diagnose`: finds the mistakes in the traces of a student's lab.

mod case;
mod json;
mod logs;
mod report;
mod summary;

use std::ffi::OsString;
use std::io::{ErrorKind, IsTerminal as _, Read};
use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context as _, anyhow, ensure};
use clap::{ArgMatches, Command};
use flate2::read::MultiGzDecoder;
use glassraft_diagnosis::{FieldNames, MAX_TRACE_BYTES, ReadError, Reader, Summary, Trace};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

use crate::arguments::{
    BaseUrl, format_option, option, path_operand, repeatable, subcommand, switch, value, values,
    wants_json,
};
use crate::commands::{app, open};
use crate::input::Input;
use crate::output;
use case::Cases;

const DESCRIPTION: &str = "\
Reads the traces that a Raft lab's tests write after `glassraft record', and begins with the tests that \
failed. It names departures from Figure 2 of the Raft paper and violated safety properties, with the logs at that \
moment. If a test hung or was too slow, it reports what it observes and the usual causes. Each mistake is told once. \
When in doubt, it says that it cannot tell.";

const NOTES: &str = "\
The exit status is 1 if there is a departure or a violation, or if a test failed or did not finish. Otherwise it is 3 if \
a test has no recorded result and either seems to have failed or sent no request, and 0 if not. It is 2 if a trace cannot be read.";

const GZIP_MAGIC: &[u8] = b"\x1f\x8b";

pub(crate) fn command() -> Command {
    subcommand("diagnose", "Explain why the tests of your Raft lab fail, hang or are too slow", DESCRIPTION)
        .override_usage("glassraft diagnose [OPTIONS] TRACE...")
        .args([
            repeatable(path_operand("trace", "TRACE")).help("Read these files, which may be compressed with gzip; `-' reads standard input."),
            repeatable(option("field", "FIELD=NAME")).help(
                "Say what your lab calls a field of the paper, as in `Entries=Batch', or leave the name out if it has no such \
                 field. You can repeat the option.",
            ),
            switch("failed").help("Say that the tests failed, which a trace of version 1 does not record. Weaker signs are then shown too."),
            format_option("the findings"),
            BaseUrl::option(),
            switch("open").help("Also show the trace in the app, where you can step through it. Of several, the first in the report is shown."),
        ])
        .args(app::options())
        .after_help(NOTES)
}

/// Prints the findings, and serves the app if that is wanted.
///
/// # Errors
/// The trace cannot be read, or a field is not recognised.
pub(crate) fn diagnose(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let fields = values::<String>(matches, "field");
    let mut names = FieldNames::default();
    for field in &fields {
        names
            .add(field)
            .map_err(|reason| anyhow!("--field: {reason}"))?;
    }
    let mut paths = values::<OsString>(matches, "trace");
    if paths.is_empty() {
        ensure!(
            !std::io::stdin().is_terminal(),
            "TRACE is missing; `glassraft record' explains how to get one"
        );
        paths.push("-".into());
    }
    let is_json = wants_json(matches);
    let mut cases = Cases::default();
    let mut shown = None;
    for (file, path) in paths.iter().enumerate() {
        let input = Input::open(Path::new(path))?;
        let name = input.name.clone();
        let mut text = matches.get_flag("open").then(Vec::new);
        let mut trace = read(input, names.clone(), text.as_mut()).with_context(|| name.clone())?;
        for test in &mut trace.tests {
            test.is_said_to_have_failed = matches.get_flag("failed");
        }
        cases.add(name, trace, !is_json);
        if text.is_some() && cases.tests[Summary::of(cases.verdicts()).order[0]].file == file {
            shown = text;
        }
    }
    output::write(&if is_json {
        json::json(&cases)
    } else {
        report::report(
            &cases,
            &Summary::of(cases.verdicts()),
            &BaseUrl::read(matches),
        )
    })?;
    let status = cases.status().into();
    if let Some(bytes) = shown {
        let (mut fragment, routes) = open::file_route(bytes.into())?;
        fragment.extend(
            fields
                .iter()
                .map(|field| format!("&field={}", utf8_percent_encode(field, NON_ALPHANUMERIC))),
        );
        if matches.get_flag("failed") {
            fragment.push_str("&failed");
        }
        return open::serve(
            (&fragment, routes),
            value(matches, "port"),
            !matches.get_flag("no-open"),
        )
        .map(|_| status);
    }
    Ok(status)
}

/// Reads a trace, and keeps its text in `copy`.
fn read(
    mut input: Input<'_>,
    names: FieldNames,
    mut copy: Option<&mut Vec<u8>>,
) -> anyhow::Result<Trace> {
    ensure!(
        input.size.unwrap_or(0) <= MAX_TRACE_BYTES,
        ReadError::too_large()
    );
    let mut source: Box<dyn Read> = if input.peek(GZIP_MAGIC.len())? == GZIP_MAGIC {
        Box::new(MultiGzDecoder::new(input.reader))
    } else {
        input.reader
    };
    let mut reader = Reader::new(names);
    let mut buffer = vec![0; 1 << 16];
    loop {
        let piece = match source.read(&mut buffer) {
            Ok(0) => return Ok(reader.finish()?),
            Ok(count) => &buffer[..count],
            Err(error) if error.kind() == ErrorKind::Interrupted => continue,
            // A timeout can cut off a compressed file too.
            Err(error) if error.kind() == ErrorKind::UnexpectedEof => return Ok(reader.finish()?),
            Err(error) => return Err(error.into()),
        };
        reader.feed(piece)?;
        if let Some(bytes) = &mut copy {
            bytes.extend(piece);
        }
    }
}
