//! Lessons on the page: playing, answering, leaving and returning.

use anyhow::{Context as _, Result, ensure};
use serde_json::Value;

use crate::keyboard::press;
use crate::page::{EVENT, Page, with_page};

/// A value of the lesson's panel, for example `pause`.
pub(crate) fn lesson(page: &Page, name: &str) -> Result<String> {
    let expression = format!("document.querySelector('[data-testid=\"lesson\"]')?.dataset.{name}");
    let value = page.session().eval(&expression)?;
    value.as_str().map(str::to_owned).context("no lesson")
}

/// Waits until the lesson waits at a pause, counted from 1.
pub(crate) fn wait_for_pause(page: &Page, pause: usize) -> Result<()> {
    let data = "document.querySelector('[data-testid=\"lesson\"]')?.dataset";
    page.wait_for(
        &format!("the lesson at pause {pause}"),
        &format!(
            "{data}?.pause === '{pause}' && {data}.arrived === 'true' && {data}.left === 'false'"
        ),
    )?;
    Ok(())
}

/// Moves to the next pause without playing. Both keys arrive before the next frame, so the run cannot get there
/// between them.
pub(crate) fn skip_to(page: &Page, pause: usize) -> Result<()> {
    let key = "dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight' }));";
    page.session().run(&key.repeat(2), &[])?;
    wait_for_pause(page, pause)
}

fn count(page: &Page, selector: &str) -> Result<Value> {
    let expression = format!("document.querySelectorAll('{selector}').length");
    page.session().eval(&expression)
}

/// Plays a lesson to its last pause by the space bar.
fn play(topic: &str, name: &str) -> Result<()> {
    with_page(name, "", |page| {
        page.open_lesson(topic, name)?;
        wait_for_pause(page, 1)?;
        let pauses = lesson(page, "pauses")?.parse()?;
        for pause in 1..=pauses {
            wait_for_pause(page, pause)?;
            press(page, " ")?;
        }
        // The last press changes nothing. Without this wait, the page may not have seen it.
        page.two_frames()?;
        wait_for_pause(page, pauses)
    })
}

#[test]
fn an_election_plays_to_its_end() -> Result<()> {
    play("basics", "an-election")
}

#[test]
fn a_stale_read_plays_to_its_end() -> Result<()> {
    play("basics", "a-stale-read")
}

#[test]
fn the_leader_dies_plays_to_its_end() -> Result<()> {
    play("basics", "the-leader-dies")
}

#[test]
fn the_address_holds_a_lesson_from_a_file() -> Result<()> {
    let text =
        "---\ntitle: Mine\n---\n\n## First\n\n```console\nuntil leader\nexpect leader\n```\n";
    let file = std::env::temp_dir().join(format!("glassraft-lesson-{}.md", std::process::id()));
    std::fs::write(&file, text)?;
    let result = with_page("own-lesson", "", |page| {
        page.go_to("teach")?;
        let input = "[data-testid=\"lesson-file\"]";
        page.session()
            .type_into(input, &file.display().to_string())?;
        wait_for_pause(page, 1)?;
        page.wait_for("the address", "location.hash.startsWith('#scene=1.')")?;
        page.reload()?;
        wait_for_pause(page, 1)
    });
    std::fs::remove_file(&file)?;
    result
}

#[test]
fn a_question_is_answered_before_the_run_shows_the_answer() -> Result<()> {
    with_page("question", "#scene=minority-cannot-write&pause=3", |page| {
        wait_for_pause(page, 3)?;
        ensure!(
            count(page, ".question .right")? == 0,
            "the answer is shown at once"
        );
        page.click("answer-2")?;
        page.click("lesson-next")?;
        wait_for_pause(page, 4)?;
        ensure!(
            count(page, ".question .right")? == 1,
            "no answer is marked as right"
        );
        ensure!(
            count(page, ".question .guess")? == 1,
            "the guess is not marked"
        );
        page.click("lesson-back")?;
        wait_for_pause(page, 3)
    })
}

#[test]
fn the_large_button_shows_no_answer_without_a_guess() -> Result<()> {
    with_page(
        "impatient",
        "#scene=minority-cannot-write&pause=3",
        |page| {
            wait_for_pause(page, 3)?;
            page.click("lesson-next")?;
            page.two_frames()?;
            ensure!(lesson(page, "pause")? == "3", "the answer is shown");
            page.click("lesson-reveal")?;
            wait_for_pause(page, 4)
        },
    )
}

