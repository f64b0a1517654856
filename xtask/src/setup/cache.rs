//! Compiled tools, shared by all clones of a user: one folder for each version of each tool.
//! Invariant: a folder that exists is complete.

use crate::run::check_long;
use crate::ui::{Stopwatch, say};
use anyhow::{Context, Result};
use std::env;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;

/// The shared folder.
#[derive(Debug)]
pub(crate) struct Cache {
    folder: PathBuf,
}

impl Cache {
    /// Opens the folder, and creates it if it is missing.
    pub(crate) fn open() -> Result<Self> {
        let folder = default_folder().context("no cache folder: set GLASSRAFT_TOOLS to one")?;
        fs::create_dir_all(&folder).with_context(|| format!("creating {}", folder.display()))?;
        Ok(Self { folder })
    }

    /// The folder of a tool's version, if it is installed.
    pub(crate) fn get(&self, tool: &str) -> Option<PathBuf> {
        Some(self.folder.join(tool)).filter(|folder| folder.is_dir())
    }

    /// Installs a tool's version. `installer` returns the command that fills a folder. The
    /// folder gets its name at the end, so an interrupted installation starts again.
    pub(crate) fn install(
        &self,
        tool: &str,
        usually: &str,
        installer: impl FnOnce(&Path) -> Command,
    ) -> Result<PathBuf> {
        let _lock = self.lock(tool)?;
        if let Some(folder) = self.get(tool) {
            return Ok(folder);
        }
        let partial = self.folder.join(format!("{tool}.partial"));
        if partial.exists() {
            fs::remove_dir_all(&partial)?;
        }
        fs::create_dir(&partial)?;
        let mut command = installer(&partial);
        // In the clone, cargo would apply the project's configuration to the tool.
        command.current_dir(&partial);
        self.run(tool, usually, &mut command)?;
        let folder = self.folder.join(tool);
        fs::rename(&partial, &folder)?;
        Ok(folder)
    }

    /// Runs a long command, and prints a line before and after it.
    pub(crate) fn run(&self, what: &str, usually: &str, command: &mut Command) -> Result<()> {
        say(format_args!(
            "installing {what}: this usually takes {usually}"
        ));
        let time = Stopwatch::start();
        let log = self.folder.join(format!("{what}.log"));
        check_long(command, what, &log).with_context(|| {
            format!(
                "{what} could not be installed; the whole output is in {}\n\
                 when the cause is fixed, run the same command again",
                log.display()
            )
        })?;
        say(format_args!("installed {what} ({})", time.read()));
        Ok(())
    }

    /// Allows one installation of a tool at a time among all threads and clones. The system releases the lock when
    /// the process ends.
    fn lock(&self, tool: &str) -> Result<File> {
        let file = File::create(self.folder.join(format!("{tool}.lock")))?;
        if file.try_lock().is_err() {
            say(format_args!("waiting for another installation of {tool}"));
            file.lock()?;
        }
        Ok(file)
    }
}

fn default_folder() -> Option<PathBuf> {
    let variable = |name| {
        env::var_os(name)
            .filter(|value| !value.is_empty())
            .map(PathBuf::from)
    };
    if let Some(folder) = variable("GLASSRAFT_TOOLS") {
        // Commands run in other folders, so a relative path would change its meaning.
        return std::path::absolute(folder).ok();
    }
    let cache = if cfg!(windows) {
        variable("LOCALAPPDATA")
    } else if cfg!(target_os = "macos") {
        variable("HOME").map(|home| home.join("Library/Caches"))
    } else {
        variable("XDG_CACHE_HOME").or_else(|| Some(variable("HOME")?.join(".cache")))
    };
    Some(cache?.join("glassraft").join("tools"))
}
