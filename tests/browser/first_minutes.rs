//! A beginner's first ten minutes: the panel, the end of a story, and the first chapter.

use anyhow::{Context as _, Result, ensure};
use glassraft_lessons::lesson::built_in_lessons;
use glassraft_webdriver::VIEWS;

use crate::keyboard::{press, wait_for_focus};
use crate::lessons::wait_for_pause;
use crate::page::{Page, with_page};
use crate::pause;
use crate::viewports::{PHONE, resize, room};

/// The number of lessons in the first chapter.
const FIRST_CHAPTER: usize = 6;

/// The texts of the panel that the edge of a scrolling part cuts through, or that lie beyond the panel.
const CUT_TEXTS: &str = "(() => {
    const panel = document.querySelector('[data-testid=panel]');
    const isCut = element => {
        const own = element.getBoundingClientRect();
        for (let around = element.parentElement; panel.contains(around); around = around.parentElement) {
            const { top, bottom } = around.getBoundingClientRect();
            const clips = around === panel || getComputedStyle(around).overflowY !== 'visible';
            const isWhole = own.top >= top - 1 && own.bottom <= bottom + 1;
            if (clips && !isWhole) return own.bottom > top + 1 || !around.matches('ol') || element.matches('.latest');
        }
        return element.scrollWidth > element.clientWidth + 1;
    };
    return [...panel.querySelectorAll('h2, p, button, .standing li')].filter(it => it.offsetHeight && isCut(it)).map(it => it.textContent);
})()";

/// Whether the line of the current step can be read without scrolling, either in the story or in the first row of the panel.
const SHOWS_CURRENT_STEP: &str = "(() => {
    const end = document.querySelector('.playback').getBoundingClientRect().top;
    const lines = [...document.querySelectorAll('.story [aria-current=step]')];
    const alone = document.querySelector('[data-testid=current-step]');
    const shown = alone?.offsetHeight ? alone : lines.at(-1);
    return !lines.length || lines.some(line => shown.textContent.endsWith(line.textContent)) && shown.getBoundingClientRect().bottom <= end;
})()";

fn ensure_nothing_is_cut(page: &Page) -> Result<()> {
    page.wait_for("whole texts", &format!("{CUT_TEXTS}.length === 0"))
        .map(drop)
        .with_context(|| format!("{:?}", page.session().eval(CUT_TEXTS)))
}

#[test]
fn the_panel_shows_a_whole_step_and_then_where_things_stand() -> Result<()> {
    for view in VIEWS {
        with_page("one-thing", "", |page| {
            resize(page, view)?;
            page.wait_for_text("catalogs", "/shelf/2heidi")?;
            page.click("step-write")?;
            wait_for_focus(page, "step")?;
            page.wait_for_text("story-so-far", "Writing emma on shelf 5")?;
            while page.count("story-end")? == 0 {
                ensure!(page.count("standing")? == 0);
                ensure_nothing_is_cut(page)?;
                page.wait_for("the current step in view", SHOWS_CURRENT_STEP)?;
                let before = page.text("sentence")?.context("the caption")?;
                ensure!(!before.contains('←'), "{before}");
                press(page, "Enter")?;
                page.wait_for(
                    "the next step",
                    &format!("document.querySelector('.sentence').textContent !== {before:?}"),
                )?;
            }
            page.wait_for_text("standing-requests", "emma on shelf 5 via n")?;
            ensure!(page.count("story-so-far")? == 0);
            ensure_nothing_is_cut(page)?;
            wait_for_focus(page, "step")?;
            page.wait_for(
                "a dark Play",
                "document.querySelector('[data-testid=play]').matches('.primary')",
            )?;
            page.click("to-story")?;
            page.wait_for_text("story-so-far", "is committed")?;
            page.click("to-standing")?;
            page.click("play")?;
            page.wait_for_attribute("play", "data-playing", "true")
        })
        .context(view.name)?;
    }
    Ok(())
}

#[test]
fn a_crash_in_a_paused_run_ends_the_notice_that_nothing_changes() -> Result<()> {
    with_page("paused-action", "", |page| {
        let leader = page.leader_after(0)?.id;
        page.set_pace(2)?;
        for button in ["step-write", "skip-to-outcome", "step"] {
            page.click(button)?;
        }
        page.wait_for_attribute("wait-status", "data-state", "nothing-follows")?;
        page.click(&format!("node-{leader}"))?;
        page.wait_for(
            "no hint",
            "document.querySelector('[data-testid=notice-place]') === null",
        )?;
        page.wait_for_attribute("step", "class", "button primary with-icon")?;
        page.click("play")?;
        page.wait_for_text("coming-phases", "Votes")?;
        pause(page)?;
        ensure!(page.count("wait-status")? == 0);
        Ok(())
    })
}

