//! What the app on the projector tells the process, and what the process reports to it.

use serde::{Deserialize, Serialize};

use crate::screen::PhoneScreen;

/// What the process is told.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ClassOrder<Tag = String> {
    /// Let phones connect.
    Open,
    /// The lesson begins.
    Start,
    /// Show this on all phones.
    Show(Box<PhoneScreen<Tag>>),
    /// Close the open vote.
    CloseVote,
    /// Ask the present question anew.
    AskAgain,
    /// End the class.
    Close,
}

/// How far the class has come with a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum VotePhase {
    /// Everyone answers alone.
    First,
    /// Nearly all agree, so there is no second vote.
    Agreed,
    /// Neighbours talk, and everyone answers again.
    Second,
    /// The votes are closed.
    Done,
}

impl VotePhase {
    /// The index of the open vote: 0 for the first, and 1 for the second.
    #[must_use]
    pub fn open_vote(self) -> Option<usize> {
        match self {
            Self::First => Some(0),
            Self::Second => Some(1),
            Self::Agreed | Self::Done => None,
        }
    }
}

/// The state of the class.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClassReport {
    /// Whether the lecturer has gone on from the code for the phones.
    pub has_started: bool,
    pub phones: usize,
    /// The tags of the languages that phones have asked for.
    pub languages: Vec<String>,
    /// How many phones have answered in the open vote.
    pub answered: usize,
    /// The name of the question that phones show.
    pub question: Option<String>,
    pub phase: Option<VotePhase>,
    /// How often each answer was chosen in the first and in the second vote, once they are closed.
    pub votes: Option<[Vec<usize>; 2]>,
    /// How often each answer was chosen so far, while the votes are open. Only the speaker sees these counts.
    pub so_far: Option<[Vec<usize>; 2]>,
    /// Whether enough phones agree in the first vote that no second vote will follow.
    pub agrees: bool,
    /// Where phones connect; `None` while there is no class.
    pub address: Option<String>,
    /// Why the last order failed.
    pub error: Option<String>,
}

impl ClassReport {
    /// How far the class has come with a question; `None` if nobody is there to vote.
    pub fn phase_of(&self, question: &str) -> Option<VotePhase> {
        let is_asked = self.question.as_deref() == Some(question);
        // It takes a moment until phones show a new question.
        let phase = if is_asked { self.phase } else { None };
        (self.address.is_some() && self.phones > 0).then(|| phase.unwrap_or(VotePhase::First))
    }

    /// How often each answer to a question was chosen, in the first and in the second vote.
    pub fn votes_on(&self, question: &str) -> Option<&[Vec<usize>; 2]> {
        let is_asked = self.question.as_deref() == Some(question);
        if !is_asked {
            return None;
        }
        self.votes.as_ref()
    }

    /// How often each answer to a question is chosen in its latest vote, which may be open.
    pub fn latest_votes_on(&self, question: &str) -> Option<&[usize]> {
        let is_asked = self.question.as_deref() == Some(question) && self.phones > 0;
        if !is_asked {
            return None;
        }
        let [first, second] = self.so_far.as_ref()?;
        let has_second = self.phase == Some(VotePhase::Second) || second.iter().any(|n| *n > 0);
        Some(if has_second { second } else { first })
    }
}
