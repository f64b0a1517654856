//! What the reply of a program means to its client.

use std::collections::BTreeSet;

use serde::Deserialize;
use serde_json::value::RawValue;
use serde_json::{Value, json};

use glassraft_base::text::shorten;
use glassraft_world::{Exercise, Meaning, Outcome, Output};

use super::exact_json::{Fields, canonical, needs_quotes};
use super::message::Body;
use super::request::{NO_VALUE, text};
use super::state::Client;

/// The longest part of a malformed reply that a client prints.
const MAX_CHARS: usize = 40;

/// The error codes that say that the request was not executed. All others leave it open, also those of a program's own.
const DEFINITE: [u64; 9] = [1, 10, 11, 12, 14, 20, 21, 22, 30];

/// The error if there is no such key.
const NO_SUCH_KEY: u64 = 20;

/// The errors with which a program refuses a type of request that it does not know.
const NOT_UNDERSTOOD: [u64; 2] = [10, 12];

/// The fields with the answers of the workloads. A program may add others to a reply.
const ANSWERS: [&str; 4] = ["value", "messages", "id", "echo"];

/// The replies that only confirm a request.
const CONFIRMATIONS: [&str; 4] = ["write_ok", "cas_ok", "add_ok", "broadcast_ok"];

/// The exact text of a reply's `id` if it was parsed as a float, as a very long integer is. Rounding could make two such
/// identifiers look the same.
pub(super) fn long_identifier(body: &Body, line: &str) -> Option<String> {
    #[derive(Deserialize)]
    struct Reply<'a> {
        #[serde(borrow)]
        body: Identified<'a>,
    }
    #[derive(Deserialize)]
    struct Identified<'a> {
        #[serde(borrow)]
        id: &'a RawValue,
    }
    body.fields.get("id").filter(|id| id.is_f64())?;
    let reply: Reply<'_> = serde_json::from_str(line).ok()?;
    Some(reply.body.id.get().to_owned())
}

/// Whether a client would print a text just as it prints some other value.
pub(super) fn is_odd_text(value: &Value) -> bool {
    needs_quotes(value) || value == NO_VALUE
}

/// Rewrites an answer that would otherwise be printed like a different one, because the checks see only what is printed.
pub(super) fn disambiguate(
    body: &mut Body,
    line: &str,
    client: &Client,
    written: &BTreeSet<String>,
) {
    let name = match &*client.asked {
        "echo" => "echo",
        "generate" => "id",
        // The clients of sets and counters refuse a text anyway.
        "read" if client.test.is_none_or(|(exercise, _)| exercise.is_none()) => "value",
        _ => return,
    };
    let Some(value) = body.fields.get_mut(name).filter(|value| !value.is_null()) else {
        return;
    };
    let is_expected = client.echoes_text || name == "value" && written.contains(&text(value));
    if is_odd_text(value) && !is_expected {
        *value = value.to_string().into();
    } else if !value.is_string() && name == "id" {
        *value = canonical(Fields::of_body(line).json(name)).into();
    } else if !value.is_string() && client.echoes_text {
        *value = format!("{value} (not a text)").into();
    }
}

/// What a reply says, and what that means for the request.
pub(super) fn understand(body: &Body, client: &Client) -> Output {
    if CONFIRMATIONS.contains(&&*body.kind) {
        return confirmation();
    }
    let reads = client.asked == "read";
    if body.kind != "error" && reads && !client.is_keyless {
        // JSON libraries leave out a field without a value.
        let read = body.fields.get("value").filter(|value| !value.is_null());
        return found(read.map(text));
    }
    if body.kind != "error" {
        let most = if client.is_keyless { ANSWERS.len() } else { 1 };
        let names = match &*client.asked {
            "echo" => &["echo"][..],
            "generate" => &["id"],
            _ => &ANSWERS,
        };
        let mut answers: Vec<&Value> = names
            .iter()
            .filter_map(|name| body.fields.get(*name))
            .take(most)
            .collect();
        if answers.is_empty() {
            let mut others = body.fields.iter().filter(|(name, _)| *name != "msg_id");
            answers.extend(others.next().map(|(_, value)| value));
        }
        let said: Vec<String> = answers
            .iter()
            .map(|value| match value {
                Value::Null => NO_VALUE.to_owned(),
                value => text(value),
            })
            .collect();
        return match &said[..] {
            [] => confirmation(),
            said => Output::response(said.join(" "), Outcome::Done),
        };
    }
    if reads && body.fields.get("code").and_then(Value::as_u64) == Some(NO_SUCH_KEY) {
        return found(None);
    }
    failure(body)
}

/// What the client prints for a successful reply that has no value.
fn confirmation() -> Output {
    Output::response("OK", Outcome::Done).with_meaning(Meaning::Confirmation)
}

/// What the client prints for a value, or for its absence.
fn found(value: Option<String>) -> Output {
    let text = value.as_deref().unwrap_or(NO_VALUE);
    Output::response(text, Outcome::Done).with_meaning(Meaning::Found(value))
}

