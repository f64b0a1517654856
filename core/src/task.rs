//! Goals that a student reaches on a run, and the check of homework.
//!
//! [`glassraft_lessons::task`] explains the design.
//!
//! ```
//! use glassraft_core::base::NodeId;
//! use glassraft_core::task::{Judge, Task, TaskSource};
//! use glassraft_core::world::Action;
//!
//! # fn main() -> Result<(), Box<dyn std::error::Error>> {
//! let source = TaskSource::built_in("a-crown-for-n5").expect("it is built in");
//! let (mut run, prepared) = Task::parse(source.text())?.prepare()?;
//! let mut judge = Judge::new(prepared.into());
//!
//! let [node, to] = [1, 5].map(|number| NodeId::new(number).expect("it is not 0"));
//! run.act(Action::TransferLeader { node, to })?;
//! run.advance(run.now() + 1_000_000);
//! judge.observe(&run);
//! assert_eq!(judge.solved().map(|solved| solved.actions), Some(1));
//! # Ok(())
//! # }
//! ```

pub use glassraft_assignments::homework;
pub use glassraft_lessons::task::{
    Attempt, BuiltInTask, Credit, Deed, GoalState, Judge, PreparedTask, Solved, Task, TaskSource,
    built_in_tasks, deeds_of, is_task,
};
