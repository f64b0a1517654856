//! The checks on simulated runs.

use std::ops::RangeInclusive;
use std::rc::Rc;

use glassraft_base::etcd_api::{Error, Request};
use glassraft_base::{NodeId, RequestId, Role};
use glassraft_run::Run;
use glassraft_run::check::{
    ClientOperation, Linearizability, MissedEvents, OperationOutcome, RunObserver,
};
use glassraft_sample::sample_size;
use glassraft_tests::chaos::XorShift;
use glassraft_tests::{CLIENT_TIMEOUT_US, Lab, get, n, put};
use glassraft_world::promises::Promise;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Action, Event, EventId, EventKind, NodeEvent, Setup};

fn random_node(random: &mut XorShift, nodes: u8) -> NodeId {
    n(u8::try_from(random.roll(nodes.into())).expect("few nodes") + 1)
}

/// A random setup of 1 to 7 nodes, with fast or slow disks and networks.
fn random_setup(random: &mut XorShift) -> Setup {
    let mut setup = Setup {
        nodes: u8::try_from(random.roll(7)).expect("few") + 1,
        ..Setup::default()
    };
    setup.disk.sync.max_us = 10_000 + random.roll(300_000);
    setup.network.latency.min_us = 1_000;
    setup.network.latency.max_us = 1_000 + random.roll(400_000);
    setup.options.pre_vote = random.roll(2) == 0;
    setup.options.check_quorum = random.roll(4) != 0;
    setup
}

/// A run with random crashes, restarts and requests.
fn random_run(seed: u64, actions: u64) -> (Run, RunObserver) {
    let mut random = XorShift::new(seed);
    let setup = random_setup(&mut random);
    let nodes = setup.nodes;
    let mut run = Run::new(setup, seed).expect("the setup is valid");
    let mut observer = RunObserver::new();
    for number in 0..actions {
        let node = random_node(&mut random, nodes);
        let key = format!("k{}", random.roll(7));
        let request = |request| Action::Request {
            node,
            request,
            timeout_us: CLIENT_TIMEOUT_US,
        };
        let action = match random.roll(10) {
            0 | 1 => Action::Crash { node },
            2..=4 => Action::Restart { node },
            5..=7 => request(put(&key, &number.to_string())),
            _ => request(get(&key)),
        };
        // An action that is impossible at this moment is refused.
        let _refused = run.act(action);
        let at = run.now() + random.roll(700_000);
        let advanced = observer.advance(&mut run, at);
        assert_eq!(advanced, Ok(()), "seed {seed}");
        for (property, verdict) in observer.verdicts() {
            let name = property.name();
            assert!(verdict.is_held(), "seed {seed}: {name}: {verdict:?}");
        }
    }
    assert_eq!(observer.seen(), run.trace().len(), "seed {seed}");
    let verdict = observer.linearizability.verdict();
    assert_eq!(verdict, Linearizability::Yes, "seed {seed}");
    (run, observer)
}

#[test]
fn random_runs_satisfy_every_safety_property() {
    let runs = sample_size(50, 200);
    let mut elections = 0;
    let mut applied = 0;
    for seed in 0..runs {
        let (run, _) = random_run(seed, 120);
        for (_, event) in run.trace().since(EventId(0)) {
            if let EventKind::Node {
                event: node_event, ..
            } = &event.kind
            {
                elections += u64::from(matches!(node_event, NodeEvent::Voted { .. }));
                applied += u64::from(matches!(node_event, NodeEvent::Applied { .. }));
            }
        }
    }
    // The runs must contain enough events to be meaningful.
    assert!(elections > 10 * runs, "{elections} votes");
    assert!(applied > 50 * runs, "{applied} entries applied");
}

/// One event of a valid run is replaced by a wrong one. The checker must report it.
#[test]
fn a_falsified_event_is_detected() {
    let mut found = [0; FALSIFIERS.len()];
    for seed in 0..40 {
        let (run, _) = random_run(seed, 120);
        let events: Vec<Event> = run
            .trace()
            .since(EventId(0))
            .map(|(_, event)| event.clone())
            .collect();
        for (count, (property, falsify)) in found.iter_mut().zip(FALSIFIERS) {
            let Some(falsified) = first_falsified(&events, falsify) else {
                continue;
            };
            let mut observer = RunObserver::new();
            for (id, event) in (0..).map(EventId).zip(&events) {
                match &falsified {
                    (at, instead) if *at == id => observer.observe(id, instead),
                    _ => observer.observe(id, event),
                }
            }
            let verdict = observer.verdict(property);
            let name = property.name();
            assert!(
                !verdict.is_held(),
                "seed {seed}: {name} after {falsified:?}"
            );
            *count += 1;
        }
    }
    assert!(found.iter().all(|found| *found > 10), "{found:?}");
}

