//! How often random play solves each task by accident, and how long the links of a class take. `cargo xtask bench tasks`
//! runs it. With a word, it plays only the tasks whose name contains it.

use std::rc::Rc;
use std::time::Instant;

use glassraft_assignments::homework::{Marking, Verdict};
use glassraft_base::{Micros, NodeId};
use glassraft_console::Console;
use glassraft_lessons::task::{Judge, Task, TaskSource, built_in_tasks};
use glassraft_run::Run;
use glassraft_share::link;
use glassraft_tests::chaos::Dice;
use glassraft_tests::n;
use glassraft_world::SystemKind;

const RUNS: u64 = 100;
const MOVES: usize = 10;
const LINKS: u64 = 60;

/// What *Write a value* writes, one after the other.
const BOOKS: [&str; 4] = ["emma", "solaris", "walden", "dune"];

fn main() {
    let word = std::env::args().skip(1).find(|word| !word.starts_with('-'));
    let is_wanted = |name: &str| word.as_deref().is_none_or(|part| name.contains(part));
    println!("solved by {RUNS} runs of {MOVES} random moves, seeds 0..{RUNS}:");
    for built_in in built_in_tasks().filter(|task| is_wanted(task.name)) {
        let task = Task::parse(built_in.source).expect("the task is valid");
        let solved = (0..RUNS).filter(|seed| play(&task, *seed).1).count();
        println!("{solved:4}  {}", built_in.name);
    }
    time_homework("two-crashes");
}

fn time_homework(name: &str) {
    let source = TaskSource::built_in(name).expect("the task is built in");
    let task = Task::parse(source.text()).expect("the task is valid");
    let lines = (0..LINKS).map(|seed| {
        let run = link::encode(play(&task, seed).0.recording()).expect("the run is short");
        format!("student {seed}\thttps://example.org/#task={name}&{run}\n")
    });
    let class: String = lines.collect();
    let start = Instant::now();
    let mut marking = Marking::new(&class, None).expect("the list is valid");
    marking.advance(|| false);
    let seconds = start.elapsed().as_secs_f64();
    let rows = marking.rows().iter();
    let solved = rows.filter(|row| row.verdict == Verdict::Solved).count();
    println!("{LINKS} links of {name}, {solved} of them solved: {seconds:.2} s");
}

/// Makes random moves with random pauses. Returns the run, and whether it solves the task.
fn play(task: &Task, seed: u64) -> (Run, bool) {
    let (mut run, prepared) = task.prepare().expect("the task is valid");
    let mut judge = Judge::new(Rc::new(prepared));
    let mut console = Console::new();
    let mut dice = Dice::new(seed);
    // The other systems need ten times as long to notice a fault.
    let longest_pause_us: Micros = match task.system() {
        SystemKind::Etcd => 3_000_000,
        _ => 30_000_000,
    };
    let mut books = BOOKS.into_iter().cycle();
    for done in 1..=MOVES {
        let (node, line) = random_move(&run, &mut dice, &mut books);
        console.submit(&mut run, node, &line);
        let pause_us = match done {
            MOVES => 3 * longest_pause_us,
            _ => dice.roll(longest_pause_us),
        };
        let end = run.now() + pause_us;
        console.advance_to(&mut run, end, || false);
        judge.observe(&run);
        if judge.solved().is_some() {
            return (run, true);
        }
    }
    (run, false)
}

/// A click on a node or a button, an item of a node's menu, or a read. Returns the line with the node of its prompt.
fn random_move<'a>(
    run: &Run,
    dice: &mut Dice,
    books: &mut impl Iterator<Item = &'a str>,
) -> (NodeId, String) {
    let frame = run.frame();
    let node = dice.choose(&frame.nodes.iter().collect::<Vec<_>>());
    let id = node.node;
    let (put, get) = match run.setup().system {
        SystemKind::Redis => ("SET shelf:4", "GET shelf:4"),
        SystemKind::ZooKeeper => ("set /shelf-4", "get /shelf-4"),
        SystemKind::Consul => ("consul kv put shelf/4", "consul kv get shelf/4"),
        _ => ("etcdctl put /shelf/4", "etcdctl get /shelf/4"),
    };
    let line = match dice.roll(12) {
        0..=3 if node.role().is_some() => format!("kill {id}"),
        0..=3 => format!("restart {id}"),
        4..=6 => {
            let leader = frame.leader().map_or(n(1), |known| known.node);
            return (
                leader,
                format!("{put} {}", books.next().unwrap_or_default()),
            );
        }
        7 | 8 if frame.links.iter().any(|(.., link)| link.cut) => "heal".to_owned(),
        7 | 8 if frame.leader().is_none() => "partition n1 | rest".to_owned(),
        7 | 8 if frame.nodes.len() < 5 => "partition leader-alone".to_owned(),
        7 | 8 => "partition minority".to_owned(),
        9 => get.to_owned(),
        _ => {
            let command = dice.choose(&["cut", "pause", "resume", "campaign", "transfer"]);
            format!("{command} {id}")
        }
    };
    (id, line)
}
