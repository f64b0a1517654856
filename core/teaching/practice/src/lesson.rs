//! A question as a lesson, in which real nodes show the answer.

use glassraft_base::{Wording, wording};
use glassraft_lessons::lesson::writer::{LessonWriter, OfferedAnswer, manual_start};

use crate::answer::joined;
use crate::content::said;
use crate::question::Question;

/// The most characters of reasons in one step, which is what the app has room for.
const MAX_STEP_CHARACTERS: usize = 340;

/// Whether a lesson asks its question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonForm {
    /// The lesson only shows what the real nodes do.
    Watch,
    /// The lesson asks first, so that a class can vote.
    AskFirst,
}

type Say<'a> = &'a dyn Fn(&Wording) -> String;

impl Question {
    /// The Markdown of a lesson on this question. `say` puts a text into the lesson's language.
    #[must_use]
    pub fn lesson(&self, form: LessonForm, say: impl Fn(&Wording) -> String) -> String {
        self.lesson_in(form, &say)
    }

    fn lesson_in(&self, form: LessonForm, say: Say<'_>) -> String {
        let demonstration = self.demonstration();
        let title = say(&self.kind().name());
        let start = &demonstration.start;
        let logs = start.split(';').next().unwrap_or_default();
        let mut lesson = LessonWriter::new(&title, &manual_start(start));
        lesson.heading(&say(&wording!("The question")));
        for paragraph in self.situation(demonstration.has_logs, say) {
            lesson.text(&paragraph);
        }
        lesson.console(&match self.rows() {
            [row] if row.compacted() > 0 => {
                format!("expect snapshot = {} on {}", row.compacted(), row.node())
            }
            _ => format!("expect logs = {logs}"),
        });
        let poll = self.poll();
        lesson.text(&say(poll.question()));
        if form == LessonForm::AskFirst {
            lesson.answers(self.options(say));
        }
        for (position, act) in demonstration.acts.iter().enumerate() {
            // What follows the options in their step is played once the class has voted.
            if position > 0 || form == LessonForm::Watch {
                lesson.heading(&say(&wording!("What the nodes do")));
            }
            lesson.text(&say(&act.text));
            lesson.console(&act.lines);
        }
        let last = demonstration.acts.last();
        let check = last.and_then(|act| act.lines.lines().last());
        for text in self.explanation(say) {
            let heading = say(&wording!("The answer"));
            lesson.step(&heading, &text, check.unwrap_or_default());
        }
        lesson.finish()
    }

    /// The paragraphs that tell what the picture of the lesson does not show.
    fn situation(&self, has_logs: bool, say: Say<'_>) -> Vec<String> {
        let rows = self.rows().iter().filter_map(|row| {
            let mut facts = said(row.facts(), say);
            facts.extend((!has_logs).then(|| joined(row.log(), " ")));
            (!facts.is_empty()).then(|| format!("{}: `{}`", row.node(), facts.join(", ")))
        });
        let message = self.message().map(|message| {
            let fields = said(message.fields(), say).join(", ");
            format!("{}: `{fields}`", say(&message.title()))
        });
        let prompt = say(self.prompt());
        [prompt].into_iter().chain(rows).chain(message).collect()
    }

    fn options(&self, say: Say<'_>) -> Vec<OfferedAnswer> {
        let poll = self.poll();
        let mistakes = self.mistakes();
        let offered = poll.options().iter().zip(poll.answers());
        let options = offered.map(|(text, answer)| OfferedAnswer {
            text: say(text),
            is_right: answer == self.right(),
            reason: self.diagnosis(&mistakes, answer).map(say),
        });
        options.collect()
    }

    /// The answer and its reasons, in as few steps as have room for them.
    fn explanation(&self, say: Say<'_>) -> Vec<String> {
        let poll = self.poll();
        let answer = say(&poll.options()[poll.right()]);
        let mut steps = vec![format!("{} **{answer}**", say(poll.question()))];
        for reason in self.reasons() {
            let check = reason.check().map(|check| format!(" `{check}`"));
            let text = say(reason.rule()) + &check.unwrap_or_default();
            let size = |part: &str| part.chars().count();
            match steps.last_mut() {
                Some(last) if size(last) + size(&text) <= MAX_STEP_CHARACTERS => {
                    *last += &format!("\n\n{text}");
                }
                _ => steps.push(text),
            }
        }
        steps
    }
}
