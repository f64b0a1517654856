//! The captions that several nodes or messages share while a run plays. Each is judged at the beginning of its phase.

use glassraft_base::{NodeId, Role};
use glassraft_run::NodeFrame;
use glassraft_world::{EventKind, MessageKind, Outcome, Packet, ProgramEvent};

use super::reach::{can_win, leader};
use super::step::{is, stop, was};
use crate::claims::claim::{Args, Claim};
use crate::claims::moment::{Moment, is_majority, named_entry};

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &[
            "The heartbeats no longer reach the majority, so the election timers on that side keep running.",
            "Most assistants no longer hear from the head librarian, so their patience is running out.",
        ],
        holds: |moment, _| {
            moment.after.leader().is_some() && leader(&moment.after).is_none() && all_wait(moment)
        },
    },
    Claim {
        says: &[
            "{node} receives {entry} from a client and appends it.",
            "{node} receives {entry} from a reader and writes a card.",
        ],
        holds: |moment, args| {
            let own = moment.node(args.node(0));
            own.role() == Some(Role::Leader)
                && named_entry(args.text(1), own, own.last_index()..=own.last_index()).is_some()
        },
    },
    Claim {
        says: &[
            "{node} sends copies of {entry} to its followers.",
            "{node} sends copies of {entry} to its assistants.",
        ],
        holds: |moment, args| {
            in_flight(moment, MessageKind::Append, args.node(0)).any(|packet| {
                let before = u64::from(packet.index);
                named_entry(
                    args.text(1),
                    moment.node(packet.from),
                    before + 1..=before + u64::from(packet.entries),
                )
                .is_some()
            })
        },
    },
    Claim {
        says: &[
            "The followers acknowledge each copy that they store.",
            "The assistants send a receipt for each copy.",
        ],
        holds: |moment, _| {
            moment.after.nodes.iter().any(|own| {
                in_flight(moment, MessageKind::AppendResponse, own.node).any(|reply| {
                    !reply.reject && u64::from(reply.index) > moment.node(reply.to).commit
                })
            })
        },
    },
    Claim {
        says: &["{node} needs a majority, {number} of {number}."],
        holds: |moment, args| {
            let voters = moment.node(args.node(0)).configuration.voters.len() as u64;
            (args.number(1), args.number(2)) == (voters / 2 + 1, voters)
        },
    },
    Claim {
        says: &[
            "With a majority, {entry} is committed, and the client receives OK.",
            "With a majority, {entry} is final, and the reader is told OK.",
        ],
        holds: |moment, args| {
            let own = is(moment);
            let is_stored = named_entry(args.text(0), own, 1..=own.commit).is_some_and(|entry| {
                is_majority(&was(moment).configuration, |voter| {
                    moment.after.node(voter).is_some()
                        && moment.is_on_disk(voter, entry.index(), entry.term())
                })
            });
            is_stored
                && stop(moment).any(|event| match &event.kind {
                    EventKind::Responded { result, .. } => result.is_ok(),
                    EventKind::Program {
                        event: ProgramEvent::Printed(output),
                        ..
                    } => output.outcome == Some(Outcome::Done),
                    _ => false,
                })
        },
    },
    Claim {
        says: &[
            "Each follower that hears the news applies {entry} to its catalog.",
            "Each assistant that hears the news files {entry} in its catalog.",
        ],
        holds: |moment, args| {
            let first = is(moment);
            first.role() != Some(Role::Leader)
                && named_entry(args.text(0), first, 1..=first.applied_index()).is_some()
        },
    },
    Claim {
        says: &[
            "The heartbeats have stopped.",
            "The head librarian has fallen silent.",
        ],
        holds: |moment, _| leader(&moment.after).is_none(),
    },
    Claim {
        says: &[
            "There is no leader to send heartbeats.",
            "The post of head librarian is vacant.",
        ],
        holds: |moment, _| moment.after.leader().is_none(),
    },
    Claim {
        says: &[
            "Each follower waits for a random time before it starts an election.",
            "Each assistant waits for a random time before it applies for the post.",
        ],
        holds: |moment, _| {
            all_wait(moment)
                && moment
                    .after
                    .nodes
                    .iter()
                    .all(|own| moment.after.given_timeouts(own.node).is_none())
        },
    },
    Claim {
        says: &[
            "Each follower waits for its timer before it starts an election.",
            "Each assistant waits for a while before it applies for the post.",
        ],
        holds: |moment, _| all_wait(moment),
    },
    Claim {
        says: &["{nodes} vote for {node}.", "{nodes} votes for {node}."],
        holds: |moment, args| {
            each_voter(moment, args, |voter, candidate| {
                (voter.term, voter.vote) == (candidate.term, Some(candidate.node))
            })
        },
    },
    Claim {
        says: &[
            "{nodes} refuses {node}, because its own log is more up-to-date.",
            "{nodes} refuse {node}, because their own logs are more up-to-date.",
            "{nodes} refuses {node}, because its own cards are more up-to-date.",
            "{nodes} refuse {node}, because their own cards are more up-to-date.",
        ],
        holds: |moment, args| {
            let end = |own: &NodeFrame| (own.term_at(own.last_index()), own.last_index());
            each_voter(moment, args, |voter, candidate| end(voter) > end(candidate))
        },
    },
    Claim {
        says: &[
            "{node} also starts an election for term {number}.",
            "{node} also applies for tenure {number}.",
        ],
        holds: |moment, args| {
            let stands =
                |own: &NodeFrame| (own.role(), own.term) == (Some(Role::Candidate), args.number(1));
            stands(moment.node(args.node(0)))
                && moment.after.nodes.iter().filter(|own| stands(own)).count() > 1
        },
    },
];

fn in_flight<'m>(
    moment: &'m Moment<'_>,
    kind: MessageKind,
    from: NodeId,
) -> impl Iterator<Item = Packet> + 'm {
    let packets = moment.after.in_flight.iter().map(|flight| flight.packet);
    packets.filter(move |packet| (packet.kind, packet.from) == (kind, from))
}

fn all_wait(moment: &Moment<'_>) -> bool {
    let mut able = moment
        .after
        .nodes
        .iter()
        .filter(|own| can_win(&moment.after, own));
    able.all(|own| own.role() == Some(Role::Follower))
}

fn each_voter(
    moment: &Moment<'_>,
    args: &Args<'_>,
    holds: impl Fn(&NodeFrame, &NodeFrame) -> bool,
) -> bool {
    moment.has_role(args.node(1), Role::Candidate)
        && args
            .nodes(0)
            .into_iter()
            .all(|node| holds(moment.node(node), moment.node(args.node(1))))
}
