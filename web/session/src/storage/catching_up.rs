//! A saved session and the link to its run are not written at the same time, and saving can fail. Either may therefore be the newer one.
//! The session has all branches, whereas the link has only the one that was shown.

use glassraft_lessons::task::TaskSource;
use glassraft_run::{Recording, SavedBranch, SavedBranches};
use glassraft_share::{Position, Start, link};

use crate::model::SessionToOpen;

/// Which of a session and a link was written last.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Newer {
    Session,
    Link,
}

/// Adds to a session what only the fragment of a link has. Returns `false` if the session cannot show what the link shows.
pub(super) fn catch_up(saved: &mut SessionToOpen, fragment: &str, newer: Newer) -> bool {
    let (run, is_bare) = match TaskSource::from_fragment(fragment) {
        Some(Ok((_, Some(attempt)))) => (attempt, false),
        Some(_) => return false,
        None => link::run_in(fragment).map_or((fragment, true), |run| (run, false)),
    };
    // The link says to which lesson or task the run belongs, if to any.
    let is_within = match &saved.material {
        Some(material) => fragment.starts_with(&format!("{material}&")),
        None => is_bare,
    };
    let Ok(mut linked) = link::decode(run, Start::default()) else {
        return false;
    };
    let branches = &mut saved.session.branches;
    let is_same_behaviour = linked.setup.behaviour == branches.setup.behaviour;
    linked.setup.behaviour = branches.setup.behaviour;
    let is_same_start = (&linked.setup, linked.seed) == (&branches.setup, branches.seed);
    if !is_same_start || !is_within && saved.task.is_none() {
        return false;
    }
    // Runs of different behaviours cannot be compared step by step. The session is then at least as new.
    if !is_same_behaviour {
        return true;
    }
    if newer == Newer::Session {
        return branches.contains(&linked) || extend(branches, &linked);
    }
    let has_moved = branches.recording() != linked;
    if has_moved && !activate(branches, &linked) && !extend(branches, &linked) {
        return false;
    }
    // A link has a moment only while its run is paused.
    let (_, moment) = link::split_moment(run);
    saved.playing = moment.is_none();
    if has_moved || moment.is_some() {
        saved.session.shown = moment.or_else(|| head(branches));
    }
    true
}

/// Makes the branch active that has exactly the actions of a link, and returns whether there is one.
fn activate(branches: &mut SavedBranches, linked: &Recording) -> bool {
    let is_linked = |saved: &&SavedBranch| saved.actions == linked.actions;
    let Some(found) = branches.branches.iter().find(is_linked) else {
        return false;
    };
    branches.active = found.branch.id;
    true
}

/// Adds the later actions of a link to the active branch. One that lies in the past of that branch has started another, and does not fit.
fn extend(branches: &mut SavedBranches, linked: &Recording) -> bool {
    let has_forked = branches.active_branch().is_some_and(|active| {
        let end = active.branch.head;
        let next = linked.actions.get(active.actions.len());
        next.is_some_and(|action| (action.step, action.at) < (end.step, end.at))
    });
    !has_forked && branches.extend_active(linked)
}

fn head(branches: &SavedBranches) -> Option<Position> {
    let end = branches.active_branch()?.branch.head;
    Some(Position {
        events: end.events,
        at: end.at,
    })
}
