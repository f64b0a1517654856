//! The label that invites the user to the first click. The first crash removes it for good.

use std::rc::Rc;

use yew::prelude::*;

use crate::model::PageView;
use crate::session::use_view;
use crate::ui::cluster::views::geometry::{Area, Point};
use crate::ui::cluster::views::messages_in_flight::is_quiet;
use crate::ui::cluster::views::text_width::bold_em;
use crate::ui::shared::widgets::px;
use crate::{browser, texts, words};

use super::layout::Layout;
use super::meter::has_meter;

/// The key in local storage that says that a node was crashed before.
const DONE_KEY: &str = "glassraft.first-click";

/// The smallest and the largest letters of the label.
const FONTS_PX: (f64, f64) = (12.5, 19.0);

/// The height of the label, and the length of the tip with which it points at the leader.
const HEIGHT_EM: f64 = 2.9;
const TIP_PX: f64 = 8.0;

/// Whether the user has never crashed a node, and could do so now.
#[hook]
fn use_first_click() -> bool {
    let is_done = use_state_eq(|| browser::stored(DONE_KEY).is_some());
    let has_crashed = use_view(|view| view.frame.nodes.iter().any(|node| node.role().is_none()));
    let is_possible = use_view(|view| {
        let throttled = &view.throttled;
        let is_explained = throttled.explanation.is_some();
        let is_guided = throttled.lesson.is_some()
            || throttled.task.is_some()
            || throttled.running_question.is_some()
            || view.why.answer().is_some()
            || view.can_skip();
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

#[derive(PartialEq, Properties)]
pub(super) struct FirstClickProps {
    pub(super) layout: Rc<Layout>,
}

/// The label stands below the leader, or above it if its column is too small. It gives way to a meter, and there to messages.
#[component]
pub(super) fn FirstClick(props: &FirstClickProps) -> Html {
    let is_wanted = use_first_click();
    let idle = use_view(move |view| {
        let leader = view
            .frame
            .leader()
            .filter(|node| is_wanted && !has_meter(view, node))?;
        Some((
            leader.node.index(),
            view.setup.system_kind(),
            is_quiet(view),
        ))
    });
    let label = idle.and_then(|(leader, system, has_free_band)| {
        let lines = [
            words::systems::first_click(system, browser::is_touch_screen()),
            texts::systems::it_crashes(),
        ];
        let width_em = bold_em(lines[0]).max(bold_em(lines[1])) + 0.6;
        let mut place = below(&props.layout, leader, width_em);
        if place.is_none() && has_free_band {
            place = above(&props.layout, leader, width_em);
        }
        let (area, tip) = place?;
        Some(draw(lines, area, tip))
    });
    html! { <g>{ label }</g> }
}

/// The place of the label, and the point of its edge that has the tip.
fn below(layout: &Layout, leader: usize, width_em: f64) -> Option<(Area, Point)> {
    let room = layout.meter_area(leader)?;
    let font = (room.width / width_em)
        .min((room.height - TIP_PX) / HEIGHT_EM)
        .min(FONTS_PX.1);
    let tip = Point {
        x: room.middle().x,
        y: room.y + TIP_PX - 2.0,
    };
    let middle = Point {
        y: tip.y + HEIGHT_EM * font / 2.0,
        ..tip
    };
    (font >= FONTS_PX.0).then(|| (Area::around(middle, width_em * font, HEIGHT_EM * font), tip))
}

fn above(layout: &Layout, leader: usize, width_em: f64) -> Option<(Area, Point)> {
    let width = width_em * FONTS_PX.0;
    let height = HEIGHT_EM * FONTS_PX.0;
    let bottom = (layout.row_of(leader)?.card - TIP_PX).max(height);
    let tip = Point::new(layout.center(leader)?.x, bottom);
    let x = tip.x.min(layout.size.width - width / 2.0).max(width / 2.0);
    let middle = Point::new(x, bottom - height / 2.0);
    Some((Area::around(middle, width, height), tip))
}

fn draw([what, why]: [&'static str; 2], area: Area, tip: Point) -> Html {
    let Point { x, y } = area.middle();
    html! {
        <g class="first-click" data-testid="first-click" font-size={px(area.height / HEIGHT_EM)}>
            <path d="M0-1 1 0 0 1-1 0z" transform={format!("translate({:.1} {:.1}) scale({TIP_PX})", tip.x, tip.y)} />
            <rect x={px(area.x)} y={px(area.y)} width={px(area.width)} height={px(area.height)} rx="9" />
            <text class="what" x={px(x)} y={px(y)} dy="-0.22em">{ what }</text>
            <text x={px(x)} y={px(y)} dy="0.95em">{ why }</text>
        </g>
    }
}
