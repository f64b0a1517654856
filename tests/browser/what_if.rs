//! The editor for a table of logs, its answers, and the lessons that it opens.

use anyhow::{Result, ensure};

use crate::keyboard::press;
use crate::page::{Page, with_page};
use crate::pause;
use crate::viewports::{PHONE, resize};

const FIELD: &str = "document.querySelector('[data-testid=table-text]')";

/// Replaces the text of the field, key by key.
fn type_table(page: &Page, text: &str) -> Result<()> {
    page.session()
        .run(&format!("{FIELD}.focus(); {FIELD}.select()"), &[])?;
    text.chars()
        .try_for_each(|key| press(page, &key.to_string()))
}

fn wait_for_table(page: &Page, text: &str) -> Result<()> {
    page.wait_for(text, &format!("{FIELD}?.value === '{text}'"))
        .map(drop)
}

/// Typing needs no click on the field, and replaces the previous table.
#[test]
fn a_table_is_typed_straight_into_exam_practice() -> Result<()> {
    with_page("exam-table", "#seed=7", |page| {
        page.go_to("exam")?;
        wait_for_table(page, "")?;
        page.check_accessibility()?;
        let table = "1123 1223 11";
        table
            .chars()
            .try_for_each(|key| press(page, &key.to_string()))?;
        page.wait_for_attribute(
            "table-figure",
            "aria-label",
            "n1: 1 1 2 3; n2: 1 2 2 3; n3: 1 1",
        )?;
        page.wait_for_text("table-headline", "can never reach")?;
        page.click("open-table")?;
        page.wait_for_text("card-reach", "Log Matching")?;
        wait_for_table(page, table)?;

        type_table(page, "12 12 1")?;
        for control in ["table-variants", "variant-changes", "keep-tail"] {
            page.click(control)?;
        }
        page.wait_for_text("table-note", "modified Raft (keep-tail)")?;

        page.go_to("exam")?;
        press(page, "7")?;
        wait_for_table(page, "7")
    })
}

#[test]
fn a_typed_table_is_answered_and_played_while_the_run_waits() -> Result<()> {
    with_page("what-if", "#nodes=3&seed=7", |page| {
        page.leader_after(0)?;
        pause(page)?;
        let run = (page.event()?, page.node_states()?);
        page.go_to("exam")?;
        page.click("open-table")?;
        wait_for_table(page, "1122224 1113 11222 1 112222")?;
        page.wait_for_text(
            "table-headline",
            "Entry 3 of term 2 is on three of five nodes",
        )?;
        page.wait_for_text("card-leaders", "n1, n2 and n5")?;
        page.check_accessibility()?;

        type_table(page, "124 12 12 1 13")?;
        page.wait_for_text("row-5", "n2, n3 and n4 would vote for it")?;
        page.wait_for(
            "the address",
            "location.hash.startsWith('#logs=124+12+12+1+13')",
        )?;
        press(page, "%")?;
        page.wait_for_text("table-remarks", "column 15")?;
        page.wait_for_text("card-survival", "Entry 1.")?;

        // The digit, which would otherwise crash a node, becomes an entry.
        page.click("place-4-1")?;
        page.wait_for_text("table-headline", "Entry 1 of term 1 is certain")?;
        press(page, "ArrowRight")?;
        press(page, "3")?;
        wait_for_table(page, "124 12 12 13 13")?;
        page.click("undo-table")?;
        wait_for_table(page, "124 12 12 1 13%")?;
        page.click("undo-table")?;

        page.click("place-3-3")?;
        page.click("play-example")?;
        page.wait_for_attribute("lesson", "data-arrived", "true")?;
        page.wait_for_text("explanation", "n2 wins term 5")?;
        page.wait_for_attribute("node-2", "data-role", "leader")?;
        page.click("leave-lesson")?;
        page.wait_for_text("card-entry", "Can entry 3 of term 2 be lost?")?;
        page.click("leave-table")?;
        page.go_to("cluster")?;
        page.wait_for(
            "the run",
            "location.hash.startsWith('#nodes=3') || location.hash.startsWith('#run=')",
        )?;
        ensure!(
            run == (page.event()?, page.node_states()?),
            "the run has changed"
        );

        page.go_to("exam")?;
        page.click("open-table")?;
        page.click("start-table")?;
        page.wait_for_attribute("node-1", "data-last", "7")?;
        page.click("variables")?;
        page.wait_for_text("rules-step", "n5: currentTerm 4, votedFor n1, lastIndex 6")?;
        page.click("edit-logs")?;
        page.wait_for_text("card-survival", "Entries 1 and 2.")
    })
}

