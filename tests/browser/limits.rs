//! What the app offers when a run has no more room.

use anyhow::{Result, ensure};
use glassraft_run::MAX_BRANCHES;

use crate::keyboard::press;
use crate::page::with_page;

/// Five nodes, shortly before the end of their first day.
const LATE_RUN: &str = "#run=1.3I4R0OJjZ2RkZmMACAIaTkIZ-3YFgGmgBGBMjExMTMzMjMxAAgA";

#[test]
fn a_run_stops_where_it_can_still_be_saved_and_offers_a_new_one() -> Result<()> {
    with_page("limits-day", LATE_RUN, |page| {
        press(page, "End")?;
        page.click_in_menu("time-menu", "full-speed")?;
        page.command(1, "run 24h")?;
        page.wait_for_text("notice", "This run stops here")?;
        page.check_accessibility()?;
        page.click("new-session")?;
        page.leader_after(0).map(drop)
    })
}

#[test]
fn the_action_that_needs_a_branch_too_many_is_taken_once_there_is_room() -> Result<()> {
    with_page("limits-branches", "#nodes=3&seed=7", |page| {
        page.leader_after(0)?;
        page.click("play")?;
        for key in ["1", "2", "3"].into_iter().cycle().take(MAX_BRANCHES) {
            ensure!(page.count("make-room")? == 0, "there is no room too early");
            press(page, ">")?;
            press(page, "ArrowLeft")?;
            press(page, "ArrowLeft")?;
            press(page, key)?;
            page.two_frames()?;
        }
        page.check_accessibility()?;
        page.click("make-room")?;
        page.wait_for_text("notice", "started the branch")
    })
}
