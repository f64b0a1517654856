//! Stepping through a write, and the panel that explains it.

use anyhow::{Result, ensure};
use serde_json::json;

use crate::keyboard::press;
use crate::page::{Page, with_page};

/// Presses `→`, and returns the caption of the next stop.
fn step(page: &Page) -> Result<String> {
    let shown = page.event()?;
    press(page, "ArrowRight")?;
    let has_moved =
        format!("document.querySelector('[data-testid=event]').dataset.event > {shown}");
    page.wait_for("the next stop", &has_moved)?;
    Ok(page.text("sentence")?.unwrap_or_default())
}

#[test]
fn eight_presses_show_a_write_and_one_click_why_it_survives_a_failover() -> Result<()> {
    with_page("presses", "#nodes=5&seed=7&view=present", |page| {
        page.wait_for_attribute("time-state", "data-state", "held")?;
        press(page, "e")?;
        page.wait_for_text("client-label", "dune")?;
        let turn_until = |words: &str| -> Result<usize> {
            let mut presses = 0;
            loop {
                let caption = page.text("sentence")?.unwrap_or_default();
                if caption.contains(words) {
                    return Ok(presses);
                }
                presses += 1;
                press(page, "ArrowRight")?;
                page.wait_for(
                    "the next caption",
                    &format!(
                        "document.querySelector('.sentence').textContent !== {}",
                        json!(caption)
                    ),
                )?;
            }
        };
        let to_commit = turn_until("commits")?;
        page.wait_for_text("client-label", "OK")?;
        ensure!(to_commit + turn_until("catalogs are identical")? <= 8);
        press(page, "l")?;
        page.wait_for_text("sentence", "has crashed")?;
        turn_until("survived")?;
        page.click("why-survived")?;
        page.wait_for_text("sentence", "any two majorities share a node")?;
        page.wait_for_text("two-majorities", "elected by")?;
        ensure!(
            page.count("own-value")? == 0,
            "the click has opened the form"
        );
        page.check_accessibility()
    })
}

#[test]
fn a_refusal_is_the_caption_until_the_lecturer_goes_on() -> Result<()> {
    with_page("refusal", "#nodes=3&seed=7&view=present", |page| {
        page.wait_for_attribute("time-state", "data-state", "held")?;
        for key in ["f", "1", "2", "3", "w"] {
            press(page, key)?;
        }
        page.wait_for_text("sentence", "No node is running")?;
        ensure!(page.count("notice")? == 0);
        press(page, "r")?;
        page.wait_for_text("sentence", "restarts")
    })
}

/// Message by message, `→` stops at each acknowledgement of a write, and the story leads back to its commit.
#[test]
fn small_steps_show_each_message_of_a_write() -> Result<()> {
    with_page("stepping", "", |page| {
        page.wait_for_text("questions", "What happens if")?;
        page.click("step-write")?;
        page.wait_for_text("sentence", "appends")?;
        ensure!(
            page.count("arrival")? == 0,
            "the variables are shown unasked"
        );
        page.click("small-steps")?;
        page.click("variables")?;
        let mut captions = String::new();
        let mut commit = None;
        // The first screen has a random seed, so the order of the stops varies.
        while captions.matches("acknowledgement arrives").count() < 4
            || captions.matches("applies").count() < 5
        {
            let caption = step(page)?;
            if caption.contains("three of five, so") {
                commit = Some(page.event()?);
                page.wait_for_text("arrival", "success")?;
                page.wait_for_attribute("rules-step", "data-rule", "own_term")?;
            }
            let is_green = page
                .session()
                .eval("document.querySelector('.copies.yes') !== null")?;
            ensure!(is_green == commit.is_some(), "{caption}");
            captions += &caption;
        }
        let [stored, commits, responses] = ["received and stored", "without waiting", "responds"]
            .map(|part| captions.matches(part).count());
        ensure!(stored >= 2 && commits == 1 && responses == 1, "{captions}");
        page.session().click(".story [data-step=Decided]")?;
        page.wait_for_text("sentence", "without waiting")?;
        ensure!(Some(page.event()?) == commit);
        page.check_accessibility()
    })
}

#[test]
fn the_left_arrow_key_returns_to_the_stop_before() -> Result<()> {
    with_page("stepping-back", "#nodes=5&seed=7", |page| {
        page.leader_after(0)?;
        page.click("step-write")?;
        page.wait_for_text("sentence", "appends")?;
        let caption = step(page)?;
        let event = page.event()?;
        ensure!(step(page)? != caption);
        press(page, "ArrowLeft")?;
        page.wait_for_attribute("event", "data-event", &event.to_string())?;
        page.wait_for_text("sentence", &caption)
    })
}

#[test]
fn the_caption_keeps_up_with_steps_that_interrupt_each_other() -> Result<()> {
    with_page("stepping-fast", "#nodes=5&seed=7", |page| {
        page.leader_after(0)?;
        page.click("step-write")?;
        page.wait_for_text("sentence", "appends")?;
        let start = page.event()?;
        let mut captions = Vec::new();
        for _ in 0..4 {
            captions.push(step(page)?);
        }
        for _ in 0..4 {
            press(page, "ArrowLeft")?;
        }
        page.wait_for_attribute("event", "data-event", &start.to_string())?;
        let motion =
            json!({ "features": [{ "name": "prefers-reduced-motion", "value": "no-preference" }] });
        page.session()
            .developer_tools("Emulation.setEmulatedMedia", &motion)?;
        page.session().eval(
            "[1, 2, 3, 4].map(() => document.querySelector('[data-testid=step]').click()).length",
        )?;
        // The last step may still be under way.
        let caption = page.text("sentence")?.unwrap_or_default();
        ensure!(captions[2..].contains(&caption), "{caption}: {captions:?}");
        page.wait_for_text("sentence", &captions[3])
    })
}
