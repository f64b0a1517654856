//! Redis, ZooKeeper and Consul on the page, alone and side by side.

use anyhow::{Result, ensure};

use crate::keyboard::press;
use crate::page::{Page, with_page};
use crate::viewports::PHONE;

/// Waits until all systems have played the lesson that is shown side by side.
pub(crate) fn wait_for_lanes(page: &Page) -> Result<()> {
    let table = "document.querySelector('[data-testid=\"side-by-side\"]')";
    page.wait_for(
        "all systems side by side",
        &format!("{table}?.dataset.done === 'true'"),
    )?;
    Ok(())
}

/// Waits until this node leads.
fn wait_for_leader(page: &Page, node: u64) -> Result<()> {
    let role = format!("document.querySelector('[data-testid=\"node-{node}\"]')?.dataset.role");
    page.wait_for(&format!("n{node} to lead"), &format!("{role} === 'leader'"))?;
    Ok(())
}

/// The systems, each with whether its verdict is good.
fn verdicts(page: &Page) -> Result<String> {
    let found = page.session().eval(
        "[...document.querySelectorAll('[data-testid^=\"lane-\"]')].map(row =>
            row.dataset.testid.slice(5) + (row.querySelector('.verdict .good') ? '+' : '-')).join(' ')",
    )?;
    Ok(found.as_str().unwrap_or_default().to_owned())
}

/// Waits until the table of contents has this value on each of three nodes.
fn wait_for_value(page: &Page, key: &str, value: &str) -> Result<()> {
    let cells = format!("document.querySelectorAll('[data-fact=\"{key}\"] td')");
    page.wait_for(
        &format!("{key} = {value} on all nodes"),
        &format!("[...{cells}].filter(cell => cell.title === '{value}').length === 3"),
    )?;
    Ok(())
}

/// Once, the other systems had a page of their own in this folder.
#[test]
fn an_address_below_systems_still_opens() -> Result<()> {
    let address = "systems/#system=redis&nodes=3&seed=7";
    with_page("other-system", address, |page| {
        wait_for_leader(page, 1)?;
        let set = page.command(1, "SET shelf emma")?;
        ensure!(set.exit == 0 && set.text.contains("OK"), "{set:?}");
        page.show_tab("tab-tables")?;
        wait_for_value(page, "shelf", "emma")?;

        page.click_in_menu("run-menu", "system-zookeeper")?;
        page.show_tab("tab-tables")?;
        // The server with the highest number leads first.
        wait_for_leader(page, 3)?;
        let create = page.command(1, "create /shelf ubik")?;
        ensure!(create.text.contains("Created /shelf"), "{create:?}");
        wait_for_value(page, "/shelf", "ubik")
    })
}

#[test]
fn only_redis_loses_a_write_after_ok() -> Result<()> {
    with_page("side-by-side", "#scene=ok-then-a-crash", |page| {
        wait_for_lanes(page)?;
        // The class guesses before it sees the verdicts.
        let covered = "document.querySelector('[data-testid=\"side-by-side\"]').dataset.covered";
        ensure!(
            page.session().eval(covered)? == "true",
            "the answer is shown at once"
        );
        press(page, "ArrowRight")?;
        page.wait_for("the verdicts", &format!("{covered} === 'false'"))?;
        let found = verdicts(page)?;
        ensure!(found == "etcd+ consul+ zookeeper+ redis-", "{found}");

        // The picture leads into the run.
        page.click("go-on-redis")?;
        page.wait_for(
            "the run of Redis after the crash",
            "document.querySelector('[data-testid=\"node-1\"]')?.dataset.role === 'crashed'",
        )?;
        ensure!(
            page.text("run-menu")?
                .is_some_and(|menu| menu.starts_with("Redis")),
            "the menu names another system"
        );
        Ok(())
    })
}

#[test]
fn keys_end_the_presentation_and_close_the_systems() -> Result<()> {
    with_page("side-by-side-keys", "#scene=which-system", |page| {
        wait_for_lanes(page)?;
        page.click("present")?;
        page.wait_for(
            "the large view",
            "document.querySelector('.projected') !== null",
        )?;
        press(page, "x")?;
        page.wait_for(
            "the whole page",
            "document.querySelector('.projected') === null",
        )?;
        press(page, "Escape")?;
        page.leader_after(0)?;
        Ok(())
    })
}

#[test]
fn the_first_results_are_in_sight_and_play_their_runs() -> Result<()> {
    with_page("side-by-side-results", "#scene=which-system", |page| {
        wait_for_lanes(page)?;
        let result = "document.querySelector('[data-testid=lane-redis] .verdict button')";
        page.wait_for(
            "the first result",
            &format!(
                "getComputedStyle({result}).visibility == 'visible' && ({result}.click(), true)"
            ),
        )?;
        page.wait_for_text("notice", "can lose an acknowledged change")?;
        page.wait_for_text("sentence", "dune").map(drop)
    })
}

/// A phone has no row of headings, so each cell has to say what its duration measures.
#[test]
fn a_phone_says_what_a_duration_measures() -> Result<()> {
    with_page("systems-phone", "#lesson=a-paused-lock-holder", |page| {
        page.session().set_size(PHONE)?;
        wait_for_lanes(page)?;
        let heading = "getComputedStyle(document.querySelector('[data-testid=\"lane-etcd\"] .gap'), '::before').content";
        page.wait_for(
            "the note of the column",
            &format!("{heading}.includes('B gets the lock after')"),
        )?;
        Ok(())
    })
}
