//! The name of a question, from which it can be generated again.

use std::fmt;
use std::str::FromStr;

use glassraft_base::wording;

use crate::dice::Dice;
use crate::error::PracticeError;
use crate::kinds::Kind;
use crate::topic::Topic;

/// The version of the generator.
const VERSION: &str = "1";

/// The seeds that are drawn for students and sheets are below this, so that ids stay short.
const SHORT_SEEDS: u64 = 1_000_000;

/// The most seeds that are drawn in search of a topic. The rarest topic has one in twelve.
const MAX_DRAWS: usize = 1_000;

/// Names a question, as in `vote1-48213`: its kind, the version of the generator, and a seed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct QuestionId {
    kind: Kind,
    seed: u32,
}

impl QuestionId {
    /// The question of a kind with this seed.
    #[must_use]
    pub fn new(kind: Kind, seed: u32) -> Self {
        Self { kind, seed }
    }

    pub(crate) fn random(kind: Kind, dice: &mut Dice) -> Self {
        Self::new(kind, u32::try_from(dice.below(SHORT_SEEDS)).unwrap_or(0))
    }

    /// A random question on one of the topics of a kind.
    pub(crate) fn on_topic(kind: Kind, topic: Topic, dice: &mut Dice) -> Self {
        let mut drawn = (0..MAX_DRAWS).map(|_| Self::random(kind, dice));
        let found = drawn.find(|id| id.topic() == topic);
        found.unwrap_or(Self::new(kind, 0))
    }

    /// The kind of the question.
    #[must_use]
    pub fn kind(self) -> Kind {
        self.kind
    }

    /// The seed of the question.
    #[must_use]
    pub fn seed(self) -> u32 {
        self.seed
    }

    /// The rule that the question tests.
    #[must_use]
    pub fn topic(self) -> Topic {
        let topics = self.kind.topics();
        topics[self.dice().position(topics.len())]
    }

    /// The random numbers of the question, of which the first chooses its case.
    pub(crate) fn dice(self) -> Dice {
        Dice::new(&[self.kind as u64, self.seed.into()])
    }
}

impl fmt::Display for QuestionId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{VERSION}-{}", self.kind.key(), self.seed)
    }
}

impl FromStr for QuestionId {
    type Err = PracticeError;

    fn from_str(text: &str) -> Result<Self, PracticeError> {
        let lower = text.trim().to_lowercase();
        let read = || {
            let (name, seed) = lower.split_once('-')?;
            let (key, version) = name.split_at(name.find(|it: char| it.is_ascii_digit())?);
            let id = Self::new(Kind::from_key(key)?, seed.parse().ok()?);
            Some((id, version.parse::<u32>().ok()?.to_string() == VERSION))
        };
        match read() {
            Some((id, true)) => Ok(id),
            Some(_) => Err(PracticeError(wording!(
                "the question “{id}” needs another release of Glassraft",
                id = text
            ))),
            None => Err(PracticeError(wording!(
                "“{id}” is not the id of a question, such as “vote1-48213”",
                id = text
            ))),
        }
    }
}
