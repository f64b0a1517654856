//! `glassraft diagnose`: finds the first mistake in the trace of a student's lab.

mod json;
mod logs;
mod report;

use std::ffi::OsString;
use std::io::{ErrorKind, IsTerminal as _, Read};
use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context as _, anyhow, ensure};
use clap::{ArgMatches, Command};
use flate2::read::MultiGzDecoder;
use glassraft_diagnosis::{FieldNames, MAX_TRACE_BYTES, ReadError, Reader, Test, Trace, Verdict};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

use crate::arguments::{
    one_of, option, path_operand, repeatable, subcommand, switch, value, values,
};
use crate::input::Input;
use crate::{open, output, page};

const DESCRIPTION: &str = "\
Reads the trace of a Raft lab's tests, as `glassraft record' makes them write it. For each test, it names the first \
departure from Figure 2 of the Raft paper and the first violated safety property, and prints the logs at that moment. \
When in doubt, it says that it cannot tell.";

const NOTES: &str = "\
For example:
  glassraft diagnose trace.jsonl
  glassraft diagnose --field Entries=Batch --open trace.jsonl.gz

The exit status is 0 if nothing is found, 1 if there is a finding, and 2 if the trace cannot be read.";

const GZIP_MAGIC: &[u8] = b"\x1f\x8b";

#[derive(Clone, Copy, Debug)]
enum Format {
    Text,
    Json,
}

pub(crate) fn command() -> Command {
    let formats = vec![("text", Format::Text), ("json", Format::Json)];
    subcommand("diagnose", "Find the first mistake in the trace of a Raft lab", DESCRIPTION)
        .override_usage("glassraft diagnose [OPTIONS] TRACE")
        .args([
            path_operand("trace", "TRACE").help("Read this file, which may be compressed with gzip; `-' reads standard input."),
            repeatable(option("field", "FIELD=NAME")).help(
                "Say what your lab calls a field of the paper, as in `Entries=Batch', or leave the name out if it has no such \
                 field. You can repeat the option.",
            ),
            option("format", "FORMAT").value_parser(one_of(formats)).help("Print the findings in this format. The default is text."),
            switch("open").help("Also show the trace in the app, where you can step through it."),
        ])
        .args(page::options())
        .after_help(NOTES)
}

/// Prints the findings, and serves the app if that is wanted.
///
/// # Errors
/// The trace cannot be read, or a field is not recognised.
pub(crate) fn diagnose(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let (fields, mut names) = (values::<String>(matches, "field"), FieldNames::default());
    for field in &fields {
        names
            .add(field)
            .map_err(|reason| anyhow!("--field: {reason}"))?;
    }
    let given: Option<OsString> = value(matches, "trace");
    ensure!(
        given.is_some() || !std::io::stdin().is_terminal(),
        "TRACE is missing; `glassraft record' explains how to get one"
    );
    let input = Input::open(given.as_deref().map_or(Path::new("-"), Path::new))?;
    let (name, mut text) = (input.name.clone(), matches.get_flag("open").then(Vec::new));
    let trace = read(input, names, text.as_mut()).context(name)?;
    let verdicts: Vec<Verdict> = trace.tests.iter().map(Test::judge).collect();
    output::print(&match value(matches, "format").unwrap_or(Format::Text) {
        Format::Text => report::report(&trace, &verdicts),
        Format::Json => json::json(&trace, &verdicts),
    })?;
    if let Some(bytes) = text {
        drop(trace);
        let (mut fragment, routes) = open::file_route(bytes.into())?;
        fragment.extend(
            fields
                .iter()
                .map(|field| format!("&field={}", utf8_percent_encode(field, NON_ALPHANUMERIC))),
        );
        return open::serve(
            (&fragment, routes),
            value(matches, "port"),
            !matches.get_flag("no-open"),
        );
    }
    Ok(if verdicts.iter().all(Verdict::is_clean) {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    })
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
    let (mut reader, mut buffer) = (Reader::new(names), vec![0; 1 << 16]);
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
