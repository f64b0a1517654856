//! Recordings for the corpus. Together they contain every action, request, fault and setting.

use glassraft_base::etcd_api::{
    AuthRoleAddRequest, AuthStatusRequest, LeaseKeepAliveRequest, MemberListRequest, PutRequest,
    RangeRequest, Request, Response, RestoreConfig, StreamRequest, WatchCancelRequest,
    WatchCreateRequest, WatchProgressRequest, WatchRequest, WatchRequestUnion,
};
use glassraft_base::{NodeId, NodeOptions, ReadMode, RequestId};
use glassraft_run::{Branches, Recording, ReplayTarget, Run};
use glassraft_share::{Position, Session};
use glassraft_tests::calls::any_call;
use glassraft_tests::recordings::Random;
use glassraft_tests::{
    CLIENT_TIMEOUT_US, Lab, add, create_watch, get, n, promote, put, remove, watch,
};
use glassraft_world::{
    Action, ClockChange, ConsistencyModel, DiskChange, DurationRange, EventId, Exercise, Latency,
    LatencyShape, LinkChange, MaelstromOptions, MessageFault, ProgramAction, Service, Setup,
    SystemKind, Topology, Workload,
};

/// A setup in which every field differs from its default.
fn unusual_setup() -> Setup {
    let mut setup = Setup {
        nodes: 4,
        ..Setup::default()
    };
    setup.network.latency = Latency {
        min_us: 1_000,
        max_us: 90_000,
        shape: LatencyShape::Bell,
    };
    setup.network.loss_ppm = 1_000;
    setup.network.duplicate_ppm = 2_000;
    setup.network.reorder_ppm = 3_000;
    setup.network.bandwidth_bytes_per_s = 4_000_000;
    setup.disk.sync = DurationRange {
        min_us: 5_000,
        max_us: 15_000,
    };
    setup.options = unusual_options();
    setup
}

fn unusual_options() -> NodeOptions {
    NodeOptions {
        tick_us: 50_000,
        election_ticks: 12,
        heartbeat_ticks: 2,
        pre_vote: true,
        check_quorum: true,
        max_size_per_message_bytes: 2_048,
        max_inflight_messages: 64,
        quota_bytes: 1_048_576,
        read_mode: ReadMode::Lease,
        snapshot_entries: 40,
        catch_up_entries: 5,
        ..NodeOptions::default()
    }
}

/// Every action on nodes, disks, clocks, links and messages.
pub(crate) fn faults() -> Recording {
    let mut lab = Lab::with_setup(unusual_setup(), u64::MAX - 1);
    lab.until("a leader", |frame| frame.leader().is_some());
    let work = Workload {
        clients: 3,
        keys: 5,
        read_percent: 40,
        serializable_percent: 25,
        think: DurationRange {
            min_us: 100_000,
            max_us: 300_000,
        },
        timeout_us: 2_000_000,
        ..Workload::default()
    };
    lab.act(Action::Workload { workload: work });
    let node = n(1);
    for change in [
        DiskChange::Sync(DurationRange {
            min_us: 2_000,
            max_us: 40_000,
        }),
        DiskChange::Lies(true),
        DiskChange::Lies(false),
        DiskChange::Full(true),
        DiskChange::Full(false),
    ] {
        lab.act(Action::Disk { node, change });
    }
    for change in [ClockChange::Rate(-250_000), ClockChange::Jump(300_000)] {
        lab.act(Action::Clock { node: n(2), change });
    }
    let latency = |shape| Latency {
        min_us: 10_000,
        max_us: 400_000,
        shape,
    };
    for change in [
        LinkChange::Cut(true),
        LinkChange::Latency(latency(LatencyShape::LongTail)),
        LinkChange::Latency(latency(LatencyShape::Even)),
        LinkChange::Loss(50_000),
        LinkChange::Duplicate(60_000),
        LinkChange::Reorder(70_000),
        LinkChange::Bandwidth(100_000),
    ] {
        let from = n(1);
        let to = n(3);
        lab.act(Action::Link { from, to, change });
    }
    lab.run_for(500_000);
    let groups = vec![vec![n(1), n(2)], vec![n(2), n(3), n(4)]];
    lab.act(Action::Partition { groups });
    lab.run_for(2_000_000);
    lab.act(Action::Heal);
    for fault in [
        MessageFault::Delay(250_000),
        MessageFault::Duplicate,
        MessageFault::Deliver,
        MessageFault::Drop,
    ] {
        let sent = message(&mut lab);
        lab.act(Action::Message { sent, fault });
    }
    let sent = message(&mut lab);
    for fault in [MessageFault::Hold, MessageFault::Release] {
        lab.act(Action::Message { sent, fault });
    }
    lab.act(Action::Workload {
        workload: Workload::default(),
    });
    lab.run.recording().clone()
}

