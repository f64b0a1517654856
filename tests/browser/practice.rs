//! Practice with generated questions: answering, watching the real node, and a teacher's votes and sheets.

use std::process::Command;

use anyhow::{Context as _, Result, ensure};
use glassraft_practice::{Input, Kind, Question, QuestionId, Sheet, Value};
use serde_json::json;

use crate::handout::print;
use crate::keyboard::{press, tab_to, wait_for_focus};
use crate::page::{Page, with_page};
use crate::video::output;
use crate::viewports::{PHONE, resize};

fn shown_question(page: &Page) -> Result<Question> {
    let id = page.attribute("exercise", "data-question")?;
    Ok(Question::of(id.parse()?))
}

/// Waits for a question other than this one, and returns it.
fn question_after(page: &Page, before: &Question) -> Result<Question> {
    let shown = "document.querySelector('[data-testid=exercise]').dataset.question";
    page.wait_for(
        "another question",
        &format!("{shown} !== '{}'", before.id()),
    )?;
    shown_question(page)
}

/// The buttons that enter these values.
fn buttons(question: &Question, values: &[Value]) -> Vec<String> {
    let parts = question.parts().iter().zip(values).enumerate();
    let of_part = parts.flat_map(|(number, (part, value))| match (part.input(), value) {
        (Input::Log { start, .. }, Value::Log(log)) => {
            let kept = start.iter().zip(log).take_while(|(a, b)| a == b).count();
            let removed = start[kept..].iter().map(|_| "log-remove".to_owned());
            removed
                .chain(log[kept..].iter().map(|term| format!("log-{term}")))
                .collect()
        }
        (_, Value::Nodes(nodes)) => nodes
            .iter()
            .map(|node| format!("part-{number}-{node}"))
            .collect(),
        _ => vec![format!("part-{number}-{value}")],
    });
    of_part.collect()
}

/// Each kind can be answered on a phone, and the score outlasts a reload, as does the progress of an earlier release.
#[test]
fn a_student_answers_each_kind_on_a_phone() -> Result<()> {
    with_page("practice-phone", "#seed=7", |page| {
        resize(page, PHONE)?;
        let old = r#"localStorage.setItem('glassraft.progress', '{"solved":["two-crashes"]}')"#;
        page.session().run(old, &[])?;
        for kind in Kind::ALL {
            let question = Question::of(QuestionId::new(*kind, 7));
            let id = question.id().to_string();
            page.session()
                .run("location.hash = 'practice=' + arguments[0]", &[json!(id)])?;
            page.wait_for_attribute("exercise", "data-question", &id)?;
            for button in buttons(&question, question.right().values()) {
                page.click(&button)?;
            }
            if *kind == Kind::AppendEntries {
                page.check_accessibility()?;
            }
            page.click("check-answer")?;
            page.wait_for_attribute("feedback", "data-right", "true")?;
            let fits = page
                .session()
                .eval("document.documentElement.scrollWidth <= innerWidth")?;
            ensure!(fits == true, "{id} is wider than the phone");
        }
        let last = shown_question(page)?;
        page.reload()?;
        ensure!(
            shown_question(page)? == last,
            "the address gives another question"
        );
        page.wait_for_text("practice-score", "9 of 9 correct")?;
        page.go_to("exam")?;
        let sum = "[...document.querySelectorAll('[data-testid^=area-] small')].reduce((sum, area) => sum + (parseInt(area.textContent) || 0), 0)";
        page.wait_for("each answer in one area", &format!("{sum} === 9"))?;
        page.go_to("learn")?;
        page.wait_for_attribute("task-two-crashes", "data-state", "done")
    })
}

