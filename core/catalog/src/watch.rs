//! The watchers of one client's watch stream (`mvcc/watchable_store.go`, `mvcc/watcher.go`,
//! `etcdserver/api/v3rpc/watch.go`).
//!
//! A *synced* watcher has seen all changes in the store. It gets the changes of each new
//! transaction at once, in one response whose header has the transaction's revision.
//!
//! An *unsynced* watcher starts in the past. It catches up from the store in batches of at most
//! [`MAX_WATCH_REVISIONS`] revisions, in responses whose headers have the store's revision. If
//! its next revision is compacted first, it is canceled.
//!
//! The client may ask for the progress of a stream. The response means that no change up to its revision is missing, so
//! it comes only if every watcher has seen that revision.

use std::sync::Arc;

use bytes::Bytes;
use glassraft_base::invariant;
use prost::Message as _;

use glassraft_base::etcd_api::{
    ALL_WATCHERS, Error, Event, EventType, FilterType, KeyRange, MAX_REQUEST_BYTES, ResponseHeader,
    Version, WatchCreateRequest, WatchRequest, WatchRequestUnion, WatchResponse,
};

use super::Catalog;

/// The maximum number of revisions in one catch-up batch (`mvcc/watcher_group.go`, `watchBatchMaxRevs`).
pub const MAX_WATCH_REVISIONS: usize = 1000;

/// The size below which each fragment of a response stays, if the client allows fragments
/// (`etcdserver/api/v3rpc/watch.go`, `maxRequestBytes`). One event is never split.
pub const WATCH_FRAGMENT_BYTES: usize = MAX_REQUEST_BYTES + 512 * 1024;

/// The maximum number of watchers on one stream. etcd has no limit.
pub const MAX_WATCHERS: usize = 4096;

/// A watcher of one key or range.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Watcher {
    id: i64,
    range: KeyRange,
    /// The revision that the client has asked for; 0 for the next one.
    start_revision: i64,
    /// The lowest revision that the watcher still wants. It may be in the future.
    next_revision: i64,
    state: WatcherState,
    no_put: bool,
    no_delete: bool,
    prev_kv: bool,
    fragment: bool,
    progress_notify: bool,
    /// Whether events were sent since the last [`WatchStream::notify_progress`].
    sent_since_progress: bool,
}

/// How far a watcher has followed the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum WatcherState {
    /// The watcher has seen all changes.
    Synced,
    /// The watcher has to catch up with the store.
    Unsynced,
    /// The watcher's next revision is compacted. Its identifier stays in use until the client cancels it.
    Canceled,
}

impl Watcher {
    /// The identifier, unique on the stream.
    #[must_use]
    pub fn id(&self) -> i64 {
        self.id
    }

    /// The watched keys.
    #[must_use]
    pub fn range(&self) -> &KeyRange {
        &self.range
    }

    /// The lowest revision that the watcher still wants. It may be in the future.
    #[must_use]
    pub fn next_revision(&self) -> i64 {
        self.next_revision
    }

    /// Whether the watcher has to catch up with the store.
    #[must_use]
    pub fn is_unsynced(&self) -> bool {
        self.state == WatcherState::Unsynced
    }

    /// Whether the watcher has got all its changes up to a revision, and has begun before it.
    fn has_seen(&self, revision: i64) -> bool {
        self.state == WatcherState::Synced && self.start_revision <= revision
    }

    fn wants(&self, version: &Version) -> bool {
        version.kv.mod_revision >= self.next_revision && self.range.contains(&version.kv.key)
    }

    /// The event of a change; `None` if the watcher filters it out.
    fn event(&self, catalog: &Catalog, version: &Version) -> Option<Event> {
        let (filtered, kind) = if version.deleted {
            (self.no_delete, EventType::Delete)
        } else {
            (self.no_put, EventType::Put)
        };
        (!filtered).then(|| Event {
            r#type: kind as i32,
            kv: Some(version.kv.clone()),
            prev_kv: if self.prev_kv {
                catalog
                    .previous_version(version)
                    .map(|before| before.kv.clone())
            } else {
                None
            },
        })
    }
}

