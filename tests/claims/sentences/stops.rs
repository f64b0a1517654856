//! The captions of the stops in a write or an election. They are judged by the messages that have arrived.

use glassraft_base::{NodeId, Role};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Event, EventKind, MessageKind, NodeEvent, Packet, SystemKind};

use super::step::{arrival, is, named, stop, was};
use crate::claims::claim::{Args, Claim};
use crate::claims::moment::{Moment, is_majority, named_entry};

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["stops/crashed-candidate(votes, needed)"],
        holds: |moment, args| {
            let candidate = moment.before.node(moment.event.node()).unwrap();
            let voters = candidate.configuration.voters.len() as u64;
            let is_kept = |voter: &NodeId| {
                *voter == candidate.node
                    || moment.node(*voter).vote == moment.before.node(*voter).unwrap().vote
            };
            candidate.role() == Some(Role::Candidate)
                && (args.number(0), args.number(1))
                    == (candidate.votes.len() as u64, voters / 2 + 1)
                && candidate.votes.iter().all(is_kept)
        },
    },
    Claim {
        says: &["stops/stored(node, entry, leader)"],
        holds: |moment, args| {
            let is = moment.node(args.node(0));
            let sends = |event: &Event| matches!(&event.kind, EventKind::Sent { packet, .. } if packet.to == args.node(2) && acknowledges(packet, is.synced));
            named(
                moment,
                args.text(1),
                was(moment).synced.min(is.synced) + 1..=is.synced,
            )
            .is_some()
                && stop(moment).any(sends)
        },
    },
    Claim {
        says: &["stops/arrives(node)"],
        holds: |moment, args| {
            arrival(moment)
                .is_some_and(|packet| packet.from == args.node(0) && acknowledges(packet, 1))
        },
    },
    Claim {
        says: &["stops/own-disk(node)"],
        holds: |moment, args| {
            stop(moment).any(|event| matches!(event.kind, EventKind::Node { node, event: NodeEvent::Synced { .. } } if node == args.node(0)))
        },
    },
    Claim {
        says: &["stops/needs(count, of, node, needed, entry)"],
        holds: |moment, args| {
            counted(moment, args.text(4))
                .is_some_and(|entry| is_tally(moment, args, |voter| is_known(moment, voter, entry)))
                && falls_short(args)
        },
    },
    Claim {
        says: &[
            "stops/commits(count, of, node, entry, others)",
            "stops/before-disk(count, of, node, entry)",
        ],
        holds: |moment, args| {
            committed(moment, args.text(3))
                .as_ref()
                .is_some_and(|entry| {
                    is_tally(moment, args, |voter| is_known(moment, voter, entry))
                        && args
                            .nodes(if args.text(4).is_empty() { 2 } else { 4 })
                            .iter()
                            .all(|node| !is_known(moment, *node, entry))
                })
        },
    },
    Claim {
        says: &["stops/majority(node, entry)", "stops/has-both(node, entry)"],
        holds: |moment, args| committed(moment, args.text(1)).is_some(),
    },
    Claim {
        says: &["stops/needs-both(node, entry)"],
        holds: |moment, args| {
            let joint = &was(moment).configuration;
            !joint.outgoing.is_empty()
                && counted(moment, args.text(1)).is_some_and(|entry| {
                    !is_majority(joint, |voter| is_known(moment, voter, entry))
                })
        },
    },
    Claim {
        says: &["stops/late(node, entry)"],
        holds: |moment, args| {
            counted(moment, args.text(1)).is_some_and(|entry| entry.index() <= was(moment).commit)
        },
    },
    Claim {
        says: &["stops/earlier-term(node, entry)"],
        holds: |moment, args| {
            counted(moment, args.text(1)).is_some_and(|entry| entry.term() < is(moment).term)
        },
    },
    Claim {
        says: &["stops/also(entry)"],
        holds: |moment, args| {
            // A leader that shuts down has already forgotten its commit index.
            stop(moment).any(|event| match event.kind {
                EventKind::Node {
                    event: NodeEvent::Committed { index },
                    ..
                } => named_entry(
                    args.text(0),
                    &was(moment),
                    was(moment).commit + 1..=index - 1,
                )
                .is_some(),
                _ => false,
            })
        },
    },
    Claim {
        says: &["stops/learner(node)"],
        holds: |moment, args| !was(moment).configuration.is_voter(args.node(0)),
    },
    Claim {
        says: &["stops/applies(node, entry)"],
        holds: |moment, args| applied(moment, args).is_some_and(|index| index <= is(moment).commit),
    },
    Claim {
        says: &["stops/responds(node, entry)"],
        holds: |moment, args| {
            applied(moment, args).is_some()
                && stop(moment).any(|event| {
                    matches!(
                        event.kind,
                        EventKind::Responded { .. } | EventKind::Program { .. }
                    )
                })
        },
    },
    Claim {
        says: &["stops/learns(node, entry)"],
        holds: |moment, args| {
            applied(moment, args).is_some() && was(moment).commit < is(moment).applied
        },
    },
    Claim {
        says: &["stops/vote(node)"],
        holds: |moment, args| {
            arrival(moment).is_some_and(|vote| {
                (vote.from, vote.kind, vote.reject)
                    == (args.node(0), MessageKind::VoteResponse, false)
            })
        },
    },
    Claim {
        says: &["stops/few-votes(count, of, node, needed)"],
        holds: |moment, args| {
            is_tally(moment, args, |voter| is(moment).votes.contains(&voter)) && falls_short(args)
        },
    },
    Claim {
        says: &["stops/wins(count, of, node, term)"],
        holds: |moment, args| {
            let roles = [was(moment).role(), is(moment).role()];
            is_tally(moment, args, |voter| is(moment).votes.contains(&voter))
                && roles == [Role::Candidate, Role::Leader].map(Some)
                && is(moment).term == args.number(3)
        },
    },
    Claim {
        says: &["stops/has-won(node)"],
        holds: |moment, _| was(moment).role() == Some(Role::Leader),
    },
];

