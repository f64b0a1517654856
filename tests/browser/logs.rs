//! The Logs view: its entries, its badges, and the choice between two leaders.

use anyhow::{Result, ensure};

use crate::keyboard::{press, press_until};
use crate::page::{Page, with_page};
use crate::pause;

/// In this run n5 is the first leader.
const START: &str = "#nodes=5&seed=3177&picture=logs";

/// An expression for the nodes whose rows have an element, as digits.
fn rows_with(selector: &str, text: &str) -> String {
    format!(
        "[...document.querySelectorAll('[data-row]')].filter(row =>
            [...row.querySelectorAll('{selector}')].some(it => it.textContent.includes('{text}'))).map(row => row.dataset.row).join('')"
    )
}

/// Waits until exactly these nodes show an entry at an index.
pub(crate) fn wait_for_entry(page: &Page, index: u64, text: &str, nodes: &str) -> Result<()> {
    let rows = rows_with(&format!(".cell[data-index=\"{index}\"]"), text);
    page.wait_for(
        &format!("{text} at {index} on {nodes}"),
        &format!("{rows} === '{nodes}'"),
    )
    .map(drop)
}

/// The marks are those of the leader that the user chooses, and all of it works with the keyboard and a screen reader.
#[test]
fn the_logs_view_marks_what_the_selected_leader_believes() -> Result<()> {
    with_page("logs", START, |page| {
        let old = page.leader_after(0)?;
        page.command(1, "etcdctl put /shelf/4 dune")?;
        wait_for_entry(page, 2, "put /shelf/4 dune", "12345")?;
        let marked = rows_with("[data-mark=\"nextIndex\"]", "");
        page.wait_for("the marks of n5", &format!("{marked} === '1234'"))?;

        // A paused leader does not learn that it was replaced.
        page.command(1, "pause n5")?;
        page.wait_for(
            "the marks of a new leader",
            &format!("{marked}.endsWith('5')"),
        )?;
        wait_for_entry(page, 3, "no-op", "1234")?;
        pause(page)?;
        page.check_accessibility()?;
        press_until(page, "Tab", "select-5")?;
        press(page, "Enter")?;
        page.wait_for("the marks of n5 again", &format!("{marked} === '1234'"))?;
        let said = page
            .session()
            .eval("document.querySelector('[data-row=\"5\"]').getAttribute('aria-label')")?;
        let sentence = format!("n5 is in term {}", old.term);
        ensure!(
            said.as_str().is_some_and(|row| row.starts_with(&sentence)),
            "{said}"
        );

        press_until(page, "Tab", "node-2")?;
        press(page, "Enter")?;
        page.wait_until_crashed(2, true)?;
        page.click("node-2")?;
        page.wait_until_crashed(2, false)
    })
}

#[test]
fn a_write_travels_as_a_piece_of_log_and_the_variables_appear_on_request() -> Result<()> {
    with_page("logs-piece", START, |page| {
        page.leader_after(0)?;
        wait_for_entry(page, 1, "no-op", "12345")?;
        page.click("step-write")?;
        page.click("step")?;
        page.wait_for_text("piece", "after t1t1dune")?;
        page.wait_for_text("log-check", "=")?;
        let votes = rows_with("[data-field=\"votedFor\"]", "");
        ensure!(page.session().eval(&votes)? == "" && page.count("message-card")? == 0);
        page.click("logs-variables")?;
        page.wait_for("the votes", &format!("{votes} === '12345'"))?;
        page.wait_for_text("message-card", "prevLogIndex")?;
        page.check_accessibility()
    })
}
