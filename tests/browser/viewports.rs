//! What has to be in sight is in sight, in windows of every size.

use anyhow::{Result, ensure};
use glassraft_lessons::lesson::{Lesson, built_in_lessons};
use glassraft_sample::{report, sample};
use glassraft_webdriver::View;
use serde_json::json;

use crate::keyboard::{press, wait_for_focus};
use crate::languages::{languages, wait_for_language};
use crate::lessons::{lesson, skip_to, wait_for_pause};
use crate::page::{Page, with_page};
use crate::systems::wait_for_lanes;

pub(crate) const fn room(name: &'static str, width: u32, height: u32) -> View {
    View {
        name,
        width,
        height,
        dark: false,
    }
}

pub(crate) const PHONE: View = room("390x844", 390, 844);

/// A small projector, a laptop with a browser's bars, and a phone.
const ROOMS: [View; 3] = [
    room("1280x720", 1280, 720),
    room("1366x630", 1366, 630),
    PHONE,
];

/// A phone sideways, and laptops with a zoom of 150 %, 200 % and 125 %.
pub(crate) const LOW: [View; 4] = [
    room("844x390", 844, 390),
    room("911x420", 911, 420),
    room("720x450", 720, 450),
    room("1093x504", 1093, 504),
];

/// The functions with which a page is measured. Each returns what is wrong.
const MEASURES: &str = include_str!("viewports.js");

/// Changes the window, and waits until the picture has its new size.
pub(crate) fn resize(page: &Page, view: View) -> Result<()> {
    let found = faults(page, view, "[]")?;
    ensure!(found.is_none(), "{found:?}");
    Ok(())
}

/// Changes the window, and returns what an expression with the functions of `viewports.js` finds wrong there.
fn faults(page: &Page, view: View, measure: &str) -> Result<Option<String>> {
    faults_by(page, view, "afterResize", measure)
}

/// Like [`faults`], in every language. Afterwards the page may be in any of them.
fn faults_in_languages(page: &Page, view: View, measure: &str) -> Result<Option<String>> {
    faults_by(page, view, "inAllLanguages", measure)
}

/// Changes the window, and lets a function of `viewports.js` decide when to measure.
fn faults_by(page: &Page, view: View, function: &str, measure: &str) -> Result<Option<String>> {
    page.session().set_size(view)?;
    let View { name, height, .. } = view;
    let found = call(page, &format!("{function}({height}, () => {measure})"))?;
    Ok((!found.is_empty()).then(|| format!("{name}: {}", found.join(", "))))
}

/// What a call of a function of `viewports.js` finds wrong.
fn call(page: &Page, call: &str) -> Result<Vec<String>> {
    let script = format!("{MEASURES}; return {call}");
    Ok(serde_json::from_value(page.session().run(&script, &[])?)?)
}

/// What is wrong with the present pause in any room and language. The explanation may scroll only in a low window, to make room
/// for the reason of a wrong answer, and beneath the picture of a phone.
fn faults_of_pause(page: &Page, is_wrong: bool) -> Result<Vec<String>> {
    let mut found = Vec::new();
    for view in ROOMS {
        found.extend(faults_in_languages(
            page,
            view,
            &format!("pause({is_wrong})"),
        )?);
    }
    for view in LOW {
        found.extend(faults_in_languages(
            page,
            view,
            "[...pause(true), ...low(260)]",
        )?);
    }
    found.extend(call(page, "inEnglish()")?);
    Ok(found)
}

/// The letters of the wrong answers to the question that has just been answered. The one before had `answers`.
fn wrong_letters(page: &Page, answers: usize) -> Result<Vec<&'static str>> {
    let right = page.session().eval(
        "document.querySelector('[data-answered=\"true\"] [data-right=\"true\"]')?.dataset.testid",
    )?;
    let letters = (1..=answers).zip(["a", "b", "c", "d"]);
    let wrong = letters.filter(|(number, _)| right != format!("answer-{number}"));
    Ok(wrong.map(|(_, letter)| letter).collect())
}

/// The number of answers to choose from.
fn open_answers(page: &Page) -> Result<usize> {
    let count = "document.querySelectorAll('[data-answered=\"false\"] button').length";
    Ok(serde_json::from_value(page.session().eval(count)?)?)
}

