//! The real nodes take the same steps as the transcription of Figure 2. `whole_paper.rs` adds sections 6 to 8.

use glassraft_logs::Table;
use glassraft_raft::load_order;
use glassraft_run::Run;
use glassraft_sample::sample;
use glassraft_tests::chaos::{Dice, random_fault};
use glassraft_world::orders::{Order, Request, Setting};
use glassraft_world::{Action, DiskChange, Workload};

use super::lab::{assert_frame_matches_nodes, random_node, random_request, setup, violated};
use super::twins::{Lockstep, index};

const RUNS: u64 = 60;
const STEPS: u64 = 1_200;

/// A cluster on a bad network, with slow disks in half of the runs.
pub(crate) fn random_run(seed: u64, dice: &mut Dice) -> Run {
    let mut setup = setup(index(2 + dice.roll(6)));
    setup.network.loss_ppm = dice.choose(&[0, 50_000, 200_000]);
    setup.network.duplicate_ppm = dice.choose(&[0, 100_000]);
    setup.network.reorder_ppm = dice.choose(&[0, 300_000]);
    setup.disk.sync.max_us = dice.choose(&[30_000, 300_000]);
    Run::new(setup, seed).expect("the setup is valid")
}

/// A fault, or an order that a correct node could have thought of by itself.
pub(crate) fn random_action(dice: &mut Dice, run: &Run) -> Action {
    let frame = run.frame();
    let node = random_node(dice, frame);
    let to = random_node(dice, frame);
    let leader = frame.leader().map_or(node, |leader| leader.node);
    match dice.roll(16) {
        0 => Action::Crash { node },
        1..=3 => Action::Restart { node },
        4 => Action::Campaign { node },
        5 => Order::Stand {
            term: frame.nodes[node.index()].term + 1 + dice.roll(2),
            asks: vec![to],
        }
        .at(node),
        6 | 7 => Order::Propose {
            count: 1 + dice.roll(3),
        }
        .at(leader),
        8 => Order::Replicate {
            to,
            through: Some(dice.roll(12)),
            once: dice.roll(2) == 0,
        }
        .at(leader),
        9 => {
            let is_on = dice.roll(2) == 0;
            let is_usual = dice.roll(4) > 0;
            let limit = dice.choose(&[None, Some(1), Some(3)]);
            let settings = [
                Setting::NoOp(is_on),
                Setting::MaxEntries(limit),
                Setting::Timers(is_usual),
                Setting::Sending(is_usual),
            ];
            Order::Set(dice.choose(&settings)).action()
        }
        // A vote request that arrives after the election, which chance alone hardly ever brings about.
        10 if frame.leader().is_some() => {
            let winner = &frame.nodes[leader.index()];
            let last = winner.term_at(winner.last_index());
            let request = Request::RequestVote {
                term: winner.term,
                last_log_index: winner.last_index(),
                last_log_term: last.unwrap_or(0),
            };
            let from = leader;
            Order::Hand { from, request }.at(node)
        }
        _ => random_fault(dice.draw(), frame),
    }
}

/// Returns the highest index that was committed.
fn compare(seed: u64, has_table: bool) -> u64 {
    let mut dice = Dice::new(seed);
    let mut run = random_run(seed, &mut dice);
    let nodes = run.frame().nodes.len();
    let mut lockstep = Lockstep::new(&run, seed);
    if has_table {
        let order = load_order(&Table::random(seed, nodes, 10));
        run.act(order.expect("it is possible").action())
            .expect("nothing has happened");
        lockstep.catch_up(&run);
    }
    let workload = Workload {
        clients: 2,
        ..Workload::default()
    };
    run.act(Action::Workload { workload }).expect("it is valid");
    let mut committed = 0;
    for _ in 0..STEPS {
        if dice.roll(20) == 0 {
            let action = random_action(&mut dice, &run);
            // Figure 2 relies on its disk.
            let change = DiskChange::Lies(true);
            if !matches!(action, Action::Disk { change: of, .. } if of == change) {
                let _may_be_refused = run.act(action);
            }
        } else {
            run.step_until(run.now() + 100_000);
        }
        lockstep.catch_up(&run);
        committed = committed.max(run.frame().max_commit());
    }
    lockstep.assert_nothing_is_owed();
    assert_eq!(violated(&mut run), None, "seed {seed}");
    committed
}

fn compare_runs(first_seed: u64, is_from_table: bool) {
    let seeds = sample(8, first_seed..first_seed + RUNS);
    let committed: u64 = seeds.iter().map(|&seed| compare(seed, is_from_table)).sum();
    assert!(committed > 5 * seeds.len() as u64, "{committed} entries");
}

#[test]
fn the_nodes_follow_figure_2_from_empty_logs() {
    compare_runs(0, false);
}

#[test]
fn the_nodes_follow_figure_2_from_tables() {
    compare_runs(RUNS, true);
}

/// Hand-made messages and lying disks break the assumptions of the raft crate, which must not get to panic about it.
#[test]
fn no_hand_made_message_panics_a_node() {
    let mut taken = 0;
    let mut refused = 0;
    let mut halts = 0;
    for seed in 0..300 {
        let mut dice = Dice::new(seed);
        let mut run = random_run(seed, &mut dice);
        let nodes = run.frame().nodes.len();
        let fast = Setting::FastBackUp(dice.roll(2) == 0);
        run.act(Order::Set(fast).action()).expect("it is valid");
        let arbitrary = load_order(&Table::arbitrary(seed, nodes, 8));
        let order = arbitrary.or_else(|_| load_order(&Table::random(seed, nodes, 8)));
        run.act(order.expect("a random table is possible").action())
            .expect("nothing has happened");
        for _ in 0..60 {
            let node = random_node(&mut dice, run.frame());
            let hand = Order::Hand {
                from: random_node(&mut dice, run.frame()),
                request: random_request(&mut dice, &run.frame().nodes[node.index()]),
            };
            if run.act(hand.at(node)).is_ok() {
                taken += 1;
                halts += u32::from(run.frame().nodes[node.index()].role().is_none());
            } else {
                refused += 1;
            }
            let _may_be_refused = run.act(random_action(&mut dice, &run));
            run.advance(run.now() + dice.choose(&[0, 20_000, 400_000]));
            assert_frame_matches_nodes(&run, &format!("seed {seed}"));
        }
        // The checks must cope with whatever has become of the logs.
        violated(&mut run);
    }
    let is_varied = taken > 3_000 && refused > 1_000 && halts > 30;
    assert!(is_varied, "{taken} taken, {refused} refused, {halts} halts");
}
