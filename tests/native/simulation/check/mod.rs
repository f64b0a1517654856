//! The safety checks: they find violations in constructed histories, and pass valid histories and
//! real runs.

mod clusters;
mod explanation;
mod guarantees;
mod history;
mod linearizability;
mod logs;
mod runs;
mod safety;
