//! The outcomes with which stories end. They are judged by the nodes and the trace alone.

use glassraft_base::etcd_api::Error;
use glassraft_base::{NodeId, Role};
use glassraft_raft::configuration_of;
use glassraft_run::{Asked, Frame, NodeFrame, NodeState, Told};
use glassraft_world::raft_log::{LogEntry, Subject};
use glassraft_world::{
    Action, Event, EventId, EventKind, LossReason, MessageKind, NodeEvent, Outcome, ProgramEvent,
    SystemKind,
};

use super::reach::{can_win, is_stuck, leader, leads, reached, talks};
use super::step::{arrival, sent};
use crate::claims::claim::{Args, Claim};
use crate::claims::moment::{Moment, is_majority};
use crate::claims::named::is_entry;
use crate::texts::duration;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["outcomes/leads-now(leader)"],
        holds: |moment, args| leads(moment, args.node(0)),
    },
    Claim {
        says: &["outcomes/gap(time)"],
        holds: |moment, args| duration(gap_us(moment)) == args.text(0),
    },
    Claim {
        says: &["outcomes/deposed(node, leader)"],
        holds: |moment, args| {
            let mut actions = moment
                .earlier()
                .filter(|(_, event)| matches!(event.kind, EventKind::Acted { .. }));
            !moment.run.setup().options.pre_vote
                && actions.any(|(id, _)| {
                    let then = moment.run.frame_after(id.0).expect("it is recorded");
                    leader(&then)
                        .zip(then.node(args.node(0)))
                        .is_some_and(|(own, absent)| {
                            own.node == args.node(1)
                                && absent.term > own.term
                                && moment.node(own.node).term >= absent.term
                        })
                })
        },
    },
    Claim {
        says: &["outcomes/retried(entry, count)"],
        holds: |moment, args| {
            moment.after.nodes.iter().any(|own| {
                let open = own
                    .newest_entries()
                    .filter(|entry| entry.index() > moment.after.max_commit());
                open.filter(|entry| is_entry(args.text(0), entry)).count() as u64 >= args.number(1)
            })
        },
    },
    Claim {
        says: &["outcomes/campaigns(node)"],
        holds: |moment, args| {
            moment.has_role(args.node(0), Role::Candidate)
                && leader(&moment.after)
                    .is_some_and(|own| !talks(&moment.after, own.node, args.node(0)))
        },
    },
    Claim {
        says: &["outcomes/leads-without-vote(leader)"],
        holds: |moment, args| {
            let own = moment.node(args.node(0));
            own.role() == Some(Role::Leader) && own.configuration.learners.contains(&own.node)
        },
    },
    Claim {
        says: &["outcomes/handover(leader, node)"],
        holds: |moment, args| {
            let ordered = Action::TransferLeader {
                node: args.node(0),
                to: args.node(1),
            };
            moment.earlier().any(|(_, event)| matches!(&event.kind, EventKind::Acted { action, .. } if **action == ordered))
        },
    },
    Claim {
        says: &["outcomes/full-disk(leader)"],
        holds: |moment, args| {
            leads(moment, args.node(0)) && moment.node(args.node(0)).machine.disk_full
        },
    },
    Claim {
        says: &["outcomes/too-few-disks(leader, count, of)"],
        holds: |moment, args| {
            storing(moment, args.node(0)) == (args.number(1), args.number(2))
                && 2 * args.number(1) <= args.number(2)
        },
    },
    Claim {
        says: &["outcomes/split-votes(count)"],
        holds: |moment, args| {
            let terms = Vec::from_iter(past(moment).filter_map(|event| match report(event)? {
                NodeEvent::Became {
                    role: Role::Candidate,
                    term,
                    ..
                } => Some(*term),
                _ => None,
            }));
            terms
                .chunk_by(u64::eq)
                .filter(|rivals| rivals.len() > 1)
                .count() as u64
                >= args.number(0)
        },
    },
    Claim {
        says: &["outcomes/outdated-logs(nodes)"],
        holds: |moment, args| {
            args.nodes(0).into_iter().all(|node| {
                let end = |own: &NodeFrame| (own.term_at(own.last_index()), own.last_index());
                moment
                    .after
                    .nodes
                    .iter()
                    .any(|other| end(other) > end(moment.node(node)))
                    || moment.arrived().any(|(.., reply)| {
                        (reply.kind, reply.to, reply.reject)
                            == (MessageKind::VoteResponse, node, true)
                    })
            })
        },
    },
    Claim {
        says: &["outcomes/leads-all(leader)"],
        holds: |moment, args| leads(moment, args.node(0)) && reached(moment).0 == reached(moment).1,
    },
    Claim {
        says: &["outcomes/leads-most(leader, count, of)"],
        holds: |moment, args| {
            leads(moment, args.node(0))
                && storing(moment, args.node(0)) == (args.number(1), args.number(2))
        },
    },
    Claim {
        says: &["outcomes/survived-one(entry)"],
        holds: |moment, args| {
            is_complete(moment)
                && committed_writes(moment) == 1
                && entries(moment, args.text(0)).any(|entry| is_committed(moment, entry))
        },
    },
    Claim {
        says: &["outcomes/survived-two()"],
        holds: |moment, _| is_complete(moment) && committed_writes(moment) == 2,
    },
    Claim {
        says: &["outcomes/survived-many(count)"],
        holds: |moment, args| is_complete(moment) && committed_writes(moment) == args.number(0),
    },
    Claim {
        says: &["outcomes/survived-all()"],
        holds: |moment, _| is_complete(moment),
    },
    Claim {
        says: &["outcomes/survived-deletion(entry)"],
        holds: |moment, args| {
            is_complete(moment)
                && entries(moment, args.text(0)).any(|entry| {
                    let subject = Subject::of_entry(entry);
                    let is_gone =
                        |key| leader(&moment.shown).is_some_and(|own| own.held(key).is_none());
                    is_committed(moment, entry)
                        && subject.value().is_none()
                        && subject.written_key().is_some_and(is_gone)
                })
        },
    },
    Claim {
        says: &["outcomes/head-start(leader, leader)"],
        holds: |moment, args| {
            let node = args.node(0);
            let has_timed_out = |event: &Event| {
                event.node() == node && matches!(report(event), Some(NodeEvent::TimedOut(_)))
            };
            leads(moment, node)
                && moment.node(node).machine.clock_ppm > 0
                && past(moment).any(has_timed_out)
        },
    },
    Claim {
        says: &["outcomes/wins(later, earlier)"],
        holds: |moment, args| {
            let log = committed(moment);
            let Some(place) = log.iter().rposition(|entry| is_entry(args.text(0), entry)) else {
                return false;
            };
            let winner = Subject::of_entry(&log[place]);
            let key = winner.written_key().unwrap_or_default();
            let is_rival = |entry: &LogEntry| {
                is_entry(args.text(1), entry) && Subject::of_entry(entry).written_key() == Some(key)
            };
            log[..place].iter().any(is_rival)
                && moment
                    .shown
                    .nodes
                    .iter()
                    .any(|node| node.held(key).as_deref() == winner.value())
        },
    },
    Claim {
        says: &["outcomes/recent-writes(committed, count, acknowledged)"],
        holds: |moment, args| {
            let log = Vec::from_iter(committed(moment).iter().map(Subject::of_entry));
            let mut writes = 0;
            let mut in_log = 0;
            let mut acknowledged = 0;
            for exchange in moment.shown.exchanges() {
                if let Asked::Write(value) = &exchange.asked {
                    let is_own = |subject: &Subject| {
                        subject.written_key() == Some(&exchange.key)
                            && subject.value() == Some(value)
                    };
                    writes += 1;
                    in_log += u64::from(log.iter().any(is_own));
                    acknowledged += u64::from(exchange.told == Told::Ok);
                }
            }
            // A lost write may have the same key and value as a committed one.
            (acknowledged..=in_log).contains(&args.number(0))
                && args.number(1) == writes
                && args.number(2) == acknowledged
        },
    },
    Claim {
        says: &["outcomes/majority(nodes)"],
        holds: |moment, args| {
            let frame = &moment.shown;
            leader(frame).is_some_and(|own| {
                args.nodes(0)
                    .iter()
                    .all(|node| talks(frame, own.node, *node))
                    && is_majority(&own.configuration, |voter| args.nodes(0).contains(&voter))
            })
        },
    },
    Claim {
        says: &["outcomes/minority(nodes)"],
        holds: |moment, args| {
            !args
                .nodes(0)
                .iter()
                .any(|node| can_win(&moment.shown, moment.node(*node)))
        },
    },
    Claim {
        says: &["outcomes/elections(count)"],
        holds: |moment, args| {
            let mut won = past(moment).filter_map(|event| match report(event)? {
                NodeEvent::Became {
                    role: Role::Leader,
                    term,
                    ..
                } => Some(*term),
                _ => None,
            });
            won.next() >= Some(won.next().unwrap_or(0) + args.number(0))
        },
    },
    Claim {
        says: &["outcomes/unaware(node)"],
        holds: |moment, args| {
            moment.has_role(args.node(0), Role::Leader) && !leads(moment, args.node(0))
        },
    },
    Claim {
        says: &["outcomes/snapshot()"],
        holds: |moment, _| {
            moment
                .arrived()
                .any(|(.., packet)| packet.kind == MessageKind::Snapshot)
        },
    },
    Claim {
        says: &["outcomes/unreached(leader, nodes)"],
        holds: |moment, args| {
            leads(moment, args.node(0))
                && !args
                    .nodes(1)
                    .iter()
                    .any(|node| talks(&moment.shown, args.node(0), *node))
        },
    },
    Claim {
        says: &["outcomes/caught-up(leader, nodes)"],
        holds: are_level,
    },
    Claim {
        says: &["outcomes/resent(leader, nodes)"],
        holds: |moment, args| are_level(moment, args) && has_dropped(moment),
    },
    Claim {
        says: &["outcomes/dropped()"],
        holds: |moment, _| leader(&moment.shown).is_some() && has_dropped(moment),
    },
    Claim {
        says: &["outcomes/nothing-discarded()"],
        holds: |moment, _| {
            let heals = |action: &Action| {
                matches!(
                    action,
                    Action::Heal | Action::Link { .. } | Action::Partition { .. }
                )
            };
            let since = past(moment).take_while(
                |event| !matches!(&event.kind, EventKind::Acted { action, .. } if heals(action)),
            );
            let then = moment
                .run
                .frame_after(moment.after.events - since.count() as u64)
                .expect("it is recorded");
            then.nodes.iter().all(|was| {
                was.newest_entries().all(|entry| {
                    entry.index() > was.synced
                        || moment
                            .node(was.node)
                            .entry(entry.index())
                            .is_none_or(|own| own == entry)
                })
            })
        },
    },
    Claim {
        says: &["outcomes/too-few(count, of, missing)"],
        holds: |moment, args| {
            let mut groups = moment
                .shown
                .nodes
                .iter()
                .flat_map(|own| [&own.configuration.voters, &own.configuration.outgoing]);
            let running = |voters: &[NodeId]| {
                voters
                    .iter()
                    .filter(|node| talks(&moment.shown, **node, **node))
                    .count() as u64
            };
            is_stuck(moment)
                && args.number(0) + args.number(2) == args.number(1) / 2 + 1
                && groups.any(|voters| {
                    (running(voters), voters.len() as u64) == (args.number(0), args.number(1))
                })
        },
    },
    Claim {
        says: &["outcomes/divided()"],
        holds: |moment, _| is_stuck(moment),
    },
    Claim {
        says: &["outcomes/unstable(time, terms)"],
        holds: |moment, args| {
            let start = past(moment)
                .map(|event| event.at)
                .filter(|at| duration(moment.event.at - at) == args.text(0))
                .min();
            let bids = past(moment).filter(|event| {
                Some(event.at) >= start
                    && matches!(
                        report(event),
                        Some(NodeEvent::Became {
                            role: Role::Candidate,
                            ..
                        })
                    )
            });
            start.is_some() && bids.count() as u64 >= args.number(1)
        },
    },
    Claim {
        says: &["outcomes/needs-links()"],
        holds: |moment, _| moment.shown.links.iter().any(|(.., link)| link.cut),
    },
    Claim {
        says: &["outcomes/needs-timing()"],
        holds: |moment, _| !is_stuck(moment),
    },
    Claim {
        says: &["outcomes/unsettled(time)"],
        holds: |moment, _| moment.event.at >= 20_000_000,
    },
    Claim {
        says: &["outcomes/members(needed, of)"],
        holds: |moment, args| {
            leader(&moment.shown).is_some_and(|own| own.configuration.outgoing.is_empty())
                && reached(moment).1 == args.number(1)
                && args.number(0) == args.number(1) / 2 + 1
        },
    },
    Claim {
        says: &["outcomes/learners(nodes)"],
        holds: |moment, args| {
            leader(&moment.shown).is_some_and(|own| own.configuration.learners == args.nodes(0))
        },
    },
    Claim {
        says: &["outcomes/unhealthy()"],
        holds: |moment, _| {
            past(moment).any(|event| match &event.kind {
                EventKind::Responded { result, .. } => {
                    matches!(**result, Err(Error::Unhealthy | Error::NotEnoughStarted))
                }
                _ => false,
            })
        },
    },
    Claim {
        says: &[
            "outcomes/committed(entry)",
            "outcomes/all-committed(entries)",
        ],
        holds: |moment, args| each(moment, args, |entry| is_committed(moment, entry)),
    },
    Claim {
        says: &["outcomes/repeated(entry)"],
        holds: |moment, args| {
            each(moment, args, |entry| {
                is_committed(moment, entry)
                    && appended(moment).any(|other| {
                        other != entry && Subject::of_entry(other) == Subject::of_entry(entry)
                    })
            })
        },
    },
    Claim {
        says: &["outcomes/inherited(entry, leader)"],
        holds: |moment, args| {
            each(moment, args, |entry| {
                is_committed(moment, entry)
                    && committed(moment)
                        .last()
                        .is_some_and(|own| own.term() > entry.term())
                    && entry.term() < moment.node(args.node(1)).term
            })
        },
    },
    Claim {
        says: &[
            "outcomes/overruled(entry)",
            "outcomes/discarded(entry, nodes)",
        ],
        holds: |moment, args| {
            each(moment, args, |entry| {
                !is_committed(moment, entry)
                    && !is_open(moment, entry)
                    && !args
                        .nodes(1)
                        .iter()
                        .any(|node| has(moment.node(*node), entry))
            })
        },
    },
    Claim {
        says: &["outcomes/vanished(entry)"],
        holds: is_in_no_log,
    },
    Claim {
        says: &["outcomes/sent-to-crashed(entry, node)"],
        holds: |moment, args| {
            moment.node(args.node(1)).role().is_none() && is_in_no_log(moment, args)
        },
    },
    Claim {
        says: &["outcomes/awaits-entry(entry, leader)"],
        holds: |moment, args| {
            leads(moment, args.node(1))
                && each(moment, args, |entry| {
                    is_open(moment, entry) && has(moment.node(args.node(1)), entry)
                })
        },
    },
    Claim {
        says: &["outcomes/doomed(entry, leader)"],
        holds: |moment, args| {
            leads(moment, args.node(1))
                && each(moment, args, |entry| {
                    is_open(moment, entry) && !has(moment.node(args.node(1)), entry)
                })
        },
    },
    Claim {
        says: &["outcomes/awaits-quorum(entry, nodes)"],
        holds: |moment, args| {
            args.nodes(1).iter().all(|node| {
                each(moment, args, |entry| {
                    is_open(moment, entry) && has(moment.node(*node), entry)
                })
            })
        },
    },
    Claim {
        says: &["outcomes/under-way(entry)"],
        holds: |moment, _| {
            let frame = &moment.after;
            let may_be_held = moment.run.setup().system == SystemKind::Consul
                && frame
                    .nodes
                    .iter()
                    .any(|node| node.role().is_some() && node.leader.is_none());
            may_be_held
                || !frame.requests.is_empty()
                || !frame.programs.is_empty()
                || frame.in_flight.iter().next().is_some()
                || frame
                    .nodes
                    .iter()
                    .any(|node| matches!(node.state, NodeState::Paused(_)))
        },
    },
    Claim {
        says: &["outcomes/no-promise()", "outcomes/untold()"],
        holds: |moment, _| past(moment).any(is_failure),
    },
    Claim {
        says: &[
            "outcomes/unanswered(node)",
            "outcomes/unanswered-down(node)",
        ],
        holds: |moment, args| {
            past(moment).any(|event| is_failure(event) && event.node() == args.node(0))
        },
    },
    Claim {
        says: &["outcomes/current()"],
        holds: |moment, _| {
            leader(&moment.shown)
                .is_some_and(|own| own.applied_index() >= moment.shown.max_commit())
        },
    },
    Claim {
        says: &["outcomes/message-lost(message.from, message.kind, to)"],
        holds: |moment, args| has_ended(moment, [args.node(0), args.node(2)], false),
    },
    Claim {
        says: &[
            "outcomes/message-idle(message.from, message.kind, to)",
            "outcomes/message-counted(message.from, message.kind, to)",
        ],
        holds: |moment, args| has_ended(moment, [args.node(0), args.node(2)], true),
    },
    Claim {
        says: &["outcomes/message-handled(to, message.from)"],
        holds: |moment, args| has_ended(moment, [args.node(1), args.node(0)], true),
    },
    Claim {
        says: &["outcomes/message-discarded(message.from, message.kind, to)"],
        holds: |moment, args| {
            [(moment.id, moment.event)]
                .into_iter()
                .chain(moment.earlier())
                .any(|(id, event)| {
                    let next = moment.run.trace().get(EventId(id.0 + 1));
                    matches!(event.kind, EventKind::Delivered { packet, .. }
                    if matches!(packet.kind, MessageKind::Proposal | MessageKind::LeaseRequest)
                        && (packet.from, packet.to) == (args.node(0), args.node(2)))
                        && next.is_none_or(|later| later.cause() != Some(id))
                })
        },
    },
    Claim {
        says: &["outcomes/message-outdated(message.from, message.kind, to)"],
        holds: |moment, args| {
            has_ended(moment, [args.node(0), args.node(2)], true)
                && moment
                    .arrived()
                    .map(|(.., packet)| packet)
                    .chain(arrival(moment))
                    .any(|packet| {
                        packet.from == args.node(0)
                            && u64::from(packet.term) < moment.node(args.node(2)).term
                    })
        },
    },
    Claim {
        says: &["outcomes/held(from, kind, to)"],
        holds: |moment, args| {
            moment.shown.in_flight.iter().any(|it| {
                (it.packet.from, it.packet.to, it.arrives_at) == (args.node(0), args.node(2), None)
            })
        },
    },
    Claim {
        says: &["stops/sender-down(node)"],
        holds: |moment, args| {
            moment.node(args.node(0)).role().is_none()
                && (arrival(moment).is_some_and(|packet| packet.from == args.node(0))
                    || sent(moment).iter().any(|reply| reply.to == args.node(0)))
        },
    },
    Claim {
        says: &["stops/handed-over(node)"],
        holds: |moment, args| {
            arrival(moment).is_some_and(|order| {
                (order.kind, order.from) == (MessageKind::TimeoutNow, args.node(0))
            })
        },
    },
    Claim {
        says: &["stops/reunited(nodes)"],
        holds: |moment, args| {
            args.nodes(0)
                .iter()
                .all(|node| can_win(&moment.after, moment.node(*node)))
        },
    },
];

