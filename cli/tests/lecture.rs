//! Lectures on the command line.

use std::fs;

use crate::process::{output, text};

const LECTURE: &str = "# Week 6\n\n## Lesson: lessons/mine.md (3 min)\n\n## Change: forget-vote\n";

#[test]
fn a_lecture_finds_the_lessons_beside_it_and_prints_its_timetable() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("week-6.md");
    let lessons = folder.path().join("lessons");
    fs::write(&file, LECTURE).unwrap();
    fs::create_dir(&lessons).unwrap();
    let lesson = "---\ntitle: Mine\n---\n## A\n```console\nexpect no leader\n```\n";
    fs::write(lessons.join("mine.md"), lesson).unwrap();
    let result = output(&["lesson", file.to_str().unwrap()], b"");
    let printed = text(&result.stdout);
    assert_eq!(
        Vec::from_iter(printed.lines().skip(1).map(str::trim)),
        [
            "0 min  slide   Week 6",
            "0 min  lesson  Mine",
            "3 min  change  forget-vote",
            "6 min  end"
        ],
        "{}",
        text(&result.stderr)
    );
}

#[test]
fn a_mistake_stops_every_subcommand_before_the_lecture_begins() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("week-6.md");
    fs::write(&file, LECTURE).unwrap();
    let class = ["class", "--no-open", "--listen", "127.0.0.1"];
    for command in [&["lesson"][..], &["open", "--no-open"], &class] {
        let result = output(&[command, &[file.to_str().unwrap()]].concat(), b"");
        let message = text(&result.stderr);
        assert_eq!(result.status.code(), Some(2), "{message}");
        assert!(
            message.contains("week-6.md: line 3: ") && message.contains("mine.md"),
            "{message}"
        );
    }
}
