//! The first run of a visitor. Its catalogs already contain books, which gives the first screen something to show.

use glassraft_base::{Micros, NodeId};
use glassraft_console::Console;
use glassraft_world::{Setup, SetupError};

use crate::words;

use super::player::Player;

/// How long a first command may take, in µs of virtual time.
const LIMIT_US: Micros = 30_000_000;

/// The seeds of a visitor's first screen. Whenever its leader is crashed, a single candidate stands and gets every vote, as in a
/// textbook. Among other seeds, one in three has a rival candidate or an ignored request.
pub(crate) const TEXTBOOK_SEEDS: [u64; 7] = [3, 13, 33, 37, 38, 39, 57];

/// The run of a visitor's first screen. It has three books, so that a catalog looks like one.
pub(crate) fn first_screen(seed: u64) -> Player {
    let books = [
        ("/shelf/2", "heidi"),
        ("/shelf/3", "momo"),
        ("/shelf/4", "dune"),
    ];
    with_books(seed, Setup::default(), &books).expect("the default setup is valid")
}

/// A new run with a single book, which leaves the logs short for what the user does next.
pub(crate) fn fresh(setup: Setup, seed: u64) -> Result<Player, SetupError> {
    let key = words::systems::first_key(setup.system);
    with_books(seed, setup, &[(key, "dune")])
}

/// A run that has come to rest after writing these keys and values.
fn with_books(seed: u64, setup: Setup, books: &[(&str, &str)]) -> Result<Player, SetupError> {
    let mut player = Player::new(setup, seed)?;
    let system = player.setup().system;
    // The user's own console stays empty.
    let mut console = Console::new();
    let run = player.branches.run_mut();
    let mut lines = vec!["until leader".to_owned()];
    for (key, title) in books {
        lines.push(words::systems::write_line(system, key, title, true));
    }
    lines.extend(["until quiet", "sleep 1"].map(str::to_owned));
    for line in &lines {
        let leader = run.frame().leader().map(|node| node.node);
        let Some(node) = leader.or(NodeId::new(1)) else {
            continue;
        };
        console.submit(run, node, line);
        let until = run.now() + LIMIT_US;
        console.advance_until_idle(run, until, || false);
    }
    let prepared = player.recording().actions.len();
    player.origin.hand_over_after(prepared);
    player.show_newest();
    player.run_checks();
    Ok(player)
}

#[cfg(all(test, not(target_family = "wasm")))]
mod tests {
    use glassraft_base::Role;
    use glassraft_run::Run;
    use glassraft_world::{Action, EventId, EventKind, NodeEvent};

    use super::*;

    /// Whether a crash of the leader at this moment is followed by one candidacy, four votes for that candidate, and its victory.
    fn is_textbook_failover(run: &Run) -> bool {
        let mut copy = run.fork().unwrap();
        let node = copy.frame().leader().unwrap().node;
        copy.act(Action::Crash { node }).unwrap();
        copy.advance(copy.now() + 2_500_000);
        let mut candidacies = 0;
        let mut votes = 0;
        for (_, event) in copy.trace().since(EventId(run.trace().len())) {
            if let EventKind::Node {
                event: reported, ..
            } = &event.kind
            {
                candidacies += usize::from(matches!(
                    reported,
                    NodeEvent::Became {
                        role: Role::Candidate,
                        ..
                    }
                ));
                votes += usize::from(matches!(reported, NodeEvent::Voted { .. }));
            }
        }
        candidacies == 1 && votes == 4 && copy.frame().leader().is_some()
    }

    /// The first time at which a click would not give the textbook case. It tries every point between two heartbeats, for a minute.
    fn first_exception(seed: u64) -> Option<Micros> {
        let mut run = first_screen(seed).run().fork().unwrap();
        (0..600).find_map(|_| {
            run.advance(run.now() + 100_500);
            (!is_textbook_failover(&run)).then(|| run.now())
        })
    }

    #[test]
    fn the_first_crash_of_the_leader_is_the_textbook_case_whenever_it_comes() {
        for seed in TEXTBOOK_SEEDS {
            assert_eq!(first_exception(seed), None, "seed {seed}");
        }
        assert!((0..10).any(|seed| first_exception(seed).is_some()));
    }
}
