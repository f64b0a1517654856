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

/// From the first screen, one click and then only `→` shows a whole write, and the story leads back to its commit.
#[test]
fn one_click_and_the_arrow_key_show_a_whole_write() -> Result<()> {
    with_page("stepping", "", |page| {
        page.wait_for_text("questions", "What happens if")?;
        page.click("step-write")?;
        page.wait_for_text("sentence", "appends")?;
        ensure!(
            page.count("arrival")? == 0,
            "the variables are shown unasked"
        );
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
