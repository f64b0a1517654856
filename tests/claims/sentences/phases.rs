//! The captions that several nodes or messages share while a run plays. Each is judged at the beginning of its phase.

use glassraft_base::{NodeId, Role};
use glassraft_run::{Asked, Exchange, NodeFrame, Told};
use glassraft_world::{EventKind, MessageKind, Outcome, Packet, ProgramEvent};

use super::reach::{can_win, leader};
use super::step::{is, stop, was};
use crate::claims::claim::{Args, Claim};
use crate::claims::moment::{Moment, is_majority, named_entry};

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["phases/cut-off()"],
        holds: |moment, _| {
            moment.after.leader().is_some() && leader(&moment.after).is_none() && all_wait(moment)
        },
    },
    Claim {
        says: &["phases/request(leader, entry)"],
        holds: |moment, args| {
            let own = moment.node(args.node(0));
            own.role() == Some(Role::Leader)
                && named_entry(args.text(1), own, own.last_index()..=own.last_index()).is_some()
        },
    },
    Claim {
        says: &["phases/copies(leader, entry)"],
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
        says: &["phases/acknowledge()"],
        holds: |moment, _| {
            moment.after.nodes.iter().any(|own| {
                in_flight(moment, MessageKind::AppendResponse, own.node).any(|reply| {
                    !reply.reject && u64::from(reply.index) > moment.node(reply.to).commit
                })
            })
        },
    },
    Claim {
        says: &["phases/needs(leader, count, of)"],
        holds: |moment, args| {
            let voters = moment.node(args.node(0)).configuration.voters.len() as u64;
            (args.number(1), args.number(2)) == (voters / 2 + 1, voters)
        },
    },
    Claim {
        says: &["phases/success(entry)"],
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
        says: &["phases/catalogs(entry)"],
        holds: |moment, args| {
            let first = is(moment);
            first.role() != Some(Role::Leader)
                && named_entry(args.text(0), first, 1..=first.applied_index()).is_some()
        },
    },
    Claim {
        says: &["phases/news(entry)"],
        holds: |moment, args| {
            let frame = &moment.after;
            let mut flights = frame.in_flight.iter().map(|flight| flight.packet);
            flights.any(|packet| {
                let [sender, receiver] = [packet.from, packet.to].map(|node| moment.node(node));
                named_entry(args.text(0), sender, receiver.commit + 1..=sender.commit).is_some()
            }) && frame
                .exchanges()
                .iter()
                .any(|exchange| exchange.told == Told::Ok)
        },
    },
    Claim {
        says: &["phases/conflict(index, node, term, leader, other)"],
        holds: |moment, args| {
            let index = args.number(0);
            let term_of = |place| moment.node(args.node(place)).term_at(index);
            term_of(1) == Some(args.number(2))
                && term_of(3) == Some(args.number(4))
                && term_of(1) != term_of(3)
                && in_flight(moment, MessageKind::Append, args.node(3))
                    .any(|packet| packet.to == args.node(1) && moment.after.carries(&packet, index))
        },
    },
    Claim {
        says: &["phases/snapshot(leader, node)"],
        holds: |moment, args| {
            moment.node(args.node(0)).first_index > 1
                && in_flight(moment, MessageKind::Snapshot, args.node(0))
                    .any(|packet| packet.to == args.node(1))
        },
    },
    Claim {
        says: &["phases/two-leaders(old, new)"],
        holds: |moment, args| {
            moment.has_role(args.node(0), Role::Leader)
                && !can_win(&moment.after, moment.node(args.node(0)))
                && leader(&moment.after).is_some_and(|own| own.node == args.node(1))
        },
    },
    Claim {
        says: &["phases/no-heartbeats()"],
        holds: |moment, _| leader(&moment.after).is_none(),
    },
    Claim {
        says: &["phases/no-leader()"],
        holds: |moment, _| moment.after.leader().is_none(),
    },
    Claim {
        says: &["phases/random-wait()"],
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
        says: &["phases/wait()"],
        holds: |moment, _| all_wait(moment),
    },
    Claim {
        says: &["phases/vote(nodes, candidate)"],
        holds: |moment, args| {
            each_voter(moment, args, |voter, candidate| {
                (voter.term, voter.vote) == (candidate.term, Some(candidate.node))
            })
        },
    },
    Claim {
        says: &["phases/refuse-for-log(voter, candidate)"],
        holds: |moment, args| {
            let end = |own: &NodeFrame| (own.term_at(own.last_index()), own.last_index());
            each_voter(moment, args, |voter, candidate| end(voter) > end(candidate))
        },
    },
    Claim {
        says: &["phases/rival(node, term)"],
        holds: |moment, args| {
            let stands =
                |own: &NodeFrame| (own.role(), own.term) == (Some(Role::Candidate), args.number(1));
            stands(moment.node(args.node(0)))
                && moment.after.nodes.iter().filter(|own| stands(own)).count() > 1
        },
    },
    Claim {
        says: &["phases/collects(candidate)"],
        holds: |moment, args| {
            let candidate = moment.node(args.node(0));
            let has_voted =
                |own: &NodeFrame| (own.term, own.vote) == (candidate.term, Some(candidate.node));
            candidate.role() == Some(Role::Candidate)
                && moment
                    .after
                    .nodes
                    .iter()
                    .filter(|own| has_voted(own))
                    .count()
                    > 1
        },
    },
    Claim {
        says: &["phases/collects-majority(candidate, count, of)"],
        holds: |moment, args| {
            let candidate = moment.node(args.node(0));
            let has_voted =
                |own: &NodeFrame| (own.term, own.vote) == (candidate.term, Some(candidate.node));
            let voters = candidate.configuration.voters.len() as u64;
            candidate.role() == Some(Role::Candidate)
                && moment
                    .after
                    .nodes
                    .iter()
                    .filter(|own| has_voted(own))
                    .count()
                    > 1
                && (args.number(1), args.number(2)) == (voters / 2 + 1, voters)
        },
    },
    Claim {
        says: &["phases/retries()"],
        holds: |moment, _| {
            let nodes = || moment.after.nodes.iter();
            let term = is(moment).term;
            nodes().any(|own| (own.role(), own.term) == (Some(Role::Candidate), term))
                && nodes().all(|own| own.role() != Some(Role::Leader) || own.term + 1 < term)
        },
    },
    Claim {
        says: &["phases/stands-in-vain(node)"],
        holds: |moment, args| {
            let own = moment.node(args.node(0));
            own.role() == Some(Role::Candidate) && !can_win(&moment.after, own)
        },
    },
    Claim {
        says: &["phases/series()"],
        holds: |moment, _| {
            let mut exchanges = moment.after.exchanges().iter().rev();
            let is_write = |exchange: &Exchange| !matches!(exchange.asked, Asked::Read);
            exchanges.next().is_some_and(is_write)
                && exchanges
                    .next()
                    .is_some_and(|last| is_write(last) && last.told == Told::Ok)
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
