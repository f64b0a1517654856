//! One bar for the whole cluster, as in Figure 5 of the paper: each term begins with an election, and may then have a leader.

use std::ops::Range;

use glassraft_base::{Micros, NodeId, Role};
use glassraft_run::{NodeState, TimelineSpan};
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::session::TimelineWindow;
use crate::texts::{self, Voice, phrase};
use crate::ui::shared::widgets::{px, text_em};
use crate::words;

/// What the cluster does in a term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    Led(NodeId),
    /// The leader is paused, and has not been challenged yet.
    Paused(NodeId),
    Electing,
    Leaderless,
}

/// How the terms are named.
#[derive(Clone, Copy)]
pub(super) struct Naming<'a> {
    pub(super) voice: Voice,
    pub(super) system: SystemKind,
    pub(super) font: f64,
    /// The parts of the bar that symbols cover, from left to right, in CSS pixels.
    pub(super) covered: &'a [Range<f64>],
}

impl Naming<'_> {
    /// The widest stretch within a part of the bar that no symbol covers.
    fn room_in(self, part: Range<f64>) -> Range<f64> {
        let starts = [part.start].into_iter();
        let starts = starts.chain(self.covered.iter().map(|symbol| symbol.end));
        let ends = self.covered.iter().map(|symbol| symbol.start);
        starts
            .zip(ends.chain([part.end]))
            .map(|(start, end)| start.max(part.start)..end.min(part.end))
            .max_by(|one, other| (one.end - one.start).total_cmp(&(other.end - other.start)))
            .unwrap_or(part)
    }

    /// The fullest name of a phase that has room. `has_leader` is whether its term has one at any time.
    fn name(self, (term, phase): (u64, Phase), has_leader: bool, width: f64) -> Option<String> {
        let long = words::views::term(self.voice, self.system, term);
        let short = words::views::short_term_in(self.system, term).unwrap_or_default();
        let both = |term: &str, leader: &str| phrase!(texts::playback::TermOf, term, leader).text();
        let none = if self.system == SystemKind::Redis {
            texts::playback::no_primary()
        } else {
            texts::playback::no_leader()
        };
        let names = match phase {
            Phase::Led(leader) if term == 0 || short.is_empty() => vec![leader.to_string()],
            Phase::Led(leader) => vec![
                both(&long, &leader.to_string()),
                both(&short, &leader.to_string()),
                leader.to_string(),
            ],
            // A student's program need not have leaders.
            _ if term == 0 && self.system == SystemKind::Maelstrom => Vec::new(),
            Phase::Paused(leader) => vec![texts::playback::paused(leader).text()],
            _ if term == 0 || short.is_empty() || has_leader => vec![none.to_owned()],
            _ => vec![both(&long, none), both(&short, none), short],
        };
        names
            .into_iter()
            .find(|name| (text_em(name) + 0.4) * self.font <= width)
    }
}

/// The bar up to `end`, around the height `y`, and the names on it. `x` converts times to CSS pixels.
pub(super) fn ribbon(
    system: SystemKind,
    past: &TimelineWindow,
    end: Micros,
    (y, height): (f64, f64),
    naming: Option<Naming<'_>>,
    x: &dyn Fn(Micros) -> f64,
) -> Html {
    let spans = phases(system, past, end);
    let ends = spans.iter().skip(1).map(|(since, _)| *since).chain([end]);
    let bars = spans.iter().zip(ends).map(|(&(since, (term, phase)), until)| {
        let from = x(since).max(0.0);
        let width = (x(until) - from).max(0.0);
        let class = match phase {
            Phase::Led(_) => format!("term-{}", term % 8),
            Phase::Electing => "electing".to_owned(),
            Phase::Paused(_) | Phase::Leaderless => "leaderless".to_owned(),
        };
        let label = naming.filter(|it| width > it.font).and_then(|it| {
            // The leader of the oldest term may have left the timeline.
            let has_leader = past.lanes.iter().filter_map(|lane| lane.first()).any(|oldest| term <= oldest.term) || was_led(past, term);
            let room = it.room_in(from..from + width);
            let name = it.name((term, phase), has_leader, room.end - room.start)?;
            Some((name, room.start.midpoint(room.end), it.font))
        });
        html! {
            <g key={since} {class}>
                <rect class="box" x={px(from)} y={px(y - height / 2.0)} width={px(width)} height={px(height)} rx="4" />
                if let Some((name, middle, font)) = label {
                    <text x={px(middle.round())} y={px(y)} dy="0.35em" font-size={px(font)}>{ name }</text>
                }
            </g>
        }
    });
    html! { <g class="ribbon" data-testid="ribbon">{ for bars }</g> }
}

