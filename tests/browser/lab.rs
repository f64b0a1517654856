//! Faults, stepping and branches in the page.

use anyhow::{Result, ensure};

use crate::cluster::SIDES;
use crate::page::{FASTEST, Page, with_page};
use crate::{first_events, pause, wait_until_event};

/// Opens the menu of a node with its button.
fn open_menu(page: &Page, node: u64) -> Result<()> {
    page.session().run(
        &format!(
            "document.querySelector('[data-testid=\"more-{node}\"]')
                .dispatchEvent(new MouseEvent('click', {{ bubbles: true }}))"
        ),
        &[],
    )?;
    page.wait_for(
        "a menu",
        "document.querySelector('[data-testid=\"menu\"]') !== null",
    )
    .map(drop)
}

#[test]
fn stepping_back_shows_the_earlier_states() -> Result<()> {
    with_page("back", "#nodes=5&seed=7", |page| {
        page.leader_after(0)?;
        pause(page)?;
        // Most events do not change what a node shows, but a role change does.
        page.step_by("role")?;
        let shown = page.event()?;
        page.click("step-back")?;
        wait_until_event(page, &format!("< {shown}"))?;
        page.step_by("event")?;
        let event = page.event()?;
        let before = page.node_states()?;
        page.click("step-back")?;
        wait_until_event(page, &format!("=== {}", event - 1))?;
        ensure!(
            page.node_states()? != before,
            "the role change is not visible"
        );
        for back in 2..=30 {
            page.click("step-back")?;
            wait_until_event(page, &format!("=== {}", event - back))?;
        }
        for on in 1..=30 {
            page.click("step")?;
            wait_until_event(page, &format!("=== {}", event - 30 + on))?;
        }
        ensure!(
            page.node_states()? == before,
            "the state differs after stepping back and forth"
        );

        page.click_in_tool("tab-events", "to-start")?;
        wait_until_event(page, &format!("=== {}", first_events(7)))?;
        page.to_live()?;
        wait_until_event(page, &format!(">= {event}"))
    })
}

#[test]
fn an_action_in_the_past_creates_a_branch() -> Result<()> {
    with_page("branch", "#nodes=5&seed=7", |page| {
        let leader = page.leader_after(0)?;
        pause(page)?;
        page.step_by("event")?;
        let event = page.event()?;
        for _ in 0..5 {
            page.click("step-back")?;
        }
        wait_until_event(page, &format!("=== {}", event - 5))?;
        page.click(&format!("node-{}", leader.id))?;
        page.wait_until_crashed(leader.id, true)?;
        page.wait_for(
            "two branches",
            "document.querySelectorAll('[data-testid=\"branch\"] option').length === 2",
        )?;
        // In the first branch, the node is still the leader.
        page.session()
            .click("[data-testid=\"branch\"] option:first-child")?;
        page.wait_until_crashed(leader.id, false)?;
        ensure!(page.event()? >= event, "the first branch has lost events");
        Ok(())
    })
}

#[test]
fn an_isolated_leader_is_replaced_and_healing_ends_the_partition() -> Result<()> {
    with_page("partition", "#nodes=5&seed=7", |page| {
        let first = page.leader_after(0)?;
        page.show_tab("tab-lab")?;
        page.click("split-minority")?;
        page.wait_for(
            "two sides",
            &format!("{SIDES}.split(',').map(side => side.replace(/\\d/g, 'n')).sort().join() === 'nn false,nnn true'"),
        )?;
        let second = page.leader_after(first.term)?;
        ensure!(
            second.id != first.id,
            "the new leader is in the minority: {second:?}"
        );
        page.click("heal")?;
        page.wait_for(
            "no cut link",
            "!document.querySelector('[data-testid=side], .wire.cut')",
        )?;
        page.wait_for(
            "the same term on every node",
            "new Set([...document.querySelectorAll('[data-testid^=\"node-\"][data-role]')].map(node => node.dataset.term)).size === 1",
        )?;
        page.show_tab("tab-tables")?;
        page.wait_for(
            "all promises that are kept",
            "[...document.querySelectorAll('[data-testid=\"promise\"]')].filter(pill => pill.dataset.broken === 'false').length === 11",
        )
        .map(drop)
    })
}

/// Runs lines at a node. All have to succeed.
fn commands(page: &Page, node: u64, lines: &[&str]) -> Result<()> {
    for line in lines {
        let entry = page.command(node, line)?;
        ensure!(entry.exit == 0, "{line}: {entry:?}");
    }
    Ok(())
}

/// Lying disks lose a committed entry when all nodes crash.
#[test]
fn a_broken_promise_leads_to_its_event() -> Result<()> {
    with_page("promise", "#nodes=3&seed=8", |page| {
        let leader = page.leader_after(0)?;
        commands(
            page,
            leader.id,
            &["disk followers lies", "etcdctl put a 1", "etcdctl get a"],
        )?;
        page.show_tab("tab-tables")?;
        page.wait_for(
            "two judged operations",
            "document.querySelector('[data-testid=\"judged\"]').textContent.includes('2 operations')",
        )?;
        let followers = (1..=3)
            .filter(|id| *id != leader.id)
            .map(|id| format!("n{id}"))
            .collect::<Vec<_>>()
            .join(" ");
        // The promise must not break before the line that waits for it.
        page.set_pace(0)?;
        let lines = [
            "kill all",
            // Messages of the old leader would stop nodes that have lost entries.
            "sleep 1",
            &format!("restart {followers}"),
            "until a promise is broken",
        ];
        commands(page, leader.id, &lines)?;
        page.set_pace(FASTEST)?;
        commands(page, leader.id, &["sleep 1"])?;
        let later = page.event()?;
        page.click("broken")?;
        page.wait_for(
            "an earlier event",
            &format!(
                "Number(document.querySelector('[data-testid=\"event\"]').dataset.event) < {later}"
            ),
        )?;
        // It is the event that broke the promise: before it, none is broken.
        page.step_by("event")?;
        page.click("step-back")?;
        page.wait_for(
            "no broken promise",
            "document.querySelector('[data-testid=\"broken\"]') === null",
        )
        .map(drop)
    })
}

