//! Tasks on the page: solving, trying again, handing in, and checking what was handed in.

use anyhow::{Context as _, Result, ensure};
use glassraft_lessons::task::built_in_tasks;
use serde_json::json;

use crate::page::{FASTEST, Page, with_page};

const TASK: &str = "#task=two-crashes";

fn wait_for_goal(page: &Page, goal: usize, holds: bool) -> Result<()> {
    page.wait_for_attribute(&format!("goal-{goal}"), "data-holds", &holds.to_string())
}

fn crash(page: &Page, nodes: &[u64]) -> Result<()> {
    for node in nodes {
        page.click(&format!("node-{node}"))?;
        page.wait_until_crashed(*node, true)?;
    }
    Ok(())
}

/// Solves the task by clicks, and returns the link to hand in.
fn solve(page: &Page) -> Result<String> {
    page.set_pace(FASTEST)?;
    crash(page, &[4, 5])?;
    page.show_tab("tab-lab")?;
    page.click("split-minority")?;
    page.close_drawer()?;
    wait_for_goal(page, 2, true)?;
    page.click("try-put")?;
    if page.attribute("play", "data-playing")? == "false" {
        page.click("play")?;
    }
    page.wait_for_attribute("task", "data-solved", "true")?;
    page.wait_for_attribute("play", "data-playing", "false")?;
    page.click("hand-in")?;
    page.wait_for_attribute("hand-in-dialog", "data-open", "true")?;
    page.text("hand-in-link")?.context("a link")
}

/// The state of the task on the path.
fn state_on_path(page: &Page) -> Result<String> {
    page.click("leave-task")?;
    page.go_to("learn")?;
    page.attribute("task-two-crashes", "data-state")
}

#[test]
fn a_task_is_solved_by_clicks_and_its_link_counts_for_nobody_else() -> Result<()> {
    let mut link = String::new();
    with_page("task", "", |page| {
        page.go_to("learn")?;
        page.click("task-two-crashes")?;
        wait_for_goal(page, 1, true)?;
        wait_for_goal(page, 2, false)?;
        page.check_accessibility()?;
        link = solve(page)?;
        page.check_accessibility()?;
        crate::keyboard::press(page, "Escape")?;
        page.wait_for_attribute("hand-in-dialog", "data-open", "false")?;

        let solved = page.event()?;
        let decisive = page.attribute("decisive", "data-event")?;
        page.click("decisive")?;
        page.wait_for_attribute("event", "data-event", &decisive)?;
        ensure!(page.event()? < solved, "the write failed before the cut");
        wait_for_goal(page, 2, true)?;
        wait_for_goal(page, 3, false)?;
        page.click("leave-task")?;
        page.wait_for_attribute("to-learn", "aria-current", "page")?;
        page.session().travel("back")?;
        page.wait_for_attribute("task", "data-solved", "true")?;
        ensure!(state_on_path(page)? == "done");
        Ok(())
    })?;
    let fragment = &link[link.find('#').context("a fragment")?..];
    with_page("task-link", fragment, |page| {
        page.wait_for_attribute("task", "data-solved", "true")?;
        page.reload()?;
        page.wait_for_attribute("task", "data-solved", "true")?;
        page.click("try-yourself")?;
        page.wait_for_attribute("task", "data-solved", "false")?;
        ensure!(state_on_path(page)? == "new");
        Ok(())
    })
}

#[test]
fn attempts_and_hints_are_kept_over_a_reload() -> Result<()> {
    with_page("task-again", TASK, |page| {
        crash(page, &[3, 4, 5])?;
        wait_for_goal(page, 1, false)?;
        page.click("show-hint")?;
        page.click("start-again")?;
        wait_for_goal(page, 1, true)?;
        page.wait_until_crashed(3, false)?;
        crash(page, &[2])?;
        crate::pause(page)?;
        crate::sessions::wait_until_saved(page)?;
        page.reload()?;
        page.wait_until_crashed(2, true)?;
        wait_for_goal(page, 1, true)?;
        ensure!((page.count("hint")?, page.count("attempt")?) == (1, 1));
        page.click("attempt")?;
        wait_for_goal(page, 1, false)
    })
}

/// A student can go back to the first election. An action there would leave the task.
#[test]
fn an_action_before_the_task_begins_counts_from_its_beginning() -> Result<()> {
    with_page("task-early", TASK, |page| {
        wait_for_goal(page, 1, true)?;
        crate::keyboard::press(page, "Home")?;
        page.wait_for_attribute("play", "data-playing", "false")?;
        let link = solve(page)?;
        page.open("")?;
        ensure!(verdicts(page, &link)? == ["Solved"]);
        Ok(())
    })
}

