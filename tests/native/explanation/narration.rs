//! The narrator: which events it describes, and how.

use std::collections::BTreeSet;

use glassraft_base::{HaltReason, TimerKind};
use glassraft_explanation::narration::{Caption, Narrator, Subject, describe};
use glassraft_run::{Frame, Run};
use glassraft_tests::{Lab, add, n, put, watch};
use glassraft_world::{
    Action, ClockChange, DiskChange, Event, EventId, EventKind, MessageFault, MessageKind,
    NodeEvent, Setup, StreamEvent, Workload,
};

/// The name of an event's kind in a run of etcd. A new kind does not compile until it has a name here,
/// and then fails the tests until it is in [`NARRATED`] or in [`NOT_NARRATED`].
fn event_name(event: &Event) -> &'static str {
    match &event.kind {
        EventKind::Node { event: note, .. } => match note {
            NodeEvent::Started { .. } => "started",
            NodeEvent::Crashed(_) => "crashed",
            NodeEvent::TimedOut(TimerKind::Election) => "election timeout",
            NodeEvent::TimedOut(TimerKind::Heartbeat) => "heartbeat timeout",
            NodeEvent::TimedOut(TimerKind::CheckQuorum) => "check quorum",
            NodeEvent::TimerReset { .. } => "timer reset",
            NodeEvent::Became { .. } => "became",
            NodeEvent::Voted { .. } => "voted",
            NodeEvent::Appended { .. } => "appended",
            NodeEvent::Synced { .. } => "synced",
            NodeEvent::Committed { .. } => "committed",
            NodeEvent::Applied { .. } => "applied",
            NodeEvent::Configured { .. } => "configured",
            NodeEvent::Compacted { .. } => "compacted",
            NodeEvent::Restored(_) => "restored",
            NodeEvent::Halted { .. } => "halted",
            NodeEvent::LeasesTimed { .. } => "leases timed",
            NodeEvent::ServesClients(true) => "serves clients",
            NodeEvent::ServesClients(false) => "starting",
            NodeEvent::LogReset { .. }
            | NodeEvent::Logged(_)
            | NodeEvent::Heard(_)
            | NodeEvent::Service(_)
            | NodeEvent::Updated(_) => {
                unreachable!("only other systems have these events")
            }
        },
        EventKind::Acted { .. } => "acted",
        EventKind::Rerouted { .. } => "rerouted",
        EventKind::Sent { .. } => "sent",
        EventKind::Delivered { .. } => "delivered",
        EventKind::Lost { .. } => "lost",
        EventKind::Requested { .. } => "requested",
        EventKind::Responded { .. } => "answered",
        EventKind::Stream { event: step, .. } => match step {
            StreamEvent::Opened(_) => "opened",
            StreamEvent::Sent(_) => "said",
            StreamEvent::Received(_) => "heard",
            StreamEvent::Broke(_) => "broke",
            StreamEvent::Closed(_) => "closed",
        },
        EventKind::Program { .. } => unreachable!("only other systems have client programs"),
    }
}

/// Events that the narrator leaves out, because other events say the same.
const NOT_NARRATED: [&str; 7] = [
    "election timeout",
    "heartbeat timeout",
    "timer reset",
    "rerouted",
    "leases timed",
    "said",
    "starting",
];

/// Events that the narrator describes.
const NARRATED: [&str; 24] = [
    "acted",
    "answered",
    "appended",
    "applied",
    "became",
    "broke",
    "check quorum",
    "closed",
    "committed",
    "compacted",
    "configured",
    "crashed",
    "delivered",
    "halted",
    "heard",
    "lost",
    "opened",
    "requested",
    "restored",
    "sent",
    "serves clients",
    "started",
    "synced",
    "voted",
];

/// The events of a run, with the narrator's sentences.
fn narrated_events(run: &Run) -> Vec<(Event, Option<Caption>)> {
    let mut narrator = Narrator::default();
    let mut frame = Frame::new(run.setup().nodes);
    let events = run.trace().since(EventId(0));
    events
        .map(|(_, event)| {
            let before = frame.clone();
            frame.apply(event);
            let sentence = narrator.narrate(event, &before, &frame);
            (event.clone(), sentence)
        })
        .collect()
}

fn sentences(run: &Run) -> Vec<Caption> {
    narrated_events(run)
        .into_iter()
        .filter_map(|(_, sentence)| sentence)
        .collect()
}

fn wait_for_leader(lab: &mut Lab) {
    lab.until("a leader", |frame| frame.leader().is_some());
}

