//! The page: cargo compiles it, and `glassraft-bundler` makes its folder.

use crate::progress;
use crate::run::{cargo, check};
use crate::setup::WASM;
use crate::ui::{Stopwatch, say};
use anyhow::Result;
use glassraft_sources::Fingerprint;
use std::path::PathBuf;
use std::process::Command;
use std::thread;

const APP: &str = "--package=glassraft-web";
const DOCUMENTS: &str = "--package=glassraft-documents-module";

/// Keeps the link-time optimiser from inlining large functions. That would hide the likeness between the copies of a generic
/// function, on which compression relies. Inlining within each crate happens earlier, and is not affected.
const LESS_INLINING: [&str; 4] = [
    "--bin=glassraft-web",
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

    /// The arguments for each run of cargo that compiles the page's modules.
    pub(crate) fn builds(self) -> Vec<Vec<&'static str>> {
        let of = |subcommand, packages: &[&'static str]| {
            let options = ["--locked", "--target", WASM, "--profile", self.profile()];
            [&[subcommand][..], &options, packages].concat()
        };
        match self {
            Self::Serve => vec![of("build", &[APP, DOCUMENTS])],
            // In one run, they would share the features of `zip`, which would add a decompressor to the first download.
            Self::Publish => vec![
                of("rustc", &[&[APP][..], &LESS_INLINING].concat()),
                of("build", &[DOCUMENTS]),
            ],
        }
    }

    /// The arguments with which cargo builds or runs the bundler.
    fn bundler(self) -> [&'static str; 2] {
        let profile = match self {
            Self::Serve => "--profile=bundler",
            Self::Publish => "--profile=dev",
        };
        ["--package=glassraft-bundler", profile]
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
    // This comes first, so that a change during the build leaves the page stale.
    let sources = (purpose == Purpose::Publish)
        .then(|| Fingerprint::of(&crate::root()))
        .transpose()?;
    // Cargo cannot use all processors for the last part of the page.
    thread::scope(|scope| {
        let bundler =
            scope.spawn(|| progress::run(locked("build").args(purpose.bundler()), "the bundler"));
        for arguments in purpose.builds() {
            progress::run(cargo().args(arguments), "the app")?;
        }
        bundler.join().expect("a build does not panic")
    })?;
    let module = crate::target().join(WASM).join(purpose.profile());
    let mut bundler = locked("run");
    bundler.args(purpose.bundler()).args(["--quiet", "--"]);
    bundler.args([module.join("glassraft-web.wasm"), purpose.folder()]);
    check(bundler.args((purpose == Purpose::Serve).then_some("--served")))?;
    if let Some(fingerprint) = sources {
        fingerprint.stamp(&purpose.folder())?;
    }
    say(format_args!("built the app ({})", time.read()));
    Ok(())
}

fn locked(subcommand: &str) -> Command {
    let mut cargo = cargo();
    cargo.args([subcommand, "--locked"]);
    cargo
}

/// Builds the page for a web host, unless it was already built from the present sources.
pub(crate) fn build_if_stale() -> Result<()> {
    glassraft_sources::verify(&crate::root(), &dist()).or_else(|_| build(Purpose::Publish))
}
