//! Every text can be read at every pause of every lesson, in each view and window: no text lies on another or under a
//! shape, and none is too small.

mod other_screens;

use anyhow::{Context as _, Result, ensure};
use glassraft_lessons::lesson::{BuiltInLesson, Lesson, built_in_lessons};
use glassraft_sample::{is_full, report, seed, shuffled};
use glassraft_webdriver::View;
use serde_json::{Value, json};

use crate::page::{Page, with_page};
use crate::viewports::{PHONE, room};

/// A sample has this many lessons for each window.
const SAMPLED_LESSONS: usize = 2;

const PROJECTOR: View = room("1280x720", 1280, 720);
const WINDOWS: [View; 4] = [
    room("1440x900", 1440, 900),
    PROJECTOR,
    room("1024x768", 1024, 768),
    PHONE,
];

/// The smallest letters anywhere, and while presenting on a screen that is at least as wide as [`PROJECTOR`].
const MIN_FONT_PX: f64 = 11.0;
const MIN_PROJECTED_FONT_PX: f64 = 16.0;

/// What was found in a number of screens, each of which is one view of one pause.
#[derive(Debug, Default)]
struct Findings {
    /// The size of the smallest letters in each screen.
    smallest_px: Vec<f64>,
    collisions: usize,
    faults: Vec<String>,
}

impl Findings {
    fn add(&mut self, screen: &Value) -> Option<()> {
        self.smallest_px.push(screen["smallestPx"].as_f64()?);
        for fault in screen["faults"].as_array()? {
            self.collisions += usize::from(fault["kind"] != "small");
            let address = screen["address"].as_str()?;
            let says = fault["says"].as_str()?;
            self.faults.push(format!("{address}: {says}"));
        }
        Some(())
    }

    fn summary(&self) -> String {
        let smallest = self.smallest_px.iter().copied().fold(f64::MAX, f64::min);
        let screens = self.smallest_px.len();
        let collisions = self.collisions;
        format!("{screens} screens, {collisions} collisions, smallest font {smallest:.1} px")
    }
}

/// Opens the app under the control of `walk.js`.
fn with_walked_page(test: &str, body: impl FnOnce(&Page) -> Result<()>) -> Result<()> {
    with_page(test, "#scene=an-election&pause=1", |page| {
        let scripts = concat!(include_str!("measure.js"), include_str!("walk.js"));
        page.before_each_page(&format!("(() => {{ {scripts} }})()"))?;
        page.open("#nodes=3&seed=1")?;
        body(page)
    })
}

fn measure(
    page: &Page,
    lessons: &[&BuiltInLesson],
    window: View,
    is_presenting: bool,
) -> Result<Findings> {
    page.session().set_size(window)?;
    page.wait_for(window.name, &format!("innerHeight === {}", window.height))?;
    let suffix = if is_presenting { "&view=present" } else { "" };
    let min_font_px = if is_presenting && window.width >= PROJECTOR.width {
        MIN_PROJECTED_FONT_PX
    } else {
        MIN_FONT_PX
    };
    let mut findings = Findings::default();
    for built_in in lessons {
        let parsed = Lesson::parse(built_in.source).map_err(anyhow::Error::msg)?;
        let lesson = json!({
            "name": built_in.name,
            "pauses": parsed.step_count() + parsed.steps_with_question().count(),
            "isTable": parsed.systems().len() > 1,
        });
        let arguments = [lesson, json!(suffix), json!(min_font_px)];
        let mut screens = Value::Null;
        while screens.is_null() {
            screens = page
                .session()
                .run("return legibility.measureLesson(...arguments)", &arguments)
                .context(built_in.name)?;
        }
        for screen in serde_json::from_value::<Vec<Value>>(screens)? {
            findings.add(&screen).context("an incomplete measure")?;
        }
    }
    Ok(findings)
}

fn check_lesson(name: &str, window: View, is_presenting: bool) -> Result<()> {
    let lesson = built_in_lessons().find(|it| it.name == name);
    with_walked_page(&format!("legibility-{name}"), |page| {
        let lessons = [lesson.context("the lesson")?];
        let findings = measure(page, &lessons, window, is_presenting)?;
        ensure!(
            findings.faults.is_empty() && !findings.smallest_px.is_empty(),
            "{findings:#?}"
        );
        Ok(())
    })
}

/// Adds rules to the page's style, to cause a fault on purpose.
fn plant(page: &Page, rules: &str) -> Result<()> {
    let script = "const sheet = new CSSStyleSheet();
        sheet.replaceSync(arguments[0]);
        document.adoptedStyleSheets.push(sheet);";
    page.session().run(script, &[json!(rules)]).map(drop)
}

#[test]
fn the_first_lesson_can_be_read_on_a_projector() -> Result<()> {
    check_lesson("an-election", PROJECTOR, true)
}

