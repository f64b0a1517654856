//! Answer this AppendEntries, and edit your log.

use std::collections::BTreeSet;

use glassraft_base::{Wording, wording};
use glassraft_world::orders::{Request, RuleChange};

use super::delivery::Delivery;
use super::misconception;
use super::subject::Subject;
use crate::answer::{Answer, Input, Part, Value, joined};
use crate::content::{Content, Demonstration, Field, Message, Mistake, Poll, Reason};
use crate::dice::Dice;
use crate::log::{length, shared, term_at};

const CHANGES: [RuleChange; 11] = [
    RuleChange::AcceptOldLeader,
    RuleChange::SkipPrevLogTerm,
    RuleChange::SkipHeartbeatCheck,
    RuleChange::AppendAtEnd,
    RuleChange::TruncateAlways,
    RuleChange::TruncateNever,
    RuleChange::KeepTail,
    RuleChange::AppendAgain,
    RuleChange::TakeLeaderCommit,
    RuleChange::CommitToEndOfLog,
    RuleChange::CommitOnRejection,
];

/// The position of commitIndex among the parts.
const COMMIT_PART: usize = 3;

/// The fields of an AppendEntries.
#[derive(Clone, Copy, Debug)]
struct Fields<'a> {
    term: u64,
    prev_index: u64,
    prev_term: u64,
    entries: &'a [u64],
    commit: u64,
}

impl<'a> Fields<'a> {
    fn of(request: &'a Request) -> Option<Self> {
        match *request {
            Request::AppendEntries {
                term,
                prev_log_index,
                prev_log_term,
                ref entries,
                leader_commit,
            } => Some(Self {
                term,
                prev_index: prev_log_index,
                prev_term: prev_log_term,
                entries,
                commit: leader_commit,
            }),
            _ => None,
        }
    }

    /// The last index that the request confirms.
    fn last_index(self) -> u64 {
        self.prev_index + self.entries.len() as u64
    }

    fn matches(self, log: &[u64]) -> bool {
        term_at(log, self.prev_index) == Some(self.prev_term)
    }

    /// The first index at which a new entry differs from a stored one, with the stored term and the new one.
    fn conflict(self, log: &[u64]) -> Option<(u64, u64, u64)> {
        let stored = log.get(length(self.prev_index)..)?;
        let same = shared(stored, self.entries);
        let index = self.prev_index + same as u64 + 1;
        Some((index, *stored.get(same)?, *self.entries.get(same)?))
    }

    fn shown(self, entries: Wording) -> Vec<Field> {
        vec![
            Field::new("term", self.term),
            Field::new("prevLogIndex", self.prev_index),
            Field::new("prevLogTerm", self.prev_term),
            Field::new("entries", entries),
            Field::new("leaderCommit", self.commit),
        ]
    }
}

#[derive(Debug)]
pub(super) struct Append {
    pub(super) delivery: Delivery,
    /// The misconception for which the state was chosen.
    pub(super) trap: RuleChange,
}

fn answer(is_success: bool, has_new_term: bool, log: &[u64], commit: u64) -> Answer {
    Answer::new(vec![
        Value::Flag(is_success),
        Value::Flag(has_new_term),
        Value::Log(log.to_vec()),
        Value::Number(commit),
    ])
}

/// An answer as an option of the poll. A success does not name the term, which would give that of a failure away.
fn option(answer: Answer) -> (Wording, Answer) {
    let text = match answer.values() {
        [Value::Flag(true), _, log, commit] => {
            format!("success true, log {}, commitIndex {commit}", log.wording()).into()
        }
        _ => Delivery::option("success false".to_owned(), &answer),
    };
    (text, answer)
}

