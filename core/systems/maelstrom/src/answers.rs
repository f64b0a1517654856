//! What the answers to clients promise in the workloads `echo`, `unique-ids`, `broadcast`, `g-set` and the counters.
//!
//! A read at one node may miss what another has confirmed a moment ago. It only has to include the updates that had enough time to
//! reach all nodes ([`Calm`]), and that no crash can have erased, since many programs keep their state in memory.
//!
//! Nothing is judged where correct programs can answer differently: values that JSON libraries write in several ways, and
//! everything after a request that only the program itself understands.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use serde_json::{Deserializer, Value};

use glassraft_base::text::tenths;
use glassraft_base::{Micros, NodeId};
use glassraft_world::promises::{Evidence, Promise, Reporter};
use glassraft_world::{Event, EventId, EventKind, Exercise, NodeEvent, Outcome, Workload};

use super::counter::Counter;
use super::exact_json::{distinct, in_one_line};
use super::fault_free_period::Calm;
use super::operations::{Answer, Asked};
use super::request;

/// How many identifiers, numbers and additions are remembered. After that, the verdict is undecided.
const MAX_REMEMBERED: usize = 65_536;

/// Whole numbers up to this one are the same in every language.
const MAX_NUMBER: u64 = 1 << 53;

/// The longest part of an answer in the evidence.
const MAX_CHARS: usize = 60;

/// The types of requests that these checks ignore: they change no counter and no list of numbers.
const OTHER_REQUESTS: [&str; 10] = [
    "read",
    "write",
    "cas",
    "echo",
    "broadcast",
    "send",
    "poll",
    "commit_offsets",
    "list_committed_offsets",
    "txn",
];

/// How much later than it was sent a final read is taken to be. The final reads wait only as long after a fault as [`Calm`]
/// demands, but messages are still lost for a moment after the fault, which would otherwise make these reads too early to judge.
const FINAL_GRACE_US: Micros = 1_000_000;

/// Why a final read that lacks an update proves nothing.
const TOO_EARLY: &str = "a final read lacks an update, but the nodes had not had 10 seconds without faults to pass it on";

/// What a client waits for.
#[derive(Clone, Debug, PartialEq)]
enum PendingRequest {
    Echo(String),
    Identifier,
    Broadcast(String),
    Insert(String),
    Add(i64),
    Read,
    /// What only the program itself understands.
    Other,
}

impl PendingRequest {
    /// What the client of a request waits for; `None` for a request that these checks ignore.
    fn of(asked: &Asked) -> Option<Self> {
        match Self::parse(&asked.body) {
            // A user's broadcast is not judged: without `Change::WholeMaelstrom`, it can reach a program that has no topology yet.
            Some(Self::Broadcast(_)) if !asked.is_of_workload => None,
            None if !OTHER_REQUESTS.contains(&asked.kind()) => Some(Self::Other),
            question => question,
        }
    }

    fn parse(body: &Value) -> Option<Self> {
        Some(match body["type"].as_str()? {
            "echo" => Self::Echo(request::text(plain(&body["echo"])?)),
            "generate" => Self::Identifier,
            "broadcast" => Self::Broadcast(distinct(plain(&body["message"])?)),
            "add" if body["delta"].is_null() => Self::Insert(distinct(plain(&body["element"])?)),
            "add" => Self::Add(body["delta"].as_i64()?),
            "read" if body["key"].is_null() => Self::Read,
            _ => return None,
        })
    }

    fn promise(&self) -> Option<Promise> {
        Some(match self {
            Self::Echo(_) => Promise::SameEcho,
            Self::Identifier => Promise::UniqueIdentifiers,
            Self::Broadcast(_) => Promise::CompleteBroadcast,
            Self::Insert(_) => Promise::CompleteSet,
            Self::Add(_) => Promise::ExactCounter,
            Self::Read | Self::Other => return None,
        })
    }
}

