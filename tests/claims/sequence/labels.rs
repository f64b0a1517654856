//! The labels at the lanes, and the values below the badges.

use glassraft_base::etcd_api::{Request, Response};
use glassraft_base::{Role, TimerKind};
use glassraft_explanation::narration::{Subject, recent_keys};
use glassraft_run::NodeFrame;
use glassraft_world::{Action, EventId, EventKind, MessageKind, NodeEvent, Packet, ProgramEvent};

use crate::claims::marks::element::{after_key, ensure, is_part_of, node_in, text};
use crate::claims::named::is_configuration;
use crate::ui::cluster::views::text_em;

use super::diagram::{Diagram, event_in, numbers};

pub(super) fn check(diagram: &Diagram<'_>) -> Result<(), String> {
    let font = numbers(diagram.root, "font-size")[0];
    let mut taken: Vec<(f64, f64, f64, String)> = Vec::new();
    for label in diagram.all(".remark") {
        let id = event_in(label, "data-event");
        let said = text(label);
        ensure(
            id < diagram.view.frame.events && is_true(diagram, id, said.trim_start_matches("← ")),
            || format!("“{said}” stands for {:?}", diagram.event(id)),
        )?;
        let x = numbers(label, "x")[0];
        let y = numbers(label, "y")[0];
        let half = text_em(&said) * font / 2.0;
        let is_whole =
            diagram.visible.contains(&(x - half)) && diagram.visible.contains(&(x + half));
        ensure(is_whole, || format!("“{said}” is cut off"))?;
        for (other_x, other_y, other_half, other) in &taken {
            let is_apart = (x - other_x).abs() > half + other_half || (y - other_y).abs() > font;
            ensure(is_apart, || format!("“{said}” covers “{other}”"))?;
        }
        taken.push((x, y, half, said));
    }
    for value in diagram.all(".held-value") {
        let node = node_in(value, "data-node").and_then(|node| diagram.view.frame.node(node));
        let key = recent_keys(&diagram.view.frame, 1).pop();
        let held = node
            .zip(key)
            .and_then(|(node, key)| Some(node.held(&key)?.to_vec()));
        let said = value.text().last().unwrap_or_default();
        ensure(held.is_some_and(|held| names(said, &held)), || {
            format!("no node holds “{said}”")
        })?;
    }
    Ok(())
}

/// Whether a text is a value. One that is not plain text is escaped.
fn names(said: &str, value: &[u8]) -> bool {
    let is_plain = !value.is_empty() && value.iter().all(|byte| (b' '..=b'~').contains(byte));
    !is_plain || is_part_of(said, value)
}

/// Whether a text names the value of a write, which the key may precede.
fn names_write(said: &str, key: Option<&[u8]>, value: &[u8]) -> bool {
    after_key(said, key).is_some_and(|rest| names(rest, value))
}

/// Whether a text is the value of a node's entry. A transaction has no value of its own.
fn names_entry(said: &str, node: &NodeFrame, index: u64) -> bool {
    node.entry(index)
        .map(Subject::of_entry)
        .is_some_and(|subject| match subject.value() {
            Some(value) => names_write(said, subject.written_key(), value),
            None => matches!(subject, Subject::Txn(_)),
        })
}

