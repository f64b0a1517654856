//! The sides of a partition.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_lessons::sides::{SideVoters, Sides};
use glassraft_run::Frame;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::session::use_view;
use crate::texts::{self, phrase};
use crate::ui::cluster::views::geometry::{Area, Point};
use crate::ui::cluster::views::text_width::{bold_em, fitting_font, text_em};
use crate::ui::cluster::why::use_answer;
use crate::ui::shared::widgets::px;
use crate::words;

use super::layout::{Column, Layout};
use super::measures::LETTERS_IN_ROW;

/// How far a tear reaches to each side of its line, on a wide view and on a phone.
const TEAR_PX: (f64, f64) = (4.0, 2.5);

/// The distance from one corner of a tear to the next, as a multiple of that.
const TOOTH_DEPTHS: f64 = 3.6;

#[derive(PartialEq, Properties)]
pub(super) struct PartitionProps {
    pub(super) layout: Rc<Layout>,
}

/// A tear between the sides, each of which says whether it is a majority. Sides that share a node have outlines instead.
#[component]
pub(super) fn Partition(props: &PartitionProps) -> Html {
    let layout = &props.layout;
    let placed = Rc::clone(layout);
    let voters = use_view(move |view| voters(&view.frame, &placed));
    let system = use_view(|view| view.setup.system);
    // No wires are drawn between two sides, so if the open answer is about such a link, the line between the sides is marked instead.
    let blocked = use_answer()
        .map(|answer| answer.wires())
        .unwrap_or_default();
    let is_in_the_way = blocked
        .iter()
        .any(|(from, to)| layout.cut_between(from.index(), to.index()).is_some());
    let sides = layout
        .sides
        .iter()
        .zip(voters)
        .enumerate()
        .map(|(index, (area, voters))| {
            side(layout, index, with_bridge(layout, *area), voters, system)
        });
    let cuts = (1..layout.sides.len())
        .filter(|_| bridge(layout).is_none())
        .map(|next| {
            let at = layout.cut_place(next - 1);
            let side = layout.sides[next];
            let depth = if layout.is_narrow() { TEAR_PX.1 } else { TEAR_PX.0 };
            let path = if layout.is_stacked() {
                tear((side.x, side.right()), depth, |along, across| Point::new(along, at + across))
            } else {
                tear((side.y, side.bottom()), depth, |along, across| Point::new(at + across, along))
            };
            html! { <path key={next} class={classes!("cut-line", is_in_the_way.then_some("in-the-way"))} d={path} /> }
        });
    html! { <g class={classes!("partition", bridge(layout).map(|_| "bridged"))}><g>{ for sides }</g><g>{ for cuts }</g></g> }
}

/// A zigzag over a span. `place` gives the point at a distance along the span and across it.
fn tear((start, end): (f64, f64), depth: f64, place: impl Fn(f64, f64) -> Point) -> String {
    let distances = std::iter::successors(Some(start + depth), |along| {
        Some(along + TOOTH_DEPTHS * depth)
    });
    let corners = distances
        .take_while(|along| *along <= end - depth)
        .zip([depth, -depth].into_iter().cycle())
        .map(|(along, across)| place(along, across))
        .map(|Point { x, y }| format!("{x:.1} {y:.1}"));
    format!("M{}", Vec::from_iter(corners).join("L"))
}

/// The column of the node that reaches both sides, if it stands between them.
fn bridge(layout: &Layout) -> Option<&Column> {
    if layout.is_stacked() {
        return None;
    }
    layout.columns.get(layout.needs.sides.bridge?.index())
}

/// Widens the area of a side to include the bridge. Both sides count the bridge, so their areas overlap on it.
fn with_bridge(layout: &Layout, area: Area) -> Area {
    bridge(layout).map_or(area, |column| {
        let margin = column.width * 0.05;
        let x = area.x.min(column.x - margin);
        Area {
            x,
            width: area.right().max(column.x + column.width + margin) - x,
            ..area
        }
    })
}

fn voters(frame: &Frame, layout: &Layout) -> Vec<SideVoters> {
    let Sides { mut groups, bridge } = Sides::of(frame);
    groups.sort_by_key(|group| {
        layout
            .columns
            .get(group[0].index())
            .map(|column| column.side)
    });
    let voters = groups
        .iter()
        .map(|group| SideVoters::of(frame, group, bridge));
    voters.collect()
}

fn side(layout: &Layout, index: usize, area: Area, voters: SideVoters, system: SystemKind) -> Html {
    let class = if voters.is_majority { "yes" } else { "no" };
    let corner = if layout.is_narrow() { "12" } else { "16" };
    html! {
        <g key={index} class={classes!("side", class)} data-testid="side" data-majority={voters.is_majority.to_string()}>
            <rect class="side-area" x={px(area.x)} y={px(area.y)} width={px(area.width)} height={px(area.height)} rx={corner} />
            { title(layout, index, voters, system) }
        </g>
    }
}

/// “3 of 5 voters” and “a majority”, or as much of that as has room.
fn title(layout: &Layout, index: usize, voters: SideVoters, system: SystemKind) -> Option<Html> {
    let place = layout.side_title(index)?;
    let up = voters.up;
    let short = words::views::side(up, voters.is_old);
    let long = if voters.is_old {
        short.clone()
    } else if system == SystemKind::Redis {
        phrase!(texts::redis::Side, count = up.count, of = up.of).text()
    } else {
        phrase!(texts::views::SideVoters, voters = up.count, of = up.of).text()
    };
    let majority = Some(words::views::side_majority(voters.is_majority));
    let forms = [
        (&long, majority),
        (&short, majority),
        (&long, None),
        (&short, None),
    ];
    let least = layout.measures.least;
    let largest = layout
        .title_font()
        .min(place.height * LETTERS_IN_ROW)
        .max(least);
    forms.into_iter().find_map(|(count, verdict)| {
        let indent_em = text_em(count) + 0.6;
        let width_em = verdict.map_or(text_em(count), |said| indent_em + bold_em(said));
        let font = fitting_font(width_em, place.width, (least, largest))?;
        let y = place.y + place.height * 0.58;
        // The two texts meet in one place, so that the space between them does not depend on the font.
        let (x, anchor) = match verdict {
            Some(_) => (place.x + text_em(count) * font, Some("before-verdict")),
            None => (place.x, None),
        };
        Some(html! {
            <>
                <text class={classes!("name", anchor)} x={px(x)} y={px(y)} dy="0.35em" font-size={px(font)}>{ count }</text>
                if let Some(verdict) = verdict {
                    <text x={px(place.x + indent_em * font)} y={px(y)} dy="0.35em" font-size={px(font)}>{ verdict }</text>
                }
            </>
        })
    })
}