impl Catalog {
    /// The version of a changed key before the transaction. `None` if that is compacted, and for
    /// a created key: after a deletion and a put in one transaction, only the deletion's event
    /// has the previous pair (`v3rpc/watch.go`, `IsCreateEvent`).
    fn previous_version(&self, version: &Version) -> Option<&Version> {
        if version.kv.create_revision == version.kv.mod_revision {
            return None;
        }
        let main = version.kv.mod_revision - 1;
        if main < self.compacted() {
            return None;
        }
        self.get_at(&version.kv.key, main).map(|version| &**version)
    }
}

/// The watchers of one client's stream.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WatchStream {
    /// The watchers, ascending by identifier and without duplicates.
    watchers: Vec<Watcher>,
    next_id: i64,
}

impl WatchStream {
    /// Creates a stream without watchers.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// The watchers, by ascending identifier.
    #[must_use]
    pub fn watchers(&self) -> &[Watcher] {
        &self.watchers
    }

    /// Whether a watcher has to catch up, by [`WatchStream::catch_up`]. etcd does that every
    /// 100 ms.
    #[must_use]
    pub fn has_unsynced(&self) -> bool {
        self.watchers.iter().any(Watcher::is_unsynced)
    }

    /// Handles a client's message on the stream and returns the response, if there is one.
    ///
    /// In all methods of the stream, `header` names the answering member, and the stream fills in its revision.
    pub fn request(
        &mut self,
        request: &WatchRequest,
        catalog: &Catalog,
        header: &ResponseHeader,
    ) -> Option<WatchResponse> {
        match request.request.as_ref()? {
            WatchRequestUnion::Create(create) => Some(self.create(create, catalog, header)),
            WatchRequestUnion::Cancel(cancel) => self.cancel(cancel.watch_id, catalog, header),
            WatchRequestUnion::Progress(_) => self.progress(catalog, header),
        }
    }

    /// The store's revision, if every watcher has seen it (`progressIfSync`). If one has not, there is no response, and
    /// the client asks again.
    fn progress(&self, catalog: &Catalog, header: &ResponseHeader) -> Option<WatchResponse> {
        let revision = catalog.revision();
        let mut watchers = self.watchers.iter();
        let is_seen = watchers.len() > 0 && watchers.all(|watcher| watcher.has_seen(revision));
        is_seen.then(|| WatchResponse {
            watch_id: ALL_WATCHERS,
            ..response(header, revision)
        })
    }

    /// Creates a watcher. An empty key means `\0`, the lowest key. Changes that are already in
    /// the store follow by [`WatchStream::catch_up`].
    pub fn create(
        &mut self,
        request: &WatchCreateRequest,
        catalog: &Catalog,
        header: &ResponseHeader,
    ) -> WatchResponse {
        match self.add(request, catalog) {
            Ok(id) => WatchResponse {
                watch_id: id,
                created: true,
                ..response(header, catalog.revision())
            },
            Err(reason) => refuse(&reason, catalog, header),
        }
    }

    /// The response to a client that may not watch the requested keys, because of `error`.
    #[must_use]
    pub fn deny(error: &Error, catalog: &Catalog, header: &ResponseHeader) -> WatchResponse {
        let code = error.code().name();
        let reason = format!("rpc error: code = {code} desc = {}", error.message());
        refuse(&reason, catalog, header)
    }

