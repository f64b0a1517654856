//! Marks and terms explain themselves where they stand.

use anyhow::{Result, ensure};
use serde_json::json;

use crate::keyboard::{press, press_until};
use crate::lessons::wait_for_pause;
use crate::page::{Page, with_page};
use crate::pause;
use crate::viewports::{PHONE, resize};

/// Whether the card is inside the window, and covers neither the ring around its mark nor the caption.
const IS_BESIDE: &str = "(() => {
    const [card, ring] = ['card', 'ring'].map(part => document.querySelector(`[data-testid=mark-${part}]`).getBoundingClientRect());
    const isInside = card.left >= 0 && card.top >= 0 && card.right <= innerWidth && card.bottom <= innerHeight;
    const isApart = other => card.right <= other.left || other.right <= card.left || card.bottom <= other.top || other.bottom <= card.top;
    return isInside && isApart(ring) && isApart(document.querySelector('.sentence').getBoundingClientRect()) && ring.width + ring.height > 0;
})()";

fn wait_for_card(page: &Page, id: &str) -> Result<()> {
    page.wait_for_attribute("mark-card", "data-explained", id)?;
    page.wait_for(&format!("the card beside {id}"), IS_BESIDE)
        .map(drop)
}

fn point_at(page: &Page, selector: &str) -> Result<()> {
    let script = "const { x, y, width, height } = document.querySelector(arguments[0]).getBoundingClientRect();
        return { type: 'mouseMoved', x: x + width / 2, y: y + height / 2 };";
    let movement = page.session().run(script, &[json!(selector)])?;
    page.session()
        .developer_tools("Input.dispatchMouseEvent", &movement)
        .map(drop)
}

#[test]
fn resting_the_pointer_explains_a_mark_and_a_click_still_crashes_a_node() -> Result<()> {
    with_page("legend-pointer", "", |page| {
        let leader = page.leader_after(0)?.id;
        ensure!(page.count("mark-card")? == 0);
        for (selector, id) in [
            (".value .source text", "source"),
            (".welcome [data-mark=raft]", "raft"),
            (".node.leader .name", "leader"),
        ] {
            point_at(page, selector)?;
            wait_for_card(page, id)?;
        }
        page.wait_for_text("mark-card", "Lesson: The parts of a cluster")?;
        page.click(&format!("node-{leader}"))?;
        page.wait_until_crashed(leader, true)?;
        ensure!(page.count("mark-card")? == 0);
        point_at(page, ".chip.no-op")?;
        wait_for_card(page, "no-op")
    })
}

#[test]
fn the_keyboard_reaches_the_explanation_of_every_mark_on_a_small_first_screen() -> Result<()> {
    with_page("legend-tour", "", |page| {
        page.leader_after(0)?;
        resize(page, PHONE)?;
        pause(page)?;
        press_until(page, "Tab", "explain-marks")?;
        press(page, "Enter")?;
        wait_for_card(page, "etcd")?;
        page.check_accessibility()?;
        let moment = page.event()?;
        let mut seen = Vec::new();
        while page.count("mark-card")? > 0 {
            let id = page.attribute("mark-card", "data-explained")?;
            ensure!(!seen.contains(&id), "{id} comes twice");
            wait_for_card(page, &id)?;
            seen.push(id);
            press(page, "ArrowRight")?;
            page.two_frames()?;
        }
        for id in "raft leader follower term timer messages log index entry no-op client catalog key value timeline election".split(' ') {
            ensure!(seen.iter().any(|known| known == id), "{id} is not in {seen:?}");
        }
        press(page, "Enter")?;
        wait_for_card(page, "etcd")?;
        press(page, "Escape")?;
        ensure!(page.count("mark-card")? == 0 && page.event()? == moment);
        Ok(())
    })
}

#[test]
fn the_tour_counts_its_cards_and_explains_the_other_views_with_their_legends() -> Result<()> {
    with_page("legend-views", "", |page| {
        page.leader_after(0)?;
        // The fastest speed has no phases.
        page.set_pace(2)?;
        pause(page)?;
        for (picture, expected) in [
            ("roles", "station transition"),
            ("logs", "entry-term next-index"),
            ("sequence", "lane term phase"),
        ] {
            page.click(&format!("picture-{picture}"))?;
            page.click("explain-marks")?;
            wait_for_card(page, "etcd")?;
            let mut seen = Vec::new();
            while page.count("mark-card")? > 0 {
                let id = page.attribute("mark-card", "data-explained")?;
                wait_for_card(page, &id)?;
                seen.push(id);
                page.wait_for_text("mark-place", &format!("{} of ", seen.len()))?;
                press(page, "ArrowRight")?;
                page.two_frames()?;
            }
            for id in expected.split(' ') {
                ensure!(
                    seen.iter().any(|known| known == id),
                    "{id} is not in {seen:?}"
                );
            }
        }
        point_at(page, ".phase-title")?;
        wait_for_card(page, "phase")
    })
}

#[test]
fn a_result_of_the_search_points_at_its_mark_or_control() -> Result<()> {
    with_page("legend-search", "", |page| {
        for id in ["no-op", "delete", "speed"] {
            page.open(&format!("#mark={id}"))?;
            wait_for_card(page, id)?;
        }
        Ok(())
    })
}

#[test]
fn the_ring_of_another_system_has_an_explanation_of_its_own() -> Result<()> {
    with_page("legend-systems", "#system=redis&seed=11", |page| {
        page.wait_for_attribute("node-1", "data-role", "leader")?;
        point_at(page, ".node.leader .name")?;
        wait_for_card(page, "primary")?;
        page.click("node-1")?;
        page.wait_for("a ring", "!!document.querySelector('.picture .timer')")?;
        pause(page)?;
        page.session()
            .run("location.hash = 'mark=sentinel-timer'", &[])?;
        wait_for_card(page, "sentinel-timer")
    })
}

#[test]
fn the_very_first_click_on_a_value_explains_it_and_leaves_the_keys_to_the_run() -> Result<()> {
    with_page("first-click", "", |page| {
        page.click("catalog-2")?;
        page.wait_for_text("sentence", "because")?;
        press(page, "3")?;
        page.wait_until_crashed(3, true)
    })
}

#[test]
fn only_lessons_after_the_first_chapter_show_their_commands() -> Result<()> {
    with_page("beginner-commands", "", |page| {
        for (lesson, has_commands) in [("the-leader-dies", false), ("minority-cannot-write", true)]
        {
            page.open(&format!("#scene={lesson}&pause=2"))?;
            wait_for_pause(page, 2)?;
            let shown = page
                .session()
                .eval("!!document.querySelector('.lesson-text code')")?;
            ensure!(shown == has_commands, "{lesson}");
        }
        Ok(())
    })
}
