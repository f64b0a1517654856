//! Asking why, by pointer, finger and keyboard.

use anyhow::{Result, ensure};

use crate::dragging::point;
use crate::keyboard::{press, press_until, wait_for_focus};
use crate::page::{Page, with_page};
use crate::viewports::{PHONE, resize, room};

/// Paused, while the client at n1 waits for entry 3: n3 is down, n5 is paused, and the replies of n4 are cut off.
const STUCK: &str =
    "#run=1.pMjcneJlZ2BlY6xgNGQ0B4iDUTOKAQwk2IFEE1MdkASMgZGBgYmZnVWIhZGRAYgA&at=436.2354961";

const ENTRY: &str = "[data-column='1'] .chip[data-index='3']";
const VALUE: &str = "[data-column='2'] .card-row";

/// Whether the whole caption is in its place and uncovered.
const IS_ANSWER_IN_SIGHT: &str = "(() => {
    const sentence = document.querySelector('.sentence'), { left, top, bottom } = sentence.getBoundingClientRect();
    return sentence.contains(document.elementFromPoint(left + 20, top + 10))
        && bottom <= document.querySelector('.headline').getBoundingClientRect().bottom + 1;
})()";

/// Crashes n4 as well, so that entry 3 of [`STUCK`] can no longer be committed without a repair.
fn lose_majority(page: &Page) -> Result<()> {
    page.wait_until_crashed(3, true)?;
    page.click("node-4")?;
    page.wait_until_crashed(4, true)
}

fn wait_for_answer(page: &Page, part: &str) -> Result<()> {
    page.wait_for_text("sentence", part)?;
    ensure!(page.count("close-answer")? == 1, "“{part}” is no answer");
    page.wait_for("the whole answer", IS_ANSWER_IN_SIGHT)
        .map(drop)
}

fn wait_for_no_answer(page: &Page) -> Result<()> {
    let is_closed = "!document.querySelector('.answer-buttons, .node-reason, .asked-about')";
    page.wait_for("the answer to close", is_closed).map(drop)
}

fn click_at(page: &Page, selector: &str) -> Result<()> {
    point(page, "mousePressed", selector)?;
    point(page, "mouseReleased", selector)
}

fn tap(page: &Page, selector: &str) -> Result<()> {
    point(page, "touchStart", selector)?;
    point(page, "touchEnd", selector)
}

#[test]
fn a_click_on_an_entry_gives_each_reason_and_a_repair_that_can_be_undone() -> Result<()> {
    with_page("why-entry", STUCK, |page| {
        lose_majority(page)?;
        let places = "JSON.stringify([...document.querySelectorAll('.node, .chip .box, .wire')].map(it => it.getBBox().y + it.getCTM().f))";
        let before = page.session().eval(places)?;
        page.session().click(ENTRY)?;
        wait_for_answer(page, "Entry 3 is not committed")?;
        wait_for_answer(page, "If you restarted n3 now, entry 3 would be committed.")?;
        page.wait_for_text("reason-3", "is down")?;
        ensure!(
            page.session().eval(places)? == before,
            "the picture has moved"
        );
        ensure!(page.count("mark-card")? == 0);
        page.wait_for_text("event", "n3: is down")?;
        page.check_accessibility()?;

        page.click("repair")?;
        page.wait_until_crashed(3, false)?;
        wait_for_no_answer(page)?;
        ensure!(page.attribute("play", "data-playing")? == "false");
        page.click("undo")?;
        page.wait_until_crashed(3, true)?;

        page.click("client")?;
        wait_for_answer(page, "client")?;
        page.click("close-answer")?;
        wait_for_no_answer(page)
    })
}

#[test]
fn a_late_forecast_leaves_the_reason_in_its_place() -> Result<()> {
    with_page("why-late", "#nodes=9&seed=7", |page| {
        let leader = page.leader_after(0)?;
        let follower = leader.id % 9 + 1;
        page.click(&format!("node-{follower}"))?;
        page.wait_until_crashed(follower, true)?;
        // With two faults, the search needs several copies, and so more than one frame.
        for line in [&format!("cut n{follower}"), "etcdctl put x 1", "sleep 0.5"] {
            ensure!(page.command(leader.id, line)?.exit == 0);
        }
        page.close_drawer()?;
        page.click("why")?;
        page.click("why-1")?;
        let places = "(() => {
            const sentence = document.querySelector('.sentence'), range = new Range(), texts = document.createTreeWalker(sentence, 4);
            while (texts.nextNode() && !texts.currentNode.data.includes('is down'));
            range.setStart(sentence, 0);
            range.setEnd(texts.currentNode, texts.currentNode.data.indexOf('is down'));
            return JSON.stringify(range.getBoundingClientRect());
        })()";
        ensure!(
            page.count("forecast-room")? == 1,
            "the forecast is not late"
        );
        let before = page.session().eval(places)?;
        wait_for_answer(
            page,
            &format!("and healed the network now, n{follower} would catch up."),
        )?;
        ensure!(
            page.session().eval(places)? == before,
            "the reason has moved"
        );
        Ok(())
    })
}

