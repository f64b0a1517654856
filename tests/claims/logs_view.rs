//! The Logs view in random runs with faults, at the moments in which Raft decides something.

use std::collections::BTreeSet;

use glassraft_base::NodeId;
use glassraft_base::etcd_api::{PutRequest, Request};
use glassraft_lessons::lesson::ViewKind;
use glassraft_run::soak::{SoakOptions, soak};
use glassraft_run::{Frame, RaftStepTracker, Run};
use glassraft_world::{Action, EventId, Setup, SystemKind};

use crate::session::Store;
use crate::ui::cluster::views::static_html::{self, SCREENS, SMALL_SCREENS, Screen};

use super::marks;

/// The number of events after which a random run ends.
const EVENTS: u64 = 4_000;

/// What the pictures of the runs have to show at some moment, so that their checks are not idle.
const MARKS: [&str; 15] = [
    "class=\"struck\"",
    "class=\"unsynced\"",
    "class=\"compared\"",
    "class=\"snapshot\"",
    "class=\"selector\"",
    "chip fold",
    "check fails",
    "check passes",
    "chip carried",
    "data-mark=\"matchIndex\"",
    "data-mark=\"nextIndex\"",
    "data-mark=\"lastApplied\"",
    "data-field=\"catalog\"",
    "data-side",
    "data-testid=\"message-",
];

/// The moments at which a kind of step happens for the first time, or a kind of state begins.
fn moments(run: &Run) -> Vec<u64> {
    let mut frame = Frame::new(run.setup().nodes);
    let mut tracker = RaftStepTracker::default();
    let mut kinds = BTreeSet::new();
    let mut moments = Vec::new();
    for (_, event) in run.trace().since(EventId(0)) {
        let before = frame.clone();
        frame.apply(event);
        let has_ended = tracker.observe(event, &before, &frame);
        if !has_ended {
            continue;
        }
        let Some(step) = tracker.latest() else {
            continue;
        };
        let nodes = || frame.nodes.iter();
        let rejected = step.reply().filter(|reply| reply.packet.reject);
        let kind = (
            rejected.map(|reply| reply.packet.kind as u8),
            nodes()
                .filter(|node| !frame.progress_of(node.node).is_empty())
                .count(),
            nodes().any(|node| node.first_index > 1),
            nodes().any(|node| !node.configuration.outgoing.is_empty()),
            step.after.has_paper_raft() && step.after.snapshot_index >= step.after.first_index,
            step.after.last_index() < step.before.last_index(),
            frame.events * 4 / EVENTS,
        );
        if kinds.insert(kind) {
            moments.push(frame.events);
        }
    }
    moments
}

/// The Logs view of the shown moment, once it has passed all checks.
fn checked(store: &Store, screen: Screen, at: &str) -> String {
    let html = static_html::html(store, screen);
    let wrong = store.query(|session| marks::check(&html, &store.view(), session.run()));
    assert!(html.contains("logs-view"), "{at}: another view is shown");
    assert!(wrong.is_empty(), "{at}, {}: {wrong:#?}", screen.name);
    html
}

#[test]
fn every_cell_mark_and_number_is_true_in_random_runs() {
    let mut screens = SCREENS.into_iter().chain(SMALL_SCREENS).cycle();
    let mut unseen = BTreeSet::from(MARKS);
    let soaked = super::seeds(16).map(|seed| {
        let system = if seed % 4 == 3 {
            SystemKind::Consul
        } else {
            SystemKind::Etcd
        };
        let options = SoakOptions {
            nodes: [Some(1), Some(15), Some(9)]
                .into_iter()
                .zip(0..)
                .find(|(_, at)| *at == seed)
                .and_then(|(nodes, _)| nodes),
            ..SoakOptions::of_system(system, EVENTS)
        };
        let run = Run::replay(&soak(seed, options).recording);
        (seed, run.expect("a recorded run can be played"))
    });
    let from_tables = super::seeds(4).map(|seed| (seed, super::tables::run(seed)));
    for (seed, run) in soaked.chain(from_tables) {
        let system = run.setup().system;
        let moments = moments(&run);
        let store = Store::still(run);
        for (events, screen) in moments.into_iter().zip(&mut screens) {
            store.show_still(events);
            store.show_as(ViewKind::Logs);
            let html = checked(
                &store,
                screen,
                &format!("{system:?}, seed {seed}, event {events}"),
            );
            unseen.retain(|mark| !html.contains(mark));
        }
    }
    assert!(unseen.is_empty(), "no picture has {unseen:?}");
}

#[test]
fn configurations_and_snapshots_of_the_whole_paper_are_true() {
    let mut screens = SCREENS.into_iter().chain(SMALL_SCREENS).cycle();
    let mut unseen = vec![
        "class=\"saved\"",
        "class=\"snapshot\"",
        "data-field=\"configuration\"",
        "of 2 new",
    ];
    for (name, run) in super::whole_paper::runs(super::sampled_seeds(2, 0..20)) {
        let moments = moments(&run);
        let store = Store::still(run);
        for (events, screen) in moments.into_iter().zip(&mut screens) {
            store.show_still(events);
            store.show_as(ViewKind::Logs);
            let html = checked(&store, screen, &format!("{name}, event {events}"));
            unseen.retain(|mark| !html.contains(mark));
        }
    }
    assert!(unseen.is_empty(), "no picture has {unseen:?}");
}

/// A run in which n3 crashes early, and so misses nearly all of these writes.
fn run_with_writes(writes: usize) -> Run {
    let mut run = Run::new(
        Setup {
            nodes: 3,
            ..Setup::default()
        },
        7,
    )
    .expect("the setup is valid");
    run.advance(3_000_000);
    let leader = run
        .frame()
        .leader()
        .expect("three nodes elect a leader")
        .node;
    let follower = NodeId::first(3)
        .find(|node| *node != leader)
        .expect("there are followers");
    run.act(Action::Crash { node: follower })
        .expect("it is running");
    for write in 0..writes {
        let put = PutRequest {
            key: b"/shelf/4".as_slice().into(),
            value: b"dune".as_slice().into(),
            ..PutRequest::default()
        };
        run.act(Action::Request {
            node: leader,
            request: Request::Put(put),
            timeout_us: 5_000_000,
        })
        .expect("the request is valid");
        if write % 100 == 99 {
            run.advance(run.now() + 200_000);
        }
    }
    run.advance(run.now() + 2_000_000);
    run
}

#[test]
fn a_log_of_ten_thousand_entries_has_no_more_cells_than_a_short_one() {
    let cells = |writes: usize| {
        let run = run_with_writes(writes);
        let end = run.trace().len();
        let last = run.frame().max_commit();
        assert!(last > writes as u64, "only {last} entries are committed");
        let store = Store::still(run);
        store.show_still(end);
        store.show_as(ViewKind::Logs);
        let html = checked(&store, SCREENS[0], "a long log");
        let cells = html.matches("class=\"chip cell").count();
        // A fold lies between two cells, and a long log may have its nextIndex in the middle.
        assert!(html.matches("class=\"chip fold").count() < cells);
        cells
    };
    assert!(cells(10_000) <= cells(100));
}
