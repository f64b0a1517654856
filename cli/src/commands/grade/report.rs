//! The grades as a table, as JSON, and in the XML of `JUnit`, which build servers and learning platforms read.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::time::Duration;

use glassraft_base::shorten;
use quick_xml::Writer;
use quick_xml::events::{BytesDecl, BytesText, Event};
use serde_json::{Value, json};

use super::exercise::{Exercise, Mark, Played};

/// The longest failure in a line of the table.
const MAX_CHARS: usize = 130;

/// The results of a program, in the order of the exercises.
pub(super) struct Graded {
    pub(super) name: String,
    pub(super) results: Vec<Played>,
}

impl Graded {
    pub(super) fn has_failed(&self) -> bool {
        self.with(&FAILURES).next().is_some()
    }

    pub(super) fn is_uncertain(&self) -> bool {
        self.with(&[Mark::Uncertain]).next().is_some()
    }

    fn with<'a>(&'a self, marks: &'a [Mark]) -> impl Iterator<Item = &'a Played> {
        self.results
            .iter()
            .filter(|played| marks.contains(&played.mark))
    }

    fn passed(&self) -> usize {
        self.with(&[Mark::Passed]).count()
    }

    /// The sum of the times of all exercises, although several may have run at once.
    fn time(&self) -> Duration {
        self.results.iter().map(|played| played.time).sum()
    }
}

const FAILURES: [Mark; 2] = [Mark::Failed, Mark::NotRun];

pub(super) fn head(exercises: &[Exercise], width: usize) -> String {
    let names: Vec<String> = exercises
        .iter()
        .map(|one| format!("{:2}", one.name))
        .collect();
    format!(
        "{:width$}  {}  passed     time  first failure",
        "",
        names.join(" ")
    )
}

pub(super) fn line(graded: &Graded, width: usize) -> String {
    let cell = |played: &Played| {
        let sign = match played.mark {
            Mark::Passed => '✓',
            Mark::Failed => '✕',
            Mark::Uncertain => '?',
            Mark::NotRun => '·',
        };
        format!("{sign:0$}", played.exercise.chars().count().max(2))
    };
    let cells: Vec<String> = graded.results.iter().map(cell).collect();
    let passed = match (graded.passed(), cells.len()) {
        (count, all) if count == all => "all".to_owned(),
        (count, all) => format!("{count} of {all}"),
    };
    let worst = [Mark::Failed, Mark::NotRun, Mark::Uncertain]
        .into_iter()
        .find_map(|mark| graded.results.iter().find(|played| played.mark == mark));
    let failure = worst.map_or_else(String::new, |played| {
        format!(
            "  {} {}",
            played.exercise,
            shorten(&printable(&played.reason), MAX_CHARS)
        )
    });
    format!(
        "{:width$}  {}  {passed:8} {:>6}{failure}",
        graded.name,
        cells.join(" "),
        clock(graded.time())
    )
}

pub(super) fn summary(all: &[Graded], time: Duration) -> String {
    let passed = all
        .iter()
        .filter(|graded| graded.passed() == graded.results.len())
        .count();
    let failed = all.iter().filter(|graded| graded.has_failed()).count();
    let uncertain = match all.len() - passed - failed {
        0 => String::new(),
        count => format!(", {count} not certain"),
    };
    let mut counts = BTreeMap::<&str, usize>::new();
    for played in all.iter().flat_map(|graded| graded.with(&FAILURES)) {
        *counts.entry(&played.exercise).or_default() += 1;
    }
    let mut hardest = Vec::from_iter(counts);
    hardest.sort_by_key(|(_, count)| Reverse(*count));
    let names: Vec<String> = hardest
        .iter()
        .take(2)
        .map(|(name, count)| format!("{name} ({count})"))
        .collect();
    let most = if names.is_empty() {
        String::new()
    } else {
        format!(" Most often failed: {}.", names.join(", "))
    };
    format!(
        "{} graded in {}: {passed} passed all, {failed} did not{uncertain}.{most}",
        all.len(),
        clock(time)
    )
}

/// Formats a duration as minutes and seconds.
fn clock(time: Duration) -> String {
    format!("{}:{:02}", time.as_secs() / 60, time.as_secs() % 60)
}

/// A program's text without the characters that a terminal would obey, and that XML forbids.
fn printable(text: &str) -> String {
    text.replace(
        |letter: char| letter.is_control() || ['\u{fffe}', '\u{ffff}'].contains(&letter),
        " ",
    )
}

pub(super) fn json(all: &[Graded], seed: u64) -> anyhow::Result<String> {
    let program = |graded: &Graded| {
        let reasons = |marks: &[Mark]| -> Value {
            graded
                .with(marks)
                .map(|played| (played.exercise.clone(), played.reason.clone()))
                .collect()
        };
        json!({
            "name": graded.name,
            "passed": graded.passed(),
            "of": graded.results.len(),
            "seconds": graded.time().as_secs(),
            "failed": reasons(&FAILURES),
            "uncertain": reasons(&[Mark::Uncertain]),
        })
    };
    let programs: Vec<Value> = all.iter().map(program).collect();
    Ok(serde_json::to_string_pretty(&json!({"seed": seed, "programs": programs}))? + "\n")
}

/// The `JUnit` report, with a suite for each program. An exercise whose result is not certain counts as skipped.
pub(super) fn junit(all: &[Graded]) -> anyhow::Result<String> {
    let mut xml = Writer::new_with_indent(Vec::new(), ' ', 2);
    xml.write_event(Event::Decl(BytesDecl::new("1.0", Some("UTF-8"), None)))?;
    xml.create_element("testsuites")
        .write_inner_content(|suites| {
            for graded in all {
                let name = printable(&graded.name);
                let counts = [
                    graded.results.len(),
                    graded.with(&FAILURES).count(),
                    graded.with(&[Mark::Uncertain]).count(),
                ];
                let [tests, failures, skipped] = counts.map(|count| count.to_string());
                suites
                    .create_element("testsuite")
                    .with_attributes([
                        ("name", &*name),
                        ("tests", &tests),
                        ("failures", &failures),
                        ("skipped", &skipped),
                    ])
                    .write_inner_content(|cases| {
                        graded
                            .results
                            .iter()
                            .try_for_each(|played| case(cases, &name, played))
                    })?;
            }
            Ok(())
        })?;
    Ok(String::from_utf8(xml.into_inner())? + "\n")
}

fn case(xml: &mut Writer<Vec<u8>>, program: &str, played: &Played) -> std::io::Result<()> {
    let time = format!("{:.1}", played.time.as_secs_f64());
    let attributes = [
        ("classname", program),
        ("name", &played.exercise),
        ("time", &time),
    ];
    let element = xml.create_element("testcase").with_attributes(attributes);
    let kind = match played.mark {
        Mark::Passed => return element.write_empty().map(drop),
        Mark::Failed | Mark::NotRun => "failure",
        Mark::Uncertain => "skipped",
    };
    let lines: Vec<String> = played.lines.iter().map(|line| printable(line)).collect();
    element.write_inner_content(|inner| {
        let reason = inner
            .create_element(kind)
            .with_attribute(("message", &*printable(&played.reason)));
        reason
            .write_text_content(BytesText::new(&lines.join("\n")))
            .map(drop)
    })?;
    Ok(())
}
