//! Why programs have not passed, and whether they are certainly to blame.
//!
//! A wrong answer is wrong on any computer. A late or missing one proves nothing if the programs were kept waiting for a
//! processor at the time, and neither does a run that could not be checked completely.

use std::fmt;
use std::ops::Range;
use std::time::Duration;

use glassraft_base::{Micros, shorten};
use glassraft_lessons::lesson::LessonError;
use glassraft_maelstrom::figures::{Figure, Rating};
use glassraft_maelstrom::{HostNote, RECOVERY_US};

use glassraft_world::EventId;
use glassraft_world::promises::Promise;

use super::cause::CauseFinder;
use super::player::{End, ProgramPlayer, START_LIMIT_US};

/// The computer counts as busy during a span of time if at least `1 / BUSY_PARTS` of the span was lost.
const BUSY_PARTS: u64 = 3;

/// How far back a delay can explain a failed assertion, and the least delay that explains an exceeded time limit.
const RECENT_US: Micros = 3_000_000;

/// The longest type of a message in a reason.
const MAX_CHARS: usize = 40;

/// Why programs have not passed.
#[derive(Debug)]
pub(crate) struct Failure {
    /// The reason, in one line.
    reason: String,
    /// Whether the programs are certainly to blame. They are not if a correct program could have had the same result.
    pub(crate) is_certain: bool,
    /// Whether the failure is uncertain only because the computer was busy.
    pub(crate) is_delayed: bool,
}

impl Failure {
    pub(crate) fn certain(reason: String) -> Self {
        Self {
            reason,
            is_certain: true,
            is_delayed: false,
        }
    }

    pub(crate) fn uncertain(reason: String) -> Self {
        Self {
            reason,
            is_certain: false,
            is_delayed: false,
        }
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let doubt = if self.is_certain { "" } else { "cannot tell: " };
        write!(f, "{doubt}{}", self.reason)
    }
}

impl End {
    /// The exception with which the program ended, or else what it printed last.
    fn reason(&self) -> String {
        let what = if self.has_answered_init {
            "it ends by itself"
        } else {
            "it does not answer init"
        };
        let mut said = self.lines.iter().map(|(_, line)| line.as_str());
        let status = &self.status;
        let Some(last) = said.rfind(|line| {
            !line.is_empty() && !matches!(HostNote::read(line), Some(HostNote::Ended(_)))
        }) else {
            return format!("{what} ({status})");
        };
        let mut finder = CauseFinder::default();
        said.chain([last]).for_each(|line| finder.read(line));
        let cause = match HostNote::read(last) {
            Some(HostNote::LastError(buried)) => Some(buried),
            _ => finder.cause().filter(|cause| *cause == last),
        };
        match cause {
            Some(cause) => format!("{what}: {cause} ({status})"),
            None => format!("{what} ({status}); its last line was: {last}"),
        }
    }
}

impl ProgramPlayer {
    /// What is wrong with the programs, whatever the lesson expects.
    pub(crate) fn failure(&self) -> Option<Failure> {
        let ended = self.ended().map(|end| Failure::certain(end.reason()));
        ended
            .or_else(|| self.violation())
            .or_else(|| self.obstacle())
    }

    /// Why the lesson cannot begin or go on.
    pub(crate) fn obstacle(&self) -> Option<Failure> {
        if let Some(error) = &self.programs.start_error {
            return Some(Failure::uncertain(format!(
                "the computer could not start a process: {error}"
            )));
        }
        if let Some(kind) = &self.wrong_start {
            let found = shorten(kind, MAX_CHARS);
            return Some(Failure::certain(format!(
                "it does not answer init with init_ok, but with `{found}'"
            )));
        }
        if self.symptoms.is_full() {
            return self.symptoms.flood(self.elapsed_us()).map(Failure::certain);
        }
        if let Some(error) = &self.refusal {
            return Some(Failure::uncertain(error.to_string()));
        }
        let now = self.player.run().now();
        (!self.unanswered.is_empty() && now > START_LIMIT_US).then(|| {
            let reason = format!(
                "it does not answer init with init_ok within {} s",
                START_LIMIT_US / 1_000_000
            );
            self.weigh(&reason, self.delay_in(&(0..now)))
        })
    }

    /// The first broken promise.
    pub(super) fn violation(&self) -> Option<Failure> {
        let observer = self.player.observer();
        let (promise, event) = observer.first_violation()?;
        let evidence = self.evidence()?.without_events().to_owned();
        let is_malformed = observer
            .programs()
            .is_some_and(|checks| checks.is_malformed(event));
        Some(if promise == Promise::Availability && !is_malformed {
            let requests = &self.symptoms.requests;
            self.weigh(
                &evidence,
                requests.excuse_for_test(|span| self.delay_in(span)),
            )
        } else if observer
            .programs()
            .is_some_and(|checks| checks.is_only_late(event))
        {
            let run = self.player.run();
            let at = run.trace().get(event).map_or(run.now(), |found| found.at);
            self.weigh(&evidence, self.delay_before(at, RECOVERY_US))
        } else {
            Failure::certain(self.with_clue(&evidence))
        })
    }

