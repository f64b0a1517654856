//! The lines below the nodes that say how a student's program has ended.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_run::NodeState;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::session::{use_store, use_view};
use crate::ui::shared::widgets::px;
use crate::words::beginning;

use super::layout::Layout;

/// The width of a letter, as a part of its height.
const LETTER_EM: f64 = 0.62;

#[derive(PartialEq, Properties)]
pub(super) struct ProgramExitsProps {
    pub(super) layout: Rc<Layout>,
}

#[component]
pub(super) fn ProgramExits(props: &ProgramExitsProps) -> Html {
    let store = use_store();
    // When each node went down: a program that is started again can end at once.
    let shown = use_view(|view| {
        if view.setup.system != SystemKind::Maelstrom {
            return None;
        }
        let now = view.throttled.now;
        let lanes = view.throttled.timeline.lanes.iter();
        let last = lanes.map(|spans| spans.iter().rfind(|span| span.since <= now));
        let down: Vec<_> = last
            .map(|span| span.filter(|span| span.state == NodeState::Down))
            .map(|span| span.map(|span| span.since))
            .collect();
        down.iter()
            .any(Option::is_some)
            .then_some((view.throttled.branch, down))
    });
    let ends = use_memo(shown, |shown| match shown {
        Some(_) => store.query(|session| session.programs().ends()),
        None => Vec::new(),
    });
    let layout = &props.layout;
    if layout.is_narrow() {
        return html! {};
    }
    let font = layout.measures.small;
    let drawn = ends.iter().filter_map(|(node, lines)| {
        let column = layout.columns.get(node.index())?;
        let top = layout.rows.get(column.row)?.log + layout.measures.log_height + 14.0;
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a column has some letters")]
        let letters = (column.width / (font * LETTER_EM) - 1.0).max(1.0) as usize;
        let x = px(column.x + column.width / 2.0);
        let lines = lines.iter().zip(1_u8..).map(|(line, place)| {
            let y = px(top + 1.4 * font * f64::from(place));
            html! { <text x={x.clone()} {y} font-size={px(font)}>{ beginning(line.as_bytes(), letters) }</text> }
        });
        Some(html! { <g key={node.number()} data-testid={format!("end-{node}")}>{ for lines }</g> })
    });
    html! { <g class="ends">{ for drawn }</g> }
}