/// All events so far, the last first.
fn past<'m>(moment: &'m Moment<'_>) -> impl Iterator<Item = &'m Event> {
    [moment.event]
        .into_iter()
        .chain(moment.earlier().map(|(_, event)| event))
}

fn report(event: &Event) -> Option<&NodeEvent> {
    match &event.kind {
        EventKind::Node { event: inner, .. } => Some(inner),
        _ => None,
    }
}

/// The voters that a node reaches and whose disks have room, and all its voters.
fn storing(moment: &Moment<'_>, node: NodeId) -> (u64, u64) {
    let voters = &moment.node(node).configuration.voters;
    let able = voters.iter().filter(|voter| {
        talks(&moment.shown, node, **voter) && !moment.node(**voter).machine.disk_full
    });
    (able.count() as u64, voters.len() as u64)
}

/// How long the last time without a leader was.
fn gap_us(moment: &Moment<'_>) -> u64 {
    let mut frame = Frame::new(moment.run.setup().nodes);
    let mut last = None;
    let mut ends = [0, 0];
    for event in Vec::from_iter(past(moment)).into_iter().rev() {
        frame.apply(event);
        let now = leader(&frame).map(|own| (own.node, own.term));
        if now != last {
            ends = [last.map_or(ends[0], |_| event.at), event.at];
            last = now;
        }
    }
    ends[1] - ends[0]
}