    fn add(&mut self, request: &WatchCreateRequest, catalog: &Catalog) -> Result<i64, String> {
        if request.start_revision < 0 {
            return Err(Error::Compacted.message());
        }
        let key = if request.key.is_empty() {
            Bytes::from_static(b"\0")
        } else {
            request.key.clone()
        };
        let range = KeyRange::new(&key, &request.range_end);
        if range.bounds().is_none() {
            return Err("mvcc: watcher range is empty".to_owned());
        }
        if self.watchers.len() >= MAX_WATCHERS {
            return Err("too many watchers on the stream".to_owned());
        }
        let id = match request.watch_id {
            0 => self.free_id(),
            id => id,
        };
        let Err(position) = self.position(id) else {
            return Err("mvcc: duplicate watch ID provided on the WatchStream".to_owned());
        };
        let next = catalog.revision() + 1;
        let start = match request.start_revision {
            0 => next,
            start => start,
        };
        let filters = |filter: FilterType| request.filters.contains(&(filter as i32));
        let watcher = Watcher {
            id,
            range,
            start_revision: request.start_revision,
            next_revision: start,
            state: if start >= next {
                WatcherState::Synced
            } else {
                WatcherState::Unsynced
            },
            no_put: filters(FilterType::NoPut),
            no_delete: filters(FilterType::NoDelete),
            prev_kv: request.prev_kv,
            fragment: request.fragment,
            progress_notify: request.progress_notify,
            sent_since_progress: false,
        };
        self.watchers.insert(position, watcher);
        invariant!(self.watchers.is_sorted_by(|a, b| a.id < b.id));
        Ok(id)
    }

    /// The next free identifier, counted from 0.
    fn free_id(&mut self) -> i64 {
        while self.position(self.next_id).is_ok() {
            self.next_id += 1;
        }
        self.next_id += 1;
        self.next_id - 1
    }

    fn position(&self, id: i64) -> Result<usize, usize> {
        self.watchers.binary_search_by_key(&id, Watcher::id)
    }

    /// Cancels a watcher; `None` if no watcher has this identifier.
    pub fn cancel(
        &mut self,
        id: i64,
        catalog: &Catalog,
        header: &ResponseHeader,
    ) -> Option<WatchResponse> {
        let position = self.position(id).ok()?;
        self.watchers.remove(position);
        Some(WatchResponse {
            watch_id: id,
            canceled: true,
            ..response(header, catalog.revision())
        })
    }

    /// Sends the changes of a transaction to the synced watchers. `catalog` is the store right
    /// after the transaction.
    pub fn notify(
        &mut self,
        changes: &[Arc<Version>],
        catalog: &Catalog,
        header: &ResponseHeader,
        send: &mut impl FnMut(WatchResponse),
    ) {
        let revision = catalog.revision();
        for watcher in &mut self.watchers {
            if watcher.state != WatcherState::Synced {
                continue;
            }
            let wanted = changes.iter().filter(|version| watcher.wants(version));
            let events: Vec<Event> = wanted
                .filter_map(|version| watcher.event(catalog, version))
                .collect();
            watcher.next_revision = watcher.next_revision.max(revision + 1);
            watcher.send(events, revision, header, send);
        }
    }

    /// Sends each unsynced watcher its next batch, or cancels it if that is compacted.
    pub fn catch_up(
        &mut self,
        catalog: &Catalog,
        header: &ResponseHeader,
        send: &mut impl FnMut(WatchResponse),
    ) {
        for watcher in &mut self.watchers {
            if watcher.state == WatcherState::Unsynced {
                watcher.catch_up(catalog, header, send);
            }
        }
    }

    /// Sends the store's revision to synced watchers that want progress notifications and got
    /// no events since the last call. etcd does that every ten minutes.
    pub fn notify_progress(
        &mut self,
        catalog: &Catalog,
        header: &ResponseHeader,
        send: &mut impl FnMut(WatchResponse),
    ) {
        for watcher in &mut self.watchers {
            let was_sent = std::mem::replace(&mut watcher.sent_since_progress, false);
            if watcher.progress_notify && !was_sent && watcher.has_seen(catalog.revision()) {
                send(WatchResponse {
                    watch_id: watcher.id,
                    ..response(header, catalog.revision())
                });
            }
        }
    }

