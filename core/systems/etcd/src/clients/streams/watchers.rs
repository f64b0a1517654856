//! The watchers of one stream, as their client knows them (`client/v3/watch.go`).

use glassraft_base::etcd_api::{
    ALL_WATCHERS, StreamRequest, StreamResponse, WatchCreateRequest, WatchProgressRequest,
    WatchRequest, WatchRequestUnion, WatchResponse,
};

/// A watcher, as its client knows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientWatcher {
    /// The request that creates the watcher again after a broken connection. Its start revision
    /// is the next one to receive, or 0 until the first response.
    pub create: WatchCreateRequest,
    /// The watch ID; `None` until the node has assigned one.
    pub watch_id: Option<i64>,
    /// Whether the node has not confirmed yet that it created the watcher.
    pub awaits_created: bool,
    /// Whether the client has asked the node to cancel the watcher.
    is_canceling: bool,
}

impl ClientWatcher {
    /// The revision up to which the client has received all changes. Below 1 until the first
    /// response, and for a watcher that starts at revision 1.
    #[must_use]
    pub fn seen_revision(&self) -> i64 {
        self.create.start_revision.saturating_sub(1)
    }

    fn has_seen(&mut self, revision: i64) {
        let next_revision = &mut self.create.start_revision;
        *next_revision = revision.saturating_add(1).max(*next_revision);
    }
}

/// The open watchers of a stream, in the order of their creation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClientWatchers {
    watchers: Vec<ClientWatcher>,
    /// Whether the user has requested the progress while the stream was disconnected.
    requests_progress: bool,
}

impl ClientWatchers {
    /// All open watchers.
    pub fn iter(&self) -> impl Iterator<Item = &ClientWatcher> {
        self.watchers.iter()
    }

    pub(crate) fn len(&self) -> usize {
        self.watchers.len()
    }

    /// Records a request of the user. On a disconnected stream it takes effect when the client
    /// connects again.
    pub fn on_request(&mut self, is_connected: bool, request: &WatchRequest) {
        match &request.request {
            Some(WatchRequestUnion::Create(create)) => self.watchers.push(ClientWatcher {
                create: create.clone(),
                watch_id: None,
                awaits_created: true,
                is_canceling: false,
            }),
            Some(WatchRequestUnion::Cancel(cancel)) => {
                let watch_id = Some(cancel.watch_id);
                for watcher in &mut self.watchers {
                    watcher.is_canceling |= watcher.watch_id == watch_id;
                }
                if !is_connected {
                    self.remove_canceling();
                }
            }
            Some(WatchRequestUnion::Progress(_)) => self.requests_progress |= !is_connected,
            None => {}
        }
    }

    /// Records a response, if it is one to a watch.
    pub fn on_stream_response(&mut self, response: &StreamResponse) {
        if let StreamResponse::Watch(response) = response {
            self.on_response(response);
        }
    }

    pub(crate) fn on_response(&mut self, response: &WatchResponse) {
        let revision = response.header.as_ref().map_or(0, |header| header.revision);
        let watch_id = Some(response.watch_id);
        let mut watchers = self.watchers.iter();
        let index = if response.created {
            watchers.position(|watcher| watcher.awaits_created)
        } else {
            watchers.position(|watcher| watcher.watch_id == watch_id)
        };
        let Some(index) = index else {
            // A progress notification for the whole stream names no watcher, and counts for each.
            if response.watch_id == ALL_WATCHERS && !response.created && !response.canceled {
                let created = self.watchers.iter_mut().filter(|each| !each.awaits_created);
                created.for_each(|watcher| watcher.has_seen(revision));
            }
            return;
        };
        if response.canceled {
            self.watchers.remove(index);
            return;
        }
        let watcher = &mut self.watchers[index];
        let next_revision = &mut watcher.create.start_revision;
        if response.created {
            watcher.awaits_created = false;
            watcher.watch_id = watch_id;
            watcher.create.watch_id = response.watch_id;
            if *next_revision == 0 {
                // etcd's client does not add 1 here, so it may receive a change from before the watch.
                *next_revision = revision + 1;
            }
            return;
        }
        // After a break amid the fragments of a response, the client needs all of them again.
        if !response.fragment {
            let last = response.events.last().and_then(|event| event.kv.as_ref());
            watcher.has_seen(last.map_or(revision, |kv| kv.mod_revision));
        }
    }

    /// Takes note that the connection has broken.
    pub fn on_disconnect(&mut self) {
        self.remove_canceling();
        for watcher in &mut self.watchers {
            watcher.awaits_created = true;
        }
    }

    fn remove_canceling(&mut self) {
        self.watchers.retain(|watcher| !watcher.is_canceling);
    }

    /// The requests that restore the watchers on a new connection.
    pub(crate) fn resume_requests(&mut self) -> Vec<StreamRequest> {
        let creates = self
            .watchers
            .iter()
            .map(|watcher| WatchRequestUnion::Create(watcher.create.clone()));
        let progress = std::mem::take(&mut self.requests_progress)
            .then(|| WatchRequestUnion::Progress(WatchProgressRequest {}));
        let requests = creates
            .chain(progress)
            .map(Some)
            .map(|request| StreamRequest::Watch(WatchRequest { request }));
        requests.collect()
    }
}
