//! The header and the rows, apart from the heads.

use std::rc::Rc;

use glassraft_base::{NodeId, Role};
use glassraft_lessons::visible_data::hidden_keys;
use glassraft_run::{Mishap, NodeFrame};
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::model::DisplayState;
use crate::session::View;
use crate::texts;
use crate::ui::cluster::entry_texts::EntryId;
use crate::ui::cluster::views::catalog_controls::Asking;
use crate::ui::shared::widgets::px;
use crate::words::{ListedKey, distinct_labels, readable};

use super::super::appearance::{NodeAppearance, is_outdated, role, state_class};
use super::super::caption_focus::deleted_value;
use super::super::data::more_keys;
use super::super::entry::rect;
use super::super::geometry::Area;
use super::super::head::Details;
use super::super::message::on_activation;
use super::super::text_width::{letters, text_em};
use super::super::value::Value;
use super::super::wrapped_text::line;
use super::fields::Field;
use super::labels::BOLD;
use super::layout::{Layout, Placed};
use super::{cells, spoken_row};

/// The size of the index above a column, as a part of the letters in it.
const INDEX_EM: f64 = 0.92;

/// The maximum length of a key in its tooltip.
const MAX_TITLE_CHARS: usize = 400;

/// What stands out in the rows.
#[derive(Clone, PartialEq)]
pub(super) struct Marked {
    /// The entries that the open answer outlines.
    asked_about: Vec<(NodeId, u64)>,
    /// The nodes that the caption names.
    named: Vec<NodeId>,
    /// The values of which the caption says that these nodes have deleted them.
    deleted: Vec<(NodeId, String)>,
    mishaps: Vec<Mishap>,
}

impl Marked {
    pub(super) fn of(view: &View) -> Self {
        Self {
            asked_about: view
                .why
                .answer()
                .map(|answer| answer.entries.clone())
                .unwrap_or_default(),
            named: view.named_nodes(),
            deleted: view
                .frame
                .nodes
                .iter()
                .filter_map(|own| Some((own.node, deleted_value(view, own.node)?)))
                .collect(),
            mishaps: view.frame.mishaps().cloned().collect(),
        }
    }
}

pub(super) fn draw(
    layout: &Layout,
    marked: &Marked,
    on_entry: &Callback<EntryId>,
    asking: &Asking,
    on_select: &Callback<NodeId>,
) -> Html {
    let heights = &layout.heights;
    let rows = layout.frame.nodes.iter().map(|node| {
        let id = node.node;
        let fields = layout.fields.iter().map(|placed| field(layout, placed, node, asking));
        let mishap = marked.mishaps.iter().find(|own| own.node == id);
        let class = classes!(
            "column",
            state_class(node.state),
            is_outdated(&layout.frame, node).then_some("outdated"),
            marked.named.contains(&id).then_some("named")
        );
        html! {
            <g key={id.number()} {class} transform={format!("translate(0 {:.1})", heights.middle(id.index()))}>
                <rect class="column-body" x={px(layout.cards)} y={px(-heights.card() / 2.0)} height={px(heights.card())}
                    width={px(heights.size.width - heights.margin - layout.cards)} rx={px(layout.head(id).rounding)} />
                <g class={classes!("row", state_class(node.state))} data-row={id.number().to_string()}
                    role="img" aria-label={spoken_row::row(layout, node)}>
                    <g>{ for fields }</g>
                    { cells::draw(layout, node, &marked.asked_about, mishap, on_entry) }
                    <>{ note(layout, node, marked) }</>
                </g>
                <>{ selector(layout, node, on_select) }</>
            </g>
        }
    });
    html! { <>{ header(layout) }<>{ modified(layout) }</><g>{ for rows }</g></> }
}

/// The button above the heads that shows the paper's variables, and hides them again.
pub(super) fn variables_button(layout: &Layout, is_on: bool, on_toggle: Callback<()>) -> Html {
    let heights = &layout.heights;
    let name = texts::logs_view::variables();
    let room = layout.cards + layout.head_width - heights.margin;
    let font =
        (room / (text_em(name) + 0.6)).clamp(heights.least, heights.small.max(heights.least));
    let height = (heights.small * 1.45).min(heights.top);
    let width = ((text_em(name) + 0.6) * font).min(room);
    let area = Area {
        x: layout.cards.min(heights.margin + room - width),
        y: heights.top - height,
        width,
        height,
    };
    html! {
        <g class="variables-button" role="button" tabindex="0" aria-pressed={is_on.to_string()} data-testid="logs-variables"
            onclick={on_toggle.reform(|_: MouseEvent| ())} onkeydown={on_activation(on_toggle)}>
            { rect("button-body", area) }{ line("button-name", name, (area.middle().x, area.middle().y), font, area.width) }
        </g>
    }
}

