//! What *Undo* can take back after a reload or in a link, where only the recording knows what was done.

use glassraft_base::etcd_api::Request;
use glassraft_run::{RecordedAction, RunPosition, SavedBranches};
use glassraft_share::Position;
use glassraft_world::{Action, SystemKind};

use crate::model::Undoable;

use super::player::Player;
use super::undo_stack::Checkpoint;

/// The latest step of the recording up to the shown time, with the index of that step's first action.
pub(super) fn last_recorded(player: &Player) -> Option<(Undoable, usize)> {
    let system = player.setup().system;
    if player.followed.is_some()
        || player.guidance.lesson_pause().is_some()
        || system == SystemKind::Maelstrom
    {
        return None;
    }
    let actions = &player.recording().actions;
    let shown = &actions[..actions.partition_point(|it| it.at <= player.playback.now())];
    // A table or a backup is loaded at the very start.
    let last = shown.last().filter(|it| it.at > 0)?;
    let start = player.guidance.task_start.map_or(0, |task| task.events);
    let is_users = |index: &usize| {
        player
            .run()
            .action(*index)
            .is_some_and(|(_, receipt)| receipt.events.start >= start)
    };
    let boundary = shown
        .windows(2)
        .rposition(|pair| !is_one_command(&pair[0], &pair[1]));
    let first = boundary
        .map_or(0, |before| before + 1)
        .max(player.origin.prepared());
    let first = (first..shown.len()).find(is_users)?;
    let joins = shown[first..]
        .iter()
        .any(|it| matches!(it.action, Action::Join { .. }));
    let kind = if joins {
        Undoable::Members
    } else {
        Undoable::of(&last.action)
    };
    Some((kind, first))
}

pub(super) fn before_last_recorded(player: &Player) -> Option<(Undoable, Checkpoint)> {
    let (kind, index) = last_recorded(player)?;
    let (first, receipt) = player.run().action(index)?;
    let events = receipt.events.start;
    let step = first.step;
    let at = first.at;
    let state = Checkpoint {
        branches: shortened(player, index, RunPosition { events, step, at }),
        shown: Position { events, at },
        prepared: player.origin.prepared(),
        script: None,
        pause: None,
    };
    Some((kind, state))
}

/// All branches, of which the active one ends earlier and has only its first actions.
pub(super) fn shortened(player: &Player, actions: usize, head: RunPosition) -> SavedBranches {
    let mut saved = player.branches.save();
    for each in &mut saved.branches {
        if each.branch.id == saved.active {
            each.actions.truncate(actions);
            each.branch.head = head;
        }
        if each.branch.id == saved.active || each.branch.parent == Some(saved.active) {
            each.branch.fork_point = each.branch.fork_point.min(head);
        }
    }
    saved
}

/// Whether two successive actions belong together. The recording cannot tell `kill n2 n3` from two clicks in a pause, so in case of
/// doubt they do not, and *Undo* never takes back more than its label says.
fn is_one_command(earlier: &RecordedAction, later: &RecordedAction) -> bool {
    let is_same_instant = earlier.at == later.at;
    let is_setting = |action: &Action| Undoable::of(action) == Undoable::Setting;
    match (&earlier.action, &later.action) {
        // Otherwise etcd would keep a voter that has no machine and is not drawn.
        (
            Action::Request {
                request: Request::MemberAdd(_),
                ..
            },
            Action::Join { .. },
        ) => true,
        // One change is recorded for each link or node that it concerns.
        (Action::Join { .. } | Action::Link { .. }, Action::Link { .. }) => is_same_instant,
        (one, other) => is_same_instant && is_setting(one) && is_setting(other),
    }
}
