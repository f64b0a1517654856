//! Asks rustdoc to describe the crates in JSON, without compiling anything that the tests do not compile.
//!
//! The JSON format is unstable, so rustdoc writes it only with `RUSTC_BOOTSTRAP=1`. Cargo must not see that variable,
//! because several build scripts watch it, and everything that depends on them would be compiled again. So this program
//! starts rustdoc itself. To learn the arguments, it lets `cargo test --doc` call it in place of rustdoc. These
//! arguments name the libraries that the native tests use, and cargo keeps no record of the call.

use anyhow::{Context as _, Result, ensure};
use rustdoc_types::{Crate, FORMAT_VERSION};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::env;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::thread;

/// The crate that programs depend on.
const FACADE: &str = "glassraft_core";

/// The beginning of the names of the crates behind the facade.
const PREFIX: &str = "glassraft_";

/// This variable is set when cargo calls this program in place of rustdoc.
const STAND_IN: &str = "GLASSRAFT_API_STAND_IN";

/// Private and hidden items are included, because a new private field breaks a struct literal, too.
const JSON_OPTIONS: [&str; 6] = [
    "-Zunstable-options",
    "--output-format=json",
    "--output=-",
    "--document-private-items",
    "--document-hidden-items",
    "--cap-lints=allow",
];

/// How cargo calls rustdoc for one crate.
#[derive(Serialize, Deserialize)]
struct Invocation {
    folder: PathBuf,
    arguments: Vec<String>,
    /// The variables that the crate can read with `env!`.
    variables: BTreeMap<String, String>,
}

/// Whether cargo has called this program in place of rustdoc.
pub(crate) fn is_stand_in() -> bool {
    env::var_os(STAND_IN).is_some()
}

/// Prints how this program was called, as a line for [`describe_workspace`].
pub(crate) fn print_invocation() -> Result<()> {
    let variables = env::vars_os()
        .filter_map(|(name, value)| name.into_string().ok().zip(value.into_string().ok()))
        .filter(|(name, _)| name.starts_with("CARGO_") || name == "OUT_DIR");
    let invocation = Invocation {
        folder: env::current_dir()?,
        arguments: env::args().skip(1).collect(),
        variables: variables.collect(),
    };
    println!("{}", serde_json::to_string(&invocation)?);
    Ok(())
}

/// Describes the facade, and then the crates of the project that it uses.
pub(crate) fn describe_workspace() -> Result<Vec<Crate>> {
    let invocations = ask_cargo()?;
    let facade = describe(FACADE, &invocations)?;
    let used = facade.external_crates.values();
    let mut names: Vec<&str> = used.map(|other| other.name.as_str()).collect();
    names.retain(|name| name.starts_with(PREFIX));
    names.sort_unstable();
    let others: Result<Vec<Crate>> = thread::scope(|scope| {
        let all = &invocations;
        let start = |name| scope.spawn(move || describe(name, all));
        let running: Vec<_> = names.into_iter().map(start).collect();
        running
            .into_iter()
            .map(|thread| thread.join().expect("describing a crate does not panic"))
            .collect()
    });
    Ok([facade].into_iter().chain(others?).collect())
}

fn ask_cargo() -> Result<Vec<Invocation>> {
    let mut cargo = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo.args(["test", "--workspace", "--locked", "--doc", "--quiet"]);
    cargo.env("RUSTDOC", env::current_exe()?).env(STAND_IN, "1");
    let printed = output(&mut cargo).context("building the libraries of the workspace")?;
    let lines = serde_json::Deserializer::from_slice(&printed).into_iter();
    Ok(lines.collect::<Result<_, _>>()?)
}

fn describe(name: &str, invocations: &[Invocation]) -> Result<Crate> {
    let is_of_crate = |call: &&Invocation| {
        let mut pairs = call.arguments.windows(2);
        pairs.any(|pair| pair == ["--crate-name", name])
    };
    let invocation = invocations
        .iter()
        .find(is_of_crate)
        .with_context(|| format!("{name} is no library of the workspace"))?;
    let mut rustdoc = Command::new(env::var_os("RUSTDOC").unwrap_or_else(|| "rustdoc".into()));
    rustdoc
        .current_dir(&invocation.folder)
        .envs(&invocation.variables)
        .env("RUSTC_BOOTSTRAP", "1")
        .args(invocation.arguments.iter().filter(|word| *word != "--test"))
        .args(JSON_OPTIONS);
    let json = output(&mut rustdoc).with_context(|| format!("describing {name}"))?;
    let advice = "the version of rustdoc-types in Cargo.toml must match the toolchain";
    let described: Crate = serde_json::from_slice(&json).context(advice)?;
    ensure!(
        described.format_version == FORMAT_VERSION,
        "rustdoc writes format {}, and {advice}",
        described.format_version
    );
    Ok(described)
}

fn output(command: &mut Command) -> Result<Vec<u8>> {
    let output = command.stderr(Stdio::inherit()).output()?;
    let program = command.get_program().display();
    ensure!(
        output.status.success(),
        "{program} ended with {}",
        output.status
    );
    Ok(output.stdout)
}
