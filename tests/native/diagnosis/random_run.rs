//! Random runs of correct nodes, with every fault that Figures 2 and 13 tolerate.

use glassraft_base::NodeId;
use glassraft_run::{Frame, Run};
use glassraft_tests::chaos::{Dice, random_fault};
use glassraft_world::orders::{Order, Setting};
use glassraft_world::{Action, DiskChange, Setup, SystemKind};

const ACTIONS: usize = 240;

/// After this many actions, the nodes are repaired, so that no run is stuck for most of its time.
const ACTIONS_BETWEEN_REPAIRS: usize = 40;

/// A run with a fixed membership and honest disks. In one of four, no node crashes.
pub(crate) fn random_run(seed: u64, dice: &mut Dice) -> Run {
    let mut setup = Setup {
        nodes: dice.choose(&[2, 3, 3, 3, 4, 5, 5, 7]),
        ..Setup::of_system(SystemKind::Raft)
    };
    setup.network.loss_ppm = dice.choose(&[0, 50_000, 200_000]);
    setup.network.duplicate_ppm = dice.choose(&[0, 100_000]);
    setup.network.reorder_ppm = dice.choose(&[0, 300_000]);
    setup.disk.sync.max_us = dice.choose(&[30_000, 300_000]);
    let mut run = Run::new(setup, seed).expect("the setup is valid");
    for setting in [
        Setting::NoOp(dice.roll(3) == 0),
        Setting::FastBackUp(dice.roll(2) == 0),
        Setting::MaxEntries(dice.choose(&[None, None, Some(1), Some(3)])),
        Setting::SnapshotEntries(dice.choose(&[None, None, Some(2), Some(6)])),
    ] {
        run.act(Order::Set(setting).action()).expect("it is valid");
    }
    let may_crash = dice.roll(4) > 0;
    for number in 0..ACTIONS {
        if number % ACTIONS_BETWEEN_REPAIRS == 0 {
            repair(&mut run);
        }
        let action = random_action(dice, run.frame());
        if is_allowed(&action, may_crash) {
            let _may_be_refused = run.act(action);
        }
        run.advance(run.now() + dice.choose(&[0, 10_000, 50_000, 400_000]));
    }
    run
}

fn repair(run: &mut Run) {
    let repairs = NodeId::first(run.setup().nodes).flat_map(|node| {
        let change = DiskChange::Full(false);
        [
            Action::Disk { node, change },
            Action::Resume { node },
            Action::Restart { node },
        ]
    });
    for action in repairs.chain([Action::Heal]) {
        let _may_be_needless = run.act(action);
    }
    run.advance(run.now() + 2_000_000);
}

fn is_allowed(action: &Action, may_crash: bool) -> bool {
    match action {
        Action::Disk { change, .. } => match change {
            DiskChange::Lies(_) => false,
            // A node halts if it cannot write.
            DiskChange::Full(_) => may_crash,
            _ => true,
        },
        Action::Crash { .. } => may_crash,
        _ => true,
    }
}

/// A fault, a repair or a command. It may be impossible at this moment.
fn random_action(dice: &mut Dice, frame: &Frame) -> Action {
    let nodes: Vec<NodeId> = frame.nodes.iter().map(|own| own.node).collect();
    let node = dice.choose(&nodes);
    let leader = frame.leader().map_or(node, |own| own.node);
    let count = 1 + dice.roll(3);
    match dice.roll(24) {
        0 => Action::Crash {
            node: dice.choose(&[node, leader]),
        },
        1..=3 => {
            let down = frame.nodes.iter().find(|own| own.role().is_none());
            Action::Restart {
                node: down.map_or(node, |own| own.node),
            }
        }
        4 => Action::Campaign { node },
        // A leader without followers appends entries that its successor will overwrite.
        5 => {
            let (alone, others) = nodes.iter().partition(|each| **each == leader);
            Action::Partition {
                groups: vec![alone, others],
            }
        }
        6 => Action::Heal,
        7..=11 => Order::Propose { count }.at(leader),
        12 | 13 => Order::Propose { count }.at(node),
        _ => random_fault(dice.draw(), frame),
    }
}
