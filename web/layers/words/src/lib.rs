//! Chooses the text that tells what has happened, or that names a thing. The [`texts`] themselves are in Fluent files.
//!
//! The folders follow the app's destinations, as those of the components and of the session do:
//!
//! - `cluster` has the captions, Raft's rules, and the words of the views, panels and menus;
//! - `learn` has the words of the course, its lessons and the experiments;
//! - `exam` has those of tables of logs, changed rules, generated questions and the exhaustive search;
//! - `teach` describes the parts of a lecture;
//! - `shared` has what several destinations need, such as names, notices and forms.
//!
//! These five modules are private. Callers use what this file exports from them, as in [`phases::caption`].

mod cluster;
mod exam;
mod learn;
mod shared;
mod teach;

use glassraft_model as model;
use glassraft_texts as texts;

pub use crate::texts::{Phrase, Piece};
pub use cluster::captions::facts::{ClientStatus, NodeFacts};
pub use cluster::captions::narrated::sentence;
pub use cluster::captions::situation::after;
pub use cluster::captions::{keyed_writes, outcome, paper, phases, situation, stops, story_lines};
pub use cluster::programs::program::message_event;
pub use cluster::programs::{violation, workloads};
pub use cluster::real_etcd::{backup, real_cluster};
pub use cluster::{
    ask, futures, knowledge, kubernetes, legend, menu, message_fields, panel, playback, promises,
    roles, rules, standing, systems, views, what_happens_if, why,
};
pub use exam::{explore, log_table, practice, rule_changes};
pub use learn::{course, experiment, lessons};
pub use shared::key_labels::{key_checksum, key_label};
pub use shared::key_lists::{ListedKey, distinct_labels};
pub use shared::known_keys::KnownKeys;
pub use shared::notice::{failure, notice};
pub use shared::user_text::{beginning, clipped, ending, isolated, readable, shortened, size};
pub use shared::{form, search, sessions, video};
pub use teach::lecture_parts;
