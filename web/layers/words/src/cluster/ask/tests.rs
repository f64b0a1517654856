//! The lines do what their labels say.

use glassraft_console::BlockingConsole;
use glassraft_lessons::automatic_writes::next_shelf;
use glassraft_lessons::fresh_values::fresh_values;
use glassraft_run::Told;

use crate::cluster::systems::first_key;

use super::*;

struct Cluster {
    console: BlockingConsole,
    leader: NodeId,
    follower: NodeId,
    key: &'static str,
}

impl Cluster {
    /// A cluster in which all nodes have *dune*.
    fn new(system: SystemKind) -> Self {
        let mut console = BlockingConsole::new(Setup::of_system(system), 7).unwrap();
        console.run_line("until leader");
        console.run_line("sleep 3");
        let leader = console.run().frame().leader().unwrap().node;
        let follower = NodeId::first(2).find(|node| *node != leader).unwrap();
        let mut cluster = Self {
            console,
            leader,
            follower,
            key: first_key(system),
        };
        cluster.write(leader, "dune");
        cluster
    }

    fn at(&self, node: NodeId) -> Asked<'_> {
        let setup = self.console.run().setup();
        let frame = self.console.run().frame();
        Asked {
            setup,
            frame,
            node: &frame.nodes[node.index()],
        }
    }

    fn run(&mut self, node: NodeId, line: &str) -> String {
        let output = format!("{:?}", self.console.run_line(&format!("{node}$ {line}")));
        self.console.run_line("sleep 1");
        output
    }

    fn write(&mut self, node: NodeId, typed: &str) {
        let line = self.at(node).write(self.key, typed).unwrap();
        self.run(node, &line);
    }

    fn ask(&mut self, node: NodeId, request: KeyRequest) -> Option<String> {
        let line = self.at(node).line(request, self.key)?;
        Some(self.run(node, &line))
    }
}

#[test]
fn every_offered_request_works_at_a_follower() {
    for system in systems::all() {
        let mut cluster = Cluster::new(system);
        let mut node = cluster.follower;
        let reads = [KeyRequest::Read, KeyRequest::ReadOwnCopy].map(|read| cluster.ask(node, read));
        assert!(
            reads[1].is_some() && reads.iter().flatten().all(|said| said.contains("dune")),
            "{reads:?}"
        );
        if !cluster.at(node).takes_writes() {
            node = cluster.leader;
        }
        cluster.write(node, "war and peace");
        assert_eq!(
            cluster
                .at(node)
                .node
                .held(cluster.key.as_bytes())
                .as_deref(),
            Some(&b"war and peace"[..])
        );
        cluster.ask(node, KeyRequest::Delete);
        assert_eq!(
            cluster.at(node).node.held(cluster.key.as_bytes()),
            None,
            "{system:?}"
        );
    }
}

#[test]
fn a_node_that_is_cut_off_answers_only_from_its_own_copy() {
    for system in [SystemKind::Etcd, SystemKind::Raft] {
        let mut cluster = Cluster::new(system);
        let node = cluster.follower;
        cluster.run(node, &format!("partition {node} | rest"));
        cluster.write(cluster.leader, "emma");
        assert!(
            cluster
                .ask(node, KeyRequest::ReadOwnCopy)
                .unwrap()
                .contains("dune")
        );
        assert!(
            cluster
                .ask(node, KeyRequest::Read)
                .unwrap()
                .contains("Error")
        );
        cluster.run(node, &format!("kill {node}"));
        assert_eq!(cluster.ask(node, KeyRequest::ReadOwnCopy), None);
    }
}

#[test]
fn no_other_node_answers_a_local_read() {
    let mut cluster = Cluster::new(SystemKind::Raft);
    let node = cluster.follower;
    for (fault, error) in [("pause", "no response"), ("kill", "is down")] {
        cluster.run(node, &format!("{fault} {node}"));
        assert!(cluster.run(node, "get shelf/4 --local").contains(error));
    }
}

