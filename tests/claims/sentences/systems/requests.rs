//! Plain reads and writes in Redis, ZooKeeper and Consul, judged by what their clients have typed and printed.

use glassraft_world::{EventKind, Outcome, ProgramEvent};

use super::super::step::{sent, stop};
use crate::claims::claim::{Args, Claim};
use crate::claims::moment::Moment;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["stops/refused(node, entry, error)"],
        holds: |moment, args| match &moment.event.kind {
            EventKind::Program {
                node,
                event: ProgramEvent::Printed(output),
                ..
            } => {
                *node == args.node(0)
                    && output.outcome == Some(Outcome::Refused)
                    && output.text.starts_with(args.text(2))
            }
            _ => false,
        },
    },
    Claim {
        says: &["outcomes/client-waits()"],
        holds: |moment, _| {
            moment.after.programs.values().any(|own| {
                own.typed.is_some()
                    && own
                        .printed
                        .as_ref()
                        .is_none_or(|output| output.outcome.is_none())
            })
        },
    },
    Claim {
        says: &[
            "clients/writes(node, value) down=no",
            "clients/reads(node, key) down=no",
        ],
        holds: |moment, args| has_typed(moment, args) && moment.node(args.node(0)).role().is_some(),
    },
    Claim {
        says: &[
            "clients/writes(node, value, node) down=yes",
            "clients/reads(node, key, node) down=yes",
        ],
        holds: |moment, args| has_typed(moment, args) && moment.node(args.node(0)).role().is_none(),
    },
    Claim {
        says: &["stops/reads-locally(node)"],
        holds: |moment, args| {
            has_printed(moment, args, "")
                && sent(moment)
                    .iter()
                    .all(|packet| packet.kind != glassraft_world::MessageKind::Proposal)
        },
    },
    Claim {
        says: &["clients/finds(node, value)"],
        holds: |moment, args| has_printed(moment, args, beginning(args.text(1))),
    },
    Claim {
        says: &["clients/finds-nothing(node)"],
        holds: |moment, args| {
            ["(nil)", "does not exist", "No key exists"]
                .iter()
                .any(|words| has_printed(moment, args, words))
        },
    },
];

/// The beginning of a value that a caption has shortened, or has named with its key.
fn beginning(name: &str) -> &str {
    let title = name.split(" on shelf ").next().unwrap_or(name);
    title
        .rsplit(" = ")
        .next()
        .and_then(|value| value.split('…').next())
        .unwrap_or(name)
}

fn has_typed(moment: &Moment<'_>, args: &Args<'_>) -> bool {
    stop(moment).any(|event| match &event.kind {
        EventKind::Program {
            node,
            event: ProgramEvent::Typed(words),
            ..
        } => {
            *node == args.node(0)
                && words
                    .iter()
                    .any(|word| word.starts_with(beginning(args.text(1))))
        }
        _ => false,
    })
}

fn has_printed(moment: &Moment<'_>, args: &Args<'_>, words: &str) -> bool {
    stop(moment).any(|event| match &event.kind {
        EventKind::Program {
            node,
            event: ProgramEvent::Printed(output),
            ..
        } => *node == args.node(0) && output.text.contains(words),
        _ => false,
    })
}
