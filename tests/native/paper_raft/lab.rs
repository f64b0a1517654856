//! A cluster of the paper's Raft that starts from a table.

use glassraft_base::{Micros, NodeId, Role};
use glassraft_logs::Table;
use glassraft_raft::load_order;
use glassraft_run::check::RunObserver;
use glassraft_run::{Frame, NodeFrame, Run};
use glassraft_tests::Lab;
use glassraft_tests::chaos::Dice;
use glassraft_world::orders::{Order, Request, Setting};
use glassraft_world::promises::Promise;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Setup, SystemKind};

pub(crate) const SECOND: Micros = 1_000_000;

/// The settings with which nodes do only what they are told.
pub(crate) const BY_HAND: [Setting; 2] = [Setting::Timers(false), Setting::Sending(false)];

pub(crate) fn setup(nodes: usize) -> Setup {
    Setup {
        nodes: u8::try_from(nodes).expect("a cluster is small"),
        ..Setup::of_system(SystemKind::Raft)
    }
}

pub(crate) fn load(text: &str) -> Order {
    let table: Table = text.parse().expect("it is a table");
    load_order(&table).expect("nodes can start from it")
}

pub(crate) fn from_table(text: &str, settings: &[Setting]) -> Lab {
    let table: Table = text.parse().expect("it is a table");
    let mut lab = Lab::with_setup(setup(table.rows().len()), 1);
    for setting in settings {
        lab.act(Order::Set(*setting).action());
    }
    lab.act(load(text).action());
    lab
}

pub(crate) fn terms(node: &NodeFrame) -> Vec<u64> {
    node.log.iter().map(LogEntry::term).collect()
}

/// The logs, with a digit for each entry.
pub(crate) fn logs(frame: &Frame) -> String {
    let digits = |node: &NodeFrame| terms(node).iter().map(u64::to_string).collect::<String>();
    let all: Vec<String> = frame.nodes.iter().map(|node| digits(node)).collect();
    all.join(" ")
}

/// The property that the run has violated first.
pub(crate) fn violated(run: &mut Run) -> Option<Promise> {
    let mut observer = RunObserver::new();
    let now = run.now();
    observer.advance(run, now).expect("nothing is dropped");
    observer.first_violation().map(|(promise, _)| promise)
}

/// Checks that the frame shows what every node really holds.
pub(crate) fn assert_frame_matches_nodes(run: &Run, what: &str) {
    for shown in &run.frame().nodes {
        let held = run.real_raft_node(shown.node).expect("the node exists");
        let kept = (1..)
            .zip(held.log)
            .filter(|(index, _)| *index >= shown.first_index);
        let log: Vec<u64> = kept.map(|(_, term)| term).collect();
        assert_eq!(shown.snapshot_index, held.snapshot, "{what}");
        assert_eq!(
            (terms(shown), shown.term, shown.vote, shown.commit),
            (log, held.term, held.vote, held.commit),
            "{what}, {}",
            shown.node
        );
        let leads = shown.role() == Some(Role::Leader);
        let state = (shown.role().is_none(), leads);
        assert_eq!(state, (held.is_down, held.next_index.is_some()), "{what}");
        let progress = run.frame().progress_of(shown.node);
        assert_eq!(progress, run.real_progress(shown.node), "{what}");
    }
}

pub(crate) fn random_node(dice: &mut Dice, frame: &Frame) -> NodeId {
    NodeId::from_raft(1 + dice.roll(frame.nodes.len() as u64)).expect("it exists")
}

/// A request whose fields are near the receiver's own, so that it often passes the checks. Some are nonsense.
pub(crate) fn random_request(dice: &mut Dice, receiver: &NodeFrame) -> Request {
    let term = (receiver.term + dice.roll(3)).saturating_sub(1);
    let index = dice.roll(receiver.last_index() + 3);
    let own = receiver.entry(index).map(LogEntry::term);
    let log_term = own
        .filter(|_| dice.roll(4) > 0)
        .unwrap_or_else(|| dice.roll(term + 1) * u64::from(index > 0 || dice.roll(8) == 0));
    if dice.roll(3) == 0 {
        return Request::RequestVote {
            term,
            last_log_index: index,
            last_log_term: log_term,
        };
    }
    let mut entries: Vec<u64> = (0..dice.roll(4))
        .map(|_| log_term + dice.roll(term.saturating_sub(log_term) + 1))
        .collect();
    if dice.roll(8) > 0 {
        entries.sort_unstable();
    }
    Request::AppendEntries {
        term,
        prev_log_index: index,
        prev_log_term: log_term,
        entries,
        leader_commit: dice.roll(receiver.last_index() + 5),
    }
}
