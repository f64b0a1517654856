//! The cards of the Logs view, and the cells that it lights up for them.

use glassraft_run::RaftStep;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{MessageKind, RaftMessage};
use scraper::ElementRef;

use super::element::{attribute, ensure, has_class, inside, texts};
use super::rendered::Rendered;

pub(super) fn check(rendered: &Rendered<'_>) -> Result<(), String> {
    let cards = rendered.read(".message-card");
    let stop = rendered.view.stop();
    let latest = || rendered.run.raft_step_at(rendered.frame.events);
    let Some(step) = stop.map_or_else(latest, |present| present.step.as_deref().cloned()) else {
        let message = stop.and_then(|present| present.message);
        return ensure(
            cards
                .iter()
                .all(|card| message.is_some_and(|(own, _)| shows(*card, &own))),
            || "a card without a step".to_owned(),
        );
    };
    for card in cards {
        let mut messages = step
            .received()
            .into_iter()
            .chain(&step.sent)
            .chain(&step.waiting);
        ensure(messages.any(|message| shows(card, message)), || {
            format!("the step has no “{}”", attribute(card, "aria-label"))
        })?;
    }
    check_deleted(rendered, &step)?;
    check_compared(rendered, &step)
}

/// A small struck cell stands for an entry that the node had before the step, and has no longer.
fn check_deleted(rendered: &Rendered<'_>, step: &RaftStep) -> Result<(), String> {
    let own = rendered.peek(&format!("[data-row='{}'] .deleted", step.node.number()));
    let all = rendered.read(".deleted");
    ensure(own.len() == all.len(), || {
        "another node has deleted entries".to_owned()
    })?;
    all.into_iter().try_for_each(|cell| {
        let index = attribute(cell, "data-at").parse().unwrap_or(0);
        let [was, is] = [&step.before, &step.after]
            .map(|node| node.entry(index).map(|entry| entry.term().to_string()));
        ensure(was == texts(cell, ".former").pop() && was != is, || {
            format!("entry {index} was not deleted")
        })
    })
}

fn shows(card: ElementRef<'_>, message: &RaftMessage) -> bool {
    let packet = message.packet;
    let route = texts(card, ".route").concat();
    let has_field = |field: ElementRef<'_>| {
        let expected = match texts(field, ".field-name").concat().as_str() {
            "term" => packet.term.to_string(),
            "prevLogIndex" | "lastLogIndex" | "lastIncludedIndex" | "matchIndex" | "readIndex" => {
                packet.index.to_string()
            }
            "prevLogTerm" | "lastLogTerm" | "lastIncludedTerm" | "hintTerm" | "XTerm" => {
                packet.log_term.to_string()
            }
            "leaderCommit" | "commit" => packet.commit.to_string(),
            "hintIndex" | "XIndex" | "XLen" => message.reject_hint.unwrap_or(0).to_string(),
            "success" | "voteGranted" => (!packet.reject).to_string(),
            "transfer" => message.is_transfer.to_string(),
            "entries" => match u32::from(packet.entries) {
                0 => "none".to_owned(),
                1 => format!("#{}", packet.index + 1),
                count => format!("#{}–{}", packet.index + 1, packet.index + count),
            },
            _ => return false,
        };
        texts(field, ".given") == [expected]
    };
    route.starts_with(&format!("{} → ", packet.from))
        && route
            .split([' ', ','])
            .skip(1)
            .any(|to| to == packet.to.to_string())
        && has_class(card, "refusal") == packet.reject
        && inside(card, "[data-name]").into_iter().all(has_field)
}

/// The lit cells explain the reply: an append is rejected, or a vote refused, exactly if they say so.
fn check_compared(rendered: &Rendered<'_>, step: &RaftStep) -> Result<(), String> {
    let lit = |node: glassraft_base::NodeId| -> Option<u64> {
        let cell = rendered
            .peek(&format!("[data-row='{}'] .compared", node.number()))
            .pop()?;
        attribute(cell, "data-index").parse().ok()
    };
    let Some(own) = lit(step.node) else {
        return Ok(());
    };
    let (request, reply) = step
        .received()
        .zip(step.reply())
        .ok_or("a cell is lit without a message")?;
    let packet = request.packet;
    let term = step.before.entry(own).map(LogEntry::term);
    let theirs = (u64::from(packet.log_term), u64::from(packet.index));
    let passes = match packet.kind {
        MessageKind::Append => own == theirs.1 && term == Some(theirs.0),
        _ => own == step.before.last_index() && term.is_none_or(|term| theirs >= (term, own)),
    };
    // The term of the last entry of a snapshot is not in the frame.
    let is_unknown = own < step.before.first_index;
    let is_right = lit(packet.from).is_none_or(|index| index == theirs.1);
    ensure(
        is_right && (is_unknown || passes != reply.packet.reject),
        || format!("cell {own} does not explain the reply to {packet:?}"),
    )
}