/// A mistake is explained, played by the real node and marked for review, while the run waits behind the practice.
#[test]
fn a_wrong_answer_by_keyboard_is_explained_and_played() -> Result<()> {
    with_page("practice-keys", "#nodes=3&seed=7", |page| {
        page.go_to("exam")?;
        page.click("open-practice")?;
        let first = shown_question(page)?;
        page.session()
            .click("[data-testid=practice-kind] option[value=vote]")?;
        let question = question_after(page, &first)?;
        let id = question.id();
        let mut values = question.right().values().to_vec();
        values[0] = Value::Flag(values[0] == Value::Flag(false));
        for button in buttons(&question, &values)
            .iter()
            .map(String::as_str)
            .chain(["check-answer"])
        {
            tab_to(page, button)?;
            press(page, "Enter")?;
        }
        wait_for_focus(page, "feedback")?;
        page.wait_for_attribute("feedback", "data-right", "false")?;
        page.wait_for_text("feedback", &question.reasons()[0].rule().to_string())?;
        page.wait_for_text(&format!("rule-{}", id.topic().key()), "to review")?;
        page.check_accessibility()?;

        page.click("watch-node")?;
        page.wait_for_attribute("lesson", "data-arrived", "true")?;
        page.wait_for_attribute("picture", "data-picture", "logs")?;
        press(page, "Escape")?;
        page.wait_for_attribute("feedback", "data-right", "false")?;
        page.click("similar-question")?;
        let similar = question_after(page, &question)?;
        ensure!(
            similar.topic() == id.topic(),
            "{} is not like {id}",
            similar.id()
        );
        press(page, "Escape")?;
        page.wait_for_text("area-vote", "0 of 1 correct")?;
        page.wait_for_text("area-commit", "not tried yet")?;
        page.go_to("cluster")?;
        page.wait_for("the run", "location.hash.startsWith('#nodes=3')")
            .map(drop)
    })
}

/// The printed pages have the questions of the core's sheet, which the command line prints, too.
#[test]
fn a_teacher_asks_the_class_and_prints_variants() -> Result<()> {
    let question = Question::of(QuestionId::new(Kind::AppendEntries, 7));
    with_page(
        "practice-teacher",
        &format!("#practice={}", question.id()),
        |page| {
            let picture = page.attribute("table-figure", "aria-label")?;
            page.click("ask-class")?;
            page.wait_for_attribute("lesson", "data-arrived", "true")?;
            let right = format!("answer-{}", question.poll().right() + 1);
            page.click(&right)?;
            page.wait_for_attribute("table-figure", "aria-label", &picture)?;
            page.click("lesson-next")?;
            page.wait_for_attribute(&right, "data-right", "true")?;
            page.click("leave-lesson")?;

            page.go_to("teach")?;
            page.click("practice-sheet")?;
            let enter = |name: &str, text: &str| {
                let input = format!("[data-testid=sheet-{name}]");
                page.session().run(
                    "document.querySelector(arguments[0]).value = ''",
                    &[json!(input)],
                )?;
                page.session().type_into(&input, text)
            };
            enter("variants", "0")?;
            page.wait_for_text("sheet-problem", "from 1 to 1000")?;
            page.check_accessibility()?;
            for (name, text) in [("variants", "2"), ("questions", "4"), ("seed", "7")] {
                enter(name, text)?;
            }
            page.wait_for_text("sheet-command", "--seed 7 --questions 4 --variants 2")?;
            page.session()
                .run("window.print = () => { window.hasPrinted = true }", &[])?;
            page.click("print-sheet")?;
            page.wait_for("the dialog for printing", "window.hasPrinted === true")?;

            let file = print(page, "practice.pdf", 8.27, 11.69)?;
            let text = String::from_utf8(output(Command::new("pdftotext").arg(&file).arg("-"))?)?;
            let sheet = Sheet::new(7, &[], 4)?;
            let pages: Vec<_> = text.split('\u{c}').collect();
            for (number, place) in [(1, 0), (2, 1)] {
                let variant = sheet.variant(number);
                let key = pages.get(place + 2).context("a key")?;
                ensure!(
                    pages[place].contains(&variant.title().to_string()),
                    "{text}"
                );
                let mut ids = variant.questions().iter().map(|it| it.id().to_string());
                ensure!(ids.all(|id| key.contains(&id)), "variant {number}: {key}");
            }
            Ok(())
        },
    )
}
