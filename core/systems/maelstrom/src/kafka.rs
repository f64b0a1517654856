//! What the logs of the workload `kafka` promise. The names of the anomalies are Maelstrom's.
//!
//! Offsets may have gaps. So a poll that jumps is wrong only if a message turns up in between, which can be much later.

use std::collections::{BTreeMap, VecDeque};

use serde_json::Value;

use glassraft_base::RequestId;
use glassraft_world::promises::{Evidence, Promise, Reporter};
use glassraft_world::{EventId, Exercise, Outcome, Workload};

use super::exact_json::{distinct, in_one_line};
use super::operations::{Answer, Asked};
use super::request::text;

/// How many messages are remembered. After that, the verdict is undecided.
const MAX_MESSAGES: usize = 65_536;

/// How many positions of clients in one log are kept for pictures of the past.
pub const MAX_POSITIONS: usize = 1_024;

/// The longest key or message in the evidence.
const MAX_CHARS: usize = 24;

/// A message that a client has heard to be at an offset.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Placed {
    pub message: String,
    /// The last request to send the message.
    pub sent: Option<EventId>,
    /// The first answer that placed the message at this offset.
    pub event: EventId,
    /// The first answer to a poll that had the message.
    pub polled: Option<EventId>,
}

/// What clients know of one log.
#[derive(Clone, Debug, Default)]
pub struct Log {
    /// The first message at each offset, and another one if there was one.
    pub offsets: BTreeMap<i64, Vec<Placed>>,
    /// The highest committed offset, each time that it grew.
    pub committed: Vec<(EventId, i64)>,
    /// The last offset that a client has got in each of the newest [`MAX_POSITIONS`] polls.
    pub positions: VecDeque<(EventId, RequestId, i64)>,
    sends: BTreeMap<String, Sends>,
    /// The offsets that polls have jumped over: the first of each gap, the one after it, and the answer.
    gaps: BTreeMap<i64, (i64, EventId)>,
    /// The last offset that each client has polled, and the last that it got for a message of its own.
    polled: BTreeMap<RequestId, i64>,
    sent: BTreeMap<RequestId, (i64, EventId)>,
}

/// The requests to send one message. A user can type the same twice.
#[derive(Clone, Debug, Default)]
struct Sends {
    /// The number of requests that were not refused.
    possible: usize,
    last: Option<EventId>,
    /// Whether the workload has sent the message. The final polls ask only for the logs of the workload.
    is_of_workload: bool,
    refused: Option<EventId>,
    offsets: Vec<(i64, EventId)>,
}

/// All logs.
#[derive(Clone, Debug, Default)]
pub struct Logs {
    pub logs: BTreeMap<String, Log>,
    /// The key and the offset of the first anomaly, and the event that showed it.
    pub anomaly: Option<(String, i64, EventId)>,
    messages: usize,
    /// Whether the present workload has logs.
    is_tested: bool,
    /// The event at which the final polls turned out not to have reached the end of a log.
    pub(super) late: Option<EventId>,
    judged: u64,
}

/// An offset, and what is wrong there.
type Anomaly = (i64, Evidence);

impl Logs {
    /// The number of answers that were judged.
    #[must_use]
    pub fn judged(&self) -> u64 {
        self.judged
    }

    /// Why not all answers were judged.
    pub(super) fn undecided(&self) -> Option<String> {
        (self.messages == MAX_MESSAGES)
            .then(|| format!("the checks remember only {MAX_MESSAGES} messages"))
    }

    pub(super) fn begin_test(&mut self, workload: &Workload) {
        self.is_tested = workload.exercise == Some(Exercise::Kafka);
    }

    pub(super) fn ask(&mut self, asked: &Asked) {
        if asked.kind() == "send" && self.messages < MAX_MESSAGES {
            self.messages += 1;
            let log = self.logs.entry(text(&asked.body["key"])).or_default();
            let sends = log.sends.entry(distinct(&asked.body["msg"])).or_default();
            sends.possible += 1;
            sends.last = Some(asked.event);
            sends.is_of_workload = asked.is_of_workload;
        }
    }

