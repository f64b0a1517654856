//! Dialogs: opening, closing with Escape, and the keyboard focus.

use anyhow::{Result, ensure};
use glassraft_webdriver::VIEWS;
use serde_json::json;

use crate::page::{Page, with_page};
use crate::{keyboard, wait_until_event};
use crate::{pause, wait_until_playing};

const START: &str = "#nodes=5&seed=7";

/// The menus and the buttons that open a dialog, with the dialogs.
const DIALOGS: [(Option<&str>, &str, &str); 6] = [
    (None, "until", "until-dialog"),
    (None, "go-to", "place-dialog"),
    (None, "branches", "branches-dialog"),
    (None, "share", "share-dialog"),
    (Some("app-menu"), "sessions", "sessions-dialog"),
    (Some("app-menu"), "help", "help-dialog"),
];

/// Presses a key, and waits until the page has reacted.
fn press(page: &Page, key: &str) -> Result<()> {
    keyboard::press(page, key)?;
    page.two_frames()
}

/// Types a line into the console of a node, without waiting for its result.
fn type_line(page: &Page, node: u64, line: &str) -> Result<()> {
    const INPUT: &str = "[data-testid=\"console-input\"]";
    page.choose("console-node", node)?;
    page.session().type_into(INPUT, &format!("{line}\u{E007}"))
}

fn has_focus(name: &str) -> String {
    format!("document.activeElement?.dataset?.testid === '{name}'")
}

fn focus(page: &Page, name: &str) -> Result<()> {
    let script = format!("document.querySelector('[data-testid=\"{name}\"]').focus()");
    page.session().run(&script, &[]).map(drop)
}

#[test]
fn dialogs_close_with_escape_and_return_the_focus() -> Result<()> {
    with_page("dialogs", START, |page| {
        page.leader_after(0)?;
        page.show_tab("tab-events")?;
        let seen = "[...document.querySelectorAll('dialog')].filter(it => it.getBoundingClientRect().height > 0).map(it => it.dataset.testid).join()";
        for (menu, opener, dialog) in DIALOGS {
            let closed = page.session().eval(seen)?;
            ensure!(closed == "", "{closed} is open before {opener} was pressed");
            for button in menu.into_iter().chain([opener]) {
                focus(page, button)?;
                press(page, "Enter")?;
            }
            page.wait_for(dialog, &format!("({seen}) === '{dialog}'"))?;
            press(page, "Escape")?;
            page.wait_for(&format!("{dialog} is closed"), &format!("({seen}) === ''"))?;
            let opener = menu.unwrap_or(opener);
            page.wait_for(&format!("focus on {opener}"), &has_focus(opener))?;
        }
        Ok(())
    })
}

#[test]
fn a_response_has_a_chain_of_causes_that_can_be_navigated() -> Result<()> {
    with_page("why", START, |page| {
        let leader = page.leader_after(0)?;
        pause(page)?;
        type_line(page, leader.id, "etcdctl put /shelf/4 dune")?;
        page.session().run("document.activeElement.blur()", &[])?;
        page.click_in_tool("tab-events", "until")?;
        page.session().run(
            "document.querySelector('[data-testid=\"until-line\"]').select()",
            &[],
        )?;
        let params = json!({ "text": "request 1 answered" });
        page.session()
            .developer_tools("Input.insertText", &params)?;
        press(page, "Enter")?;
        page.wait_for(
            "the sentence about the response",
            "document.querySelector('[data-testid=\"sentence\"]').textContent.includes('applies it and responds')",
        )?;
        wait_until_playing(page, false)?;
        page.show_tab("tab-events")?;
        let causes = "[data-testid=event-detail] .event-links button";
        page.wait_for(
            "a chain",
            &format!("document.querySelectorAll('{causes}').length > 1"),
        )?;
        // The narrator uses the frame, so it says more about a cause than the event alone.
        page.wait_for_text("event-detail", "disk")?;
        let response = page.event()?;
        page.session().click(causes)?;
        wait_until_event(page, &format!("< {response}"))
    })
}

/// Parts of the playback panel that overlap, or that are partly outside of it.
const OVERLAPS: &str = r#"(() => {
    const box = it => it.getBoundingClientRect();
    const playback = document.querySelector('.playback');
    const parts = [...playback.querySelectorAll('button, select, .pace, .timeline')].filter(it => !it.closest('dialog') && box(it).width > 0);
    const name = it => it.dataset.testid ?? it.textContent;
    const SLACK = 1;
    const found = [];
    for (const [place, it] of parts.entries()) {
        const a = box(it);
        if (a.left < box(playback).left || a.right > box(playback).right) found.push(`${name(it)} leaves`);
        if (it.scrollWidth > it.clientWidth + SLACK && it.tagName === 'BUTTON') found.push(`${name(it)} is clipped`);
        for (const other of parts.slice(place + 1)) {
            const b = box(other);
            if (a.left + SLACK < b.right && b.left + SLACK < a.right && a.top + SLACK < b.bottom && b.top + SLACK < a.bottom) found.push(`${name(it)} covers ${name(other)}`);
        }
    }
    return found;
})()"#;

#[test]
fn the_parts_of_the_playback_panel_do_not_overlap() -> Result<()> {
    with_page("crowded", START, |page| {
        let leader = page.leader_after(0)?;
        // With a second branch and a waiting command, all parts are visible.
        pause(page)?;
        page.click("step-back")?;
        page.click(&format!("node-{}", leader.id))?;
        page.wait_until_crashed(leader.id, true)?;
        let line = "etcdctl get --prefix /shelf --limit=10";
        type_line(page, leader.id % 5 + 1, line)?;
        page.wait_for(
            "the waiting command and the branches",
            "document.querySelector('[data-testid=\"wait-status\"]') !== null && document.querySelector('[data-testid=\"branch\"]') !== null",
        )?;
        for view in VIEWS {
            page.session().set_view(view)?;
            page.two_frames()?;
            page.two_frames()?;
            let found = page.session().eval(OVERLAPS)?;
            ensure!(found == json!([]), "{}: {found}", view.name);
        }
        Ok(())
    })
}
