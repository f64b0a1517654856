//! Clients outside of the simulation, and pages that follow their run.

use glassraft_base::etcd_api::{
    Error, LeaseGrantRequest, LeaseKeepAliveRequest, LeaseTimeToLiveRequest, RangeRequest, Request,
    Response, StatusRequest, StreamRequest,
};
use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_run::{
    Catalogs, Checkpoint, ClusterReport, FollowError, Follower, MemberCatalog, MemberReport,
    NodeState, Run, read_report, report_text,
};
use glassraft_share::run_log::{self, Mark};
use glassraft_tests::{Lab, get, n, put, watch};
use glassraft_world::{Action, ActionError, EventId, EventKind, StreamEvent};

const SECOND_US: Micros = 1_000_000;

fn send(lab: &mut Lab, node: NodeId, request: Request, requires_leader: bool) -> RequestId {
    let action = Box::new(Action::Request {
        node,
        request,
        timeout_us: 60 * SECOND_US,
    });
    let id = lab.act(Action::External {
        action,
        requires_leader,
    });
    id.expect("a request has a number")
}

fn open(lab: &mut Lab, node: NodeId, request: StreamRequest) -> RequestId {
    let id = lab.act(Action::External {
        action: Box::new(Action::OpenStream { node, request }),
        requires_leader: true,
    });
    id.expect("a stream has a number")
}

/// The result of a request, and when it ended.
fn result(lab: &Lab, id: RequestId) -> Option<(Result<Response, Error>, Micros)> {
    let mut events = lab.run.trace().since(EventId(0));
    events.find_map(|(_, event)| match &event.kind {
        EventKind::Responded {
            id: ended, result, ..
        } if *ended == id => Some(((**result).clone(), event.at)),
        _ => None,
    })
}

/// The error with which a stream ended, and when.
fn end(lab: &Lab, id: RequestId) -> Option<(Error, Micros)> {
    let mut events = lab.run.trace().since(EventId(0));
    events.find_map(|(_, event)| match &event.kind {
        EventKind::Stream {
            id: closed,
            event: StreamEvent::Closed(Some(error)),
            ..
        } if *closed == id => Some((error.clone(), event.at)),
        _ => None,
    })
}

/// The error of a request that ended at once.
fn refusal(lab: &Lab, id: RequestId) -> Option<Error> {
    let (result, at) = result(lab, id)?;
    assert_eq!(at, lab.run.now());
    result.err()
}

#[test]
fn an_external_client_gets_each_error_as_it_is() {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    // A simulated client repeats the read 25 ms later, when the node is down.
    let read = send(&mut lab, leader, get("k"), false);
    lab.crash(leader);
    assert_eq!(refusal(&lab, read), Some(Error::ConnectionClosed));
    // And it tries to connect again.
    let late = send(&mut lab, leader, get("k"), false);
    assert_eq!(refusal(&lab, late), Some(Error::ConnectionClosed));
    assert_eq!(lab.run.take_result(late), None);
}

#[test]
fn a_client_that_requires_a_leader_is_refused_without_one() {
    let mut lab = Lab::with_leader(3, 7);
    let follower = lab.follower();
    let stream = open(&mut lab, follower, watch("k"));
    let others = NodeId::first(3).filter(|node| *node != follower);
    for node in others {
        lab.crash(node);
    }
    lab.until("an election", |frame| {
        frame.nodes[follower.index()].leader.is_none()
    });
    let lost_at = lab.run.now();
    let refused = send(&mut lab, follower, put("k", "1"), true);
    assert_eq!(refusal(&lab, refused), Some(Error::NoLeader));
    let patient = send(&mut lab, follower, put("k", "1"), false);
    let late = open(&mut lab, follower, watch("k"));
    assert_eq!(end(&lab, late), Some((Error::NoLeader, lost_at)));
    lab.run_for(8 * SECOND_US);
    assert_eq!(
        result(&lab, patient).map(|(result, _)| result),
        Some(Err(Error::NotProposed))
    );
    // The stream from before ends after three checks, one a second.
    let (error, ended_at) = end(&lab, stream).expect("the stream has ended");
    assert_eq!(error, Error::NoLeader);
    let after_us = ended_at - lost_at;
    assert!(
        (2 * SECOND_US..=3 * SECOND_US).contains(&after_us),
        "{after_us}"
    );
}

#[test]
fn a_client_can_give_up_a_request() {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    let write = send(&mut lab, leader, put("k", "1"), false);
    lab.act(Action::CancelRequest { request: write });
    assert_eq!(refusal(&lab, write), Some(Error::Canceled));
    let again = lab.run.act(Action::CancelRequest { request: write });
    assert_eq!(again, Err(ActionError::NoSuchRequest(write)));
    // It was proposed, and so takes effect nevertheless.
    lab.run_for(SECOND_US);
    let read = lab.succeed(leader, get("k"));
    assert_eq!(read.kvs().len(), 1);
}

/// The remaining time to live of lease 9, which is −1 once it has expired.
fn ttl_s(lab: &mut Lab, leader: NodeId) -> i64 {
    let request = LeaseTimeToLiveRequest { id: 9, keys: false };
    match lab.succeed(leader, Request::LeaseTimeToLive(request)) {
        Response::LeaseTimeToLive(response) => response.ttl,
        other => panic!("{other:?}"),
    }
}

