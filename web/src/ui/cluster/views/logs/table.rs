//! The header and the rows, apart from the badges.

use std::rc::Rc;

use glassraft_base::{NodeId, Role};
use glassraft_lessons::visible_data::hidden_keys;
use glassraft_run::NodeFrame;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::model::DisplayState;
use crate::texts;
use crate::ui::cluster::entry_texts::EntryId;
use crate::ui::cluster::views::catalog_controls::Asking;
use crate::ui::shared::widgets::px;
use crate::words::{ListedKey, distinct_labels, readable};

use super::super::appearance::{NodeAppearance, is_outdated, role, state_class};
use super::super::data::{Freshness, ShownValue, more_keys};
use super::super::node_controls::NodeControls;
use super::super::text_width::{letters, text_em};
use super::fields::Field;
use super::labels::BOLD;
use super::layout::{Layout, Placed};
use super::{cells, spoken_row};

/// The size of the index above a column, as a part of the letters in it.
const INDEX_EM: f64 = 0.78;

/// The maximum length of a key in its tooltip.
const MAX_TITLE_CHARS: usize = 400;

pub(super) fn draw(
    layout: &Layout,
    asked_about: &[(NodeId, u64)],
    on_entry: &Callback<EntryId>,
    asking: &Asking,
    on_select: &Callback<NodeId>,
    controls: impl Fn(NodeId) -> NodeControls,
) -> Html {
    let nodes = || layout.frame.nodes.iter();
    let at = |node: &NodeFrame| {
        format!(
            "translate(0 {:.1})",
            layout.heights.middle(node.node.index())
        )
    };
    let rows = nodes().map(|node| {
        let controls = controls(node.node);
        let fields = layout.fields.iter().map(|placed| {
            let drawn = field(layout, placed, node, asking);
            match placed.field {
                Field::Role(..) | Field::CurrentTerm => as_part_of_node(drawn, &controls),
                _ => drawn,
            }
        });
        html! {
            <g key={node.node.number()} transform={at(node)}>
                <g class={classes!("row", state_class(node.state))} data-row={node.node.number().to_string()}
                    role="img" aria-label={spoken_row::row(layout, node)}>
                    <g>{ for fields }</g>
                    { cells::draw(layout, node, asked_about, on_entry) }
                    <>{ note(layout, node).map(|word| as_part_of_node(word, &controls)) }</>
                </g>
                <>{ selector(layout, node, on_select) }</>
            </g>
        }
    });
    html! {
        <>
            <g>{ for nodes().filter_map(|node| band(layout, node)) }</g>
            { header(layout) }
            <>{ modified(layout) }</>
            <g>{ for rows }</g>
        </>
    }
}

/// Lets a node's role or term take the same clicks as its badge.
fn as_part_of_node(text: Html, controls: &NodeControls) -> Html {
    html! { <g class="of-node" onclick={&controls.onclick} oncontextmenu={&controls.oncontextmenu}>{ text }</g> }
}

/// The colour behind the row of a leader or a candidate.
fn band(layout: &Layout, node: &NodeFrame) -> Option<Html> {
    node.role().filter(|role| *role != Role::Follower)?;
    let heights = &layout.heights;
    let outdated = is_outdated(&layout.frame, node).then_some("outdated");
    let x = layout.badges;
    let height = heights.band();
    Some(html! {
        <rect class={classes!("band", state_class(node.state), outdated)} x={px(x)}
            y={px(heights.middle(node.node.index()) - height / 2.0)}
            width={px(heights.size.width - heights.margin - x)} height={px(height)} rx={px(height * 0.19)} />
    })
}

fn header(layout: &Layout) -> Html {
    let heights = &layout.heights;
    let upper = px(heights.header_line(true));
    let lower = px(heights.header_line(false));
    let font = (heights.small * 1.07)
        .min(layout.log_font * INDEX_EM)
        .max(heights.least);
    let indexes = layout.columns.iter().map(|column| {
        let (left, width) = layout.span(column);
        let compared = &layout.focus.compared;
        let is_lit = !column.is_fold() && compared.iter().any(|(_, index)| column.has(*index));
        let top = heights.top - heights.small * 1.55;
        html! {
            <g key={column.first} class={classes!("index", is_lit.then_some("lit"))} data-first={column.first.to_string()}
                data-last={column.last.to_string()} data-left={px(left)} data-right={px(left + width)}>
                if is_lit { <rect x={px(left)} y={px(top)} width={px(width)} height={px(heights.bottom - top)} rx="8" /> }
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
        Field::Role(..) => {
            return html! {
                <text class="state start" x={px(*left)} dy="0.36em" font-size={px(field.font(&layout.heights))}>
                    { field.text(node) }
                </text>
            };
        }
        Field::NextIndex(peers) | Field::MatchIndex(peers)
            if peers[node.node.index()].is_some() =>
        {
            let size = field.font(&layout.heights) * 0.55;
            let x = left + width / 2.0 - size * (0.75 + 0.9 * text_em(&field.text(node)));
            let mark = if matches!(field, Field::NextIndex(_)) {
                cells::triangle
            } else {
                cells::dot
            };
            return html! {
                <g class="believed" transform={format!("translate({:.1} 0)", size * 0.6)}>{ mark(x, -size / 2.0, size) }{ text }</g>
            };
        }
        Field::Catalog(key, of_key) => (Some(&key[..]), of_key),
        _ => return text,
    };
    let ShownValue {
        is_absent,
        freshness,
        ..
    } = &of_key.values[node.node.index()];
    let class = classes!(
        "stored",
        is_absent.then_some("absent"),
        (*freshness == Freshness::Old).then_some("old"),
        (*freshness == Freshness::New).then_some("new"),
        "askable",
        asking.is_chosen(node.node, key).then_some("asked"),
    );
    let height = layout.heights.cell() * 0.94;
    let inset = layout.heights.font * 0.14;
    let onclick = asking.onclick(node.node, key);
    html! {
        <g {class} {onclick} data-testid={format!("catalog-{}", node.node.number())}>
            <rect x={px(left + inset)} y={px(-height / 2.0)} width={px(width - 2.0 * inset)} height={px(height)} rx={px(height * 0.16)} />
            { text }
        </g>
    }
}

/// The state of a node in a word after its log, unless it is a usual one, has a field, or has no room.
fn note(layout: &Layout, node: &NodeFrame) -> Option<Html> {
    let look = NodeAppearance::of(&layout.frame, node);
    let is_usual =
        matches!(look.state, DisplayState::Up(Role::Follower | Role::Leader)) && !look.outdated;
    let mut fields = layout.fields.iter();
    if is_usual || fields.any(|placed| matches!(placed.field, Field::Role(..))) {
        return None;
    }
    let word = role(&look, layout.voice, layout.system);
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
        html! { <text class="state start" x={px(x)} dy="0.36em" font-size={px(font)}>{ word }</text> }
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
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.prevent_default();
            event.stop_propagation();
            select.emit(());
        }
    });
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
