//! Settings of links, messages and nodes, and the number of nodes.

use anyhow::{Context as _, Result, bail, ensure};
use glassraft_sample::sample_with;
use glassraft_webdriver::VIEWS;

use crate::keyboard::{FOCUSED, MAX_PRESSES, press, press_until, retype, tab_to};
use crate::page::{Page, with_page};
use crate::pause;

/// Moves down to a row of the menu, and selects it.
fn choose(page: &Page, row: &str) -> Result<()> {
    let condition = format!("document.querySelector('[data-testid=\"{row}\"]') !== null");
    page.wait_for(row, &condition)?;
    press_until(page, "ArrowDown", row)?;
    press(page, "Enter")
}

/// Opens the form for the link from n2 to n1, with the keyboard only.
fn open_link_form(page: &Page) -> Result<()> {
    tab_to(page, "node-2")?;
    press(page, "Shift+Enter")?;
    choose(page, "menu-links")?;
    choose(page, "menu-link-to-1")?;
    choose(page, "menu-direction-settings-2-1")?;
    page.wait_for(
        "the focus on the first field",
        &format!("{FOCUSED} === 'link-latency'"),
    )
    .map(drop)
}

fn wait_for_closed_menu(page: &Page) -> Result<()> {
    let closed = "document.querySelector('[data-testid=\"menu\"]') === null";
    page.wait_for("no menu", closed).map(drop)
}

fn value(name: &str) -> String {
    format!("document.querySelector('[data-testid=\"{name}\"]').value")
}

const IS_CHANGED: &str =
    "document.querySelector('[data-testid=\"link-1-2\"] .wire.changed') !== null";

#[test]
fn a_links_latency_can_be_set_by_keyboard_and_survives_a_reload() -> Result<()> {
    with_page("latency", "#nodes=3&seed=7", |page| {
        page.leader_after(0)?;
        pause(page)?;
        open_link_form(page)?;
        ensure!(
            page.session().eval(&value("link-latency"))? == "40ms..120ms",
            "the field does not show the current latency"
        );
        for wrong in ["soon", "2h", "1s..1ms"] {
            retype(page, wrong)?;
            press(page, "Enter")?;
            page.wait_for(
                &format!("an error for {wrong} at its field"),
                "document.querySelector('[data-testid=\"link-latency-wrong\"]') !== null",
            )?;
        }
        retype(page, "700ms..900ms")?;
        press(page, "Enter")?;
        wait_for_closed_menu(page)?;
        page.wait_for("a changed link", IS_CHANGED)?;
        page.wait_for("a link with actions", "location.hash.startsWith('#run=')")?;
        page.reload()?;
        page.to_live()?;
        page.wait_for("the changed link after the reload", IS_CHANGED)?;
        open_link_form(page)?;
        ensure!(
            page.session().eval(&value("link-latency"))? == "700ms..900ms",
            "the link has a different latency"
        );
        press(page, "Escape")?;
        wait_for_closed_menu(page)
    })
}

/// Nodes and columns that overlap or leave the view.
const COLLISIONS: &str = r#"(() => {
    const box = element => element.getBoundingClientRect();
    const all = (selector, root = document) => [...root.querySelectorAll(selector)];
    const picture = box(document.querySelector('.picture'));
    const things = [
        ...all('[data-testid^="node-"][data-role]').map(node => [node.dataset.testid, box(node.querySelector('.body'))]),
        ...all('.column-body').map((column, place) => [`column ${place + 1}`, box(column)]),
    ].filter(([, it]) => it.width > 0 && it.height > 0);
    const SLACK = 2;
    const meets = (a, b) => a.left + SLACK < b.right && b.left + SLACK < a.right
        && a.top + SLACK < b.bottom && b.top + SLACK < a.bottom;
    const found = [];
    for (const [place, [name, it]] of things.entries()) {
        if (it.left < picture.left - SLACK || it.right > picture.right + SLACK
            || it.top < picture.top - SLACK || it.bottom > picture.bottom + SLACK) found.push(`${name} leaves the view`);
        // A node stands at the top of its column.
        const others = things.slice(place + 1).filter(([other]) => other !== name.replace('node-', 'column '));
        for (const [other, that] of others) if (meets(it, that)) found.push(`${name} covers ${other}`);
    }
    return found;
})()"#;

