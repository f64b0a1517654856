//! The one way to build the app: cargo compiles its two modules, and `glassraft-bundler` makes its folder.

use std::env;
use std::fs::{self, File};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use anyhow::{Context as _, Result, ensure};
use glassraft_sources::Fingerprint;

use crate::observer::Observer;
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

/// Only repeats a default. Without any flag for this target, cargo would use the user's `build.rustflags`, such as a native linker.
const USUAL_PASSES: &str = "--config=target.wasm32-unknown-unknown.rustflags=['-Cdebuginfo=0']";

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
            Self::Run | Self::Develop => &[APP, DOCUMENTS],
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

    fn common_options(self) -> [&'static str; 6] {
        let flags = match self {
            Self::Run | Self::Develop => FEWER_PASSES,
            Self::Publish => USUAL_PASSES,
        };
        [
            "--locked",
            "--target",
            WASM,
            "--profile",
            self.profile(),
            flags,
        ]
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
    pub fn update(&self, observer: &impl Observer) -> Result<()> {
        let _lock = self.lock(observer)?;
        if self.is_current() {
            return Ok(());
        }
        self.build_alone(observer)
    }

    /// Builds the app even if it is current.
    pub fn build(&self, observer: &impl Observer) -> Result<()> {
        let _lock = self.lock(observer)?;
        self.build_alone(observer)
    }

    fn build_alone(&self, observer: &impl Observer) -> Result<()> {
        ensure_wasm_target(|step| observer.tell(step))?;
        // This comes first, so that a change during the build leaves the app stale.
        let sources = Fingerprint::of(&self.root)?;
        observer.tell("step 1 of 2: compiling the app, which takes several minutes the first time");
        // A second cargo would defeat a user who limits the jobs to save memory.
        let compiles_both = self.bundler.is_none() && env::var_os("CARGO_BUILD_JOBS").is_none();
        let bundler = compiles_both
            .then(|| self.start_compiling_bundler())
            .transpose()?;
        for arguments in self.purpose.compilations() {
            let mut compile = self.cargo(command(cargo_program()));
            finish(
                observer,
                compile.args(arguments),
                "the app could not be compiled",
            )?;
        }
        observer
            .tell("step 2 of 2: bundling the app with its languages, its search and its manual");
        bundler.map_or(Ok(()), Background::wait)?;
        self.bundle(observer)?;
        Ok(sources.stamp(&self.folder())?)
    }

    /// Allows one build at a time, because they would all write the same folder.
    fn lock(&self, observer: &impl Observer) -> Result<File> {
        let path = self.target.join("app.lock");
        let file = fs::create_dir_all(&self.target)
            .and_then(|()| File::create(&path))
            .with_context(|| format!("cannot write {}", path.display()))?;
        if matches!(file.try_lock(), Err(fs::TryLockError::WouldBlock)) {
            observer.tell("waiting for another build of the app");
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

    fn bundle(&self, observer: &impl Observer) -> Result<()> {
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
        finish(observer, &mut bundler, "the app could not be bundled")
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
fn finish(observer: &impl Observer, program: &mut Command, failure: &'static str) -> Result<()> {
    let status = observer
        .run(program)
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
