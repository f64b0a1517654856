//! The one way to build the app: cargo compiles its two modules, and `glassraft-bundler` makes its folder.

use std::env;
use std::fs::{self, File};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use anyhow::{Context as _, Result, ensure};
use glassraft_sources::Fingerprint;

use crate::toolchain::{
    WASM, cargo_program, command, ensure_wasm_target, patient_command, remove_native_settings,
};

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

/// Replaces LLVM's usual passes by the few that inline, simplify and merge, which takes a third off the time for each crate. The
/// browser optimises the functions that run often once more in any case. A profile cannot say this in stable Rust.
const FEWER_PASSES: &str = "--config=target.wasm32-unknown-unknown.rustflags=['-Cno-prepopulate-passes','-Cpasses=\
    function(sroa,simplifycfg),mergefunc,\
    cgscc(inline,function(sroa,early-cse,instcombine<no-verify-fixpoint>,simplifycfg)),\
    globaldce,mergefunc']";

/// What the app is built for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Purpose {
    /// A server on this machine, where a short build matters more than a small download.
    Run,
    /// The same, while the sources keep changing. The first build takes longer, and the following ones less.
    Develop,
    /// A web host, and the programs that people download.
    Publish,
}

impl Purpose {
    /// The cargo profile. `index.html` names two of them for trunk.
    fn profile(self) -> &'static str {
        match self {
            Self::Run => "quick",
            Self::Develop => "serve",
            Self::Publish => "web",
        }
    }

    /// The options with which cargo compiles the app. A test that is given them shares the compiled core.
    pub fn options(self) -> Vec<&'static str> {
        let own: &[&str] = match self {
            Self::Run | Self::Develop => &[APP, DOCUMENTS, FEWER_PASSES],
            // In one run, the modules would share the features of `zip`, which would add a decompressor to the first download.
            Self::Publish => &[APP],
        };
        [&self.common_options(), own].concat()
    }

    /// The arguments for each run of cargo that compiles the app's modules.
    pub fn compilations(self) -> Vec<Vec<&'static str>> {
        let of = |subcommand, rest: &[_]| [&[subcommand], &self.options()[..], rest].concat();
        match self {
            Self::Run | Self::Develop => vec![of("build", &[])],
            Self::Publish => {
                let second = [&["build", DOCUMENTS][..], &self.common_options()].concat();
                vec![of("rustc", &LESS_INLINING), second]
            }
        }
    }

    fn common_options(self) -> [&'static str; 5] {
        ["--locked", "--target", WASM, "--profile", self.profile()]
    }

    /// The arguments with which cargo builds or runs the bundler. Optimising it pays only if it runs after every change.
    fn bundler(self) -> [&'static str; 4] {
        let profile = match self {
            Self::Run | Self::Publish => "--profile=dev",
            Self::Develop => "--profile=release",
        };
        [
            "--locked",
            "--quiet",
            "--package=glassraft-bundler",
            profile,
        ]
    }
}

/// The app of one clone, which may not have been built yet.
#[derive(Clone, Debug)]
pub struct App {
    /// The root of the clone.
    pub root: PathBuf,
    /// The folder of cargo's output.
    pub target: PathBuf,
    /// What it is built for.
    pub purpose: Purpose,
    /// The program `glassraft-bundler`, if it has been compiled already.
    pub bundler: Option<PathBuf>,
}

impl App {
    /// Where its files are.
    pub fn folder(&self) -> PathBuf {
        match self.purpose {
            Purpose::Run => self.target.join("app"),
            Purpose::Develop => self.target.join("served-app"),
            Purpose::Publish => self.root.join("dist"),
        }
    }

    /// Whether it has been built from the present sources.
    pub fn is_current(&self) -> bool {
        glassraft_sources::verify(&self.root, &self.folder()).is_ok()
    }

