//! Looks for harmful runs of each change to the paper's Raft that are smaller than its script, or worse than its
//! verdict. `cargo xtask bench harm` runs it. A word limits it to the changes whose name contains that word, and a number
//! replaces [`STEPS`].
//!
//! The search takes random walks on real nodes, from every fair table of a few short logs, and shrinks whatever it
//! finds. Its seeds are fixed, so it always finds the same. A change that is held to be safe also gets random runs
//! with all faults.

use std::process::ExitCode;
use std::time::Instant;

use glassraft_base::{NodeId, Role};
use glassraft_lessons::harm::{ChangeVerdict, Script};
use glassraft_logs::Table;
use glassraft_raft::RuleChanges;
use glassraft_run::Frame;
use glassraft_run::soak::{SoakOptions, soak_with_changes};
use glassraft_tests::chaos::Dice;
use glassraft_tests::harmful::{is_fair_start, shows, smaller, violated};
use glassraft_world::SystemKind;
use glassraft_world::orders::RuleChange;

/// The number of steps that are played for each change, shared among the sizes of clusters.
const STEPS: usize = 2_000;

/// The number of random runs, and of their events, for a change that is not known to violate a property.
const SOAKS: u64 = 10;
const SOAK_EVENTS: u64 = 5_000;

/// The most steps in a walk.
const MAX_WALK: usize = 10;

/// The most nodes for a change that is not known to violate a property.
const MAX_NODES: usize = 3;

/// The logs of the tables.
const LOGS: [&str; 6] = ["-", "1", "2", "11", "12", "22"];

/// Every so many walks also look for a stuck cluster, which takes much longer.
const WALKS_PER_WRITE: usize = 8;

fn main() -> ExitCode {
    let words: Vec<String> = std::env::args().skip(1).collect();
    let steps = words.iter().find_map(|word| word.parse().ok());
    let part = words
        .iter()
        .find(|word| word.starts_with(char::is_alphabetic));
    let most = RuleChange::ALL.iter().filter_map(|it| Script::of(*it));
    let largest = most.map(|script| size(&script).0).max().unwrap_or(0);
    let tables: Vec<Vec<Table>> = (0..largest.max(MAX_NODES + 1)).map(starts).collect();
    let mut status = ExitCode::SUCCESS;
    println!("| change | verdict | nodes | steps | search |");
    for &change in RuleChange::ALL {
        if part.is_some_and(|part| !change.name().contains(part)) {
            continue;
        }
        let began = Instant::now();
        let found = search(change, &tables, steps.unwrap_or(STEPS));
        let is_unsafe = matches!(ChangeVerdict::of(change), ChangeVerdict::Safety(_));
        let soaks = if is_unsafe { 0 } else { SOAKS };
        let unsafe_seed = (0..soaks).find(|seed| {
            let options = SoakOptions::of_system(SystemKind::Raft, SOAK_EVENTS);
            soak_with_changes(*seed, options, RuleChanges::from_iter([change]))
                .broken
                .is_some()
        });
        let (nodes, length) = Script::of(change).as_ref().map(size).unwrap_or_default();
        let harm = ChangeVerdict::of(change);
        let seconds = began.elapsed().as_secs_f64();
        println!("| {change} | {harm} | {nodes} | {length} | {seconds:.1} s |");
        if let Some((worse, script)) = found {
            let lines = script.steps().join("\n");
            println!("FOUND: it {worse}\nlogs: {}\n{lines}", script.start());
            status = ExitCode::FAILURE;
        }
        if let Some(seed) = unsafe_seed {
            println!("FOUND: `glassraft soak` violates a property with seed {seed}");
            status = ExitCode::FAILURE;
        }
    }
    status
}

fn size(script: &Script) -> (usize, usize) {
    (script.start().rows().len(), script.steps().len())
}

/// A script that is smaller than the known one, or does more harm.
fn search(
    change: RuleChange,
    tables: &[Vec<Table>],
    steps: usize,
) -> Option<(ChangeVerdict, Script)> {
    let verdict = ChangeVerdict::of(change);
    let known = Script::of(change).as_ref().map(size);
    // The most steps with which a run on so many nodes would be news.
    let room = |nodes: usize, is_same_harm: bool| match known.filter(|_| is_same_harm) {
        Some((most, length)) if nodes == most => length - 1,
        Some((most, _)) => usize::from(nodes < most) * MAX_WALK,
        None => usize::from(nodes <= MAX_NODES) * MAX_WALK,
    };
    let is_unsafe = matches!(verdict, ChangeVerdict::Safety(_));
    let sizes: Vec<usize> = (1..tables.len())
        .filter(|nodes| room(*nodes, is_unsafe) > 0)
        .collect();
    // A larger cluster has far more runs.
    let weights: usize = sizes.iter().map(|nodes| nodes * nodes).sum();
    let (harm, first) = sizes.iter().find_map(|&nodes| {
        let mut dice = Dice::new(nodes as u64);
        let length = room(nodes, is_unsafe);
        let writes_within = room(nodes, verdict == ChangeVerdict::Progress).min(MAX_WALK / 2);
        (0..steps * nodes * nodes / weights / length).find_map(|number| {
            let start = pick(&mut dice, &tables[nodes]);
            let (walk, harm) = walk(change, start, length, &mut dice);
            if let Some(harm) = harm.filter(|it| shows(&walk, change, *it)) {
                return Some((harm, walk));
            }
            let is_due = !is_unsafe && writes_within > 0 && number % WALKS_PER_WRITE == 0;
            let before = is_due.then(|| number / WALKS_PER_WRITE % writes_within)?;
            let lines = walk.steps().iter().take(before).cloned();
            let stuck = Script::new(start.clone(), lines.chain([Script::WRITE.into()]).collect());
            shows(&stuck, change, ChangeVerdict::Progress)
                .then_some((ChangeVerdict::Progress, stuck))
        })
    })?;
    let shrunk = std::iter::successors(Some(first), |script| smaller(script, change, harm));
    Some((harm, shrunk.last()?))
}

