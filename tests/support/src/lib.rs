//! Shared by the tests: [`Lab`], a simulated cluster with a console, and short constructors for
//! requests.

pub mod benchmarks;
pub mod calls;
pub mod chaos;
pub mod class_process;
pub mod forge;
pub mod hardships;
pub mod harmful;
pub mod live_process;
#[cfg(not(target_arch = "wasm32"))]
pub mod objects;
pub mod plain_search;
pub mod random_clients;
pub mod real_etcd;
#[cfg(not(target_arch = "wasm32"))]
pub mod recorded;
pub mod recordings;
pub mod transcripts;
pub mod workloads;

// The crate has no code. Depending on it lets the workspace reuse what `cargo test` has built.
#[cfg(not(target_arch = "wasm32"))]
use glassraft_features as _;

use glassraft_base::etcd_api::{
    Error, MemberAddRequest, MemberPromoteRequest, MemberRemoveRequest, PutRequest, RangeRequest,
    Request, RequestResult, Response, StreamRequest, WatchCreateRequest, WatchRequest,
    WatchRequestUnion, peer_url,
};
use glassraft_base::{Micros, NodeId, RequestId, Role};
use glassraft_console::{Console, ConsoleEntry, EntryId};
use glassraft_etcd::member::MemberView;
use glassraft_run::{Frame, NodeFrame, NodeState, Run, TraceHash, text};
use glassraft_world::{Action, EventId, Setup};

/// The longest virtual time that [`Lab::until`] waits, in µs.
const WAIT_LIMIT_US: Micros = 60_000_000;

/// The default timeout of etcd's client, in µs.
pub const CLIENT_TIMEOUT_US: Micros = 5_000_000;

/// A run with a console. Failure messages contain the seed, which reproduces the run.
pub struct Lab {
    pub run: Run,
    pub console: Console,
    seed: u64,
}

impl Lab {
    /// A cluster of `nodes` nodes at its start.
    #[must_use]
    pub fn new(nodes: u8, seed: u64) -> Self {
        let setup = Setup {
            nodes,
            ..Setup::default()
        };
        Self::with_setup(setup, seed)
    }

    /// A cluster with this setup at its start.
    #[must_use]
    pub fn with_setup(setup: Setup, seed: u64) -> Self {
        Self::with_run(Run::new(setup, seed).expect("the setup is valid"), seed)
    }

    /// A lab around an existing run.
    #[must_use]
    pub fn with_run(run: Run, seed: u64) -> Self {
        Self {
            run,
            console: Console::new(),
            seed,
        }
    }

    /// A cluster that has elected a leader and applied its first entry on every node.
    #[must_use]
    pub fn with_leader(nodes: u8, seed: u64) -> Self {
        let mut lab = Self::new(nodes, seed);
        lab.until("a leader, and its first entry on every node", |frame| {
            frame.leader().is_some() && frame.nodes.iter().all(|node| node.applied > 0)
        });
        lab
    }

    /// Steps the run until the frame meets a condition.
    pub fn until(&mut self, what: &str, condition: impl Fn(&Frame) -> bool) {
        let limit = self.run.now() + WAIT_LIMIT_US;
        while !condition(self.run.frame()) {
            let stepped = self.run.step().is_some();
            assert!(
                stepped && self.run.now() <= limit,
                "seed {}: timed out waiting for {what} at {} µs",
                self.seed,
                self.run.now()
            );
        }
    }

    /// Advances the run by `span_us`.
    pub fn run_for(&mut self, span_us: Micros) {
        self.run.advance(self.run.now() + span_us);
    }

    /// The current leader. Panics if there is none.
    pub fn leader(&mut self) -> NodeId {
        let seed = self.seed;
        let leader = self.run.frame().leader();
        leader
            .unwrap_or_else(|| panic!("seed {seed}: there is no leader"))
            .node
    }

    /// A running follower. Panics if there is none.
    pub fn follower(&mut self) -> NodeId {
        let seed = self.seed;
        let mut nodes = self.run.frame().nodes.iter();
        nodes
            .find(|node| node.role() == Some(Role::Follower))
            .unwrap_or_else(|| panic!("seed {seed}: there is no follower"))
            .node
    }