#[test]
fn a_phone_opens_an_impossible_table_and_votes_on_it() -> Result<()> {
    with_page("what-if-vote", "#seed=7", |page| {
        resize(page, PHONE)?;
        page.open("#logs=1123+1223+11&answers=covered")?;
        page.wait_for_text("table-headline", "What can happen from here?")?;
        page.click("ask-class")?;
        page.wait_for_attribute("table-figure", "aria-label", "1123 1223 11")?;
        page.wait_for_attribute("lesson", "data-arrived", "true")?;
        page.click("answer-2")?;
        page.click("lesson-next")?;
        page.wait_for_attribute("answer-2", "data-right", "true")?;
        page.wait_for(
            "the marks",
            "document.querySelector('.table-figure .offending') !== null",
        )?;
        page.click("lesson-next")?;

        page.click("reveal-reach")?;
        page.wait_for_text("card-reach", "Log Matching")?;
        page.wait_for_attribute("start-table", "disabled", "disabled")?;
        page.click("place-1-0")?;
        page.check_accessibility()?;
        type_table(page, &format!("{0} {0} 1", "1".repeat(32)))?;
        page.wait_for_text("card-reach", "Yes")?;
        page.wait_for(
            "no overflow",
            "document.documentElement.scrollWidth <= innerWidth",
        )
        .map(drop)
    })
}

#[test]
fn a_phone_scrolls_to_the_storyboard_and_goes_back_to_the_editor() -> Result<()> {
    with_page("what-if-back", "#seed=7", |page| {
        resize(page, PHONE)?;
        page.open("#logs=124+12+12+1+13;+n1+leads+term+4&fast-back-up=on")?;
        page.click("show-reach-1")?;
        page.wait_for(
            "the storyboard, with the focus still on the button",
            "document.querySelector('[data-testid=example]').getBoundingClientRect().top < innerHeight / 2 \
             && document.activeElement.dataset.testid === 'show-reach-1'",
        )?;
        for button in ["play-repair", "start-table"] {
            page.click(button)?;
            page.wait_for("another address", "!location.hash.startsWith('#logs=')")?;
            page.session().run("history.back()", &[])?;
            page.wait_for_text("card-repair", "n5 refuses (3,4) and (2,2)")?;
        }
        Ok(())
    })
}

#[test]
fn the_editor_takes_the_variants_of_the_run() -> Result<()> {
    with_page(
        "what-if-variants",
        "#system=raft&nodes=3&seed=7&picture=logs",
        |page| {
            page.command(1, "set no-op on")?;
            page.click("edit-logs")?;
            page.wait_for(
                "the variant",
                "location.hash.startsWith('#logs=') && location.hash.includes('&no-op=on')",
            )
            .map(drop)
        },
    )
}

#[test]
fn a_message_is_handed_to_a_node_of_a_table_and_the_result_is_a_table_again() -> Result<()> {
    with_page(
        "table-hand",
        "#logs=11222+1122+11222;+n1+leads;+n1+snapshot+3",
        |page| {
            page.wait_for_text("card-ranking", "n1 = n3 > n2")?;
            page.check_accessibility()?;
            for control in ["hand-from-table", "hand-deliver", "edit-logs"] {
                page.click(control)?;
            }
            page.wait_for_text("table-legend", "snapshot").map(drop)
        },
    )
}

#[test]
fn timeouts_in_the_field_for_a_table_lead_to_their_answer() -> Result<()> {
    with_page("timing", "#exam", |page| {
        wait_for_table(page, "")?;
        type_table(page, "timeouts 190 160 240 rtt 30")?;
        page.click("time-table")?;
        page.wait_for_text("timing-answer", "n2 becomes leader of term 1 at 190 ms.")?;
        page.wait_for("the times of the diagram", "[...document.querySelectorAll('.sequence .time')].map(time => time.textContent).join() === '0,160,175,190,205'")?;
        page.wait_for(
            "the address",
            "location.hash === '#timing=timeouts+190+160+240;+delay+15'",
        )?;
        page.check_accessibility()?;
        page.click("play-timing")?;
        page.wait_for_attribute("picture", "data-picture", "sequence")?;
        page.session().run("history.back()", &[])?;
        page.wait_for_text("timing-answer", "at 190 ms.").map(drop)
    })
}

#[test]
fn the_user_chooses_between_two_readings() -> Result<()> {
    with_page("readings", "#exam", |page| {
        wait_for_table(page, "")?;
        type_table(page, "1,1,2")?;
        page.click("reading-2")?;
        page.wait_for(
            "the plain notation",
            "document.querySelector('[data-testid=table-text]').value === '1 1 2'",
        )?;
        type_table(page, "n1 crashed; timeouts 150 200; delay 10")?;
        page.click("time-table")?;
        page.wait_for_text("timing-answer", "several readings")?;
        page.check_accessibility()?;
        page.click("reading-2")?;
        page.wait_for_text("timing-answer", "n2 becomes leader")
            .map(drop)
    })
}
