//! What Raft promises, judged by what the programs report. A program that does not report something is not judged by it.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::{NodeId, Role};
use glassraft_world::promises::{
    Checker, Evidence, FirstSeen, Promise, Reporter, Verdict, Verdicts,
};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Event, EventId, EventKind, NodeEvent, Outcome};

use super::answers::AnswerChecker;
use super::figures::Figures;
use super::kafka::Logs;
use super::operations::{Operations, Step};
use super::reply::reveals_store;
use super::report::Report;
use super::transactions::Transactions;

/// How many terms and committed entries are remembered. After that, the verdict is undecided.
const MAX_REMEMBERED: usize = 65_536;

/// Checks the reports of all programs, and what they answer.
#[derive(Clone, Debug, Default)]
pub struct ProgramChecker {
    /// The leader of each term.
    leaders: FirstSeen<u64, NodeId, MAX_REMEMBERED>,
    /// The committed entries, from the first one on.
    committed: Vec<Committed>,
    logs: BTreeMap<NodeId, ReportedLog>,
    answers: AnswerChecker,
    operations: Operations,
    is_store: bool,
    has_added: bool,
    /// The terms that have had a leader, up to [`MAX_REMEMBERED`].
    led_terms: BTreeSet<u64>,
    /// The logs of the workload `kafka`.
    pub kafka: Logs,
    pub transactions: Transactions,
    pub figures: Figures,
    judged: BTreeSet<Promise>,
    /// The first violation of availability whose evidence is a malformed reply.
    malformed: Option<EventId>,
}

/// The log of a node.
#[derive(Clone, Debug, Default)]
struct ReportedLog {
    entries: Vec<LogEntry>,
    /// How many entries at the start of the log are known to match the committed ones.
    checked: usize,
}

impl ReportedLog {
    /// Replaces the end of the log from the first of these entries on.
    fn append(&mut self, new: &[LogEntry]) {
        let before = new.first().map_or(0, |first| first.index() - 1);
        self.truncate(before);
        self.entries.extend(new.iter().cloned());
    }

    fn truncate(&mut self, length: u64) {
        let length = usize::try_from(length).unwrap_or(usize::MAX);
        self.entries.truncate(length);
        self.checked = self.checked.min(length);
    }
}

/// A committed entry, as it was in the log of the first node that reported it as committed.
#[derive(Clone, Debug)]
struct Committed {
    entry: LogEntry,
    /// The term of the node that first reported the entry as committed. The entry was committed in this term, or earlier. If
    /// the node does not report its term, no leader can be said to be later.
    term: u64,
    node: NodeId,
    at: EventId,
}

impl Checker for ProgramChecker {
    fn observe(&mut self, event: &Event, reporter: &mut Reporter<'_>) {
        self.answers.observe(reporter.event, event);
        self.figures.observe(event);
        self.judge_operations(event, reporter);
        match &event.kind {
            EventKind::Node {
                node,
                event: NodeEvent::Updated(contents),
            } => {
                if let Some(report) = contents.get::<Report>() {
                    self.check_leader(*node, report, reporter);
                    self.check_log(*node, report, reporter);
                }
            }
            EventKind::Node {
                node,
                event: NodeEvent::Appended { entries },
            } => self.logs.entry(*node).or_default().append(entries),
            EventKind::Node {
                node,
                event: NodeEvent::LogReset { before },
            } => self.logs.entry(*node).or_default().truncate(*before),
            _ => {}
        }
    }

    fn judges(&self, promise: Promise) -> bool {
        promise == Promise::Linearizability
            || self.judged.contains(&promise)
            || self.answers.judges(promise)
            || promise == Promise::OrderedLogs && self.kafka.judged() > 0
            || promise == Promise::Isolation && self.transactions.judged() > 0
    }

    fn is_undecided(&self, promise: Promise) -> bool {
        self.undecided().contains_key(&promise)
    }

    fn judged_answers(&self) -> u64 {
        self.answers.judged() + self.kafka.judged() + self.transactions.judged()
    }

