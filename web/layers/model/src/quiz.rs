//! Questions of several lessons, asked one after the other.

use glassraft_lessons::lesson::{BuiltInLesson, PlayedQuestion, Span, SpanStyle, Text};
use rand::SeedableRng as _;
use rand::seq::SliceRandom as _;
use rand_pcg::Pcg32;
use serde::{Deserialize, Serialize};

use super::path::{lesson_named, parsed};

/// The maximum number of questions in a quiz.
const MAX_QUESTIONS: usize = 12;

/// The question at a step of a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "(String, usize)", try_from = "(String, usize)")]
pub struct QuizQuestion {
    pub lesson: &'static BuiltInLesson,
    /// The index of the step.
    pub step: usize,
}

impl QuizQuestion {
    /// The question at a step of the lesson with this name; `None` if this release asks none there.
    pub(super) fn at(name: &str, step: usize) -> Option<Self> {
        let lesson = lesson_named(name)?;
        let is_asked = parsed(lesson)
            .steps_with_question()
            .any(|asked| asked == step);
        is_asked.then_some(Self { lesson, step })
    }
}

impl From<QuizQuestion> for (String, usize) {
    fn from(question: QuizQuestion) -> Self {
        (question.lesson.name.to_owned(), question.step)
    }
}

impl TryFrom<(String, usize)> for QuizQuestion {
    type Error = &'static str;

    fn try_from((name, step): (String, usize)) -> Result<Self, Self::Error> {
        Self::at(&name, step).ok_or("no lesson has this question")
    }
}

/// Which questions a quiz asks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum QuizKind {
    /// The questions that were answered wrongly on an earlier day.
    Again,
    /// A selection from all questions that the student has seen.
    Test,
}

/// How a question of a quiz was answered.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct QuizAnswer {
    pub question: QuizQuestion,
    pub is_right: bool,
    /// The sentence to remember from the question's lesson.
    #[serde(with = "stored_text")]
    pub remember: Option<Text>,
}

/// A quiz that is under way, or its result.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Quiz {
    pub kind: QuizKind,
    /// The number from which the order of the questions, their runs and the order of their answers follow.
    pub seed: u64,
    pub questions: Vec<QuizQuestion>,
    /// The index of the question that is shown; `None` once the quiz is over.
    pub present: Option<usize>,
    /// The answers so far, in the order of the questions.
    pub answers: Vec<QuizAnswer>,
}

impl Quiz {
    /// Mixes questions. A lesson has a second one only if all lessons have had their turn. `None` without questions.
    pub fn new(kind: QuizKind, mut all: Vec<QuizQuestion>, seed: u64) -> Option<Self> {
        all.shuffle(&mut Pcg32::seed_from_u64(seed));
        let turn = |index: usize| {
            let is_same_lesson = |other: &&QuizQuestion| other.lesson == all[index].lesson;
            all[..index].iter().filter(is_same_lesson).count()
        };
        let mut order: Vec<usize> = (0..all.len()).collect();
        order.sort_by_cached_key(|index| turn(*index));
        order.truncate(MAX_QUESTIONS);
        (!order.is_empty()).then(|| Self {
            kind,
            seed,
            questions: order.into_iter().map(|index| all[index]).collect(),
            present: Some(0),
            answers: Vec::new(),
        })
    }

    /// The question that is shown.
    pub fn question(&self) -> Option<QuizQuestion> {
        self.questions.get(self.present?).copied()
    }

    /// The number that chooses the run of the shown question and the order of its answers, so that both are the same after a reload.
    pub fn question_seed(&self) -> u64 {
        self.seed.wrapping_add(self.present.unwrap_or(0) as u64)
    }

    /// The answer to the question that is shown.
    pub fn answer(&self) -> Option<&QuizAnswer> {
        self.answers.get(self.present?)
    }
}

