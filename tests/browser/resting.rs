//! What the page does while only heartbeats move, and while it replays a long run.

use anyhow::{Result, ensure};
use serde_json::json;

use crate::page::{Page, with_page};
use crate::pause;

/// The place of the usual speed on its slider.
const USUAL_PACE: usize = 2;

/// The animations with which the browser moves heartbeats.
const ANIMATIONS: &str = "document.querySelector('.heartbeats').getAnimations({ subtree: true })";

/// The middle of each heartbeat in the window, by its name.
const PLACES: &str =
    "Object.fromEntries([...document.querySelectorAll('.heartbeats .message')].map(it => {
    const { x, y, width, height } = it.getBoundingClientRect();
    return [it.dataset.testid, [x + width / 2, y + height / 2]];
}))";

/// Plays an idle cluster at the usual speed, until the browser moves its heartbeats.
fn with_resting_cluster(test: &str, body: impl FnOnce(&Page) -> Result<()>) -> Result<()> {
    with_page(test, "#nodes=5&seed=7", |page| {
        let media =
            json!({ "features": [{ "name": "prefers-reduced-motion", "value": "no-preference" }] });
        page.session()
            .developer_tools("Emulation.setEmulatedMedia", &media)?;
        page.wait_for_text("sentence", "catalogs are empty")?;
        page.set_pace(USUAL_PACE)?;
        page.wait_for("moving heartbeats", &format!("{ANIMATIONS}.length > 2"))?;
        body(page)
    })
}

#[test]
fn heartbeats_leave_the_cards_and_the_panel_alone() -> Result<()> {
    with_resting_cluster("resting", |page| {
        let changed = page.session().run(
            "const changed = [];
            const observer = new MutationObserver(records => changed.push(...records.map(it => it.target.outerHTML?.slice(0, 200))));
            for (const place of document.querySelectorAll('.catalog-scroller, .panel')) {
                observer.observe(place, { subtree: true, attributes: true, childList: true, characterData: true });
            }
            const heartbeats = new Set();
            for (let frame = 0; frame < 40; frame++) {
                await testClock.tick();
                document.querySelectorAll('.heartbeats .message').forEach(it => heartbeats.add(it.dataset.testid));
            }
            return { changed, heartbeats: heartbeats.size };",
            &[],
        )?;
        ensure!(
            changed["changed"] == json!([]) && changed["heartbeats"].as_u64() > Some(20),
            "{changed}"
        );
        Ok(())
    })
}

#[test]
fn a_pause_stops_each_heartbeat_where_the_browser_had_moved_it() -> Result<()> {
    with_resting_cluster("pausing-heartbeats", |page| {
        // The button is pressed by a script, so that no frame passes between the two looks.
        let script = format!(
            "const moving = {PLACES};
            document.querySelector('[data-testid=play]').click();
            await testClock.paint();
            const still = {PLACES};
            const distance = name => Math.hypot(moving[name][0] - still[name][0], moving[name][1] - still[name][1]);
            return [{ANIMATIONS}.length, Math.max(...Object.keys(moving).map(distance))];"
        );
        let (animations, distance_px): (u64, f64) =
            serde_json::from_value(page.session().run(&script, &[])?)?;
        // An animation takes 30 steps a second, and one step on the longest wire is 70 px.
        ensure!(
            animations == 0 && distance_px < 100.0,
            "{animations} animations, {distance_px} px"
        );
        Ok(())
    })
}

#[test]
fn a_paused_run_asks_for_no_frames() -> Result<()> {
    with_resting_cluster("no-frames", |page| {
        pause(page)?;
        page.wait_for("a page at rest", "!testClock.wantsTime()")
            .map(drop)
    })
}

#[test]
fn a_link_to_a_late_moment_shows_its_progress_instead_of_a_new_cluster() -> Result<()> {
    with_page("late-link", "#nodes=5&seed=7&at=1.3600000000", |page| {
        let progress = "document.querySelector('[data-testid=replaying] progress')?.position";
        page.wait_for(
            "some progress",
            &format!("{progress} > 0.2 && {progress} < 1"),
        )?;
        ensure!(page.count("picture")? == 0 && page.count("cancel")? == 1);
        page.check_accessibility()?;
        page.click("cancel")?;
        page.click("back-to-run")?;
        page.wait_for("the replay again", &format!("{progress} >= 0"))?;
        page.leader_after(0)?;
        let time = page.attribute("timeline", "aria-valuenow")?;
        ensure!(time == "36000" && page.count("replaying")? == 0, "{time}");
        Ok(())
    })
}
