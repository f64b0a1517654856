//! A request that arrives at a node, which the student plays.

use std::cmp::Ordering;

use glassraft_base::{NodeId, Wording, wording};
use glassraft_world::orders::{LoadedNode, Order, Request, RuleChange};

use crate::answer::{Answer, Input, Part, Value};
use crate::cluster::{Cluster, State, table_of};
use crate::content::{Act, Demonstration, Field, Mistake, Reason, ShownNode};
use crate::dice::Dice;
use crate::log::{rank, term_count};

/// The position of the term among the parts.
const TERM_PART: usize = 1;

/// The size of the receiver's log. It is drawn before the run, so that it says nothing about the answer.
#[derive(Clone, Copy, Debug)]
pub(super) struct Size {
    entries: usize,
    terms: usize,
    last_term: u64,
}

impl Size {
    pub(super) fn random(dice: &mut Dice) -> Self {
        Self {
            entries: 4 + dice.position(3),
            terms: 2 + dice.position(2),
            last_term: 3 + dice.below(3),
        }
    }

    pub(super) fn fits(self, log: &[u64]) -> bool {
        rank(log) == (self.last_term, self.entries as u64) && term_count(&[log]) == self.terms
    }
}

#[derive(Debug)]
pub(super) struct Delivery {
    pub(super) state: State,
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    pub(super) request: Request,
}

impl Delivery {
    /// The receiver before the request arrives.
    pub(super) fn own(&self) -> &LoadedNode {
        &self.state[self.to.index()]
    }

    /// Whether a real node agrees to the request, and its state afterwards; `None` if it halts.
    pub(super) fn outcome(&self, change: Option<RuleChange>) -> Option<(bool, LoadedNode)> {
        let mut cluster = Cluster::at(&self.state, change);
        let from = self.from;
        let request = self.request.clone();
        let sent = cluster.tell(self.to, &Order::Hand { from, request });
        let reply = sent.iter().find(|packet| packet.from == self.to)?;
        Some((!reply.reject, cluster.node(self.to)))
    }

    pub(super) fn prompt(&self) -> Wording {
        wording!("You are {node}, and a request arrives.", node = self.to)
    }

    pub(super) fn poll_question(&self) -> Wording {
        wording!("What does {node} reply?", node = self.to)
    }

    /// The receiver, with its term and one more variable. Its role decides nothing, and would hint at the case.
    pub(super) fn row(&self, commit: Option<u64>, fact: Field) -> ShownNode {
        let own = self.own();
        ShownNode {
            commit,
            facts: vec![Field::new("currentTerm", own.term), fact],
            ..ShownNode::plain(self.to, &own.log)
        }
    }

    /// The part that asks whether the term changes. Asking for the new term would give it away, as it is always the highest in sight.
    pub(super) fn term_part() -> Part {
        Part::new(wording!("Does your term change?"), Input::yes_or_no())
    }

    /// A reply as an option of the poll.
    pub(super) fn option(reply: String, answer: &Answer) -> Wording {
        if answer.values()[TERM_PART] == Value::Flag(true) {
            wording!("{reply}, with a new term", reply = reply)
        } else {
            wording!("{reply}, with its old term", reply = reply)
        }
    }

    pub(super) fn term_reason(&self, term: u64) -> Reason {
        term_reason(term, self.own().term)
    }

    /// The answer that is right apart from the term.
    pub(super) fn term_mistake(&self, term: u64, right: &Answer) -> Mistake {
        let is_higher = term > self.own().term;
        let wording = if is_higher {
            wording!("You did not adopt the higher term.")
        } else {
            wording!("You changed your term, although the request has no higher one.")
        };
        Mistake::new(right.with(TERM_PART, Value::Flag(!is_higher)), wording)
    }

    /// Hands the request over. `message` has its name and its fields, `result` is the field of the reply with its
    /// value, and `checks` continues the condition on the receiver's state.
    pub(super) fn demonstration(&self, message: &str, result: &str, checks: &str) -> Demonstration {
        let to = self.to;
        let from = self.from;
        let term = self.outcome(None).map_or(0, |(_, after)| after.term);
        let reply = format!("term {term}, {result}");
        let act = Act {
            text: wording!("{node} replies: `{reply}`.", node = to, reply = reply),
            lines: format!("hand {to} {message} from {from}\nexpect term = {term} on {to}{checks}"),
        };
        Demonstration {
            start: table_of(&self.state),
            has_logs: true,
            acts: vec![act],
        }
    }
}

/// What a request's term means for a node in the term `own`.
pub(super) fn term_reason(term: u64, own: u64) -> Reason {
    let rule = match term.cmp(&own) {
        Ordering::Greater => wording!(
            "A node that sees a higher term adopts it and forgets its vote, even if it then refuses the request."
        ),
        Ordering::Equal => {
            wording!("A request from the current term leaves the term as it is.")
        }
        Ordering::Less => {
            wording!("A node refuses a request from an earlier term, and changes nothing.")
        }
    };
    let check = format!("term {term} {} currentTerm {own}", sign(term, own));
    Reason::new(rule, check)
}

/// The sign that compares two values: `<`, `=` or `>`.
pub(super) fn sign<T: Ord + Copy>(left: T, right: T) -> char {
    match left.cmp(&right) {
        Ordering::Less => '<',
        Ordering::Equal => '=',
        Ordering::Greater => '>',
    }
}
