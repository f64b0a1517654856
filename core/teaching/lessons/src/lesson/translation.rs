//! The texts of a lesson or task in another language.
//!
//! A translation has only texts, and is applied to what has been played. So a run is the same in every language, and
//! the language can change at any pause.

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::rc::Rc;

use super::markdown::line_of_text;
use super::names::fill_spans;
use super::parse::Lesson;
use super::played_lesson::PlayedLesson;
use super::text::{Origin, Span, Text};

/// What stands in place of the texts of one file.
#[derive(Debug)]
pub struct Translation {
    texts: BTreeMap<Vec<Span>, Vec<Span>>,
    list: fn(&[&str]) -> String,
}

impl Translation {
    /// Creates a translation. `texts` pairs each text of the file with its translation, both in Markdown. `list` writes a
    /// fact of several words, as in “n1, n2 und n3”.
    pub fn new<'a>(
        texts: impl IntoIterator<Item = (&'a str, &'a str)>,
        list: fn(&[&str]) -> String,
    ) -> Self {
        let read = |(written, translated)| {
            Some((
                line_of_text(written)?.spans,
                line_of_text(translated)?.spans,
            ))
        };
        Self {
            texts: texts.into_iter().filter_map(read).collect(),
            list,
        }
    }

    /// Whether there is a translation of the text as the file has it now.
    #[must_use]
    pub fn has(&self, text: &Text) -> bool {
        self.texts.contains_key(text.written())
    }

    /// Translates a text, whatever language it has now. It gets the words of its file if it has no translation.
    pub fn apply(&self, text: &mut Text) {
        let origin = text.origin.get_or_insert_with(|| {
            Rc::new(Origin {
                written: text.spans.clone(),
                ..Origin::default()
            })
        });
        let fact = |name: &str| match origin.facts.get(name) {
            Some(words) => Ok((self.list)(&words.split(' ').collect::<Vec<_>>())),
            None => Ok(format!("{{{name}}}")),
        };
        let translated = self.texts.get(&origin.written).unwrap_or(&origin.written);
        let Ok(filled) = fill_spans::<Infallible>(translated, &origin.renaming, fact);
        text.spans = filled;
    }
}

impl Lesson {
    /// All texts of the lesson that a translation can replace.
    #[must_use]
    pub fn texts(&self) -> Vec<Text> {
        let mut all = Vec::from_iter(&self.intro);
        for step in &self.steps {
            all.push(&step.heading);
            all.extend(&step.part.text);
            if let Some(question) = &step.question {
                all.push(&question.text);
                all.extend(&question.answers);
                all.extend(question.reasons.iter().flatten());
                all.extend(&question.reveal.text);
            }
        }
        all.extend(&self.remember);
        let texts = all.into_iter().map(|located| located.text.clone());
        [Text::plain(&self.title)]
            .into_iter()
            .chain(texts)
            .collect()
    }
}

impl PlayedLesson {
    /// Translates all texts of the lesson.
    pub fn translate(&mut self, translation: &Translation) {
        let mut all = vec![&mut self.title];
        all.extend(&mut self.intro);
        for step in &mut self.steps {
            all.push(&mut step.heading);
            all.extend(&mut step.part.text);
            if let Some(question) = &mut step.question {
                all.push(&mut question.text);
                all.extend(&mut question.answers);
                all.extend(question.reasons.iter_mut().flatten());
                all.extend(&mut question.reveal.text);
            }
        }
        all.extend(&mut self.remember);
        for text in all {
            translation.apply(text);
        }
    }
}