/// Returns a wrong version of an event, if the event is of the right kind.
type Falsify = fn(&NodeEvent) -> Option<NodeEvent>;

const FALSIFIERS: [(Promise, Falsify); 3] = [
    (Promise::ElectionSafety, |node_event| {
        let NodeEvent::Became { role, term, leader } = node_event else {
            return None;
        };
        let follows = *role == Role::Follower && leader.is_some();
        follows.then_some(NodeEvent::Became {
            role: Role::Leader,
            term: *term,
            leader: *leader,
        })
    }),
    (Promise::LogMatching, |node_event| {
        let NodeEvent::Appended { entries } = node_event else {
            return None;
        };
        let mut entries = entries.clone();
        let first = entries.first_mut()?;
        *first = LogEntry::normal(first.index(), first.term(), "false".into());
        Some(NodeEvent::Appended { entries })
    }),
    (Promise::StateMachineSafety, |node_event| {
        let NodeEvent::Applied { index, changes } = node_event else {
            return None;
        };
        let mut changes = changes.clone();
        changes.pop()?;
        let index = *index;
        Some(NodeEvent::Applied { index, changes })
    }),
];

/// The first event that can be falsified, of those that another node has reported identically
/// before.
fn first_falsified(events: &[Event], falsify: Falsify) -> Option<(EventId, Event)> {
    let mut reported: Vec<(NodeId, &NodeEvent)> = Vec::new();
    for (id, event) in (0..).map(EventId).zip(events) {
        let EventKind::Node {
            node,
            event: node_event,
        } = &event.kind
        else {
            continue;
        };
        let Some(falsified) = falsify(node_event) else {
            continue;
        };
        if reported
            .iter()
            .any(|(by, same)| by != node && *same == node_event)
        {
            let kind = EventKind::Node {
                node: *node,
                event: falsified,
            };
            return Some((id, Event::new(event.at, event.cause(), kind)));
        }
        reported.push((*node, node_event));
    }
    None
}

/// The first three nodes come from one run, and the others from a different run.
#[test]
fn events_of_two_different_runs_are_detected() {
    let mut in_one_term = 0;
    for seed in 0..20 {
        let mut observer = RunObserver::new();
        let first_term = observe_nodes(&mut observer, seed, 1..=3);
        assert_eq!(observer.first_violation(), None, "seed {seed}");
        let second_term = observe_nodes(&mut observer, seed + 1_000, 4..=5);
        let is_violated = |property| !observer.verdict(property).is_held();
        assert!(is_violated(Promise::StateMachineSafety), "seed {seed}");
        let same = first_term == second_term;
        assert_eq!(is_violated(Promise::LogMatching), same, "seed {seed}");
        in_one_term += u32::from(same);
    }
    assert!(in_one_term > 10, "{in_one_term}");
}

/// Passes the events of some nodes of a run to the observer. The run contains a put of its seed.
/// Returns the leader's term.
fn observe_nodes(observer: &mut RunObserver, seed: u64, nodes: RangeInclusive<u8>) -> u64 {
    let mut lab = Lab::with_leader(5, seed);
    let leader = lab.leader();
    let write = lab.request(leader, put("seed", &seed.to_string()));
    assert!(lab.outcome(write).is_ok(), "seed {seed}");
    lab.run_for(1_000_000);
    for (_, event) in lab.run.trace().since(EventId(0)) {
        let id = EventId(observer.seen());
        if nodes.contains(&event.node().number()) {
            observer.observe(id, event);
        }
    }
    lab.run.frame().node(leader).map_or(0, |node| node.term)
}

