//! Membership changes: etcd's requests, joint consensus, and nodes that join and leave.

use glassraft_base::etcd_api::{
    Error, MemberAddRequest, MemberInfo, MemberListRequest, MemberUpdateRequest, RangeRequest,
    Request, Response, peer_url,
};
use glassraft_base::{Behaviour, Configuration, HaltReason, NodeId, Role};
use glassraft_run::{NodeState, Run};
use glassraft_tests::chaos::{self, XorShift};
use glassraft_tests::{Lab, add, get, n, promote, put, remove, role, trace};
use glassraft_world::promises::Promise;
use glassraft_world::{
    Action, ActionError, Event, EventId, EventKind, LinkChange, LossReason, NodeEvent, Setup,
};

/// A cluster that has been connected long enough for etcd's health checks.
fn healthy_cluster(nodes: u8, seed: u64) -> Lab {
    let mut lab = Lab::with_leader(nodes, seed);
    lab.run_for(6_000_000);
    lab
}

/// The member list that a node returns.
fn members(lab: &mut Lab, node: NodeId) -> Vec<MemberInfo> {
    let id = lab.request(node, Request::MemberList(MemberListRequest::default()));
    match &*lab.outcome(id) {
        Ok(Response::MemberList(list)) => list.members.clone(),
        other => panic!("{other:?}"),
    }
}

fn member_id(lab: &mut Lab, asked: NodeId, node: NodeId) -> u64 {
    let url = peer_url(node.raft_id());
    let list = members(lab, asked);
    let member = list.iter().find(|member| member.peer_urls.contains(&url));
    member.unwrap_or_else(|| panic!("{node} in {list:?}")).id
}

fn refused(lab: &mut Lab, node: NodeId, request: Request) -> Error {
    lab.call(node, request).expect_err("the request is refused")
}

fn configuration(voters: &[u8], learners: &[u8]) -> Configuration {
    let nodes = |numbers: &[u8]| numbers.iter().copied().map(n).collect();
    Configuration {
        voters: nodes(voters),
        outgoing: Vec::new(),
        learners: nodes(learners),
    }
}

/// Waits until every running member has this configuration and all committed entries.
fn wait_for_configuration(lab: &mut Lab, voters: &[u8], learners: &[u8]) {
    let wanted = configuration(voters, learners);
    lab.until("every member to have the configuration", |frame| {
        let belong = wanted.voters.iter().chain(&wanted.learners);
        let commit = frame.max_commit();
        frame.leader().is_some()
            && belong.filter_map(|node| frame.node(*node)).all(|node| {
                node.role().is_none() || (*node.configuration == wanted && node.applied == commit)
            })
    });
    lab.assert_frame_and_leaders("with the new configuration");
}

fn count_node_events(lab: &Lab, wanted: impl Fn(NodeId, &NodeEvent) -> bool) -> usize {
    let events = lab.run.trace().since(EventId(0));
    let is_wanted = |event: &Event| match &event.kind {
        EventKind::Node {
            node,
            event: node_event,
        } => wanted(*node, node_event),
        _ => false,
    };
    events.filter(|(_, event)| is_wanted(event)).count()
}