fn are_level(moment: &Moment<'_>, args: &Args<'_>) -> bool {
    let own = moment.node(args.node(0));
    leads(moment, own.node)
        && args.nodes(1).iter().all(|node| {
            moment.node(*node).applied_index() >= own.commit
                && moment.node(*node).synced >= own.last_index()
        })
}

fn has(node: &NodeFrame, entry: &LogEntry) -> bool {
    node.entry(entry.index()) == Some(entry)
}

pub(super) fn appended<'m>(moment: &'m Moment<'_>) -> impl Iterator<Item = &'m LogEntry> {
    past(moment).flat_map(|event| match report(event) {
        Some(NodeEvent::Appended { entries }) => &entries[..],
        _ => &[],
    })
}

fn entries<'m>(moment: &'m Moment<'_>, name: &'m str) -> impl Iterator<Item = &'m LogEntry> {
    appended(moment).filter(move |entry| is_entry(name, entry))
}

/// The writes that the first argument names, unless it only counts them.
fn names<'t>(args: &Args<'t>) -> impl Iterator<Item = &'t str> {
    let all = args
        .text(0)
        .trim_start_matches("each of ")
        .split(", ")
        .flat_map(|part| part.split(" and "));
    all.filter(|name| !name.ends_with(" writes") && *name != "deletions")
}

