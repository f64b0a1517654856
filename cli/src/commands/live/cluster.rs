//! Access to the cluster.
//!
//! The run is not thread-safe, so a thread owns it ([`driver`](super::driver)), and everything else sends
//! that thread [`Command`]s through a [`Cluster`]. Each call and stream of a client has a [`Ticket`]. When
//! the client gives up, its ticket is dropped, and the run records that, too.

use std::collections::HashMap;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, mpsc as thread_mpsc};
use std::time::Duration;

use glassraft_base::NodeId;
use glassraft_base::etcd_api::{Request, Response, StreamRequest, StreamResponse};
use glassraft_console::EntryId;
use glassraft_run::Run;
use glassraft_run::soak::FaultPlan;
use glassraft_share::PackedLog;
use glassraft_world::{Action, ActionError, Setup};
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::timeout;

pub(super) use super::console_lines::LineResult;
pub(super) use super::driver::{Caller, Process, Refusal};
use super::driver::{Command, Driver, MAX_WAITING_COMMANDS, MAX_WAITING_RESPONSES, micros};
use super::feed::Publisher;
use super::metrics::Metrics;
use super::record;
use crate::programs::{Processes, ProgramCommand, Programs};

/// The deadline of a client that sets none.
const LONGEST_REQUEST: Duration = Duration::from_secs(600);

/// How long a caller waits until the nodes that run accept connections, and the others refuse them. A node that has
/// started serves clients once there is a leader, and an election can take two seconds.
const LONGEST_BIND: Duration = Duration::from_secs(3);

/// Access to the cluster from any thread.
#[derive(Clone, Debug)]
pub(super) struct Cluster {
    commands: thread_mpsc::SyncSender<Command>,
    last_ticket: Arc<AtomicU64>,
    pub(super) metrics: Metrics,
    /// The processes of `--program`.
    pub(super) programs: Processes,
    /// Their working directory.
    programs_folder: Option<PathBuf>,
    /// The state of each node's process.
    pub(super) processes: watch::Receiver<Vec<Process>>,
    /// What [`endpoint::serve()`](super::endpoint::serve) reports.
    pub(super) served: watch::Sender<Served>,
}

/// The start of each node whose connections are accepted now. `None` while it is down.
pub(super) type Served = HashMap<NodeId, Option<u64>>;

/// The number of a node's present start. `None` while it accepts no connections.
pub(super) fn start_of(processes: &[Process], node: NodeId) -> Option<u64> {
    processes.get(node.index())?.start()
}

/// A call, a stream or a console line in progress. Dropping it gives it up.
#[derive(Debug)]
pub(super) struct Ticket {
    cluster: Cluster,
    number: u64,
}

impl Drop for Ticket {
    fn drop(&mut self) {
        // The cluster ignores this command if the call has already ended.
        self.cluster.send(Command::GiveUp {
            ticket: self.number,
        });
    }
}

#[derive(Debug)]
pub(super) struct ClientStream {
    ticket: Ticket,
}

impl ClientStream {
    pub(super) fn send(&self, request: StreamRequest) {
        self.ticket.cluster.send(Command::SendOnStream {
            ticket: self.ticket.number,
            request,
        });
    }
}

impl Cluster {
    /// Ends the processes of `--program`, and deletes their files. The thread that owns them ends only with this process.
    pub(super) fn end_programs(&self) {
        self.programs.end_all();
        if let Some(folder) = &self.programs_folder {
            let _left_to_the_system = std::fs::remove_dir_all(folder);
        }
    }

    /// Starts the thread, which repeats the run in the publisher's log and continues it.
    ///
    /// # Errors
    /// The run so far cannot be repeated.
    pub(super) fn start(
        publisher: Publisher,
        program: Option<ProgramCommand>,
        setup: &Setup,
    ) -> anyhow::Result<Self> {
        let (commands, received) = thread_mpsc::sync_channel(MAX_WAITING_COMMANDS);
        let (known, states) = watch::channel(Vec::new());
        let (started, start) = thread_mpsc::channel();
        let metrics = Metrics::new();
        let observed = metrics.clone();
        let processes = Processes::default();
        let programs = program.map(|command| {
            let commands = commands.clone();
            let listener = move |heard| commands.send(Command::Program(heard)).is_ok();
            Programs::new(command, setup, Arc::new(listener), processes.clone())
        });
        let programs = programs.transpose()?;
        let programs_folder = programs.as_ref().map(|all| all.folder().to_owned());
        std::thread::spawn(move || {
            let resumed = match record::resume(&publisher.log()) {
                Ok(resumed) => resumed,
                Err(error) => {
                    let _process_ended = started.send(Err(error));
                    return;
                }
            };
            let _process_ended = started.send(Ok(()));
            Driver::new(resumed, publisher, received, known, observed, programs).drive();
        });
        start.recv()??;
        Ok(Self {
            commands,
            last_ticket: Arc::default(),
            programs_folder,
            metrics,
            programs: processes,
            processes: states,
            served: watch::Sender::default(),
        })
    }

