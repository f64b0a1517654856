//! Compares the Rust API of `glassraft-core` with what was released: `cargo xtask api`.
//!
//! The program runs in the root of a workspace, and takes these steps:
//!
//! 1. [`rustdoc`] describes the facade, and each crate behind it, in JSON.
//! 2. [`crates`] follows references from one of these descriptions to another.
//! 3. [`exports`] finds the paths that a program can write, and chooses one name for each type.
//! 4. [`surface`] states what a program can rely on as a list of facts, whose types [`signature`] writes.
//! 5. [`compare`] holds these facts against the released ones, which [`list`] reads.
//!
//! The facts mention neither private modules nor the crates behind the facade, so code can move freely among them.
//! `cargo-semver-checks` cannot take this job, because it follows no re-export into another crate and compares no
//! types of parameters or fields.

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
    if rustdoc::is_stand_in() {
        return rustdoc::print_invocation();
    }
    let words: Vec<String> = std::env::args().skip(1).collect();
    match words.as_slice() {
        [] => check(false),
        [word] if word == "--record" => check(true),
        _ => bail!("the only option is --record"),
    }
}

fn check(may_record: bool) -> Result<()> {
    let released = Released::read()?;
    let reasons = list::read_reasons()?;
    let crates = Crates::new(rustdoc::describe_workspace()?);
    let surface = surface::describe(&crates, &released)?;
    let Comparison {
        additions,
        failures,
    } = compare::compare(&surface, &released, &reasons);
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
    if additions.is_empty() {
        println!("The API is as released ({} facts).", surface.facts.len());
    } else if may_record {
        list::append(&additions)?;
        println!("Added {} facts to {}.", additions.len(), list::RELEASED);
    } else {
        bail!(
            "The API has grown, and {} does not protect the additions yet. Mark those that only other crates of the \
             core need as #[doc(hidden)], and record the rest with `cargo xtask api --record`.",
            list::RELEASED
        );
    }
    Ok(())
}