    fn copy(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }
}

impl ProgramChecker {
    /// The promises that could not be checked completely, each with the reason. If one of them is not violated, its
    /// verdict is undecided.
    #[must_use]
    pub fn undecided(&self) -> BTreeMap<Promise, String> {
        let beyond = |count: usize, what: &str| {
            (count == MAX_REMEMBERED)
                .then(|| format!("the checks remember only {MAX_REMEMBERED} {what}"))
        };
        let others = [
            (
                Promise::ElectionSafety,
                beyond(self.led_terms.len(), "terms"),
            ),
            (
                Promise::LeaderCompleteness,
                beyond(self.committed.len(), "entries"),
            ),
            (
                Promise::StateMachineSafety,
                beyond(self.committed.len(), "entries"),
            ),
            (Promise::OrderedLogs, self.kafka.undecided()),
            (Promise::Isolation, self.transactions.undecided().cloned()),
        ];
        let reasons = others
            .into_iter()
            .filter_map(|(promise, reason)| Some((promise, reason?)));
        reasons.chain(self.answers.undecided.clone()).collect()
    }

    /// Whether a response has shown that the program is a key-value store.
    #[must_use]
    pub fn is_store(&self) -> bool {
        self.is_store
    }

    /// Whether the program has accepted an `add`, and has shown no sign of being a key-value store.
    #[must_use]
    pub fn is_counter(&self) -> bool {
        self.has_added && !self.is_store
    }

    /// Whether transactions are waiting for the next batch, or for [`Self::conclude`].
    #[must_use]
    pub fn has_backlog(&self) -> bool {
        self.transactions.has_backlog()
    }

    /// Judges the latest transactions, which are otherwise checked only in batches and at the end of a test. Call it on
    /// a copy when a run ends at the event `last`. Returns the evidence of a new violation of [`Promise::Isolation`].
    pub fn conclude(&mut self, last: EventId) -> Option<Evidence> {
        let mut verdicts = Verdicts::default();
        self.transactions.analyse(&mut Reporter {
            event: last,
            verdicts: &mut verdicts,
        });
        match verdicts.get(Promise::Isolation) {
            Verdict::Violated { evidence, .. } => Some(evidence.clone()),
            Verdict::Held => None,
        }
    }

    /// Whether the first violation, at this event, consists only of an update that had not arrived yet, so that a
    /// correct program could cause it on a busy computer.
    #[must_use]
    pub fn is_only_late(&self, violation: EventId) -> bool {
        [self.answers.late, self.kafka.late].contains(&Some(violation))
    }

    /// Whether the first violation of [`Promise::Availability`], at this event, is due to a malformed reply, which no
    /// busy computer can cause.
    #[must_use]
    pub fn is_malformed(&self, violation: EventId) -> bool {
        self.malformed == Some(violation)
    }

    /// Whether a promise is [undecided](Self::undecided) because a node has answered no final read.
    #[must_use]
    pub fn lacks_final_read(&self, promise: Promise) -> bool {
        self.answers.unread.contains(&promise)
    }

