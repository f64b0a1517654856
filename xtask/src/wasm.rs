//! Tests and benchmarks that run in wasm, in a headless browser.

use crate::run::cargo;
use crate::setup::Tools;
use anyhow::{Context, Result};
use glassraft_webdriver::capabilities;
use serde_json::to_string_pretty;
use std::fs;
use std::process::Command;

/// The longest time that the runner waits for a test or a benchmark, in seconds.
const TIMEOUT_S: &str = "600";

/// `cargo test` in the browser, by wasm-bindgen's runner. The caller adds the target and the profile.
pub(crate) fn tests(tools: &Tools) -> Result<Command> {
    let programs = tools.programs()?;
    // The runner reads the browser's options from a file.
    let options = crate::root().join("target").join("webdriver.json");
    fs::create_dir_all(crate::root().join("target"))?;
    fs::write(&options, to_string_pretty(&capabilities(&programs.chrome))?)
        .with_context(|| format!("cannot write {}", options.display()))?;
    let mut tests = cargo();
    glassraft_launcher::remove_native_settings(&mut tests);
    tools
        .on_path(&mut tests)
        .env(
            "CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER",
            "wasm-bindgen-test-runner",
        )
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", &options)
        .env("CHROMEDRIVER", &programs.chromedriver)
        // By default, the runner gives up after 20 s without output.
        .env("WASM_BINDGEN_TEST_TIMEOUT", TIMEOUT_S)
        .arg("test");
    Ok(tests)
}
