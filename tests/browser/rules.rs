//! The rules in the panel beside the picture, and the line with the deciding rule.

use anyhow::{Result, ensure};

use crate::lessons::{skip_to, wait_for_pause};
use crate::page::{Page, with_page};

pub(crate) const LESSON: &str = "#scene=a-log-is-repaired";

/// The comparison that fails at the first rejection of that lesson.
pub(crate) const MISMATCH: &str = "log[6].term 3 ≠ prevLogTerm 4";

fn open_all_rules(page: &Page) -> Result<()> {
    let script =
        "document.querySelectorAll('[data-testid=\"rule-group\"]').forEach(it => it.open = true)";
    page.session().run(script, &[]).map(drop)
}

/// The panel explains a rejection with its values, but shows no step while the lesson asks about it.
#[test]
fn the_rules_explain_a_step_once_the_question_is_answered() -> Result<()> {
    with_page("rules", &format!("{LESSON}&pause=2"), |page| {
        wait_for_pause(page, 2)?;
        let open = "document.querySelector('[data-testid=\"rules-on-request\"] summary').click()";
        page.session().run(open, &[])?;
        page.wait_for_text("rules-step", "hidden until the question")?;
        ensure!(page.count("rule-group")? == 9, "all rules can be read");
        skip_to(page, 3)?;
        page.wait_for_attribute("rules-step", "data-rule", "log_match")?;
        page.wait_for_text("rules-step", MISMATCH)?;
        page.wait_for_text("rule-note", "hint")?;
        page.wait_for_text(
            "sentence",
            "The consistency check fails because the terms differ",
        )?;
        open_all_rules(page)?;
        page.check_accessibility()?;

        page.open(&format!("{LESSON}&pause=2&view=present"))?;
        let is_asked = "document.body.textContent.includes('It deletes entry 6')";
        page.wait_for("the question", is_asked)?;
        ensure!(
            page.text("rule-line")?.as_deref() == Some(""),
            "the line gives nothing away"
        );
        page.open(&format!("{LESSON}&pause=3&view=present"))?;
        page.wait_for_text("rule-line", MISMATCH)?;
        page.check_accessibility()
    })
}

/// A frame has the line below the Logs view, and without a lesson a button that opens the panel.
#[test]
fn an_embedded_page_shows_the_rules() -> Result<()> {
    with_page(
        "rules-embedded",
        &format!("{LESSON}&pause=3&view=embed"),
        |page| {
            page.wait_for_text("rule-line", MISMATCH)?;
            page.click("back")?;
            wait_for_pause(page, 2)?;
            ensure!(
                page.text("rule-line")?.as_deref() == Some(""),
                "a question is open"
            );
            page.open("#nodes=3&seed=7&view=embed")?;
            page.click("show-rules")?;
            page.wait_for_attribute("show-rules", "aria-expanded", "true")?;
            ensure!(page.count("rule-group")? == 9, "all rules can be read");
            page.click("play")?;
            page.check_accessibility()
        },
    )
}
