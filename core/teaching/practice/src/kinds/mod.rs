//! The kinds of questions.

mod append;
mod append_cases;
mod commit;
mod delivery;
mod election;
mod membership;
mod misconception;
mod possible;
mod repair;
mod snapshot;
mod subject;
mod timing;
mod vote;

pub(crate) use subject::Subject;

use std::rc::Rc;

use glassraft_base::{Wording, wording};

use crate::dice::Dice;
use crate::topic::Topic;

use subject::Generator;

/// The most runs that are played from the seed of a question. If none of them contains its case, as many fixed runs
/// follow, of which one does.
const MAX_RUNS: usize = 64;

/// A kind of question. The numbers are part of the seeds of all questions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Kind {
    /// Answer this RequestVote.
    RequestVote = 0,
    /// Answer this AppendEntries, and edit your log.
    AppendEntries = 1,
    /// May the leader commit this entry?
    Commit = 2,
    /// Who can win the next election?
    Election = 3,
    /// Can Raft reach these logs?
    Possible = 4,
    /// How many round trips does this repair take?
    Repair = 5,
    /// Are these nodes enough while the configuration changes?
    Membership = 6,
    /// What is left of your log after this InstallSnapshot?
    Snapshot = 7,
    /// Who wins with these timeouts and delays, and when?
    Timing = 8,
}

impl Kind {
    /// All kinds.
    pub const ALL: &[Self] = &[
        Self::RequestVote,
        Self::AppendEntries,
        Self::Commit,
        Self::Election,
        Self::Possible,
        Self::Repair,
        Self::Membership,
        Self::Snapshot,
        Self::Timing,
    ];

    /// The kinds on a sheet that names none. A new kind must not join them, because that would change such sheets.
    pub const USUAL: &[Self] = Self::ALL.split_at(6).0;

    /// The kind's name in ids and options, such as `vote`.
    #[must_use]
    pub fn key(self) -> &'static str {
        match self {
            Self::RequestVote => "vote",
            Self::AppendEntries => "append",
            Self::Commit => "commit",
            Self::Election => "win",
            Self::Possible => "possible",
            Self::Repair => "repair",
            Self::Membership => "membership",
            Self::Snapshot => "snapshot",
            Self::Timing => "timing",
        }
    }

    /// The kind with this [`Self::key`].
    #[must_use]
    pub fn from_key(key: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|kind| kind.key() == key)
    }

    /// The kind's name for people.
    #[must_use]
    pub fn name(self) -> Wording {
        let answering = |name: &str| wording!("Answering {name}", name = name);
        match self {
            Self::RequestVote => answering("RequestVote"),
            Self::AppendEntries => answering("AppendEntries"),
            Self::Commit => wording!("Committing an entry"),
            Self::Election => wording!("Winning an election"),
            Self::Possible => Topic::Invariants.name(),
            Self::Repair => Topic::BackUp.name(),
            Self::Membership => Topic::Configurations.name(),
            Self::Snapshot => answering("InstallSnapshot"),
            Self::Timing => Topic::Timing.name(),
        }
    }

    fn generator(self) -> &'static dyn Generator {
        match self {
            Self::RequestVote => &vote::CASES,
            Self::AppendEntries => &append_cases::CASES,
            Self::Commit => &commit::CASES,
            Self::Election => &election::CASES,
            Self::Possible => &possible::CASES,
            Self::Repair => &repair::CASES,
            Self::Membership => &membership::CASES,
            Self::Snapshot => &snapshot::CASES,
            Self::Timing => &timing::CASES,
        }
    }

    /// The topic of each case. A case is repeated according to its weight.
    pub(crate) fn topics(self) -> Vec<Topic> {
        self.generator().topics()
    }

    /// Finds the case at a position of [`Self::topics`] in a random run.
    pub(crate) fn generate(self, case: usize, dice: &mut Dice) -> Rc<dyn Subject> {
        let found = self.search(case, dice);
        let certain = found.or_else(|| self.search(case, &mut Dice::new(&[])));
        certain.expect("a test finds every case in the fixed runs")
    }

    fn search(self, case: usize, dice: &mut Dice) -> Option<Rc<dyn Subject>> {
        (0..MAX_RUNS).find_map(|_| self.generator().find(case, dice))
    }
}

impl Topic {
    /// The kinds that have questions on this topic.
    #[must_use]
    pub fn kinds(self) -> Vec<Kind> {
        let all = Kind::ALL.iter().copied();
        all.filter(|kind| kind.topics().contains(&self)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// If the fixed runs contain every case, generating a question cannot fail.
    #[test]
    fn every_case_is_in_the_fixed_runs() {
        for kind in Kind::ALL {
            for case in 0..kind.topics().len() {
                let found = kind.search(case, &mut Dice::new(&[]));
                assert!(found.is_some(), "{kind:?}, case {case}");
            }
        }
    }
}
