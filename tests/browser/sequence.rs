//! The Sequence view.

use anyhow::{Context as _, Result, ensure};
use serde_json::json;

use crate::page::{Page, with_page};
use crate::share::{KEEP_OUTPUT, save_picture};
use crate::{pause, wait_until_event};

const DIAGRAM: &str = "document.querySelector('[data-testid=\"sequence\"]')";
const EVENTS: &str = "[data-testid=\"sequence-events\"]";

/// The keys as WebDriver sends them.
const SHIFT_LEFT: &str = "\u{e008}\u{e012}";
const UP: &str = "\u{e013}";
const ENTER: &str = "\u{e007}";

/// A point of the window at which a click hits an arrow that has arrived, and the event that sent that arrow.
const AN_ARROW: &str = "
    for (const arrow of document.querySelectorAll('.sequence .arrow.entries.arrives')) {
        const box = arrow.querySelector('.arrow-reach').getBoundingClientRect();
        const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
        if (document.elementFromPoint(x, y)?.closest('.arrow') === arrow) {
            return [x, y, Number(arrow.dataset.sent)];
        }
    }";

fn an_arrow(page: &Page) -> Result<(f64, f64, u64)> {
    let found = page.session().run(AN_ARROW, &[])?;
    let point = found[0].as_f64().zip(found[1].as_f64());
    let ((x, y), sent) = point.zip(found[2].as_u64()).context("an arrow in sight")?;
    Ok((x, y, sent))
}

/// Presses the mouse button at one place, and releases it at another.
fn drag(page: &Page, from: f64, to: f64, y: f64) -> Result<()> {
    for (kind, x) in [
        ("mousePressed", from),
        ("mouseMoved", to),
        ("mouseReleased", to),
    ] {
        let event = json!({ "type": kind, "x": x, "y": y, "button": "left", "buttons": 1, "clickCount": 1 });
        page.session()
            .developer_tools("Input.dispatchMouseEvent", &event)?;
    }
    Ok(())
}

/// Fails unless an action scrolls the diagram back.
fn scrolls_back(page: &Page, how: &str, action: impl FnOnce() -> Result<()>) -> Result<()> {
    let before = page.attribute("sequence", "data-left")?;
    action()?;
    let has_moved = format!("Number({DIAGRAM}.dataset.left) < {before}");
    page.wait_for(how, &has_moved).map(drop)
}

#[test]
fn the_diagram_is_scrolled_clicked_and_saved() -> Result<()> {
    with_page("sequence", "#nodes=5&seed=7&picture=sequence", |page| {
        let session = page.session();
        session.run(KEEP_OUTPUT, &[])?;
        let leader = page.leader_after(0)?;
        for value in ["dune", "emma", "ubik", "walden"] {
            page.command(leader.id, &format!("etcdctl put /shelf/4 {value}"))?;
        }
        // The fastest speed has no phases.
        page.set_pace(2)?;
        pause(page)?;
        page.wait_for_text("sequence", "put walden")?;
        let newest = page.event()?;

        let (x, y, _) = an_arrow(page)?;
        scrolls_back(page, "the wheel", || {
            let turn = json!({ "type": "mouseWheel", "x": x, "y": y, "deltaX": 0, "deltaY": -120 });
            session
                .developer_tools("Input.dispatchMouseEvent", &turn)
                .map(drop)
        })?;
        let (grip, height, _) = an_arrow(page)?;
        scrolls_back(page, "dragging", || drag(page, grip, grip + 30.0, height))?;
        scrolls_back(page, "the keyboard", || {
            session.type_into(EVENTS, SHIFT_LEFT)
        })?;
        ensure!(page.event()? == newest, "scrolling has changed the moment");
        page.click("sequence-now")?;
        page.wait_for_text("sequence", "put walden")?;

        let (across, down, sent) = an_arrow(page)?;
        drag(page, across, across, down)?;
        wait_until_event(page, &format!("< {newest}"))?;
        let current =
            format!("{DIAGRAM}.querySelector('.arrow.current')?.dataset.sent === '{sent}'");
        page.wait_for("the clicked arrow to be the current step", &current)?;
        page.check_accessibility()?;

        let clicked = page.event()?;
        session.type_into(EVENTS, UP)?;
        let selected =
            format!("{DIAGRAM}.querySelector('[aria-selected=true]')?.ariaLabel ?? null");
        page.wait_for("an event with its sentence", &selected)?;
        session.type_into(EVENTS, ENTER)?;
        wait_until_event(page, &format!("> {clicked}"))?;

        let [_, _, colours] = save_picture(page, "save-sequence")?;
        ensure!(colours > 20, "the saved diagram has {colours} colours");
        let file = session.eval("await window.saved.text()")?;
        let saved = file.as_str().context("a text")?;
        let has_phase = ["Request", "Copies", "Majority"]
            .iter()
            .any(|title| saved.contains(title));
        ensure!(
            saved.contains("✓") && has_phase && !saved.contains("class="),
            "{saved}"
        );

        page.click("show-messages")?;
        page.wait_for(
            "heartbeats",
            &format!("{DIAGRAM}.querySelector('.beat.arrives') !== null"),
        )?;
        page.click(&format!("node-{}", leader.id))?;
        page.wait_until_crashed(leader.id, true)?;
        page.wait_for_text("sequence", "crashes")
    })
}
