//! Sorts the events of a test into the slices of their lanes.

use glassraft_diagnosis::{Event, Index, LaneState, Request, Term, Test, What};

use super::chart::{Lane, Mark, Overview, Period, Target, Weight};
use super::clock::Clock;
use super::periods::{open_handlers, unreachable};
use crate::moment::Role;
use crate::steps::Steps;

/// The fewest and the most slices.
const MIN_SLICES: usize = 10;
const MAX_SLICES: usize = 1_000;

/// The overview with about so many slices.
pub(crate) fn overview(test: &Test, steps: &Steps, room: usize) -> Overview {
    let slices = room.clamp(MIN_SLICES, MAX_SLICES);
    let clock = Clock::new(test, slices);
    let periods = unreachable(test, steps, &clock)
        .into_iter()
        .zip(open_handlers(test, &clock));
    let mut drafts: Vec<Draft> = periods.map(Draft::new).collect();
    let mut ends = Vec::new();
    let mut previous = test.line;
    let mut committed = 0;
    for (at, (event, lane_state)) in test.course().enumerate() {
        let slice = clock.slice(at);
        let line = event.line;
        let draft = &mut drafts[event.node];
        ends.resize(slice, previous);
        previous = line;
        let is_marked = mark(&mut draft.lane, test, event, slice, &mut committed);
        let weight = if draft.stand(lane_state, slice, line) || draft.begins_period(line) {
            Weight::Change
        } else if is_marked {
            Weight::Marked
        } else if steps.lines.binary_search(&line).is_ok() {
            Weight::Step
        } else {
            Weight::Skipped
        };
        draft.offer(Target {
            slice,
            line,
            weight,
        });
    }
    ends.resize(slices, previous);
    Overview {
        duration_us: clock.duration_us(),
        ends,
        lanes: drafts.into_iter().map(|draft| draft.lane).collect(),
    }
}

/// A lane that is being built, with the latest role and term of its node.
struct Draft {
    lane: Lane,
    role: Option<Role>,
    term: Option<Term>,
}

impl Draft {
    fn new((unreachable, open_handlers): (Vec<Period>, Vec<Period>)) -> Self {
        let lane = Lane {
            unreachable,
            open_handlers,
            ..Lane::default()
        };
        Self {
            lane,
            role: None,
            term: None,
        }
    }

    /// Records the node's role and term, and returns whether either has changed.
    fn stand(&mut self, lane_state: LaneState, slice: usize, line: u32) -> bool {
        let role = Role::of(lane_state.role, lane_state.is_down);
        let is_new_role = self.role.replace(role) != Some(role);
        if is_new_role {
            self.enter(role, slice);
        }
        let entered = lane_state
            .term
            .filter(|term| !lane_state.is_down && self.term != Some(*term));
        if let Some(value) = entered {
            // The term with which a node starts says nothing.
            if value > 0 || !self.lane.terms.is_empty() {
                put(&mut self.lane.terms, Mark { slice, line, value });
            }
            self.term = entered;
        }
        is_new_role || entered.is_some()
    }

    /// Records that the node takes a role. If a higher role has begun in the same slice, that one keeps the slice.
    fn enter(&mut self, role: Role, slice: usize) {
        let rank = |of: Role| (of == Role::Leader, of == Role::Candidate);
        let roles = &mut self.lane.roles;
        roles.pop_if(|(from, _)| *from > slice);
        roles.pop_if(|(from, old)| *from == slice && rank(*old) <= rank(role));
        let is_taken = roles.last().is_some_and(|(from, _)| *from == slice);
        roles.push((slice + usize::from(is_taken), role));
    }

    fn begins_period(&self, line: u32) -> bool {
        let kinds = [&self.lane.unreachable, &self.lane.open_handlers];
        kinds
            .iter()
            .any(|all| all.binary_search_by_key(&line, |it| it.line).is_ok())
    }

    fn offer(&mut self, new: Target) {
        let targets = &mut self.lane.targets;
        targets.pop_if(|old| old.slice == new.slice && old.weight < new.weight);
        if targets.last().is_none_or(|old| old.slice < new.slice) {
            targets.push(new);
        }
    }
}

/// Adds the event's mark to the lane, and returns whether it has one. `committed` is the highest leaderCommit so far.
fn mark(lane: &mut Lane, test: &Test, event: &Event, slice: usize, committed: &mut Index) -> bool {
    let (marks, value) = match event.what {
        What::Crash => (&mut lane.crashes, 0),
        What::Apply { index, .. } | What::Snapshot { index } => (&mut lane.applies, index),
        What::Reply { reply, .. } if reply.is_accepted == Some(false) => (&mut lane.rejections, 0),
        What::Send { call } => match test.calls[call].request {
            Request::Append {
                leader_commit: Some(index),
                ..
            } if index > *committed => {
                *committed = index;
                (&mut lane.commits, index)
            }
            _ => return false,
        },
        _ => return false,
    };
    let line = event.line;
    put(marks, Mark { slice, line, value });
    true
}

fn put(marks: &mut Vec<Mark>, new: Mark) {
    marks.pop_if(|old| old.slice == new.slice);
    marks.push(new);
}
