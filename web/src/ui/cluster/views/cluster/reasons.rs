//! The reason of each node in an answer, which stands where its meter and its status label usually do.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_reasons::{Answer, Question};
use yew::prelude::*;

use crate::session::{Store, WhyCommand, use_store};
use crate::ui::cluster::views::geometry::Area;
use crate::ui::cluster::views::wrapped_text::{LEADING, line};
use crate::ui::cluster::why::mark_class;
use crate::ui::shared::widgets::px;

use super::layout::Layout;
use super::reason_fitting::{Fit, Lines};

#[derive(PartialEq, Properties)]
pub(super) struct ReasonsProps {
    pub(super) layout: Rc<Layout>,
    pub(super) answer: Rc<Answer>,
    pub(super) fit: Fit,
}

#[component]
pub(super) fn Reasons(props: &ReasonsProps) -> Html {
    let ReasonsProps {
        layout,
        answer,
        fit,
    } = props;
    let store = use_store();
    let nodes = NodeId::first(u8::try_from(layout.columns.len()).unwrap_or(0));
    let columns = nodes.filter_map(|node| {
        let room = layout.meter_area(node.index())?;
        let lines = fit.lines(answer, node.index(), room);
        Some(html! { <g key={node.number()}>{ reason(&store, answer, node, &lines, room, fit.font) }</g> })
    });
    html! { <g class="reasons">{ for columns }</g> }
}

/// Draws the reason of a node. Screen readers hear it with the caption. In an answer about an election, a click on it asks about the
/// node's vote, like a click on the label that it has replaced.
fn reason(
    store: &Store,
    answer: &Answer,
    node: NodeId,
    lines: &Lines,
    room: Area,
    font: f64,
) -> Option<Html> {
    let mark = answer.nodes.iter().find(|own| own.node == node)?.mark();
    let label = lines.label.iter().map(|text| ("reason-label", text));
    let note = lines.note.iter().map(|text| ("reason-note", text));
    let texts = label.chain(note).enumerate().map(|(place, (class, text))| {
        let y = room.y + (place as f64 + 0.5) * LEADING * font;
        line(
            class,
            text.trim_end(),
            (room.middle().x, y),
            font,
            room.width,
        )
    });
    let is_about_election = matches!(answer.question, Question::Leader | Question::Vote(_));
    let onclick = is_about_election.then(|| store.on_click(WhyCommand::Ask(Question::Vote(node))));
    Some(html! {
        <g class={classes!("node-reason", mark_class(mark), is_about_election.then_some("asks"))} aria-hidden="true"
            data-testid={format!("reason-{}", node.number())} {onclick}>
            if answer.question == Question::Vote(node) {
                <rect class="asked-about" x={px(room.x - 2.0)} y={px(room.y - 1.0)} width={px(room.width + 4.0)}
                    height={px(room.height.max(font))} rx="7" />
            }
            <>{ for texts }</>
        </g>
    })
}
