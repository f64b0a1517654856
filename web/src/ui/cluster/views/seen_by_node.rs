//! The cluster as one node knows it. It is drawn from a [`Knowledge`] alone, so it cannot give anything else away.

use std::ops::RangeInclusive;
use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_explanation::knowledge::{Knowledge, Peer};
use glassraft_explanation::narration::recent_keys;
use glassraft_run::Frame;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::browser::Size;
use crate::model::DisplayState;
use crate::session::{SessionCommand, Store, use_store, use_view};
use crate::texts::{self, Voice, knowledge};
use crate::ui::cluster::entry_texts::{key_lengths, keyed_value};
use crate::ui::cluster::menu::OpenMenu;
use crate::ui::shared::widgets::px;
use crate::words;

use super::display::{DisplayKind, least_font};
use super::geometry::Point;
use super::node_and_message_shapes::node_shape;
use super::node_controls::{NodeControls, UPPER_RIGHT, dots};
use super::seen_messages::arrivals;
use super::text_width::{letters, text_em};
use super::timer_arc::{arc, passed};
use super::wrapped_text::{LEADING, line, paragraph, widest, wrap};

/// The height of a row, and the least width of the node's own column, in em.
const ROW_EM: f64 = 1.6;
const OWN_EM: f64 = 8.0;

const MAX_KEYS: usize = 3;
const MAX_LINES: usize = 5;
const MAX_ROWS: u64 = 8;

#[derive(PartialEq, Properties)]
pub(super) struct KnownPictureProps {
    pub(super) size: Size,
    pub(super) kind: DisplayKind,
    #[prop_or_default]
    pub(super) open_menu: Callback<OpenMenu>,
}

/// What is drawn, and the measures of the picture.
struct Layout<'a> {
    known: &'a Knowledge,
    /// A frame with only the node itself.
    alone: Frame,
    font: f64,
    least: f64,
    /// The radius of a node, and the height of its middle unless it is raised.
    radius: f64,
    level: f64,
    /// The upper edges of the logs and of the catalog, and the lower edge of the columns.
    log: f64,
    catalog: f64,
    bottom: f64,
    indexes: RangeInclusive<u64>,
    keys: usize,
}

#[component]
pub(super) fn KnownPicture(props: &KnownPictureProps) -> Html {
    let (store, size) = (use_store(), props.size);
    let (found, timer) = use_view(|view| {
        (
            view.throttled.knowledge.clone(),
            view.seen_by().and_then(|node| passed(view, node)),
        )
    });
    let Some(known) = found else {
        return html! { <svg /> };
    };
    let layout = Layout::new(&known, size, least_font(props.kind, size));
    let (font, others) = (layout.font, known.peers.len() as f64);
    let margin = if size.width > 40.0 * font {
        1.6 * font
    } else {
        0.0
    };
    let left = margin + (text_em(&layout.indexes.end().to_string()) + 1.0) * font;
    let room = size.width - left - 0.3 * font;
    let own = (room / (others + 1.0)).clamp(OWN_EM * font, 3.0 * OWN_EM * font);
    let (other, before) = (
        ((room - own) / others.max(1.0)).min(own),
        known
            .peers
            .partition_point(|peer| peer.node < known.own.node),
    );
    let gap = 0.07 * other;
    let middle = left + before as f64 * other + own / 2.0;
    let placed = Vec::from_iter(known.peers.iter().enumerate().map(|(place, peer)| {
        (
            peer,
            left + (place as f64 + 0.5) * other + if place < before { 0.0 } else { own },
        )
    }));
    let peers = placed
        .iter()
        .map(|(peer, x)| layout.peer(&store, peer, *x, other - gap));
    let top = |node, x| Point::new(x, layout.height_of(node) - layout.radius);
    let senders = Vec::from_iter(placed.iter().map(|(peer, x)| (*peer, top(peer.node, *x))));
    let controls = NodeControls::new(
        &store,
        known.own.node,
        (middle + layout.radius, layout.level),
        &props.open_menu,
    );
    let indexes = layout.indexes.clone().map(|index| {
        line(
            "remark",
            &index.to_string(),
            (f64::midpoint(margin, left), layout.row(index)),
            font,
            left,
        )
    });
    let parts = [
        (texts::views::log(), layout.log, layout.catalog),
        (texts::views::catalog(), layout.catalog, layout.bottom),
    ];
    let headings = parts
        .into_iter()
        .filter(|_| margin > 0.0)
        .map(|(text, top, end)| {
            line(
                "name",
                text,
                (-f64::midpoint(top, end), font),
                font,
                end - top,
            )
        });
    html! {
        <svg class="known" width={px(size.width)} height={px(size.height)} viewBox={format!("0 0 {} {}", px(size.width), px(size.height))}
            role="group" aria-label={knowledge::noticed(known.own.node).text()}>
            <g class="index" aria-hidden="true">{ for indexes }<g transform="rotate(-90)">{ for headings }</g></g>
            <g transform={format!("translate({middle:.1} 0)")}>{ layout.own(own - gap, timer, controls) }</g>
            <g>{ for peers }</g>
            { arrivals(&senders, top(known.own.node, middle), layout.radius, layout.least.max(0.85 * font)) }
        </svg>
    }
}

