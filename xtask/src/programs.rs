//! The native tests and programs, compiled once for all steps of `cargo xtask test`.
//!
//! Cargo chooses the features of dependencies by the packages that it is asked for, and each other choice compiles
//! the core again. So every command here asks for the same: the whole workspace with its tests. `tests/support/features/` gives
//! a plain `cargo test` the same features, and leaving its packages out changes none.

use crate::run::{cargo, check, output};
use crate::setup::protoc;
use anyhow::{Context as _, Result};
use serde_json::Value;
use std::path::PathBuf;
use std::process::Command;

/// A test of the package with the most dependencies. Cargo uses the features that the tests of a package need only if
/// it builds one of them.
pub(crate) const ANY_TEST: [&str; 2] = ["--test", "golden"];

/// `cargo test` for some tests of the workspace, or for all.
pub(crate) fn test() -> Result<Command> {
    workspace("test")
}

/// The names of the packages that a plain `cargo test` covers.
pub(crate) fn default_members() -> Result<Vec<String>> {
    let printed = output(cargo().args(["metadata", "--format-version=1", "--no-deps"]));
    let metadata: Value = serde_json::from_str(&printed.context("`cargo metadata' failed")?)?;
    let list = |key: &'static str| metadata[key].as_array().context(key);
    let defaults = list("workspace_default_members")?;
    let chosen = list("packages")?
        .iter()
        .filter(|package| defaults.contains(&package["id"]));
    Ok(chosen
        .filter_map(|package| Some(package["name"].as_str()?.to_owned()))
        .collect())
}

/// Builds programs of the workspace into one folder.
pub(crate) fn build(names: &[&str]) -> Result<()> {
    let mut build = workspace("build")?;
    build.args(names.iter().flat_map(|name| ["--bin", name]));
    check(build.args(ANY_TEST))
}

/// Where a program is after it was built.
pub(crate) fn file(name: &str) -> PathBuf {
    let name = format!("{name}{}", std::env::consts::EXE_SUFFIX);
    crate::target().join("debug").join(name)
}

/// Cargo with the protobuf compiler that a dependency of the tests needs.
pub(crate) fn cargo_for_tests() -> Result<Command> {
    let mut cargo = cargo();
    cargo.env(protoc::VARIABLE, protoc::find_or_install()?);
    Ok(cargo)
}

fn workspace(subcommand: &str) -> Result<Command> {
    let mut cargo = cargo_for_tests()?;
    cargo.args([subcommand, "--workspace", "--locked"]);
    Ok(cargo)
}