    /// Builds it unless it [is current](Self::is_current).
    pub fn update(&self, tell: impl Fn(&str)) -> Result<()> {
        let _lock = self.lock(&tell)?;
        if self.is_current() {
            return Ok(());
        }
        self.build_alone(tell)
    }

    /// Builds it. Cargo shows its own progress, and `tell` is given a sentence about each step.
    pub fn build(&self, tell: impl Fn(&str)) -> Result<()> {
        let _lock = self.lock(&tell)?;
        self.build_alone(tell)
    }

    fn build_alone(&self, tell: impl Fn(&str)) -> Result<()> {
        ensure_wasm_target(&tell)?;
        // This comes first, so that a change during the build leaves the app stale.
        let sources = Fingerprint::of(&self.root)?;
        tell("step 1 of 2: compiling the app, which takes several minutes the first time");
        let needs_bundler = self.bundler.is_none();
        let bundler = needs_bundler
            .then(|| self.start_compiling_bundler())
            .transpose()?;
        for arguments in self.purpose.compilations() {
            let mut compile = self.cargo(command(cargo_program()));
            finish(compile.args(arguments), "the app could not be compiled")?;
        }
        tell("step 2 of 2: bundling it with its languages, its search and its manual");
        bundler.map_or(Ok(()), Background::wait)?;
        self.bundle()?;
        Ok(sources.stamp(&self.folder())?)
    }

    /// Allows one build at a time, because they would all write the same folder.
    fn lock(&self, tell: impl Fn(&str)) -> Result<File> {
        let path = self.target.join("app.lock");
        let file = fs::create_dir_all(&self.target)
            .and_then(|()| File::create(&path))
            .with_context(|| format!("cannot write {}", path.display()))?;
        if matches!(file.try_lock(), Err(fs::TryLockError::WouldBlock)) {
            tell("waiting for another build of the app");
            file.lock()?;
        }
        Ok(file)
    }

    /// The app's last crates depend on each other, so they leave a processor to the bundler. Its errors appear when it runs.
    fn start_compiling_bundler(&self) -> Result<Background> {
        let mut build = self.cargo(patient_command(cargo_program()));
        build.arg("build").args(self.purpose.bundler());
        let process = build.stderr(Stdio::null()).spawn();
        Ok(Background(process.context("cannot start cargo")?))
    }

    fn bundle(&self) -> Result<()> {
        let modules = self.target.join(WASM).join(self.purpose.profile());
        let mut bundler = self.bundler.as_ref().map_or_else(
            || {
                let mut cargo = self.cargo(command(cargo_program()));
                cargo.arg("run").args(self.purpose.bundler()).arg("--");
                cargo
            },
            command,
        );
        bundler.args([modules.join("glassraft-web.wasm"), self.folder()]);
        bundler.args((self.purpose != Purpose::Publish).then_some("--quick"));
        finish(&mut bundler, "the app could not be bundled")
    }

    /// Directs cargo to this clone, without the settings of the build that has started this program.
    fn cargo(&self, mut cargo: Command) -> Command {
        remove_native_settings(&mut cargo);
        // Huge pages for the compiler's allocator save about 5% of its time.
        if cfg!(target_os = "linux") && env::var_os("MALLOC_CONF").is_none() {
            cargo.env("MALLOC_CONF", "thp:always,metadata_thp:always");
        }
        cargo.env("CARGO_TARGET_DIR", &self.target);
        cargo.current_dir(&self.root).stdin(Stdio::null());
        cargo
    }
}

/// Runs a program to its end.
fn finish(program: &mut Command, failure: &'static str) -> Result<()> {
    let status = program
        .status()
        .with_context(|| format!("cannot start {}", program.get_program().display()))?;
    ensure!(status.success(), failure);
    Ok(())
}

/// A process that is stopped when this is dropped.
struct Background(Child);

impl Background {
    fn wait(mut self) -> Result<()> {
        self.0.wait()?;
        Ok(())
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        // Both fail only if the process has exited already.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}
