//! The picture as the control: catalogs, the menus of nodes, and presenting without a keyboard.

use anyhow::{Result, ensure};
use glassraft_console::BlockingConsole;
use glassraft_share::link;
use glassraft_world::Setup;
use serde_json::json;

use crate::keyboard::{press, retype, tab_to, wait_for_focus};
use crate::page::{EVENT, Page, with_page};

/// Paused, with *dune* in five catalogs. n1 leads.
const WRITTEN: &str = "#run=1.uWwxrOJkZ2Dk49AvzkjNSdM3YUkpzUsFKHOn9CkmwBgYGRgA&at=355.2088494";

/// Puts a node and a key into the client's form.
pub(crate) fn ask_about(page: &Page, node: u64, key: &str) -> Result<()> {
    page.session().run(
        &format!("document.querySelector('[data-testid=node-{node}]').focus()"),
        &[],
    )?;
    press(page, "ArrowDown")?;
    wait_for_focus(page, "own-value")?;
    press(page, "Shift+Tab")?;
    retype(page, key)
}

#[test]
fn a_catalog_is_asked_by_pointer_and_by_keyboard() -> Result<()> {
    with_page("asking", WRITTEN, |page| {
        page.leader_after(0)?;
        page.click("catalog-3")?;
        page.wait_for_text("sentence", "/shelf/4 is dune, because")?;
        page.check_accessibility()?;
        press(page, "Escape")?;
        ask_about(page, 3, "/shelf/4")?;
        page.wait_for_text("try-put", "Replace")?;
        page.click("try-put")?;
        // The first write has not reached any log yet.
        page.click("picture-logs")?;
        ask_about(page, 4, "/shelf/4")?;
        page.wait_for_attribute("try-put", "title", "etcdctl put /shelf/4 solaris")?;
        page.click("ask-own")?;
        page.click("to-standing")?;
        page.wait_for_text("standing-requests", "read of /shelf/4 via n4")?;

        page.click("picture-cluster")?;
        tab_to(page, "node-2")?;
        press(page, "ArrowDown")?;
        wait_for_focus(page, "own-value")?;
        retype(page, "E=mc2")?;
        press(page, "Shift+Tab")?;
        retype(page, "x")?;
        press(page, "Enter")?;
        page.wait_for_text("drawer", "etcdctl put x 'E=mc2'")?;

        page.click("node-2")?;
        page.wait_for_text("ask-status", "n2 is not running")?;
        page.wait_for_attribute("ask-delete", "aria-disabled", "true")?;
        page.click("key-history")?;
        page.wait_for_text("history-dialog", "dune")
    })
}

#[test]
fn a_refused_write_keeps_its_text_and_a_new_run_offers_the_way_back() -> Result<()> {
    with_page("refused-write", "#nodes=3&seed=7", |page| {
        page.leader_after(0)?;
        page.click("own-value")?;
        retype(page, "<b>Alice's</b>")?;
        for key in ["Shift+Tab", "Backspace", "Enter"] {
            press(page, key)?;
        }
        page.wait_for_text("ask-status", "Type a key")?;
        retype(page, "k")?;
        press(page, "Enter")?;
        page.wait_for_text("standing-requests", "k = <b>Alice's</b> via n")?;
        page.wait_for_text("standing-requests", "committed OK")?;
        page.choose_in_menu("run-menu", "nodes", "7")?;
        page.wait_for_text("notice", "A new run has begun")?;
        page.click("back-to-run")?;
        page.wait_for_text("catalogs", "<b>Alice's</b>, entry 2")
    })
}

