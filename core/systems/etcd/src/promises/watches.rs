//! What watchers get, compared with the changes of their keys.
//!
//! etcd promises that events are ordered, unique, complete and atomic, that a watch can be resumed after a revision,
//! and that a notification of progress means "no change up to here is missing". Here the next response of a watcher has
//! to have exactly the changes that follow, with their previous values, and a notification none that is missing.
//!
//! A watcher is judged from the response that creates it. After a broken connection, its client creates it again, perhaps at another
//! member, and it must continue exactly where it was. If the client has cancelled a watcher, whose ID may have passed to another, the events
//! do not tell where that is, so the watcher is judged from the revision that the client asks for.
//!
//! The response that creates a watcher does not name its request. A member answers these requests in order, so the checker keeps
//! those that can still reach the member in a queue.

use std::collections::{BTreeMap, VecDeque};

use glassraft_base::etcd_api::{
    ALL_WATCHERS, Event, EventType, FilterType, KeyRange, KeyValue, StreamRequest, StreamResponse,
    Version, WatchCreateRequest, WatchRequest, WatchRequestUnion, WatchResponse,
};
use glassraft_base::{NodeId, RequestId};
use glassraft_world::promises::{Promise, Reporter};
use glassraft_world::{ProgramEvent, StreamEvent};

use super::revisions::RevisionLog;

/// A watcher that its node has created.
#[derive(Clone, Debug)]
struct Watcher {
    create: WatchCreateRequest,
    /// The next revision that the watcher should receive.
    next: i64,
    /// The number of changes of this revision that have arrived in fragments.
    received: usize,
}

/// Whether the process of a stream's client is paused.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Pause {
    #[default]
    Running,
    Paused,
    /// The connection has broken during the pause, so no request reaches a member until the client continues.
    Disconnected,
}

/// The watchers of one stream.
#[derive(Clone, Debug, Default)]
struct Stream {
    /// The requests for watchers without a response, oldest first.
    requested: VecDeque<WatchCreateRequest>,
    /// Whether the client has begun to repeat its requests since the stream last broke.
    is_restored: bool,
    pause: Pause,
    /// The watchers, by watch ID.
    watchers: BTreeMap<i64, Watcher>,
    /// The next revision of each watcher that has yet to be created again, by watch ID.
    interrupted: BTreeMap<i64, i64>,
    /// Whether a watcher has been cancelled, so that its ID may have passed to another.
    has_cancelled: bool,
}

/// The watchers of all clients.
#[derive(Clone, Debug, Default)]
pub(super) struct WatchChecker {
    streams: BTreeMap<RequestId, Stream>,
}

impl WatchChecker {
    pub(super) fn observe_client(&mut self, id: RequestId, event: &ProgramEvent) {
        if let Some(stream) = self.streams.get_mut(&id) {
            stream.pause = match event {
                ProgramEvent::Paused => Pause::Paused,
                _ => Pause::Running,
            };
        }
    }

    /// Checks an event of a stream. `is_automatic` says that no action of the user has caused it directly.
    pub(super) fn observe(
        &mut self,
        id: RequestId,
        node: NodeId,
        is_automatic: bool,
        event: &StreamEvent,
        revisions: &RevisionLog,
        report: &mut Reporter<'_>,
    ) {
        match event {
            StreamEvent::Opened(request) | StreamEvent::Sent(request) => {
                if let StreamRequest::Watch(watch) = &**request {
                    let is_repeated = is_automatic && matches!(event, StreamEvent::Sent(_));
                    let stream = self.streams.entry(id).or_default();
                    stream.send(watch, is_repeated);
                }
            }
            StreamEvent::Received(response) => {
                if let StreamResponse::Watch(watched) = &**response
                    && let Some(stream) = self.streams.get(&id)
                    && stream.needs_forgotten(watched, revisions)
                {
                    report.undecided(Promise::ReliableWatch);
                }
                if let StreamResponse::Watch(response) = &**response
                    && let Some(stream) = self.streams.get_mut(&id)
                    && let Some(revision) = stream.receive(response, revisions)
                {
                    let evidence = format!(
                        "the events that {node} sent to a watcher differ from the changes at \
                         revision {revision}"
                    );
                    report.violation(Promise::ReliableWatch, evidence);
                }
            }
            StreamEvent::Broke(_) => {
                if let Some(stream) = self.streams.get_mut(&id) {
                    stream.interrupt();
                }
            }
            StreamEvent::Closed(_) => {
                self.streams.remove(&id);
            }
        }
    }
}

impl Stream {
    /// Records a request, which the client either sends for the user or repeats on a new connection.
    fn send(&mut self, request: &WatchRequest, is_repeated: bool) {
        if is_repeated && !std::mem::replace(&mut self.is_restored, true) {
            // The user's requests were lost while there was no connection, and are among those that follow.
            self.requested.clear();
        }
        match &request.request {
            Some(WatchRequestUnion::Create(create)) if self.pause != Pause::Disconnected => {
                self.requested.push_back(create.clone());
            }
            Some(WatchRequestUnion::Cancel(_)) => self.has_cancelled = true,
            _ => {}
        }
    }

    /// Remembers where each watcher has to continue. One that is amid the fragments of a response receives them all again.
    fn interrupt(&mut self) {
        self.requested.clear();
        self.is_restored = false;
        if self.pause == Pause::Paused {
            self.pause = Pause::Disconnected;
        }
        for (id, watcher) in std::mem::take(&mut self.watchers) {
            if watcher.received == 0 {
                self.interrupted.insert(id, watcher.next);
            }
        }
    }

