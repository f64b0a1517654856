//! `cargo xtask build`: the app, ready for any static host, and the program that contains it.
//!
//! It fails if the first load exceeds 6 MB with gzip. The libraries that open hand-ins and the
//! checker of traces do not fit, so `web/documents/` is a second module, and no code has to be bent to meet the budget.

use crate::page;
use crate::run::{cargo, check};
use crate::sizes;
use crate::ui::{Stopwatch, say};
use anyhow::Result;
use glassraft_launcher::Purpose;
use lexopt::{Arg, Parser};
use std::path::PathBuf;

pub(crate) fn chore(mut args: Parser) -> Result<()> {
    let mut wants_program = true;
    while let Some(arg) = args.next()? {
        match arg {
            Arg::Long("app-only") => wants_program = false,
            other => return Err(other.unexpected().into()),
        }
    }
    build_page()?;
    if wants_program {
        build_program("release")?;
    }
    Ok(())
}

/// Builds the app for a web host, and checks its size.
pub(crate) fn build_page() -> Result<()> {
    page::build(&page::app(Purpose::Publish))?;
    sizes::report(&page::dist())
}

/// Builds `glassraft` with the app that was built before. Returns its file.
pub(crate) fn build_program(profile: &str) -> Result<PathBuf> {
    let time = Stopwatch::start();
    let mut program = cargo();
    program.args(["build", "--locked", "--package", "glassraft"]);
    program.args(["--profile", profile]);
    check(program.env("GLASSRAFT_PAGE", page::dist()))?;
    let name = format!("glassraft{}", std::env::consts::EXE_SUFFIX);
    let file = crate::target().join(profile).join(name);
    say(format_args!(
        "built {}, with the app embedded ({})",
        file.display(),
        time.read()
    ));
    Ok(file)
}
