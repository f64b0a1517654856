//! A question by the author of a lecture. It is asked as a lesson of one step, so a class votes on it as on any other.

use glassraft_base::NodeId;
use glassraft_logs::Table;

use crate::lesson::Text;
use crate::lesson::writer::{LessonWriter, OfferedAnswer, escaped, manual_start};

/// A multiple-choice question, which may be about a table of logs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Vote {
    pub question: Text,
    pub table: Option<Table>,
    pub answers: Vec<Text>,
    /// For each answer, why it is wrong, if the author says so.
    pub reasons: Vec<Option<Text>>,
    /// The index of the right answer.
    pub right: usize,
    /// The paragraphs that follow the answers.
    pub explanation: Vec<Text>,
}

/// The beginnings of the English words with which a question asks who can be elected.
const ELECTION_WORDS: [&str; 4] = [" win", " elected", " become leader", " become the leader"];

impl Vote {
    /// Whether the question asks who can be elected. In any language, that shows in a right answer that names just the `winners`.
    #[must_use]
    pub fn asks_for(&self, winners: &[NodeId]) -> bool {
        let question = self.question.to_string().to_lowercase();
        let right = self.answers[self.right].to_string();
        let words = Vec::from_iter(right.split(|sign: char| !sign.is_ascii_alphanumeric()));
        let nodes = self.table.iter().flat_map(Table::nodes);
        let named = Vec::from_iter(nodes.filter(|node| words.contains(&&*node.to_string())));
        (!named.is_empty() && named == winners)
            || ELECTION_WORDS.iter().any(|word| question.contains(word))
    }

    /// The Markdown of the lesson that asks the question under this heading. The explanation becomes its takeaway.
    #[must_use]
    pub fn lesson(&self, heading: &str) -> String {
        self.lesson_with(heading, None)
    }

    /// The Markdown of [`Self::lesson`], with a paragraph of Markdown that leads up to the question.
    #[must_use]
    pub fn lesson_with(&self, heading: &str, situation: Option<&str>) -> String {
        let table = self.table.as_ref();
        let logs = table.map_or("- - -".to_owned(), Table::to_string);
        let paragraphs = Vec::from_iter(self.explanation.iter().map(Text::to_string));
        let takeaway = paragraphs.join(" ");
        let mut settings = manual_start(&logs).to_vec();
        settings.push(("remember", &takeaway));
        let mut lesson = LessonWriter::new(heading, &settings);
        lesson.heading(heading);
        if let Some(text) = situation {
            lesson.text(text);
        }
        lesson.console("expect no property is violated");
        lesson.text(&escaped(&self.question));
        let offered = self.answers.iter().zip(&self.reasons).enumerate();
        lesson.answers(offered.map(|(index, (answer, reason))| OfferedAnswer {
            text: escaped(answer),
            is_right: index == self.right,
            reason: reason.as_ref().map(escaped),
        }));
        for paragraph in &self.explanation {
            lesson.text(&escaped(paragraph));
        }
        lesson.finish_without_facts()
    }
}
