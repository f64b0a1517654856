//! Carries out a forecast in the real run. It judges by frames and events alone, and uses no function of `glassraft_reasons` for that.

use glassraft_base::{Micros, NodeId, RequestId, Role};
use glassraft_reasons::{Answer, Ending, Forecast, MAX_FORECAST_US, Question};
use glassraft_run::{Frame, NodeState, Run};
use glassraft_world::{Event, EventId, EventKind, NodeEvent, Outcome, ProgramEvent};

/// How long a run goes on after an entry is said to be lost, to see whether it is committed after all.
const AFTERMATH_US: Micros = 10_000_000;

/// Makes the repairs of a forecast, and waits for what it says.
pub(super) fn carry_out(mut run: Run, answer: &Answer, forecast: &Forecast) -> Result<(), String> {
    let before = run.frame().clone();
    let start = EventId(run.trace().len());
    let last_us = run.now() + MAX_FORECAST_US;
    for action in forecast.actions() {
        run.act(action.clone())
            .map_err(|error| format!("{action:?} is refused: {error}"))?;
    }
    let mut trial = Trial {
        run,
        before,
        start,
        last_us,
        answer,
    };
    trial
        .happens(forecast)
        .then_some(())
        .ok_or("that does not happen".to_owned())
}

struct Trial<'a> {
    run: Run,
    before: Frame,
    start: EventId,
    last_us: Micros,
    answer: &'a Answer,
}

/// What a client has been told.
#[derive(PartialEq)]
enum Told {
    Success,
    Failure,
}

