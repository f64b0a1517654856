//! Reads a lecture for the subcommands that present or check one.

use std::path::Path;

use anyhow::Context as _;
use glassraft_lessons::lecture::{Content, Lecture, with_lesson_files};
use glassraft_lessons::lesson::Lesson;

use crate::input;
use crate::output::Output;

/// Checks the lecture that was read from `path`. Returns it with a text that also holds the lesson files it names.
///
/// # Errors
/// The lecture or one of its lessons has a mistake, or a lesson cannot be read.
pub(crate) fn checked(path: &Path, text: &str) -> anyhow::Result<(Lecture, String)> {
    let beside = |name: &str| match input::read_file(path.with_file_name(name).as_os_str()) {
        Ok((_, lesson)) => Ok(lesson),
        Err(error) => Err(format!("{error:#}")),
    };
    with_lesson_files(text, beside)
        .and_then(|whole| Ok((Lecture::parse(&whole)?, whole)))
        .with_context(|| path.display().to_string())
}

/// Prints each part with the minute at which it is planned to begin.
pub(crate) fn print_outline(lecture: &Lecture, output: &mut Output) -> anyhow::Result<()> {
    for part in lecture.parts() {
        let (kind, subject) = match &part.content {
            Content::Slide(slide) => ("slide", slide.title.to_string()),
            Content::Lesson(lesson) => ("lesson", Lesson::parse(lesson.text())?.title().to_owned()),
            Content::Table(table) => ("table", table.to_string()),
            Content::Change(change) => ("change", change.to_string()),
            Content::Vote(vote) => ("vote", vote.question.to_string()),
            Content::Experiment(experiment) => ("chart", experiment.to_string()),
        };
        writeln!(
            output,
            "  {:3} min  {kind:6}  {subject}",
            (part.planned_s.start + 30) / 60
        );
    }
    writeln!(output, "  {:3} min  end", lecture.minutes());
    Ok(())
}
