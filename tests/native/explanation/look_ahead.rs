//! Copies of the world, and what playback learns from them.

use glassraft_explanation::story::{LookAhead, MAX_EVENTS_AHEAD, Stories};
use glassraft_run::soak::{SoakOptions, soak};
use glassraft_run::text::line;
use glassraft_run::{Run, systems};
use glassraft_sample::sample_size;
use glassraft_world::{Action, EventId, Setup, Workload};

/// The world is replaced with its copy again and again, amid faults, snapshots and changes of members.
#[test]
fn a_copy_of_the_world_has_the_same_events_as_the_original() {
    let runs = sample_size(2, 6);
    for system in systems::all() {
        for seed in 0..runs {
            let recording = soak(seed, SoakOptions::of_system(system, 5_000)).recording;
            let start = Run::new(recording.setup.clone(), recording.seed).expect("it is valid");
            let mut world = start.fork_world().expect("it runs no outside programs");
            let mut events = Vec::new();
            for taken in &recording.actions {
                while world.steps() < taken.step && world.step_until(taken.at, &mut events) {
                    if world.steps().is_multiple_of(3) {
                        world = world.fork().expect("it runs no outside programs");
                    }
                }
                world.advance_time_to(taken.at);
                let _compared_below = world.act(taken.action.clone(), &mut events);
            }
            let original = Run::replay(&recording).expect("it has happened");
            let mut copied = events.iter();
            for (id, event) in original.trace().since(EventId(start.trace().len())) {
                assert_eq!(
                    copied.next().map(|it| line(id, it)),
                    Some(line(id, event)),
                    "{system:?}, seed {seed}"
                );
            }
        }
    }
}

#[test]
fn the_phases_and_outcomes_that_are_foreseen_come_true() {
    for system in systems::all() {
        for seed in 0..sample_size(2, 20) {
            let recording = soak(seed, SoakOptions::of_system(system, 2_000)).recording;
            let mut run = Run::replay(&recording).expect("it has happened");
            let workload = Workload {
                clients: 0,
                ..Workload::default()
            };
            run.act(Action::Workload { workload })
                .expect("the workload is valid");
            let mut stories = Stories::new(&run);
            let mut ahead = LookAhead::new(&run, &stories).expect("the world can be copied");
            assert!(ahead.advance(run.trace().len(), run.now(), || false));

            let events = ahead.stories().events();
            while run.trace().len() < events && run.step().is_some() {}
            stories.read(&run, events);
            let told = |of: &Stories| {
                let phases = Vec::from_iter(of.phases().after(0, 0).cloned());
                (phases, Vec::from_iter(of.outcomes().all().cloned()))
            };
            assert_eq!(
                told(ahead.stories()),
                told(&stories),
                "{system:?}, seed {seed}"
            );
        }
    }
}

#[test]
fn a_story_without_an_end_is_looked_at_only_up_to_the_limit() {
    let mut console =
        glassraft_console::BlockingConsole::new(Setup::default(), 7).expect("the setup is valid");
    console.run_line("link all latency 5s");
    let run = console.run();
    let shown = run.trace().len();
    let mut ahead = LookAhead::new(run, &Stories::new(run)).expect("the world can be copied");
    assert!(ahead.advance(shown, run.now(), || false));
    let lead = ahead.stories().events() - shown;
    assert!(
        (MAX_EVENTS_AHEAD..MAX_EVENTS_AHEAD + 1_000).contains(&lead),
        "{lead}"
    );
}
