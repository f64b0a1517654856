//! The path: going on where one stopped, questions that come back, and the test.

use anyhow::{Result, ensure};
use glassraft_lessons::lesson::built_in_lessons;
use serde_json::{Value, json};

use crate::keyboard::press;
use crate::lessons::wait_for_pause;
use crate::page::{Page, with_page};
use crate::viewports::{PHONE, resize};

/// Adds the days that a test has let pass to the browser's calendar.
const CALENDAR: &str = "Date = class extends Date {
    constructor(...given) {
        super(...(given.length ? given : [Date.now() + 86400000 * Number(localStorage.days ?? 0)]));
    }
}";

/// Opens the path as a new visit, some days after the first.
fn visit(page: &Page, day: u32) -> Result<()> {
    page.session()
        .run("localStorage.days = arguments[0]", &[json!(day)])?;
    page.open(&format!("#nodes=5&seed={day}"))?;
    page.reload()?;
    page.go_to("learn")?;
    page.attribute("continue", "data-item").map(drop)
}

/// Shows the present pause of a lesson, without waiting for the run to play there.
fn arrive_at(page: &Page, pause: usize) -> Result<()> {
    page.wait_for_attribute("lesson", "data-pause", &pause.to_string())?;
    let skip = "const lesson = document.querySelector('[data-testid=\"lesson\"]');
        if (lesson.dataset.arrived === 'false') lesson.querySelector('[data-testid=\"lesson-next\"]').click()";
    page.session().run(skip, &[])?;
    wait_for_pause(page, pause)
}

/// Shows the question of a quiz, or its answer, without waiting for the run to play there.
pub(crate) fn arrive_in(page: &Page, state: &str) -> Result<()> {
    let skip = format!(
        "(() => {{
            const quiz = document.querySelector('[data-testid=\"quiz\"]');
            if (quiz?.dataset.state === 'Playing') quiz.querySelector('[data-testid=\"quiz-next\"]').click();
            return quiz?.dataset.state === '{state}';
        }})()"
    );
    page.wait_for(state, &skip).map(drop)
}

/// Answers the question of a quiz by keyboard. Returns whether the page takes the answer for right.
pub(crate) fn answer(page: &Page, letter: &str) -> Result<bool> {
    arrive_in(page, "Open")?;
    press(page, letter)?;
    press(page, "ArrowRight")?;
    arrive_in(page, "Answered")?;
    let is_right = "document.querySelector('[data-right=\"true\"]').ariaPressed === 'true'";
    Ok(page.session().eval(is_right)? == true)
}

/// The letter of the answer with this text. A quiz shuffles the answers.
fn letter_of(page: &Page, text: &Value) -> Result<String> {
    let find = "const all = [...document.querySelectorAll('[data-testid=\"question\"] .text')];
        return 'abcd'[all.findIndex(it => it.textContent === arguments[0])]";
    Ok(serde_json::from_value(
        page.session().run(find, std::slice::from_ref(text))?,
    )?)
}

#[test]
fn a_lesson_goes_on_where_it_was_left_and_then_the_next_one_begins() -> Result<()> {
    with_page("path", "", |page| {
        page.go_to("learn")?;
        page.wait_for_attribute("continue", "data-item", "one-value-then-five-copies")?;
        ensure!(page.count("test-yourself")? == 0, "a test before a lesson");

        page.click("lesson-the-leader-dies")?;
        arrive_at(page, 1)?;
        page.click("lesson-next")?;
        arrive_at(page, 2)?;
        visit(page, 0)?;
        page.wait_for_attribute("continue", "data-item", "the-leader-dies")?;
        page.wait_for_attribute("lesson-the-leader-dies", "data-state", "begun")?;
        page.check_accessibility()?;
        page.click("continue")?;
        wait_for_pause(page, 2)?;

        page.open("#scene=the-leader-dies&pause=6")?;
        wait_for_pause(page, 6)?;
        visit(page, 0)?;
        page.wait_for_attribute("continue", "data-item", "a-slow-follower")?;
        page.wait_for_attribute("lesson-the-leader-dies", "data-state", "done")
    })
}

#[test]
fn a_wrong_answer_comes_back_on_another_run_until_it_was_right_twice() -> Result<()> {
    with_page("again", "#scene=the-leader-dies&pause=2", |page| {
        page.before_each_page(CALENDAR)?;
        wait_for_pause(page, 2)?;
        let seed = page.attribute("app", "data-seed")?;
        press(page, "a")?;
        press(page, "ArrowRight")?;
        arrive_at(page, 3)?;
        ensure!(page.count("comes-back")? == 1, "it is not announced");
        let right = page
            .session()
            .eval("document.querySelector('[data-right=\"true\"] .text').textContent")?;
        visit(page, 0)?;
        ensure!(page.count("questions-again")? == 0, "asked on the same day");
        for day in [1, 3] {
            visit(page, day)?;
            page.click("questions-again")?;
            arrive_in(page, "Open")?;
            ensure!(page.attribute("quiz", "data-lesson")? == "the-leader-dies");
            ensure!(page.attribute("quiz", "data-step")? == "2");
            ensure!(page.attribute("app", "data-seed")? != seed, "the same run");
            // Nothing reveals the answer without a guess.
            page.click("quiz-next")?;
            press(page, "ArrowRight")?;
            page.two_frames()?;
            ensure!(page.attribute("quiz", "data-state")? == "Open");
            ensure!(answer(page, &letter_of(page, &right)?)?, "day {day}");
            page.click("quiz-next")?;
            page.wait_for_attribute("quiz-result", "data-right", "1")?;
            page.click("quiz-close")?;
            page.attribute("continue", "data-item")?;
            ensure!(page.count("questions-again")? == 0, "twice on day {day}");
        }
        visit(page, 9)?;
        ensure!(page.count("questions-again")? == 0, "it is still asked");
        Ok(())
    })
}

