//! Client programs, and the lines that servers log.

use std::rc::Rc;

use glassraft_world::{EventKind, NodeEvent, Outcome, ProgramEvent};

use crate::claims::claim::{Args, Claim};
use crate::claims::moment::Moment;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["systems/client-starts(node, command)"],
        holds: |moment, args| {
            let started = match program_event(moment, args) {
                Some(ProgramEvent::Started(words)) => words.join(" "),
                _ => return false,
            };
            is_same(args.text(1), &started) && runs(moment, args)
        },
    },
    Claim {
        says: &["systems/client-asks(node, command)"],
        holds: |moment, args| {
            let typed = match program_event(moment, args) {
                Some(ProgramEvent::Typed(words)) => words.join(" "),
                _ => return false,
            };
            is_same(args.text(1), &typed) && runs(moment, args)
        },
    },
    Claim {
        says: &["systems/client-done(node)"],
        holds: |moment, args| match program_event(moment, args) {
            Some(ProgramEvent::Printed(output)) => output.outcome == Some(Outcome::Done),
            _ => false,
        },
    },
    Claim {
        says: &["systems/client-hears(node, output)"],
        holds: |moment, args| {
            heard(moment, args).is_some_and(|outcome| outcome != Some(Outcome::Unknown))
        },
    },
    Claim {
        says: &["systems/client-cannot-tell(node)"],
        holds: |moment, args| match program_event(moment, args) {
            Some(ProgramEvent::Printed(output)) => output.outcome == Some(Outcome::Unknown),
            _ => false,
        },
    },
    Claim {
        says: &["systems/logged(node, line)"],
        holds: |moment, args| match &moment.event.kind {
            EventKind::Node {
                node,
                event: NodeEvent::Logged(line),
            } => {
                moment.run.setup().system == glassraft_world::SystemKind::Maelstrom
                    && *node == args.node(0)
                    && is_same(args.text(1), line)
            }
            _ => false,
        },
    },
];

fn program_event<'a>(moment: &'a Moment<'_>, args: &Args<'_>) -> Option<&'a ProgramEvent> {
    match &moment.event.kind {
        EventKind::Program { node, event, .. } if *node == args.node(0) => Some(event),
        _ => None,
    }
}

/// Whether a client runs beside the node.
fn runs(moment: &Moment<'_>, args: &Args<'_>) -> bool {
    let mut programs = moment.after.programs.values();
    programs.any(|program| program.node == args.node(0))
}

/// The outcome of a command, if the client has printed this text.
fn heard(moment: &Moment<'_>, args: &Args<'_>) -> Option<Option<Outcome>> {
    match program_event(moment, args)? {
        ProgramEvent::Printed(output) => {
            let lines: Vec<&str> = output.text.trim_end().lines().collect();
            is_same(args.text(1), &lines.join(" · ")).then_some(output.outcome)
        }
        _ => None,
    }
}

/// Whether a shown text is a whole one, or its beginning and its end.
fn is_same(shown: &str, whole: &str) -> bool {
    let checksum = crate::words::key_checksum(whole.as_bytes());
    let shown = shown.strip_suffix(&checksum).unwrap_or(shown);
    let whole: Rc<str> = whole.replace('\n', "\\n").replace('\t', "\\t").into();
    match shown.split_once('…') {
        Some((start, end)) => whole.starts_with(start) && whole.ends_with(end),
        None => *whole == *shown,
    }
}
