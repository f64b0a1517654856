//! Addresses name the pauses of a lesson by number, and saved progress names its steps. So each pause of a built-in
//! lesson stays at its step, and at its moment of the same run.
//!
//! `GLASSRAFT_ACCEPT=1` records the pauses of a new lesson. A recorded line may change only if the lesson was wrong.

use std::fmt::Write as _;
use std::path::Path;
use std::{env, fs};

use glassraft_lessons::lesson::{Lesson, built_in_lessons};

use super::built_in::play_on;

/// One line for each pause.
fn pauses() -> String {
    let mut lines = String::from("# lesson, system, pause, step, run, events, time in µs\n");
    for lesson in built_in_lessons() {
        for system in Lesson::parse(lesson.source).unwrap().systems() {
            let played = play_on(Some(*system), lesson.source, None).unwrap();
            for (number, pause) in (1..).zip(played.pauses()) {
                let name = lesson.name;
                let system = system.name();
                let step = pause.step + 1;
                let run = pause.run + 1;
                let events = pause.position.events;
                let at = pause.position.at;
                writeln!(lines, "{name} {system} {number} {step} {run} {events} {at}").unwrap();
            }
        }
    }
    lines
}

#[test]
fn each_pause_of_a_lesson_stays_at_its_moment() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("native/lessons/pauses.txt");
    let found = pauses();
    if env::var_os("GLASSRAFT_ACCEPT").is_some() {
        fs::write(&file, &found).unwrap();
    }
    let recorded = fs::read_to_string(file).unwrap();
    let only_in = |one: &str, other: &str| -> Vec<String> {
        let missing = one
            .lines()
            .filter(|line| !other.lines().any(|it| it == *line));
        missing.map(str::to_owned).collect()
    };
    let moved = only_in(&recorded, &found);
    let new = only_in(&found, &recorded);
    assert!(
        moved.is_empty() && new.is_empty(),
        "recorded: {moved:#?}\nfound: {new:#?}"
    );
}
