//! The controls of time, and the charts of requests.

use glassraft_base::etcd_api::Request;

use glassraft_base::{Micros, RequestId};
use glassraft_console::notation;
use glassraft_run::StepKind;
use glassraft_run::check::ClientOperation;
use glassraft_world::{Action, Meaning, Outcome, Output};

use crate::cluster::captions::actions;
use crate::cluster::programs::violation;
use crate::model::Speed;
use crate::shared::key_labels::key_label;
use crate::shared::user_text::readable;
use crate::texts::numbers::seconds;
use crate::texts::{self, Voice, phrase};

/// The maximum length of a key or value.
const MAX_KEY_CHARS: usize = 32;

/// The name of a size of steps, which go by phases unless there is a kind.
pub fn step_name(kind: Option<StepKind>) -> &'static str {
    match kind {
        None => texts::playback::phase(),
        Some(StepKind::Change) => texts::playback::change(),
        Some(StepKind::Event) => texts::playback::event(),
        Some(StepKind::Message) => texts::playback::message(),
        Some(StepKind::Role) => texts::playback::role(),
        Some(StepKind::Commit) => texts::playback::commit(),
        Some(StepKind::Request) => texts::playback::request(),
    }
}

pub fn speed_name(speed: Speed) -> &'static str {
    match speed {
        Speed::Slowest => texts::playback::slowest_pace(),
        Speed::Slow => texts::playback::slow_pace(),
        Speed::Middle => texts::playback::middle_pace(),
        Speed::Fast => texts::playback::fast_pace(),
        Speed::Fastest => texts::playback::fastest_pace(),
        Speed::Max => texts::playback::full_pace(),
    }
}

/// An action in a few words, as the name of the branch that it starts.
pub fn action_name(action: &Action) -> String {
    let name = match action {
        Action::Crash { node } => texts::branches::crashed(*node),
        Action::Restart { node } => texts::branches::restarted(*node),
        Action::Pause { node } => texts::branches::paused(*node),
        Action::Partition { groups } => return format!("✂ {}", notation::groups(groups)),
        Action::Heal => texts::playback::healed().into(),
        _ => actions::acted(Voice::Technical, action),
    };
    name.text()
}

/// A moment of a chart.
pub fn time(at: Micros) -> String {
    texts::playback::seconds(seconds(at, 3)).text()
}

/// The name of a client in a row of its own. Its messages have it, too.
pub fn client_name(client: Option<RequestId>) -> String {
    client.map_or_else(
        || texts::playback::you().to_owned(),
        |client| texts::playback::client(client.0).text(),
    )
}

/// What a client of a student's program has asked, and heard.
pub fn client_request(words: &[String], answer: Option<&Output>) -> String {
    let request = readable(words.join(" ").as_bytes(), MAX_KEY_CHARS);
    let Some(answer) = answer else {
        return texts::playback::open_request(request).text();
    };
    let text = match answer.outcome {
        Some(Outcome::Refused) => texts::playback::refused_request(request),
        Some(Outcome::Done) if answer.meaning == Meaning::Confirmation => return request,
        Some(Outcome::Done) => {
            let answer = readable(answer.text.as_bytes(), MAX_KEY_CHARS);
            phrase!(texts::playback::AnsweredRequest, request, answer)
        }
        _ => texts::playback::uncertain_request(request),
    };
    text.text()
}

/// A request to a student's program, and its response.
pub fn program_operation(operation: &ClientOperation) -> String {
    phrase!(
        texts::playback::Operation,
        node = operation.node,
        request = violation::request(operation)
    )
    .text()
}

/// A request and its response, as in the console.
pub fn operation(operation: &ClientOperation) -> String {
    let node = operation.node;
    let key = operation
        .key()
        .map_or("txn".to_owned(), |key| key_label(key, MAX_KEY_CHARS));
    let value = |value: &[u8]| readable(value, MAX_KEY_CHARS);
    let appends = operation.appended_text().is_some();
    let request = match &*operation.request {
        Request::Put(put) if appends => format!("append {key} {}", value(&put.value)),
        Request::Put(put) => format!("put {key} {}", value(&put.value)),
        Request::Range(_) => format!("get {key}"),
        Request::DeleteRange(_) => format!("del {key}"),
        _ => key,
    };
    let has_result = appends || matches!(*operation.request, Request::Range(_));
    let text = match (has_result, operation.kvs()) {
        (_, None) => phrase!(texts::playback::UnansweredOperation, node, request),
        (true, Some([])) => {
            phrase!(texts::playback::OperationWithoutResult, node, request)
        }
        (true, Some(kvs)) => {
            let values = texts::list(kvs.iter().map(|kv| value(&kv.value)));
            phrase!(
                texts::playback::OperationWithResult,
                node,
                request,
                result = values
            )
        }
        _ => phrase!(texts::playback::Operation, node, request),
    };
    text.text()
}
