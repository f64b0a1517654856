//! The user's client as a box that says what it has heard.

use yew::prelude::*;

use crate::texts::Voice;
use crate::ui::cluster::views::client::{AtNode, bubble, class, corner, result};
use crate::ui::cluster::views::geometry::{Area, Point};
use crate::ui::cluster::views::text_width::bold_em;
use crate::ui::shared::widgets::px;
use crate::words;

use super::free_space::Space;
use super::layout::Layout;

/// The user's client as a box if that has room, and otherwise a mark.
pub(super) fn draw(
    client: &AtNode,
    voice: Voice,
    layout: &Layout,
    lifts: &[f64],
    space: &mut Space,
) -> Option<Html> {
    let node = layout.center(client.node, *lifts.get(client.node)?)?;
    let former = client
        .came_from
        .and_then(|from| layout.center(from, *lifts.get(from)?));
    let drawn = draw_box(client, voice, node, former, layout, space).or_else(|| {
        let of_user = client.user.as_ref().map(|(status, _)| status);
        let status = of_user.or(client.workload.as_ref())?;
        let radius = layout.measures.radius;
        let scale = (radius / 36.0).max(layout.measures.least / 10.9);
        let wanted = Area::around(corner(node, radius), 24.0 * scale, 22.0 * scale);
        Some(bubble(
            client.node,
            status,
            space.take(wanted, 30.0 * scale)?,
            scale,
        ))
    })?;
    Some(html! { <g key={client.node}>{ drawn }</g> })
}

/// A box above the ways of the messages, with a line to the node at this point. Where two lines of text have no room, they
/// stand side by side. A client that has just left the node at `former` slides over from there.
fn draw_box(
    client: &AtNode,
    voice: Voice,
    node: Point,
    former: Option<Point>,
    layout: &Layout,
    space: &mut Space,
) -> Option<Html> {
    let (status, read) = client.user.as_ref()?;
    let (measures, column) = (&layout.measures, layout.columns.get(client.node)?);
    let row = layout.rows.get(column.row)?;
    let name = words::views::client(voice, status);
    let heard = read
        .as_ref()
        .map_or_else(|| words::views::client_status(status), result);
    let (name_em, heard_em) = (bold_em(name), bold_em(&heard));
    let forms = [
        (measures.small, true),
        (measures.least, true),
        (measures.least, false),
    ];
    let (place, font, is_stacked) = forms.into_iter().find_map(|(font, is_stacked)| {
        let (width, height) = if is_stacked {
            ((name_em.max(heard_em).max(4.0) + 0.8) * font, 2.7 * font)
        } else {
            ((name_em + heard_em + 1.2) * font, 1.5 * font)
        };
        // Beside a leader, the box prefers the side that has fewer ways.
        let wanted = Point {
            x: node.x + (node.x - layout.size.width / 2.0).signum() * 0.1,
            y: (row.high - measures.crown() - font).max(row.top) + height / 2.0,
        };
        let reach = width / 2.0 + measures.radius * 1.5 + font;
        let middle = space.take(Area::around(wanted, width + font, height + 2.0), reach)?;
        Some((Area::around(middle, width, height), font, is_stacked))
    })?;
    let middle = place.middle();
    let line = |class: &'static str, text: &str, (across, down): (f64, f64)| {
        let (x, y) = if is_stacked {
            (middle.x, middle.y + down * font)
        } else {
            (middle.x + across * font, middle.y)
        };
        html! { <text {class} x={px(x)} y={px(y)} dy="0.36em" font-size={px(font)}>{ text }</text> }
    };
    let edge = node.toward(
        middle,
        measures.radius / (middle.x - node.x).hypot(middle.y - node.y),
    );
    let is_old = read.as_ref().is_some_and(|read| read.newer.is_some());
    let drawn = html! {
        <g class={classes!("client", class(status), is_old.then_some("old"), read.as_ref().map(|_| "read"))} data-testid="client"
            data-node={(client.node + 1).to_string()} data-from={client.came_from.map(|from| (from + 1).to_string())}>
            <path class="client-line" d={format!("M{:.1} {:.1}L{:.1} {:.1}", middle.x, middle.y, edge.x, edge.y)} />
            <rect x={px(place.x)} y={px(place.y)} width={px(place.width)} height={px(place.height)} rx="7" />
            { line("name", name, (-heard_em / 2.0 - 0.2, -0.58)) }
            { line("detail", &heard, (name_em / 2.0 + 0.2, 0.55)) }
        </g>
    };
    Some(match former {
        Some(from) => {
            html! { <>{ trail(from, measures.radius, place, font) }{ sliding(drawn, from, node) }</> }
        }
        None => drawn,
    })
}

/// Lets a box slide from one node to another. The two shifts cancel out, and the style sheet animates the inner one from zero, because
/// the app's content security policy allows no inline styles.
fn sliding(drawn: Html, from: Point, to: Point) -> Html {
    let shift = |start: Point, end: Point| {
        format!("translate({:.1} {:.1})", end.x - start.x, end.y - start.y)
    };
    html! { <g transform={shift(to, from)}><g class="client-slide" transform={shift(from, to)}>{ drawn }</g></g> }
}

/// A dashed arrow from the top of the node that a client has left to the near side of its box, so that a paused picture shows the move.
fn trail(from: Point, radius: f64, place: Area, font: f64) -> Html {
    let middle = place.middle();
    let direction = (middle.x - from.x).signum();
    let tip = Point::new(middle.x - direction * (place.width / 2.0 + 3.0), middle.y);
    let curve = format!(
        "M{:.1} {:.1}Q{:.1} {:.1} {:.1} {:.1}",
        from.x,
        from.y - radius,
        from.x,
        tip.y,
        tip.x,
        tip.y
    );
    let head = format!(
        "M{:.1} {:.1}l{:.1} {:.1}v{:.1}z",
        tip.x,
        tip.y,
        -direction * 0.8 * font,
        -0.4 * font,
        0.8 * font
    );
    html! {
        <g class="client-trail" data-testid="client-trail">
            <path class="trail-curve" d={curve} />
            <path d={head} />
        </g>
    }
}
