//! What has happened in a run, as far as conditions ask for it: crashes, elections, rejections, reads and writes.

mod commands;
mod intent;
mod redis;
mod requests;

use std::collections::VecDeque;

use glassraft_base::etcd_api::KeyRange;
use glassraft_base::{HaltReason, Micros, NodeId, RequestId, Role};
use glassraft_world::{
    Action, ClockChange, Event, EventId, EventKind, Meaning, NodeEvent, Note, Outcome, Output,
    ProgramEvent, SystemKind,
};

pub use intent::Item;
use intent::{Answer, Effect, Form, Intent, MAX_KEYS, ReadIntent, limited};

/// The maximum number of crashes, of elections, of rejections, and of reads and writes together. The oldest are forgotten.
const MAX_RECORDS: usize = 1_000;

/// Redis counts lifetimes in whole milliseconds, so a key can expire this much earlier.
const ROUNDING_US: Micros = 1_000;

/// A read, or a request that can change keys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Access {
    /// The number of the request, or of the client program.
    id: RequestId,
    pub node: NodeId,
    pub is_write: bool,
    intent: Intent,
    /// What a read has returned, with a stale value first, or an unknown item if it has missed a key.
    returned: Vec<Item>,
    /// What Redis has queued since this `MULTI`, until the transaction ends.
    queued: Option<Vec<Item>>,
    pub started: EventId,
    started_at: Micros,
    /// The event that ended the request, and the outcome; `None` while the request is open.
    pub end: Option<(EventId, Outcome)>,
    /// When the request ended.
    pub ended_at: Option<Micros>,
    /// Whether a read is stale: a write that was confirmed before the read began had already replaced what the read returned.
    pub is_old: bool,
}

impl Access {
    /// Whether the operation has succeeded.
    pub fn is_ok(&self) -> bool {
        matches!(self.end, Some((_, Outcome::Done)))
    }

    /// Whether the operation has failed.
    pub fn has_failed(&self) -> bool {
        self.end.is_some_and(|(_, outcome)| outcome.is_failure())
    }

    /// What a write can change, or what a read has returned.
    pub fn items(&self) -> impl Iterator<Item = &Item> {
        let (first, second) = match &self.intent {
            Intent::Read(_) => (&self.returned, &[][..]),
            Intent::Write(items) => (items, &[][..]),
            Intent::Either(success, failure) => (success, &failure[..]),
        };
        first.iter().chain(second)
    }

    /// The values that the request writes or has returned, as far as they are known.
    pub fn values(&self) -> impl Iterator<Item = &str> {
        self.items().filter_map(|item| item.value.as_deref())
    }

    /// Whether the request is a read that asks for old data, and therefore never counts as stale.
    pub fn wants_past(&self) -> bool {
        matches!(&self.intent, Intent::Read(reading) if reading.wants_past)
    }

    /// The items that may be about a key.
    fn items_of(&self, key: &str) -> impl Iterator<Item = &Item> {
        self.items().filter(move |item| item.may_be_about(key))
    }

    fn can_change(&self, key: &str) -> bool {
        self.is_write
            && self
                .items_of(key)
                .any(|item| item.effect != Effect::SetLifetime)
    }

    fn was_confirmed_before(&self, event: EventId) -> bool {
        matches!(self.end, Some((end, Outcome::Done)) if end < event)
    }
}

/// The crashes, elections, reads and writes of a run, the oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Chronicle {
    pub crashes: VecDeque<(EventId, NodeId)>,
    /// The nodes that became leaders.
    pub elections: VecDeque<(EventId, NodeId)>,
    /// The nodes that rejected an append because their logs did not match.
    pub rejections: VecDeque<(EventId, NodeId)>,
    pub accesses: VecDeque<Access>,
    /// The node that is about to stop because it was removed, which is no crash.
    leaving: Option<NodeId>,
    /// The time of the last event.
    now: Micros,
    /// By how many millionths the fastest clock has ever been too fast.
    fastest_ppm: u64,
    /// The sum of all jumps of clocks.
    jumped_us: Micros,
}

