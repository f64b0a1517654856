//! `glassraft open`: the page with a saved run.

use std::process::ExitCode;

use anyhow::Context as _;
use glassraft_core::share::link;
use lexopt::{Arg, Parser};

use crate::class::{Class, Listen};
use crate::{help, input, live, page};

/// The longest link that the browser is started with. Windows has no room for a longer command.
const MAX_LINK_CHARS: usize = 32_000;

/// Serves the page with a saved run until the process is interrupted.
///
/// # Errors
/// The options or the run are invalid, or the port is not free.
pub(crate) fn open(arguments: &mut Parser) -> anyhow::Result<ExitCode> {
    let (mut run, mut port, mut opens) = (None, None, true);
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Value(file) if run.is_none() => run = Some(file),
            Arg::Long("port") => port = Some(input::value(arguments, "port")?),
            Arg::Long("no-open") => opens = false,
            Arg::Short('h') | Arg::Long("help") => return help::print(help::OPEN),
            other => return Err(other.unexpected().into()),
        }
    }
    let source = run.context("FILE is missing")?;
    let (name, text) = input::read_file_or_link(&source)?;
    let session = input::read_session(&text).with_context(|| name.clone())?;
    drop(text);
    let recording = input::recording_of(&session).context(name)?;
    match link::encode(&recording) {
        Ok(link) if link.len() <= MAX_LINK_CHARS => {
            let shown = session.shown;
            let link = shown.map_or_else(|| link.clone(), |shown| link::with_moment(&link, shown));
            let class = Class::new(Listen::default());
            page::run(async || page::serve(&class, port, &format!("#{link}"), opens).await)
        }
        _ => page::run(async || live::show(&recording, port, opens).await),
    }
}
