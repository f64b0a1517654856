//! The watch streams of a node's clients, and their timers.

use std::collections::BTreeMap;

use crate::Host;
use crate::clients::respond_on_stream;
use glassraft_base::etcd_api::{StreamResponse, WatchResponse};
use glassraft_base::{Micros, NodeOptions, RequestId};
use glassraft_catalog::WatchStream;

/// How often unsynced watchers are sent past events, in µs (`mvcc/watchable_store.go`,
/// `syncWatchersLoop`).
const SYNC_US: Micros = 100_000;

/// A client's stream with its watchers.
#[derive(Clone, Debug)]
pub(crate) struct ClientWatchStream {
    pub(crate) stream: WatchStream,
    opened_at: Micros,
    /// The time between two progress notifications (`etcdserver/api/v3rpc/watch.go`,
    /// `GetProgressReportInterval`; the random tenth that etcd adds is left out).
    progress_us: Micros,
    /// When the next progress notification is due; `None` if no watcher wants any.
    progress_at: Option<Micros>,
}

impl ClientWatchStream {
    /// Starts the progress notifications, if they have not started.
    pub(crate) fn enable_progress(&mut self, now: Micros) {
        let passed = (now - self.opened_at) / self.progress_us;
        let next = self.opened_at + (passed + 1) * self.progress_us;
        self.progress_at.get_or_insert(next);
    }

    /// Whether a progress notification is due. The next one follows after the interval.
    pub(crate) fn take_progress_due(&mut self, now: Micros) -> bool {
        let due = self.progress_at.filter(|at| *at <= now);
        if let Some(at) = due {
            self.progress_at = Some(at + self.progress_us);
        }
        due.is_some()
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct WatchStreams {
    by_id: BTreeMap<RequestId, ClientWatchStream>,
    /// When unsynced watchers are sent past events; `None` if there are none.
    sync_at: Option<Micros>,
    drops_next_change: bool,
}

impl WatchStreams {
    pub(crate) fn is_empty(&self) -> bool {
        self.by_id.is_empty()
    }

    /// Hides the next change from all watchers ([`glassraft_base::BrokenRule::DropWatchEvent`]).
    pub(crate) fn drop_next_change(&mut self) {
        self.drops_next_change = !self.by_id.is_empty();
    }

    /// Whether the present change is to be hidden.
    pub(crate) fn take_dropped(&mut self) -> bool {
        std::mem::take(&mut self.drops_next_change)
    }

    /// The stream with this number, which is opened if it is new.
    pub(crate) fn get_or_open(
        &mut self,
        id: RequestId,
        now: Micros,
        options: &NodeOptions,
    ) -> &mut ClientWatchStream {
        self.by_id.entry(id).or_insert_with(|| ClientWatchStream {
            stream: WatchStream::new(),
            opened_at: now,
            progress_us: options.progress_notify_us,
            progress_at: None,
        })
    }

    /// Closes a stream. Returns whether it was open.
    pub(crate) fn close(&mut self, id: RequestId) -> bool {
        self.by_id.remove(&id).is_some()
    }

    pub(crate) fn iter_mut(&mut self) -> impl Iterator<Item = &mut ClientWatchStream> {
        self.by_id.values_mut()
    }

    /// When a stream has something to do next.
    pub(crate) fn next_at(&self) -> Option<Micros> {
        if self.by_id.is_empty() {
            return None;
        }
        let progress = self.by_id.values().filter_map(|one| one.progress_at);
        progress.chain(self.sync_at).min()
    }

    /// Whether unsynced watchers are to be sent past events now.
    pub(crate) fn take_sync_due(&mut self, now: Micros) -> bool {
        self.sync_at.take_if(|at| *at <= now).is_some()
    }

    /// Schedules the next sync, if there are unsynced watchers. Syncs have the phase of the node's
    /// ticks, so they differ from node to node.
    pub(crate) fn schedule_sync(&mut self, now: Micros, tick_at: Micros) {
        if self.sync_at.is_none() && self.by_id.values().any(|one| one.stream.has_unsynced()) {
            let ahead = (tick_at % SYNC_US + SYNC_US - now % SYNC_US) % SYNC_US;
            let wait_us = if ahead == 0 { SYNC_US } else { ahead };
            self.sync_at = Some(now.saturating_add(wait_us));
        }
    }

    /// Calls `notify` for each stream, by number, with a function that sends a response on it.
    pub(crate) fn notify_each(
        &mut self,
        host: &mut Host<'_>,
        mut notify: impl FnMut(&mut ClientWatchStream, &mut dyn FnMut(WatchResponse)),
    ) {
        for (id, stream) in &mut self.by_id {
            notify(stream, &mut |response| {
                respond_on_stream(host, *id, Ok(StreamResponse::Watch(response)));
            });
        }
    }
}
