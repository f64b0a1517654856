//! The destination *Teach*.

use anyhow::{Result, ensure};
use glassraft_tests::class_process::ClassProcess;

use crate::live::program;
use crate::page::{with_page, with_real_time_at};

const ELECTION: &str = "[data-testid=class-subject] option[value=an-election]";

/// A static host cannot count votes, so the app names the command that can.
#[test]
fn a_published_copy_offers_everything_but_the_vote() -> Result<()> {
    with_page("teach", "#teach", |page| {
        page.check_accessibility()?;
        ensure!(page.count("open-class")? == 0);
        page.session().click(ELECTION)?;
        page.wait_for_text("class-command", "glassraft class an-election")?;
        page.wait_for(
            "the link to a format",
            "!!document.querySelector('a[href=\"manual/scenes/index.html\"]')",
        )?;
        page.click("lecture-raft-in-15-minutes")?;
        page.wait_for_text("app", "How several computers agree")
    })
}

#[test]
fn the_program_opens_the_chosen_lesson_for_a_class() -> Result<()> {
    let class = ClassProcess::start(program()?, &["a-split-vote"])?;
    with_real_time_at(&class.screen, "teach-class", |page| {
        page.attribute("join", "data-address")?;
        page.click("end-class")?;
        page.attribute("to-teach", "data-testid")?;
        page.go_to("teach")?;
        ensure!(page.count("class-command")? == 0);
        page.session().click(ELECTION)?;
        page.click("open-class")?;
        page.attribute("join", "data-address")?;
        page.wait_for("the lesson", "location.hash.includes('=an-election')")
            .map(drop)
    })
}