#[test]
fn a_learner_joins_by_snapshot_and_is_promoted_when_it_has_caught_up() {
    for (seed, by_leader) in [(1, true), (2, false), (3, false)] {
        let mut setup = Setup {
            nodes: 3,
            ..Setup::default()
        };
        setup.options.snapshot_entries = 10;
        setup.options.catch_up_entries = 2;
        let mut lab = Lab::with_setup(setup, seed);
        lab.until("a leader", |frame| frame.leader().is_some());
        lab.run_for(7_000_000);
        let leader = lab.leader();
        let asked = if by_leader { leader } else { lab.follower() };
        for key in 0..30 {
            lab.succeed(leader, put(&format!("k{key}"), "x"));
        }
        lab.succeed(asked, add(4, true));
        let id = member_id(&mut lab, asked, n(4));
        // The learner's machine does not run yet, so messages to it are lost.
        let error = refused(&mut lab, asked, promote(id));
        assert_eq!(error, Error::LearnerNotReady, "seed {seed}");
        let second = refused(&mut lab, asked, add(5, true));
        assert_eq!(second, Error::TooManyLearners, "seed {seed}");
        let events = lab.run.trace().since(EventId(0));
        let lost = |event: &Event| {
            matches!(&event.kind, EventKind::Lost { packet, reason, .. }
                if packet.to == n(4) && *reason == LossReason::NoReceiver)
        };
        assert!(events.into_iter().any(|(_, event)| lost(event)));
        lab.act(Action::Join { node: n(4) });
        wait_for_configuration(&mut lab, &[1, 2, 3], &[4]);
        let by_snapshot = count_node_events(&lab, |node, node_event| {
            node == n(4) && matches!(node_event, NodeEvent::Restored(_))
        });
        assert_eq!(by_snapshot, 1, "seed {seed}");
        assert_eq!(lab.run.frame().node(n(4)).unwrap().election_timer, None);

        assert_eq!(
            refused(&mut lab, n(4), get("k1")),
            Error::NotSupportedForLearner
        );
        assert_eq!(
            refused(&mut lab, n(4), put("k1", "y")),
            Error::NotSupportedForLearner
        );
        let stale = Request::Range(RangeRequest {
            key: "k1".into(),
            serializable: true,
            ..RangeRequest::default()
        });
        lab.succeed(n(4), stale);

        lab.until("every node to know its name", |frame| {
            frame
                .nodes
                .iter()
                .all(|node| node.applied == frame.max_commit())
        });
        lab.run_for(2_000_000);
        lab.succeed(asked, promote(id));
        wait_for_configuration(&mut lab, &[1, 2, 3, 4], &[]);
        assert_eq!(
            refused(&mut lab, asked, promote(id)),
            Error::MemberNotLearner
        );
        let list = members(&mut lab, n(4));
        let new = list.iter().find(|member| member.id == id).unwrap();
        assert_eq!((new.name.as_str(), new.is_learner), ("n4", false));
        lab.succeed(n(4), put("k1", "y"));
    }
}

#[test]
fn voters_can_be_added_one_at_a_time() {
    let mut lab = healthy_cluster(3, 4);
    let leader = lab.leader();
    lab.succeed(leader, put("a", "1"));
    for (new, voters) in [(4, vec![1, 2, 3, 4]), (5, vec![1, 2, 3, 4, 5])] {
        lab.act(Action::Join { node: n(new) });
        lab.run_for(2_000_000);
        // It has no configuration yet, so it does not campaign.
        assert_eq!(lab.run.frame().node(n(new)).unwrap().term, 0);
        lab.succeed(leader, add(new, false));
        wait_for_configuration(&mut lab, &voters, &[]);
        lab.run_for(7_000_000);
    }
    for node in (1..=5).map(n) {
        let held = lab.run.view(node).unwrap().catalog.unwrap();
        assert!(held.get(b"a").is_some(), "{node}");
    }
    // The cluster tolerates two failures now.
    let others: Vec<NodeId> = (1..=3).map(n).filter(|node| *node != leader).collect();
    for node in others {
        lab.crash(node);
    }
    lab.succeed(leader, put("a", "2"));
}

/// etcd accepts any address. No node of the simulation is there, so the member never starts.
#[test]
fn a_member_can_have_any_address() {
    let mut lab = Lab::with_leader(3, 5);
    let leader = lab.leader();
    lab.run_for(6_000_000);
    for host in ["10.1.2.3:2380", "example.org:80"] {
        let url = format!("http://{host}");
        let add = Request::MemberAdd(MemberAddRequest {
            peer_urls: vec![url.clone()],
            is_learner: false,
        });
        lab.succeed(leader, add.clone());
        // In the same second, the same address gives the same ID.
        assert_eq!(refused(&mut lab, leader, add), Error::MemberExists);
        let list = members(&mut lab, leader);
        let added = list
            .iter()
            .find(|member| member.peer_urls == [&url[..]])
            .expect("it is in the list");
        assert_eq!(added.name, "");
        let id = added.id;
        // It counts for the majority.
        let frame = lab.run.frame();
        let node = frame.node(leader).expect("the leader");
        assert_eq!(node.configuration.voters.len(), 4);
        lab.succeed(leader, put("a", "1"));
        lab.succeed(leader, remove(id));
    }
}

#[test]
fn nothing_is_sent_to_members_elsewhere() {
    let mut lab = healthy_cluster(15, 5);
    let leader = n(15);
    for line in ["campaign n15", "until leader n15"] {
        assert_eq!(lab.type_line(n(1), line).exit, Some(0), "{line}");
    }
    for host in ["10.1.2.3:2380", "10.1.2.4:2380"] {
        let add = Request::MemberAdd(MemberAddRequest {
            peer_urls: vec![format!("http://{host}")],
            is_learner: false,
        });
        lab.succeed(leader, add);
    }
    lab.succeed(leader, put("a", "1"));
    let mut events = lab.run.trace().since(EventId(0));
    let elsewhere = events.find(|(_, event)| match &event.kind {
        EventKind::Sent { packet, .. } => packet.to.number() > 15,
        _ => false,
    });
    assert_eq!(elsewhere, None);
}

