//! One node's view shows that node's term and catalog, and when each peer's last message arrived.

use glassraft_world::{EventId, EventKind};

use super::element::{attribute, ensure, inside, node_in, texts};
use super::rendered::Rendered;

pub(super) fn check(rendered: &Rendered<'_>) -> Result<(), String> {
    let own = rendered
        .frame
        .node(rendered.view.seen_by().unwrap())
        .unwrap();
    let column = rendered.read(".witness")[0];
    rendered.read(".index");
    ensure(
        texts(column, ".remark")[0].ends_with(&format!("term {}", own.term)),
        || "the term is wrong".to_owned(),
    )?;
    let vote = own.vote.map(|candidate| format!("voted for {candidate}"));
    ensure(texts(column, ".remark").get(1) == vote.as_ref(), || {
        "the vote is wrong".to_owned()
    })?;
    let heard = rendered
        .read(".to-peer")
        .into_iter()
        .filter(|peer| attribute(*peer, "aria-label").contains("just now"));
    ensure(
        inside(rendered.read(".arrivals")[0], "path").len() == heard.count(),
        || "the arrows are not those of the peers that are heard".to_owned(),
    )?;
    for pair in texts(column, ".shelf ~ text") {
        let (key, value) = pair.split_once(" = ").unwrap();
        ensure(
            own.held(key.as_bytes()).as_deref() == Some(value.as_bytes()),
            || format!("{pair} is not in the catalog"),
        )?;
    }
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
