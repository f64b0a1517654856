//! What a situation has to show, although chance decides whether it happens.
//!
//! The script is rehearsed on copies of the run, each time after a somewhat longer wait, until it makes its point. Only that attempt is
//! then played in the run itself, so no message has to be delayed for it.

use glassraft_base::{Micros, Role};
use glassraft_explanation::split_vote;
use glassraft_run::Run;

/// The longest that an election may take to be decided or split.
const MAX_ELECTION_US: Micros = 1_000_000;

#[derive(Clone, Copy, Debug)]
pub(super) enum Point {
    /// The election that is under way ends in a split vote.
    SplitVote,
    /// Two nodes take themselves for the leader.
    TwoLeaders,
}

impl Point {
    /// Whether a rehearsal has made the point. It may let time pass to find out.
    pub(super) fn is_made(self, rehearsal: &mut Run) -> bool {
        let leaders = |run: &Run| {
            run.frame()
                .nodes
                .iter()
                .filter(|own| own.role() == Some(Role::Leader))
                .count()
        };
        match self {
            Self::TwoLeaders => leaders(rehearsal) == 2,
            Self::SplitVote => {
                let term = rehearsal
                    .frame()
                    .nodes
                    .iter()
                    .map(|own| own.term)
                    .max()
                    .unwrap_or(0);
                let limit = rehearsal.now() + MAX_ELECTION_US;
                while split_vote(rehearsal.frame(), term).is_none() {
                    if leaders(rehearsal) > 0 || rehearsal.step_until(limit).is_none() {
                        return false;
                    }
                }
                true
            }
        }
    }
}
