//! Entries of the log: proposed, on disk, committed, applied, overwritten.

use std::ops::RangeInclusive;

use glassraft_base::{NodeId, Role};
use glassraft_run::NodeFrame;
use glassraft_world::NodeEvent;
use glassraft_world::raft_log::LogEntry;

use crate::claims::claim::Claim;
use crate::claims::moment::{Moment, is_majority, named_entry};
use crate::claims::named;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["log/began-term(node)"],
        holds: |moment, args| {
            let leader = moment.node(args.node(0));
            let entry = proposed(moment, leader.node);
            entry.is_some_and(|entry| {
                (entry.data().is_empty() || entry.as_command() == Some("noop"))
                    && is_first_of_term(moment, leader.node, entry)
            }) && has_others(moment, leader.node)
        },
    },
    Claim {
        says: &["log/added(node, entry)"],
        holds: |moment, args| {
            let entry = proposed(moment, args.node(0));
            entry.is_some_and(|entry| named::is_entry(args.text(1), entry))
                && has_others(moment, args.node(0))
        },
    },
    Claim {
        says: &["log/added-alone(node, entry)", "program/adds(node, entry)"],
        holds: |moment, args| {
            let entry = proposed(moment, args.node(0));
            entry.is_some_and(|entry| named::is_entry(args.text(1), entry))
        },
    },
    Claim {
        says: &["log/stored-by(node, entry, copies, voters)"],
        holds: |moment, args| {
            let node = args.node(0);
            let voters = &moment.node(node).configuration.voters;
            voters.contains(&node)
                && is_newly_on_disk(moment, node, args.text(1))
                && has_copies(moment, node, args.number(2), args.number(3))
        },
    },
    Claim {
        says: &["log/stored(node, entry)"],
        holds: |moment, args| is_newly_on_disk(moment, args.node(0), args.text(1)),
    },
    Claim {
        says: &["log/stored-by-majority(copies, voters, entry, leader)"],
        holds: |moment, args| {
            let node = moment.event.node();
            let leader = moment.node(args.node(3));
            // Earlier entries of the same disk write may have the same name.
            let last = moment.node(node).synced;
            let entry = named_entry(args.text(2), moment.node(node), last..=last);
            // The leader commits the entry as soon as it hears of the copies.
            entry.is_some_and(|entry| {
                leader.role() == Some(Role::Leader)
                    && leader.term == entry.term()
                    && leader.commit < entry.index()
            }) && has_copies(moment, node, args.number(0), args.number(1))
        },
    },
    Claim {
        says: &[
            "log/truncated(node, entry)",
            "systems/truncated(node, entry) system!=redis",
        ],
        holds: |moment, args| {
            // What is committed is never deleted.
            let was = moment.was(args.node(0));
            let is = moment.node(args.node(0));
            // A client's retry has the same name as its first attempt.
            let deleted = (was.commit + 1..=was.last_index())
                .rev()
                .find_map(|index| named_entry(args.text(1), was, index..=index));
            let leader = is.leader.map(|leader| moment.node(leader));
            deleted.is_some_and(|entry| {
                let has = |node: &NodeFrame| node.entry(entry.index()) == Some(entry);
                !has(is) && leader.is_some_and(|leader| !has(leader))
            })
        },
    },
    Claim {
        says: &["log/committed(entry, node)"],
        holds: |moment, args| {
            let node = args.node(1);
            // A client's retry has the same name as its first attempt.
            let mut newest_first = committed(moment, node).rev();
            let entry = newest_first
                .find_map(|index| named_entry(args.text(0), moment.node(node), index..=index));
            // Copies commit only what the leader has added in its own term (§5.4.2).
            entry.is_some_and(|entry| {
                moment.has_role(node, Role::Leader)
                    && entry.term() == moment.node(node).term
                    && has_majority(moment, node, entry)
            })
        },
    },
    Claim {
        says: &[
            "log/committed-with(term, entry)",
            "library/log/committed-with-by(term, entry)",
        ],
        holds: |moment, args| {
            let node = moment.event.node();
            let term = args.number(0);
            let is = moment.node(node);
            let committed = committed(moment, node);
            let named = named_entry(args.text(1), is, committed.clone());
            let mut entries = committed.filter_map(|index| is.entry(index));
            let first = entries.find(|entry| entry.term() == term);
            is.term == term
                && named.is_some_and(|entry| entry.term() < term)
                && first.is_some_and(|first| {
                    named::is_entry(&format!("the no-op entry of term {term}"), first)
                        && is_first_of_term(moment, node, first)
                        && has_majority(moment, node, first)
                })
        },
    },
    Claim {
        says: &["log/applied(node, entry)"],
        holds: |moment, args| changes_catalog(moment, args.node(0), args.text(1)),
    },
    Claim {
        says: &["log/heard-and-applied(node, entry)"],
        holds: |moment, args| {
            let node = args.node(0);
            // The message that says so is the last one that has arrived.
            let mut arrived = moment.arrived();
            let hears = arrived.next().is_some_and(|(id, event, packet)| {
                let before = moment.run.frame_after(id.0).expect("it is recorded");
                event.at == moment.event.at
                    && packet.to == node
                    && packet.kind.is_from_leader()
                    && before.node(node).expect("it exists").commit < moment.node(node).applied
            });
            hears && changes_catalog(moment, node, args.text(1))
        },
    },
    Claim {
        says: &[
            "library/log/applied(node, entry)",
            "library/log/heard-and-applied(node, entry)",
        ],
        holds: |moment, args| changes_catalog(moment, args.node(0), args.text(1)),
    },
];

