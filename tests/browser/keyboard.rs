//! Using the page with the keyboard only.

use anyhow::{Result, ensure};
use serde_json::json;

use crate::page::{Page, with_page};
use crate::wait_until_playing;

/// The `data-testid` of the focused element.
pub(crate) const FOCUSED: &str = "document.activeElement?.dataset?.testid";

/// The maximum number of presses to move the focus.
pub(crate) const MAX_PRESSES: u32 = 120;

/// Presses and releases a key. The key can have the prefix "Shift+" or "Control+".
pub(crate) fn press(page: &Page, key: &str) -> Result<()> {
    let (key, modifiers) = match key.split_once('+') {
        Some(("Shift", rest)) => (rest, 8),
        Some(("Control", rest)) => (rest, 2),
        _ => (key, 0),
    };
    let (code, text) = match key {
        "Backspace" => (8, None),
        "Tab" => (9, None),
        "ArrowLeft" => (37, None),
        "ArrowRight" => (39, None),
        "Home" => (36, None),
        "End" => (35, None),
        "Enter" => (13, Some("\r")),
        " " => (32, Some(" ")),
        "Escape" => (27, None),
        "ArrowUp" => (38, None),
        "ArrowDown" => (40, None),
        "F2" => (113, None),
        "F5" => (116, None),
        "PageDown" => (34, None),
        "PageUp" => (33, None),
        letter => (0, Some(letter)),
    };
    for kind in ["keyDown", "keyUp"] {
        let mut params = json!({
            "type": kind, "key": key, "windowsVirtualKeyCode": code, "modifiers": modifiers,
        });
        if let (Some(text), "keyDown") = (text, kind) {
            params["text"] = json!(text);
        }
        page.session()
            .developer_tools("Input.dispatchKeyEvent", &params)?;
    }
    Ok(())
}

/// Replaces the text of the focused field.
pub(crate) fn retype(page: &Page, text: &str) -> Result<()> {
    page.session().run("document.activeElement.select()", &[])?;
    let params = json!({ "text": text });
    page.session()
        .developer_tools("Input.insertText", &params)
        .map(drop)
}

/// Presses a key until the element with this `data-testid` has the focus.
pub(crate) fn press_until(page: &Page, key: &str, name: &str) -> Result<()> {
    page.two_frames()?;
    for _ in 0..MAX_PRESSES {
        if page.session().eval(FOCUSED)?.as_str() == Some(name) {
            return Ok(());
        }
        press(page, key)?;
    }
    anyhow::bail!("{key} does not move the focus to {name}")
}

/// Moves the focus with Tab from the top of the page to an element. It starts at the top because
/// Tab does not leave the console, where it completes words.
pub(crate) fn tab_to(page: &Page, name: &str) -> Result<()> {
    let to_the_head = "const head = document.querySelector('h1'); head.tabIndex = -1; head.focus()";
    page.session().run(to_the_head, &[])?;
    press_until(page, "Tab", name)
}

/// Whether the focus ring of the focused element is completely visible.
const RING: &str = r"(() => {
    const it = document.activeElement;
    const style = getComputedStyle(it);
    if (style.outlineStyle === 'none' || parseFloat(style.outlineWidth) < 2) return 'no ring';
    const reach = parseFloat(style.outlineOffset) + parseFloat(style.outlineWidth);
    const box = it.getBoundingClientRect();
    for (let outer = it.parentElement; outer; outer = outer.parentElement) {
        if (getComputedStyle(outer).overflowX === 'visible') continue;
        const edge = outer.getBoundingClientRect();
        const cut = (inner, end) => inner > end + 0.5;
        if (cut(edge.left, box.left - reach) || cut(box.right + reach, edge.right)
            || cut(edge.top, box.top - reach) || cut(box.bottom + reach, edge.bottom)) {
            return `cut by ${outer.tagName} ${outer.className}`;
        }
    }
    return 'whole';
})()";

pub(crate) fn check_focus_ring(page: &Page, of: &str) -> Result<()> {
    page.two_frames()?;
    let ring = page.session().eval(RING)?;
    ensure!(ring == "whole", "the ring of {of}: {ring}");
    Ok(())
}

pub(crate) fn wait_for_focus(page: &Page, name: &str) -> Result<()> {
    page.wait_for(
        &format!("the focus on {name}"),
        &format!("{FOCUSED} === '{name}'"),
    )
    .map(drop)
}