fn lab_with_small_logs() -> Lab {
    let mut setup = Setup {
        nodes: 3,
        ..Setup::default()
    };
    setup.options.pre_vote = true;
    setup.options.snapshot_entries = 5;
    setup.options.catch_up_entries = 0;
    let mut lab = Lab::with_setup(setup, 3);
    wait_for_leader(&mut lab);
    lab
}

fn fill(lab: &mut Lab, count: u32) {
    let leader = lab.leader();
    for key in 0..count {
        let id = lab.request(leader, put("k", &key.to_string()));
        assert!(lab.outcome(id).is_ok());
    }
}

/// A run that contains every kind of event.
fn run_with_every_event() -> Lab {
    let mut lab = lab_with_small_logs();
    let behind = lab.follower();
    lab.act(Action::OpenStream {
        node: behind,
        request: watch("k"),
    });
    fill(&mut lab, 1);
    lab.run_for(1_000_000);
    lab.crash(behind);
    fill(&mut lab, 12);
    lab.restart(behind);
    lab.until("a snapshot sent", |frame| {
        frame.node(behind).unwrap().applied == frame.max_commit()
    });
    lab.run_for(1_000_000);
    lab.crash(behind);
    lab.restart(behind);
    // This client has to wait until the node serves it.
    lab.request(behind, put("k", "early"));
    // etcd requires that every member has been connected for some seconds.
    lab.run_for(10_000_000);
    let mut leader = lab.leader();
    let id = lab.request(leader, add(4, true));
    assert!(lab.outcome(id).is_ok());
    lab.act(Action::Join { node: n(4) });
    lab.run_for(2_000_000);
    // A learner serves no stream.
    lab.act(Action::OpenStream {
        node: n(4),
        request: watch("k"),
    });
    leader = lab.leader();
    lab.act(Action::Partition {
        groups: vec![vec![leader]],
    });
    lab.until("the leader to step down", |frame| {
        frame.node(leader).unwrap().role() != Some(glassraft_base::Role::Leader)
    });
    lab.act(Action::Heal);
    wait_for_leader(&mut lab);
    // Two candidates in one term: each votes for itself.
    leader = lab.leader();
    lab.crash(leader);
    lab.run_for(1_000_000);
    for node in (1..=3).map(n).filter(|node| *node != leader) {
        lab.act(Action::Campaign { node });
    }
    lab.run_for(500_000);
    lab.restart(leader);
    lab.run_for(5_000_000);
    wait_for_leader(&mut lab);
    let node = lab.follower();
    lab.act(Action::Disk {
        node,
        change: DiskChange::Full(true),
    });
    fill(&mut lab, 3);
    lab.run_for(1_000_000);
    lab
}

/// `describe` sees the event alone. It must agree with the narrator wherever the narrator does not
/// need the frame.
#[test]
fn describe_agrees_with_the_narrator() {
    let mut agreed = 0;
    for (event, narrated) in narrated_events(&run_with_every_event().run) {
        let described = describe(&event);
        match (&described, narrated) {
            (Caption::MessageSent { packet, .. }, _) => assert_eq!(packet.from, event.node()),
            (Caption::Routine(routine), _) => assert_eq!(*routine, event.kind),
            // Whether the node runs is visible only in the frame.
            (
                Caption::Requested { subject, .. },
                Some(Caption::Requested {
                    subject: narrated, ..
                }),
            ) => {
                assert_eq!(*subject, narrated, "{event:?}");
            }
            // Only the frame shows whether the timer has expired.
            (
                Caption::StartedElection { term, .. },
                Some(Caption::StartedElection { term: narrated, .. }),
            ) => assert_eq!(*term, narrated, "{event:?}"),
            (_, Some(narrated)) => {
                assert_eq!(described, narrated, "{event:?}");
                agreed += 1;
            }
            (_, None) => {}
        }
    }
    assert!(agreed > 30, "{agreed} sentences were compared");
}

#[test]
fn every_narrated_event_has_a_sentence() {
    let lab = run_with_every_event();
    let narrated_events = narrated_events(&lab.run);
    let narrated: BTreeSet<&str> = narrated_events
        .iter()
        .filter(|(_, sentence)| sentence.is_some())
        .map(|(event, _)| event_name(event))
        .collect();
    let missing: Vec<_> = NARRATED
        .iter()
        .filter(|name| !narrated.contains(*name))
        .collect();
    assert!(missing.is_empty(), "no sentence for {missing:?}");
    for (event, sentence) in &narrated_events {
        let event_name = event_name(event);
        assert!(
            NARRATED.contains(&event_name) != NOT_NARRATED.contains(&event_name),
            "{event_name} has to be in exactly one of the two lists"
        );
        let is_left_out = NOT_NARRATED.contains(&event_name);
        assert!(
            !is_left_out || sentence.is_none(),
            "{event:?}: {sentence:?}"
        );
    }
}

