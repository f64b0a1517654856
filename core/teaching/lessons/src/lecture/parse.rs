//! Reads a lecture from its Markdown file.

use glassraft_base::stdio::clean_text;

use crate::lesson::{
    LessonError, LessonSource, mentions_experiment, named_values, with_plain_blanks,
};

use super::blocks::{Block, blocks};
use super::heading::{Heading, Kind, seconds, unquoted};
use super::outline::Lecture;
use super::part::{Content, Part};
use super::schedule::{Length, schedule};
use super::section::{Section, is_file};

/// The longest lecture, in bytes. Every lecture of this size fits in a link.
pub const MAX_LECTURE_BYTES: usize = 128 * 1024;

/// The maximum number of parts in a lecture.
pub const MAX_PARTS: usize = 100;

const NO_TITLE: &str =
    "the title is missing: a lecture begins with the lines `---', `lecture: TITLE' and `---'";

impl Lecture {
    /// Reads a lecture, and plays those of its lessons that are not built in.
    ///
    /// # Errors
    /// The first mistake in the file, with its line.
    pub fn parse(source: &str) -> Result<Self, LessonError> {
        let mut sections = Vec::<Section>::new();
        let mut total = None;
        for (line, block) in blocks_of(source)? {
            match (block, sections.last_mut()) {
                (Block::Settings(settings), None) => {
                    total = read_settings(line, &settings, &mut sections)?;
                }
                (Block::Heading(heading), _) => sections.push(Section::new(line, heading)),
                (other, Some(section)) => section.add(line, other)?,
                (_, None) => return Err(LessonError::new(1, NO_TITLE)),
            }
            if sections.len() > MAX_PARTS {
                let reason = format!("a lecture can have at most {MAX_PARTS} parts");
                return Err(LessonError::new(line, reason));
            }
        }
        let finished = sections.into_iter().map(Section::finish);
        let (mut parts, mut lengths): (Vec<Part>, Vec<Length>) =
            finished.collect::<Result<_, _>>()?;
        let Some(Content::Slide(first)) = parts.first().map(|part| &part.content) else {
            return Err(LessonError::new(1, NO_TITLE));
        };
        let title = first.title.to_string();
        // The title slide is shown while the class arrives, so the clock starts after it.
        lengths[0] = Length::Fixed(0);
        let (line, total_s) = total.unzip();
        let times = schedule(&lengths, total_s)
            .map_err(|reason| LessonError::new(line.unwrap_or(1), reason))?;
        for (part, planned_s) in parts.iter_mut().zip(times) {
            part.planned_s = planned_s;
        }
        Ok(Self { title, parts })
    }
}

fn blocks_of(source: &str) -> Result<Vec<(usize, Block)>, LessonError> {
    if source.len() > MAX_LECTURE_BYTES {
        let reason = format!("a lecture can be at most {MAX_LECTURE_BYTES} bytes long");
        return Err(LessonError::new(1, reason));
    }
    blocks(&with_plain_blanks(&clean_text(source)))
}

/// Begins the title slide. If the settings state the length of the lecture, returns the line of that setting and the length in seconds.
fn read_settings(
    first: usize,
    settings: &str,
    sections: &mut Vec<Section>,
) -> Result<Option<(usize, u32)>, LessonError> {
    let mut total = None;
    for named in named_values(first, settings, &[]) {
        let line = named.line;
        let value = unquoted(&named.value);
        let refuse = |reason: String| Err(LessonError::new(line, reason));
        match &*named.name.to_lowercase() {
            "lecture" | "title" if sections.is_empty() => {
                sections.push(Section::new(line, format!("Slide: {value}")));
            }
            "lecture" | "title" => return refuse("the lecture already has a title".to_owned()),
            "minutes" => match seconds(value).filter(|length| *length > 0) {
                Some(length) => total = Some((line, length)),
                None => return refuse(format!("`{value}' is not a number of minutes")),
            },
            "" => {}
            other => {
                return refuse(format!(
                    "`{other}' is not a lecture setting; the settings are lecture and minutes"
                ));
            }
        }
    }
    Ok(total)
}

/// Whether a file is meant to be a lecture, even if it has mistakes.
#[must_use]
pub fn is_lecture(text: &str) -> bool {
    let clean = clean_text(text);
    let lines = || clean.trim_start().lines().map(str::trim);
    let mut settings = lines().skip(1).take_while(|line| *line != "---");
    let is_named = lines().next() == Some("---")
        && settings.any(|line| line.to_lowercase().starts_with("lecture:"));
    let is_played = |line: &str| {
        line.starts_with('#') && Heading::read(line.trim_start_matches('#')).kind != Kind::Slide
    };
    // Every lesson and every task has console lines, whatever its headings are.
    let is_console = |line: &str| line.starts_with(['`', '~']) && line.ends_with("console");
    is_named || !lines().any(is_console) && (lines().any(is_played) || has_experiment(text))
}

fn has_experiment(source: &str) -> bool {
    let mut is_announced = false;
    blocks_of(source).iter().flatten().any(|(_, block)| {
        if let Block::Heading(typed) = block {
            is_announced = Heading::read(typed).takes_experiment();
        }
        is_announced && matches!(block, Block::Table(text) if mentions_experiment(text))
    })
}

/// Replaces the name of each lesson file by a link that holds the lesson, so that the lecture needs no other file. All lines
/// keep their numbers. `read` returns the text of a file, or why it cannot.
///
/// # Errors
/// A file cannot be read, or the lecture is not valid Markdown.
pub fn with_lesson_files(
    source: &str,
    mut read: impl FnMut(&str) -> Result<String, String>,
) -> Result<String, LessonError> {
    let all = blocks_of(source)?;
    let mut lines = Vec::from_iter(clean_text(source).lines().map(str::to_owned));
    for (line, block) in all {
        let Block::Heading(typed) = block else {
            continue;
        };
        let heading = Heading::read(&typed);
        if heading.kind == Kind::Lesson && is_file(heading.name()) {
            let text = read(heading.name()).map_err(|reason| LessonError::new(line, reason))?;
            let link = LessonSource::Text(text).to_fragment();
            let fragment = link.ok_or_else(|| LessonError::new(line, "the lesson is too long"))?;
            lines[line - 1] = lines[line - 1].replacen(heading.subject, &format!("#{fragment}"), 1);
        }
    }
    Ok(lines.join("\n"))
}
