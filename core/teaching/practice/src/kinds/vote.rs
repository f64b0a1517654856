//! Answer this RequestVote.

use std::cmp::Ordering::{self, Equal, Greater, Less};
use std::rc::Rc;

use glassraft_base::{NodeId, Wording, wording};
use glassraft_world::orders::{Request, RuleChange};

use super::delivery::{Delivery, Size, sign};
use super::misconception;
use super::subject::{Case, Subject};
use crate::answer::{Answer, Input, Part, Value, joined};
use crate::content::{Content, Demonstration, Field, Message, Mistake, Poll, Reason};
use crate::dice::Dice;
use crate::log::rank;
use crate::sketch::Sketch;
use crate::topic::Topic;

/// A case is the request's term compared with the voter's, and a trap. Each of the four answers has the weight 6.
pub(super) const CASES: [(VoteCase, usize); 10] = [
    (VoteCase(Greater, Trap::ShorterButLater), 3),
    (VoteCase(Greater, Trap::VotedInEarlierTerm), 2),
    (VoteCase(Greater, Trap::EqualLogs), 1),
    (VoteCase(Equal, Trap::Repeated), 3),
    (VoteCase(Equal, Trap::EqualLogs), 3),
    (VoteCase(Greater, Trap::LongerButEarlier), 4),
    (VoteCase(Greater, Trap::SameTermButShorter), 2),
    (VoteCase(Less, Trap::Outdated), 2),
    (VoteCase(Equal, Trap::VotedForAnother), 3),
    (VoteCase(Equal, Trap::SameTermButShorter), 1),
];

const CHANGES: [RuleChange; 8] = [
    RuleChange::VoteInOldTerm,
    RuleChange::VoteTwice,
    RuleChange::RefuseRepeatedRequest,
    RuleChange::KeepVoteInNewTerm,
    RuleChange::VoteForLongestLog,
    RuleChange::VoteByLastTerm,
    RuleChange::VoteForBetterLogOnly,
    RuleChange::VoteForAnyLog,
];

#[derive(Clone, Copy, Debug)]
pub(super) struct VoteCase(Ordering, Trap);

/// What makes the request hard to judge. Comparisons describe the candidate's log.
#[derive(Clone, Copy, Debug)]
enum Trap {
    ShorterButLater,
    LongerButEarlier,
    SameTermButShorter,
    EqualLogs,
    VotedInEarlierTerm,
    VotedForAnother,
    Repeated,
    Outdated,
}

impl Trap {
    fn change(self) -> RuleChange {
        match self {
            Self::ShorterButLater | Self::LongerButEarlier => RuleChange::VoteForLongestLog,
            Self::SameTermButShorter => RuleChange::VoteByLastTerm,
            Self::EqualLogs => RuleChange::VoteForBetterLogOnly,
            Self::VotedInEarlierTerm => RuleChange::KeepVoteInNewTerm,
            Self::VotedForAnother => RuleChange::VoteTwice,
            Self::Repeated => RuleChange::RefuseRepeatedRequest,
            Self::Outdated => RuleChange::VoteInOldTerm,
        }
    }
}

/// The fields of a RequestVote.
#[derive(Clone, Copy, Debug)]
struct Fields {
    term: u64,
    last_index: u64,
    last_term: u64,
}

impl Fields {
    fn request(self) -> Request {
        Request::RequestVote {
            term: self.term,
            last_log_index: self.last_index,
            last_log_term: self.last_term,
        }
    }

    fn shown(self) -> Vec<Field> {
        vec![
            Field::new("term", self.term),
            Field::new("lastLogIndex", self.last_index),
            Field::new("lastLogTerm", self.last_term),
        ]
    }
}

/// The nodes that take part in a case.
#[derive(Clone, Copy, Debug)]
struct Cast {
    voter: NodeId,
    candidate: NodeId,
    /// The node whose request reaches the voter first, and brings it into its term. It may be the candidate.
    first: NodeId,
}

impl VoteCase {
    fn fits(self, sketch: &Sketch, cast: Cast) -> bool {
        let Self(term, trap) = self;
        let [own, theirs, first] =
            [cast.voter, cast.candidate, cast.first].map(|it| rank(sketch.log(it)));
        let logs = (theirs.0.cmp(&own.0), theirs.1.cmp(&own.1));
        let have_right_logs = match trap {
            Trap::ShorterButLater => logs == (Greater, Less),
            Trap::LongerButEarlier => logs == (Less, Greater),
            Trap::SameTermButShorter => logs == (Equal, Less),
            Trap::EqualLogs => theirs == own,
            Trap::VotedInEarlierTerm | Trap::VotedForAnother | Trap::Repeated | Trap::Outdated => {
                theirs >= own
            }
        };
        have_right_logs
            && match (term, trap) {
                (Greater, _) | (_, Trap::Repeated) => cast.first == cast.candidate,
                (_, Trap::VotedForAnother) => cast.first != cast.candidate && first >= own,
                _ => first < own,
            }
    }
}

impl Case for VoteCase {
    fn topic(self) -> Topic {
        match self.1 {
            Trap::ShorterButLater
            | Trap::LongerButEarlier
            | Trap::SameTermButShorter
            | Trap::EqualLogs => Topic::UpToDate,
            Trap::VotedInEarlierTerm | Trap::VotedForAnother | Trap::Repeated | Trap::Outdated => {
                Topic::Votes
            }
        }
    }