impl<'a> Layout<'a> {
    fn new(known: &'a Knowledge, size: Size, least: f64) -> Self {
        let font = (size.height / 23.0)
            .min(size.width / (5.0 * (known.peers.len() + 2) as f64))
            .min(size.width / 52.0 + 5.0)
            .max(least);
        let (is_low, mut alone) = (size.height < 21.0 * font, Frame::new(0));
        alone.nodes.push(Rc::clone(&known.own));
        let (radius, keys) = if is_low {
            (1.3 * font, 2)
        } else {
            (1.7 * font, MAX_KEYS)
        };
        // The button that shows everything again stands above the nodes.
        let level = (1.6 * font).max(26.0) + 2.0 * radius;
        let (log, bottom) = (level + 1.3 * radius + 2.6 * font, size.height - 0.3 * font);
        let catalog = (bottom - keys as f64 * ROW_EM * font).max(log + ROW_EM * font);
        let rows = (2..=MAX_ROWS)
            .take_while(|count| log + (*count as f64 * ROW_EM + 0.3) * font <= catalog)
            .last()
            .unwrap_or(1);
        let first = (known.own.last_index() + 1)
            .saturating_sub(rows)
            .max(known.own.first_index);
        Self {
            known,
            alone,
            font,
            least,
            radius,
            level,
            log,
            catalog,
            bottom,
            indexes: first..=first + rows - 1,
            keys,
        }
    }

    /// The middle of the row of an index.
    fn row(&self, index: u64) -> f64 {
        self.log + ((index - self.indexes.start()) as f64 + 0.5) * ROW_EM * self.font
    }

    /// The y coordinate of a node's centre. The node that is believed to lead is raised.
    fn height_of(&self, node: NodeId) -> f64 {
        self.level
            - if self.known.own.leader == Some(node) {
                0.55 * self.radius
            } else {
                0.0
            }
    }

    /// A column with its node.
    fn column(&self, node: NodeId, width: f64, shape: Html) -> Html {
        let y = self.height_of(node);
        html! {
            <>
                { rounded("ground", width, y, self.bottom - y) }
                <g transform={format!("translate(0 {y:.1})")}>
                    { shape }{ line("name", &format!("{node} "), (0.0, 0.0), (0.7 * self.radius).max(self.least), width) }
                </g>
            </>
        }
    }

    /// The node's own entries up to an index.
    fn entries(&self, last: u64, width: f64) -> Html {
        let (own, font) = (&self.known.own, self.font);
        let known_keys = words::KnownKeys::of(&self.alone);
        let key_chars = key_lengths(&self.alone).last().copied().unwrap_or(0);
        let chips = self.indexes.clone().filter(|index| *index <= last).filter_map(|index| own.entry(index)).map(|entry| {
            let y = self.row(entry.index());
            let text = keyed_value(entry, &known_keys, key_chars, letters(width, font).min(10));
            let text = if width > 7.0 * font { format!("{}  {text}", words::views::short_term(entry.term())) } else { text };
            let part = |class| rounded(class, width - 0.3 * font, y - 0.7 * font, 1.4 * font);
            html! {
                <g class={classes!("chip", format!("term-{}", entry.term() % 8), (entry.index() > own.commit).then_some("uncommitted"))}>
                    { part("paper") }{ part("box") }
                    if width > 3.0 * font {
                        { line("", &text, (0.0, y), font, width - 0.6 * font) }
                    }
                </g>
            }
        });
        chips.collect()
    }

