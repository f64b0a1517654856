//! A chart whose points open their runs, by mouse, touch or keyboard.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_experiments::{Experiment, Kind};
use web_sys::Element;
use yew::prelude::*;

use crate::browser::Size;
use crate::model::{Results, TrialId};
use crate::session::{ExperimentCommand, use_store};
use crate::texts::{self, experiment};
use crate::ui::shared::widgets::{PtrEq, callback, px};
use crate::words;

use super::drawing::{Anchor, Drawing, Place, ROW, distance, width_of};
use super::sampling::use_results;
use super::{costs, curves, sites};

/// How near a finger or the pointer has to be to a point, in em.
const REACH: f64 = 2.2;

/// A line of the drawing, and a position among its spots.
type Cursor = (usize, usize);

#[derive(PartialEq, Properties)]
pub(crate) struct ExperimentChartProps {
    pub(crate) experiment: Rc<Experiment>,
    pub(crate) size: Size,
}

/// A chart that runs its own trials.
#[component]
pub(crate) fn ExperimentChart(props: &ExperimentChartProps) -> Html {
    let results = PtrEq(use_results(&props.experiment));
    html! { <Chart {results} size={props.size} /> }
}

pub(super) fn draw(results: &Results, size: Size) -> Drawing {
    let mut drawing = Drawing::new(size);
    match results.experiment.kind() {
        Kind::Failover => curves::draw(&mut drawing, results),
        Kind::WriteCost => costs::draw(&mut drawing, results),
        Kind::DataCentres => sites::draw(&mut drawing, results),
    }
    if !results.is_complete() {
        let (done, planned) = results.progress();
        let text = experiment::share_done(experiment::percent(100 * done / planned)).text();
        drawing.text(
            "axis-text",
            (drawing.width - 0.2, ROW / 2.0),
            Anchor::End,
            &text,
        );
    }
    drawing
}

#[derive(PartialEq, Properties)]
pub(super) struct ChartProps {
    pub(super) results: PtrEq<Results>,
    pub(super) size: Size,
}

/// The chart of an experiment. To a screen reader it is a slider that moves over the trials.
#[component]
pub(super) fn Chart(props: &ChartProps) -> Html {
    let ChartProps { results, size } = props;
    let drawing = use_memo((results.clone(), *size, texts::language()), |_| {
        draw(results, *size)
    });
    let svg = use_node_ref();
    let cursor = use_state_eq(|| None::<Cursor>);
    let shown = Rc::clone(&results.experiment);
    let kind = results.experiment.kind();
    let watch = use_store().on(move |trial| ExperimentCommand::Watch(Rc::clone(&shown), trial));
    let pointing = Pointing {
        drawing: Rc::clone(&drawing),
        kind,
        svg: svg.clone(),
        cursor: cursor.clone(),
        watch,
    };
    let onpointermove = callback(&pointing, |it, event: PointerEvent| {
        it.cursor.set(it.under(&event));
    });
    let onclick = callback(&pointing, |it, event: MouseEvent| it.open(it.under(&event)));
    let onkeydown = callback(&pointing, |it, event| it.press(&event));
    let onfocus = callback(&pointing, |it, _| it.cursor.set(it.middle()));
    let onpointerleave = callback(&cursor, |it, _| it.set(None));
    let onblur = callback(&cursor, |it, _| it.set(None));
    // A click leaves the focus alone, so that the arrow keys of a slide remote keep their meaning.
    let onmousedown = Callback::from(|event: MouseEvent| event.prevent_default());

    let pointed = pointing.spot(*cursor).map(|(place, trial)| {
        (
            place,
            words::experiment::point(
                &results.experiment,
                &results.all[trial.series],
                trial.number,
            ),
        )
    });
    let spoken = pointed
        .as_ref()
        .map(|(_, (name, value))| texts::series([name.as_str(), value.as_str()]).text());
    let label = texts::Phrase::from(words::experiment::title(kind))
        .then(experiment::keys())
        .text();
    html! {
        <svg class={classes!("trial-chart", pointed.is_some().then_some("on-point"))} ref={svg} data-testid="chart"
            data-done={results.is_complete().to_string()}
            width={px(size.width)} height={px(size.height)}
            viewBox={format!("0 0 {} {}", drawing.px(drawing.width), drawing.px(drawing.height))} font-size={drawing.px(1.0)}
            tabindex="0" role="slider" aria-label={label} aria-valuenow={cursor.map_or(0, |(_, rank)| rank).to_string()}
            aria-valuemax={drawing.spots.iter().map(Vec::len).max().unwrap_or(0).to_string()} aria-valuetext={spoken}
            {onpointermove} {onpointerleave} {onclick} {onmousedown} {onkeydown} {onfocus} {onblur}>
            { drawing.html() }
            { pointed.map(|(place, (_, value))| tip(&drawing, place, &value)) }
        </svg>
    }
}