/// Goes through the lesson that waits at its first pause, and gives every wrong answer.
fn faults_of_lesson(page: &Page, name: &str) -> Result<Vec<String>> {
    let mut found = Vec::new();
    let mut answers = 0;
    for pause in 1..=lesson(page, "pauses")?.parse()? {
        if pause > 1 {
            skip_to(page, pause)?;
        }
        let plain = faults_of_pause(page, false)?;
        found.extend(plain.iter().map(|fault| format!("{name} {pause}, {fault}")));
        for letter in wrong_letters(page, answers)? {
            press(page, "PageUp")?;
            wait_for_pause(page, pause - 1)?;
            press(page, letter)?;
            skip_to(page, pause)?;
            let guess =
                "document.querySelector('[data-right=\"false\"][aria-pressed=\"true\"]') !== null";
            page.wait_for("the wrong guess", guess)?;
            let wrong = faults_of_pause(page, true)?;
            found.extend(
                wrong
                    .iter()
                    .map(|fault| format!("{name} {pause} after {letter}, {fault}")),
            );
        }
        answers = open_answers(page)?;
    }
    Ok(found)
}

/// Opens a lesson at its first pause, without loading the page again.
fn open_at_first_pause(page: &Page, name: &str, title: &str) -> Result<()> {
    let open = format!("location.hash = 'scene={name}&pause=1'");
    page.session().run(&open, &[])?;
    let is_shown = format!(
        "document.querySelector('[data-testid=\"lesson\"]')?.ariaLabel === {}",
        json!(title)
    );
    page.wait_for(name, &is_shown)?;
    wait_for_pause(page, 1)
}

/// A class reads the question, all answers, the explanation and what comes next without scrolling. Who has answered
/// wrongly sees why, and the sentence to remember. It samples every second lesson, so that two tests share the work.
fn check_lessons(first: usize) -> Result<()> {
    with_page(&format!("room-{first}"), "#scene=an-election", |page| {
        let mut found = Vec::new();
        let own = built_in_lessons().skip(first).step_by(2);
        let parsed = own.map(|built_in| {
            (
                built_in.name,
                Lesson::parse(built_in.source).expect("the lesson is valid"),
            )
        });
        for (name, lesson) in sample(1, parsed.filter(|(_, lesson)| lesson.systems().len() == 1)) {
            open_at_first_pause(page, name, lesson.title())?;
            let faults = faults_of_lesson(page, name)?;
            // A full run takes so long that it should not keep its findings until the end.
            report(&format!("has checked {name}, with the faults {faults:?}"));
            found.extend(faults);
        }
        ensure!(found.is_empty(), "{found:#?}");
        Ok(())
    })
}

#[test]
fn sweep_every_pause_of_the_even_lessons_fits_the_room() -> Result<()> {
    check_lessons(0)
}

#[test]
fn sweep_every_pause_of_the_odd_lessons_fits_the_room() -> Result<()> {
    check_lessons(1)
}

/// In a low window, a beginner's text stands beside the picture, and shrinks like any other.
#[test]
fn a_beginners_wrong_answer_leaves_room_for_the_takeaway_in_a_low_window() -> Result<()> {
    with_page(
        "room-low",
        "#scene=a-write-becomes-durable&pause=7",
        |page| {
            wait_for_pause(page, 7)?;
            press(page, "a")?;
            skip_to(page, 8)?;
            let found = faults_in_languages(page, LOW[0], "pause(true)")?;
            ensure!(found.is_none(), "{found:?}");
            Ok(())
        },
    )
}

/// Measures that miss a language or a size would pass the tests above, too.
#[test]
fn sweep_a_fault_is_found_in_just_its_language_and_size() -> Result<()> {
    with_page("room-works", "#scene=an-election&pause=1", |page| {
        wait_for_pause(page, 1)?;
        let tags = languages(page)?;
        let views: Vec<View> = ROOMS.into_iter().chain(LOW).collect();
        // Each size breaks in another language.
        let cases = || views.iter().zip(tags.iter().cycle());
        let rule = |(view, tag): (&View, &String)| {
            let button = format!("[data-testid=lesson-back]:lang({tag})");
            let height = view.height;
            format!("@media (height: {height}px) {{ {button} {{ translate: -200vw }} }}")
        };
        let add = "const sheet = new CSSStyleSheet();
            sheet.replaceSync(arguments[0]);
            document.adoptedStyleSheets = [sheet];";
        let rules: String = cases().map(rule).collect();
        page.session().run(add, &[json!(rules)])?;
        let fault = "[data-testid=\"lesson-back\"] is out of sight";
        let expected: Vec<String> = cases()
            .map(|(view, tag)| format!("{}: {tag}: {fault}", view.name))
            .collect();
        let found = faults_of_pause(page, false)?;
        ensure!(found == expected, "{found:#?}");
        Ok(())
    })
}

