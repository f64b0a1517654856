//! Clients, which send a request to their node and wait for the reply. A client and its node are on the same machine,
//! so this takes no time.

use std::rc::Rc;

use serde::Deserialize;
use serde_json::value::RawValue;
use serde_json::{Value, json};

use crate::base::{NodeId, RequestId};
use crate::world::{
    Environment, Exercise, KeyAccess, Operation, Outcome, ProgramEvent, ProgramHandler,
    ScheduledEvent, World,
};

use super::message::{self, Body};
use super::node::Maelstrom;
use super::state::{Client, ClientTimer};

/// The programs that a client can start.
pub(super) const PROGRAMS: &[&str] = &["client"];

/// What a client prints of an answer that names no request.
const WITHOUT_REQUEST: &str = "this answers no request: it has no in_reply_to";

/// What a read prints if there is no such key.
const NO_VALUE: &str = "none";

impl ProgramHandler<Maelstrom> for Client {
    const NAMES: &'static [&'static str] = PROGRAMS;

    fn start(world: &mut World<Maelstrom>, id: RequestId, node: NodeId, words: Vec<String>) {
        let line = words[1..].to_vec();
        let environment = &mut world.environment;
        environment.emit_program(id, node, ProgramEvent::Started(words.into()));
        let client = Self::new(None, !line.is_empty());
        environment.programs.insert(id, node, client);
        if line.is_empty() {
            environment.prompt(id, node);
        } else {
            world.send_request(id, line);
        }
    }

    fn read_line(world: &mut World<Maelstrom>, id: RequestId, words: Vec<String>) {
        world.send_request(id, words);
    }

    fn interrupt(world: &mut World<Maelstrom>, id: RequestId) {
        Self::end(world, id, 130);
    }

    fn end(world: &mut World<Maelstrom>, id: RequestId, exit: i32) {
        if let Some(program) = world.environment.programs.remove(id) {
            let ended = ProgramEvent::Ended(exit);
            world.environment.emit_program(id, program.node, ended);
        }
    }

    fn hear(environment: &mut Environment<Maelstrom>, id: RequestId, line: Rc<str>) {
        environment.on_reply(id, &line);
    }
}

impl World<Maelstrom> {
    /// Sends the request that the words stand for.
    fn send_request(&mut self, id: RequestId, words: Vec<String>) {
        let environment = &mut self.environment;
        let Some(program) = environment.programs.get_mut(id) else {
            return;
        };
        let (node, client) = (program.node, &mut program.state);
        let body = body(&words);
        client.requests += 1;
        client.waits = body.is_ok();
        client.asked = body
            .as_ref()
            .map_or_else(|_| String::new(), |body| text(&body["type"]));
        client.is_keyless = body.as_ref().is_ok_and(|body| body["key"].is_null());
        let (request, timeout_us) = (client.requests, client.timeout_us);
        environment.emit_program(id, node, ProgramEvent::Typed(words.into()));
        match body {
            Ok(body) => {
                let deadline = ClientTimer {
                    client: id,
                    request,
                };
                environment.schedule_after(timeout_us, ScheduledEvent::Client(deadline));
                let line = message::request(id, node, body, request);
                // A request to a node that is down, or to one with too many, is lost.
                let _was_taken =
                    self.members[node.index()].is_up() && self.send_input(node, line.into());
            }
            Err(error) => environment.end_request(id, error, Outcome::Refused),
        }
    }

    /// Begins the next operation of a client of the workload, which has finished thinking.
    pub(super) fn start_operation(&mut self, number: u32) {
        let nodes = u32::try_from(self.members.len()).unwrap_or(1);
        let Some(next) = self.environment.workload.next_operation(number) else {
            return;
        };
        self.environment.cause = Some(next.cause);
        if next.exercise == Some(Exercise::Broadcast) {
            self.send_topology();
        }
        let environment = &mut self.environment;
        let worker = environment.clients.workers.get(&number).copied();
        let id = worker.unwrap_or_else(|| {
            let id = environment.programs.next_id();
            let place = u8::try_from(number % nodes).unwrap_or(0);
            let node = NodeId::new(place + 1).expect("numbers start at 1");
            let words = ["client".to_owned(), number.to_string()];
            environment.emit_program(id, node, ProgramEvent::Started(words.as_slice().into()));
            let client = Client::new(Some(number), false);
            environment.programs.insert(id, node, client);
            environment.clients.workers.insert(number, id);
            id
        });
        let Some(program) = environment.programs.get_mut(id) else {
            return;
        };
        let client = &mut program.state;
        client.timeout_us = next.timeout_us;
        let known = client.known.take().filter(|_| next.replaces);
        let words = request_of(next, known);
        client.sent.clone_from(&words);
        self.send_request(id, words);
    }

