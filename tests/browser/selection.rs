//! Selecting a node shows its state and its actions.

use anyhow::{Result, ensure};

use crate::keyboard::press;
use crate::page::with_page;
use crate::viewports::{PHONE, resize};

fn shows(name: &str) -> String {
    format!("!!document.querySelector('[data-testid={name}]')?.checkVisibility()")
}

#[test]
fn the_panel_follows_a_selected_node_through_a_write_until_escape_returns_to_the_story()
-> Result<()> {
    with_page("selected-node", "", |page| {
        let leader = page.leader_after(0)?.id;
        let follower = leader % 5 + 1;
        page.click("step-write")?;
        page.click(&format!("more-{follower}"))?;
        page.wait_for_text("panel", &format!("Node n{follower}"))?;
        page.wait_for_text("node-state", &format!("Known leadern{leader}"))?;
        page.wait_for_text("node-state", "Logup to entry 4")?;
        ensure!(page.session().eval(&shows("story-so-far"))? == false);
        page.check_accessibility()?;

        page.click("skip-to-outcome")?;
        page.wait_for_text("node-state", "Appliedup to entry 5")?;
        page.click(&format!("node-{follower}"))?;
        page.wait_until_crashed(follower, true)?;
        page.wait_for("the new actions", &shows("menu-restart"))?;

        press(page, "Escape")?;
        page.wait_for("the story", &shows("explain"))?;
        // The pointer has selected the node, so the space bar is still meant for the run.
        press(page, " ")?;
        page.wait_for_attribute("play", "data-playing", "true")?;
        page.wait_until_crashed(follower, true)
    })
}

#[test]
fn a_click_on_the_dots_selects_a_node_without_crashing_it() -> Result<()> {
    with_page("selected-dots", "", |page| {
        page.leader_after(0)?;
        for is_phone in [false, true] {
            if is_phone {
                resize(page, PHONE)?;
            }
            page.click("more-2")?;
            page.wait_for_text("menu", "Node n2")?;
            ensure!(page.attribute("node-2", "data-role")? != "crashed");
            let is_sheet = page
                .session()
                .eval("!!document.querySelector('.menu-sheet .menu')")?;
            ensure!(is_sheet == is_phone);
            page.click("close-menu")?;
            page.wait_for("no menu", &format!("!{}", shows("menu")))?;
        }
        Ok(())
    })
}

#[test]
fn the_sheet_of_the_presenter_mode_leaves_the_selected_node_in_sight() -> Result<()> {
    with_page(
        "selected-presented",
        "#nodes=5&seed=7&view=present",
        |page| {
            page.leader_after(0)?;
            for node in [1, 5] {
                page.click(&format!("more-{node}"))?;
                page.wait_for_text("menu", &format!("Node n{node}"))?;
                let is_beside = format!(
                "(([card, sheet]) => card.right <= sheet.left || sheet.right <= card.left)(
                    ['[data-column=\"{node}\"]', '.menu-sheet'].map(it => document.querySelector(it).getBoundingClientRect()))"
            );
                page.wait_for("the sheet beside the node", &is_beside)?;
                press(page, "Escape")?;
            }
            Ok(())
        },
    )
}

#[test]
fn a_new_run_ends_the_selection() -> Result<()> {
    with_page("selected-earlier", "", |page| {
        page.leader_after(0)?;
        page.click("more-5")?;
        page.wait_for_text("menu", "Node n5")?;
        page.click_in_menu("run-menu", "system-redis")?;
        page.wait_for("the panel of the new run", &shows("explain"))
            .map(drop)
    })
}
