//! The promises to clients, and those about what a node tells others.

use std::rc::Rc;

use glassraft_base::etcd_api::{
    EmptyResponse, Error, Event, EventType, HashKvRequest, HashKvResponse, InternalRaftRequest,
    LeaseGrantRequest, LeaseGrantResponse, LeaseRevokeRequest, Operation, PutResponse, Request,
    Response, ResponseHeader, StreamResponse, Version, WatchCreateRequest, WatchResponse,
};
use glassraft_base::{NodeOptions, RequestId};
use glassraft_tests::{Lab, create_watch, n, printed, put, watch};
use glassraft_world::promises::Promise;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Action, EventId, EventKind, MessageKind, StreamEvent};
use prost::Message as _;

use super::history::{History, change};

fn header(revision: i64) -> Option<ResponseHeader> {
    Some(ResponseHeader {
        revision,
        ..ResponseHeader::default()
    })
}

/// A node responds to a request. Returns the event of the response.
fn responds(history: &mut History, node: u8, request: Request, response: Response) -> EventId {
    let node = n(node);
    let id = RequestId(history.events);
    history.record(EventKind::Requested {
        id,
        node,
        request: Rc::new(request),
        client: None,
        is_external: false,
    });
    history.record(EventKind::Responded {
        id,
        node,
        result: Rc::new(Ok(response)),
        unknown: false,
    })
}

#[test]
fn a_node_votes_once_in_a_term() {
    let mut history = History::default();
    history.sends(MessageKind::VoteResponse, 1, 2, 5);
    history.sends(MessageKind::VoteResponse, 1, 2, 5);
    history.sends(MessageKind::VoteResponse, 1, 3, 6);
    history.assert_no_violation();
    let mut candidate = history.clone();
    let event = history.sends(MessageKind::VoteResponse, 1, 2, 6);
    let evidence = history.assert_only_violation(Promise::PersistentVote, event);
    assert_eq!(
        evidence,
        "n1 voted for n2 in term 6, although it had already voted for n3 (event 2)"
    );
    // A candidate votes for itself.
    let campaign = candidate.sends(MessageKind::VoteRequest, 1, 2, 6);
    candidate.assert_only_violation(Promise::PersistentVote, campaign);
}

#[test]
fn the_term_of_a_node_never_goes_back() {
    let mut history = History::default();
    history.sends(MessageKind::AppendResponse, 1, 2, 5);
    // Asking for pre-votes does not change the term.
    history.sends(MessageKind::PreVoteRequest, 1, 2, 6);
    history.sends(MessageKind::Heartbeat, 1, 2, 5);
    history.assert_no_violation();
    let event = history.sends(MessageKind::AppendResponse, 1, 2, 4);
    let evidence = history.assert_only_violation(Promise::PersistentVote, event);
    assert_eq!(evidence, "n1 went back from term 5 to term 4");
}

#[test]
fn an_acknowledged_write_is_never_lost() {
    let mut history = History::default();
    history.applies(1, 1, &[change(2, "a", "1")]);
    let done = |revision| {
        Response::Put(PutResponse {
            header: header(revision),
            prev_kv: None,
        })
    };
    responds(&mut history, 1, put("a", "1"), done(2));
    // The leader responds before a node has applied the entry.
    let told = responds(&mut history, 1, put("a", "2"), done(3));
    history.assert_no_violation();
    let event = history.applies(2, 2, &[change(3, "b", "9")]);
    let evidence = history.assert_only_violation(Promise::Durability, event);
    assert_eq!(
        evidence,
        format!(
            "revision 3 was acknowledged (event {}), but n2 has lost it",
            told.0
        )
    );
}

