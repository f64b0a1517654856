//! What a frame of the Logs view and of the Sequence view costs in a long run, compared with a short one.
//!
//! All runs have nine nodes and the same clients while they are measured. They differ only in what has happened before.

use super::frames::{LEADER_LIMIT, next_frames};
use crate::page;
use crate::screenshots::HAS_LEADER;
use crate::setup::Tools;
use crate::ui::say;
use anyhow::{Result, ensure};
use glassraft_webdriver::{Browser, Session, VIEWS};
use std::time::Duration;

/// The longest wait for a command. Writing 10 000 entries takes the longest.
const COMMAND_LIMIT: Duration = Duration::from_secs(600);

/// The key that WebDriver sends for Enter.
const ENTER: &str = "\u{e007}";

/// The runs, each with the console lines that lead to it. The first is the one that the others are compared with.
const RUNS: [(&str, &[&str]); 3] = [
    ("a short run", &[]),
    (
        "a log of 10 000 entries",
        &[
            "clients 100 keys 4 reads 0% think 1ms..2ms",
            "until commit >= 10000 within 1h",
        ],
    ),
    (
        "a run of 100 000 events",
        &[CLIENTS, "until event >= 100000 within 1h"],
    ),
];

/// The clients that keep the picture moving while it is measured.
const CLIENTS: &str = "clients 2 keys 4 reads 0% think 200ms..400ms";

/// The command after which the diagram is full, and shows only what the [`CLIENTS`] do.
const SETTLE: &str = "run 5s";

/// The button that plays and pauses.
const PLAY: &str = "[data-testid=\"play\"]";

/// The field of the console.
const INPUT: &str = "[data-testid=\"console-input\"]";

/// The slider that sets the speed.
const SPEED: &str = "document.querySelector('[data-testid=\"speed\"]')";

pub(super) fn measure(tools: &Tools) -> Result<()> {
    // The Cluster view shows what the machine can do.
    let all = &RUNS[..];
    for (picture, runs) in [("cluster", &RUNS[..1]), ("logs", all), ("sequence", all)] {
        let mut short = None;
        for (name, lines) in runs {
            say(format_args!("picture={picture} with nine nodes, {name}"));
            let browser = Browser::open_traced(tools.programs()?, &page::dist())?;
            let session = &browser.session;
            session.set_size(VIEWS[0])?;
            session.go(&browser.url(&format!("#nodes=9&seed=7&picture={picture}")))?;
            session.wait_for("a leader", LEADER_LIMIT, HAS_LEADER)?;
            prepare(session, lines)?;
            let cost = next_frames(session)?;
            match short {
                Some(short) => println!("  {:>6.2} times the cost of the short run", cost / short),
                None => short = Some(cost),
            }
        }
    }
    Ok(())
}

/// Runs the lines, and leaves the page playing at its usual speed. Commands play at the chosen speed, so they run at
/// full speed here. The run is paused meanwhile, or else it would race on between them.
pub(super) fn prepare(session: &Session, lines: &[&str]) -> Result<()> {
    let usual = session.eval(&format!("{SPEED}.value"))?;
    session.click(PLAY)?;
    session.click("[data-testid=\"time-menu\"]")?;
    session.click("[data-testid=\"full-speed\"]")?;
    session.click("[data-testid=\"drawer-toggle\"]")?;
    for line in lines.iter().chain(&[CLIENTS, SETTLE]) {
        command(session, line)?;
    }
    let moved = "new Event('input', { bubbles: true })";
    session.eval(&format!(
        "({SPEED}.value = {usual}, {SPEED}.dispatchEvent({moved}))"
    ))?;
    session.click(PLAY)?;
    let plays = format!("document.querySelector('{PLAY}').dataset.playing === 'true'");
    session.wait_for("the run to play", COMMAND_LIMIT, &plays)?;
    Ok(())
}

/// Types a line into the console, and waits until it has succeeded unless it is a background job.
fn command(session: &Session, line: &str) -> Result<()> {
    let ended = "[...document.querySelectorAll('[data-testid=\"console-entry\"]')]";
    session.run(&format!("window.lastEntry = {ended}.at(-1)"), &[])?;
    // Typing a long line key by key would take seconds.
    let paste = "document.querySelector(arguments[0]).value = arguments[1]";
    session.run(paste, &[INPUT.into(), line.into()])?;
    session.type_into(INPUT, ENTER)?;
    if line
        .lines()
        .next()
        .is_some_and(|first| first.ends_with('&'))
    {
        return Ok(());
    }
    session.wait_for(
        line,
        COMMAND_LIMIT,
        &format!("{ended}.at(-1) !== window.lastEntry"),
    )?;
    let succeeded = session.eval(&format!(
        "{ended}.every(entry => entry.dataset.exit === '0')"
    ))?;
    ensure!(succeeded == true, "`{line}` has failed");
    Ok(())
}
