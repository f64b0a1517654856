//! Generated questions.

mod answers;
mod fairness;
mod lessons;
mod records;
mod solvers;

use glassraft_practice::{Kind, Question, QuestionId};

/// The questions of a kind with the first seeds.
fn questions(kind: Kind, count: u32) -> impl Iterator<Item = Question> {
    (0..count).map(move |seed| Question::of(QuestionId::new(kind, seed)))
}

fn of_all_kinds(count: u32) -> impl Iterator<Item = Question> {
    let kinds = Kind::ALL.iter();
    kinds.flat_map(move |kind| questions(*kind, count))
}
