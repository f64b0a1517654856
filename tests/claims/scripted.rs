//! Scripts of rare situations, which random runs have once reached.
//!
//! A seed alone would lose its situation as soon as the random lecturer or the simulation changed. A script in `rare/` therefore names
//! every move, and the behaviour of the simulation, which replays in the same way in every release.

use glassraft_base::{Behaviour, NodeId};
use glassraft_run::systems;
use glassraft_share::Start;
use glassraft_world::Setup;

/// What a lecturer does.
#[derive(Clone, Debug)]
pub(super) enum Move {
    /// `n1$ kill leader`
    Type(NodeId, String),
    /// `step`, or `step 3` for several
    Step,
    /// `back`
    Back,
    /// `skip`, to the outcome
    Skip,
    /// `play 20`, for this many frames
    Play(i32),
    /// `look 2`, at the screen with this index
    Look(usize),
}

pub(super) struct Script {
    /// The script's first line, such as `etcd with 5 nodes, seed 18, behaviour 14`.
    pub(super) name: &'static str,
    pub(super) setup: Setup,
    pub(super) seed: u64,
    pub(super) moves: Vec<Move>,
}

/// The scripts of a file. An empty line ends each, and a line that begins with `#` is a comment.
pub(super) fn scripts(file: &'static str) -> impl Iterator<Item = Script> {
    file.split("\n\n").map(|text| {
        let mut lines = text.lines().filter(|line| !line.starts_with('#'));
        let name = lines.next().expect(text);
        let (setup, seed) = read_start(name).expect(name);
        let moves = lines.flat_map(|line| read_moves(line).expect(line));
        Script {
            name,
            setup,
            seed,
            moves: moves.collect(),
        }
    })
}

fn read_start(line: &str) -> Option<(Setup, u64)> {
    let words = Vec::from_iter(line.split(' ').map(|word| word.trim_end_matches(',')));
    let [
        system,
        "with",
        nodes,
        "nodes",
        "seed",
        seed,
        "behaviour",
        behaviour,
    ] = words[..]
    else {
        return None;
    };
    let start = Start {
        system: systems::by_name(system)?,
        nodes: nodes.parse().ok()?,
        seed: seed.parse().ok()?,
    };
    let setup = Setup {
        behaviour: Behaviour(behaviour.parse().ok()?),
        ..start.setup().ok()?
    };
    Some((setup, start.seed))
}

fn read_moves(line: &str) -> Option<Vec<Move>> {
    Some(match line.split_once(' ').unwrap_or((line, "1")) {
        ("step", count) => vec![Move::Step; count.parse().ok()?],
        ("back", count) => vec![Move::Back; count.parse().ok()?],
        ("skip", "1") => vec![Move::Skip],
        ("play", frames) => vec![Move::Play(frames.parse().ok()?)],
        ("look", screen) => vec![Move::Look(screen.parse().ok()?)],
        (prompt, typed) => {
            let node = NodeId::parse(prompt.strip_suffix('$')?)?;
            vec![Move::Type(node, typed.to_owned())]
        }
    })
}
