//! The part of the diagram that scrolls, as one animation frame shows it.

use std::rc::Rc;

use yew::prelude::*;

use crate::texts;
use crate::ui::shared::widgets::{PtrEq, px};

use super::arrows::{ArrowFigure, Usable, element_id};
use super::camera::Camera;
use super::controls::Controls;
use super::figures::{Drawing, Line};
use super::in_flight;
use super::layers::{Events, Ground, Signs, band, phase, stretch};
use super::layout::Layout;

pub(super) struct Flow<'a> {
    pub(super) drawing: &'a PtrEq<Drawing>,
    pub(super) layout: &'a Rc<Layout>,
    pub(super) camera: &'a Camera,
    /// The place from which the drawing counts, and the place at the left edge.
    pub(super) origin: f64,
    pub(super) left: f64,
    pub(super) under_way: Vec<Line>,
    /// The first event that follows the shown moment, if such events are drawn.
    pub(super) ahead: Option<u64>,
}

impl Flow<'_> {
    pub(super) fn draw(
        &self,
        usable: Option<&Usable>,
        chosen: Option<u64>,
        controls: &Controls,
    ) -> Html {
        let Self {
            drawing,
            layout,
            camera,
            origin,
            ..
        } = *self;
        let em = layout.em;
        let left = self.left - origin;
        let right = left + layout.width();
        let lines = drawing.lines.iter().chain(&self.under_way);
        let told = drawing.told.iter().map(|(event, _)| *event);
        let events = lines.map(|line| line.sent).chain(told);
        let selected = chosen.filter(|event| events.clone().any(|each| each == *event));
        // A list without options is not valid.
        let role = usable.map(|_| events.clone().next().map_or("group", |_| "listbox"));
        let arrows = self.under_way.iter().map(|line| {
            let is_selected = selected == Some(line.sent);
            html! { <ArrowFigure key={line.sent} line={*line} {em} usable={usable.cloned()} {is_selected} /> }
        });
        let open = drawing.bands.iter().filter(|each| each.ended.is_none());
        let waiting = open.filter_map(|each| Some(band(each, camera.waiting?, layout)));
        let ahead = self.ahead.unwrap_or(u64::MAX);
        let moving_labels = in_flight::labels(drawing, &self.under_way, layout);
        let lanes = drawing
            .growing
            .iter()
            .map(|part| stretch(part, right, layout));
        html! {
            <g class="flow" {role} tabindex={usable.map(|_| "0")} aria-label={usable.map(|_| texts::sequence::events())}
                aria-activedescendant={selected.map(element_id)} data-testid="sequence-events"
                onkeydown={controls.onkeydown.clone()} onblur={controls.onblur.clone()}>
                <rect class="plot" x="1" y="1" width={px(layout.width() - 2.0)} height={px(layout.bottom - 1.0)} rx="6" />
                <g transform={format!("translate({:.1} 0)", -left)}>
                    <g aria-hidden="true">{ for drawing.phases.iter().map(|each| phase(each, layout)) }</g>
                    <g aria-hidden="true">{ for waiting }</g>
                    <Ground drawing={drawing.clone()} layout={Rc::clone(layout)} />
                    <g aria-hidden="true">{ for lanes }</g>
                    <g><Events drawing={drawing.clone()} {em} usable={usable.cloned()} {selected} /></g>
                    <g>{ for arrows }</g>
                    if self.ahead.is_some() { { veil((camera.now - origin).max(left - em), right, layout) } }
                    <Signs drawing={drawing.clone()} layout={Rc::clone(layout)} {ahead} on_entry={usable.map(|own| own.on_entry.clone())} />
                    <g class="signs" aria-hidden="true">
                        { for moving_labels.iter().map(|label| label.draw(layout, label.event >= ahead, None)) }
                    </g>
                </g>
            </g>
        }
    }
}

/// Pales what follows the shown moment.
fn veil(from: f64, to: f64, layout: &Layout) -> Html {
    let top = layout.top();
    let bottom = layout.bottom;
    html! {
        <g class="to-come" aria-hidden="true">
            <rect x={px(from)} y={px(top)} width={px((to - from).max(0.0))} height={px(bottom - top)} />
            <path d={format!("M{from:.1} {top:.1}V{bottom:.1}")} />
        </g>
    }
}
