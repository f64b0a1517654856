//! Limits for recordings from links and files.
//!
//! The user who opens a link did not write it, and a small recording can make the world do much
//! work. So a recording is checked against these limits before it is replayed. A run of `glassraft live` can be
//! larger ([`Size::Live`]).

use std::fmt;

use glassraft_base::etcd_api::gateway::MessageSchema;
use glassraft_base::etcd_api::{
    MAX_SNAPSHOT_BYTES, MAX_TOKEN_BYTES, MemberAddRequest, MemberUpdateRequest, Request, RequestOp,
    RestoreConfig, StreamRequest, WatchRequest, WatchRequestUnion,
};
use glassraft_base::{MAX_PROGRAM_NODES, Micros, NodeId, NodeOptions};
use glassraft_run::text::stored_words;
use glassraft_run::{RecordedAction, Recording};
use glassraft_world::{
    Action, ClockChange, DiskChange, LinkChange, MAX_GROUPS_PER_PARTITION, MAX_NODES, MAX_WORDS,
    MessageFault, ProgramAction, Setup, SetupError,
};

/// The maximum number of actions. (A [run log](super::run_log) may have more.)
pub const MAX_ACTIONS: usize = 100_000;

/// The maximum step of an action. The ticks that clocks catch up on when they jump count as steps,
/// too.
pub const MAX_STEPS: u64 = 4_000_000;

/// The maximum step of an action in a run log: as far as a run can be replayed.
const MAX_RUN_LOG_STEPS: u64 = 100_000_000;

/// The latest time of an action, in µs: one day.
pub const MAX_AT_US: Micros = 86_400_000_000;

/// The longest duration in an action, in µs: one day. (The world may allow less.)
pub const MAX_WAIT_US: Micros = 86_400_000_000;

/// The maximum size of all keys, values and snapshots together: 16 MiB.
pub const MAX_PAYLOAD_BYTES: usize = 16 * 1024 * 1024;

/// The maximum size of all keys, values and snapshots in a run log: 256 MiB.
const MAX_RUN_LOG_PAYLOAD_BYTES: usize = 256 * 1024 * 1024;

/// The maximum number of groups in all partitions together.
pub const MAX_GROUPS: usize = 100_000;

/// The maximum number of peer addresses of one member. (etcd has no limit; one is usual.)
pub const MAX_PEER_URLS: usize = 16;

/// The maximum number of filters of one watcher. (etcd has two filters, and no limit.)
pub const MAX_FILTERS: usize = 16;

/// The maximum length of a peer address.
pub const MAX_PEER_URL_BYTES: usize = 256;

/// The maximum number of protobuf messages in one request: conditions and operations, including
/// those of nested transactions. (etcd refuses transactions with more than 128 operations.)
pub const MAX_MESSAGES_PER_REQUEST: usize = 1_024;

/// The maximum depth of nested protobuf messages in one request. 32 nested transactions with an
/// operation in the last are 65 deep.
pub const MAX_MESSAGE_DEPTH: u32 = 65;

/// How large a recording may be.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Size {
    /// The size of a link, or of a file that the app reads. The user may not know who has made it.
    Shared,
    /// The size of a run of `glassraft live`. The user names its file on the command line.
    Live,
}

/// A recording beyond the limits.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LimitError {
    /// The setup is invalid.
    Setup(SetupError),
    /// There are more actions than [`MAX_ACTIONS`].
    Actions {
        /// The number of actions in the recording.
        found: u64,
    },
    /// An action has an invalid value.
    Action {
        /// The action's index.
        place: usize,
        /// The name of the value.
        what: &'static str,
        /// The allowed values.
        allowed: &'static str,
    },
}

impl fmt::Display for LimitError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Setup(error) => write!(f, "setup: {error}"),
            Self::Actions { found } => {
                write!(
                    f,
                    "actions: there are {found}, but the limit is {MAX_ACTIONS}"
                )
            }
            Self::Action {
                place,
                what,
                allowed,
            } => write!(f, "actions[{place}]: {what} must be {allowed}"),
        }
    }
}

impl std::error::Error for LimitError {}

/// Checks a recording against the limits. Whether its actions are possible when they are taken is
/// only known after a replay.
///
/// # Errors
/// The first value beyond its limit.
pub fn check(recording: &Recording) -> Result<(), LimitError> {
    check_size(recording, Size::Shared)
}

