//! A question as a lesson, in which real nodes show the answer.

use glassraft_base::{Wording, wording};

use crate::answer::joined;
use crate::content::said;
use crate::question::Question;

/// The most characters of reasons in one step, which is what the app has room for.
const MAX_STEP_CHARACTERS: usize = 340;

/// Whether a lesson asks its question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonForm {
    /// It only shows what the real nodes do.
    Watch,
    /// It asks first, so that a class can vote.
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
        let heading = |text: &Wording| format!("## {}", say(text));
        let console = |lines: &str| format!("```console\n{}\n```", lines.trim_end());
        let (title, start) = (say(&self.kind().name()), &demonstration.start);
        let logs = start.split(';').next().unwrap_or_default();
        let mut blocks = vec![
            format!("---\ntitle: {title}\nlogs: {start}\nsettings: manual on\n---"),
            heading(&wording!("The question")),
        ];
        blocks.extend(self.situation(demonstration.has_logs, say));
        blocks.push(console(&format!("expect logs = {logs}")));
        let poll = self.poll();
        blocks.push(say(poll.question()));
        if form == LessonForm::AskFirst {
            blocks.push(self.options(say));
        }
        for (position, act) in demonstration.acts.iter().enumerate() {
            // What follows the options in their step is played once the class has voted.
            if position > 0 || form == LessonForm::Watch {
                blocks.push(heading(&wording!("What the real nodes do")));
            }
            blocks.extend([say(&act.text), console(&act.lines)]);
        }
        let last = demonstration.acts.last();
        let check = last.and_then(|act| act.lines.lines().last());
        for text in self.explanation(say) {
            let why = heading(&wording!("The answer"));
            blocks.extend([why, text, console(check.unwrap_or_default())]);
        }
        blocks.join("\n\n") + "\n"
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

    fn options(&self, say: Say<'_>) -> String {
        let (poll, mistakes) = (self.poll(), self.mistakes());
        let offered = poll.options().iter().zip(poll.answers());
        let items = offered.map(|(text, answer)| {
            let mark = if answer == self.right() { 'x' } else { ' ' };
            let mistake = self.diagnosis(&mistakes, answer);
            let note = mistake.map(|it| format!("\n  > {}", say(it)));
            format!("- [{mark}] {}{}", say(text), note.unwrap_or_default())
        });
        joined(items, "\n")
    }

    /// The answer and its reasons, in as few steps as have room for them.
    fn explanation(&self, say: Say<'_>) -> Vec<String> {
        let poll = self.poll();
        let answer = say(&poll.options()[poll.right()]);
        let mut steps = vec![format!("{} **{answer}**", say(poll.question()))];
        for reason in self.reasons() {
            let check = reason.check().map(|it| format!(" `{it}`"));
            let text = say(reason.rule()) + &check.unwrap_or_default();
            let size = |it: &str| it.chars().count();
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
