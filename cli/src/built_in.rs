//! The names of the built-in lessons, exercises, lectures and tasks, which can stand in the place of a file.

use std::ffi::OsStr;
use std::path::Path;

use anyhow::anyhow;
use glassraft_base::stdio::nearest;
use glassraft_lessons::lecture::{Lecture, LectureSource, built_in_lectures};
use glassraft_lessons::lesson::{Lesson, LessonSource, built_in_lessons, exercises};
use glassraft_lessons::task::{Task, TaskSource, built_in_tasks};
use glassraft_world::SystemKind;

use crate::list_option::Item;

/// The fewest letters that are taken for a part of a name.
const MIN_PART_CHARS: usize = 5;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Lesson,
    Exercise,
    Lecture,
    Task,
}

impl Kind {
    const ALL: [Self; 4] = [Self::Lesson, Self::Exercise, Self::Lecture, Self::Task];

    fn noun(self) -> &'static str {
        match self {
            Self::Lesson => "lesson",
            Self::Exercise => "exercise",
            Self::Lecture => "lecture",
            Self::Task => "task",
        }
    }

    /// Each name with its Markdown.
    fn sources(self) -> Vec<(&'static str, &'static str)> {
        match self {
            Self::Lesson => built_in_lessons().map(|it| (it.name, it.source)).collect(),
            Self::Exercise => exercises().map(|it| (it.name, it.source)).collect(),
            Self::Lecture => built_in_lectures().map(|it| (it.name, it.source)).collect(),
            Self::Task => built_in_tasks().map(|it| (it.name, it.source)).collect(),
        }
    }

    /// The Markdown with this name.
    pub(crate) fn source(self, name: &OsStr) -> Option<&'static str> {
        let found = self.sources().into_iter().find(|(known, _)| name == *known);
        found.map(|(_, source)| source)
    }

    fn title(self, source: &str) -> anyhow::Result<String> {
        Ok(match self {
            Self::Lesson => Lesson::parse(source)?.title().to_owned(),
            Self::Exercise => Lesson::parse_on(source, Some(SystemKind::Maelstrom))?
                .title()
                .to_owned(),
            Self::Lecture => Lecture::parse(source)?.title().to_owned(),
            Self::Task => Task::parse(source)?.title().to_owned(),
        })
    }
}

/// The names that a subcommand takes.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Names {
    kinds: &'static [Kind],
    /// The subcommand whose `--list` shows these names.
    listed_by: &'static str,
}

impl Names {
    pub(crate) const OPENED: Self = Self::new(&[Kind::Lesson, Kind::Lecture, Kind::Task], "open");
    pub(crate) const PRESENTED: Self = Self::new(&[Kind::Lesson, Kind::Lecture], "class");
    pub(crate) const PLAYED: Self =
        Self::new(&[Kind::Lesson, Kind::Exercise, Kind::Lecture], "lesson");
    pub(crate) const EXERCISES: Self = Self::new(&[Kind::Exercise], "grade");
    pub(crate) const TASKS: Self = Self::new(&[Kind::Task], "task");

    const fn new(kinds: &'static [Kind], listed_by: &'static str) -> Self {
        Self { kinds, listed_by }
    }

    /// # Errors
    /// A built-in text has a mistake.
    pub(crate) fn items(self) -> anyhow::Result<Vec<Item>> {
        let mut items = Vec::new();
        for kind in self.kinds {
            for (name, source) in kind.sources() {
                items.push(Item {
                    name: name.to_owned(),
                    kind: kind.noun(),
                    title: kind.title(source)?,
                });
            }
        }
        Ok(items)
    }

    /// Adds advice to the error of reading a file, if a built-in name may have been meant.
    pub(crate) fn explain(self, typed: &OsStr, error: anyhow::Error) -> anyhow::Error {
        if !is_no_file(typed) {
            return error;
        }
        let name = typed.to_string_lossy();
        let noun = self.kinds[0].noun();
        let advice = self.advice(typed).unwrap_or_else(|| {
            format!(
                "`glassraft {} --list' lists the built-in {noun}s",
                self.listed_by
            )
        });
        if name.contains(['.', '/']) {
            return anyhow!("{error:#}; {advice}");
        }
        anyhow!("{name}: there is no such file or {noun}; {advice}")
    }

    /// What to type instead of a name that the subcommand does not take.
    pub(crate) fn advice(self, typed: &OsStr) -> Option<String> {
        usual_command(typed).or_else(|| {
            let sources = self.kinds.iter().flat_map(|kind| kind.sources());
            let names: Vec<&str> = sources.map(|(name, _)| name).collect();
            let known = similar(Path::new(typed).file_stem()?.to_str()?, &names)?;
            Some(format!("did you mean `{known}'?"))
        })
    }
}

/// The name that a text misspells, writes as a title, or is a part of.
pub(crate) fn similar<'a>(typed: &str, names: &[&'a str]) -> Option<&'a str> {
    let word = typed.trim().to_lowercase().replace([' ', '_'], "-");
    nearest(&word, names.iter().copied()).or_else(|| {
        let longer = names
            .iter()
            .copied()
            .filter(|name| word.len() >= MIN_PART_CHARS && name.contains(&word));
        longer.min_by_key(|name| name.len())
    })
}

/// Whether an argument is neither a path that exists nor standard input.
pub(crate) fn is_no_file(typed: &OsStr) -> bool {
    typed != "-" && matches!(Path::new(typed).try_exists(), Ok(false))
}

/// Says which subcommand takes a built-in name.
fn usual_command(typed: &OsStr) -> Option<String> {
    let kind = Kind::ALL
        .into_iter()
        .find(|kind| kind.source(typed).is_some())?;
    let subcommand = if kind == Kind::Exercise {
        "lesson --program COMMAND"
    } else {
        "open"
    };
    Some(format!(
        "for the built-in {}, run `glassraft {subcommand} {}'",
        kind.noun(),
        typed.display()
    ))
}

/// Adds advice to the error of a subcommand that needs a saved run, if it was given a built-in name.
pub(crate) fn explain_no_run(typed: &OsStr, error: anyhow::Error) -> anyhow::Error {
    match usual_command(typed) {
        Some(advice) if is_no_file(typed) => {
            anyhow!("{}: there is no such file; {advice}", typed.display())
        }
        _ => error,
    }
}

/// The fragment that opens a built-in lesson, lecture or task, unless a file has that name.
pub(crate) fn fragment(typed: &OsStr) -> Option<String> {
    let name = typed.to_str()?;
    if !is_no_file(typed) {
        return None;
    }
    let lesson = LessonSource::built_in(name).and_then(|it| it.to_fragment());
    lesson
        .or_else(|| LectureSource::built_in(name)?.to_fragment())
        .or_else(|| TaskSource::built_in(name)?.to_fragment())
}
