//! Nodes that run programs of students. Here, functions stand for the processes.

mod answers;
mod causes;
mod cluster;
mod figures;
mod histories;
mod injected;
mod isolation;
mod kafka;
mod lin_kv;
mod plans;
mod replies;
mod services;
mod transactions;

use std::collections::BTreeSet;

use glassraft_base::Role;
use glassraft_console::parse_actions;
use glassraft_lessons::lesson::{Lesson, recorded_faults};
use glassraft_tests::n;
use glassraft_world::promises::Promise;
use glassraft_world::{Action, EventId, EventKind, NodeEvent, ProgramAction, SystemKind};
use serde_json::{Value, json};

use cluster::{Cluster, echo, hasty_store, single_store};

#[test]
fn messages_travel_through_the_network() {
    let gossip = |cluster: &Cluster, node| {
        let events = cluster.run.trace().since(EventId(0));
        let heard = events.filter(|(_, event)| match &event.kind {
            EventKind::Node {
                node: at,
                event: NodeEvent::Heard(line),
            } => *at == n(node) && line.contains("gossip"),
            _ => false,
        });
        heard.count()
    };
    let mut cluster = Cluster::new(echo);
    let client = cluster.start_client(1);
    assert_eq!(cluster.ask(client, "echo hello"), "hello");
    assert_eq!(gossip(&cluster, 2), 0, "the network takes some time");
    cluster.run_for(1_000_000);
    assert_eq!((gossip(&cluster, 2), gossip(&cluster, 3)), (1, 1));
    // A crashed node hears nothing.
    let crashed = cluster.run.act(Action::Crash { node: n(3) });
    crashed.expect("n3 runs");
    cluster.ask(client, "echo again");
    cluster.run_for(1_000_000);
    assert_eq!((gossip(&cluster, 2), gossip(&cluster, 3)), (2, 1));
}

/// A counter answers reads, but is no key-value store.
#[test]
fn reads_are_judged_only_in_a_store() {
    let mut cluster = Cluster::new(|_, message| {
        vec![message.reply(if message.is("read") {
            json!({"type": "read_ok", "value": 7})
        } else {
            json!({"type": "error", "code": 10, "text": "not supported"})
        })]
    });
    let client = cluster.start_client(1);
    cluster.ask(client, "write 1 3");
    assert_eq!(cluster.ask(client, "read 1"), "7");
    assert!(cluster.is_linearizable());
    assert_eq!(cluster.observer().undecided(), [Promise::Linearizability]);
}

#[test]
fn a_store_that_answers_too_early_is_caught() {
    let mut cluster = Cluster::new(hasty_store);
    let one = cluster.start_client(1);
    let two = cluster.start_client(2);
    assert_eq!(cluster.ask(one, "read 1"), "none");
    assert_eq!(cluster.ask(one, "write 1 3"), "OK");
    assert!(cluster.is_linearizable());
    assert_eq!(cluster.ask(two, "read 1"), "none");
    assert!(!cluster.is_linearizable());
}

#[test]
fn a_store_on_one_node_is_right() {
    let mut cluster = Cluster::new(single_store);
    let one = cluster.start_client(1);
    let two = cluster.start_client(2);
    assert_eq!(cluster.ask(one, "write 1 3"), "OK");
    assert_eq!(cluster.ask(two, "read 1"), "3");
    assert_eq!(cluster.ask(two, "cas 1 3 4"), "OK");
    assert_eq!(cluster.ask(one, "cas 1 3 5"), "error 22: another value");
    assert_eq!(cluster.ask(one, "read 1"), "4");
    // An unknown key is an answer to a read, and a refusal of anything else.
    assert!(cluster.ask(one, "cas 9 1 2").starts_with("error"));
    assert_eq!(cluster.ask(one, "read 9"), "none");
    // A program would not preserve the zeros of 007.
    assert_eq!(cluster.ask(one, "write 2 007"), "OK");
    assert_eq!(cluster.ask(two, "read 2"), "007");
    assert!(cluster.is_linearizable());
    // A client gives up, and its write may still have happened.
    let crashed = cluster.run.act(Action::Crash { node: n(1) });
    crashed.expect("n1 runs");
    assert_eq!(cluster.ask(two, "write 1 6"), "timed out");
    assert!(cluster.is_linearizable());
}

