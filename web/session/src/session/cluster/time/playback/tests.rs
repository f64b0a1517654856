//! Playback with nothing but a run and a console.

use glassraft_base::NodeId;
use glassraft_console::Console;
use glassraft_explanation::stop::{Meter, Stop, next_stop};
use glassraft_explanation::story::{Stage, Topic};
use glassraft_run::{Branches, Run};
use glassraft_world::Setup;

use crate::model::{ClientWrite, Speed};
use crate::session::cluster::first_run::TEXTBOOK_SEEDS;
use crate::session::cluster::time::pace::Pace;

use super::first_step_of_write::begin_write;
use super::step_animation::GlideTarget;
use super::*;

const FRAME_MS: f64 = 50.0;
const FAILOVER: [Stage; 4] = [Stage::Timers, Stage::Candidate, Stage::Votes, Stage::Winner];

struct Bench {
    playback: Playback,
    branches: Branches,
    console: Console,
    directions: Directions,
}

impl Bench {
    /// A cluster of etcd that has a leader and is at rest.
    fn new() -> Self {
        let mut run = Run::new(Setup::default(), TEXTBOOK_SEEDS[0]).unwrap();
        run.advance(5_000_000);
        let mut playback = Playback::new(run.setup().nodes);
        playback.show_newest(&run);
        Self {
            playback,
            directions: Directions {
                first_own_event: Some(run.trace().len()),
                ..Directions::default()
            },
            branches: Branches::new(run, "main").unwrap(),
            console: Console::new(),
        }
    }

    fn submit(&mut self, line: &str) {
        self.console
            .submit(self.branches.run_mut(), NodeId::new(1).unwrap(), line);
        self.playback.catch_up(self.branches.run());
        self.tell(false);
    }

    fn tell(&mut self, is_moving: bool) {
        self.playback.tell(
            &self.branches,
            &self.directions,
            Speed::default(),
            is_moving,
        );
    }