#[test]
fn unsafe_and_invalid_member_requests_are_refused() {
    let mut lab = Lab::with_leader(3, 5);
    let leader = lab.leader();
    // etcd requires that the members have been connected for five seconds.
    assert_eq!(refused(&mut lab, leader, add(4, false)), Error::Unhealthy);
    lab.run_for(6_000_000);
    assert_eq!(refused(&mut lab, leader, remove(7)), Error::MemberNotFound);
    assert_eq!(refused(&mut lab, leader, promote(7)), Error::MemberNotFound);
    assert_eq!(
        refused(&mut lab, leader, add(2, false)),
        Error::PeerUrlExists
    );
    let odd = Request::MemberAdd(MemberAddRequest {
        peer_urls: vec!["http://example.org".to_owned()],
        is_learner: false,
    });
    assert_eq!(refused(&mut lab, leader, odd), Error::BadMemberUrls);
    let own = member_id(&mut lab, leader, leader);
    let taken = Request::MemberUpdate(MemberUpdateRequest {
        id: own,
        peer_urls: vec![peer_url(lab.follower().raft_id())],
    });
    assert_eq!(refused(&mut lab, leader, taken), Error::PeerUrlExists);
    let moved = Request::MemberUpdate(MemberUpdateRequest {
        id: own,
        peer_urls: vec!["http://elsewhere:2380".to_owned()],
    });
    lab.succeed(leader, moved);
    let list = members(&mut lab, leader);
    let urls = list.iter().flat_map(|member| &member.peer_urls);
    assert!(urls.into_iter().any(|url| url == "http://elsewhere:2380"));

    // With one of three members down, only that member can be removed.
    let down = lab.follower();
    let others: Vec<NodeId> = (1..=3).map(n).filter(|node| *node != down).collect();
    let down_id = member_id(&mut lab, leader, down);
    lab.crash(down);
    assert_eq!(refused(&mut lab, leader, add(4, false)), Error::Unhealthy);
    assert_eq!(refused(&mut lab, leader, remove(own)), Error::Unhealthy);
    lab.succeed(leader, remove(down_id));
    assert_eq!(
        refused(&mut lab, leader, remove(down_id)),
        Error::MemberNotFound
    );
    let wanted: Vec<u8> = others.iter().map(|node| node.number()).collect();
    wait_for_configuration(&mut lab, &wanted, &[]);
}

/// A member becomes healthy five seconds after its connection returns.
#[test]
fn a_disconnected_or_paused_member_counts_as_unhealthy() {
    let cut = |from, to, cut| Action::Link {
        from,
        to,
        change: LinkChange::Cut(cut),
    };
    for case in 0..3 {
        let mut lab = healthy_cluster(3, 5);
        let mut leader = lab.leader();
        let node = lab.follower();
        let (begin, end) = match case {
            0 => (cut(node, leader, true), cut(node, leader, false)),
            1 => (cut(leader, node, true), Action::Heal),
            _ => (Action::Pause { node }, Action::Resume { node }),
        };
        lab.act(begin);
        assert_eq!(refused(&mut lab, leader, add(4, false)), Error::Unhealthy);
        lab.act(end);
        lab.run_for(4_000_000);
        leader = lab.leader();
        assert_eq!(refused(&mut lab, leader, add(4, false)), Error::Unhealthy);
        lab.run_for(2_000_000);
        leader = lab.leader();
        lab.succeed(leader, add(4, false));
    }
}

#[test]
fn the_last_member_cannot_be_removed() {
    let mut lab = healthy_cluster(1, 6);
    let id = member_id(&mut lab, n(1), n(1));
    assert_eq!(refused(&mut lab, n(1), remove(id)), Error::NotEnoughStarted);
    lab.succeed(n(1), put("a", "1"));
    lab.act(Action::Join { node: n(2) });
    lab.succeed(n(1), add(2, false));
    wait_for_configuration(&mut lab, &[1, 2], &[]);
    lab.run_for(7_000_000);
    lab.succeed(n(2), remove(id));
    wait_for_configuration(&mut lab, &[2], &[]);
    lab.succeed(n(2), put("b", "1"));
    lab.crash(n(2));
    lab.restart(n(2));
    lab.until("n2 to lead", |frame| {
        role(frame, n(2)) == Some(Role::Leader)
    });
    lab.succeed(n(2), get("a"));
}

