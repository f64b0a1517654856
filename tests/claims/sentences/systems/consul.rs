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
        says: &[
            "Through gossip, {node} declares {node} failed. That starts no election, because Raft has its own timers.",
        ],
        holds: |moment, args| {
            has_logged(
                moment,
                args.node(0),
                &format!("EventMemberFailed: {}", args.node(1)),
            )
        },
    },
    Claim {
        says: &["Through gossip, {node} now regards {node} as alive again."],
        holds: |moment, args| {
            has_logged(
                moment,
                args.node(0),
                &format!("EventMemberJoin: {}", args.node(1)),
            )
        },
    },
    Claim {
        says: &[
            "{node} gives {node} no vote, because it regards {node} as its leader until its own timer expires.",
        ],
        holds: |moment, args| {
            has_logged(moment, args.node(0), "since we have a leader")
                && moment.node(args.node(0)).leader == Some(args.node(2))
        },
    },
    Claim {
        // A server that has just resumed puts the request aside, so there is no decision to tell.
        says: &["{node} receives a RequestVote for term {number} from {node}."],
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
        says: &["{node} has gone too long without hearing from a quorum, so it steps down."],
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
        says: &["{node} times out and starts an election for term {number}."],
        holds: |moment, args| {
            let node = moment.was(args.node(0));
            let is_expired = |event: &NodeEvent| matches!(event, NodeEvent::TimedOut(_));
            node.role() != Some(Role::Leader)
                && node.term + 1 == args.number(1)
                && matches!(&moment.event.kind, EventKind::Node { event, .. } if is_expired(event))
        },
    },
    Claim {
        says: &["{node} sends {node} RPC."],
        holds: |moment, args| {
            matches!(moment.event.kind, EventKind::Sent { packet, .. }
                if packet.kind == MessageKind::Proposal && packet.from == args.node(0) && packet.to == args.node(1))
        },
    },
    Claim {
        says: &["{node} has more than the {number} votes it needs."],
        holds: |moment, args| {
            let node = moment.node(args.node(0));
            let needed = node.configuration.voters.len() as u64 / 2 + 1;
            args.number(1) == needed && node.votes.len() as u64 > needed
        },
    },
    Claim {
        says: &["{node} wins a majority and becomes the leader for term {number}."],
        holds: |moment, args| {
            let (leader, term) = (moment.node(args.node(0)), args.number(1));
            leader.role() == Some(Role::Leader)
                && leader.term == term
                && is_majority(&leader.configuration, |voter| {
                    let voter = moment.node(voter);
                    voter.term > term || voter.term == term && voter.vote == Some(leader.node)
                })
        },
    },
    Claim {
        says: &["{node} has the {number} votes it needs for a majority."],
        holds: |moment, args| {
            let node = moment.node(args.node(0));
            node.votes.len() as u64 == args.number(1)
                && is_majority(&node.configuration, |voter| node.votes.contains(&voter))
        },
    },
    Claim {
        says: &["{node} refuses to vote for {node} in term {number}."],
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