    /// What it means that a console line of the lesson has just failed.
    pub(crate) fn line_failure(&self, error: &LessonError) -> Failure {
        let reason = error.reason.replace('\n', "; ");
        let rating = self.player.failure_rating();
        let explains = |found: &Failure| found.is_certain || rating == Some(Rating::Uncertain);
        if let Some(failure) = self.conclusion().filter(explains) {
            return failure;
        }
        let delay_us = match rating {
            Some(Rating::Uncertain) if self.load.is_self_inflicted() => None,
            Some(Rating::Uncertain) => return self.doubt(reason),
            // The test's figures allow for a busy computer if they notice one, but they can miss a single stall.
            Some(_) => {
                let noticed = self
                    .player
                    .observer()
                    .programs()
                    .and_then(|checks| checks.figures.busy_us());
                let is_overlooked = noticed.is_none() && !reason.contains(Figure::Messages.name());
                if is_overlooked {
                    self.load.stall_us(self.began_at.unwrap_or(0))
                } else {
                    None
                }
            }
            None => self
                .delayed_request()
                .or_else(|| self.delay_before(self.player.run().now(), RECENT_US)),
        };
        self.weigh(&reason, delay_us)
    }

    /// What it means that the lesson has not ended within a time limit.
    pub(crate) fn overtime(&self, limit: Duration) -> Failure {
        let delay_us = self
            .delay_in(&(0..self.elapsed_us()))
            .filter(|us| *us >= RECENT_US);
        self.weigh(
            &format!("it takes more than {} s", limit.as_secs()),
            delay_us,
        )
    }

    /// Why a lesson that has reached its end has not been passed after all.
    pub(crate) fn conclusion(&self) -> Option<Failure> {
        let observer = self.player.observer();
        let mut checks = observer.programs()?.clone();
        if let Some(evidence) = checks.conclude(EventId(observer.seen().saturating_sub(1))) {
            return Some(Failure::certain(format!(
                "{}: {}",
                Promise::Isolation.name(),
                evidence.without_events()
            )));
        }
        let mut undecided = checks.undecided();
        if observer.undecided().contains(&Promise::Linearizability) {
            undecided.insert(
                Promise::Linearizability,
                "not all operations could be put in order".to_owned(),
            );
        }
        undecided.retain(|promise, _| observer.verdict(*promise).is_held());
        let reason = if let Some((promise, why)) = undecided.pop_first() {
            if checks.lacks_final_read(promise) && self.load.is_self_inflicted() {
                return Some(self.weigh(&why, None));
            }
            format!("{} is undecided, because {why}", promise.name())
        } else if self.player.run().trace().dropped() > observer.seen() {
            "some events were dropped before they could be checked".to_owned()
        } else {
            format!(
                "{} reports its state too often for every report to be checked",
                self.symptoms.lost_reports?
            )
        };
        Some(self.doubt(reason))
    }

    /// A failure that is certain unless a delay explains it.
    fn weigh(&self, reason: &str, delay_us: Option<Micros>) -> Failure {
        let explained = self.with_clue(reason);
        self.flood(&explained).unwrap_or_else(|| match delay_us {
            Some(us) => {
                let seconds = us as f64 / 1e6;
                let doubt = format!(
                    "the computer was busy and held the programs up for {seconds:.1} s; {explained}"
                );
                Failure {
                    is_delayed: true,
                    ..Failure::uncertain(doubt)
                }
            }
            None => Failure::certain(match self.load.spin() {
                Some(spin) => format!("{spin}; {explained}"),
                None => explained,
            }),
        })
    }

    fn doubt(&self, reason: String) -> Failure {
        self.flood(&reason)
            .unwrap_or_else(|| Failure::uncertain(reason))
    }

    /// The failure of programs that flood the network. They cause their own delays, so nothing excuses them.
    fn flood(&self, consequence: &str) -> Option<Failure> {
        let flood = self.symptoms.flood(self.elapsed_us())?;
        Some(Failure::certain(format!("{flood}; {consequence}")))
    }

    fn with_clue(&self, reason: &str) -> String {
        self.symptoms
            .clue()
            .map_or_else(|| reason.to_owned(), |clue| format!("{reason}; {clue}"))
    }

    /// The time that was lost during a span, if the computer was busy then.
    fn delay_in(&self, span: &Range<Micros>) -> Option<Micros> {
        Some(self.load.lost_us(span)).filter(|us| us * BUSY_PARTS >= span.end - span.start)
    }

    /// The time that was lost in the lesson during the `length_us` before `end`, if the computer was busy then.
    fn delay_before(&self, end: Micros, length_us: Micros) -> Option<Micros> {
        let start = end.saturating_sub(length_us).max(self.began_at?);
        Some(self.load.lost_us(&(start..end))).filter(|us| us * BUSY_PARTS >= length_us)
    }

    /// The time that a busy computer cost a request whose timeout can have made the current line fail.
    fn delayed_request(&self) -> Option<Micros> {
        let step_began_at = self.player.steps().last().map_or(0, |step| step.end().at);
        let mut timeouts = self.symptoms.requests.behind_line(step_began_at);
        timeouts.find_map(|span| self.delay_in(span))
    }
}
