//! The words at the lanes, the labels of the messages, and the entries and values on the lanes.

use glassraft_base::etcd_api::{Request, Response};
use glassraft_base::{Role, TimerKind};
use glassraft_explanation::narration::Subject;
use glassraft_run::NodeFrame;
use glassraft_world::{
    Action, EventId, EventKind, MessageKind, NodeEvent, Packet, ProgramEvent, SystemKind,
};
use scraper::ElementRef;

use crate::claims::marks;
use crate::claims::marks::element::{after_key, ensure, has, inside, is_part_of, text, texts};
use crate::claims::named::is_configuration;
use crate::ui::cluster::views::text_em;

use super::diagram::{Diagram, event_in, numbers};

pub(super) fn check(diagram: &Diagram<'_>) -> Result<(), String> {
    let usual = numbers(diagram.root, "font-size")[0];
    let mut taken: Vec<(f64, f64, f64, String)> = Vec::new();
    for label in diagram.all(".label:not(:has(.left-out))") {
        let id = event_in(label, "data-event");
        let words = *inside(label, "text")
            .last()
            .ok_or("a label without words")?;
        let said = text(words).replace('\u{200e}', "");
        let [x, y] = numbers(label, "transform")[..] else {
            return Err(format!("“{said}” has no place"));
        };
        let is_right = id < diagram.view.frame.events
            && match is_true_of_entry(diagram, id, label, &said) {
                Some(is_so) => {
                    is_so
                        && (has(label, ".remark")
                            || diagram.height(diagram.event(id).node()) == Some(y))
                }
                None => is_true(diagram, id, said.trim_start_matches("← ")),
            };
        ensure(is_right, || {
            format!("“{said}” stands for {:?}", diagram.event(id))
        })?;
        let font = words
            .attr("font-size")
            .map_or(usual, |_| numbers(words, "font-size")[0]);
        let half = text_em(&text(label)) * font / 2.0;
        let is_whole =
            diagram.visible.contains(&(x - half)) && diagram.visible.contains(&(x + half));
        ensure(is_whole, || format!("“{said}” is cut off"))?;
        for (other_x, other_y, other_half, other) in &taken {
            let is_apart =
                (x - other_x).abs() > half + other_half || (y - other_y).abs() > 0.9 * font;
            ensure(is_apart, || format!("“{said}” covers “{other}”"))?;
        }
        taken.push((x, y, half, said));
    }
    Ok(())
}

/// Whether a label is true of an event that appends, commits or applies an entry; `None` for any other event.
fn is_true_of_entry(
    diagram: &Diagram<'_>,
    id: u64,
    label: ElementRef<'_>,
    whole: &str,
) -> Option<bool> {
    let EventKind::Node { node, event } = &diagram.event(id).kind else {
        return None;
    };
    let applies_at_commit = matches!(
        diagram.run.setup().system,
        SystemKind::Redis | SystemKind::ZooKeeper
    );
    let (indexes, look) = match event {
        NodeEvent::Appended { entries } => (
            entries[0].index()..=entries[entries.len() - 1].index(),
            ".chip.uncommitted",
        ),
        NodeEvent::Committed { index } if applies_at_commit && !has(label, ".chip, .quorum") => {
            (*index..=*index, ".value")
        }
        NodeEvent::Committed { index } => (*index..=*index, ".chip.subject"),
        NodeEvent::Applied { index, .. } => (*index..=*index, ".value"),
        _ => return None,
    };
    let after = diagram.frame_with(id);
    let own = after.node(*node)?;
    let said = whole.trim_start_matches("← ");
    if has(label, ".quorum") {
        let voters = own.configuration.voters.len();
        return Some(look == ".chip.subject" && said == format!("{} of {voters}", voters / 2 + 1));
    }
    if has(label, ".deleted") {
        let before = diagram.run.frame_after(id).expect("it is recorded");
        let old = before.node(*node)?;
        let is_gone = |index: &u64| old.term_at(*index) != own.term_at(*index);
        return Some(
            (*indexes.start()..=old.last_index())
                .filter(is_gone)
                .any(|index| names_entry(said, old, index)),
        );
    }
    let is_drawn = |index: u64| {
        let has_term = |mark: &String| match mark.strip_prefix('×') {
            Some(count) => count
                .parse()
                .is_ok_and(|count| (2..=indexes.clone().count()).contains(&count)),
            None => own
                .term_at(index)
                .is_some_and(|term| mark[1..] == term.to_string()),
        };
        names_entry(said, own, index)
            && texts(label, ".term").iter().all(has_term)
            && inside(label, ".chip")
                .iter()
                .all(|chip| event_in(*chip, "data-index") == index)
    };
    Some(has(label, &format!("{look}, .earlier")) && indexes.clone().any(is_drawn))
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

/// Whether a text is the value of a node's entry. The Cluster view's claims check the words for an entry without a value.
fn names_entry(said: &str, node: &NodeFrame, index: u64) -> bool {
    node.entry(index)
        .map(Subject::of_entry)
        .is_some_and(|subject| match subject.value() {
            Some(value) => names_write(said, subject.written_key(), value),
            None => matches!(subject, Subject::Empty(_)) == (said == "no-op"),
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
            NodeEvent::Became { role, term, .. } => {
                let (title, rest) = said.split_once(' ').unwrap_or((said, ""));
                *role == Role::Leader
                    && ["leader", "primary"].contains(&title)
                    && (rest.is_empty() || rest.ends_with(&format!(" {term}")))
            }
            NodeEvent::Compacted { .. } => said == format!("snapshot ≤ {}", node().snapshot_index),
            NodeEvent::Configured { .. } => is_configuration(said, &node().configuration),
            NodeEvent::Crashed(_) => said == "crashes",
            NodeEvent::Halted { .. } => said == "stops",
            NodeEvent::Started { .. } => said == "restarts",
            NodeEvent::Service(message) => message.line.contains(said.trim_end_matches('…')),
            _ => false,
        },
        EventKind::Sent { packet, .. } => is_label_of(diagram, id, packet, said),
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
            ProgramEvent::Printed(output) if let Some(leader) = output.redirection() => {
                said == format!("ask {leader}")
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

/// Whether a text is what the Cluster view could have said on a message as it left.
fn is_label_of(diagram: &Diagram<'_>, sent: u64, packet: &Packet, said: &str) -> bool {
    let run = diagram.run;
    if run.setup().system == SystemKind::Maelstrom {
        let name = run.trace().message_type(EventId(sent));
        return name.is_some_and(|own| own.starts_with(said.trim_end_matches('…')));
    }
    let step = run.trace().trigger(EventId(sent));
    let rest = run
        .trace()
        .since(EventId(sent))
        .take_while(|(id, _)| run.trace().trigger(*id) == step);
    let then = run
        .frame_after(sent + rest.count() as u64)
        .expect("it is recorded");
    marks::is_label_of(said, EventId(sent), packet, &then, diagram.view, run)
}
