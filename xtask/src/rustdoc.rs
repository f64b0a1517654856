//! Checks the documentation of the code without writing its pages.
//!
//! Rustdoc rebuilds the whole search index for each crate, which takes longer than all its checks. The option that skips
//! this is unstable and needs `RUSTC_BOOTSTRAP=1`. Build scripts watch that variable, so cargo must not see it, or it would
//! compile most dependencies again. Cargo therefore calls this program in place of rustdoc.

use crate::programs;
use anyhow::{Context as _, Result, ensure};
use std::env;
use std::ffi::OsString;
use std::process::Command;

/// The variable that names the real rustdoc while this program stands in for it.
const REAL: &str = "GLASSRAFT_RUSTDOC";

/// Makes a `cargo doc` only report warnings and errors.
pub(crate) fn only_check(cargo: &mut Command) -> &mut Command {
    let real = env::var_os("RUSTDOC").unwrap_or_else(|| "rustdoc".into());
    cargo.env(REAL, real);
    cargo.env("RUSTDOC", programs::file("xtask"))
}

/// Runs rustdoc, if cargo has called this program in its place.
pub(crate) fn stand_in() -> Option<Result<()>> {
    env::var_os(REAL).map(check)
}

fn check(real: OsString) -> Result<()> {
    let status = Command::new(real)
        .env("RUSTC_BOOTSTRAP", "1")
        .args(["-Zunstable-options", "--check"])
        .args(env::args_os().skip(1))
        .status()
        .context("cannot start rustdoc")?;
    ensure!(status.success(), "rustdoc failed ({status})");
    Ok(())
}