/// Opens a lesson for several systems without loading the page again, and waits until all have played it.
fn open_side_by_side(page: &Page, address: &str, language: &str) -> Result<()> {
    let table = "document.querySelector('[data-testid=\"side-by-side\"]')";
    let open = format!("window.tableBefore = {table}; location.hash = arguments[0]");
    page.session().run(&open, &[json!(address)])?;
    page.wait_for(address, &format!("{table} !== window.tableBefore"))?;
    wait_for_language(page, language)?;
    wait_for_lanes(page)
}

/// The page may scroll down, but never sideways, and the verdicts can be asked for without a keyboard.
#[test]
fn sweep_systems_side_by_side_fit_a_low_window_and_a_phone() -> Result<()> {
    with_page("room-systems", "", |page| {
        let mut found = Vec::new();
        let mut names = Vec::new();
        for built_in in built_in_lessons() {
            let parsed = Lesson::parse(built_in.source).map_err(anyhow::Error::msg)?;
            if parsed.systems().len() > 1 {
                names.push(built_in.name);
            }
        }
        for language in sample(1, languages(page)?) {
            for name in &names {
                let address = format!("#scene={name}&lang={language}");
                open_side_by_side(page, &address, &language)?;
                for is_covered in [true, false] {
                    if !is_covered {
                        press(page, "ArrowRight")?;
                    }
                    for view in LOW.into_iter().chain([PHONE]) {
                        let fault = faults(page, view, &format!("systems({is_covered})"))?;
                        found.extend(fault.map(|fault| format!("{address}, {fault}")));
                    }
                }
            }
        }
        ensure!(found.is_empty(), "{found:#?}");
        Ok(())
    })
}

#[test]
fn the_first_view_fits_a_low_window() -> Result<()> {
    with_page("room-first", "#nodes=5&seed=7", |page| {
        page.leader_after(0)?;
        for view in LOW {
            let found = faults_in_languages(page, view, "[...firstView(), ...low(210)]")?;
            ensure!(found.is_none(), "{found:?}");
        }
        Ok(())
    })
}

#[test]
fn who_types_sees_the_view() -> Result<()> {
    with_page("room-typing", "#nodes=5&seed=7", |page| {
        page.leader_after(0)?;
        resize(page, LOW[0])?;
        page.open_console()?;
        page.click("console-help")?;
        wait_for_focus(page, "console-input")?;
        let with_keyboard = room("390x500", 390, 500);
        for view in [PHONE, with_keyboard].into_iter().chain(LOW) {
            let found = faults(page, view, "typing()")?;
            ensure!(found.is_none(), "{found:?}");
        }
        Ok(())
    })
}

/// Six columns are the narrowest of all lessons.
#[test]
fn a_phone_shows_whole_values_and_nodes() -> Result<()> {
    with_page("room-joins", "#scene=a-node-joins&pause=3", |page| {
        for pause in 3..=6 {
            if pause > 3 {
                skip_to(page, pause)?;
            }
            wait_for_pause(page, pause)?;
            let found = faults(page, PHONE, "crowded()")?;
            ensure!(found.is_none(), "pause {pause}: {found:?}");
        }
        Ok(())
    })
}

#[test]
fn a_phone_presents_a_long_sentence_whole() -> Result<()> {
    with_page(
        "room-presenting",
        "#scene=a-lock-outlives-its-holder&pause=5&view=present",
        |page| {
            let sentence = "document.querySelector('[data-testid=\"sentence\"]')?.textContent";
            page.wait_for("a long sentence", &format!("{sentence}?.length > 90"))?;
            let found = faults(page, PHONE, "headline()")?;
            ensure!(found.is_none(), "{found:?}");
            Ok(())
        },
    )
}
