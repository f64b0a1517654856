//! Watchers without faults.

use glassraft_base::etcd_api::{
    FilterType, WatchCancelRequest, WatchCreateRequest, WatchProgressRequest, WatchRequestUnion,
};
use glassraft_tests::{Lab, create_watch, n, put, watch};
use glassraft_world::{EventId, EventKind, StreamEvent};

use super::{Client, SECOND_US, apply_everywhere, delete, watch_from};

#[test]
fn a_watcher_receives_each_revision_when_its_node_applies_it() {
    let mut lab = Lab::with_leader(3, 7);
    let node = lab.follower();
    apply_everywhere(&mut lab, node, put("k", "before"));
    let mut client = Client::open(&mut lab, node, watch("k"));
    let created = client.receive(&mut lab);
    assert!(created[0].created && created[0].watch_id == 0);
    assert_eq!(created[0].header.as_ref().unwrap().revision, 2);
    apply_everywhere(&mut lab, node, put("k", "1"));
    apply_everywhere(&mut lab, node, put("other", "2"));
    apply_everywhere(&mut lab, node, delete("k"));
    assert_eq!(client.changes(&mut lab), ["k=1@3", "-k@5"]);
    // Each response has the revision of its event, and comes from the watched node.
    let revisions = client
        .responses
        .iter()
        .map(|r| r.header.as_ref().unwrap().revision);
    assert_eq!(revisions.collect::<Vec<_>>(), [2, 3, 5]);
    let events: Vec<_> = lab.run.trace().since(EventId(0)).collect();
    for (_, event) in &events {
        if let EventKind::Stream {
            node: at,
            event: StreamEvent::Received(_),
            ..
        } = &event.kind
        {
            assert_eq!(*at, node);
        }
    }
}

#[test]
fn a_watcher_from_an_old_revision_catches_up_within_100_ms() {
    let mut lab = Lab::with_leader(3, 7);
    let node = lab.leader();
    for value in ["1", "2", "3"] {
        apply_everywhere(&mut lab, node, put("k", value));
    }
    let mut client = Client::open(&mut lab, node, create_watch(watch_from("k", 3)));
    assert!(client.changes(&mut lab).is_empty());
    lab.run_for(100_000);
    assert_eq!(client.changes(&mut lab), ["k=2@3", "k=3@4"]);
    // Both events are in one response, with the catalog's revision.
    assert_eq!(client.responses.len(), 2);
    apply_everywhere(&mut lab, node, put("k", "4"));
    assert_eq!(client.changes(&mut lab), ["k=2@3", "k=3@4", "k=4@5"]);
    let mut future = Client::open(&mut lab, node, create_watch(watch_from("k", 7)));
    apply_everywhere(&mut lab, node, put("k", "5"));
    apply_everywhere(&mut lab, node, put("k", "6"));
    assert_eq!(future.changes(&mut lab), ["k=6@7"]);
}

#[test]
fn watchers_can_use_prefixes_filters_and_previous_values() {
    let mut lab = Lab::with_leader(3, 7);
    let node = lab.follower();
    let prefix = |filter: Option<FilterType>| {
        create_watch(WatchCreateRequest {
            range_end: "/b".into(),
            filters: filter.into_iter().map(i32::from).collect(),
            prev_kv: true,
            ..watch_from("/a", 0)
        })
    };
    let mut all = Client::open(&mut lab, node, prefix(None));
    let mut deletions = Client::open(&mut lab, node, prefix(Some(FilterType::NoPut)));
    let mut puts = Client::open(&mut lab, node, prefix(Some(FilterType::NoDelete)));
    apply_everywhere(&mut lab, node, put("/a1", "x"));
    apply_everywhere(&mut lab, node, put("/b", "y"));
    apply_everywhere(&mut lab, node, delete("/a1"));
    assert_eq!(all.changes(&mut lab), ["/a1=x@2", "-/a1@4"]);
    assert_eq!(deletions.changes(&mut lab), ["-/a1@4"]);
    assert_eq!(puts.changes(&mut lab), ["/a1=x@2"]);
    let last = all.responses.last().unwrap().events[0].clone();
    assert_eq!(last.prev_kv.unwrap().value, "x");
    assert_eq!(all.responses[1].events[0].prev_kv, None);
}