    fn send(&self, command: Command) {
        // After the end of the thread, the caller's reply channel is closed.
        let _stopped = self.commands.send(command);
    }

    fn ticket(&self) -> Ticket {
        Ticket {
            cluster: self.clone(),
            number: self.last_ticket.fetch_add(1, Ordering::Relaxed) + 1,
        }
    }

    /// Sends a client's request, and waits for the response.
    pub(super) async fn request(
        &self,
        caller: Caller,
        request: Request,
        timeout: Option<Duration>,
    ) -> Result<Response, Refusal> {
        let ticket = self.ticket();
        let timeout = timeout.unwrap_or(LONGEST_REQUEST).min(LONGEST_REQUEST);
        let (reply, response) = oneshot::channel();
        self.send(Command::Request {
            ticket: ticket.number,
            caller,
            request: Box::new(request),
            timeout_us: micros(timeout),
            reply,
        });
        response.await.unwrap_or_else(|_| Err(Refusal::stopped()))
    }

    /// Opens a client's stream with its first request.
    pub(super) fn open_stream(
        &self,
        caller: Caller,
        request: StreamRequest,
    ) -> (
        ClientStream,
        mpsc::Receiver<Result<StreamResponse, Refusal>>,
    ) {
        let ticket = self.ticket();
        let (responses, received) = mpsc::channel(MAX_WAITING_RESPONSES);
        self.send(Command::OpenStream {
            ticket: ticket.number,
            caller,
            request,
            responses,
        });
        (ClientStream { ticket }, received)
    }

    /// Runs a console line at the prompt of a node, and waits until its command has ended.
    pub(super) async fn run_line(&self, node: Option<NodeId>, line: String) -> Option<LineResult> {
        let ticket = self.ticket();
        let before = self.processes.borrow().clone();
        let (reply, replied) = oneshot::channel();
        self.send(Command::Line {
            ticket: ticket.number,
            node,
            line,
            reply: Some(reply),
        });
        let result = replied.await.ok();
        self.until_served(&before).await;
        result
    }

    /// Waits until the nodes that run accept connections, and the others refuse them, because a program connects
    /// right after `restart n1`. The wait is limited, as another program can have taken a port, and it leaves out
    /// nodes that could not serve clients `before`.
    async fn until_served(&self, before: &[Process]) {
        let is_present = |served: &Served| {
            let processes = self.processes.borrow();
            let mut nodes = served.iter();
            let mut starting = processes
                .iter()
                .enumerate()
                .filter(|(_, process)| **process == Process::Starting);
            starting.all(|(place, _)| before.get(place) == Some(&Process::Starting))
                && nodes.all(|(node, start)| *start == start_of(&processes, *node))
        };
        let mut served = self.served.subscribe();
        let _late = timeout(LONGEST_BIND, served.wait_for(is_present)).await;
    }

    /// Starts the command of a console line. The app shows its output.
    pub(super) fn start_line(&self, node: Option<NodeId>, line: String) {
        self.send(Command::Line {
            ticket: 0,
            node,
            line,
            reply: None,
        });
    }

    /// Interrupts the command of a console line.
    pub(super) fn stop_line(&self, entry: EntryId) {
        self.send(Command::StopLine(entry));
    }

    /// Takes actions one after the other, up to the first that fails.
    pub(super) async fn act(&self, actions: Vec<Action>) -> Option<Result<(), ActionError>> {
        let (reply, result) = oneshot::channel();
        self.send(Command::Act { actions, reply });
        result.await.ok()
    }

    /// Waits while the process of a node is paused.
    pub(super) async fn until_resumed(&self, node: NodeId) {
        let is_paused =
            |all: &Vec<Process>| matches!(all.get(node.index()), Some(Process::Paused(_)));
        let mut processes = self.processes.clone();
        // The wait fails once the thread has ended, but then nothing is paused any more.
        let _stopped = processes.wait_for(|all| !is_paused(all)).await;
    }

    /// The log of the run with all actions so far.
    pub(super) async fn log(&self) -> Option<PackedLog> {
        let (reply, result) = oneshot::channel();
        self.send(Command::Log(reply));
        result.await.ok()
    }

    /// The run of a program as a test.
    pub(super) async fn test(&self) -> Option<FaultPlan> {
        let (reply, result) = oneshot::channel();
        self.send(Command::Test(reply));
        result.await.ok().flatten()
    }

    /// Reads the run. Its recording has only the newest actions: [`Self::log`] has all.
    pub(super) async fn query<T: Send + 'static>(
        &self,
        query: impl FnOnce(&Run) -> T + Send + 'static,
    ) -> Option<T> {
        let (reply, result) = oneshot::channel();
        self.send(Command::Query(Box::new(move |run| {
            let _caller_left = reply.send(query(run));
        })));
        result.await.ok()
    }
}
