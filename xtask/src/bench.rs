//! `cargo xtask bench`: the measurements that the project's figures come from.

mod busy;
mod frames;
mod keys;
mod loading;
mod processes;
mod views;

use crate::page;
use crate::programs;
use crate::run::check;
use crate::setup::{Tool, set_up};
use crate::sizes;
use crate::ui::say;
use crate::wasm;
use anyhow::{Result, bail};
use glassraft_launcher::{Purpose, WASM};
use glassraft_webdriver::Browser;
use lexopt::{Arg, Parser, ValueExt as _};

/// The parts, in their order.
const PARTS: [&str; 17] = [
    "world",
    "catalog",
    "memory",
    "tasks",
    "why",
    "harm",
    "explore",
    "experiments",
    "diagnosis",
    "growth",
    "live",
    "class",
    "wasm",
    "loading",
    "keys",
    "busy",
    "frames",
];

const TESTS: &str = "glassraft-tests";

/// The parts that Cargo runs, each with its package, its target and what it measures.
const NATIVE: &[(&str, &str, &str, &str)] = &[
    ("world", TESTS, "world", "the simulation, in a native build"),
    (
        "catalog",
        TESTS,
        "catalog",
        "the catalog on its own, in a native build",
    ),
    (
        "memory",
        TESTS,
        "memory_of_a_run",
        "the memory used by a run and by a catalog, in a native build",
    ),
    (
        "tasks",
        TESTS,
        "tasks",
        "how often tasks are solved by accident, and the time to check 60 links",
    ),
    (
        "why",
        TESTS,
        "why",
        "the time to answer a question, with short and long logs",
    ),
    (
        "harm",
        TESTS,
        "harm",
        "a search for shorter harmful runs of each change to the paper's Raft",
    ),
    (
        "explore",
        TESTS,
        "explore",
        "the exhaustive search, beside a plain breadth-first search",
    ),
    (
        "experiments",
        "glassraft",
        "experiments",
        "a trial of an experiment, beside one call of `glassraft timing`",
    ),
    (
        "diagnosis",
        TESTS,
        "diagnosis",
        "the diagnosis of a lab's trace, beside parsing its JSON",
    ),
    (
        "growth",
        "glassraft",
        "growth",
        "the cost of ten times the input",
    ),
    (
        "growth",
        TESTS,
        "workloads",
        "the cost of ten times the requests to Maelstrom's services and checks",
    ),
    (
        "live",
        "glassraft",
        "live",
        "live clusters compared with a real etcd",
    ),
    ("class", "glassraft", "class", "a class with 300 phones"),
];

pub(crate) fn chore(mut args: Parser) -> Result<()> {
    let mut wanted = Vec::new();
    let mut url = None;
    while let Some(arg) = args.next()? {
        match arg {
            Arg::Value(part) if PARTS.iter().any(|known| part == *known) => {
                wanted.push(part.string()?);
            }
            Arg::Long("url") => url = Some(args.value()?.string()?),
            Arg::Value(part) => bail!(
                "there is no benchmark {part:?}; the benchmarks are {}",
                PARTS.join(" ")
            ),
            other => return Err(other.unexpected().into()),
        }
    }
    let is_wanted = |part: &str| wanted.is_empty() || wanted.iter().any(|each| each == part);
    let mut needed = vec![Tool::WasmTarget];
    let has_browser = ["wasm", "loading", "keys", "busy", "frames"]
        .into_iter()
        .any(is_wanted);
    needed.extend(has_browser.then_some(Tool::Chromium));
    needed.extend(is_wanted("wasm").then_some(Tool::WasmRunner));
    needed.extend(is_wanted("live").then_some(Tool::Etcd));
    let tools = set_up(&needed)?;
    for &(part, package, bench, what) in NATIVE {
        if is_wanted(part) {
            say(what);
            if package != TESTS {
                // The program contains the app.
                page::build_if_stale(Purpose::Publish)?;
            }
            let mut command = programs::cargo_for_tests()?;
            command.args(["bench", "--locked", "--package", package, "--bench", bench]);
            check(
                tools
                    .on_path(&mut command)
                    .env("GLASSRAFT_PAGE", page::dist()),
            )?;
        }
    }
    if is_wanted("wasm") {
        say(
            "the simulation, the answers about tables and the catalog on its own, in WebAssembly with the app's build profile",
        );
        let mut tests = wasm::tests(&tools)?;
        check(
            tests
                .args(["--locked", "--target", WASM, "--profile", "web"])
                .args(["--package", "glassraft-tests"])
                .args(["--test", "wasm_benchmarks", "--", "--nocapture"]),
        )?;
    }
    if is_wanted("loading") {
        loading::measure(&tools)?;
    }
    if is_wanted("keys") {
        keys::measure(&tools, url.as_deref())?;
    }
    if is_wanted("busy") {
        busy::measure(&tools, url.as_deref())?;
    }
    if is_wanted("frames") {
        if url.is_none() {
            page::build_if_stale(Purpose::Publish)?;
        }
        let browser = Browser::open_traced(tools.programs()?, &page::dist())?;
        let is_own_page = url.is_none();
        let url = url.unwrap_or_else(|| browser.url("#nodes=5&seed=7"));
        frames::measure(&browser.session, &url)?;
        // Its page would play on, and take processor time from the next ones.
        drop(browser);
        if is_own_page {
            views::measure(&tools)?;
        }
        sizes::report(&page::dist())?;
    }
    Ok(())
}