/// The newest message in flight.
fn message(lab: &mut Lab) -> EventId {
    lab.until("a message under way", |frame| {
        !frame.in_flight.by_age().is_empty()
    });
    let flights = lab.run.frame().in_flight.by_age();
    flights.last().expect("a message is under way").sent
}

/// Every action on processes, members and leaders.
pub(crate) fn cluster() -> Recording {
    let mut lab = Lab::with_leader(3, 21);
    let mut leader = lab.leader();
    let node = lab.follower();
    lab.act(Action::Pause { node });
    lab.run_for(300_000);
    lab.act(Action::Resume { node });
    lab.act(Action::ElectionTimeout { node, ticks: 19 });
    let to = node;
    lab.act(Action::TransferLeader { node: leader, to });
    lab.run_for(2_000_000);
    lab.act(Action::Campaign { node: leader });
    lab.run_for(2_000_000);
    let options = Box::new(unusual_options());
    lab.act(Action::Options { node, options });
    lab.crash(node);
    lab.restart(node);
    // etcd accepts a new member after all members have been connected for some seconds.
    lab.run_for(8_000_000);

    leader = lab.leader();
    lab.request(leader, add(4, true));
    lab.run_for(1_000_000);
    lab.act(Action::Join { node: n(4) });
    lab.run_for(2_000_000);
    let list = |linearizable| Request::MemberList(MemberListRequest { linearizable });
    lab.request(leader, list(true));
    let members = lab.request(leader, list(false));
    let members = lab.outcome(members);
    let member = match &*members {
        Ok(Response::MemberList(found)) => found.members.iter().find(|member| member.is_learner),
        other => panic!("no list of members: {other:?}"),
    };
    let learner = member.expect("n4 is a learner").id;
    lab.request(leader, promote(learner));
    lab.run_for(1_000_000);
    lab.request(leader, remove(learner));
    lab.run_for(1_000_000);
    let all: Vec<_> = (1..=3).map(n).collect();
    lab.act(Action::Reconfigure {
        node: leader,
        voters: vec![leader],
        learners: all.into_iter().filter(|other| *other != leader).collect(),
    });
    lab.run_for(2_000_000);

    let saved = lab.run.view(leader).and_then(|view| view.catalog);
    let snapshot = saved.expect("a leader has a catalog").encode();
    for (token, id) in [("again", n(1)), ("etcd-cluster", n(2))] {
        lab.crash(id);
        lab.act(Action::Wipe { node: id });
        let config = Box::new(RestoreConfig {
            snapshot: snapshot.clone().into(),
            members: vec![id],
            token: token.to_owned(),
        });
        lab.act(Action::Restore { node: id, config });
        lab.restart(id);
    }
    lab.run.recording().clone()
}

/// Every method of etcd's clients, with and without optional fields.
pub(crate) fn requests() -> Recording {
    let mut lab = Lab::with_leader(3, 1 << 60);
    let mut random = Random::new(7);
    let node = lab.leader();
    for &(_, number) in Request::PATHS {
        for _ in 0..2 {
            let request = loop {
                let request = any_call(&mut random);
                if request.number() == number {
                    break request;
                }
            };
            lab.act(Action::Request {
                node: random_node(&mut random),
                request,
                timeout_us: [CLIENT_TIMEOUT_US, 700_000][random.index(2)],
            });
            lab.run_for(60_000);
        }
    }
    let texts = [&b"/k/1"[..], b"\xff\x00", "\u{1}\"\\\u{e9}\n".as_bytes()];
    for bytes in texts {
        let put = PutRequest {
            key: bytes.into(),
            value: bytes.into(),
            lease: 9,
            prev_kv: true,
            ignore_value: true,
            ignore_lease: true,
        };
        lab.request(node, Request::Put(put));
    }
    lab.request(
        node,
        Request::Range(RangeRequest {
            key: "a".into(),
            range_end: "b".into(),
            limit: 3,
            revision: -1,
            sort_order: 1,
            sort_target: 4,
            serializable: true,
            keys_only: true,
            count_only: true,
            min_mod_revision: 1,
            max_mod_revision: i64::MAX,
            min_create_revision: 2,
            max_create_revision: i64::MIN,
        }),
    );
    for request in [
        put("/k/1", "dune"),
        get("/k/1"),
        Request::RoleAdd(AuthRoleAddRequest {
            name: "reader".to_owned(),
        }),
    ] {
        let action = Box::new(Action::Request {
            node,
            request,
            timeout_us: CLIENT_TIMEOUT_US,
        });
        lab.act(Action::WithToken {
            token: "no.1".to_owned(),
            action,
        });
    }
    lab.run.recording().clone()
}

