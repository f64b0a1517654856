//! When a script shows the harm of a change to the paper's Raft, and how it can be made smaller.

use glassraft_base::NodeId;
use glassraft_lessons::harm::{ChangeVerdict, PlayedScript, Script};
use glassraft_logs::{Answers, Possibility, Row, Table};
use glassraft_raft::RuleChanges;
use glassraft_world::orders::RuleChange;
use glassraft_world::promises::Promise;

/// The number of seeds, from [`Script::SEED`] on, over which the time of a write is averaged.
const TIMED_SEEDS: u64 = 8;

/// A stuck cluster also fails this, so it is not merely slow.
const LATER_WRITE: &str = "retry 60 kv put a 2";

/// Whether correct Raft reaches a table, and it hides no steps: each leader has just been elected, and at most one node
/// knows of a commit among the entries shown, which it can have learned from another.
#[must_use]
pub fn is_fair_start(table: &Table) -> bool {
    let Ok(nodes) = table.to_start() else {
        return false;
    };
    let mut leaders = nodes.iter().filter(|node| node.leads());
    let informed = nodes
        .iter()
        .filter(|node| node.commit() >= table.first_index())
        .count();
    let has_next_index = |row: &Row| table.nodes().any(|peer| row.next_index(peer).is_some());
    matches!(Answers::of(table).possible(), Possibility::Yes(_))
        && leaders.all(|leader| !leader.log().contains(&leader.term()))
        && !table.rows().iter().any(has_next_index)
        && informed <= usize::from(nodes.len() > 1)
}

/// A property that the run has violated. Persistent Vote does not count, because it only repeats a rule.
#[must_use]
pub fn violated(played: &PlayedScript) -> Option<Promise> {
    let mut verdicts = played.observer().verdicts();
    let found = verdicts
        .find(|(promise, verdict)| *promise != Promise::PersistentVote && !verdict.is_held());
    found.map(|(promise, _)| promise)
}

/// The mean time of the last step in µs; `None` unless it always succeeds.
#[must_use]
pub fn mean_time_us(script: &Script, changes: RuleChanges) -> Option<u64> {
    let seeds = Script::SEED..Script::SEED + TIMED_SEEDS;
    let times = seeds.map(|seed| script.play(changes, seed).ok()?.success_after_us());
    Some(times.sum::<Option<u64>>()? / TIMED_SEEDS)
}

/// Whether the write at the end of a script has failed, and another minute does not help.
#[must_use]
pub fn stays_stuck(mut played: PlayedScript) -> bool {
    played.success_after_us().is_none() && {
        played.play(LATER_WRITE);
        played.success_after_us().is_none()
    }
}

/// Whether nodes with the change come to this kind of harm, and correct nodes do not. Any property will do for safety,
/// and a write must take at least a fifth longer to cost time.
#[must_use]
pub fn shows(script: &Script, change: RuleChange, harm: ChangeVerdict) -> bool {
    let none = RuleChanges::default();
    let only = RuleChanges::from_iter([change]);
    let holds = |changes, condition: &dyn Fn(&PlayedScript) -> bool| {
        let played = script.play(changes, Script::SEED);
        played.is_ok_and(|it| condition(&it))
    };
    let writes = script.steps().last().is_some_and(|it| it == Script::WRITE);
    let is_shown = match harm {
        ChangeVerdict::Safety(promise @ Promise::PersistentVote) => {
            let is_held = |played: &PlayedScript| played.observer().verdict(promise).is_held();
            holds(only, &|played| !is_held(played)) && holds(none, &is_held)
        }
        ChangeVerdict::Safety(_) => {
            holds(only, &|it| violated(it).is_some()) && holds(none, &|it| violated(it).is_none())
        }
        ChangeVerdict::Progress if writes => {
            script.play(only, Script::SEED).is_ok_and(stays_stuck)
                && holds(none, &|it| it.success_after_us().is_some())
        }
        ChangeVerdict::Time if writes => mean_time_us(script, only)
            .zip(mean_time_us(script, none))
            .is_some_and(|(changed, correct)| changed * 5 > correct * 6),
        _ => false,
    };
    is_shown && is_fair_start(script.start())
}

/// The script without one of its nodes or one of its steps, if that still shows the harm.
#[must_use]
pub fn smaller(script: &Script, change: RuleChange, harm: ChangeVerdict) -> Option<Script> {
    let start = script.start();
    let steps = script.steps();
    let without_step = (0..steps.len()).map(|gone| {
        let others = [&steps[..gone], &steps[gone + 1..]].concat();
        Script::new(start.clone(), others)
    });
    let without_node = start.nodes().filter_map(|gone| {
        let renamed = steps.iter().map(|step| renumbered(step, gone)).collect();
        Some(Script::new(start.without_node(gone).ok()?, renamed))
    });
    let mut all = without_node.chain(without_step);
    all.find(|candidate| shows(candidate, change, harm))
}

/// A step without the name of a node, in which the nodes after that one have moved up.
fn renumbered(step: &str, gone: NodeId) -> String {
    let words = step.split_inclusive([' ', ';', '$']).map(|piece| {
        let word = piece.trim_end_matches([' ', ';', '$']);
        let name = match word.strip_prefix('n').and_then(|it| it.parse::<u8>().ok()) {
            Some(number) if number == gone.number() => String::new(),
            Some(number) if number > gone.number() => format!("n{}", number - 1),
            _ => word.to_owned(),
        };
        name + &piece[word.len()..]
    });
    words.collect()
}
