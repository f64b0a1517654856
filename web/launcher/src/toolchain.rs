//! The programs of the Rust toolchain, started from a program that cargo has started.

use std::env;
use std::ffi::{OsStr, OsString};
use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, Result, ensure};

/// The Rust target for which the app is compiled.
pub const WASM: &str = "wasm32-unknown-unknown";

/// Cargo describes a package to its programs in variables with these prefixes, which would confuse another cargo.
const PACKAGE_VARIABLE_PREFIXES: [&str; 3] = ["CARGO_CFG_", "CARGO_MANIFEST_", "CARGO_PKG_"];

/// The variables that cargo and the user set for native programs, and that must not apply to the app.
const NATIVE_SETTINGS: [&str; 4] = [
    "CARGO_BUILD_TARGET",
    "CARGO_ENCODED_RUSTFLAGS",
    "RUSTC_WORKSPACE_WRAPPER",
    "RUSTFLAGS",
];

/// A command without the environment variables in which cargo describes the running package.
pub fn command(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(program);
    for (name, _) in env::vars_os() {
        let text = name.to_string_lossy();
        if PACKAGE_VARIABLE_PREFIXES
            .iter()
            .any(|start| text.starts_with(start))
        {
            command.env_remove(&name);
        }
    }
    command
}

/// A [`command`] that runs at the lowest priority on Unix, so that it only gets the processors that others leave idle.
pub fn low_priority_command(program: impl AsRef<OsStr>) -> Command {
    if !cfg!(unix) {
        return command(program);
    }
    let mut nice = command("nice");
    nice.args(["-n", "19"]).arg(program);
    nice
}

/// Removes the settings for native programs from a cargo that compiles the app, or a test that shares the app's compiled core.
pub fn remove_native_settings(cargo: &mut Command) {
    for name in NATIVE_SETTINGS {
        cargo.env_remove(name);
    }
}

/// The cargo that has started this program.
pub(crate) fn cargo_program() -> OsString {
    env::var_os("CARGO").unwrap_or_else(|| "cargo".into())
}

/// Adds the standard library for the app if it is missing. Rustup does that by itself only in some cases: not for
/// `cargo install --git`, and not if another toolchain overrides `rust-toolchain.toml`.
pub fn ensure_wasm_target(tell: impl Fn(&str)) -> Result<()> {
    if has_wasm_target()? {
        return Ok(());
    }
    tell(&format!(
        "installing the Rust target {WASM}, which the app needs"
    ));
    // Rustup passes on the toolchain of this build in the environment.
    if let Err(error) = command("rustup").args(["target", "add", WASM]).status() {
        tell(&format!("cannot start rustup: {error}"));
    }
    let toolchain = env::var("RUSTUP_TOOLCHAIN").map(|name| format!(" --toolchain {name}"));
    ensure!(
        has_wasm_target()?,
        "the app needs the Rust target {WASM}; install it with your system's package manager or with \
         `rustup target add{} {WASM}`, then try again",
        toolchain.unwrap_or_default()
    );
    Ok(())
}

fn has_wasm_target() -> Result<bool> {
    let rustc = env::var_os("RUSTC").unwrap_or_else(|| "rustc".into());
    let library = command(rustc)
        .args(["--print", "target-libdir", "--target", WASM])
        .output()
        .context("cannot start rustc")?;
    Ok(Path::new(String::from_utf8(library.stdout)?.trim()).is_dir())
}
