//! Turns a heading and the blocks below it into a part.

use glassraft_experiments::Experiment;
use glassraft_logs::{Table, TableError};
use glassraft_raft::load_order;
use glassraft_share::link;
use glassraft_world::orders::RuleChange;

use crate::lesson::{
    Answer, Lesson, LessonError, LessonPlayer, LessonSource, Text, built_in_lessons, line_of_text,
    mentions_experiment, read_experiment, right_answer,
};

use super::blocks::Block;
use super::heading::{Heading, Kind};
use super::part::{Content, Line, Part, Slide};
use super::schedule::Length;
use super::vote::Vote;

/// What a slide has room for while the back row can still read it.
const MAX_SLIDE_LINES: usize = 10;
const MAX_SLIDE_CHARS: usize = 800;

/// The usual lengths of the parts, in minutes. A lesson normally states its own.
const SLIDE_MINUTES: u32 = 1;
const VOTE_MINUTES: u32 = 2;
const CHANGE_MINUTES: u32 = 3;
const EXPERIMENT_MINUTES: u32 = 3;
const TABLE_MINUTES: u32 = 5;
const LESSON_MINUTES: u32 = 4;

/// Titles that lessons had in earlier releases, by which a lecture may still name them.
const FORMER_TITLES: [(&str, &str); 12] = [
    ("A lock outlives its holder", "a-lock-outlives-its-holder"),
    ("A read settles nothing", "a-read-settles-nothing"),
    ("A split vote", "a-split-vote"),
    ("A stale read", "a-stale-read"),
    ("A timeout is not a no", "a-timeout-is-not-a-no"),
    ("A watch survives a crash", "a-watch-survives-a-crash"),
    ("An entry is overwritten", "an-entry-is-overwritten"),
    ("Two majorities", "break-change-at-once"),
    ("A watcher misses a change", "break-drop-watch-event"),
    ("A minority cannot write", "minority-cannot-write"),
    ("WAIT is no guarantee", "redis-wait-is-no-promise"),
    ("A session expires", "zookeeper-a-session-expires"),
];

/// Lessons that were added after the lecture format was released. Existing lectures may have slides whose titles name them, so such a title
/// must not be refused as a misspelt `Lesson:` heading.
const LATER_LESSONS: [&str; 3] = ["figure-16", "the-cost-of-a-write", "one-two-three-sites"];

/// A part while its blocks are being read.
pub(super) struct Section {
    line: usize,
    heading: String,
    lines: Vec<Line>,
    notes: Vec<Text>,
    table: Option<Table>,
    experiment: Option<Experiment>,
    /// The answers with their line, and how many of `lines` precede them.
    answers: Option<(usize, Vec<Answer>, usize)>,
}

impl Section {
    pub(super) fn new(line: usize, heading: String) -> Self {
        Self {
            line,
            heading,
            lines: Vec::new(),
            notes: Vec::new(),
            table: None,
            experiment: None,
            answers: None,
        }
    }

    pub(super) fn add(&mut self, line: usize, block: Block) -> Result<(), LessonError> {
        let heading @ Heading { kind, subject, .. } = Heading::read(&self.heading);
        let refuse = |reason: &str| Err(LessonError::new(line, reason));
        match block {
            Block::Paragraph(text) if text.to_string().starts_with("##") => {
                return refuse("a heading needs a blank after `##'");
            }
            Block::Paragraph(text) => self.lines.push(Line { marker: None, text }),
            Block::List(items) => self.lines.extend(items),
            Block::Notes(notes) => self.notes.extend(notes),
            Block::Answers(_) if kind != Kind::Vote || self.answers.is_some() => {
                return refuse("each question needs a heading of its own: `## Vote: QUESTION'");
            }
            Block::Answers(answers) => self.answers = Some((line, answers, self.lines.len())),
            Block::Table(_) if self.experiment.is_some() => {
                return refuse("this part already has an experiment");
            }
            Block::Table(text) if heading.takes_experiment() => {
                let read = read_experiment(text.trim());
                self.experiment = Some(read.map_err(|reason| LessonError::new(line, reason))?);
            }
            Block::Table(text) if mentions_experiment(&text) && kind == Kind::Slide => {
                return refuse("the heading above an experiment must be just `## Experiment'");
            }
            Block::Table(_) if !matches!(kind, Kind::Table | Kind::Vote) => {
                return refuse(
                    "code blocks and tables can only hold the logs of a `## Table' or a `## Vote'",
                );
            }
            Block::Table(_)
                if self.table.is_some() || kind == Kind::Table && !subject.is_empty() =>
            {
                return refuse("this part already has a table");
            }
            Block::Table(text) => self.table = Some(read_table(line, &text)?),
            Block::Settings(_) | Block::Heading(_) => {
                return refuse("settings belong at the start of the file");
            }
        }
        Ok(())
    }