/// Does the same as [`check`] for a recording that may have this size.
///
/// # Errors
/// The first value beyond its limit.
pub(super) fn check_size(recording: &Recording, size: Size) -> Result<(), LimitError> {
    recording.setup.validate().map_err(LimitError::Setup)?;
    let found = recording.actions.len();
    // The actions of a live run have already been counted by its reader.
    if size == Size::Shared && found > MAX_ACTIONS {
        return Err(LimitError::Actions {
            found: found as u64,
        });
    }
    let mut checker = match size {
        Size::Shared => LimitChecker::new(Some(&recording.setup)),
        Size::Live => LimitChecker::for_run_log(Some(&recording.setup)),
    };
    for (place, recorded) in recording.actions.iter().enumerate() {
        let error = |(what, allowed)| LimitError::Action {
            place,
            what,
            allowed,
        };
        checker.check(recorded).map_err(error)?;
    }
    Ok(())
}

/// The name of an invalid value, and the allowed values.
type Bound = (&'static str, &'static str);

/// Checks the actions of a recording one by one, in their order.
#[derive(Clone, Debug)]
pub(super) struct LimitChecker {
    max_steps: u64,
    max_payload_bytes: usize,
    max_nodes: u8,
    /// The shortest time between two ticks of any node so far.
    tick_us: Micros,
    /// The step of the last action.
    step: u64,
    /// The time of the last action.
    at: Micros,
    /// The ticks that clocks have caught up on when they jumped.
    jumped: u64,
    /// The bytes of keys, values and snapshots so far.
    payload: usize,
    /// The groups of partitions so far.
    groups: usize,
}

impl LimitChecker {
    /// A checker for the actions of a run. In a file, its setup may follow later.
    pub(super) fn new(setup: Option<&Setup>) -> Self {
        Self {
            max_nodes: setup.map_or(MAX_PROGRAM_NODES, |known| known.system.max_nodes()),
            max_steps: MAX_STEPS,
            max_payload_bytes: MAX_PAYLOAD_BYTES,
            tick_us: setup.map_or(Micros::MAX, |known| known.options.tick_us.max(1)),
            step: 0,
            at: 0,
            jumped: 0,
            payload: 0,
            groups: 0,
        }
    }

    /// A checker for a run log, which has as many bytes as its actions say.
    pub(super) fn for_run_log(setup: Option<&Setup>) -> Self {
        Self {
            max_steps: MAX_RUN_LOG_STEPS,
            max_payload_bytes: MAX_RUN_LOG_PAYLOAD_BYTES,
            ..Self::new(setup)
        }
    }

    /// The last step at which a further action is allowed.
    pub(super) fn last_step(&self) -> u64 {
        self.max_steps.saturating_sub(self.jumped)
    }

    /// Checks the next action.
    pub(super) fn check(&mut self, recorded: &RecordedAction) -> Result<(), Bound> {
        ensure(
            recorded.step >= self.step,
            ("step", "at least that of the previous action"),
        )?;
        ensure(
            recorded.at >= self.at,
            ("at_us", "at least that of the previous action"),
        )?;
        ensure(recorded.at <= MAX_AT_US, ("at_us", "at most one day"))?;
        self.step = recorded.step;
        self.at = recorded.at;
        self.check_action(&recorded.action)?;
        ensure(
            self.step.saturating_add(self.jumped) <= self.max_steps,
            match self.max_steps {
                MAX_STEPS => (
                    "step",
                    "at most 4000000, including the ticks of clock jumps",
                ),
                _ => (
                    "step",
                    "at most 100000000, including the ticks of clock jumps",
                ),
            },
        )
    }