fn header(layout: &Layout) -> Html {
    let heights = &layout.heights;
    let upper = px(heights.header_line(true));
    let lower = px(heights.header_line(false));
    let font = heights
        .small
        .min(layout.log_font * INDEX_EM)
        .max(heights.least);
    let indexes = layout.columns.iter().map(|column| {
        let (left, width) = layout.span(column);
        let compared = &layout.focus.compared;
        let is_lit = !column.is_fold() && compared.iter().any(|(_, index)| column.has(*index));

        html! {
            <g key={column.first} class={classes!("index", is_lit.then_some("lit"))} data-first={column.first.to_string()}
                data-last={column.last.to_string()} data-left={px(left)} data-right={px(left + width)}>
                <text x={px(left + width / 2.0)} y={lower.clone()} dy="0.36em" font-size={px(font)}>
                    if column.is_fold() { { "…" } } else { { column.first } }
                </text>
            </g>
        }
    });
    let named = layout
        .fields
        .iter()
        .filter(|placed| !matches!(placed.field, Field::Catalog(..)));
    // Wide catalogs can leave the log narrower than its title.
    let title_end = layout.log_left + text_em(texts::logs_view::log_index()) * heights.small;
    let title_fits = named
        .clone()
        .all(|placed| !(layout.log_left..title_end).contains(&placed.left));
    let headings = named.map(|placed| {
        let x = px(placed.left + placed.width / 2.0);
        let (first, second) = placed.field.heading(heights);
        html! {
            <g data-heading={placed.field.name()}>
                <text x={x.clone()} y={upper.clone()} dy="0.36em">{ first }</text>
                <text {x} y={lower.clone()} dy="0.36em">{ second }</text>
            </g>
        }
    });
    html! {
        <g class="header" aria-hidden="true" font-size={px(heights.small)}>
            <g>{ for indexes }</g>
            <g>{ for headings }</g>
            <>{ catalog_headings(layout) }</>
            if heights.has_tall_header && title_fits && layout.broken_rules.is_empty() {
                <text class="start" x={px(layout.log_left + layout.log_font * 0.2)} y={upper.clone()} dy="0.36em">
                    { texts::logs_view::log_index() }
                </text>
            }
        </g>
    }
}

/// The keys, and above them the title or the number of further keys. A header of one line has that number after the last key.
fn catalog_headings(layout: &Layout) -> Option<Html> {
    let heights = &layout.heights;
    let columns: Vec<_> = layout
        .fields
        .iter()
        .filter_map(|placed| match &placed.field {
            Field::Catalog(key, of_key) => Some((placed, key, &of_key.name)),
            _ => None,
        })
        .collect();
    let first = columns.first()?.0;
    let last = columns.last()?.0;
    let width = last.left + last.width - first.left;
    let shown: Vec<_> = columns.iter().map(|(_, key, _)| Rc::clone(key)).collect();
    let hidden = hidden_keys(&layout.frame, &shown);
    let room_em = if heights.has_tall_header {
        width / heights.small
    } else {
        0.0
    };
    let more = (hidden > 0).then(|| more_keys(hidden, room_em));
    let end = layout.fields.last()?;
    let (x, y) = if heights.has_tall_header {
        (first.left + width / 2.0, heights.header_line(true))
    } else {
        (end.left + end.width / 2.0, heights.header_line(false))
    };
    let listed = Vec::from_iter(columns.iter().map(|(_, key, name)| ListedKey { key, name }));
    let labels = distinct_labels(&listed, hidden == 0, &layout.known_keys, |place, text| {
        texts::width(text) <= letters(columns[place].0.width, heights.small)
    });
    let keys = columns.iter().zip(labels).map(|((placed, key, _), label)| {
        html! {
            <text class="key" x={px(placed.left + placed.width / 2.0)} y={px(heights.header_line(false))} dy="0.36em">
                <title>{ readable(key, MAX_TITLE_CHARS) }</title>{ label }
            </text>
        }
    });
    let title = match layout.system {
        // In Consul, “catalog” means the list of services.
        SystemKind::Consul => texts::logs_view::keys(),
        _ => texts::logs_view::catalog(),
    };
    Some(html! {
        <g>
            <>{ for keys }</>
            if let Some(text) = more {
                <text class="hidden-keys" x={px(x)} y={px(y)} dy="0.36em">{ text }</text>
            } else if heights.has_tall_header {
                <text x={px(x)} y={px(y)} dy="0.36em">{ title }</text>
            }
        </g>
    })
}

/// Says that nodes break rules. It is a part of every exported picture.
fn modified(layout: &Layout) -> Option<Html> {
    if layout.broken_rules.is_empty() {
        return None;
    }
    let heights = &layout.heights;
    let short = texts::views::modified();
    let whole = format!(
        "{} {}",
        texts::views::modified_by(short).text(),
        layout.broken_rules.join(", ")
    );
    let room = layout.log_right - layout.log_left;
    let fits = layout.names_changes && text_em(&whole) * BOLD * heights.small <= room;
    // Above short logs, the label also uses the gap before them.
    let overhang = (text_em(short) * BOLD * heights.small - room).clamp(0.0, heights.small / 2.0);
    Some(html! {
        <text class="modified" x={px(layout.log_left - overhang)} y={px(heights.header_line(true))} dy="0.36em"
            font-size={px(heights.small)} data-testid="modified">
            <title>{ layout.about_broken_rules.clone() }</title>{ if fits { &whole } else { short } }
        </text>
    })
}

