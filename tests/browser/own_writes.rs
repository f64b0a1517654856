//! Writes with the user's own key and value: their steps, their recipient and their errors.

use anyhow::{Result, ensure};

use crate::keyboard::{press, retype};
use crate::page::{Page, with_page};

/// Whether the form's error covers no control, and lies within the window.
const ERROR_COVERS_NOTHING: &str = "(() => {
    const error = document.querySelector('[data-testid=ask-status]').getBoundingClientRect();
    const controls = [...document.querySelectorAll('.panel :is(button, input, select), .client-form :is(button, input, select)')];
    const overlaps = box => box.left < error.right && error.left < box.right && box.top < error.bottom && error.top < box.bottom;
    const uncovered = controls.every(control => !control.checkVisibility() || !overlaps(control.getBoundingClientRect()));
    return uncovered && error.top >= 0 && error.bottom <= innerHeight;
})()";

fn type_value(page: &Page, value: &str) -> Result<()> {
    page.click("own-value")?;
    retype(page, value)
}

#[test]
fn a_write_in_steps_goes_to_the_chosen_follower_whatever_its_value() -> Result<()> {
    with_page("write-at-follower", "#nodes=3&seed=7", |page| {
        let follower = page.leader_after(0)?.id % 3 + 1;
        page.choose("ask-node", follower)?;
        type_value(page, "a mistake")?;
        press(page, "Escape")?;
        type_value(page, "Moby Dick")?;
        page.click("step-write")?;
        page.wait_for_text(
            "sentence",
            &format!("n{follower} is not the leader, so it forwards"),
        )?;
        page.set_pace(2)?;
        page.wait_for_text("coming-phases", "Copies")?;
        let coming = page.text("coming-phases")?.unwrap_or_default();
        ensure!(!coming.contains("Request"), "{coming}");
        press(page, "ArrowRight")?;
        page.wait_for_text("sentence", "appends Moby Dick")
    })
}

#[test]
fn the_error_of_a_write_covers_nothing_and_goes_with_its_branch() -> Result<()> {
    with_page("failed-write", "", |page| {
        let leader = page.leader_after(0)?.id;
        page.command(leader, &format!("partition n{leader} | rest"))?;
        page.close_drawer()?;
        page.choose("ask-node", leader)?;
        type_value(page, "Moby Dick")?;
        page.click("step-write")?;
        page.wait_for_text("sentence", &format!("n{leader} appends Moby Dick"))?;
        press(page, ">")?;
        page.wait_for_text("ask-status", "deadline exceeded")?;
        ensure!(page.session().eval(ERROR_COVERS_NOTHING)? == true);
        page.click("undo")?;
        page.wait_for(
            "the error to go",
            "document.querySelector('[data-testid=ask-status]').textContent === ''",
        )?;
        Ok(())
    })
}

#[test]
fn undoing_a_crash_during_a_write_is_no_error_of_that_write() -> Result<()> {
    with_page("undone-crash", "#nodes=3&seed=7", |page| {
        let leader = page.leader_after(0)?.id;
        type_value(page, "x+1")?;
        page.click("step-write")?;
        page.wait_for_text("sentence", "appends x+1")?;
        page.click(&format!("node-{leader}"))?;
        page.wait_until_crashed(leader, true)?;
        page.click("undo")?;
        page.wait_until_crashed(leader, false)?;
        press(page, ">")?;
        page.wait_for_outcome("x+1 is committed")?;
        ensure!(page.text("ask-status")?.as_deref() == Some(""));
        Ok(())
    })
}