    /// Passes what clients do to the checks of answers.
    fn judge_operations(&mut self, event: &Event, reporter: &mut Reporter<'_>) {
        let had_workers = self.operations.has_workers();
        match self.operations.observe(reporter.event, event) {
            Some(Step::Started(workload)) => {
                self.answers.begin_test(workload);
                self.transactions.analyse(reporter);
                self.transactions.begin_test(workload);
                self.kafka.begin_test(workload);
                self.figures.begin_test(workload);
            }
            Some(Step::Asked(asked)) => {
                self.answers.ask(&asked);
                self.kafka.ask(&asked);
                self.transactions.ask(&asked);
                self.figures.ask(&asked);
            }
            Some(Step::Answered(asked, answer)) => {
                self.answers.hear(&asked, &answer, reporter);
                self.is_store |= !asked.body["key"].is_null()
                    && reveals_store(asked.kind(), answer.outcome, answer.meaning);
                self.has_added |= asked.kind() == "add" && answer.outcome == Outcome::Done;
                self.kafka.hear(&asked, &answer, reporter);
                self.transactions.hear(&asked, &answer, reporter);
                self.figures.hear(&asked, &answer);
            }
            None if had_workers && !self.operations.has_workers() => {
                self.transactions.analyse(reporter);
            }
            None => {}
        }
        if let Some(shortfall) = self.operations.take_end() {
            self.figures.is_finished = true;
            self.judged.insert(Promise::Availability);
            self.transactions.analyse(reporter);
            if let Some(node) = self.operations.unread_node() {
                self.answers.miss_final_read(node);
            }
            match shortfall.0 {
                Some(failure) => {
                    if failure.is_malformed {
                        self.malformed.get_or_insert(reporter.event);
                    }
                    reporter.violation(Promise::Availability, failure.evidence);
                }
                None => self.kafka.finish(reporter),
            }
        }
    }

    fn check_leader(&mut self, node: NodeId, report: &Report, reporter: &mut Reporter<'_>) {
        if report.role.is_none() {
            return;
        }
        let Some(term) = report.term else {
            return;
        };
        self.judged.insert(Promise::ElectionSafety);
        if report.raft_role() == Some(Role::Leader) && self.led_terms.len() < MAX_REMEMBERED {
            self.led_terms.insert(term);
        }
        if report.raft_role() == Some(Role::Leader)
            && let Some(first) = self.leaders.other(&term, &node, node, reporter.event)
        {
            reporter.two_leaders(term, first, node);
        }
    }

    /// Compares the log of a node with the committed entries.
    fn check_log(&mut self, node: NodeId, report: &Report, reporter: &mut Reporter<'_>) {
        let (Some(commit), Some(_)) = (report.commit, report.entries) else {
            return;
        };
        let is_leader = report.raft_role() == Some(Role::Leader);
        self.judged.insert(Promise::StateMachineSafety);
        if is_leader {
            self.judged.insert(Promise::LeaderCompleteness);
        }
        let log = self.logs.entry(node).or_default();
        let entries = log.entries[log.checked..].iter();
        let pairs = entries.zip(&self.committed[log.checked.min(self.committed.len())..]);
        log.checked += pairs
            .take_while(|(entry, known)| **entry == known.entry)
            .count();
        let commit = usize::try_from(commit).unwrap_or(usize::MAX);
        let term = report.term.unwrap_or(0);
        if let Some(known) = self.committed.get(log.checked) {
            let index = log.checked + 1;
            let found = log
                .entries
                .get(log.checked)
                .map_or("nothing".to_owned(), describe);
            let entry = describe(&known.entry);
            let since = Evidence::from(format!("{} had committed it", known.node)).citing(known.at);
            if is_leader && known.term < term {
                let claim = format!(
                    "{node} is the leader of term {term} but lacks {entry} at index {index}"
                );
                let evidence = Evidence::from(claim)
                    .with_details(since.then(format!(". {node} has {found} there")));
                reporter.violation(Promise::LeaderCompleteness, evidence);
            } else if index <= commit {
                let claim = format!("{node} committed {found} at index {index} instead of {entry}");
                let evidence = Evidence::from(claim).with_details(since);
                reporter.violation(Promise::StateMachineSafety, evidence);
            }
            return;
        }
        let end = commit.min(log.entries.len()).min(MAX_REMEMBERED);
        let new = log.entries.iter().take(end).skip(self.committed.len());
        self.committed.extend(new.map(|entry| Committed {
            entry: entry.clone(),
            term: report.term.unwrap_or(u64::MAX),
            node,
            at: reporter.event,
        }));
    }
}

fn describe(entry: &LogEntry) -> String {
    let text = entry
        .as_command()
        .unwrap_or_default()
        .replace('\u{a0}', " ");
    format!("`{text}' from term {}", entry.term())
}
