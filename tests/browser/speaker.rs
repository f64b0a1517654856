//! The speaker's window beside the projector's.

use std::time::Instant;

use anyhow::{Result, ensure};
use glassraft_webdriver::{Driver, Programs};

use crate::class::{Phone, start};
use crate::keyboard::{press, retype, wait_for_focus};
use crate::one_file;
use crate::page::{LIMIT, Page, WINDOW, with_page, with_page_at, with_real_time_at};
use crate::rules::{LESSON, MISMATCH};

const AT_QUESTION: &str = "#scene=minority-cannot-write&pause=3&view=present";

/// The copy of the view in the speaker's window.
const PROJECTOR: &str = "document.querySelector('[data-testid=\"projector\"]')?.contentDocument";

/// Waits until this many windows are open, and returns them.
fn wait_for_windows(page: &Page, count: usize) -> Result<Vec<String>> {
    let started = Instant::now();
    loop {
        let windows = page.session().windows()?;
        if windows.len() == count {
            return Ok(windows);
        }
        ensure!(
            started.elapsed() < LIMIT,
            "{} windows are open",
            windows.len()
        );
    }
}

/// Opens the speaker's window, and switches to it. Returns the handle of the projector's window.
pub(crate) fn open_speaker(page: &Page) -> Result<String> {
    let projector = page.session().window()?;
    press(page, "s")?;
    for window in wait_for_windows(page, 2)?
        .iter()
        .filter(|window| **window != projector)
    {
        page.session().switch(window)?;
    }
    page.session().set_view(WINDOW)?;
    page.attribute("speaker", "class")?;
    Ok(projector)
}

fn wait_for_projector(page: &Page, selector: &str, text: &str) -> Result<()> {
    let condition =
        format!("{PROJECTOR}?.querySelector('{selector}')?.textContent.includes('{text}')");
    page.wait_for(&format!("{text} on the projector"), &condition)
        .map(drop)
}

#[test]
fn the_speaker_leads_a_lesson_from_a_file() -> Result<()> {
    with_page_at(&one_file::address(AT_QUESTION)?, "speaker", |page| {
        page.attribute("question", "data-answered")?;
        let projector = open_speaker(page)?;
        page.wait_for_text("speaker-clock", "0:0")?;
        page.wait_for_text("speaker-notes", "appends the entry to its log")?;
        wait_for_projector(page, ".question", "What will the client get?")?;
        // This browser has one screen.
        ensure!(page.attribute("speaker-answer-3", "data-right")? == "false");
        page.click("uncover")?;
        page.wait_for_attribute("speaker-answer-3", "data-right", "true")?;
        page.wait_for_text(
            "speaker-answer-2",
            "A quorum is a majority of all five nodes",
        )?;
        page.wait_for_text("speaker-after", "The majority moves on")?;
        page.wait_for(
            "the styles",
            "getComputedStyle(document.querySelector('.speaker-window')).display === 'grid'",
        )?;
        page.check_accessibility()?;

        press(page, "ArrowRight")?;
        page.wait_for_text("speaker-next", "Skip")?;
        page.click("speaker-next")?;
        wait_for_projector(page, ".answer.right", "A timeout")?;

        press(page, "t")?;
        wait_for_focus(page, "own-value")?;
        retype(page, "pizza")?;
        wait_for_projector(page, "[name=try-put][title$=\"/shelf/4 pizza\"]", "Replace")?;
        press(page, "Escape")?;

        // Closing the window ends neither the lecture nor its clock.
        page.wait_for(
            "some seconds",
            "document.querySelector('.clock b').textContent >= '0:02'",
        )?;
        page.session()
            .run("testClock.realSetTimeout(() => window.close())", &[])?;
        page.session().switch(&projector)?;
        wait_for_windows(page, 1)?;
        press(page, "PageUp")?;
        page.wait_for_attribute("question", "data-answered", "false")?;
        open_speaker(page)?;
        let clock = page.text("speaker-clock")?.unwrap_or_default();
        ensure!(clock.as_str() >= "0:02", "{clock}");

        page.session().switch(&projector)?;
        page.reload()?;
        wait_for_windows(page, 1).map(drop)
    })
}

