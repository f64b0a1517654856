//! `cargo xtask api`: compares the Rust API of `glassraft-core` with what was released.

use crate::programs;
use crate::run::{self, command};
use anyhow::Result;
use lexopt::{Arg, Parser};

/// The program that compares them, in `tests/api/`. It reads the libraries that the native tests are built from.
const PROGRAM: &str = "glassraft-api";

pub(crate) fn chore(mut args: Parser) -> Result<()> {
    match args.next()? {
        None => check(),
        Some(Arg::Long("record")) => {
            crate::no_more(args)?;
            compare(&["--record"])
        }
        Some(other) => Err(other.unexpected().into()),
    }
}

/// Fails if the API breaks programs, or has additions that are not recorded.
pub(crate) fn check() -> Result<()> {
    compare(&[])
}

fn compare(options: &[&str]) -> Result<()> {
    programs::build(&[PROGRAM])?;
    run::check(command(programs::file(PROGRAM)).args(options))
}
