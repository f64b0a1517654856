//! What clients ask and hear.

use std::collections::BTreeMap;

use glassraft_base::etcd_api::{Error, Response, StreamRequest, StreamResponse};
use glassraft_base::markers::WORKER;
use glassraft_base::{NodeId, RequestId};
use glassraft_run::{Frame, NodeState};
use glassraft_world::{Event, EventKind, Outcome, ProgramEvent, StreamEvent, SystemKind};

use super::items::{Answer, Party, Remark};
use super::payload::{Payload, kept};
use crate::fact::is_timeout;

/// Something that a client asks or hears.
pub(super) struct Exchange {
    pub(super) client: Party,
    /// The node at the other end; `None` if the client gives up by itself, or if the events do not tell which it is.
    pub(super) node: Option<NodeId>,
    pub(super) remark: Remark,
}

/// The requests that wait for their responses. The world limits their number.
#[derive(Default)]
pub(super) struct Clients {
    requests: BTreeMap<RequestId, Party>,
    /// The client programs, each with the node to which it was last redirected.
    programs: BTreeMap<RequestId, Option<NodeId>>,
}

impl Clients {
    /// What a client asks or hears in an event. `frame` is the state after that event.
    pub(super) fn exchange(
        &mut self,
        system: SystemKind,
        event: &Event,
        frame: &Frame,
    ) -> Option<Exchange> {
        let node = event.node();
        let state = frame.node(node).map(|known| known.state);
        let responder = matches!(state, Some(NodeState::Up(_))).then_some(node);
        let (client, other_end, remark) = match &event.kind {
            EventKind::Requested {
                id,
                request,
                client,
                ..
            } if !frame.requests.get(id)?.is_background => {
                let party = client.map_or(Party::User, Party::Worker);
                self.requests.insert(*id, party);
                let asks = Remark::Asks(Payload::of_request(request));
                (party, Some(node), asks)
            }
            EventKind::Responded { id, result, .. } => {
                let gives_up = matches!(
                    **result,
                    Err(Error::DeadlineExceeded | Error::NotProposed | Error::Canceled)
                );
                let hears = Remark::Hears(answer(result));
                let party = self.requests.remove(id)?;
                (party, if gives_up { None } else { responder }, hears)
            }
            // Kubernetes watches everything all the time.
            EventKind::Stream { event: of, .. } if !frame.has_kubernetes() => {
                (Party::User, Some(node), watched(of)?)
            }
            EventKind::Program { id, event: of, .. } => {
                let redirected = self.programs.get(id).copied().flatten();
                let leader =
                    redirected.filter(|to| frame.leader().is_some_and(|own| own.node == *to));
                let (remark, peer) = self.of_program(*id, of, (node, leader.or(responder)))?;
                let party = match &*frame.programs.get(id)?.words {
                    [name, number] if name == WORKER => Party::Worker(number.parse().ok()?),
                    _ => Party::User,
                };
                // The workload of a system with its own clients chooses servers without reporting them.
                let is_known = party == Party::User || system == SystemKind::Maelstrom;
                (party, if is_known { peer } else { None }, remark)
            }
            _ => return None,
        };
        Some(Exchange {
            client,
            node: other_end,
            remark,
        })
    }

    fn of_program(
        &mut self,
        id: RequestId,
        event: &ProgramEvent,
        (node, responder): (NodeId, Option<NodeId>),
    ) -> Option<(Remark, Option<NodeId>)> {
        match event {
            ProgramEvent::Typed(words) => {
                self.programs.insert(id, None);
                Some((Remark::Types(words.clone()), Some(node)))
            }
            ProgramEvent::Printed(output) => {
                let Some(outcome) = output.outcome else {
                    let leader = output.redirection()?;
                    *self.programs.get_mut(&id)? = Some(leader);
                    return Some((Remark::TurnsTo(leader), Some(leader)));
                };
                self.programs.remove(&id)?;
                let line = output.text.lines().next().unwrap_or_default();
                Some(match outcome {
                    Outcome::Unknown => (Remark::Hears(Answer::Unknown), None),
                    Outcome::Done if line.is_empty() => (Remark::Hears(Answer::Ok), responder),
                    _ => {
                        let text = String::from_utf8_lossy(&kept(line.as_bytes())).into();
                        let printed = Answer::Printed(text, outcome == Outcome::Refused);
                        (Remark::Hears(printed), responder)
                    }
                })
            }
            ProgramEvent::Ended(_) => {
                self.programs.remove(&id);
                None
            }
            _ => None,
        }
    }
}

fn answer(result: &Result<Response, Error>) -> Answer {
    match result {
        Ok(Response::Range(range)) => match &range.kvs[..] {
            [] if range.count == 0 => Answer::Value(None),
            [only] if !only.value.is_empty() => Answer::Value(Some(kept(&only.value))),
            _ => Answer::Ok,
        },
        Ok(Response::Txn(txn)) => Answer::Compared(txn.succeeded),
        Ok(_) => Answer::Ok,
        Err(error) if is_timeout(error) => Answer::TimedOut,
        Err(_) => Answer::Failed,
    }
}

/// The beginning of a watch, or the newest value that it reports.
fn watched(event: &StreamEvent) -> Option<Remark> {
    match event {
        StreamEvent::Opened(request) => {
            matches!(**request, StreamRequest::Watch(_)).then_some(Remark::Watches)
        }
        StreamEvent::Received(response) => {
            let StreamResponse::Watch(watch) = &**response else {
                return None;
            };
            let newest = watch.events.last()?.kv.as_ref()?;
            // A deleted key has no version.
            let value = (newest.version > 0).then(|| kept(&newest.value));
            Some(Remark::Hears(Answer::Value(value)))
        }
        _ => None,
    }
}
