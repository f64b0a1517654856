//! The page: cargo compiles it, and `glassraft-bundler` makes its folder.

use crate::progress;
use crate::run::{cargo, check};
use crate::setup::WASM;
use crate::ui::{Stopwatch, say};
use anyhow::{Context, Result};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;
use std::time::SystemTime;

/// The files and folders that the page is built from.
const SOURCES: [&str; 11] = [
    "core",
    "web",
    "docs/assignments",
    "docs/lectures",
    "docs/scenes",
    "docs/tasks",
    "index.html",
    "Trunk.toml",
    "Cargo.toml",
    "Cargo.lock",
    "rust-toolchain.toml",
];

/// Makes the link-time optimiser value instructions and calls at a hundred times their default cost.
///
/// Otherwise it inlines even a large function into its only caller. That hides the likeness between the copies of a generic
/// function, on which compression relies. Inlining within each crate happens earlier, and is not affected.
const LESS_INLINING: [&str; 3] = [
    "--",
    "-Cllvm-args=-inline-instr-cost=500",
    "-Cllvm-args=-inline-call-penalty=2500",
];

/// What the page is built for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Purpose {
    /// A server on this machine. It compiles quickly, and can play at every speed.
    Serve,
    /// Any web host, and the program `glassraft`.
    Publish,
}

impl Purpose {
    /// The cargo profile. `index.html` names it for trunk, too.
    fn profile(self) -> &'static str {
        match self {
            Self::Serve => "serve",
            Self::Publish => "web",
        }
    }

    /// The arguments with which `cargo rustc` compiles the page.
    pub(crate) fn arguments(self) -> Vec<&'static str> {
        let mut arguments = vec!["--package", "glassraft-web", "--bin", "glassraft-web"];
        arguments.extend(["--profile", self.profile()]);
        if self == Self::Publish {
            arguments.extend(LESS_INLINING);
        }
        arguments
    }

    /// Where the page is, when it is built.
    pub(crate) fn folder(self) -> PathBuf {
        match self {
            Self::Serve => crate::target().join("served-page"),
            Self::Publish => dist(),
        }
    }
}

/// The folder of the page for a web host.
pub(crate) fn dist() -> PathBuf {
    crate::root().join("dist")
}

/// Builds the page.
pub(crate) fn build(purpose: Purpose) -> Result<()> {
    let time = Stopwatch::start();
    let mut page = cargo();
    page.args(["rustc", "--locked", "--target", WASM])
        .args(purpose.arguments());
    let mut build = package("build", "glassraft-bundler");
    // Cargo cannot use all processors for the last part of the page.
    thread::scope(|scope| {
        let bundler = scope.spawn(move || progress::run(&mut build, "the bundler"));
        progress::run(&mut page, "the app")?;
        bundler.join().expect("a build does not panic")
    })?;
    let module = crate::target().join(WASM).join(purpose.profile());
    let mut bundler = package("run", "glassraft-bundler");
    bundler
        .args(["--quiet", "--"])
        .arg(module.join("glassraft-web.wasm"));
    bundler.arg(purpose.folder());
    bundler.arg(match purpose {
        Purpose::Serve => "--served",
        Purpose::Publish => "--small",
    });
    check(&mut bundler)?;
    say(format_args!("built the app ({})", time.read()));
    Ok(())
}

fn package(command: &str, name: &str) -> Command {
    let mut cargo = cargo();
    cargo.args([command, "--locked", "--package", name]);
    cargo
}

/// Builds the page for a web host if a source is newer.
pub(crate) fn build_if_stale() -> Result<()> {
    let built = fs::metadata(dist().join("index.html")).and_then(|data| data.modified());
    match built {
        Ok(built) if last_change()? <= built => Ok(()),
        _ => build(Purpose::Publish),
    }
}

/// The time of the last change of a source.
pub(crate) fn last_change() -> Result<SystemTime> {
    let mut last = SystemTime::UNIX_EPOCH;
    for source in SOURCES {
        last = last.max(newest(&crate::root().join(source))?);
    }
    Ok(last)
}

/// The last change of a file, or of anything in a folder.
fn newest(path: &Path) -> Result<SystemTime> {
    let data = fs::metadata(path).with_context(|| format!("cannot read {}", path.display()))?;
    let mut newest_yet = data.modified()?;
    if data.is_dir() {
        for entry in fs::read_dir(path)? {
            newest_yet = newest_yet.max(newest(&entry?.path())?);
        }
    }
    Ok(newest_yet)
}
