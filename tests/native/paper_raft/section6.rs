//! Membership changes, transcribed: joint consensus from §6 of the paper, and the single-server changes from chapter 4 of
//! Ongaro's dissertation.

use std::collections::BTreeSet;

use super::figure2::{Command, Role, Server};

/// A configuration.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Members {
    /// Only a joint configuration has them.
    pub(crate) old: Option<BTreeSet<usize>>,
    pub(crate) new: BTreeSet<usize>,
}

impl Members {
    fn sets(&self) -> impl Iterator<Item = &BTreeSet<usize>> {
        self.old.iter().chain([&self.new])
    }

    pub(crate) fn contains(&self, server: usize) -> bool {
        self.sets().any(|set| set.contains(&server))
    }
}

#[derive(Debug)]
pub(crate) enum Change {
    Joint(BTreeSet<usize>),
    Add(usize),
    Remove(usize),
}

impl Server {
    /// The latest configuration up to an index, and the index from which the server has it.
    pub(super) fn configuration_at(&self, last: usize) -> (usize, &Members) {
        let logged = (self.state.discarded + 1..=last).rev().find_map(|index| {
            match &self.entry(index)?.command {
                Command::Configuration(members) => Some((index, members)),
                Command::OfClient(_) => None,
            }
        });
        logged.unwrap_or((self.state.discarded, &self.state.snapshot.members))
    }

    /// A configuration counts as soon as it is in the log, and ceases to count if a conflict removes it.
    pub(crate) fn members(&self) -> &Members {
        self.configuration_at(self.last_index()).1
    }

    fn is_configuration_committed(&self) -> bool {
        self.configuration_at(self.last_index()).0 <= self.commit_index
    }

    /// A joint configuration needs a majority of each of its two sets. A server outside them does not count, even if it
    /// is the one that is counting.
    pub(super) fn is_majority(&self, agrees: impl Fn(usize) -> bool) -> bool {
        self.members()
            .sets()
            .all(|set| 2 * set.iter().filter(|server| agrees(**server)).count() > set.len())
    }

    /// A server whose removal is not committed may be the only one with that entry, so it must still be able to lead
    /// (dissertation §4.2.2).
    pub(crate) fn may_stand(&self) -> bool {
        let (index, members) = self.configuration_at(self.last_index());
        members.contains(self.id)
            || index > self.commit_index && self.configuration_at(index - 1).1.contains(self.id)
    }

    /// A removed server must not depose a leader. Whoever runs the timer decides whether the leader was heard recently.
    pub(crate) fn may_disregard(&self) -> bool {
        self.role == Role::Leader || self.followed_in == Some(self.state.current_term)
    }

    /// The configuration with which a change begins; `None` if the server has to refuse.
    pub(crate) fn next_configuration(&self, change: &Change) -> Option<Members> {
        let current = self.members();
        let mut next = current.clone();
        match change {
            Change::Joint(new) => next.old = Some(std::mem::replace(&mut next.new, new.clone())),
            Change::Add(server) => _ = next.new.insert(*server),
            Change::Remove(server) => _ = next.new.remove(server),
        }
        let is_idle = current.old.is_none() && self.is_configuration_committed();
        // The correction of 2015: a commit in this term rules out the unfinished changes of earlier leaders.
        let is_safe = next.old.is_some() || self.has_committed_in_term();
        let is_change = !next.new.is_empty() && next.new != current.new;
        (self.role == Role::Leader && is_idle && is_safe && is_change).then_some(next)
    }

    pub(crate) fn append_configuration(&mut self, members: Members) {
        self.append(Command::Configuration(members));
        // The new majority may already have entries that the old one lacked.
        self.advance_commit_index();
    }

    /// A committed joint configuration is followed by the new one. Once that is committed, a leader outside it steps down.
    pub(crate) fn continue_change(&mut self) {
        if self.role != Role::Leader || !self.is_configuration_committed() {
            return;
        }
        let Members { old, new } = self.members().clone();
        if old.is_some() {
            self.append_configuration(Members { old: None, new });
        } else if !new.contains(&self.id) {
            self.role = Role::Follower;
            self.queries.clear();
        }
    }
}
