//! A question by the author of a lecture. It is asked as a lesson of one step, so a class votes on it as on any other.

use glassraft_logs::Table;

use crate::scene::{SpanStyle, Text};

/// A multiple-choice question, which may be about a table of logs.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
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

impl Vote {
    /// The Markdown of the lesson that asks the question under this heading. The explanation becomes its takeaway.
    #[must_use]
    pub fn lesson(&self, heading: &str) -> String {
        let table = self.table.as_ref();
        let logs = table.map_or("- - -".to_owned(), Table::to_string);
        let paragraphs = Vec::from_iter(self.explanation.iter().map(Text::to_string));
        let (takeaway, question) = (paragraphs.join(" "), markdown(&self.question));
        let mut lesson = format!(
            "---\ntitle: {heading}\nlogs: {logs}\nsettings: manual on\nremember: {takeaway}\n---\n\n## {heading}\n\n\
             ```console\nexpect no property is violated\n```\n\n{question}\n\n"
        );
        for (index, (answer, reason)) in self.answers.iter().zip(&self.reasons).enumerate() {
            let mark = if index == self.right { 'x' } else { ' ' };
            lesson += &format!("- [{mark}] {}\n", markdown(answer));
            lesson.extend(reason.iter().map(|it| format!("  > {}\n", markdown(it))));
        }
        let explanation = self.explanation.iter();
        lesson.extend(explanation.map(|it| format!("\n{}\n", markdown(it))));
        // A lesson would take `{n1}` for the name of a fact, which an invisible word joiner prevents.
        lesson.replace('{', "{\u{2060}")
    }
}

/// The Markdown that is read as this text.
fn markdown(text: &Text) -> String {
    let escaped = |plain: &str| -> String {
        let with_escape = |sign: char| [sign.is_ascii_punctuation().then_some('\\'), Some(sign)];
        plain.chars().flat_map(with_escape).flatten().collect()
    };
    let spans = text.spans.iter().map(|span| match span.style {
        SpanStyle::Code => format!("`` {} ``", span.text),
        // Emphasis cannot begin or end with a blank, as it would where code interrupts it.
        SpanStyle::Strong if span.text.trim() == span.text => format!("*{}*", escaped(&span.text)),
        SpanStyle::Strong | SpanStyle::Plain => escaped(&span.text),
    });
    spans.collect()
}