#[test]
fn a_new_leader_has_every_acknowledged_write() {
    let mut history = History::default();
    history.applies(1, 1, &[change(2, "a", "1")]);
    let response = Response::Put(PutResponse {
        header: header(2),
        prev_kv: None,
    });
    responds(&mut history, 1, put("a", "1"), response);
    history.leads(2, 5);
    history.appends(2, &[&LogEntry::normal(1, 5, Vec::new().into())]);
    history.assert_no_violation();
    let event = history.applies(2, 1, &[]);
    history.assert_violation(Promise::Durability, event);
}

#[test]
fn equal_revisions_have_equal_hashes() {
    let ask = |history: &mut History, node, revision, compact_revision, hash| {
        let request = Request::HashKv(HashKvRequest { revision });
        let response = Response::HashKv(HashKvResponse {
            header: header(7),
            hash,
            compact_revision,
            hash_revision: if revision == 0 { 7 } else { revision },
        });
        responds(history, node, request, response)
    };
    let mut history = History::default();
    ask(&mut history, 1, 0, 2, 11);
    ask(&mut history, 2, 7, 2, 11);
    ask(&mut history, 2, 6, 2, 12);
    // The hash also depends on the compacted revision.
    ask(&mut history, 2, 0, 3, 13);
    history.assert_no_violation();
    let event = ask(&mut history, 3, 0, 2, 14);
    let evidence = history.assert_only_violation(Promise::SameRevisions, event);
    assert_eq!(evidence, "n3 and n1 have different hashes for revision 7");
}

/// etcd's hash at a deletion depends on whether a compaction has kept it.
#[test]
fn hashes_at_a_deletion_can_differ() {
    let mut lab = Lab::with_leader(1, 4);
    let mut hash = String::new();
    for line in [
        "etcdctl put a 1",
        "etcdctl compact 2",
        "etcdctl del a",
        "etcdctl endpoint hashkv --rev 3",
        "etcdctl compact 3",
        "etcdctl endpoint hashkv --rev 3",
    ] {
        let entry = lab.type_line(n(1), line);
        let output = printed(&entry);
        assert_eq!(entry.exit, Some(0), "{line}: {output}");
        if line.contains("hashkv") {
            assert_ne!(output, hash);
            hash = output;
        }
    }
    assert_eq!(lab.console.observer().first_violation(), None);
}

/// A watcher at n1, and three changes of which the second has another key.
fn watched() -> History {
    watched_with_id(0)
}

fn watched_with_id(watch_id: i64) -> History {
    let mut history = History::default();
    stream(&mut history, StreamEvent::Opened(Rc::new(watch("a"))));
    receives(
        &mut history,
        WatchResponse {
            header: header(1),
            watch_id,
            created: true,
            ..WatchResponse::default()
        },
    );
    history.applies(1, 1, &[change(2, "a", "1")]);
    history.applies(1, 2, &[change(3, "b", "1")]);
    history.applies(1, 3, &[change(4, "a", "2")]);
    history
}

fn stream(history: &mut History, event: StreamEvent) -> EventId {
    history.record(EventKind::Stream {
        id: RequestId(1),
        node: n(1),
        event,
        is_external: false,
    })
}

fn receives(history: &mut History, response: WatchResponse) -> EventId {
    let response = StreamResponse::Watch(response);
    stream(history, StreamEvent::Received(Rc::new(response)))
}

fn events(changes: &[(i64, &str, &str)]) -> WatchResponse {
    let events = changes.iter().map(|(revision, key, value)| Event {
        kv: Some(change(*revision, key, value).kv.clone()),
        ..Event::default()
    });
    WatchResponse {
        header: header(4),
        events: events.collect(),
        ..WatchResponse::default()
    }
}

