//! axe-core searches the page for barriers.

use anyhow::{Context as _, Result, ensure};
use glassraft_sample::{is_full, report};
use serde_json::json;

use crate::lessons::{skip_to, wait_for_pause};
use crate::page::{Page, WINDOW, with_page};
use crate::systems::wait_for_lanes;
use crate::viewports::{LOW, PHONE, resize};

/// The variable in which `cargo xtask test` names the script of axe-core.
const SCRIPT: &str = "GLASSRAFT_AXE";

/// The broken rules, each with its elements. Colours are judged when they have stopped changing.
const FINDINGS: &str = r"
    const ending = document.getAnimations().filter(it => it.effect.getComputedTiming().endTime < Infinity);
    ending.forEach(it => it.finish());
    const { violations } = await axe.run({ resultTypes: ['violations'], preload: false, ...arguments[0] });
    return violations.flatMap(rule => rule.nodes.map(it => `${rule.id}: ${it.target}: ${it.failureSummary}`));";

impl Page {
    /// Fails if axe-core finds anything on the page as it is now, in light or in dark colours. The page is light
    /// afterwards.
    pub(crate) fn check_accessibility(&self) -> Result<()> {
        if self.session().eval("'axe' in window")? == false {
            let file = std::env::var_os(SCRIPT)
                .with_context(|| format!("{SCRIPT} is not set: run `cargo xtask test browser`"))?;
            let script = std::fs::read_to_string(file).context("reading axe-core")?;
            let script = format!("const setTimeout = testClock.realSetTimeout; {script}");
            self.session().run(&script, &[])?;
        }
        // The themes differ only in their colours, so only a full run repeats the other rules.
        let in_dark = if is_full() {
            json!({})
        } else {
            json!({ "runOnly": ["color-contrast", "link-in-text-block"] })
        };
        for (scheme, options) in [("dark", in_dark), ("light", json!({}))] {
            let media =
                json!({ "features": [{ "name": "prefers-color-scheme", "value": scheme }] });
            self.session()
                .developer_tools("Emulation.setEmulatedMedia", &media)?;
            let found = self.session().run(FINDINGS, &[options])?;
            ensure!(
                found == json!([]),
                "axe-core finds, in {scheme} colours: {found:#}"
            );
        }
        Ok(())
    }
}

/// Checks the page on a phone, in a low window, and in the usual one. Outside a full run, these take turns.
fn check_everywhere(page: &Page, turn: usize) -> Result<()> {
    let views = [PHONE, LOW[0], WINDOW];
    let count = if is_full() { views.len() } else { 1 };
    for view in views.into_iter().cycle().skip(turn).take(count) {
        report(&format!("checks its screen {turn} at {}", view.name));
        resize(page, view)?;
        page.check_accessibility().context(view.name)?;
    }
    resize(page, WINDOW)
}

#[test]
fn axe_finds_nothing_in_any_tab() -> Result<()> {
    with_page("axe-tabs", "#nodes=5&seed=7", |page| {
        page.leader_after(0)?;
        page.command(1, "etcdctl put /shelf/4 dune")?;
        crate::pause(page)?;
        check_everywhere(page, 0).context("the console")?;
        for (turn, tab) in (1..).zip(["lab", "tables", "events"]) {
            page.show_tab(&format!("tab-{tab}"))?;
            check_everywhere(page, turn).context(tab)?;
        }
        Ok(())
    })
}

#[test]
fn axe_finds_nothing_in_a_lesson() -> Result<()> {
    with_page("axe-lesson", "#scene=the-leader-dies&pause=5", |page| {
        wait_for_pause(page, 5)?;
        check_everywhere(page, 0).context("at a question")?;
        page.click("answer-1")?;
        skip_to(page, 6)?;
        check_everywhere(page, 1).context("at the end")?;
        page.open("#scene=ok-then-a-crash")?;
        wait_for_lanes(page)?;
        page.click("show-verdicts")?;
        check_everywhere(page, 2).context("side by side")
    })
}

/// A check that finds nothing anywhere would pass the other tests, too.
#[test]
fn axe_finds_a_button_without_a_name() -> Result<()> {
    with_page("axe-works", "", |page| {
        let add = "document.querySelector('main').append(document.createElement('button'))";
        page.session().run(add, &[])?;
        let error = page
            .check_accessibility()
            .err()
            .context("nothing is found")?;
        ensure!(error.to_string().contains("button-name"), "{error}");
        Ok(())
    })
}