#[test]
fn a_removed_follower_halts_and_can_join_as_a_new_member() {
    let mut lab = healthy_cluster(3, 7);
    let leader = lab.leader();
    let follower = lab.follower();
    let id = member_id(&mut lab, leader, follower);
    lab.succeed(leader, put("a", "1"));
    lab.succeed(leader, remove(id));
    lab.until("the follower to stop", |frame| {
        frame.node(follower).unwrap().state == NodeState::Removed
    });
    let halted = count_node_events(&lab, |node, node_event| {
        let reason = HaltReason::Removed;
        node == follower && *node_event == NodeEvent::Halted { reason }
    });
    assert_eq!(halted, 1);
    let restart = Action::Restart { node: follower };
    assert_eq!(lab.run.act(restart), Err(ActionError::Removed(follower)));
    let wanted: Vec<u8> = (1..=3).filter(|node| n(*node) != follower).collect();
    wait_for_configuration(&mut lab, &wanted, &[]);

    lab.act(Action::Join { node: follower });
    lab.assert_frame_and_leaders("joined");
    lab.run_for(3_000_000);
    assert_eq!(lab.leader(), leader);
    lab.succeed(leader, add(follower.number(), false));
    wait_for_configuration(&mut lab, &[1, 2, 3], &[]);
    assert_ne!(member_id(&mut lab, leader, follower), id);
    lab.run_for(7_000_000);
    lab.succeed(follower, put("a", "2"));
    // Its log contains the removal of the old member with the same node number. The node must not
    // halt because of it.
    lab.crash(follower);
    lab.restart(follower);
    wait_for_configuration(&mut lab, &[1, 2, 3], &[]);
    assert_eq!(
        count_node_events(&lab, |_, node_event| matches!(
            node_event,
            NodeEvent::Halted { .. }
        )),
        1
    );
}

#[test]
fn a_removed_leader_is_replaced() {
    for seed in 0..5 {
        let mut lab = healthy_cluster(3, seed);
        let leader = lab.leader();
        let id = member_id(&mut lab, leader, leader);
        lab.succeed(leader, remove(id));
        let removed = lab.run.frame().node(leader).unwrap();
        assert_eq!(removed.state, NodeState::Removed);
        lab.until("another leader", |frame| frame.leader().is_some());
        let wanted: Vec<u8> = (1..=3).filter(|node| n(*node) != leader).collect();
        wait_for_configuration(&mut lab, &wanted, &[]);
        let other = lab.leader();
        lab.succeed(other, put("a", "1"));
    }
}

/// From {1, 2, 3} to {3, 4, 5} in one change.
#[test]
fn a_joint_configuration_replaces_most_voters_at_once() {
    for seed in 0..5 {
        let mut lab = healthy_cluster(3, seed);
        let mut leader = lab.leader();
        lab.succeed(leader, put("a", "1"));
        for node in [n(4), n(5)] {
            lab.act(Action::Join { node });
        }
        let node = lab.follower();
        lab.act(Action::Reconfigure {
            node,
            voters: vec![n(3), n(4), n(5)],
            learners: Vec::new(),
        });
        wait_for_configuration(&mut lab, &[3, 4, 5], &[]);
        let joint = count_node_events(&lab, |_, node_event| match node_event {
            NodeEvent::Configured { configuration } => {
                configuration.voters == [n(3), n(4), n(5)]
                    && configuration.outgoing == [n(1), n(2), n(3)]
            }
            _ => false,
        });
        assert!(
            joint >= 3,
            "seed {seed}: {joint} nodes had a joint configuration"
        );
        leader = lab.leader();
        lab.succeed(leader, put("a", "2"));
        lab.assert_frame_and_leaders("at the end");
        let list = members(&mut lab, leader);
        assert_eq!(list.len(), 3, "seed {seed}");
    }
}