#[test]
fn an_external_client_renews_its_leases_itself() {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    let grant = LeaseGrantRequest { id: 9, ttl: 3 };
    lab.succeed(leader, Request::LeaseGrant(grant));
    let keep_alive = StreamRequest::LeaseKeepAlive(LeaseKeepAliveRequest { id: 9 });
    let stream = open(&mut lab, leader, keep_alive.clone());
    lab.run_for(2 * SECOND_US);
    lab.act(Action::SendOnStream {
        stream,
        request: keep_alive,
    });
    lab.run_for(2 * SECOND_US);
    // A moment less than a second is left, in whole seconds.
    assert_eq!(ttl_s(&mut lab, leader), 0);
    lab.run_for(3 * SECOND_US);
    assert_eq!(ttl_s(&mut lab, leader), -1);
    // The stream stays open for other leases.
    assert!(lab.run.frame().streams.contains_key(&stream));
}

/// The run log of a run in which clients meet a crash.
fn recorded_run() -> (Lab, Vec<String>) {
    let mut lab = Lab::new(3, 5);
    let mut lines = vec![run_log::first_line(lab.run.setup(), 5)];
    let mut logged = 0;
    for round in 0..40 {
        lab.run_for(100_000);
        let node = n(1 + round % 3);
        match round {
            10 => lab.crash(n(2)),
            30 => lab.restart(n(2)),
            _ => {
                send(&mut lab, node, put("k", &round.to_string()), round % 2 == 0);
            }
        }
        let actions = &lab.run.recording().actions;
        lines.extend(actions[logged..].iter().map(run_log::action_line));
        logged = actions.len();
        lines.push(run_log::mark_line(&Mark {
            until: lab.run.now(),
            checkpoint: Some(Checkpoint::of(&lab.run)),
        }));
    }
    (lab, lines)
}

/// Follows a run log line by line.
fn follow(lines: &[String]) -> Result<Run, FollowError> {
    let mut reader = run_log::Reader::new(&lines[0]).expect("the first line is valid");
    let mut run = Run::new(reader.setup().clone(), reader.seed()).expect("the setup is valid");
    let mut follower = Follower::default();
    for line in &lines[1..] {
        let line = reader.read(line).expect("the line is valid");
        line.add_to(&mut follower);
        while !follower.advance(&mut run, Micros::MAX, || true)? {}
    }
    Ok(run)
}

#[test]
fn a_followed_run_has_the_same_events() {
    let (lab, lines) = recorded_run();
    let run = follow(&lines).expect("the run can be repeated");
    let events = run.trace().len();
    assert!(events > 500);
    let repeated = run.trace().since(EventId(0));
    let original = lab.run.trace().since(EventId(0));
    // The events of the last moment can still come with further actions.
    assert!(repeated.eq(original.take_while(|(id, _)| id.0 < events)));
    assert_eq!(run.now() + 1, lab.run.now());
    assert!(glassraft_share::read(&lines.join("\n")).is_ok());
}

#[test]
fn a_follower_detects_a_difference() {
    let (_, lines) = recorded_run();
    let mut changed = lines.clone();
    let place = changed
        .iter()
        .position(|line| line.contains("\"7\""))
        .expect("the eighth value is in the log");
    changed[place] = changed[place].replace("\"7\"", "\"x\"");
    let error = follow(&changed).err();
    assert!(
        matches!(error, Some(FollowError::Differs { .. })),
        "{error:?}"
    );
}

#[test]
fn the_reports_of_members_give_the_frame_of_their_cluster() {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    lab.succeed(leader, put("k", "v"));
    lab.run_for(SECOND_US);
    let all = || RangeRequest {
        key: "\0".into(),
        range_end: "\0".into(),
        serializable: true,
        ..RangeRequest::default()
    };
    let members = [1, 2, 3].map(|node| {
        let status = lab.succeed(n(node), Request::Status(StatusRequest {}));
        let keys = lab.succeed(n(node), Request::Range(all()));
        let (Response::Status(status), Response::Range(keys)) = (status, keys) else {
            panic!("other responses");
        };
        let member = MemberReport {
            url: format!("http://n{node}:2379"),
            id: status.header.as_ref().map_or(0, |header| header.member_id),
            status: Some(status),
            ..MemberReport::default()
        };
        (
            member,
            MemberCatalog {
                keys: Some(keys),
                error: String::new(),
            },
        )
    });
    let mut report = ClusterReport::default();
    let mut catalogs = Catalogs::default();
    (report.members, catalogs.members) = members.into_iter().unzip();
    let copy: Option<ClusterReport> = read_report(&report_text(&report));
    let frame = copy.expect("the text is valid").frame(&catalogs);
    for (shown, real) in frame.nodes.iter().zip(&lab.run.frame().nodes) {
        assert_eq!(shown.state, real.state);
        assert_eq!((shown.term, shown.leader), (real.term, real.leader));
        assert_eq!((shown.commit, shown.applied), (real.commit, real.applied));
        assert_eq!(shown.revision, real.revision);
        assert!(shown.keyspace.values().eq(real.keyspace.values()));
        assert_eq!(shown.configuration, real.configuration);
    }

    // The leader's own word counts for more than that of its followers, and a learner's counts for nothing.
    assert!(report.named_leader().is_some());
    let mut deposed = report.clone();
    deposed.members[leader.index()]
        .status
        .as_mut()
        .expect("it responds")
        .leader = 0;
    assert_eq!(deposed.named_leader(), None);
    deposed.members[leader.index()].status = None;
    for status in deposed.members.iter_mut().flat_map(|it| &mut it.status) {
        status.is_learner = true;
    }
    assert_eq!(deposed.named_leader(), None);

    // A silent member keeps its last keys.
    report.members[leader.index()].status = None;
    let later = report.frame(&catalogs);
    assert_eq!(later.leader(), None);
    let silent = &later.nodes[leader.index()];
    assert_eq!(silent.state, NodeState::Down);
    assert!(silent.keyspace.get(b"k").is_some());
}
