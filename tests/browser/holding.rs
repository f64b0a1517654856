//! A lecture is the same however long the lecturer talks, and a slide remote moves through it by phases.

use anyhow::{Result, ensure};

use crate::keyboard::press;
use crate::page::{Page, with_page};

const PRESENTED: &str = "#nodes=5&seed=7&view=present";

/// The keys of the five-minute demo in `docs/lecture.md`.
const DEMO: [&str; 19] = [
    "e", "PageDown", "PageDown", "PageDown", "PageDown", "PageDown", ">", "l", " ", "r", "c", "c",
    "f", "1", "2", "3", "w", "PageDown", "y",
];

/// A minute, in frames of the tests' clock.
const MINUTE: u32 = 750;

/// Notes each new caption in `captions`.
const NOTE_CAPTIONS: &str = "window.captions = [];
    const note = () => {
        const caption = document.querySelector('[data-testid=sentence]')?.textContent;
        if (caption !== captions.at(-1)) captions.push(caption);
    };
    new MutationObserver(note).observe(document.body, { subtree: true, childList: true, characterData: true })";

fn wait_until_still(page: &Page) -> Result<()> {
    page.two_frames()?;
    let state = "document.querySelector('[data-testid=time-state]').dataset.state";
    page.wait_for("the run to stand still", &format!("{state} !== 'playing'"))
        .map(drop)
}

fn talk(page: &Page, frames: u32) -> Result<()> {
    page.session()
        .run("return testClock.pass(arguments[0])", &[frames.into()])
        .map(drop)
}

/// All captions of the demo, if the lecturer talks for so many frames whenever the run stands still.
fn captions_of_demo(page: &Page, frames: u32) -> Result<Vec<String>> {
    page.open(PRESENTED)?;
    page.wait_for_attribute("time-state", "data-state", "held")?;
    page.session().run(NOTE_CAPTIONS, &[])?;
    for key in DEMO {
        talk(page, frames)?;
        press(page, key)?;
        wait_until_still(page)?;
    }
    Ok(serde_json::from_value(page.session().eval("captions")?)?)
}

#[test]
fn the_demo_has_the_same_captions_however_long_the_lecturer_talks() -> Result<()> {
    with_page("demo", "", |page| {
        let brisk = captions_of_demo(page, 0)?;
        let slow = captions_of_demo(page, MINUTE)?;
        println!("{}", brisk.join("\n"));
        ensure!(brisk == slow, "{brisk:#?}\n{slow:#?}");
        for told in ["now leads the cluster", "restarts with", "healed"] {
            ensure!(
                brisk.iter().any(|caption| caption.contains(told)),
                "{told}: {brisk:#?}"
            );
        }
        Ok(())
    })
}

#[test]
fn the_space_bar_lets_time_pass_after_an_outcome() -> Result<()> {
    with_page("hold", PRESENTED, |page| {
        page.wait_for_attribute("time-state", "data-state", "held")?;
        let event = page.event()?;
        talk(page, 50)?;
        ensure!(page.event()? == event);
        press(page, " ")?;
        talk(page, 50)?;
        ensure!(page.event()? > event && page.attribute("time-state", "data-state")? == "playing");
        Ok(())
    })
}

/// Presses the remote's key until the caption says this, and returns all captions on the way.
fn turn_until(page: &Page, told: &str) -> Result<Vec<String>> {
    let mut captions = Vec::new();
    while captions
        .last()
        .is_none_or(|last: &String| !last.contains(told))
    {
        ensure!(captions.len() < 20, "{captions:#?}");
        press(page, "PageDown")?;
        page.two_frames()?;
        captions.extend(page.text("sentence")?);
    }
    Ok(captions)
}

#[test]
fn a_remote_shows_a_failover_and_the_old_leaders_return_in_ten_presses_and_goes_back() -> Result<()>
{
    with_page("remote-phases", "#view=present", |page| {
        page.wait_for_attribute("time-state", "data-state", "held")?;
        press(page, "f")?;
        press(page, "l")?;
        let mut captions = turn_until(page, "now leads the cluster")?;
        press(page, "r")?;
        captions.extend(turn_until(page, "up to date")?);
        println!("{captions:#?}");
        ensure!(captions.len() <= 10, "{captions:#?}");
        press(page, "PageUp")?;
        page.wait_for_text("sentence", &captions[captions.len() - 2])
    })
}

#[test]
fn escape_never_leaves_the_presenter_mode_and_says_what_does() -> Result<()> {
    with_page("escape-presenting", PRESENTED, |page| {
        page.leader_after(0)?;
        for key in ["i", "Escape", "Escape"] {
            press(page, key)?;
            page.two_frames()?;
        }
        page.wait_for_text("notice", "Press X")?;
        press(page, "x")?;
        page.attribute("run-menu", "data-testid").map(drop)
    })
}

#[test]
fn a_remote_shows_what_comes_of_a_fault_in_a_lesson_before_it_returns_there() -> Result<()> {
    with_page(
        "remote-in-lesson",
        "#scene=the-leader-dies&pause=6&view=present",
        |page| {
            let is_at_pause = "document.querySelector('main').dataset.pause === '6'";
            page.wait_for("the pause", is_at_pause)?;
            press(page, "l")?;
            turn_until(page, "now leads the cluster")?;
            press(page, "PageDown")?;
            page.wait_for("the pause again", is_at_pause).map(drop)
        },
    )
}
