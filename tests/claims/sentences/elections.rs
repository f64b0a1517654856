//! Elections.

use glassraft_base::{NodeId, Role, TimerKind};
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::orders::RuleChange;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{EventKind, MessageKind, NodeEvent, Packet};

use crate::claims::claim::Claim;
use crate::claims::moment::{Moment, is_majority};

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["elections/started(node, term) timed-out=yes"],
        holds: |moment, args| {
            let node = args.node(0);
            let term = args.number(1);
            stands(moment, node, term) && has_heard_no_leader(moment, node)
        },
    },
    Claim {
        says: &["elections/started(node, term) timed-out=no"],
        holds: |moment, args| stands(moment, args.node(0), args.number(1)),
    },
    Claim {
        says: &["elections/started-pre-vote(node, term)"],
        holds: |moment, args| {
            let node = args.node(0);
            let next = args.number(1);
            moment.has_role(node, Role::PreCandidate)
                && moment.node(node).term + 1 == next
                && moment.was(node).term + 1 == next
        },
    },
    Claim {
        says: &[
            "elections/voted(node, candidate, term)",
            "events/voted(node, candidate, term)",
            "systems/voted-in-term(node, candidate, term) system!=zookeeper system!=redis",
        ],
        holds: |moment, args| {
            let voter = args.node(0);
            let candidate = args.node(1);
            let term = args.number(2);
            let voter = moment.node(voter);
            (voter.vote, voter.term) == (Some(candidate), term)
                && (moment.node(candidate).term >= term
                    || has_changed(moment, RuleChange::VoteInOldTerm))
        },
    },
    Claim {
        says: &["elections/got-some(node, votes, needed)"],
        holds: |moment, args| {
            let node = args.node(0);
            has_votes(moment, node, args.number(1)) && needs(moment, node, args.number(2))
        },
    },
    Claim {
        says: &["elections/got-majority(node, needed) needed!=1"],
        holds: |moment, args| {
            let node = args.node(0);
            has_votes(moment, node, args.number(1)) && needs(moment, node, args.number(1))
        },
    },
    Claim {
        says: &["elections/got-majority(node) needed=1"],
        holds: |moment, args| has_votes(moment, args.node(0), 1) && needs(moment, args.node(0), 1),
    },
    Claim {
        says: &["elections/under-way(next, missing)"],
        holds: |moment, args| {
            let EventKind::Delivered { packet, .. } = &moment.event.kind else {
                return false;
            };
            let candidate = moment.node(packet.to);
            let majority = candidate.configuration.voters.len() / 2 + 1;
            let missing = majority - candidate.votes.len();
            let is_next = args.number(1) == missing as u64
                && (missing > 1 || args.number(0) == majority as u64);
            let coming = moment.after.in_flight.iter().filter(|flight| {
                let Packet {
                    from,
                    to,
                    reject,
                    kind,
                    ..
                } = flight.packet;
                (to, reject, kind) == (candidate.node, false, MessageKind::VoteResponse)
                    && !moment.after.links.get(from, to).cut
            });
            is_next && coming.count() >= missing
        },
    },
    Claim {
        says: &["elections/got-vote(node, voter)"],
        holds: |moment, args| {
            let candidate = moment.node(args.node(0));
            let voter = args.node(1);
            let arrives = matches!(&moment.event.kind, EventKind::Delivered { packet, .. }
                if (packet.from, packet.to) == (voter, candidate.node));
            arrives && candidate.role() == Some(Role::Candidate) && candidate.votes.contains(&voter)
        },
    },
    Claim {
        says: &["elections/refused(node, candidate, term)"],
        holds: |moment, args| {
            let [voter, candidate] = [0, 1].map(|place| args.node(place));
            was_asked(moment, voter, candidate)
                .is_some_and(|(request, _)| u64::from(request.term) == args.number(2))
        },
    },
    Claim {
        says: &["elections/refused-for-itself(node, candidate, term)"],
        holds: |moment, args| {
            let [voter, candidate] = [0, 1].map(|place| args.node(place));
            was_asked(moment, voter, candidate).is_some_and(|(request, frame)| {
                let voter = frame.node(voter).expect("it exists");
                u64::from(request.term) == args.number(2)
                    && (voter.term, voter.vote) == (args.number(2), Some(voter.node))
            })
        },
    },
    Claim {
        says: &["elections/refused-for-other(node, candidate, other, term)"],
        holds: |moment, args| {
            let [voter, candidate, other] = [0, 1, 2].map(|place| args.node(place));
            was_asked(moment, voter, candidate).is_some_and(|(request, frame)| {
                let voter = frame.node(voter).expect("it exists");
                other != candidate
                    && u64::from(request.term) == args.number(3)
                    && (voter.term, voter.vote) == (args.number(3), Some(other))
            })
        },
    },
    Claim {
        says: &["elections/refused-for-leader(node, candidate, leader, term)"],
        holds: |moment, args| {
            let [voter, candidate, leader] = [0, 1, 2].map(|place| args.node(place));
            let was_elected = moment.earlier().any(|(_, event)| {
                let EventKind::Node { node, event } = &event.kind else {
                    return false;
                };
                let NodeEvent::Became { role, term, .. } = event else {
                    return false;
                };
                (*node, *role, *term) == (leader, Role::Leader, args.number(3))
            });
            let request = was_asked(moment, voter, candidate);
            was_elected && request.is_some_and(|(of, _)| u64::from(of.term) == args.number(3))
        },
    },
    Claim {
        says: &["elections/refused-for-term(node, candidate, own, last)"],
        holds: |moment, args| {
            let [voter, candidate] = [0, 1].map(|place| args.node(place));
            was_asked(moment, voter, candidate).is_some_and(|(request, frame)| {
                let last = last_term(frame.node(voter).expect("it exists"));
                last == Some(args.number(2))
                    && u64::from(request.log_term) == args.number(3)
                    && args.number(2) > args.number(3)
            })
        },
    },
    Claim {
        says: &["elections/refused-for-entries(node, candidate, more)"],
        holds: |moment, args| {
            let [voter, candidate] = [0, 1].map(|place| args.node(place));
            was_asked(moment, voter, candidate).is_some_and(|(request, frame)| {
                let voter = frame.node(voter).expect("it exists");
                let more = voter.last_index().saturating_sub(request.index.into());
                last_term(voter) == Some(request.log_term.into())
                    && more > 0
                    && more == args.number(2)
            })
        },
    },
    Claim {
        says: &["elections/elected(node, term)"],
        holds: |moment, args| {
            let leader = moment.node(args.node(0));
            let term = args.number(1);
            let has_voted = |voter| {
                let node = moment.node(voter);
                let has_moved_on = node.term > term;
                leader.votes.contains(&voter)
                    && (has_moved_on || node.term == term && node.vote == Some(leader.node))
            };
            leader.term == term
                && leader.role() == Some(Role::Leader)
                && is_majority(&leader.configuration, has_voted)
        },
    },
];

