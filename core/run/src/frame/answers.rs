//! What the user's clients have lately asked about single keys, and what they were told.

use std::collections::VecDeque;
use std::rc::Rc;

use bytes::Bytes;
use glassraft_base::etcd_api::{Error, Request, Response};
use glassraft_base::{NodeId, RequestId};
use glassraft_world::{
    Event, EventId, EventKind, Meaning, Outcome, Output, ProgramEvent, SystemKind,
};

use super::exchange::{Asked, Exchange, Failure, Told};
use super::{Frame, NodeFrame};
use crate::systems;

/// The number of requests that a frame remembers.
const MAX_EXCHANGES: usize = 8;

impl Frame {
    /// The user's latest requests about single keys, the oldest first.
    #[must_use]
    pub fn exchanges(&self) -> &VecDeque<Exchange> {
        &self.exchanges.latest
    }

    /// The latest of the user's requests about single keys, unless the user has done something else since.
    #[must_use]
    pub fn current_exchange(&self) -> Option<&Exchange> {
        if !self.exchanges.is_last_action {
            return None;
        }
        self.exchanges().back()
    }

    /// Whether a client at a node has had an answer since the user's last action.
    #[must_use]
    pub fn has_fresh_answer(&self, node: NodeId) -> bool {
        self.exchanges.answered.contains(&node)
    }

    fn note_action(&mut self, is_exchange: bool) {
        let exchanges = Rc::make_mut(&mut self.exchanges);
        exchanges.is_last_action = is_exchange;
        exchanges.answered.clear();
        exchanges.arrivals.clear();
    }

    pub(super) fn note_exchange(&mut self, event: &Event) {
        let is_answer = matches!(
            &event.kind,
            EventKind::Responded { .. }
                | EventKind::Program {
                    event: ProgramEvent::Printed(_),
                    ..
                }
        );
        if is_answer && !self.has_fresh_answer(event.node()) {
            Rc::make_mut(&mut self.exchanges)
                .answered
                .insert(event.node());
        }
        match &event.kind {
            EventKind::Acted { .. } => self.note_action(false),
            EventKind::Requested {
                id,
                node,
                request,
                client: None,
                is_external: false,
            } => self.ask(*id, *node, of_request(request)),
            EventKind::Responded {
                id,
                result,
                unknown,
                ..
            } => self.tell(*id, failure_in_etcd(result), |_| match &**result {
                Ok(Response::Range(range)) => {
                    found(range.kvs.first().map(|pair| pair.value.clone()))
                }
                Ok(_) => Told::Ok,
                Err(error) if *unknown || *error == Error::DeadlineExceeded => Told::NoAnswer,
                Err(error) => Told::Refused(error.to_string()),
            }),
            // Only the user's actions have no cause.
            EventKind::Program {
                id,
                event: ProgramEvent::Started(words),
                ..
            } if event.cause().is_none() => {
                let has_program = |system: &SystemKind| {
                    words.first().is_some_and(|name| {
                        systems::info(*system).programs.contains(&name.as_str())
                    })
                };
                Rc::make_mut(&mut self.exchanges)
                    .programs
                    .extend(systems::all().find(has_program).map(|system| (*id, system)));
            }
            EventKind::Program {
                id,
                node,
                event: step,
            } if let Some(&system) = self.exchanges.programs.get(id) => {
                self.note_step_of_program(system, *id, *node, step);
            }
            _ => {}
        }
    }

    fn note_step_of_program(
        &mut self,
        system: SystemKind,
        id: RequestId,
        node: NodeId,
        step: &ProgramEvent,
    ) {
        match step {
            ProgramEvent::Typed(words) => self.ask(id, node, asked_by_command(system, words)),
            ProgramEvent::Printed(output) => {
                self.tell(id, failure_of_program(output), |asked| {
                    told_by_program(asked, output)
                });
            }
            ProgramEvent::Ended(_) => {
                self.tell(id, None, |_| Told::NoAnswer);
                Rc::make_mut(&mut self.exchanges).programs.remove(&id);
            }
            _ => {}
        }
    }

    fn ask(&mut self, client: RequestId, node: NodeId, request: Option<(Bytes, Asked)>) {
        self.note_action(request.is_some());
        self.note_server(node, node);
        let Some((key, asked)) = request else {
            return;
        };
        let reads = asked == Asked::Read;
        let exchange = Exchange {
            client,
            asked_in: EventId(self.events - 1),
            node,
            before: if reads {
                self.nodes.iter().map(|each| value_at(each, &key)).collect()
            } else {
                Default::default()
            },
            newest: reads.then(|| self.newest_version(&key)).flatten(),
            key,
            asked,
            told: Told::Waiting,
            failure: None,
        };
        let latest = &mut Rc::make_mut(&mut self.exchanges).latest;
        if latest.len() == MAX_EXCHANGES {
            latest.pop_front();
        }
        latest.push_back(exchange);
    }

