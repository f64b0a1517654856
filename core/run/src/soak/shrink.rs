//! Removes the actions that are not needed to break a promise.

use crate::check::RunObserver;
use crate::{Frame, InFlightMessage, Recording, Run};
use glassraft_base::Micros;
use glassraft_world::Action;
use glassraft_world::promises::Promise;

use super::{BrokenPromise, first_broken};

/// How long a run may take after its last action to break the promise.
pub(super) const WAIT_US: Micros = 10_000_000;

/// How often the promise is checked while a shortened run is tried.
const CHECK_INTERVAL_US: Micros = 100_000;

/// Finds a recording with few actions that breaks the same promise. `None` if the recording itself does
/// not break it.
///
/// Actions keep their times. Without some of them, others can become impossible, and are left out.
#[must_use]
pub fn shrink(recording: &Recording, promise: Promise) -> Option<(Recording, BrokenPromise)> {
    let all = recording.actions.iter().map(|recorded| Step {
        at: recorded.at,
        action: recorded.action.clone(),
        message: None,
    });
    let mut smallest = replay(recording, &all.collect::<Vec<_>>(), promise)?;
    // Many actions at once first, because most are not needed.
    let mut size = smallest.steps.len();
    while size > 0 {
        let mut from = 0;
        let before = smallest.steps.len();
        while from < smallest.steps.len() {
            let steps = &smallest.steps;
            let to = (from + size).min(steps.len());
            match replay(recording, &[&steps[..from], &steps[to..]].concat(), promise) {
                Some(shorter) => smallest = shorter,
                None => from = to,
            }
        }
        // Removing a later action can make an earlier one needless, so single actions are tried until none can go.
        if size > 1 || smallest.steps.len() == before {
            size /= 2;
        }
    }
    Some((smallest.recording, smallest.broken))
}

/// A run that breaks the promise.
struct Failure {
    steps: Vec<Step>,
    recording: Recording,
    broken: BrokenPromise,
}

/// An action that can be repeated in a slightly different run.
#[derive(Clone)]
struct Step {
    at: Micros,
    action: Action,
    /// The message that the action was about, whose number changes when earlier actions are left out.
    message: Option<InFlightMessage>,
}

impl Step {
    /// This step, applied to the most similar message of a frame; `None` if it needs a message and there is none.
    fn adapted_to(&self, frame: &Frame) -> Option<Self> {
        let Action::Message { sent, fault } = self.action else {
            return Some(self.clone());
        };
        let traits = |it: &InFlightMessage| {
            (
                it.packet.from,
                it.packet.to,
                it.packet.kind,
                it.arrives_at.is_some(),
            )
        };
        let message = match &self.message {
            None => frame.in_flight.get(sent)?,
            Some(former) => {
                let similar = frame
                    .in_flight
                    .iter()
                    .filter(|it| traits(it) == traits(former));
                similar.min_by_key(|it| {
                    (
                        it.sent_at.abs_diff(former.sent_at),
                        it.sent.0.abs_diff(sent.0),
                    )
                })?
            }
        };
        Some(Self {
            at: self.at,
            action: Action::Message {
                sent: message.sent,
                fault,
            },
            message: Some(*message),
        })
    }
}

/// Takes some of the steps, until a promise is broken. Returns the run if it is the wanted one.
fn replay(recording: &Recording, wanted: &[Step], promise: Promise) -> Option<Failure> {
    let mut run = Run::new(recording.setup.clone(), recording.seed).ok()?;
    let mut observer = RunObserver::new();
    let mut steps = Vec::new();
    for step in wanted {
        // Between two actions at the same time, nothing happens.
        if run.now() < step.at {
            observer.advance(&mut run, step.at).ok()?;
        }
        if observer.first_violation().is_some() {
            break;
        }
        // An action that has become impossible is left out.
        steps.extend(
            step.adapted_to(run.frame())
                .filter(|adapted| run.act(adapted.action.clone()).is_ok()),
        );
    }
    let end = run.now() + WAIT_US;
    while observer.first_violation().is_none() && run.now() < end {
        let next = run.now() + CHECK_INTERVAL_US;
        observer.advance(&mut run, next).ok()?;
    }
    let broken = first_broken(&run, &observer)?;
    (broken.promise == promise).then(|| Failure {
        steps,
        recording: run.recording().clone(),
        broken,
    })
}
