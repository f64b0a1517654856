//! `cargo xtask setup`: installs the tools that are missing.
//!
//! Every other chore, and every step of the tests, sets up the tools that it needs. That takes no time when they are there.
//! Tools that cannot be installed on this system are listed with the commands that install them.

mod axe;
mod cache;
mod chromium;
pub(crate) mod clients;
mod debian;
pub(crate) mod eslint;
mod etcd;
mod firefox;
mod fonts;
mod go;
pub(crate) mod inter;
pub(crate) mod kubernetes;
mod npm;
pub(crate) mod protoc;
pub(crate) mod python;
mod readers;
pub(crate) mod stylelint;
mod wasm_bindgen;
mod webkit;

use crate::ui::{Stopwatch, say};
use anyhow::{Context, Result, bail};
use glassraft_webdriver::Programs;
use lexopt::{Arg, Parser};
use std::ffi::OsString;
use std::path::PathBuf;
use std::process::Command;

pub(crate) use etcd::GO_BUILD_FAST;

/// Something that a chore or a step of the tests needs beside Rust.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Tool {
    /// The standard library for the app.
    WasmTarget,
    /// The program that runs tests for wasm in a browser.
    WasmRunner,
    Chromium,
    Firefox,
    /// Safari's engine. Only full runs need it, so it is not among [`ALL_TOOLS`].
    WebKit,
    /// Fonts for Chinese and Japanese.
    Fonts,
    /// ffmpeg and Poppler.
    Readers,
    Axe,
    Node,
    Python,
    Go,
    Etcd,
}

const ALL_TOOLS: [Tool; 11] = [
    Tool::WasmTarget,
    Tool::WasmRunner,
    Tool::Chromium,
    Tool::Firefox,
    Tool::Fonts,
    Tool::Readers,
    Tool::Axe,
    Tool::Node,
    Tool::Python,
    Tool::Go,
    Tool::Etcd,
];

/// Where the tools are.
#[derive(Debug, Default)]
pub(crate) struct Tools {
    /// The folder of the programs of wasm-bindgen, one of which runs tests in a browser.
    wasm_bindgen: Option<PathBuf>,
    /// The folder of the real etcd.
    etcd: Option<PathBuf>,
    /// The folder of `go` and `gofmt`.
    go: Option<PathBuf>,
    /// The folder of Python, if the search path lacks it.
    python: Option<PathBuf>,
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

    /// The browser, if [`Tool::Chromium`] was asked for.
    pub(crate) fn programs(&self) -> Result<&Programs> {
        self.programs
            .as_ref()
            .context("this chore has set up no browser")
    }

    fn path(&self) -> OsString {
        let rest = std::env::var_os("PATH").unwrap_or_default();
        let own = self.wasm_bindgen.iter().chain(&self.etcd).chain(&self.go);
        let all = own
            .chain(&self.python)
            .cloned()
            .chain(std::env::split_paths(&rest));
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

    /// The list of the missing tools, for the user.
    fn text(&self) -> String {
        format!(
            "these tools are missing and cannot be installed from here:\n{}",
            self.0.join("\n")
        )
    }
}

pub(crate) fn chore(mut args: Parser) -> Result<()> {
    let mut is_for_tests = false;
    while let Some(arg) = args.next()? {
        match arg {
            Arg::Long("tests") => is_for_tests = true,
            other => return Err(other.unexpected().into()),
        }
    }
    let time = Stopwatch::start();
    if is_for_tests {
        set_up(&ALL_TOOLS)?;
        eslint::find_or_install()?;
        stylelint::find_or_install()?;
        protoc::find_or_install()?;
    } else {
        set_up(&[Tool::WasmTarget])?;
    }
    say(format_args!("set-up complete ({})", time.read()));
    Ok(())
}

/// Installs those of the tools that are missing.
pub(crate) fn set_up(needed: &[Tool]) -> Result<Tools> {
    let mut tools = Tools::default();
    let mut missing = Missing::default();
    for tool in needed {
        find_or_install(*tool, &mut tools, &mut missing)?;
    }
    if !missing.0.is_empty() {
        bail!(missing.text());
    }
    Ok(tools)
}

fn find_or_install(tool: Tool, tools: &mut Tools, missing: &mut Missing) -> Result<()> {
    let cache = &cache::Cache::open()?;
    match tool {
        Tool::WasmTarget => glassraft_launcher::ensure_wasm_target(|step| say(step))?,
        Tool::WasmRunner => tools.wasm_bindgen = Some(wasm_bindgen::find_or_install(cache)?),
        Tool::Chromium => tools.programs = chromium::find_or_install(cache, missing)?,
        Tool::Firefox => firefox::find_or_install(cache, missing)?,
        Tool::WebKit => webkit::find_or_install(cache, missing)?,
        Tool::Fonts => fonts::find_or_install(cache, missing)?,
        Tool::Readers => readers::find_or_install(cache, missing)?,
        Tool::Axe => tools.axe = axe::find_or_install(cache, missing)?,
        Tool::Node => npm::find_or_install(cache, missing)?,
        Tool::Python => {
            python::find_or_install(cache, missing)?;
            tools.python = python::behind_forwarder();
        }
        Tool::Go => tools.go = go::find_or_install(cache, missing)?,
        Tool::Etcd => tools.etcd = etcd::find_or_install(cache, missing)?,
    }
    Ok(())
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
