//! Moves lines away from the moments at which the nodes decide, as the goroutines of a lab do.
//!
//! A recorder sees neither lock nor decision. A request or a reply may wait for the lock after its line was written, and
//! a goroutine may send, reply or apply long after it has given the lock back.

use std::collections::BTreeSet;

use glassraft_tests::chaos::Dice;

use super::line::{Kind, Line};

/// Moves about one line in three by up to `reach` places. The times keep their order.
pub(crate) fn delay(lines: &mut [Line], reach: u64, dice: &mut Dice) {
    let times: Vec<_> = lines.iter().map(|line| line.at).collect();
    let own_snapshots = own_snapshots(lines);
    // A state machine cannot take a snapshot of a command that it has yet to receive.
    let is_needed_for = |moved: &Line, other: &Line| match (&moved.kind, &other.kind) {
        (Kind::Apply(entry), Kind::Save(state)) => {
            let end = state.last_included_index;
            moved.node == other.node
                && entry.index() <= end
                && own_snapshots.contains(&(other.node.index(), end))
        }
        _ => false,
    };
    let mut distance = || match dice.roll(3) {
        0 => usize::try_from(dice.roll(reach + 1)).expect("the reach is short"),
        _ => 0,
    };
    for from in 0..lines.len() {
        if matches!(lines[from].kind, Kind::Recv { .. } | Kind::Return { .. }) {
            let earlier = lines[..from].iter().rev().take(distance());
            let passed = earlier.take_while(|it| may_pass(&lines[from], it)).count();
            lines[from - passed..=from].rotate_right(1);
        }
    }
    for from in (0..lines.len()).rev() {
        if let Kind::Send { .. } | Kind::Reply { .. } | Kind::Apply(_) = lines[from].kind {
            let later = lines[from + 1..].iter().take(distance());
            let passed = later
                .take_while(|it| may_pass(&lines[from], it) && !is_needed_for(&lines[from], it))
                .count();
            lines[from..=from + passed].rotate_left(1);
        }
    }
    for (line, at) in lines.iter_mut().zip(times) {
        line.at = at;
    }
}

/// The nodes, each with the ends of the snapshots that it has saved after applying their last entries.
fn own_snapshots(lines: &[Line]) -> BTreeSet<(usize, u64)> {
    let mut applied = BTreeSet::new();
    let mut snapshots = BTreeSet::new();
    for line in lines {
        let node = line.node.index();
        match &line.kind {
            Kind::Apply(entry) => applied.extend([(node, entry.index())]),
            Kind::Save(state) => {
                snapshots.extend(applied.get(&(node, state.last_included_index)).copied());
            }
            _ => {}
        }
    }
    snapshots
}

/// A line stays within the life of its node, and the lines of a call keep their order, as do the applies of a node.
fn may_pass(moved: &Line, other: &Line) -> bool {
    match (&moved.kind, &other.kind) {
        (_, Kind::Start | Kind::Crash) | (Kind::Apply(_), Kind::Apply(_)) => {
            moved.node != other.node
        }
        (_, Kind::Apply(_) | Kind::Save(_)) => true,
        _ => moved.kind.call() != other.kind.call(),
    }
}
