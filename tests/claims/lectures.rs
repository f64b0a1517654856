//! Runs as in a lecture: a write, a fault, and then time to look. A soak never stands still, so nothing there is said about
//! the whole cluster.

use glassraft_base::etcd_api::{DeleteRangeRequest, PutRequest, RangeRequest, Request};
use glassraft_base::{Micros, NodeId};
use glassraft_run::{NodeState, Run};
use glassraft_world::{Action, Setup};
use rand::Rng as _;
use rand::seq::SliceRandom as _;
use rand_pcg::Pcg32;

/// So many things happen in a lecture.
const ACTIONS: usize = 12;

/// The stream of random numbers for a lecture.
const RANDOM_STREAM: u64 = 0x1ec7;

const BOOKS: [&str; 4] = ["dune", "solaris", "ubik", "emma"];

/// A random lecture, with the times at which the view is checked.
pub(super) fn lecture(seed: u64) -> (Run, Vec<Micros>) {
    let mut random = Pcg32::new(seed, RANDOM_STREAM);
    let nodes = *[1, 3, 3, 5, 5]
        .choose(&mut random)
        .expect("it is not empty");
    let setup = Setup {
        nodes,
        ..Setup::default()
    };
    let mut run = Run::new(setup, seed).expect("the setup is valid");
    let mut looks = Vec::new();
    run.advance(2_500_000);
    for _ in 0..ACTIONS {
        for action in random_actions(&mut random, &run) {
            // An action that is impossible at this moment is refused.
            let _refused = run.act(action);
        }
        let wait = *[30_000, 400_000, 2_000_000, 6_000_000]
            .choose(&mut random)
            .expect("it is not empty");
        run.advance(run.now() + wait);
        looks.push(run.now());
    }
    (run, looks)
}

fn random_actions(random: &mut Pcg32, run: &Run) -> Vec<Action> {
    let frame = run.frame();
    let all: Vec<NodeId> = frame.nodes.iter().map(|node| node.node).collect();
    let leader = frame.leader().map(|leader| leader.node);
    let random_node = *all.choose(random).expect("there are nodes");
    let chosen = leader
        .filter(|_| random.gen_range(0..2) == 0)
        .unwrap_or(random_node);
    let state = |is: fn(NodeState) -> bool| {
        let nodes = frame.nodes.iter().filter(move |node| is(node.state));
        nodes.map(|node| node.node)
    };
    let ask = |request| Action::Request {
        node: chosen,
        request,
        timeout_us: 5_000_000,
    };
    let key = || b"/shelf/4".as_slice().into();
    match random.gen_range(0..14) {
        0..4 => {
            // Each write has another value, so that it is clear which one a sentence means.
            let title = BOOKS.choose(random).expect("there are books");
            let book = format!("{title}-{}", run.action_count());
            vec![ask(Request::Put(PutRequest {
                key: key(),
                value: book.into(),
                ..PutRequest::default()
            }))]
        }
        4 => vec![ask(Request::Range(RangeRequest {
            key: key(),
            ..RangeRequest::default()
        }))],
        5 => vec![ask(Request::DeleteRange(DeleteRangeRequest {
            key: key(),
            ..DeleteRangeRequest::default()
        }))],
        6 => vec![Action::Crash { node: chosen }],
        7 => all.into_iter().map(|node| Action::Crash { node }).collect(),
        8 | 9 => {
            let down = state(|state| state == NodeState::Down);
            down.map(|node| Action::Restart { node }).collect()
        }
        10 => {
            let others = all.into_iter().filter(|other| *other != chosen).collect();
            let groups = vec![vec![chosen], others];
            vec![Action::Partition { groups }]
        }
        11 => vec![Action::Heal],
        12 => vec![Action::Pause { node: chosen }],
        _ => {
            let paused = state(|state| matches!(state, NodeState::Paused(_)));
            paused.map(|node| Action::Resume { node }).collect()
        }
    }
}