#[test]
fn the_view_says_that_the_window_is_blocked() -> Result<()> {
    with_page("speaker-blocked", AT_QUESTION, |page| {
        page.session().run(
            "window.allowed = window.open; window.open = () => null",
            &[],
        )?;
        press(page, "s")?;
        page.wait_for_text("notice", "blocked")?;
        page.session().run("window.open = window.allowed", &[])?;
        open_speaker(page).map(drop)
    })
}

#[test]
fn the_speaker_sees_the_votes_of_three_phones_before_the_class() -> Result<()> {
    let class = start("minority-cannot-write")?;
    let driver = Driver::start(&Programs::find()?.chromedriver)?;
    with_real_time_at(&class.screen, "speaker-class", |page| {
        let opened = [(); 3].map(|()| Phone::open(&driver, &class.phones));
        let phones = opened.into_iter().collect::<Result<Vec<_>>>()?;
        page.wait_for_attribute("join", "data-phones", "3")?;
        page.session().run(
            "Object.defineProperty(screen, 'isExtended', { value: true })",
            &[],
        )?;
        open_speaker(page)?;
        let next = |label: &str| {
            page.wait_for_text("speaker-next", label)?;
            press(page, "ArrowRight")
        };
        next("Start")?;
        for _ in 0..3 {
            press(page, "+")?;
        }
        next("Next")?;
        page.wait_for_attribute("speaker-notes", "data-step", "2")?;
        next("Next")?;

        for (phone, answer) in phones.iter().zip([1, 3, 3]) {
            phone.answer(answer)?;
        }
        page.wait_for_attribute("speaker-answer-3", "data-votes", "2")?;
        page.wait_for_text("speaker-note", "Convince your neighbour")?;
        wait_for_projector(page, ".count:not(svg *)", "3 of 3 answered")?;
        let shown = page.session().eval(&format!(
            "{PROJECTOR}.querySelectorAll('.choices .votes').length"
        ))?;
        ensure!(shown == 0, "the class sees the votes");
        next("Close voting")?;
        wait_for_projector(page, ".ask-head", "Convince your neighbour")?;
        for phone in &phones {
            phone.answer_again(3)?;
        }
        page.wait_for_attribute("speaker-answer-3", "data-votes", "3")?;
        next("Show what happens")?;
        next("Next")?;
        page.wait_for_attribute("speaker-notes", "data-step", "4")?;
        next("Next")?;

        for phone in &phones {
            phone.answer(2)?;
        }
        page.wait_for_attribute("speaker-answer-2", "data-votes", "3")?;
        page.wait_for_text("speaker-note", "Are you right?")?;
        next("Close voting")?;
        next("Show what happens")?;
        page.wait_for_text("speaker-note", "Takeaway")?;
        page.wait_for_text("speaker-after", "only a side with a majority")
    })
}

#[test]
fn the_speaker_knows_the_verdicts_on_systems_side_by_side() -> Result<()> {
    with_page(
        "speaker-systems",
        "#scene=ok-then-a-crash&view=present",
        |page| {
            open_speaker(page)?;
            page.wait_for_text("speaker-notes", "Which system")?;
            page.click("uncover")?;
            let right = "document.querySelector('[data-right=\"true\"] .text')?.textContent";
            page.wait_for(
                "the system that fails",
                &format!("{right}?.startsWith('Redis')"),
            )?;
            page.click("speaker-next")?;
            page.wait_for(
                "the verdicts",
                &format!("{PROJECTOR}.querySelector('[data-covered=\"false\"]') !== null"),
            )?;
            page.wait_for_text("speaker-end", "the end")
        },
    )
}

#[test]
fn the_speaker_sees_the_rules_unless_a_question_is_open() -> Result<()> {
    with_page(
        "speaker-rules",
        &format!("{LESSON}&pause=3&view=present"),
        |page| {
            page.wait_for_text("rule-line", MISMATCH)?;
            open_speaker(page)?;
            page.wait_for_text("rules-step", MISMATCH)?;
            wait_for_projector(page, ".rule-line", MISMATCH)?;
            page.check_accessibility()?;
            press(page, "PageUp")?;
            wait_for_projector(page, ".question", "It deletes entry 6")?;
            ensure!(page.count("rules-step")? == 0);
            Ok(())
        },
    )
}
