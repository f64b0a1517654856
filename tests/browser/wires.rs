//! The wires and messages of the Cluster view as controls.

use anyhow::{Result, ensure};
use glassraft_world::Setup;

use crate::keyboard::{press, tab_to};
use crate::moments::open_after;
use crate::page::{Page, with_page};
use crate::viewports::{resize, room};

fn wait_for_sign(page: &Page, text: &str) -> Result<()> {
    let signs =
        "[...document.querySelectorAll('.fault-sign text')].map(it => it.textContent).join()";
    page.wait_for(text, &format!("{signs} === '{text}'"))
        .map(drop)
}

#[test]
fn a_wire_is_cut_by_keyboard_and_repaired_by_a_click() -> Result<()> {
    with_page("wire", "", |page| {
        open_after(page, Setup::default(), "until leader n1 and quiet", "")?;
        tab_to(page, "link-1-4")?;
        press(page, "Enter")?;
        page.click("menu-cut-one-way-4-1-true")?;
        wait_for_sign(page, "✕ n1 ← n4")?;
        let name = page.attribute("link-1-4", "aria-label")?;
        ensure!(name.contains("cut from n4 to n1"), "{name}");
        page.check_accessibility()?;
        page.session().click(".fault-sign")?;
        page.click("menu-cut-false")?;
        wait_for_sign(page, "")
    })
}

#[test]
fn a_merged_arrow_lists_its_messages_and_the_chosen_one_shows_its_route() -> Result<()> {
    with_page("merged", "", |page| {
        let writes = "etcdctl put x 1 &; ".repeat(6);
        let commands = format!("until leader n1 and quiet; run 1s; {writes}run 20ms");
        open_after(page, Setup::default(), &commands, "&view=present")?;
        resize(page, room("projector", 1280, 720))?;
        let sizes = "[...document.querySelectorAll('.message text')].map(it => it.getAttribute('font-size'))";
        page.wait_for(
            "labels of 18 px",
            &format!("{sizes}.length > 4 && {sizes}.every(size => size >= 18)"),
        )?;
        page.session()
            .click(".message[aria-label*='6 messages, n1 to n2']")?;
        page.wait_for(
            "six messages",
            "document.querySelectorAll('[data-testid^=menu-message-]').length === 6",
        )?;
        page.session()
            .click("[data-testid^=menu-message-]:last-child")?;
        page.wait_for_text("message-contents", "#7")?;
        page.wait_for(
            "the route",
            "document.querySelectorAll('.busy-wire.selected').length === 1",
        )
        .map(drop)
    })
}
