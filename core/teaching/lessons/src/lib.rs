//! What teaches with a run: lessons, tasks and lectures.
//!
//! - [`fresh_values`] chooses values that a run has not written yet, and [`automatic_writes`] the keys for them;
//! - [`harm`] has the verdict on each change to the paper's Raft, and a run that shows it;
//! - [`visible_data`] chooses the entries and keys that a picture has to show;
//! - [`lecture`] puts slides, lessons and votes in the order in which they are presented;
//! - [`paper`] reads configurations, snapshots and queries from the frames of the paper's Raft;
//! - [`questions`] arranges in a run what a class asks about: "What happens if …";
//! - [`lesson`] plays lessons in Markdown on a run, and proves what they say;
//! - [`search`] replays what an exhaustive search has found, and puts its outcome into words;
//! - [`sides`] finds the sides of a partition, and moves a node between them;
//! - [`task`] judges whether a student has reached a goal;
//! - [`timing`] says who leads, and when, for given timeouts and delays;
//! - [`what_if`] decides what the app and the program say about a table of logs.
#![cfg_attr(doc, doc = concat!("\n", include_str!("../README.md")))]

pub mod automatic_writes;
pub mod fresh_values;
pub mod harm;
pub mod lecture;
pub mod lesson;
pub mod paper;
pub mod questions;
pub mod search;
pub mod sides;
pub mod task;
pub mod timing;
pub mod visible_data;
pub mod what_if;
