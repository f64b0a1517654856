//! Moving in the past of a run: seeking, stepping, causes and branches.

mod branches;
mod inspect;
mod raft_steps;
mod saved;
mod seek;
mod steps;

use std::rc::Rc;

use glassraft_run::{Frame, Recording, Replay, ReplayError, ReplayTarget, Run, TraceLimits};
use glassraft_tests::chaos::{self, Dice, disturb};
use glassraft_world::EventId;

/// A run with random actions until `events` events are recorded.
fn random_run(seed: u64, events: u64, limits: TraceLimits) -> Run {
    let mut run = Run::with_limits(chaos::setup(), seed, limits).expect("the setup is valid");
    disturb(&mut run, &mut Dice::new(seed), events);
    run
}

/// A cheaper [`random_run`] for tests that need very many events. Only with `--full` does a silent cluster idle for long.
fn lively_run(seed: u64, events: u64, limits: TraceLimits) -> Run {
    if glassraft_sample::is_full() {
        return random_run(seed, events, limits);
    }
    let mut run = Run::with_limits(chaos::setup(), seed, limits).expect("the setup is valid");
    chaos::disturb_without_long_silence(&mut run, &mut Dice::new(seed), events);
    run
}

fn with_max_events(max_events: usize) -> TraceLimits {
    TraceLimits { max_events }
}

/// Passes every frame of a run to a function, starting with the empty one.
fn for_each_frame(run: &Run, mut visit: impl FnMut(&Frame)) {
    assert_eq!(run.trace().dropped(), 0, "the record is complete");
    let mut frame = Frame::new(run.setup().nodes);
    visit(&frame);
    for (_, event) in run.trace().since(EventId(0)) {
        frame.apply(event);
        visit(&frame);
    }
}

/// Replays a recording up to a target, a few steps at a time.
fn replay(recording: &Recording, target: ReplayTarget) -> Result<Run, ReplayError> {
    let mut replay = Replay::new(Rc::new(recording.clone()), target)?;
    while !replay.advance(|| true)?.done {}
    Ok(replay.into_run().expect("it exists"))
}
