//! The narrator's sentences in the terms of each system.

use glassraft_explanation::narration::Caption;
use glassraft_world::SystemKind;

use crate::cluster::captions::{paper, sentences};
use crate::cluster::programs::program;
use crate::cluster::systems;
use crate::texts::{Phrase, Voice};

pub fn sentence(voice: Voice, system: SystemKind, caption: &Caption) -> Phrase {
    let own = match system {
        SystemKind::Etcd => None,
        SystemKind::Raft => paper::sentence(caption),
        SystemKind::Maelstrom => {
            program::sentence(caption).or_else(|| systems::sentence(system, caption))
        }
        _ => systems::sentence(system, caption),
    };
    own.unwrap_or_else(|| sentences::sentence(voice, caption))
}
