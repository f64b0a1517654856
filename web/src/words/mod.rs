//! Which of the [`texts`](crate::texts) tells what has happened, and what a thing is called.

mod actions;
pub(crate) mod backup;
pub(crate) mod changes;
mod clients;
mod elections;
mod events;
pub(crate) mod explanation;
pub(crate) mod explore;
mod facts;
pub(crate) mod fields;
pub(crate) mod form;
pub(crate) mod kubernetes;
pub(crate) mod learn;
pub(crate) mod lecture;
#[cfg(test)]
mod lesson_list;
mod log;
pub(crate) mod menu;
mod notice;
pub(crate) mod panel;
pub(crate) mod paper;
pub(crate) mod plan;
pub(crate) mod playback;
pub(crate) mod practice;
mod program;
pub(crate) mod promises;
pub(crate) mod raft;
pub(crate) mod real_cluster;
mod sentences;
mod servers;
pub(crate) mod sessions;
mod shared;
pub(crate) mod situation;
pub(crate) mod systems;
mod text;
pub(crate) mod video;
pub(crate) mod views;
pub(crate) mod what_if;
pub(crate) mod workloads;
pub(crate) mod write_story;

use glassraft_core::narration::Sentence;
use glassraft_core::world::SystemKind;

use crate::model::Voice;

pub(crate) use crate::texts::{Phrase, Piece};
pub(crate) use facts::{ClientStatus, EntryCopies, NodeFacts};
pub(crate) use notice::notice;
pub(crate) use program::message_event;
pub(crate) use situation::after;
pub(crate) use text::{beginning, clipped, ending, readable, shortened, size};

pub(crate) fn sentence(voice: Voice, system: SystemKind, sentence: &Sentence) -> Phrase {
    let own = match system {
        SystemKind::Etcd => None,
        SystemKind::Raft => paper::sentence(sentence),
        SystemKind::Maelstrom => {
            program::sentence(sentence).or_else(|| systems::sentence(system, sentence))
        }
        _ => systems::sentence(system, sentence),
    };
    own.unwrap_or_else(|| sentences::sentence(voice, sentence))
}