#[test]
fn an_action_leaves_the_script_and_a_button_returns() -> Result<()> {
    with_page("left-lesson", "#scene=the-leader-dies&pause=4", |page| {
        wait_for_pause(page, 4)?;
        let event = page.event()?;
        let leader = page.leader_after(0)?;
        page.click(&format!("node-{}", leader.id))?;
        page.wait_until_crashed(leader.id, true)?;
        ensure!(lesson(page, "left")? == "true");
        page.click("lesson-next")?;
        wait_for_pause(page, 4)?;
        page.wait_until_crashed(leader.id, false)?;
        ensure!(page.event()? == event, "the lesson is at another moment");
        Ok(())
    })
}

#[test]
fn the_presenter_mode_has_keys_for_the_class() -> Result<()> {
    with_page("present", "#nodes=5&seed=7", |page| {
        let leader = page.leader_after(0)?;
        page.click("present")?;
        page.wait_for(
            "the presenter mode",
            "document.querySelector('.presenting') !== null",
        )?;
        press(page, "w")?;
        let written = "[...document.querySelectorAll('[data-column]')].every(column => column.textContent.includes('dune'))";
        page.wait_for("a value at every node", written)?;
        let sides = "document.querySelectorAll('[data-testid=\"side\"]').length";
        press(page, "c")?;
        page.wait_for("two sides", &format!("{sides} === 2"))?;
        press(page, "c")?;
        page.wait_for("one network", &format!("{sides} === 0"))?;
        let leader = page.leader_after(leader.term - 1)?;
        press(page, "l")?;
        page.wait_until_crashed(leader.id, true)?;
        press(page, "b")?;
        page.wait_for(
            "a blank screen",
            "document.querySelector('[data-testid=\"blank\"]') !== null",
        )?;
        // Any key ends it.
        press(page, "x")?;
        page.wait_for(
            "the view",
            "document.querySelector('[data-testid=\"blank\"]') === null",
        )?;
        press(page, "x")?;
        page.wait_for(
            "the whole page",
            "document.querySelector('.presenting') === null",
        )?;
        Ok(())
    })
}

#[test]
fn a_link_opens_paused_at_its_moment() -> Result<()> {
    with_page("moment", "#nodes=5&seed=7", |page| {
        page.leader_after(0)?;
        page.command(1, "etcdctl put /shelf/4 dune")?;
        crate::pause(page)?;
        let event = page.event()?;
        let link = page
            .wait_for(
                "a link with the moment",
                "location.hash.includes('&at=') && location.hash",
            )?
            .as_str()
            .context("a link")?
            .to_owned();
        page.open("#nodes=3&seed=1")?;
        page.session()
            .run("localStorage.clear(); sessionStorage.clear()", &[])?;
        page.open(&link)?;
        page.wait_for("the moment", &format!("{EVENT} === '{event}'"))?;
        page.two_frames()?;
        ensure!(page.event()? == event, "the run plays");
        Ok(())
    })
}

#[test]
fn the_first_step_of_the_course_has_few_controls_and_no_unexplained_terms() -> Result<()> {
    with_page("first-step", "#scene=one-value-then-five-copies", |page| {
        wait_for_pause(page, 1)?;
        let controls = page.session().eval(
            "[...document.querySelectorAll('button, a[href], input, select, textarea, summary, [role=button], [role=slider]')]
                .filter(it => it.checkVisibility({ visibilityProperty: true }) && !it.closest('.skip'))
                .map(it => it.textContent)",
        )?;
        ensure!(
            controls.as_array().context("a list")?.len() <= 10,
            "{controls}"
        );
        let drawn = page.session().eval("[...document.querySelectorAll('.picture text, .sentence')].map(it => it.textContent).join(' ')")?.to_string();
        ensure!(drawn.contains("dune"), "{drawn}");
        ensure!(
            !["leader", "term", "Log"]
                .iter()
                .any(|word| drawn.contains(word)),
            "{drawn}"
        );
        Ok(())
    })
}

#[test]
fn a_link_to_a_pause_shows_what_the_client_has_just_been_told() -> Result<()> {
    with_page("pause-reply", "#scene=a-stale-read&pause=3", |page| {
        wait_for_pause(page, 3)?;
        let clients = "[...document.querySelectorAll('[data-testid=client]')]";
        page.wait_for(
            "the stale value",
            &format!("{clients}.some(it => it.textContent.includes('dune'))"),
        )
        .map(drop)
    })
}
