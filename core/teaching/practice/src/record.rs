//! What a student has answered so far, and which question comes next.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::dice::Dice;
use crate::id::QuestionId;
use crate::kinds::Kind;
use crate::question::{Feedback, Question};
use crate::topic::Topic;

/// The right answers in a row after which a topic that was missed is no longer weak.
const RIGHT_IN_A_ROW: u32 = 2;

/// The most questions that are drawn in search of a topic that the student has not seen.
const MAX_DRAWS: usize = 8;

/// A student's results for each topic.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Record {
    /// The results by [`Topic::key`], so that the topics of a later release are kept.
    topics: BTreeMap<String, Tally>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
struct Tally {
    right: u32,
    answered: u32,
    /// The right answers that are still needed after a wrong one.
    owed: u32,
}

impl Record {
    /// Counts an answer.
    pub fn note(&mut self, question: &Question, feedback: &Feedback) {
        let key = question.topic().key().to_owned();
        let tally = self.topics.entry(key).or_default();
        tally.answered = tally.answered.saturating_add(1);
        if feedback.is_right() {
            tally.right = tally.right.saturating_add(1);
            tally.owed = tally.owed.saturating_sub(1);
        } else {
            tally.owed = RIGHT_IN_A_ROW;
        }
    }

    /// Takes the results of another record for each topic on which it has more answers. Adding them up would count
    /// twice what both have.
    pub fn merge(&mut self, other: &Self) {
        for (key, theirs) in &other.topics {
            let own = self.topics.entry(key.clone()).or_default();
            if theirs.answered > own.answered {
                *own = *theirs;
            }
        }
    }

    /// Chooses a question of these kinds, or of any if there are none. While there are weak topics, every second
    /// question on average returns to one of them. The others prefer topics that the student has not seen.
    #[must_use]
    pub fn next(&self, seed: u64, kinds: &[Kind]) -> QuestionId {
        let kinds = if kinds.is_empty() { Kind::ALL } else { kinds };
        let dice = &mut self.dice(seed);
        let weak = self.weak_topics().into_iter().filter_map(|topic| {
            let fitting = kinds.iter().filter(|kind| kind.topics().contains(&topic));
            Some((*dice.pick(fitting)?, topic))
        });
        let revisions: Vec<(Kind, Topic)> = weak.collect();
        if let Some((kind, topic)) = dice.pick(revisions)
            && dice.one_in(2)
        {
            return QuestionId::on_topic(kind, topic, dice);
        }
        let drawn =
            [(); MAX_DRAWS].map(|()| QuestionId::random(kinds[dice.position(kinds.len())], dice));
        let unseen = drawn.iter().find(|id| self.of(id.topic()).answered == 0);
        *unseen.unwrap_or(&drawn[0])
    }

    /// Chooses another question of the same kind, on the same topic.
    #[must_use]
    pub fn another_like(&self, id: QuestionId, seed: u64) -> QuestionId {
        let dice = &mut Dice::new(&[seed, self.answered().into(), id.seed().into()]);
        QuestionId::on_topic(id.kind(), id.topic(), dice)
    }

    /// Random numbers that depend on the number of answers, so that even a constant seed yields new questions.
    fn dice(&self, seed: u64) -> Dice {
        Dice::new(&[seed, self.answered().into()])
    }

    fn of(&self, topic: Topic) -> Tally {
        self.topics.get(topic.key()).copied().unwrap_or_default()
    }

    fn total(&self, count: fn(Tally) -> u32) -> u32 {
        let counts = Topic::ALL.iter().map(|topic| count(self.of(*topic)));
        counts.fold(0, u32::saturating_add)
    }

    /// The number of answers.
    #[must_use]
    pub fn answered(&self) -> u32 {
        self.total(|tally| tally.answered)
    }

    /// The number of right answers.
    #[must_use]
    pub fn right(&self) -> u32 {
        self.total(|tally| tally.right)
    }

    /// The number of right answers on a topic, and the number of all answers on it.
    #[must_use]
    pub fn tally(&self, topic: Topic) -> (u32, u32) {
        (self.of(topic).right, self.of(topic).answered)
    }

    /// The topics that the student has missed, and has not answered correctly twice since.
    #[must_use]
    pub fn weak_topics(&self) -> Vec<Topic> {
        let all = Topic::ALL.iter().copied();
        all.filter(|topic| self.of(*topic).owed > 0).collect()
    }
}
