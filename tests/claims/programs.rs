//! Runs with programs of students. The page knows only what they print, so the runs need no program: what a careless one
//! could print is enough.

use glassraft_base::NodeId;
use glassraft_run::Run;
use glassraft_world::{Action, Exercise, Setup, SystemKind, Workload};
use serde_json::json;

/// The number of things that happen in a run.
const STEPS: usize = 250;

/// What a program reports of itself.
#[derive(Clone, Default)]
struct Program {
    term: u64,
    leads: bool,
    log: Vec<(u64, String)>,
    commit: usize,
}

impl Program {
    fn report(&self) -> String {
        let role = if self.leads { "leader" } else { "follower" };
        json!({ "role": role, "term": self.term, "log": self.log, "commit": self.commit })
            .to_string()
    }
}

/// Numbers that look random, and are the same for the same seed.
struct Numbers(u64);

impl Numbers {
    fn below(&mut self, end: usize) -> usize {
        self.0 = self
            .0
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(self.0 >> 33).expect("31 bits are left") % end
    }
}

/// Three programs that replicate a log in some way, fail, and disagree.
pub(super) fn run(seed: u64) -> Run {
    let setup = Setup::of_system(SystemKind::Maelstrom);
    let mut programs = vec![Program::default(); setup.nodes.into()];
    let mut run = Run::new(setup, seed).expect("the setup is valid");
    let mut numbers = Numbers(seed);
    let workload = Workload {
        clients: 2,
        exercise: Exercise::ALL.get(numbers.below(8)).copied(),
        ..Workload::default()
    };
    run.act(Action::Workload { workload }).expect("it is valid");
    for step in 0..STEPS {
        run.advance(run.now() + 100_000);
        let at = numbers.below(programs.len());
        let other = numbers.below(programs.len());
        let node = node(at);
        let print = |line: String, is_error| Action::Output {
            node,
            line,
            is_error,
        };
        let action = match numbers.below(23) {
            0 => Action::Crash { node },
            1..4 => Action::Restart { node },
            4 => Action::Pause { node },
            5 | 6 => Action::Resume { node },
            7 => Action::Partition {
                groups: vec![
                    vec![node],
                    NodeId::first(3).filter(|one| *one != node).collect(),
                ],
            },
            8 => Action::Heal,
            9 => print("a line for people".to_owned(), true),
            12..15 => {
                let kind = ["read", "write"][usize::from(at == 0)];
                let body = json!({ "type": kind, "key": "k", "value": step });
                print(json!({ "dest": "seq-kv", "body": body }).to_string(), false)
            }
            10 | 11 => {
                let to = ["n1", "n2", "n3", "n9", "c99"][numbers.below(5)];
                let body = json!({ "type": "gossip", "number": step });
                print(json!({ "dest": to, "body": body }).to_string(), false)
            }
            _ => {
                let copied = programs[other].clone();
                let program = &mut programs[at];
                program.change(&copied, step, &mut numbers);
                print(program.report(), true)
            }
        };
        // An action that is impossible at this moment is refused.
        let _refused = run.act(action);
    }
    run
}

impl Program {
    fn change(&mut self, other: &Self, step: usize, numbers: &mut Numbers) {
        match numbers.below(6) {
            0 => {
                self.term = self.term.max(other.term) + 1;
                self.leads = true;
            }
            1 => self.log.truncate(numbers.below(1 + self.log.len())),
            2 if !self.leads => {
                self.log.clone_from(&other.log);
                self.term = other.term;
            }
            3 => self.commit = self.log.len(),
            4 => self.leads = false,
            _ => self.log.push((self.term, format!("write {step}"))),
        }
    }
}

fn node(index: usize) -> NodeId {
    NodeId::first(u8::MAX).nth(index).expect("there are few")
}
