//! `cargo xtask build`: the page, ready for any static host, and the program that contains it.

use crate::page::{self, Purpose};
use crate::progress;
use crate::run::cargo;
use crate::setup::{Tool, set_up};
use crate::sizes;
use crate::ui::{Stopwatch, say};
use anyhow::Result;
use lexopt::Parser;
use std::path::PathBuf;

pub(crate) fn chore(args: Parser) -> Result<()> {
    crate::no_more(args)?;
    set_up(&[Tool::WasmTarget])?;
    build_page()?;
    build_program("release").map(drop)
}

/// Builds the page for a web host, and checks its size.
pub(crate) fn build_page() -> Result<()> {
    page::build(Purpose::Publish)?;
    sizes::report(&page::dist())
}

/// Builds `glassraft` with the page that was built before. Returns its file.
pub(crate) fn build_program(profile: &str) -> Result<PathBuf> {
    let time = Stopwatch::start();
    let mut program = cargo();
    program.args(["build", "--locked", "--package", "glassraft"]);
    program.args(["--profile", profile]);
    progress::run(program.env("GLASSRAFT_PAGE", page::dist()), "the program")?;
    let name = format!("glassraft{}", std::env::consts::EXE_SUFFIX);
    let file = crate::target().join(profile).join(name);
    say(format_args!(
        "built {}, with the app embedded ({})",
        file.display(),
        time.read()
    ));
    Ok(file)
}
