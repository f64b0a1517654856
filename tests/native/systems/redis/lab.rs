//! A simulated cluster with the clients of a recording.

use std::collections::BTreeMap;

use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_redis::Process;
use glassraft_run::Run;
use glassraft_world::{Action, EventId, EventKind, NodeEvent, ProgramAction, Setup, SystemKind};

use super::recording::Logged;

/// How long an answer may take.
const PATIENCE_US: Micros = 60_000_000;

/// Typing takes longer than the network.
const TYPING_MS: u64 = 10;

pub(crate) struct Lab {
    pub(crate) run: Run,
    /// The sessions of the terminals, by their name and their port.
    sessions: BTreeMap<(String, u16), RequestId>,
}

impl Lab {
    /// A cluster on one machine, as it was recorded: the network takes less than a millisecond.
    pub(crate) fn new(seed: u64) -> Self {
        let mut setup = Setup::of_system(SystemKind::Redis);
        setup.network.latency.min_us = 50;
        setup.network.latency.max_us = 200;
        let mut lab = Self {
            run: Run::new(setup, seed).expect("a valid setup"),
            sessions: BTreeMap::new(),
        };
        // The sentinels find each other and the replicas.
        lab.wait_ms(15_000);
        lab
    }

    pub(crate) fn now_ms(&self) -> u64 {
        self.run.now() / 1_000
    }

    pub(crate) fn wait_ms(&mut self, ms: u64) {
        let until = self.run.now() + ms * 1_000;
        self.run.advance(until);
    }

    pub(crate) fn wait_until_ms(&mut self, ms: u64) {
        self.run.advance(self.run.now().max(ms * 1_000));
    }

    /// Ends a server, and keeps the sentinel on its node.
    pub(crate) fn kill(&mut self, port: u16) {
        self.shell(&["redis-cli", "-p", &port.to_string(), "SHUTDOWN", "NOSAVE"]);
    }

    /// Starts a server again.
    pub(crate) fn start(&mut self, port: u16) {
        let node = node_at(port);
        let words = vec!["redis-server".to_owned()];
        self.act(Action::StartProgram { node, words });
    }

    pub(crate) fn crash(&mut self, port: u16) {
        self.act(Action::Crash {
            node: node_at(port),
        });
    }

    pub(crate) fn restart(&mut self, port: u16) {
        self.act(Action::Restart {
            node: node_at(port),
        });
    }

    /// Cuts a node off from both others.
    pub(crate) fn isolate(&mut self, port: u16) {
        let others = NodeId::first(3).filter(|node| *node != node_at(port));
        let groups = vec![others.collect()];
        self.act(Action::Partition { groups });
    }

    pub(crate) fn heal(&mut self) {
        self.act(Action::Heal);
    }

    pub(crate) fn pause_replicas(&mut self) {
        for port in [6380, 6381] {
            self.act(Action::Pause {
                node: node_at(port),
            });
        }
    }

    pub(crate) fn resume_replicas(&mut self) {
        for port in [6380, 6381] {
            self.act(Action::Resume {
                node: node_at(port),
            });
        }
    }

    /// Sends something to a session.
    pub(crate) fn tell(&mut self, terminal: &str, port: u16, input: ProgramAction) {
        let program = self.sessions[&(terminal.to_owned(), port)];
        self.act(Action::Program { program, input });
    }

    pub(crate) fn act(&mut self, action: Action) -> Option<RequestId> {
        self.run.act(action).expect("the action is possible")
    }

    /// Runs `redis-cli` or `redis-server` with arguments, and returns what it prints.
    pub(crate) fn shell(&mut self, words: &[&str]) -> String {
        self.start_program(words.iter().map(|word| (*word).to_owned()).collect())
    }

    /// Runs `redis-cli` or `redis-server` with the arguments in one line, and returns what it prints.
    pub(crate) fn shell_line(&mut self, line: &str) -> String {
        self.start_program(words(line))
    }

