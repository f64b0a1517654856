//! Makes a recording last until its finding.
//!
//! A recording ends with its last action, and a replay goes on only until the cluster is quiet. A lease may expire long after that,
//! and a standstill consists of nothing but waiting. The recording therefore gets a last action that repairs no fault: the
//! workload stops.

use std::rc::Rc;

use crate::check::RunObserver;
use crate::{Recording, Replay, ReplayTarget, Run};
use glassraft_world::{Action, Workload};

use super::BrokenPromise;
use super::shrink::WAIT_US;

/// Returns a recording whose last action does not precede the violation, so that every replay shows it.
///
/// # Panics
/// The recording cannot be replayed.
#[must_use]
pub fn extend_to_violation(recording: &Recording, broken: &BrokenPromise) -> Recording {
    let mut observer = RunObserver::new();
    let mut observe = |run: &Run| {
        observer
            .catch_up(run.trace())
            .expect("the trace keeps the events of a step");
        observer.first_violation().is_some()
    };
    let mut replay = Replay::new(Rc::new(recording.clone()), ReplayTarget::LastAction)
        .expect("the setup is valid");
    while !replay.advance(|| true).expect("the run was recorded").done {
        observe(replay.run());
    }
    let mut run = replay.into_run().expect("it has come to the end");
    if observe(&run) {
        return recording.clone();
    }
    // A history can turn out to have no order some time after the response that is blamed.
    let end = run.now().max(broken.time) + WAIT_US;
    while !observe(&run) && run.now() < end {
        run.step_until(end);
    }
    end_now(&mut run)
}

/// Returns the recording of a run, with a last action at the present moment.
pub(super) fn end_now(run: &mut Run) -> Recording {
    let workload = Workload::default();
    run.act(Action::Workload { workload })
        .expect("a workload can always be stopped");
    run.recording().clone()
}