/// The promise breaks after two clicks. The page, the chart and the link say why.
#[test]
fn a_lesson_shows_what_a_broken_rule_does() -> Result<()> {
    const ARRIVED: &str =
        "document.querySelector('[data-testid=\"lesson\"]')?.dataset.arrived === 'true'";
    with_page("rule", "#nodes=3&seed=8", |page| {
        page.open_lesson("rules", "break-read-locally")?;
        page.wait_for("the first pause", ARRIVED)?;
        ensure!(
            page.text("broken")?.is_none(),
            "a promise is broken too early"
        );
        page.click("answer-1")?;
        page.click("lesson-next")?;
        page.wait_for("a broken promise and the second pause", &format!(
            "{ARRIVED} && document.querySelector('[data-testid=\"broken\"]')?.textContent.includes('Linearizability')"
        ))?;
        page.wait_for(
            "the two operations that no order explains",
            "document.querySelectorAll('[data-testid=\"conflict\"] .operation').length === 2",
        )?;
        let modified = page.text("modified")?.unwrap_or_default();
        ensure!(
            modified.ends_with("modified Raft: read-locally"),
            "{modified}"
        );
        // The last step plays the same faults in a run of its own, with the rule.
        let shown = |count| {
            let marks =
                "document.querySelectorAll('[data-testid=\"broken\"], [data-testid=\"modified\"]')";
            format!("{ARRIVED} && {marks}.length === {count}")
        };
        page.click("lesson-next")?;
        page.wait_for("a run with the rule", &shown(0))?;
        page.click("lesson-back")?;
        page.wait_for("the run without it", &shown(2)).map(drop)
    })
}

/// The run pauses at the first violation while it plays.
#[test]
fn a_broken_promise_pauses_the_run() -> Result<()> {
    with_page("pause", "#nodes=3&seed=8", |page| {
        let leader = page.leader_after(0)?;
        let preparation = [
            "set all break read-locally",
            "kill all",
            "restart all",
            "until leader",
        ];
        commands(page, leader.id, &preparation)?;
        page.wait_for(
            "a link that says it",
            "location.hash.startsWith('#modified-raft=')",
        )?;
        let lines = ["partition leader-alone", "clients 4 rate 10/s"];
        commands(page, leader.id, &lines)?;
        page.wait_for(
            "a pause with the reason",
            "document.querySelector('[data-testid=\"play\"]').dataset.playing === 'false' && \
             document.querySelector('[data-testid=\"notice\"]')?.textContent.startsWith('Linearizability was violated')",
        )?;
        page.click("to-broken")
    })
}

#[test]
fn a_menu_can_be_used_by_keyboard() -> Result<()> {
    with_page("menu", "#nodes=3&seed=7", |page| {
        page.leader_after(0)?;
        open_menu(page, 2)?;
        let focused = "document.activeElement.dataset.testid";
        page.wait_for(
            "the focus on the first row",
            &format!("{focused} === 'menu-crash'"),
        )?;
        let press = |key: &str| {
            let script = format!(
                "document.activeElement.dispatchEvent(new KeyboardEvent('keydown', {{ key: '{key}', bubbles: true, cancelable: true }}))"
            );
            page.session().run(&script, &[]).map(drop)
        };
        press("ArrowDown")?;
        page.wait_for(
            "the focus on the second row",
            &format!("{focused} === 'menu-pause'"),
        )?;
        page.session().run("document.activeElement.click()", &[])?;
        page.wait_for(
            "a paused node",
            "document.querySelector('[data-testid=\"node-2\"]').dataset.role === 'paused'",
        )?;
        crate::keyboard::tab_to(page, "node-2")?;
        crate::keyboard::press(page, "Shift+Enter")?;
        crate::keyboard::wait_for_focus(page, "menu-resume")?;
        press("Escape")?;
        page.wait_for(
            "no menu",
            "document.querySelector('[data-testid=\"menu\"]') === null",
        )?;
        page.wait_for("the focus on the node", &format!("{focused} === 'node-2'"))
            .map(drop)
    })
}

#[test]
fn a_reload_keeps_earlier_actions() -> Result<()> {
    with_page("kept", "#nodes=3&seed=7", |page| {
        let leader = page.leader_after(0)?;
        let put = page.command(leader.id, "etcdctl put /shelf/4 dune")?;
        ensure!(put.exit == 0, "{put:?}");
        page.click(&format!("node-{}", leader.id))?;
        page.wait_until_crashed(leader.id, true)?;
        page.wait_for("a link with actions", "location.hash.startsWith('#run=')")?;
        page.reload()?;
        page.wait_until_crashed(leader.id, true)?;
        let others: Vec<u64> = (1..=3).filter(|id| *id != leader.id).collect();
        page.wait_for_key("/shelf/4", &others, 0).map(drop)
    })
}