#[test]
fn enlarged_catalogs_scroll_and_filter_and_fill_each_screen() -> Result<()> {
    let mut console = BlockingConsole::new(Setup::default(), 7)?;
    console.run_line("until leader");
    for shelf in 10..40 {
        console.run_line(&format!("etcdctl put /shelf/{shelf} dune"));
    }
    console.run_line("sleep 1; kill n5; etcdctl put /shelf/10 emma; sleep 1; heal");
    let address = format!("#{}", link::encode(console.run().recording())?);
    with_page("enlarged", &address, |page| {
        page.wait_for_text("catalog-footer", "of 30 keys shown; the nodes differ on 1")?;
        page.click("enlarge")?;
        page.wait_for("the address", "location.hash.includes('&catalog=all')")?;
        page.check_accessibility()?;
        page.session()
            .eval("document.querySelector('.catalog-scroller').scrollTop = 9999")?;
        page.wait_for_text("catalogs", "/shelf/39")?;
        page.click("catalog-prefix")?;
        retype(page, "/shelf/1")?;
        page.wait_for_text("catalogs", "dune, entry 2, stale")?;
        page.click("only-differences")?;
        page.wait_for(
            "one row",
            "document.querySelectorAll('.key-name').length === 1",
        )?;
        for (width, height, view, keys, font) in [
            (1440, 900, "", 12, 15),
            (1280, 720, "&view=present", 8, 20),
            (1366, 650, "", 6, 11),
            (390, 664, "", 6, 11),
        ] {
            let size = json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": false });
            page.session()
                .developer_tools("Emulation.setDeviceMetricsOverride", &size)?;
            page.open(&format!("{address}{view}&catalog=all"))?;
            let legible = format!(
                "[...document.querySelectorAll('.key-name, .turns text')].filter(it => it.getAttribute('font-size') >= {font})"
            );
            page.wait_for(
                &format!("{keys} keys at {width}×{height}"),
                &format!("{legible}.length >= 6 * {keys}"),
            )?;
        }
        Ok(())
    })
}

#[test]
fn presenting_needs_no_keyboard_and_keeps_the_size_of_the_picture() -> Result<()> {
    with_page("present-by-pointer", WRITTEN, |page| {
        page.leader_after(0)?;
        page.click("present")?;
        let height = "document.querySelector('.presenting .picture')?.offsetHeight";
        let before = page.wait_for("the projector", height)?;
        for names in [
            "key-e",
            "key-ArrowRight",
            "key-ArrowLeft",
            "more-4 menu-links menu-cut-link-to-5-true",
            "key-c",
            "sentence key-Escape node-5",
        ] {
            let event = page.event()?;
            for name in names.split(' ') {
                page.session()
                    .eval("dispatchEvent(new Event('pointermove'))")?;
                page.click(name)?;
                page.two_frames()?;
                ensure!(page.session().eval(height)? == before, "{name}");
            }
            page.wait_for(names, &format!("{EVENT} != {event}"))?;
        }
        Ok(())
    })
}

#[test]
fn the_arrow_keys_bring_each_item_of_a_menu_into_sight_in_small_windows() -> Result<()> {
    with_page("whole-menu", WRITTEN, |page| {
        page.leader_after(0)?;
        for (width, height) in [(1280, 720), (844, 390), (360, 480)] {
            let size = json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": false });
            page.session()
                .developer_tools("Emulation.setDeviceMetricsOverride", &size)?;
            page.two_frames()?;
            tab_to(page, "node-3")?;
            press(page, "Shift+Enter")?;
            wait_for_focus(page, "menu-crash")?;
            let is_free = "(() => {
                const item = document.activeElement, { right, bottom } = item.getBoundingClientRect();
                return item.matches('.menu-items button') && item === document.elementFromPoint(right - 8, bottom - 4);
            })()";
            let items = page
                .session()
                .eval("document.querySelectorAll('.menu-items button').length")?;
            for item in 0..items.as_u64().unwrap_or(0) {
                page.wait_for(&format!("item {item} at {width}×{height}"), is_free)?;
                press(page, "ArrowDown")?;
            }
            wait_for_focus(page, "menu-crash")?;
            press(page, "Escape")?;
        }
        Ok(())
    })
}

#[test]
fn a_removed_member_is_neither_counted_nor_sent_to() -> Result<()> {
    with_page("removed-member", "#nodes=4&seed=7", |page| {
        let follower = page.leader_after(0)?.id % 4 + 1;
        page.wait_for_text("run-menu", "4 nodes")?;
        page.choose("ask-node", follower)?;
        page.click(&format!("more-{follower}"))?;
        page.click("menu-member-false")?;
        page.wait_for_text("run-menu", "3 nodes")?;
        page.wait_for(
            "the form to return to the leader",
            "document.querySelector('[data-testid=ask-node]').value === '0'",
        )?;
        page.wait_for(
            "a write to be possible",
            "document.querySelector('[data-testid=try-put]').ariaDisabled === null",
        )
        .map(drop)
    })
}