    fn with_source<T>(&mut self, command: impl FnOnce(&mut Playback, &mut Source<'_>) -> T) -> T {
        let mut source = Source {
            branches: &mut self.branches,
            console: &mut self.console,
            directions: &self.directions,
        };
        command(&mut self.playback, &mut source)
    }

    fn play_frame(&mut self, has_budget: bool) -> Option<Halt> {
        let halt = self.with_source(|playback, source| {
            playback.play(source, Speed::default(), FRAME_MS, || !has_budget)
        });
        self.tell(true);
        halt.unwrap()
    }

    fn stage(&self) -> Option<Stage> {
        Some(self.playback.told().phase.as_ref()?.phase.stage)
    }

    /// Looks ahead in frames that have no time to spare, and returns the coming phases with the number of frames.
    fn coming(&mut self) -> (Vec<Stage>, usize) {
        let mut frames = 0;
        while self.playback.needs_to_look_ahead(&self.branches) {
            self.playback
                .look_ahead(&self.branches, &self.directions, || true);
            frames += 1;
        }
        self.tell(false);
        (self.known_to_come(), frames)
    }

    fn known_to_come(&self) -> Vec<Stage> {
        self.playback
            .told()
            .course
            .as_ref()
            .unwrap()
            .coming()
            .collect()
    }
}

#[test]
fn the_coming_phases_are_found_over_several_frames_while_the_run_stays_where_it_is() {
    let mut bench = Bench::new();
    bench.submit("kill leader");
    let shown = bench.playback.shown();
    assert!(!bench.known_to_come().contains(&Stage::Winner));
    let (coming, frames) = bench.coming();
    assert_eq!(coming, FAILOVER);
    assert!(frames > 1);
    let run = bench.branches.run();
    assert_eq!((run.trace().len(), run.now()), (shown.events, shown.at));
    assert_eq!(bench.playback.shown(), shown);
}

#[test]
fn an_action_discards_what_was_known() {
    let mut bench = Bench::new();
    bench.submit("kill leader");
    bench.coming();
    bench.submit("kill all");
    assert_eq!(bench.coming().0, []);
}

#[test]
fn the_run_is_never_ahead_of_the_picture_with_or_without_a_budget() {
    for has_budget in [true, false] {
        let mut bench = Bench::new();
        bench.submit("kill leader");
        let mut stages = Vec::new();
        while bench.playback.told().outcome.is_none() {
            bench.play_frame(has_budget);
            let run = bench.branches.run();
            let shown = bench.playback.shown();
            assert_eq!((run.trace().len(), run.now()), (shown.events, shown.at));
            stages.extend(bench.stage());
        }
        stages.dedup();
        assert_eq!(stages[1..], FAILOVER, "with a budget: {has_budget}");
    }
}

#[test]
fn steps_go_from_phase_to_phase_and_end_at_the_outcome() {
    let mut bench = Bench::new();
    bench.submit("kill leader");
    let stages = [(); 6].map(|()| {
        bench.with_source(Playback::step_to_phase).unwrap();
        bench.tell(false);
        bench.stage()
    });
    let [timers, candidate, votes, winner] = FAILOVER.map(Some);
    assert_eq!(stages, [timers, candidate, votes, votes, winner, None]);
    let outcome = bench.playback.told().outcome.as_ref().unwrap();
    assert_eq!(bench.playback.now(), outcome.at);
    assert_eq!(bench.branches.run().now(), outcome.at);
}

#[test]
fn a_script_halts_at_its_stop_and_names_no_coming_phase() {
    let mut bench = Bench::new();
    bench.submit("kill leader");
    bench.branches.run_mut().advance(5_500_000);
    let run = bench.branches.run();
    let stop = Position {
        events: run.trace().len(),
        at: run.now(),
    };
    bench.directions = Directions {
        script: Some(Script {
            stop: Some(stop),
            reached: 0,
            pace: Rc::new(Pace::of(run.trace(), run.setup())),
        }),
        ..Directions::default()
    };
    let halt = (0..1_000).find_map(|_| bench.play_frame(true));
    assert_eq!((halt, bench.playback.shown()), (Some(Halt::AtStop), stop));
    assert_eq!(bench.playback.told().course, None);
}

#[test]
fn a_live_cluster_is_not_looked_ahead_of() {
    let mut bench = Bench::new();
    bench.directions.is_followed = true;
    bench.submit("kill leader");
    assert_eq!(bench.playback.told().course, None);
    assert!(!bench.playback.needs_to_look_ahead(&bench.branches));
}

#[test]
fn an_animated_step_shows_moments_in_between_and_ends_at_its_event() {
    let mut bench = Bench::new();
    let newest = bench.playback.shown();
    let run = bench.branches.run();
    bench
        .playback
        .show_frame(run, run.frame_at(0).unwrap(), Some(0));
    let target = GlideTarget::Forward(StepKind::Event.into(), EventId(newest.events - 1));
    bench.playback.animate(run, newest.at, target);
    bench.with_source(|playback, source| playback.continue_glide(source, 100.0));
    assert!((1..newest.at).contains(&bench.playback.shown().at));
    assert!(!bench.playback.is_live());
    bench.with_source(|playback, source| playback.continue_glide(source, 1_000.0));
    assert_eq!(bench.playback.shown().events, newest.events);
    assert!(bench.playback.is_live() && !bench.playback.is_gliding());
}

fn any_write() -> ClientWrite {
    ClientWrite {
        key: "k".to_owned(),
        value: "dune".to_owned(),
        node: None,
    }
}

#[test]
fn a_write_in_steps_waits_for_the_successor_of_a_paused_leader() {
    let mut bench = Bench::new();
    let paused = bench.playback.frame().leader().unwrap().node;
    bench.submit(&format!("pause {paused}"));
    bench.with_source(|playback, source| playback.step_into_write(source, &any_write()).unwrap());
    let events = bench.playback.frame().events;
    let (story, _) = bench.playback.stories(&bench.branches).around(events);
    let story = story.unwrap();
    assert!(matches!(story.topic, Topic::Write(..)), "{story:?}");
    assert_ne!(story.lines[0].nodes[0], paused);
}

/// Right after an election, the write waits until no stop about the no-op entry is left.
#[test]
fn a_write_does_not_begin_among_the_stops_of_a_no_op() {
    let mut run = Run::new(Setup::default(), 7).unwrap();
    while run.frame().leader().is_none() {
        run.step();
    }
    begin_write(&mut Console::new(), &mut run, &any_write()).unwrap();
    let start = run.trace().len();
    run.advance(run.now() + 2_000_000);
    let after = |events| next_stop(&run, StepKind::Change.into(), events).unwrap();
    let stops = Vec::from_iter(std::iter::successors(after(start), |id| after(id.0 + 1)));
    assert!(!stops.is_empty());
    for id in stops {
        let stop = Stop::around(&run, id).unwrap();
        assert!(
            matches!(&stop.meter, Some(Meter::Entry(entry)) if entry.index() == 2),
            "{:?}",
            stop.highlights
        );
    }
}
