//! How sentences name an entry of a log or a request.

use glassraft_base::Configuration;
use glassraft_base::etcd_api::{AlarmAction, Operation, Request, RequestUnion, TxnRequest};
use glassraft_base::kubernetes::ObjectWrite;
use glassraft_explanation::narration::Subject;
use glassraft_raft::configuration_of;
use glassraft_world::raft_log::LogEntry;

use super::marks::element::is_part_of;

/// So many characters of a value are shown.
const MAX_VALUE_CHARS: usize = 20;

/// Whether a text names this entry, in either voice.
pub(super) fn is_entry(said: &str, entry: &LogEntry) -> bool {
    let text = &*without_key(said, &Subject::of_entry(entry));
    if let Some(command) = entry.as_command() {
        let index = entry.index();
        let term = entry.term();
        // The value of an entry from a table only repeats its place.
        if command.starts_with("put ") && command.ends_with(&format!(" {index}.{term}")) {
            return text.eq_ignore_ascii_case(&format!("entry {index} of term {term}"));
        }
        // An outcome names a configuration with its members.
        if let Some(((name, _), real)) = text.split_once(" {").zip(configuration_of(entry)) {
            return is_command(name, command, term)
                && is_configuration(text[name.len()..].trim_start(), &real);
        }
        return is_command(text, command, term);
    }
    let operation = entry
        .request()
        .and_then(|request| request.operation.as_ref());
    let request = operation.and_then(Operation::request);
    if entry.is_conf_change() {
        let names = ["a membership change", "a change of staff"];
        return names.iter().any(|name| text.eq_ignore_ascii_case(name));
    }
    match (request, operation) {
        (_, Some(Operation::Attributes(_))) => {
            let names = ["a member's address", "an assistant's address"];
            names.iter().any(|name| text.eq_ignore_ascii_case(name))
        }
        (Some(request), _) => is_request(text, &request),
        (None, _) => {
            let term = entry.term();
            let names = [
                format!("the no-op entry of term {term}"),
                format!("the opening card of tenure {term}"),
            ];
            operation.is_none() && names.contains(&text.replacen("The", "the", 1))
        }
    }
}

/// Whether a text such as `{1–3}+{2,4}` names the old and the new voters of a configuration.
pub(super) fn is_configuration(text: &str, real: &Configuration) -> bool {
    let numbers = |half: &str| -> Vec<u8> {
        let parts = half.trim_matches(['{', '}']).split(',');
        let ranges = parts.filter_map(|part| {
            let (first, last) = part.split_once('–').unwrap_or((part, part));
            Some(first.parse::<u8>().ok()?..=last.parse().ok()?)
        });
        ranges.flatten().collect()
    };
    let (old, new) = text.split_once('+').unwrap_or(("", text));
    [(old, &real.outgoing), (new, &real.voters)]
        .iter()
        .all(|(half, voters)| voters.iter().map(|voter| voter.number()).eq(numbers(half)))
}

/// Whether a text names this command of ZooKeeper or Consul: by the value that it writes, or by what it does.
fn is_command(text: &str, command: &str, term: u64) -> bool {
    if let Some((node, _)) = command
        .strip_prefix("register ")
        .and_then(|rest| rest.split_once(" consul serfHealth="))
    {
        return text.eq_ignore_ascii_case(&format!("the record of {node}'s health"));
    }
    let first = format!("no-op entry of term {term}");
    if let Some(key) = text
        .strip_prefix("the deletion of ")
        .or(text.strip_prefix("The deletion of "))
    {
        let (verb, operands) = command.split_once(' ').unwrap_or_default();
        return verb.to_lowercase().starts_with("del")
            && operands
                .split(' ')
                .chain([operands])
                .any(|real| is_part_of(key, real.as_bytes()));
    }
    let text = text.trim_end_matches('…');
    let lower = text.to_lowercase();
    match lower.trim_start_matches("the ").trim_start_matches("a ") {
        "joint configuration" => command.starts_with("members ") && command.contains(" + "),
        "new configuration" => command.starts_with("members ") && !command.contains(" + "),
        "new session" => command.starts_with("createSession "),
        "end of a session" => command.starts_with("closeSession "),
        "rejected request" => command.starts_with("refused: "),
        name if name == first => command == "noop",
        _ => command.contains(text) || is_shortened_command(text, command),
    }
}

/// Whether a text has the verb of a command, the label of its key, and the beginning of its further arguments.
fn is_shortened_command(text: &str, command: &str) -> bool {
    let [shown, real] = [text, command].map(|line| Vec::from_iter(line.splitn(3, ' ')));
    shown.len() == real.len()
        && shown
            .iter()
            .zip(real)
            .enumerate()
            .all(|(place, (part, whole))| {
                if place < 2 {
                    is_part_of(part, whole.as_bytes())
                } else {
                    whole.starts_with(part.split('…').next().unwrap_or(part))
                }
            })
}

