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
        says: &["redis/why-lost()"],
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
        says: &["redis/written(node, entry)", "redis/executed(node, entry)"],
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
        says: &["redis/copies(entry, leader)"],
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
        says: &["redis/catalogs(entry)"],
        holds: |moment, args| {
            is(moment).role() == Some(Role::Follower)
                && each(moment, args, |entry| has(moment, is(moment), entry))
        },
    },
    Claim {
        says: &["redis/patience(time)"],
        holds: |moment, args| {
            args.milliseconds(0) == 30_000
                && moment.after.nodes.iter().any(|own| {
                    own.role().is_some()
                        && contents(own).is_some_and(|it| {
                            !it.sentinel.is_primary_down
                                && !talks(&moment.after, own.node, it.sentinel.primary)
                        })
                })
        },
    },
    Claim {
        says: &["redis/suspected(node, primary)"],
        holds: |moment, args| {
            has_logged(
                moment,
                args.node(0),
                &format!("+sdown master mymaster 127.0.0.1 {}", port(args.node(1))),
            )
        },
    },
    Claim {
        says: &["redis/confirmed(node, primary)"],
        holds: |moment, args| {
            has_logged(
                moment,
                args.node(0),
                &format!("+odown master mymaster 127.0.0.1 {}", port(args.node(1))),
            )
        },
    },
    Claim {
        says: &["redis/authorised(node)"],
        holds: |moment, args| has_logged(moment, args.node(0), "+elected-leader"),
    },
    Claim {
        says: &["redis/unauthorised(node, time)"],
        holds: |moment, args| has_logged(moment, args.node(0), "abort-not-elected"),
    },
    Claim {
        says: &["redis/no-replica(node)"],
        holds: |moment, args| has_logged(moment, args.node(0), "abort-no-good-slave"),
    },
    Claim {
        says: &["redis/selected(node, replica)"],
        holds: |moment, args| {
            has_logged(
                moment,
                args.node(0),
                &format!("+selected-slave slave 127.0.0.1:{}", port(args.node(1))),
            )
        },
    },
    Claim {
        says: &["redis/tilted(node)"],
        holds: |moment, args| has_logged(moment, args.node(0), "+tilt"),
    },
    Claim {
        says: &["redis/started-empty(node)"],
        holds: |moment, args| {
            is_primary(moment, args) && !has_logged(moment, args.node(0), "keys loaded")
        },
    },
    Claim {
        says: &["redis/started-saved(node)"],
        holds: |moment, args| {
            is_primary(moment, args) && has_logged(moment, args.node(0), "keys loaded")
        },
    },
    Claim {
        says: &["redis/promoted(node)"],
        holds: |moment, args| has_logged(moment, args.node(0), "MASTER MODE enabled"),
    },
    Claim {
        says: &["redis/demoted(node, primary)"],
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
        says: &["redis/continues(node, primary)"],
        holds: |moment, args| {
            has_logged(moment, args.node(0), "Successful partial") && arrival(moment).is_some()
        },
    },
    Claim {
        says: &["redis/needs-all(node, replica)"],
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
        says: &["redis/replaced(node, primary)"],
        holds: |moment, args| has_logged(moment, args.node(0), "Flushing old data"),
    },
    Claim {
        says: &["redis/is-primary(node)", "redis/rival(node)"],
        holds: |moment, args| is_primary(moment, args),
    },
    Claim {
        says: &["redis/gap(time)"],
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
        says: &["redis/still-primary(node, count, of)"],
        holds: |moment, args| {
            is_primary(moment, args)
                && [reached(moment, args), moment.after.nodes.len() as u64 - 1]
                    == [args.number(1), args.number(2)]
        },
    },
    Claim {
        says: &["redis/alone(node)"],
        holds: |moment, args| is_primary(moment, args) && reached(moment, args) == 0,
    },
    Claim {
        says: &["redis/no-primary()"],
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
        says: &["outcomes/caught-up(leader, nodes)"],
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
        says: &["redis/copied(entry, count, of)"],
        holds: |moment, args| {
            each(moment, args, |entry| {
                is_obscured(moment, entry) || holders(moment, entry).len() as u64 == args.number(1)
            })
        },
    },
    Claim {
        says: &["redis/survived(entry, node)"],
        holds: |moment, args| {
            moment.has_role(args.node(1), Role::Leader)
                && each(moment, args, |entry| {
                    has(moment, moment.node(args.node(1)), entry)
                })
        },
    },
    Claim {
        says: &["redis/endangered(entry, nodes)"],
        holds: |moment, args| {
            each(moment, args, |entry| {
                is_obscured(moment, entry) || holders(moment, entry) == args.nodes(1)
            })
        },
    },
    Claim {
        says: &["redis/in-transit(entry)", "redis/lost(entry)"],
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
