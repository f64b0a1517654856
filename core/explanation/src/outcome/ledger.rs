//! What has become of each of the user's latest requests, at any moment of a run.
//!
//! A frame knows the latest requests and what their clients were told. It cannot tell their fates, because a deleted entry leaves
//! no trace in it. The ledger therefore follows these requests from event to event, and records each change.

use std::collections::VecDeque;

use glassraft_base::RequestId;
use glassraft_run::{Asked, Exchange, Frame, Told};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Event, EventId, SystemKind};

use super::finding::{Fate, Finding, RequestFate};
use super::redis_writes::RedisWrites;
use super::write::Write;
use crate::fact::Fact;
use crate::narration::Subject;

/// How many changes of the requests are recorded. The oldest are dropped.
const MAX_CHANGES: usize = 4_096;

/// Fewer writes than this need no summary.
const MIN_SUMMED_UP: usize = 3;

/// One of the user's requests about a single key, and what has become of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestRow {
    /// The request with its id, and what its client was told.
    pub exchange: Exchange,
    /// The index at which a leader has appended the write or deletion.
    pub index: Option<u64>,
    /// `None` for a read, for a refused request, and whenever nothing can be proved.
    pub fate: Option<RequestFate>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct State {
    /// The index of the request's entry. A request without one stands after the entry with this index.
    place: u64,
    has_entry: bool,
    fate: Option<RequestFate>,
}

#[derive(Clone, Debug)]
struct Request {
    asked_in: EventId,
    /// The request itself in etcd, and else the client program that has sent it.
    client: RequestId,
    /// `None` for a read.
    write: Option<Write>,
    is_waiting: bool,
    state: State,
}

#[derive(Clone, Debug)]
struct Change {
    /// The number of events after which the request has this state.
    events: u64,
    asked_in: EventId,
    state: State,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Ledger {
    /// The requests that the latest frame remembers, the oldest first.
    requests: Vec<Request>,
    changes: VecDeque<Change>,
    /// The number of events from which on no fate can be proved.
    unprovable_since: Option<u64>,
}

impl Ledger {
    /// Notes that Raft's rules or assumptions no longer hold in a frame.
    pub(super) fn stop_proving(&mut self, frame: &Frame) {
        self.unprovable_since.get_or_insert(frame.events);
    }

    pub(super) fn has_undecided(&self) -> bool {
        let mut fates = self.requests.iter().map(|request| request.state.fate);
        fates.any(|fate| fate == Some(RequestFate::Undecided))
    }

    /// Looks at the last event of a frame. `committed` is the last entry that a leader has committed.
    pub(super) fn observe(
        &mut self,
        system: SystemKind,
        event: &Event,
        fact: &Fact<'_>,
        committed: Option<&LogEntry>,
        frame: &Frame,
    ) {
        let Some(node) = frame.node(event.node()) else {
            return;
        };
        match fact {
            Fact::Asked { subject, .. } => self.follow(subject, frame),
            Fact::Moved { client } => {
                for write in self.writes().filter(|write| write.clients.contains(client)) {
                    write.waits_at = Some(node.node);
                }
            }
            Fact::Appended {
                entries,
                leads: true,
                ..
            } if !self.requests.is_empty() => {
                for entry in *entries {
                    if let Some(write) = self.owner(system, entry) {
                        write.on_append(system, entry, committed, frame);
                        write.known = None;
                    }
                }
            }
            _ => {}
        }
        for write in self.writes() {
            write.observe(system, fact, node);
        }
    }

    fn writes(&mut self) -> impl Iterator<Item = &mut Write> {
        self.requests
            .iter_mut()
            .filter_map(|request| request.write.as_mut())
    }

