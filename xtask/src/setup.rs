//! `cargo xtask setup`: installs the tools that are missing.
//!
//! Every other chore begins with a set-up. It takes no time when all tools are there. Tools
//! that cannot be installed on this system are listed with the commands that install them.

mod axe;
mod cache;
mod chromium;
pub(crate) mod clients;
mod debian;
pub(crate) mod eslint;
mod etcd;
mod firefox;
mod fonts;
pub(crate) mod inter;
pub(crate) mod kubernetes;
pub(crate) mod mdbook;
mod npm;
mod protoc;
pub(crate) mod python;
mod readers;
mod wasm_bindgen;

use crate::run::{check, command, output};
use crate::ui::{Stopwatch, say};
use anyhow::{Context, Result, bail};
use glassraft_webdriver::Programs;
use lexopt::{Arg, Parser};
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;

pub(crate) use etcd::GO_BUILD_FAST;

/// The target of the page.
pub(crate) const WASM: &str = "wasm32-unknown-unknown";

/// The tools that a chore needs.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Need {
    /// Those that build the page.
    Page,
    /// Those that build the page, and Python with pip.
    Package,
    /// Those that build the page, and a browser.
    Browser,
    /// Those that build the page, a browser and ffmpeg.
    Recording,
    /// A real etcd.
    Etcd,
    /// All of them. Not every step of the tests has to wait for etcd.
    Tests { etcd: bool },
}

/// Where the tools are.
#[derive(Debug, Default)]
pub(crate) struct Tools {
    /// The folder of the programs of wasm-bindgen, one of which runs tests in a browser.
    wasm_bindgen: Option<PathBuf>,
    /// The folder of the real etcd.
    etcd: Option<PathBuf>,
    programs: Option<Programs>,
    /// The script of axe-core.
    axe: Option<PathBuf>,
}

impl Tools {
    /// Puts the tools first on a command's search path, and names the script of axe-core.
    pub(crate) fn on_path<'a>(&self, command: &'a mut Command) -> &'a mut Command {
        command.envs(self.axe.iter().map(|script| ("GLASSRAFT_AXE", script)));
        command.env("PATH", self.path())
    }

    /// The browser; `Need::Browser` and `Need::Tests` include one.
    pub(crate) fn programs(&self) -> Result<&Programs> {
        self.programs
            .as_ref()
            .context("this chore has set up no browser")
    }

    fn path(&self) -> OsString {
        let rest = std::env::var_os("PATH").unwrap_or_default();
        let own = self.wasm_bindgen.iter().chain(&self.etcd).cloned();
        let all = own.chain(std::env::split_paths(&rest));
        std::env::join_paths(all).unwrap_or(rest)
    }
}

/// Tools that the user has to install.
#[derive(Debug, Default)]
pub(crate) struct Missing(Vec<String>);

impl Missing {
    /// Adds a tool and the command that installs it.
    pub(crate) fn add(&mut self, what: &str, command: &str) {
        self.0
            .push(format!("  {what}; install it with:\n      {command}"));
    }

    /// All of them, for the user.
    fn text(&self) -> String {
        format!(
            "these tools are missing and cannot be installed from here:\n{}",
            self.0.join("\n")
        )
    }
}

pub(crate) fn chore(mut args: Parser) -> Result<()> {
    let mut need = Need::Page;
    while let Some(arg) = args.next()? {
        match arg {
            Arg::Long("tests") => need = Need::Tests { etcd: true },
            other => return Err(other.unexpected().into()),
        }
    }
    let time = Stopwatch::start();
    set_up(need)?;
    if need != Need::Page {
        // A test run installs these only when it comes to their steps.
        eslint::find_or_install()?;
        mdbook::find_or_install()?;
    }
    say(format_args!("set-up complete ({})", time.read()));
    Ok(())
}

/// Installs the tools that are missing.
pub(crate) fn set_up(need: Need) -> Result<Tools> {
    let mut missing = Missing::default();
    let cache = cache::Cache::open()?;
    let mut missing_for_etcd = Missing::default();
    // Go compiles etcd while the package managers download and unpack the other tools.
    let (etcd, packaged) = thread::scope(|scope| {
        let etcd = scope.spawn(|| match need {
            Need::Etcd | Need::Tests { etcd: true } => {
                etcd::find_or_install(&cache, &mut missing_for_etcd)
            }
            _ => Ok(None),
        });
        let packaged = packaged_tools(need, &cache, &mut missing);
        (etcd.join().expect("a set-up does not panic"), packaged)
    });
    let mut tools = Tools {
        etcd: etcd?,
        ..packaged?
    };
    missing.0.append(&mut missing_for_etcd.0);
    // Reported now, before the minutes that compiling takes.
    if !missing.0.is_empty() {
        bail!(missing.text());
    }
    if matches!(need, Need::Tests { .. }) {
        tools.wasm_bindgen = Some(wasm_bindgen::find_or_install(&cache)?);
    }
    Ok(tools)
}

/// Installs the missing tools that need no compiler.
fn packaged_tools(need: Need, cache: &cache::Cache, missing: &mut Missing) -> Result<Tools> {
    let mut tools = Tools::default();
    if matches!(need, Need::Browser | Need::Recording | Need::Tests { .. }) {
        tools.programs = chromium::find_or_install(cache, missing)?;
    }
    if need == Need::Recording {
        readers::find_or_install(cache, missing)?;
    }
    if matches!(need, Need::Tests { .. }) {
        firefox::find_or_install(cache, missing)?;
        fonts::find_or_install(cache, missing)?;
        readers::find_or_install(cache, missing)?;
        protoc::find_or_install(cache, missing)?;
        tools.axe = axe::find_or_install(cache, missing)?;
    }
    if matches!(need, Need::Package | Need::Tests { .. }) {
        python::find_or_install(cache, missing)?;
    }
    if need != Need::Etcd {
        wasm_target(missing)?;
    }
    Ok(tools)
}

fn wasm_target(missing: &mut Missing) -> Result<()> {
    let library = output(command("rustc").args(["--print", "target-libdir", "--target", WASM]));
    if library.is_some_and(|folder| Path::new(&folder).is_dir()) {
        return Ok(());
    }
    if crate::run::which("rustup").is_none() {
        missing.add(
            &format!("the standard library of Rust for {WASM}"),
            &format!("rustup target add {WASM}   (or your system's package of it)"),
        );
        return Ok(());
    }
    say(format_args!("adding the target {WASM} (some seconds)"));
    check(command("rustup").args(["target", "add", WASM]))
}

/// The words for Linux, macOS or Windows.
fn by_system([linux, mac, windows]: [&str; 3]) -> String {
    let words = match std::env::consts::OS {
        "macos" => mac,
        "windows" => windows,
        _ => linux,
    };
    words.to_owned()
}