    /// Tells each program its neighbours once, before it has to pass on a broadcast.
    fn send_topology(&mut self) {
        let nodes = u8::try_from(self.members.len()).unwrap_or(1);
        for node in NodeId::first(nodes) {
            let is_up = self.members[node.index()].is_up();
            if is_up && self.environment.clients.has_topology.insert(node) {
                let line = message::topology(node, nodes);
                let _was_taken = self.send_input(node, line.into());
            }
        }
    }
}

impl Environment<Maelstrom> {
    fn prompt(&mut self, id: RequestId, node: NodeId) {
        self.emit_program(id, node, ProgramEvent::Prompted(format!("{node}> ").into()));
    }

    pub(super) fn on_deadline(&mut self, timer: ClientTimer) {
        let program = self.programs.get(timer.client);
        let waits = program
            .is_some_and(|program| program.state.waits && program.state.requests == timer.request);
        if waits {
            let text = "timed out".to_owned();
            self.end_request(timer.client, text, Outcome::Unknown);
        }
    }

    /// Reads a reply. One to a request that is over is shown, and ends nothing.
    fn on_reply(&mut self, id: RequestId, line: &str) {
        #[derive(Deserialize)]
        struct Reply {
            body: Body,
        }
        let Some(program) = self.programs.get(id) else {
            return;
        };
        let (node, client) = (program.node, &program.state);
        let Ok(Reply { mut body }) = serde_json::from_str(line) else {
            return;
        };
        if let Some(identifier) = long_identifier(&body, line) {
            body.fields.insert("id".to_owned(), identifier.into());
        }
        let (text, outcome) = understand(&body, client);
        if client.waits && body.in_reply_to == Some(client.requests) {
            self.end_request(id, text, outcome);
        } else {
            // Without this hint, an author who forgets the field would see the right answer, and then a timeout.
            let text = if client.waits && body.in_reply_to.is_none() {
                WITHOUT_REQUEST.to_owned()
            } else {
                text
            };
            self.emit_output(id, node, text, None);
        }
    }

    /// Ends the request of a client.
    fn end_request(&mut self, id: RequestId, text: String, outcome: Outcome) {
        let Some(program) = self.programs.get_mut(id) else {
            return;
        };
        let (node, client) = (program.node, &mut program.state);
        client.waits = false;
        if outcome == Outcome::Done {
            client.known = match &client.sent[..] {
                [name, key] if name == "read" => value(&text).map(|value| (key.clone(), value)),
                [_, key, .., value] => Some((key.clone(), value.clone())),
                _ => None,
            };
        }
        let (worker, is_single) = (client.worker, client.is_single);
        self.emit_output(id, node, text, Some(outcome));
        if let Some(worker) = worker {
            let answered = self.cause.unwrap_or(crate::world::EventId(0));
            self.end_operation(worker, answered);
        } else if is_single {
            self.programs.remove(id);
            let exit = outcome.is_failure().into();
            self.emit_program(id, node, ProgramEvent::Ended(exit));
        } else {
            self.prompt(id, node);
        }
    }
}

/// The words of a client's next request. It replaces the value that it knows, if there is one.
fn request_of(next: Operation, known: Option<(String, String)>) -> Vec<String> {
    let name = |name: &str| name.to_owned();
    match (next.exercise, next.value) {
        (Some(_), None) => vec![name("read")],
        (Some(Exercise::Echo), Some(value)) => vec![name("echo"), value],
        (Some(Exercise::UniqueIds), Some(_)) => vec![name("generate")],
        (Some(Exercise::Broadcast), Some(value)) => vec![name("broadcast"), value],
        (Some(Exercise::GCounter), Some(_)) => vec![name("add"), name("1")],
        (None, None) => vec![name("read"), next.key],
        (None, Some(value)) => match known {
            Some((key, known)) => vec![name("cas"), key, known, value],
            None => vec![name("write"), next.key, value],
        },
    }
}

/// The error codes that say that the request was not executed. All others leave it open, also those of a program's own.
const DEFINITE: [u64; 9] = [1, 10, 11, 12, 14, 20, 21, 22, 30];

/// The error if there is no such key.
const NO_SUCH_KEY: u64 = 20;

/// The fields with the answers of the workloads. A program may add others to a reply.
const ANSWERS: [&str; 4] = ["value", "messages", "id", "echo"];

/// The replies that only confirm a request.
const CONFIRMATIONS: [&str; 4] = ["write_ok", "cas_ok", "add_ok", "broadcast_ok"];

/// An identifier that is too long for a number of JSON here. Two of them could look the same.
fn long_identifier(body: &Body, line: &str) -> Option<String> {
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

/// What a reply says, and what that means for the request.
fn understand(body: &Body, client: &Client) -> (String, Outcome) {
    if CONFIRMATIONS.contains(&&*body.kind) {
        return ("OK".to_owned(), Outcome::Done);
    }
    let reads = client.asked == "read";
    if body.kind != "error" && reads && !client.is_keyless {
        // JSON libraries leave out a field without a value.
        let read = body.fields.get("value").filter(|value| !value.is_null());
        return (
            read.map_or_else(|| NO_VALUE.to_owned(), text),
            Outcome::Done,
        );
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
            [] => ("OK".to_owned(), Outcome::Done),
            said => (said.join(" "), Outcome::Done),
        };
    }
    let code = body.fields.get("code").and_then(Value::as_u64);
    let outcome = match code {
        Some(NO_SUCH_KEY) if reads => return (NO_VALUE.to_owned(), Outcome::Done),
        Some(code) if DEFINITE.contains(&code) => Outcome::Refused,
        _ => Outcome::Unknown,
    };
    let said = body.fields.get("text").map(text).unwrap_or_default();
    let shown_code = code.map_or_else(String::new, |code| format!(" {code}"));
    (format!("error{shown_code}: {said}"), outcome)
}