#[test]
fn clients_work_as_those_of_lin_kv() {
    let mut cluster = Cluster::new(single_store);
    let actions = parse_actions(&cluster.run, "clients 4 keys 2 think 5ms..50ms");
    for action in actions.expect("it is a command") {
        cluster.run.act(action).expect("it is allowed");
    }
    cluster.run_for(3_000_000);
    let events = cluster.run.trace().since(EventId(0));
    let heard = events.filter_map(|(_, event)| match &event.kind {
        EventKind::Node {
            event: NodeEvent::Heard(line),
            ..
        } => serde_json::from_str::<Value>(line).ok(),
        _ => None,
    });
    let asked = heard.filter(|line| line["src"].as_str().is_some_and(|src| src.starts_with('c')));
    let mut kinds = BTreeSet::new();
    let mut written = BTreeSet::new();
    for line in asked {
        let body = &line["body"];
        let kind = body["type"].as_str().expect("a request has a type");
        if kind == "init" {
            continue;
        }
        kinds.insert(kind.to_owned());
        assert!(body["key"].as_u64().is_some_and(|key| key < 2), "{body}");
        let field = match kind {
            "write" => &body["value"],
            "cas" => &body["to"],
            _ => continue,
        };
        let value = field.as_u64().expect("a value is a number");
        assert!(written.insert(value), "{value} is written twice");
    }
    assert_eq!(Vec::from_iter(kinds), ["cas", "read", "write"]);
    assert!(cluster.is_linearizable());
}

#[test]
fn a_program_that_does_not_answer_init_is_named() {
    let mut cluster = Cluster::new(|_, message| match message.node.as_str() {
        "n2" => Vec::new(),
        _ => vec![message.reply(json!({"type": "init_ok"}))],
    });
    cluster.run_for(9_000_000);
    assert_eq!(cluster.logged().len(), 0);
    cluster.run_for(20_000_000);
    let logged = cluster.logged();
    assert_eq!(logged.len(), 1);
    assert!(
        logged[0].starts_with("the program has not answered init in 10 seconds"),
        "{logged:?}"
    );
}

