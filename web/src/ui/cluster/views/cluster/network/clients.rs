//! The clients. The user's have their boxes on the left of the nodes, with a wire to the node that each talks to. Simulated clients
//! are a mark at their node.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_run::{Asked, Told};
use icondata_lu::LuLaptop;
use yew::prelude::*;

use crate::session::{View, use_store, use_view};
use crate::texts::{self, Voice, phrase};
use crate::ui::cluster::actions::OPEN_FORM;
use crate::ui::cluster::views::client::{self, AtNode, bubble, class, result};
use crate::ui::cluster::views::geometry::{Area, Point};
use crate::ui::cluster::views::message::request;
use crate::ui::cluster::views::text_width::{bold_em, fitting_font, letters};
use crate::ui::cluster::views::wrapped_text::{LEADING, line, wrap};
use crate::ui::shared::widgets::{drawn_icon, px};
use crate::words::{self, ClientStatus};

use super::super::layout::{Layout, Row};
use super::super::measures::corner;
use super::client_label::ClientLabel;
use super::routing::Routes;
use super::wire_drawing::path;

/// The largest width of a box, and the space above and below its lines together, in em.
const MAX_WIDTH_EM: f64 = 9.0;
const PADDING_EM: f64 = 0.5;

/// The size of the icon in the box of a client that has asked nothing, in em.
const ICON_EM: f64 = 1.5;

/// The distance of an unscaled mark from the left edge of its card.
const MARK_INSET_PX: f64 = 6.0;

/// The space between two boxes.
const GAP_PX: f64 = 3.0;

/// The space between the boxes and the first card, on a wide view and on a phone.
const MARGIN_PX: (f64, f64) = (12.0, 1.0);

#[derive(PartialEq, Properties)]
pub(super) struct ClientsProps {
    pub(super) layout: Rc<Layout>,
    pub(super) routes: Rc<Routes>,
}

/// A client with its request.
type Client = (AtNode, Option<String>);

#[component]
pub(super) fn Clients(props: &ClientsProps) -> Html {
    let ClientsProps { layout, routes } = props;
    let voice = use_view(|view| view.voice);
    let clients: Vec<Client> = use_view(|view| {
        let with_request = |at: AtNode| {
            let asked = named_request(view, &at);
            (at, asked)
        };
        client::all(view).into_iter().map(with_request).collect()
    });
    let label = use_view(|view| {
        client::all(view)
            .iter()
            .find_map(|at| Some((at.node, ClientLabel::of(view, at)?)))
    });
    // A lesson shows a client only once it has introduced one, and the clients of a real cluster are unknown.
    let awaits_user = use_view(|view| view.throttled.lesson.is_none() && view.report().is_none());
    let mut boxed = Vec::new();
    let mut drawn = Vec::new();
    for row in 0..layout.rows.len() {
        let is_here = |(at, _): &&Client| {
            layout
                .columns
                .get(at.node)
                .is_some_and(|column| column.row == row)
        };
        let of_user = Vec::from_iter(
            clients
                .iter()
                .filter(is_here)
                .filter(|(at, _)| at.user.is_some()),
        );
        let boxes = stack(&of_user, voice, layout, row);
        boxed.extend(boxes.iter().map(|own| own.client.node));
        drawn.push(html! { <g>{ wires(&boxes, label.as_ref(), layout, routes, row) }<>{ for boxes.iter().map(ClientBox::draw) }</></g> });
    }
    let marks = clients
        .iter()
        .filter(|(at, _)| !boxed.contains(&at.node))
        .filter_map(|(at, _)| mark(at, layout));
    let store = use_store();
    let onclick = client::ask_on_click(&store);
    let is_idle = awaits_user && clients.iter().all(|(at, _)| at.user.is_none());
    html! {
        <g class="clients">
            <g class="asks" {onclick}><>{ for drawn }</><g>{ for marks }</g></g>
            if is_idle { { idle_box(voice, layout, store.on_click(OPEN_FORM)) } }
        </g>
    }
}

/// The left edge and the width of a box with letters of this size.
fn box_span(layout: &Layout, font: f64) -> (f64, f64) {
    let margin = if layout.is_narrow() {
        MARGIN_PX.1
    } else {
        MARGIN_PX.0
    };
    let right = layout.labels - margin;
    let width = (right - margin).min(MAX_WIDTH_EM * font);
    (right - width, width)
}

