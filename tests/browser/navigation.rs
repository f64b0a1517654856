//! The four destinations, and the browser's history.

use anyhow::{Context as _, Result, ensure};

use crate::keyboard::press;
use crate::page::{Page, with_page};
use crate::{pause, wait_until_event, wait_until_playing};

const START: &str = "#nodes=3&seed=7";

/// Moves through the history, and waits for an element of the screen there.
fn travel(page: &Page, entries: i32, name: &str) -> Result<()> {
    page.session().run(&format!("history.go({entries})"), &[])?;
    page.attribute(name, "data-testid").map(drop)
}

/// Gives the run a second branch, which no link holds.
fn change_the_past(page: &Page) -> Result<()> {
    page.leader_after(0)?;
    pause(page)?;
    press(page, "Home")?;
    press(page, "3")?;
    page.wait_for_text("branch", "n3 crashed")
}

#[test]
fn back_and_forward_lead_out_of_and_into_every_screen_and_keep_the_run() -> Result<()> {
    with_page("history", START, |page| {
        change_the_past(page)?;
        let event = page.event()?;
        for (destination, opener, shown) in [
            ("learn", "lesson-an-election", "leave-lesson"),
            ("learn", "task-a-new-leader", "show-hint"),
            ("learn", "lesson-ok-then-a-crash", "side-by-side"),
            ("exam", "open-table", "leave-table"),
            ("exam", "all-changes", "changes"),
            ("exam", "open-practice", "leave-practice"),
            ("teach", "lecture-raft-in-15-minutes", "stop-presenting"),
        ] {
            page.go_to(destination)?;
            page.wait_for(
                "its address",
                &format!("location.hash === '#{destination}'"),
            )?;
            page.click(opener)?;
            page.attribute(shown, "data-testid")?;
            for (entries, name) in [(-1, destination), (1, shown), (-2, "run-menu")] {
                travel(page, entries, name).context(opener)?;
            }
            page.wait_for_text("branch", "n3 crashed").context(opener)?;
            ensure!(page.event()? == event, "{opener} has moved the run");
        }
        Ok(())
    })
}

#[test]
fn the_run_survives_a_reload_on_another_screen() -> Result<()> {
    with_page("history-reload", START, |page| {
        change_the_past(page)?;
        page.open_lesson("basics", "an-election")?;
        page.wait_for("the lesson", "location.hash.includes('an-election')")?;
        page.reload()?;
        travel(page, -1, "learn")?;
        travel(page, -1, "run-menu")?;
        page.wait_for_text("branch", "n3 crashed")?;
        page.go_to("exam")?;
        page.reload()?;
        page.wait_for_attribute("to-exam", "aria-current", "page")?;
        travel(page, -1, "run-menu")?;
        page.wait_for_text("branch", "n3 crashed")
    })
}

#[test]
fn acting_adds_no_entry_and_keys_leave_a_hidden_run_alone() -> Result<()> {
    with_page("history-quiet", START, |page| {
        let entry = || page.session().eval("navigation.currentEntry.key");
        let first = entry()?;
        change_the_past(page)?;
        page.click("try-put")?;
        page.show_tab("tab-lab")?;
        ensure!(entry()? == first);
        let event = page.event()?;
        for destination in ["learn", "exam", "teach"] {
            page.go_to(destination)?;
            for key in [" ", "ArrowRight", "3"] {
                press(page, key)?;
            }
        }
        page.go_to("cluster")?;
        wait_until_playing(page, false)?;
        wait_until_event(page, &format!("=== {event}"))
    })
}

#[test]
fn escape_and_another_screen_dismiss_the_notice_of_a_branch() -> Result<()> {
    with_page("branch-notice", START, |page| {
        let is_gone = "!document.querySelector('[data-testid=notice]')";
        change_the_past(page)?;
        page.wait_for_text("notice", "n3 crashed")?;
        press(page, "Escape")?;
        page.wait_for("no notice", is_gone)?;
        page.choose("branch", 1)?;
        page.click("step-back")?;
        page.command(1, "kill n3")?;
        page.wait_for_text("notice", "n3 crashed (2)")?;
        page.go_to("exam")?;
        page.wait_for("no notice", is_gone).map(drop)
    })
}

#[test]
fn an_unfinished_task_goes_on_where_it_was_left() -> Result<()> {
    with_page("task-kept", "#task=a-new-leader", |page| {
        page.leader_after(0)?;
        page.click("node-3")?;
        page.open_lesson("basics", "an-election")?;
        page.go_to("learn")?;
        page.click("task-a-new-leader")?;
        page.wait_for_attribute("node-3", "data-role", "crashed")
    })
}