    /// Performs an action. Panics if the action is refused.
    pub fn act(&mut self, action: Action) -> Option<RequestId> {
        let seed = self.seed;
        self.run
            .act(action)
            .unwrap_or_else(|error| panic!("seed {seed}: {error}"))
    }

    /// Crashes a node.
    pub fn crash(&mut self, node: NodeId) {
        self.act(Action::Crash { node });
    }

    /// Restarts a node.
    pub fn restart(&mut self, node: NodeId) {
        self.act(Action::Restart { node });
    }

    /// Sends a request with the client's default timeout, without waiting for its result.
    pub fn request(&mut self, node: NodeId, request: Request) -> RequestId {
        let action = Action::Request {
            node,
            request,
            timeout_us: CLIENT_TIMEOUT_US,
        };
        self.act(action).expect("a request has an ID")
    }

    /// Waits for the result of a request.
    pub fn outcome(&mut self, id: RequestId) -> RequestResult {
        self.until("the result of a request", |frame| {
            !frame.requests.contains_key(&id)
        });
        self.run
            .take_result(id)
            .expect("a finished request has a result")
    }

    /// Sends a request and waits for its result.
    pub fn call(&mut self, node: NodeId, request: Request) -> Result<Response, Error> {
        let id = self.request(node, request);
        (*self.outcome(id)).clone()
    }

    /// Sends a request and returns the response. Panics if the request fails.
    pub fn succeed(&mut self, node: NodeId, request: Request) -> Response {
        let seed = self.seed;
        self.call(node, request)
            .unwrap_or_else(|error| panic!("seed {seed}: {error:?}"))
    }

    /// Submits a console line at a node and waits until its command has exited.
    pub fn type_line(&mut self, node: NodeId, line: &str) -> ConsoleEntry {
        let id = self.console.submit(&mut self.run, node, line);
        let limit = self.run.now() + WAIT_LIMIT_US;
        loop {
            self.console.poll(&mut self.run);
            let entry = self.entry(id);
            if entry.exit.is_some() {
                return entry;
            }
            let next = self.console.next_deadline().unwrap_or(limit).min(limit);
            let stepped = self.run.step_until(next).is_some();
            assert!(
                stepped || self.run.now() < limit,
                "seed {}: `{line}' did not end",
                self.seed
            );
        }
    }

    /// Submits a console line at a node without waiting for its command.
    pub fn type_line_without_waiting(&mut self, node: NodeId, line: &str) -> EntryId {
        self.console.submit(&mut self.run, node, line)
    }

    /// The current state of a console line.
    #[must_use]
    pub fn entry(&self, id: EntryId) -> ConsoleEntry {
        let mut entries = self.console.entries();
        let entry = entries.find(|entry| entry.id == id);
        (**entry.expect("the console keeps the last lines")).clone()
    }
}

impl Lab {
    /// Checks that the frame shows the state of every node.
    pub fn assert_frame_matches_nodes(&mut self, when: &str) {
        for shown in &self.run.frame().nodes {
            let what = format!("seed {}, {when}, {}", self.seed, shown.node);
            let held = self.run.view(shown.node);
            assert_node_frame(shown, &held.expect("every node of the frame exists"), &what);
        }
    }

    /// Checks that the frame shows the state of every node, and that no term has two leaders.
    pub fn assert_frame_and_leaders(&mut self, when: &str) {
        self.assert_frame_matches_nodes(when);
        let frame = self.run.frame();
        let leaders = frame
            .nodes
            .iter()
            .filter(|node| node.role() == Some(Role::Leader));
        let mut terms: Vec<u64> = leaders.map(|leader| leader.term).collect();
        terms.sort_unstable();
        let count = terms.len();
        terms.dedup();
        assert_eq!(
            terms.len(),
            count,
            "seed {}, {when}: two leaders in one term",
            self.seed
        );
    }
}