pub(super) fn each(
    moment: &Moment<'_>,
    args: &Args<'_>,
    holds: impl Fn(&LogEntry) -> bool,
) -> bool {
    names(args).all(|name| entries(moment, name).any(&holds))
}

/// The entries that any node has committed, by their indexes.
fn committed(moment: &Moment<'_>) -> Vec<LogEntry> {
    let mut frame = Frame::new(moment.run.setup().nodes);
    let mut all = Vec::new();
    for event in Vec::from_iter(past(moment)).into_iter().rev() {
        frame.apply(event);
        if let Some(NodeEvent::Committed { index }) = report(event) {
            let new = all.last().map_or(0, LogEntry::index) + 1..=*index;
            all.extend(new.filter_map(|at| frame.nodes[event.node().index()].entry(at).cloned()));
        }
    }
    all
}

/// How many writes of clients have been committed. The commands of a table have no key, but stand for writes.
fn committed_writes(moment: &Moment<'_>) -> u64 {
    let is_write = |entry: &&LogEntry| match Subject::of_entry(entry) {
        _ if entry.read_key().is_some() || configuration_of(entry).is_some() => false,
        Subject::Command(_) if moment.run.setup().system == SystemKind::Raft => true,
        subject => subject.written_key().is_some(),
    };
    committed(moment).iter().filter(is_write).count() as u64
}

