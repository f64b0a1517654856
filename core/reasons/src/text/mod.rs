//! Puts an answer into words. The console prints them as they are, and the app translates them.
//!
//! The first sentence joins a claim and a reason with "because", so each reason is a clause that can follow that word. An aside
//! and a forecast may follow.

mod arguments;
mod asides;
mod claims;
mod forecasts;
mod nodes;
mod obstacles;
mod reasons;
mod redis;
mod writes;

pub use writes::{is_book, value_with_key};

use glassraft_base::{Wording, wording};

use crate::answer::Answer;
use crate::forecast::Forecast;
use crate::question::UnknownSubject;
use crate::reason::Reason;

impl Answer {
    /// The question, as a class would ask it.
    #[must_use]
    pub fn title(&self) -> Wording {
        claims::question(&self.claim)
    }

    /// The reason in one or two sentences, and then those of the forecast.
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
        let aside = self.aside.as_ref().map(asides::aside);
        let forecast = self.forecast.iter().flat_map(Forecast::sentences);
        [first].into_iter().chain(aside).chain(forecast).collect()
    }
}

impl UnknownSubject {
    /// What does not exist.
    #[must_use]
    pub fn wording(&self) -> Wording {
        match self {
            Self::Node(node) => wording!("there is no node {node}", node = *node),
            Self::Entry(index) => wording!("no log has an entry {index}", index = *index),
            Self::Request(_) => wording!("there is no such request"),
        }
    }
}
