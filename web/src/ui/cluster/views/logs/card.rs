//! The lines below the logs: the message of the current step and the answer to it, with the field names of the paper.

use glassraft_base::NodeId;
use glassraft_run::RaftStep;
use glassraft_world::{Packet, RaftMessage, SystemKind};
use yew::prelude::*;

use crate::texts::{self, list, phrase};
use crate::ui::shared::widgets::px;
use crate::words::message_fields::{self, Field, Fields};

use super::super::geometry::Area;
use super::super::text_width::text_em;
use super::heights::FIELDS_LINE;
use super::labels::BOLD;
use super::layout::Layout;

/// The space on each side of a card's content and between its fields, in em of a field's name.
const PADDING_EM: f64 = 0.9;
const SPACE_EM: f64 = 0.9;

/// The most receivers that a card names.
const MAX_RECEIVERS: usize = 4;

/// The fields that say which entry is compared.
const COMPARED: [&str; 6] = [
    "lastIncludedIndex",
    "lastIncludedTerm",
    "prevLogIndex",
    "prevLogTerm",
    "lastLogIndex",
    "lastLogTerm",
];

struct Card {
    message: Fields,
    from: NodeId,
    to: Vec<NodeId>,
}

impl Card {
    fn of(system: SystemKind, message: &RaftMessage) -> Option<Self> {
        let Packet { from, to, .. } = message.packet;
        let mut shown = message_fields::of(system, message)?;
        // A snapshot always travels in one chunk, and a card has little room.
        shown
            .fields
            .retain(|field| !["offset", "data", "done"].contains(&field.name));
        Some(Self {
            message: shown,
            from,
            to: vec![to],
        })
    }

    fn route(&self) -> String {
        let named = self.to.iter().take(MAX_RECEIVERS).map(NodeId::to_string);
        let more = (self.to.len() > MAX_RECEIVERS).then(|| "…".to_owned());
        format!(
            "{} → {}",
            self.from,
            named.chain(more).collect::<Vec<_>>().join(", ")
        )
    }

    fn title_em(&self) -> f64 {
        text_em(self.message.name) * BOLD * 1.1 + SPACE_EM + text_em(&self.route())
    }

    /// The width of everything on a single line.
    fn line_em(&self) -> f64 {
        let fields: f64 = self.message.fields.iter().map(pair_em).sum();
        self.title_em() + fields + 2.0 * PADDING_EM
    }

    fn spoken(&self) -> String {
        let named = self.message.fields.iter();
        let values = named.map(|Field { name, value }| format!("{name} {value}"));
        let message = self.message.name;
        let from = self.from;
        let to = list(self.to.iter().copied());
        let title = phrase!(texts::logs_view::Message, message, from, to).text();
        texts::series([title].into_iter().chain(values)).text()
    }
}

/// The width of a value beside its name, and the space before them.
fn pair_em(field: &Field) -> f64 {
    SPACE_EM + name_em(field) + text_em(&field.value) * BOLD
}

fn name_em(field: &Field) -> f64 {
    text_em(field.name) + SPACE_EM * 0.4
}

/// The cards for the message that the node has received and for its reply. If it has received none, the card shows what it sends of its own
/// accord.
fn cards(system: SystemKind, step: &RaftStep) -> Vec<Card> {
    let card = |message| Card::of(system, message);
    let outgoing = || step.sent.iter().chain(&step.waiting);
    let received = step.received();
    let to_sender =
        || outgoing().find(|sent| Some(sent.packet.to) == received.map(|it| it.packet.from));
    let answer = match step.reply() {
        Some(reply) => card(reply).map(|mut card| {
            // The reply leaves out the rejected index, because the request's card beside it already shows it.
            card.message
                .fields
                .retain(|field| field.name != "prevLogIndex");
            card
        }),
        None => to_sender()
            .or(outgoing().next())
            .and_then(card)
            .map(|first| {
                let alike = outgoing().filter(|sent| {
                    message_fields::of(system, sent).as_ref() == Some(&first.message)
                });
                let mut to: Vec<NodeId> = alike.map(|sent| sent.packet.to).collect();
                to.sort();
                to.dedup();
                Card { to, ..first }
            }),
    };
    received.and_then(card).into_iter().chain(answer).collect()
}

pub(super) fn draw(layout: &Layout) -> Html {
    let heights = &layout.heights;
    let Some(top) = heights.message_fields else {
        return html! { <g /> };
    };
    let cards = match &layout.step {
        Some(step) => cards(layout.system, step),
        None => Vec::from_iter(
            layout
                .message
                .and_then(|message| Card::of(layout.system, &message)),
        ),
    };
    let width = heights.size.width - 2.0 * heights.margin;
    let font = (width / cards.iter().map(Card::line_em).fold(1.0, f64::max))
        .min(heights.small)
        .max(heights.least);
    let pitch = FIELDS_LINE * heights.small;
    let drawn = cards.iter().enumerate().map(|(number, card)| {
        let area = Area {
            x: heights.margin,
            y: top + number as f64 * pitch,
            width,
            height: pitch * 0.9,
        };
        draw_card(
            card,
            area,
            font,
            number == 0 && !layout.focus.compared.is_empty(),
        )
    });
    html! { <g>{ for drawn }</g> }
}

fn draw_card(card: &Card, area: Area, font: f64, is_compared: bool) -> Html {
    let Fields {
        name,
        fields,
        is_refusal,
    } = &card.message;
    let y = AttrValue::from(px(area.middle().y));
    let mut left = area.x + (PADDING_EM + card.title_em() + SPACE_EM) * font;
    let mut is_cut = false;
    let drawn = fields.iter().filter_map(|field| {
        let x = left;
        left += pair_em(field) * font;
        // One ellipsis stands for all fields that have no room.
        if left > area.right() + font * 0.1 {
            let is_first = !std::mem::replace(&mut is_cut, true);
            return is_first.then(|| html! { <text x={px(x - font * 0.4)} y={&y} dy="0.36em">{ "…" }</text> });
        }
        let class = classes!(
            "given",
            "start",
            (is_compared && COMPARED.contains(&field.name)).then_some("lit"),
            (*is_refusal && field.value == "false").then_some("no"),
        );
        Some(html! {
            <g data-name={field.name}>
                <text class="field-name start" x={px(x)} y={&y} dy="0.36em">{ field.name }</text>
                <text {class} x={px(x + name_em(field) * font)} y={&y} dy="0.36em">{ &field.value }</text>
            </g>
        })
    });
    html! {
        <g class={classes!("message-card", is_refusal.then_some("refusal"))} data-testid="message-card" role="img"
            aria-label={card.spoken()} font-size={px(font)}>
            <rect x={px(area.x)} y={px(area.y)} width={px(area.width)} height={px(area.height)} rx={px(area.height * 0.25)} />
            <text class="start" x={px(area.x + PADDING_EM * font)} y={&y} dy="0.36em">
                <tspan class="title" font-size={px(font * 1.1)}>{ *name }</tspan>
                <tspan class="route" dx={px(font * SPACE_EM * 0.8)}>{ card.route() }</tspan>
            </text>
            { for drawn }
        </g>
    }
}