    fn own(&self, width: f64, timer: Option<f64>, controls: NodeControls) -> Html {
        let (own, font, state) = (
            &self.known.own,
            self.font,
            DisplayState::of(&self.known.own),
        );
        let NodeControls {
            onclick,
            onkeydown,
            oncontextmenu,
            onmore,
        } = controls;
        let label = texts::series(
            [own.node.to_string()]
                .into_iter()
                .chain(words::views::click_hint(state).map(str::to_owned)),
        );
        let shape = html! {
            <g class="own-node ring" tabindex="0" role="button" aria-label={label.text()} {onclick} {onkeydown} {oncontextmenu}>
                <g stroke-width={px(0.2 * self.radius)}>{ for timer.map(|part| arc(1.14 * self.radius, part)) }</g>
                { node_shape(state, self.radius) }{ dots(own.node, self.radius, UPPER_RIGHT, onmore) }
            </g>
        };
        let vote = own
            .vote
            .map(|candidate| texts::status::voted_for(candidate).text());
        let facts = [
            words::views::role(Voice::Technical, SystemKind::Raft, state).to_owned(),
            words::views::term(Voice::Technical, SystemKind::Raft, own.term),
        ];
        let mut keys = recent_keys(&self.alone, self.keys);
        keys.retain(|key| own.held(key).is_some());
        let height = (self.bottom - self.catalog).max(font);
        let known_keys = words::KnownKeys::of(&self.alone);
        let pairs = keys.iter().rev().enumerate().map(|(place, key)| {
            let text = format!(
                "{} = {}",
                known_keys.label(key, 8),
                words::shortened(&own.held(key).unwrap_or_default(), 8)
            );
            line(
                "name",
                &text,
                (
                    0.0,
                    self.catalog + height * (place as f64 + 0.5) / keys.len() as f64,
                ),
                font,
                width - 0.8 * font,
            )
        });
        html! {
            <g class="witness" data-testid="witness">
                { self.column(own.node, width, shape) }
                { line("remark", &texts::series(facts).text(), (0.0, self.log - 1.9 * font), font, width - 4.0) }
                { for vote.map(|text| line("remark", &text, (0.0, self.log - 0.7 * font), font, width - 4.0)) }
                <g role="group" aria-label={texts::views::log()}>{ self.entries(own.last_index(), width) }</g>
                <g role="group" aria-label={texts::views::catalog()}>{ rounded("shelf", width, self.catalog, height) }{ for pairs }</g>
            </g>
        }
    }

    fn peer(&self, store: &Store, peer: &Peer, x: f64, width: f64) -> Html {
        let (font, contact) = (
            if width > 12.0 * self.font {
                1.2 * self.font
            } else {
                (0.9 * self.font).max(self.least)
            },
            words::knowledge::contact(peer, self.known.now),
        );
        let last = peer
            .acknowledged
            .map(|index| index.min(*self.indexes.end()))
            .filter(|index| self.indexes.contains(index));
        let top = last.map_or(self.log, |index| self.row(index) + self.font);
        let fits = |lines: &Vec<String>| {
            lines.len() <= MAX_LINES
                && widest(lines) * font <= width
                && top + lines.len() as f64 * LEADING * font <= self.bottom
        };
        let lines = contact
            .iter()
            .map(|text| wrap(text, width / font - 0.4))
            .find(fits);
        let said = [contact[0].clone()].into_iter().chain(
            peer.acknowledged
                .map(|index| knowledge::acknowledged(index).text()),
        );
        let command = SessionCommand::SeeAs(Some(peer.node));
        let (onclick, pressing) = (store.on_click(command.clone()), store.clone());
        let onkeydown = move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), "Enter" | " ") {
                event.prevent_default();
                pressing.send(command.clone());
                crate::browser::focus_named("reveal");
            }
        };
        let label =
            texts::series([knowledge::see(peer.node).text()].into_iter().chain(said)).text();
        html! {
            <g key={peer.node.number()} class="peer" transform={format!("translate({x:.1} 0)")} data-peer={peer.node.to_string()}>
                <g aria-hidden="true">
                    { self.column(peer.node, width, html! { <circle class="unknown" r={px(self.radius.min(width / 2.0))} /> }) }
                    { line("remark", "?", (0.0, self.log - 0.8 * self.font), self.font, width) }
                    { self.entries(last.unwrap_or(0), width) }
                    { for lines.map(|all| paragraph(&all, (0.0, top), font)) }
                </g>
                <g class="to-peer" tabindex="0" role="button" aria-label={label} data-testid={format!("peer-{}", peer.node.number())}
                    {onclick} {onkeydown}>
                    { rounded("", width, self.level - 1.6 * self.radius, self.bottom - self.level + 1.6 * self.radius) }
                </g>
            </g>
        }
    }
}

/// A rectangle around the middle of a column.
fn rounded(class: &'static str, width: f64, y: f64, height: f64) -> Html {
    html! { <rect {class} x={px(-width / 2.0)} y={px(y)} width={px(width.max(0.0))} height={px(height.max(0.0))} rx="6" /> }
}