/// Whether a node has just begun a term as a candidate.
fn stands(moment: &Moment<'_>, node: NodeId, term: u64) -> bool {
    let was = moment.was(node);
    let is = moment.node(node);
    is.role() == Some(Role::Candidate)
        && is.term == term
        && (was.term < term || has_changed(moment, RuleChange::StandInSameTerm))
}

fn has_changed(moment: &Moment<'_>, change: RuleChange) -> bool {
    moment.after.raft_settings().breaks(change)
}

/// Whether the election timer of a node has expired, without a message from a leader since it was reset.
fn has_heard_no_leader(moment: &Moment<'_>, node: NodeId) -> bool {
    let now = moment.event.at;
    let has_expired = moment
        .earlier()
        .take_while(|(_, event)| event.at == now)
        .any(|(_, event)| match &event.kind {
            EventKind::Node { node: of, event } => {
                *of == node && *event == NodeEvent::TimedOut(TimerKind::Election)
            }
            _ => false,
        });
    let was = moment.was(node);
    let reset_at = was.election_timer.map_or(now, |timer| timer.reset_at);
    // Messages between two ticks of the clock reset the timer to the same time.
    let since = reset_at + moment.ticks(node, 1);
    let mut recent = moment
        .arrived()
        .take_while(|(_, event, _)| event.at > since);
    let has_heard = recent.any(|(_, _, packet)| {
        packet.to == node && packet.kind.is_from_leader() && u64::from(packet.term) >= was.term
    });
    has_expired && !has_heard
}

fn has_votes(moment: &Moment<'_>, node: NodeId, count: u64) -> bool {
    let candidate = moment.node(node);
    let votes = candidate.votes.iter();
    let counted = votes.filter(|voter| candidate.configuration.voters.contains(voter));
    candidate.role() == Some(Role::Candidate) && counted.count() as u64 == count
}

/// Whether so many votes are a majority.
fn needs(moment: &Moment<'_>, node: NodeId, count: u64) -> bool {
    let configuration = &moment.node(node).configuration;
    configuration.outgoing.is_empty() && count == configuration.voters.len() as u64 / 2 + 1
}

/// The last request for a vote that a node has got from a candidate, and the state at that time.
fn was_asked(moment: &Moment<'_>, voter: NodeId, candidate: NodeId) -> Option<(Packet, Frame)> {
    let EventKind::Sent { packet: vote, .. } = &moment.event.kind else {
        return None;
    };
    let mut arrived = moment.arrived();
    let (id, _, packet) = arrived.find(|(_, _, packet)| {
        (packet.kind, packet.from, packet.to) == (MessageKind::VoteRequest, candidate, voter)
            && packet.term == vote.term
    })?;
    Some((*packet, moment.run.frame_after(id.0).ok()?))
}

fn last_term(node: &NodeFrame) -> Option<u64> {
    node.entry(node.last_index()).map(LogEntry::term)
}