#[test]
fn writes_at_one_moment_are_all_sent_with_values_of_their_own() {
    for system in systems::all() {
        let mut cluster = Cluster::new(system);
        let node = cluster.leader;
        let mut values = Vec::new();
        for _ in 0..13 {
            let value = fresh_values(cluster.console.run()).next().unwrap();
            let line = cluster.at(node).write(cluster.key, &value).unwrap();
            cluster.console.run_line(&format!("{node}$ {line} &"));
            values.push(value);
        }
        assert_eq!(values[..3], ["emma", "solaris", "walden"], "{system:?}");
        assert_eq!(values[11..], ["dune2", "emma2"], "{system:?}");
        cluster.run(node, "sleep 3");
        let log: Vec<_> = cluster
            .at(node)
            .node
            .newest_entries()
            .map(Subject::of_entry)
            .collect();
        for value in values {
            assert!(
                log.iter()
                    .any(|subject| subject.value() == Some(value.as_bytes())),
                "{system:?}: {value}"
            );
        }
    }
}

#[test]
fn text_is_stored_read_and_deleted_as_it_is_typed() {
    let texts = [
        "war and peace",
        " padded ",
        "Alice's \"Adventures\"",
        "$HOME `id`",
        "#1",
        "a&b;c|d",
        "拉面 5 €",
        "-5",
        "@me",
        "E=mc2",
        "a\\b\\",
        "<b>x",
        "👩‍👩‍👧",
        "",
    ];
    let mut refused = Vec::new();
    for system in systems::all() {
        let mut cluster = Cluster::new(system);
        let node = cluster.leader;
        for text in texts {
            // ZooKeeper allows no emoji in a path.
            let key = format!("{}{}.", cluster.key, text.replace(['👩', '👧'], ""));
            let Ok(line) = cluster.at(node).write(&key, text) else {
                refused.push(format!("{} {text}", system.id()));
                continue;
            };
            let output = cluster.run(node, &line);
            let Asked {
                frame,
                node: leader,
                ..
            } = cluster.at(node);
            assert_eq!(
                leader.held(key.as_bytes()).as_deref(),
                Some(text.as_bytes()),
                "{output}"
            );
            let entry = frame
                .written_at(leader, key.as_bytes())
                .and_then(|index| leader.entry(index));
            assert_eq!(
                Subject::of_entry(entry.expect(&line)).written_key(),
                Some(key.as_bytes()),
                "{line}"
            );
            for request in [KeyRequest::ReadOwnCopy, KeyRequest::Delete] {
                cluster.run(node, &cluster.at(node).line(request, &key).unwrap());
            }
            let told = Vec::from_iter(
                cluster
                    .at(node)
                    .frame
                    .exchanges()
                    .iter()
                    .rev()
                    .take(3)
                    .rev()
                    .map(|exchange| exchange.told.clone()),
            );
            assert_eq!(
                told,
                [
                    Told::Ok,
                    Told::Value {
                        value: Some(text.into()),
                        newer: None
                    },
                    Told::Ok
                ],
                "{line}"
            );
            cluster.run(
                node,
                &cluster
                    .at(node)
                    .line(KeyRequest::ReadOwnCopy, &key)
                    .unwrap(),
            );
            assert_eq!(
                cluster.at(node).frame.exchanges().back().unwrap().told,
                Told::Value {
                    value: None,
                    newer: None
                },
                "{line}"
            );
        }
    }
    refused.sort();
    assert_eq!(refused, ["consul @me", "zookeeper -5"]);
}

#[test]
fn proposals_fill_three_shelves_and_leave_the_books_of_the_user_alone() {
    for system in systems::all() {
        let mut cluster = Cluster::new(system);
        let node = cluster.leader;
        let mut shelves = String::new();
        for round in 0..7 {
            if round == 3 {
                cluster.write(node, "The Hobbit");
            }
            let run = cluster.console.run();
            let key = next_shelf(run, |_| false);
            let book = fresh_values(run).next().unwrap();
            cluster.run(node, &cluster.at(node).write(&key, &book).unwrap());
            shelves.extend(key.chars().last());
        }
        assert_eq!(shelves, "5647567", "{system:?}");
    }
}

#[test]
fn the_no_op_of_a_new_leader_is_nothing_to_delete() {
    let mut run = glassraft_run::Run::new(Setup::default(), 7).unwrap();
    let mut had_unapplied_entry = false;
    while run.step_until(3_000_000).is_some() {
        let setup = run.setup();
        let frame = run.frame();
        if let Some(node) = frame.leader() {
            had_unapplied_entry |= node.last_index() > node.applied_index();
            let asked = Asked { setup, frame, node };
            assert_eq!(asked.line(KeyRequest::Delete, "unwritten"), None);
        }
    }
    assert!(had_unapplied_entry);
}
