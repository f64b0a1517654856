//! Whole lectures, given with the two keys of a slide remote.

use std::process::Command;

use anyhow::{Context as _, Result, ensure};
use glassraft_lessons::lecture::{Content, Lecture, LectureSource};
use glassraft_lessons::lesson::{Lesson, LessonPlayer, LessonSource};
use glassraft_sample::sample;
use glassraft_webdriver::{Driver, Programs};
use serde_json::json;

use crate::class::{Phone, start};
use crate::handout::print;
use crate::keyboard::{MAX_PRESSES, press, wait_for_focus};
use crate::page::{Page, with_page, with_real_time_at};
use crate::speaker::open_speaker;
use crate::video::output;

const SHORTEST: &str = "raft-in-15-minutes";

/// What the projector shows: the part, the pause, and the slide or the heading with its text. It is `null` on the way to a pause.
const SHOWN: &str = "(() => {
    const { part, pause } = document.querySelector('.presenting')?.dataset ?? {};
    const slide = document.querySelector('.slide');
    const parts = slide ? [slide] : document.querySelectorAll('.step-heading, .sentence, .alone h3, .alone > p');
    const point = [...parts].map(it => it.textContent).join('').replace(/\\n/g, ' ');
    return slide || pause ? `${part} ${slide ? 'slide' : pause}: ${point}` : null;
})()";

fn shown(page: &Page) -> Result<String> {
    Ok(serde_json::from_value(
        page.wait_for("a pause or a slide", SHOWN)?,
    )?)
}

/// Presses a key, and waits until the projector shows these words.
fn turn_to(page: &Page, key: &str, words: &str) -> Result<()> {
    press(page, key)?;
    page.wait_for(words, &format!("{SHOWN}?.includes({})", json!(words)))
        .map(drop)
}

fn open_outline(page: &Page) -> Result<()> {
    press(page, "o")?;
    page.wait_for(
        "the outline",
        "!!document.querySelector('dialog[open] .lecture-outline')",
    )
    .map(drop)
}

/// Presses *Next* through a generated lesson, whose first pause is shown, up to the next part. Returns its pauses.
fn through_generated(page: &Page, part: usize) -> Result<Vec<String>> {
    let mut seen = vec![format!("{part} 1:")];
    loop {
        press(page, "PageDown")?;
        let next_part = format!("{} ", part + 1);
        let onwards = [
            format!("{part} {}:", seen.len() + 1),
            format!("{part} slide:"),
            next_part.clone(),
        ];
        let unseen = json!(Vec::from_iter(
            onwards.iter().filter(|it| !seen.contains(it))
        ));
        let reached = format!("{unseen}.find(it => {SHOWN}?.startsWith(it))");
        let pause: String = serde_json::from_value(page.wait_for(&unseen.to_string(), &reached)?)?;
        if pause == next_part {
            ensure!(
                seen.len() >= 3,
                "a question, its answer and a proof: {seen:?}"
            );
            // The caller turns to the next part itself.
            turn_to(page, "PageUp", &seen[seen.len() - 1])?;
            return Ok(seen);
        }
        seen.push(pause);
    }
}

/// What a lesson has to show as this part, according to a native run of it.
fn points(part: usize, lesson: &LessonSource) -> Result<Vec<String>> {
    let mut player = LessonPlayer::new(Lesson::parse(lesson.text())?)?;
    player.advance(|| false)?;
    let (_, played) = player.into_played();
    let pauses = (1..).zip(played.pauses());
    let headings = pauses.map(|(number, pause)| {
        let step = &played.steps[pause.step];
        let paragraphs = match &step.question {
            Some(question) if pause.answered => question.reveal.text.clone(),
            _ if number == 1 => [&played.intro[..], &step.part.text].concat(),
            _ => step.part.text.clone(),
        };
        let text = Vec::from_iter(paragraphs.iter().map(ToString::to_string)).join(" ");
        format!("{part} {number}: {}{text}", step.heading)
    });
    let takeaway = played
        .remember
        .iter()
        .map(|it| format!("{part} slide: Takeaway{it}"));
    Ok(headings.chain(takeaway).collect())
}