/// Whether a text names this request, in either voice.
pub(super) fn is_request(said: &str, request: &Request) -> bool {
    let text = &*without_key(said, &Subject::of_request(request));
    let [technical, library] = match request {
        Request::Put(put) => {
            let value = String::from_utf8_lossy(&put.value);
            let shown: String = value.chars().take(MAX_VALUE_CHARS).collect();
            let sign = if shown == value { "" } else { "…" };
            [format!("{shown}{sign}"), format!("the card {shown}{sign}")]
        }
        Request::DeleteRange(delete) => {
            let key = shown_key(&delete.key, text);
            [
                format!("the deletion of {key}"),
                format!("the removal of {key}"),
            ]
        }
        Request::Range(range) => {
            let key = shown_key(&range.key, text);
            [format!("get {key}"), format!("the card for {key}")]
        }
        // Kubernetes writes an object by a transaction.
        Request::Txn(txn) if let Some(write) = ObjectWrite::of(txn) => {
            let name = write.head.name;
            [name.clone(), format!("the card {name}")]
        }
        Request::Txn(txn) => {
            let key = shown_key(first_key(txn), text);
            [format!("txn {key}"), format!("a transaction on {key}")]
        }
        Request::Compaction(compaction) => {
            let revision = compaction.revision;
            [
                format!("compaction {revision}"),
                format!("the removal of the history before revision {revision}"),
            ]
        }
        Request::Alarm(alarm) if alarm.action == AlarmAction::Deactivate as i32 => {
            ["alarm disarm", "the end of an alarm"].map(str::to_owned)
        }
        Request::Alarm(_) => ["alarm", "an alarm"].map(str::to_owned),
        Request::LeaseGrant(grant) => [
            format!("lease grant {}", grant.ttl),
            format!("a loan for {} seconds", grant.ttl),
        ],
        Request::LeaseRevoke(revoke) => [
            format!("lease revoke {:016x}", revoke.id),
            format!("the end of loan {:016x}", revoke.id),
        ],
        request if request.is_about_members() && !request.is_read() => {
            ["a membership change", "a change of staff"].map(str::to_owned)
        }
        request => [request.label().to_owned(), request.label().to_owned()],
    };
    let capital = |name: &str| name.replacen("the ", "The ", 1).replacen("a ", "A ", 1);
    text == technical || text == library || text == capital(&technical) || text == capital(&library)
}

/// A key as the last word of a text shows it, or else the whole key.
fn shown_key(key: &[u8], text: &str) -> String {
    match text.rsplit(' ').next() {
        Some(label) if is_part_of(label, key) => label.to_owned(),
        _ => String::from_utf8_lossy(key).into_owned(),
    }
}

fn first_key(txn: &TxnRequest) -> &[u8] {
    if let Some(compare) = txn.compare.first() {
        return &compare.key;
    }
    let first = txn.success.iter().chain(&txn.failure).next();
    match first.and_then(|operation| operation.request.as_ref()) {
        Some(RequestUnion::Put(put)) => &put.key,
        Some(RequestUnion::Range(range)) => &range.key,
        Some(RequestUnion::DeleteRange(delete)) => &delete.key,
        _ => &[],
    }
}

/// The label of a key and the value in a name such as “x = 5” or “emma on shelf 5”. For a shelf, the label is the end of its key.
fn key_and_value(name: &str) -> Option<(String, &str)> {
    match name.rsplit_once(" on shelf ") {
        Some((title, number)) => Some((format!("…{number}"), title)),
        None => name
            .split_once(" = ")
            .map(|(key, value)| (key.to_owned(), value)),
    }
}

/// A name without its key, if that is the right one or its end.
pub(super) fn without_key(name: &str, subject: &Subject) -> String {
    let Some((before, value)) = key_and_value(name) else {
        return name.to_owned();
    };
    let (words, key) = before.split_at(before.rfind(' ').map_or(0, |space| space + 1));
    let is_right = subject
        .written_key()
        .is_some_and(|real| is_part_of(key, real));
    if is_right {
        format!("{words}{value}")
    } else {
        name.to_owned()
    }
}

/// The key and the value in a name. With a single key, a caption gives only the value.
pub(super) fn held_value(text: &str) -> (impl Fn(&[u8]) -> bool, &str) {
    let (named, value) = key_and_value(text).unwrap_or(("…".to_owned(), text));
    let is_key = move |key: &[u8]| is_part_of(&named, key);
    (is_key, value)
}
