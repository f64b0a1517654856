//! The moments that explain why a student's program has broken a promise. Here, the test prints what the processes of
//! three nodes would.

use glassraft_base::RequestId;
use glassraft_run::Run;
use glassraft_run::check::{Explanation, Heard, RunObserver, What, explain};
use glassraft_tests::n;
use glassraft_world::promises::Promise;
use glassraft_world::{Action, EventId, EventKind, NodeEvent, ProgramAction, Setup, SystemKind};
use serde_json::{Value, json};

struct Stage {
    run: Run,
}

impl Stage {
    fn new() -> Self {
        let setup = Setup {
            nodes: 3,
            ..Setup::of_system(SystemKind::Maelstrom)
        };
        Self {
            run: Run::new(setup, 7).expect("the setup is valid"),
        }
    }

    fn act(&mut self, action: Action) -> Option<RequestId> {
        self.run.act(action).expect("the action is possible")
    }

    fn print(&mut self, node: u8, line: &Value, is_error: bool) {
        let node = n(node);
        let line = line.to_string();
        self.act(Action::Output {
            node,
            line,
            is_error,
        });
    }

    fn report(&mut self, node: u8, role: &str, term: u64, log: &[&str]) {
        let log: Vec<(u64, &str)> = log.iter().map(|text| (1, *text)).collect();
        let report = json!({"role": role, "term": term, "log": log});
        self.print(node, &report, true);
    }

    /// A client sends a request. What happens before the response is up to `work`.
    fn ask(&mut self, client: RequestId, line: &str, reply: Value, work: impl FnOnce(&mut Self)) {
        let words = line.split(' ').map(str::to_owned).collect();
        let first = EventId(self.run.trace().len());
        let input = ProgramAction::Line(words);
        self.act(Action::Program {
            program: client,
            input,
        });
        let heard = self.run.trace().since(first).find_map(|(_, event)| {
            let EventKind::Node {
                node,
                event: NodeEvent::Heard(text),
            } = &event.kind
            else {
                return None;
            };
            Some((node.number(), text.to_string()))
        });
        let (node, request) = heard.expect("the node hears the request");
        let request: Value = serde_json::from_str(&request).expect("a request is JSON");
        work(self);
        let mut body = reply;
        body["in_reply_to"] = request["body"]["msg_id"].clone();
        self.print(node, &json!({"dest": request["src"], "body": body}), false);
    }

    fn client(&mut self, node: u8) -> RequestId {
        let words = vec!["client".to_owned()];
        let started = self.act(Action::StartProgram {
            node: n(node),
            words,
        });
        started.expect("a program has a number")
    }

    /// Lets a message from one node to another arrive.
    fn send(&mut self, from: u8, to: u8, kind: &str) {
        let dest = n(to).to_string();
        self.print(from, &json!({"dest": dest, "body": {"type": kind}}), false);
        self.run.advance(self.run.now() + 1_000_000);
    }

    fn explanation(&self) -> Option<Explanation> {
        let mut observer = RunObserver::new();
        observer
            .catch_up(self.run.trace())
            .expect("no event is missing");
        explain(&self.run, &observer)
    }
}

fn ok() -> Value {
    json!({"type": "write_ok"})
}

fn value(value: u64) -> Value {
    json!({"type": "read_ok", "value": value})
}

/// The run behind the page's design: a late message makes n2 delete a confirmed entry.
#[test]
fn a_confirmed_write_is_followed_to_the_node_that_drops_it() {
    let mut stage = Stage::new();
    let one = stage.client(1);
    let two = stage.client(2);
    stage.report(1, "leader", 1, &[]);
    stage.ask(one, "write 1 4", ok(), |stage| {
        stage.report(1, "leader", 1, &["write 4"]);
        stage.report(2, "follower", 1, &["write 4"]);
    });
    assert_eq!(stage.explanation(), None);
    stage.ask(one, "write 1 5", ok(), |stage| {
        stage.report(1, "leader", 1, &["write 4", "write 5"]);
        stage.report(2, "follower", 1, &["write 4", "write 5"]);
    });
    stage.act(Action::Crash { node: n(1) });
    stage.send(3, 2, "append_entries");
    stage.report(2, "follower", 1, &["write 4"]);
    stage.report(2, "leader", 4, &["write 4"]);
    stage.ask(two, "read 1", value(4), |_| {});

    let explanation = stage.explanation().expect("no order explains the read");
    let lost = explanation.lost.expect("a write was lost");
    assert_eq!(
        (&lost.written[..], lost.read.as_deref()),
        (&b"5"[..], Some(&b"4"[..]))
    );
    assert_eq!((lost.writer.id, lost.reader.id), (Some(one), Some(two)));
    assert!(!lost.is_kept);
    let entry = "write 5".to_owned();
    let moments = explanation.moments.iter().map(|moment| moment.what.clone());
    assert_eq!(
        moments.collect::<Vec<What>>(),
        [
            What::Copied {
                entry: entry.clone(),
                nodes: vec![n(1), n(2)],
                of: 3
            },
            What::Confirmed(lost.writer),
            What::Dropped {
                node: n(2),
                entry: entry.clone(),
                after: Some(Heard::Message {
                    kind: "append_entries".to_owned(),
                    from: "n3".to_owned()
                })
            },
            What::Led {
                leaders: vec![(n(2), 4)],
                without: Some(entry)
            },
            What::Read {
                client: lost.reader,
                value: lost.read
            },
        ]
    );
    assert_eq!(explanation.decisive, Some(2));
    let times = explanation.moments.iter().map(|moment| moment.when.event);
    assert!(times.is_sorted());
}

