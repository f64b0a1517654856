//! Changing a rule: its verdict and its storyboard, and the lesson, the task, the vote and the cluster that follow.

use anyhow::{Result, ensure};
use glassraft_sample::sample;
use glassraft_world::orders::RuleChange;

use crate::keyboard::press;
use crate::learn::wait_until_in_sight;
use crate::page::with_page;
use crate::viewports::{PHONE, resize};

#[test]
fn a_change_shows_its_harm_and_opens_a_lesson_a_vote_and_a_task() -> Result<()> {
    with_page("change", "#seed=7", |page| {
        page.go_to("exam")?;
        page.click("change-vote-for-longest-log")?;
        page.wait_for_text("verdict", "can violate Leader Completeness")?;
        page.wait_for_text("storyboard", "n1 wins term 3 with the vote of n3")?;
        page.wait_for_text("with-change", "n3 gives n1 its vote")?;
        page.wait_for_text("with-rule", "n3 refuses n1 its vote")?;
        page.check_accessibility()?;

        page.click("change-vote-for-better-log-only")?;
        page.wait_for_text("with-change", "No write has succeeded")?;
        page.wait_for(
            "the address",
            "location.hash === '#change=vote-for-better-log-only'",
        )?;
        page.click("ask-class")?;
        page.wait_for_text("panel", "What is the worst that this change can do?")?;
        press(page, "Escape")?;

        page.click("change-vote-for-any-log")?;
        page.click("play-change")?;
        page.wait_for_text("modified", "modified Raft")?;
        page.click("leave-lesson")?;

        resize(page, PHONE)?;
        page.wait_for_text("verdict", "can violate")?;
        page.check_accessibility()?;
        page.click("find-harm")?;
        page.wait_for_text("panel", "A property is violated")
    })
}

/// Whichever system runs, the list has its rules and every change, and a group of rules opens in sight.
#[test]
fn the_list_offers_every_change() -> Result<()> {
    with_page("all-changes", "", |page| {
        for system in sample(1, ["etcd", "consul", "redis"])
            .into_iter()
            .chain(["raft"])
        {
            page.open(&format!("#system={system}&seed=7"))?;
            page.go_to("exam")?;
            page.click("all-changes")?;
            page.attribute("changes", "class")?;
            ensure!(page.count("rule-group")? == 9, "{system}");
            for change in RuleChange::ALL {
                let name = format!("change-{}", change.name());
                ensure!(page.count(&name)? == 1, "{name} with {system}");
            }
        }
        page.check_accessibility()?;
        page.click("change-commit-on-rejection")?;
        page.wait_for_attribute("change", "data-change", "commit-on-rejection")?;
        wait_until_in_sight(page, "change-commit-on-rejection")?;
        page.session().click("[data-testid=client-rules] summary")?;
        wait_until_in_sight(page, "change-read-by-lease")
    })
}

#[test]
fn changes_are_switched_on_for_a_cluster_and_for_a_table() -> Result<()> {
    with_page("changed-cluster", "#seed=7", |page| {
        page.open("#change=read-by-lease")?;
        page.wait_for_text("verdict", "can violate Linearizability")?;
        page.click("switch-change")?;
        page.wait_for_text("modified", "read-by-lease")?;

        // etcd lacks these two, so the first starts the paper's Raft.
        for name in ["vote-twice", "never-back-up"] {
            let open = format!("location.hash = '#change={name}'");
            page.session().run(&open, &[])?;
            page.wait_for(
                name,
                &format!("!!document.querySelector('[data-change={name}]')"),
            )?;
            page.click("switch-change")?;
            page.wait_for_text("modified", name)?;
        }
        page.wait_for_text("modified", "vote-twice")?;
        page.check_accessibility()?;
        page.click("restore-vote-twice")?;
        page.wait_for(
            "one change",
            "document.querySelectorAll('[data-testid=in-force] li').length === 1",
        )?;

        page.session()
            .run("location.hash = '#change=keep-tail'", &[])?;
        page.click("change-table")?;
        page.wait_for_text("table-note", "modified Raft (keep-tail)")?;
        page.click("start-table")?;
        page.wait_for_text("modified", "keep-tail")
    })
}

#[test]
fn a_projector_covers_the_verdict_and_a_task_offers_nothing_that_it_forbids() -> Result<()> {
    with_page("change-covered", "#seed=7", |page| {
        page.open("#change=forget-vote&view=present")?;
        page.wait_for_text("verdict", "What is the worst")?;
        ensure!(page.count("storyboard")? == 0);
        page.click("cover-verdict")?;
        page.wait_for_text("storyboard", "votedFor n3")?;
        page.wait_for_text("with-change", "Two nodes have led the same term")?;
        press(page, "x")?;
        page.attribute("panel", "class")?;
        page.click("find-harm")?;
        page.wait_for_text("panel", "A property is violated")?;
        ensure!(page.count("leave-manual-mode")? + page.count("try-hand")? == 0);
        Ok(())
    })
}

#[test]
fn a_safe_change_says_when_it_does_harm_and_how_far_it_was_searched() -> Result<()> {
    with_page("change-safe", "#seed=7", |page| {
        page.open("#change=next-index-from-start")?;
        page.wait_for_text("verdict", "can stop all progress")?;
        page.wait_for_text("conditions", "if the log is so long")?;
        page.wait_for_text("searched", "states within these bounds")?;
        page.click("cover-verdict")?;
        page.wait_for_text("verdict", "What is the worst")?;
        ensure!(page.count("conditions")? + page.count("searched")? == 0);
        Ok(())
    })
}

#[test]
fn the_list_begins_with_ten_changes_and_is_filtered_to_those_of_real_projects() -> Result<()> {
    with_page("reported-changes", "#seed=7", |page| {
        page.go_to("exam")?;
        page.click("all-changes")?;
        page.click("only-reported")?;
        page.wait_for_text("change-commit-by-counting", "LogCabin")?;
        ensure!(page.count("instructive")? == 10);
        for change in RuleChange::ALL {
            let listed = page.count(&format!("change-{change}"))?;
            ensure!((listed == 0) == change.reports().is_empty(), "{change}");
        }
        page.click("change-commit-by-counting")?;
        page.wait_for(
            "the link",
            "!!document.querySelector('[data-testid=reports] a[href$=\"logcabin/issues/44\"]')",
        )?;
        page.wait_for_text("change-commit-by-counting", "LogCabin")?;
        page.check_accessibility()
    })
}
