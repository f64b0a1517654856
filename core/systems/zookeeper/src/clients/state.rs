//! The state of all clients.

use std::collections::VecDeque;
use std::rc::Rc;

use crate::ZooKeeper;
use crate::ids::{SessionId, Zxid};
use crate::request::{
    FromClient, Read, Request, Socket, ToClient, WatchEvent, WatchList, WatchMode,
};
use crate::tree::Path;
use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_world::Environment;
use glassraft_world::{RandomPurpose, RandomStream};

use super::options::Options;
use super::print::Print;

/// How many lines `redo` can reach.
pub(super) const MAX_HISTORY: usize = 10_000;

/// What all clients have in common.
#[derive(Clone, Debug)]
pub(crate) struct Clients {
    /// Draws the pauses between attempts to connect.
    pub(super) random: RandomStream,
}

/// What a client does at a later time.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ClientTimer {
    /// The client connects, unless it has tried again since this attempt.
    Connect(Socket),
    /// The client has cleaned up after the end of this connection.
    CleanUp(Socket),
    /// The client sends what waits for the connection.
    Send(RequestId),
    /// The client pings the server, or gives up a silent one.
    Check(Socket),
    /// The client closes a connection to this server.
    Disconnect(Socket, NodeId),
    /// A client of the workload gives up its operation with this number.
    Deadline(RequestId, u32),
}

/// What a client sends to its server.
#[derive(Clone, Debug)]
pub(crate) struct Sent(pub(crate) Socket, pub(crate) FromClient);

impl Clients {
    pub(crate) fn new(seed: u64) -> Self {
        let first = NodeId::new(1).expect("numbers start at 1");
        Self {
            random: RandomStream::new(seed, RandomPurpose::Program, first),
        }
    }
}

/// A client of an ensemble.
#[derive(Clone, Debug)]
pub(crate) struct Client {
    pub(super) session: Session,
    pub(super) user: User,
}

/// Who uses a session.
#[derive(Clone, Debug)]
pub(super) enum User {
    /// `zkCli.sh`.
    Cli(Cli),
    /// A client of the workload.
    Worker(Worker),
    /// `nc`, which has no session.
    Netcat,
}

/// What a server tells a client, and the connection on which it does.
pub(crate) type Heard = (Socket, ToClient);

/// A running `zkCli.sh`.
#[derive(Clone, Debug)]
pub(super) struct Cli {
    pub(super) addresses: String,
    /// Whether the program was started for one command.
    pub(super) is_single: bool,
    /// The number of typed lines.
    pub(super) lines: usize,
    /// The last lines, at most [`MAX_HISTORY`], with their numbers.
    pub(super) history: VecDeque<(usize, Rc<[String]>)>,
    pub(super) prints_watches: bool,
    /// Whether the program waits for a line.
    pub(super) is_idle: bool,
}

/// A client of the workload.
#[derive(Clone, Debug)]
pub(super) struct Worker {
    pub(super) number: u32,
    /// The number of the client's operations.
    pub(super) operations: u32,
    /// The operation that the client wants to perform, as a command.
    pub(super) wanted: Vec<String>,
    /// The command that the client runs at the moment for its operation; `None` while it thinks.
    pub(super) command: Option<Vec<String>>,
}

/// The state that the prompt of `zkCli.sh` shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PromptState {
    Connecting,
    Connected,
    Closed,
}

/// The connection of a client to its present server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Link {
    Down,
    /// The server has not confirmed the session.
    Opening,
    Up,
}

/// A request without a response.
#[derive(Clone, Debug)]
pub(super) struct Pending {
    pub(super) xid: u64,
    pub(super) request: Request,
    pub(super) print: Print,
    pub(super) was_sent: bool,
}

/// What a client remembers of its session.
#[derive(Clone, Debug)]
pub(super) struct Session {
    /// The servers that the client may use.
    pub(super) servers: Vec<NodeId>,
    /// The index of the present server, and of the last one that took the client.
    pub(super) place: usize,
    pub(super) last_place: usize,
    pub(super) shown: PromptState,
    pub(super) link: Link,
    pub(super) attempt: u32,
    /// Whether the client has not yet told of the end of the last connection.
    pub(super) is_cleaning_up: bool,
    /// Whether the last connection had the session.
    pub(super) was_up: bool,
    pub(super) id: Option<SessionId>,
    pub(super) timeout_ms: u64,
    /// The newest change that the client has seen.
    pub(super) seen: Zxid,
    pub(super) watches: WatchList,
    /// Whether the present server does not know the watches.
    pub(super) has_new_server: bool,
    pub(super) last_xid: u64,
    pub(super) request: Option<Pending>,
    pub(super) heard_at: Micros,
    pub(super) sent_at: Micros,
    /// When the client looks next whether it has to ping. Earlier plans are obsolete.
    pub(super) check_at: Micros,
}

