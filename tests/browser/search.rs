//! The search in the header.

use anyhow::{Result, ensure};

use crate::keyboard::{FOCUSED, press};
use crate::one_file;
use crate::page::{Page, dist, with_kept_page, with_page, with_page_at};
use crate::share::IS_KEPT;

const HAS_INDEX: &str =
    "performance.getEntriesByType('resource').some(it => it.name.includes('/search-'))";

fn search(page: &Page, words: &str) -> Result<()> {
    press(page, "Control+k")?;
    page.wait_for_attribute("search-dialog", "data-open", "true")?;
    words
        .chars()
        .try_for_each(|letter| press(page, &letter.to_string()))?;
    page.wait_for_text("search-status", "result")
}

#[test]
fn an_action_can_be_undone_after_a_visit_to_a_lesson() -> Result<()> {
    with_page("search", "#nodes=3&seed=7", |page| {
        let leader = page.leader_after(0)?.id;
        ensure!(page.session().eval(HAS_INDEX)? == false);
        search(page, "crash the leader")?;
        page.check_accessibility()?;
        page.session()
            .click("[data-address='#action=crash-leader']")?;
        page.wait_until_crashed(leader, true)?;
        search(page, "split vote")?;
        page.session().click("[data-address*='=a-split-vote']")?;
        page.wait_for_attribute("app", "data-lesson", "true")?;
        page.click("to-cluster")?;
        page.wait_until_crashed(leader, true)?;
        page.click("undo")?;
        page.wait_until_crashed(leader, false)
    })
}

#[test]
fn looking_up_the_end_of_a_lesson_does_not_finish_it() -> Result<()> {
    let is_finished = "!!localStorage['glassraft.seen']?.includes('why-a-majority')";
    with_page("search-progress", "#search=split+brain", |page| {
        page.wait_for_text("search-status", "result")?;
        page.session().click("[data-address*='=why-a-majority&']")?;
        page.wait_for_attribute("app", "data-lesson", "true")?;
        ensure!(page.session().eval(is_finished)? == false);
        press(page, "ArrowLeft")?;
        let is_begun = "!!localStorage['glassraft.progress']?.includes('why-a-majority')";
        page.wait_for("the lesson to be begun", is_begun).map(drop)
    })
}

/// Both keys arrive within one task, so the app has no chance to draw between them.
#[test]
fn the_shortcut_opens_the_search_again_right_after_escape() -> Result<()> {
    with_page("search-again", "#nodes=3&seed=7", |page| {
        search(page, "quorum")?;
        let both = "const dialog = document.querySelector('[data-testid=search-dialog]');
            const closed = new Promise(done => dialog.addEventListener('close', done));
            dialog.dispatchEvent(new Event('cancel'));
            dialog.close();
            document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'k', ctrlKey: true, bubbles: true }));
            await closed;";
        page.session().run(both, &[])?;
        let is_open = "!!document.querySelector('dialog[open][data-open=true] [data-testid=search-input]:focus')";
        page.wait_for("the search to be open again", is_open)
            .map(drop)
    })
}

#[test]
fn a_question_in_the_console_is_answered_without_a_network() -> Result<()> {
    with_kept_page(&dist(), "search-offline", "#nodes=3&seed=7", |page| {
        page.wait_for("the page to be kept", IS_KEPT)?;
        page.stop_server();
        page.reload()?;
        ensure!(page.command(1, "what is split brain?")?.exit == 127);
        ensure!(page.session().eval(FOCUSED)? == "console-input");
        page.click("console-search")?;
        page.wait_for_text("search-status", "result")?;
        press(page, "ArrowDown")?;
        page.wait_for_attribute("search-input", "aria-activedescendant", "search-row-1")?;
        press(page, "Escape")?;
        page.wait_for_attribute("search-dialog", "data-open", "false")
    })
}

#[test]
fn the_single_file_searches_and_does_without_the_manual() -> Result<()> {
    with_page_at(
        &one_file::address("#search=teach")?,
        "search-one-file",
        |page| {
            page.wait_for_attribute("search-selected", "data-address", "#action=teach")?;
            press(page, "Enter")?;
            page.attribute("teach", "id")?;
            ensure!(page.count("manual-link")? == 0);
            page.click("show-format")?;
            page.wait_for_text("lesson.md", "title:")?;
            press(page, "Escape")?;
            page.wait_for_attribute("lesson.md", "data-open", "false")
        },
    )
}

#[test]
fn escape_closes_the_search_after_the_focus_has_left_it_while_a_command_runs() -> Result<()> {
    with_page("search-without-focus", "", |page| {
        page.leader_after(0)?;
        page.click("step-write")?;
        page.click("search")?;
        page.wait_for_attribute("search-dialog", "data-open", "true")?;
        page.session().run("document.activeElement.blur()", &[])?;
        press(page, "Escape")?;
        page.wait_for_attribute("search-dialog", "data-open", "false")?;
        page.wait_for_text("client", "waiting").map(drop)
    })
}