    fn check_action(&mut self, action: &Action) -> Result<(), Bound> {
        self.check_node(action.node())?;
        match action {
            Action::WithToken { token, action } => self.check_with_token(token, action)?,
            Action::External { action, .. } => {
                ensure(
                    action.is_call(),
                    (
                        "an external client's action",
                        "a request or the opening of a stream",
                    ),
                )?;
                self.check_action(action)?;
            }
            Action::Request {
                request,
                timeout_us,
                ..
            } => {
                check_duration(*timeout_us)?;
                self.check_request(request)?;
            }
            Action::OpenStream { request, .. } | Action::SendOnStream { request, .. } => {
                let filters = filters(request);
                ensure(
                    filters <= MAX_FILTERS,
                    ("the number of a watcher's filters", "at most 16"),
                )?;
                self.add_payload(request.encode().len())?;
            }
            Action::Clock {
                change: ClockChange::Jump(span_us),
                ..
            } => {
                let ticks = span_us / self.tick_us;
                self.jumped = self.jumped.saturating_add(ticks);
            }
            Action::Options { options, .. } => self.check_options(options)?,
            Action::Link { to, change, .. } => {
                self.check_node(*to)?;
                if let LinkChange::Latency(latency) = change {
                    check_duration(latency.min_us.max(latency.max_us))?;
                }
            }
            Action::TransferLeader { to, .. } => self.check_node(*to)?,
            Action::Partition { groups } => self.add_groups(groups)?,
            Action::Reconfigure {
                voters, learners, ..
            } => {
                self.check_nodes(voters)?;
                self.check_nodes(learners)?;
            }
            Action::Message {
                fault: MessageFault::Delay(span_us),
                ..
            } => check_duration(*span_us)?,
            Action::Workload { workload } => {
                let longest = workload.timeout_us.max(workload.think.max_us);
                check_duration(longest.max(workload.think.min_us))?;
            }
            Action::Disk {
                change: DiskChange::Sync(span),
                ..
            } => check_duration(span.min_us.max(span.max_us))?,
            Action::Restore { config, .. } => self.check_restore(config)?,
            Action::Output { line, .. } => self.add_payload(line.len())?,
            Action::StartProgram { words, .. }
            | Action::Program {
                input: ProgramAction::Line(words),
                ..
            } => self.check_words(words)?,
            Action::Order { .. }
            | Action::Reseed { .. }
            | Action::NewCluster { .. }
            | Action::TimeoutRange(_)
            | Action::Dial(_)
            | Action::Memo { .. } => {
                self.check_words(&stored_words::write(action).unwrap_or_default())?;
            }
            Action::Crash { .. }
            | Action::Restart { .. }
            | Action::Pause { .. }
            | Action::Resume { .. }
            | Action::Disk { .. }
            | Action::Wipe { .. }
            | Action::Clock { .. }
            | Action::Heal
            | Action::Message { .. }
            | Action::Campaign { .. }
            | Action::ElectionTimeout { .. }
            | Action::Join { .. }
            | Action::CancelRequest { .. }
            | Action::CloseStream { .. }
            | Action::Program { .. } => {}
        }
        Ok(())
    }

    fn check_with_token(&mut self, token: &str, call: &Action) -> Result<(), Bound> {
        ensure(token.len() <= 100, ("a token", "at most 100 bytes"))?;
        ensure(
            call.is_plain_call(),
            (
                "an action that carries a token",
                "a request or the opening of a stream",
            ),
        )?;
        self.check_action(call)
    }

    fn check_node(&self, node: NodeId) -> Result<(), Bound> {
        let allowed = if self.max_nodes == MAX_NODES {
            "n1 to n15"
        } else {
            "n1 to n25"
        };
        ensure(node.number() <= self.max_nodes, ("a node", allowed))
    }

    fn check_nodes(&self, nodes: &[NodeId]) -> Result<(), Bound> {
        let allowed = if self.max_nodes == MAX_NODES {
            "limited to 15 entries"
        } else {
            "limited to 25 entries"
        };
        ensure(
            nodes.len() <= self.max_nodes.into(),
            ("a list of nodes", allowed),
        )?;
        nodes.iter().try_for_each(|node| self.check_node(*node))
    }

    fn check_request(&mut self, request: &Request) -> Result<(), Bound> {
        check_peer_urls(request)?;
        ensure(
            message_count(request.number(), &request.encode()).is_some(),
            (
                "a transaction",
                "limited to 1024 conditions and operations, nested at most 32 deep",
            ),
        )?;
        self.add_payload(match self.max_payload_bytes {
            // A run log keeps requests as text.
            MAX_RUN_LOG_PAYLOAD_BYTES => request.encode().len(),
            _ => payload(request),
        })
    }

    fn check_options(&mut self, options: &NodeOptions) -> Result<(), Bound> {
        let setup = Setup {
            options: options.clone(),
            ..Setup::default()
        };
        setup
            .validate()
            .map_err(|error| (error.field, error.allowed))?;
        self.tick_us = self.tick_us.min(options.tick_us).max(1);
        Ok(())
    }

    fn check_words(&mut self, words: &[String]) -> Result<(), Bound> {
        ensure(
            words.len() <= MAX_WORDS,
            ("the number of words in a command line", "at most 1024"),
        )?;
        self.add_payload(words.iter().map(|word| word.len() + 1).sum())
    }

