//! The goals that are open in a state, each with a test of whether it is reached that does not use the answers.

use glassraft_base::{NodeId, RequestId};
use glassraft_reasons::Question;
use glassraft_run::{Frame, Run};
use glassraft_world::{EventId, EventKind, Outcome, ProgramEvent};

#[derive(Clone, Debug)]
pub(super) enum Goal {
    Leader,
    Commit {
        index: u64,
        term: u64,
    },
    Response(RequestId),
    Value {
        key: Vec<u8>,
        node: NodeId,
        index: u64,
    },
}

impl Goal {
    /// A leader if there is none, the last entry of two logs unless it is committed, a response, and a value that is out of date.
    pub(super) fn open_in(run: &Run) -> Vec<Self> {
        let frame = run.frame();
        let mut entries = Vec::from_iter(frame.nodes.iter().filter_map(|own| {
            let last = own.entry(own.last_index())?;
            (last.index() > frame.max_commit()).then_some((last.term(), last.index()))
        }));
        entries.sort_unstable();
        entries.dedup();
        let entries = entries.into_iter().rev().take(2);
        let programs = frame
            .programs
            .iter()
            .filter(|(_, own)| own.typed.is_some() && own.prompt.is_none());
        let clients = frame.requests.keys().chain(programs.map(|(id, _)| id));
        let mut goals = vec![Self::Leader];
        goals.extend(entries.map(|(term, index)| Self::Commit { index, term }));
        goals.extend(clients.max().copied().map(Self::Response));
        goals.extend(Self::stale_value(frame));
        goals.retain(|goal| !goal.is_reached(run, run.trace().len()));
        goals
    }

    fn stale_value(frame: &Frame) -> Option<Self> {
        let newest = frame.newest_catalog()?;
        let subjects = newest
            .newest_entries()
            .map(glassraft_world::raft_log::Subject::of_entry);
        let mut keys = subjects.filter_map(|subject| subject.written_key().map(<[u8]>::to_vec));
        keys.find_map(|key| {
            let index = frame.written_at(newest, &key)?;
            let mut nodes = frame.nodes.iter();
            let node = nodes
                .find(|own| own.has_catalog() && own.held(&key) != newest.held(&key))?
                .node;
            Some(Self::Value { key, node, index })
        })
    }

    pub(super) fn question(&self) -> Question {
        match self.clone() {
            Self::Leader => Question::Leader,
            Self::Commit { index, term } => Question::Entry {
                index,
                term: Some(term),
            },
            Self::Response(id) => Question::Request(id),
            Self::Value { key, node, .. } => Question::Value {
                key: key.into(),
                node,
            },
        }
    }

    /// Whether the goal holds now. A response counts if it is among the events from `since` on.
    pub(super) fn is_reached(&self, run: &Run, since: u64) -> bool {
        let frame = run.frame();
        match *self {
            Self::Leader => frame.followed_leader().is_some(),
            Self::Commit { index, term } => frame.committed_term(index) == Some(term),
            Self::Value { node, index, .. } => frame.nodes[node.index()].applied_index() >= index,
            Self::Response(client) => {
                run.trace()
                    .since(EventId(since))
                    .any(|(_, event)| match &event.kind {
                        EventKind::Responded { id, result, .. } => *id == client && result.is_ok(),
                        EventKind::Program {
                            id,
                            event: ProgramEvent::Printed(output),
                            ..
                        } => *id == client && output.outcome == Some(Outcome::Done),
                        _ => false,
                    })
            }
        }
    }
}
