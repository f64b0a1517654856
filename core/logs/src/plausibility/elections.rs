//! Who can have led each term, and whether the named votes can have been granted.
//!
//! The terms are visited from the latest back. A log that no leader of those terms can have sent is *settled*: the node
//! already had it when they began.

use std::collections::BTreeMap;

use glassraft_base::{NodeId, Wording, wording};

use crate::rank::before;
use crate::state::{Rules, State};
use crate::table::node;
use crate::violation::{Property, Violation};

/// For each term, the rows that may have led it. It is empty if the table names no terms.
pub(super) type Leaders = BTreeMap<u64, Vec<usize>>;

struct Term<'a> {
    state: &'a State<'a>,
    rules: Rules,
    number: u64,
    tip: Option<&'a [u64]>,
    /// The logs at the end of the term, as far as they are certain.
    settled: Vec<Option<&'a [u64]>>,
    /// For each node, how many later leaders it may have heard from.
    later_leaders: Vec<usize>,
}

pub(super) fn check(state: &State<'_>, rules: Rules) -> Result<Leaders, Violation> {
    let mut all = Leaders::new();
    let mut term = Term {
        state,
        rules,
        number: 0,
        tip: None,
        settled: state.logs.iter().map(Option::as_deref).collect(),
        later_leaders: vec![0; state.size()],
    };
    // Nothing is certain about the terms that a snapshot hides.
    if state.is_dated {
        for number in (state.table.guess.until.0.max(1)..=state.highest).rev() {
            term.number = number;
            term.tip = state.tip(number);
            let leaders = term.leaders()?;
            (0..state.size()).try_for_each(|row| term.check_vote(row, &leaders))?;
            term.settled = (0..state.size())
                .map(|row| term.at_start(row, &leaders))
                .collect();
            for (row, count) in term.later_leaders.iter_mut().enumerate() {
                *count += usize::from(
                    state.has_reached(row, number) && leaders.iter().any(|&leader| leader != row),
                );
            }
            all.insert(number, leaders);
        }
    }
    Ok(all)
}

