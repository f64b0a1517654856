//! Searches all states of the paper's Raft within small bounds, for a violation of a property or for a goal.
//!
//! # The model
//! In one step, a node times out, restarts, appends an entry or a configuration, takes a snapshot or sends a request, or a
//! delayed message arrives. Each message that this causes is lost, arrives within the same step, or is delayed.
//! A delayed message can arrive at any later time and any number of times, and [`Bounds::messages`] limits how many are
//! delayed at once. A disk syncs within the step, but a node that has replied without waiting for it can crash first, and
//! any node can crash between the two writes for a snapshot.
//!
//! # The method
//! Real nodes make every decision, but each only once: the states of single nodes and their inputs are numbered, and
//! the reactions are kept in a table. Whatever affects a node's future must therefore be part of its summary in
//! `core/systems/raft/src/stepper/`. A state of the cluster is then a few numbers, and the search is breadth first over
//! one representative of all states that differ only in the names of the nodes. States that differ only in their
//! delayed messages take their other steps together.
//!
//! The `stateright` crate does not fit here. Its checkers run in threads of their own, whereas the app has to search
//! in slices, and it uses symmetry only in a depth-first search, which does not find the shortest run.
//!
//! - `question.rs`, `goal/`, `error.rs`, `outcome.rs`: what is asked, and the answer;
//! - `rule_coverage.rs`: what a search can tell about each changed rule;
//! - `start.rs`: the messages that are in flight at a table;
//! - `properties.rs`: the properties, and what they need to know about earlier states;
//! - `symmetry.rs`, `model.rs`, `model_filling.rs`: the numbered values, the table of reactions, and how real nodes fill it;
//! - `state.rs`, `steps.rs`: a state, and its successors;
//! - `seen_states.rs`, `job.rs`, `search.rs`: the set of states, and the search;
//! - `path_as_script.rs`: a finding as console lines.
#![cfg_attr(doc, doc = concat!("\n", include_str!("../README.md")))]

mod error;
mod goal;
mod job;
mod model;
mod model_filling;
mod outcome;
mod path_as_script;
mod properties;
mod question;
mod rule_coverage;
mod search;
mod seen_states;
mod start;
mod state;
mod steps;
mod symmetry;

pub use error::ExploreError;
pub use glassraft_raft::NodeState;
pub use goal::Goal;
pub use job::Job;
pub use outcome::{Ending, Outcome, Progress, Way};
pub use question::{Bounds, Budget, SearchProblem};
pub use rule_coverage::{needs_reconfiguration, needs_snapshot, unseen, untimed};
pub use search::Search;
