//! A double click, or an Enter key that is held down, acts once, except on the controls that move through time.

use anyhow::{Result, ensure};
use serde_json::json;

use crate::keyboard::{FOCUSED, press, retype};
use crate::page::{Page, with_page};
use crate::pause;
use crate::pointer::{Point, Pointer};

/// Runs a test in a paused cluster with a leader.
fn with_paused_page(test: &str, body: impl FnOnce(&Page) -> Result<()>) -> Result<()> {
    with_page(test, "#nodes=5&seed=7", |page| {
        page.leader_after(0)?;
        pause(page)?;
        body(page)
    })
}

fn double_click(page: &Page, pointer: Pointer, name: &str) -> Result<()> {
    let middle = format!(
        "(() => {{
            const box = document.querySelector('[data-testid={name}]')?.getBoundingClientRect();
            return box?.width > 0 && {{ x: box.x + box.width / 2, y: box.y + box.height / 2 }};
        }})()"
    );
    let at: Point = serde_json::from_value(page.wait_for(name, &middle)?)?;
    pointer.click(page, at, 2, 0)?;
    page.two_frames()
}

/// Takes back the one write that the user has made, and fails if there is another.
fn expect_one_write(page: &Page) -> Result<()> {
    page.wait_for_text("undo", "Undo the write")?;
    page.click("undo")?;
    page.wait_for_text("undo", "Nothing to undo")
}

#[test]
fn a_double_click_writes_one_book() -> Result<()> {
    for (pointer, button) in [
        (Pointer::Mouse, "try-put"),
        (Pointer::Mouse, "step-write"),
        (Pointer::Finger, "try-put"),
    ] {
        with_paused_page("double-write", |page| {
            double_click(page, pointer, button)?;
            expect_one_write(page)
        })?;
    }
    Ok(())
}

#[test]
fn a_held_enter_key_writes_one_book() -> Result<()> {
    with_paused_page("held-enter", |page| {
        page.click("own-value")?;
        press(page, "Enter")?;
        page.two_frames()?;
        let held = json!({ "type": "keyDown", "key": "Enter", "windowsVirtualKeyCode": 13, "text": "\r", "autoRepeat": true });
        page.session()
            .developer_tools("Input.dispatchKeyEvent", &held)?;
        expect_one_write(page)
    })
}

#[test]
fn a_double_click_saves_one_session() -> Result<()> {
    with_paused_page("double-save", |page| {
        page.click("sessions")?;
        double_click(page, Pointer::Mouse, "session-save")?;
        ensure!(
            page.session().eval(FOCUSED)? == "session-name",
            "a name is needed first"
        );
        retype(page, "lecture")?;
        double_click(page, Pointer::Mouse, "session-save")?;
        let named = "document.querySelectorAll('[data-testid=kept-session]:not([data-name=\"\"])').length || null";
        // The test's clock stands still until all writes to the database have ended.
        page.wait_for("the session", named)?;
        page.two_frames()?;
        let count = page.session().eval(named)?;
        ensure!(count == 1, "{count} sessions were saved");
        Ok(())
    })
}

#[test]
fn a_double_click_crashes_a_node_and_opens_a_menu_or_the_search() -> Result<()> {
    with_paused_page("double-toggle", |page| {
        double_click(page, Pointer::Mouse, "node-2")?;
        ensure!(page.node(2)?.role == "crashed");
        double_click(page, Pointer::Mouse, "app-menu")?;
        ensure!(page.attribute("app-menu", "aria-expanded")? == "true");
        press(page, "Escape")?;
        double_click(page, Pointer::Mouse, "search")?;
        ensure!(page.session().eval(FOCUSED)? == "search-input");
        Ok(())
    })
}

#[test]
fn a_double_click_takes_two_steps() -> Result<()> {
    with_paused_page("double-step", |page| {
        page.step_by("event")?;
        let before = page.event()?;
        double_click(page, Pointer::Mouse, "step")?;
        let after = page.event()?;
        ensure!(after == before + 2, "from event {before} to {after}");
        Ok(())
    })
}
