//! Compares the Rust API of `glassraft-core` with what was released: `cargo xtask api`.
//!
//! The program runs in the root of a workspace. Its arguments are those with which cargo builds or checks the facade,
//! such as `check --package glassraft-core`. It takes these steps:
//!
//! 1. [`cargo`] finds the facade and the crates behind it, and [`rustdoc`] describes each of them in JSON.
//! 2. [`crates`] follows references from one of these descriptions to another.
//! 3. [`exports`] finds the paths that a program can write, and chooses one name for each type.
//! 4. [`surface`] states what a program can rely on as a list of facts, whose types [`signature`] writes.
//! 5. [`compare`] holds these facts against the released ones, which [`list`] reads.
//! 6. [`admission`] refuses additions that are closed, or that the manual does not teach.
//!
//! The facts mention neither private modules nor the crates behind the facade, so code can move freely among them.
//! `cargo-semver-checks` cannot take this job, because it follows no re-export into another crate and compares no
//! types of parameters or fields.

mod admission;
mod cargo;
mod compare;
mod crates;
mod exports;
mod list;
mod rustdoc;
mod signature;
mod surface;

use anyhow::{Result, bail};
use compare::Comparison;
use crates::Crates;
use list::Released;
use std::process::ExitCode;

// Ties the compiled crate to this clone, as `.cargo/config.toml` explains.
const _: Option<&str> = option_env!("GLASSRAFT_CLONE");

fn main() -> ExitCode {
    match run() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run() -> Result<()> {
    let words: Vec<String> = std::env::args().skip(1).collect();
    match words.as_slice() {
        [first, build @ ..] if first == "--record" => check(build, true),
        [] => bail!("usage: glassraft-api [--record] ARGUMENTS-OF-CARGO"),
        build => check(build, false),
    }
}

fn check(build: &[String], may_record: bool) -> Result<()> {
    let released = Released::read()?;
    let manual = list::read(list::MANUAL)?;
    let crates = Crates::new(rustdoc::describe_all(&cargo::libraries(build)?)?);
    let surface = surface::describe(&crates, &released)?;
    let Comparison {
        additions,
        failures,
    } = compare::compare(&surface, &released);
    for addition in &additions {
        println!("new: {addition}");
    }
    if !failures.is_empty() {
        bail!(
            "{}\n\nThese changes break programs that use the released API. Keep each old item, if necessary as a \
             #[deprecated] forwarder, and offer what is new through new types and methods.",
            failures.join("\n")
        );
    }
    let objections: Vec<String> = additions
        .iter()
        .filter_map(|fact| admission::objection(fact, &manual))
        .collect();
    // The first recording takes a library as it is.
    if !objections.is_empty() && !released.facts.is_empty() {
        bail!(
            "{}\n\nThese additions cannot be recorded. If only Glassraft itself needs an item, import it from its \
             inner crate instead of exporting it, or mark it as #[doc(hidden)].",
            objections.join("\n")
        );
    }
    if additions.is_empty() {
        println!("The API is as released ({} facts).", surface.facts.len());
    } else if may_record {
        list::append(&additions)?;
        println!("Added {} facts to {}.", additions.len(), list::RELEASED);
    } else {
        bail!(
            "The API has grown, and {} does not protect the additions yet. Mark those that only Glassraft itself \
             needs as #[doc(hidden)], and record the rest with `cargo xtask api --record`.",
            list::RELEASED
        );
    }
    Ok(())
}
