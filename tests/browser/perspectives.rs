//! The Roles view, and one node's view.

use anyhow::{Result, ensure};
use glassraft_world::Setup;

use crate::keyboard::press;
use crate::moments::open_after;
use crate::page::with_page;

/// All that the page shows or tells a screen reader.
const WHOLE_PAGE: &str = "[document.title, document.body.innerText, ...[...document.querySelectorAll('body *')]
    .filter(it => it.checkVisibility()).flatMap(it => ['aria-label', 'aria-valuetext', 'aria-disabled', 'disabled', 'title']
    .filter(name => it.hasAttribute(name)).map(name => name + '=' + it.getAttribute(name)))].join('\\n')";

#[test]
fn a_click_crashes_a_token_and_its_successor_lights_the_arrow() -> Result<()> {
    with_page("roles", "", |page| {
        // At this moment the successor has no rival, whose defeat would light a later arrow.
        open_after(
            page,
            Setup::default(),
            "until leader; run 101ms",
            "&picture=roles",
        )?;
        page.wait_for_attribute("node-1", "data-role", "leader")?;
        page.click("node-1")?;
        page.click("play")?;
        page.wait_for(
            "a successor",
            "document.querySelector('.roles .node.leader')?.dataset.term > 1",
        )?;
        page.wait_for("the arrow", "!!document.querySelector('.transition[aria-current]')?.textContent.includes('majority')").map(drop)
    })
}

#[test]
fn a_key_shows_what_a_node_knows_and_the_address_keeps_it() -> Result<()> {
    with_page("seen-by", "#nodes=5&seed=7&view=present", |page| {
        page.leader_after(0)?;
        press(page, "k")?;
        page.click("peer-3")?;
        page.wait_for("the address", "location.hash.includes('&seen-by=n3')")?;
        page.reload()?;
        page.wait_for_text("witness", "n3")?;
        page.click("reveal")?;
        page.wait_for("the address", "!location.hash.includes('seen-by')")?;
        page.leader_after(0).map(drop)
    })
}

#[test]
fn the_whole_page_is_the_same_whatever_has_silenced_the_others() -> Result<()> {
    with_page("silences", "", |page| {
        for (leader, wait, role) in [
            ("n1", "600ms", "follower"),
            ("n1", "3s", "candidate"),
            ("n3", "4s", "leader"),
        ] {
            let mut first = None;
            for fault in [
                "kill n1 n2 n4 n5",
                "pause n1 n2 n4 n5",
                "partition n3 | rest",
                "link n3 latency 9s..9s",
            ] {
                let mut setup = Setup::default();
                setup.options.check_quorum = false;
                let commands = format!(
                    "link all latency 1ms..1ms; campaign {leader}; run 950ms; {fault}; run {wait}"
                );
                open_after(page, setup, &commands, "&seen-by=n3")?;
                page.wait_for_text("witness", role)?;
                page.two_frames()?;
                let seen = page.wait_for("the page", WHOLE_PAGE)?;
                let expected = first.get_or_insert_with(|| seen.clone());
                ensure!(
                    seen == *expected,
                    "{leader} leads, {fault}:\n{seen}\n{expected}"
                );
            }
        }
        Ok(())
    })
}
