//! The `member` command, which takes node names instead of IDs.

use glassraft_base::etcd_api::Request;
use glassraft_base::{NodeId, Role};
use glassraft_run::NodeState;
use glassraft_tests::{Lab, n, printed};
use glassraft_world::{Action, EventId, EventKind};

/// A cluster of three nodes that has been connected long enough for etcd's health checks.
fn healthy_cluster() -> (Lab, NodeId) {
    let mut lab = Lab::with_leader(3, 5);
    lab.run_for(6_000_000);
    let leader = lab.leader();
    (lab, leader)
}

/// Runs a line that must succeed, and returns its output.
fn run_line(lab: &mut Lab, node: NodeId, line: &str) -> String {
    let entry = lab.type_line(node, line);
    assert_eq!(entry.exit, Some(0), "{line}: {}", printed(&entry));
    printed(&entry)
}

/// Runs a line that must fail, and returns its output.
fn refused(lab: &mut Lab, line: &str, exit: i32) -> String {
    let entry = lab.type_line(n(1), line);
    assert_eq!(entry.exit, Some(exit), "{line}: {}", printed(&entry));
    printed(&entry)
}

#[test]
fn a_member_can_be_added_promoted_and_removed() {
    let (mut lab, leader) = healthy_cluster();
    let added = run_line(&mut lab, leader, "member add n4 --learner");
    let id = added
        .strip_prefix("n4 is a learner now, member ")
        .and_then(|rest| rest.strip_suffix("; `join n4' starts it"))
        .unwrap_or_else(|| panic!("{added}"))
        .to_owned();
    let listed = run_line(&mut lab, leader, "member list");
    let learner = format!("{id:0>16}  learner  (not started)  http://n4:2380");
    assert!(listed.lines().any(|listed| listed == learner), "{listed}");
    assert_eq!(listed.lines().count(), 4);

    run_line(&mut lab, n(1), "join n4");
    lab.until("n4 to apply every entry", |frame| {
        let last = frame.leader().map(|node| node.commit);
        let new = frame.node(n(4));
        new.is_some_and(|new| new.role() == Some(Role::Follower) && Some(new.applied) == last)
    });
    lab.run_for(1_000_000);
    assert_eq!(
        run_line(&mut lab, leader, "member promote n4"),
        "n4 is a voter now"
    );
    // n4 must apply its promotion before it can serve requests.
    lab.run_for(1_000_000);
    let promoted = run_line(&mut lab, n(4), "member list");
    let voter = format!("{id:0>16}  voter    n4  http://n4:2380");
    assert!(promoted.lines().any(|line| line == voter), "{promoted}");

    // The leader removes n4. The request is sent to the leader, although n4's console runs the
    // command.
    let removal = format!("member remove n4 on {leader}");
    assert_eq!(run_line(&mut lab, n(4), &removal), "n4 is removed");
    let left = run_line(&mut lab, leader, "member list");
    assert_eq!(left.lines().count(), 3, "{left}");
}

/// Commands still find the member by its name.
#[test]
fn the_addresses_of_a_member_can_be_changed() {
    let (mut lab, leader) = healthy_cluster();
    let url = "http://n2.example.org:2380,http://10.0.0.2:2380";
    let line = format!("member update n2 {url} on {leader}");
    let expected = format!("n2 has the address {url} now");
    assert_eq!(run_line(&mut lab, n(1), &line), expected);
    lab.run_for(1_000_000);
    for node in [1, 2, 3] {
        let listed = run_line(&mut lab, n(node), "member list");
        assert!(
            listed.contains(&format!("  voter    n2  {url}")),
            "{listed}"
        );
    }
    // The frame has the addresses of the last member list, and the default before that.
    assert_eq!(lab.run.frame().peer_urls(n(2)), url);
    assert_eq!(lab.run.frame().peer_urls(n(3)), "http://n3:2380");
    let before = lab.run.frame_after(1).expect("the event is kept");
    assert_eq!(before.peer_urls(n(2)), "http://n2:2380");
    // Messages are delivered by node number, not by address.
    run_line(&mut lab, n(2), "etcdctl put a b");
    assert_eq!(
        refused(&mut lab, "member update n3 http://10.0.0.2:2380", 1),
        "member: etcdserver: Peer URLs already exists"
    );
    let back = run_line(&mut lab, n(1), "member update n2 http://n2:2380");
    assert_eq!(back, "n2 has the address http://n2:2380 now");
    run_line(
        &mut lab,
        n(1),
        &format!("member update n2 {url} on {leader}"),
    );
    lab.run_for(1_000_000);
    assert_eq!(
        run_line(&mut lab, leader, "member remove n2"),
        "n2 is removed"
    );
    assert_eq!(lab.run.frame().peer_urls(n(2)), "http://n2:2380");
}

