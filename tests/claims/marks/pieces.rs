//! A message as a piece of log: it exists, it has its sender's entries, and its sign tells how the logs compare.

use glassraft_world::{MessageKind, Packet};
use scraper::ElementRef;

use super::element::{attribute, ensure, has_class, inside, text, texts};
use super::logs::names;
use super::rendered::Rendered;

pub(super) fn check(rendered: &Rendered<'_>) -> Result<(), String> {
    let Some(piece) = rendered.read(".piece").pop() else {
        return Ok(());
    };
    let step = rendered.view.present_step();
    let arrived = step
        .and_then(|own| own.received())
        .map(|message| message.packet);
    let under_way = rendered.frame.in_flight.iter().map(|flight| flight.packet);
    let mut candidates = arrived.into_iter().chain(under_way);
    ensure(
        candidates.any(|packet| shows(piece, &packet, Some(packet) == arrived, rendered)),
        || {
            format!(
                "no message is “{}” on its way {}",
                text(piece),
                attribute(piece, "data-route")
            )
        },
    )
}

fn shows(
    piece: ElementRef<'_>,
    packet: &Packet,
    has_arrived: bool,
    rendered: &Rendered<'_>,
) -> bool {
    let index = u64::from(packet.index);
    let sender = &rendered.frame.nodes[packet.from.index()];
    let is_carried = |chip: &ElementRef<'_>| {
        let at: u64 = attribute(*chip, "data-carried").parse().unwrap_or(0);
        rendered.frame.carries(packet, at)
            && sender.entry(at).is_some_and(|entry| {
                has_class(*chip, &format!("term-{}", entry.term() % 8))
                    && texts(*chip, "text:not(.number, .term)")
                        .iter()
                        .all(|value| names(value, entry))
            })
    };
    let names_term =
        |said: &String| said.rsplit([' ', 't']).next() == Some(&packet.log_term.to_string());
    attribute(piece, "data-route") == format!("{} {}", packet.from, packet.to)
        && inside(piece, ".carried").iter().all(is_carried)
        && texts(piece, ".previous").iter().all(names_term)
        && inside(piece, ".check").into_iter().all(|sign| {
            let receiver = match rendered.view.present_step() {
                Some(step) if has_arrived => &step.before,
                _ => &rendered.frame.nodes[packet.to.index()],
            };
            let theirs = (Some(u64::from(packet.log_term)), index);
            let last = receiver.last_index();
            let expected = match packet.kind {
                MessageKind::VoteRequest if theirs >= (receiver.term_at(last), last) => ("≥", last),
                MessageKind::VoteRequest => ("<", last),
                _ if receiver.term_at(index) == theirs.0 => ("=", index),
                _ => ("≠", index),
            };
            (
                text(sign).as_str(),
                attribute(sign, "data-index").parse().unwrap_or(0),
            ) == expected
        })
}