#[test]
fn the_button_and_the_remote_take_the_same_steps() -> Result<()> {
    with_page("next-phase", "", |page| {
        let leader = page.leader_after(0)?.id;
        page.set_pace(2)?;
        pause(page)?;
        page.click(&format!("node-{leader}"))?;
        page.click("step")?;
        page.wait_for_text("sentence", "heartbeats have stopped")?;
        page.click("present")?;
        press(page, "PageDown")?;
        page.wait_for_text("sentence", "election timeout")?;
        press(page, "PageDown")?;
        page.wait_for_text("sentence", "collects votes").map(drop)
    })
}

#[test]
fn the_down_arrow_enters_the_menu_of_reads() -> Result<()> {
    with_page("read-menu", "", |page| {
        page.leader_after(0)?;
        page.click("ask-reads")?;
        for choice in ["ask-read", "ask-own", "ask-reads"] {
            press(page, "ArrowDown")?;
            wait_for_focus(page, choice)?;
        }
        Ok(())
    })
}

#[test]
fn a_learner_crashes_the_node_after_a_guess_and_the_lesson_goes_on() -> Result<()> {
    with_page("invited", "#scene=one-value-then-five-copies", |page| {
        wait_for_pause(page, 1)?;
        ensure!(page.count("invitation")? == 0);
        page.click("answer-1")?;
        page.wait_for_text("invitation", "Click n1 to crash it.")?;
        page.click("node-1")?;
        wait_for_pause(page, 2)?;
        page.wait_for_attribute("lesson", "data-left", "false")?;
        page.wait_for_text("sentence", "nobody can read it")?;
        let shown = page
            .session()
            .eval("document.querySelector('.explanation p:not(.unseen)').textContent")?;
        ensure!(
            shown == "A single computer is a single point of failure.",
            "{shown}"
        );

        page.open("#scene=parts-of-a-cluster&pause=1")?;
        page.wait_for_text("invitation", "Send a write")?;
        page.click("invitation")?;
        wait_for_pause(page, 2)
    })
}

#[test]
fn on_a_phone_all_answers_are_in_sight() -> Result<()> {
    let is_in_view =
        "document.querySelector('[data-testid=answer-3]').getBoundingClientRect().bottom
        <= document.querySelector('.lesson-body').getBoundingClientRect().bottom + 1";
    with_page("first-answers", "", |page| {
        for (name, pause) in [("one-value-then-five-copies", 1), ("parts-of-a-cluster", 6)] {
            page.open(&format!("#scene={name}&pause={pause}"))?;
            wait_for_pause(page, pause)?;
            for view in [
                room("upright", 390, 720),
                room("short", 360, 560),
                room("sideways", 780, 340),
            ] {
                resize(page, view)?;
                page.wait_for(
                    &format!("the last answer of {name}, {}", view.name),
                    is_in_view,
                )?;
            }
        }
        Ok(())
    })
}

#[test]
fn on_a_phone_a_task_begins_with_its_instruction() -> Result<()> {
    let is_in_view = "document.querySelector('.task .order').getBoundingClientRect().bottom
        <= document.querySelector('.playback').getBoundingClientRect().top";
    with_page("task-instruction", "", |page| {
        for (name, view) in [
            ("three-are-enough", room("upright", 390, 720)),
            ("two-crashes", room("short", 360, 560)),
        ] {
            page.open(&format!("#task={name}"))?;
            resize(page, view)?;
            page.wait_for(&format!("the instruction of {name}"), is_in_view)?;
        }
        Ok(())
    })
}

#[test]
fn a_notice_covers_nothing() -> Result<()> {
    let covered = "(() => {
        const own = document.querySelector('[data-testid=notice-place]').getBoundingClientRect();
        const meets = it => it.left < own.right - 1 && own.left < it.right - 1 && it.top < own.bottom - 1 && own.top < it.bottom - 1;
        const others = document.querySelectorAll(
            '.headline, .picture, .thin-timeline, .playback, .key-line, button:not(.notice *, .picture *)');
        const hidden = [...others].filter(it => it.checkVisibility({ visibilityProperty: true }) && meets(it.getBoundingClientRect()));
        return [...hidden.map(it => it.dataset.testid ?? it.className), ...own.bottom > innerHeight ? ['out of sight'] : []];
    })()";
    with_page("notice-place", "", |page| {
        for view in [
            room("laptop", 1366, 650),
            room("phone", 390, 664),
            room("sideways", 844, 390),
        ] {
            for shown in ["", "&view=present"] {
                page.open(&format!("#nodes=5&seed=7&at=1.4000000{shown}"))?;
                resize(page, view)?;
                page.session().eval("location.hash = '#run=damaged'")?;
                page.wait_for_text("notice", "link")?;
                page.wait_for(
                    &format!("a free place, {}{shown}", view.name),
                    &format!("{covered}.length === 0"),
                )?;
            }
        }
        Ok(())
    })
}

