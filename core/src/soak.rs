//! Random runs that search for broken promises.
//!
//! [`glassraft_run::soak`] explains the design.

pub use glassraft_run::soak::{
    BrokenPromise, FaultClass, FaultPlan, PlanOptions, PlannedFault, SoakOptions, SoakReport,
    shrink, soak, soak_with_changes,
};