    fn tell(
        &mut self,
        client: RequestId,
        failure: Option<Failure>,
        answer: impl FnOnce(&Asked) -> Told,
    ) {
        let waits =
            |exchange: &Exchange| exchange.client == client && exchange.told == Told::Waiting;
        let Some(place) = self.exchanges().iter().rposition(waits) else {
            return;
        };
        let exchange = &self.exchanges()[place];
        let mut told = answer(&exchange.asked);
        // A write that overlaps a read does not make it stale.
        if let Told::Value { value, newer } = &mut told
            && let Some((newest, _)) = &exchange.newest
            && value != newest
            && exchange.before.contains(value)
            && exchange.newest == self.newest_version(&exchange.key)
        {
            *newer = self
                .newest_catalog()
                .map(|holder| (holder.node, newest.clone()));
        }
        let ended = &mut Rc::make_mut(&mut self.exchanges).latest[place];
        ended.told = told;
        ended.failure = failure;
    }

    fn newest_version(&self, key: &[u8]) -> Option<(Option<Bytes>, Option<u64>)> {
        let node = self.newest_catalog()?;
        Some((value_at(node, key), self.written_at(node, key)))
    }
}

fn value_at(node: &NodeFrame, key: &[u8]) -> Option<Bytes> {
    node.held(key).map(|value| value.into_owned().into())
}

fn found(value: Option<Bytes>) -> Told {
    Told::Value { value, newer: None }
}

fn failure_in_etcd(result: &Result<Response, Error>) -> Option<Failure> {
    Some(Failure {
        text: result.as_ref().err()?.to_string(),
        is_servers_doubt: false,
    })
}

fn failure_of_program(output: &Output) -> Option<Failure> {
    output.is_failure().then(|| Failure {
        text: output.text.clone(),
        is_servers_doubt: output.meaning == Meaning::Doubt,
    })
}

fn of_request(request: &Request) -> Option<(Bytes, Asked)> {
    Some(match request {
        Request::Put(put) if !put.ignore_value => {
            (put.key.clone(), Asked::Write(put.value.clone()))
        }
        Request::DeleteRange(delete) if delete.range_end.is_empty() => {
            (delete.key.clone(), Asked::Delete)
        }
        Request::Range(range)
            if range.range_end.is_empty()
                && range.revision == 0
                && !range.keys_only
                && !range.count_only =>
        {
            (range.key.clone(), Asked::Read)
        }
        _ => return None,
    })
}

/// The plain writes, reads and deletions of the other systems' clients. Further options could change what an answer means.
#[must_use]
pub fn asked_by_command(system: SystemKind, typed: &[String]) -> Option<(Bytes, Asked)> {
    let words = Vec::from_iter(typed.iter().map(String::as_str));
    let (verb, arguments) = words
        .strip_prefix(&["kv"])
        .unwrap_or(&words)
        .split_first()?;
    let operands = match (system, arguments) {
        (SystemKind::Raft, [_, "--local"]) if *verb == "get" => &arguments[..1],
        (SystemKind::Raft | SystemKind::Redis, _) => arguments,
        (_, ["-stale", "--", rest @ ..] | ["-stale" | "--", rest @ ..]) => rest,
        (SystemKind::Consul, [key, _]) if !key.starts_with('-') => arguments,
        _ if arguments.iter().any(|word| word.starts_with('-')) => return None,
        _ => arguments,
    };
    let bytes = |word: &str| Bytes::from(word.to_owned());
    Some(match (verb.to_lowercase().as_str(), operands) {
        ("put" | "set" | "create", [key, value]) => (bytes(key), Asked::Write(bytes(value))),
        ("get", [key]) => (bytes(key), Asked::Read),
        ("del" | "delete", [key]) => (bytes(key), Asked::Delete),
        _ => return None,
    })
}

/// What the output of a client program's command about a single key means.
#[must_use]
pub fn told_by_program(asked: &Asked, output: &Output) -> Told {
    if let (Asked::Read, Meaning::Found(value)) = (asked, &output.meaning) {
        return found(value.clone().map(Bytes::from));
    }
    match output.outcome {
        None => Told::Waiting,
        Some(Outcome::Done) => Told::Ok,
        Some(Outcome::Refused) => Told::Refused(output.text.clone()),
        Some(Outcome::Unknown) => Told::NoAnswer,
    }
}
