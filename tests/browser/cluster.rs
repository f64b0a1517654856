//! The Cluster view: entries with their values, partitions, clients.

use anyhow::{Context as _, Result, ensure};
use serde_json::json;

use crate::keyboard::press;
use crate::logs::wait_for_entry;
use crate::page::{Page, with_page};
use crate::{pause, wait_until_event};

/// In this run n5 is the first leader.
const START: &str = "#nodes=5&seed=3177";

/// The logs of the view that end with this value.
fn logs_with(value: &str) -> String {
    format!(
        "[...document.querySelectorAll('.picture .log-line')].filter(log => log.textContent.trim().endsWith('{value}')).length"
    )
}

/// Starts a command without waiting for its end.
fn type_line(page: &Page, node: u64, line: &str) -> Result<()> {
    page.open_console()?;
    page.choose("console-node", node)?;
    let input = "[data-testid=\"console-input\"]";
    page.session().type_into(input, &format!("{line}\u{E007}"))
}

#[test]
fn an_entry_shows_its_value_at_every_node() -> Result<()> {
    with_page("values", START, |page| {
        page.leader_after(0)?;
        page.command(1, "etcdctl put /shelf/4 dune")?;
        let dune = logs_with("dune");
        page.wait_for("dune at five nodes", &format!("{dune} === 5"))?;
        page.click("picture-logs")?;
        wait_for_entry(page, 2, "put /shelf/4 dune", "12345")
    })
}

/// How many catalogs show the new value, and how many still the old one.
const CATALOGS: &str = "['new', 'old'].map(which => document.querySelectorAll(`.picture .value.${which}`).length).join()";

/// A visitor without a link finds a book, writes another one, and sees one catalog change after the other.
#[test]
fn a_value_spreads_from_catalog_to_catalog() -> Result<()> {
    with_page("spread", "", |page| {
        let books = "[...document.querySelectorAll('[data-column]')].filter(column =>
            column.textContent.includes('dune')).length === 5";
        page.wait_for("a book at five nodes", books)?;
        page.click("step-write")?;
        page.click("small-steps")?;
        let expected = ["0,0", "1,4", "2,3", "3,2", "4,1", "0,0"];
        let mut seen = vec![];
        for _ in 0..40 {
            let now = page.session().eval(CATALOGS)?;
            seen.push(now.as_str().context("a text")?.to_owned());
            seen.dedup();
            if seen == expected {
                break;
            }
            page.click("step")?;
            page.two_frames()?;
        }
        ensure!(seen == expected, "{seen:?}");
        Ok(())
    })
}

/// With motion, a step takes a while, and ends at the same event.
#[test]
fn steps_end_at_the_same_event_with_and_without_motion() -> Result<()> {
    with_page("motion", START, |page| {
        page.leader_after(0)?;
        pause(page)?;
        let mut events = vec![];
        for _ in 0..5 {
            let event = page.event()?;
            page.click("step-back")?;
            wait_until_event(page, &format!("< {event}"))?;
            events.push(page.event()?);
        }
        let motion =
            json!({ "features": [{ "name": "prefers-reduced-motion", "value": "no-preference" }] });
        page.session()
            .developer_tools("Emulation.setEmulatedMedia", &motion)?;
        for event in events.iter().rev().skip(1) {
            page.click("step")?;
            wait_until_event(page, &format!("=== {event}"))?;
        }
        for event in &events[1..] {
            page.click("step-back")?;
            wait_until_event(page, &format!("=== {event}"))?;
        }
        Ok(())
    })
}

/// The nodes that are inside of each side of the partition.
pub(crate) const SIDES: &str = "[...document.querySelectorAll('[data-testid=\"side\"]')].map(side => {
    const area = side.querySelector('.side-area').getBoundingClientRect();
    const nodes = [...document.querySelectorAll('[data-testid^=\"node-\"][data-role]')].filter(node => {
        const box = node.querySelector('.body').getBoundingClientRect();
        return box.left >= area.left && box.right <= area.right && box.top >= area.top && box.bottom <= area.bottom;
    });
    return nodes.map(node => node.dataset.testid.slice(5)).join('') + ' ' + side.dataset.majority;
}).join()";

#[test]
fn the_network_can_be_cut_with_and_without_a_leader() -> Result<()> {
    with_page("cut", "#nodes=3&seed=7", |page| {
        page.click("present")?;
        page.two_frames()?;
        press(page, "c")?;
        page.wait_for("n1 alone", &format!("{SIDES} === '1 false,23 true'"))?;
        press(page, "c")?;
        page.wait_for("no sides", &format!("{SIDES} === ''"))?;
        let leader = page.leader_after(0)?.id;
        press(page, "c")?;
        let alone = format!("{SIDES}.split(',').includes('{leader} false')");
        page.wait_for("a lonely leader", &alone).map(drop)
    })
}

