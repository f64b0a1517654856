//! The class votes: the code for its phones, the open vote, and both votes beside what happened.

mod dots_and_bars;
mod for_phones;
mod join;
mod languages;
mod systems;
mod vote;

pub(crate) use for_phones::ForPhones;
pub(crate) use join::Join;
pub(crate) use systems::{
    SYSTEMS_QUESTION, SystemsVote, question_on_systems, systems_question, votes_on_systems,
};
pub(crate) use vote::{Vote, is_voting};
