//! The card of a node, with its log and its catalog.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_reasons::Answer;
use glassraft_run::Mishap;
use glassraft_world::EventId;
use yew::prelude::*;

use crate::session::{View, use_view};
use crate::ui::cluster::entry_texts::EntryId;
use crate::ui::cluster::views::appearance::state_class;
use crate::ui::cluster::views::caption_focus::is_about_snapshot;
use crate::ui::cluster::views::catalog_controls::Asking;
use crate::ui::cluster::views::data::Source;
use crate::ui::cluster::views::hints::shown_invitation;
use crate::ui::cluster::views::lesson_focus::use_named;
use crate::ui::cluster::views::text_width::{fitting_font, text_em};
use crate::ui::cluster::why::{has_reason, use_answer};
use crate::ui::shared::widgets::px;

use super::catalog::{catalog, source_below};
use super::content::{Content, LogRow, NodeContent};
use super::layout::{Layout, Row};
use super::log::{LogCell, applied_mark, entry_below, text_length};
use super::measures::{corner, inset};

#[derive(PartialEq, Properties)]
pub(super) struct ColumnsProps {
    pub(super) layout: Rc<Layout>,
    pub(super) content: Rc<Content>,
    /// The entries that a voter has compared before refusing a candidate.
    #[prop_or_default]
    pub(super) compared: Vec<(NodeId, u64)>,
    /// Called with the entry that the user clicks.
    pub(super) on_entry: Callback<EntryId>,
    pub(super) asking: Asking,
}

#[component]
pub(super) fn Columns(props: &ColumnsProps) -> Html {
    let pointed = use_state_eq(|| None::<Source>);
    let point = pointed.setter();
    let leave = pointed.setter();
    let onpointerover = move |event: PointerEvent| {
        let entry = entry_below(&event).map(|EntryId { index, term }| Source {
            index,
            term: Some(term),
        });
        point.set(entry.or_else(|| source_below(&event)));
    };
    let nodes = || props.content.nodes.iter();
    let shared = Shared {
        pointed: *pointed,
        answer: use_answer(),
        invited: use_view(|view| Some(shown_invitation(view)?.node)),
        names_terms: !use_named().hides_terms,
        named: use_view(View::named_nodes),
        is_about_snapshot: use_view(is_about_snapshot),
        mishaps: use_view(|view| view.frame.mishaps().cloned().collect()),
        longest: nodes()
            .flat_map(|node| node.cells.iter().flatten())
            .filter(|cell| cell.is_command)
            .map(text_length)
            .fold(0.0, f64::max),
    };
    let columns = nodes().map(|node| column(props, node, &shared));
    html! {
        <g class="columns" aria-hidden="true" {onpointerover} onpointerleave={move |_| leave.set(None)}>
            { for columns }
        </g>
    }
}

/// What the columns have in common.
struct Shared {
    /// The entry that the user points at, in a log or by a value that it has written.
    pointed: Option<Source>,
    answer: Option<Rc<Answer>>,
    /// The node at which a lesson's label invites the learner to act.
    invited: Option<NodeId>,
    /// The width of the longest command in any log.
    longest: f64,
    names_terms: bool,
    /// The nodes that the caption names.
    named: Vec<NodeId>,
    is_about_snapshot: bool,
    mishaps: Vec<Mishap>,
}

impl Shared {
    /// The term of the newest entry that has just been pushed out of a node's row, and the event in which that has happened.
    fn pushed_out(&self, node: NodeId, row: &LogRow) -> Option<(u64, EventId)> {
        let mishap = self.mishaps.iter().find(|own| own.node == node)?;
        let (_, term) = mishap
            .overwritten
            .iter()
            .rfind(|(index, _)| row.indexes.contains(index))?;
        Some((*term, mishap.event))
    }
}

fn column(props: &ColumnsProps, node: &NodeContent, shared: &Shared) -> Html {
    let ColumnsProps {
        layout, content, ..
    } = props;
    let index = node.node.index();
    let Some(column) = layout.columns.get(index) else {
        return html! {};
    };
    let Some(row) = layout.rows.get(column.row) else {
        return html! {};
    };
    let answer = shared.answer.as_ref();
    let has_label =
        shared.invited == Some(node.node) || answer.is_some_and(|open| has_reason(open, node.node));
    let note = if has_label {
        None
    } else {
        disk_note(layout, content, node, column.width)
    };
    let log = log(props, node, column.width, row.log - row.card, shared);
    html! {
        <g key={node.node.number()} class={classes!("column", state_class(node.state), node.outdated.then_some("outdated"),
                (!node.is_known).then_some("unknown"), node.has_all_committed.then_some("in-step"),
                shared.named.contains(&node.node).then_some("named"))}
            data-column={node.node.number().to_string()}
            transform={format!("translate({:.1} 0)", column.x)}>
            <rect class="column-body" y={px(row.card)} width={px(column.width)} height={px(card_height(layout, row))}
                rx={px(corner(column.width))} />
            <g transform={format!("translate(0 {:.1})", row.log)}>{ log }</g>
            if layout.has_catalogs && node.is_known {
                <g transform={format!("translate(0 {:.1})", row.catalog)}>
                    { catalog(content, node, column.width, &props.asking, shared.pointed) }
                </g>
            }
            if let Some((note, font)) = note {
                <text class="kept" x={px(column.width / 2.0)} y={px(row.center + layout.measures.foot())} dy="1.2em"
                    font-size={px(font)}>{ note }</text>
            }
        </g>
    }
}

