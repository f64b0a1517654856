//! The app must not freeze, and must say so if it fails all the same.

use anyhow::{Result, ensure};

use crate::keyboard::press;
use crate::page::{Page, with_page};
use crate::pause;
use crate::sessions::wait_until_saved;

/// Paused runs in which closing an answer once froze the app: a waiting client, the end of a failover, a partition, and Consul.
const RUNS: [&str; 4] = [
    "#run=1.qyWKRDTHSwoAEBAAUIqycQgnmHyOZGTKmIWU41vN8sVkPAQ4E9eA4idSJ2V1LCyq5vrdaJ_NX4YdXWZSPjZ-DAzCbMwSDDMY66JmMTIAxgBEMMzEyMDEwAAA&at=833.3496209",
    "#run=1.JSJsIAAwAM__DSEABCsIL3NoZWxmLzIFaGVpZGkIL3NoZWxmLzMEbW9tbwgvc2hlbGYvNARkdW5lMuzoMpPysfETZmOWmMFYFzWLETAGRgYGGGZiBAA&at=946.4989344",
    "#run=1.HDImXjTHSwoAEBAAUPLJxiGcQPncaEYUZiFxfCvLZx3T2fhVsRcfVMUG7TPKQYO-koQ9kV9BHcTE82TY0WUm5TPT6MxaB29hNmYpBp8ZjHVRcxg577MCxsDIwADDrEyMjCxMzCwQQWZ2BgA&at=1931.9050635",
    "#run=1.ntq9RQAwAM__DQEEAQMC6AcDuBcLAwMhBmNvbnN1bAJrdgNwdXQHc2hlbGYvNARkdW5lAXgDb2xkmv4lw5-BIVaAYQNLCgNgGkysDCDAysTIxMTIDOQyMjEzMAAA&at=881.30055150",
];

/// Makes Yew panic as soon as it inserts a node.
const PLANT_PANIC: &str = "Node.prototype.insertBefore = () => { throw new Error('planted'); }";

/// Throws an exception through the app's code while it executes a command, as a lack of memory would. One of the browser's own functions
/// throws it, because the page is not told the details of an exception from a test's script.
const PLANT_EXCEPTION: &str = "performance.now = Node.prototype.appendChild";

fn wait_for_answer(page: &Page, is_open: bool) -> Result<()> {
    let condition = format!("!!document.querySelector('[data-testid=close-answer]') === {is_open}");
    page.wait_for("the answer", &condition).map(drop)
}

/// Without a panic, the same fault would leave the pieces of the caption in a wrong order.
#[test]
fn the_caption_returns_unchanged_after_each_offered_question() -> Result<()> {
    with_page("closing-answers", "", |page| {
        for run in RUNS {
            page.open(run)?;
            page.wait_for(
                "the moment",
                "!!document.querySelector('[data-testid=why]:enabled')",
            )?;
            page.two_frames()?;
            let caption = page.text("sentence")?;
            for number in 1.. {
                press(page, "y")?;
                page.wait_for(
                    "the questions",
                    "!!document.querySelector('[data-testid=why-dialog][open] [data-key-of]')",
                )?;
                let question = format!("[data-testid=why-dialog] [data-key-of='{number}']");
                if page
                    .session()
                    .eval(&format!("!document.querySelector(\"{question}\")"))?
                    == true
                {
                    ensure!(number > 1, "{run} offers no question");
                    break;
                }
                page.session().click(&question)?;
                wait_for_answer(page, true)?;
                page.click("close-answer")?;
                wait_for_answer(page, false)?;
                let after = page.text("sentence")?;
                ensure!(
                    after == caption,
                    "{run}, question {number}: {after:?} is not {caption:?}"
                );
            }
        }
        Ok(())
    })
}

#[test]
fn the_app_responds_after_a_crash_a_write_and_a_closed_answer() -> Result<()> {
    with_page("four-clicks", "", |page| {
        let leader = page.leader_after(0)?;
        page.set_pace(2)?;
        page.click(&format!("node-{}", leader.id))?;
        page.click("try-put")?;
        page.click("client")?;
        page.click("close-answer")?;
        wait_for_answer(page, false)?;
        page.click(&format!("node-{}", leader.id))?;
        page.wait_until_crashed(leader.id, false)
    })
}

/// Runs a test in a paused run in which n2 has just crashed.
fn with_crashed_node(test: &str, body: impl FnOnce(&Page) -> Result<()>) -> Result<()> {
    with_page(test, "#nodes=5&seed=7", |page| {
        page.leader_after(0)?;
        pause(page)?;
        page.click("node-2")?;
        page.wait_until_crashed(2, true)?;
        body(page)
    })
}

/// Lets the app fail when it opens the search.
fn fail(page: &Page, plant: &str) -> Result<()> {
    // The notice has to be usable above another modal dialog.
    page.click("share")?;
    page.wait_for_attribute("share-dialog", "data-open", "true")?;
    page.session().run(plant, &[])?;
    press(page, "Control+k")?;
    page.wait_for_text("failure", "Glassraft has stopped")?;
    ensure!(page.count("failure")? == 1, "there are several notices");
    Ok(())
}

/// Clicks a button of the notice, and waits for the new page.
fn leave_by(page: &Page, button: &str) -> Result<()> {
    page.click(button)?;
    page.wait_for(
        "the notice to go",
        "!document.querySelector('[data-testid=failure]')",
    )?;
    page.wait_until_shown()?;
    let log = page.session().take_log()?;
    ensure!(
        log.iter().any(|entry| entry.level == "SEVERE"),
        "the console does not report the failure"
    );
    Ok(())
}

#[test]
fn after_a_failure_a_notice_offers_to_reload_the_same_run() -> Result<()> {
    for plant in [PLANT_PANIC, PLANT_EXCEPTION] {
        with_crashed_node("failure", |page| {
            wait_until_saved(page)?;
            let before = page.node_states()?;
            fail(page, plant)?;
            leave_by(page, "failure-reload")?;
            page.wait_until_crashed(2, true)?;
            ensure!(page.node_states()? == before, "the run has changed");
            page.click("node-2")?;
            page.wait_until_crashed(2, false)
        })?;
    }
    Ok(())
}

#[test]
fn an_action_just_before_a_failure_is_not_lost() -> Result<()> {
    with_crashed_node("failure-unsaved", |page| {
        fail(page, PLANT_EXCEPTION)?;
        leave_by(page, "failure-reload")?;
        page.wait_until_crashed(2, true)
    })
}

#[test]
fn after_a_failure_a_new_run_can_be_started_instead() -> Result<()> {
    with_crashed_node("failure-new-run", |page| {
        fail(page, PLANT_PANIC)?;
        leave_by(page, "failure-new-run")?;
        page.leader_after(0)?;
        ensure!(page.attribute("app", "data-seed")? != "7");
        ensure!(page.node(2)?.role != "crashed");
        Ok(())
    })
}
