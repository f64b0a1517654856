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
        says: &["The change would make {node} a voter."],
        holds: |moment, args| proposes(moment, args.node(0), "AddNode"),
    },
    Claim {
        says: &["The change would make {node} a learner."],
        holds: |moment, args| proposes(moment, args.node(0), "AddLearnerNode"),
    },
    Claim {
        says: &["The change would remove {node}."],
        holds: |moment, args| proposes(moment, args.node(0), "RemoveNode"),
    },
    Claim {
        says: &["It is {node}'s {text} to {node}."],
        holds: |moment, args| is_affected(moment, args.node(0), args.node(2)),
    },
    Claim {
        says: &["{node} has stored the snapshot, so it sends {node} an acknowledgement."],
        holds: |moment, args| {
            is(moment).synced == is(moment).first_index - 1
                && sent(moment).iter().any(|reply| {
                    (reply.kind, reply.to) == (MessageKind::AppendResponse, args.node(1))
                })
        },
    },
    Claim {
        says: &[
            "A client closes its stream to {node}.",
            "A reader stops waiting at {node}.",
        ],
        holds: |moment, args| matches!(moment.event.kind, EventKind::Stream { node, event: StreamEvent::Closed(None), .. } if node == args.node(0)),
    },
    Claim {
        says: &["{nodes} are now down."],
        holds: |moment, args| {
            args.nodes(0)
                .iter()
                .all(|node| moment.node(*node).role().is_none())
        },
    },
    Claim {
        says: &["{node} applies it.", "{node} files it."],
        holds: |moment, args| moment.node(args.node(0)).applied > was(moment).applied,
    },
    Claim {
        says: &[
            "{node} applies it and responds.",
            "{node} files it and answers the reader.",
        ],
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
        says: &["{node} applies them."],
        holds: |moment, args| moment.node(args.node(0)).applied > was(moment).applied + 1,
    },
    Claim {
        says: &[
            "{node} applies entr{text}.",
            "{node} learns of the commit and applies entr{text}.",
        ],
        holds: |moment, args| {
            named(
                moment,
                &format!("entr{}", args.text(1)),
                was(moment).applied + 1..=u64::MAX,
            ) == Some(moment.node(args.node(0)).applied)
        },
    },
    Claim {
        says: &["{node} appends {entry} from {node}."],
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
        says: &["It appends {node}'s {entry} instead."],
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
        says: &[
            "{node} has not won its election in time, so it starts another one, for term {number}.",
        ],
        holds: |moment, args| {
            was(moment).role() == Some(Role::Candidate)
                && (was(moment).term + 1, moment.node(args.node(0)).term)
                    == (args.number(1), args.number(1))
        },
    },
    Claim {
        says: &["It is too late, because {node} has already won term {number}."],
        holds: |moment, args| {
            let (own, winner) = (is(moment), moment.node(args.node(0)));
            (own.role(), winner.role(), winner.term)
                == (Some(Role::Candidate), Some(Role::Leader), args.number(1))
                && own.term <= winner.term
        },
    },
    Claim {
        says: &["It cannot win while it reaches only {number} of {number} voters."],
        holds: |moment, args| reaches_minority(moment, args.number(0), args.number(1)),
    },
    Claim {
        says: &[
            "{node} has heard from its leader, {node}, within the election timeout, \
             so it ignores {node}'s RequestVote and stays in term {number}.",
        ],
        holds: |moment, args| {
            is(moment).leader == Some(args.node(1)) && ignores(moment, args.node(2), args.number(3))
        },
    },
    Claim {
        says: &[
            "{node} still regards itself as the leader, so it ignores {node}'s RequestVote and stays in term {number}.",
        ],
        holds: |moment, args| {
            moment.has_role(args.node(0), Role::Leader)
                && ignores(moment, args.node(1), args.number(2))
        },
    },
    Claim {
        says: &["{node} appends a no-op entry."],
        holds: |moment, args| {
            // A full disk can halt the node, and so lose the entry, within the same stop.
            stop(moment).any(|event| matches!(&event.kind, EventKind::Node { node, event: NodeEvent::Appended { entries } }
                if *node == args.node(0) && matches!(Subject::of_entry(&entries[0]), Subject::Empty(_))))
        },
    },
    Claim {
        says: &["This is a split vote: {nodes} share the votes, and none has a majority."],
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
        says: &["{node} is now a follower in term {number}."],
        holds: |moment, args| {
            moment.has_role(args.node(0), Role::Follower) && is(moment).term == args.number(1)
        },
    },
    Claim {
        says: &["{node} now follows {node} in term {number}."],
        holds: |moment, args| {
            moment.has_role(args.node(0), Role::Follower)
                && (is(moment).leader, is(moment).term) == (Some(args.node(1)), args.number(2))
        },
    },
    Claim {
        says: &["Its catalog was last saved before {entry}, which survives in its log."],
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
        says: &["Its last messages are still on their way."],
        holds: |moment, _| {
            moment
                .after
                .in_flight
                .iter()
                .any(|flight| flight.packet.from == is(moment).node)
        },
    },
    Claim {
        says: &[
            "{node} restarts with what its disk has kept: term {number} and its log up to entry {number}.",
        ],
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
        says: &[
            "It has also kept its vote for {node}, so it cannot vote for another node in term {number}.",
        ],
        holds: |moment, args| has_kept_vote(moment, args.node(0), args.number(1)),
    },
    Claim {
        says: &[
            "It has also kept its vote for itself, so it cannot vote for another node in term {number}.",
        ],
        holds: |moment, args| has_kept_vote(moment, is(moment).node, args.number(0)),
    },
    Claim {
        says: &["{node}'s fast clock has shortened its wait."],
        holds: |moment, args| {
            has_timed_out(moment, args.node(0)) && moment.node(args.node(0)).machine.clock_ppm > 0
        },
    },
    Claim {
        says: &["{node}'s slow clock makes its heartbeats less frequent."],
        holds: |moment, args| {
            moment.has_role(args.node(0), Role::Leader)
                && moment.node(args.node(0)).machine.clock_ppm < 0
        },
    },
    Claim {
        says: &["Its catalog lags behind until it learns what is committed."],
        holds: |moment, _| is(moment).applied.max(is(moment).commit) < is(moment).last_index(),
    },
    Claim {
        says: &[
            "With {nodes}, {node}'s majority changes from {number} of {number} to {number} of {number}.",
        ],
        holds: |moment, args| has_voters(moment, args, true),
    },
    Claim {
        says: &[
            "Without {nodes}, {node}'s majority changes from {number} of {number} to {number} of {number}.",
        ],
        holds: |moment, args| has_voters(moment, args, false),
    },
    Claim {
        says: &[
            "{node} cannot begin a membership change yet, so it appends an empty entry instead.",
        ],
        holds: |moment, _| {
            was(moment).role() == Some(Role::Leader)
                && is(moment)
                    .entry(first_appended(moment))
                    .is_some_and(|entry| entry.data().is_empty())
        },
    },
    Claim {
        says: &["The client has repeated its request, so {node} appends {entry} again."],
        holds: |moment, args| {
            let last = is(moment).last_index();
            named(moment, args.text(1), last..=last)
                .and(named(moment, args.text(1), 1..=last - 1))
                .is_some()
        },
    },
    Claim {
        says: &["{node} is standing in the same term."],
        holds: |moment, args| {
            moment.has_role(args.node(0), Role::Candidate)
                && moment.node(args.node(0)).term == is(moment).term
        },
    },
    Claim {
        says: &["It had not committed {entry}, which is on {number} of {number} disks."],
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
        says: &[
            "From now on, each node picks its election timeout between {number} ms and {number} ms.",
        ],
        holds: |moment, args| sets_timeouts(moment, args.number(0), args.number(1)),
    },
    Claim {
        says: &["From now on, every node has the same election timeout of {number} ms."],
        holds: |moment, args| sets_timeouts(moment, args.number(0), args.number(0)),
    },
    Claim {
        says: &["The client at {node} exits."],
        holds: |moment, args| matches!(moment.event.kind, EventKind::Program { node, event: ProgramEvent::Ended(_), .. } if node == args.node(0)),
    },
    Claim {
        says: &["All messages now take {line}"],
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
        says: &["On every link, {text} of the messages are now lost."],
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
        says: &["The link between {node} and {node} is cut."],
        holds: |moment, args| {
            [(0, 1), (1, 0)].into_iter().all(|(from, to)| {
                actions(moment).any(|action| action.cuts(args.node(from), args.node(to)))
            })
        },
    },
    Claim {
        says: &["{node}'s messages no longer reach {nodes}."],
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
        says: &["{node} no longer hears from {nodes}."],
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
        says: &["{node} loses its links to {nodes}."],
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
        says: &["{node} now reaches only {nodes}."],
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
        says: &["{node} has stored its vote, and sends it to {node}."],
        holds: |moment, args| {
            sent(moment).iter().any(|vote| {
                (vote.kind, vote.from, vote.to, vote.reject)
                    == (MessageKind::VoteResponse, args.node(0), args.node(1), false)
            })
        },
    },
    Claim {
        says: &["It cannot acknowledge that until its disk has stored it."],
        holds: |moment, _| is(moment).synced < is(moment).last_index(),
    },
    Claim {
        says: &["{number} messages are dropped."],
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
        says: &["The same holds in the other direction."],
        holds: |moment, _| {
            links(moment)
                .iter()
                .all(|(from, to)| links(moment).contains(&(*to, *from)))
        },
    },
    Claim {
        says: &["In all, this applies to {number} one-way links."],
        holds: |moment, args| links(moment).len() as u64 == args.number(0),
    },
    Claim {
        says: &["The same applies to {nodes}."],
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
    let (old, new) = (
        &was(moment).configuration.voters,
        &is(moment).configuration.voters,
    );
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
