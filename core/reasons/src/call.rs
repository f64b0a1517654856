//! A client's request, as the recent events show it.

use std::collections::BTreeMap;

use bytes::Bytes;
use glassraft_base::etcd_api::{Error, RangeRequest, RangeResponse, Request, Response, lock_name};
use glassraft_base::{NodeId, RequestId};
use glassraft_raft::{command_in, is_local_read};
use glassraft_run::{Asked, Told, asked_by_command, told_by_program};
use glassraft_world::raft_log::{Effect, Subject};
use glassraft_world::{Event, EventId, EventKind, MessageKind, Outcome, ProgramEvent, SystemKind};

use crate::entry_id::EntryId;
use crate::history::appended;
use crate::question::Moment;

/// A request to etcd, or a command of a client program.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Call {
    pub(crate) id: RequestId,
    start: EventId,
    /// The node that has the request, or beside which the program runs.
    pub(crate) node: NodeId,
    pub(crate) kind: Kind,
    pub(crate) end: Option<End>,
}

/// How a request is served.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Kind {
    /// The request becomes an entry with this subject.
    Logged(Subject),
    /// A leader has to confirm that it still leads.
    ConfirmedRead,
    /// The node answers by itself.
    Local,
    /// The request takes a course that is not explained.
    Other,
}

/// How a request has ended.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct End {
    pub(crate) event: EventId,
    pub(crate) reply: Reply,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Reply {
    Ok,
    /// The value of a key, or `None` if there is no such key.
    Value(Option<Bytes>),
    /// The value that a key had at this earlier revision.
    PastValue(Option<Bytes>, i64),
    /// A client that wants a lock has found this key of the client before it in the queue.
    Predecessor(Bytes),
    ComparisonFailed,
    /// Any other successful response.
    Response,
    Error(String),
    Missing,
}

impl Call {
    /// The request that was sent in an event up to this moment.
    pub(crate) fn find(moment: Moment<'_>, start: EventId) -> Option<Self> {
        let (_, event) = moment.since(start).next()?;
        let id = Self::begun_by(event)?;
        let mut call = Self {
            id,
            start,
            node: event.node(),
            kind: kind_of(moment, event),
            end: None,
        };
        for (each, later) in moment.since(start).skip(1) {
            if let EventKind::Program {
                id: own,
                node,
                event: ProgramEvent::Moved(_),
            } = &later.kind
                && *own == id
            {
                call.node = *node;
            } else if let Some(reply) = reply_in(moment.system(), id, event, later) {
                call.end = Some(End { event: each, reply });
                break;
            }
        }
        Some(call)
    }

    /// The client whose request begins with an event.
    pub(crate) fn begun_by(event: &Event) -> Option<RequestId> {
        match event.kind {
            EventKind::Requested { id, .. }
            | EventKind::Program {
                id,
                event: ProgramEvent::Typed(_),
                ..
            } => Some(id),
            _ => None,
        }
    }

    pub(crate) fn is_waiting(&self) -> bool {
        self.end.is_none()
    }

    pub(crate) fn start(&self) -> EventId {
        self.start
    }

    pub(crate) fn is_write(&self) -> bool {
        matches!(&self.kind, Kind::Logged(subject) if subject.written_key().is_some())
    }

    pub(crate) fn node(&self) -> NodeId {
        self.node
    }

    /// What the client is told in an event.
    pub(crate) fn reply_in(&self, moment: Moment<'_>, event: &Event) -> Option<Reply> {
        reply_in(
            moment.system(),
            self.id,
            moment.trace.get(self.start)?,
            event,
        )
    }

    /// Whether the request's write can never be committed. A client of the paper's Raft may have a further attempt waiting at a node.
    pub(crate) fn is_lost(&self, moment: Moment<'_>) -> bool {
        moment.system() != SystemKind::Raft
            && self.entry(moment).is_some_and(|own| own.is_lost(moment))
    }

    /// The key and the value that the request writes.
    pub(crate) fn write(&self) -> Option<(&[u8], &[u8])> {
        match &self.kind {
            Kind::Logged(subject) => subject.written_key().zip(subject.value()),
            _ => None,
        }
    }

