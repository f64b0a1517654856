//! Keeps the findings on which all readings of a lab's values agree.

use std::collections::BTreeSet;

use super::state::Judge;
use crate::saved_state::{Interpretation, VotePlace};
use crate::verdict::{Departure, Verdict};

impl Judge<'_> {
    /// Keeps the findings on which all readings agree. `judge_by` judges the test by another reading.
    pub(super) fn keep_agreed(&mut self, judge_by: impl Fn(Interpretation) -> Verdict) {
        let readings = &self.test.layout.readings;
        let key = |of: &Departure| (of.line, of.node, of.rule);
        let findings = |of: &Verdict| {
            let departures: BTreeSet<_> = of.departures.iter().map(key).collect();
            (departures, of.violation.as_ref().map(|first| first.line))
        };
        let own = findings(&self.verdict);
        let mut common = self.reading;
        for &other in readings.iter().skip(1) {
            let theirs = findings(&judge_by(other));
            if theirs == own {
                continue;
            }
            self.verdict
                .departures
                .retain(|of| theirs.0.contains(&key(of)));
            common.term.take_if(|place| Some(*place) != other.term);
            common
                .last_index_offset
                .take_if(|offset| Some(*offset) != other.last_index_offset);
            if common.vote != other.vote || common.term.is_none() {
                common.vote = VotePlace::Unknown;
            }
            self.verdict
                .violation
                .take_if(|first| Some(first.line) != theirs.1);
        }
        if common == self.reading {
            return;
        }
        // A doubtful departure may have hidden a later one from the same rule, which needs no guess.
        let certain = judge_by(common);
        for of in certain.departures {
            self.blame_at(of.line, of.node, (of.rule, of.change), of.text);
        }
        if let Some(of) = certain.violation {
            self.violate(of.line, of.property, of.text);
        }
        self.explain_doubts(common);
    }

    /// Names the flags that settle what `common` leaves open.
    fn explain_doubts(&mut self, common: Interpretation) {
        let layout = &self.test.layout;
        let flags = |field: &str, value: &dyn Fn(&Interpretation) -> Option<String>| {
            let values: BTreeSet<_> = layout.readings.iter().filter_map(value).collect();
            Vec::from_iter(values.iter().map(|of| format!("`--field {field}={of}'"))).join(" or ")
        };
        let doubt = |name: &str, choices: String| {
            format!(
                "The saves can be read in several ways, so we cannot tell whether {name} is saved correctly. \
                 Give its position among the encoded values, as in {choices}."
            )
        };
        let vote = |reading: &Interpretation| match reading.vote {
            VotePlace::At { place, .. } => Some(layout.names[place].clone()),
            _ => None,
        };
        let caveats = &mut self.verdict.caveats;
        if common.term != self.reading.term {
            caveats.push(doubt(
                "currentTerm",
                flags("CurrentTerm", &|of| Some(layout.names[of.term?].clone())),
            ));
        }
        if common.vote != self.reading.vote
            && layout
                .readings
                .iter()
                .any(|of| vote(of) != vote(&self.reading))
        {
            caveats.push(doubt("votedFor", flags("VotedFor", &vote)));
        }
        if common.last_index_offset.is_none() {
            caveats.push(format!(
                "The lab's lastLogIndex may not be the index of the last entry, so we cannot tell whether its voters compare logs correctly. \
                 Say what it adds to that index with {}.",
                flags("LastLogOffset", &|of| Some(of.last_index_offset?.to_string()))
            ));
        }
    }
}