    fn start_program(&mut self, words: Vec<String>) -> String {
        self.wait_ms(TYPING_MS);
        let node = NodeId::new(1).expect("n1");
        let id = self.act(Action::StartProgram { node, words });
        self.output(id.expect("a program has a number"))
    }

    /// Types a line at a prompt of a terminal. Returns the prompt and what is printed.
    pub(crate) fn type_line(&mut self, terminal: &str, port: u16, line: &str) -> (String, String) {
        let key = (terminal.to_owned(), port);
        let id = match self.sessions.get(&key) {
            Some(id) => *id,
            None => {
                let words = ["redis-cli", "-p", &port.to_string()]
                    .map(str::to_owned)
                    .to_vec();
                let node = NodeId::new(1).expect("n1");
                let id = self
                    .act(Action::StartProgram { node, words })
                    .expect("a program has a number");
                self.sessions.insert(key, id);
                id
            }
        };
        self.wait_ms(TYPING_MS);
        let prompt = self
            .run
            .frame()
            .programs
            .get(&id)
            .and_then(|program| program.prompt.clone());
        let _earlier = self.run.take_program_update(id);
        let input = ProgramAction::Line(words(line));
        self.act(Action::Program { program: id, input });
        (prompt.unwrap_or_default().to_string(), self.output(id))
    }

    /// What a session has printed since the last call.
    pub(crate) fn printed(&mut self, terminal: &str, port: u16) -> String {
        let id = self.sessions[&(terminal.to_owned(), port)];
        let update = self.run.take_program_update(id).unwrap_or_default();
        let texts = update.outputs.iter().map(|output| output.text.clone());
        texts.collect::<Vec<_>>().join("\n")
    }

    /// Waits until a program has answered.
    fn output(&mut self, id: RequestId) -> String {
        let deadline = self.run.now() + PATIENCE_US;
        let mut text = Vec::new();
        loop {
            let update = self.run.take_program_update(id).unwrap_or_default();
            let has_answer = update.outputs.iter().any(|output| output.outcome.is_some());
            text.extend(update.outputs.iter().map(|output| output.text.clone()));
            let is_subscribed = text.iter().any(|text| text.starts_with("Reading messages"));
            if has_answer || update.exit.is_some() || is_subscribed {
                return text.join("\n");
            }
            assert!(
                self.run.now() < deadline,
                "program {} does not answer",
                id.0
            );
            self.run.step_until(deadline);
        }
    }

    /// The lines of the logs since an event.
    pub(crate) fn logged(&self, since: EventId) -> Vec<Logged> {
        let events = self.run.trace().since(since);
        let lines = events.filter_map(|(_, event)| match &event.kind {
            EventKind::Node {
                node,
                event: NodeEvent::Logged(line),
            } => {
                let (program, text) = line.split_once(": ").expect("a program and a text");
                let who = match program {
                    "redis" => format!("redis {}", Process::Server.port(*node)),
                    _ => format!("sentinel {}", node.number()),
                };
                Some(Logged {
                    at_ms: event.at / 1_000,
                    who,
                    text: text.to_owned(),
                })
            }
            _ => None,
        });
        lines.collect()
    }
}

/// The node of the server at a port.
pub(crate) fn node_at(port: u16) -> NodeId {
    let all = NodeId::first(3);
    let mut found = all.filter(|node| Process::Server.port(*node) == port);
    found.next().expect("a port of a server")
}

/// The words of a line, as `redis-cli` splits it.
fn words(line: &str) -> Vec<String> {
    let mut words = Vec::new();
    let mut word: Option<String> = None;
    let mut is_quoted = false;
    let mut characters = line.chars();
    while let Some(character) = characters.next() {
        match character {
            '"' => {
                is_quoted = !is_quoted;
                word.get_or_insert_default();
            }
            '\\' if is_quoted => word.get_or_insert_default().extend(characters.next()),
            ' ' if !is_quoted => words.extend(word.take()),
            _ => word.get_or_insert_default().push(character),
        }
    }
    words.extend(word);
    words
}
