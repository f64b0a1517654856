//! Who can become leader.

use glassraft_base::{NodeId, Wording, wording};

use crate::example::{Example, Move, Round};
use crate::history::sequel;
use crate::membership::{Majority, is_member, is_quorum, quorums};
use crate::rank::rank;
use crate::state::State;
use crate::survival::Survival;
use crate::table::node;

/// An answer that unknown logs may leave open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The claim holds whatever the unknown logs are.
    Yes,
    /// The claim fails whatever the unknown logs are.
    No,
    /// The known logs do not decide the claim.
    Unknown,
}

/// How a node would fare if it stood in a new term before any log changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Candidate {
    node: NodeId,
    can_win: Verdict,
    voters: Vec<NodeId>,
    example: Option<Example>,
    majorities: Vec<Majority>,
    may_stand: bool,
    /// Whether the node is up in a table with configurations, so that its verdict needs more than a count.
    has_reason: bool,
}

impl Candidate {
    /// How each node would fare. `filled` has a log for each node, unless none was found that fits the settings.
    pub(crate) fn all(
        state: &State<'_>,
        filled: Option<&[Vec<u64>]>,
        survival: Option<&Survival>,
    ) -> Vec<Self> {
        (0..state.size())
            .map(|row| Self::of(state, row, filled, survival))
            .collect()
    }

    fn of(
        state: &State<'_>,
        row: usize,
        filled: Option<&[Vec<u64>]>,
        survival: Option<&Survival>,
    ) -> Self {
        let membership = &state.membership;
        let configuration = state.table.configuration_of(node(row));
        let is_up = |other: usize| !state.table.rows[other].is_down;
        let others = (0..state.size()).filter(|&other| other != row && is_up(other) && is_up(row));
        let own = state.logs[row].as_deref();
        let would_vote = |other: usize| match (state.logs[other].as_deref(), own) {
            (Some(voter), Some(log)) => Some(rank(voter) <= rank(log)),
            (None, Some(log)) => {
                // No entry is later than its node's term, and a leader has all entries of its own.
                let last = rank(log).0;
                let term = state.terms[other];
                let leading = state
                    .leader_of(term)
                    .and_then(|leader| state.logs[leader].as_deref());
                (state.is_dated && (term < last || term == last && leading == own)).then_some(true)
            }
            (_, None) => None,
        };
        let is_ruled_out = own
            .zip(survival)
            .is_some_and(|(log, fates)| fates.rules_out(log));
        let counts = |other| {
            configuration
                .as_ref()
                .is_some_and(|known| is_member(known, other))
        };
        let may_stand = own.map_or_else(
            || membership.may_elect(row, None, &|_| true),
            |log| membership.may_stand(row, log, state.least_commit(row)),
        );
        let voters: Vec<NodeId> = others
            .filter(|&other| may_stand && counts(other) && would_vote(other) == Some(true))
            .map(node)
            .collect();
        let is_sure = |other| other == row && is_up(row) || voters.contains(&node(other));
        let may_vote = |other| is_up(other) && would_vote(other) != Some(false);
        let majorities = configuration
            .as_ref()
            .map_or(Vec::new(), |known| Majority::all(known, &is_sure));
        let can_win = if !is_up(row)
            || is_ruled_out
            || !may_stand
            || !membership.may_elect(row, own, &may_vote)
        {
            Verdict::No
        } else if configuration.is_some() && majorities.iter().all(Majority::is_reached) {
            Verdict::Yes
        } else {
            Verdict::Unknown
        };
        let example = filled.filter(|_| can_win == Verdict::Yes).and_then(|logs| {
            let mut start = state.restarted(logs);
            for (at, each) in start.rows.iter_mut().enumerate() {
                each.is_down = !is_up(at);
            }
            let planned = Move {
                leader: row,
                appends: 0,
                copies: Vec::new(),
            };
            let round = Round::play(membership, logs, start.highest_term() + 1, &planned, |it| {
                voters.contains(&node(it))
            })?;
            sequel(start, vec![round])
        });
        Self {
            node: node(row),
            can_win,
            voters,
            example,
            majorities,
            may_stand,
            has_reason: is_up(row) && state.table.has_membership(),
        }
    }

    /// The node that would stand.
    #[must_use]
    pub fn node(&self) -> NodeId {
        self.node
    }

    /// Whether a majority would vote for the node. One that is down neither stands nor votes.
    #[must_use]
    pub fn can_win(&self) -> Verdict {
        self.can_win
    }

    /// The other nodes that would certainly vote for the candidate, even if they are too few.
    #[must_use]
    pub fn voters(&self) -> &[NodeId] {
        &self.voters
    }

