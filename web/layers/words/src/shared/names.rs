//! What sentences name: values, keys and entries.

use glassraft_explanation::narration::Subject;
use glassraft_world::raft_log::{Command, Effect};

use crate::cluster::kubernetes;
use crate::shared::key_labels::{command_label, key_label};
use crate::shared::user_text::{beginning, readable};
use crate::texts::{Phrase, Piece, Voice, common, entries, phrase, whole_paper};

/// The maximum length of a key and of a value in a sentence.
const MAX_KEY_CHARS: usize = 24;

const MAX_VALUE_CHARS: usize = 20;

/// A value as the picture shows it.
pub(crate) fn value(value: &[u8]) -> Piece {
    match value {
        [] => common::empty_value().into(),
        value => Piece::Strong(
            kubernetes::fact(value).unwrap_or_else(|| beginning(value, MAX_VALUE_CHARS)),
        ),
    }
}

/// A name from a student's program, such as the type of a message.
pub(crate) fn code(name: &str) -> Piece {
    Piece::Code(readable(name.as_bytes(), MAX_KEY_CHARS))
}

pub(crate) fn key(key: &[u8]) -> Piece {
    Piece::Code(key_label(key, MAX_KEY_CHARS))
}

/// An entry or a request as a sentence names it: by the value that it writes, unless that is made up.
pub(crate) fn entry(voice: Voice, subject: &Subject) -> Phrase {
    if let Some((index, term)) = subject.place() {
        return phrase!(entries::Placed, index, term);
    }
    let command = || typed(subject);
    match subject {
        Subject::Object(object) => entries::written(voice, Piece::Strong(object.head.name.clone())),
        Subject::Put { value: written, .. } => entries::written(voice, value(written)),
        Subject::Command(of) => match subject.value() {
            None | Some([]) => without_value(subject, of),
            Some(written) => entries::written(voice, value(written)),
        },
        Subject::Empty(term) => entries::first(voice, *term),
        Subject::Delete(of) => entries::deletion(voice, key(of)),
        Subject::Range(of) => phrase!(entries::Read, voice, command = command(), key = key(of)),
        Subject::Txn(of) => phrase!(
            entries::Transaction,
            voice,
            command = command(),
            key = key(of)
        ),
        Subject::Compaction(revision) => {
            phrase!(entries::Compaction, voice, command = command(), revision)
        }
        Subject::Grant(ttl) => phrase!(entries::Grant, voice, command = command(), seconds = ttl),
        Subject::Revoke(lease) => phrase!(
            entries::Revocation,
            voice,
            command = command(),
            lease = lease_id(*lease)
        ),
        Subject::Alarm(is_disarmed) => phrase!(
            entries::Alarm,
            voice,
            command = command(),
            disarmed = is_disarmed
        ),
        Subject::Members => entries::membership(voice).into(),
        Subject::Address => entries::address(voice).into(),
        Subject::Other(_) => command().into(),
    }
}

/// A command of ZooKeeper or Consul that writes no value.
fn without_value(subject: &Subject, command: &Command) -> Phrase {
    match command.effect() {
        Effect::Configuration(new) if new.outgoing.is_empty() => whole_paper::new_entry().into(),
        Effect::Configuration(_) => whole_paper::joint_entry().into(),
        Effect::SessionStart => entries::new_session().into(),
        Effect::SessionEnd => entries::end_of_session().into(),
        Effect::ServerHealth => entries::health(command.key().unwrap_or_default()),
        Effect::Refusal => entries::refusal().into(),
        _ => typed(subject).into(),
    }
}

/// An entry in the terms of Raft.
pub(crate) fn named(subject: &Subject) -> Phrase {
    entry(Voice::Technical, subject)
}

/// An entry in the library.
pub(crate) fn card(subject: &Subject) -> Phrase {
    entry(Voice::Library, subject)
}

/// An entry or a request as a command.
pub(crate) fn typed(subject: &Subject) -> Piece {
    let command = match subject {
        Subject::Empty(_) => return entries::empty().into(),
        Subject::Members => return entries::membership(Voice::Technical).into(),
        Subject::Address => return entries::address(Voice::Technical).into(),
        Subject::Object(object) => return kubernetes::purpose(object).into(),
        Subject::Put { key, .. } => format!("put {}", key_label(key, MAX_KEY_CHARS)),
        Subject::Delete(key) => format!("del {}", key_label(key, MAX_KEY_CHARS)),
        Subject::Range(key) => format!("get {}", key_label(key, MAX_KEY_CHARS)),
        Subject::Txn(key) => format!("txn {}", key_label(key, MAX_KEY_CHARS)),
        Subject::Compaction(revision) => format!("compaction {revision}"),
        Subject::Grant(ttl) => format!("lease grant {ttl}"),
        Subject::Revoke(lease) => format!("lease revoke {}", lease_id(*lease)),
        Subject::Alarm(false) => "alarm".to_owned(),
        Subject::Alarm(true) => "alarm disarm".to_owned(),
        Subject::Other(name) => (*name).to_owned(),
        Subject::Command(command) => command_label(command, MAX_KEY_CHARS),
    };
    Piece::Code(command)
}

/// The identifier of a lease as `etcdctl` prints it.
pub(crate) fn lease_id(lease: i64) -> String {
    format!("{lease:016x}")
}

#[cfg(test)]
mod tests {

    use super::*;

    #[test]
    fn only_an_entry_of_a_table_is_named_by_its_place() {
        let subject = |effect| Subject::Command(Command::new(effect, &["put", "z", "3.4"]));
        let made_up = subject(Effect::MadeUpWrite { index: 3, term: 4 });
        assert_eq!(named(&made_up).text(), "entry 3 of term 4");
        assert_eq!(Phrase::from(typed(&made_up)).text(), "put z 3.4");
        assert_eq!(named(&subject(Effect::Write)).text(), "3.4");
    }
}
