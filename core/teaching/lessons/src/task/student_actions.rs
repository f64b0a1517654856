//! What a student has done, in a few words for each action.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::etcd_api::{Error, Request, Response, StreamRequest};

use glassraft_base::{MAX_NODES, NodeId, RequestId, shorten};
use glassraft_console::notation;
use glassraft_run::systems;
use glassraft_run::{RecordedAction, Recording};
use glassraft_share::Position;
use glassraft_world::orders::Order;
use glassraft_world::{
    Action, ClockChange, DiskChange, KeyAccess, LinkChange, Meaning, MessageFault, Outcome, Output,
    ProgramAction, SystemKind,
};

use super::prepare::PreparedTask;

/// The longest key, value or command in the text of a student's action.
const MAX_QUOTED_CHARS: usize = 32;

/// The maximum number of recorded actions in one of a student's: one for each direction of each link.
const MAX_GROUP: usize = MAX_NODES as usize * (MAX_NODES as usize - 1);

/// Something that a student has done: a click or a command. `cut n3` is one action, though it changes eight links.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StudentAction {
    /// The moment just after the action.
    pub moment: Position,
    /// The action in words, such as `crash n4` or `write emma at n1`.
    pub text: String,
    /// For a request that has ended: whether it succeeded, and what the client heard.
    pub outcome: Option<(bool, String)>,
}

/// The texts of the actions in a run of a task. Nothing is played.
#[must_use]
pub fn student_actions_of(recording: &Recording, task: &PreparedTask) -> Vec<String> {
    let mut teller = Teller::new(recording.setup.system);
    let mut texts = Vec::new();
    for (index, recorded) in recording.actions.iter().enumerate() {
        let told = teller.tell(recorded);
        if index >= task.preparation.actions.len()
            && let Some(told) = told
        {
            if told.extends_last {
                texts.pop();
            }
            texts.push(told.text);
        }
    }
    texts
}

/// The words for an action.
#[derive(Debug)]
pub(super) struct ActionText {
    pub(super) text: String,
    /// Whether the recorded action belongs to the student's action before it. Then the text is that of both.
    pub(super) extends_last: bool,
}

/// Finds the words for the actions of a run, one after the other.
#[derive(Clone, Debug)]
pub(super) struct Teller {
    system: SystemKind,
    /// The number of the last client program; `None` once simulated clients have taken numbers, too.
    last_program: Option<u64>,
    /// The sessions that talk to the node beside which they run.
    sessions: BTreeMap<RequestId, NodeId>,
    /// The recorded actions that make up the student's last one.
    group: Vec<RecordedAction>,
}

impl Teller {
    pub(super) fn new(system: SystemKind) -> Self {
        Self {
            system,
            last_program: Some(0),
            sessions: BTreeMap::new(),
            group: Vec::new(),
        }
    }

    /// The words for the next action; `None` for what a client does by itself, such as closing a stream.
    pub(super) fn tell(&mut self, recorded: &RecordedAction) -> Option<ActionText> {
        let last = if self.group.len() < MAX_GROUP {
            self.group.last()
        } else {
            None
        };
        let extends_last = last.is_some_and(|before| belong_together(before, recorded));
        if !extends_last {
            self.group.clear();
        }
        self.group.push(recorded.clone());
        let text = if recorded.action.is_by_client() {
            self.client(&recorded.action)?
        } else {
            if matches!(recorded.action, Action::Workload { .. }) {
                self.last_program = None;
            }
            fault(&recorded.action, &self.group)?
        };
        Some(ActionText { text, extends_last })
    }

    fn client(&mut self, action: &Action) -> Option<String> {
        Some(match action {
            Action::WithToken { action: inner, .. } | Action::External { action: inner, .. } => {
                return self.client(inner);
            }
            // Commands list the members by themselves to look up a member's ID, so this request is not an action of the student.
            Action::Request {
                request: Request::MemberList(_),
                ..
            } => return None,
            Action::Request { node, request, .. } => format!("{} at {node}", asked(request)),
            Action::OpenStream { node, request } => match request {
                StreamRequest::Watch(_) => format!("watch at {node}"),
                StreamRequest::LeaseKeepAlive(_) => format!("renew a lease at {node}"),
            },
            Action::StartProgram { node, words } => return self.start_program(*node, words),
            Action::Program { program, input } => {
                let node = self.sessions.get(program);
                let at = node.map_or_else(String::new, |node| format!(" at {node}"));
                let what = match input {
                    ProgramAction::Line(words) => {
                        self.access(words).unwrap_or_else(|| command(words))
                    }
                    ProgramAction::Pause => "pause a client".to_owned(),
                    ProgramAction::Resume => "resume a client".to_owned(),
                    ProgramAction::Interrupt | ProgramAction::Kill => "stop a client".to_owned(),
                };
                what + &at
            }
            _ => return None,
        })
    }

