//! The captions of failed elections, recoveries, membership changes, and changes in several places.

use std::collections::BTreeSet;

use glassraft_base::{NodeId, Role};
use glassraft_explanation::narration::Subject;
use glassraft_run::NodeFrame;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{
    Action, EventKind, LinkChange, MessageFault, MessageKind, NodeEvent, ProgramEvent, StreamEvent,
};

use super::super::claim::{Args, Claim};
use super::super::moment::{Moment, is_majority};
use super::reach::talks;
use super::step::{arrival, is, named, reaches_minority, sent, stop, was};

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["stops/adds-voter(node)"],
        holds: |moment, args| proposes(moment, args.node(0), "AddNode"),
    },
    Claim {
        says: &["stops/adds-learner(node)"],
        holds: |moment, args| proposes(moment, args.node(0), "AddLearnerNode"),
    },
    Claim {
        says: &["stops/removes(node)"],
        holds: |moment, args| proposes(moment, args.node(0), "RemoveNode"),
    },
    Claim {
        says: &["stops/which-message(from, kind, to)"],
        holds: |moment, args| is_affected(moment, args.node(0), args.node(2)),
    },
    Claim {
        says: &["stops/stored-snapshot(node, leader)"],
        holds: |moment, args| {
            is(moment).synced == is(moment).first_index - 1
                && sent(moment).iter().any(|reply| {
                    (reply.kind, reply.to) == (MessageKind::AppendResponse, args.node(1))
                })
        },
    },
    Claim {
        says: &["events/stream-closes(node)"],
        holds: |moment, args| matches!(moment.event.kind, EventKind::Stream { node, event: StreamEvent::Closed(None), .. } if node == args.node(0)),
    },
    Claim {
        says: &["stops/down(nodes)"],
        holds: |moment, args| {
            args.nodes(0)
                .iter()
                .all(|node| moment.node(*node).role().is_none())
        },
    },
    Claim {
        says: &["stops/applies-it(node)"],
        holds: |moment, args| moment.node(args.node(0)).applied > was(moment).applied,
    },
    Claim {
        says: &["stops/applies-it-and-responds(node)"],
        holds: |moment, args| {
            moment.node(args.node(0)).applied == was(moment).applied + 1
                && stop(moment).any(|event| {
                    matches!(
                        event.kind,
                        EventKind::Responded { .. } | EventKind::Program { .. }
                    )
                })
        },
    },
    Claim {
        says: &["stops/applies-them(node)"],
        holds: |moment, args| moment.node(args.node(0)).applied > was(moment).applied + 1,
    },
    Claim {
        says: &[
            "stops/applies-all(node, entries)",
            "stops/learns-all(node, entries)",
        ],
        holds: |moment, args| {
            named(moment, args.text(1), was(moment).applied + 1..=u64::MAX)
                == Some(moment.node(args.node(0)).applied)
        },
    },
    Claim {
        says: &["stops/receives(node, entries, leader)"],
        holds: |moment, args| {
            is(moment).leader == Some(args.node(2))
                && named(
                    moment,
                    args.text(1),
                    first_appended(moment)..=is(moment).last_index(),
                )
                .is_some()
        },
    },
    Claim {
        says: &["stops/replaces(leader, entries)"],
        holds: |moment, args| {
            is(moment).leader == Some(args.node(0))
                && named(
                    moment,
                    args.text(1),
                    first_appended(moment)..=is(moment).last_index(),
                )
                .is_some()
        },
    },
    Claim {
        says: &["stops/stands-again(node, term)"],
        holds: |moment, args| {
            was(moment).role() == Some(Role::Candidate)
                && (was(moment).term + 1, moment.node(args.node(0)).term)
                    == (args.number(1), args.number(1))
        },
    },
    Claim {
        says: &["stops/too-late(leader, term)"],
        holds: |moment, args| {
            let own = is(moment);
            let winner = moment.node(args.node(0));
            (own.role(), winner.role(), winner.term)
                == (Some(Role::Candidate), Some(Role::Leader), args.number(1))
                && own.term <= winner.term
        },
    },
    Claim {
        says: &["stops/cannot-win(count, of)"],
        holds: |moment, args| reaches_minority(moment, args.number(0), args.number(1)),
    },
    Claim {
        says: &["stops/ignores(node, leader, candidate, term)"],
        holds: |moment, args| {
            is(moment).leader == Some(args.node(1)) && ignores(moment, args.node(2), args.number(3))
        },
    },
    Claim {
        says: &["stops/leader-ignores(node, candidate, term)"],
        holds: |moment, args| {
            moment.has_role(args.node(0), Role::Leader)
                && ignores(moment, args.node(1), args.number(2))
        },
    },
    Claim {
        says: &["stops/no-op(node)"],
        holds: |moment, args| {
            // A full disk can halt the node, and so lose the entry, within the same stop.
            stop(moment).any(|event| matches!(&event.kind, EventKind::Node { node, event: NodeEvent::Appended { entries } }
                if *node == args.node(0) && matches!(Subject::of_entry(&entries[0]), Subject::Empty(_))))
        },
    },
    Claim {
        says: &["stops/split-vote(candidates)"],
        holds: |moment, args| {
            let votes = |voter: NodeId, candidate| {
                moment.after.node(voter).is_some_and(|node| {
                    (node.term, node.vote) == (is(moment).term, Some(candidate))
                })
            };
            args.nodes(0).len() > 1
                && args.nodes(0).into_iter().all(|node| {
                    votes(node, node)
                        && !is_majority(&moment.node(node).configuration, |voter| {
                            votes(voter, node)
                        })
                })
        },
    },
    Claim {
        says: &["stops/new-term(node, term)"],
        holds: |moment, args| {
            moment.has_role(args.node(0), Role::Follower) && is(moment).term == args.number(1)
        },
    },
    Claim {
        says: &["stops/follows(node, leader, term)"],
        holds: |moment, args| {
            moment.has_role(args.node(0), Role::Follower)
                && (is(moment).leader, is(moment).term) == (Some(args.node(1)), args.number(2))
        },
    },
    Claim {
        says: &["stops/falls-back(entry)"],
        holds: |moment, args| {
            named(
                moment,
                args.text(0),
                is(moment).applied + 1..=is(moment).synced,
            )
            .is_some()
        },
    },
    Claim {
        says: &["stops/last-messages()"],
        holds: |moment, _| {
            moment
                .after
                .in_flight
                .iter()
                .any(|flight| flight.packet.from == is(moment).node)
        },
    },
    Claim {
        says: &["stops/restarts(node, term, last)"],
        holds: |moment, args| {
            let kept = was(moment);
            kept.role().is_none()
                && (
                    kept.node,
                    kept.term,
                    kept.last_index().max(kept.snapshot_index),
                ) == (args.node(0), args.number(1), args.number(2))
        },
    },
    Claim {
        says: &["stops/kept-vote(candidate, term)"],
        holds: |moment, args| has_kept_vote(moment, args.node(0), args.number(1)),
    },
    Claim {
        says: &["stops/kept-own-vote(term)"],
        holds: |moment, args| has_kept_vote(moment, is(moment).node, args.number(0)),
    },
    Claim {
        says: &["stops/fast-clock(node)"],
        holds: |moment, args| {
            has_timed_out(moment, args.node(0)) && moment.node(args.node(0)).machine.clock_ppm > 0
        },
    },
    Claim {
        says: &["stops/slow-leader(leader)"],
        holds: |moment, args| {
            moment.has_role(args.node(0), Role::Leader)
                && moment.node(args.node(0)).machine.clock_ppm < 0
        },
    },
    Claim {
        says: &["stops/lags()"],
        holds: |moment, _| is(moment).applied.max(is(moment).commit) < is(moment).last_index(),
    },
    Claim {
        says: &["stops/more-voters(nodes, node, before, earlier, needed, voters)"],
        holds: |moment, args| has_voters(moment, args, true),
    },
    Claim {
        says: &["stops/fewer-voters(nodes, node, before, earlier, needed, voters)"],
        holds: |moment, args| has_voters(moment, args, false),
    },
    Claim {
        says: &["stops/placeholder(node)"],
        holds: |moment, _| {
            was(moment).role() == Some(Role::Leader)
                && is(moment)
                    .entry(first_appended(moment))
                    .is_some_and(|entry| entry.data().is_empty())
        },
    },
    Claim {
        says: &["stops/repeats(node, entry)"],
        holds: |moment, args| {
            let last = is(moment).last_index();
            named(moment, args.text(1), last..=last)
                .and(named(moment, args.text(1), 1..=last - 1))
                .is_some()
        },
    },
    Claim {
        says: &["stops/rival(node)"],
        holds: |moment, args| {
            moment.has_role(args.node(0), Role::Candidate)
                && moment.node(args.node(0)).term == is(moment).term
        },
    },
    Claim {
        says: &["stops/pending(entry, count, of)"],
        holds: |moment, args| {
            let leader = was(moment);
            let voters = &leader.configuration.voters;
            let last = (leader.commit + 1..=leader.last_index())
                .rev()
                .find_map(|index| named(moment, args.text(0), index..=index));
            last.is_some_and(|index| {
                let disks = voters.iter().filter(|voter| {
                    moment.after.node(**voter).is_some()
                        && moment.is_on_disk(**voter, index, leader.term)
                });
                (disks.count() as u64, voters.len() as u64) == (args.number(1), args.number(2))
            })
        },
    },
    Claim {
        says: &["timing/all-random(min, max)"],
        holds: |moment, args| sets_timeouts(moment, args.milliseconds(0), args.milliseconds(1)),
    },
    Claim {
        says: &["timing/all-equal(time)"],
        holds: |moment, args| sets_timeouts(moment, args.milliseconds(0), args.milliseconds(0)),
    },
    Claim {
        says: &["systems/client-ends(node)"],
        holds: |moment, args| matches!(moment.event.kind, EventKind::Program { node, event: ProgramEvent::Ended(_), .. } if node == args.node(0)),
    },
    Claim {
        says: &["stops/all-latency()"],
        holds: |moment, _| {
            matches!(
                moment.action(),
                Some(Action::Link {
                    change: LinkChange::Latency(_),
                    ..
                })
            ) && is_everywhere(moment)
        },
    },
    Claim {
        says: &["stops/all-loss(share)"],
        holds: |moment, _| {
            matches!(
                moment.action(),
                Some(Action::Link {
                    change: LinkChange::Loss(_),
                    ..
                })
            ) && is_everywhere(moment)
        },
    },
    Claim {
        says: &["stops/both-cut(from, to)"],
        holds: |moment, args| {
            [(0, 1), (1, 0)].into_iter().all(|(from, to)| {
                actions(moment).any(|action| action.cuts(args.node(from), args.node(to)))
            })
        },
    },
    Claim {
        says: &["stops/cannot-send(node, nodes)"],
        holds: |moment, args| {
            links(moment)
                == args
                    .nodes(1)
                    .into_iter()
                    .map(|to| (args.node(0), to))
                    .collect()
        },
    },
    Claim {
        says: &["stops/cannot-hear(node, nodes)"],
        holds: |moment, args| {
            links(moment)
                == args
                    .nodes(1)
                    .into_iter()
                    .map(|from| (from, args.node(0)))
                    .collect()
        },
    },
    Claim {
        says: &["stops/cut-from(node, nodes)"],
        holds: |moment, args| {
            links(moment)
                == args
                    .nodes(1)
                    .into_iter()
                    .flat_map(|other| [(other, args.node(0)), (args.node(0), other)])
                    .collect()
        },
    },
    Claim {
        says: &["stops/reaches-only(node, nodes)"],
        holds: |moment, args| {
            let others = moment
                .after
                .nodes
                .iter()
                .map(|own| own.node)
                .filter(|node| *node != args.node(0));
            others
                .filter(|node| talks(&moment.after, args.node(0), *node))
                .eq(args.nodes(1))
        },
    },
    Claim {
        says: &["stops/sends-vote(node, candidate)"],
        holds: |moment, args| {
            sent(moment).iter().any(|vote| {
                (vote.kind, vote.from, vote.to, vote.reject)
                    == (MessageKind::VoteResponse, args.node(0), args.node(1), false)
            })
        },
    },
    Claim {
        says: &["stops/unstored()"],
        holds: |moment, _| is(moment).synced < is(moment).last_index(),
    },
    Claim {
        says: &["stops/dropped(count)"],
        holds: |moment, args| {
            actions(moment)
                .take_while(|action| {
                    matches!(
                        action,
                        Action::Message {
                            fault: MessageFault::Drop,
                            ..
                        }
                    )
                })
                .count() as u64
                == args.number(0)
        },
    },
    Claim {
        says: &["stops/both-ways()"],
        holds: |moment, _| {
            links(moment)
                .iter()
                .all(|(from, to)| links(moment).contains(&(*to, *from)))
        },
    },
    Claim {
        says: &["stops/many-links(count)"],
        holds: |moment, args| links(moment).len() as u64 == args.number(0),
    },
    Claim {
        says: &["stops/other-nodes(nodes)"],
        holds: |moment, args| {
            args.nodes(0)
                .into_iter()
                .all(|node| actions(moment).any(|action| action.node() == node))
        },
    },
];