#[test]
fn a_partition_has_sides_and_a_write_of_the_minority_says_what_it_needs() -> Result<()> {
    with_page("sides", START, |page| {
        page.leader_after(0)?;
        page.command(5, "etcdctl put /shelf/4 dune")?;
        // The old leader steps down a second after the partition, so the write has to follow at once.
        pause(page)?;
        page.command(1, "partition n4 n5 | n1 n2 n3")?;
        page.wait_for("two sides", &format!("{SIDES} === '123 true,45 false'"))?;

        type_line(page, 5, "etcdctl --command-timeout 2s put /shelf/4 emma")?;
        let is_stuck = format!(
            "document.querySelector('[data-testid=client]')?.textContent.includes('waiting')
                && !document.querySelector('.picture .lost, [data-testid=link-1-5]') && {} === 2",
            logs_with("emma")
        );
        page.click("play")?;
        page.wait_for(
            "a waiting client, nothing across the cut, and emma at two nodes",
            &is_stuck,
        )?;
        page.click("play")?;
        page.click("picture-logs")?;
        wait_for_entry(page, 3, "put /shelf/4 emma", "45")?;
        let entry = "document.querySelector('[data-row=\"5\"] .cell[data-index=\"3\"]')";
        let click = format!("{entry}.dispatchEvent(new MouseEvent('click', {{ bubbles: true }}))");
        page.session().run(&click, &[])?;
        page.wait_for_text("sentence", "Entry 3 is not committed")?;
        for node in ["n1", "n2", "n3"] {
            page.wait_for_text("reason-list", &format!("{node}✕"))?;
        }

        page.click("play")?;
        // The other side elects a leader, whose entry has the same index.
        wait_for_entry(page, 3, "no-op", "123")?;
        page.click("picture-cluster")?;
        page.show_tab("tab-lab")?;
        page.click("heal")?;
        page.wait_for("no sides", &format!("{SIDES} === ''"))?;
        page.click("picture-logs")?;
        wait_for_entry(page, 3, "no-op", "12345")
    })
}

#[test]
fn a_node_says_what_a_click_does() -> Result<()> {
    with_page("click-action", START, |page| {
        page.leader_after(0)?;
        // The first crash ends the hint at the leader.
        page.click("node-2")?;
        let visible = "['.name', '.node-details text'].flatMap(part => [...document.querySelectorAll(`[data-testid=head-1] ${part}`)])
            .filter(text => getComputedStyle(text).display !== 'none').map(text => text.textContent).join(' ')";
        let label = "document.querySelector('[data-testid=\"node-1\"]').ariaLabel";
        let is_in_label = format!("{label}.startsWith({visible})");
        ensure!(
            page.session().eval(&is_in_label)? == true,
            "the label lacks the visible text"
        );
        page.session().run(
            "const head = document.querySelector('h1'); head.tabIndex = -1; head.focus()",
            &[],
        )?;
        press(page, "Tab")?;
        page.session().run(
            "document.querySelector('[data-testid=\"node-1\"]').focus()",
            &[],
        )?;
        page.wait_for_text("click-cue", "Click to crash it")?;
        let shown = page.session().eval(visible)?.to_string();
        ensure!(shown.contains("term"), "{shown}");
        Ok(())
    })
}

/// A click on a message shows its type, its way and its fields, and the faults below them.
#[test]
fn the_menu_of_a_message_begins_with_its_contents() -> Result<()> {
    with_page("message-contents", START, |page| {
        page.leader_after(0)?;
        page.command(5, "until quiet")?;
        page.click("step-write")?;
        let entry = ".message[aria-label^=\"#2\"][aria-label*=\"to n1\"]";
        page.wait_for(
            "an entry in flight",
            &format!("!!document.querySelector('{entry}')"),
        )?;
        page.session().click(entry)?;
        let menu = page.wait_for(
            "the menu",
            "document.querySelector('[data-testid=menu]')?.innerText.replace(/\\s+/g, ' ')",
        )?;
        let expected = "Message AppendEntries n5 → n1 term 1 prevLogIndex 1 prevLogTerm 1 entries #2 leaderCommit 1 Deliver now";
        ensure!(
            menu.as_str().is_some_and(|text| text.starts_with(expected)),
            "{menu}"
        );
        page.check_accessibility()
    })
}