/// The user's client while it has asked nothing. Its box is as high as the heads of the cards, and a click on it opens the form.
fn idle_box(voice: Voice, layout: &Layout, onclick: Callback<MouseEvent>) -> Option<Html> {
    let measures = &layout.measures;
    let row = layout.rows.first()?;
    let name = words::views::client(voice, &ClientStatus::Waiting(1));
    let (x, width) = box_span(layout, measures.small);
    let font = fitting_font(bold_em(name), width - 4.0, (measures.least, measures.small))?;
    let height = measures.head() + measures.foot();
    let middle = Point::new(x + width / 2.0, row.card + height / 2.0);
    let size = ICON_EM * font;
    let has_room = height >= size + LEADING * font && row.card + height <= boxes_end(layout, row);
    has_room.then(|| html! {
        <g class="idle-client" data-testid="idle-client" {onclick}>
            <rect x={px(x)} y={px(row.card)} width={px(width)} height={px(height)} rx={px(corner(width))} />
            { drawn_icon(LuLaptop, (middle.x, middle.y - LEADING * font / 2.0), size) }
            { line("name", name, (middle.x, middle.y + size / 2.0), font, width) }
        </g>
    })
}

/// The lowest that a box may reach, because the title of the logs stands above them.
fn boxes_end(layout: &Layout, row: &Row) -> f64 {
    row.log - 1.3 * layout.measures.title
}

/// The write or deletion for which the user's client at a node is waiting, or whose answer it shows.
fn named_request(view: &View, client: &AtNode) -> Option<String> {
    let (status, _) = client.user.as_ref()?;
    let exchanges = view.frame.exchanges().iter();
    let mut own = exchanges.filter(|it| it.node.index() == client.node);
    let named = match status {
        ClientStatus::Waiting(1) => own.rfind(|it| it.told == Told::Waiting),
        ClientStatus::Answered => own.next_back().filter(|it| it.told == Told::Ok),
        ClientStatus::GaveUp => own.next_back().filter(|it| it.told == Told::NoAnswer),
        ClientStatus::Failed => own
            .next_back()
            .filter(|it| matches!(it.told, Told::Refused(_))),
        _ => None,
    }?;
    (named.asked != Asked::Read).then(|| request(&named.key, &named.asked))
}

/// What the first line of a box says. Several boxes share one wire, so each has to name its node.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Naming {
    Plain,
    WithNode,
    OnlyNode,
}

struct ClientBox<'a> {
    client: &'a AtNode,
    /// The lines of text, each with its class.
    lines: Vec<(&'static str, String)>,
    font: f64,
    area: Area,
}

/// The boxes of a row of nodes, one below the other. They begin level with the cards, and rise into the band if they need to. The
/// clients for which there is no room even then get a mark instead.
fn stack<'a>(
    clients: &[&'a Client],
    voice: Voice,
    layout: &Layout,
    row: usize,
) -> Vec<ClientBox<'a>> {
    let measures = &layout.measures;
    let row = &layout.rows[row];
    let bottom = boxes_end(layout, row);
    let height = |boxes: &[ClientBox<'_>]| {
        boxes
            .iter()
            .map(|own| own.area.height + GAP_PX)
            .sum::<f64>()
            - GAP_PX
    };
    let in_form = |font: f64, naming: Naming| {
        let boxes = clients
            .iter()
            .filter_map(|client| ClientBox::new(client, naming, voice, font, layout));
        Vec::from_iter(boxes)
    };
    let naming = if clients.len() > 1 {
        Naming::WithNode
    } else {
        Naming::Plain
    };
    let mut boxes = in_form(measures.small, naming);
    if height(&boxes) > bottom - row.card || !boxes.iter().all(ClientBox::is_roomy) {
        boxes = in_form(measures.least, naming);
    }
    if naming == Naming::WithNode && !boxes.iter().all(ClientBox::is_roomy) {
        boxes = in_form(measures.least, Naming::OnlyNode);
    }
    while height(&boxes) > bottom - row.band && boxes.pop().is_some() {}
    // A single box stands in line with the heads of the cards.
    if let [only] = &mut boxes[..] {
        let head = (measures.head() + measures.foot()).min(bottom - row.card);
        only.area.height = only.area.height.max(head);
    }
    let mut y = row.card.min(bottom - height(&boxes));
    for own in &mut boxes {
        own.area.y = y;
        y += own.area.height + GAP_PX;
    }
    boxes
}

impl<'a> ClientBox<'a> {
    fn new(
        (client, asked): &'a Client,
        naming: Naming,
        voice: Voice,
        font: f64,
        layout: &Layout,
    ) -> Option<Self> {
        let (status, read) = client.user.as_ref()?;
        let (x, width) = box_span(layout, font);
        let plain = words::views::client(voice, status);
        let node = NodeId::new(u8::try_from(client.server + 1).ok()?)?;
        // What a client does with a stream is a part of its name.
        let has_stream = matches!(status, ClientStatus::Streams(_));
        let name = match naming {
            Naming::Plain => plain.to_owned(),
            Naming::OnlyNode if !has_stream => format!("→ {node}"),
            Naming::WithNode | Naming::OnlyNode => {
                phrase!(texts::nodes::ClientAt, client = plain, node).text()
            }
        };
        let heard = match read {
            Some(found) => result(found),
            None => words::views::client_status_within(status, letters(width, font)),
        };
        let texts = [
            ("name", Some(name)),
            ("asked", asked.clone()),
            ("detail", Some(heard)),
        ];
        let mut lines = Vec::new();
        for (class, text) in texts {
            // An ellipsis does not get a line of its own.
            let joined = text.unwrap_or_default().replace(" …", "\u{a0}…");
            let wrapped = wrap(&joined, width / font).into_iter();
            lines.extend(wrapped.map(|part| (class, part.replace('\u{a0}', " "))));
        }
        let area = Area {
            x,
            y: 0.0,
            width,
            height: (lines.len() as f64 * LEADING + PADDING_EM) * font,
        };
        Some(Self {
            client,
            lines,
            font,
            area,
        })
    }