    fn check_restore(&mut self, config: &RestoreConfig) -> Result<(), Bound> {
        self.check_nodes(&config.members)?;
        ensure(
            config.token.len() <= MAX_TOKEN_BYTES,
            ("a cluster token", "at most 100 bytes"),
        )?;
        ensure(
            config.snapshot.len() <= MAX_SNAPSHOT_BYTES,
            ("a snapshot", "at most 1.75 MiB"),
        )?;
        self.add_payload(config.snapshot.len())
    }

    fn add_payload(&mut self, bytes: usize) -> Result<(), Bound> {
        let payload = self.payload.saturating_add(bytes);
        ensure(
            payload <= self.max_payload_bytes,
            (
                "the total size of all keys and values so far",
                match self.max_payload_bytes {
                    MAX_PAYLOAD_BYTES => "at most 16 MiB",
                    _ => "at most 256 MiB",
                },
            ),
        )?;
        // A refused action does not count.
        self.payload = payload;
        Ok(())
    }

    fn add_groups(&mut self, groups: &[Vec<NodeId>]) -> Result<(), Bound> {
        ensure(
            groups.len() <= MAX_GROUPS_PER_PARTITION,
            ("a partition", "limited to 32 groups"),
        )?;
        self.groups += groups.len();
        ensure(
            self.groups <= MAX_GROUPS,
            ("the total number of groups so far", "at most 100000"),
        )?;
        groups.iter().try_for_each(|group| self.check_nodes(group))
    }
}

/// The memory of a request's keys, values and nested messages.
fn payload(request: &Request) -> usize {
    match request {
        Request::Range(range) => range.key.len() + range.range_end.len(),
        Request::Put(put) => put.key.len() + put.value.len(),
        Request::DeleteRange(delete) => delete.key.len() + delete.range_end.len(),
        Request::MemberAdd(MemberAddRequest { peer_urls, .. })
        | Request::MemberUpdate(MemberUpdateRequest { peer_urls, .. }) => peer_urls
            .iter()
            .map(|url| url.len() + size_of::<String>())
            .sum(),
        _ => {
            let bytes = request.encode();
            let messages =
                message_count(request.number(), &bytes).unwrap_or(MAX_MESSAGES_PER_REQUEST);
            bytes.len() + messages * size_of::<RequestOp>()
        }
    }
}

/// The number of messages in an encoded request; `None` if it is beyond the limits. A few bytes
/// can stand for a request that takes much memory, so this is checked before it is decoded.
pub(super) fn message_count(number: u8, bytes: &[u8]) -> Option<usize> {
    let count = MessageSchema::of_request(number)?.message_count(bytes, MAX_MESSAGE_DEPTH)?;
    (count <= MAX_MESSAGES_PER_REQUEST).then_some(count)
}

/// Whether links and files have the request as a `call` with etcd's own message, and not in a
/// form of its own.
pub(super) fn is_call(request: &Request) -> bool {
    let has_form = matches!(
        request,
        Request::Put(_) | Request::Range(_) | Request::DeleteRange(_)
    );
    !has_form && !request.is_about_members()
}

/// The number of filters of a watcher that is created.
fn filters(request: &StreamRequest) -> usize {
    match request {
        StreamRequest::Watch(WatchRequest {
            request: Some(WatchRequestUnion::Create(create)),
        }) => create.filters.len(),
        _ => 0,
    }
}

fn check_peer_urls(request: &Request) -> Result<(), Bound> {
    let (Request::MemberAdd(MemberAddRequest {
        peer_urls: urls, ..
    })
    | Request::MemberUpdate(MemberUpdateRequest {
        peer_urls: urls, ..
    })) = request
    else {
        return Ok(());
    };
    ensure(
        urls.len() <= MAX_PEER_URLS,
        ("the number of peer URLs", "at most 16"),
    )?;
    ensure(
        urls.iter().all(|url| url.len() <= MAX_PEER_URL_BYTES),
        ("a peer URL", "at most 256 bytes"),
    )
}

fn check_duration(span_us: Micros) -> Result<(), Bound> {
    ensure(span_us <= MAX_WAIT_US, ("a duration", "at most one day"))
}

fn ensure(ok: bool, bound: Bound) -> Result<(), Bound> {
    if ok { Ok(()) } else { Err(bound) }
}
