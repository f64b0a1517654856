//! What is said about the messages in flight, and about those that were lost.

use glassraft_base::etcd_api::Request;
use glassraft_explanation::narration::Subject;
use glassraft_lessons::lesson::ViewKind;
use glassraft_run::{NodeState, systems};
use glassraft_world::{
    EventId, EventKind, LossReason, MessageKind, Packet, ProgramEvent, SystemKind,
};
use scraper::ElementRef;

use super::element::{after_key, attribute, ensure, has_class, inside, is_part_of, texts};
use super::logs::names;
use super::rendered::Rendered;

pub(super) fn check(rendered: &Rendered<'_>) -> Result<(), String> {
    for message in rendered.read(".message") {
        let (id, packet) = sent(message, rendered)?;
        check_message(message, id, &packet, rendered).map_err(|error| {
            format!(
                "{:?} from {} to {}: {error}",
                packet.kind, packet.from, packet.to
            )
        })?;
    }
    for arrow in rendered.read(".network .arrived") {
        let said = texts(arrow, "text").concat();
        let past = (0..rendered.frame.events)
            .rev()
            .filter_map(|id| rendered.run.trace().get(EventId(id)));
        let mut just_now = past.take_while(|event| event.at == rendered.view.now);
        let has_arrived = just_now.any(|event| match &event.kind {
            EventKind::Delivered { packet, sent, .. } => {
                let route = format!("{}-{}", packet.from.number(), packet.to.number());
                attribute(arrow, "data-route") == route && says(&said, *sent, packet, rendered)
            }
            _ => false,
        });
        ensure(has_arrived, || format!("“{said}” has not just arrived"))?;
    }
    Ok(())
}

/// The event that has sent a drawn message, and that message.
pub(super) fn sent(
    message: ElementRef<'_>,
    rendered: &Rendered<'_>,
) -> Result<(EventId, Packet), String> {
    let number = attribute(message, "data-testid").trim_start_matches("message-");
    let id = EventId(number.parse().map_err(|_| "a message without a number")?);
    match rendered.run.trace().get(id).map(|event| &event.kind) {
        Some(EventKind::Sent { packet, .. }) => Ok((id, *packet)),
        _ => Err(format!("message {number} was not sent")),
    }
}

/// The further messages for which an arrow stands.
pub(super) fn merged(message: ElementRef<'_>) -> Vec<EventId> {
    let lists = inside(message, "[data-merged]").into_iter();
    let numbers = lists.flat_map(|own| attribute(own, "data-merged").split(' '));
    numbers
        .map(|number| EventId(number.parse().unwrap()))
        .collect()
}

fn check_message(
    message: ElementRef<'_>,
    id: EventId,
    packet: &Packet,
    rendered: &Rendered<'_>,
) -> Result<(), String> {
    let frame = rendered.frame;
    let flight = frame.in_flight.get(id);
    let loss = frame.lost_messages.iter().find(|loss| loss.sent == id);
    let is_lost = has_class(message, "lost");
    ensure(
        is_lost == loss.is_some() && is_lost != flight.is_some(),
        || format!("it is shown as lost: {is_lost}"),
    )?;
    let spoken = attribute(message, "aria-label");
    let way = format!(", {} to {}", packet.from, packet.to);
    ensure(spoken.contains(&way), || format!("“{spoken}”"))?;
    let receiver = frame.node(packet.to).ok_or("no receiver")?;
    let is_over = loss.is_some_and(|loss| match loss.reason {
        LossReason::Cut => !frame.links.get(packet.from, packet.to).cut,
        LossReason::ReceiverDown => receiver.role().is_some(),
        _ => false,
    });
    ensure(!is_over, || "its cross outlasts the fault".to_owned())?;
    if let Some(flight) = flight {
        let will_be_lost = receiver.role().is_none() || frame.links.get(packet.from, packet.to).cut;
        let flags = [
            (
                ", waits for its receiver",
                has_class(message, "waiting")
                    && !will_be_lost
                    && !flight.is_delayed
                    && !flight.is_copy,
            ),
            (", held", flight.arrives_at.is_none()),
            (
                ", will be lost",
                flight.arrives_at.is_some() && will_be_lost,
            ),
        ];
        let waits = matches!(receiver.state, NodeState::Paused(_))
            && flight.arrives_at.is_some_and(|at| at <= rendered.view.now);
        ensure(waits || !has_class(message, "waiting"), || {
            "it is shown as waiting".to_owned()
        })?;
        for (flag, is_so) in flags {
            ensure(spoken.contains(flag) == is_so, || format!("“{spoken}”"))?;
        }
    }
    if has_class(message, "on-wire") {
        check_label(message, id, packet, rendered)?;
    }
    Ok(())
}