/// What an error says, and whether its request may have been executed.
fn failure(body: &Body) -> Output {
    let code = body.fields.get("code").and_then(Value::as_u64);
    let outcome = match code {
        Some(code) if DEFINITE.contains(&code) => Outcome::Refused,
        _ => Outcome::Unknown,
    };
    let said = body.fields.get("text").map(text).unwrap_or_default();
    let shown_code = code.map_or_else(String::new, |code| format!(" {code}"));
    let output = Output::response(format!("error{shown_code}: {said}"), outcome);
    if code.is_some_and(|code| NOT_UNDERSTOOD.contains(&code)) {
        return output.with_meaning(Meaning::UnsupportedRequest);
    }
    output
}

/// Whether only a key-value store would end a request of this type in this way. A counter answers `read` too, but it
/// never misses a key, and it does not understand writes.
pub(super) fn reveals_store(asked: &str, outcome: Outcome, meaning: &Meaning) -> bool {
    match (asked, outcome) {
        ("read", Outcome::Done) => *meaning == Meaning::Found(None),
        ("write" | "cas", Outcome::Done) => true,
        ("write" | "cas", Outcome::Refused) => *meaning != Meaning::UnsupportedRequest,
        _ => false,
    }
}

/// The field of a reply with the answer.
struct Answer {
    name: &'static str,
    /// What the field has to be, in words.
    shape: &'static str,
    fits: fn(&Value) -> bool,
}

impl Answer {
    /// The field that answers a request; `None` if the reply only confirms the request.
    fn to(asked: &str, exercise: Option<Exercise>) -> Option<Self> {
        // Go writes an empty list as null, and Maelstrom takes it.
        let is_list = |value: &Value| value.is_array() || value.is_null();
        let (name, shape, fits): (_, _, fn(&Value) -> bool) = match (asked, exercise) {
            ("echo", _) => ("echo", "", |_| true),
            ("generate", _) => ("id", "", |_| true),
            ("read", Some(Exercise::Broadcast)) => ("messages", "a list", is_list),
            ("read", Some(Exercise::GSet)) => ("value", "a list", is_list),
            ("read", Some(_)) => ("value", "a whole number", Value::is_i64),
            ("read", None) => ("value", "", |_| true),
            ("send", _) => ("offset", "a whole number", Value::is_i64),
            ("poll", _) => (
                "msgs",
                "an object with lists of [offset, message]",
                are_messages,
            ),
            ("list_committed_offsets", _) => ("offsets", "an object with offsets", |value| {
                value
                    .as_object()
                    .is_some_and(|map| map.values().all(Value::is_i64))
            }),
            ("txn", _) => ("txn", "a list of [operation, key, value]", |value| {
                has_tuples(value, 3, Value::is_string)
            }),
            _ => return None,
        };
        Some(Self { name, shape, fits })
    }
}

fn are_messages(value: &Value) -> bool {
    let is_log = |log: &Value| log.is_null() || has_tuples(log, 2, Value::is_i64);
    value
        .as_object()
        .is_some_and(|logs| logs.values().all(is_log))
}

/// Whether a value is a list of lists of this length, whose first items fit.
fn has_tuples(value: &Value, length: usize, first_fits: fn(&Value) -> bool) -> bool {
    let is_tuple = |item: &Value| {
        item.as_array()
            .is_some_and(|parts| parts.len() == length && first_fits(&parts[0]))
    };
    value
        .as_array()
        .is_some_and(|items| items.iter().all(is_tuple))
}

/// What a reply says to a client that knows which field it waits for. As in Maelstrom, a malformed one leaves the
/// outcome open.
pub(super) fn examine(body: &Body, client: &Client) -> Output {
    let exercise = client.test.and_then(|(exercise, _)| exercise);
    let is_strict = client.test.is_some_and(|(_, options)| options.is_strict);
    let has_fields = [
        "send",
        "poll",
        "commit_offsets",
        "list_committed_offsets",
        "txn",
    ];
    let is_known = is_strict || exercise.is_some() || has_fields.contains(&&*client.asked);
    if body.kind == "error" && exercise.is_some() {
        // A `lin-kv` client accepts "no such key" as a result. The other workloads count it as a failure.
        return failure(body);
    }
    if body.kind == "error" || !is_known {
        return understand(body, client);
    }
    let answer = Answer::to(&client.asked, exercise);
    let name = answer.as_ref().map_or("", |field| field.name);
    let kind = shorten(&body.kind, MAX_CHARS);
    let expected = format!("{}_ok", client.asked);
    let mut others = body
        .fields
        .keys()
        .filter(|field| ![name, "msg_id"].contains(&field.as_str()));
    let mistake = match (&answer, body.fields.get(name), others.next()) {
        _ if is_strict && kind != expected => format!("its type is {kind}, and not {expected}"),
        (_, _, Some(other)) if is_strict => {
            format!(
                "Maelstrom allows no field {} in {kind}",
                shorten(other, MAX_CHARS)
            )
        }
        (None, ..) => return confirmation(),
        (Some(_), None, _) => format!("{kind} has no field {name}"),
        (Some(field), Some(value), _) if !(field.fits)(value) => {
            let found = shorten(&value.to_string(), MAX_CHARS);
            format!("{name} in {kind} is {found}, and not {}", field.shape)
        }
        (Some(field), Some(Value::Null), _) if !field.shape.is_empty() => {
            return found(Some(json!([]).to_string()));
        }
        (Some(_), Some(Value::Null), _) => return found(None),
        (Some(_), Some(value), _) => return found(Some(text(value))),
    };
    Output::response(format!("malformed reply: {mistake}"), Outcome::Unknown)
        .with_meaning(Meaning::MalformedReply)
}