    /// Begins to follow the request in the last event of a frame, if the user has sent it about a single key.
    fn follow(&mut self, subject: &Subject, frame: &Frame) {
        let Some(exchange) = frame.exchanges().back() else {
            return;
        };
        if exchange.asked_in.0 + 1 != frame.events {
            return;
        }
        let write = (exchange.asked != Asked::Read).then(|| {
            let mut write = Write::new(subject.clone(), false);
            write.clients.push(exchange.client);
            write.waits_at = Some(exchange.node);
            write
        });
        let ends_of_logs = frame.nodes.iter().map(|node| node.last_index());
        let state = State {
            place: ends_of_logs.max().unwrap_or(0),
            ..State::default()
        };
        self.requests
            .retain(|request| request.asked_in >= frame.exchanges()[0].asked_in);
        self.requests.push(Request {
            asked_in: exchange.asked_in,
            client: exchange.client,
            write,
            is_waiting: true,
            state,
        });
        record(&mut self.changes, exchange.asked_in, state, frame);
    }

    /// The write for which a leader has appended an entry. If its client has sent the same write several times, and any of these
    /// could be meant, none of them has a fate any more.
    fn owner(&mut self, system: SystemKind, entry: &LogEntry) -> Option<&mut Write> {
        let subject = Subject::of_entry(entry);
        let of_client = self
            .requests
            .iter_mut()
            .filter(|request| entry.may_belong_to(request.client));
        let mut alike = Vec::from_iter(of_client.filter_map(|request| request.write.as_mut()));
        alike.retain(|write| write.is(&subject));
        // A client of the paper's Raft repeats its request for as long as it waits.
        let expects_entry = |write: &Write| {
            write.known.is_none()
                && (write.waits_at.is_some()
                    || system == SystemKind::Raft && !write.clients.is_empty())
        };
        if alike.iter().any(|write| expects_entry(write)) {
            alike.retain(|write| expects_entry(write));
            if alike.len() > 1 {
                for write in alike {
                    write.is_ambiguous = true;
                    write.waits_at = None;
                }
                return None;
            }
        }
        alike.pop()
    }

    /// Records how the requests stand in a frame. In the middle of a step, a write can be between a message and a log, so it
    /// counts as lost only at the end of one.
    pub(super) fn update(
        &mut self,
        system: SystemKind,
        redis_writes: &RedisWrites,
        is_end_of_step: bool,
        frame: &Frame,
    ) {
        for request in &mut self.requests {
            let mut exchanges = frame.exchanges().iter();
            let Some(exchange) = exchanges.find(|own| own.asked_in == request.asked_in) else {
                continue;
            };
            let before = request.state;
            if request.is_waiting && exchange.told != Told::Waiting {
                request.end(exchange, frame);
            }
            if let Some(write) = &mut request.write {
                if let Some(entry) = &write.entry {
                    request.state.place = entry.index();
                    request.state.has_entry = true;
                }
                let fate = if system == SystemKind::Redis {
                    fate_in_redis(write, before.fate, redis_writes, frame)
                } else {
                    fate_in_log(system, write, &exchange.told, frame)
                };
                if fate != Some(RequestFate::Lost) {
                    request.state.fate = fate;
                } else if is_end_of_step {
                    request.state.fate = fate;
                    write.known = Some(Fate::Vanished);
                }
            }
            if request.state != before {
                record(&mut self.changes, request.asked_in, request.state, frame);
            }
        }
    }

    /// The requests that a frame remembers, in the order of the log. A read follows the last entry whose effect it has seen.
    pub(super) fn rows(&self, frame: &Frame) -> Vec<RequestRow> {
        let is_provable = self
            .unprovable_since
            .is_none_or(|since| frame.events < since);
        let mut states = Vec::from_iter(
            frame
                .exchanges()
                .iter()
                .map(|exchange| (exchange, self.state(exchange, frame))),
        );
        states.sort_by_key(|(_, state)| (state.place, !state.has_entry));
        let rows = states.into_iter().map(|(exchange, state)| {
            let index = state.has_entry.then_some(state.place);
            let fate = match state.fate {
                Some(RequestFate::Committed | RequestFate::Copied(_)) if is_provable => index
                    .and_then(|own| later_change(exchange, own, frame))
                    .or(state.fate),
                fate if is_provable => fate,
                _ => None,
            };
            RequestRow {
                exchange: exchange.clone(),
                index,
                fate,
            }
        });
        rows.collect()
    }

    fn state(&self, exchange: &Exchange, frame: &Frame) -> State {
        let known = self
            .changes
            .partition_point(|change| change.events <= frame.events);
        let mut changes = self.changes.range(..known);
        changes
            .rfind(|change| change.asked_in == exchange.asked_in)
            .map_or_else(State::default, |change| change.state)
    }

