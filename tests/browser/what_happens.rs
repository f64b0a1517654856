//! "What happens if …", the timing in its dialog, and undo.

use anyhow::{Result, ensure};

use crate::keyboard::{press, retype};
use crate::page::{Page, with_page};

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
fn a_presenter_sets_equal_timeouts_in_the_folded_form() -> Result<()> {
    with_page("timing", &format!("{ELECTED}&view=present"), |page| {
        page.click("key-i")?;
        page.click("more-faults")?;
        page.click("timing-spread")?;
        press(page, "0")?;
        page.click("timing-apply")?;
        page.wait_for_text("sentence", "the same election timeout")
    })
}

/// Steps until the caption contains these words, and returns the captions on the way.
fn step_until(page: &Page, words: &str) -> Result<Vec<String>> {
    let mut captions = Vec::<String>::new();
    while captions.last().is_none_or(|last| !last.contains(words)) {
        ensure!(captions.len() < 80, "no step says “{words}”: {captions:#?}");
        press(page, "Shift+ArrowRight")?;
        page.two_frames()?;
        captions.extend(page.text("sentence")?);
    }
    Ok(captions)
}

#[test]
fn the_arrow_in_the_logs_shows_the_message_that_the_caption_names() -> Result<()> {
    with_page(
        "named-message",
        &format!("{ELECTED}&view=present"),
        |page| {
            press(page, "i")?;
            page.click("what-if-crash-unsent")?;
            step_until(page, "n1 restarts")?;
            press(page, ",")?;
            let caption = step_until(page, "entry 2 to n1")?.pop().unwrap_or_default();
            let route = page
                .session()
                .eval("document.querySelector('.logs-view :is(.arrival, .piece)').dataset.route")?;
            let sender = caption.split(' ').next().unwrap_or_default();
            ensure!(route == format!("{sender} n1"), "{route}: {caption}");
            Ok(())
        },
    )
}

#[test]
fn a_repeated_redirection_takes_no_further_step() -> Result<()> {
    with_page(
        "redirected",
        "#system=raft&nodes=5&seed=7&view=present",
        |page| {
            page.leader_after(0)?;
            press(page, "i")?;
            page.click("what-if-crash-mid-write")?;
            let captions = step_until(page, "responds to the client")?;
            let redirections = captions
                .iter()
                .filter(|caption| caption.contains("not knowing that it is down"));
            ensure!(redirections.count() == 1, "{captions:#?}");
            Ok(())
        },
    )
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