/// The sentinels need half a minute, in which no message says anything new.
#[test]
fn a_student_sees_the_end_of_a_long_timeout_without_a_command_for_it() -> Result<()> {
    with_page("task-waiting", "#task=redis-loses-a-write", |page| {
        page.set_pace(FASTEST)?;
        page.command(1, "cut n1")?;
        let other = "document.querySelector('[data-role=\"leader\"]:not([data-testid=\"node-1\"])') !== null";
        page.wait_for("another primary", other).map(drop)
    })
}

#[test]
fn there_is_always_room_for_another_attempt() -> Result<()> {
    with_page("task-often", TASK, |page| {
        for _ in 0..17 {
            crash(page, &[5])?;
            page.click("start-again")?;
            page.wait_until_crashed(5, false)?;
        }
        ensure!(page.count("attempt")? == 15 && page.count("notice")? == 0);
        Ok(())
    })
}

#[test]
fn a_task_of_ones_own_opens_from_a_file_and_stays_in_the_address() -> Result<()> {
    let example = built_in_tasks().find(|task| task.name == "two-crashes");
    let text = example
        .context("the example")?
        .source
        .replace("Two crashes", "Mine");
    let file = std::env::temp_dir().join(format!("glassraft-task-{}.md", std::process::id()));
    std::fs::write(&file, text)?;
    let result = with_page("own-task", "", |page| {
        page.go_to("teach")?;
        let input = "[data-testid=\"lesson-file\"]";
        page.session()
            .type_into(input, &file.display().to_string())?;
        crash(page, &[4])?;
        page.wait_for("the address", "location.hash.startsWith('#task=1.')")?;
        page.reload()?;
        wait_for_goal(page, 1, true)
    });
    std::fs::remove_file(&file)?;
    result
}

/// Checks the links of a class on the page.
fn verdicts(page: &Page, links: &str) -> Result<Vec<String>> {
    if page.count("leave-task")? > 0 {
        page.click("leave-task")?;
    }
    page.go_to("teach")?;
    page.click("check-homework")?;
    page.wait_for_attribute("homework-dialog", "data-open", "true")?;
    let field = "document.querySelector('[data-testid=\"homework-links\"]')";
    let paste = format!("{field}.focus(); document.execCommand('insertText', false, arguments[0])");
    page.session().run(&paste, &[json!(links)])?;
    page.click("homework-check")?;
    page.wait_for_attribute("marks", "data-done", "true")?;
    let kept = page.session().eval(&format!("{field}.value"))?;
    ensure!(kept == links, "the links are gone: {kept}");
    let all = "[...document.querySelectorAll('[data-verdict]')].map(row => row.dataset.verdict)";
    Ok(serde_json::from_value(page.session().eval(all)?)?)
}

#[test]
fn a_teacher_checks_the_links_of_a_class() -> Result<()> {
    with_page("homework", TASK, |page| {
        crash(page, &[5])?;
        crate::pause(page)?;
        let address = page.wait_for(
            "the link",
            "location.hash.includes('&at=') && location.href",
        )?;
        page.click("start-again")?;
        page.wait_until_crashed(5, false)?;
        let link = solve(page)?;
        page.open("")?;
        let cut = &link[..link.len() - 40];
        let open = address.as_str().context("a link")?;
        let table = format!("Name;Link\none;{link}\ntwo;{open}\nthree;{link}\nfour;{cut}\n");
        let found = verdicts(page, &table)?;
        ensure!(found == ["Copy", "Open", "Copy", "Error"], "{found:?}");
        page.check_accessibility()
    })
}

#[test]
fn a_goal_that_can_no_longer_be_reached_says_so_until_the_mistake_is_undone() -> Result<()> {
    with_page("task-lost", TASK, |page| {
        page.leader_after(0)?;
        crate::pause(page)?;
        crash(page, &[3, 4])?;
        ensure!(page.count("task-lost")? == 0);
        crash(page, &[5])?;
        page.wait_for_text("task-lost", "can no longer be solved")?;
        ensure!(
            page.session()
                .eval("document.querySelectorAll('[data-lost=true]').length")?
                == 1
        );
        crate::keyboard::press(page, "Control+z")?;
        page.wait_for(
            "no lost goal",
            "!document.querySelector('[data-lost=true], [data-testid=task-lost]')",
        )
        .map(drop)
    })
}
