//! A cluster whose programs are functions.

use std::collections::BTreeMap;

use glassraft_base::{NodeId, RequestId};
use glassraft_console::parse_actions;
use glassraft_maelstrom::ProgramChecker;
use glassraft_run::Run;
use glassraft_run::check::RunObserver;
use glassraft_tests::n;
use glassraft_world::promises::{Promise, Verdict};
use glassraft_world::{
    Action, EventId, EventKind, NodeEvent, ProgramAction, ProgramEvent, Setup, SystemKind,
};
use serde_json::{Value, json};

/// What a program does with a message: the receivers and the bodies of its own.
pub(crate) type Program = fn(&mut BTreeMap<String, Value>, &Message) -> Vec<(String, Value)>;

pub(crate) struct Message {
    pub(crate) node: String,
    pub(crate) from: String,
    pub(crate) body: Value,
}

impl Message {
    pub(crate) fn reply(&self, mut body: Value) -> (String, Value) {
        body["in_reply_to"] = self.body["msg_id"].clone();
        (self.from.clone(), body)
    }

    pub(crate) fn is(&self, kind: &str) -> bool {
        self.body["type"] == kind
    }
}

pub(crate) struct Cluster {
    pub(crate) run: Run,
    pub(crate) program: Program,
    /// What each process remembers.
    pub(crate) memories: BTreeMap<NodeId, BTreeMap<String, Value>>,
    /// The observer, which has seen all events that the programs have seen.
    observer: RunObserver,
    seen: u64,
}

impl Cluster {
    pub(crate) fn new(program: Program) -> Self {
        Self::with(program, Setup::of_system(SystemKind::Maelstrom))
    }

    pub(crate) fn of(program: Program, nodes: u8) -> Self {
        Self::with(
            program,
            Setup {
                nodes,
                ..Setup::of_system(SystemKind::Maelstrom)
            },
        )
    }

    pub(crate) fn with(program: Program, setup: Setup) -> Self {
        let mut cluster = Self {
            run: Run::new(setup, 7).expect("the setup is valid"),
            program,
            memories: BTreeMap::new(),
            observer: RunObserver::new(),
            seen: 0,
        };
        cluster.serve();
        cluster
    }

    /// Lets the programs read what they have got.
    pub(crate) fn serve(&mut self) {
        while self.seen < self.run.trace().len() {
            let event = self.run.trace().get(EventId(self.seen)).cloned();
            self.seen += 1;
            let Some(EventKind::Node { node, event }) = event.map(|event| event.kind) else {
                continue;
            };
            match event {
                NodeEvent::Started { .. } => drop(self.memories.insert(node, BTreeMap::new())),
                NodeEvent::Heard(line) => self.hear(node, &line),
                _ => {}
            }
        }
        self.observer
            .catch_up(self.run.trace())
            .expect("no event is missing");
    }

    /// Runs a console line that takes no time.
    pub(crate) fn line(&mut self, line: &str) {
        for action in parse_actions(&self.run, line).expect(line) {
            self.run.act(action).expect(line);
        }
        self.serve();
    }

    /// Lets clients with these properties work for some seconds, and ends their test.
    pub(crate) fn test(&mut self, clients: &str, seconds: u64) {
        self.line(&format!("clients {clients}"));
        self.run_for(seconds * 1_000_000);
        self.finish();
    }

    pub(crate) fn finish(&mut self) {
        self.line("clients finish");
        self.run_for(26_000_000);
        assert!(self.checks().figures.is_finished);
    }

    pub(crate) fn checks(&self) -> &ProgramChecker {
        self.observer.programs().expect("these are programs")
    }

    /// The first broken promise with its evidence; empty if all are kept.
    pub(crate) fn broken(&self) -> String {
        let promise = self.observer.first_violation().map(|(broken, _)| broken);
        match promise.map(|broken| (broken.name(), self.observer.verdict(broken))) {
            Some((name, Verdict::Violated { evidence, .. })) => format!("{name}: {evidence}"),
            _ => String::new(),
        }
    }

    pub(crate) fn hear(&mut self, node: NodeId, line: &str) {
        let line: Value = serde_json::from_str(line).expect("a message is JSON");
        let message = Message {
            node: node.to_string(),
            from: line["src"].as_str().expect("a sender").to_owned(),
            body: line["body"].clone(),
        };
        let memory = self.memories.entry(node).or_default();
        for (dest, body) in (self.program)(memory, &message) {
            let answer = json!({"src": message.node, "dest": dest, "body": body});
            self.print(node, &answer.to_string(), false);
        }
    }

    pub(crate) fn print(&mut self, node: NodeId, line: &str, is_error: bool) {
        let line = line.to_owned();
        let printed = self.run.act(Action::Output {
            node,
            line,
            is_error,
        });
        printed.expect("the node runs");
    }

    pub(crate) fn run_for(&mut self, span_us: u64) {
        let end = self.run.now() + span_us;
        while self.run.step_until(end).is_some() {
            self.serve();
        }
    }

    pub(crate) fn start_client(&mut self, node: u8) -> RequestId {
        let words = vec!["client".to_owned()];
        let started = self.run.act(Action::StartProgram {
            node: n(node),
            words,
        });
        started.expect("the node exists").expect("a number")
    }

