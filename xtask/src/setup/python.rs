//! What comes from pip: etcd's clients for Python, whose own tests run against a simulated cluster, and the program
//! that packs wheels.

use super::cache::Cache;
use super::{Missing, by_system, debian};
use crate::run::output;
use anyhow::{Context, Result};
use std::path::PathBuf;
use std::process::Command;

/// The folder in the cache. Its number changes with the script.
const TOOL: &str = "python-etcd-clients-5";

const MATURIN: &str = "maturin==1.17.3";

/// Finds Python with pip, or installs them where that is possible.
pub(crate) fn find_or_install(cache: &Cache, missing: &mut Missing) -> Result<()> {
    if !is_there_or_installed(cache)? {
        missing.add(
            "Python 3 with pip",
            &by_system([
                "apt-get install python3 python3-pip   (as root)",
                "brew install python",
                "winget install Python.Python.3.15",
            ]),
        );
    }
    Ok(())
}

/// Whether there is Python with pip, at least after an attempt to install it.
pub(super) fn is_there_or_installed(cache: &Cache) -> Result<bool> {
    if !is_there() {
        debian::install(cache, &["python3", "python3-pip"], "some seconds")?;
    }
    Ok(is_there())
}

/// The folder of the interpreter, if `python3` on the search path only forwards to it. The scripts of version managers
/// take five times as long to start, and some tests start hundreds of nodes.
pub(super) fn behind_forwarder() -> Option<PathBuf> {
    let program =
        output(Command::new("python3").args(["-c", "import sys; print(sys.executable)"]))?;
    let folder = PathBuf::from(program.trim()).parent()?.to_owned();
    let is_on_path = std::env::split_paths(&std::env::var_os("PATH")?).any(|each| each == folder);
    (!is_on_path).then_some(folder)
}

fn is_there() -> bool {
    output(Command::new("python3").args(["-m", "pip", "--version"])).is_some()
}

/// The folder with the clients, which are installed if they are missing.
pub(crate) fn clients() -> Result<PathBuf> {
    let script = crate::root()
        .join("tests/clients/install.py")
        .canonicalize()
        .context("tests/clients/install.py")?;
    Cache::open()?.install(TOOL, "half a minute", |_| {
        let mut install = Command::new("python3");
        install.arg(script);
        install
    })
}

/// The program that packs a wheel, which is installed if it is missing.
pub(crate) fn maturin() -> Result<PathBuf> {
    let folder = Cache::open()?.install(&MATURIN.replace("==", "-"), "some seconds", |folder| {
        let mut install = Command::new("python3");
        install
            .args(["-m", "pip", "install", "--target"])
            .arg(folder.join("packages"));
        install.arg(MATURIN);
        install
    })?;
    let name = format!("maturin{}", std::env::consts::EXE_SUFFIX);
    Ok(folder.join("packages").join("bin").join(name))
}
