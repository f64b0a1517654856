//! The requests of clients with their answers, the end of a test, and how many of its requests have succeeded.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use serde_json::Value;

use glassraft_base::text::shorten;
use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_world::promises::Evidence;
use glassraft_world::{
    Action, Event, EventId, EventKind, Meaning, Outcome, ProgramEvent, Workload,
};

use super::request;

/// The longest answer in the evidence.
const MAX_CHARS: usize = 100;

#[derive(Debug)]
pub(super) struct Asked {
    pub(super) client: RequestId,
    pub(super) node: NodeId,
    pub(super) event: EventId,
    pub(super) at: Micros,
    pub(super) body: Value,
    /// Whether a client of the workload has sent the request.
    pub(super) is_of_workload: bool,
    pub(super) is_final: bool,
}

impl Asked {
    pub(super) fn kind(&self) -> &str {
        self.body["type"].as_str().unwrap_or_default()
    }
}

/// How a request has ended.
pub(super) struct Answer<'a> {
    pub(super) outcome: Outcome,
    /// What the client has printed.
    pub(super) text: &'a str,
    pub(super) meaning: &'a Meaning,
    pub(super) event: EventId,
    pub(super) at: Micros,
}

impl Answer<'_> {
    /// What a successful request has returned.
    pub(super) fn value(&self) -> Option<Value> {
        (self.outcome == Outcome::Done).then(|| serde_json::from_str(self.text).ok())?
    }
}

