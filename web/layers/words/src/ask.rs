//! What a node can be asked about a key, as labels and as lines of the console.

use glassraft_base::{BrokenRule, NodeId, Role};
use glassraft_explanation::narration::Subject;
use glassraft_run::{Frame, NodeFrame, NodeState, systems};
use glassraft_world::{Setup, SystemKind};

use crate::lecture::{self, quoted};
use crate::model::{Draft, DraftError};
use crate::text::ending;
use crate::texts::{Phrase, ask};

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
    pub fn label(self, node: NodeId, key: &[u8]) -> Phrase {
        match self {
            Self::Read => ask::read(ending(key, MAX_KEY_CHARS)),
            Self::ReadOwnCopy => ask::read_own(node),
            Self::Delete => ask::delete(ending(key, MAX_KEY_CHARS)),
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

impl Asked<'_> {
    pub fn takes_writes(self) -> bool {
        let forwards = self.setup.system_kind() != SystemKind::Redis;
        self.node
            .role()
            .is_some_and(|role| forwards || role == Role::Leader)
    }

    /// Why the node takes no requests, or not all of them.
    pub fn note(self, key: &[u8]) -> Option<Phrase> {
        let node = self.node.node;
        match self.node.state {
            NodeState::Down | NodeState::Removed => Some(ask::down(node)),
            NodeState::Paused(_) => Some(ask::paused(node)),
            NodeState::Up(_) if !self.takes_writes() => Some(ask::replica(node)),
            NodeState::Up(_) => self.word(key).err().map(lecture::error),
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
        Some(match (request, self.setup.system_kind()) {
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
    pub fn line(self, request: KeyRequest, key: &[u8]) -> Option<String> {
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
        let (start, end) = request.command(self.setup.system_kind())?;
        Some(self.at_free_client(format!("{start} {}{end}", self.word(key).ok()?)))
    }

    /// The line that writes a value.
    pub fn write(self, draft: &Draft) -> Result<String, DraftError> {
        let key = draft.key.trim().as_bytes();
        // The leader decides, and its catalog may lack a key that is already in its log.
        let judge = self.frame.leader().map_or(self.node, |leader| leader);
        let is_new = pending_write(judge, key).map_or(judge.held(key).is_none(), |subject| {
            subject.value().is_none()
        });
        let line = lecture::line(self.setup.system_kind(), draft, is_new)?;
        Ok(self.at_free_client(line))
    }

    /// The line for what the user has typed: `x=5`, or a value for `key`. The error says what is wrong.
    pub fn write_typed(self, key: &[u8], typed: &str) -> Result<String, Phrase> {
        let (written, value) = match typed.split_once(['=', '←', '＝']) {
            Some((_, rest))
                if rest
                    .trim()
                    .split([' ', ',', ';'])
                    .skip(1)
                    .any(|word| word.contains('=')) =>
            {
                return Err(ask::several().into());
            }
            Some(both) => both,
            None => (text_of(key).map_err(lecture::error)?, typed),
        };
        let draft = Draft {
            key: written.to_owned(),
            value: value.to_owned(),
        };
        self.write(&draft).map_err(|error| match error {
            DraftError::NoKey => ask::no_key().into(),
            DraftError::NoValue => ask::no_value().into(),
            other => lecture::error(other),
        })
    }

    /// A key as the system's client reads it.
    fn word(self, key: &[u8]) -> Result<String, DraftError> {
        let word = quoted(text_of(key)?)?;
        match (key.first(), self.setup.system_kind()) {
            (Some(b'-'), SystemKind::Etcd) => Ok(format!("-- {word}")),
            (Some(b'-'), SystemKind::Consul) => Err(DraftError::Character('-')),
            _ => Ok(word),
        }
    }

    /// The session at a node takes one command at a time, so another client starts while that one may be waiting.
    fn at_free_client(self, line: String) -> String {
        let system = self.setup.system_kind();
        let has_sessions = matches!(
            system,
            SystemKind::Raft | SystemKind::Redis | SystemKind::ZooKeeper
        );
        let mut here = self
            .frame
            .programs
            .values()
            .filter(|program| program.node == self.node.node);
        if has_sessions && here.any(|program| program.prompt.is_none() || program.is_paused) {
            format!("{} {line}", systems::info(system).programs[0])
        } else {
            line
        }
    }
}

/// A key as text, unless a form would turn it into another key.
fn text_of(key: &[u8]) -> Result<&str, DraftError> {
    match str::from_utf8(key) {
        Ok("") => Err(DraftError::NoKey),
        Ok(text) if text.trim() == text => Ok(text),
        Ok(_) => Err(DraftError::Character('␣')),
        Err(_) => Err(DraftError::Character(char::REPLACEMENT_CHARACTER)),
    }
}

#[cfg(test)]
mod tests;

/// The newest entry in a node's log that changes the key and has not been applied yet.
fn pending_write(node: &NodeFrame, key: &[u8]) -> Option<Subject> {
    node.newest_entries()
        .take_while(|entry| entry.index() > node.applied_index())
        .map(Subject::of_entry)
        .find(|subject| subject.written_key() == Some(key))
}
