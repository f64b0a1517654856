//! What explains the steps of a run.
//!
//! - `fact` classifies each event once, and the others select from that;
//! - [`narration`] chooses the events that are worth a sentence;
//! - [`sequence`] folds a trace into the lanes, arrows and notes of a sequence diagram;
//! - [`stop`] decides where the app's steps stop, and what each stop is about;
//! - [`story`] follows a write, a read, an election, a recovery or a membership change from stop to stop, and in phases;
//! - [`outcome`] sums up what has come of the user's actions once the cluster is at rest;
//! - [`roles`] gives the reason for each change of role;
//! - [`knowledge`] is what a single node knows;
//! - [`survival`] finds the step from which an entry can no longer be lost.
//!
//! They tell what has happened. Why something has not happened, they take from `glassraft_reasons`.

mod fact;
pub mod knowledge;
pub mod narration;
pub mod outcome;
pub mod roles;
pub mod sequence;
pub mod stop;
pub mod story;
pub mod survival;

use glassraft_reasons::redis;
pub use glassraft_reasons::{quorum, split_vote};
