//! Random states in which to ask, and the questions that can be asked there.

use std::rc::Rc;

use bytes::Bytes;
use glassraft_console::BlockingConsole;
use glassraft_reasons::{Moment, Question, latest_request, questions};
use glassraft_run::soak::{SoakOptions, soak};
use glassraft_run::{Recording, Replay, ReplayTarget, Run, TraceLimits};
use glassraft_world::raft_log::Subject;
use glassraft_world::{Setup, SystemKind};
use rand::Rng as _;
use rand::seq::SliceRandom as _;
use rand_pcg::Pcg32;

/// What a class does to a cluster, including the faults that a soak leaves out. A letter stands for a random node, and `WRITE` and `READ`
/// for commands of the system's client. A system refuses some of these lines, which then change nothing.
const MOVES: [&str; 24] = [
    "WRITE &",
    "WRITE &; run 300ms",
    "WRITE &; run 1s; READ &",
    "kill leader",
    "kill leader; until candidates >= 1",
    "kill A B",
    "kill all",
    "restart all",
    "pause A",
    "cut A",
    "cut leader; WRITE &",
    "cut A B",
    "cut A > B",
    "partition A B | rest; WRITE &",
    "heal",
    "link A loss 100%",
    "link A B loss 100%",
    "campaign A",
    "set all pre-vote on; kill all; restart all",
    "kill A; wipe A",
    "kill all; wipe all; restart all",
    "etcdctl snapshot save backup.db; kill all; restore backup.db; restart all",
    "run 6s; member add NEW",
    "etcdctl put k refused --lease=1234 &",
];

/// A moment of a run, which can be reached again.
pub(super) struct State {
    recording: Rc<Recording>,
    end: ReplayTarget,
}

impl State {
    /// Every third state follows a soak. The others begin with a healthy cluster, as in a class.
    pub(super) fn random(system: SystemKind, seed: u64) -> Self {
        let mut random = Pcg32::new(seed, 0);
        let mut console = if seed.is_multiple_of(3) {
            let options = SoakOptions::of_system(system, random.gen_range(500..3_000));
            let mut soaked =
                BlockingConsole::with_run(Run::replay(&soak(seed, options).recording).unwrap());
            if random.gen_ratio(3, 4) {
                soaked.run_line("clients 0");
            }
            soaked
        } else {
            let nodes = *[3, 3, 4, 5, 5].choose(&mut random).unwrap();
            let setup = Setup {
                nodes,
                ..Setup::of_system(system)
            };
            BlockingConsole::when_ready(Run::new(setup, seed).unwrap())
        };
        for value in 0..random.gen_range(1..=5) {
            let nodes = console.run().frame().nodes.len();
            let mut line = MOVES
                .choose(&mut random)
                .unwrap()
                .replace("NEW", &format!("n{}", nodes + 1));
            let (write, read) = commands(system, value);
            line = line.replace("WRITE", &write).replace("READ", read);
            for letter in ['A', 'B'] {
                line = line.replace(letter, &format!("n{}", random.gen_range(1..=nodes)));
            }
            for command in line.split("; ") {
                console.run_line(command);
            }
            // This is up to 16 s, with a random order of magnitude.
            let longest_ms = 4 << random.gen_range(0..13);
            console.run_line(&format!("run {}ms", random.gen_range(1..longest_ms)));
        }
        let run = console.run();
        Self {
            recording: Rc::new(run.recording().clone()),
            end: ReplayTarget::End {
                step: run.steps(),
                at: run.now(),
            },
        }
    }

    /// The real run at this moment, which is no copy of a world.
    pub(super) fn run(&self) -> Run {
        // What an answer says about the past is confirmed from the whole trace.
        let limits = TraceLimits {
            max_events: 1 << 24,
        };
        let mut replay = Replay::with_limits(Rc::clone(&self.recording), self.end, limits).unwrap();
        replay.advance(|| false).unwrap();
        replay.into_run().unwrap()
    }
}

fn commands(system: SystemKind, value: u32) -> (String, &'static str) {
    match system {
        SystemKind::Raft => (format!("kv put k {value}"), "kv get k"),
        SystemKind::Consul => (format!("consul kv put k {value}"), "consul kv get k"),
        SystemKind::ZooKeeper => (
            format!("zkCli.sh create /k{value} {value}"),
            "zkCli.sh get /k0",
        ),
        SystemKind::Redis => (format!("redis-cli set k {value}"), "redis-cli get k"),
        _ => (format!("etcdctl put k {value}"), "etcdctl get k"),
    }
}

/// The listed questions, and those that a click asks: about each node's vote, last entry and value, and about the latest requests. The
/// second entry and a key that may never have been written are asked about, too.
pub(super) fn questions_in(run: &Run) -> Vec<Question> {
    let moment = Moment::of(run);
    let frame = run.frame();
    let entries = frame.nodes.iter().flat_map(|own| own.newest_entries());
    let mut keys = entries.filter_map(|entry| {
        Subject::of_entry(entry)
            .written_key()
            .map(Bytes::copy_from_slice)
    });
    let key = keys.next().unwrap_or("k".into());
    let mut all = Vec::from_iter(questions(moment).into_iter().map(|answer| answer.question));
    for own in &frame.nodes {
        all.push(Question::Vote(own.node));
        all.push(Question::Value {
            key: key.clone(),
            node: own.node,
        });
        all.extend(own.entry(own.last_index()).map(|last| Question::Entry {
            index: last.index(),
            term: Some(last.term()),
        }));
        all.extend(latest_request(moment, Some(own.node)).map(Question::Request));
    }
    let users = frame.exchanges().iter().rev().take(2);
    all.extend(users.map(|exchange| Question::Request(exchange.asked_in)));
    all.extend(frame.committed_term(2).map(|term| Question::Entry {
        index: 2,
        term: Some(term),
    }));
    let mut distinct = Vec::new();
    for question in all {
        if !distinct.contains(&question) {
            distinct.push(question);
        }
    }
    distinct
}