#[test]
fn other_lines_are_shown_and_change_nothing() {
    let mut cluster = Cluster::new(echo);
    cluster.print(n(1), "hello", false);
    cluster.print(n(1), r#"{"dest": "n9", "body": {"type": "x"}}"#, false);
    cluster.print(n(1), "voted for n2", true);
    cluster.print(
        n(1),
        r#"{"role": "leader", "term": 2, "log": [[1, "write 3"]]}"#,
        true,
    );
    let logged = cluster.logged();
    assert!(logged[0].starts_with("not a message"), "{logged:?}");
    assert!(logged[1].starts_with("there is no node n9"), "{logged:?}");
    assert_eq!(logged[2..], ["voted for n2"]);
    let frame = cluster.run.frame();
    let leader = frame.leader().expect("n1 says that it leads");
    assert_eq!(
        (leader.node, leader.term, leader.last_index()),
        (n(1), 2, 1)
    );
}

#[test]
fn a_program_is_held_to_what_it_reports() {
    let mut cluster = Cluster::new(echo);
    let linearizable = (Promise::Linearizability, true);
    assert_eq!(cluster.promises(), [linearizable]);
    cluster.report(1, &json!({"role": "leader", "term": 1}));
    cluster.report(2, &json!({"role": "leader", "term": 2}));
    let one_leader = (Promise::ElectionSafety, true);
    assert_eq!(cluster.promises(), [one_leader, linearizable]);
    cluster.report(3, &json!({"role": "leader", "term": 2}));
    let two_leaders = (Promise::ElectionSafety, false);
    assert_eq!(cluster.promises(), [two_leaders, linearizable]);
}

fn report(role: &str, term: u64, commit: u64, log: &[(u64, &str)]) -> Value {
    json!({"role": role, "term": term, "commit": commit, "log": log})
}

#[test]
fn a_leader_without_a_committed_entry_is_caught() {
    let mut cluster = Cluster::new(echo);
    cluster.report(
        1,
        &report("leader", 1, 1, &[(1, "write 3"), (1, "write 4")]),
    );
    cluster.report(
        2,
        &report("leader", 2, 1, &[(1, "write 3"), (2, "write 5")]),
    );
    assert!(cluster.promises().iter().all(|(_, is_kept)| *is_kept));
    cluster.report(
        2,
        &report("leader", 2, 2, &[(1, "write 3"), (2, "write 5")]),
    );
    // A leader of an earlier term does not know everything.
    cluster.report(
        1,
        &report("leader", 1, 1, &[(1, "write 3"), (1, "write 4")]),
    );
    assert!(cluster.promises().iter().all(|(_, is_kept)| *is_kept));
    cluster.report(3, &report("leader", 3, 1, &[(1, "write 3")]));
    assert!(
        cluster
            .promises()
            .contains(&(Promise::LeaderCompleteness, false))
    );
    cluster.report(
        1,
        &report("follower", 3, 2, &[(1, "write 3"), (1, "write 4")]),
    );
    assert!(
        cluster
            .promises()
            .contains(&(Promise::StateMachineSafety, false))
    );
}

/// A restarted program that reports only the end of its log says nothing about the entries before it.
#[test]
fn a_log_with_a_gap_is_not_judged() {
    let mut cluster = Cluster::new(echo);
    let log = json!([[1, "a"], [1, "b"]]);
    cluster.report(
        1,
        &json!({"role": "leader", "term": 1, "commit": 2, "log": log}),
    );
    let end = json!({"role": "follower", "term": 1, "commit": 3, "first": 3, "log": [[1, "c"]]});
    cluster.report(2, &end);
    assert!(cluster.promises().iter().all(|(_, is_kept)| *is_kept));
    cluster.report(1, &end);
    assert_eq!(
        cluster.run.frame().node(n(1)).map(|node| node.last_index()),
        Some(3)
    );
    assert!(cluster.promises().iter().all(|(_, is_kept)| *is_kept));
}

#[test]
fn an_identifier_is_given_once() {
    let mut cluster = Cluster::new(|memory, message| {
        let next = memory.get("next").and_then(Value::as_u64).unwrap_or(0);
        memory.insert("next".to_owned(), (next + 1).into());
        vec![message.reply(json!({"type": "generate_ok", "id": next}))]
    });
    let one = cluster.start_client(1);
    let two = cluster.start_client(2);
    let answers = [cluster.ask(one, "generate"), cluster.ask(one, "generate")];
    assert_ne!(answers[0], answers[1]);
    assert!(
        cluster
            .promises()
            .contains(&(Promise::UniqueIdentifiers, true))
    );
    cluster.ask(two, "generate");
    assert!(
        cluster
            .promises()
            .contains(&(Promise::UniqueIdentifiers, false))
    );
}

#[test]
fn a_run_without_faults_can_be_repeated() {
    let mut cluster = Cluster::new(single_store);
    let client = cluster.start_client(2);
    cluster.ask(client, "write 1 3");
    let end = cluster.run.now();
    let lesson = recorded_faults(&cluster.run, "A run".to_owned(), end).to_string();
    assert!(lesson.contains("n2$ retry 5 write 1 3"), "{lesson}");
    let parsed = Lesson::parse_on(&lesson, Some(SystemKind::Maelstrom));
    assert!(parsed.is_ok(), "{parsed:?}");
}

#[test]
fn the_faults_of_a_run_can_be_repeated() {
    let act = |cluster: &mut Cluster, action| {
        cluster.run.act(action).expect("it is possible");
        cluster.serve();
    };
    let mut cluster = Cluster::new(single_store);
    cluster.report(2, &json!({"role": "leader", "term": 1}));
    cluster.run_for(500_000);
    let client = cluster.start_client(2);
    cluster.ask(client, "write 1 3");
    act(&mut cluster, Action::Crash { node: n(2) });
    cluster.run_for(1_000_000);
    cluster.report(1, &json!({"role": "leader", "term": 2}));
    cluster.run_for(250_000);
    act(&mut cluster, Action::Restart { node: n(2) });
    let groups = vec![vec![n(1)], vec![n(2), n(3)]];
    act(&mut cluster, Action::Partition { groups });
    let end = cluster.run.now();
    let lesson = recorded_faults(&cluster.run, "A run".to_owned(), end).to_string();
    let parsed = Lesson::parse_on(&lesson, Some(SystemKind::Maelstrom));
    assert!(parsed.is_ok(), "{parsed:?}");
    let lines = "\
until leader within 15s
sleep 0.500
let leader-1 = {leader}
{leader-1}$ retry 5 write 1 3
```

## A node crashes

```console
kill {leader-1}
until leader and not leader {leader-1} within 15s
sleep 0.250
restart {leader-1}
expect no promise is broken
```

## Nodes are cut off

```console
let leader-2 = {leader}
partition {leader-2} | rest
sleep 2
expect no promise is broken
```
";
    assert!(lesson.ends_with(lines), "{lesson}");
}

/// Programs that end by themselves do so again, or are better by now.
#[test]
fn only_the_faults_of_a_user_are_repeated() {
    let mut cluster = Cluster::new(single_store);
    cluster.report(2, &json!({"role": "leader", "term": 1}));
    for node in [n(1), n(3)] {
        cluster.print(node, "the program has ended: exit status: 1", true);
        let crash = cluster.run.act(Action::Crash { node });
        crash.expect("the node is up");
    }
    let groups = vec![vec![n(1)], vec![n(2), n(3)]];
    for action in [
        Action::Restart { node: n(1) },
        Action::Restart { node: n(3) },
        Action::Partition { groups },
    ] {
        cluster.run.act(action).expect("it is possible");
    }
    let end = cluster.run.now();
    let lesson = recorded_faults(&cluster.run, "A run".to_owned(), end).to_string();
    assert!(
        !lesson.contains("kill") && !lesson.contains("restart"),
        "{lesson}"
    );
    assert!(
        lesson.contains("partition {follower-1-1} | rest"),
        "{lesson}"
    );
}

/// A request that was typed as JSON counts as the same in words.
#[test]
fn a_typed_body_is_a_read_or_a_write() {
    let mut cluster = Cluster::new(single_store);
    let client = cluster.start_client(1);
    cluster.ask(client, r#"{"type":"write","key":1,"value":9}"#);
    assert_eq!(cluster.ask(client, "read 1"), "9");
    assert!(cluster.promises().iter().all(|(_, is_kept)| *is_kept));
}

/// Only Maelstrom's own codes say that a request was not executed.
#[test]
fn an_error_of_a_programs_own_leaves_the_outcome_open() {
    let mut cluster = Cluster::new(|memory, message| match message.body["type"].as_str() {
        Some("write") => {
            memory.insert("1".to_owned(), message.body["value"].clone());
            vec![message.reply(json!({"type": "error", "code": 1000, "text": "lost leadership"}))]
        }
        _ => single_store(memory, message),
    });
    let client = cluster.start_client(1);
    cluster.ask(client, "write 1 9");
    cluster.ask(client, "read 1");
    assert!(cluster.promises().iter().all(|(_, is_kept)| *is_kept));
}

/// The author of a program learns why a report is not shown.
#[test]
fn a_report_with_a_mistake_is_explained() {
    let mut cluster = Cluster::new(single_store);
    cluster.report(1, &json!({"role": "leader", "commit": -1}));
    let events = cluster.run.trace().since(EventId(0));
    let explains = events.filter(|(_, event)| match &event.kind {
        EventKind::Node {
            event: NodeEvent::Logged(line),
            ..
        } => line.starts_with("not a report (invalid value"),
        _ => false,
    });
    assert_eq!(explains.count(), 1);
}

/// A report can leave out what has not changed.
#[test]
fn a_report_says_only_what_it_says() {
    let mut cluster = Cluster::new(echo);
    cluster.report(2, &json!({"role": "follower", "term": 3}));
    cluster.report(1, &json!({"role": "leader", "term": 3}));
    cluster.report(1, &json!({"commit": 1, "log": [[3, "a"]]}));
    cluster.report(1, &json!({"role": "leader", "term": 3}));
    let events = cluster.run.trace().since(EventId(0));
    let elected = events.filter(|(_, event)| match &event.kind {
        EventKind::Node {
            event: NodeEvent::Became { role, .. },
            ..
        } => *role == Role::Leader,
        _ => false,
    });
    assert_eq!(elected.count(), 1);
    let leader = cluster.run.frame().followed_leader();
    assert_eq!(
        leader.map(|node| (node.node, node.commit)),
        Some((n(1), 1)),
        "n2 is in its term"
    );
    // n1 reports no term, so the check cannot tell which leaders must have the entry.
    cluster.report(
        3,
        &json!({"role": "leader", "term": 2, "commit": 0, "log": []}),
    );
    assert!(cluster.promises().iter().all(|(_, is_kept)| *is_kept));
}

/// The checks leave out what has more than one meaning.
#[test]
fn an_unclear_request_breaks_no_promise() {
    let mut cluster = Cluster::new(single_store);
    let client = cluster.start_client(1);
    for (write, read) in [
        ("write 1 none", "read 1"),
        (r#"{"type":"write","key":2,"value":null}"#, "read 2"),
        (r#"{"type":"write","key":"3","value":9}"#, "read 3"),
    ] {
        assert_eq!(cluster.ask(client, write), "OK");
        assert_eq!(cluster.ask(client, read), "none");
        assert!(cluster.is_linearizable(), "{write}");
        assert_eq!(cluster.observer().undecided(), [Promise::Linearizability]);
    }
}

#[test]
fn many_faults_are_a_lesson() {
    let act = |cluster: &mut Cluster, line: &str| {
        let actions = parse_actions(&cluster.run, line).expect("it is a command");
        for action in actions {
            cluster.run.act(action).expect("it is possible");
        }
        cluster.serve();
        cluster.run_for(100_000);
    };
    let mut cluster = Cluster::new(single_store);
    act(&mut cluster, "link all latency 1ms..40ms reorder 20%");
    act(&mut cluster, "cut n3");
    cluster.run_for(20_000_000);
    act(&mut cluster, "heal");
    let client = cluster.start_client(1);
    let words = ["write", "1", "5"].map(str::to_owned).to_vec();
    let asked = cluster.run.act(Action::Program {
        program: client,
        input: ProgramAction::Line(words),
    });
    asked.expect("the client runs");
    for _ in 0..50 {
        act(&mut cluster, "kill n2");
        act(&mut cluster, "restart n2");
    }
    let end = cluster.run.now();
    let plan = recorded_faults(&cluster.run, "A run".to_owned(), end);
    let lesson = plan.to_string();
    let parsed = Lesson::parse_on(&lesson, Some(SystemKind::Maelstrom));
    assert!(parsed.is_ok(), "{parsed:?}");
    for lines in [
        "link all latency 1ms..40ms even\nlink all reorder 20%\n",
        "sleep 20.100\nheal\n",
        "n1$ write 1 5 &\n",
    ] {
        assert!(lesson.contains(lines), "{lines}: {lesson}");
    }
    let kills = lesson.lines().filter(|line| *line == "kill n2");
    assert_eq!((plan.faults.len(), kills.count()), (40, 50));
}

/// A program can answer several workloads at once.
#[test]
fn answers_are_read_by_their_workload() {
    let mut cluster = Cluster::new(|_, message| {
        vec![message.reply(if message.is("write") {
            json!({"type": "write_ok", "value": 3})
        } else {
            json!({"type": "read_ok", "value": 7, "messages": [3, 4]})
        })]
    });
    let client = cluster.start_client(1);
    assert_eq!(cluster.ask(client, "write 1 3"), "OK");
    assert_eq!(cluster.ask(client, "read 1"), "7");
    assert_eq!(cluster.ask(client, "read"), "7 [3,4]");
}

/// In JavaScript, a field without a value is no part of a message.
#[test]
fn a_read_without_a_value_has_found_none() {
    let mut cluster = Cluster::new(|_, message| {
        let key = message.body["key"].clone();
        vec![message.reply(json!({"type": "read_ok", "key": key}))]
    });
    let client = cluster.start_client(1);
    assert_eq!(cluster.ask(client, "read 1"), "none");
}

/// Python's numbers can be longer than those of most languages.
#[test]
fn long_identifiers_differ() {
    let mut cluster = Cluster::new(|_, _| Vec::new());
    let client = cluster.start_client(1);
    for (request, id) in [(1, "18446744073709551617"), (2, "18446744073709551618")] {
        let typed = cluster.run.trace().len();
        let input = ProgramAction::Line(vec!["generate".to_owned()]);
        let asked = cluster.run.act(Action::Program {
            program: client,
            input,
        });
        asked.expect("the client runs");
        cluster.run_for(10_000);
        let body = format!(r#"{{"type":"generate_ok","in_reply_to":{request},"id":{id}}}"#);
        let line = format!(r#"{{"src":"n1","dest":"c{}","body":{body}}}"#, client.0);
        cluster.print(n(1), &line, false);
        cluster.run_for(10_000);
        assert_eq!(cluster.printed_since(client, typed).as_deref(), Some(id));
    }
    assert!(cluster.promises().iter().all(|(_, is_kept)| *is_kept));
}
