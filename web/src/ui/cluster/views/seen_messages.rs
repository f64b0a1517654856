//! The messages in one node's view. A node cannot know of a message that is under way, so each appears once it has arrived.

use glassraft_explanation::knowledge::Peer;
use yew::prelude::*;

use crate::texts::Voice;
use crate::words;

use super::geometry::Point;
use super::wrapped_text::line;

/// An arrow from each peer that has been heard lately, which flashes with every message. The points are the tops of the nodes.
pub(super) fn arrivals(
    senders: &[(&Peer, Point)],
    receiver: Point,
    radius: f64,
    font: f64,
) -> Html {
    let heard = Vec::from_iter(
        senders
            .iter()
            .filter_map(|(peer, top)| Some((peer.contact.filter(|_| peer.is_heard)?, *top))),
    );
    let level = receiver
        .y
        .min(heard.iter().map(|(_, top)| top.y).fold(f64::MAX, f64::min))
        - 0.35 * radius;
    let arrows = heard.iter().map(|(contact, start)| {
        let side = (start.x - receiver.x).signum();
        let (x, y, head) = (
            receiver.x + side * 0.4 * radius,
            receiver.y - 0.2 * radius,
            0.2 * radius,
        );
        let shaft = format!("M{:.1} {:.1}V{level:.1}H{x:.1}V{y:.1}", start.x, start.y);
        let tip = format!(
            "m{:.1} {:.1}l{head:.1} {head:.1}l{head:.1} {:.1}",
            -head, -head, -head
        );
        html! { <path key={format!("{} {}", contact.packet.from, contact.at)} d={shaft + &tip} /> }
    });
    // One name stands for all, at the first sender, so that it does not jump about.
    let name = heard.first().map(|(contact, start)| {
        let middle = f64::midpoint(start.x, receiver.x);
        line(
            "remark",
            words::views::kind_name(Voice::Technical, &contact.packet),
            (middle, level - 0.6 * font),
            font,
            2.0 * middle,
        )
    });
    html! { <g class="arrivals" data-testid="arrivals" aria-hidden="true"><g>{ for arrows }</g>{ name }</g> }
}