    pub(super) fn hear(&mut self, asked: &Asked, answer: &Answer<'_>, reporter: &mut Reporter<'_>) {
        if self.messages == MAX_MESSAGES {
            return;
        }
        let is_done = answer.outcome == Outcome::Done;
        match asked.kind() {
            "send" => {
                self.judged += u64::from(is_done);
                let key = text(&asked.body["key"]);
                let result = self
                    .logs
                    .entry(key.clone())
                    .or_default()
                    .send(asked, answer);
                self.report(&key, result, reporter);
            }
            "poll" if is_done => {
                self.judged += 1;
                self.poll(asked, answer, reporter);
            }
            "commit_offsets" if is_done => {
                for (key, offset) in asked.body["offsets"].as_object().into_iter().flatten() {
                    if let (Some(log), Some(offset)) = (self.logs.get_mut(key), offset.as_i64())
                        && log.committed.last().is_none_or(|(_, last)| *last < offset)
                    {
                        log.committed.push((answer.event, offset));
                    }
                }
            }
            _ => {}
        }
    }

    fn poll(&mut self, asked: &Asked, answer: &Answer<'_>, reporter: &mut Reporter<'_>) {
        let Some(Value::Object(logs)) = answer.value() else {
            return;
        };
        for (key, messages) in &logs {
            let pairs = messages.as_array().map_or(&[][..], Vec::as_slice);
            let from = asked.body["offsets"][key].as_i64();
            // No client has sent anything to an unknown log, so it has to be empty.
            let mut unknown = Log::default();
            let log = self.logs.get_mut(key).unwrap_or(&mut unknown);
            let result = log.poll((asked.client, from), pairs, answer.event);
            self.report(key, result, reporter);
        }
    }

    /// Looks for confirmed messages that the final polls have missed.
    pub(super) fn finish(&mut self, reporter: &mut Reporter<'_>) {
        let mut logs = self
            .logs
            .iter()
            .filter(|_| self.is_tested && self.messages < MAX_MESSAGES);
        let missed = logs.find_map(|(key, log)| Some((key.clone(), log.missed()?)));
        if let Some((key, (anomaly, is_passed))) = missed {
            if !is_passed {
                self.late.get_or_insert(reporter.event);
            }
            self.report(&key, Err(anomaly), reporter);
        }
    }

    fn report(&mut self, key: &str, result: Result<(), Anomaly>, reporter: &mut Reporter<'_>) {
        if let Err((offset, what)) = result {
            if self.anomaly.is_none() {
                self.logs.entry(key.to_owned()).or_default();
                self.anomaly = Some((key.to_owned(), offset, reporter.event));
            }
            let evidence = Evidence::from(format!("log {}, ", shown(key))).then(what);
            reporter.violation(Promise::OrderedLogs, evidence);
        }
    }
}

impl Log {
    fn send(&mut self, asked: &Asked, answer: &Answer<'_>) -> Result<(), Anomaly> {
        let message = distinct(&asked.body["msg"]);
        if answer.outcome == Outcome::Refused {
            let sends = self.sends.entry(message.clone()).or_default();
            sends.possible = sends.possible.saturating_sub(1);
            sends.refused = Some(answer.event);
            return sends.check(&message);
        }
        let Some(offset) = answer.value().and_then(|value| value.as_i64()) else {
            return Ok(());
        };
        self.place(offset, &message, answer.event)?;
        match self.sent.insert(asked.client, (offset, answer.event)) {
            Some((earlier, event)) if earlier > offset => Err((
                offset,
                Evidence::from(format!("nonmonotonic-send: {} was given offset {offset} after the same client had been given \
                     offset {earlier}",
                    shown(&message))).citing(event),
            )),
            _ => Ok(()),
        }
    }

