//! The lines do what their labels say.

use glassraft_console::BlockingConsole;
use glassraft_lessons::fresh_values::fresh_values;

use crate::systems::first_key;

use super::*;

struct Cluster {
    console: BlockingConsole,
    leader: NodeId,
    follower: NodeId,
    key: &'static [u8],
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
            key: first_key(system).as_bytes(),
        };
        cluster.write(leader, "dune");
        cluster
    }

    fn at(&self, node: NodeId) -> Asked<'_> {
        let (setup, frame) = (self.console.run().setup(), self.console.run().frame());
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
        let line = self.at(node).write_typed(self.key, typed).unwrap();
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
            cluster.at(node).node.held(cluster.key).as_deref(),
            Some(&b"war and peace"[..])
        );
        cluster.ask(node, KeyRequest::Delete);
        assert_eq!(cluster.at(node).node.held(cluster.key), None, "{system:?}");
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
        let (node, mut values) = (cluster.leader, Vec::new());
        for _ in 0..13 {
            let value = fresh_values(cluster.console.run()).next().unwrap();
            let line = cluster.at(node).write_typed(cluster.key, &value).unwrap();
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
fn typed_text_becomes_one_write_or_says_what_is_wrong() {
    let cluster = Cluster::new(SystemKind::Etcd);
    let asked = cluster.at(cluster.leader);
    for (typed, expected) in [
        ("x=5", "etcdctl put x 5"),
        (" x = -5 ", "etcdctl put -- x -5"),
        ("x←a=b", "etcdctl put x 'a=b'"),
        ("5", "etcdctl put k 5"),
        ("=5", ask::no_key()),
        ("x=", ask::no_value()),
        ("x=5, y=7", ask::several()),
    ] {
        assert_eq!(
            asked
                .write_typed(b"k", typed)
                .unwrap_or_else(|error| error.text()),
            expected
        );
    }
    for key in [&b"a\nb"[..], b" a", b"\xff", b"a\\b"] {
        assert!(
            asked.line(KeyRequest::Delete, key).is_none()
                && asked.line(KeyRequest::Read, key).is_none()
        );
        assert!(asked.note(key).is_some() && asked.write_typed(key, "5").is_err());
    }
}

#[test]
fn the_no_op_of_a_new_leader_is_nothing_to_delete() {
    let mut run = glassraft_run::Run::new(Setup::default(), 7).unwrap();
    let mut had_unapplied_entry = false;
    while run.step_until(3_000_000).is_some() {
        let (setup, frame) = (run.setup(), run.frame());
        if let Some(node) = frame.leader() {
            had_unapplied_entry |= node.last_index() > node.applied_index();
            let asked = Asked { setup, frame, node };
            assert_eq!(asked.line(KeyRequest::Delete, b"unwritten"), None);
        }
    }
    assert!(had_unapplied_entry);
}
