//! Packages of Debian and its relatives.

use super::cache::Cache;
use crate::run::{output, which};
use anyhow::Result;
use std::fs;
use std::io::{IsTerminal as _, stdin};
use std::process::Command;
use std::sync::Mutex;

/// Whether this process has updated apt's lists of packages. The lock also lets only one thread use apt at a time.
static HAS_LISTS: Mutex<bool> = Mutex::new(false);

/// Installs packages with apt. Returns whether apt can be used here.
pub(crate) fn install(cache: &Cache, packages: &[&str], usually: &str) -> Result<bool> {
    let Some(apt) = apt_get() else {
        return Ok(false);
    };
    let what = packages.join("+");
    let mut has_lists = HAS_LISTS.lock().expect("a set-up does not panic");
    if !*has_lists {
        cache.run(
            &format!("{what}-list"),
            "some seconds",
            apt(&["update"]).env("LC_ALL", "C"),
        )?;
        *has_lists = true;
    }
    let mut arguments = vec!["install", "--yes", "--no-install-recommends"];
    arguments.extend(packages);
    cache.run(&what, usually, &mut apt(&arguments))?;
    Ok(true)
}

/// Whether this is Ubuntu, whose browser packages have other names.
pub(crate) fn is_ubuntu() -> bool {
    let release = fs::read_to_string("/etc/os-release").unwrap_or_default();
    release.lines().any(|line| line == "ID=ubuntu")
}

/// Builds apt-get commands: as root, or with sudo if it needs no password or can ask for one.
fn apt_get() -> Option<impl Fn(&[&str]) -> Command> {
    which("apt-get")?;
    let root = output(Command::new("id").arg("-u"))? == "0";
    if !root {
        which("sudo")?;
        let silent = output(Command::new("sudo").args(["-n", "true"])).is_some();
        if !silent && !stdin().is_terminal() {
            return None;
        }
    }
    Some(move |arguments: &[&str]| {
        let mut command = Command::new(if root { "env" } else { "sudo" });
        command.args(["DEBIAN_FRONTEND=noninteractive", "apt-get"]);
        // Wait for another installation that is running.
        command
            .args(["-o", "DPkg::Lock::Timeout=300"])
            .args(arguments);
        command
    })
}
