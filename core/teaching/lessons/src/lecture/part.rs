//! One part of a lecture.

use std::ops::Range;

use glassraft_experiments::Experiment;
use glassraft_logs::Table;
use glassraft_world::orders::RuleChange;

use crate::lesson::{LessonSource, Text, Translation};

use super::vote::Vote;

/// Everything from one heading of the file to the next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    /// The line of the part's heading, from 1.
    pub line: usize,
    pub content: Content,
    /// The paragraphs that only the speaker sees.
    pub notes: Vec<Text>,
    /// When the part is planned to begin and end, in seconds since the lecture began.
    pub planned_s: Range<u32>,
}

/// What the class sees during a part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Content {
    /// A title with a few lines of text.
    Slide(Slide),
    /// A built-in lesson, or one by the author.
    Lesson(LessonSource),
    /// The questions about a table of logs, followed by an example on real nodes.
    Table(Table),
    /// The question of what a changed rule does, followed by the run that shows it.
    Change(RuleChange),
    /// A question by the author.
    Vote(Vote),
    /// The chart of an experiment.
    Experiment(Experiment),
}

/// A title with a few lines of text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Slide {
    pub title: Text,
    pub lines: Vec<Line>,
}

/// A paragraph of a slide, or an item of a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// What precedes an item, such as `•` or `2.`.
    pub marker: Option<String>,
    pub text: Text,
}

impl Part {
    /// All texts of the part that a translation can replace. Lessons have translations of their own.
    #[must_use]
    pub fn texts(&self) -> Vec<Text> {
        self.clone().texts_mut().map(std::mem::take).collect()
    }

    /// A copy of the part in another language.
    #[must_use]
    pub fn translated(&self, translation: &Translation) -> Self {
        let mut part = self.clone();
        part.texts_mut().for_each(|text| translation.apply(text));
        part
    }

    fn texts_mut(&mut self) -> impl Iterator<Item = &mut Text> {
        let mut shown = Vec::new();
        match &mut self.content {
            Content::Slide(slide) => {
                shown.push(&mut slide.title);
                shown.extend(slide.lines.iter_mut().map(|line| &mut line.text));
            }
            Content::Vote(vote) => {
                shown.push(&mut vote.question);
                shown.extend(&mut vote.answers);
                shown.extend(vote.reasons.iter_mut().flatten());
                shown.extend(&mut vote.explanation);
            }
            Content::Lesson(_)
            | Content::Table(_)
            | Content::Change(_)
            | Content::Experiment(_) => {}
        }
        shown.into_iter().chain(&mut self.notes)
    }
}