fn give(name: &str) -> Result<()> {
    let lecture = Lecture::parse(LectureSource::built_in(name).context("the lecture")?.text())?;
    with_page(name, "", |page| {
        page.click("play")?;
        page.click_in_menu("time-menu", "full-speed")?;
        page.go_to("teach")?;
        page.click(&format!("lecture-{name}"))?;
        let mut seen = vec![shown(page)?];
        for (number, part) in (1..).zip(lecture.parts()).skip(1) {
            let expected = match &part.content {
                Content::Lesson(lesson) => points(number, lesson)?,
                Content::Slide(slide) => vec![format!("{number} slide: {}", slide.title)],
                Content::Vote(vote) => vec![
                    format!("{number} 1: {}", vote.question),
                    format!("{number} 2: {}{}", vote.question, vote.explanation[0]),
                    format!("{number} slide: Takeaway{}", vote.explanation[0]),
                ],
                _ => {
                    turn_to(page, "PageDown", &format!("{number} 1:"))?;
                    seen.extend(through_generated(page, number)?);
                    continue;
                }
            };
            for point in expected {
                turn_to(page, "PageDown", &point)?;
                seen.push(point);
            }
        }
        page.wait_for(
            "the end",
            "!document.querySelector('[data-testid=key-next]')",
        )?;
        let mut earlier = seen.iter().rev().skip(1);
        earlier.try_for_each(|point| turn_to(page, "PageUp", point))
    })
}

#[test]
fn the_remote_leads_through_15_minutes_and_back() -> Result<()> {
    give(SHORTEST)
}

#[test]
fn sweep_the_remote_leads_through_a_longer_lecture_and_back() -> Result<()> {
    let longer = [
        "raft-in-45-minutes",
        "sections-6-to-8-in-60-minutes",
        "the-raft-paper-in-90-minutes",
    ];
    sample(1, longer).into_iter().try_for_each(give)
}

#[test]
fn a_single_lesson_ends_with_its_takeaway_and_leads_to_the_next() -> Result<()> {
    with_page(
        "remote-lesson",
        "#scene=an-election&pause=99&view=present",
        |page| {
            let last = shown(page)?;
            let takeaway = "a term has at most one leader";
            turn_to(page, "PageDown", takeaway)?;
            page.check_accessibility()?;
            turn_to(page, "PageDown", "1: The leader sends a new entry")?;
            turn_to(page, "PageUp", takeaway)?;
            turn_to(page, "PageUp", &last)
        },
    )
}

#[test]
fn one_key_returns_from_any_improvisation() -> Result<()> {
    with_page(
        "remote-improvise",
        &format!("#lecture={SHORTEST}&part=5&pause=2"),
        |page| {
            let planned = shown(page)?;
            let returns = |key: &str| {
                page.attribute("back-to-lecture", "title")?;
                press(page, key)?;
                page.wait_for(
                    "the planned pause",
                    &format!("{SHOWN} === {}", json!(planned)),
                )
                .map(drop)
            };
            for key in ["3", "n", "x"] {
                press(page, key)?;
                returns("0")?;
            }
            press(page, "n")?;
            press(page, "x")?;
            page.wait_for("the run's address", "!/lecture|view/.test(location.hash)")?;
            page.reload()?;
            press(page, "/")?;
            wait_for_focus(page, "console-input")?;
            returns("F2")?;

            open_outline(page)?;
            page.wait_for_attribute("part-5", "aria-current", "step")?;
            page.check_accessibility()?;
            page.click("part-7")?;
            page.wait_for_text("slide", "Raft in three sentences")?;
            open_outline(page)?;
            page.click("end-lecture")?;
            page.wait_for_attribute("to-teach", "aria-current", "page")?;
            ensure!(page.count("back-to-lecture")? == 0);
            Ok(())
        },
    )
}

/// Without n3, the elections of this lesson never end. `E` and `>` choose stepping, which must not keep the remote either.
#[test]
fn the_remote_alone_leads_back_to_the_lesson() -> Result<()> {
    let lesson = "#scene=an-election&pause=2&view=present";
    with_page("remote-way-back", lesson, |page| {
        let planned = shown(page)?;
        let is_back = format!("{SHOWN} === {}", json!(planned));
        for keys in [&["3"][..], &["3", ">"], &["e"]] {
            for key in keys {
                press(page, key)?;
            }
            page.wait_for("the improvisation", &format!("!({is_back})"))?;
            let mut presses = 0;
            while page.session().eval(&is_back)? != true {
                presses += 1;
                ensure!(presses < MAX_PRESSES, "no way back after {keys:?}");
                press(page, "PageDown")?;
                page.two_frames()?;
            }
        }
        Ok(())
    })
}

