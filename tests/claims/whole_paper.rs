//! Runs of the paper's Raft with membership changes, snapshots and read-only queries.

use glassraft_base::{Micros, NodeId};
use glassraft_run::{Frame, Run};
use glassraft_world::orders::{Order, Request, Setting};
use glassraft_world::{Action, Setup, SystemKind, Workload};
use rand::Rng as _;
use rand_pcg::Pcg32;

use super::tables::scripted;

/// The stream of random numbers for such a run.
const RANDOM_STREAM: u64 = 0x678;

const NODES: u8 = 5;

/// The number of random actions in a run, and the longest time between two of them, in µs.
const ACTIONS: usize = 50;
const MAX_GAP_US: Micros = 500_000;

/// Tables and console lines that together come to every rule.
const SCRIPTS: [(&str, &[&str]); 3] = [
    (
        "1 1 1 1; n1 leads term 1; all committed",
        &[
            "member remove n4",
            "sleep 3",
            "kill n4",
            "reconfigure n2 n3",
            "sleep 1",
        ],
    ),
    (
        "1122 1122 1; n1 leads term 2; n1 commit 4; n3 is down",
        &[
            "hand n2 InstallSnapshot lastIncludedIndex 3 lastIncludedTerm 2",
            "hand n2 InstallSnapshot lastIncludedIndex 2 lastIncludedTerm 1",
            "hand n2 AppendEntries prevLogIndex 1 prevLogTerm 1 entries 122",
            "snapshot n1",
            "restart n3",
            "sleep 1",
            "snapshot n2 crash",
            "restart n2",
        ],
    ),
    (
        "1 1 1; n1 leads term 2",
        &["set read-mode read-index", "kv get x", "kv get x"],
    ),
];

/// The scripted runs and a random one for each seed, with their names.
pub(super) fn runs(seeds: impl IntoIterator<Item = u64>) -> impl Iterator<Item = (String, Run)> {
    let fixed = SCRIPTS
        .into_iter()
        .map(|(table, lines)| (table.to_owned(), scripted(table, lines)));
    fixed.chain(
        seeds
            .into_iter()
            .map(|seed| (format!("whole paper {seed}"), random_run(seed))),
    )
}

fn random_run(seed: u64) -> Run {
    let mut random = Pcg32::new(seed, RANDOM_STREAM);
    let mut setup = Setup::of_system(SystemKind::Raft);
    setup.nodes = NODES;
    let mut run = Run::new(setup, seed).expect("the setup is valid");
    let orders = [
        Order::Members(NodeId::first(3).collect()),
        Order::Set(Setting::ReadIndex(seed & 1 == 0)),
        Order::Set(Setting::SnapshotEntries((seed & 2 == 0).then_some(3))),
        Order::Set(Setting::NoOp(seed & 4 != 0)),
        Order::Set(Setting::FastBackUp(seed & 8 != 0)),
    ];
    let workload = Workload {
        clients: 2,
        ..Workload::default()
    };
    for action in orders
        .map(|order| order.action())
        .into_iter()
        .chain([Action::Workload { workload }])
    {
        run.act(action).expect("nothing has happened yet");
    }
    for _ in 0..ACTIONS {
        run.advance(run.now() + random.gen_range(0..MAX_GAP_US));
        // An action that is impossible at this moment is refused.
        let _refused = action(run.frame(), &mut random).map(|action| run.act(action));
    }
    run
}

fn action(frame: &Frame, random: &mut Pcg32) -> Option<Action> {
    let node = NodeId::new(random.gen_range(1..=NODES))?;
    let (some, others) = NodeId::first(NODES).partition(|_| random.gen_range(0..3) > 0);
    let leader = frame.leader();
    Some(match random.gen_range(0..16) {
        0 => Action::Crash { node },
        1..=3 => Action::Restart {
            node: frame.nodes.iter().find(|own| own.role().is_none())?.node,
        },
        4 => Action::Partition {
            groups: vec![some, others],
        },
        5 | 6 => Action::Heal,
        7..=9 => Order::Reconfigure(some).at(leader?.node),
        10 if leader?.configuration.is_voter(node) => Order::RemoveMember(node).at(leader?.node),
        10 => Order::AddMember(node).at(leader?.node),
        11 | 12 => Order::Snapshot(None).at(node),
        13 => Order::CrashInSnapshot.at(node),
        14 => Action::Campaign { node },
        // A snapshot from an earlier term is refused, whatever it holds.
        _ => {
            let request = Request::InstallSnapshot {
                term: frame.node(node)?.term.checked_sub(1)?,
                last_included_index: 1,
                last_included_term: 1,
            };
            Order::Hand {
                from: leader?.node,
                request,
            }
            .at(node)
        }
    })
}