    fn find(self, dice: &mut Dice) -> Option<Rc<dyn Subject>> {
        let Self(order, trap) = self;
        let size = Size::random(dice);
        let (cast, played) = Sketch::search(5, dice, |sketch, random| {
            let voter = random.pick(sketch.followers().filter(|it| size.fits(sketch.log(*it))))?;
            let others = || sketch.followers().filter(move |node| *node != voter);
            let casts = others().flat_map(|candidate| {
                others().map(move |first| Cast {
                    voter,
                    candidate,
                    first,
                })
            });
            random.pick(casts.filter(|cast| self.fits(sketch, *cast)))
        })?;
        let mut cluster = played.cluster;
        let from = cast.candidate;
        let to = cast.voter;
        let term = cluster.node(from).term + 1;
        // The candidate's request is delayed, or else it is duplicated.
        let is_duplicate = order == Equal && cast.first == from;
        cluster.stand(from, term, |node| is_duplicate && node == to);
        if cast.first != from {
            cluster.stand(cast.first, term + u64::from(order == Less), |node| {
                node == to
            });
        }
        let has_other_vote = cluster.node(to).vote.is_some_and(|vote| vote != from);
        if matches!(trap, Trap::VotedInEarlierTerm) && !has_other_vote {
            return None;
        }
        let (last_term, last_index) = rank(&cluster.node(from).log);
        let fields = Fields {
            term,
            last_index,
            last_term,
        };
        let state = cluster.state();
        let request = fields.request();
        let delivery = Delivery {
            state,
            from,
            to,
            request,
        };
        Some(Rc::new(Vote {
            delivery,
            fields,
            trap,
        }))
    }
}

#[derive(Debug)]
struct Vote {
    delivery: Delivery,
    fields: Fields,
    trap: Trap,
}

/// The election restriction.
pub(super) fn up_to_date_rule() -> Wording {
    wording!(
        "A node votes only for a log that is at least as up-to-date as its own: the later last term wins, and with equal terms the longer log."
    )
}

fn answer(is_granted: bool, has_new_term: bool) -> Answer {
    Answer::new(vec![Value::Flag(is_granted), Value::Flag(has_new_term)])
}

/// The first part of an answer as a field of the reply.
fn result(answer: &Answer) -> String {
    format!("voteGranted {}", answer.values()[0] == Value::Flag(true))
}

impl Vote {
    fn real_answer(&self, change: Option<RuleChange>) -> Option<Answer> {
        let (is_granted, after) = self.delivery.outcome(change)?;
        Some(answer(is_granted, after.term != self.delivery.own().term))
    }

    /// The checks in their order, up to the first that fails.
    fn reasons(&self) -> Vec<Reason> {
        let own = self.delivery.own();
        let from = self.delivery.from;
        let fields = self.fields;
        let mut reasons = vec![self.delivery.term_reason(fields.term)];
        if fields.term < own.term {
            return reasons;
        }
        if fields.term == own.term
            && let Some(vote) = own.vote
        {
            let rule =
                wording!("A node votes for one candidate in a term, and may repeat that vote.");
            let relation = if vote == from { '=' } else { '≠' };
            let check = format!("candidateId {from} {relation} votedFor {vote}");
            reasons.push(Reason::new(rule, check));
            if vote != from {
                return reasons;
            }
        }
        let (term, index) = rank(&own.log);
        let theirs = fields.last_term;
        let length = fields.last_index;
        let mut check = format!("lastLogTerm {theirs} {} {term}", sign(theirs, term));
        if theirs == term {
            check += &format!(", lastLogIndex {length} {} {index}", sign(length, index));
        }
        reasons.push(Reason::new(up_to_date_rule(), check));
        reasons
    }
}

impl Subject for Vote {
    fn content(&self, _: &mut Dice) -> Content {
        let delivery = &self.delivery;
        let right = self.real_answer(None).expect("a correct node replies");
        let vote = (delivery.own().vote).map_or_else(|| wording!("none"), Wording::from);
        let answers = [true, false].map(|flag| [true, false].map(|it| answer(flag, it)));
        let offered = answers
            .concat()
            .into_iter()
            .map(|it| (Delivery::option(result(&it), &it), it));
        Content {
            prompt: delivery.prompt(),
            rows: vec![delivery.row(None, Field::new("votedFor", vote))],
            message: Some(Message {
                name: "RequestVote",
                from: delivery.from,
                fields: self.fields.shown(),
            }),
            parts: vec![
                Part::new(wording!("Do you grant the vote?"), Input::yes_or_no()),
                Delivery::term_part(),
            ],
            reasons: self.reasons(),
            poll: Poll::new(delivery.poll_question(), offered, &right),
            right,
        }
    }

    fn mistakes(&self, right: &Answer) -> Vec<Mistake> {
        let changed = |change| self.real_answer(Some(change));
        let mut all = misconception::mistakes(&CHANGES, self.trap.change(), changed);
        all.push(self.delivery.term_mistake(self.fields.term, right));
        all
    }

    fn demonstration(&self, right: &Answer) -> Demonstration {
        let fields = joined(self.fields.shown(), " ");
        let message = format!("RequestVote {fields}");
        self.delivery.demonstration(&message, &result(right), "")
    }
}