#[test]
fn an_observer_reports_events_that_the_record_has_dropped() {
    let mut run = Run::new(Setup::default(), 1).expect("the setup is valid");
    let mut early = RunObserver::new();
    assert_eq!(early.advance(&mut run, 1_000_000), Ok(()));
    let seen = early.seen();
    assert!(seen > 0);
    while run.trace().dropped() <= seen {
        run.advance(run.now() + 10_000_000);
    }
    let missed = MissedEvents {
        first: EventId(seen),
        oldest: EventId(run.trace().dropped()),
    };
    let end = run.now() + 1_000_000;
    assert_eq!(early.advance(&mut run, end), Err(missed));
    assert_eq!(early.seen(), seen);
    assert_eq!(
        missed.to_string(),
        format!(
            "the stored trace begins at event {}, so nothing was checked from event {seen} onwards",
            run.trace().dropped()
        )
    );
}

#[test]
fn client_operations_are_recorded_with_their_outcome() {
    let mut lab = Lab::with_leader(3, 5);
    let leader = lab.leader();
    let others: Vec<NodeId> = (1..=3).map(n).filter(|node| *node != leader).collect();
    let write = lab.request(leader, put("a", "1"));
    assert!(lab.outcome(write).is_ok());
    let read = lab.request(others[0], get("a"));
    assert!(lab.outcome(read).is_ok());
    let refused = lab.request(leader, put("", "1"));
    assert_eq!(*lab.outcome(refused), Err(Error::EmptyKey));
    for node in &others {
        lab.crash(*node);
    }
    let unknown = lab.request(leader, put("b", "2"));
    let start = lab.run.now();
    assert!(lab.outcome(unknown).is_err());
    let open = lab.request(others[0], get("a"));

    let mut observer = RunObserver::new();
    assert_eq!(observer.catch_up(lab.run.trace()), Ok(()));
    // Events that were observed already are ignored.
    for (id, event) in lab.run.trace().since(EventId(0)) {
        observer.observe(id, event);
    }
    let history = &observer.history;
    let ids: Vec<_> = history.operations().map(|operation| operation.id).collect();
    assert_eq!(ids, [write, read, refused, unknown, open]);
    let outcomes: Vec<_> = history.operations().map(ClientOperation::outcome).collect();
    let ok = Some(OperationOutcome::Ok);
    let failed = Some(OperationOutcome::Failed);
    let unknown_outcome = Some(OperationOutcome::Unknown);
    assert_eq!(outcomes, [ok, ok, failed, unknown_outcome, None]);

    let read = history.get(read).expect("the operation is kept");
    let pairs = read.kvs().expect("the read succeeded");
    assert_eq!(
        (&read.key().unwrap()[..], &pairs[0].value[..]),
        (&b"a"[..], &b"1"[..])
    );
    assert_eq!(
        (read.node, read.client, read.written_value()),
        (others[0], None, None)
    );
    let unknown = history.get(unknown).expect("the operation is kept");
    assert_eq!(
        unknown.written_value().map(|value| &value[..]),
        Some(&b"2"[..])
    );
    assert_eq!((unknown.start.at, unknown.range_end()), (start, &b""[..]));
    let end = unknown.end.as_ref().expect("the operation has ended");
    assert_eq!(end.when.at, start + CLIENT_TIMEOUT_US);
    let event = lab.run.trace().get(end.when.event).map(|event| &event.kind);
    assert!(matches!(event, Some(EventKind::Responded { .. })));
}

#[test]
fn the_operation_history_has_a_size_limit() {
    const REQUESTS: u64 = 100;
    let mut observer = RunObserver::new();
    let request = Rc::new(put("k", &"v".repeat(1 << 20)));
    for number in 0..REQUESTS {
        let requested = EventKind::Requested {
            id: RequestId(number + 1),
            node: n(1),
            request: Rc::clone(&request),
            client: None,
            is_external: false,
        };
        observer.observe(EventId(2 * number), &Event::new(number, None, requested));
        let responded = EventKind::Responded {
            id: RequestId(number + 1),
            node: n(1),
            result: Rc::new(Err(Error::Timeout)),
            unknown: true,
        };
        observer.observe(
            EventId(2 * number + 1),
            &Event::new(number, None, responded),
        );
    }
    let kept = observer.history.operations().count() as u64;
    assert_eq!(kept, 31, "operations of slightly more than 1 MiB");
    assert_eq!(observer.history.dropped() + kept, REQUESTS);
    let newest = observer.history.operations().next_back();
    assert!(newest.is_some_and(|newest| newest.id.0 == REQUESTS));
    assert!(matches!(&*request, Request::Put(_)));
}
