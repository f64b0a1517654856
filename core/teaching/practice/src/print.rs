//! Questions and their answers as plain text, for a monospaced font.

use glassraft_base::text::wrapped;
use glassraft_base::{Wording, wording};

use crate::answer::{Input, joined};
use crate::content::said;
use crate::question::Question;
use crate::sheet::Variant;

/// The most characters in a line, apart from the margin for a question's number.
const WIDTH: usize = 76;

/// The width of the margin for a question's number.
const MARGIN: usize = 4;

impl Variant {
    /// The questions, with room for the answers. `say` puts a text into the sheet's language.
    #[must_use]
    pub fn text(&self, say: impl Fn(&Wording) -> String) -> String {
        let texts = self.questions().iter().map(|it| it.text(&say));
        numbered(&say(&self.title()), texts)
    }

    /// The answers with their reasons.
    #[must_use]
    pub fn key_text(&self, say: impl Fn(&Wording) -> String) -> String {
        let texts = self.questions().iter().map(|it| it.key_text(&say));
        numbered(&say(&self.key_title()), texts)
    }
}

impl Question {
    /// The question, with room for the answer. `say` puts a text into the sheet's language.
    #[must_use]
    pub fn text(&self, say: impl Fn(&Wording) -> String) -> String {
        let mut lines = wrapped(&say(self.prompt()), WIDTH);
        let longest = self.rows().iter().map(|row| row.log().len()).max();
        let indexes = joined(1..=longest.unwrap_or(0), " ");
        let corner = say(&wording!("index"));
        let left = corner.chars().count();
        let width = indexes.len();
        lines.extend([String::new(), format!("{corner}  {indexes}")]);
        for row in self.rows() {
            let role = row.is_leader().then(|| say(&wording!("leader")));
            let log = ". ".repeat(row.compacted()) + &joined(&row.log()[row.compacted()..], " ");
            let head = format!("{:left$}  {log:width$}    ", row.node().to_string());
            lines.extend(listed(
                head,
                role.into_iter().chain(said(row.facts(), &say)),
            ));
        }
        if let Some(message) = self.message() {
            lines.extend([String::new(), format!("{}:", say(&message.title()))]);
            lines.extend(wrapped(&said(message.fields(), &say).join(", "), WIDTH));
        }
        lines.push(String::new());
        for part in self.parts() {
            let room = match part.input() {
                Input::Choice(flags) if part.input().is_yes_or_no() => {
                    joined(flags.iter().map(|flag| say(&flag.wording())), " / ")
                }
                Input::Choice(_) => "_".repeat(4),
                Input::Log { .. } | Input::Nodes(_) => "_".repeat(20),
            };
            lines.extend(wrapped(&format!("{}  {room}", say(part.label())), WIDTH));
        }
        ended(&lines)
    }

    /// The question's id, its answer and the reasons.
    #[must_use]
    pub fn key_text(&self, say: impl Fn(&Wording) -> String) -> String {
        let mut lines = vec![format!("{} ({})", say(&self.topic().name()), self.id())];
        for (part, value) in self.parts().iter().zip(self.right().values()) {
            let label = say(part.label());
            let answer = say(&value.wording());
            lines.extend(wrapped(&format!("{label}  [{answer}]"), WIDTH));
        }
        for reason in self.reasons() {
            lines.extend(wrapped(&say(reason.rule()), WIDTH));
            lines.extend(reason.check().map(|check| format!("  {check}")));
        }
        ended(&lines)
    }
}

fn numbered(title: &str, texts: impl Iterator<Item = String>) -> String {
    let mut lines = vec![title.to_owned(), "=".repeat(title.chars().count())];
    for (number, text) in (1..).zip(texts) {
        lines.push(String::new());
        let mut label = format!("{number}.");
        for line in text.lines() {
            lines.push(format!("{:MARGIN$}{line}", std::mem::take(&mut label)));
        }
    }
    ended(&lines)
}

/// Lists facts after the head of a line. Those that do not fit continue below the first.
fn listed(head: String, facts: impl Iterator<Item = String>) -> Vec<String> {
    let indent = head.chars().count();
    let mut line = head;
    let mut lines = Vec::new();
    for fact in facts {
        if line.chars().count() > indent {
            line += ", ";
            if line.chars().count() + fact.chars().count() >= WIDTH {
                lines.push(std::mem::replace(&mut line, " ".repeat(indent)));
            }
        }
        line += &fact;
    }
    lines.push(line);
    lines
}

fn ended(lines: &[String]) -> String {
    joined(lines.iter().map(|line| line.trim_end()), "\n") + "\n"
}