pub(super) fn card_height(layout: &Layout, row: &Row) -> f64 {
    let end = if layout.has_catalogs {
        row.end
    } else {
        row.log + layout.measures.log_height + 6.0
    };
    end - row.card
}

/// The frame around the card of the node that the user has selected.
pub(super) fn selection_frame(layout: &Layout, node: NodeId) -> Option<Html> {
    let head = layout.head(node.index())?;
    let height = card_height(layout, layout.row_of(node.index())?);
    Some(html! {
        <rect class="selected-card" x={px(head.x)} y={px(head.y)} width={px(head.width)} height={px(height)} rx={px(corner(head.width))} />
    })
}

/// Draws a node's entries, and marks the last applied one if that lags behind.
fn log(
    props: &ColumnsProps,
    node: &NodeContent,
    column: f64,
    below_wires: f64,
    shared: &Shared,
) -> Html {
    let width = column - 2.0 * inset(column);
    let longest = shared.longest;
    let in_snapshot = node
        .cells
        .iter()
        .map_while(Option::as_ref)
        .take_while(|cell| cell.is_in_snapshot())
        .count();
    let cells = props.content.rows.iter().zip(&node.cells).enumerate().map(|(place, (own_row, cell))| {
        // A snapshot is one block, which the last of its rows draws.
        if place + 1 < in_snapshot {
            return html! { <g key={*own_row.indexes.end()} class="in-snapshot" data-index={own_row.indexes.end().to_string()} /> };
        }
        let row = &if place + 1 == in_snapshot { own_row.up_to_top() } else { own_row.clone() };
        let is_here = |(at, index): &(NodeId, u64)| *at == node.node && row.indexes.contains(index);
        let is_compared = shared.answer.is_none() && props.compared.iter().any(is_here);
        let is_asked_about = shared.answer.as_ref().is_some_and(|answer| answer.entries.iter().any(is_here));
        let is_subject = if place < in_snapshot {
            shared.is_about_snapshot && shared.named.contains(&node.node)
        } else {
            // Where two entries are compared, their frames are all that stands out.
            props.content.is_subject(row) && props.compared.is_empty()
        };
        let pointed = shared.pointed.filter(|entry| row.indexes.contains(&entry.index));
        let is_pointed = pointed.zip(cell.as_ref()).is_some_and(|(entry, own)| own.terms.contains(&entry.term));
        html! {
            <LogCell key={*row.indexes.end()} row={row.clone()} cell={cell.clone()} {width} {is_compared} {is_pointed} {longest}
                names_term={shared.names_terms} {is_asked_about} {is_subject} {below_wires} least={props.layout.measures.least}
                pushed_out={shared.pushed_out(node.node, row)} on_entry={&props.on_entry} />
        }
    });
    html! {
        <g class="log-line" transform={format!("translate({:.1} 0)", inset(column))}>
            <>{ for cells }</>
            { node.applied.map(|y| applied_mark(width, y, inset(column).max(3.0))) }
        </g>
    }
}

/// The note below a crashed node that says what its disk has kept, with the font size at which the note fits.
fn disk_note(
    layout: &Layout,
    content: &Content,
    node: &NodeContent,
    width: f64,
) -> Option<(&'static str, f64)> {
    let measures = &layout.measures;
    let is_short = width < 10.0 * measures.least;
    let kept = node.kept_on_disk(is_short)?;
    let sizes = (measures.least, (measures.small * 0.9).max(measures.least));
    let kept_font = fitting_font(text_em(kept), width - 2.0, sizes);
    // The note leaves room for the node's status label.
    let has_line = measures.meter - measures.status >= sizes.1;
    let has_room =
        has_line && layout.has_catalogs && (node.keeps_catalog || !content.rows.is_empty());
    has_room.then_some(kept).zip(kept_font)
}