fn has_kept_vote(moment: &Moment<'_>, candidate: NodeId, term: u64) -> bool {
    let is_bound = |node: &NodeFrame| node.vote == Some(candidate) && node.term == term;
    is_bound(&was(moment)) && is_bound(is(moment))
}

fn has_timed_out(moment: &Moment<'_>, node: NodeId) -> bool {
    stop(moment).any(|event| {
        event.node() == node
            && matches!(
                event.kind,
                EventKind::Node {
                    event: NodeEvent::TimedOut(_),
                    ..
                }
            )
    })
}

fn first_appended(moment: &Moment<'_>) -> u64 {
    let firsts = stop(moment).filter_map(|event| match &event.kind {
        EventKind::Node {
            event: NodeEvent::Appended { entries },
            ..
        } => Some(entries.first()?.index()),
        _ => None,
    });
    firsts.min().unwrap_or(u64::MAX)
}

fn proposes(moment: &Moment<'_>, member: NodeId, kind: &str) -> bool {
    let last = is(moment).entry(is(moment).last_index());
    last.and_then(LogEntry::conf_change)
        .is_some_and(|(_, proposed)| {
            let only = &proposed.changes[0];
            only.node_id == member.raft_id() && format!("{:?}", only.change_type()) == kind
        })
}

fn is_affected(moment: &Moment<'_>, from: NodeId, to: NodeId) -> bool {
    let message = stop(moment).find_map(|event| match &event.kind {
        EventKind::Acted { action, .. } if let Action::Message { sent: id, .. } = **action => {
            moment.run.trace().get(id)?.message()
        }
        _ => None,
    });
    message.is_some_and(|it| (it.packet.from, it.packet.to) == (from, to))
}