impl Session {
    /// A session that is not open yet.
    pub(super) fn new(servers: Vec<NodeId>, timeout_ms: u64) -> Self {
        Self {
            servers,
            place: 0,
            last_place: 0,
            shown: PromptState::Connecting,
            link: Link::Down,
            attempt: 0,
            is_cleaning_up: false,
            was_up: false,
            id: None,
            timeout_ms,
            seen: Zxid::default(),
            watches: WatchList::default(),
            has_new_server: false,
            last_xid: 0,
            request: None,
            heard_at: 0,
            sent_at: 0,
            check_at: 0,
        }
    }

    pub(super) fn server(&self) -> NodeId {
        self.servers[self.place]
    }

    /// How long the client waits for a silent server. All servers together get the timeout to connect.
    pub(super) fn silence_us(&self) -> Micros {
        match self.link {
            Link::Up => self.timeout_ms * 1_000 * 2 / 3,
            Link::Opening | Link::Down => self.timeout_ms * 1_000 / self.servers.len() as u64,
        }
    }

    /// After what time without a request the client sends a ping.
    pub(super) fn ping_us(&self) -> Micros {
        self.timeout_ms * 1_000 / 3
    }

    /// Gives a request its number. It is sent as soon as the client is connected.
    pub(super) fn ask(&mut self, request: Request, print: Print) {
        self.last_xid += 1;
        self.request = Some(Pending {
            xid: self.last_xid,
            request,
            print,
            was_sent: false,
        });
    }

    /// Notes the watch of a request that has succeeded, or has found no node.
    pub(super) fn note_watch(&mut self, request: &Request, has_node: bool) {
        match request {
            Request::Read(Read::Data(path) | Read::Exists(path), true) if has_node => {
                self.watches.data.insert(Path::clone(path));
            }
            Request::Read(Read::Exists(path), true) => {
                self.watches.exists.insert(Path::clone(path));
            }
            Request::Read(Read::Children(path), true) if has_node => {
                self.watches.children.insert(Path::clone(path));
            }
            Request::AddWatch(path, mode) => {
                self.watches.lasting.insert((Path::clone(path), *mode));
            }
            _ => {}
        }
    }

    /// Forgets the watches that an event has spent.
    pub(super) fn spend_watches(&mut self, event: WatchEvent, path: &Path) {
        if event != WatchEvent::NodeChildrenChanged {
            self.watches.data.remove(path);
            self.watches.exists.remove(path);
        }
        if matches!(
            event,
            WatchEvent::NodeChildrenChanged | WatchEvent::NodeDeleted
        ) {
            self.watches.children.remove(path);
        }
    }

    /// Forgets the watches on a node. Returns what the program says about each kind.
    pub(super) fn remove_watches(&mut self, path: &Path) -> Vec<&'static str> {
        let has_data = self.watches.data.remove(path) | self.watches.exists.remove(path);
        let has_children = self.watches.children.remove(path);
        let mut has_lasting = false;
        for mode in [WatchMode::Persistent, WatchMode::Recursive] {
            has_lasting |= self.watches.lasting.remove(&(Path::clone(path), mode));
        }
        let kinds = [
            (has_data, "DataWatchRemoved"),
            (has_children, "ChildWatchRemoved"),
            (has_lasting, "PersistentWatchRemoved"),
        ];
        let removed = kinds.into_iter().filter(|(is_removed, _)| *is_removed);
        removed.map(|(_, name)| name).collect()
    }
}

impl Cli {
    pub(super) fn new(options: &Options) -> Self {
        Self {
            addresses: options.addresses.clone(),
            is_single: !options.command.is_empty(),
            lines: 0,
            history: VecDeque::new(),
            prints_watches: true,
            is_idle: false,
        }
    }
}

pub(super) fn user(environment: &mut Environment<ZooKeeper>, id: RequestId) -> Option<&mut User> {
    let client = environment.programs.get_mut(id);
    client.map(|client| &mut client.state.user)
}
