//! Where the focus is, while a lesson is opened, answered and left by keyboard.

use anyhow::{Result, ensure};

use crate::keyboard::{FOCUSED, check_focus_ring, press, press_until, tab_to, wait_for_focus};
use crate::lessons::{skip_to, wait_for_pause};
use crate::page::{Page, with_page};
use crate::systems::wait_for_lanes;

/// The button of the first lesson.
const BEGIN: &str = "start-here";

/// Waits until the focus is on the panel, or on something in it that can be used.
fn wait_for_focus_in_panel(page: &Page) -> Result<()> {
    let condition = "document.activeElement.closest('[data-testid=\"panel\"]') !== null && !document.activeElement.disabled";
    page.wait_for("the focus in the panel", condition).map(drop)
}

#[test]
fn the_first_lesson_is_two_stops_away() -> Result<()> {
    with_page("focus-skip", "", |page| {
        page.open("#nodes=5&seed=7")?;
        page.two_frames()?;
        ensure!(
            page.session().eval(FOCUSED)?.is_null(),
            "a new page takes the focus"
        );
        press(page, "Tab")?;
        wait_for_focus(page, "to-panel")?;
        check_focus_ring(page, "the link to the panel")?;
        for key in ["Enter", "Tab"] {
            press(page, key)?;
        }
        wait_for_focus(page, BEGIN)?;
        press(page, "Enter")?;
        wait_for_pause(page, 1)?;
        wait_for_focus_in_panel(page)?;
        tab_to(page, "app-menu")?;
        press(page, "Enter")?;
        press_until(page, "Tab", "leave-lesson")?;
        press(page, "Enter")?;
        page.wait_for_attribute("app", "data-lesson", "false")?;
        wait_for_focus(page, "app-menu")
    })
}

#[test]
fn the_focus_stays_in_the_panel_after_an_answer() -> Result<()> {
    with_page("focus-answer", "#scene=the-leader-dies&pause=2", |page| {
        wait_for_pause(page, 2)?;
        tab_to(page, "answer-1")?;
        press(page, "Enter")?;
        skip_to(page, 3)?;
        wait_for_focus(page, "lesson")?;
        // At the first pause, this button is disabled.
        press_until(page, "Tab", "lesson-back")?;
        for pause in [2, 1] {
            press(page, "Enter")?;
            wait_for_pause(page, pause)?;
        }
        wait_for_focus(page, "lesson")?;
        press(page, "Escape")?;
        page.wait_for_attribute("app", "data-lesson", "false")?;
        wait_for_focus_in_panel(page)
    })
}

#[test]
fn the_focus_follows_to_the_systems_and_back() -> Result<()> {
    with_page("focus-systems", "#scene=ok-then-a-crash", |page| {
        wait_for_lanes(page)?;
        tab_to(page, "show-verdicts")?;
        press(page, "Enter")?;
        wait_for_focus(page, "side-by-side")?;
        press(page, "Escape")?;
        wait_for_focus_in_panel(page)
    })
}

#[test]
fn a_letter_after_an_answer_stays_out_of_the_console() -> Result<()> {
    with_page("focus-letter", "#scene=the-leader-dies&pause=2", |page| {
        wait_for_pause(page, 2)?;
        press(page, "a")?;
        skip_to(page, 3)?;
        for key in ["b", "x", " "] {
            press(page, key)?;
        }
        wait_for_pause(page, 4)?;
        // This step asks nothing.
        press(page, "e")?;
        wait_for_focus(page, "console-input")?;
        let typed = page.session().eval("document.activeElement.value")?;
        ensure!(typed == "e", "the console has {typed}");
        Ok(())
    })
}