    /// The part, whose time is not planned yet, and its length.
    pub(super) fn finish(mut self) -> Result<(Part, Length), LessonError> {
        let typed = std::mem::take(&mut self.heading);
        let line = self.line;
        let heading = Heading::read(&typed);
        let located = |reason: String| LessonError::new(line, reason);
        let (content, minutes) = match heading.kind {
            Kind::Slide
                if typed.starts_with(heading.subject)
                    && let Some(meant) = meant_heading(heading.subject) =>
            {
                return Err(located(format!(
                    "write `## {meant}' to play this, or `## Slide: {typed}' for a slide"
                )));
            }
            Kind::Slide => match self.experiment.take() {
                Some(experiment) => (Content::Experiment(experiment), EXPERIMENT_MINUTES),
                None => (self.slide(&heading).map_err(located)?, SLIDE_MINUTES),
            },
            Kind::Vote => (self.vote(&heading)?, VOTE_MINUTES),
            Kind::Lesson => lesson(heading.name()).map_err(located)?,
            Kind::Change => change(heading.name()).map_err(located)?,
            Kind::Table => match self.table.take() {
                Some(table) => (Content::Table(table), TABLE_MINUTES),
                None => (
                    Content::Table(read_table(line, heading.name())?),
                    TABLE_MINUTES,
                ),
            },
        };
        // Text that the projector has no place for is meant for the speaker.
        let unshown = self.lines.into_iter().map(|it| it.text);
        let part = Part {
            line,
            content,
            notes: unshown.chain(self.notes).collect(),
            planned_s: 0..0,
        };
        let usual = Length::Usual(minutes.saturating_mul(60));
        Ok((part, heading.seconds.map_or(usual, Length::Fixed)))
    }

    fn slide(&mut self, heading: &Heading<'_>) -> Result<Content, String> {
        let title = title_of(heading)?;
        let lines = std::mem::take(&mut self.lines);
        if title.spans.is_empty() {
            return Err("the slide has no title".to_owned());
        }
        check_room(lines.iter().map(|line| &line.text).chain([&title]))?;
        Ok(Content::Slide(Slide { title, lines }))
    }

    fn vote(&mut self, heading: &Heading<'_>) -> Result<Content, LessonError> {
        let located = |reason: String| LessonError::new(self.line, reason);
        let Some((line, offered, preceding)) = self.answers.take() else {
            let reason = "a vote needs answers, such as `- [ ] Yes' and `- [x] No'";
            return Err(located(reason.to_owned()));
        };
        let right = right_answer(line, &offered)?;
        let mut question = title_of(heading).map_err(located)?;
        for more in self.lines.drain(..preceding) {
            if !question.spans.is_empty() {
                question.spans.extend(Text::plain(" ").spans);
            }
            question.spans.extend(more.text.spans);
        }
        if question.spans.is_empty() {
            return Err(located("the question is missing after `Vote:'".to_owned()));
        }
        if let Some(Err(error)) = self.table.as_ref().map(load_order) {
            return Err(located(format!(
                "nodes cannot start from this table, so ask about it with `## Table' instead: {error}"
            )));
        }
        let texts = |answer: Answer| (answer.text.text, answer.reason.map(|it| it.text));
        let (answers, reasons) = offered.into_iter().map(texts).unzip();
        let vote = Vote {
            question,
            table: self.table.take(),
            answers,
            reasons,
            right,
            explanation: self.lines.drain(..).map(|it| it.text).collect(),
        };
        check_room(vote.answers.iter().chain([&vote.question])).map_err(located)?;
        check_room(vote.explanation.iter()).map_err(located)?;
        play(&vote.lesson("Vote")).map_err(|error| located(error.reason))?;
        Ok(Content::Vote(vote))
    }
}