/// The value, if it is a string or a whole number. Correct programs can write other values in more than one way.
fn plain(value: &Value) -> Option<&Value> {
    let is_number = || {
        value
            .as_i64()
            .is_some_and(|number| number.unsigned_abs() <= MAX_NUMBER)
    };
    (value.is_string() || is_number()).then_some(value)
}

/// What a request asks to broadcast, or to add to a set.
fn offer(asked: &Asked) -> Option<&Value> {
    match asked.kind() {
        "broadcast" => asked.body.get("message"),
        "add" => asked.body.get("element"),
        _ => None,
    }
}

/// Checks the answers of all programs.
#[derive(Clone, Debug, Default)]
pub(super) struct AnswerChecker {
    calm: Calm,
    /// When a program last crashed. Other nodes may lack what only it knew.
    crashed_at: Option<Micros>,
    /// How often a program was asked something that only it understands, and has not refused it.
    unclear: u64,
    identifiers: BTreeMap<String, EventId>,
    /// The confirmed numbers, in the order of time.
    numbers: Vec<(String, Micros, EventId)>,
    /// Whether the confirmed numbers are elements of a set.
    has_elements: bool,
    /// Whether the clients make their final reads.
    is_final: bool,
    counter: Counter,
    judged: BTreeSet<Promise>,
    answers: u64,
    /// How many requests that were not refused have offered each number.
    offered: BTreeMap<String, u64>,
    /// Whether a value was offered that is not in `offered`.
    has_unknown_offers: bool,
    /// Why promises could not be checked completely.
    pub(super) undecided: BTreeMap<Promise, String>,
    /// The promises that are undecided because a node has answered no final read.
    pub(super) unread: Vec<Promise>,
    /// The first violation that consists only of an update that has not arrived yet.
    pub(super) late: Option<EventId>,
}

impl AnswerChecker {
    /// Follows the faults.
    pub(super) fn observe(&mut self, id: EventId, event: &Event) {
        self.calm.observe(id, event);
        if let EventKind::Node {
            event: NodeEvent::Crashed(_),
            ..
        } = event.kind
        {
            self.crashed_at = Some(event.at);
            self.numbers.clear();
            self.counter.forget();
        }
    }

    pub(super) fn begin_test(&mut self, workload: &Workload) {
        self.is_final = workload.maelstrom.is_final;
        self.has_elements |= workload.exercise == Some(Exercise::GSet);
    }

    pub(super) fn judges(&self, promise: Promise) -> bool {
        self.judged.contains(&promise)
    }

    /// The number of answers that were judged.
    pub(super) fn judged(&self) -> u64 {
        self.answers
    }

    pub(super) fn ask(&mut self, asked: &Asked) {
        match offer(asked).map(plain) {
            Some(Some(value)) if self.offered.len() < MAX_REMEMBERED => {
                *self.offered.entry(distinct(value)).or_default() += 1;
            }
            Some(Some(_)) => {
                self.has_unknown_offers = true;
                self.reach_limit(self.list_promise());
            }
            Some(None) => self.has_unknown_offers = true,
            None => {}
        }
        let Some(question) = PendingRequest::of(asked) else {
            return;
        };
        self.judged.extend(question.promise());
        match question {
            PendingRequest::Insert(_) => self.has_elements = true,
            PendingRequest::Add(delta) => self.counter.begin(delta),
            PendingRequest::Other => self.unclear += 1,
            _ => {}
        }
    }

