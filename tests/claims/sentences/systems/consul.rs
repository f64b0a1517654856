//! Consul.

use glassraft_base::{Micros, NodeId, Role};
use glassraft_world::{EventKind, MessageKind, NodeEvent};

use crate::claims::claim::Claim;
use crate::claims::moment::is_majority;
use crate::claims::sentences::step::{has_logged, stop};

/// How long a leader leads without responses of a majority, in µs.
const LEADER_LEASE_US: Micros = 2_500_000;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["consul/failed(node, member)"],
        holds: |moment, args| {
            has_logged(
                moment,
                args.node(0),
                &format!("EventMemberFailed: {}", args.node(1)),
            )
        },
    },
    Claim {
        says: &["consul/returned(node, member)"],
        holds: |moment, args| {
            has_logged(
                moment,
                args.node(0),
                &format!("EventMemberJoin: {}", args.node(1)),
            )
        },
    },
    Claim {
        says: &["consul/loyal(node, candidate, leader)"],
        holds: |moment, args| {
            has_logged(moment, args.node(0), "since we have a leader")
                && moment.node(args.node(0)).leader == Some(args.node(2))
        },
    },
    Claim {
        // A server that has just resumed puts the request aside, so there is no decision to tell.
        says: &["events/received(to, message.term, from)"],
        holds: |moment, args| {
            stop(moment).any(|event| match &event.kind {
                EventKind::Delivered { packet, .. } => {
                    packet.kind == MessageKind::VoteRequest
                        && (packet.to, packet.from) == (args.node(0), args.node(2))
                        && u64::from(packet.term) == args.number(1)
                }
                _ => false,
            })
        },
    },
    Claim {
        says: &["elections/lost-quorum(node)"],
        holds: |moment, args| {
            let leader = moment.was(args.node(0));
            let since = moment.back_by_clock(leader, LEADER_LEASE_US / 2);
            let recent = moment
                .arrived()
                .take_while(|(_, event, _)| event.at > since);
            let heard: Vec<NodeId> = recent
                // Gossip has no term.
                .filter(|(_, _, packet)| {
                    packet.to == leader.node && u64::from(packet.term) == leader.term
                })
                .map(|(_, _, packet)| packet.from)
                .collect();
            leader.role() == Some(Role::Leader)
                && !is_majority(&leader.configuration, |voter| {
                    voter == leader.node || heard.contains(&voter)
                })
        },
    },
    Claim {
        says: &["systems/started-election(node, term) system!=zookeeper system!=redis"],
        holds: |moment, args| {
            let node = moment.was(args.node(0));
            let is_expired = |event: &NodeEvent| matches!(event, NodeEvent::TimedOut(_));
            node.role() != Some(Role::Leader)
                && node.term + 1 == args.number(1)
                && matches!(&moment.event.kind, EventKind::Node { event, .. } if is_expired(event))
        },
    },
    Claim {
        says: &["events/sent(from, to)"],
        holds: |moment, args| {
            matches!(moment.event.kind, EventKind::Sent { packet, .. }
                if packet.kind == MessageKind::Proposal && packet.from == args.node(0) && packet.to == args.node(1))
        },
    },
    Claim {
        says: &["elections/got-more(node, needed)"],
        holds: |moment, args| {
            let node = moment.node(args.node(0));
            let needed = node.configuration.voters.len() as u64 / 2 + 1;
            args.number(1) == needed && node.votes.len() as u64 > needed
        },
    },
    Claim {
        says: &["systems/elected(node, term) system!=zookeeper"],
        holds: |moment, args| {
            let leader = moment.node(args.node(0));
            let term = args.number(1);
            leader.role() == Some(Role::Leader)
                && leader.term == term
                && is_majority(&leader.configuration, |voter| {
                    let voter = moment.node(voter);
                    voter.term > term || voter.term == term && voter.vote == Some(leader.node)
                })
        },
    },
    Claim {
        says: &["elections/got-majority(node, needed) needed!=1"],
        holds: |moment, args| {
            let node = moment.node(args.node(0));
            node.votes.len() as u64 == args.number(1)
                && is_majority(&node.configuration, |voter| node.votes.contains(&voter))
        },
    },
    Claim {
        says: &["elections/refused(node, candidate, term)"],
        holds: |moment, args| match &moment.event.kind {
            EventKind::Sent { packet, .. } => {
                packet.kind == MessageKind::VoteResponse
                    && packet.reject
                    && (packet.from, packet.to) == (args.node(0), args.node(1))
                    && moment.node(packet.to).term >= args.number(2)
            }
            _ => false,
        },
    },
];
