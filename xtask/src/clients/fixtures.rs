//! The fixtures for pytest and for JavaScript, which come with the program, and their examples in
//! `docs/live.md`.

use super::{folder, pytest, run};
use crate::run::{command, copy_folder};
use crate::setup;
use crate::ui::say;
use anyhow::Result;
use std::ffi::OsStr;
use std::fs;
use std::path::Path;

/// The folder of the fixtures, as Python's search path needs it.
const FIXTURES: &str = "cli/fixtures";

/// Runs the tests of the fixtures for Python and JavaScript, with the program on the search path `path`.
pub(super) fn test(clients: &Path, path: &OsStr) -> Result<()> {
    in_python(clients, path)?;
    in_javascript(path)
}

fn in_python(clients: &Path, path: &OsStr) -> Result<()> {
    let fixtures = crate::root().join(FIXTURES).canonicalize()?;
    let mut suite = pytest(clients);
    suite
        .args([
            "tests/clients/test_example.py",
            "tests/clients/test_fixture.py",
        ])
        .env("PATH", path)
        .env(
            "PYTHONPATH",
            std::env::join_paths([clients.join("packages"), fixtures])?,
        )
        // An installed wheel has an entry point for this.
        .env("PYTEST_PLUGINS", "glassraft.pytest_plugin");
    run("fixture in Python", &mut suite)
}

/// Runs the tests of the JavaScript fixture, in a folder with the modules that they import.
fn in_javascript(path: &OsStr) -> Result<()> {
    let Some(installed) = setup::clients::etcd3()? else {
        say("skipping the JavaScript fixture because Node.js or npm is not installed");
        return Ok(());
    };
    let folder = folder()?.join("javascript");
    if folder.exists() {
        fs::remove_dir_all(&folder)?;
    }
    let modules = folder.join("node_modules");
    copy_folder(&installed, &modules)?;
    let fixture = crate::root().join(FIXTURES).join("glassraft");
    copy_folder(&fixture, &modules.join("glassraft"))?;
    let tests = ["example.test.mjs", "fixture.test.mjs"];
    for test in tests {
        fs::copy(
            crate::root().join("tests/clients").join(test),
            folder.join(test),
        )?;
    }
    let mut suite = command("node");
    suite
        .arg("--test")
        .args(tests)
        .current_dir(folder)
        .env("PATH", path);
    run("fixture in JavaScript", &mut suite)
}
