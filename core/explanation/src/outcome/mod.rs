//! What has come of the user's actions.
//!
//! An *episode* begins with an action, takes in any further ones, and ends when the cluster is at rest. Its [`Outcome`] has no
//! event of its own: it compares the nodes with how they were, and holds until something new happens.
//!
//! - `episode.rs`: what has happened since the action, and the findings that sum it up;
//! - `leadership.rs`: the current leader, and how long the cluster was without one;
//! - `rest.rs`: whether the cluster is at rest, or stuck;
//! - `write.rs`: one write on its way through the logs;
//! - `requests.rs`: the fates of an episode's writes, and the answers to other requests;
//! - `redis_writes.rs`: the fate of the writes that Redis has acknowledged;
//! - `summary.rs`: which of these findings an outcome has in each system;
//! - `outcomes.rs`: the episodes of a run.
//!
//! An outcome tells what is new. A [`Standing`] reports the whole state instead, at any moment and across episodes:
//!
//! - `ledger.rs`: what has become of each of the user's latest requests;
//! - `standing.rs`: who leads, and whether the catalogs agree.

mod consul;
mod episode;
mod finding;
mod handover;
mod leadership;
mod ledger;
mod outcomes;
mod redis_writes;
mod requests;
mod rest;
mod standing;
mod summary;
mod write;

pub use episode::LONGEST_EPISODE_US;
pub use finding::{Fate, Finding, Outcome, RedisFate, RequestFate};
pub use glassraft_reasons::failed_elections::Cause;
pub use ledger::RequestRow;
pub use outcomes::Outcomes;
pub use rest::is_at_rest;
pub use standing::{Catalogs, Leader, Standing};