/// A node that is started anew without its log has lost it.
#[test]
fn a_forgotten_log_is_a_loss() {
    let mut stage = Stage::new();
    let client = stage.client(1);
    stage.ask(client, "write 1 5", ok(), |stage| {
        stage.report(1, "leader", 1, &["write 5"]);
    });
    stage.act(Action::Crash { node: n(1) });
    stage.act(Action::Restart { node: n(1) });
    stage.report(1, "follower", 0, &[]);
    let missing = json!({"type": "error", "code": 20, "text": "no such key"});
    stage.ask(client, "read 1", missing, |_| {});
    let explanation = stage.explanation().expect("no order explains the read");
    let dropped = explanation
        .decisive
        .map(|index| &explanation.moments[index].what);
    assert_eq!(
        dropped,
        Some(&What::Dropped {
            node: n(1),
            entry: "write 5".to_owned(),
            after: Some(Heard::Start)
        })
    );
}

/// Nothing is said of logs that nobody has reported.
#[test]
fn a_silent_program_is_explained_by_its_clients() {
    let mut stage = Stage::new();
    let one = stage.client(1);
    let two = stage.client(2);
    stage.ask(one, "write 1 5", ok(), |_| {});
    let missing = json!({"type": "error", "code": 20, "text": "no such key"});
    stage.ask(two, "read 1", missing, |_| {});
    let explanation = stage.explanation().expect("no order explains the read");
    let lost = explanation.lost.expect("a write was lost");
    assert_eq!(lost.read, None);
    let moments = explanation.moments.into_iter().map(|moment| moment.what);
    assert_eq!(
        moments.collect::<Vec<What>>(),
        [
            What::Confirmed(lost.writer),
            What::Read {
                client: lost.reader,
                value: None
            }
        ]
    );
    assert_eq!(explanation.decisive, None);
}

/// An old leader answers from its old log. The write is not lost.
#[test]
fn an_old_leader_misses_a_write_that_is_kept() {
    let mut stage = Stage::new();
    let one = stage.client(1);
    let two = stage.client(2);
    stage.report(1, "leader", 1, &["write 4"]);
    stage.report(2, "leader", 2, &["write 4"]);
    stage.ask(two, "write 1 5", ok(), |stage| {
        stage.report(2, "leader", 2, &["write 4", "write 5"]);
        stage.report(3, "follower", 2, &["write 4", "write 5"]);
    });
    stage.ask(one, "read 1", value(4), |_| {});
    let explanation = stage.explanation().expect("no order explains the read");
    assert!(explanation.lost.is_some_and(|lost| lost.is_kept));
    let decisive = explanation
        .decisive
        .map(|index| &explanation.moments[index].what);
    assert_eq!(
        decisive,
        Some(&What::Led {
            leaders: vec![(n(1), 1), (n(2), 2)],
            without: None
        })
    );
}

/// Two writes at the same time, and two reads that disagree about their order: neither write is lost for certain.
#[test]
fn operations_without_a_lost_write_are_listed() {
    let mut stage = Stage::new();
    let clients: Vec<RequestId> = (1..=3).map(|node| stage.client(node)).collect();
    stage.ask(clients[0], "write 1 4", ok(), |stage| {
        stage.ask(clients[1], "write 1 5", ok(), |_| {});
    });
    stage.ask(clients[2], "read 1", value(5), |_| {});
    assert_eq!(stage.explanation(), None);
    stage.ask(clients[2], "read 1", value(4), |_| {});
    let explanation = stage.explanation().expect("no order explains the reads");
    assert_eq!(
        (explanation.promise, &explanation.lost),
        (Promise::Linearizability, &None)
    );
    // No write comes between the two reads.
    let moments = explanation.moments.iter();
    let listed = moments.filter(|moment| matches!(moment.what, What::Operation(..)));
    assert_eq!(listed.count(), 2);
}

/// The programs are also held to what they report. Then the evidence names the moments.
#[test]
fn a_second_leader_is_explained_by_the_first() {
    let mut stage = Stage::new();
    stage.report(1, "leader", 3, &[]);
    stage.report(2, "leader", 3, &[]);
    let explanation = stage.explanation().expect("a term has two leaders");
    assert_eq!(
        (explanation.promise, explanation.lost),
        (Promise::ElectionSafety, None)
    );
    let moments = explanation.moments.into_iter().map(|moment| moment.what);
    assert_eq!(
        moments.collect::<Vec<What>>(),
        [
            What::Led {
                leaders: vec![(n(1), 3)],
                without: None
            },
            What::Broke(
                "n2 is the leader of term 3, which already had n1 as its leader".to_owned()
            )
        ]
    );
    assert_eq!(explanation.decisive, Some(1));
}