pub(super) fn is_committed(moment: &Moment<'_>, entry: &LogEntry) -> bool {
    committed(moment).contains(entry)
}

fn is_open(moment: &Moment<'_>, entry: &LogEntry) -> bool {
    committed(moment)
        .last()
        .is_none_or(|last| last.index() < entry.index() && last.term() <= entry.term())
}

fn is_complete(moment: &Moment<'_>) -> bool {
    leader(&moment.shown).is_some_and(|own| {
        committed(moment)
            .iter()
            .all(|entry| entry.index() < own.first_index || has(own, entry))
    })
}

fn is_failure(event: &Event) -> bool {
    match &event.kind {
        EventKind::Responded { result, .. } => result.is_err(),
        EventKind::Program {
            event: ProgramEvent::Printed(output),
            ..
        } => output.outcome.is_some_and(Outcome::is_failure),
        EventKind::Program {
            event: ProgramEvent::Ended(exit),
            ..
        } => *exit != 0,
        _ => false,
    }
}

fn has_dropped(moment: &Moment<'_>) -> bool {
    past(moment).any(|event| {
        matches!(
            event.kind,
            EventKind::Lost {
                reason: LossReason::Dropped,
                ..
            }
        )
    })
}

/// Whether a message on this link, which the user has copied or held up, has arrived or has been lost.
fn has_ended(moment: &Moment<'_>, link: [NodeId; 2], has_arrived: bool) -> bool {
    let trace = moment.run.trace();
    let touched = Vec::from_iter(moment.earlier().filter_map(|(id, event)| match event.kind {
        EventKind::Rerouted { sent: of, .. } => Some(of),
        EventKind::Sent { .. } => {
            matches!(trace.get(event.cause()?)?.kind, EventKind::Acted { .. }).then_some(id)
        }
        _ => None,
    }));
    past(moment).any(|event| match event.kind {
        EventKind::Delivered {
            sent: of, packet, ..
        }
        | EventKind::Lost {
            sent: of, packet, ..
        } => {
            touched.contains(&of)
                && [packet.from, packet.to] == link
                && has_arrived == matches!(event.kind, EventKind::Delivered { .. })
        }
        _ => false,
    })
}

fn is_in_no_log(moment: &Moment<'_>, args: &Args<'_>) -> bool {
    // An earlier write may have had the same name.
    names(args).all(|name| {
        entries(moment, name).all(|entry| {
            is_committed(moment, entry) || !moment.shown.nodes.iter().any(|node| has(node, entry))
        })
    })
}