fn acknowledges(packet: &Packet, index: u64) -> bool {
    packet.kind == MessageKind::AppendResponse && !packet.reject && u64::from(packet.index) >= index
}

/// Whether the leader knows that a voter has an entry.
fn is_known(moment: &Moment<'_>, voter: NodeId, entry: &LogEntry) -> bool {
    let leader = is(moment);
    if voter == leader.node {
        return leader.synced >= entry.index();
    }
    // Consul puts replies aside after a pause, and forgets them when a connection closes.
    let is_dropped = moment.run.setup().system == SystemKind::Consul
        && arrival(moment).is_none_or(|reply| reply.from != voter)
        && moment
            .after
            .progress(leader.node, voter)
            .is_some_and(|known| known.match_index() < entry.index());
    let mut arrived = moment
        .arrived()
        .map(|(.., packet)| packet)
        .chain(arrival(moment));
    !is_dropped
        && arrived.any(|reply| {
            (reply.from, reply.to, u64::from(reply.term)) == (voter, leader.node, leader.term)
                && acknowledges(reply, entry.index())
        })
}

/// Whether the first three arguments are the count, the number of voters, and the node that counts.
fn is_tally(moment: &Moment<'_>, args: &Args<'_>, counts: impl Fn(NodeId) -> bool) -> bool {
    let voters = &was(moment).configuration.voters;
    let count = voters.iter().filter(|voter| counts(**voter)).count();
    (count as u64, voters.len() as u64, is(moment).node)
        == (args.number(0), args.number(1), args.node(2))
}

fn falls_short(args: &Args<'_>) -> bool {
    args.number(3) == args.number(1) / 2 + 1 && args.number(0) < args.number(3)
}

/// The entry that has just been acknowledged, if it has this name.
fn counted<'m>(moment: &'m Moment<'_>, name: &str) -> Option<&'m LogEntry> {
    let index = arrival(moment).map_or(is(moment).synced, |reply| reply.index.into());
    named_entry(name, is(moment), index..=index)
}

/// The entry that a majority of the configuration before the stop has just committed, if it has this name.
fn committed(moment: &Moment<'_>, name: &str) -> Option<LogEntry> {
    let leader = was(moment);
    let index = stop(moment).find_map(|event| match event.kind {
        EventKind::Node {
            event: NodeEvent::Committed { index },
            ..
        } => Some(index),
        _ => None,
    })?;
    named_entry(name, &leader, index..=index)
        .cloned()
        .filter(|entry| {
            leader.commit < index
                && is_majority(&leader.configuration, |voter| {
                    is_known(moment, voter, entry)
                })
        })
}

fn applied(moment: &Moment<'_>, args: &Args<'_>) -> Option<u64> {
    named(
        moment,
        args.text(1),
        was(moment).applied + 1..=moment.node(args.node(0)).applied,
    )
}
