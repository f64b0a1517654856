//! Clients' streams: watches and lease keep-alives (`etcdserver/api/v3rpc/watch.go`,
//! `etcdserver/api/v3rpc/lease.go`).
//!
//! A watch needs no leader: a node sends the changes that it applies when it applies them. Past
//! changes are sent by a loop that runs every 100 ms (`mvcc/watchable_store.go`,
//! `syncWatchersLoop`). A crash loses all streams.

use std::rc::Rc;

use crate::Host;
use crate::clients::respond_on_stream;
use glassraft_base::etcd_api::{
    Changes, Error, Request, ResponseHeader, StreamRequest, StreamResponse, WatchRequest,
    WatchRequestUnion, WatchResponse,
};
use glassraft_base::{Micros, RequestId};
use glassraft_catalog::WatchStream;

use super::Server;
use super::state::open_requests::IncomingRequest;

impl Server {
    /// Handles a request on a stream. Learners serve no streams
    /// (`etcdserver/api/v3rpc/interceptor.go`, `newStreamInterceptor`).
    pub(crate) fn stream_request(
        &mut self,
        stream: RequestId,
        request: &StreamRequest,
        token: &str,
        host: &mut Host<'_>,
    ) {
        if self.is_learner() {
            respond_on_stream(host, stream, Err(Error::NotSupportedForLearner));
            return;
        }
        match request {
            StreamRequest::Watch(request) => {
                match self.refuse_watch(request, token, host.now()) {
                    Some(refusal) => {
                        respond_on_stream(host, stream, Ok(StreamResponse::Watch(refusal)));
                    }
                    None => self.watch_request(stream, request, host),
                }
                self.drain_ready(host);
            }
            StreamRequest::LeaseKeepAlive(lease) => {
                let keep_alive = IncomingRequest {
                    id: stream,
                    request: Rc::new(Request::LeaseKeepAlive(lease.clone())),
                    token: token.to_owned(),
                };
                self.request(keep_alive, host);
            }
        }
    }

    /// The response to a client that may not create this watcher (`isWatchPermitted`).
    fn refuse_watch(
        &mut self,
        request: &WatchRequest,
        token: &str,
        now: Micros,
    ) -> Option<WatchResponse> {
        let Some(WatchRequestUnion::Create(create)) = &request.request else {
            return None;
        };
        let error = match self.check_watch_permission(create, token, now).err()? {
            error @ (Error::UserEmpty | Error::InvalidAuthToken | Error::AuthOldRevision) => error,
            _ => Error::PermissionDenied,
        };
        let header = self.stream_header();
        Some(WatchStream::deny(&error, &self.catalog, &header))
    }

    fn watch_request(&mut self, id: RequestId, request: &WatchRequest, host: &mut Host<'_>) {
        let header = self.stream_header();
        let now = host.now();
        let stream = self.watches.get_or_open(id, now, &self.identity.options);
        if wants_progress(request) {
            stream.enable_progress(now);
        }
        let response = stream.stream.request(request, &self.catalog, &header);
        if let Some(response) = response {
            respond_on_stream(host, id, Ok(StreamResponse::Watch(response)));
        }
        self.watches.schedule_sync(now, self.clock.tick_at(0));
    }

    pub(crate) fn close_stream(&mut self, stream: RequestId) {
        if !self.watches.close(stream) {
            self.requests.cancel(stream);
        }
    }

    /// A copy of the applied changes, if there are watchers.
    #[inline]
    pub(super) fn changes_for_watchers(&self, changes: &Changes) -> Option<Changes> {
        let is_needed = !self.watches.is_empty() && !changes.is_empty();
        is_needed.then(|| changes.clone())
    }

    /// Sends applied changes to the watchers.
    pub(super) fn notify_watchers(&mut self, changes: &Changes, host: &mut Host<'_>) {
        if self.watches.take_dropped() {
            return;
        }
        let header = self.stream_header();
        let catalog = &self.catalog;
        self.watches.notify_each(host, |watch, mut send| {
            watch.stream.notify(changes, catalog, &header, &mut send);
        });
    }

    /// Lets the watchers catch up with a catalog from a snapshot.
    pub(super) fn resync_watchers(&mut self, now: Micros) {
        for watch in self.watches.iter_mut() {
            watch.stream.after_restore(&self.catalog);
        }
        self.watches.schedule_sync(now, self.clock.tick_at(0));
    }

    /// Sends past changes and progress notifications, where they are due.
    pub(super) fn drive_watchers(&mut self, host: &mut Host<'_>) {
        let now = host.now();
        if self.watches.next_at().is_none_or(|at| now < at) {
            return;
        }
        let header = self.stream_header();
        let catalog = &self.catalog;
        let is_sync_due = self.watches.take_sync_due(now);
        self.watches.notify_each(host, |watch, mut send| {
            if is_sync_due {
                watch.stream.catch_up(catalog, &header, &mut send);
            }
            if watch.take_progress_due(now) {
                watch.stream.notify_progress(catalog, &header, &mut send);
            }
        });
        self.watches.schedule_sync(now, self.clock.tick_at(0));
    }

    fn stream_header(&self) -> ResponseHeader {
        self.header(self.catalog.revision())
    }
}

/// Whether a request creates a watcher with progress notifications.
fn wants_progress(request: &WatchRequest) -> bool {
    matches!(&request.request, Some(WatchRequestUnion::Create(create)) if create.progress_notify)
}