#[test]
fn a_watcher_can_be_canceled_without_ending_the_stream() {
    let mut lab = Lab::with_leader(3, 7);
    let node = lab.leader();
    let mut client = Client::open(&mut lab, node, watch("a"));
    client.send(&mut lab, WatchRequestUnion::Create(watch_from("b", 0)));
    apply_everywhere(&mut lab, node, put("a", "1"));
    apply_everywhere(&mut lab, node, put("b", "2"));
    client.send(
        &mut lab,
        WatchRequestUnion::Cancel(WatchCancelRequest { watch_id: 0 }),
    );
    apply_everywhere(&mut lab, node, put("a", "3"));
    apply_everywhere(&mut lab, node, put("b", "4"));
    client.send(
        &mut lab,
        WatchRequestUnion::Progress(WatchProgressRequest {}),
    );
    assert_eq!(client.changes(&mut lab), ["a=1@2", "b=2@3", "b=4@5"]);
    let responses: Vec<_> = client
        .responses
        .iter()
        .map(|r| (r.watch_id, r.created, r.canceled, r.events.len()))
        .collect();
    assert_eq!(
        responses,
        [
            (0, true, false, 0),
            (1, true, false, 0),
            (0, false, false, 1),
            (1, false, false, 1),
            (0, false, true, 0),
            (1, false, false, 1),
            (-1, false, false, 0),
        ]
    );
    let shown = &lab.run.frame().streams.get(&client.stream).unwrap();
    let watched: Vec<_> = shown
        .watchers
        .iter()
        .map(|w| (w.watch_id, w.seen_revision()))
        .collect();
    assert_eq!(watched, [(Some(1), 5)]);
}

#[test]
fn progress_is_notified_after_ten_minutes_without_events() {
    let mut lab = Lab::with_leader(1, 7);
    let request = WatchCreateRequest {
        progress_notify: true,
        ..watch_from("k", 0)
    };
    let mut client = Client::open(&mut lab, n(1), create_watch(request));
    lab.run_for(300 * SECOND_US);
    apply_everywhere(&mut lab, n(1), put("k", "1"));
    lab.run_for(301 * SECOND_US);
    client.receive(&mut lab);
    assert_eq!(client.responses.len(), 2, "an event restarts the interval");
    apply_everywhere(&mut lab, n(1), put("other", "1"));
    lab.run_for(600 * SECOND_US);
    client.receive(&mut lab);
    let last = client.responses.last().unwrap();
    assert_eq!(client.responses.len(), 3);
    assert!(last.events.is_empty());
    assert_eq!(
        (last.watch_id, last.header.as_ref().unwrap().revision),
        (0, 3)
    );
}

/// The client library combines the fragments for the progress of the watcher.
#[test]
fn a_large_response_is_fragmented_on_request() {
    let mut lab = Lab::with_leader(1, 7);
    let value = "x".repeat(900_000);
    for _ in 0..4 {
        apply_everywhere(&mut lab, n(1), put("k", &value));
    }
    let create = WatchCreateRequest {
        fragment: true,
        ..watch_from("k", 1)
    };
    let mut client = Client::open(&mut lab, n(1), create_watch(create));
    lab.run_for(SECOND_US);
    client.receive(&mut lab);
    let parts: Vec<(usize, bool)> = client
        .responses
        .iter()
        .filter(|response| !response.events.is_empty())
        .map(|part| (part.events.len(), part.fragment))
        .collect();
    assert_eq!(parts, [(2, true), (2, false)]);
    lab.crash(n(1));
    lab.restart(n(1));
    lab.run_for(5 * SECOND_US);
    assert!(client.receive(&mut lab).is_empty());
}