    pub(super) fn hear(&mut self, asked: &Asked, answer: &Answer<'_>, reporter: &mut Reporter<'_>) {
        if answer.outcome == Outcome::Refused
            && let Some(count) =
                offer(asked).and_then(|value| self.offered.get_mut(&distinct(value)))
        {
            *count = count.saturating_sub(1);
        }
        let Some(question) = PendingRequest::of(asked) else {
            return;
        };
        match (&question, answer.outcome) {
            (PendingRequest::Add(delta), Outcome::Refused) => self.counter.undo(*delta),
            (PendingRequest::Add(delta), Outcome::Unknown) => {
                let is_known = self.counter.leave_open(*delta);
                if !is_known {
                    self.give_up(
                        Promise::ExactCounter,
                        "too many additions have an unknown outcome",
                    );
                }
            }
            (PendingRequest::Other, Outcome::Refused) => self.unclear -= 1,
            _ => {}
        }
        if answer.outcome != Outcome::Done {
            return;
        }
        let is_judged = question != PendingRequest::Other
            && (question != PendingRequest::Read || self.unclear == 0);
        self.answers += u64::from(is_judged);
        let outlived = self.crashed_at.is_none_or(|crashed| crashed < asked.at);
        match question {
            PendingRequest::Echo(text) if text != answer.text => {
                let evidence = format!(
                    "{} replied {} instead of {}",
                    asked.node,
                    shown(answer.text),
                    shown(&text)
                );
                reporter.violation(Promise::SameEcho, evidence);
            }
            PendingRequest::Identifier => self.check_identifier(answer.text, reporter),
            PendingRequest::Broadcast(number) | PendingRequest::Insert(number) => {
                if self.numbers.len() == MAX_REMEMBERED {
                    self.reach_limit(self.list_promise());
                } else if outlived {
                    self.numbers.push((number, answer.at, reporter.event));
                }
            }
            PendingRequest::Add(_) if self.counter.confirmations() == MAX_REMEMBERED => {
                self.reach_limit(Promise::ExactCounter);
            }
            PendingRequest::Add(delta) if outlived => self.counter.confirm(delta, answer.at),
            PendingRequest::Read if self.unclear == 0 => {
                self.check_read(asked, answer.text, reporter);
            }
            PendingRequest::Read if asked.is_of_workload => {
                self.give_up_reads("a request of an unknown type may have changed the data");
            }
            PendingRequest::Echo(_)
            | PendingRequest::Add(_)
            | PendingRequest::Read
            | PendingRequest::Other => {}
        }
    }

    fn give_up(&mut self, promise: Promise, reason: &str) {
        self.undecided
            .entry(promise)
            .or_insert_with(|| reason.to_owned());
    }

    /// Leaves the promises undecided that are judged by reads.
    fn give_up_reads(&mut self, reason: &str) {
        for promise in [self.list_promise(), Promise::ExactCounter] {
            if self.judges(promise) {
                self.give_up(promise, reason);
            }
        }
    }

    /// Leaves the promises about reads undecided, because all final reads at a node have failed. A promise that is already
    /// undecided keeps its reason.
    pub(super) fn miss_final_read(&mut self, node: NodeId) {
        let earlier = self.undecided.clone();
        self.give_up_reads(&format!("no final read at {node} has succeeded"));
        let promises = self.undecided.keys();
        self.unread
            .extend(promises.filter(|promise| !earlier.contains_key(promise)));
    }

    fn reach_limit(&mut self, promise: Promise) {
        self.give_up(
            promise,
            &format!("the checks remember only {MAX_REMEMBERED} requests"),
        );
    }

    fn list_promise(&self) -> Promise {
        if self.has_elements {
            Promise::CompleteSet
        } else {
            Promise::CompleteBroadcast
        }
    }

    /// Checks that no identifier is given twice.
    fn check_identifier(&mut self, identifier: &str, reporter: &mut Reporter<'_>) {
        if let Some(first) = self.identifiers.get(identifier) {
            let identifier = shown(identifier);
            let evidence =
                Evidence::from(format!("{identifier} had already been issued")).citing(*first);
            reporter.violation(Promise::UniqueIdentifiers, evidence);
        } else if self.identifiers.len() < MAX_REMEMBERED {
            self.identifiers
                .insert(identifier.to_owned(), reporter.event);
        } else {
            self.reach_limit(Promise::UniqueIdentifiers);
        }
    }