/// An arrow says what its message carries, or else for how many of one direction it stands.
fn check_label(
    arrow: ElementRef<'_>,
    id: EventId,
    packet: &Packet,
    rendered: &Rendered<'_>,
) -> Result<(), String> {
    ensure(
        has_class(arrow, "reply") == packet.kind.is_response(),
        || "it is hollow only if it is a reply".to_owned(),
    )?;
    let others = merged(arrow);
    for other in &others {
        let route = rendered
            .frame
            .in_flight
            .get(*other)
            .map(|it| (it.packet.from, it.packet.to));
        ensure(route == Some((packet.from, packet.to)), || {
            format!("message {} is not on its way", other.0)
        })?;
    }
    let whole = texts(arrow, "text").concat();
    let mut said = whole.as_str();
    if has_class(arrow, "lost") {
        said = said
            .strip_prefix("lost:")
            .ok_or("it does not say that it is lost")?
            .trim();
    }
    if !others.is_empty() {
        let count = others.len() + 1;
        let is_counted = ["", &format!("✉{count}"), &format!("{count} messages")].contains(&said);
        return ensure(is_counted, || {
            format!("“{whole}” stands for {count} messages")
        });
    }
    ensure(says(said, id, packet, rendered), || {
        format!("it does not say “{whole}”")
    })
}

/// Whether a label is true of a message.
pub(super) fn says(label: &str, id: EventId, packet: &Packet, rendered: &Rendered<'_>) -> bool {
    let Packet {
        kind,
        term,
        index,
        commit,
        reject,
        ..
    } = *packet;
    let is = |forms: &[&str]| forms.contains(&label);
    let is_paper = rendered.view.setup.system == SystemKind::Raft;
    match kind {
        _ if label.is_empty() => true,
        // The Logs view has room for a single sign.
        _ if is(&["✕", "✓", "?"]) && rendered.view.picture == ViewKind::Logs => {
            label
                == if reject {
                    "✕"
                } else if kind.is_response() {
                    "✓"
                } else {
                    "?"
                }
        }
        _ if reject && is(&["✕ no", "✕ rejected"]) => true,
        MessageKind::VoteResponse | MessageKind::PreVoteResponse if reject => is(&["✕ no vote"]),
        MessageKind::AppendResponse if reject => {
            !is_paper && is(&["✕ no match", &format!("✕ #{index}")])
        }
        MessageKind::LeaseResponse if reject => is(&["✕ no lease"]),
        MessageKind::Append
            if packet.entries > 0 && rendered.frame.last_entry_in(packet).is_some() =>
        {
            brings(label, packet, rendered)
        }
        MessageKind::Proposal if forwards(label, id, rendered) => true,
        _ if packet.label != 0 => {
            let name = systems::message_name(packet);
            let about = rendered.frame.last_entry_in(packet).unwrap_or(0);
            let is_acknowledgement = kind == MessageKind::AppendResponse;
            name.starts_with(label)
                || label == format!("{name} #{about}")
                || is_acknowledgement && is(&[&format!("✓ #{about}"), "✓"])
        }
        MessageKind::Append | MessageKind::Heartbeat => {
            let is_probe = kind == MessageKind::Append && is(&[&format!("has #{index}?"), "has"]);
            is_probe
                || is(&["heartbeat"])
                || commit > 0 && is(&[&format!("commit #{commit}"), "commit"])
        }
        MessageKind::AppendResponse => is(&[
            &format!("✓ has #{index}"),
            &format!("✓ #{index}"),
            "✓",
            "reply",
        ]),
        MessageKind::HeartbeatResponse => is(&["reply"]),
        MessageKind::VoteRequest => is(&[&format!("vote? t{term}"), "vote?"]),
        MessageKind::PreVoteRequest => is(&[&format!("pre-vote? t{term}"), "pre?"]),
        MessageKind::VoteResponse => is(&["✓ vote", "✓ yes"]),
        MessageKind::PreVoteResponse => is(&["✓ pre-vote", "✓ yes"]),
        MessageKind::Proposal => is(&["proposal"]),
        MessageKind::Snapshot => is(&[
            &format!("snapshot #{index}"),
            &format!("#1–{index}"),
            "snapshot",
        ]),
        MessageKind::ReadIndex => is(&["ReadIndex", "read?"]),
        MessageKind::ReadIndexResponse => is(&[
            &format!("read at #{index}"),
            &format!("#{index}"),
            "read at",
        ]),
        MessageKind::LeaseRequest => is(&["lease?"]),
        MessageKind::LeaseResponse => is(&["✓ lease"]),
        MessageKind::TimeoutNow => is(&["TimeoutNow"]),
        MessageKind::TransferLeader => is(&["transfer"]),
    }
}