fn ignores(moment: &Moment<'_>, candidate: NodeId, term: u64) -> bool {
    arrival(moment).is_some_and(|request| {
        (request.kind, request.from) == (MessageKind::VoteRequest, candidate)
    }) && is(moment).term == term
        && !sent(moment).iter().any(|reply| reply.kind.is_vote())
}

fn has_voters(moment: &Moment<'_>, args: &Args<'_>, are_added: bool) -> bool {
    let old = &was(moment).configuration.voters;
    let new = &is(moment).configuration.voters;
    let sizes = [old.len() / 2 + 1, old.len(), new.len() / 2 + 1, new.len()];
    (0..4).all(|place| args.number(place + 2) == sizes[place] as u64)
        && args
            .nodes(0)
            .iter()
            .all(|node| new.contains(node) == are_added && old.contains(node) != are_added)
}

fn sets_timeouts(moment: &Moment<'_>, min_ms: u64, max_ms: u64) -> bool {
    moment.after.nodes.iter().all(|node| {
        moment
            .after
            .given_timeouts(node.node)
            .is_some_and(|range| (range.min_us, range.max_us) == (min_ms * 1_000, max_ms * 1_000))
    })
}

/// The action of the moment, and those that follow at the same time.
fn actions<'m>(moment: &'m Moment<'_>) -> impl Iterator<Item = &'m Action> {
    moment
        .action()
        .into_iter()
        .chain(moment.at_once().filter_map(|event| match &event.kind {
            EventKind::Acted { action, .. } => Some(&**action),
            _ => None,
        }))
}

/// The links that change like the first one.
fn links(moment: &Moment<'_>) -> BTreeSet<(NodeId, NodeId)> {
    actions(moment)
        .map_while(|action| match (action, moment.action()?) {
            (Action::Link { from, to, change }, Action::Link { change: first, .. })
                if change == first =>
            {
                Some((*from, *to))
            }
            _ => None,
        })
        .collect()
}

fn is_everywhere(moment: &Moment<'_>) -> bool {
    links(moment).len() == moment.after.nodes.len() * (moment.after.nodes.len() - 1)
}
