//! The generated workload: clients that send requests by themselves.

use std::collections::BTreeMap;

use glassraft_base::etcd_api::{Request, RequestResult, Response};
use glassraft_base::{NodeId, RequestId};
use glassraft_run::Run;
use glassraft_tests::{Lab, add, n, trace};
use glassraft_world::{Action, DurationRange, EventId, EventKind, Workload};

/// A request of a client and its result.
#[derive(Clone, Debug)]
struct Operation {
    client: u32,
    node: NodeId,
    request: Request,
    began: EventId,
    ended: Option<(EventId, RequestResult)>,
}

fn set_workload(lab: &mut Lab, workload: Workload) {
    lab.act(Action::Workload { workload });
}

fn workload(clients: u32) -> Workload {
    Workload {
        clients,
        think: DurationRange {
            min_us: 50_000,
            max_us: 300_000,
        },
        ..Workload::default()
    }
}

/// The requests of all clients, ordered by ID.
fn history(lab: &Lab) -> Vec<Operation> {
    let mut operations: BTreeMap<RequestId, Operation> = BTreeMap::new();
    for (event_id, event) in lab.run.trace().since(EventId(0)) {
        match &event.kind {
            EventKind::Requested {
                id,
                node,
                request,
                client: Some(client),
                ..
            } => {
                let operation = Operation {
                    client: *client,
                    node: *node,
                    request: (**request).clone(),
                    began: event_id,
                    ended: None,
                };
                operations.insert(*id, operation);
            }
            EventKind::Responded { id, result, .. } => {
                if let Some(operation) = operations.get_mut(id) {
                    assert!(operation.ended.is_none(), "{id:?} ended twice");
                    operation.ended = Some((event_id, result.clone()));
                }
            }
            _ => {}
        }
    }
    operations.into_values().collect()
}

/// The single `Workload` action causes all requests, so the recording has one action.
#[test]
fn a_client_has_one_request_at_a_time() {
    let mut lab = Lab::with_leader(5, 1);
    set_workload(
        &mut lab,
        Workload {
            keys: 3,
            read_percent: 30,
            serializable_percent: 50,
            ..workload(4)
        },
    );
    lab.until("a client to start", |frame| !frame.clients.is_empty());
    assert_eq!(lab.run.frame().workload.clients, 4);
    lab.run_for(30_000_000);
    assert_eq!(lab.run.recording().actions.len(), 1);
    let history = history(&lab);
    let mut values = Vec::new();
    let mut reads = 0;
    let mut stale = 0;
    let mut puts = 0;
    for client in 1..=4 {
        let requests: Vec<_> = history
            .iter()
            .filter(|operation| operation.client == client)
            .collect();
        assert!(requests.len() > 50, "client {client}: {}", requests.len());
        for pair in requests.windows(2) {
            let (ended, _) = pair[0]
                .ended
                .as_ref()
                .expect("a client waits for the result");
            assert!(*ended < pair[1].began);
            let cause = lab.run.trace().get(pair[1].began).unwrap().cause();
            assert_eq!(
                cause,
                Some(*ended),
                "a request is caused by the previous result"
            );
        }
        for node in 1..=5 {
            assert!(
                requests.iter().any(|request| request.node == n(node)),
                "client {client} sent nothing to n{node}"
            );
        }
    }
    for operation in &history {
        match &operation.request {
            Request::Put(put) => {
                puts += 1;
                assert!(put.key.starts_with(b"/k/"));
                values.push((put.value.clone(), operation.client));
            }
            Request::Range(range) => {
                reads += 1;
                stale += u32::from(range.serializable);
                assert!([&b"/k/0"[..], b"/k/1", b"/k/2"].contains(&&range.key[..]));
            }
            other => panic!("unexpected request: {other:?}"),
        }
    }
    assert!(puts > reads && reads > 60 && stale > 20 && stale < reads);
    assert!(
        values
            .iter()
            .all(|(value, client)| { value.starts_with(format!("c{client}-").as_bytes()) })
    );
    let count = values.len();
    values.sort_unstable();
    values.dedup();
    assert_eq!(values.len(), count);
    let ok = history
        .iter()
        .filter_map(|operation| operation.ended.as_ref());
    assert!(ok.clone().all(|(_, outcome)| outcome.is_ok()));
    assert!(ok.clone().any(|(_, outcome)| matches!(
        &**outcome,
        Ok(Response::Range(range)) if !range.kvs.is_empty()
    )));
}