fn tip(drawing: &Drawing, (x, y): Place, text: &str) -> Html {
    let width = width_of(text) + 0.8;
    let left = (x - width / 2.0).min(drawing.width - width).max(0.0);
    let top = if y > 2.6 { y - 2.5 } else { y + 0.8 };
    html! {
        <g class="point-tip" data-testid="chart-point">
            <circle cx={drawing.px(x)} cy={drawing.px(y)} r={drawing.px(0.45)} />
            <rect x={drawing.px(left)} y={drawing.px(top)} width={drawing.px(width)} height={drawing.px(1.7)} rx="6" />
            <text class="around-here" x={drawing.px(left + width / 2.0)} y={drawing.px(top + 1.2)}>{ text }</text>
        </g>
    }
}

/// What the handlers of a chart share.
#[derive(Clone)]
struct Pointing {
    drawing: Rc<Drawing>,
    kind: Kind,
    svg: NodeRef,
    cursor: UseStateHandle<Option<Cursor>>,
    watch: Callback<TrialId>,
}

impl Pointing {
    fn spot(&self, cursor: Option<Cursor>) -> Option<(Place, TrialId)> {
        let (line, rank) = cursor?;
        self.drawing.spots.get(line)?.get(rank).copied()
    }

    /// The median of the first line.
    fn middle(&self) -> Option<Cursor> {
        Some((0, self.drawing.spots.first()?.len().checked_sub(1)? / 2))
    }

    fn open(&self, cursor: Option<Cursor>) {
        if let Some((_, trial)) = self.spot(cursor) {
            self.watch.emit(trial);
        }
    }

    fn under(&self, event: &MouseEvent) -> Option<Cursor> {
        let frame = self.svg.cast::<Element>()?.get_bounding_client_rect();
        let drawing = &self.drawing;
        // A drawing that is scaled down keeps its shape, in the middle of its frame.
        let em = (frame.width() / drawing.width).min(frame.height() / drawing.height);
        let x = (f64::from(event.client_x()) - frame.left() - frame.width() / 2.0) / em
            + drawing.width / 2.0;
        let y = (f64::from(event.client_y()) - frame.top() - frame.height() / 2.0) / em
            + drawing.height / 2.0;
        // The whole row of a bar belongs to it.
        let away = |place: Place| {
            if self.kind == Kind::DataCentres {
                (place.1 - y).abs()
            } else {
                distance(place, (x, y))
            }
        };
        let all = drawing.spots.iter().enumerate().flat_map(|(line, spots)| {
            spots
                .iter()
                .enumerate()
                .map(move |(rank, (place, _))| (away(*place), (line, rank)))
        });
        let (least, nearest) = all.min_by(|one, other| one.0.total_cmp(&other.0))?;
        (least <= REACH).then_some(nearest)
    }

    fn press(&self, event: &KeyboardEvent) {
        let from = self
            .cursor
            .filter(|at| self.spot(Some(*at)).is_some())
            .or_else(|| self.middle());
        let has_modifier = event.alt_key() || event.ctrl_key() || event.meta_key();
        if has_modifier {
            return;
        }
        let Some((line, rank)) = from else {
            return;
        };
        let lines = &self.drawing.spots;
        let step = if event.shift_key() {
            1
        } else {
            lines[line].len().div_ceil(100)
        };
        let go = |to_line: usize, to_rank: usize| {
            self.cursor.set(Some((
                to_line,
                to_rank.min(lines[to_line].len().saturating_sub(1)),
            )));
        };
        match event.key().as_str() {
            "Enter" | " " => self.open(from),
            "ArrowLeft" => go(line, rank.saturating_sub(step)),
            "ArrowRight" => go(line, rank + step),
            "Home" => go(line, 0),
            "End" => go(line, usize::MAX),
            "ArrowUp" => go((line + lines.len() - 1) % lines.len(), rank),
            "ArrowDown" => go((line + 1) % lines.len(), rank),
            _ => return,
        }
        event.prevent_default();
    }
}
