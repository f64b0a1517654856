//! The phases and outcomes of Redis, judged by the data of the servers and the lines in their logs.

use glassraft_base::{NodeId, Role};
use glassraft_run::{NodeFrame, NodeState};
use glassraft_world::raft_log::{LogEntry, Subject};
use glassraft_world::{Event, EventKind, MessageKind, NodeEvent, Outcome, ProgramEvent};

use super::super::endings::{appended, each};
use super::super::reach::{is_stuck, talks};
use super::super::step::{arrival, has_logged, is, stop};
use super::redis::contents;
use crate::claims::claim::{Args, Claim};
use crate::claims::moment::{Moment, named_entry};
use crate::texts::duration;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &[
            "By default, Redis waits neither for its replicas nor for its disk before it answers.",
        ],
        holds: |moment, _| {
            let is_answer = |event: &Event| {
                matches!(
                    event.kind,
                    EventKind::Program {
                        event: ProgramEvent::Printed(_),
                        ..
                    }
                )
            };
            let mut writes = moment.earlier().filter(|(_, event)| {
                matches!(
                    event.kind,
                    EventKind::Node {
                        event: NodeEvent::Appended { .. },
                        ..
                    }
                )
            });
            writes.any(|(id, _)| {
                moment
                    .run
                    .trace()
                    .since(id)
                    .map(|(_, event)| event)
                    .take_while(|event| !event.is_first_of_step())
                    .any(is_answer)
            })
        },
    },
    Claim {
        says: &[
            "{node} writes {entry} and answers OK at once, without waiting for its replicas.",
            "{node} executes {entry} and acknowledges it at once, without waiting for its replicas.",
        ],
        holds: |moment, args| {
            let own = moment.node(args.node(0));
            is_primary(moment, args)
                && named_entry(args.text(1), own, 1..=own.last_index()).is_some()
                && stop(moment).any(|event| match &event.kind {
                    EventKind::Program {
                        event: ProgramEvent::Printed(output),
                        ..
                    } => output.outcome == Some(Outcome::Done),
                    _ => false,
                })
        },
    },
    Claim {
        says: &["The copies of {entry} are still on their way from {node} to its replicas."],
        holds: |moment, args| {
            each(moment, args, |entry| {
                has(moment, moment.node(args.node(1)), entry)
            }) && moment
                .after
                .in_flight
                .iter()
                .any(|it| (it.packet.kind, it.packet.from) == (MessageKind::Append, args.node(1)))
        },
    },
    Claim {
        says: &["Each replica applies {entry} as soon as its copy arrives."],
        holds: |moment, args| {
            is(moment).role() == Some(Role::Follower)
                && each(moment, args, |entry| has(moment, is(moment), entry))
        },
    },
    Claim {
        says: &[
            "Each node has a sentinel, which watches the primary. The sentinels wait 30 s for it to answer.",
        ],
        holds: |moment, _| {
            moment.after.nodes.iter().any(|own| {
                own.role().is_some()
                    && contents(own).is_some_and(|it| {
                        !it.sentinel.is_primary_down
                            && !talks(&moment.after, own.node, it.sentinel.primary)
                    })
            })
        },
    },
    Claim {
        says: &["{node}'s sentinel now regards {node} as down, but it needs the others to agree."],
        holds: |moment, args| {
            has_logged(
                moment,
                args.node(0),
                &format!("+sdown master mymaster 127.0.0.1 {}", port(args.node(1))),
            )
        },
    },
    Claim {
        says: &["{node}'s sentinel learns that a quorum regards {node} as down."],
        holds: |moment, args| {
            has_logged(
                moment,
                args.node(0),
                &format!("+odown master mymaster 127.0.0.1 {}", port(args.node(1))),
            )
        },
    },
    Claim {
        says: &["A majority elects {node}'s sentinel to carry out the failover."],
        holds: |moment, args| has_logged(moment, args.node(0), "+elected-leader"),
    },
    Claim {
        says: &[
            "{node}'s sentinel has not won enough votes to carry out a failover. It may try only once every {text}.",
        ],
        holds: |moment, args| has_logged(moment, args.node(0), "abort-not-elected"),
    },
    Claim {
        says: &[
            "{node}'s sentinel finds no replica that is fit to be promoted, and gives up for now.",
        ],
        holds: |moment, args| has_logged(moment, args.node(0), "abort-no-good-slave"),
    },
    Claim {
        says: &["{node}'s sentinel picks {node}, the best replica that it can reach."],
        holds: |moment, args| {
            has_logged(
                moment,
                args.node(0),
                &format!("+selected-slave slave 127.0.0.1:{}", port(args.node(1))),
            )
        },
    },
    Claim {
        says: &[
            "{node}'s sentinel notices a gap in its time, so it takes no decisions for a while (TILT).",
        ],
        holds: |moment, args| has_logged(moment, args.node(0), "+tilt"),
    },
    Claim {
        says: &["{node} still acts as a primary, although its disk had no keys."],
        holds: |moment, args| {
            is_primary(moment, args) && !has_logged(moment, args.node(0), "keys loaded")
        },
    },
    Claim {
        says: &["{node} still acts as a primary, with the keys that it last saved."],
        holds: |moment, args| {
            is_primary(moment, args) && has_logged(moment, args.node(0), "keys loaded")
        },
    },
    Claim {
        says: &["{node} is promoted to primary, with whatever data it has received."],
        holds: |moment, args| has_logged(moment, args.node(0), "MASTER MODE enabled"),
    },
    Claim {
        says: &["{node} is told to stop being a primary, and becomes a replica of {node}."],
        holds: |moment, args| {
            has_logged(moment, args.node(0), "Before turning into a replica")
                && has_logged(
                    moment,
                    args.node(0),
                    &format!("REPLICAOF 127.0.0.1:{}", port(args.node(1))),
                )
        },
    },
    Claim {
        says: &["{node} now replicates {node}, and needs only the writes that it has missed."],
        holds: |moment, args| {
            has_logged(moment, args.node(0), "Successful partial") && arrival(moment).is_some()
        },
    },
    Claim {
        says: &[
            "{node} cannot continue from where {node} left off, so it prepares a copy of all its data.",
        ],
        holds: |moment, args| {
            has_logged(
                moment,
                args.node(0),
                &format!("{} asks for", port(args.node(1))),
            ) && (has_logged(moment, args.node(0), "not accepted")
                || has_logged(moment, args.node(0), "lack of backlog"))
        },
    },
    Claim {
        says: &["{node} discards all of its own data, and loads the copy from {node}."],
        holds: |moment, args| has_logged(moment, args.node(0), "Flushing old data"),
    },
    Claim {
        says: &[
            "{node} is now the primary.",
            "{node} still regards itself as a primary, too.",
        ],
        holds: |moment, args| is_primary(moment, args),
    },
    Claim {
        says: &["It took {text} until the sentinels had a working primary again."],
        holds: |moment, args| {
            let acts = Vec::from_iter(
                moment
                    .earlier()
                    .filter(|(_, event)| matches!(event.kind, EventKind::Acted { .. }))
                    .map(|(_, event)| event.at),
            );
            let ends = [moment.event]
                .into_iter()
                .chain(moment.earlier().map(|(_, event)| event));
            ends.map(|event| event.at).any(|end| {
                acts.iter().any(|start| {
                    end.checked_sub(*start)
                        .is_some_and(|span| duration(span) == args.text(0))
                })
            })
        },
    },
    Claim {
        says: &["{node} is still the primary, and reaches {number} of the {number} other servers."],
        holds: |moment, args| {
            is_primary(moment, args)
                && [reached(moment, args), moment.after.nodes.len() as u64 - 1]
                    == [args.number(1), args.number(2)]
        },
    },
    Claim {
        says: &[
            "{node} carries on as a primary without any replica, because Redis needs no majority for a write.",
        ],
        holds: |moment, args| is_primary(moment, args) && reached(moment, args) == 0,
    },
    Claim {
        says: &[
            "No primary is running, and the sentinels lack the majority that they need to promote one.",
        ],
        holds: |moment, _| {
            is_stuck(moment)
                && moment
                    .after
                    .nodes
                    .iter()
                    .all(|own| own.state != NodeState::Up(Role::Leader))
        },
    },
    Claim {
        says: &["{node} has brought {nodes} up to date."],
        holds: |moment, args| {
            let data = |node| Some(&contents(moment.node(node))?.server.as_ref()?.data);
            is_primary(moment, args)
                && args
                    .nodes(1)
                    .into_iter()
                    .all(|node| data(node) == data(args.node(0)))
        },
    },
    Claim {
        says: &[
            "{entry} is on {number} of {number} servers, but Redis acknowledged it without waiting for a replica.",
        ],
        holds: |moment, args| {
            each(moment, args, |entry| {
                is_obscured(moment, entry) || holders(moment, entry).len() as u64 == args.number(1)
            })
        },
    },
    Claim {
        says: &["{entry} survived, because its copy had reached {node} in time."],
        holds: |moment, args| {
            moment.has_role(args.node(1), Role::Leader)
                && each(moment, args, |entry| {
                    has(moment, moment.node(args.node(1)), entry)
                })
        },
    },
    Claim {
        says: &[
            "{entry} was acknowledged, but is undecided: it is only on {nodes}, and will be lost if a primary without it prevails.",
        ],
        holds: |moment, args| {
            each(moment, args, |entry| {
                is_obscured(moment, entry) || holders(moment, entry) == args.nodes(1)
            })
        },
    },
    Claim {
        says: &[
            "{entry} was acknowledged, but is undecided: no server has it, although a copy may still arrive.",
            "{entry} is lost, although Redis had told its client that the write succeeded.",
        ],
        holds: |moment, args| each(moment, args, |entry| holders(moment, entry).is_empty()),
    },
];