impl Append {
    fn fields(&self) -> Fields<'_> {
        Fields::of(&self.delivery.request).expect("the case has chosen an AppendEntries")
    }

    fn real_answer(&self, change: Option<RuleChange>) -> Option<Answer> {
        let (is_success, after) = self.delivery.outcome(change)?;
        let has_new_term = after.term != self.delivery.own().term;
        Some(answer(is_success, has_new_term, &after.log, after.commit))
    }

    /// The checks in their order, up to the first that fails.
    fn reasons(&self) -> Vec<Reason> {
        let own = self.delivery.own();
        let fields = self.fields();
        let mut reasons = vec![self.delivery.term_reason(fields.term)];
        if fields.term < own.term {
            return reasons;
        }
        let index = fields.prev_index;
        let term = fields.prev_term;
        let compared = match term_at(&own.log, index) {
            Some(stored) if stored == term => {
                format!("log[{index}].term {stored} = prevLogTerm {term}")
            }
            Some(stored) => format!("log[{index}].term {stored} ≠ prevLogTerm {term}"),
            None => format!("prevLogIndex {index} > len(log) {}", own.log.len()),
        };
        let consistency = wording!(
            "A follower changes its log and its commitIndex only if it has an entry with prevLogTerm at prevLogIndex."
        );
        reasons.push(Reason::new(consistency, compared));
        if !fields.matches(&own.log) {
            return reasons;
        }
        reasons.push(match fields.conflict(&own.log) {
            Some((at, stored, new)) => Reason::new(
                wording!(
                    "An entry that conflicts with a new one is deleted, along with all that follow it."
                ),
                format!("log[{at}].term {stored} ≠ {new}"),
            ),
            None => Reason {
                rule: wording!(
                    "Without a conflict, a follower deletes nothing, and appends only what it lacks."
                ),
                check: None,
            },
        });
        let before = own.commit;
        let leader = fields.commit;
        let last = fields.last_index();
        let after = before.max(leader.min(last));
        reasons.push(Reason::new(
            wording!(
                "commitIndex rises to leaderCommit, but not beyond the last entry that the request confirms."
            ),
            format!("max({before}, min(leaderCommit {leader}, {last})) = {after}"),
        ));
        reasons
    }

    fn parts(&self) -> Vec<Part> {
        let own = self.delivery.own();
        let fields = self.fields();
        let terms: BTreeSet<u64> = own.log.iter().chain(fields.entries).copied().collect();
        let log = Input::Log {
            start: own.log.clone(),
            terms: terms.into_iter().collect(),
        };
        let highest = (own.log.len() as u64).max(fields.last_index());
        let commits = Input::numbers(0..=highest.max(fields.commit));
        vec![
            Part::new(wording!("Do you reply with success?"), Input::yes_or_no()),
            Delivery::term_part(),
            Part::new(wording!("Your log afterwards"), log),
            Part::new(wording!("Your commitIndex afterwards"), commits),
        ]
    }

    /// Two successes that differ in the log or in commitIndex, and two failures that differ in the term.
    fn poll(&self, right: &Answer, dice: &mut Dice) -> Poll {
        let own = self.delivery.own();
        let fields = self.fields();
        let failures = [true, false].map(|it| answer(false, it, &own.log, own.commit));
        let head = &own.log[..own.log.len().min(length(fields.prev_index))];
        let cut = [head, fields.entries].concat();
        let completed = |first: &[u64], second: &[u64]| {
            [first, second.get(first.len()..).unwrap_or_default()].concat()
        };
        let commit = own.commit.max(fields.commit.min(cut.len() as u64));
        let success = |log: &[u64], index| answer(true, fields.term > own.term, log, index);
        let first = match right.values()[0] {
            Value::Flag(true) => right.clone(),
            _ => success(&cut, commit),
        };
        let other_logs = [
            completed(&cut, &own.log),
            completed(&own.log, &cut),
            cut.clone(),
        ];
        let other_commits = [
            fields.commit,
            own.commit,
            cut.len() as u64,
            commit.saturating_sub(1),
        ];
        let by_log = other_logs.map(|log| success(&log, commit));
        let by_commit = other_commits.map(|index| first.with(COMMIT_PART, Value::Number(index)));
        let mut others = match self.trap {
            RuleChange::TakeLeaderCommit => by_commit.to_vec(),
            _ => [&by_log[..], &by_commit].concat(),
        };
        others.retain(|other| *other != first);
        let successes = dice.shuffled([first].into_iter().chain(others).take(2));
        let offered = successes.into_iter().chain(failures).map(option);
        Poll::new(self.delivery.poll_question(), offered, right)
    }
}

impl Subject for Append {
    fn content(&self, dice: &mut Dice) -> Content {
        let delivery = &self.delivery;
        let fields = self.fields();
        let right = self.real_answer(None).expect("a correct node replies");
        let commit = delivery.own().commit;
        Content {
            prompt: delivery.prompt(),
            rows: vec![delivery.row(Some(commit), Field::new("commitIndex", commit))],
            message: Some(Message {
                name: "AppendEntries",
                from: delivery.from,
                fields: fields.shown(Value::Log(fields.entries.to_vec()).wording()),
            }),
            parts: self.parts(),
            reasons: self.reasons(),
            poll: self.poll(&right, dice),
            right,
        }
    }

    fn mistakes(&self, right: &Answer) -> Vec<Mistake> {
        let fields = self.fields();
        let changed = |change| {
            // A node halts if it commits beyond its log, but a student just writes the number down.
            let beyond = || right.with(COMMIT_PART, Value::Number(fields.commit));
            let takes_any = change == RuleChange::TakeLeaderCommit;
            (self.real_answer(Some(change))).or_else(|| takes_any.then(beyond))
        };
        let mut all = misconception::mistakes(&CHANGES, self.trap, changed);
        all.push(self.delivery.term_mistake(fields.term, right));
        all
    }

    fn demonstration(&self, right: &Answer) -> Demonstration {
        let fields = self.fields();
        let to = self.delivery.to;
        let entries = Value::Log(fields.entries.to_vec()).to_string();
        let message = format!(
            "AppendEntries {}",
            joined(fields.shown(entries.into()), " ")
        );
        let [success, log, commit] = [0, 2, COMMIT_PART].map(|part| &right.values()[part]);
        let result = format!("success {}", *success == Value::Flag(true));
        let checks = format!(" and log {to} = {log} and commit = {commit} on {to}");
        self.delivery.demonstration(&message, &result, &checks)
    }
}
