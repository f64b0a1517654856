//! The proof that a promise has been violated.

use std::fmt;
use std::ops::Deref;

use crate::EventId;

/// A sentence that proves a violation, with the events that it cites. It can be used as its full text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Evidence {
    text: String,
    without_events: String,
    events: Vec<EventId>,
    /// Where the claim ends in `without_events`, if details follow it.
    claim_end: Option<usize>,
}

impl Evidence {
    /// Adds the event that shows what has just been said, as in "n1 has committed it (event 7)".
    #[must_use]
    pub fn citing(self, event: EventId) -> Self {
        self.with_citation(&format!(" (event {})", event.0), event)
    }

    /// Adds words that cite an event, and that only a reader of the trace needs.
    #[must_use]
    pub fn with_citation(mut self, words: &str, event: EventId) -> Self {
        self.text.push_str(words);
        self.events.push(event);
        self
    }

    /// Continues the sentence.
    #[must_use]
    pub fn then(mut self, rest: impl Into<Self>) -> Self {
        let rest = rest.into();
        self.text.push_str(&rest.text);
        self.without_events.push_str(&rest.without_events);
        self.events.extend(rest.events);
        self
    }

    /// Ends the claim with a colon, and adds the details.
    #[must_use]
    pub fn with_details(mut self, details: Self) -> Self {
        self.claim_end = Some(self.without_events.len());
        self.then(": ").then(details)
    }

    /// The events that the sentence cites, in its own order.
    #[must_use]
    pub fn events(&self) -> &[EventId] {
        &self.events
    }

    /// The sentence for a reader who has no use for the numbers of events.
    #[must_use]
    pub fn without_events(&self) -> &str {
        &self.without_events
    }

    /// What the sentence claims, without its details and events.
    #[must_use]
    pub fn claim(&self) -> &str {
        &self.without_events[..self.claim_end.unwrap_or(self.without_events.len())]
    }
}

impl From<String> for Evidence {
    fn from(text: String) -> Self {
        Self {
            without_events: text.clone(),
            text,
            ..Self::default()
        }
    }
}

impl From<&str> for Evidence {
    fn from(text: &str) -> Self {
        text.to_owned().into()
    }
}

impl Deref for Evidence {
    type Target = str;

    fn deref(&self) -> &str {
        &self.text
    }
}

impl fmt::Display for Evidence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quoted_value_is_no_citation() {
        let details = Evidence::from("n1 had committed it").citing(EventId(8));
        let evidence = Evidence::from("n2 lacks `a: b (event 3)'").with_details(details);
        assert_eq!(
            &*evidence,
            "n2 lacks `a: b (event 3)': n1 had committed it (event 8)"
        );
        assert_eq!(
            evidence.without_events(),
            "n2 lacks `a: b (event 3)': n1 had committed it"
        );
        assert_eq!(evidence.claim(), "n2 lacks `a: b (event 3)'");
        assert_eq!(evidence.events(), [EventId(8)]);
    }
}