    fn start_program(&mut self, node: NodeId, words: &[String]) -> Option<String> {
        self.last_program = self.last_program.map(|number| number + 1);
        let info = systems::info(self.system);
        let (name, arguments) = words.split_first()?;
        if arguments.is_empty() && info.split_line.is_some() && name != "redis-server" {
            // The console starts a session by itself, for the first line at a node.
            self.sessions.insert(RequestId(self.last_program?), node);
            return None;
        }
        let access = self.access(arguments);
        Some(access.map_or_else(|| command(words), |what| format!("{what} at {node}")))
    }

    /// The words for a plain read or write.
    fn access(&self, words: &[String]) -> Option<String> {
        match (systems::info(self.system).operation)(words)? {
            KeyAccess::Read(key) => Some(format!("read {}", quoted(key.as_bytes()))),
            KeyAccess::Write(_, value) => Some(format!("write {}", quoted(value.as_bytes()))),
            KeyAccess::Replace(..)
            | KeyAccess::Append(..)
            | KeyAccess::Delete(_)
            | KeyAccess::OtherWrite(_) => None,
        }
    }
}

/// Whether one command has taken both actions.
fn belong_together(first: &RecordedAction, second: &RecordedAction) -> bool {
    let is_alike = match (&first.action, &second.action) {
        (Action::Link { change: one, .. }, Action::Link { change: other, .. }) => one == other,
        (Action::Restore { .. }, Action::Restore { .. })
        | (Action::Options { .. }, Action::Options { .. }) => true,
        _ => false,
    };
    is_alike && (first.step, first.at) == (second.step, second.at)
}

fn quoted(bytes: &[u8]) -> String {
    let start = &bytes[..bytes.len().min(4 * MAX_QUOTED_CHARS + 1)];
    let text = String::from_utf8_lossy(start).replace(char::is_control, " ");
    shorten(&text, MAX_QUOTED_CHARS)
}

fn command(words: &[String]) -> String {
    quoted(words.join(" ").as_bytes())
}

fn asked(request: &Request) -> String {
    match request {
        Request::Put(put) => format!("write {}", quoted(&put.value)),
        Request::Range(range) if range.serializable => {
            format!("read {} locally", quoted(&range.key))
        }
        Request::Range(range) => format!("read {}", quoted(&range.key)),
        Request::DeleteRange(delete) => format!("delete {}", quoted(&delete.key)),
        Request::Txn(_) => "transaction".to_owned(),
        other => other.label().replace('-', " "),
    }
}

/// The words for an action that is not a client's. `group` has all that the same click or command has recorded.
fn fault(action: &Action, group: &[RecordedAction]) -> Option<String> {
    let nodes = || {
        let all: Vec<NodeId> = group.iter().map(|each| each.action.node()).collect();
        notation::nodes(&all)
    };
    Some(match action {
        Action::TimeoutRange(order) => match order.node {
            Some(node) => format!("set the election timeout of {node}"),
            None => "change a setting".to_owned(),
        },
        Action::NewCluster { node, .. } => format!("start a new cluster at {node}"),
        Action::Reseed { .. } => "pick another future".to_owned(),
        Action::Order { node, order } => match order {
            Order::Set(_) => "change a setting".to_owned(),
            Order::Hand { .. } => format!("hand {node} a message"),
            Order::Stand { term, .. } => format!("let {node} stand in term {term}"),
            Order::Propose { .. } | Order::ProposeRival => format!("append at {node}"),
            Order::Reconfigure(voters) | Order::Members(voters) => {
                format!("change the members to {}", notation::nodes(voters))
            }
            Order::AddMember(member) => format!("add {member}"),
            Order::RemoveMember(member) => format!("remove {member}"),
            Order::Snapshot(_) => format!("take a snapshot at {node}"),
            Order::CrashInSnapshot => format!("crash {node} in its next snapshot"),
            Order::Timeouts(_) => format!("set the election timeout of {node}"),
            Order::Replicate { to, .. } => format!("replicate from {node} to {to}"),
            Order::Load(_) => "start from a table".to_owned(),
            Order::Hold { to, .. } => format!("hold a message from {node} to {to}"),
            Order::Defer(_) => format!("put off a duty of {node}"),
        },
        Action::Crash { node } => format!("crash {node}"),
        Action::Restart { node } => format!("restart {node}"),
        Action::Pause { node } => format!("pause {node}"),
        Action::Resume { node } => format!("resume {node}"),
        Action::Wipe { node } => format!("erase the disk of {node}"),
        Action::Disk { node, change } => match change {
            DiskChange::Sync(time) => format!("disk of {node}: sync {}", notation::span(*time)),
            DiskChange::Full(true) => format!("fill the disk of {node}"),
            DiskChange::Lies(true) => format!("make the disk of {node} lie"),
            DiskChange::Full(false) | DiskChange::Lies(false) => {
                format!("repair the disk of {node}")
            }
        },
        Action::Clock { node, change } => match change {
            ClockChange::Rate(ppm) => format!("clock of {node}: rate {}", notation::rate(*ppm)),
            ClockChange::Jump(us) => format!("clock of {node}: jump {}", notation::time(*us)),
        },
        Action::Link { change, .. } => link_change(*change, &links(group)),
        Action::Partition { groups } => format!("partition {}", notation::groups(groups)),
        Action::Heal => "heal the network".to_owned(),
        Action::Message { fault, .. } => format!("{} a message", message_verb(*fault)),
        Action::Campaign { node } => format!("start an election at {node}"),
        Action::ElectionTimeout { node, .. } => format!("set the election timeout of {node}"),
        Action::TransferLeader { to, .. } => format!("transfer leadership to {to}"),
        Action::Options { .. } => format!("change the settings of {}", nodes()),
        Action::Join { node } => format!("start {node} as a new node"),
        Action::Reconfigure { voters, .. } => format!("make {} voters", notation::nodes(voters)),
        Action::Workload { workload } => format!("run {} clients", workload.clients),
        Action::Restore { .. } => format!("restore {}", nodes()),
        Action::Output { node, .. } => format!("print a line at {node}"),
        _ => return None,
    })
}