#[test]
fn a_watcher_gets_every_change_of_its_key() {
    let mut complete = watched();
    receives(&mut complete, events(&[(2, "a", "1")]));
    receives(&mut complete, events(&[(4, "a", "2")]));
    complete.assert_no_violation();

    for (what, wrong) in [
        ("a missing change", events(&[(4, "a", "2")])),
        (
            "a change of another key",
            events(&[(2, "a", "1"), (3, "b", "1")]),
        ),
        ("another value", events(&[(2, "a", "9")])),
        ("a repeated change", events(&[(2, "a", "1"), (2, "a", "1")])),
        ("another order", events(&[(4, "a", "2"), (2, "a", "1")])),
    ] {
        let mut history = watched();
        let event = receives(&mut history, wrong);
        println!("{what}");
        history.assert_only_violation(Promise::ReliableWatch, event);
    }
}

/// The member sends exactly what the client asks for, so only the client can be at fault.
#[test]
fn a_watcher_continues_where_its_connection_broke() {
    for (start_revision, response, is_right) in [
        (3, events(&[(4, "a", "2")]), true),
        (2, events(&[(2, "a", "1"), (4, "a", "2")]), false),
        (5, events(&[]), false),
    ] {
        let mut history = watched();
        receives(&mut history, events(&[(2, "a", "1")]));
        stream(&mut history, StreamEvent::Broke(Error::ConnectionClosed));
        let create = WatchCreateRequest {
            key: "a".into(),
            start_revision,
            ..WatchCreateRequest::default()
        };
        stream(
            &mut history,
            StreamEvent::Sent(Rc::new(create_watch(create))),
        );
        receives(
            &mut history,
            WatchResponse {
                created: true,
                ..events(&[])
            },
        );
        let event = receives(&mut history, response);
        if is_right {
            history.assert_no_violation();
        } else {
            history.assert_only_violation(Promise::ReliableWatch, event);
        }
    }
}

/// A paused member confirms several watchers at once.
#[test]
fn each_of_several_waiting_watchers_is_judged() {
    let mut history = watched();
    for key in ["b", "c"] {
        stream(&mut history, StreamEvent::Sent(Rc::new(watch(key))));
    }
    for watch_id in [1, 2] {
        let created = WatchResponse {
            header: header(1),
            watch_id,
            created: true,
            ..WatchResponse::default()
        };
        receives(&mut history, created);
    }
    for (watch_id, is_right) in [(1, true), (2, false)] {
        let mut continued = history.clone();
        let response = WatchResponse {
            watch_id,
            ..events(&[(3, "b", "1")])
        };
        let event = receives(&mut continued, response);
        if is_right {
            continued.assert_no_violation();
        } else {
            continued.assert_only_violation(Promise::ReliableWatch, event);
        }
    }
}

/// A notification of progress has no events.
#[test]
fn progress_means_that_no_change_is_missing() {
    let mut history = watched();
    receives(&mut history, events(&[(2, "a", "1")]));
    let mut complete = history.clone();
    let event = receives(&mut history, events(&[]));
    history.assert_only_violation(Promise::ReliableWatch, event);
    receives(&mut complete, events(&[(4, "a", "2")]));
    receives(&mut complete, events(&[]));
    complete.assert_no_violation();
}

/// A client takes the progress of its stream as that of each watcher.
#[test]
fn progress_of_a_stream_means_the_same_for_each_watcher() {
    let progress = || WatchResponse {
        watch_id: -1,
        ..events(&[])
    };
    let mut history = watched();
    receives(&mut history, events(&[(2, "a", "1")]));
    let event = receives(&mut history, progress());
    history.assert_only_violation(Promise::ReliableWatch, event);
    let mut complete = watched();
    receives(&mut complete, events(&[(2, "a", "1")]));
    receives(&mut complete, events(&[(4, "a", "2")]));
    receives(&mut complete, progress());
    complete.assert_no_violation();
}

/// Progress of a whole stream has the same identifier.
#[test]
fn a_watcher_can_have_the_identifier_of_all() {
    let of_watcher = |events: WatchResponse| WatchResponse {
        watch_id: -1,
        ..events
    };
    let mut history = watched_with_id(-1);
    receives(&mut history, of_watcher(events(&[(2, "a", "1")])));
    receives(&mut history, of_watcher(events(&[(4, "a", "2")])));
    history.assert_no_violation();
}

