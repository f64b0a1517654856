//! Sheets of questions, in variants.

use glassraft_base::{Wording, wording};

use crate::dice::Dice;
use crate::error::PracticeError;
use crate::id::QuestionId;
use crate::kinds::Kind;
use crate::question::Question;

/// The most questions on a sheet.
pub const MAX_QUESTIONS: usize = 60;

/// The most variants that are printed at once.
pub const MAX_VARIANTS: u32 = 1_000;

/// The recipe for a sheet, which gives the same questions in every release.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sheet {
    seed: u64,
    kinds: Vec<Kind>,
    questions: usize,
}

impl Sheet {
    /// A sheet on which these kinds take turns, or the first six of [`Kind::ALL`] if there are none.
    ///
    /// # Errors
    /// The number of questions is 0 or above [`MAX_QUESTIONS`].
    pub fn new(seed: u64, kinds: &[Kind], questions: usize) -> Result<Self, PracticeError> {
        if !(1..=MAX_QUESTIONS).contains(&questions) {
            return Err(PracticeError(wording!(
                "a sheet can have 1 to {most} questions",
                most = MAX_QUESTIONS
            )));
        }
        let kinds = if kinds.is_empty() { Kind::USUAL } else { kinds };
        Ok(Self {
            seed,
            kinds: kinds.to_vec(),
            questions,
        })
    }

    /// The seed of the sheet.
    #[must_use]
    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// The kinds, in the order in which they take turns.
    #[must_use]
    pub fn kinds(&self) -> &[Kind] {
        &self.kinds
    }

    /// The number of questions in each variant.
    #[must_use]
    pub fn questions(&self) -> usize {
        self.questions
    }

    /// Generates a variant. At each position, all variants have a question of the same kind, but the case and the
    /// state are drawn anew, so that a neighbour's answer is of no use.
    #[must_use]
    pub fn variant(&self, number: u32) -> Variant {
        let kinds = self.kinds.iter().cycle().take(self.questions);
        let questions = (0..).zip(kinds).map(|(position, kind)| {
            let dice = &mut Dice::new(&[self.seed, number.into(), position]);
            Question::of(QuestionId::random(*kind, dice))
        });
        Variant {
            seed: self.seed,
            number,
            questions: questions.collect(),
        }
    }
}

/// The questions that one student gets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variant {
    seed: u64,
    number: u32,
    questions: Vec<Question>,
}

impl Variant {
    /// The number of the variant.
    #[must_use]
    pub fn number(&self) -> u32 {
        self.number
    }

    /// The questions of the variant.
    #[must_use]
    pub fn questions(&self) -> &[Question] {
        &self.questions
    }

    /// The heading of the questions. It lacks the seed, with which a student could print the key.
    #[must_use]
    pub fn title(&self) -> Wording {
        wording!(
            "Questions on Raft, variant {number}",
            number = u64::from(self.number)
        )
    }

    /// The heading of the answers.
    #[must_use]
    pub fn key_title(&self) -> Wording {
        wording!(
            "Answer key for variant {number} (seed {seed})",
            number = u64::from(self.number),
            seed = self.seed
        )
    }
}