    /// Checks the value of a counter, which comes first, and a list of numbers. A program can answer with both.
    fn check_read(&mut self, asked: &Asked, text: &str, reporter: &mut Reporter<'_>) {
        let values = Deserializer::from_str(text).into_iter::<Value>();
        for (place, value) in values.map_while(Result::ok).enumerate() {
            match value {
                Value::Number(_) | Value::String(_)
                    if place == 0 && self.judges(Promise::ExactCounter) =>
                {
                    self.check_counter(&value, asked, reporter);
                }
                Value::Array(list) => {
                    let list = list.iter().map(distinct).collect();
                    self.check_origin(&list, asked, reporter);
                    return self.check_numbers(&list, asked, reporter);
                }
                _ => {}
            }
        }
    }

    fn check_counter(&mut self, value: &Value, asked: &Asked, reporter: &mut Reporter<'_>) {
        let is_in = |range: &RangeInclusive<i128>| {
            value
                .as_i64()
                .is_some_and(|number| range.contains(&number.into()))
        };
        let range = self.counter.range(|at| self.is_known(at, asked));
        let allowed = if self.is_final && is_in(&range) {
            self.counter.sums(range)
        } else {
            vec![range]
        };
        if allowed.iter().any(is_in) {
            if asked.is_final
                && !self
                    .counter
                    .sums(self.counter.range(|at| at <= asked.at))
                    .iter()
                    .any(is_in)
            {
                self.give_up(Promise::ExactCounter, TOO_EARLY);
            }
            return;
        }
        if is_in(&self.counter.range(|_| false)) {
            self.late.get_or_insert(reporter.event);
        }
        let parts = allowed.iter().map(|part| match (part.start(), part.end()) {
            (least, most) if least == most => least.to_string(),
            (least, most) => format!("{least} to {most}"),
        });
        let found = shown(&value.to_string());
        let expected = shown(&parts.collect::<Vec<_>>().join(" or "));
        let evidence = format!("{} returned {found} instead of {expected}", asked.node);
        reporter.violation(Promise::ExactCounter, evidence);
    }

    /// Checks that a list holds only what clients have sent.
    fn check_origin(
        &mut self,
        list: &BTreeSet<String>,
        asked: &Asked,
        reporter: &mut Reporter<'_>,
    ) {
        if self.has_unknown_offers || self.offered.is_empty() && !asked.is_of_workload {
            return;
        }
        let Some(stray) = list
            .iter()
            .find(|number| self.offered.get(*number).is_none_or(|count| *count == 0))
        else {
            return;
        };
        let why = if self.offered.contains_key(stray) {
            "although the request to add it was rejected"
        } else if self.offered.contains_key(stray.trim_matches('"')) {
            "which is a text, although the client sent a number"
        } else {
            "which no client sent"
        };
        self.judged.insert(self.list_promise());
        reporter.violation(
            self.list_promise(),
            format!("{} returned {}, {why}", asked.node, shown(stray)),
        );
    }

    /// Checks that a list holds all that its node has had enough time to learn.
    fn check_numbers(
        &mut self,
        list: &BTreeSet<String>,
        asked: &Asked,
        reporter: &mut Reporter<'_>,
    ) {
        let promise = self.list_promise();
        let Some((number, at, event)) = self
            .numbers
            .iter()
            .find(|(number, ..)| !list.contains(number))
        else {
            return;
        };
        if self.is_known(*at, asked) {
            let seconds = tenths(asked.at - at);
            let node = asked.node;
            let number = shown(number);
            let evidence = Evidence::from(format!(
                "{node} is missing {number}, which was acknowledged {seconds} earlier"
            ))
            .citing(*event);
            if reporter.verdicts.get(promise).is_held() {
                self.late.get_or_insert(reporter.event);
            }
            reporter.violation(promise, evidence);
        } else if asked.is_final && *at <= asked.at {
            self.give_up(promise, TOO_EARLY);
        }
    }

    /// Whether an update that was confirmed at `at` had to be known to every node when the client sent its request.
    fn is_known(&self, at: Micros, asked: &Asked) -> bool {
        let grace_us = if self.is_final { FINAL_GRACE_US } else { 0 };
        self.calm.is_known_to_all(at, asked.at + grace_us)
    }
}

/// A text of a program in one short line.
fn shown(text: &str) -> String {
    in_one_line(text, MAX_CHARS)
}
