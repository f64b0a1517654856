//! What the user's requests, streams and programs have received, stored until the caller takes it.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use glassraft_base::RequestId;
use glassraft_base::etcd_api::{RequestResult, StreamResponse, StreamUpdate};
use glassraft_world::{Action, EventKind, Output, ProgramEvent, StreamEvent};

/// The maximum number of results, of streams and of programs in an inbox. The oldest are dropped.
const MAX_STORED: usize = 1_600;

/// The maximum number of messages stored for one stream or program. The oldest are dropped.
const MAX_MESSAGES: usize = 1_000;

/// Everything that a program has printed since the last update.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProgramUpdate {
    /// The texts, oldest first.
    pub outputs: Vec<Rc<Output>>,
    /// The number of older texts that were dropped.
    pub dropped: u64,
    /// The exit status, if the program has ended.
    pub exit: Option<i32>,
}

#[derive(Debug, Default)]
struct Stream {
    update: StreamUpdate,
    /// The ids of the watchers whose `created` response arrived.
    created_watchers: Vec<i64>,
}

/// What the user's clients have received. Those of the workload, and those outside of the simulation, are left out.
#[derive(Debug, Default)]
pub(super) struct Inbox {
    /// The requests without a result. None is dropped, because a caller waits for each; the world limits their number.
    open_requests: BTreeSet<RequestId>,
    results: BTreeMap<RequestId, RequestResult>,
    streams: BTreeMap<RequestId, Stream>,
    programs: BTreeMap<RequestId, ProgramUpdate>,
}

impl Inbox {
    /// Starts to store the results for the request, stream or program that an action has started.
    pub(super) fn open(&mut self, id: RequestId, action: &Action) {
        match action {
            Action::Request { .. } => {
                self.open_requests.insert(id);
            }
            Action::OpenStream { .. } => insert(&mut self.streams, id, Stream::default()),
            Action::StartProgram { .. } => insert(&mut self.programs, id, ProgramUpdate::default()),
            Action::WithToken { action, .. } => self.open(id, action),
            _ => {}
        }
    }

    pub(super) fn apply(&mut self, event: &EventKind) {
        match event {
            EventKind::Responded { id, result, .. } if self.open_requests.remove(id) => {
                insert(&mut self.results, *id, Rc::clone(result));
            }
            EventKind::Stream { id, event, .. } => {
                if let Some(stream) = self.streams.get_mut(id) {
                    stream.apply(event);
                }
            }
            EventKind::Program { id, event, .. } => {
                if let Some(update) = self.programs.get_mut(id) {
                    update.apply(event);
                }
            }
            _ => {}
        }
    }

    /// Takes the result of a request that has ended.
    pub(super) fn take_result(&mut self, id: RequestId) -> Option<RequestResult> {
        self.results.remove(&id)
    }

    /// Takes what came on a stream. Forgets the stream if it has ended.
    pub(super) fn take_stream_update(&mut self, id: RequestId) -> Option<StreamUpdate> {
        let update = std::mem::take(&mut self.streams.get_mut(&id)?.update);
        if update.ended.is_some() {
            self.streams.remove(&id);
        }
        Some(update)
    }

    /// Takes what a program has printed. Forgets the program if it has ended.
    pub(super) fn take_program_update(&mut self, id: RequestId) -> Option<ProgramUpdate> {
        let update = std::mem::take(self.programs.get_mut(&id)?);
        if update.exit.is_some() {
            self.programs.remove(&id);
        }
        Some(update)
    }
}

fn insert<T>(stored: &mut BTreeMap<RequestId, T>, id: RequestId, value: T) {
    if stored.len() == MAX_STORED {
        stored.pop_first();
    }
    stored.insert(id, value);
}

/// Stores a message, and drops the oldest one if there are too many.
fn push<T>(messages: &mut Vec<Rc<T>>, dropped: &mut u64, message: &Rc<T>) {
    if messages.len() == MAX_MESSAGES {
        messages.remove(0);
        *dropped += 1;
    }
    messages.push(Rc::clone(message));
}

impl Stream {
    fn apply(&mut self, event: &StreamEvent) {
        match event {
            StreamEvent::Received(response) => self.receive(response),
            StreamEvent::Closed(error) => {
                self.update.ended = Some(error.clone().map_or(Ok(()), Err));
            }
            StreamEvent::Opened(_) | StreamEvent::Sent(_) | StreamEvent::Broke(_) => {}
        }
    }

    fn receive(&mut self, response: &Rc<StreamResponse>) {
        if let StreamResponse::Watch(watch) = &**response {
            let id = watch.watch_id;
            if watch.canceled {
                self.created_watchers.retain(|created| *created != id);
            } else if watch.created {
                if self.created_watchers.contains(&id) {
                    return;
                }
                self.created_watchers.push(id);
            }
        }
        push(
            &mut self.update.responses,
            &mut self.update.dropped,
            response,
        );
    }
}

impl ProgramUpdate {
    fn apply(&mut self, event: &ProgramEvent) {
        match event {
            ProgramEvent::Printed(output) => push(&mut self.outputs, &mut self.dropped, output),
            ProgramEvent::Ended(exit) => self.exit = Some(*exit),
            _ => {}
        }
    }
}