impl Trial<'_> {
    fn happens(&mut self, forecast: &Forecast) -> bool {
        let ending = forecast.ending;
        let node = |frame: &Frame, id: NodeId| frame.nodes[id.index()].clone();
        match ending {
            Ending::Leads(id) if self.answer.question != Question::Leader => {
                self.until(|frame| node(frame, id).role() == Some(Role::Leader))
            }
            Ending::Leads(id) => self.until(|frame| is_followed(frame, id)),
            Ending::IsPrimary(id) => {
                self.until(|frame| node(frame, id).state == NodeState::Up(Role::Leader))
            }
            Ending::Follows { node: id, leader } => {
                self.first_event(|event| match event.kind {
                    EventKind::Node {
                        node: own,
                        event: NodeEvent::Became { leader: known, .. },
                    } if own == id => known,
                    _ => None,
                }) == Some(leader)
            }
            Ending::Votes { voter, candidate } => {
                self.first_event(|event| match event.kind {
                    EventKind::Node {
                        node: own,
                        event:
                            NodeEvent::Voted {
                                candidate: chosen, ..
                            },
                    } if own == voter => Some(chosen),
                    _ => None,
                }) == Some(candidate)
            }
            Ending::Committed(index) => {
                let term = self.term_at(index);
                self.until(|frame| is_committed(frame, index, term))
                    && self.run.now() + MAX_FORECAST_US == self.last_us + forecast.took_us
            }
            Ending::Lost(index) => self.is_lost(index, self.term_at(index)),
            Ending::Overwritten => {
                let index = self.answer.entries[0].1;
                let term = self.term_at(index);
                self.until(|frame| {
                    frame.nodes.iter().all(|own| {
                        own.state == NodeState::Removed
                            || own.entry(index).is_none_or(|it| it.term() != term)
                    })
                })
            }
            Ending::CatchesUp(id) | Ending::Erased(id) => self.changes_value(id, ending),
            Ending::Response => self.told() == Some(Told::Success),
            Ending::Error | Ending::NoAnswer => self.told() == Some(Told::Failure),
            Ending::CommittedUnanswered | Ending::LostUnanswered => {
                self.is_unanswered(ending == Ending::CommittedUnanswered)
            }
        }
    }

    /// Steps on until a condition holds, and returns whether it has in time.
    fn until(&mut self, holds: impl Fn(&Frame) -> bool) -> bool {
        while !holds(self.run.frame()) {
            if self.run.step_until(self.last_us).is_none() {
                return false;
            }
        }
        true
    }

    fn first_event<T>(&mut self, find: impl Fn(&Event) -> Option<T>) -> Option<T> {
        let mut next = self.start;
        loop {
            if let Some(found) = self
                .run
                .trace()
                .since(next)
                .find_map(|(_, event)| find(event))
            {
                return Some(found);
            }
            next = self.run.step_until(self.last_us)?;
        }
    }

    /// The term of the entry that the answer outlines at an index.
    fn term_at(&self, index: u64) -> u64 {
        let (holder, _) = self
            .answer
            .entries
            .iter()
            .find(|(_, own)| *own == index)
            .expect("the entry is outlined");
        self.before.nodes[holder.index()]
            .entry(index)
            .expect("the node has it")
            .term()
    }

    /// Whether a log without the entry commits beyond it or in a later term, and the entry is still not committed a while later.
    fn is_lost(&mut self, index: u64, term: u64) -> bool {
        let is_overruled = self.until(|frame| {
            frame.nodes.iter().any(|own| {
                own.term > term
                    && own.role().is_some()
                    && own.term_at(index) != Some(term)
                    && own.leader.is_some()
            })
        });
        self.last_us += AFTERMATH_US;
        is_overruled && !self.until(|frame| is_committed(frame, index, term))
    }

    fn changes_value(&mut self, id: NodeId, ending: Ending) -> bool {
        let Question::Value { key, .. } = &self.answer.question else {
            return false;
        };
        let value = |frame: &Frame, own: NodeId| {
            frame.nodes[own.index()].held(key).map(|held| held.to_vec())
        };
        if let Some(&(_, index)) = self.answer.entries.first() {
            return self.until(|frame| frame.nodes[id.index()].applied_index() >= index);
        }
        let earlier = value(&self.before, id);
        self.until(|frame| {
            let own = value(frame, id);
            let is_shared = frame.nodes[id.index()]
                .leader
                .is_some_and(|primary| primary != id && value(frame, primary) == own);
            is_shared && (own != earlier || ending != Ending::Erased(id))
        })
    }

    fn client(&self) -> RequestId {
        let Question::Request(sent_in) = self.answer.question else {
            panic!("only a request has a client");
        };
        match self.run.trace().get(sent_in).unwrap().kind {
            EventKind::Requested { id, .. } | EventKind::Program { id, .. } => id,
            _ => panic!("only a client sends a request"),
        }
    }

    fn told(&mut self) -> Option<Told> {
        let client = self.client();
        let told = |is_success| {
            if is_success {
                Told::Success
            } else {
                Told::Failure
            }
        };
        self.first_event(|event| match &event.kind {
            EventKind::Responded { id, result, .. } if *id == client => Some(told(result.is_ok())),
            EventKind::Program {
                id, event: step, ..
            } if *id == client => match step {
                // A read of a key that does not exist has its response, although some programs print it as an error.
                ProgramEvent::Printed(output) => output
                    .outcome
                    .map(|outcome| told(outcome == Outcome::Done || is_missing_key(&output.text))),
                ProgramEvent::Ended(_) => Some(Told::Failure),
                _ => None,
            },
            _ => None,
        })
    }

    /// Whether the client fails, and its value is committed or not. Only the user's writes tell by their values which entries are theirs.
    fn is_unanswered(&mut self, is_expected: bool) -> bool {
        let exchange = self
            .before
            .exchanges()
            .iter()
            .rfind(|it| it.client == self.client())
            .cloned();
        if self.told() != Some(Told::Failure) {
            return false;
        }
        let Some((key, glassraft_run::Asked::Write(value))) = exchange.map(|it| (it.key, it.asked))
        else {
            return true;
        };
        is_expected
            == self.until(|frame| {
                frame.nodes.iter().any(|own| {
                    let mut committed = own
                        .newest_entries()
                        .filter(|entry| entry.index() <= own.commit);
                    committed.any(|entry| {
                        let subject = glassraft_world::raft_log::Subject::of_entry(entry);
                        subject.written_key() == Some(&key) && subject.value() == Some(&value)
                    })
                })
            })
    }
}

fn is_missing_key(text: &str) -> bool {
    text.contains("No key exists") || text.contains("Node does not exist")
}

fn is_committed(frame: &Frame, index: u64, term: u64) -> bool {
    let mut nodes = frame.nodes.iter();
    nodes.any(|own| {
        own.commit >= index && own.entry(index).is_some_and(|entry| entry.term() == term)
    }) || !frame.has_broken_assumptions() && frame.committed_term(index) == Some(term)
}

/// Whether a node leads, and a majority of its voters runs and knows that.
fn is_followed(frame: &Frame, leader: NodeId) -> bool {
    let Some(own) = frame
        .node(leader)
        .filter(|own| own.state == NodeState::Up(Role::Leader))
    else {
        return false;
    };
    let voters = &own.configuration.voters;
    let follows = |voter: &&NodeId| {
        frame
            .node(**voter)
            .is_some_and(|it| it.node == leader || it.leader == Some(leader) && it.term == own.term)
    };
    2 * voters.iter().filter(follows).count() > voters.len()
}
