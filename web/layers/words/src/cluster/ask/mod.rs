//! What a node can be asked about a key, as labels and as lines of the console.

use glassraft_base::{BrokenRule, NodeId, Role};
use glassraft_console::ConsoleLine;
use glassraft_explanation::narration::Subject;
use glassraft_lessons::questions::write_command;
use glassraft_run::{Frame, NodeFrame, NodeState, systems};
use glassraft_world::{Setup, SystemKind};

use crate::cluster::systems::write_line;
use crate::model::{ClientWrite, DraftError};
use crate::shared::key_labels::key_label;
use crate::shared::user_text::readable;
use crate::texts::{Phrase, Piece, ask, lecture, phrase};

/// The longest key in a label.
pub const MAX_KEY_CHARS: usize = 24;

/// A request that needs nothing but a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyRequest {
    /// The read that involves the leader.
    Read,
    ReadOwnCopy,
    Delete,
}

/// A node that is asked, at the shown moment.
#[derive(Clone, Copy)]
pub struct Asked<'a> {
    pub setup: &'a Setup,
    pub frame: &'a Frame,
    pub node: &'a NodeFrame,
}

impl KeyRequest {
    pub fn exists_in(self, system: SystemKind) -> bool {
        self.command(system).is_some()
    }

    pub fn label(self, node: NodeId, key: &[u8]) -> Phrase {
        match self {
            Self::Read => ask::read(key_label(key, MAX_KEY_CHARS)),
            Self::ReadOwnCopy => phrase!(ask::ReadOwn, node, key = key_label(key, MAX_KEY_CHARS)),
            Self::Delete => ask::delete().into(),
        }
    }

    /// The words before and after the key; `None` if the system has no such request.
    fn command(self, system: SystemKind) -> Option<(&'static str, &'static str)> {
        let start = match (system, self) {
            (SystemKind::Etcd, Self::Read) => "etcdctl get",
            (SystemKind::Etcd, Self::ReadOwnCopy) => "etcdctl get --consistency=s",
            (SystemKind::Etcd, Self::Delete) => "etcdctl del",
            (SystemKind::Raft, Self::Read) | (SystemKind::ZooKeeper, Self::ReadOwnCopy) => "get",
            (SystemKind::Raft, Self::ReadOwnCopy) => return Some(("get", " --local")),
            (SystemKind::Raft, Self::Delete) => "del",
            (SystemKind::ZooKeeper, Self::Delete) => "delete",
            (SystemKind::Redis, Self::ReadOwnCopy) => "GET",
            (SystemKind::Redis, Self::Delete) => "DEL",
            (SystemKind::Consul, Self::Read) => "consul kv get",
            (SystemKind::Consul, Self::ReadOwnCopy) => "consul kv get -stale",
            (SystemKind::Consul, Self::Delete) => "consul kv delete",
            (SystemKind::Maelstrom, Self::Read) => "read",
            _ => return None,
        };
        Some((start, ""))
    }
}

impl<'a> Asked<'a> {
    /// The node that gets a request: the named one, the leader, or else any that runs.
    pub fn of(setup: &'a Setup, frame: &'a Frame, named: Option<NodeId>) -> Option<Self> {
        let running = frame.nodes.iter().find(|node| node.role().is_some());
        let chosen = named.and_then(|node| frame.node(node));
        let node = chosen.or(frame.leader()).or(running)?;
        Some(Self { setup, frame, node })
    }

    pub fn takes_writes(self) -> bool {
        let forwards = self.setup.system != SystemKind::Redis;
        self.node
            .role()
            .is_some_and(|role| forwards || role == Role::Leader)
    }

    /// Why the node takes no requests, or not all of them.
    pub fn note(self, key: &str) -> Option<Phrase> {
        let node = self.node.node;
        match self.node.state {
            NodeState::Down | NodeState::Removed => Some(ask::down(node)),
            NodeState::Paused(_) => Some(ask::paused(node)),
            NodeState::Up(_) if !self.takes_writes() => Some(ask::replica(node)),
            NodeState::Up(_) => {
                let (parent, _) = key.rsplit_once('/')?;
                if self.setup.system != SystemKind::ZooKeeper {
                    return None;
                }
                (parent.starts_with('/') && self.is_new(parent))
                    .then(|| ask::needs_parent(key_label(parent.as_bytes(), MAX_KEY_CHARS)))
            }
        }
    }

