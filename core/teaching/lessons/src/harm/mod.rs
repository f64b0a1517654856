//! What each change to the paper's Raft does to a cluster, and a short run that shows it.
//!
//! `runs.txt` has a verdict for each change, and for a harmful one a [`Script`]: a table of logs and a few console
//! lines. A script only says who times out, who crashes and what is sent. Real nodes [play](Script::play) it, once with
//! the change and once without, and a [`Comparison`] finds the step at which the two runs part.
//!
//! The scripts are the shortest that we found, first by nodes and then by steps. `cargo xtask bench harm` looks for
//! shorter ones, and for harm that the verdicts deny.
//!
//! A change that violates no property also has the [`conditions()`] of its verdict, and has been [`Searched`].

mod comparison;
mod conditions;
mod findings;
mod script;
mod searched;
mod tasks;

pub use comparison::Comparison;
pub use conditions::conditions;
pub use findings::ChangeVerdict;
pub(crate) use findings::Fact;
pub use script::{PlayedScript, Script, ScriptStep};
pub use searched::Searched;
pub use tasks::has_task;
