//! One node's view shows that node's term, log and catalog, and each peer's last message.

use glassraft_run::NodeFrame;
use glassraft_world::{EventId, EventKind};

use super::element::{attribute, ensure, inside, is_part_of, node_in, text, texts};
use super::logs::names;
use super::messages::says;
use super::rendered::{Rendered, is_acknowledged};
use super::status::holds;

pub(super) fn check(rendered: &Rendered<'_>) -> Result<(), String> {
    let own = rendered
        .frame
        .node(rendered.view.seen_by().unwrap())
        .unwrap();
    let witness = rendered.read(".witness")[0];
    rendered.read(".names");
    let spoken = attribute(inside(witness, ".own-node")[0], "aria-label");
    ensure(spoken.contains(&format!("term {}", own.term)), || {
        "the term is wrong".to_owned()
    })?;
    let vote = texts(witness, ".node-status title").pop();
    ensure(
        vote.is_some() == own.vote.is_some()
            && vote.is_none_or(|label| holds(&label, own, rendered)),
        || "the vote is wrong".to_owned(),
    )?;
    check_columns(own, rendered)?;
    check_arrivals(own, rendered)?;
    for peer in rendered.read(".peer") {
        let mut past =
            (0..rendered.frame.events).filter_map(|id| rendered.run.trace().get(EventId(id)));
        let last = past.rfind(|event| matches!(&event.kind, EventKind::Delivered { packet, .. } if packet.to == own.node && Some(packet.from) == node_in(peer, "data-peer")));
        let expected = match last.map(|event| (rendered.view.throttled.now - event.at) / 100_000) {
            None => "not heard".to_owned(),
            Some(0..3) => "just now".to_owned(),
            Some(tenths) => format!("from {} ago", crate::texts::duration(tenths * 100_000)),
        };
        let said = attribute(inside(peer, ".to-peer")[0], "aria-label");
        ensure(said.contains(&expected), || {
            format!("“{said}” lacks “{expected}”")
        })?;
    }
    Ok(())
}

/// Every column has only the node's own entries, those of a peer only if it has acknowledged them, and only the node has a catalog.
fn check_columns(own: &NodeFrame, rendered: &Rendered<'_>) -> Result<(), String> {
    let keys = texts(rendered.peek(".names")[0], ".key-name title");
    for column in rendered.read("[data-column]") {
        let node = node_in(column, "data-column").unwrap();
        for cell in inside(column, ".chip") {
            let index = attribute(cell, "data-index").parse().unwrap();
            let is_held = index <= own.last_index()
                && (node == own.node || is_acknowledged(rendered, own, node, index));
            let commands = texts(cell, "text:not(.term, .described)");
            let is_named = commands
                .iter()
                .all(|command| names(command, own.entry(index).unwrap()));
            ensure(is_held && is_named, || {
                format!(
                    "{} does not know that {node} has “{}”",
                    own.node,
                    text(cell)
                )
            })?;
        }
        let values = texts(column, ".turns text");
        ensure(values.is_empty() || node == own.node, || {
            format!("the catalog of {node} is shown")
        })?;
        for (key, value) in keys.iter().zip(values) {
            let is_so = own
                .held(key.as_bytes())
                .map_or(value == "none", |held| is_part_of(&value, &held));
            ensure(is_so, || format!("{key} = {value} is not in the catalog"))?;
        }
    }
    Ok(())
}

/// Each peer that has been heard lately has an arrow with its last message.
fn check_arrivals(own: &NodeFrame, rendered: &Rendered<'_>) -> Result<(), String> {
    let arrows = rendered.read(".arrivals .arrived");
    let peers = rendered.peek(".to-peer").into_iter();
    let heard = peers.filter(|peer| attribute(*peer, "aria-label").contains("just now"));
    ensure(arrows.len() == heard.count(), || {
        "the arrows are not those of the peers that are heard".to_owned()
    })?;
    for arrow in arrows {
        let mut past = (0..rendered.frame.events)
            .rev()
            .filter_map(|id| rendered.run.trace().get(EventId(id)));
        let last = past.find_map(|event| match &event.kind {
            EventKind::Delivered { packet, sent, .. }
                if attribute(arrow, "data-route")
                    == format!("{}-{}", packet.from.number(), own.node.number())
                    && packet.to == own.node =>
            {
                Some((*sent, packet))
            }
            _ => None,
        });
        ensure(
            last.is_some_and(|(sent, packet)| says(&text(arrow), sent, packet, rendered)),
            || format!("“{}” is not the last message", text(arrow)),
        )?;
    }
    Ok(())
}
