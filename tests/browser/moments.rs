//! Opens the page paused at a fixed moment. In a playing run, the machine's speed decides when a click arrives, and
//! with it whether the vote splits.

use anyhow::Result;
use glassraft_console::BlockingConsole;
use glassraft_run::Run;
use glassraft_share::{Position, link};
use glassraft_world::Setup;

use crate::page::Page;

/// Opens the moment after these console commands, with further parameters in the address.
pub(crate) fn open_after(
    page: &Page,
    setup: Setup,
    commands: &str,
    parameters: &str,
) -> Result<()> {
    let mut console = BlockingConsole::with_run(Run::new(setup, 7)?);
    for line in commands.split("; ") {
        console.run_line(line);
    }
    let run = console.run();
    let events = run.frame().events;
    let at = run.now();
    let moment = link::with_moment(&link::encode(run.recording())?, Position { events, at });
    page.open(&format!("#{moment}{parameters}"))?;
    page.wait_for_attribute("event", "data-event", &events.to_string())
}