    /// The events since the request began.
    pub(crate) fn events<'a>(
        &self,
        moment: Moment<'a>,
    ) -> impl DoubleEndedIterator<Item = (EventId, &'a Event)> + use<'a> {
        moment.since(self.start)
    }

    /// The entry of the request. If the client has tried several times, this is the one that is committed, or else the latest.
    pub(crate) fn entry(&self, moment: Moment<'_>) -> Option<EntryId> {
        let Kind::Logged(subject) = &self.kind else {
            return None;
        };
        let earlier_end = self.end_of_earlier_entries(moment);
        let mut seen = Vec::new();
        let mut own = Vec::new();
        for (id, event) in self.events(moment) {
            // A client program can send the same command again, and later entries then belong to that one.
            if id > self.start
                && Self::begun_by(event) == Some(self.id)
                && kind_of(moment, event) == self.kind
            {
                break;
            }
            for entry in appended(event) {
                let place = EntryId::of(entry);
                if seen.contains(&place) || earlier_end(place) {
                    continue;
                }
                if Subject::of_entry(entry).has_same_effect(subject) {
                    // The leader appends an entry first, and only its copy is sure to name the client.
                    seen.push(place);
                    if entry.may_belong_to(self.id) {
                        own.push(place);
                    }
                }
            }
        }
        let committed = own.iter().find(|entry| entry.is_committed(moment));
        committed.or(own.last()).copied()
    }

    /// The event in which the request was lost on its way from its node to the leader, if it was.
    pub(crate) fn lost_forward(&self, moment: Moment<'_>) -> Option<EventId> {
        let forwards = self.events(moment).filter(|(id, event)| {
            matches!(event.kind, EventKind::Sent { packet, .. }
                if packet.kind == MessageKind::Proposal && packet.from == self.node)
                && !self.is_of_another(moment, *id)
        });
        let loss_of = |forward: EventId| {
            let mut later = moment.since(forward);
            let loss = later.find(
                |(_, event)| matches!(event.kind, EventKind::Lost { sent, .. } if sent == forward),
            );
            loss.map(|(id, _)| id)
        };
        let losses: Option<Vec<EventId>> = forwards.map(|(id, _)| loss_of(id)).collect();
        losses?.first().copied()
    }

    /// Tells whether an entry had been appended somewhere before the request began, so that a later append only copies it.
    fn end_of_earlier_entries<'a>(&self, moment: Moment<'a>) -> impl Fn(EntryId) -> bool + use<'a> {
        let start = self.start;
        let before = moment.recent().take_while(move |(id, _)| *id < start);
        let ends = before.filter_map(|(_, event)| appended(event).last().map(EntryId::of));
        let mut last_of_term = BTreeMap::new();
        for end in ends {
            let last = last_of_term.entry(end.term).or_insert(0);
            *last = end.index.max(*last);
        }
        move |entry| {
            last_of_term
                .get(&entry.term)
                .is_some_and(|last| entry.index <= *last)
        }
    }

    /// Whether the request has set off the message that was sent in an event.
    pub(crate) fn has_sent(&self, moment: Moment<'_>, sent: EventId) -> bool {
        moment.causes(sent).find_map(Self::begun_by) == Some(self.id)
    }

    /// Whether an event was set off by the request of another client.
    fn is_of_another(&self, moment: Moment<'_>, event: EventId) -> bool {
        let origin = moment.causes(event).find_map(Self::begun_by);
        origin.is_some_and(|client| client != self.id)
    }
}

fn kind_of(moment: Moment<'_>, start: &Event) -> Kind {
    match &start.kind {
        EventKind::Requested { request, .. } => kind_in_etcd(request),
        EventKind::Program {
            event: ProgramEvent::Typed(words),
            ..
        } if moment.system() == SystemKind::Raft => match command_in(words) {
            None => Kind::Other,
            Some(_) if is_local_read(words) => Kind::Local,
            Some(read)
                if *read.effect() == Effect::Read && moment.frame.raft_settings().read_index() =>
            {
                Kind::ConfirmedRead
            }
            Some(command) => Kind::Logged(Subject::Command(command)),
        },
        EventKind::Program {
            event: ProgramEvent::Typed(words),
            ..
        } => kind_in_other_system(moment.system(), words),
        _ => Kind::Other,
    }
}

