//! `cargo xtask api`: compares the Rust API of `glassraft-core` with what was released.

use crate::programs;
use crate::run::{self, command};
use anyhow::Result;
use lexopt::{Arg, Parser};

/// The program in `tests/api/` that compares the API with the released one.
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
    let mut program = command(programs::file(PROGRAM));
    // The program finds the compiled core by repeating that build, which then has nothing left to do.
    program
        .args(options)
        .args(["build", "--workspace", "--locked", "--bin", PROGRAM]);
    run::check(program.args(programs::ANY_TEST))
}