fn is_true(diagram: &Diagram<'_>, id: u64, said: &str) -> bool {
    let event = diagram.event(id);
    let node = || {
        diagram
            .frame_with(id)
            .node(event.node())
            .cloned()
            .expect("the node exists")
    };
    match &event.kind {
        EventKind::Node { event: of, .. } => match of {
            NodeEvent::TimedOut(TimerKind::Election) => said == "times out",
            NodeEvent::TimedOut(TimerKind::CheckQuorum) => said == "no quorum",
            NodeEvent::Voted { candidate, .. } => said == format!("votes for {candidate}"),
            NodeEvent::Became { role, term, .. } => {
                let (title, rest) = said.split_once(' ').unwrap_or((said, ""));
                *role == Role::Leader
                    && ["leader", "primary"].contains(&title)
                    && (rest.is_empty() || rest.ends_with(&format!(" {term}")))
            }
            NodeEvent::Committed { index } => {
                names_entry(said.trim_start_matches("commits "), &node(), *index)
            }
            NodeEvent::Compacted { .. } => said == format!("snapshot ≤ {}", node().snapshot_index),
            NodeEvent::Configured { .. } => is_configuration(said, &node().configuration),
            NodeEvent::Crashed(_) => said == "crashes",
            NodeEvent::Halted { .. } => said == "stops",
            NodeEvent::Started { .. } => said == "restarts",
            NodeEvent::Service(message) => message.line.contains(said),
            _ => false,
        },
        EventKind::Sent { packet, .. } => is_carried(diagram, id, packet, said),
        EventKind::Delivered { packet, .. } if packet.kind == MessageKind::VoteResponse => {
            let candidate = node();
            let all = &candidate.configuration.voters;
            let votes = candidate
                .votes
                .iter()
                .filter(|voter| all.contains(voter))
                .count();
            let voters = all.len();
            said == format!("{votes} of {voters} votes")
        }
        EventKind::Delivered { sent, packet, .. } if sent.0 >= diagram.run.trace().dropped() => {
            is_carried(diagram, sent.0, packet, said.trim_end_matches(" arrives"))
        }
        EventKind::Requested { request, .. } => match &**request {
            Request::Put(put) => {
                names_write(said.trim_start_matches("put "), Some(&put.key), &put.value)
            }
            Request::Range(range) => {
                said == "get"
                    || said
                        .strip_prefix("get ")
                        .is_some_and(|key| names(key, &range.key))
                    || range.serializable && said == "serializable get"
            }
            _ => !said.is_empty(),
        },
        EventKind::Responded { result, .. } => match &**result {
            Ok(Response::Range(range)) if range.kvs.len() == 1 && said != "OK" => {
                names(said, &range.kvs[0].value)
            }
            Ok(Response::Range(range)) if range.count == 0 => {
                said == crate::texts::views::no_such_key()
            }
            Ok(Response::Txn(txn)) => said == if txn.succeeded { "SUCCESS" } else { "FAILURE" },
            Ok(_) => said == "OK",
            Err(error) => {
                let is_timeout = ["timed out", "deadline"]
                    .iter()
                    .any(|part| error.message().contains(part));
                said == "error" || said == "timeout" && is_timeout
            }
        },
        EventKind::Program { event: of, .. } => match of {
            ProgramEvent::Typed(words) => {
                words.join(" ").starts_with(said.trim_end_matches('…'))
                    || words.iter().any(|word| word == said)
            }
            ProgramEvent::Printed(output) => {
                ["OK", "outcome unknown"].contains(&said)
                    || output
                        .text
                        .trim_start()
                        .starts_with(said.trim_end_matches('…'))
            }
            _ => false,
        },
        EventKind::Acted { action, .. } => match **action {
            Action::Pause { .. } => said == "paused",
            Action::Resume { .. } => said == "resumes",
            Action::Heal => said == "network heals",
            Action::Partition { .. } => said == "partition" || said.ends_with(" cut off"),
            _ => said.starts_with("link "),
        },
        kind => matches!(kind, EventKind::Stream { .. }),
    }
}

/// Whether a text is the name that a system gives a message, a value that the message carries, or both.
fn is_carried(diagram: &Diagram<'_>, sent: u64, packet: &Packet, said: &str) -> bool {
    let name = diagram
        .run
        .trace()
        .message_type(EventId(sent))
        .unwrap_or_default();
    let rest = if packet.label != 0 {
        said.strip_prefix(&*name)
    } else {
        None
    };
    let carried = rest.unwrap_or(said).trim_start();
    let more = format!(" +{}", packet.entries.saturating_sub(1));
    let value = carried.strip_suffix(&more).unwrap_or(carried);
    let frame = diagram
        .run
        .frame_at(diagram.event(sent).at)
        .expect("it is recorded");
    match (packet.kind, packet.label) {
        _ if rest == Some("") => true,
        (MessageKind::Append, 0) => {
            let last = u64::from(packet.index) + u64::from(packet.entries);
            names_entry(
                value,
                &diagram.frame_with(sent).nodes[packet.from.index()],
                last,
            )
        }
        (MessageKind::Append, _) => {
            let sender = &frame.nodes[packet.from.index()];
            (sender.first_index..=sender.last_index())
                .any(|index| names_entry(value, sender, index))
        }
        (MessageKind::Proposal, 0) => diagram.since(0).any(|(id, event)| {
            id < sent
                && event.at == frame.at
                && matches!(&event.kind, EventKind::Requested { request, .. }
                if Subject::of_request(request).value().is_none_or(|asked| names_write(value, Subject::of_request(request).written_key(), asked)))
        }),
        _ => false,
    }
}