    /// Checks the answer to a poll. Only a poll that continues its client's last one has to begin where that ended.
    fn poll(
        &mut self,
        (client, from): (RequestId, Option<i64>),
        pairs: &[Value],
        event: EventId,
    ) -> Result<(), Anomaly> {
        let before = self.polled.get(&client).copied();
        let mut last = before.filter(|last| last.checked_add(1) == from);
        if let Some(offset) = pairs.last().and_then(|pair| pair[0].as_i64()) {
            if self.positions.len() == MAX_POSITIONS {
                self.positions.pop_front();
            }
            self.positions.push_back((event, client, offset));
        }
        for pair in pairs {
            let Some(offset) = pair[0].as_i64() else {
                continue;
            };
            self.polled.insert(client, offset);
            self.place(offset, &distinct(&pair[1]), event)?;
            if let Some(placed) = self
                .offsets
                .get_mut(&offset)
                .and_then(|all| all.first_mut())
            {
                placed.polled.get_or_insert(event);
            }
            match last.replace(offset) {
                Some(earlier) if earlier >= offset => {
                    let what = format!(
                        "nonmonotonic-poll: a client received offset {offset} after offset {earlier}"
                    );
                    return Err((offset, what.into()));
                }
                Some(earlier) if earlier + 1 < offset => {
                    self.gaps.insert(earlier + 1, (offset, event));
                    if let Some((skipped, all)) = self.offsets.range(earlier + 1..offset).next() {
                        return Err(skip(*skipped, &all[0], event));
                    }
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// Notes that a message is at an offset.
    fn place(&mut self, offset: i64, message: &str, event: EventId) -> Result<(), Anomaly> {
        let known = self.offsets.get(&offset).map_or(&[][..], Vec::as_slice);
        if known.len() > 1 || known.iter().any(|placed| placed.message == message) {
            return Ok(());
        }
        let Some(sends) = self.sends.get_mut(message) else {
            let what = format!(
                "offset {offset} holds {}, which no client sent",
                shown(message)
            );
            return Err((offset, what.into()));
        };
        // The message is already at too many offsets, so recording another would say nothing new.
        if sends.offsets.len() > sends.possible {
            return Ok(());
        }
        sends.offsets.push((offset, event));
        let all = self.offsets.entry(offset).or_default();
        all.push(Placed {
            message: message.to_owned(),
            sent: sends.last,
            event,
            polled: None,
        });
        if let [first, _] = &all[..] {
            return Err((
                offset,
                Evidence::from(format!(
                    "inconsistent-offsets: {} is at offset {offset}, which previously held {}",
                    shown(message),
                    shown(&first.message)
                ))
                .citing(first.event),
            ));
        }
        sends.check(message)?;
        match self.gaps.range(..=offset).next_back() {
            Some((_, (end, poll))) if offset < *end => Err(skip(offset, &all[0], *poll)),
            _ => Ok(()),
        }
    }

    /// The first confirmed message that no poll has returned, and whether a poll has returned a later one.
    fn missed(&self) -> Option<(Anomaly, bool)> {
        let mut offsets = self.offsets.iter();
        let is_due = |placed: &Placed| {
            self.sends
                .get(&placed.message)
                .is_some_and(|sends| sends.is_of_workload)
        };
        let (offset, all) = offsets.find(|(_, all)| all[0].polled.is_none() && is_due(&all[0]))?;
        let is_passed = offsets.any(|(_, later)| later[0].polled.is_some());
        let name = if is_passed { "lost-write" } else { "unseen" };
        let message = shown(&all[0].message);
        let evidence = Evidence::from(format!(
            "{name}: {message} was acknowledged at offset {offset}"
        ))
        .citing(all[0].event)
        .then(", but no poll has returned it");
        Some(((*offset, evidence), is_passed))
    }
}

impl Sends {
    /// Checks that a message is at no more offsets than it was sent.
    fn check(&self, message: &str) -> Result<(), Anomaly> {
        let name = shown(message);
        match (&self.offsets[..], self.refused) {
            (all, _) if all.len() <= self.possible => Ok(()),
            ([(first, event), .., (last, _)], _) => Err((
                *last,
                Evidence::from(format!(
                    "duplicate: {name} is at both offset {last} and offset {first}"
                ))
                .citing(*event),
            )),
            ([(offset, _)], Some(event)) => Err((
                *offset,
                Evidence::from(format!(
                    "G1a: {name} is at offset {offset}, although it was rejected"
                ))
                .citing(event),
            )),
            _ => Ok(()),
        }
    }
}

fn skip(offset: i64, placed: &Placed, poll: EventId) -> Anomaly {
    (
        offset,
        Evidence::from("poll-skip: a poll")
            .citing(poll)
            .then(format!(
                " skipped offset {offset}, which holds {}",
                shown(&placed.message)
            ))
            .citing(placed.event),
    )
}

fn shown(word: &str) -> String {
    in_one_line(word, MAX_CHARS)
}