/// Takes random steps, until a property is violated.
fn walk(
    change: RuleChange,
    start: &Table,
    length: usize,
    dice: &mut Dice,
) -> (Script, Option<ChangeVerdict>) {
    let empty = Script::new(start.clone(), Vec::new());
    let played = empty.play(RuleChanges::from_iter([change]), Script::SEED);
    let mut run = played.expect("the start is fair");
    let mut steps = Vec::new();
    while steps.len() < length && violated(&run).is_none() {
        let step = random_step(run.run().frame(), dice, steps.len());
        run.play(&step);
        steps.push(step);
    }
    (
        Script::new(start.clone(), steps),
        violated(&run).map(ChangeVerdict::Safety),
    )
}

fn random_step(frame: &Frame, dice: &mut Dice, number: usize) -> String {
    let leaders = frame
        .nodes
        .iter()
        .filter(|it| it.role() == Some(Role::Leader));
    let preferred: Vec<_> = frame.nodes.iter().chain(leaders.cycle().take(2)).collect();
    let own = *pick(dice, &preferred);
    let node = own.node;
    let all = frame.nodes.iter().map(|it| it.node);
    let peers: Vec<NodeId> = all.filter(|it| *it != node).collect();
    let peer = if peers.is_empty() {
        node
    } else {
        *pick(dice, &peers)
    };
    let through = dice.roll(own.last_index() + 1);
    let exchange = match (own.role(), dice.roll(5)) {
        (Some(Role::Leader), 0 | 1) => format!("propose {node}"),
        (Some(Role::Leader), 2 | 3) => format!("replicate {node} > {peer}"),
        (Some(Role::Leader), _) => format!("replicate {node} > {peer} through {through} once"),
        (_, 0) => format!("stand {node} term {} asks nobody", own.term + 1),
        (_, 1) => format!("stand {node} term {} asks {peer}", own.term + 1),
        (_, 2) => format!("stand {node}"),
        _ => format!("stand {node} asks {peer}"),
    };
    let mut flights = frame.in_flight.iter();
    let held = flights.find(|it| it.arrives_at.is_none());
    match (dice.roll(16), held) {
        (0 | 1, _) => format!("kill {node}; restart {node}"),
        (2, _) => format!("{node}$ kv put a {number} &; run 50ms"),
        (3, _) => format!("{node}$ kv get a &; run 50ms"),
        (4, _) => format!("{exchange} &; run 35ms; message from {node} hold"),
        (5, _) => format!("{exchange} &; run 130ms; message from {peer} hold"),
        (6, _) => format!("link all duplicate 100%; {exchange}; run 200ms; link all duplicate 0%"),
        (7..=9, Some(it)) => format!("message from {} release; run 300ms", it.packet.from),
        _ => exchange,
    }
}

fn pick<'a, T>(dice: &mut Dice, all: &'a [T]) -> &'a T {
    let place = usize::try_from(dice.roll(all.len() as u64));
    &all[place.expect("it is below the length")]
}

/// The fair tables of so many nodes, with and without a leader and a commit. The order of the rows does not matter.
fn starts(nodes: usize) -> Vec<Table> {
    let mut rows: Vec<Vec<usize>> = vec![Vec::new()];
    for _ in 0..nodes {
        let longer = rows.iter().flat_map(|row| {
            let next = row.last().copied().unwrap_or(0)..LOGS.len();
            next.map(|log| [&row[..], &[log]].concat())
        });
        rows = longer.collect();
    }
    let settings = |form: &dyn Fn(usize) -> Vec<String>| -> Vec<String> {
        (1..=nodes).flat_map(form).chain([String::new()]).collect()
    };
    let leaders = settings(&|node| vec![format!("; n{node} leads term 3")]);
    let commits = settings(&|node| [1, 2].map(|it| format!("; n{node} commit {it}")).into());
    let fair = |text: String| text.parse().ok().filter(is_fair_start);
    let plain = rows.iter().filter_map(|row| {
        let logs: Vec<&str> = row.iter().map(|log| LOGS[*log]).collect();
        fair(logs.join(" "))
    });
    let with = |tables: Vec<Table>, endings: &[String]| -> Vec<Table> {
        let texts = tables
            .iter()
            .flat_map(|table| endings.iter().map(move |end| format!("{table}{end}")));
        texts.filter_map(fair).collect()
    };
    with(with(plain.collect(), &leaders), &commits)
}
