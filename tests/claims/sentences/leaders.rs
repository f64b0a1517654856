//! Leaders and candidates that give up.

use glassraft_base::{NodeId, Role};
use glassraft_run::NodeState;
use glassraft_world::{EventKind, MessageKind, NodeEvent};

use crate::claims::claim::Claim;
use crate::claims::moment::{Moment, is_majority};

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["elections/healthy-leader-stepped-down(other, term, node)"],
        holds: |moment, args| {
            let other = args.node(0);
            let term = args.number(1);
            let leader = args.node(2);
            let was = moment.was(leader);
            let follows = |voter: NodeId| {
                let node = moment.was(voter);
                matches!(node.state, NodeState::Up(_))
                    && (voter == leader || node.leader == Some(leader) && node.term == was.term)
            };
            has_told(moment, other, leader, term)
                && was.role() == Some(Role::Leader)
                && is_majority(&was.configuration, follows)
        },
    },
    Claim {
        says: &["elections/pre-vote-prevents()"],
        holds: |moment, _| {
            // Without a leader's wish, a node begins a term because it hears no leader. With PreVote it would have asked.
            let term = moment.node(moment.event.node()).term;
            let is_handover = moment.earlier().any(|(_, event)| match &event.kind {
                EventKind::Sent { packet, .. } => {
                    packet.kind == MessageKind::TimeoutNow && u64::from(packet.term) + 1 == term
                }
                _ => false,
            });
            !moment.run.setup().options.pre_vote && !is_handover
        },
    },
    Claim {
        says: &["elections/stepped-down-for(node, other, term) led=yes"],
        holds: |moment, args| {
            let leader = args.node(0);
            let other = args.node(1);
            let term = args.number(2);
            moment.was(leader).role() == Some(Role::Leader) && has_told(moment, other, leader, term)
        },
    },
    Claim {
        says: &["elections/stepped-down-for(node, other, term) led=no"],
        holds: |moment, args| {
            let candidate = args.node(0);
            let other = args.node(1);
            let term = args.number(2);
            moment.was(candidate).role() == Some(Role::Candidate)
                && has_told(moment, other, candidate, term)
        },
    },
    Claim {
        says: &["elections/stepped-down(node, term) led=yes"],
        holds: |moment, args| {
            let node = args.node(0);
            let term = args.number(1);
            moment.was(node).role() == Some(Role::Leader) && follows_in(moment, node, term)
        },
    },
    Claim {
        says: &["elections/stepped-down(node, term) led=no"],
        holds: |moment, args| {
            let node = args.node(0);
            let term = args.number(1);
            moment.was(node).role() == Some(Role::Candidate) && follows_in(moment, node, term)
        },
    },
    Claim {
        says: &["elections/lost-quorum(node)"],
        holds: |moment, args| {
            let leader = moment.was(args.node(0));
            let options = &moment.run.setup().options;
            let ticks = options.tick_us * u64::from(options.election_ticks);
            let given = moment.after.given_timeouts(leader.node);
            let timeout = given.map_or(ticks, |range| range.min_us);
            let since = moment.back_by_clock(leader, timeout / 2);
            let recent = moment
                .arrived()
                .take_while(|(_, event, _)| event.at > since);
            let heard: Vec<NodeId> = recent
                .filter(|(_, _, packet)| {
                    let responses = [MessageKind::AppendResponse, MessageKind::HeartbeatResponse];
                    packet.to == leader.node && responses.contains(&packet.kind)
                })
                .map(|(_, _, packet)| packet.from)
                .collect();
            let has_heard = |voter| voter == leader.node || heard.contains(&voter);
            let stops = moment.at_once().any(|event| {
                let EventKind::Node { node, event } = &event.kind else {
                    return false;
                };
                *node == leader.node
                    && matches!(
                        event,
                        NodeEvent::Became {
                            role: Role::Follower,
                            ..
                        }
                    )
            });
            leader.role() == Some(Role::Leader)
                && stops
                && !is_majority(&leader.configuration, has_heard)
        },
    },
];

/// Whether a node has just become a follower because of a message from another one.
fn has_told(moment: &Moment<'_>, from: NodeId, to: NodeId, term: u64) -> bool {
    let last = moment.arrived().find(|(_, _, packet)| packet.to == to);
    let is_cause = last.is_some_and(|(_, event, packet)| {
        (event.at, packet.from, u64::from(packet.term)) == (moment.event.at, from, term)
    });
    is_cause && moment.was(to).term < term && follows_in(moment, to, term)
}

fn follows_in(moment: &Moment<'_>, node: NodeId, term: u64) -> bool {
    moment.has_role(node, Role::Follower) && moment.node(node).term == term
}
