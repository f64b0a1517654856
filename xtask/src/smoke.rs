//! `cargo xtask smoke`: the one check in a browser that the published app waits for.
//!
//! It needs only Chromium, whereas the browser tests need several other tools and a build of their own.

use crate::page;
use crate::screenshots::{HAS_LEADER, LEADER_LIMIT};
use crate::setup::{Tool, Tools, set_up};
use crate::ui::say;
use anyhow::{Context as _, Result, ensure};
use glassraft_webdriver::{Browser, VIEWS};
use lexopt::Parser;
use std::path::Path;

/// JavaScript for the element of the leader.
const LEADER: &str = r#"document.querySelector('[data-testid^="node-"][data-role="leader"]')"#;

pub(crate) fn chore(mut args: Parser) -> Result<()> {
    if let Some(argument) = args.next()? {
        return Err(argument.unexpected().into());
    }
    let folder = page::dist();
    ensure!(
        folder.join("index.html").is_file(),
        "{} has no app; build it with `cargo xtask build --app-only'",
        folder.display()
    );
    crash_the_leader(&set_up(&[Tool::Chromium])?, &folder)
}

/// Serves an app below a sub-path, as GitHub Pages does, clicks its leader, and waits for the next one.
pub(crate) fn crash_the_leader(tools: &Tools, folder: &Path) -> Result<()> {
    let browser = Browser::open(tools.programs()?, folder)?;
    let session = &browser.session;
    let url = browser.url("");
    session.set_view(VIEWS[0])?;
    session.go(&url)?;
    session.wait_for("a leader", LEADER_LIMIT, HAS_LEADER)?;
    let name = session.eval(&format!("{LEADER}.dataset.testid"))?;
    let first = format!(
        "[data-testid={}]",
        name.as_str().context("the leader has no name")?
    );
    session.click(&first)?;
    let is_replaced = format!(
        "document.querySelector('{first}').dataset.role === 'crashed' && {LEADER} !== null"
    );
    session.wait_for("a new leader after the crash", LEADER_LIMIT, &is_replaced)?;
    let mut errors = session.take_log()?;
    errors.retain(|entry| entry.level == "SEVERE");
    ensure!(
        errors.is_empty(),
        "the browser's console has errors: {errors:?}"
    );
    say(format_args!(
        "a click has crashed the leader at {url}, and another node has taken over"
    ));
    Ok(())
}