#[test]
fn the_start_button_reloads_neither_window_of_a_presentation() -> Result<()> {
    let reloads = |page: &Page, key: &str| {
        let listen =
            "addEventListener('keydown', event => { window.lastKey = event; }, { once: true })";
        page.session().run(listen, &[])?;
        press(page, key)?;
        page.session().eval("!window.lastKey?.defaultPrevented")
    };
    with_page("remote-start", &format!("#lecture={SHORTEST}"), |page| {
        shown(page)?;
        ensure!(reloads(page, "F5")? == false && reloads(page, "Shift+F5")? == false);
        open_speaker(page)?;
        ensure!(reloads(page, "F5")? == false && reloads(page, "Shift+F5")? == false);
        Ok(())
    })
}

fn drop_lecture(page: &Page, text: &str) -> Result<()> {
    let script = "const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([arguments[0]], 'lecture.md'));
        document.querySelector('.app').dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));";
    page.session().run(script, &[json!(text)]).map(drop)
}

#[test]
fn a_dropped_lecture_is_checked_first_and_can_compare_systems() -> Result<()> {
    with_page("remote-own", "", |page| {
        let text = "# Week 6\r\n## Lesson: ok-then-a-crash\r\n## Questions?\r\n";
        drop_lecture(page, &format!("{text}## Change: nothing"))?;
        page.wait_for_text("notice", "Line 4: there is no change")?;
        ensure!(page.count("slide")? == 0);
        drop_lecture(page, text)?;
        page.wait_for_text("slide", "Week 6")?;
        press(page, "ArrowRight")?;
        page.wait_for("the link", "/lecture=1.*part=2/.test(location.hash)")?;
        page.reload()?;
        page.wait_for_attribute("side-by-side", "data-done", "true")?;
        press(page, "ArrowRight")?;
        page.wait_for_attribute("side-by-side", "data-covered", "false")?;
        page.two_frames()?;
        press(page, "ArrowRight")?;
        page.wait_for_text("slide", "Questions?")?;
        press(page, "PageUp")?;
        page.wait_for_attribute("side-by-side", "data-done", "true")?;
        press(page, "PageUp")?;
        page.wait_for_text("slide", "Week 6")
    })
}

#[test]
fn the_speaker_sees_the_notes_what_comes_next_and_the_delay() -> Result<()> {
    with_page("remote-speaker", "", |page| {
        page.go_to("teach")?;
        page.click(&format!("lecture-{SHORTEST}"))?;
        turn_to(page, "PageDown", "Replicated state machines")?;
        ensure!(!shown(page)?.contains("never lie"));
        let projector = open_speaker(page)?;
        let speaker = page.session().window()?;
        page.wait_for_text("lecture-notes", "never lie")?;
        page.wait_for_text("coming-parts", "One value, then five")?;
        page.wait_for_text("punctuality", "On time")?;
        page.session().switch(&projector)?;
        page.session().run(
            "const later = Date.now() + 600_000; Date.now = () => later",
            &[],
        )?;
        page.session().switch(&speaker)?;
        page.wait_for_text("punctuality", "min behind")?;
        page.check_accessibility()?;
        page.click("speaker-clock")?;
        page.wait_for_text("punctuality", "On time")?;
        page.click("jump-to-7")?;
        page.wait_for_text("speaker-end", "the end of the lecture")
    })
}

#[test]
fn the_phones_follow_slides_votes_and_takeaways() -> Result<()> {
    let class = start(SHORTEST)?;
    let driver = Driver::start(&Programs::find()?.chromedriver)?;
    with_real_time_at(&class.screen, "remote-class", |page| {
        let phone = Phone::open(&driver, &class.phones)?;
        page.wait_for_attribute("join", "data-phones", "1")?;
        press(page, "ArrowRight")?;
        page.wait_for_text("slide", "Raft in 15 minutes")?;
        phone.wait_for_words("sentence", "Raft in 15 minutes")?;
        open_outline(page)?;
        page.click("part-6")?;
        phone.wait_for_words("question", "cluster of six")?;
        phone.answer(1)?;
        page.wait_for_attribute("count", "data-answered", "1")?;
        press(page, "PageUp")?;
        phone.wait_for_words("sentence", "only a side with a majority")?;
        // Neither a key too many nor a key behind the code for latecomers costs the votes.
        for key in ["PageDown", "q", "PageUp", "v", "q"] {
            press(page, key)?;
        }
        phone.wait_for_words("question", "cluster of six")?;
        page.wait_for_attribute("count", "data-answered", "1")?;
        press(page, "PageUp")?;
        press(page, "PageUp")?;
        phone.wait_for_words("sentence", "the partition heals")
    })
}