    /// Sums up the latest writes, if there are several and a client has given up on one of them.
    pub(super) fn recent_writes(&self, frame: &Frame) -> Option<Finding> {
        let mut writes = self.rows(frame);
        writes.retain(|row| matches!(row.exchange.asked, Asked::Write(_)));
        let count_told = |told: Told| {
            writes
                .iter()
                .filter(|row| row.exchange.told == told)
                .count()
        };
        if writes.len() < MIN_SUMMED_UP || count_told(Told::NoAnswer) == 0 {
            return None;
        }
        // Under load, an outcome outlasts later commits and answers, so its numbers have to be final.
        let is_open = |row: &RequestRow| {
            row.exchange.told == Told::Waiting || row.fate == Some(RequestFate::Undecided)
        };
        if frame.workload.clients > 0 && writes.iter().any(is_open) {
            return None;
        }
        let mut committed = 0;
        for row in &writes {
            if !matches!(row.fate?, RequestFate::Undecided | RequestFate::Lost) {
                committed += 1;
            }
        }
        Some(Finding::RecentWrites {
            count: writes.len(),
            committed,
            acknowledged: count_told(Told::Ok),
        })
    }
}

impl Request {
    /// Notes that the client has its answer, or has given up.
    fn end(&mut self, exchange: &Exchange, frame: &Frame) {
        self.is_waiting = false;
        if let Some(write) = &mut self.write {
            write.clients.clear();
            if matches!(exchange.told, Told::Refused(_)) {
                write.waits_at = None;
            }
        }
        if let Told::Value { value, .. } = &exchange.told {
            let holders = frame
                .nodes
                .iter()
                .filter(|node| node.held(&exchange.key).as_deref() == value.as_deref());
            self.state.place = holders
                .map(|node| node.applied_index())
                .max()
                .unwrap_or(self.state.place);
        }
    }
}

fn record(changes: &mut VecDeque<Change>, asked_in: EventId, state: State, frame: &Frame) {
    if changes.len() == MAX_CHANGES {
        changes.pop_front();
    }
    changes.push_back(Change {
        events: frame.events,
        asked_in,
        state,
    });
}

fn fate_in_log(
    system: SystemKind,
    write: &Write,
    told: &Told,
    frame: &Frame,
) -> Option<RequestFate> {
    match told {
        Told::Ok => return Some(RequestFate::Committed),
        Told::Refused(_) => return None,
        _ if write.is_ambiguous => return None,
        _ => {}
    }
    let fate = write.fate(frame);
    // A client of etcd may still be waiting, but it never repeats a write that a leader has appended.
    let is_ruled_out =
        system == SystemKind::Etcd && write.waits_at.is_none() && write.open.is_empty();
    Some(if fate.is_committed() {
        RequestFate::Committed
    } else if fate.is_lost() || is_ruled_out {
        RequestFate::Lost
    } else {
        RequestFate::Undecided
    })
}

fn fate_in_redis(
    write: &Write,
    before: Option<RequestFate>,
    redis_writes: &RedisWrites,
    frame: &Frame,
) -> Option<RequestFate> {
    // After a loss, another write can get the very same entry.
    if before == Some(RequestFate::Lost) {
        return before;
    }
    redis_writes.fate_of(write.entry.as_ref()?, frame)
}

/// What a later entry has done to the key that a request has changed at an index, according to the newest catalog.
fn later_change(exchange: &Exchange, index: u64, frame: &Frame) -> Option<RequestFate> {
    let catalog = frame.newest_catalog()?;
    let key = &exchange.key;
    match (&exchange.asked, catalog.held(key)) {
        (Asked::Write(own), Some(value)) if *own == *value => None,
        (_, Some(_)) if frame.is_ahead(catalog, key) => None,
        (_, Some(_)) => (frame.written_at(catalog, key)? > index).then_some(RequestFate::Replaced),
        (Asked::Write(_), None) => {
            (frame.deleted_at(catalog, key)? > index).then_some(RequestFate::Deleted)
        }
        (_, None) => None,
    }
}