#[test]
fn the_first_chapter_ends_with_what_was_learned_only_after_all_its_lessons() -> Result<()> {
    with_page("chapter-end", "#scene=the-leader-dies&pause=6", |page| {
        wait_for_pause(page, 6)?;
        ensure!(
            page.text("lesson-next")?
                .is_some_and(|label| !label.contains("Finish the chapter"))
        );
        for lesson in built_in_lessons().take(FIRST_CHAPTER) {
            page.open(&format!("#scene={}&pause=99", lesson.name))?;
            page.attribute("remember", "class")?;
        }
        page.wait_for_text("lesson-next", "Finish the chapter")?;
        page.click("lesson-next")?;
        page.wait_for_text("chapter-end", "a majority elects a new one")?;
        page.wait_for_text("lesson-next", "Next lesson")?;
        page.check_accessibility()?;
        page.click("try-yourself")?;
        page.wait_for_attribute("to-cluster", "aria-current", "page")
    })
}

#[test]
fn a_click_on_the_node_of_each_kind_of_invitation_does_what_it_says() -> Result<()> {
    with_page("invited-node", "", |page| {
        for (lesson, pause) in [
            ("parts-of-a-cluster", 1),
            ("a-write-becomes-durable", 4),
            ("an-election", 5),
            ("a-stale-read", 2),
        ] {
            page.open(&format!("#scene={lesson}&pause={pause}"))?;
            wait_for_pause(page, pause)?;
            if page.count("answer-1")? > 0 {
                page.click("answer-1")?;
                wait_for_focus(page, "lesson-next")?;
            }
            let node = page.attribute("invitation", "data-node")?;
            page.click(&format!("node-{node}"))?;
            wait_for_pause(page, pause + 1).context(lesson)?;
            wait_for_focus(page, "lesson-next").context(lesson)?;
        }
        Ok(())
    })
}

#[test]
fn a_lesson_keeps_a_wrong_answer_and_an_experiment_over_a_reload() -> Result<()> {
    with_page(
        "lesson-reload",
        "#scene=one-value-then-five-copies&pause=1",
        |page| {
            wait_for_pause(page, 1)?;
            page.click("answer-1")?;
            page.click("lesson-next")?;
            page.wait_for(
                "the next pause's address",
                "location.hash.includes('pause=2')",
            )?;
            page.reload()?;
            page.attribute("comes-back", "class")?;

            // The node that has crashed in the lesson serves its value again.
            page.click("node-1")?;
            page.wait_for_attribute("node-1", "data-role", "leader")?;
            page.reload()?;
            page.wait_for_attribute("lesson", "data-left", "true")?;
            page.wait_for_attribute("node-1", "data-role", "leader")?;
            page.click("lesson-next")?;
            wait_for_pause(page, 2)
        },
    )
}

#[test]
fn on_a_phone_the_picture_keeps_two_fifths_of_the_height_throughout_the_first_chapter() -> Result<()>
{
    let has_room = "(() => {
        const box = name => document.querySelector(`[data-testid=${name}]`).getBoundingClientRect();
        const roles = [...document.querySelectorAll('svg:not(.without-roles) .card-head')];
        return box('picture').height >= 0.4 * innerHeight && box('lesson-back').bottom <= innerHeight
            && roles.every(node => node.querySelector('.detail:not(.of-term)'));
    })()";
    with_page("phone-chapter", "", |page| {
        resize(page, PHONE)?;
        for lesson in built_in_lessons().take(FIRST_CHAPTER) {
            page.open(&format!("#scene={}&pause=1", lesson.name))?;
            wait_for_pause(page, 1)?;
            for number in 2..=page.attribute("lesson", "data-pauses")?.parse()? {
                // A wrong answer needs the most room.
                if page.count("lesson-reveal")? > 0 {
                    page.session()
                        .eval("document.querySelector('[data-testid=answer-2]').click()")?;
                }
                page.click("lesson-next")?;
                page.wait_for_attribute("lesson", "data-pause", &number.to_string())?;
                page.session().eval("document.querySelector('[data-arrived=false] [data-testid=lesson-next]')?.click()")?;
                wait_for_pause(page, number)?;
                page.wait_for(
                    &format!("room in {} at pause {number}", lesson.name),
                    has_room,
                )?;
            }
        }
        Ok(())
    })
}