fn field(layout: &Layout, placed: &Placed, node: &NodeFrame, asking: &Asking) -> Html {
    let Placed { field, left, width } = placed;
    let text = html! {
        <text data-field={field.name()} x={px(left + width / 2.0)} dy="0.36em" font-size={px(field.font(&layout.heights))}>
            { field.text(node) }
        </text>
    };
    let (key, of_key) = match field {
        Field::Selector | Field::HiddenKeys => return html! { <g /> },
        Field::NextIndex(_) | Field::MatchIndex(_) => {
            return html! { <g class="believed">{ text }</g> };
        }
        Field::Catalog(key, of_key) => (Some(&key[..]), of_key),
        _ => return text,
    };
    let heights = &layout.heights;
    let inset = heights.font * 0.2;
    let height = heights.cell();
    let line_before = format!(
        "M{:.1} {:.1}v{:.1}",
        -inset,
        (height - heights.card()) / 2.0 + 1.0,
        heights.card() - 2.0
    );
    html! {
        <g class={classes!("askable", asking.is_chosen(node.node, key).then_some("asked"))} onclick={asking.onclick(node.node, key)}
            data-testid={format!("catalog-{}", node.node.number())} data-field="catalog"
            transform={format!("translate({:.1} {:.1})", left + inset, -height / 2.0)}>
            <path class="card-line" d={line_before} />
            <Value value={of_key.values[node.node.index()].clone()} font={field.font(heights)} width={width - 2.0 * inset} {height}
                tag_font={heights.least} mark={None} below_entry={None} is_pointed=false />
        </g>
    }
}

/// The state of a node in a word, unless it is a usual one or its head names it.
fn unusual_state(layout: &Layout, node: &NodeFrame) -> Option<String> {
    let look = NodeAppearance::of(&layout.frame, node);
    let is_usual =
        matches!(look.state, DisplayState::Up(Role::Follower | Role::Leader)) && !look.outdated;
    (!is_usual && layout.head(node.node).details != Details::Beside)
        .then(|| role(&look, layout.voice, layout.system))
}

/// What a node has just deleted, or else its state, if there is room after its log.
fn note(layout: &Layout, node: &NodeFrame, marked: &Marked) -> Option<Html> {
    let (class, word) = match marked.deleted.iter().find(|(own, _)| *own == node.node) {
        Some((_, value)) => ("deletion", texts::status::deleted(value).text()),
        None => ("state", unusual_state(layout, node)?),
    };
    let compared = layout
        .focus
        .compared
        .iter()
        .filter(|(at, _)| *at == node.node);
    let last = compared.fold(node.last_index(), |last, (_, index)| last.max(*index));
    let (left, width) = layout
        .column_of(last)
        .map_or((layout.log_left, 0.0), |column| layout.span(column));
    let font = layout.heights.small.min(layout.log_font);
    let taken = match layout.columns.first() {
        _ if layout.is_blank() => (text_em(texts::views::no_entries()) + 0.5) * font,
        Some(first) if last == 0 => layout.span(first).1,
        _ => width,
    };
    let x = left + taken + font * 0.45;
    (x + text_em(&word) * font <= layout.log_right).then(|| {
        html! { <text class={classes!(class, "start")} x={px(x)} dy="0.36em" font-size={px(font)}>{ word }</text> }
    })
}

/// The button with which one of several leaders is chosen.
fn selector(layout: &Layout, node: &NodeFrame, on_select: &Callback<NodeId>) -> Option<Html> {
    let mut fields = layout.fields.iter();
    let placed = fields.find(|placed| matches!(placed.field, Field::Selector))?;
    let leader = node.node;
    node.role().filter(|role| *role == Role::Leader)?;
    let is_selected = layout.focus.leader == Some(leader);
    let select = on_select.reform(move |()| leader);
    let onclick = select.reform(|_: MouseEvent| ());
    let onkeydown = on_activation(select);
    let x = placed.left + placed.width / 2.0;
    let radius = placed.width * 0.42;
    let label = texts::logs_view::select(leader).text();
    Some(html! {
        <g class="selector" role="button" tabindex="0" aria-pressed={is_selected.to_string()} aria-label={label.clone()}
            data-testid={format!("select-{}", leader.number())} {onclick} {onkeydown}>
            <title>{ label }</title>
            <circle cx={px(x)} r={px(radius)} />
            { cells::triangle(x, -radius * 0.5, radius * 0.8) }
        </g>
    })
}