fn kind_in_etcd(request: &Request) -> Kind {
    let read = |is_serializable| {
        if is_serializable {
            Kind::Local
        } else {
            Kind::ConfirmedRead
        }
    };
    match request {
        Request::Range(range) => read(range.serializable),
        Request::Txn(txn) if txn.is_read_only() => read(txn.is_serializable()),
        Request::MemberList(list) => read(!list.linearizable),
        Request::Put(_)
        | Request::DeleteRange(_)
        | Request::Txn(_)
        | Request::Compaction(_)
        | Request::LeaseGrant(_)
        | Request::LeaseRevoke(_) => Kind::Logged(Subject::of_request(request)),
        _ if request.is_about_members() => Kind::Logged(Subject::Members),
        _ => Kind::Other,
    }
}

fn kind_in_other_system(system: SystemKind, words: &[String]) -> Kind {
    let Some((key, asked)) = asked_by_command(system, words) else {
        return Kind::Other;
    };
    match asked {
        Asked::Read if system != SystemKind::Consul || words.iter().any(|it| it == "-stale") => {
            Kind::Local
        }
        Asked::Read => Kind::Other,
        Asked::Write(_) | Asked::Delete => Kind::Logged(asked.subject(&key)),
    }
}

/// What the client with this number is told in an event about the request that began with `start`.
fn reply_in(system: SystemKind, client: RequestId, start: &Event, event: &Event) -> Option<Reply> {
    match (&event.kind, &start.kind) {
        (
            EventKind::Responded {
                id,
                result,
                unknown,
                ..
            },
            EventKind::Requested { request, .. },
        ) if *id == client => Some(match &**result {
            Ok(Response::Range(found)) if let Request::Range(asked) = &**request => {
                reply_to_read(asked, found)
            }
            Ok(Response::Put(_)) => Reply::Ok,
            Ok(Response::Txn(txn)) if !txn.succeeded => Reply::ComparisonFailed,
            Ok(_) => Reply::Response,
            Err(error) if *unknown || is_timeout(error) => Reply::Missing,
            Err(error) => Reply::Error(error.to_string()),
        }),
        (
            EventKind::Program {
                id, event: step, ..
            },
            EventKind::Program {
                event: ProgramEvent::Typed(words),
                ..
            },
        ) if *id == client => {
            let output = match step {
                ProgramEvent::Ended(_) => return Some(Reply::Missing),
                ProgramEvent::Printed(output) => output,
                _ => return None,
            };
            let Some((_, asked)) = asked_by_command(system, words) else {
                return Some(match output.outcome? {
                    Outcome::Done => Reply::Response,
                    Outcome::Refused => Reply::Error(output.text.clone()),
                    Outcome::Unknown => Reply::Missing,
                });
            };
            Some(match told_by_program(&asked, output) {
                Told::Waiting => return None,
                Told::Ok if asked == Asked::Delete => Reply::Response,
                Told::Ok => Reply::Ok,
                Told::Value { value, .. } => Reply::Value(value),
                Told::Refused(error) => Reply::Error(error),
                Told::NoAnswer => Reply::Missing,
            })
        }
        _ => None,
    }
}

/// Only a read of one key without any filter has a value as its result.
fn reply_to_read(asked: &RangeRequest, found: &RangeResponse) -> Reply {
    let plain = RangeRequest {
        key: asked.key.clone(),
        revision: asked.revision,
        serializable: asked.serializable,
        ..RangeRequest::default()
    };
    let first = found.kvs.first();
    let value = first.map(|pair| pair.value.clone());
    match first {
        _ if *asked == plain && asked.revision > 0 => Reply::PastValue(value, asked.revision),
        _ if *asked == plain => Reply::Value(value),
        Some(pair) if asked.max_create_revision > 0 && lock_name(&pair.key).is_some() => {
            Reply::Predecessor(pair.key.clone())
        }
        _ => Reply::Response,
    }
}

/// Whether an error of etcd means that the client or its node has given up waiting.
#[must_use]
pub fn is_timeout(error: &Error) -> bool {
    matches!(
        error,
        Error::Timeout
            | Error::TimeoutDueToLeaderFail
            | Error::TimeoutDueToConnectionLost
            | Error::DeadlineExceeded
            | Error::NotProposed
    )
}