impl Chronicle {
    /// Reads the next event of a run.
    pub fn observe(&mut self, system: SystemKind, id: EventId, event: &Event) {
        self.now = event.at;
        for note in event.notes() {
            if let Note::Rejected(node) = note {
                record(&mut self.rejections, (id, *node));
            }
        }
        match &event.kind {
            EventKind::Node { node, event: inner } => self.observe_node(id, *node, inner),
            EventKind::Acted { action, .. } => self.observe_action(action),
            EventKind::Requested {
                id: number,
                node,
                request,
                ..
            } => self.begin(id, *number, *node, requests::intent(request)),
            EventKind::Responded {
                id: number,
                result,
                unknown,
                ..
            } => match &**result {
                Ok(response) => self.end(id, *number, Outcome::Done, |_| {
                    Some(requests::answer(response))
                }),
                Err(_) if *unknown => self.end(id, *number, Outcome::Unknown, |_| None),
                Err(_) => self.end(id, *number, Outcome::Refused, |_| None),
            },
            EventKind::Program {
                id: number,
                node,
                event: ProgramEvent::Typed(words),
            } => {
                self.begin(id, *number, *node, commands::intent(system, words));
                if let (SystemKind::Redis, [name]) = (system, &words[..]) {
                    self.observe_transaction(*number, &name.to_lowercase());
                }
            }
            EventKind::Program {
                id: number,
                event: ProgramEvent::Printed(output),
                ..
            } => self.observe_output(id, *number, output),
            _ => {}
        }
    }