/// The request that the words stand for.
pub(super) fn body(words: &[String]) -> Result<Value, String> {
    // A number is one in JSON, too, unless it would change: 007 is a text.
    let value = |word: &String| match word.parse::<i64>() {
        Ok(number) if number.to_string() == *word => json!(number),
        _ => json!(word),
    };
    let words: Vec<&String> = words.iter().collect();
    let name = words.first().map_or("", |name| name.as_str());
    Ok(match (name, &words[..]) {
        ("read", [_]) => json!({"type": "read"}),
        ("read", [_, key]) => json!({"type": "read", "key": value(key)}),
        ("write", [_, key, new]) => {
            json!({"type": "write", "key": value(key), "value": value(new)})
        }
        ("cas", [_, key, from, to]) => {
            json!({"type": "cas", "key": value(key), "from": value(from), "to": value(to)})
        }
        ("echo", [_, text]) => json!({"type": "echo", "echo": value(text)}),
        ("generate", [_]) => json!({"type": "generate"}),
        ("broadcast", [_, number]) => json!({"type": "broadcast", "message": value(number)}),
        ("add", [_, number]) => json!({"type": "add", "delta": value(number)}),
        (text, [_]) if text.starts_with('{') => {
            let body: Value = serde_json::from_str(text).map_err(|error| error.to_string())?;
            if body["type"].is_string() {
                body
            } else {
                return Err("a body needs a type".to_owned());
            }
        }
        _ => return Err(format!("no such request: {name}; `help' lists them")),
    })
}

/// Whether a typed line is a request to a program.
#[must_use]
pub fn is_request(line: &str) -> bool {
    split_line(line).is_ok_and(|words| body(&words).is_ok())
}

/// Whether a client that was started with these words belongs to the workload: then it has a number.
#[must_use]
pub fn is_worker(words: &[String]) -> bool {
    matches!(words, [_, number] if number.parse::<u32>().is_ok())
}

/// Splits a typed line at blanks. A body in JSON is one word.
pub(super) fn split_line(line: &str) -> Result<Vec<String>, String> {
    let line = line.trim();
    if line.starts_with('{') {
        return Ok(vec![line.to_owned()]);
    }
    Ok(line.split_whitespace().map(str::to_owned).collect())
}

/// What a request does with keys.
pub(super) fn operation(words: &[String]) -> Option<KeyAccess> {
    match words {
        [name, key] if name == "read" => Some(KeyAccess::Read(key.clone())),
        [name, key, value] if name == "write" => Some(write(key.clone(), value.clone())),
        [name, key, from, to] if name == "cas" => {
            Some(KeyAccess::Replace(key.clone(), from.clone(), to.clone()))
        }
        [body] => serde_json::from_str(body)
            .ok()
            .and_then(|body| typed_operation(&body)),
        _ => None,
    }
}

/// A write. The checks cannot follow one of a text that a read also prints if there is no value.
fn write(key: String, value: String) -> KeyAccess {
    if value == NO_VALUE {
        KeyAccess::OtherWrite(Some(key))
    } else {
        KeyAccess::Write(key, value)
    }
}

/// What a body in JSON does with keys.
fn typed_operation(body: &Value) -> Option<KeyAccess> {
    let field = |name: &str| body.get(name).filter(|value| !value.is_null()).map(text);
    let key = field("key")?;
    let kind = body["type"].as_str()?;
    // For some programs the text "1" is the key 1, and for others it is not.
    let is_clear = !body["key"].is_string() || key.parse::<i64>().is_err();
    let creates = body["create_if_not_exists"] == true;
    Some(match (kind, field("value"), field("from"), field("to")) {
        ("read", ..) => return is_clear.then_some(KeyAccess::Read(key)),
        ("write", Some(value), ..) if is_clear => write(key, value),
        ("cas", _, Some(from), Some(to)) if is_clear && !creates => {
            KeyAccess::Replace(key, from, to)
        }
        _ => KeyAccess::OtherWrite(Some(key)),
    })
}

/// A value as the console shows it.
pub(super) fn text(value: &Value) -> String {
    value
        .as_str()
        .map_or_else(|| value.to_string(), str::to_owned)
}

/// The value that a read has printed.
pub(super) fn value(text: &str) -> Option<String> {
    (text != NO_VALUE).then(|| text.to_owned())
}
