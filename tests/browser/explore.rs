//! What can still happen: the exhaustive search, and the point of no return.

use anyhow::{Result, ensure};

use crate::page::with_page;
use crate::viewports::{resize, room};

/// The answer outlasts its lesson, but not an edit of the question.
#[test]
fn a_violation_of_combined_changes_is_found_and_played() -> Result<()> {
    with_page("explore", "#change=forget-vote", |page| {
        page.click("explore-change")?;
        page.click("explore-changes")?;
        page.click("with-keep-commit-index")?;
        page.click("explore-start")?;
        page.wait_for_text("explore-answer", "Election Safety can be violated")?;
        page.wait_for_text("storyboard", "has forgotten its vote")?;
        page.wait_for(
            "the address",
            "location.hash === '#explore&break=forget-vote,keep-commit-index'",
        )?;
        page.check_accessibility()?;

        page.click("play-finding")?;
        page.wait_for_text("modified", "modified Raft")?;
        page.click("leave-lesson")?;
        page.wait_for_text("storyboard", "has forgotten its vote")?;

        page.click("explore-changes")?;
        page.session()
            .type_into("[data-testid=explore-filter]", "two leaders\n")?;
        page.wait_for(
            "a shorter list",
            "document.querySelector('[data-testid=with-keep-tail]') === null",
        )?;
        page.check_accessibility()?;
        page.click("with-forget-vote")?;
        page.wait_for_text("explore-answer", "the search tries every order")?;
        ensure!(page.count("storyboard")? == 0);
        Ok(())
    })
}

/// The page takes clicks during a search that is far too large to end.
#[test]
fn a_search_from_a_table_can_be_cancelled_and_given_a_goal() -> Result<()> {
    with_page("explore-table", "#logs=124+12+12+1+13", |page| {
        page.click("explore-from-table")?;
        page.wait_for_attribute("bound-nodes", "placeholder", "5")?;
        page.click("explore-start")?;
        page.wait_for_text("explore-progress", "States found")?;
        page.click("explore-start")?;
        page.wait_for_text("explore-answer", "You have cancelled")?;

        for (parameters, answer) in [
            ("goal=n3+is+leader&logs=1+-+-", "The goal can be reached"),
            ("goal=rain", "rain"),
            ("terms=1&entries=1&messages=0", "There is no violation in"),
        ] {
            page.open(&format!("#explore&{parameters}"))?;
            page.wait_for_text("explore-answer", "the search tries every order")?;
            page.click("explore-start")?;
            page.wait_for_text("explore-answer", answer)?;
        }
        Ok(())
    })
}

/// The mark goes back to the step before the commit, and says why the write is safe there.
#[test]
fn the_timeline_leads_to_the_point_of_no_return() -> Result<()> {
    with_page("no-return", "#system=raft&nodes=3&seed=7", |page| {
        page.command(1, "until leader")?;
        ensure!(page.count("no-return")? == 0);
        page.command(1, "put shelf dune")?;
        page.wait_for(
            "a placed mark",
            "document.querySelector('[data-testid=no-return]')?.offsetLeft > 0",
        )?;
        page.click("no-return")?;
        page.wait_for_text("no-return-reason", "It is not committed yet.")?;
        page.check_accessibility()
    })
}

/// In this run, each of three leaders commits a write in the middle of its term's bar.
#[test]
fn the_points_of_no_return_cover_no_name_on_the_timeline() -> Result<()> {
    const RUN: &str = "#run=1.569GqQA4AMf_DgcBCwUIMQJrdgNwdXQHc2hlbGYvNARkdW5lB3NoZWxmLzUEZW1tYQdzaGVsZi82B3NvbGFyaXMAIQDe_40vAAB3LH_4AADk7UzNAAAXAAYZAAQWAPYBACxtAAg3ANNgYWTQZGRgZmBgYGLRYGRk1GRiYGYCchg1WIEcZjAHAA&at=500.5770003";
    const COVERED_NAMES: &str = "(() => {
        const middles = [...document.querySelectorAll('[data-testid=no-return]')]
            .map(mark => mark.getBoundingClientRect()).map(box => box.left + box.width / 2);
        const isCovered = box => middles.some(x => box.left < x + 6 && x - 6 < box.right);
        return [...document.querySelectorAll('.ribbon text')]
            .filter(name => isCovered(name.getBoundingClientRect())).map(name => name.textContent).join();
    })()";
    with_page("no-return-names", RUN, |page| {
        // In a narrower window, no leader's name has room beside its mark.
        resize(page, room("laptop", 1440, 900))?;
        page.wait_for(
            "three placed marks",
            "document.querySelectorAll('[data-testid=no-return][style]').length === 3",
        )?;
        page.wait_for_text("ribbon", "n4")?;
        let covered = page.session().eval(COVERED_NAMES)?;
        ensure!(covered == "", "the marks cover {covered}");
        Ok(())
    })
}