#[test]
fn a_playing_run_waits_for_an_answer_and_plays_on_after_it() -> Result<()> {
    with_page("why-playing", "", |page| {
        page.leader_after(0)?;
        page.session().click(".chip.no-op")?;
        wait_for_answer(page, "Entry 1")?;
        page.wait_for_attribute("play", "data-playing", "false")?;
        press(page, "Escape")?;
        page.wait_for_attribute("play", "data-playing", "true")?;

        page.click("why")?;
        page.click("why-1")?;
        page.wait_for_attribute("play", "data-playing", "false")?;
        press(page, "ArrowLeft")?;
        wait_for_no_answer(page)?;
        ensure!(page.attribute("play", "data-playing")? == "false");
        Ok(())
    })
}

#[test]
fn the_keyboard_reaches_each_question_and_each_repair() -> Result<()> {
    with_page("why-keys", STUCK, |page| {
        lose_majority(page)?;
        press(page, "y")?;
        wait_for_focus(page, "why-1")?;
        page.check_accessibility()?;
        press(page, "2")?;
        wait_for_answer(page, "because")?;
        ensure!(
            page.node(2)?.role == "follower",
            "the digit has crashed a node"
        );
        press(page, "y")?;
        wait_for_focus(page, "why-1")?;
        press(page, "Enter")?;
        page.wait_for_attribute("why-dialog", "data-open", "false")?;
        press_until(page, "Tab", "repair")?;
        press(page, "Enter")?;
        page.wait_until_crashed(3, false)
    })
}

#[test]
fn a_finger_asks_and_repairs_on_a_phone() -> Result<()> {
    with_page("why-touch", STUCK, |page| {
        lose_majority(page)?;
        resize(page, PHONE)?;
        tap(page, ENTRY)?;
        wait_for_answer(page, "Entry 3 is not committed")?;
        tap(page, "[data-testid=repair]")?;
        page.wait_until_crashed(3, false)?;
        tap(page, "[data-testid=why]")?;
        page.wait_for_attribute("why-dialog", "data-open", "true")?;
        tap(page, "[data-testid=why-1]")?;
        wait_for_answer(page, "because")?;
        tap(page, "[data-testid=close-answer]")?;
        wait_for_no_answer(page)
    })
}

#[test]
fn a_presenter_sees_only_the_answer_and_escape_closes_only_that() -> Result<()> {
    with_page("why-presenting", &format!("{STUCK}&view=present"), |page| {
        resize(page, room("1280x720", 1280, 720))?;
        click_at(page, VALUE)?;
        wait_for_answer(page, "because")?;
        ensure!(page.count("own-value")? == 0);
        press(page, "Escape")?;
        wait_for_no_answer(page)?;

        page.click("front-1")?;
        wait_for_answer(page, "Entry 3 is not committed")?;
        press(page, "Escape")?;
        wait_for_no_answer(page)?;
        ensure!(page.count("stop-presenting")? == 1);

        click_at(page, ".ribbon .leaderless .box")?;
        wait_for_answer(page, "no leader")
    })
}

#[test]
fn a_click_on_the_timeline_asks_about_the_past_but_a_drag_only_seeks() -> Result<()> {
    with_page("why-past", STUCK, |page| {
        page.wait_until_crashed(3, true)?;
        point(page, "mousePressed", ".ribbon .leaderless .box")?;
        point(page, "mouseMoved", ".ribbon .electing .box")?;
        point(page, "mouseReleased", ".ribbon .electing .box")?;
        page.wait_for_attribute("node-1", "data-role", "candidate")?;
        wait_for_no_answer(page)?;
        page.click("status-1")?;
        wait_for_answer(page, "n1")?;

        click_at(page, ".ribbon .leaderless .box")?;
        wait_for_answer(page, "no leader")?;

        page.to_live()?;
        page.session()
            .click("[data-column='1'] .chip[data-index='2']")?;
        wait_for_answer(page, "Entry 2 is committed")?;
        page.click("to-cause")?;
        page.wait_until_crashed(3, false)?;
        ensure!(page.node(1)?.commit == 2);
        wait_for_no_answer(page)
    })
}

#[test]
fn a_task_gives_no_answer_away() -> Result<()> {
    with_page("why-task", "#task=two-crashes", |page| {
        page.leader_after(0)?;
        page.wait_for(
            "a disabled button",
            "document.querySelector('[data-testid=why]').disabled",
        )?;
        page.session().click(".chip.no-op")?;
        page.wait_for_attribute("mark-card", "data-explained", "no-op")?;
        wait_for_no_answer(page)
    })
}
