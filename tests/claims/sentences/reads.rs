//! The captions of a read, and of a request that its node cannot serve.

use glassraft_base::{NodeId, Role};
use glassraft_explanation::narration::recent_keys;
use glassraft_world::{EventId, EventKind, MessageKind, NodeEvent, ProgramEvent};

use crate::claims::named::held_value;

use super::super::claim::Claim;
use super::super::moment::{Moment, is_majority};
use super::super::named::is_entry;
use super::step::{arrival, is, reaches_minority, sent, stop, was};

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["stops/unreachable(node, leader)"],
        holds: |moment, args| {
            moment.after.links.get(args.node(0), args.node(1)).cut
                || moment.node(args.node(1)).role().is_none()
        },
    },
    Claim {
        says: &["stops/outnumbered(node, count, of)"],
        holds: |moment, args| {
            is(moment).node == args.node(0)
                && reaches_minority(moment, args.number(1), args.number(2))
        },
    },
    Claim {
        says: &["stops/abandoned(node)"],
        holds: |moment, args| {
            stop(moment).any(|event| match &event.kind {
                EventKind::Responded { result, .. } => {
                    event.node() == args.node(0) && result.is_err()
                }
                _ => false,
            })
        },
    },
    Claim {
        says: &["stops/abandoned(entry)"],
        holds: |moment, args| {
            let past = moment
                .run
                .trace()
                .since(EventId(0))
                .take_while(|(id, _)| *id <= moment.id);
            let replicas = past.filter_map(|(_, event)| match &event.kind {
                EventKind::Node {
                    event: NodeEvent::Appended { entries },
                    ..
                } => entries.iter().rfind(|entry| is_entry(args.text(0), entry)),
                _ => None,
            });
            replicas.last().is_some_and(|lost| {
                moment.after.nodes.iter().any(|node| {
                    node.commit >= lost.index() && node.entry(lost.index()) != Some(lost)
                })
            })
        },
    },
    Claim {
        says: &["stops/forwards(node, leader)"],
        holds: |moment, args| {
            !moment.has_role(args.node(0), Role::Leader)
                && sends(moment, MessageKind::Proposal, args.node(1))
        },
    },
    Claim {
        says: &[
            "stops/redirects(node, leader)",
            "stops/redirects-in-vain(node, leader)",
        ],
        holds: |moment, args| {
            prints(moment, &format!("redirected to {}", args.node(1)))
                && moment.node(args.node(0)).leader == Some(args.node(1))
        },
    },
    Claim {
        says: &["stops/no-leader(node)"],
        holds: |moment, args| moment.node(args.node(0)).leader.is_none() && !responds(moment),
    },
    Claim {
        says: &["stops/reads-locally(node)"],
        holds: |moment, args| {
            arrival(moment).is_none()
                && sent(moment).is_empty()
                && responds(moment)
                && is(moment).node == args.node(0)
        },
    },
    Claim {
        says: &["stops/read-is-logged()"],
        holds: |moment, _| {
            is(moment).role() == Some(Role::Leader) && is(moment).commit < is(moment).last_index()
        },
    },
    Claim {
        says: &["stops/asks-for-index(node, leader)"],
        holds: |moment, args| sends(moment, MessageKind::ReadIndex, args.node(1)),
    },
    Claim {
        says: &["whole_paper/awaits-commit(node)"],
        holds: |moment, args| {
            let leader = moment.node(args.node(0));
            leader.term_at(leader.commit) != Some(leader.term)
        },
    },
    Claim {
        says: &["stops/checks(node, index)"],
        holds: |moment, args| {
            moment.node(args.node(0)).commit == args.number(1)
                && sent(moment)
                    .iter()
                    .any(|packet| packet.kind.is_from_leader())
        },
    },
    Claim {
        says: &["stops/confirms(from, node)"],
        holds: |moment, args| {
            arrival(moment).is_some_and(|reply| {
                (reply.from, reply.to, u64::from(reply.term))
                    == (args.node(0), args.node(1), was(moment).term)
            })
        },
    },
    Claim {
        says: &["stops/few-confirm(count, of, needed)"],
        holds: |moment, args| {
            let voters = &was(moment).configuration.voters;
            let replied = voters
                .iter()
                .filter(|voter| has_replied(moment, **voter))
                .count() as u64;
            args.number(1) == voters.len() as u64
                && args.number(2) == args.number(1) / 2 + 1
                && args.number(0) < args.number(2)
                && args.number(0) <= replied
        },
    },
    Claim {
        says: &["stops/most-confirm(node)"],
        holds: |moment, _| {
            is_majority(&was(moment).configuration, |voter| {
                has_replied(moment, voter)
            })
        },
    },
    Claim {
        says: &["stops/grants-index(node, to, index)"],
        holds: |moment, args| {
            sent(moment).iter().any(|reply| {
                (reply.kind, reply.to, u64::from(reply.index))
                    == (MessageKind::ReadIndexResponse, args.node(1), args.number(2))
            })
        },
    },
    Claim {
        says: &["stops/has-index(node, index)"],
        holds: |moment, args| {
            read_index(moment) == Some(args.number(1))
                && moment.node(args.node(0)).applied >= args.number(1)
        },
    },
    Claim {
        says: &["stops/awaits-index(node, index)"],
        holds: |moment, args| {
            read_index(moment) == Some(args.number(1))
                && moment.node(args.node(0)).applied < args.number(1)
        },
    },
    Claim {
        says: &["stops/stale(node, value)", "stops/stale-deleted(node)"],
        holds: |moment, args| {
            let (is_key, shown) = held_value(args.text(1).trim_end_matches('…'));
            let newer = moment.node(args.node(0));
            let keys = recent_keys(&moment.after, 64);
            newer.applied_index() > is(moment).applied_index()
                && (shown.is_empty()
                    || keys.iter().filter(|key| is_key(key)).any(|key| {
                        newer
                            .held(key)
                            .is_some_and(|value| value.starts_with(shown.as_bytes()))
                    }))
        },
    },
];