    /// Makes watchers unsynced that have not seen all of a store restored from a snapshot.
    pub fn after_restore(&mut self, catalog: &Catalog) {
        for watcher in &mut self.watchers {
            let is_behind = watcher.next_revision <= catalog.revision();
            if watcher.state == WatcherState::Synced && is_behind {
                watcher.state = WatcherState::Unsynced;
            }
        }
    }
}

impl Watcher {
    fn catch_up(
        &mut self,
        catalog: &Catalog,
        header: &ResponseHeader,
        send: &mut impl FnMut(WatchResponse),
    ) {
        if self.next_revision < catalog.compacted() {
            self.state = WatcherState::Canceled;
            send(WatchResponse {
                watch_id: self.id,
                canceled: true,
                compact_revision: catalog.compacted(),
                ..response(header, 0)
            });
            return;
        }
        let mut events = Vec::new();
        let mut revisions = 0;
        let mut last = 0;
        let mut next = catalog.revision() + 1;
        let mut state = WatcherState::Synced;
        for version in catalog.changes_since(self.next_revision) {
            if !self.wants(version) {
                continue;
            }
            let revision = version.kv.mod_revision;
            if revision != last {
                revisions += 1;
                last = revision;
                if revisions > MAX_WATCH_REVISIONS {
                    next = revision;
                    state = WatcherState::Unsynced;
                    break;
                }
            }
            events.extend(self.event(catalog, version));
        }
        self.next_revision = next;
        self.state = state;
        self.send(events, catalog.revision(), header, send);
    }

    /// Sends events, if there are any. A large response is split if the client allows it.
    fn send(
        &mut self,
        events: Vec<Event>,
        revision: i64,
        header: &ResponseHeader,
        send: &mut impl FnMut(WatchResponse),
    ) {
        if events.is_empty() {
            return;
        }
        self.sent_since_progress = true;
        let whole = WatchResponse {
            watch_id: self.id,
            events,
            ..response(header, revision)
        };
        if self.fragment {
            send_fragments(whole, WATCH_FRAGMENT_BYTES, send);
        } else {
            send(whole);
        }
    }
}

/// Splits a response into fragments below a size, each with as many events as fit, but at least
/// one (`sendFragments`).
fn send_fragments(whole: WatchResponse, limit_bytes: usize, send: &mut impl FnMut(WatchResponse)) {
    if whole.encoded_len() < limit_bytes || whole.events.len() < 2 {
        send(whole);
        return;
    }
    let mut empty = whole;
    let events = std::mem::take(&mut empty.events);
    empty.fragment = true;
    let empty_bytes = empty.encoded_len();
    let mut part = empty.clone();
    let mut bytes = empty_bytes;
    for event in events {
        let event_bytes = event_bytes(&event);
        if !part.events.is_empty() && bytes + event_bytes >= limit_bytes {
            send(std::mem::replace(&mut part, empty.clone()));
            bytes = empty_bytes;
        }
        part.events.push(event);
        bytes += event_bytes;
    }
    part.fragment = false;
    send(part);
}

/// The size that an event adds to the encoded response.
fn event_bytes(event: &Event) -> usize {
    let bytes = event.encoded_len();
    1 + prost::length_delimiter_len(bytes) + bytes
}

fn response(header: &ResponseHeader, revision: i64) -> WatchResponse {
    WatchResponse {
        header: Some(ResponseHeader {
            revision,
            ..header.clone()
        }),
        ..WatchResponse::default()
    }
}

fn refuse(reason: &str, catalog: &Catalog, header: &ResponseHeader) -> WatchResponse {
    WatchResponse {
        watch_id: ALL_WATCHERS,
        created: true,
        canceled: true,
        cancel_reason: reason.to_owned(),
        ..response(header, catalog.revision())
    }
}