fn random_node(random: &mut Random) -> NodeId {
    n(u8::try_from(1 + random.below(3)).expect("3 is small"))
}

/// Every message that a client can send on a stream.
pub(crate) fn streams() -> Recording {
    let open = |lab: &mut Lab, node, request| -> RequestId {
        let id = lab.act(Action::OpenStream { node, request });
        id.expect("a stream has a number")
    };
    let mut lab = Lab::with_leader(3, 5);
    let node = lab.follower();
    let create = WatchCreateRequest {
        key: "/shelf".into(),
        range_end: "/shelg".into(),
        start_revision: 1,
        progress_notify: true,
        filters: vec![1],
        prev_kv: true,
        watch_id: 3,
        fragment: true,
    };
    let stream = open(&mut lab, node, create_watch(create));
    for union in [
        None,
        Some(WatchRequestUnion::Progress(WatchProgressRequest {})),
        Some(WatchRequestUnion::Cancel(WatchCancelRequest {
            watch_id: 3,
        })),
    ] {
        lab.run_for(500_000);
        let request = StreamRequest::Watch(WatchRequest { request: union });
        lab.act(Action::SendOnStream { stream, request });
    }
    lab.act(Action::CloseStream { stream });
    let keep_alive = StreamRequest::LeaseKeepAlive(LeaseKeepAliveRequest { id: 7 });
    open(&mut lab, node, keep_alive.clone());
    lab.act(Action::WithToken {
        token: "no.1".to_owned(),
        action: Box::new(Action::OpenStream {
            node,
            request: keep_alive,
        }),
    });
    lab.run.recording().clone()
}

/// What a client outside of the simulation can do.
pub(crate) fn external() -> Recording {
    let external = |lab: &mut Lab, action, requires_leader| -> RequestId {
        let id = lab.act(Action::External {
            action: Box::new(action),
            requires_leader,
        });
        id.expect("a request or a stream has a number")
    };
    let mut lab = Lab::with_leader(3, 5);
    let node = lab.follower();
    let write = Action::Request {
        node,
        request: put("/k/1", "dune"),
        timeout_us: CLIENT_TIMEOUT_US,
    };
    let request = external(&mut lab, write.clone(), false);
    lab.act(Action::CancelRequest { request });
    let open = Action::OpenStream {
        node,
        request: watch("/k/1"),
    };
    let stream = external(&mut lab, open, true);
    let with_token = Action::WithToken {
        token: "no.1".to_owned(),
        action: Box::new(write),
    };
    external(&mut lab, with_token, true);
    lab.run_for(500_000);
    lab.act(Action::CloseStream { stream });
    lab.run.recording().clone()
}

/// A session with three branches. The second one is active.
pub(crate) fn session() -> Session {
    let setup = Setup {
        nodes: 3,
        ..Setup::default()
    };
    let mut run = Run::new(setup, 8).expect("the setup is valid");
    run.advance(2_000_000);
    run.act(Action::Crash { node: n(1) }).expect("it is up");
    run.advance(4_000_000);
    let mut branches = Branches::new(run, "main").expect("a good name");
    for (event, action) in [(100, Action::Crash { node: n(2) }), (150, Action::Heal)] {
        let target = ReplayTarget::Event(EventId(event));
        branches.fork(target, Some(action)).expect("there is room");
        finish(&mut branches);
        let until = branches.run().now() + 1_000_000;
        branches.run_mut().advance(until);
    }
    let second = branches.list().nth(1).expect("three branches").id;
    branches.rename(second, "what \"if\"").expect("a good name");
    branches.switch(second).expect("it is there");
    finish(&mut branches);
    let recording = branches.run().recording().clone();
    Session {
        created_by: "0.1.0".to_owned(),
        notes: "Watch n2.\n\tThen n3: \u{1f4d6}".to_owned(),
        branches: branches.save(),
        shown: Some(Position {
            events: 77,
            at: 1_234_567,
        }),
        typed: vec![
            "kill leader".to_owned(),
            "etcdctl get \"\" --from-key".to_owned(),
        ],
        ..Session::of(recording, "A lecture".to_owned())
    }
}