impl<'a> Term<'a> {
    /// The log that a node had as the leader of the term, if that is known.
    fn log_as_leader(&self, row: usize) -> Option<&'a [u64]> {
        self.tip.or(self.settled[row])
    }

    /// The log of a node when the term began, if it is certain whichever of these nodes led.
    fn at_start(&self, row: usize, leaders: &[usize]) -> Option<&'a [u64]> {
        let log = self.settled[row]?;
        if log.is_empty()
            || self.state.still_stands(row, self.number)
            || !self.state.has_reached(row, self.number)
        {
            return Some(log);
        }
        let may_have_sent = |&leader: &usize| {
            leader != row
                && self
                    .log_as_leader(leader)
                    .is_none_or(|sent| sent.starts_with(log))
        };
        (!leaders.iter().any(may_have_sent)).then(|| before(log, self.number))
    }

    /// Whether a node can have had the leader's log at the end of the term.
    fn may_have_written(&self, row: usize) -> bool {
        let (Some(tip), Some(log)) = (
            self.tip,
            self.settled[row].or(self.state.logs[row].as_deref()),
        ) else {
            return true;
        };
        let kept = if self.rules.may_send_early() {
            before(tip, self.number)
        } else {
            tip
        };
        let is_sent = self.settled[row].is_none();
        // Only a conflict shortens a log, so a node that ends with a mere prefix of what it wrote needs two later leaders: one to
        // overwrite its entries, and one to send the prefix again.
        let needed = if tip.starts_with(log) { 2 } else { 1 };
        let has_kept = log.starts_with(kept) && (is_sent || tip.starts_with(log));
        has_kept || is_sent && self.later_leaders[row] >= needed
    }

    /// Whether a node's log was certainly too up-to-date for it to have elected this leader.
    fn refuses(&self, row: usize, leader: usize) -> bool {
        let logs = self
            .at_start(row, &[leader])
            .zip(self.log_as_leader(leader));
        logs.is_some_and(|(own, other)| self.state.outranks(own, before(other, self.number)))
    }

    fn leaders(&self) -> Result<Vec<usize>, Violation> {
        let state = self.state;
        let term = self.number;
        let named = state.leader_of(term);
        let fits = |&row: &usize| {
            named.is_none_or(|leader| leader == row)
                && state.has_reached(row, term)
                && !state.still_stands(row, term)
                && self.may_have_written(row)
        };
        let writers: Vec<usize> = (0..state.size()).filter(fits).collect();
        let can_win = |&leader: &usize| {
            let votes = |row| state.may_back(row, term, leader) && !self.refuses(row, leader);
            let log = self.log_as_leader(leader).map(|own| before(own, term));
            state.may_back(leader, term, leader) && state.membership.may_elect(leader, log, &votes)
        };
        let leaders: Vec<usize> = writers.iter().copied().filter(can_win).collect();
        if leaders.is_empty() && (self.tip.is_some() || named.is_some()) {
            return Err(self.without_leader(&writers));
        }
        Ok(leaders)
    }

    fn without_leader(&self, writers: &[usize]) -> Violation {
        let state = self.state;
        let term = self.number;
        let nodes: Vec<NodeId> = writers.iter().copied().map(node).collect();
        let mut reason = wording!(
            "Term {term} had a leader, but no node with a fitting log ({nodes}) can have won its election.",
            term = term,
            nodes = &nodes[..]
        );
        let mut property = Property::Vote;
        for row in 0..state.size() {
            let base = self.tip.map(|tip| before(tip, term));
            let detail = if base.is_some_and(|log| !state.membership.may_stand(row, log, 0)) {
                wording!("{node} was not a member.", node = node(row))
            } else if writers
                .iter()
                .any(|&leader| !state.may_back(row, term, leader))
            {
                self.missing_vote(row)
            } else if writers.iter().any(|&leader| self.refuses(row, leader)) {
                property = Property::ElectionRestriction;
                wording!(
                    "{node} already had a more up-to-date log.",
                    node = node(row)
                )
            } else {
                continue;
            };
            reason = wording!("{claim} {detail}", claim = reason, detail = detail);
        }
        Violation::new(property, reason)
    }

    fn missing_vote(&self, row: usize) -> Wording {
        match self.state.vote(row).flatten() {
            _ if self.state.still_stands(row, self.number) => wording!(
                "{node} is a candidate, so it has voted for itself.",
                node = node(row)
            ),
            _ if self.state.has_stood(row, self.number) => {
                wording!(
                    "{node} received a vote in that term, so it stood and voted for itself.",
                    node = node(row)
                )
            }
            Some(candidate) if self.state.terms[row] == self.number => {
                wording!(
                    "The vote of {node} went to {candidate}.",
                    node = node(row),
                    candidate = candidate
                )
            }
            _ => wording!("{node} has not voted in that term.", node = node(row)),
        }
    }

    fn check_vote(&self, row: usize, leaders: &[usize]) -> Result<(), Violation> {
        let state = self.state;
        let term = self.number;
        let reason = match state.vote(row).filter(|_| state.terms[row] == term) {
            Some(Some(candidate)) if self.is_ahead(row, candidate.index(), leaders) => wording!(
                "{node} cannot have voted for {candidate} in term {term}, because its own log was more up-to-date.",
                node = node(row),
                candidate = candidate,
                term = term
            ),
            Some(None) if term == 1 && leaders.is_empty() => {
                return Err(Violation::new(
                    Property::Vote,
                    wording!(
                        "Term 1 cannot have had a leader, so {node} learned of it from a vote request. All logs were empty then, so {node} must have voted.",
                        node = node(row)
                    ),
                ));
            }
            _ => return Ok(()),
        };
        Err(Violation::new(Property::ElectionRestriction, reason))
    }

    /// Whether a node's log was more up-to-date throughout the term than that with which a candidate stood.
    fn is_ahead(&self, row: usize, candidate: usize, leaders: &[usize]) -> bool {
        let under = |leader: &[usize]| {
            let led = if leader == [candidate] {
                self.tip.map(|tip| before(tip, self.number))
            } else {
                None
            };
            let logs = self
                .at_start(row, leader)
                .zip(led.or(self.at_start(candidate, leader)));
            logs.is_some_and(|(own, other)| self.state.outranks(own, other))
        };
        leaders.chunks(1).all(under) && (self.tip.is_some() || under(&[]))
    }
}