#[test]
fn sweep_every_number_of_nodes_fits_every_window_size() -> Result<()> {
    with_page("many", "#nodes=15&seed=7", |page| {
        for nodes in sample_with(&[15], 1, [1, 2, 11]) {
            page.open(&format!("#nodes={nodes}&seed=7"))?;
            page.leader_after(0)?;
            let shown = page.nodes()?.len();
            ensure!(shown == nodes, "{shown} of {nodes} nodes");
            for view in VIEWS {
                page.session().set_view(view)?;
                page.two_frames()?;
                page.two_frames()?;
                let collisions = page.session().eval(COLLISIONS)?;
                let found = collisions.as_array().context("a list")?;
                ensure!(found.is_empty(), "{nodes} nodes, {}: {found:?}", view.name);
                let width = page
                    .session()
                    .eval("document.documentElement.scrollWidth")?;
                ensure!(
                    width.as_u64() <= Some(u64::from(view.width)),
                    "{nodes} nodes, {}: the page is {width} pixels wide",
                    view.name
                );
            }
            page.session().set_view(VIEWS[0])?;
        }
        // Every number can be chosen in the header.
        page.choose_in_menu("run-menu", "nodes", "4")?;
        page.wait_for(
            "four nodes",
            "document.querySelectorAll('[data-testid^=\"node-\"][data-role]').length === 4",
        )
        .map(drop)
    })
}

/// Steps until a message is under way, and returns its name.
fn message_under_way(page: &Page) -> Result<String> {
    const MESSAGE: &str =
        "document.querySelector('[data-testid^=\"message-\"]:not(.lost)')?.dataset.testid ?? null";
    for _ in 0..MAX_PRESSES {
        if let Some(message) = page.session().eval(MESSAGE)?.as_str() {
            return Ok(message.to_owned());
        }
        page.click("step")?;
        page.two_frames()?;
    }
    bail!("no message is under way")
}

#[test]
fn the_menu_of_a_message_stays_usable_when_the_message_arrives() -> Result<()> {
    with_page("arrived", "#nodes=3&seed=7", |page| {
        page.leader_after(0)?;
        pause(page)?;
        tab_to(page, &message_under_way(page)?)?;
        press(page, "Enter")?;
        page.wait_for("its menu", &format!("{FOCUSED}?.startsWith('menu-')"))?;
        page.session().run(
            "document.querySelector('[data-testid=\"play\"]').click()",
            &[],
        )?;
        page.wait_for(
            "the focus on the only row",
            "document.activeElement.ariaDisabled === 'true'",
        )?;
        press(page, "Escape")?;
        wait_for_closed_menu(page)
    })
}

#[test]
fn a_message_can_be_held_and_released() -> Result<()> {
    with_page("held", "#nodes=3&seed=7", |page| {
        page.leader_after(0)?;
        pause(page)?;
        let message = &message_under_way(page)?;
        tab_to(page, message)?;
        press(page, "Enter")?;
        choose(page, "menu-hold")?;
        let flag = format!("document.querySelector('[data-testid=\"{message}\"]')?.dataset.flag");
        page.wait_for(
            "the message to be marked as held",
            &format!("{flag} === 'held'"),
        )?;
        page.click("play")?;
        page.wait_for(
            "the run to advance while the message is held",
            &format!(
                "Number(document.querySelector('[data-testid=\"event\"]').dataset.event) > {} && {flag} === 'held'",
                page.event()? + 40
            ),
        )?;
        pause(page)?;
        tab_to(page, message)?;
        press(page, "Enter")?;
        choose(page, "menu-release")?;
        page.wait_for(
            "the message to arrive",
            &format!("document.querySelector('[data-testid=\"{message}\"]') === null"),
        )
        .map(drop)
    })
}