    /// The other writes that can take effect on `key` after `write`.
    pub fn rivals<'a>(
        &'a self,
        write: &'a Access,
        key: &'a str,
    ) -> impl Iterator<Item = &'a Access> {
        self.accesses.iter().rev().filter(|other| {
            other.can_change(key)
                && other.started != write.started
                && !other.was_confirmed_before(write.started)
                && !matches!(other.end, Some((_, Outcome::Refused)))
        })
    }

    /// Whether the value that a write has given to a key can have expired by a certain time.
    pub fn may_have_expired(&self, write: &Access, key: &str, at: Micros) -> bool {
        let inherits = write
            .items_of(key)
            .any(|item| item.effect == Effect::SetValue);
        let mut relevant = self.accesses.iter().filter(|other| {
            (inherits || !other.was_confirmed_before(write.started))
                && !matches!(other.end, Some((_, Outcome::Refused)))
        });
        relevant.any(|other| {
            let passed_us = at.saturating_sub(other.started_at);
            let gained_us = passed_us.saturating_mul(self.fastest_ppm) / 1_000_000 + self.jumped_us;
            let mut lifetimes = other.items_of(key).filter_map(|item| item.lifetime_us);
            lifetimes.any(|us| us <= passed_us + gained_us + ROUNDING_US)
        })
    }

    fn observe_action(&mut self, action: &Action) {
        let Action::Clock { change, .. } = action else {
            return;
        };
        match *change {
            ClockChange::Rate(ppm) => {
                self.fastest_ppm = self.fastest_ppm.max(u64::try_from(ppm).unwrap_or(0));
            }
            ClockChange::Jump(us) => self.jumped_us += us,
        }
    }

    fn observe_node(&mut self, id: EventId, node: NodeId, event: &NodeEvent) {
        match event {
            NodeEvent::Halted {
                reason: HaltReason::Removed,
            } => self.leaving = Some(node),
            NodeEvent::Crashed(_) if self.leaving == Some(node) => self.leaving = None,
            NodeEvent::Crashed(_) => record(&mut self.crashes, (id, node)),
            NodeEvent::Became {
                role: Role::Leader, ..
            } => record(&mut self.elections, (id, node)),
            _ => {}
        }
    }

    fn observe_output(&mut self, id: EventId, number: RequestId, output: &Output) {
        let Some(outcome) = output.outcome else {
            return;
        };
        if output.meaning == Meaning::Queued {
            // `MULTI` stands for all commands of its transaction.
            let command = self
                .open(number)
                .and_then(|index| self.accesses.remove(index));
            if let Some(write) = command.filter(|access| access.is_write)
                && let Some(queued) = self.last_of(number).and_then(|multi| multi.queued.as_mut())
            {
                queued.retain(|item| item.key.as_ref().is_none_or(|key| !write.can_change(key)));
                // The response to `EXEC` is not taken apart, so the effect of a conditional write stays unknown.
                let is_certain = matches!(write.intent, Intent::Write(_));
                let items = write
                    .items()
                    .cloned()
                    .map(|item| if is_certain { item } else { item.uncertain() });
                *queued = limited(queued.drain(..).chain(items));
            }
            return;
        }
        self.end(id, number, outcome, |intent| {
            Some(commands::answer(intent, output))
        });
    }

    /// At `EXEC`, the write that `MULTI` stands for is open again, now with all that was queued.
    fn observe_transaction(&mut self, id: RequestId, command: &str) {
        let Some(multi) = self.last_of(id) else {
            return;
        };
        match command {
            "multi" => multi.queued = Some(Vec::new()),
            "discard" | "reset" => multi.queued = None,
            "exec" => {
                if let Some(items) = multi.queued.take() {
                    let uncertain = items.iter().cloned().map(Item::uncertain).collect();
                    multi.intent = Intent::Either(items, uncertain);
                    multi.end = None;
                    multi.ended_at = None;
                }
            }
            _ => {}
        }
    }

    fn last_of(&mut self, id: RequestId) -> Option<&mut Access> {
        self.accesses.iter_mut().rfind(|access| access.id == id)
    }

    /// The index of the access for which a client is waiting.
    fn open(&self, id: RequestId) -> Option<usize> {
        let last = self.accesses.iter().rposition(|access| access.id == id);
        last.filter(|index| self.accesses[*index].end.is_none())
    }

    fn begin(&mut self, started: EventId, id: RequestId, node: NodeId, intent: Option<Intent>) {
        let Some(intent) = intent else {
            return;
        };
        let access = Access {
            id,
            node,
            is_write: !matches!(intent, Intent::Read(_)),
            intent,
            returned: Vec::new(),
            queued: None,
            started,
            started_at: self.now,
            end: None,
            ended_at: None,
            is_old: false,
        };
        record(&mut self.accesses, access);
    }

    fn end(
        &mut self,
        event: EventId,
        id: RequestId,
        outcome: Outcome,
        answer: impl FnOnce(&Intent) -> Option<Answer>,
    ) {
        let Some(index) = self.open(id) else {
            return;
        };
        let access = &mut self.accesses[index];
        access.end = Some((event, outcome));
        access.ended_at = Some(self.now);
        if !access.is_ok() {
            return;
        }
        let Some(Answer { items, has_held }) = answer(&access.intent) else {
            return;
        };
        match &mut access.intent {
            Intent::Either(success, failure) => {
                access.intent =
                    Intent::Write(std::mem::take(if has_held { success } else { failure }));
            }
            Intent::Read(reading) if reading.form != Form::Opaque => {
                access.returned = items;
                self.judge_read(index);
            }
            _ => {}
        }
    }

    /// Finds out whether a read has returned a stale value, or has missed a key.
    fn judge_read(&mut self, index: usize) {
        let read = &self.accesses[index];
        let Intent::Read(ReadIntent {
            covers,
            wants_past: false,
            ..
        }) = &read.intent
        else {
            return;
        };
        let stale = read
            .returned
            .iter()
            .position(|item| match (&item.key, &item.value) {
                (Some(key), Some(value)) => self.is_old(read, key, Some(value)),
                _ => false,
            });
        let misses =
            |key: &str| read.items_of(key).next().is_none() && self.is_old(read, key, None);
        let misses_any = |range: &KeyRange| {
            if let KeyRange::One(key) = range {
                return str::from_utf8(key).is_ok_and(misses);
            }
            let writes = self.accesses.iter().rev().filter(|access| access.is_write);
            let keys = writes
                .flat_map(Access::items)
                .filter_map(|item| item.key.as_deref());
            keys.filter(|key| range.contains(key.as_bytes()))
                .take(MAX_KEYS)
                .any(misses)
        };
        self.accesses[index].is_old = stale.is_some() || covers.iter().any(misses_any);
        if let Some(place) = stale {
            self.accesses[index].returned.swap(0, place);
        } else if self.accesses[index].is_old {
            self.accesses[index].returned.insert(0, Item::default());
        }
    }

    /// Whether a write that was confirmed before a read has certainly replaced what the read returned for a key.
    fn is_old(&self, read: &Access, key: &str, value: Option<&str>) -> bool {
        let newest_first = self.accesses.iter().rev();
        let mut writes = newest_first.filter(|write| write.can_change(key));
        let Some(newest) = writes.find(|write| write.was_confirmed_before(read.started)) else {
            return false;
        };
        let is_same = |item: &Item| item.value.as_deref() == value;
        let differs = |item: &Item| match item.effect {
            Effect::Set | Effect::SetValue => item.value.is_some() && !is_same(item),
            Effect::SetLifetime => true,
            Effect::Delete => value.is_some(),
        };
        let writes_another = |write: &Access| write.items_of(key).all(differs);
        writes_another(newest)
            && self.rivals(newest, key).all(writes_another)
            && match value {
                Some(_) => writes.any(|write| write.items_of(key).any(is_same)),
                None => !self.may_have_expired(newest, key, self.now),
            }
    }
}

fn record<T>(records: &mut VecDeque<T>, new: T) {
    if records.len() == MAX_RECORDS {
        records.pop_front();
    }
    records.push_back(new);
}
