//! What the app shows of the futures of a moment.

use glassraft_futures::{FUTURES, FuturesQuestion, Group, Outcome, Safety};

/// A question, and the futures that have been run for it so far.
#[derive(Clone, Debug, PartialEq)]
pub struct Forecast {
    pub question: FuturesQuestion,
    pub groups: Vec<Group>,
    /// In how many futures the waiting client is told that its write succeeded.
    pub acknowledged: usize,
    pub safety: Option<Safety>,
}

impl Forecast {
    pub fn total(&self) -> usize {
        self.groups.iter().map(|group| group.count).sum()
    }

    pub fn count(&self, outcome: Outcome) -> usize {
        let group = self.groups.iter().find(|it| it.example.outcome == outcome);
        group.map_or(0, |it| it.count)
    }

    /// In how many futures the next leader has the write's entry.
    pub fn survivals(&self) -> usize {
        self.count(Outcome::Survived) + self.count(Outcome::Held)
    }

    pub fn is_complete(&self) -> bool {
        self.total() == FUTURES as usize
    }
}

/// A command about the futures of the shown moment.
#[derive(Clone, Debug, PartialEq)]
pub enum FuturesCommand {
    Ask(FuturesQuestion),
    /// Show the future with this number on a branch of its own.
    Open(u32),
    /// Return from such a branch to the count.
    Return,
    Close,
}
