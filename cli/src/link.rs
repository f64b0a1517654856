//! `glassraft link` and `glassraft unlink`: convert files to links and back.

use std::ffi::OsString;
use std::process::ExitCode;

use anyhow::Context as _;
use glassraft_core::share::{self, Scenario, scenario};
use lexopt::{Arg, Parser};

use crate::help;
use crate::input;
use crate::output::Output;

/// Prints the link for a file.
///
/// # Errors
/// The file is invalid, or too large for a link.
pub(crate) fn link(arguments: &mut Parser) -> anyhow::Result<ExitCode> {
    let Some(file) = only_argument(arguments, "FILE")? else {
        return help::print(help::LINK);
    };
    let (name, text) = input::read_file(&file)?;
    let recording = input::read_recording(&text).with_context(|| name.clone())?;
    let link = share::link::encode(&recording).context(name)?;
    let mut output = Output::new();
    writeln!(output, "{link}");
    output.flush()?;
    Ok(ExitCode::SUCCESS)
}

/// Prints the scenario file for a link.
///
/// # Errors
/// The link is invalid.
pub(crate) fn unlink(arguments: &mut Parser) -> anyhow::Result<ExitCode> {
    let Some(link) = only_argument(arguments, "LINK")? else {
        return help::print(help::UNLINK);
    };
    let (name, text) = match link.to_str() {
        Some("-") => input::read_file(&link)?,
        Some(text) => ("LINK".to_owned(), text.to_owned()),
        None => anyhow::bail!("LINK: it is not UTF-8"),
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

/// The only argument. `None` for `--help`.
fn only_argument(arguments: &mut Parser, name: &str) -> anyhow::Result<Option<OsString>> {
    let mut only = None;
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Short('h') | Arg::Long("help") => return Ok(None),
            Arg::Value(value) if only.is_none() => only = Some(value),
            other => return Err(other.unexpected().into()),
        }
    }
    let value = only.with_context(|| format!("{name} is missing"))?;
    Ok(Some(value))
}
