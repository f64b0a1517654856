//! What a lecturer does with a few keys: a clean start, a value of the class, and its questions.

use anyhow::{Result, ensure};
use glassraft_lessons::lesson::{LessonSource, built_in_lessons};
use glassraft_sample::sample;

use crate::keyboard::{press, press_until, retype, wait_for_focus};
use crate::lessons::wait_for_pause;
use crate::page::{Page, with_page};
use crate::systems::wait_for_lanes;

const PRESENTED: &str = "#nodes=5&seed=7&view=present";

/// Waits for a leader, and lets messages fly fast.
fn begin(page: &Page) -> Result<u64> {
    press(page, "+")?;
    press(page, "+")?;
    Ok(page.leader_after(0)?.id)
}

/// The crash of all nodes has an outcome of its own, at which the run holds.
fn go_on_after_power_failure(page: &Page) -> Result<()> {
    page.wait_for_text("sentence", "0 of 5")?;
    page.wait_for_attribute("time-state", "data-state", "held")?;
    press(page, " ")
}

/// Waits until this many catalogs show a value.
fn wait_for_catalogs(page: &Page, value: &str, count: usize) -> Result<()> {
    let rows = "[...document.querySelectorAll('.column:not(.down) .turns text')].map(it => it.textContent)";
    let condition = format!("{rows}.filter(text => text === '{value}').length === {count}");
    page.wait_for(&format!("{value} in {count} catalogs"), &condition)
        .map(drop)
}

#[test]
fn a_clean_start_keeps_the_lesson_before_it() -> Result<()> {
    let lesson = "#scene=minority-cannot-write&pause=2&view=present";
    with_page("anew", lesson, |page| {
        page.wait_for_attribute("app", "data-lesson", "true")?;
        // The second one by mistake.
        press(page, "n")?;
        press(page, "n")?;
        page.wait_for_attribute("app", "data-lesson", "false")?;
        wait_for_catalogs(page, "dune", 5)?;
        page.click("key-z")?;
        page.wait_for_attribute("app", "data-seed", "3177")?;
        press(page, "x")?;
        wait_for_pause(page, 2)
    })
}

#[test]
fn the_caption_can_be_read_from_the_back_row() -> Result<()> {
    with_page("caption-size", PRESENTED, |page| {
        begin(page)?;
        let size = "parseFloat(getComputedStyle(document.querySelector('[data-testid=sentence]')).fontSize)";
        let px = page.session().eval(size)?;
        ensure!(px.as_f64() >= Some(24.0), "the caption has {px} px");
        Ok(())
    })
}

#[test]
fn a_typed_value_is_written_and_can_be_recalled() -> Result<()> {
    with_page("own-value", PRESENTED, |page| {
        begin(page)?;
        press(page, "t")?;
        wait_for_focus(page, "own-value")?;
        retype(page, "pad thai")?;
        press(page, "Tab")?;
        retype(page, "/lunch")?;
        page.wait_for_attribute("try-put", "title", r"etcdctl put /lunch \'pad thai\'")?;
        wait_for_catalogs(page, "none", 5)?;
        page.check_accessibility()?;
        press(page, "Enter")?;
        wait_for_catalogs(page, "pad thai", 5)?;

        page.click("sentence")?;
        wait_for_focus(page, "own-value")?;
        press(page, "ArrowUp")?;
        page.wait_for_attribute("try-put", "title", r"etcdctl put /lunch \'pad thai\'")?;
        press(page, "Shift+Enter")?;
        let seed = "document.querySelector('[data-testid=\"app\"]').dataset.seed";
        page.wait_for("another run", &format!("{seed} !== '7'"))?;
        wait_for_catalogs(page, "pad thai", 5)
    })
}

#[test]
fn the_questions_of_the_class_are_asked_by_keyboard() -> Result<()> {
    with_page("what-if", PRESENTED, |page| {
        let first = begin(page)?;
        // A question pauses the run.
        let ask = |name| {
            press(page, "i")?;
            page.wait_for_attribute("what-if", "data-open", "true")?;
            press_until(page, "ArrowDown", &format!("what-if-{name}"))?;
            press(page, "Enter")?;
            press(page, " ")
        };
        ask("slow-leader")?;
        let second = page.leader_after(1)?;
        ensure!(page.node(first)?.role == "paused");
        page.click("key-p")?;
        page.wait_for_attribute(&format!("node-{first}"), "data-role", "follower")?;

        ask("crash-after-ok")?;
        page.wait_until_crashed(second.id, true)?;
        let third = page.leader_after(second.term)?;
        wait_for_catalogs(page, "dune", 4)?;

        ask("all-restart")?;
        go_on_after_power_failure(page)?;
        page.leader_after(third.term)?;
        wait_for_catalogs(page, "dune", 5)
    })
}

/// The click and the key arrive in one task of the browser, so the list cannot have been rendered as closed in between.
#[test]
fn a_key_counts_although_the_list_of_questions_has_only_just_closed() -> Result<()> {
    with_page("what-if-at-once", PRESENTED, |page| {
        begin(page)?;
        press(page, "i")?;
        page.wait_for(
            "the list",
            "!!document.activeElement.closest('dialog[open]')",
        )?;
        let both = "document.querySelector('[data-testid=what-if-all-restart]').click();
            document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: ' ', bubbles: true, cancelable: true }))";
        page.session().run(both, &[])?;
        go_on_after_power_failure(page)?;
        page.leader_after(1).map(drop)
    })
}

#[test]
fn the_whole_page_has_buttons_for_the_same() -> Result<()> {
    with_page("what-if-buttons", "#nodes=5&seed=7", |page| {
        let leader = page.leader_after(0)?;

        page.click("own-value")?;
        retype(page, "pizza")?;
        press(page, "Enter")?;
        wait_for_catalogs(page, "pizza", 5)?;
        page.click("more-questions")?;
        page.click("what-if-slow-leader")?;
        page.wait_for_attribute(&format!("node-{}", leader.id), "data-role", "paused")?;
        page.click("new-run")?;
        page.click_in_menu("run-menu", "run-before")?;
        wait_for_catalogs(page, "pizza", 5)
    })
}

#[test]
fn sweep_all_systems_side_by_side_are_in_sight_on_a_small_projector() -> Result<()> {
    with_page("rows-in-sight", "", |page| {
        let lessons = built_in_lessons();
        for lesson in sample(
            2,
            lessons.filter(|lesson| LessonSource::BuiltIn(lesson).is_for_several()),
        ) {
            for view in ["", "&view=present"] {
                page.open(&format!("#scene={}{view}", lesson.name))?;
                wait_for_lanes(page)?;
                press(page, "ArrowRight")?;
                page.wait_for_attribute("side-by-side", "data-covered", "false")?;
                let table = "document.querySelector('.side-by-side > section')";
                let hidden = page
                    .session()
                    .eval(&format!("{table}.scrollHeight - {table}.clientHeight"))?;
                ensure!(
                    hidden == 0,
                    "{}{view}: {hidden} pixels are cut off",
                    lesson.name
                );
            }
        }
        Ok(())
    })
}