fn was_led(past: &TimelineWindow, term: u64) -> bool {
    let mut spans = past.lanes.iter().flatten();
    spans.any(|span| (span.term, span.state) == (term, NodeState::Up(Role::Leader)))
}

/// The [`cluster_phase`], with the times at which it changes.
fn phases(system: SystemKind, past: &TimelineWindow, end: Micros) -> Vec<(Micros, (u64, Phase))> {
    let starts = past.lanes.iter().flatten().map(|span| span.since);
    let mut changes: Vec<Micros> = starts.filter(|since| *since < end).collect();
    changes.sort();
    changes.dedup();
    let mut spans = Vec::new();
    for time in changes {
        let lanes = NodeId::first(u8::try_from(past.lanes.len()).unwrap_or(0)).zip(&past.lanes);
        let current = lanes.filter_map(|(node, lane)| {
            Some((
                node,
                lane[..lane.partition_point(|span| span.since <= time)].last()?,
            ))
        });
        let phase = cluster_phase(
            system,
            &Vec::from_iter(current.filter(|(_, span)| span.state != NodeState::Removed)),
        );
        if spans.last().is_none_or(|(_, last)| *last != phase) {
            spans.push((time, phase));
        }
    }
    spans
}

/// A leader counts as long as a majority is in its term, whatever a minority does behind a partition. Otherwise, the
/// highest term decides.
fn cluster_phase(system: SystemKind, nodes: &[(NodeId, &TimelineSpan)]) -> (u64, Phase) {
    let running = nodes.iter().filter_map(|(node, span)| match span.state {
        NodeState::Up(role) => Some((span.term, role, *node)),
        _ => None,
    });
    // Consul's voters may be a minority of its nodes, and a leader that loses their majority soon steps down.
    let has_majority = |of: u64| {
        system == SystemKind::Consul
            || 2 * running.clone().filter(|(term, ..)| *term == of).count() > nodes.len()
    };
    let deciding = running.clone().max_by_key(|&(term, role, _)| {
        (role == Role::Leader && has_majority(term), term, rank(role))
    });
    let paused = nodes
        .iter()
        .filter(|(_, span)| span.state == NodeState::Paused(Role::Leader));
    let newest = paused.map(|(node, span)| (span.term, *node)).max();
    if let Some((term, node)) =
        newest.filter(|(own, _)| deciding.is_none_or(|(term, ..)| term <= *own))
    {
        return (term, Phase::Paused(node));
    }
    match deciding {
        Some((term, Role::Leader, node)) => (term, Phase::Led(node)),
        Some((term, Role::Candidate | Role::PreCandidate, _)) => (term, Phase::Electing),
        Some((term, Role::Follower, _)) => (term, Phase::Leaderless),
        None => (0, Phase::Leaderless),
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
        let led = |term, leader| (term, Phase::Led(NodeId::new(leader).unwrap()));
        let expected = |election| {
            [
                (0, led(1, 1)),
                (election, (2, Phase::Electing)),
                (7, led(2, 2)),
            ]
        };
        assert_eq!(phases(SystemKind::Etcd, &past, 9), expected(5));
        assert_eq!(
            phases(SystemKind::Consul, &past, 9),
            [(0, led(1, 1)), (7, led(2, 2))]
        );
        past.lanes
            .push(vec![span(0, 1, Role::Follower), span(6, 2, Role::Follower)]);
        assert_eq!(phases(SystemKind::Etcd, &past, 9), expected(6));
    }

    #[test]
    fn only_a_term_that_never_had_a_leader_is_named_as_one_without() {
        let naming = Naming {
            voice: Voice::Technical,
            system: SystemKind::Etcd,
            font: 10.0,
            covered: &[],
        };
        let name = |phase, has_leader, width| naming.name((3, phase), has_leader, width).unwrap();
        let led = Phase::Led(NodeId::new(2).unwrap());
        assert_eq!(
            [200.0, 40.0, 20.0].map(|width| name(led, true, width)),
            ["term 3: n2", "t3: n2", "n2"]
        );
        assert_eq!(name(Phase::Electing, false, 200.0), "term 3: no leader");
        assert_eq!(name(Phase::Leaderless, true, 200.0), "no leader");
    }
}
