//! The one way to build the app: cargo compiles its two modules, and `glassraft-bundler` makes its folder.

use std::env;
use std::fs::{self, File};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use anyhow::{Context as _, Result, ensure};
use glassraft_sources::Fingerprint;

use crate::observer::Observer;
use crate::purpose::Purpose;
use crate::toolchain::{
    WASM, cargo_program, command, ensure_wasm_target, low_priority_command, remove_native_settings,
};

/// The app of one clone, which may not have been built yet.
#[derive(Clone, Debug)]
pub struct App {
    /// The root of the clone.
    pub root: PathBuf,
    /// The folder of cargo's output.
    pub target: PathBuf,
    /// What the app is built for.
    pub purpose: Purpose,
    /// The program `glassraft-bundler`, if it has been compiled already.
    pub bundler: Option<PathBuf>,
}

impl App {
    /// The folder with the files of the built app.
    pub fn folder(&self) -> PathBuf {
        match self.purpose {
            Purpose::Run => self.target.join("app"),
            Purpose::Develop => self.target.join("served-app"),
            Purpose::Publish => self.root.join("dist"),
        }
    }

    /// Whether the app has been built from the present sources.
    pub fn is_current(&self) -> bool {
        glassraft_sources::verify(&self.root, &self.folder()).is_ok()
    }

    /// Builds the app unless it [is current](Self::is_current).
    pub fn update(&self, observer: &impl Observer) -> Result<()> {
        let _lock = self.lock(observer)?;
        if self.is_current() {
            return Ok(());
        }
        self.build_under_lock(observer)
    }

    /// Builds the app even if it is current.
    pub fn build(&self, observer: &impl Observer) -> Result<()> {
        let _lock = self.lock(observer)?;
        self.build_under_lock(observer)
    }

    fn build_under_lock(&self, observer: &impl Observer) -> Result<()> {
        ensure_wasm_target(|step| observer.tell(step))?;
        // This comes first, so that a change during the build leaves the app stale.
        let sources = Fingerprint::of(&self.root)?;
        observer.tell("step 1 of 2: compiling the app, which takes several minutes the first time");
        // A second cargo would defeat a user who limits the jobs to save memory.
        let compiles_in_parallel =
            self.bundler.is_none() && env::var_os("CARGO_BUILD_JOBS").is_none();
        let bundler = compiles_in_parallel
            .then(|| self.start_compiling_bundler())
            .transpose()?;
        if observer.awaits_first_screen() {
            self.compile(observer, &self.purpose.first_screen_compilation())?;
            observer.tell("step 2 of 2: bundling the app with its languages");
            bundler.map_or(Ok(()), BackgroundProcess::wait)?;
            self.bundle(observer, Some("--first-screen"))?;
            observer.tell(
                "the search, the manual and the readers of hand-ins follow in the background",
            );
            observer.open_first_screen();
            // The address should stay the last thing in the terminal.
            self.compile_all(observer, &["--quiet"])?;
        } else {
            self.compile_all(observer, &[])?;
            observer.tell(
                "step 2 of 2: bundling the app with its languages, its search and its manual",
            );
            bundler.map_or(Ok(()), BackgroundProcess::wait)?;
        }
        self.bundle(
            observer,
            (self.purpose != Purpose::Publish).then_some("--quick"),
        )?;
        Ok(sources.stamp(&self.folder())?)
    }

    /// Compiles both modules. `options` are for cargo itself.
    fn compile_all(&self, observer: &impl Observer, options: &[&str]) -> Result<()> {
        for arguments in self.purpose.compilations() {
            self.compile(observer, &[&arguments[..], options].concat())?;
        }
        Ok(())
    }

    fn compile(&self, observer: &impl Observer, arguments: &[&str]) -> Result<()> {
        let mut cargo = self.prepare_cargo(command(cargo_program()));
        run_to_end(
            observer,
            cargo.args(arguments),
            "the app could not be compiled",
        )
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

    /// Starts compiling the bundler beside the app, whose last crates depend on each other and so leave a processor idle. Errors
    /// are dropped here, because they appear again when the bundler is run.
    fn start_compiling_bundler(&self) -> Result<BackgroundProcess> {
        let mut build = self.prepare_cargo(low_priority_command(cargo_program()));
        build.arg("build").args(self.purpose.bundler_arguments());
        let process = build.stderr(Stdio::null()).spawn();
        Ok(BackgroundProcess(process.context("cannot start cargo")?))
    }

    fn bundle(&self, observer: &impl Observer, option: Option<&str>) -> Result<()> {
        let modules = self.target.join(WASM).join(self.purpose.profile());
        let mut bundler = self.bundler.as_ref().map_or_else(
            || {
                let mut cargo = self.prepare_cargo(command(cargo_program()));
                cargo
                    .arg("run")
                    .args(self.purpose.bundler_arguments())
                    .arg("--");
                cargo
            },
            command,
        );
        bundler.args([modules.join("glassraft-web.wasm"), self.folder()]);
        bundler.args(option);
        run_to_end(observer, &mut bundler, "the app could not be bundled")
    }

    /// Directs cargo to this clone, without the settings of the build that has started this program.
    fn prepare_cargo(&self, mut cargo: Command) -> Command {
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

/// Runs a program of the build, and fails with the message `failure` unless the program succeeds.
fn run_to_end(
    observer: &impl Observer,
    program: &mut Command,
    failure: &'static str,
) -> Result<()> {
    let status = observer
        .run(program)
        .with_context(|| format!("cannot start {}", program.get_program().display()))?;
    ensure!(status.success(), failure);
    Ok(())
}

/// A process that is stopped when this is dropped.
struct BackgroundProcess(Child);

impl BackgroundProcess {
    fn wait(mut self) -> Result<()> {
        self.0.wait()?;
        Ok(())
    }
}

impl Drop for BackgroundProcess {
    fn drop(&mut self) {
        // Both fail only if the process has exited already.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}