/// What an event means to the checks.
pub(super) enum Step<'a> {
    /// Other clients replace those of the workload.
    Started(&'a Workload),
    Asked(Rc<Asked>),
    Answered(Rc<Asked>, Answer<'a>),
}

/// Why a test has had too few answers, if it has.
pub(super) struct Shortfall(pub(super) Option<Failure>);

/// The evidence of a request that has failed.
#[derive(Clone, Debug)]
pub(super) struct Failure {
    pub(super) evidence: Evidence,
    /// Whether a reply came, but lacked what the client had asked for.
    pub(super) is_malformed: bool,
}

impl Failure {
    /// A copy of the failure with some words before its evidence.
    fn after(&self, words: &str) -> Self {
        Self {
            evidence: Evidence::from(format!("{words} ")).then(self.evidence.clone()),
            ..*self
        }
    }
}

/// The requests of one type.
#[derive(Clone, Debug, Default)]
struct Tally {
    all: u64,
    succeeded: u64,
    /// The first request of this type that has failed.
    failure: Option<Failure>,
}

/// Follows the clients.
#[derive(Clone, Debug, Default)]
pub(super) struct Operations {
    open: BTreeMap<RequestId, Rc<Asked>>,
    workers: BTreeSet<RequestId>,
    /// The clients that make final reads, and how many of them have not ended. `None` outside of that time.
    finishing: Option<(BTreeSet<RequestId>, u32)>,
    /// The requests of the present test, by whether they are final, and by type.
    tallies: BTreeMap<(bool, String), Tally>,
    /// A final read that was answered without its content.
    empty_read: Option<Failure>,
    availability_ppm: u32,
    /// Whether each node that was asked for a final read has answered one.
    final_reads: BTreeMap<NodeId, bool>,
}

impl Operations {
    pub(super) fn observe<'a>(&mut self, id: EventId, event: &'a Event) -> Option<Step<'a>> {
        let (client, node, step) = match &event.kind {
            EventKind::Acted { action, .. } => {
                let Action::Workload { workload } = &**action else {
                    return None;
                };
                self.start(workload);
                return Some(Step::Started(workload));
            }
            EventKind::Program {
                id: client,
                node,
                event: step,
            } => (*client, *node, step),
            _ => return None,
        };
        let finals = self.finishing.as_ref().map(|(clients, _)| clients);
        let is_final = finals.is_some_and(|clients| clients.contains(&client));
        match step {
            ProgramEvent::Started(words) if request::is_worker(words) => {
                self.workers.insert(client);
                self.finishing.as_mut()?.0.insert(client);
            }
            ProgramEvent::Ended(_) => {
                self.open.remove(&client);
                self.workers.remove(&client);
                let (_, left) = self.finishing.as_mut()?;
                *left = left.saturating_sub(is_final.into());
            }
            ProgramEvent::Typed(words) => {
                self.open.remove(&client);
                let asked = Rc::new(Asked {
                    client,
                    node,
                    event: id,
                    at: event.at,
                    body: request::body(words).ok()?,
                    is_of_workload: self.workers.contains(&client),
                    is_final,
                });
                self.open.insert(client, Rc::clone(&asked));
                return Some(Step::Asked(asked));
            }
            ProgramEvent::Printed(output) => {
                let answer = Answer {
                    outcome: output.outcome?,
                    text: &output.text,
                    meaning: &output.meaning,
                    event: id,
                    at: event.at,
                };
                let asked = self.open.remove(&client)?;
                self.count(&asked, &answer);
                return Some(Step::Answered(asked, answer));
            }
            _ => {}
        }
        None
    }

    fn start(&mut self, workload: &Workload) {
        let options = workload.maelstrom;
        self.final_reads.clear();
        self.finishing = options
            .is_final
            .then(|| (BTreeSet::new(), workload.clients));
        if !options.is_final && workload.clients > 0 {
            self.empty_read = None;
            self.availability_ppm = options.availability_ppm;
            self.tallies.clear();
        }
    }

    fn count(&mut self, asked: &Asked, answer: &Answer<'_>) {
        if !asked.is_of_workload {
            return;
        }
        let is_malformed = *answer.meaning == Meaning::MalformedReply;
        let failure = || {
            let node = asked.node;
            let kind = asked.kind();
            let evidence = Evidence::from(format!("{kind} at {node}"))
                .citing(asked.event)
                .with_details(shorten(answer.text, MAX_CHARS).into());
            Failure {
                evidence,
                is_malformed,
            }
        };
        let tally = self
            .tallies
            .entry((asked.is_final, asked.kind().to_owned()))
            .or_default();
        tally.all += 1;
        if answer.outcome == Outcome::Done {
            tally.succeeded += 1;
        } else {
            tally.failure.get_or_insert_with(failure);
        }
        if asked.is_final {
            *self.final_reads.entry(asked.node).or_default() |= answer.outcome == Outcome::Done;
        }
        if asked.is_final && is_malformed {
            self.empty_read.get_or_insert_with(failure);
        }
    }

    /// Whether a client of the workload is still running.
    pub(super) fn has_workers(&self) -> bool {
        !self.workers.is_empty()
    }

    /// A node whose final reads have all failed.
    pub(super) fn unread_node(&self) -> Option<NodeId> {
        self.final_reads
            .iter()
            .find_map(|(node, has_answered)| (!has_answered).then_some(*node))
    }

    /// Returns the verdict on availability exactly once, when the last request of a test has ended.
    pub(super) fn take_end(&mut self) -> Option<Shortfall> {
        let is_idle = || self.open.values().all(|asked| !asked.is_of_workload);
        self.finishing
            .take_if(|(_, left)| *left == 0 && is_idle())?;
        Some(Shortfall(self.shortfall()))
    }

    /// Why the test has had too few answers, if it has. Maelstrom wants a success of each type of request, whatever its
    /// option `--availability` says.
    fn shortfall(&self) -> Option<Failure> {
        if let Some(read) = &self.empty_read {
            return Some(read.after("the final"));
        }
        // A `cas` rightly fails whenever another client was faster.
        let mut tallies = self.tallies.iter().filter(|((_, kind), _)| kind != "cas");
        if let Some(((is_final, kind), tally)) = tallies.find(|(_, tally)| tally.succeeded == 0) {
            let which = if *is_final { "final " } else { "" };
            let words = format!("no {which}{kind} has succeeded; the first was");
            return Some(tally.failure.as_ref()?.after(&words));
        }
        let sum = |of: fn(&Tally) -> u64| self.tallies.values().map(of).sum::<u64>();
        let all = sum(|tally| tally.all);
        let succeeded = sum(|tally| tally.succeeded);
        let failure = self
            .tallies
            .values()
            .find_map(|tally| tally.failure.as_ref())?;
        let is_short = succeeded * 1_000_000 < all * u64::from(self.availability_ppm);
        let failed = all - succeeded;
        is_short.then(|| failure.after(&format!("{failed} of {all} requests failed, including")))
    }
}