#[test]
fn the_history_of_a_key_can_be_used_by_keyboard() -> Result<()> {
    with_page("keyboard-history", "#nodes=5&seed=7", |page| {
        page.leader_after(0)?;
        for value in ["solaris", "dune"] {
            page.command(1, &format!("etcdctl put /shelf/4 {value}"))?;
        }
        page.wait_for_key("/shelf/4", &[1, 2, 3, 4, 5], 2)?;
        press_until(page, "Shift+Tab", "key-history")?;
        check_focus_ring(page, "the key")?;
        press(page, "Enter")?;
        let rows = "document.querySelectorAll('[data-testid=\"history-row\"]').length";
        page.wait_for("two versions", &format!("{rows} === 2"))?;
        press(page, "Escape")?;
        wait_for_focus(page, "key-history")?;

        press(page, "Enter")?;
        page.wait_for("two versions", &format!("{rows} === 2"))?;
        press_until(page, "Tab", "history-go")?;
        check_focus_ring(page, "the link to an event")?;
        press(page, "Enter")?;
        wait_until_playing(page, false)?;
        wait_for_focus(page, "key-history")
    })
}

#[test]
fn a_watch_can_be_found_and_stopped_by_keyboard() -> Result<()> {
    with_page("keyboard-watch", "#nodes=5&seed=7", |page| {
        page.leader_after(0)?;
        press(page, "/")?;
        retype(page, "etcdctl watch --prefix /shelf &")?;
        press(page, "Enter")?;
        let running = "document.querySelectorAll('[data-testid=\"console-running\"]').length";
        page.wait_for("a watch", &format!("{running} === 1"))?;

        press_until(page, "Tab", "tab-tables")?;
        press(page, "Enter")?;
        page.wait_for(
            "the row of the watch",
            "document.querySelector('[data-testid=\"watch-row\"]') !== null",
        )?;
        press(page, "Tab")?;
        wait_for_focus(page, "manual-link")?;
        // The meanings of the properties come before the list.
        press(page, "Tab")?;
        press(page, "Tab")?;
        let region = "document.activeElement.querySelector('[data-testid=\"watches\"]') !== null";
        page.wait_for("the focus on the scrollable list", region)?;

        press_until(page, "Shift+Tab", "console-stop")?;
        check_focus_ring(page, "the stop button")?;
        press(page, "Enter")?;
        page.wait_for("no watch", &format!("{running} === 0"))?;
        // The stop button disappears, and the focus returns to the prompt.
        wait_for_focus(page, "console-input")
    })
}

#[test]
fn the_consoles_files_can_be_reached_by_keyboard() -> Result<()> {
    with_page("keyboard-files", "#nodes=5&seed=7", |page| {
        page.leader_after(0)?;
        let saved = page.command(1, "etcdctl snapshot save backup.db")?;
        ensure!(saved.exit == 0, "{saved:?}");
        press_until(page, "Tab", "tab-lab")?;
        press(page, "Enter")?;
        for part in ["take-file", "put-file"] {
            press_until(page, "Tab", part)?;
            check_focus_ring(page, part)?;
        }
        Ok(())
    })
}

#[test]
fn letters_begin_a_line_in_the_console() -> Result<()> {
    with_page("keyboard-letters", "#nodes=5&seed=7", |page| {
        let leader = page.leader_after(0)?;
        tab_to(page, &format!("node-{}", leader.id))?;
        for letter in ["l", "m", "u"] {
            press(page, letter)?;
        }
        wait_for_focus(page, "console-input")?;
        let value = page.session().eval("document.activeElement.value")?;
        ensure!(value == "lmu", "the console has {value}");
        ensure!(page.node(leader.id)?.role == "leader", "a letter acted");
        Ok(())
    })
}

#[test]
fn the_space_bar_presses_what_has_the_focus() -> Result<()> {
    with_page("keyboard-space", "#nodes=5&seed=7", |page| {
        page.leader_after(0)?;
        tab_to(page, "node-2")?;
        press(page, " ")?;
        page.wait_until_crashed(2, true)?;
        press(page, " ")?;
        page.wait_until_crashed(2, false)?;
        tab_to(page, "play")?;
        press(page, " ")?;
        wait_until_playing(page, false)?;
        // What takes no presses leaves the key to the page.
        tab_to(page, "timeline")?;
        press(page, " ")?;
        wait_until_playing(page, true)
    })
}

/// A click with the pointer leaves the keys as they were.
#[test]
fn the_space_bar_plays_after_a_click() -> Result<()> {
    with_page("keyboard-after-click", "#nodes=5&seed=7", |page| {
        page.leader_after(0)?;
        page.click("node-2")?;
        page.wait_until_crashed(2, true)?;
        press(page, " ")?;
        wait_until_playing(page, false)?;
        page.click("step-back")?;
        press(page, " ")?;
        wait_until_playing(page, true)?;
        page.wait_until_crashed(2, true)
    })
}
