//! Removes the actions that are not needed to break a promise.

use crate::check::RunObserver;
use crate::{RecordedAction, Recording, Run};
use glassraft_base::Micros;
use glassraft_world::promises::Promise;

use super::{BrokenPromise, first_broken};

/// How long a run may take after its last action to break the promise.
const WAIT_US: Micros = 10_000_000;

/// How often the promise is checked in that time.
const CHECK_INTERVAL_US: Micros = 100_000;

/// Finds a recording with few actions that breaks the same promise. `None` if the recording itself does
/// not break it.
///
/// Actions keep their times. Without some of them, others can become impossible, and are left out.
#[must_use]
pub fn shrink(recording: &Recording, promise: Promise) -> Option<(Recording, BrokenPromise)> {
    let mut smallest = replay(recording, &recording.actions, promise)?;
    // Many actions at once first, because most are not needed.
    let mut size = smallest.0.actions.len();
    while size > 0 {
        let mut from = 0;
        while from < smallest.0.actions.len() {
            let actions = &smallest.0.actions;
            let to = (from + size).min(actions.len());
            let fewer = [&actions[..from], &actions[to..]].concat();
            match replay(recording, &fewer, promise) {
                Some(shorter) => smallest = shorter,
                None => from = to,
            }
        }
        size /= 2;
    }
    Some(smallest)
}

/// Runs some of the actions, until the promise is broken first.
fn replay(
    recording: &Recording,
    actions: &[RecordedAction],
    promise: Promise,
) -> Option<(Recording, BrokenPromise)> {
    let mut run = Run::new(recording.setup.clone(), recording.seed).ok()?;
    let mut observer = RunObserver::new();
    for recorded in actions {
        // Between two actions at the same time, nothing happens.
        if run.now() < recorded.at {
            observer.advance(&mut run, recorded.at).ok()?;
        }
        if observer.first_violation().is_some() {
            break;
        }
        // An action that has become impossible is left out.
        let _refused = run.act(recorded.action.clone());
    }
    let end = run.now() + WAIT_US;
    while observer.first_violation().is_none() && run.now() < end {
        let next = run.now() + CHECK_INTERVAL_US;
        observer.advance(&mut run, next).ok()?;
    }
    let broken = first_broken(&run, &observer)?;
    (broken.promise == promise).then(|| (run.recording().clone(), broken))
}