    /// Whether the check of a response needs revisions that are no longer remembered.
    fn needs_forgotten(&self, response: &WatchResponse, revisions: &RevisionLog) -> bool {
        let is_behind = |watcher: &Watcher| revisions.has_forgotten(watcher.next);
        let is_any_behind = match self.watchers.get(&response.watch_id) {
            Some(watcher) => is_behind(watcher),
            None => response.watch_id == ALL_WATCHERS && self.watchers.values().any(is_behind),
        };
        let mut previous = response
            .events
            .iter()
            .filter_map(|event| event.prev_kv.as_ref());
        is_any_behind && !response.canceled
            || previous.any(|pair| revisions.has_forgotten(pair.mod_revision))
    }

    /// Returns the revision at which a watcher got something else than the changes of its keys.
    fn receive(&mut self, response: &WatchResponse, revisions: &RevisionLog) -> Option<i64> {
        let header = response.header.as_ref()?;
        self.has_cancelled |= response.canceled;
        let interrupted_at = self.interrupted.remove(&response.watch_id);
        if response.created
            && let Some(create) = self.requested.pop_front()
            && !response.canceled
        {
            let next = match interrupted_at {
                Some(revision) if !self.has_cancelled => revision,
                _ if create.start_revision == 0 => header.revision + 1,
                _ => create.start_revision,
            };
            let watcher = Watcher {
                create,
                next,
                received: 0,
            };
            self.watchers.insert(response.watch_id, watcher);
        }
        if response.canceled {
            self.watchers.remove(&response.watch_id);
            return None;
        }
        // A client can choose this identifier for one of its watchers.
        if response.watch_id == ALL_WATCHERS && !self.watchers.contains_key(&ALL_WATCHERS) {
            let watchers = self.watchers.values_mut();
            return watchers
                .filter_map(|watcher| watcher.receive_progress(header.revision, revisions))
                .min();
        }
        let watcher = self.watchers.get_mut(&response.watch_id)?;
        if response.events.is_empty() && !response.created {
            return watcher.receive_progress(header.revision, revisions);
        }
        watcher.receive(response, revisions)
    }
}

impl Watcher {
    /// Checks a progress notification, which claims that the watcher has all changes up to `revision`. Returns the revision of the first
    /// change that is missing.
    fn receive_progress(&mut self, revision: i64, revisions: &RevisionLog) -> Option<i64> {
        let first = self.next;
        self.next = first.max(revision + 1);
        let mut changes = self.changes(first, revision, revisions)?;
        changes.next().map(|change| change.kv.mod_revision)
    }

    /// The changes that the watcher is to get; `None` if some are not remembered.
    fn changes<'a>(
        &'a self,
        first: i64,
        last: i64,
        revisions: &'a RevisionLog,
    ) -> Option<impl Iterator<Item = &'a Version>> {
        let span = KeyRange::new(&self.create.key, &self.create.range_end);
        let changes = revisions.changes(first, last)?;
        Some(changes.filter(move |change| span.contains(&change.kv.key) && self.wants(change)))
    }

    fn receive(&mut self, response: &WatchResponse, revisions: &RevisionLog) -> Option<i64> {
        let revision = |event: &Event| event.kv.as_ref().map_or(0, |kv| kv.mod_revision);
        let last = response.events.last().map(revision)?;
        let first = self.next;
        let already_received = self.received;
        let in_response = response
            .events
            .iter()
            .filter(|event| revision(event) == last)
            .count();
        let of_last = in_response + if last == first { already_received } else { 0 };
        (self.next, self.received) = if response.fragment {
            (last, of_last)
        } else {
            (last + 1, 0)
        };
        if last < first {
            return Some(last);
        }
        let mut changes = self.changes(first, last, revisions)?.skip(already_received);
        for event in &response.events {
            match changes.next() {
                Some(change)
                    if is_same(event, change) && has_right_previous(event, change, revisions) => {}
                Some(change) => return Some(change.kv.mod_revision.min(revision(event))),
                None => return Some(revision(event)),
            }
        }
        // All changes of a revision arrive together, unless the response is a fragment.
        let missing = changes.next().filter(|_| !response.fragment);
        missing.map(|change| change.kv.mod_revision)
    }

    fn wants(&self, change: &Version) -> bool {
        let unwanted = if change.deleted {
            FilterType::NoDelete
        } else {
            FilterType::NoPut
        };
        !self.create.filters.contains(&unwanted.into())
    }
}

/// Whether the previous pair in an event was the one before the change. Without one, the event is right: the member may
/// have compacted it.
fn has_right_previous(event: &Event, change: &Version, revisions: &RevisionLog) -> bool {
    event.prev_kv.as_ref().is_none_or(|previous| {
        let follows = if change.deleted {
            is_last_before(previous, change, revisions)
        } else {
            previous.create_revision == change.kv.create_revision
                && previous.version + 1 == change.kv.version
        };
        follows && previous.key == change.kv.key && revisions.had(previous)
    })
}

/// Whether the key did not change between a pair and its deletion. Forgotten changes count as correct.
fn is_last_before(previous: &KeyValue, deletion: &Version, revisions: &RevisionLog) -> bool {
    let first = previous.mod_revision + 1;
    let last = deletion.kv.mod_revision - 1;
    let changes = revisions.changes(first, last);
    changes.is_none_or(|mut changes| changes.all(|change| change.kv.key != deletion.kv.key))
}

fn is_same(event: &Event, change: &Version) -> bool {
    let kind = if change.deleted {
        EventType::Delete
    } else {
        EventType::Put
    };
    event.r#type() == kind && event.kv.as_ref() == Some(&change.kv)
}
