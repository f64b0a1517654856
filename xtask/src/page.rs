//! The app of this clone, which `web/launcher/` builds.

use crate::programs;
use crate::ui::{Stopwatch, say};
use anyhow::Result;
use glassraft_launcher::{App, Purpose};
use std::path::PathBuf;

const BUNDLER: &str = "glassraft-bundler";

/// The app for this purpose, which may not have been built yet.
pub(crate) fn app(purpose: Purpose) -> App {
    App {
        root: crate::root(),
        target: crate::target(),
        purpose,
        bundler: None,
    }
}

/// The folder of the app for a web host.
pub(crate) fn dist() -> PathBuf {
    app(Purpose::Publish).folder()
}

/// Builds the app unless it was already built from the present sources, and returns its folder.
pub(crate) fn build_if_stale(purpose: Purpose) -> Result<PathBuf> {
    update(&app(purpose))
}

/// Like [`build_if_stale`], with the bundler that the native tests have compiled.
pub(crate) fn build_for_tests(purpose: Purpose) -> Result<PathBuf> {
    programs::build(&[BUNDLER])?;
    update(&App {
        bundler: Some(programs::file(BUNDLER)),
        ..app(purpose)
    })
}

fn update(app: &App) -> Result<PathBuf> {
    if !app.is_current() {
        build(app)?;
    }
    Ok(app.folder())
}

/// Builds an app even if it is current.
pub(crate) fn build(app: &App) -> Result<()> {
    let time = Stopwatch::start();
    app.build(&|step: &str| say(step))?;
    say(format_args!("built the app ({})", time.read()));
    Ok(())
}