/// Puts the answers into a random order, so that remembering the letter of the right one does not help.
pub fn shuffle_answers(question: &mut PlayedQuestion, seed: u64) {
    let mut order: Vec<usize> = (0..question.answers.len()).collect();
    order.shuffle(&mut Pcg32::seed_from_u64(seed));
    let PlayedQuestion {
        answers,
        reasons,
        right,
        ..
    } = question;
    (*answers, *reasons) = order
        .iter()
        .map(|&from| (answers[from].clone(), reasons[from].clone()))
        .unzip();
    *right = order.iter().take_while(|&from| from != right).count();
}

/// Stores a text as it is shown, without what it was made of.
mod stored_text {
    use serde::{Deserializer, Serializer};

    use super::{Deserialize, Serialize, Span, SpanStyle, Text};

    #[derive(Serialize, Deserialize)]
    #[serde(remote = "SpanStyle")]
    enum StoredStyle {
        Plain,
        Strong,
        Code,
    }

    #[derive(Serialize, Deserialize)]
    struct StoredSpan(String, #[serde(with = "StoredStyle")] SpanStyle);

    #[expect(clippy::ref_option, reason = "serde passes a reference to the field")]
    pub(super) fn serialize<S: Serializer>(text: &Option<Text>, to: S) -> Result<S::Ok, S::Error> {
        let store = |span: &Span| StoredSpan(span.text.clone(), span.style);
        text.as_ref()
            .map(|shown| Vec::from_iter(shown.spans.iter().map(store)))
            .serialize(to)
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(
        from: D,
    ) -> Result<Option<Text>, D::Error> {
        let Some(spans) = Option::<Vec<StoredSpan>>::deserialize(from)? else {
            return Ok(None);
        };
        let mut shown = Text::default();
        for StoredSpan(text, style) in spans {
            shown.spans.push(Span { text, style });
        }
        Ok(Some(shown))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use glassraft_lessons::lesson::{Lesson, LessonPlayer, built_in_lessons};

    use super::*;

    #[test]
    fn a_dozen_questions_come_from_as_many_lessons_as_possible() {
        let of_lessons = |count| -> Vec<QuizQuestion> {
            let questions = |lesson| (0..3).map(move |step| QuizQuestion { lesson, step });
            built_in_lessons().take(count).flat_map(questions).collect()
        };
        for seed in 0..20 {
            for (lessons, questions) in [(1, 3), (5, 12), (12, 12)] {
                let quiz = Quiz::new(QuizKind::Test, of_lessons(lessons), seed).unwrap();
                assert_eq!(quiz.questions.len(), questions, "seed {seed}");
                let first = &quiz.questions[..lessons];
                let is_asked = |lesson| first.iter().any(|question| question.lesson == lesson);
                assert!(
                    built_in_lessons().take(lessons).all(is_asked),
                    "seed {seed}"
                );
            }
        }
        assert_eq!(Quiz::new(QuizKind::Test, Vec::new(), 0), None);
    }

    #[test]
    fn shuffled_answers_take_every_order_and_keep_their_reasons() {
        let source = "---\ntitle: T\n---\n\n## Head\n\n```console\nexpect time >= 0s\n```\n\n\
                      Which?\n\n- [ ] a\n  > not a\n- [x] b\n- [ ] c\n  > not c\n";
        let mut player = LessonPlayer::new(Lesson::parse(source).unwrap()).unwrap();
        while !player.advance(|| false).unwrap() {}
        let asked = player.into_played().1.steps.remove(0).question.unwrap();
        let mut orders = BTreeSet::new();
        for seed in 0..100 {
            let mut question = asked.clone();
            shuffle_answers(&mut question, seed);
            let answers: Vec<String> = question.answers.iter().map(Text::to_string).collect();
            assert_eq!(answers[question.right], "b", "seed {seed}");
            for (answer, reason) in answers.iter().zip(&question.reasons) {
                let expected = (answer != "b").then(|| format!("not {answer}"));
                assert_eq!(
                    reason.as_ref().map(Text::to_string),
                    expected,
                    "seed {seed}"
                );
            }
            orders.insert(answers);
        }
        assert_eq!(orders.len(), 6);
    }
}