    /// The majorities that the candidate needs, with the votes that it certainly gets. There are two in a joint configuration.
    #[must_use]
    pub fn majorities(&self) -> &[Majority] {
        &self.majorities
    }

    /// Whether the candidate's configuration lets it start an election.
    #[must_use]
    pub fn may_stand(&self) -> bool {
        self.may_stand
    }

    /// The verdict with the count of each majority, if the table has configurations and the node is up.
    #[must_use]
    pub fn reason(&self) -> Option<Wording> {
        let node = self.has_reason.then_some(self.node)?;
        if !self.may_stand {
            return Some(wording!(
                "{node} does not stand, because it is not a member of its own latest configuration.",
                node = node
            ));
        }
        let claim = match self.can_win {
            Verdict::Yes => wording!("{node} can win.", node = node),
            Verdict::No => wording!("{node} cannot win.", node = node),
            Verdict::Unknown => wording!(
                "Whether {node} can win may depend on the unknown logs.",
                node = node
            ),
        };
        Some(Majority::after(claim, &self.majorities))
    }

    /// The election that the candidate wins.
    #[must_use]
    pub fn example(&self) -> Option<Example> {
        self.example.clone()
    }
}

/// What can come of the elections under way, and two leaders that one term can have.
pub(crate) fn elections(state: &State<'_>, all: &[Candidate]) -> Vec<Wording> {
    let standing = state
        .rows()
        .filter(|(_, row)| row.is_candidate && !row.is_down);
    let mut pairs =
        (0..all.len()).flat_map(|one| (one + 1..all.len()).map(move |other| (one, other)));
    let split = if state.table.has_membership() {
        pairs.find_map(|(one, other)| split(state, &all[one], &all[other]))
    } else {
        None
    };
    standing
        .filter_map(|(at, _)| prospect(state, at))
        .chain(split)
        .collect()
}

/// Whether a candidate can win the term that it is in, before any log changes.
fn prospect(state: &State<'_>, row: usize) -> Option<Wording> {
    let term = state.terms[row];
    let log = state.logs[row].as_deref()?;
    let itself = node(row);
    if state.tip(term).is_some() || state.leader_of(term).is_some() {
        return Some(wording!(
            "{node} cannot win term {term}, which already has a leader.",
            node = itself,
            term = term
        ));
    }
    // A node that is down or in a later term may have granted its vote before.
    let grants = |other: usize| match state.vote(other).flatten() {
        Some(chosen) if state.terms[other] == term => Some(chosen == itself),
        _ if state.has_stood(other, term) => Some(false),
        _ if state.terms[other] > term => None,
        _ => {
            let fits = rank(state.logs[other].as_deref()?) <= rank(log);
            (!fits || !state.table.rows[other].is_down).then_some(fits)
        }
    };
    let configuration = state.membership.of(log);
    let is_sure = |other| grants(other) == Some(true);
    let claim = if is_quorum(configuration, &is_sure) {
        wording!(
            "The candidate {node} can still win term {term}.",
            node = itself,
            term = term
        )
    } else if is_quorum(configuration, &|other| grants(other) != Some(false)) {
        wording!(
            "The candidate {node} can win term {term} only with votes that the table leaves open.",
            node = itself,
            term = term
        )
    } else {
        wording!(
            "The candidate {node} cannot win term {term}.",
            node = itself,
            term = term
        )
    };
    Some(Majority::after(
        claim,
        &Majority::all(configuration, &is_sure),
    ))
}

/// How two nodes are elected by majorities that do not overlap.
fn split(state: &State<'_>, one: &Candidate, other: &Candidate) -> Option<Wording> {
    let ways = |own: &Candidate, taken: &[usize]| {
        let row = own.node.index();
        if own.can_win != Verdict::Yes {
            return None;
        }
        let log = state.logs[row].as_deref()?;
        let free = Vec::from_iter(
            own.voters
                .iter()
                .map(|voter| voter.index())
                .filter(|voter| !taken.contains(voter)),
        );
        Some(
            quorums(state.membership.of(log), &[row], &free)
                .map(move |chosen| [vec![row], chosen].concat()),
        )
    };
    let both = ways(one, &[other.node.index()])?
        .find_map(|first| Some([ways(other, &first)?.next()?, first]))?;
    let [others, voters] = both.map(|rows| Vec::from_iter(rows.into_iter().map(node)));
    Some(wording!(
        "One term can have two leaders, because {one} can be elected by {voters}, and {other} by {others}.",
        one = one.node,
        voters = &voters[..],
        other = other.node,
        others = &others[..]
    ))
}
