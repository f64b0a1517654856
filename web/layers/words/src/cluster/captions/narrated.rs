//! The narrator's sentences in the terms of each system.

use glassraft_explanation::narration::Sentence;
use glassraft_world::SystemKind;

use crate::cluster::captions::{paper, sentences};
use crate::cluster::programs::program;
use crate::cluster::systems;
use crate::texts::{Phrase, Voice};

pub fn sentence(voice: Voice, system: SystemKind, sentence: &Sentence) -> Phrase {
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
