//! The reason of each node in an answer, and the button of its repair. They stand where its meter and its status label usually do.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_reasons::{Answer, Question};
use yew::prelude::*;

use crate::session::{SessionCommand, Store, WhyCommand, use_store};
use crate::ui::cluster::views::geometry::Area;
use crate::ui::cluster::views::message_button::on_activation;
use crate::ui::cluster::views::text_width::bold_em;
use crate::ui::cluster::views::wrapped_text::{LEADING, line, plain_line};
use crate::ui::cluster::why::mark_class;
use crate::ui::shared::widgets::px;

use super::layout::Layout;
use super::reason_fitting::{BUTTON_EM, BUTTON_PADDING_EM, Fit, Lines};

/// The space that a button has around its text where the column is wide enough.
const ROOMY_PADDING_EM: f64 = 1.2;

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
        let offered = answer.repairs.iter().find(|repair| repair.node == node);
        let button = offered.zip(lines.repair.as_ref()).map(|(repair, text)| {
            let actions = repair.actions.clone();
            repair_button(node, text, room, fit.font, store.on(move |()| SessionCommand::Act(actions.clone())))
        });
        Some(html! { <g key={node.number()}>{ reason(&store, answer, node, &lines, room, fit.font) }{ button }</g> })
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

/// Draws the button of a repair at the bottom of the room, so that those of all nodes stand in one row.
fn repair_button(node: NodeId, text: &str, room: Area, font: f64, repair: Callback<()>) -> Html {
    let width = ((bold_em(text) + ROOMY_PADDING_EM) * font).min(room.width);
    let height = BUTTON_EM * font;
    let x = room.middle().x;
    let top = room.bottom() - height - 1.0;
    html! {
        <g class="repair" role="button" tabindex="0" data-testid={format!("repair-{}", node.number())}
            onclick={repair.reform(|_: MouseEvent| ())} onkeydown={on_activation(repair)}>
            <rect x={px(x - width / 2.0)} y={px(top)} width={px(width)} height={px(height)} rx="7" />
            { plain_line("repair-label", text, (x, top + height / 2.0), font, width - BUTTON_PADDING_EM * font) }
        </g>
    }
}