#[test]
fn every_request_gets_a_result_despite_crashes_and_pauses() {
    for seed in 0..5 {
        let mut lab = Lab::with_leader(5, seed);
        set_workload(&mut lab, workload(10));
        for round in 0..10 {
            lab.run_for(2_000_000);
            let leader = lab.run.frame().leader().map(|leader| leader.node);
            let Some(node) = leader else { continue };
            if round % 2 == 0 {
                lab.crash(node);
                lab.run_for(4_000_000);
                lab.restart(node);
            } else {
                lab.act(Action::Pause { node });
                lab.run_for(4_000_000);
                lab.act(Action::Resume { node });
            }
        }
        set_workload(&mut lab, Workload::default());
        lab.run_for(10_000_000);
        let history = history(&lab);
        assert!(history.len() > 300, "seed {seed}: {}", history.len());
        let open = history.iter().find(|operation| operation.ended.is_none());
        assert!(open.is_none(), "seed {seed}: {open:?}");
        let frame = lab.run.frame();
        assert!(frame.requests.is_empty() && frame.clients.is_empty());
        let moved = lab.run.trace().since(EventId(0)).any(|(_, event)| {
            let EventKind::Responded {
                id, node, result, ..
            } = &event.kind
            else {
                return false;
            };
            let first =
                lab.run
                    .trace()
                    .since(EventId(0))
                    .find_map(|(_, asked)| match &asked.kind {
                        EventKind::Requested {
                            id: request,
                            node: first,
                            ..
                        } if request == id => Some(*first),
                        _ => None,
                    });
            result.is_ok() && first.is_some_and(|first| first != *node)
        });
        assert!(moved, "seed {seed}: no client retried at another node");
        let before = lab.run.trace().len();
        lab.run_for(5_000_000);
        let later = lab.run.trace().since(EventId(before));
        let requested =
            later.filter(|(_, event)| matches!(event.kind, EventKind::Requested { .. }));
        assert_eq!(requested.count(), 0, "requests without clients");
    }
}

/// Like etcd's clients, which know the addresses of several members.
#[test]
fn a_client_repeats_at_the_next_node_what_a_learner_refuses() {
    let mut lab = Lab::with_leader(3, 6);
    // Until then, the members do not take the cluster for healthy.
    lab.run_for(7_000_000);
    let leader = lab.leader();
    lab.succeed(leader, add(4, true));
    lab.act(Action::Join { node: n(4) });
    lab.until("the learner", |frame| {
        let learner = frame.node(n(4));
        learner.is_some_and(|node| node.applied == frame.max_commit())
    });
    set_workload(&mut lab, workload(3));
    lab.run_for(10_000_000);
    set_workload(&mut lab, Workload::default());
    lab.run_for(1_000_000);
    let history = history(&lab);
    let asked = history.iter().filter(|operation| operation.node == n(4));
    assert!(asked.count() > 10);
    for operation in history {
        let (_, result) = operation.ended.as_ref().expect("there is a leader");
        assert!(result.is_ok(), "{operation:?}");
    }
}

#[test]
fn new_clients_get_new_ids() {
    let mut lab = Lab::with_leader(3, 2);
    set_workload(&mut lab, workload(3));
    lab.run_for(3_000_000);
    set_workload(&mut lab, workload(2));
    lab.run_for(3_000_000);
    let mut clients: Vec<u32> = history(&lab)
        .iter()
        .map(|operation| operation.client)
        .collect();
    clients.sort_unstable();
    clients.dedup();
    assert_eq!(clients, [1, 2, 3, 4, 5]);
}

#[test]
fn manual_actions_do_not_change_what_clients_request() {
    let requests_of_first = |disturb: bool| {
        let mut lab = Lab::with_leader(3, 3);
        set_workload(&mut lab, workload(2));
        if disturb {
            let node = lab.follower();
            lab.act(Action::Pause { node });
            lab.run_for(100_000);
            lab.act(Action::Resume { node });
        }
        lab.run_for(5_000_000);
        let history = history(&lab);
        let of_first = history
            .into_iter()
            .filter(|operation| operation.client == 1);
        of_first
            .map(|operation| operation.request)
            .take(5)
            .collect::<Vec<_>>()
    };
    let undisturbed = requests_of_first(false);
    assert_eq!(undisturbed.len(), 5);
    assert_eq!(undisturbed, requests_of_first(true));
}

#[test]
fn a_replayed_recording_repeats_the_clients_requests() {
    let mut lab = Lab::with_leader(5, 4);
    set_workload(&mut lab, workload(5));
    lab.run_for(5_000_000);
    let node = lab.leader();
    lab.crash(node);
    lab.run_for(5_000_000);
    let mut again = Run::replay(lab.run.recording()).unwrap();
    again.advance(lab.run.now());
    assert!(trace(&lab.run) == trace(&again));
}
