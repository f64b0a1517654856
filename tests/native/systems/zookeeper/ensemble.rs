//! An ensemble of three servers with clients, and everything that they print.

use std::collections::BTreeMap;

use glassraft_base::{NodeId, RequestId};
use glassraft_run::Run;
use glassraft_run::check::RunObserver;
use glassraft_tests::n;
use glassraft_world::{
    Action, EventId, EventKind, NodeEvent, ProgramAction, ProgramEvent, Setup, SystemKind,
};

/// A line of a server's log.
#[derive(Clone, Debug)]
pub(crate) struct Logged {
    pub(crate) at_us: u64,
    pub(crate) server: u8,
    pub(crate) text: String,
}

/// The ensemble, and what was printed so far.
pub(crate) struct Ensemble {
    pub(crate) run: Run,
    pub(crate) observer: RunObserver,
    seen: EventId,
    pub(crate) logged: Vec<Logged>,
    /// What each client has printed, the lines that it has read included.
    pub(crate) printed: BTreeMap<RequestId, Vec<String>>,
    prompts: BTreeMap<RequestId, String>,
}

impl Ensemble {
    /// Three servers on one machine, as in the recordings.
    pub(crate) fn new(seed: u64) -> Self {
        let mut setup = Setup::of_system(SystemKind::ZooKeeper);
        setup.network.latency.min_us = 100;
        setup.network.latency.max_us = 300;
        setup.disk.sync.min_us = 2_000;
        setup.disk.sync.max_us = 6_000;
        Self::with_setup(setup, seed)
    }

    pub(crate) fn with_setup(setup: Setup, seed: u64) -> Self {
        Self {
            run: Run::new(setup, seed).expect("the setup is valid"),
            observer: RunObserver::new(),
            seen: EventId(0),
            logged: Vec::new(),
            printed: BTreeMap::new(),
            prompts: BTreeMap::new(),
        }
    }

    /// Waits until every running server takes clients.
    pub(crate) fn until_ready(&mut self) {
        for _ in 0..200 {
            self.run_for(100);
            let nodes = &self.run.frame().nodes;
            let mut running = nodes.iter().filter(|node| node.role().is_some());
            let has_leader = self.run.frame().leader().is_some();
            let is_ready = |contents: &glassraft_base::Contents| contents.is_ready();
            if has_leader && running.all(|node| node.contents.as_ref().is_some_and(is_ready)) {
                return;
            }
        }
        panic!("the ensemble does not serve clients");
    }

    pub(crate) fn run_for(&mut self, ms: u64) {
        self.advance_to_us(self.run.now() + ms * 1_000);
    }

    pub(crate) fn advance_to_us(&mut self, at_us: u64) {
        while self.run.now() < at_us {
            let next_us = at_us.min(self.run.now() + 1_000_000);
            self.run.advance(next_us);
            self.read_events();
        }
    }

    pub(crate) fn act(&mut self, action: Action) -> Option<RequestId> {
        let name = format!("{action:?}");
        let started = self
            .run
            .act(action)
            .unwrap_or_else(|error| panic!("{name}: {error}"));
        self.read_events();
        started
    }

    /// Starts a program beside n1.
    pub(crate) fn start(&mut self, words: &str) -> RequestId {
        let words = words.split(' ').map(str::to_owned).collect();
        let started = self.act(Action::StartProgram { node: n(1), words });
        started.expect("a program has a number")
    }

    /// Types a line at a program. Quotes preserve spaces.
    pub(crate) fn type_line(&mut self, program: RequestId, line: &str) {
        let mut words = Vec::new();
        for (index, part) in line.split('\'').enumerate() {
            match index % 2 {
                0 => words.extend(part.split_whitespace().map(str::to_owned)),
                _ => words.push(part.to_owned()),
            }
        }
        let input = ProgramAction::Line(words);
        self.act(Action::Program { program, input });
    }

    /// The answer of a server to a four-letter word.
    pub(crate) fn ask_word(&mut self, port: u16, word: &str) -> Vec<String> {
        let program = self.start(&format!("nc 127.0.0.1 {port}"));
        self.type_line(program, word);
        self.printed.remove(&program).unwrap_or_default()[1..].to_vec()
    }

    fn read_events(&mut self) {
        self.observer
            .catch_up(self.run.trace())
            .expect("no event was dropped");
        let new: Vec<_> = self.run.trace().since(self.seen).collect();
        for (event_id, event) in new {
            self.seen = EventId(event_id.0 + 1);
            match &event.kind {
                EventKind::Node {
                    node,
                    event: NodeEvent::Logged(text),
                } => self.logged.push(Logged {
                    at_us: event.at,
                    server: node.number(),
                    text: text.to_string(),
                }),
                EventKind::Program { id, event, .. } => {
                    let printed = self.printed.entry(*id).or_default();
                    match event {
                        ProgramEvent::Typed(words) => {
                            let prompt = self.prompts.get(id).map_or("", String::as_str);
                            printed.push(format!("{prompt}{}", words.join(" ")));
                        }
                        ProgramEvent::Prompted(prompt) => {
                            self.prompts.insert(*id, prompt.to_string());
                        }
                        ProgramEvent::Printed(output) => {
                            let lines = output.text.lines().filter(|line| !line.is_empty());
                            printed.extend(lines.map(str::to_owned));
                        }
                        _ => {}
                    }
                }
                _ => {}
            }
        }
    }

    /// The last time at which a server began to lead, in µs.
    pub(crate) fn leads_since_us(&self) -> u64 {
        let mut logged = self.logged.iter().rev();
        let last = logged.find(|line| line.text == "state: leading - broadcast");
        last.expect("there is a leader").at_us
    }

    pub(crate) fn leader(&self) -> NodeId {
        let leader = self.run.frame().leader();
        leader.expect("there is a leader").node
    }
}
