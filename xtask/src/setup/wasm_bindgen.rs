//! The programs of wasm-bindgen. One of them runs the tests for wasm in a browser.

use super::cache::Cache;
use crate::run::{cargo, output, which};
use anyhow::{Context, Result};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The variables for a quick build, because optimising wasm-bindgen's programs would take longer than they ever run.
pub(super) const BUILD_FAST: [(&str, &str); 4] = [
    ("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0"),
    ("CARGO_PROFILE_RELEASE_LTO", "off"),
    ("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "256"),
    ("CARGO_PROFILE_RELEASE_DEBUG", "false"),
];

/// The folder with wasm-bindgen's programs, which are installed if they are missing.
pub(crate) fn find_or_install(cache: &Cache) -> Result<PathBuf> {
    let lock =
        fs::read_to_string(crate::root().join("Cargo.lock")).context("reading Cargo.lock")?;
    // The programs must have the version that generated the tests' own code.
    let version = locked_version(&lock, "wasm-bindgen").context("no wasm-bindgen in Cargo.lock")?;
    let tool = format!("wasm-bindgen-cli-{version}");
    if let Some(folder) = cache.get(&tool) {
        return Ok(folder.join("bin"));
    }
    if let Some(folder) = on_path(version) {
        return Ok(folder);
    }
    let installer = |folder: &Path| {
        let mut command = cargo();
        command.envs(BUILD_FAST).args(["install", "--locked"]);
        // The default features bring a TLS library, to download browsers.
        command.args(["--no-default-features", "wasm-bindgen-cli"]);
        command.args(["--version", version, "--root"]).arg(folder);
        command
    };
    let folder = cache.install(&tool, "1 to 2 minutes on two cores", installer)?;
    Ok(folder.join("bin"))
}

/// The folder on the search path that has this version of wasm-bindgen's programs.
fn on_path(version: &str) -> Option<PathBuf> {
    let program = which("wasm-bindgen")?;
    let printed = output(Command::new(&program).arg("--version"))?;
    let is_right = printed.split_whitespace().nth(1) == Some(version);
    is_right.then(|| program.parent().map(Path::to_path_buf))?
}

fn locked_version<'a>(lock: &'a str, package: &str) -> Option<&'a str> {
    let name = format!("name = \"{package}\"");
    let mut lines = lock.lines().skip_while(|line| *line != name).skip(1);
    lines
        .next()?
        .strip_prefix("version = \"")?
        .strip_suffix('"')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_version_is_read_from_the_lock_file() {
        let lock = "name = \"wasm-bindgen-macro\"\nversion = \"1.0.0\"\n\n\
            [[package]]\nname = \"wasm-bindgen\"\nversion = \"0.2.126\"\n";
        assert_eq!(locked_version(lock, "wasm-bindgen"), Some("0.2.126"));
        assert_eq!(locked_version(lock, "yew"), None);
    }
}