fn assert_node_frame(shown: &NodeFrame, held: &MemberView<'_>, what: &str) {
    assert_eq!(shown.role(), held.role, "{what}");
    assert_eq!(shown.term, held.term, "{what}");
    assert_eq!(shown.vote, held.vote, "{what}");
    assert_eq!(shown.leader, held.leader, "{what}");
    assert_eq!(shown.synced, held.synced, "{what}");
    assert_eq!(shown.first_index, held.first_index, "{what}");
    assert!(shown.log.iter().eq(held.entries), "{what}");
    assert_eq!(shown.snapshot_index, held.snapshot_index, "{what}");
    let is_removed = shown.state == NodeState::Removed;
    assert_eq!(is_removed, held.is_removed, "{what}");
    if let Some(configuration) = held.configuration {
        assert_eq!(*shown.configuration, *configuration, "{what}");
    }
    assert_eq!(
        shown.election_timer.map(|timer| timer.expires_at),
        held.election_timeout_at,
        "{what}"
    );
    assert_eq!(shown.commit, held.commit, "{what}");
    if let Some(catalog) = held.catalog {
        assert_eq!(shown.applied, held.applied, "{what}");
        assert_eq!(shown.revision, catalog.revision(), "{what}");
        assert!(shown.keyspace.values().eq(catalog.iter()), "{what}");
    }
}

/// The text trace of a run, one line per event.
#[must_use]
pub fn trace(run: &Run) -> String {
    run.trace()
        .since(EventId(0))
        .map(|(id, event)| text::line(id, event) + "\n")
        .collect()
}

/// The role of a node, or `None` while it is down.
#[must_use]
pub fn role(frame: &Frame, node: NodeId) -> Option<Role> {
    frame.node(node).and_then(|node| node.role())
}

/// The hash of a run's whole trace.
///
/// # Panics
/// The record has dropped its first events.
#[must_use]
pub fn trace_hash(run: &Run) -> TraceHash {
    let mut hash = TraceHash::new();
    assert!(hash.update(run.trace()), "the record is complete");
    hash
}

/// The node with this number, counted from 1.
#[must_use]
pub fn n(number: u8) -> NodeId {
    NodeId::new(number).expect("nodes are numbered from 1")
}

/// Adds a token to a client's action, unless the token is empty.
#[must_use]
pub fn with_token(token: &str, action: Action) -> Action {
    match token {
        "" => action,
        _ => Action::WithToken {
            token: token.to_owned(),
            action: Box::new(action),
        },
    }
}

/// A put of one key.
#[must_use]
pub fn put(key: &str, value: &str) -> Request {
    Request::Put(PutRequest {
        key: key.to_owned().into(),
        value: value.to_owned().into(),
        ..PutRequest::default()
    })
}

/// A request that starts a watcher of one key at the next revision.
#[must_use]
pub fn watch(key: &str) -> StreamRequest {
    create_watch(WatchCreateRequest {
        key: key.to_owned().into(),
        ..WatchCreateRequest::default()
    })
}

/// A request that starts a watcher.
#[must_use]
pub fn create_watch(create: WatchCreateRequest) -> StreamRequest {
    StreamRequest::Watch(WatchRequest {
        request: Some(WatchRequestUnion::Create(create)),
    })
}

/// A linearizable read of one key.
#[must_use]
pub fn get(key: &str) -> Request {
    Request::Range(RangeRequest {
        key: key.to_owned().into(),
        ..RangeRequest::default()
    })
}

/// A request that adds a node to the members.
#[must_use]
pub fn add(node: u8, is_learner: bool) -> Request {
    Request::MemberAdd(MemberAddRequest {
        peer_urls: vec![peer_url(node.into())],
        is_learner,
    })
}

/// A request that removes the member with this ID.
#[must_use]
pub fn remove(id: u64) -> Request {
    Request::MemberRemove(MemberRemoveRequest { id })
}

/// A request that promotes the learner with this ID.
#[must_use]
pub fn promote(id: u64) -> Request {
    Request::MemberPromote(MemberPromoteRequest { id })
}

/// The output of a console line, stdout and stderr in order.
#[must_use]
pub fn printed(entry: &ConsoleEntry) -> String {
    let lines = entry.output.iter().map(|line| line.text.as_str());
    lines.collect::<Vec<_>>().join("\n")
}