#[test]
fn the_election_timeout_can_be_set_in_a_nodes_menu() -> Result<()> {
    with_page("timeout", "#nodes=3&seed=7", |page| {
        let leader = page.leader_after(0)?;
        pause(page)?;
        let follower = if leader.id == 1 { 2 } else { 1 };
        tab_to(page, &format!("node-{follower}"))?;
        press(page, "Shift+Enter")?;
        choose(page, "menu-election-timeout")?;
        let focused = format!("{FOCUSED} === 'timeout-minimum'");
        page.wait_for("the focus on the field", &focused)?;
        page.wait_for(
            "the expiry of the current timer",
            "/^The current timeout is [12]\\.\\d{3} s: .* expires at [\\d.]+ s\\.$/.test(document.querySelector('[data-testid=\"timer\"]')?.textContent)",
        )?;
        retype(page, "0")?;
        press(page, "Enter")?;
        let wrong = "document.querySelector('[data-testid=\"timeout-minimum-wrong\"]')?.textContent.includes('milliseconds')";
        page.wait_for("an error at the field", wrong)?;
        retype(page, "150")?;
        press(page, "Enter")?;
        wait_for_closed_menu(page)?;
        page.wait_for(
            "a sentence about the new timeout",
            "document.querySelector('[data-testid=\"sentence\"]').textContent.includes('between 150')",
        )?;
        page.wait_for(
            "a link with the action",
            "location.hash.startsWith('#run=')",
        )
        .map(drop)
    })
}

#[test]
fn a_new_run_uses_the_options_of_the_lab() -> Result<()> {
    with_page("begin", "#nodes=3&seed=7", |page| {
        page.leader_after(0)?;
        page.show_tab("tab-lab")?;
        page.session()
            .click("[data-testid=\"all-options-pre-vote\"] option[value=\"on\"]")?;
        page.click("all-options-start-run")?;
        page.wait_for("a link with the setup", "location.hash.startsWith('#run=')")?;
        page.reload()?;
        page.show_tab("tab-lab")?;
        page.wait_for(
            "PreVote in the reloaded run",
            &format!("{} === 'on'", value("all-options-pre-vote")),
        )
        .map(drop)
    })
}

/// The output of the `member update` commands.
const UPDATE_OUTPUT: &str = "[...document.querySelectorAll('[data-testid=\"console-entry\"]')].map(entry => entry.textContent)
    .filter(text => text.includes('member update'))";

fn wait_for_output(page: &Page, text: &str) -> Result<()> {
    page.wait_for(
        &format!("the console to print: {text}"),
        &format!("{UPDATE_OUTPUT}.some(entry => entry.includes('{text}'))"),
    )
    .map(drop)
}

#[test]
fn a_members_address_can_be_changed_in_the_lab() -> Result<()> {
    with_page("address", "#nodes=3&seed=7", |page| {
        page.leader_after(0)?;
        page.show_tab("tab-lab")?;
        let urls = value("address-peer-urls");
        let wait_for_url = |url: &str| {
            let condition = format!("{urls} === '{url}'");
            page.wait_for(&format!("{url} in the field"), &condition)
                .map(drop)
        };
        wait_for_url("http://n1:2380")?;
        page.choose("address-of", 2)?;
        wait_for_url("http://n2:2380")?;
        tab_to(page, "address-peer-urls")?;
        retype(page, "n2:2380")?;
        press(page, "Enter")?;
        page.wait_for(
            "an error at the field",
            "document.querySelector('[data-testid=\"address-peer-urls-wrong\"]')?.textContent.includes('http://n6:2380')",
        )?;
        retype(page, "http://10.0.0.2:2380")?;
        press(page, "Enter")?;
        wait_for_output(page, "n2 has the address http://10.0.0.2:2380 now")?;
        // The field has the current address now, so there is no change to apply.
        page.wait_for(
            "no change to apply",
            "document.querySelector('[data-testid=\"address-apply\"]').disabled",
        )?;
        wait_for_url("http://10.0.0.2:2380")?;

        // The console shows etcd's errors.
        page.choose("address-of", 3)?;
        wait_for_url("http://n3:2380")?;
        tab_to(page, "address-peer-urls")?;
        retype(page, "http://10.0.0.2:2380")?;
        press(page, "Enter")?;
        wait_for_output(page, "etcdserver: Peer URLs already exists")?;
        page.wait_for("a link", "location.hash.startsWith('#run=')")?;
        page.reload()?;
        page.to_live()?;
        page.show_tab("tab-lab")?;
        page.choose("address-of", 2)?;
        wait_for_url("http://10.0.0.2:2380")
    })
}
