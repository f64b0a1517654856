//! `glassraft link` and `glassraft unlink`: convert files to links and back.

use std::ffi::OsString;
use std::process::ExitCode;

use anyhow::Context as _;
use clap::{ArgMatches, Command};
use glassraft_share::{Scenario, scenario};

use crate::arguments::{BaseUrl, path_operand, subcommand, value};
use crate::built_in::{self, Names};
use crate::input;
use crate::output::Output;

pub(crate) fn link_command() -> Command {
    subcommand(
        "link",
        "Convert a scenario or session file to a link",
        "Converts a scenario or session file to a link and prints it. To open the link, append it to the app's URL \
         after a `#', or give that URL as --base-url.",
    )
    .override_usage("glassraft link [OPTIONS] FILE|NAME")
    .arg(path_operand("file", "FILE|NAME")
        .help("Convert this file, or link to this built-in lesson, lecture or task; `-' reads standard input."))
    .arg(BaseUrl::option())
}

/// Prints the link for a file.
///
/// # Errors
/// The file is invalid, or too large for a link.
pub(crate) fn link(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let file: OsString =
        value(matches, "file").context("FILE is missing; use `-' to read standard input")?;
    let fragment = match built_in::fragment(&file) {
        Some(known) => known,
        None => {
            let (name, text) =
                input::read_file(&file).map_err(|error| Names::OPENED.explain(&file, error))?;
            let recording = input::read_recording(&text).with_context(|| name.clone())?;
            glassraft_share::link::encode(&recording).context(name)?
        }
    };
    let mut output = Output::new();
    writeln!(output, "{}", BaseUrl::read(matches).or_bare(&fragment));
    output.flush()?;
    Ok(ExitCode::SUCCESS)
}

pub(crate) fn unlink_command() -> Command {
    subcommand(
        "unlink",
        "Convert a link to a scenario file",
        "Converts a link to a scenario file and prints it on standard output.",
    )
    .override_usage("glassraft unlink LINK")
    .arg(path_operand("link", "LINK").help(
        "Convert this link, which can be a full URL or just the part after `#'; `-' reads standard input.",
    ))
}

/// Prints the scenario file for a link.
///
/// # Errors
/// The link is invalid.
pub(crate) fn unlink(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let link: OsString =
        value(matches, "link").context("LINK is missing; use `-' to read standard input")?;
    let (name, text) = match link.to_str() {
        Some("-") => input::read_file(&link)?,
        Some(text) => ("LINK".to_owned(), text.to_owned()),
        None => anyhow::bail!("LINK is not valid UTF-8"),
    };
    let scenario = Scenario {
        title: None,
        description: None,
        recording: input::read_recording(&text).context(name)?,
    };
    let mut output = Output::new();
    let _reported_by_flush = scenario::write(&mut output, &scenario);
    output.flush()?;
    Ok(ExitCode::SUCCESS)
}
