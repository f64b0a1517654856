//! Playback with nothing but a run and a console.

use glassraft_base::NodeId;
use glassraft_console::Console;
use glassraft_explanation::story::Stage;
use glassraft_run::{Branches, Run};
use glassraft_world::Setup;

use crate::model::Speed;
use crate::session::cluster::first_run::TEXTBOOK_SEEDS;
use crate::session::cluster::time::pace::Pace;

use super::*;

const FRAME_MS: f64 = 50.0;
const FAILOVER: [Stage; 4] = [Stage::Timers, Stage::Candidate, Stage::Votes, Stage::Winner];

struct Player {
    playback: Playback,
    branches: Branches,
    console: Console,
    directions: Directions,
}

impl Player {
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
        (self.playback.told().coming.clone().unwrap(), frames)
    }
}

#[test]
fn the_coming_phases_are_found_over_several_frames_while_the_run_stays_where_it_is() {
    let mut player = Player::new();
    player.submit("kill leader");
    let shown = player.playback.shown();
    assert_eq!(player.playback.told().coming, Some(Vec::new()));
    let (coming, frames) = player.coming();
    assert_eq!(coming, FAILOVER);
    assert!(frames > 1);
    let run = player.branches.run();
    assert_eq!((run.trace().len(), run.now()), (shown.events, shown.at));
    assert_eq!(player.playback.shown(), shown);
}

#[test]
fn an_action_discards_what_was_known() {
    let mut player = Player::new();
    player.submit("kill leader");
    player.coming();
    player.submit("kill all");
    assert_eq!(player.coming().0, []);
}

#[test]
fn the_run_is_never_ahead_of_the_picture_with_or_without_a_budget() {
    for has_budget in [true, false] {
        let mut player = Player::new();
        player.submit("kill leader");
        let mut stages = Vec::new();
        while player.playback.told().outcome.is_none() {
            player.play_frame(has_budget);
            let run = player.branches.run();
            let shown = player.playback.shown();
            assert_eq!((run.trace().len(), run.now()), (shown.events, shown.at));
            stages.extend(player.stage());
        }
        stages.dedup();
        assert_eq!(stages[1..], FAILOVER, "with a budget: {has_budget}");
    }
}

#[test]
fn skipping_goes_from_phase_to_phase_and_ends_at_the_outcome() {
    let mut player = Player::new();
    player.submit("kill leader");
    let stages = [(); 6].map(|()| {
        player
            .with_source(|playback, source| playback.skip_phase(source, Speed::default()))
            .unwrap();
        player.tell(false);
        player.stage()
    });
    assert_eq!(stages[..4], FAILOVER.map(Some));
    let outcome = player.playback.told().outcome.as_ref().unwrap();
    assert_eq!(player.playback.now(), outcome.at);
}

#[test]
fn a_script_halts_at_its_stop_and_names_no_coming_phase() {
    let mut player = Player::new();
    player.submit("kill leader");
    player.branches.run_mut().advance(5_500_000);
    let run = player.branches.run();
    let stop = Position {
        events: run.trace().len(),
        at: run.now(),
    };
    player.directions = Directions {
        script: Some(Script {
            stop: Some(stop),
            reached: 0,
            pace: Rc::new(Pace::of(run.trace(), run.setup())),
        }),
        ..Directions::default()
    };
    let halt = (0..1_000).find_map(|_| player.play_frame(true));
    assert_eq!((halt, player.playback.shown()), (Some(Halt::AtStop), stop));
    assert_eq!(player.playback.told().coming, None);
}

#[test]
fn a_live_cluster_is_not_looked_ahead_of() {
    let mut player = Player::new();
    player.directions.is_followed = true;
    player.submit("kill leader");
    assert_eq!(player.playback.told().coming, None);
    assert!(!player.playback.needs_to_look_ahead(&player.branches));
}
