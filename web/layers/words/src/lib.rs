//! Which of the [`texts`] tells what has happened, and what a thing is called.

mod cluster;
mod exam;
mod learn;
mod shared;
mod teach;

use glassraft_model as model;
use glassraft_texts as texts;

pub use crate::texts::{Phrase, Piece};
pub use cluster::captions::facts::{ClientStatus, EntryCopies, NodeFacts};
pub use cluster::captions::narrated::sentence;
pub use cluster::captions::situation::after;
pub use cluster::captions::{keyed_writes, outcome, paper, phases, situation, stops, story_lines};
pub use cluster::programs::program::message_event;
pub use cluster::programs::{violation, workloads};
pub use cluster::real_etcd::{backup, real_cluster};
pub use cluster::{
    ask, futures, knowledge, kubernetes, legend, menu, message_fields, panel, playback, promises,
    roles, rules, systems, views, what_happens_if,
};
pub use exam::{explore, log_table, practice, rule_changes};
pub use learn::{course, experiment, lessons};
pub use shared::notice::notice;
pub use shared::user_text::{beginning, clipped, ending, readable, shortened, size, with_key};
pub use shared::{form, search, sessions, video};
pub use teach::lecture_parts;
