//! Why a write has survived a failover, in place of the wires: the nodes that committed it, those that elected the new leader, and a
//! frame around one that is among both.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_reasons::{Answer, Claim, Majorities, Reason};
use yew::prelude::*;

use crate::texts::views;
use crate::ui::cluster::views::text_width::{bold_em, fitting_font};
use crate::ui::shared::widgets::px;
use crate::words::shortened;

use super::column::card_height;
use super::layout::{Layout, Row};
use super::measures::corner;

/// The most characters of the value in a mark.
const MAX_VALUE_CHARS: usize = 9;
/// The height of a mark, the distance between the two rows of marks, and the space around the text of a mark, in em.
const MARK_EM: f64 = 1.6;
const PITCH_EM: f64 = 2.0;
const PADDING_EM: f64 = 1.2;
/// How far the frame stands outside its card.
const FRAME_GAP_PX: f64 = 3.0;

/// The majorities of an answer, if it is about a write that has survived.
pub(super) fn majorities_of(answer: &Answer) -> Option<&Majorities> {
    match &answer.reason {
        Reason::SharedNode(both) => Some(both),
        _ => None,
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct TwoMajoritiesProps {
    pub(super) layout: Rc<Layout>,
    pub(super) answer: Rc<Answer>,
}

/// One majority, as a row of marks above its nodes.
struct Group<'a> {
    class: &'static str,
    title: &'static str,
    /// What a mark says, and what it says in a narrow column.
    texts: [String; 2],
    nodes: &'a [NodeId],
    /// How many rows of marks lie between this one and the cards.
    level: f64,
}

#[component]
pub(super) fn TwoMajorities(props: &TwoMajoritiesProps) -> Html {
    let TwoMajoritiesProps { layout, answer } = props;
    let (Some(both), Claim::Survived(_, value)) = (majorities_of(answer), &answer.claim) else {
        return Html::default();
    };
    let written = shortened(value, MAX_VALUE_CHARS);
    let groups = [
        Group {
            class: "committed-by",
            title: views::committed_by(),
            texts: [views::has_write(written.clone()).text(), written],
            nodes: &both.stored,
            level: 1.0,
        },
        Group {
            class: "elected-by",
            title: views::elected_by(),
            texts: [
                views::vote_for(both.leader).text(),
                format!("→ {}", both.leader),
            ],
            nodes: &both.voters,
            level: 0.0,
        },
    ];
    html! {
        <g class="two-majorities" data-testid="two-majorities" aria-hidden="true">
            { frame(layout, both.shared) }
            for row in 0..layout.rows.len() {
                for group in &groups {
                    { marks(layout, row, group) }
                }
            }
        </g>
    }
}

/// The font size at which two rows of marks fit above a row of cards.
fn font_above(layout: &Layout, row: &Row) -> f64 {
    ((row.card - row.band) / (2.0 * PITCH_EM + 0.3)).min(layout.measures.log)
}

fn frame(layout: &Layout, node: NodeId) -> Option<Html> {
    let column = layout.columns.get(node.index())?;
    let row = layout.row_of(node.index())?;
    let top = row.card - (2.0 * PITCH_EM + 0.2) * font_above(layout, row);
    let height = row.card + card_height(layout, row) + FRAME_GAP_PX - top;
    Some(html! {
        <rect class="shared-node" data-node={node.number().to_string()} x={px(column.x - FRAME_GAP_PX)} y={px(top)}
            width={px(column.width + 2.0 * FRAME_GAP_PX)} height={px(height)} rx={px(corner(column.width) + FRAME_GAP_PX)} />
    })
}

fn marks(layout: &Layout, row: usize, group: &Group<'_>) -> Option<Html> {
    let largest = font_above(layout, &layout.rows[row]);
    let sizes = (layout.measures.least.min(largest), largest);
    let y = layout.rows[row].card - (group.level + 0.55) * PITCH_EM * largest;
    let columns = group
        .nodes
        .iter()
        .filter_map(|node| Some((node, layout.columns.get(node.index())?)));
    let own = Vec::from_iter(columns.filter(|(_, column)| column.row == row));
    let middles = || own.iter().map(|(_, column)| column.middle());
    let line = format!(
        "M{} {}H{}",
        px(middles().reduce(f64::min)?),
        px(y),
        px(middles().reduce(f64::max)?)
    );
    let title_font = fitting_font(bold_em(group.title) + 0.6, layout.labels, sizes);
    let drawn = own.iter().map(|(node, column)| {
        let font_for = |text: &str| fitting_font(bold_em(text) + PADDING_EM, column.width, sizes);
        let fitted = group.texts.iter().find_map(|text| Some((text.as_str(), font_for(text)?)));
        let (text, font) = fitted.unwrap_or(("✓", largest));
        let width = (bold_em(text) + PADDING_EM) * font;
        let height = MARK_EM * largest;
        html! {
            <g data-node={node.number().to_string()}>
                <rect x={px(column.middle() - width / 2.0)} y={px(y - height / 2.0)} width={px(width)} height={px(height)}
                    rx={px(height / 2.0)} />
                <text x={px(column.middle())} y={px(y)} dy="0.36em" font-size={px(font)}>{ text }</text>
            </g>
        }
    });
    Some(html! {
        <g class={group.class}>
            <path d={line} />
            if let Some(font) = title_font {
                <text class="title" x={px(layout.labels - 0.4 * font)} y={px(y)} dy="0.36em" font-size={px(font)}>{ group.title }</text>
            }
            <>{ for drawn }</>
        </g>
    })
}