/// The lessons were finished with the released version, which stored only their names.
#[test]
fn a_test_asks_a_dozen_questions_and_leads_from_each_mistake_to_its_lesson() -> Result<()> {
    with_page("test-yourself", "", |page| {
        let seen: Vec<&str> = built_in_lessons().take(14).map(|it| it.name).collect();
        let store = "localStorage['glassraft.seen'] = arguments[0].join('\\n') + '\\n'";
        page.session().run(store, &[json!(seen)])?;
        visit(page, 0)?;
        page.click("test-yourself")?;
        let mut asked = Vec::new();
        let mut wrong = Vec::new();
        for number in 1..=12 {
            page.wait_for_attribute("quiz", "data-number", &number.to_string())?;
            let lesson = page.attribute("quiz", "data-lesson")?;
            ensure!(
                seen.contains(&&*lesson) && !asked.contains(&lesson),
                "{lesson} after {asked:?}"
            );
            let is_right = answer(page, "a")?;
            ensure!(page.count("remember")? == u64::from(!is_right), "{lesson}");
            wrong.extend((!is_right).then(|| lesson.clone()));
            asked.push(lesson);
            press(page, "ArrowRight")?;
        }
        page.wait_for_attribute("quiz-result", "data-wrong", &wrong.len().to_string())?;
        page.check_accessibility()?;
        for lesson in &wrong {
            ensure!(page.count(&format!("lesson-{lesson}"))? == 1, "{lesson}");
        }
        // The result is still there after a look at a lesson.
        page.click(&format!("lesson-{}", wrong[0]))?;
        arrive_at(page, 1)?;
        page.go_to("learn")?;
        page.wait_for_attribute("quiz-result", "data-wrong", &wrong.len().to_string())
    })
}

#[test]
fn the_last_lesson_of_a_topic_leads_back_to_the_path() -> Result<()> {
    with_page("to-path", "", |page| {
        page.open("#scene=break-forget-leases&pause=99")?;
        page.wait_for_attribute("lesson", "data-arrived", "true")?;
        page.click("lesson-next")?;
        page.attribute("continue", "data-item").map(drop)
    })
}

#[test]
fn what_two_tabs_have_finished_is_joined() -> Result<()> {
    with_page("two-tabs", "#scene=a-stale-read&pause=99", |page| {
        page.wait_for_attribute("lesson", "data-arrived", "true")?;
        // Another tab has finished a lesson meanwhile.
        let other = "localStorage['glassraft.seen'] += 'a-timeout-is-not-a-no\\n'";
        page.session().run(other, &[])?;
        page.session().run(
            "location.hash = 'scene=two-transactions-race&pause=99'",
            &[],
        )?;
        page.wait_for(
            "the second lesson",
            "localStorage['glassraft.seen'].includes('race')",
        )?;
        page.click("leave-lesson")?;
        page.go_to("learn")?;
        for lesson in [
            "a-stale-read",
            "a-timeout-is-not-a-no",
            "two-transactions-race",
        ] {
            page.wait_for_attribute(&format!("lesson-{lesson}"), "data-state", "done")?;
        }
        Ok(())
    })
}

/// Waits until an element lies within the window, and nothing covers its lower edge.
pub(crate) fn wait_until_in_sight(page: &Page, name: &str) -> Result<()> {
    let condition = format!(
        "[...document.querySelectorAll('[data-testid={name}]')].some(element => {{
            const {{ top, bottom, left, right }} = element.getBoundingClientRect();
            return top >= 0 && element.contains(document.elementFromPoint((left + right) / 2, bottom - 2));
        }})"
    );
    page.wait_for(&format!("{name} in sight"), &condition)
        .map(drop)
}

#[test]
fn on_a_phone_the_course_starts_without_scrolling() -> Result<()> {
    with_page("path-phone", "", |page| {
        resize(page, PHONE)?;
        wait_until_in_sight(page, "start-here")?;
        page.go_to("learn")?;
        wait_until_in_sight(page, "continue")?;
        page.click("continue")?;
        arrive_at(page, 1)
    })
}

/// The lessons that break a rule stand with the other changes, and all others on the path.
#[test]
fn each_lesson_has_one_place() -> Result<()> {
    with_page("lesson-places", "#learn", |page| {
        let lists = |breaks_rule: bool| {
            built_in_lessons().try_for_each(|lesson| {
                let expected = u64::from(lesson.name.starts_with("break-") == breaks_rule);
                let name = format!("lesson-{}", lesson.name);
                ensure!(page.count(&name)? == expected, "{name}");
                Ok(())
            })
        };
        lists(false)?;
        page.go_to("exam")?;
        page.click("all-changes")?;
        wait_until_in_sight(page, "topic-rules")?;
        lists(true)
    })
}