/// This lesson has the value “yes” in a low row, where the stripe of its entry must leave room for the “y”.
#[test]
fn values_in_low_rows_can_be_read_on_a_phone() -> Result<()> {
    check_lesson("a-watch-survives-a-crash", PHONE, false)
}

/// The labels of these lessons point at a crashed node, and at a leader whose messages are on their way.
#[test]
fn an_invitation_covers_no_text() -> Result<()> {
    check_lesson("the-leader-dies", PROJECTOR, false)?;
    check_lesson("one-value-then-five-copies", PHONE, false)
}

#[test]
fn a_long_watched_key_fits_its_client_on_a_phone() -> Result<()> {
    check_lesson("what-kubernetes-keeps", PHONE, false)
}

/// At its full width, the client's “waiting …” would reach the first node's role.
#[test]
fn a_condensed_text_is_measured_as_it_is_drawn() -> Result<()> {
    check_lesson("a-node-joins", PHONE, false)
}

#[test]
fn a_text_that_is_condensed_too_far_is_found() -> Result<()> {
    with_walked_page("legibility-condensed", |page| {
        let lesson = built_in_lessons().find(|lesson| lesson.name == "a-node-joins");
        plant(
            page,
            ".client .detail[textLength] { letter-spacing: 0.3em }",
        )?;
        let planted = measure(page, lesson.as_slice(), PHONE, false)?.faults;
        let is_condensed = |fault: &String| fault.contains("is condensed");
        ensure!(
            !planted.is_empty() && planted.iter().all(is_condensed),
            "{planted:#?}"
        );
        Ok(())
    })
}

/// In this window the table is scaled down to fit, which must not make its running text smaller.
#[test]
fn a_scaled_table_of_systems_can_be_read_on_a_projector() -> Result<()> {
    check_lesson("which-system", WINDOWS[0], true)
}

/// The sample deals the lessons out to the windows, so that each window gets different ones.
#[test]
fn sweep_every_text_of_a_lesson_can_be_read() -> Result<()> {
    let all = shuffled(built_in_lessons());
    let seed = seed();
    let count = if is_full() {
        all.len()
    } else {
        SAMPLED_LESSONS
    };
    report(&format!(
        "checks {count} of {} lessons in each window (--seed {seed})",
        all.len()
    ));
    let mut deck = all.into_iter().cycle();
    with_walked_page("legibility", |page| {
        let mut faults = Vec::new();
        for window in WINDOWS {
            for (is_presenting, mode) in [(false, ""), (true, ", presenting")] {
                let lessons: Vec<_> = deck.by_ref().take(count).collect();
                let name = window.name;
                let findings = measure(page, &lessons, window, is_presenting)
                    .with_context(|| format!("seed {seed}, {name}{mode}"))?;
                report(&format!("at {name}{mode}: {}", findings.summary()));
                faults.extend(
                    findings
                        .faults
                        .iter()
                        .map(|fault| format!("{name} {fault}")),
                );
            }
        }
        ensure!(faults.is_empty(), "seed {seed}:\n{}", faults.join("\n"));
        Ok(())
    })
}

/// A measure that overlooked a kind of fault, a pause or a view would pass the test above, too.
#[test]
fn sweep_a_planted_fault_is_found_at_just_its_pause_and_view() -> Result<()> {
    let planted = [
        (5, "sequence", ".name { font-size: 10px }", "of 10.0 px"),
        (2, "logs", "[data-row='2'] { scale: 0.4 }", "has letters of"),
        (
            2,
            "sequence",
            ".label text { letter-spacing: 2em }",
            "overlaps",
        ),
        (
            3,
            "logs",
            ".node circle { r: 150px; fill: red !important }",
            "under a shape",
        ),
        (
            3,
            "cluster",
            ".explanation p { line-height: 0.3 }",
            "overlaps",
        ),
        (
            4,
            "cluster",
            ".head { position: fixed; inset: 0; z-index: 9; height: 100vh; background: red; pointer-events: none }",
            "under a shape",
        ),
    ];
    with_walked_page("legibility-works", |page| {
        let rules = planted.map(|(pause, view, rule, _)| {
            format!(".app:has([data-pause='{pause}']):has([data-picture={view}]) {rule}")
        });
        plant(page, &rules.concat())?;
        let lesson = built_in_lessons().find(|lesson| lesson.name == "an-election");
        let mut faults = measure(page, lesson.as_slice(), WINDOWS[0], false)?.faults;
        for (pause, view, rule, says) in planted {
            let address = format!("&pause={pause}&picture={view}:");
            let own: Vec<_> = faults
                .extract_if(.., |fault| fault.contains(&address))
                .collect();
            let is_found = own.iter().any(|fault| fault.contains(says));
            ensure!(is_found, "{rule} gives {own:#?}");
        }
        ensure!(faults.is_empty(), "these were not planted: {faults:#?}");
        Ok(())
    })
}
