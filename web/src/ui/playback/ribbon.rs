//! One bar for the whole cluster: whether it has a leader or is electing one.

use glassraft_base::{Micros, Role};
use glassraft_collections::DynSort as _;
use glassraft_run::{NodeState, TimelineSpan};
use yew::prelude::*;

use crate::session::TimelineWindow;
use crate::ui::widgets::px;

/// The bar up to `end`, around the height `y`. `x` converts times to CSS pixels.
pub(super) fn ribbon(
    past: &TimelineWindow,
    end: Micros,
    (y, height): (f64, f64),
    x: impl Fn(Micros) -> f64,
) -> Html {
    let spans = phases(past, end);
    let ends = spans.iter().skip(1).map(|(since, _)| *since).chain([end]);
    let bars = spans.iter().zip(ends).map(|((since, role), until)| {
        let (from, to) = (x(*since).max(0.0), x(until));
        html! {
            <rect key={*since} class={classes!("span", role.name())} x={px(from)} y={px(y - height / 2.0)}
                width={px((to - from).max(0.0))} height={px(height)} />
        }
    });
    bars.collect()
}

/// The [`cluster_role`], with the times at which it changes.
fn phases(past: &TimelineWindow, end: Micros) -> Vec<(Micros, Role)> {
    let starts = past.lanes.iter().flatten().map(|span| span.since);
    let mut changes: Vec<Micros> = starts.filter(|since| *since < end).collect();
    changes.sort_dyn();
    changes.dedup();
    let mut spans: Vec<(Micros, Role)> = Vec::new();
    for time in changes {
        let lanes = past.lanes.iter();
        let current =
            lanes.filter_map(|lane| lane[..lane.partition_point(|span| span.since <= time)].last());
        let role = cluster_role(&Vec::from_iter(
            current.filter(|span| span.state != NodeState::Removed),
        ));
        if spans.last().is_none_or(|(_, last)| *last != role) {
            spans.push((time, role));
        }
    }
    spans
}

/// A leader counts as long as a majority is in its term, whatever a minority does behind a partition. Otherwise, the
/// highest term decides.
fn cluster_role(nodes: &[&TimelineSpan]) -> Role {
    let running = nodes.iter().filter_map(|span| match span.state {
        NodeState::Up(role) => Some((span.term, role)),
        _ => None,
    });
    let has_majority = |term: u64| {
        let followers = running
            .clone()
            .filter(|node| *node == (term, Role::Follower));
        2 * (followers.count() + 1) > nodes.len()
    };
    if running
        .clone()
        .any(|(term, role)| role == Role::Leader && has_majority(term))
    {
        return Role::Leader;
    }
    match running.max_by_key(|(term, role)| (*term, rank(*role))) {
        Some((_, Role::PreCandidate)) => Role::Candidate,
        Some((_, role)) => role,
        None => Role::Follower,
    }
}

fn rank(role: Role) -> u8 {
    match role {
        Role::Leader => 2,
        Role::Candidate | Role::PreCandidate => 1,
        Role::Follower => 0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_candidate_of_a_higher_term_hides_a_leader_only_without_a_majority() {
        let span = |since, term, role| TimelineSpan {
            since,
            state: NodeState::Up(role),
            term,
        };
        let mut past = TimelineWindow {
            lanes: vec![
                vec![span(0, 1, Role::Leader)],
                vec![
                    span(0, 1, Role::Follower),
                    span(5, 2, Role::Candidate),
                    span(7, 2, Role::Leader),
                ],
            ],
            ..TimelineWindow::default()
        };
        let expected = [(0, Role::Leader), (5, Role::Candidate), (7, Role::Leader)];
        assert_eq!(phases(&past, 9), expected);
        past.lanes
            .push(vec![span(0, 1, Role::Follower), span(6, 2, Role::Follower)]);
        assert_eq!(
            phases(&past, 9),
            [(0, Role::Leader), (6, Role::Candidate), (7, Role::Leader)]
        );
    }
}
