//! Turns a path of representatives into console lines, in which the nodes keep their names.

use glassraft_base::NodeId;
use glassraft_raft::{Envelope, Input, NodeState};
use glassraft_world::orders::Request;
use glassraft_world::{Setup, SystemKind};

use crate::model::{Gap, Model};
use crate::model_filling::Learner;
use crate::outcome::Way;
use crate::state::{Delayed, State};
use crate::steps::{Part, Steps, Visitor};
use crate::symmetry::Id;

/// Time enough for a sync, a reply and another sync, but not for the sync of a slow disk.
const WAIT: &str = "run 300ms";

/// Looks for the first step to a representative.
struct Finder<'a> {
    model: &'a Model,
    target: &'a State,
    found: Option<(State, Vec<Part>)>,
}

impl Visitor for Finder<'_> {
    const WANTS_PARTS: bool = true;

    fn visit(&mut self, state: &State, parts: &[Part], gaps: &mut Vec<Gap>) {
        match self.model.representative(state) {
            _ if self.found.is_some() => {}
            Ok(kept) => self.found = (kept == Some(*self.target)).then(|| (*state, parts.to_vec())),
            Err(gap) => gaps.push(gap),
        }
    }
}

/// The way from the start through states with these representatives, within a bound on delayed messages.
pub(crate) fn through(path: &[State], messages: u32, learner: &mut Learner) -> Way {
    let mut state = State {
        cluster: learner.start,
        delayed: Delayed::EMPTY,
    };
    let mut steps = Vec::new();
    for target in path {
        let found = learner.complete(|model, gaps| {
            let mut finder = Finder {
                model,
                target,
                found: None,
            };
            let mut possible = Steps::new(model, gaps, &mut finder);
            possible.visit_moves(&state, messages);
            possible.visit_releases(&state, messages);
            finder.found
        });
        let (next, parts) = found.expect("a state has the same steps as its representative");
        state = next;
        steps.push(parts);
    }
    let model = &learner.model;
    let mut writer = Writer {
        model,
        held: Vec::new(),
    };
    Way {
        start: learner.table.clone(),
        steps: (0..steps.len())
            .map(|at| writer.step(&steps[at], &steps[at + 1..]))
            .collect(),
        end: model.look_at(&state.cluster, |nodes, _| {
            nodes.iter().copied().cloned().collect()
        }),
    }
}

struct Writer<'a> {
    model: &'a Model,
    /// The messages that the network holds, oldest first, and once for each copy.
    held: Vec<Id>,
}