#[test]
fn a_run_starts_with_one_kind_of_sentence() {
    for nodes in [1, 5, 15] {
        let lab = Lab::new(nodes, 7);
        let sentences = sentences(&lab.run);
        let began = Caption::ClusterStarted {
            nodes: nodes.into(),
        };
        assert!(
            !sentences.is_empty() && sentences.iter().all(|each| *each == began),
            "{nodes} nodes: {sentences:?}"
        );
    }
}

#[test]
fn a_membership_change_is_narrated_once() {
    let mut lab = Lab::with_leader(5, 7);
    let leader = lab.leader();
    lab.act(Action::Reconfigure {
        node: leader,
        voters: vec![n(1), n(2), n(3)],
        learners: vec![],
    });
    lab.run_for(5_000_000);
    let follower = [n(1), n(2), n(3)]
        .into_iter()
        .find(|node| *node != leader)
        .unwrap();
    lab.crash(follower);
    lab.restart(follower);
    lab.run_for(5_000_000);
    let sentences = sentences(&lab.run);
    let configured = sentences.iter().filter_map(|sentence| match sentence {
        Caption::MembershipChanged { configuration, .. } => {
            Some((configuration.voters.len(), configuration.outgoing.len()))
        }
        _ => None,
    });
    assert_eq!(configured.collect::<Vec<_>>(), [(3, 5), (3, 0)]);
}

#[test]
fn a_halted_node_is_narrated_with_the_reason() {
    let lab = run_with_every_event();
    let sentences = sentences(&lab.run);
    let is_full = |sentence: &Caption| {
        matches!(
            sentence,
            Caption::Halted {
                reason: HaltReason::DiskFull,
                ..
            }
        )
    };
    assert_eq!(sentences.iter().filter(|each| is_full(each)).count(), 1);
    let snapshots: Vec<bool> = sentences
        .iter()
        .filter_map(|sentence| match sentence {
            Caption::RestoredSnapshot { own, .. } => Some(*own),
            _ => None,
        })
        .collect();
    // Restarted nodes have their database.
    assert!(
        !snapshots.is_empty() && !snapshots.contains(&true),
        "{snapshots:?}"
    );
}

#[test]
fn manual_actions_are_narrated() {
    let mut lab = Lab::with_leader(3, 7);
    let node = lab.follower();
    let actions = [
        Action::Pause { node },
        Action::Resume { node },
        Action::Clock {
            node,
            change: ClockChange::Rate(1_000_000),
        },
        Action::Heal,
        Action::Workload {
            workload: Workload {
                clients: 2,
                ..Workload::default()
            },
        },
    ];
    for action in &actions {
        lab.act(action.clone());
    }
    // Lost heartbeats are not narrated.
    let append = |frame: &Frame| {
        let flights = frame.in_flight.by_age();
        let mut appends = flights
            .iter()
            .filter(|flight| flight.packet.kind == MessageKind::Append);
        appends.next().map(|flight| flight.sent)
    };
    lab.until("entries in flight", |frame| append(frame).is_some());
    let sent = append(lab.run.frame()).unwrap();
    lab.act(Action::Message {
        sent,
        fault: MessageFault::Hold,
    });
    lab.act(Action::Message {
        sent,
        fault: MessageFault::Drop,
    });
    let sentences = sentences(&lab.run);
    let acted: Vec<&Action> = sentences
        .iter()
        .filter_map(|sentence| match sentence {
            Caption::Acted { action } => Some(&**action),
            _ => None,
        })
        .collect();
    // A dropped message is narrated as lost.
    assert_eq!(acted.len(), actions.len() + 1, "{acted:?}");
    assert!(acted.iter().zip(&actions).all(|(one, two)| *one == two));
    assert!(
        sentences
            .iter()
            .any(|sentence| matches!(sentence, Caption::MessageLost { .. }))
    );
}

/// The new sentences after a console line and `duration_us` of virtual time.
fn sentences_after(lab: &mut Lab, line: &str, duration_us: u64) -> Vec<Caption> {
    let before = sentences(&lab.run).len();
    let leader = lab.leader();
    lab.type_line_without_waiting(leader, line);
    lab.run_for(duration_us);
    sentences(&lab.run).split_off(before)
}