/// The first entry that a leader has just added to its log, in its own term.
fn proposed<'m>(moment: &'m Moment<'_>, leader: NodeId) -> Option<&'m LogEntry> {
    let (node, NodeEvent::Appended { entries }) = moment.node_event()? else {
        return None;
    };
    let term = moment.node(leader).term;
    let entry = entries.first().filter(|entry| entry.term() == term);
    if node != leader || !moment.has_role(leader, Role::Leader) {
        return None;
    }
    entry
}

/// Whether a cluster has another member.
fn has_others(moment: &Moment<'_>, leader: NodeId) -> bool {
    let configuration = &moment.node(leader).configuration;
    let mut members = configuration.voters.iter().chain(&configuration.learners);
    members.any(|member| *member != leader)
}

fn is_first_of_term(moment: &Moment<'_>, node: NodeId, entry: &LogEntry) -> bool {
    let before = moment.node(node).entry(entry.index() - 1);
    before.is_none_or(|before| before.term() < entry.term())
}

/// The indexes that a disk has just got.
fn synced(moment: &Moment<'_>, node: NodeId) -> RangeInclusive<u64> {
    moment.was(node).synced + 1..=moment.node(node).synced
}

fn is_newly_on_disk(moment: &Moment<'_>, node: NodeId, name: &str) -> bool {
    named_entry(name, moment.node(node), synced(moment, node)).is_some()
}

/// Whether `count` of `of` voters have the newest entry on the disk of a node.
fn has_copies(moment: &Moment<'_>, node: NodeId, count: u64, of: u64) -> bool {
    let is = moment.node(node);
    let Some(entry) = is.entry(is.synced) else {
        return false;
    };
    let voters = &is.configuration.voters;
    let copies = voters
        .iter()
        .filter(|voter| moment.is_on_disk(**voter, entry.index(), entry.term()));
    is.configuration.outgoing.is_empty()
        && (copies.count() as u64, voters.len() as u64) == (count, of)
}

/// The indexes of which a node has just learnt that they are committed.
fn committed(moment: &Moment<'_>, node: NodeId) -> RangeInclusive<u64> {
    moment.was(node).commit + 1..=moment.node(node).commit
}

fn has_majority(moment: &Moment<'_>, node: NodeId, entry: &LogEntry) -> bool {
    is_majority(&moment.node(node).configuration, |voter| {
        moment.is_on_disk(voter, entry.index(), entry.term())
    })
}

/// Whether a node has just applied an entry of this name, and its keys differ now.
fn changes_catalog(moment: &Moment<'_>, node: NodeId, name: &str) -> bool {
    let Some((of, NodeEvent::Applied { index, .. })) = moment.node_event() else {
        return false;
    };
    let was = moment.was(node);
    let is = moment.node(node);
    of == node
        && named_entry(name, is, *index..=*index).is_some()
        && was.revision < is.revision
        && was.keyspace != is.keyspace
}
