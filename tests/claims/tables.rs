//! Runs of the paper's Raft that start from a table, with faults, orders and hand-made messages.

use glassraft_base::{Micros, NodeId};
use glassraft_console::Console;
use glassraft_logs::Table;
use glassraft_raft::load_order;
use glassraft_run::{Frame, Run};
use glassraft_world::orders::{Order, Request, RuleChange, Setting};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Action, Setup, SystemKind, Workload};
use rand::Rng as _;
use rand_pcg::Pcg32;

/// The stream of random numbers for such a run.
const RANDOM_STREAM: u64 = 0x7ab1;

/// The number of random actions in a run, and the longest time between two of them, in µs.
const ACTIONS: usize = 40;
const MAX_GAP_US: Micros = 600_000;

/// The longest wait for a console line to finish.
const MAX_WAIT_US: Micros = 30_000_000;

pub(super) fn start(table: &Table, settings: &[Setting], seed: u64) -> Run {
    let mut setup = Setup::of_system(SystemKind::Raft);
    setup.nodes = table.nodes().last().expect("a table has rows").number();
    let mut run = Run::new(setup, seed).expect("the setup is valid");
    let load = load_order(table).expect("Raft can reach the table");
    for order in settings.iter().copied().map(Order::Set).chain([load]) {
        run.act(order.action()).expect("nothing has happened yet");
    }
    run
}

/// A run from a typed table, in which these lines are typed at n1.
pub(super) fn scripted(typed: &str, lines: &[&str]) -> Run {
    let table = Table::read(typed).expect("the table is valid").into_table();
    let mut run = start(&table, &[], 1);
    let mut console = Console::new();
    for line in lines {
        console.submit(&mut run, NodeId::new(1).expect("numbers start at 1"), line);
        let limit = run.now() + MAX_WAIT_US;
        console.advance_until_idle(&mut run, limit, || false);
    }
    run
}

/// The lowest bits of the seed choose the variants, so any eight seeds in a row have all combinations.
pub(super) fn run(seed: u64) -> Run {
    changed_run(seed, &[])
}

/// Like [`run`], with changed rules.
pub(super) fn changed_run(seed: u64, changes: &[RuleChange]) -> Run {
    let mut random = Pcg32::new(seed, RANDOM_STREAM);
    let nodes: u8 = [3, 5, 7][random.gen_range(0..3)];
    let settings = [
        Setting::FastBackUp(seed & 1 != 0),
        Setting::NoOp(seed & 2 != 0),
        Setting::MaxEntries((seed & 4 != 0).then_some(1)),
    ];
    let mut run = start(&Table::random(seed, nodes.into(), 10), &settings, seed);
    for change in changes {
        let order = Order::Set(Setting::Break(*change));
        run.act(order.action())
            .expect("a rule can always be changed");
    }
    for _ in 0..ACTIONS {
        run.advance(run.now() + random.gen_range(0..MAX_GAP_US));
        let action = action(run.frame(), nodes, &mut random);
        // An action that is impossible at this moment is refused.
        let _refused = action.map(|action| run.act(action));
    }
    run
}

fn action(frame: &Frame, nodes: u8, random: &mut Pcg32) -> Option<Action> {
    let [node, other] = [(); 2].map(|()| NodeId::new(random.gen_range(1..=nodes)));
    let node = frame.node(node?)?;
    let other = frame.node(other?)?;
    let leader = frame.leader();
    Some(match random.gen_range(0..16) {
        0 => Action::Crash { node: node.node },
        1 | 2 => Action::Restart { node: node.node },
        3 => Action::Partition {
            groups: vec![NodeId::first(nodes).filter(|it| *it != node.node).collect()],
        },
        4 => Action::Heal,
        5 => Order::Stand {
            term: node.term + random.gen_range(1..3),
            asks: NodeId::first(nodes).filter(|it| *it != node.node).collect(),
        }
        .at(node.node),
        6 | 7 => Order::Propose {
            count: random.gen_range(1..4),
        }
        .at(leader?.node),
        8 => Order::Replicate {
            to: node.node,
            through: Some(random.gen_range(0..=leader?.last_index())),
            once: random.r#gen(),
        }
        .at(leader?.node),
        9 => Order::Set(Setting::Timers(random.gen_range(0..3) > 0)).action(),
        10 => Order::Set(Setting::Sending(random.gen_range(0..3) > 0)).action(),
        11 => Action::Workload {
            workload: Workload {
                clients: random.gen_range(0..2),
                ..Workload::default()
            },
        },
        // Both kinds of messages could have been sent earlier, so they violate no safety property.
        12 => {
            let last_log_index = other.last_index();
            let request = Request::RequestVote {
                term: other.term,
                last_log_index,
                last_log_term: other.entry(last_log_index).map_or(0, LogEntry::term),
            };
            let from = other.node;
            Order::Hand { from, request }.at(node.node)
        }
        _ => {
            let leader = leader?;
            let term_at = |index| leader.entry(index).map_or(0, LogEntry::term);
            let index = random.gen_range(0..=leader.last_index());
            let last = random.gen_range(index..=leader.last_index());
            let request = Request::AppendEntries {
                term: leader.term,
                prev_log_index: index,
                prev_log_term: term_at(index),
                entries: (index + 1..=last).map(term_at).collect(),
                leader_commit: leader.commit,
            };
            let from = leader.node;
            Order::Hand { from, request }.at(node.node)
        }
    })
}