#[test]
fn proposals_are_named_by_their_subject() {
    let mut lab = Lab::with_leader(3, 7);
    let txn = "etcdctl txn <<'END'\nversion(\"k\") = \"0\"\n\nput k v\n\n\nEND";
    for (line, subject) in [
        (txn, Subject::Txn("k".into())),
        ("etcdctl compaction 2", Subject::Compaction(2)),
        ("etcdctl lease grant 60", Subject::Grant(60)),
        ("etcdctl alarm disarm", Subject::Alarm(false)),
        ("etcdctl role add reader", Subject::Other("role-add")),
    ] {
        let sentences = sentences_after(&mut lab, line, 1_000_000);
        let is_asked = |sentence: &Caption| match sentence {
            Caption::Requested { subject: asked, .. } => *asked == subject,
            _ => false,
        };
        assert!(sentences.iter().any(is_asked), "{line}: {sentences:?}");
        let is_about = |sentence: &Caption| match sentence {
            Caption::Proposed { subject: about, .. }
            | Caption::Committed { subject: about, .. } => {
                assert!(!matches!(about, Subject::Empty(_)), "{line}");
                true
            }
            _ => false,
        };
        // Proposed and committed.
        let count = sentences
            .iter()
            .filter(|sentence| is_about(sentence))
            .count();
        assert_eq!(count, 2, "{line}: {sentences:?}");
    }
}

#[test]
fn a_transaction_is_narrated_with_its_result() {
    let mut lab = Lab::with_leader(3, 7);
    let txn = "etcdctl txn <<'END'\nversion(\"k\") = \"0\"\n\nput k v\n\n\nEND";
    for expected in [true, false] {
        let sentences = sentences_after(&mut lab, txn, 1_000_000);
        let held = sentences.iter().find_map(|sentence| match sentence {
            Caption::Responded { succeeded, .. } => *succeeded,
            _ => None,
        });
        assert_eq!(held, Some(expected), "{sentences:?}");
    }
}

#[test]
fn an_expired_lease_is_distinguished_from_a_revoked_one() {
    let mut lab = Lab::with_leader(3, 7);
    let ends = |sentences: &[Caption]| {
        let over = |sentence: &&Caption| matches!(sentence, Caption::LeaseExpired { .. });
        let revoked = |sentence: &&Caption| {
            let Caption::Proposed { subject, .. } = sentence else {
                return false;
            };
            matches!(subject, Subject::Revoke(_))
        };
        let count = |what: &dyn Fn(&&Caption) -> bool| sentences.iter().filter(what).count();
        (count(&over), count(&revoked))
    };
    let sentences = sentences_after(&mut lab, "etcdctl lease grant 3", 10_000_000);
    assert_eq!(ends(&sentences), (1, 0), "{sentences:?}");
    sentences_after(&mut lab, "etcdctl lease grant 60", 1_000_000);
    let (lease, _) = lab
        .run
        .frame()
        .leader()
        .unwrap()
        .lease_timers
        .iter()
        .next()
        .unwrap();
    let keep = sentences_after(
        &mut lab,
        &format!("etcdctl lease keep-alive {lease:x} &"),
        1_000_000,
    );
    let kept = |sentence: &&Caption| match sentence {
        Caption::StartedKeepAlive { lease: kept, .. } => *kept == lease,
        _ => false,
    };
    assert_eq!(keep.iter().filter(kept).count(), 1, "{keep:?}");
    let revocation = sentences_after(
        &mut lab,
        &format!("etcdctl lease revoke {lease:x}"),
        1_000_000,
    );
    assert_eq!(ends(&revocation), (0, 1), "{revocation:?}");
}

/// The new cluster's commit index starts lower than that of the old one.
#[test]
fn commits_of_a_restored_cluster_are_narrated() {
    let run_line = |lab: &mut Lab, line: &str| {
        let entry = lab.type_line(n(1), line);
        assert_eq!(entry.exit, Some(0), "{line}");
    };
    let mut lab = Lab::with_leader(3, 4);
    run_line(&mut lab, "etcdctl snapshot save backup.db");
    for value in 0..20 {
        run_line(&mut lab, &format!("etcdctl put /a {value}"));
    }
    for line in ["kill all", "restore backup.db", "restart all", "run 5s"] {
        run_line(&mut lab, line);
    }
    run_line(&mut lab, "etcdctl put /new 1");
    let sentences = sentences(&lab.run);
    let is_narrated = sentences.iter().any(|sentence| match sentence {
        Caption::Committed {
            subject: Subject::Put { key, .. },
            ..
        } => key == "/new",
        _ => false,
    });
    assert!(is_narrated, "{:?}", sentences.last());
    let restored = sentences.iter().filter(|sentence| {
        matches!(sentence, Caption::Acted { action } if matches!(**action, Action::Restore { .. }))
    });
    assert_eq!(restored.count(), 3);
}
