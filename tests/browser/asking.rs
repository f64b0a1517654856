//! The picture as the control: catalogs, the menus of nodes, and presenting without a keyboard.

use anyhow::{Result, ensure};
use serde_json::json;

use crate::keyboard::{press, retype, tab_to, wait_for_focus};
use crate::page::{EVENT, with_page};

/// Paused, with *dune* in five catalogs. n1 leads.
const WRITTEN: &str = "#run=1.uWwxrOJkZ2Dk49AvzkjNSdM3YUkpzUsFKHOn9CkmwBgYGRgA&at=355.2088494";

#[test]
fn a_catalog_is_asked_by_pointer_and_by_keyboard() -> Result<()> {
    with_page("asking", WRITTEN, |page| {
        page.leader_after(0)?;
        page.click("catalog-3")?;
        page.check_accessibility()?;
        page.click("ask-write")?;
        // The first write has not reached any log yet.
        page.click("picture-logs")?;
        page.click("catalog-4")?;
        page.wait_for_attribute("ask-value", "placeholder", "solaris")?;
        page.click("ask-own")?;
        page.wait_for_text("drawer", "etcdctl get --consistency=s /shelf/4")?;

        tab_to(page, "node-2")?;
        press(page, "ArrowDown")?;
        wait_for_focus(page, "ask-read")?;
        press(page, "x")?;
        wait_for_focus(page, "ask-value")?;
        retype(page, "x=")?;
        press(page, "Enter")?;
        page.wait_for_text("ask-status", "missing")?;
        press(page, "5")?;
        press(page, "Enter")?;
        page.wait_for_text("drawer", "etcdctl put x 5")?;
        wait_for_focus(page, "node-2")?;

        press(page, "Enter")?;
        page.click("catalog-2")?;
        page.wait_for_text("ask-note", "n2 is not running")?;
        page.click("ask-history")?;
        page.wait_for_text("history-dialog", "dune")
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
            "key-t key-Escape key-5",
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
fn sweep_the_menu_of_a_node_shows_all_its_items_in_small_windows() -> Result<()> {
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
            let are_free = "[...document.querySelectorAll('[role=menuitem]')].every(item => {
                const { right, bottom } = item.getBoundingClientRect();
                return item === document.elementFromPoint(right - 8, bottom - 4);
            })";
            page.wait_for(&format!("all items at {width}×{height}"), are_free)?;
            press(page, "Escape")?;
        }
        Ok(())
    })
}
