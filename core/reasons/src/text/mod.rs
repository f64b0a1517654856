//! Puts an answer into words. The console prints them as they are, and the app translates them.
//!
//! The first sentence joins a claim and a reason with "because", so each reason is a clause that can follow that word. The second
//! sentence is the outlook.

mod claims;
mod nodes;
mod obstacles;
mod outlooks;
mod reasons;

use glassraft_base::text::{shorten, tenths};
use glassraft_base::{Micros, Wording, wording};

use crate::answer::Answer;
use crate::question::UnknownSubject;
use crate::reason::Reason;

/// The maximum length of a key or a value in a sentence.
const MAX_CHARS: usize = 24;

impl Answer {
    /// The question, as a class would ask it.
    #[must_use]
    pub fn title(&self) -> Wording {
        claims::question(&self.claim)
    }

    /// The reason and what would change it, in one or two sentences.
    #[must_use]
    pub fn sentences(&self) -> Vec<Wording> {
        if let Reason::Unknown(unknown) = self.reason {
            return vec![reasons::unknown(unknown)];
        }
        let first = wording!(
            "{claim}, because {reason}.",
            claim = claims::claim(&self.claim),
            reason = self.reason.clause()
        );
        let outlook = self.outlook.as_ref().map(outlooks::outlook);
        [first].into_iter().chain(outlook).collect()
    }
}

impl UnknownSubject {
    /// What does not exist.
    #[must_use]
    pub fn wording(&self) -> Wording {
        match self {
            Self::Node(node) => wording!("there is no node {node}", node = *node),
            Self::Entry(index) => wording!("no log has an entry {index}", index = *index),
            Self::Request(id) => wording!("there is no recent request {number}", number = id.0),
            Self::Key(key) => wording!("no node has the key {key}", key = shown(key)),
        }
    }
}

/// A key or a value on one line.
fn shown(bytes: &[u8]) -> Wording {
    let text = String::from_utf8_lossy(bytes).replace(char::is_control, " ");
    if text.trim().is_empty() {
        return Wording::Literal(format!("\"{text}\""));
    }
    Wording::Literal(shorten(&text, MAX_CHARS))
}

/// A time that has yet to pass, rounded up to a tenth of a second.
fn time_left(us: Micros) -> Wording {
    Wording::Amount(tenths(us.max(1).next_multiple_of(100_000)))
}