    /// Types a line at a client, and waits for what it prints.
    pub(crate) fn ask(&mut self, client: RequestId, line: &str) -> String {
        let words = line.split(' ').map(str::to_owned).collect();
        let typed = self.seen;
        let input = ProgramAction::Line(words);
        let acted = self.run.act(Action::Program {
            program: client,
            input,
        });
        acted.expect("the client runs");
        self.serve();
        loop {
            let printed = self.printed_since(client, typed);
            if let Some(text) = printed {
                return text;
            }
            assert!(
                self.run.step().is_some(),
                "{line}: nothing happens any more"
            );
            self.serve();
        }
    }

    pub(crate) fn printed_since(&self, client: RequestId, events: u64) -> Option<String> {
        let mut events = self.run.trace().since(EventId(events));
        events.find_map(|(_, event)| match &event.kind {
            EventKind::Program {
                id,
                event: ProgramEvent::Printed(output),
                ..
            } if *id == client => Some(output.text.clone()),
            _ => None,
        })
    }

    pub(crate) fn logged(&self) -> Vec<String> {
        let events = self.run.trace().since(EventId(0));
        let lines = events.filter_map(|(_, event)| match &event.kind {
            EventKind::Node {
                event: NodeEvent::Logged(line),
                ..
            } => Some(line.to_string()),
            _ => None,
        });
        lines.collect()
    }

    pub(crate) fn observer(&self) -> RunObserver {
        let mut observer = self.observer.clone();
        observer
            .catch_up(self.run.trace())
            .expect("no event is missing");
        observer
    }

    pub(crate) fn is_linearizable(&self) -> bool {
        self.observer().verdict(Promise::Linearizability).is_held()
    }

    /// The promises that can be judged, each with whether it is kept.
    pub(crate) fn promises(&self) -> Vec<(Promise, bool)> {
        let observer = self.observer();
        let verdicts = observer.verdicts();
        verdicts
            .map(|(promise, verdict)| (promise, verdict.is_held()))
            .collect()
    }

    pub(crate) fn report(&mut self, node: u8, report: &Value) {
        self.print(n(node), &report.to_string(), true);
    }
}

/// Each node tells the others what it hears.
pub(crate) fn echo(_: &mut BTreeMap<String, Value>, message: &Message) -> Vec<(String, Value)> {
    match message.body["type"].as_str() {
        Some("init") => vec![message.reply(json!({"type": "init_ok"}))],
        Some("echo") => {
            let text = &message.body["echo"];
            let others = ["n1", "n2", "n3"]
                .into_iter()
                .filter(|node| *node != message.node);
            let gossip =
                others.map(|node| (node.to_owned(), json!({"type": "gossip", "text": text})));
            let reply = message.reply(json!({"type": "echo_ok", "echo": text}));
            gossip.chain([reply]).collect()
        }
        _ => Vec::new(),
    }
}

/// Each node answers from its own memory, and tells the others afterwards.
pub(crate) fn hasty_store(
    memory: &mut BTreeMap<String, Value>,
    message: &Message,
) -> Vec<(String, Value)> {
    let key = message.body["key"].to_string();
    if message.is("gossip") {
        memory.insert(key, message.body["value"].clone());
        return Vec::new();
    }
    let body = match message.body["type"].as_str() {
        Some("write") => {
            memory.insert(key, message.body["value"].clone());
            json!({"type": "write_ok"})
        }
        Some("read") => match memory.get(&key) {
            Some(value) => json!({"type": "read_ok", "leader": "n1", "value": value}),
            None => json!({"type": "error", "code": 20, "text": "no such key"}),
        },
        _ => json!({"type": "init_ok"}),
    };
    let mut sent = vec![message.reply(body)];
    if message.is("write") {
        let mut gossip = message.body.clone();
        gossip["type"] = "gossip".into();
        let others = ["n1", "n2", "n3"]
            .into_iter()
            .filter(|node| *node != message.node);
        sent.extend(others.map(|node| (node.to_owned(), gossip.clone())));
    }
    sent
}

/// All nodes ask n1, which decides alone.
pub(crate) fn single_store(
    memory: &mut BTreeMap<String, Value>,
    message: &Message,
) -> Vec<(String, Value)> {
    if message.node != "n1" && !message.is("init") && !message.from.starts_with('n') {
        let mut asked = message.body.clone();
        asked["client"] = message.from.clone().into();
        return vec![("n1".to_owned(), asked)];
    }
    let key = message.body["key"].to_string();
    let is_expected = memory.get(&key) == Some(&message.body["from"]);
    let body = match message.body["type"].as_str() {
        Some("cas") if !is_expected => {
            json!({"type": "error", "code": 22, "text": "another value"})
        }
        Some("cas") => {
            memory.insert(key, message.body["to"].clone());
            json!({"type": "cas_ok"})
        }
        _ => {
            return hasty_store(memory, message)
                .into_iter()
                .take(1)
                .map(|(to, body)| {
                    (
                        message.body["client"].as_str().map_or(to, str::to_owned),
                        body,
                    )
                })
                .collect();
        }
    };
    let client = message.body["client"].as_str().unwrap_or(&message.from);
    vec![(client.to_owned(), message.reply(body).1)]
}
