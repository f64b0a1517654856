//! What the main picture and its panel have room for, from a projector down to a phone.

use anyhow::{Context as _, Result, ensure};
use glassraft_world::Setup;

use crate::keyboard::press;
use crate::moments::open_after;
use crate::page::{Page, with_page};
use crate::pause;
use crate::viewports::{LOW, resize, room};

/// Waits for at least so many rows in the logs and the catalogs, in letters of at least this size.
fn wait_for_rows(page: &Page, log: usize, keys: usize, font_px: usize) -> Result<()> {
    let condition = format!(
        "[['.names .index text', {log}], ['.key-name', {keys}], ['[data-column=\"1\"] .chip text:not(.term)', {log}],
            ['[data-column=\"1\"] .turns text', {keys}]].every(([texts, count]) =>
            [...document.querySelectorAll(texts)].filter(it => it.getAttribute('font-size') >= {font_px}).length >= count)"
    );
    page.wait_for(&format!("{log} rows and {keys} keys"), &condition)
        .map(drop)
}

#[test]
fn each_screen_has_its_rows_even_in_a_partition() -> Result<()> {
    with_page("rows", "#nodes=5&seed=7", |page| {
        page.leader_after(0)?;
        let writes =
            ["x 1", "y 2", "z 3", "x 4", "y 5"].map(|write| format!("etcdctl put {write}"));
        for line in [&*writes.join(" && "), "partition n4 n5 | rest"] {
            page.command(1, line)?;
            page.close_drawer()?;
            resize(page, room("phone", 390, 664))?;
            wait_for_rows(page, 3, 2, 11)?;
            resize(page, room("low laptop", 1366, 650))?;
            wait_for_rows(page, 4, 3, 11)?;
            resize(page, room("laptop", 1440, 900))?;
            wait_for_rows(page, 6, 3, 15)?;
            page.click("present")?;
            resize(page, room("projector", 1280, 720))?;
            wait_for_rows(page, 6, 3, 17)?;
            resize(page, room("large projector", 1920, 1080))?;
            wait_for_rows(page, 6, 3, 26)?;
            page.click("stop-presenting")?;
        }
        Ok(())
    })
}

/// Waits until these elements are in the window, and nothing covers those that take clicks.
fn wait_in_window(page: &Page, names: &[&str]) -> Result<()> {
    let condition = format!(
        "{names:?}.map(name => document.querySelector(`[data-testid=${{name}}]`)).every(it => {{
            const box = it?.getBoundingClientRect();
            return box && box.top >= 0 && box.left >= 0 && box.bottom <= innerHeight && box.right <= innerWidth
                && (!it.matches('button') || it.contains(document.elementFromPoint(box.left + 12, box.bottom - 3)));
        }})"
    );
    page.wait_for(&format!("{names:?} in the window"), &condition)
        .map(drop)
}

#[test]
fn small_screens_invite_the_first_crash_and_step_without_scrolling() -> Result<()> {
    with_page("small-screens", "#nodes=5&seed=7", |page| {
        let views = [room("tablet", 1024, 768), LOW[0], room("phone", 390, 664)];
        let leader = page.leader_after(0)?;
        for view in views {
            resize(page, view)?;
            wait_in_window(page, &["first-click"]).context(view.name)?;
        }
        page.click("step-write")?;
        for view in views {
            resize(page, view)?;
            wait_in_window(
                page,
                &[
                    "sentence",
                    "picture",
                    "play",
                    "step-back",
                    "step",
                    "timeline",
                ],
            )
            .context(view.name)?;
            page.wait_for_text(&format!("head-{}", leader.id), "term 1")?;
        }
        Ok(())
    })
}

/// A button that moves while the run plays can be missed by a click.
#[test]
fn the_buttons_of_the_panel_stay_in_their_places_during_an_election() -> Result<()> {
    with_page("calm-panel", "#seed=7", |page| {
        page.open("#change=never-back-up")?;
        page.click("switch-change")?;
        let leader = page.leader_after(0)?;
        pause(page)?;
        press(page, &leader.id.to_string())?;
        page.wait_until_crashed(leader.id, true)?;
        let places = "['restore-never-back-up', 'variables', 'more-questions', 'step']
            .map(name => document.querySelector(`[data-testid=${name}]`).getBoundingClientRect().top)";
        let first = page.session().eval(places)?;
        for step in 0..8 {
            page.click(if step == 4 { "variables" } else { "step" })?;
            page.two_frames()?;
            ensure!(page.session().eval(places)? == first, "step {step}");
        }
        page.wait_for_text("ribbon", &format!("n{}", leader.id))
    })
}

#[test]
fn a_large_laptop_has_eleven_rows_for_its_logs_and_catalogs() -> Result<()> {
    with_page("eleven-rows", "", |page| {
        let writes = Vec::from_iter(('a'..='l').map(|key| format!("etcdctl put {key} 1")));
        open_after(
            page,
            Setup::default(),
            &format!("until leader; {}", writes.join("; ")),
            "",
        )?;
        resize(page, room("laptop", 1440, 900))?;
        wait_for_rows(page, 4, 7, 15)
    })
}