/// The heading that a title was probably meant to be. A misspelt `Lesson:` must not become a slide that is first noticed in
/// front of the class.
fn meant_heading(title: &str) -> Option<String> {
    let after = |marks: &[char]| {
        title
            .rsplit(marks)
            .next()
            .unwrap_or(title)
            .trim_matches([' ', '*', '`'])
    };
    let last_word = after(&[' ', ':']);
    let subject = after(&[':']);
    let small = title.to_lowercase();
    let has = |beginning: &str| {
        small
            .split(|sign: char| !sign.is_alphabetic())
            .any(|word| word.starts_with(beginning))
    };
    let is_reserved =
        |lesson| !matches!(lesson, LessonSource::BuiltIn(it) if LATER_LESSONS.contains(&it.name));
    if LessonSource::built_in(last_word).is_some_and(is_reserved)
        || has("les") && is_file(last_word)
    {
        Some(format!("Lesson: {last_word}"))
    } else if RuleChange::from_name(last_word).is_some() {
        Some(format!("Change: {last_word}"))
    } else if has("les") && find_lesson(subject).is_ok_and(is_reserved) {
        Some(format!("Lesson: {subject}"))
    } else {
        let has_logs = subject.starts_with(char::is_numeric) && subject.parse::<Table>().is_ok();
        (has("tab") && has_logs).then(|| format!("Table: {subject}"))
    }
}

fn title_of(heading: &Heading<'_>) -> Result<Text, String> {
    line_of_text(heading.subject)
        .ok_or_else(|| "a heading cannot contain HTML or images".to_owned())
}

fn check_room<'a>(texts: impl Iterator<Item = &'a Text>) -> Result<(), String> {
    let lengths = Vec::from_iter(texts.map(|text| text.to_string().chars().count()));
    if lengths.len() > MAX_SLIDE_LINES || lengths.iter().sum::<usize>() > MAX_SLIDE_CHARS {
        return Err(format!(
            "a slide has room for {MAX_SLIDE_LINES} paragraphs and {MAX_SLIDE_CHARS} characters; \
             split it, or turn some of it into notes with `>'"
        ));
    }
    Ok(())
}

fn read_table(line: usize, text: &str) -> Result<Table, LessonError> {
    text.parse().map_err(|error: TableError| {
        let offset = error.place().map_or(0, |(row, _)| row - 1);
        LessonError::new(line + offset, format!("the table cannot be read: {error}"))
    })
}

fn change(name: &str) -> Result<(Content, u32), String> {
    let small = name.to_lowercase();
    match RuleChange::from_name(&small) {
        Some(change) => Ok((Content::Change(change), CHANGE_MINUTES)),
        // Each rule that only etcd can break has a lesson.
        None => lesson(&format!("break-{small}")).map_err(|_| {
            format!("there is no change `{name}'; `glassraft soak --system raft --break list' lists them")
        }),
    }
}

/// The lesson with this name, title or link, and its minutes.
fn lesson(name: &str) -> Result<(Content, u32), String> {
    let source = find_lesson(name)?;
    let inside =
        |error: LessonError| format!("in line {} of this lesson, {}", error.line, error.reason);
    let stated = Lesson::parse(source.text()).map_err(inside)?.minutes();
    if let LessonSource::Text(own) = &source {
        play(own).map_err(inside)?;
    }
    let minutes = if stated == 0 { LESSON_MINUTES } else { stated };
    Ok((Content::Lesson(source), minutes))
}

fn find_lesson(name: &str) -> Result<LessonSource, String> {
    if let Some(linked) = LessonSource::from_fragment(link::without_view(&link::fragment_of(name)))
    {
        return linked.map(|(source, _)| source);
    }
    if is_file(name) {
        return Err(format!(
            "the app cannot read the file `{name}'; put the lesson's link here, or open the lecture with `glassraft class'"
        ));
    }
    let has_title =
        |source: &str| Lesson::parse(source).is_ok_and(|it| it.title().eq_ignore_ascii_case(name));
    let by_title = || {
        built_in_lessons()
            .find(|it| has_title(it.source))
            .map(LessonSource::BuiltIn)
    };
    let renamed = FORMER_TITLES
        .iter()
        .find(|(title, _)| title.eq_ignore_ascii_case(name));
    let current = renamed.map_or(name, |(_, lesson)| lesson);
    let found = LessonSource::built_in(&current.to_lowercase()).or_else(by_title);
    found
        .ok_or_else(|| format!("there is no lesson `{name}'; `glassraft lesson --list' lists them"))
}

pub(super) fn is_file(name: &str) -> bool {
    name.to_lowercase().ends_with(".md")
}

/// Plays a lesson on each of its systems, which checks what it expects.
fn play(lesson: &str) -> Result<(), LessonError> {
    for system in Lesson::parse(lesson)?.systems() {
        LessonPlayer::new(Lesson::parse_on(lesson, Some(*system))?)?.advance(|| false)?;
    }
    Ok(())
}