fn finish(branches: &mut Branches) {
    while !branches.advance(|| true).expect("it can be done").done {}
}

/// Another system than etcd, with everything that can be done to its client programs.
pub(crate) fn programs(system: SystemKind, program: &str, line: &str) -> Recording {
    let words = |text: &str| text.split(' ').map(str::to_owned).collect::<Vec<_>>();
    let mut run = Run::new(Setup::of_system(system), 3).expect("the setup is valid");
    let node = n(2);
    run.advance(20_000_000);
    for last in [ProgramAction::Interrupt, ProgramAction::Kill] {
        let started = run
            .act(Action::StartProgram {
                node,
                words: words(program),
            })
            .expect("the system has this program");
        let id = started.expect("a program has a number");
        run.advance(run.now() + 500_000);
        let typed = ProgramAction::Line(words(line));
        for input in [typed, ProgramAction::Pause, ProgramAction::Resume, last] {
            let acted = run.act(Action::Program { program: id, input });
            acted.expect("the program runs");
            run.advance(run.now() + 500_000);
        }
    }
    run.act(Action::Crash { node: n(1) }).expect("n1 is up");
    run.recording().clone()
}

/// Programs of students, which have printed lines.
pub(crate) fn outputs() -> Recording {
    let mut run = Run::new(Setup::of_system(SystemKind::Maelstrom), 3).expect("the setup is valid");
    let message = r#"{"src":"n1","dest":"n2","body":{"type":"gossip","text":"hello"}}"#;
    for (line, is_error) in [(message, false), (r#"{"role":"leader","term":1}"#, true)] {
        run.advance(run.now() + 500_000);
        let printed = run.act(Action::Output {
            node: n(1),
            line: line.to_owned(),
            is_error,
        });
        printed.expect("n1 runs");
    }
    run.recording().clone()
}

/// Clients read and write numbers.
pub(crate) fn lin_kv() -> Recording {
    let mut run = Run::new(Setup::of_system(SystemKind::Maelstrom), 3).expect("the setup is valid");
    let workload = Workload {
        clients: 2,
        lin_kv: true,
        ..Workload::default()
    };
    run.act(Action::Workload { workload }).expect("it is valid");
    run.recording().clone()
}

/// Clients of each exercise for students.
pub(crate) fn exercises() -> Recording {
    let mut run = Run::new(Setup::of_system(SystemKind::Maelstrom), 3).expect("the setup is valid");
    for exercise in Exercise::ALL {
        let workload = Workload {
            clients: 2,
            exercise: Some(exercise),
            ..Workload::default()
        };
        run.act(Action::Workload { workload }).expect("it is valid");
        run.advance(run.now() + 1_000_000);
    }
    let models = ConsistencyModel::ALL.into_iter().cycle();
    for (topology, model) in Topology::ALL.into_iter().zip(models) {
        let maelstrom = MaelstromOptions {
            topology,
            model,
            availability_ppm: 990_000,
            is_strict: true,
            is_final: topology == Topology::Tree4,
        };
        let workload = Workload {
            clients: 2,
            exercise: Some(Exercise::Broadcast),
            maelstrom,
            ..Workload::default()
        };
        run.act(Action::Workload { workload }).expect("it is valid");
        run.advance(run.now() + 1_000_000);
    }
    for service in Service::ALL {
        let body = r#"{"type": "write", "msg_id": 1, "key": "k", "value": 1}"#;
        let line = format!(r#"{{"dest": "{}", "body": {body}}}"#, service.name());
        run.act(Action::Output {
            node: n(1),
            line,
            is_error: false,
        })
        .expect("n1 runs");
    }
    run.recording().clone()
}

/// A client asks whether users are needed.
pub(crate) fn auth_status() -> Recording {
    let mut run = Run::new(Setup::default(), 3).expect("the setup is valid");
    run.advance(5_000_000);
    let asked = run.act(Action::Request {
        node: n(1),
        request: Request::AuthStatus(AuthStatusRequest::default()),
        timeout_us: 5_000_000,
    });
    asked.expect("n1 runs");
    run.recording().clone()
}