    fn room(&self) -> f64 {
        self.area.width - 4.0
    }

    /// Whether the name has a single line, and no text has to be condensed.
    fn is_roomy(&self) -> bool {
        let name_lines = self
            .lines
            .iter()
            .filter(|(class, _)| *class == "name")
            .count();
        let fits = |(_, text): &(&str, String)| bold_em(text) * self.font <= self.room();
        name_lines == 1 && self.lines.iter().all(fits)
    }

    fn draw(&self) -> Html {
        let Self {
            client, font, area, ..
        } = *self;
        let Some((status, read)) = &client.user else {
            return Html::default();
        };
        let lines = self.lines.iter().enumerate().map(|(place, (class, text))| {
            let y = area.middle().y
                + (place as f64 + 0.5 - self.lines.len() as f64 / 2.0) * LEADING * font;
            line(class, text, (area.middle().x, y), font, self.room())
        });
        let radius = AttrValue::from(px(corner(area.width)));
        let is_old = read.as_ref().is_some_and(|own| own.newer.is_some());
        html! {
            <g class={classes!("client", class(status), is_old.then_some("old"), read.as_ref().map(|_| "read"))} data-testid="client"
                data-node={(client.node + 1).to_string()} data-from={client.came_from.map(|from| (from + 1).to_string())}>
                <rect x={px(area.x)} y={px(area.y)} width={px(area.width)} height={px(area.height)} rx={&radius} />
                if client.is_asked_about {
                    <rect class="asked-about" x={px(area.x)} y={px(area.y)} width={px(area.width)} height={px(area.height)} rx={&radius} />
                }
                <>{ for lines }</>
            </g>
        }
    }
}

/// The wires from the boxes to their nodes. The wire to a node that a client has just left stays as a broken line. `label` is what
/// travels, with the index of the client's node.
fn wires(
    boxes: &[ClientBox<'_>],
    label: Option<&(usize, ClientLabel)>,
    layout: &Layout,
    routes: &Routes,
    row: usize,
) -> Option<Html> {
    let top = boxes.first()?.area;
    let port = |node: usize| {
        let column = layout.columns.get(node).filter(|own| own.row == row)?;
        Some(Point::new(column.middle(), layout.rows[row].card))
    };
    let present = Vec::from_iter(
        boxes
            .iter()
            .filter_map(|own| port(own.client.server).or_else(|| port(own.client.node))),
    );
    let former = Vec::from_iter(boxes.iter().filter_map(|own| port(own.client.came_from?)));
    let farthest = present
        .iter()
        .chain(&former)
        .map(|end| end.x)
        .fold(0.0, f64::max);
    let y = routes.client_lane(layout, row, farthest);
    let wire = |end: &Point| {
        let mut points = if top.y > y {
            vec![
                Point::new(top.middle().x, top.y),
                Point::new(top.middle().x, y),
            ]
        } else {
            vec![Point::new(top.right(), y)]
        };
        points.extend([Point::new(end.x, y), *end]);
        path(&points)
    };
    let labelled = label.and_then(|(node, own)| {
        if y + layout.measures.message_height() / 2.0 > top.y {
            // The boxes have risen into the band, so the label would cover one.
            return None;
        }
        let client = boxes.iter().find(|it| it.client.node == *node)?.client;
        Some(own.draw(
            Point::new(top.middle().x, y),
            port(client.server)?.x,
            &layout.measures,
        ))
    });
    Some(html! {
        <g>
            { for former.iter().map(|end| html! { <path class="client-line former" data-testid="client-trail" d={wire(end)} /> }) }
            { for present.iter().map(|end| html! { <path class="client-line" d={wire(end)} /> }) }
            <g>{ labelled }</g>
        </g>
    })
}

/// The mark of the clients at a node that have no box.
fn mark(client: &AtNode, layout: &Layout) -> Option<Html> {
    let of_user = client.user.as_ref().map(|(status, _)| status);
    let status = of_user.or(client.workload.as_ref())?;
    let radius = layout.measures.radius;
    let scale = (radius / 36.0).max(layout.measures.least / 10.9);
    // The mark sits on the card's corner, where it leaves the name free.
    let head = layout.head(client.server)?;
    let at = Point::new(head.x + MARK_INSET_PX * scale, head.y);
    Some(html! { <g key={client.node}>{ bubble(client.node, status, at, scale) }</g> })
}
