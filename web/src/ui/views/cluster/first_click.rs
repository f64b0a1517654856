//! The label that invites the user to the first click. The first crash removes it for good.

use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::browser;
use crate::model::PageView;
use crate::session::use_view;
use crate::texts;
use crate::ui::hooks::{use_effect_with, use_state_eq};
use crate::ui::views::geometry::Area;
use crate::ui::views::text_width::text_em;
use crate::ui::widgets::px;
use crate::words;

/// The key in local storage that says that a node was crashed before.
const DONE_KEY: &str = "glassraft.first-click";

/// A narrower column has no room for the label.
const NARROWEST_PX: f64 = 110.0;

/// Whether the user has never crashed a node, and could do so now.
#[hook]
pub(super) fn use_first_click() -> bool {
    let is_done = use_state_eq(|| browser::stored(DONE_KEY).is_some());
    let has_crashed = use_view(|view| view.frame.nodes.iter().any(|node| node.role().is_none()));
    let is_possible = use_view(|view| {
        let throttled = &view.throttled;
        let is_explained = throttled.explanation.is_some();
        let is_guided = throttled.lesson.is_some()
            || throttled.task.is_some()
            || throttled.running_question.is_some();
        let is_free = !is_guided && view.report().is_none() && !is_explained;
        is_free && view.page == PageView::Full && view.frame.leader().is_some()
    });
    {
        let is_done = is_done.clone();
        use_effect_with(has_crashed, move |has_crashed| {
            if *has_crashed && !*is_done {
                browser::store(DONE_KEY, "yes");
                is_done.set(true);
            }
        });
    }
    is_possible && !*is_done && !has_crashed
}

/// The label below the leader, inside of its column.
pub(super) fn label(system: SystemKind, room: Area) -> Option<Html> {
    // Its tip points at the leader from below.
    let (x, y, width) = (room.x, room.y + 10.0, room.width);
    let lines = [
        words::systems::first_click(system),
        texts::systems::it_crashes(),
    ];
    let widest = text_em(lines[0]).max(0.85 * text_em(lines[1]));
    let font = ((width - 22.0) / widest).min(19.0);
    let height = font * 3.7;
    if width < NARROWEST_PX || y + height > room.bottom() {
        return None;
    }
    let middle = x + width / 2.0;
    let text = |place: usize, baseline: f64, size: f64| {
        let class = if place == 0 { "what" } else { "" };
        html! { <text {class} x={px(middle)} y={px(baseline)} font-size={px(size)}>{ lines[place] }</text> }
    };
    Some(html! {
        <g class="first-click" data-testid="first-click">
            <path d={format!("M{:.1} {:.1}l12-13 12 13z", middle - 12.0, y + 1.0)} />
            <rect x={px(x)} y={px(y)} width={px(width)} height={px(height)} rx="11" />
            { text(0, y + font * 1.6, font) }
            { text(1, y + font * 2.85, font * 0.82) }
        </g>
    })
}
