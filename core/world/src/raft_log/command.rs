//! The commands in the logs of other systems than etcd.

use std::fmt;
use std::rc::Rc;

use bytes::Bytes;
use glassraft_base::Configuration;

/// A command of another system than etcd: its words, and what it does.
///
/// A trace has only the words, with spaces between them. A key or a value may contain spaces too, so that text cannot be taken
/// apart again, and the command remembers where its first words end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    text: Bytes,
    /// Where the first three words end in `text`. A word that is missing ends with the text.
    ends: [usize; 3],
    effect: Effect,
}

/// What a command does. Its key is its second word, and its value the third.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// The command gives its key a value.
    Write,
    /// The command is a write in a table of logs, and its value only repeats the index and the term of its entry.
    MadeUpWrite { index: u64, term: u64 },
    /// The command deletes its key.
    Deletion,
    /// The command reads its key.
    Read,
    /// The command does nothing. A leader begins its term with it.
    NoOp,
    /// The command changes the members.
    Configuration(Rc<Configuration>),
    /// ZooKeeper opens a client's session.
    SessionStart,
    /// ZooKeeper closes a client's session.
    SessionEnd,
    /// ZooKeeper records that it has refused a write.
    Refusal,
    /// Consul records the health of the server that stands in place of a key.
    ServerHealth,
    /// Consul releases the lock on the key, for the session that stands in place of a value.
    Unlock,
    /// Anything else, such as a transaction.
    Other,
}

impl Command {
    /// A command with these words, of which the first is its verb.
    #[must_use]
    pub fn new(effect: Effect, words: &[impl AsRef<str>]) -> Self {
        let mut text = String::new();
        let mut ends = [usize::MAX; 3];
        for (place, word) in words.iter().enumerate() {
            if place > 0 {
                text.push(' ');
            }
            text.push_str(word.as_ref());
            if let Some(end) = ends.get_mut(place) {
                *end = text.len();
            }
        }
        Self {
            ends: ends.map(|end| end.min(text.len())),
            text: text.into(),
            effect,
        }
    }

    /// The command with which a leader begins its term.
    #[must_use]
    pub fn no_op() -> Self {
        Self::new(Effect::NoOp, &["noop"])
    }

    /// What the command does.
    #[must_use]
    pub fn effect(&self) -> &Effect {
        &self.effect
    }

    /// All words, with spaces between them.
    #[must_use]
    pub fn text(&self) -> &str {
        self.part(0, self.text.len())
    }

    /// The first word.
    #[must_use]
    pub fn verb(&self) -> &str {
        self.part(0, self.ends[0])
    }

    /// The second word; `None` if there is only a verb.
    #[must_use]
    pub fn key(&self) -> Option<&str> {
        let has_key = self.ends[0] < self.text.len();
        has_key.then(|| self.part(self.ends[0] + 1, self.ends[1]))
    }

    /// The third word, which is empty if there is none.
    #[must_use]
    pub fn value(&self) -> &str {
        self.part(self.ends[1] + 1, self.ends[2])
    }

    /// The words after the key, each after a space.
    #[must_use]
    pub fn after_key(&self) -> &str {
        self.part(self.ends[1], self.text.len())
    }

    pub(super) fn data(&self) -> Bytes {
        self.text.clone()
    }

    fn part(&self, start: usize, end: usize) -> &str {
        let bytes = self.text.get(start..end).unwrap_or_default();
        str::from_utf8(bytes).expect("the parts of a command are whole words")
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.text())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_with_spaces_stay_whole() {
        let command = Command::new(Effect::Write, &["SET", "my book", "a PXAT 1", "PXAT", "7"]);
        assert_eq!(command.text(), "SET my book a PXAT 1 PXAT 7");
        assert_eq!(command.key(), Some("my book"));
        assert_eq!(command.value(), "a PXAT 1");
    }

    #[test]
    fn an_empty_key_is_not_a_missing_one() {
        let command = Command::new(Effect::Write, &["put", "", ""]);
        assert_eq!((command.key(), command.value()), (Some(""), ""));
        assert_eq!(Command::no_op().key(), None);
    }
}
