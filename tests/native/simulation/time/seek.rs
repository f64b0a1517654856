//! Seeking: frames of the past, including events that the record has dropped.

use std::rc::Rc;

use glassraft_run::{
    Replay, ReplayError, ReplayTarget, Run, SeekError, StepKind, TraceHash, TraceLimits, text,
};
use glassraft_sample::sample;
use glassraft_tests::{n, trace_hash};
use glassraft_world::{Action, EventId, EventKind, Setup};

use super::{Dice, for_each_frame, lively_run, random_run, replay, with_max_events};

#[test]
fn a_seek_gives_the_same_frame_as_applying_every_event() {
    for seed in sample(1, 0..3) {
        let run = random_run(seed, 40_000, TraceLimits::default());
        assert!(
            run.key_frame_count() > 3,
            "seed {seed}: the run has several key frames"
        );
        let mut dice = Dice::new(seed + 100);
        for_each_frame(&run, |expected| {
            if dice.roll(100) == 0 || expected.events < 3 {
                let found = run.frame_after(expected.events).expect("the event is kept");
                assert!(
                    found == *expected,
                    "seed {seed}: after {} events",
                    expected.events
                );
            }
        });
        let beyond = run.trace().len() + 1;
        assert_eq!(run.frame_after(beyond).err(), Some(SeekError::Future));
    }
}

#[test]
fn the_frame_at_a_time_contains_all_events_of_that_instant() {
    let run = random_run(7, 12_000, TraceLimits::default());
    let mut dice = Dice::new(7);
    for _ in 0..200 {
        let at = dice.roll(run.now() + 1);
        let frame = run.frame_at(at).expect("the event is kept");
        assert!(frame.at <= at, "{at}: an event of {}", frame.at);
        let next = run.trace().get(EventId(frame.events));
        assert!(next.is_none_or(|next| next.at > at), "{at}: {next:?}");
    }
    assert!(run.frame_at(run.now()).expect("the current frame") == *run.frame());
    assert_eq!(run.frame_at(run.now() + 1).err(), Some(SeekError::Future));
}

/// A replay reaches the dropped events, with the same frames and the same hash.
#[test]
fn dropped_events_can_be_replayed() {
    let complete = random_run(5, 60_000, TraceLimits::default());
    let run = random_run(5, 60_000, with_max_events(10_000));
    let dropped = run.trace().dropped();
    assert!(dropped > 40_000, "most events are dropped");
    assert_eq!(run.recording(), complete.recording());
    assert!(!TraceHash::new().update(run.trace()));
    let target = dropped / 3;
    assert_eq!(run.frame_after(target).err(), Some(SeekError::Dropped));
    assert_eq!(
        run.previous_event_of(StepKind::Event, dropped),
        Err(SeekError::Dropped)
    );
    assert!(
        run.frame_after(dropped)
            .expect("the first kept event")
            .events
            == dropped
    );
    let near = run.nearest_cached_frame(target);
    assert!(
        near == complete
            .frame_after(near.events)
            .expect("the record is complete")
    );
    let far = run.nearest_cached_frame(dropped - 1).events;
    assert!(far > 0, "some key frames of dropped events are kept");

    let mut again = replay(run.recording(), ReplayTarget::Event(EventId(target)))
        .expect("the recording is valid");
    assert!(again.trace().len() > target);
    assert!(
        again.frame_after(target).expect("the event exists")
            == complete.frame_after(target).expect("the event is kept")
    );
    let until = again.recording().clone();
    let cut = run.recording().until(again.steps());
    assert_eq!(until.actions, cut.actions[..until.actions.len()]);

    // A replay to the end repeats the later actions, too.
    again = replay(
        run.recording(),
        ReplayTarget::End {
            step: run.steps(),
            at: run.now(),
        },
    )
    .expect("the recording is valid");
    assert_eq!(trace_hash(&again), trace_hash(&complete));
    let limits = with_max_events(1);
    let recording = Rc::new(run.recording().clone());
    let end = ReplayTarget::Time(run.now());
    let mut replay = Replay::with_limits(recording, end, limits)
        .expect("the setup is valid")
        .with_hash();
    assert!(
        replay
            .advance(|| false)
            .expect("the recording is valid")
            .done
    );
    assert_eq!(
        replay.hash(),
        Some(trace_hash(&complete)),
        "the hash is computed during the replay"
    );
}

#[test]
fn a_replay_to_an_unreachable_position_fails() {
    let run = random_run(2, 2_000, TraceLimits::default());
    let step = run.steps();
    let at = run.now();
    let recording = run.recording();
    for target in [
        ReplayTarget::End { step: step + 1, at },
        ReplayTarget::End { step, at: 0 },
        ReplayTarget::End {
            step,
            at: at + 60_000_000,
        },
    ] {
        assert_eq!(
            replay(recording, target).err(),
            Some(ReplayError::UnreachableTarget),
            "{target:?}"
        );
    }
}

/// The key frames of the distant past are spread evenly.
#[test]
fn the_number_of_key_frames_is_limited() {
    let run = lively_run(8, 400_000, with_max_events(20_000));
    assert!(
        run.key_frame_count() <= 40,
        "{} key frames",
        run.key_frame_count()
    );
    let quarter = run.trace().len() / 4;
    for part in 1..4 {
        let near = run.nearest_cached_frame(part * quarter).events;
        assert!(
            near > part * quarter - quarter / 2,
            "{near} is near {part} quarters"
        );
    }
}

#[test]
fn the_trace_describes_actions_like_console_commands() {
    let mut run = Run::new(Setup::default(), 1).expect("the setup is valid");
    run.act(Action::Crash { node: n(2) })
        .expect("the node is running");
    run.act(Action::Restart { node: n(2) })
        .expect("the node is down");
    let lines: Vec<String> = run
        .trace()
        .since(EventId(0))
        .filter(|(_, event)| matches!(event.kind, EventKind::Acted { .. }))
        .map(|(id, event)| text::line(id, event))
        .collect();
    assert!(lines[0].ends_with(" 0 - n2 acted crash n2"), "{lines:?}");
    assert!(lines[1].ends_with(" 0 - n2 acted restart n2"), "{lines:?}");
}

#[test]
fn a_recording_can_be_truncated_at_a_step() {
    let run = random_run(9, 6_000, TraceLimits::default());
    let recording = run.recording();
    let step = recording.actions[recording.actions.len() / 2].step;
    let cut = recording.until(step);
    let next = &recording.actions[cut.actions.len()];
    assert!(next.step > step, "the next action belongs to a later step");
    assert_eq!(cut.actions.last().map(|last| last.step), Some(step));
    let again = Run::replay(&cut).expect("the recording is valid");
    assert!(again.trace().len() > 1_000);
    let events = again.trace().since(EventId(0));
    assert!(
        events
            .zip(run.trace().since(EventId(0)))
            .all(|(one, other)| one == other)
    );
}
