//! Asks cargo for the facade, the crates behind it, and the compiled libraries that each of them depends on.
//!
//! Cargo compiles the core again for each other choice of packages, because the features of its dependencies differ. So
//! the caller gives a command of cargo that has already run, and this module only looks at what that command builds.

use anyhow::{Context as _, Result, ensure};
use serde::Deserialize;
use std::collections::BTreeSet;
use std::env;
use std::path::PathBuf;
use std::process::{Command, Stdio};

/// The crate that programs depend on.
const FACADE: &str = "glassraft_core";

/// The beginning of the names of the crates behind the facade.
const PREFIX: &str = "glassraft_";

/// A crate of the project, with what a compiler needs to read it.
pub(crate) struct Library {
    pub(crate) target: Target,
    pub(crate) features: Vec<String>,
    /// The names by which it knows its dependencies, with their compiled files.
    pub(crate) dependencies: Vec<(String, PathBuf)>,
}

#[derive(Clone, PartialEq, Deserialize)]
pub(crate) struct Target {
    pub(crate) name: String,
    pub(crate) src_path: PathBuf,
    pub(crate) edition: String,
}

/// What tells one compilation from another. A crate can be compiled twice, for programs and for build scripts.
#[derive(PartialEq, Deserialize)]
struct Compilation {
    target: Target,
    features: Vec<String>,
    profile: Profile,
}

#[derive(PartialEq, Deserialize)]
struct Profile {
    opt_level: String,
    debuginfo: serde_json::Value,
}

/// The output of `--unit-graph`, which says which compilation depends on which.
#[derive(Deserialize)]
struct Graph {
    units: Vec<Unit>,
}

#[derive(Deserialize)]
struct Unit {
    #[serde(flatten)]
    compilation: Compilation,
    mode: String,
    dependencies: Vec<Dependency>,
}

#[derive(Deserialize)]
struct Dependency {
    index: usize,
    extern_crate_name: String,
}

/// A message of `--message-format=json` that says which files a compilation has made.
#[derive(Deserialize)]
struct Artifact {
    #[serde(flatten)]
    compilation: Compilation,
    filenames: Vec<PathBuf>,
}

/// Runs cargo with these arguments, and returns the facade followed by the crates behind it.
pub(crate) fn libraries(arguments: &[String]) -> Result<Vec<Library>> {
    let cargo = || {
        let mut command = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
        command.args(arguments);
        command
    };
    let messages = output(cargo().arg("--message-format=json-render-diagnostics"))?;
    let artifacts: Vec<Artifact> = messages
        .split(|byte| *byte == b'\n')
        .filter_map(|line| serde_json::from_slice(line).ok())
        .collect();
    // The graph is an unstable feature. This call builds nothing, so no build script sees the variable.
    let json = output(
        cargo()
            .args(["-Zunstable-options", "--unit-graph"])
            .env("RUSTC_BOOTSTRAP", "1"),
    )?;
    let Graph { units } =
        serde_json::from_slice(&json).context("reading cargo's graph of units")?;

    let name = |index: usize| units[index].compilation.target.name.as_str();
    let facade = (0..units.len())
        .find(|index| name(*index) == FACADE)
        .with_context(|| format!("the command does not build {FACADE}"))?;
    let mut pending = vec![facade];
    let mut seen = BTreeSet::new();
    let mut found = Vec::new();
    while let Some(index) = pending.pop() {
        let used = units[index].dependencies.iter().map(|it| it.index);
        pending
            .extend(used.filter(|other| name(*other).starts_with(PREFIX) && seen.insert(*other)));
        found.push(library(&units[index], &units, &artifacts)?);
    }
    Ok(found)
}

fn library(unit: &Unit, units: &[Unit], artifacts: &[Artifact]) -> Result<Library> {
    let with_file = |dependency: &Dependency| {
        let name = &dependency.extern_crate_name;
        let compilation = &units[dependency.index].compilation;
        // The last file is the metadata of a library, or the only file of a procedural macro.
        let file = artifacts
            .iter()
            .find(|artifact| artifact.compilation == *compilation)
            .and_then(|artifact| artifact.filenames.last())
            .with_context(|| format!("cargo names no file for {name}"))?;
        Ok((name.clone(), file.clone()))
    };
    let is_library = |it: &&Dependency| units[it.index].mode != "run-custom-build";
    let used = unit.dependencies.iter().filter(is_library);
    Ok(Library {
        target: unit.compilation.target.clone(),
        features: unit.compilation.features.clone(),
        dependencies: used.map(with_file).collect::<Result<_>>()?,
    })
}

/// What a command prints, if it succeeds. Its errors go to the terminal.
pub(crate) fn output(command: &mut Command) -> Result<Vec<u8>> {
    let program = command.get_program().display().to_string();
    let output = command
        .stderr(Stdio::inherit())
        .output()
        .with_context(|| format!("cannot start {program}"))?;
    ensure!(
        output.status.success(),
        "{program} ended with {}",
        output.status
    );
    Ok(output.stdout)
}