/// The results of reads in the paper's Raft.
pub(super) const PRINTED: &[Claim] = &[
    Claim {
        says: &["clients/finds(node, value)"],
        holds: |moment, args| {
            prints(
                moment,
                &format!("\"{}", held_value(args.text(1)).1.trim_end_matches('…')),
            )
        },
    },
    Claim {
        says: &["clients/finds-nothing(node)"],
        holds: |moment, _| prints(moment, "(nil)"),
    },
];

fn sends(moment: &Moment<'_>, kind: MessageKind, to: NodeId) -> bool {
    sent(moment)
        .iter()
        .any(|packet| (packet.kind, packet.to) == (kind, to))
}

fn prints(moment: &Moment<'_>, text: &str) -> bool {
    stop(moment).any(|event| matches!(&event.kind, EventKind::Program { event: ProgramEvent::Printed(output), .. } if output.text.contains(text)))
}

fn responds(moment: &Moment<'_>) -> bool {
    prints(moment, "")
        || stop(moment).any(|event| matches!(event.kind, EventKind::Responded { .. }))
}

fn read_index(moment: &Moment<'_>) -> Option<u64> {
    arrival(moment)
        .filter(|reply| reply.kind == MessageKind::ReadIndexResponse)
        .map(|reply| reply.index.into())
}

/// Whether a voter has replied in the leader's term. `tests/native/explanation/story.rs` checks which replies count for a read.
fn has_replied(moment: &Moment<'_>, voter: NodeId) -> bool {
    let leader = is(moment);
    let arrived = moment.arrived().map(|(.., packet)| packet);
    voter == leader.node
        || arrival(moment).into_iter().chain(arrived).any(|reply| {
            (reply.from, reply.to, u64::from(reply.term)) == (voter, leader.node, leader.term)
        })
}
