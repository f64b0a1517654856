//! What the clients of a student's program have asked lately, in a row for each.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use glassraft_base::{Micros, RequestId};
use glassraft_maelstrom::is_worker;
use glassraft_run::Run;
use glassraft_world::{EventId, EventKind, Output, ProgramEvent, SystemKind};

/// The maximum number of rows. Clients without one are left out.
const MAX_ROWS: usize = 3;

/// The maximum number of requests in a row. The oldest are left out.
const MAX_REQUESTS: usize = 200;

/// How long a client makes final reads.
const MAX_FINAL_US: Micros = 15_000_000;

/// The requests of a client, newest first.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientRow {
    /// The client whose requests these are; `None` for all lines that users have typed.
    pub client: Option<RequestId>,
    pub requests: Vec<ClientRequest>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ClientRequest {
    pub event: EventId,
    pub at: Micros,
    pub words: Rc<[String]>,
    /// The time and the output of the response; `None` while the client waits.
    pub answer: Option<(Micros, Rc<Output>)>,
}

impl ClientRow {
    /// The requests between two times. Those of users come first.
    pub(crate) fn between(from: Micros, to: Micros, run: &Run) -> Vec<Self> {
        if run.setup().system != SystemKind::Maelstrom {
            return Vec::new();
        }
        let programs = &run.frame().programs;
        // The only clients of the workload that ever end are those that make the final reads.
        let newest = run.trace().since(EventId(0)).rev();
        let recent = newest.take_while(|(_, event)| event.at + MAX_FINAL_US >= from);
        let started = recent.filter_map(|(_, event)| match &event.kind {
            EventKind::Program {
                id,
                event: ProgramEvent::Started(words),
                ..
            } => is_worker(words).then_some(*id),
            _ => None,
        });
        let workers: BTreeSet<RequestId> = started.collect();
        let is_of_workload = |client: RequestId| {
            let program = programs.get(&client);
            workers.contains(&client) || program.is_some_and(|program| is_worker(&program.words))
        };
        let mut rows = BTreeMap::<Option<RequestId>, Vec<ClientRequest>>::new();
        let mut answers = BTreeMap::new();
        let events = run.trace().since(EventId(0)).rev();
        for (event, known) in events.take_while(|(_, event)| event.at >= from) {
            let EventKind::Program {
                id, event: what, ..
            } = &known.kind
            else {
                continue;
            };
            match what {
                ProgramEvent::Printed(output) if output.outcome.is_some() && known.at <= to => {
                    answers.insert(*id, (known.at, Rc::clone(output)));
                }
                ProgramEvent::Typed(words) => {
                    let answer = answers.remove(id);
                    let row = rows
                        .entry(Some(*id).filter(|id| is_of_workload(*id)))
                        .or_default();
                    if known.at <= to && row.len() < MAX_REQUESTS {
                        row.push(ClientRequest {
                            event,
                            at: known.at,
                            words: Rc::clone(words),
                            answer,
                        });
                    }
                }
                _ => {}
            }
        }
        rows.retain(|_, requests| !requests.is_empty());
        // The newest clients have the highest numbers.
        let left_out = rows.len().saturating_sub(MAX_ROWS);
        let typed = usize::from(rows.contains_key(&None));
        let row = |(client, requests)| Self { client, requests };
        let mut shown: Vec<Self> = rows.into_iter().map(row).collect();
        shown.drain(typed..typed + left_out);
        shown
    }
}
