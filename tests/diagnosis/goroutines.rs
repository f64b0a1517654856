//! Moves lines away from the moments at which the nodes decide, as the goroutines of a lab do.
//!
//! A recorder sees neither lock nor decision. A request or a reply may wait for the lock after its line was written, and
//! a goroutine may send, reply or apply long after it has given the lock back.

use glassraft_tests::chaos::Dice;

use super::line::{Kind, Line};

/// Moves about one line in three by up to `reach` places. The times keep their order.
pub(crate) fn delay(lines: &mut [Line], reach: u64, dice: &mut Dice) {
    let times: Vec<_> = lines.iter().map(|line| line.at).collect();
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
            let passed = later.take_while(|it| may_pass(&lines[from], it)).count();
            lines[from..=from + passed].rotate_left(1);
        }
    }
    for (line, at) in lines.iter_mut().zip(times) {
        line.at = at;
    }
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