fn port(node: NodeId) -> usize {
    6_379 + node.index()
}

fn is_primary(moment: &Moment<'_>, args: &Args<'_>) -> bool {
    moment.has_role(args.node(0), Role::Leader)
}

fn reached(moment: &Moment<'_>, args: &Args<'_>) -> u64 {
    moment
        .after
        .nodes
        .iter()
        .filter(|own| own.node != args.node(0) && talks(&moment.after, args.node(0), own.node))
        .count() as u64
}

/// The servers whose data shows the value of a write.
fn holders(moment: &Moment<'_>, entry: &LogEntry) -> Vec<NodeId> {
    let subject = Subject::of_entry(entry);
    let shows = |own: &NodeFrame| {
        subject
            .written_key()
            .zip(subject.value())
            .is_some_and(|(key, value)| own.held(key).as_deref() == Some(value))
    };
    moment
        .after
        .nodes
        .iter()
        .filter(|own| shows(own))
        .map(|own| own.node)
        .collect()
}

/// Whether the data cannot tell, because the write has no value or another one has come after it.
fn is_obscured(moment: &Moment<'_>, entry: &LogEntry) -> bool {
    let subject = Subject::of_entry(entry);
    subject.value().is_none()
        || appended(moment).any(|other| {
            other.index() > entry.index()
                && Subject::of_entry(other).written_key() == subject.written_key()
        })
}

fn has(moment: &Moment<'_>, node: &NodeFrame, entry: &LogEntry) -> bool {
    holders(moment, entry).contains(&node.node)
        || is_obscured(moment, entry) && node.last_index() >= entry.index()
}
