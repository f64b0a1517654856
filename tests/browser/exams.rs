//! Each kind of exam question is answered within three actions from *Exam practice*.

use anyhow::{Context as _, Result, ensure};
use serde_json::json;

use crate::page::{Page, with_page};

const QUESTIONS: &str = include_str!("exams.txt");

const MAX_ACTIONS: usize = 3;

/// Waits for an element, and returns the expression that finds it.
fn find(page: &Page, name: &str) -> Result<String> {
    let element = format!("document.querySelector('[data-testid=\"{name}\"]')");
    page.wait_for(name, &format!("!!{element}"))?;
    Ok(element)
}

fn enter(page: &Page, name: &str, text: &str) -> Result<()> {
    let field = find(page, name)?;
    let script = format!(
        "{field}.focus(); {field}.select(); document.execCommand('insertText', false, arguments[0])"
    );
    page.session().run(&script, &[json!(text)]).map(drop)
}

fn ask(page: &Page, line: &str) -> Result<()> {
    let [typed, actions, place, answer] =
        Vec::from_iter(line.split('|').map(str::trim))[..].try_into()?;
    ensure!(actions.split(", ").count() <= MAX_ACTIONS);
    page.go_to("exam")?;
    if !typed.is_empty() {
        enter(page, "table-text", typed)?;
    }
    for part in actions.split([',', ' ']).filter(|part| !part.is_empty()) {
        find(page, part.split(['=', '#']).next().context("a name")?)?;
        match (part.split_once('='), part.split_once('#')) {
            (Some((field, text)), _) => enter(page, field, text)?,
            (_, Some((menu, choice))) => page
                .session()
                .click(&format!("[data-testid={menu}] option[value={choice}]"))?,
            _ => page.click(part)?,
        }
    }
    let element = find(page, place)?;
    let words = format!("[{element}?.textContent, {element}?.title].join()");
    page.wait_for(answer, &format!("{words}.includes({})", json!(answer)))
        .map(drop)
}

#[test]
fn each_question_is_answered_within_three_actions() -> Result<()> {
    with_page("exam-questions", "#exam", |page| {
        let mut lines = QUESTIONS.lines().filter(|line| !line.starts_with('#'));
        lines.try_for_each(|line| ask(page, line).context(line))
    })
}
