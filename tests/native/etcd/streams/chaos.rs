//! Streams in runs with random actions.

use glassraft_base::RequestId;
use glassraft_base::etcd_api::{
    DeleteRangeRequest, LeaseKeepAliveRequest, Request, StreamRequest, Version, WatchCancelRequest,
    WatchCreateRequest, WatchProgressRequest, WatchRequest, WatchRequestUnion,
};
use glassraft_run::{Frame, Run};
use glassraft_sample::sample;
use glassraft_tests::chaos::{self, Dice};
use glassraft_tests::{Lab, create_watch, get, n, put, trace};
use glassraft_world::{Action, LinkChange};

use super::{Client, SECOND_US, change};

/// A random fault that loses no committed entry.
fn random_fault(dice: &mut Dice) -> Action {
    let node = n(u8::try_from(1 + dice.roll(5)).expect("5 is small"));
    let to = n(u8::try_from(1 + dice.roll(5)).expect("5 is small"));
    match dice.roll(12) {
        0 => Action::Crash { node },
        1..=3 => Action::Restart { node },
        4 => Action::Pause { node },
        5 | 6 => Action::Resume { node },
        7 => {
            let nodes: Vec<_> = (1..=5).map(n).collect();
            let split = usize::try_from(1 + dice.roll(4)).expect("4 is small");
            Action::Partition {
                groups: vec![nodes[..split].to_vec(), nodes[split..].to_vec()],
            }
        }
        8 => Action::Heal,
        9 => Action::Campaign { node },
        10 => Action::TransferLeader { node, to },
        _ => Action::Link {
            from: node,
            to,
            change: LinkChange::Loss(300_000 * u32::try_from(dice.roll(2)).expect("it is small")),
        },
    }
}

fn random_write(dice: &mut Dice) -> Request {
    let key = format!("k{}", dice.roll(4));
    match dice.roll(4) {
        0 => Request::DeleteRange(DeleteRangeRequest {
            key: key.into(),
            ..DeleteRangeRequest::default()
        }),
        _ => put(&key, &dice.roll(1_000).to_string()),
    }
}

fn all_keys(start_revision: i64) -> WatchCreateRequest {
    WatchCreateRequest {
        key: "k".into(),
        range_end: "l".into(),
        start_revision,
        ..WatchCreateRequest::default()
    }
}

#[test]
fn watchers_receive_the_complete_history_despite_random_faults() {
    let seeds = sample(3, 0..25);
    let mut broken_streams = 0;
    for &seed in &seeds {
        let mut dice = Dice::new(seed);
        let mut lab = Lab::with_setup(chaos::setup(), seed);
        let mut clients = Vec::new();
        for _ in 0..400 {
            lab.run_for(dice.roll(400_000));
            let node = n(u8::try_from(1 + dice.roll(5)).expect("5 is small"));
            match dice.roll(10) {
                0 if clients.len() < 12 => {
                    let start = i64::try_from(dice.roll(3) % 2).expect("it is small");
                    let client = Client::open(&mut lab, node, create_watch(all_keys(start)));
                    clients.push((client, start));
                }
                0..=5 => {
                    lab.request(node, random_write(&mut dice));
                }
                _ => {
                    let _refused = lab.run.act(random_fault(&mut dice));
                }
            }
        }
        end_faults(&mut lab);
        let up_to_date = lab.leader();
        for (client, start) in &mut clients {
            let received = client.changes(&mut lab);
            let created = &client.responses[0];
            assert!(created.created, "seed {seed}");
            let shown = lab.run.frame().streams.get(&client.stream).unwrap();
            assert!(!shown.is_broken, "seed {seed}");
            let first = match start {
                0 => created.header.as_ref().unwrap().revision + 1,
                start => *start,
            };
            let view = lab.run.view(up_to_date).unwrap();
            let history: Vec<String> = view
                .catalog
                .unwrap()
                .changes_since(first)
                .map(|version| line(version))
                .collect();
            assert_eq!(received, history, "seed {seed}, stream {}", client.stream.0);
        }
        broken_streams += trace(&lab.run).matches(" broke stream=").count();
    }
    assert!(broken_streams > 2 * seeds.len(), "{broken_streams}");
}

/// Ends all faults, and waits until every client has reconnected.
fn end_faults(lab: &mut Lab) {
    lab.act(Action::Heal);
    for from in (1..=5).map(n) {
        for to in (1..=5).map(n).filter(|to| *to != from) {
            let change = LinkChange::Loss(0);
            lab.act(Action::Link { from, to, change });
        }
        for action in [
            Action::Resume { node: from },
            Action::Restart { node: from },
        ] {
            let _refused = lab.run.act(action);
        }
    }
    lab.run_for(300 * SECOND_US);
    let id = lab.request(n(1), get("k"));
    assert!(lab.outcome(id).is_ok());
}

fn line(version: &Version) -> String {
    let event = glassraft_base::etcd_api::Event {
        r#type: i32::from(version.deleted),
        kv: Some(version.kv.clone()),
        prev_kv: None,
    };
    change(&event)
}

/// A random action on streams.
fn random_stream_action(dice: &mut Dice, frame: &Frame) -> Action {
    let node = n(u8::try_from(1 + dice.roll(5)).expect("5 is small"));
    let open: Vec<RequestId> = frame.streams.keys().copied().collect();
    let index = usize::try_from(dice.roll(open.len().max(1) as u64)).expect("it is small");
    let stream = open.get(index).copied().unwrap_or(RequestId(1));
    let watch_request = |request| {
        StreamRequest::Watch(WatchRequest {
            request: Some(request),
        })
    };
    let request = match dice.roll(6) {
        0 => watch_request(WatchRequestUnion::Cancel(WatchCancelRequest {
            watch_id: i64::try_from(dice.roll(3)).expect("it is small"),
        })),
        1 => watch_request(WatchRequestUnion::Progress(WatchProgressRequest {})),
        2 => StreamRequest::LeaseKeepAlive(LeaseKeepAliveRequest { id: 7 }),
        _ => create_watch(WatchCreateRequest {
            prev_kv: dice.roll(2) == 0,
            progress_notify: dice.roll(2) == 0,
            ..all_keys(i64::try_from(dice.roll(5)).expect("it is small"))
        }),
    };
    match dice.roll(5) {
        0 | 1 => Action::OpenStream { node, request },
        2 | 3 => Action::SendOnStream { stream, request },
        _ => Action::CloseStream { stream },
    }
}

/// The faults include those that lose committed entries.
#[test]
fn random_runs_with_streams_are_reproducible() {
    for seed in 100..110 {
        let mut dice = Dice::new(seed);
        let mut lab = Lab::with_setup(chaos::setup(), seed);
        while lab.run.trace().len() < 6_000 {
            lab.run.advance(lab.run.now() + dice.roll(50_000));
            let action = match dice.roll(5) {
                0 => chaos::random_action(dice.draw(), lab.run.frame()),
                1 => random_stream_action(&mut dice, lab.run.frame()),
                _ => continue,
            };
            let _refused = lab.run.act(action);
            lab.assert_frame_matches_nodes("in a random run with streams");
        }
        let end = lab.run.now();
        let lines = trace(&lab.run);
        assert!(lines.contains(" heard stream="), "seed {seed}");
        let mut again = Run::replay(lab.run.recording()).expect("the recording is valid");
        again.advance(end);
        assert!(trace(&again) == lines, "seed {seed}");
        assert!(again.frame() == lab.run.frame(), "seed {seed}");
    }
}
