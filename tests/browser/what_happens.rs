//! "What happens if …", the timing in its dialog, and undo.

use anyhow::{Result, ensure};

use crate::keyboard::{press, retype};
use crate::page::with_page;

/// Paused, with n1 as the leader.
const ELECTED: &str = "#nodes=5&seed=7&at=222.1816937";

#[test]
fn a_question_is_undone_and_redone_by_button_and_by_key() -> Result<()> {
    with_page("undo", ELECTED, |page| {
        page.click("more-questions")?;
        page.wait_for_attribute("what-if", "data-open", "true")?;
        page.check_accessibility()?;
        page.click("what-if-crash-mid-write")?;
        page.wait_until_crashed(1, true)?;
        page.wait_for_text("undo", "Undo the question")?;
        page.click("undo")?;
        page.wait_until_crashed(1, false)?;
        for (keys, is_down) in [("Control+y", true), ("Control+z", false)] {
            press(page, keys)?;
            page.wait_until_crashed(1, is_down)?;
        }
        press(page, "/")?;
        retype(page, "show")?;
        press(page, "Control+y")?;
        page.two_frames()?;
        ensure!(
            page.node(1)?.role == "leader",
            "the field has lost its own redo"
        );
        Ok(())
    })
}

#[test]
fn a_presenter_sets_equal_timeouts_with_three_clicks() -> Result<()> {
    with_page("timing", &format!("{ELECTED}&view=present"), |page| {
        page.click("key-i")?;
        page.click("timing-spread")?;
        press(page, "0")?;
        page.click("timing-apply")?;
        page.wait_for_text("sentence", "the same election timeout")
    })
}

#[test]
fn the_futures_of_an_election_lead_to_an_example_and_back() -> Result<()> {
    with_page("futures", ELECTED, |page| {
        press(page, "1")?;
        page.click("more-questions")?;
        page.click("what-if-winner")?;
        page.wait_for_text("futures-summary", "a sample of 200")?;
        page.check_accessibility()?;
        page.click("open-future")?;
        page.wait_for_text("sentence", "other random numbers")?;
        page.click("futures-return")?;
        page.wait_for_attribute("futures", "data-done", "true")
    })
}
