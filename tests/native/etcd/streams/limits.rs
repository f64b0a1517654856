//! Invalid stream requests, and the limits of streams.

use glassraft_base::etcd_api::{
    Error, LeaseKeepAliveRequest, StreamRequest, StreamUpdate, WatchRequestUnion,
};
use glassraft_tests::{Lab, add, n, printed, put, watch};
use glassraft_world::{Action, ActionError, EventId, EventKind};

use super::{Client, SECOND_US, apply_everywhere, watch_from};

#[test]
fn a_closed_stream_is_removed() {
    let mut lab = Lab::with_leader(3, 7);
    let node = lab.leader();
    let mut client = Client::open(&mut lab, node, watch("k"));
    lab.act(Action::CloseStream {
        stream: client.stream,
    });
    client.receive(&mut lab);
    assert_eq!(client.ended, Some(Ok(())));
    assert_eq!(lab.run.take_stream_update(client.stream), None);
    assert!(lab.run.frame().streams.is_empty());
    let events = lab.run.trace().len();
    apply_everywhere(&mut lab, node, put("k", "1"));
    let since = lab.run.trace().since(EventId(events));
    let stream_events = since.filter(|(_, event)| matches!(event.kind, EventKind::Stream { .. }));
    assert_eq!(stream_events.count(), 0);
    let again = Action::CloseStream {
        stream: client.stream,
    };
    assert_eq!(
        lab.run.act(again),
        Err(ActionError::NoSuchStream(client.stream))
    );
}

#[test]
fn invalid_stream_requests_are_refused() {
    let mut lab = Lab::with_leader(3, 7);
    let node = lab.leader();
    let client = Client::open(&mut lab, node, watch("k"));
    let stream = client.stream;
    let keep_alive = StreamRequest::LeaseKeepAlive(LeaseKeepAliveRequest { id: 7 });
    let other = lab.run.act(Action::SendOnStream {
        stream,
        request: keep_alive,
    });
    assert_eq!(other, Err(ActionError::WrongStreamKind(stream)));
    for _ in 1..1_000 {
        client.send(&mut lab, WatchRequestUnion::Create(watch_from("k", 0)));
    }
    let one_more = lab.run.act(Action::SendOnStream {
        stream,
        request: watch("k"),
    });
    assert_eq!(one_more, Err(ActionError::TooManyOnStream(stream, 1_000)));
    for _ in 1..1_000 {
        Client::open(&mut lab, node, watch("k"));
    }
    let open = Action::OpenStream {
        node,
        request: watch("k"),
    };
    let another = lab.run.act(open);
    assert_eq!(another, Err(ActionError::TooManyStreams(node, 1_000)));
    let nowhere = lab.run.act(Action::OpenStream {
        node: n(9),
        request: watch("k"),
    });
    assert_eq!(nowhere, Err(ActionError::NoSuchNode(n(9))));
}

#[test]
fn unread_responses_beyond_the_limit_are_dropped() {
    let mut lab = Lab::with_leader(1, 7);
    let client = Client::open(&mut lab, n(1), watch("k"));
    for _ in 0..1_010 {
        let id = lab.request(n(1), put("k", "x"));
        assert!(lab.outcome(id).is_ok());
    }
    let update: StreamUpdate = lab.run.take_stream_update(client.stream).unwrap();
    assert_eq!((update.responses.len(), update.dropped), (1_000, 11));
}

#[test]
fn a_learner_refuses_streams() {
    let mut lab = Lab::with_leader(3, 7);
    lab.run_for(10 * SECOND_US);
    let leader = lab.leader();
    let id = lab.request(leader, add(4, true));
    assert!(lab.outcome(id).is_ok());
    lab.act(Action::Join { node: n(4) });
    lab.run_for(3 * SECOND_US);
    let mut client = Client::open(&mut lab, n(4), watch("k"));
    client.receive(&mut lab);
    assert_eq!(client.ended, Some(Err(Error::NotSupportedForLearner)));
}

#[test]
fn etcdctl_watch_reports_dropped_responses() {
    let mut lab = Lab::with_leader(1, 1);
    let node = lab.leader();
    let id = lab.type_line_without_waiting(node, "etcdctl watch k");
    lab.console.poll(&mut lab.run);
    lab.run_for(100_000);
    lab.console.poll(&mut lab.run);
    for number in 0..1_011 {
        let put = lab.request(node, put("k", &number.to_string()));
        assert!(lab.outcome(put).is_ok());
    }
    lab.console.poll(&mut lab.run);
    let entry = lab.entry(id);
    let lines: Vec<&str> = entry.output.iter().map(|line| &*line.text).collect();
    assert_eq!(
        lines[0],
        "11 responses were dropped here because too many were queued"
    );
    assert_eq!(lines[1..4], ["PUT", "k", "11"]);
    lab.console.poll(&mut lab.run);
    let again = printed(&lab.entry(id));
    assert_eq!(again.matches("dropped").count(), 1);
}
