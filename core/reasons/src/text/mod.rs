//! Puts an answer into words. The console prints them as they are, and the app translates them.
//!
//! The first sentence joins a claim and a reason with "because", so each reason is a clause that can follow that word. The second
//! sentence is the outlook.

mod arguments;
mod claims;
mod nodes;
mod obstacles;
mod outlooks;
mod reasons;
mod writes;

pub use writes::{is_book, value_with_key};

use glassraft_base::{Wording, wording};

use crate::answer::Answer;
use crate::question::UnknownSubject;
use crate::reason::Reason;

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
            Self::Key(key) => wording!("no node has the key {key}", key = arguments::shown(key)),
        }
    }
}