#[test]
fn invalid_configurations_are_refused() {
    let mut lab = Lab::with_leader(3, 8);
    let node = lab.leader();
    let mut attempt = |voters: &[u8], learners: &[u8]| {
        let nodes = |numbers: &[u8]| numbers.iter().copied().map(n).collect();
        let voters = nodes(voters);
        let learners = nodes(learners);
        lab.run.act(Action::Reconfigure {
            node,
            voters,
            learners,
        })
    };
    assert_eq!(attempt(&[1, 9], &[]), Err(ActionError::NoSuchNode(n(9))));
    for (voters, learners) in [
        (vec![], vec![]),
        (vec![], vec![1]),
        (vec![1, 1], vec![]),
        (vec![1, 2], vec![2]),
        (vec![3, 2, 1], vec![]),
    ] {
        let error = attempt(&voters, &learners).unwrap_err();
        let what = "the new configuration";
        assert!(
            matches!(error, ActionError::OutOfBounds { what: about, .. } if about == what),
            "{voters:?} {learners:?}: {error}"
        );
    }
}

#[test]
fn fifteen_nodes_is_the_largest_cluster() {
    let mut lab = Lab::with_leader(15, 9);
    let leader = lab.leader();
    lab.succeed(leader, put("a", "1"));
    wait_for_configuration(&mut lab, &(1..=15).collect::<Vec<u8>>(), &[]);
    let join = Action::Join { node: n(16) };
    assert!(matches!(
        lab.run.act(join),
        Err(ActionError::OutOfBounds { .. })
    ));
    let again = Action::Join { node: n(3) };
    assert_eq!(lab.run.act(again), Err(ActionError::AlreadyExists(n(3))));
}

/// Wiped disks break Raft's guarantees, so leaders are not checked here.
#[test]
fn runs_with_random_membership_changes_are_reproducible() {
    let mut seen = String::new();
    for seed in 0..24 {
        let mut setup = Setup {
            nodes: 3,
            ..Setup::default()
        };
        setup.options.snapshot_entries = 12;
        setup.options.catch_up_entries = 3;
        let mut lab = Lab::with_setup(setup, seed);
        let mut random = XorShift::new(seed + 1);
        for step in 0..4_000_u64 {
            lab.run.advance(lab.run.now() + 10_000);
            let dice = random.draw();
            if dice >> 56 < 24 {
                drop(lab.run.act(chaos::random_admin_action(dice)));
            }
            lab.assert_frame_matches_nodes(&format!("step {step}"));
        }
        let mut again = Run::replay(lab.run.recording()).unwrap();
        again.advance(lab.run.now());
        let first = trace(&lab.run);
        assert!(first == trace(&again), "seed {seed}");
        seen.push_str(&first);
    }
    for what in [
        " outgoing=",
        " learners=",
        " compacted ",
        " restored index=",
        " halted removed",
        " became leader",
    ] {
        assert!(seen.contains(what), "no event with{what}");
    }
}

/// Types lines at a node of a new cluster of three, one after the other. Returns the promises that the run breaks.
fn broken_after(behaviour: Behaviour, lines: &[&str]) -> Vec<Promise> {
    let setup = Setup {
        nodes: 3,
        behaviour,
        ..Setup::default()
    };
    let mut lab = Lab::with_setup(setup, 7);
    for line in lines {
        lab.type_line(n(1), line);
    }
    let observer = lab.console.observer();
    let all = Promise::ALL.into_iter();
    all.filter(|promise| !observer.verdict(*promise).is_held())
        .collect()
}

/// A member that has missed the removal of another asks the new machine for its vote. Earlier versions let it vote, so
/// a node without the newest entry was elected.
#[test]
fn a_new_machine_does_not_vote_for_a_member_that_means_the_removed_one() {
    let lines = [
        "until leader",
        "campaign n2",
        "sleep 1",
        "partition n1 | n2 n3",
        "etcdctl put a 1 --endpoints n2",
        "reconfigure n1 n2",
        "sleep 1",
        "join n3",
        "partition n2 | n1 n3",
        "sleep 5",
        "heal",
        "until leader",
    ];
    assert_eq!(broken_after(Behaviour::PRESENT, &lines), []);
    let before = broken_after(Behaviour(4), &lines);
    assert!(before.contains(&Promise::LeaderCompleteness), "{before:?}");
}

/// An empty entry takes the place of a change that comes while another is pending. The leader renews all leases when it
/// applies one, as etcd's does.
#[test]
fn refused_changes_renew_leases() {
    let mut lines = vec!["until leader", "etcdctl lease grant 2"];
    for _ in 0..10 {
        lines.extend(["etcdctl member remove ff &"; 2]);
        lines.push("sleep 1.5");
    }
    lines.push("etcdctl put a 1");
    assert_eq!(broken_after(Behaviour::PRESENT, &lines), []);
}