fn message_verb(fault: MessageFault) -> &'static str {
    match fault {
        MessageFault::Deliver => "deliver",
        MessageFault::Drop => "drop",
        MessageFault::Duplicate => "duplicate",
        MessageFault::Delay(_) => "delay",
        MessageFault::Hold => "hold",
        MessageFault::Release => "release",
    }
}

fn link_change(change: LinkChange, links: &str) -> String {
    let setting = match change {
        LinkChange::Cut(true) => return format!("cut {links}"),
        LinkChange::Cut(false) => return format!("heal {links}"),
        LinkChange::Latency(latency) => format!("latency {}", notation::latency(latency)),
        LinkChange::Loss(ppm) => format!("loss {}", notation::share(ppm)),
        LinkChange::Duplicate(ppm) => format!("duplicate {}", notation::share(ppm)),
        LinkChange::Reorder(ppm) => format!("reorder {}", notation::share(ppm)),
        LinkChange::Bandwidth(bytes) => format!("bandwidth {}", notation::bandwidth(bytes)),
    };
    format!("{links}: {setting}")
}

/// The links that some actions change: `n1 – n2 n3` in both directions, `n2 n3 → n1` in one, or their number.
fn links(group: &[RecordedAction]) -> String {
    let changed = group.iter().filter_map(|recorded| match recorded.action {
        Action::Link { from, to, .. } => Some((from, to)),
        _ => None,
    });
    let all: BTreeSet<(NodeId, NodeId)> = changed.collect();
    let names = |nodes: &BTreeSet<NodeId>| notation::nodes(&Vec::from_iter(nodes.iter().copied()));
    let (senders, receivers): (BTreeSet<NodeId>, BTreeSet<NodeId>) = all.iter().copied().unzip();
    if all.len() == senders.len() * receivers.len() {
        return format!("{} → {}", names(&senders), names(&receivers));
    }
    let is_mutual = all.iter().all(|(from, to)| all.contains(&(*to, *from)));
    let is_hub = |node: &&NodeId| all.iter().all(|(from, to)| from == *node || to == *node);
    match senders.iter().find(is_hub) {
        Some(hub) if is_mutual => {
            let others = receivers.iter().copied().filter(|node| node != hub);
            format!("{hub} – {}", names(&others.collect()))
        }
        _ if is_mutual => format!("{} links", all.len() / 2),
        _ => format!("{} one-way links", all.len()),
    }
}

/// What a client of etcd has heard.
pub(super) fn outcome_of_request(result: &Result<Response, Error>) -> (bool, String) {
    match result {
        Ok(Response::Range(range)) => match range.kvs.first() {
            Some(pair) => (true, quoted(&pair.value)),
            None => (true, "no value".to_owned()),
        },
        Ok(Response::Txn(txn)) if !txn.succeeded => (false, "compare failed".to_owned()),
        Ok(_) => (true, "OK".to_owned()),
        Err(error) if error.outcome_unknown() => (false, "no response".to_owned()),
        Err(_) => (false, "refused".to_owned()),
    }
}

/// What a client program has heard; `None` if it has printed something else than a response.
pub(super) fn outcome_of_command(output: &Output) -> Option<(bool, String)> {
    Some(match output.outcome? {
        Outcome::Done => {
            let line = output.text.lines().next().unwrap_or_default();
            let text = match output.value() {
                Some(value) => value,
                None if line.is_empty() || output.meaning == Meaning::Confirmation => "OK",
                None => line,
            };
            (true, quoted(text.as_bytes()))
        }
        Outcome::Refused => (false, "refused".to_owned()),
        Outcome::Unknown => (false, "no response".to_owned()),
    })
}