    /// How a read is answered, if that is known.
    pub fn hint(self, request: KeyRequest) -> Option<&'static str> {
        let broken = self.frame.broken_rule_names(&self.setup.options);
        // A change during the run counts only from a node's next start on.
        let has_lease = self.setup.options.breaks(BrokenRule::ReadByLease)
            && self
                .frame
                .nodes
                .iter()
                .all(|node| node.next_options.is_none());
        Some(match (request, self.setup.system) {
            (KeyRequest::Delete, _) | (_, SystemKind::Maelstrom) => return None,
            (KeyRequest::ReadOwnCopy, SystemKind::Etcd) => ask::serializable(),
            (KeyRequest::ReadOwnCopy, _) => ask::local(),
            (_, SystemKind::Consul) => ask::by_lease(),
            (_, SystemKind::Etcd) if has_lease && broken.len() == 1 => ask::by_lease(),
            _ if !broken.is_empty() => ask::unsure(),
            (_, SystemKind::Raft) if !self.frame.raft_settings().read_index() => ask::by_log(),
            _ => ask::by_majority(),
        })
    }

    /// The line for a request; `None` if it is not offered.
    pub fn line(self, request: KeyRequest, typed: &str) -> Option<String> {
        let key = typed.as_bytes();
        self.node.role()?;
        let exists = || {
            self.frame
                .nodes
                .iter()
                .any(|node| node.held(key).is_some() || pending_write(node, key).is_some())
        };
        if request == KeyRequest::Delete && !(self.takes_writes() && exists()) {
            return None;
        }
        let (start, end) = request.command(self.setup.system)?;
        Some(self.with_program(format!(
            "{start} {}{end}",
            self.operands(typed, None).ok()?.0
        )))
    }

    /// Whether a write would add the key. The leader decides, and its catalog may lack a key that is already in its log.
    pub fn is_new(self, key: &str) -> bool {
        let judge = self
            .frame
            .leader()
            .or(self.frame.newest_catalog())
            .map_or(self.node, |node| node);
        pending_write(judge, key.as_bytes())
            .map_or(judge.held(key.as_bytes()).is_none(), |subject| {
                subject.value().is_none()
            })
    }

    /// The line that writes a value exactly as it is.
    pub fn write(self, key: &str, value: &str) -> Result<String, DraftError> {
        let (first, second) = self.operands(key, Some(value))?;
        Ok(self.with_program(write_line(
            self.setup.system,
            &first,
            &second,
            self.is_new(key),
        )))
    }

    /// A key and a value as the system's client reads them.
    fn operands(self, key: &str, value: Option<&str>) -> Result<(String, String), DraftError> {
        let text = value.unwrap_or_default();
        let end_of_options = match (self.setup.system, key.chars().next(), text.chars().next()) {
            (_, None, _) => return Err(DraftError::NoKey),
            (SystemKind::ZooKeeper, Some(first), _) if first != '/' => {
                return Err(DraftError::NeedsSlash);
            }
            (SystemKind::Consul, Some('/'), _) => return Err(DraftError::HasSlash),
            // Consul would read a file, or its standard input.
            (SystemKind::Consul, _, Some(mark)) if mark == '@' || text == "-" => {
                return Err(DraftError::Character(mark));
            }
            (SystemKind::ZooKeeper, _, Some('-')) => return Err(DraftError::Character('-')),
            (SystemKind::Etcd | SystemKind::Consul, Some('-'), _)
            | (SystemKind::Etcd, _, Some('-')) => "-- ",
            _ => "",
        };
        Ok((format!("{end_of_options}{}", quoted(key)?), quoted(text)?))
    }

    /// The session at a node takes one command at a time and has its own rules for quotes. If either is in the way, the shell
    /// starts another client.
    fn with_program(self, line: String) -> String {
        let system = self.setup.system;
        if self.has_sessions() && (line.contains('\'') || !self.has_free_session()) {
            format!("{} {line}", systems::info(system).programs[0])
        } else {
            line
        }
    }

    /// Whether the system's client has a session at each node, and the one at this node can take a command now.
    fn has_free_session(self) -> bool {
        let mut programs = self.frame.programs.values();
        let is_busy = programs.any(|program| {
            program.node == self.node.node && (program.prompt.is_none() || program.is_paused)
        });
        self.has_sessions() && !is_busy
    }

    fn has_sessions(self) -> bool {
        matches!(
            self.setup.system,
            SystemKind::Raft | SystemKind::Redis | SystemKind::ZooKeeper
        )
    }
}

/// The node that gets a write in a frame, and the line that the console shows for it.
pub fn line_for(
    setup: &Setup,
    frame: &Frame,
    write: &ClientWrite,
) -> Result<(NodeId, ConsoleLine), DraftError> {
    let asked = Asked::of(setup, frame, write.node).ok_or(DraftError::NoNode)?;
    let command = write_command(setup.system, asked.is_new(&write.key));
    let words = [command, &write.key, &write.value].map(str::to_owned);
    let line = ConsoleLine {
        text: asked.write(&write.key, &write.value)?,
        session_words: asked.has_free_session().then(|| words.into()),
    };
    Ok((asked.node.node, line))
}

/// A word as the shell reads it.
fn quoted(word: &str) -> Result<String, DraftError> {
    let is_plain = |letter: char| letter.is_alphanumeric() || "/_-.:".contains(letter);
    match word
        .chars()
        .find(|letter| letter.is_control() && *letter != '\t')
    {
        Some(letter) => Err(DraftError::Character(letter)),
        None if !word.is_empty() && word.chars().all(is_plain) => Ok(word.to_owned()),
        None => Ok(format!("'{}'", word.replace('\'', r"'\''"))),
    }
}

pub fn error(error: DraftError) -> Phrase {
    match error {
        DraftError::NoNode => lecture::no_node().into(),
        DraftError::Character(character) => {
            lecture::character(Piece::Code(readable(character.to_string().as_bytes(), 1)))
        }
        DraftError::NoKey => lecture::no_key().into(),
        DraftError::NeedsSlash => lecture::needs_slash(),
        DraftError::HasSlash => lecture::has_slash(),
    }
}

/// The newest entry in a node's log that changes the key and has not been applied yet.
fn pending_write(node: &NodeFrame, key: &[u8]) -> Option<Subject> {
    node.newest_entries()
        .take_while(|entry| entry.index() > node.applied_index())
        .map(Subject::of_entry)
        .find(|subject| subject.written_key() == Some(key))
}

#[cfg(test)]
mod tests;