#[test]
fn the_previous_value_of_a_deletion_is_the_last() {
    let deletion = Version {
        deleted: true,
        ..change(5, "a", "")
    };
    let deleted = |previous: &Version| WatchResponse {
        header: header(5),
        events: vec![Event {
            r#type: EventType::Delete.into(),
            kv: Some(deletion.kv.clone()),
            prev_kv: Some(previous.kv.clone()),
        }],
        ..WatchResponse::default()
    };
    let mut history = watched();
    history.applies(1, 4, std::slice::from_ref(&deletion));
    receives(&mut history, events(&[(2, "a", "1")]));
    receives(&mut history, events(&[(4, "a", "2")]));
    let mut wrong = history.clone();
    receives(&mut history, deleted(&change(4, "a", "2")));
    history.assert_no_violation();
    let event = receives(&mut wrong, deleted(&change(2, "a", "1")));
    wrong.assert_only_violation(Promise::ReliableWatch, event);
}

/// `tests/native/simulation/rules.rs` has a leader that revokes a lease too late.
#[test]
fn a_lease_is_not_revoked_before_its_time() {
    let entry = |index, operation| {
        let request = InternalRaftRequest::new(index, operation);
        LogEntry::normal(index, 1, request.encode_to_vec().into())
    };
    let id = 7;
    let ttl = 3;
    let grant = LeaseGrantRequest { id, ttl };
    let mut history = History::default();
    history.leads(1, 1);
    history.appends(1, &[&LogEntry::normal(1, 1, Vec::new().into())]);
    history.applies(1, 1, &[]);
    history.appends(1, &[&entry(2, Operation::LeaseGrant(grant.clone()))]);
    let granted = Response::LeaseGrant(LeaseGrantResponse {
        id,
        ttl,
        ..LeaseGrantResponse::default()
    });
    responds(&mut history, 1, Request::LeaseGrant(grant), granted);
    let revoke = LeaseRevokeRequest { id };
    let revocation = entry(3, Operation::LeaseRevoke(revoke.clone()));

    let mut asked = history.clone();
    let done = Response::LeaseRevoke(EmptyResponse::default());
    responds(&mut asked, 1, Request::LeaseRevoke(revoke), done);
    asked.appends(1, &[&revocation]);
    asked.assert_no_violation();

    let mut reconfigured = history.clone();
    reconfigured.acts(Action::Options {
        node: n(1),
        options: Box::new(NodeOptions {
            election_ticks: 5,
            ..NodeOptions::default()
        }),
    });
    for mut early in [history, reconfigured] {
        let event = early.appends(1, &[&revocation]);
        early.assert_only_violation(Promise::LeaseLifetime, event);
    }
}

/// Up to behaviour 11, a duplicated proposal was appended twice.
#[test]
fn a_write_that_takes_effect_twice_is_not_linearizable() {
    let setup = glassraft_world::Setup {
        nodes: 3,
        behaviour: glassraft_base::Behaviour(11),
        ..Default::default()
    };
    let mut lab = Lab::with_setup(setup, 4);
    lab.run_for(5_000_000);
    let leader = lab.leader();
    let follower = (1..=3)
        .map(n)
        .find(|node| *node != leader)
        .expect("there are three nodes");
    for line in [
        &format!("link {follower} > {leader} duplicate 100%"),
        "etcdctl put a 1",
        "etcdctl put a 2",
        "sleep 1",
        "etcdctl get a",
    ] {
        let entry = lab.type_line(follower, line);
        assert_eq!(entry.exit, Some(0), "{line}: {}", printed(&entry));
    }
    let broken = lab
        .console
        .observer()
        .first_violation()
        .map(|(promise, _)| promise);
    assert_eq!(broken, Some(Promise::Linearizability));
}
