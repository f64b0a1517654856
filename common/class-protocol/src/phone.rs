//! What a phone sends, and what it is told. Its side is written in JavaScript: `cli/src/voting/phone/script.js`.

use serde::{Deserialize, Serialize};

use crate::screen::{PhoneResult, PhoneTexts};

/// An answer of a phone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Vote {
    /// The number from [`BallotView::ballot`].
    pub ballot: u64,
    /// 0 for the first vote, 1 for the second.
    pub vote: usize,
    /// The index of the answer.
    pub answer: usize,
}

/// What a phone is told. On the wire, the fields of its parts stand beside its own.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct PhoneView {
    /// How many phones have answered in the open vote.
    pub answered: usize,
    /// The number of phones in the class.
    pub of: usize,
    /// The votes on the current question, or `None` while there is no question.
    #[serde(flatten)]
    pub ballot: Option<BallotView>,
    /// The present screen, or `None` if the phone has it already.
    #[serde(flatten)]
    pub update: Option<ScreenUpdate>,
    /// Whether the last answer of the phone came after its vote was closed.
    pub late: bool,
}

/// What a phone knows of the votes on a question.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct BallotView {
    /// The number that phones send with a vote, so that no answer counts for a later question.
    pub ballot: u64,
    /// The index of the open vote.
    pub open: Option<usize>,
    /// Whether the class could vote, and cannot any more.
    pub closed: bool,
    /// The answers of this phone in the first and in the second vote.
    pub yours: [Option<usize>; 2],
    pub result: Option<PhoneResult>,
}

/// A screen that is new to a phone.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ScreenUpdate {
    /// The texts of the screen, or `None` until the projector shows something.
    pub screen: Option<PhoneTexts>,
    /// The number under which the phone can load the view; `None` if the screen has no picture.
    pub picture: Option<u64>,
}