#[test]
fn a_lecture_prints_as_one_handout_without_the_notes() -> Result<()> {
    with_page("remote-handout", "#lecture=raft-in-45-minutes", |page| {
        shown(page)?;
        open_outline(page)?;
        page.click("lecture-handout")?;
        page.wait_for_attribute("handout", "data-ready", "true")?;
        let file = print(page, "lecture.pdf", 8.27, 11.69)?;
        let text = String::from_utf8(output(Command::new("pdftotext").arg(file).arg("-"))?)?;
        let line = Vec::from_iter(text.split_whitespace()).join(" ");
        let mut rest = &*line;
        for words in [
            "Raft in 45 minutes",
            "Two candidates",
            "cluster of six",
            "a rival entry",
            "Can Raft reach",
            "three sentences",
        ] {
            (_, rest) = rest
                .split_once(words)
                .with_context(|| format!("{words} is missing or early: {line}"))?;
        }
        ensure!(!line.contains("never lie"), "the notes are printed");
        Ok(())
    })
}

/// "How much of its log will n1 then commit?" means nothing without the text before it.
#[test]
fn the_projector_shows_what_a_question_refers_to() -> Result<()> {
    with_page(
        "remote-context",
        "#scene=figure-6&pause=2&view=present",
        |page| page.wait_for_text("sentence", "round of heartbeats"),
    )
}

#[test]
fn a_vote_on_a_table_marks_the_winners_and_a_change_says_what_went_wrong() -> Result<()> {
    let text = "# Week 6\n## Vote: Wer kann Leader werden?\n```\n1113 111 1122\n```\n\
        - [ ] n1\n- [x] n1 und n3\n\nn2 is behind both.\n## Change: forget-vote\n";
    with_page("remote-generated", "", |page| {
        drop_lecture(page, text)?;
        page.wait_for_text("slide", "Week 6")?;
        turn_to(page, "PageDown", "2 1: The next election")?;
        let ticks = "document.querySelectorAll('.verdict.wins').length";
        ensure!(page.session().eval(ticks)? == 0, "the answer is given away");
        turn_to(page, "PageDown", "n2 is behind both. A tick")?;
        page.wait_for("two winners", &format!("{ticks} === 2"))?;
        for words in [
            "Takeaway",
            "n2 has voted for n1",
            "3 2:",
            "3 3:",
            "n2 has now voted twice",
        ] {
            turn_to(page, "PageDown", words)?;
        }
        Ok(())
    })
}

#[test]
fn an_experiment_is_a_part_with_a_way_to_its_sliders_and_a_handout() -> Result<()> {
    with_page("remote-experiment", "", |page| {
        drop_lecture(
            page,
            "# Week 6\n## Experiment\n```\nfailover trials=20\n```\n## Questions?\n",
        )?;
        page.wait_for_text("slide", "Week 6")?;
        turn_to(page, "PageDown", "2 1: How long")?;
        page.wait_for_attribute("chart", "data-done", "true")?;
        press(page, ",")?;
        page.wait_for(
            "its page",
            "location.hash.includes('experiment=failover&trials=20')",
        )?;
        turn_to(page, "0", "2 1: How long")?;
        turn_to(page, "PageDown", "Questions?")?;
        open_outline(page)?;
        page.click("lecture-handout")?;
        page.wait_for_attribute("handout", "data-ready", "true")?;
        let printed = "decodeURIComponent(document.querySelector('.booklet img')?.src)";
        page.wait_for(
            "the whole chart",
            &format!("{printed}.includes('data-done=\"true\"')"),
        )
        .map(drop)
    })
}

#[test]
fn the_key_hints_fade_and_an_unknown_key_brings_them_back() -> Result<()> {
    with_page(
        "remote-hints",
        "#scene=an-election&pause=1&view=present",
        |page| {
            let state = "getComputedStyle(document.querySelector('.key-line')).visibility";
            shown(page)?;
            page.wait_for("no hints", &format!("{state} === 'hidden'"))?;
            press(page, "u")?;
            page.wait_for("the hints", &format!("{state} === 'visible'"))
                .map(drop)
        },
    )
}