impl<'a> Writer<'a> {
    fn envelope(&self, message: Id) -> &'a Envelope {
        self.model.inputs[message]
            .envelope()
            .expect("a message is numbered by its arrival")
    }

    /// The lines of a step: those that prepare its faults, the one that starts it, and those that end the faults.
    fn step(&mut self, parts: &[Part], later: &[Vec<Part>]) -> String {
        let mut lines = Vec::new();
        let mut afterwards = Vec::new();
        let mut cause = None;
        let mut waits = false;
        let mut heals = false;
        for part in parts {
            match *part {
                Part::Released(message) => (cause, waits) = (Some(self.release(message)), true),
                Part::Earlier(message) => {
                    let envelope = self.envelope(message);
                    lines.push(format!("cut {} > {}", envelope.to, envelope.from));
                    cause = hand(envelope);
                    waits = true;
                    heals = true;
                }
                Part::Lost(message) => {
                    // `stand` names the requests that are not lost.
                    let envelope = self.envelope(message);
                    if envelope.is_reply() {
                        lines.push(format!("cut {} > {}", envelope.from, envelope.to));
                        heals = true;
                    }
                }
                Part::Delayed(message) => lines.push(self.hold(message, later)),
                Part::Input { node, input } => {
                    let state = &self.model.nodes[node];
                    let given = &self.model.inputs[input];
                    let transition = self.model.transitions.get([node, input]);
                    waits |= given.envelope().is_some()
                        && transition.is_some_and(|known| known.has_unawaited_write);
                    cause = cause.or_else(|| self.order(state, given, parts));
                    match given {
                        Input::ReceiveAndRestart(message) if message.snapshot().is_some() => {
                            lines.push(format!("kill {} between-writes", state.node));
                            afterwards.push(format!("restart {}", state.node));
                            waits = true;
                        }
                        Input::ReceiveAndRestart(_) => {
                            // The order would wait for the reply, and so for the slow disk.
                            if !waits
                                && let Some(line) = cause.as_mut()
                                && transition
                                    .is_some_and(|known| self.model.sent_in(known).is_empty())
                            {
                                line.push_str(" &");
                                waits = true;
                            }
                            lines.push(format!("disk {} slow", state.node));
                            afterwards.extend([restart(state), usual_disk(state.node)]);
                        }
                        _ => {}
                    }
                }
            }
        }
        lines.extend(cause);
        lines.extend(waits.then(|| WAIT.to_owned()));
        lines.extend(afterwards);
        lines.extend(heals.then(|| "heal".to_owned()));
        lines.join("; ")
    }

    /// The line that gives a node an input other than a message.
    fn order(&self, state: &NodeState, input: &Input, parts: &[Part]) -> Option<String> {
        let node = state.node;
        Some(match *input {
            Input::Stand(term) => {
                let travelling = parts.iter().filter_map(|part| match *part {
                    Part::Delayed(message) | Part::Input { input: message, .. } => {
                        self.model.inputs[message].envelope()
                    }
                    _ => None,
                });
                let asked: Vec<String> = travelling
                    .filter(|message| message.from == node)
                    .map(|request| request.to.to_string())
                    .collect();
                let whom = if asked.is_empty() {
                    "nobody"
                } else {
                    &asked.join(" ")
                };
                format!("stand {node} term {term} asks {whom}")
            }
            Input::ProposeRival => format!("propose {node} rival"),
            Input::Propose => format!("propose {node}"),
            Input::Replicate(to, through) if through == state.last_index() => {
                format!("replicate {node} > {to} once")
            }
            Input::Replicate(to, through) => {
                format!("replicate {node} > {to} through {through} once")
            }
            Input::Reconfigure(voters) => format!("reconfigure {voters} on {node}; {WAIT}"),
            Input::AddMember(member) => format!("member add {member} on {node}"),
            Input::RemoveMember(member) => format!("member remove {member} on {node}"),
            Input::Snapshot(through) => format!("snapshot {node} through {through}"),
            Input::SnapshotAndRestart(through) => {
                format!("snapshot {node} through {through} crash; restart {node}")
            }
            Input::Restart => restart(state),
            Input::Receive(_) | Input::ReceiveAndRestart(_) => return None,
        })
    }

    /// Holds as many copies of a message as the later steps release.
    fn hold(&mut self, message: Id, later: &[Vec<Part>]) -> String {
        let until_next = later
            .iter()
            .flatten()
            .take_while(|part| **part != Part::Delayed(message));
        let copies = until_next
            .filter(|part| **part == Part::Released(message))
            .count()
            .max(1);
        self.held.extend(std::iter::repeat_n(message, copies));
        let Envelope { from, to, .. } = self.envelope(message);
        match copies {
            1 => format!("message next {from} > {to} hold"),
            _ => format!("message next {from} > {to} hold {copies}"),
        }
    }

    /// Releases a message by its rank on its link. The order of those on different links depends on the seed.
    fn release(&mut self, message: Id) -> String {
        let link = |held: Id| (self.envelope(held).from, self.envelope(held).to);
        let older = self.held.iter().take_while(|held| **held != message);
        let (from, to) = link(message);
        let at = older.clone().count();
        let rank = 1 + older.filter(|held| link(**held) == (from, to)).count();
        self.held.remove(at);
        match rank {
            1 => format!("message held {from} > {to} release"),
            _ => format!("message held {from} > {to} {rank} release"),
        }
    }
}

fn restart(state: &NodeState) -> String {
    let node = state.node;
    match state.role {
        Some(_) => format!("kill {node}; restart {node}"),
        None => format!("restart {node}"),
    }
}

fn usual_disk(node: NodeId) -> String {
    let sync = Setup::of_system(SystemKind::Raft).disk.sync;
    format!(
        "disk {node} sync {}ms..{}ms",
        sync.min_us / 1_000,
        sync.max_us / 1_000
    )
}

fn hand(message: &Envelope) -> Option<String> {
    let Request::AppendEntries {
        term,
        prev_log_index,
        prev_log_term,
        entries,
        leader_commit,
    } = message.append_entries()?
    else {
        return None;
    };
    let terms: Vec<String> = entries.iter().map(u64::to_string).collect();
    let log = if term < 10 {
        terms.concat()
    } else {
        format!("[{}]", terms.join(","))
    };
    Some(format!(
        "hand {} AppendEntries from {} term {term} prevLogIndex {prev_log_index} prevLogTerm {prev_log_term} \
         entries {log} leaderCommit {leader_commit}",
        message.to, message.from
    ))
}