/// Whether a label names the indexes of a message's entries, and the entry that its sender had there when it sent the message.
fn brings(label: &str, packet: &Packet, rendered: &Rendered<'_>) -> bool {
    let last = rendered.frame.last_entry_in(packet).unwrap_or(0);
    let first = (last + 1).saturating_sub(packet.entries.into());
    if first < last {
        return label == format!("#{first}–{last}");
    }
    let name = label
        .strip_prefix(&format!("#{last}"))
        .unwrap_or(label)
        .trim();
    if name.is_empty() {
        return true;
    }
    let past = (0..rendered.frame.events).rev();
    let is_sending = |id: &u64| {
        let event = rendered.run.trace().get(EventId(*id));
        matches!(event.map(|it| &it.kind), Some(EventKind::Sent { packet: own, .. }) if own == packet)
    };
    let Some(sending) = past.clone().find(is_sending) else {
        return false;
    };
    // The entry may be reported later in the same step.
    let at = rendered.run.trace().get(EventId(sending)).unwrap().at;
    let events = rendered
        .run
        .event_count_at(at)
        .unwrap()
        .clamp(sending + 1, rendered.frame.events);
    let then = rendered.run.frame_after(events).unwrap();
    let entry = then.node(packet.from).and_then(|sender| sender.entry(last));
    entry.is_none_or(|own| {
        name == "no-op" && matches!(Subject::of_entry(own), Subject::Empty(_)) || names(name, own)
    })
}

/// Whether a label names the request with which a client has just caused a message.
fn forwards(label: &str, id: EventId, rendered: &Rendered<'_>) -> bool {
    let trace = rendered.run.trace();
    let asking = |cause: EventId| match trace.get(cause)?.kind {
        EventKind::Program {
            event: ProgramEvent::Started(_),
            ..
        } => trace.get(EventId(cause.0 + 1)),
        _ => trace.get(cause),
    };
    let Some(cause) = trace.get(id).and_then(|event| asking(event.cause()?)) else {
        return false;
    };
    let writes = |key: &[u8], value: &[u8]| {
        let named = label.strip_prefix("write ").unwrap_or(label);
        after_key(named, Some(key)).is_some_and(|rest| is_part_of(rest, value))
    };
    let does = |verb: &str, key: &[u8]| {
        label == verb || label == format!("{verb} {}", String::from_utf8_lossy(key))
    };
    match &cause.kind {
        EventKind::Requested { request, .. } => match &**request {
            Request::Put(put) => writes(&put.key, &put.value),
            Request::DeleteRange(delete) => does("del", &delete.key),
            _ => false,
        },
        EventKind::Program {
            event: ProgramEvent::Typed(words),
            ..
        } => {
            let has = |verbs: &[&str]| words.iter().any(|word| verbs.contains(&word.as_str()));
            let [.., before, last] = &words[..] else {
                return false;
            };
            has(&["put", "set", "create"]) && writes(before.as_bytes(), last.as_bytes())
                || has(&["get"]) && does("get", last.as_bytes())
                || has(&["delete"]) && does("del", last.as_bytes())
        }
        _ => false,
    }
}