#[test]
fn members_are_identified_by_name_after_exchanging_addresses() {
    let (mut lab, leader) = healthy_cluster();
    let line = |text: &str| format!("{text} on {leader}");
    run_line(&mut lab, leader, &line("member update n2 http://x:1"));
    run_line(&mut lab, leader, &line("member update n1 http://n2:2380"));
    lab.run_for(1_000_000);
    assert_eq!(
        run_line(&mut lab, leader, &line("member remove n2")),
        "n2 is removed"
    );
    lab.until("n2 to know that it was removed", |frame| {
        frame
            .node(n(2))
            .is_some_and(|node| node.state == NodeState::Removed)
    });
    assert!(lab.run.view(n(1)).is_some_and(|view| view.role.is_some()));
}

#[test]
fn a_member_command_sends_both_requests_to_the_given_node() {
    let (mut lab, _) = healthy_cluster();
    run_line(&mut lab, n(2), "member remove n3 on n1");
    let actions = lab.run.recording().actions.iter();
    let requests: Vec<(NodeId, bool)> = actions
        .filter_map(|stamped| match &stamped.action {
            Action::Request { node, request, .. } => match request {
                Request::MemberList(_) => Some((*node, false)),
                Request::MemberRemove(_) => Some((*node, true)),
                _ => None,
            },
            _ => None,
        })
        .collect();
    assert_eq!(requests, [(n(1), false), (n(1), true)]);
    // The change is sent as soon as the list is there.
    let at = |wanted: fn(&Request) -> bool| {
        let events = lab.run.trace().since(EventId(0));
        let mut times = events.filter_map(|(_, event)| match &event.kind {
            EventKind::Requested { request, .. } if wanted(request) => Some(event.at),
            _ => None,
        });
        times.next().expect("the request was sent")
    };
    let list = at(|request| matches!(request, Request::MemberList(_)));
    assert_eq!(
        at(|request| matches!(request, Request::MemberRemove(_))),
        list
    );
}

#[test]
fn member_errors_are_reported() {
    let mut lab = Lab::with_leader(3, 5);
    assert_eq!(
        refused(&mut lab, "member add n4", 1),
        "member: etcdserver: unhealthy cluster\n\
         First, 3 of 3 voters have to be connected for 5 s. Try again at 5.1 s of the run."
    );
    lab.run_for(6_000_000);
    assert_eq!(
        refused(&mut lab, "member remove n9", 1),
        "member: n1 does not know n9 as a member"
    );
    assert_eq!(
        refused(&mut lab, "member add n3", 1),
        "member: etcdserver: Peer URLs already exists"
    );
    let usage = "\nSee `help member' for usage.";
    for (line, message) in [
        (
            "member",
            "missing argument: a membership command (add, remove, promote, update or list)",
        ),
        (
            "member go n3",
            "`go' is not a membership command (add, remove, promote, update or list)",
        ),
        ("member add", "missing argument: a node, such as n6"),
        ("member add 4", "`4' is not a node, such as n6"),
        (
            "member update n2",
            "missing argument: a list of peer URLs, such as http://n6:2380,http://10.0.0.6:2380",
        ),
        (
            "member update n2 elsewhere",
            "`elsewhere' is not a list of peer URLs, such as http://n6:2380,http://10.0.0.6:2380",
        ),
        (
            "member list on n7",
            "there is no node n7 (the nodes are n1 to n3)",
        ),
        (
            "member remove n3 --learner",
            "unexpected argument `--learner'",
        ),
    ] {
        assert_eq!(
            refused(&mut lab, line, 2),
            format!("member: {message}{usage}")
        );
    }
    let entry = lab.type_line(n(1), "kill all");
    assert_eq!(entry.exit, Some(0));
    let id = lab.type_line_without_waiting(n(1), "member list");
    lab.run_for(6_000_000);
    lab.console.poll(&mut lab.run);
    let failed = lab.entry(id);
    assert_eq!(failed.exit, Some(1), "{}", printed(&failed));
}

#[test]
fn each_endpoint_of_a_node_is_checked() {
    let mut lab = Lab::with_leader(3, 5);
    let entry = lab.type_line(
        n(1),
        "etcdctl endpoint health --endpoints localhost:2379,n1:2379",
    );
    let output = printed(&entry);
    assert_eq!(entry.exit, Some(0), "{output}");
    for endpoint in ["localhost:2379", "n1:2379"] {
        assert!(
            output.contains(&format!("{endpoint} is healthy")),
            "{output}"
        );
    }
}
