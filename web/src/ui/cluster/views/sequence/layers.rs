//! The layers of the diagram that change only with a new drawing, from the bottom to the top.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_component::component;
use glassraft_explanation::sequence::Party;
use glassraft_run::NodeState;
use yew::prelude::*;

use crate::texts::duration;
use crate::ui::cluster::entry_texts::EntryId;
use crate::ui::cluster::views::appearance::term_class;
use crate::ui::cluster::views::geometry::Point;
use crate::ui::shared::widgets::{PtrEq, px};
use crate::words;

use super::arrows::{ArrowFigure, Told, Usable};
use super::figures::{BAND_LETTERS, Band, Drawing, PhaseBand, Sign, SignKind, Stretch, chip_width};
use super::layout::Layout;

#[derive(PartialEq, Properties)]
pub(super) struct LayerProps {
    pub(super) drawing: PtrEq<Drawing>,
    pub(super) layout: Rc<Layout>,
}

/// The waits and the parts of lanes that have ended.
#[component]
pub(super) fn Ground(LayerProps { drawing, layout }: &LayerProps) -> Html {
    let bands = drawing.bands.iter();
    let ended = bands.filter_map(|each| Some(band(each, each.ended?.1, layout)));
    html! {
        <g aria-hidden="true">
            <g>{ for ended }</g>
            <g>{ for drawing.stretches.iter().map(|part| stretch(part, part.x.end, layout)) }</g>
        </g>
    }
}

pub(super) fn phase(band: &PhaseBand, layout: &Layout) -> Html {
    let gap = layout.em * 0.1;
    html! {
        <g class={classes!("phase-band", band.is_present.then_some("present"))} data-stage={format!("{:?}", band.stage)}
            data-since={band.since.to_string()}>
            <rect x={px(band.x.start + gap)} y="1" width={px((band.x.end - band.x.start - 2.0 * gap).max(0.0))}
                height={px(layout.bottom - 1.0)} rx={px(layout.em * 0.5)} />
        </g>
    }
}

pub(super) fn band(band: &Band, waited: Micros, layout: &Layout) -> Html {
    let until = band.ended.map(|(event, _)| event.to_string());
    html! {
        <g class="band" key={band.since} data-since={band.since.to_string()} data-until={until}>
            <rect x={px(band.x.start)} y={px(layout.top())} width={px(band.x.end - band.x.start)}
                height={px(layout.bottom - layout.top())} rx={px(layout.em * 0.4)} />
            if let Some((at, font)) = band.label {
                <text x={px(at.x)} y={px(at.y)} dy="0.36em" font-size={px(font)}>{ duration(waited) }</text>
            }
        </g>
    }
}

/// A part of a lane up to a place.
pub(super) fn stretch(part: &Stretch, end: f64, layout: &Layout) -> Html {
    let colour = (part.term > 0).then(|| term_class(part.term));
    let class = match part.state {
        None => classes!("lane", "guest"),
        Some(NodeState::Up(role)) => classes!("lane", role.name(), colour),
        Some(NodeState::Paused(role)) => classes!("lane", role.name(), "paused", colour),
        Some(NodeState::Down) => classes!("lane", "down"),
        Some(NodeState::Removed) => classes!("lane", "removed"),
    };
    let is_thick = matches!(part.state, Some(NodeState::Up(_) | NodeState::Paused(_)));
    let width = if is_thick {
        layout.thickness()
    } else {
        layout.em * 0.12
    };
    let node = match part.party {
        Party::Node(node) => Some(node.number().to_string()),
        _ => None,
    };
    let d = format!(
        "M{:.1} {:.1}H{:.1}",
        part.x.start,
        part.y,
        end.max(part.x.start)
    );
    html! {
        <path key={format!("{:?} {}", part.party, part.since)} {class} {d} stroke-width={px(width)}
            data-node={node} data-since={part.since.to_string()} />
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct EventsProps {
    pub(super) drawing: PtrEq<Drawing>,
    pub(super) em: f64,
    pub(super) usable: Option<Usable>,
    pub(super) selected: Option<u64>,
}

/// The arrows that have ended, and between them the other events, in the order in which a screen reader tells them.
#[component]
pub(super) fn Events(props: &EventsProps) -> Html {
    let EventsProps {
        drawing,
        em,
        usable,
        selected,
    } = props;
    let arrows = drawing.lines.iter().map(|line| {
        let is_selected = *selected == Some(line.sent);
        let arrow = html! { <ArrowFigure key={line.sent} line={*line} {em} usable={usable.clone()} {is_selected} /> };
        (line.sent, arrow)
    });
    let others = drawing.told.iter().filter_map(|&(event, at)| {
        let is_selected = *selected == Some(event);
        let told =
            html! { <Told key={event} {event} {at} {em} usable={usable.clone()?} {is_selected} /> };
        Some((event, told))
    });
    let mut all: Vec<(u64, Html)> = arrows.chain(others).collect();
    all.sort_by_key(|(event, _)| *event);
    all.into_iter().map(|(_, figure)| figure).collect()
}

#[derive(PartialEq, Properties)]
pub(super) struct SignsProps {
    pub(super) drawing: PtrEq<Drawing>,
    pub(super) layout: Rc<Layout>,
    /// From this event on, the signs are pale because they come after the shown moment.
    pub(super) ahead: u64,
    pub(super) on_entry: Option<Callback<EntryId>>,
}

/// The chips, bars and labels, and the ring of the current step.
#[component]
pub(super) fn Signs(props: &SignsProps) -> Html {
    let SignsProps {
        drawing, layout, ..
    } = props;
    let pale = |event: u64| (event >= props.ahead).then_some("ahead");
    let signs = drawing.signs.iter().map(|each| {
        html! { <g key={each.event} class={pale(each.event)} data-event={each.event.to_string()}>{ sign(each, layout) }</g> }
    });
    let labels = drawing
        .labels
        .iter()
        .map(|label| label.draw(layout, label.event >= props.ahead, props.on_entry.as_ref()));
    let titles = drawing.phases.iter().filter_map(|band| {
        let Point { x, y } = band.title?;
        let class = classes!("phase-title", band.is_present.then_some("present"));
        let font = px(layout.font(BAND_LETTERS));
        Some(html! { <text {class} x={px(x)} y={px(y)} dy="0.36em" font-size={font}>{ words::phases::title(band.stage) }</text> })
    });
    html! {
        <g class="signs" aria-hidden="true">
            if let Some(ring) = drawing.ring {
                <circle class="step-ring" cx={px(ring.x)} cy={px(ring.y)} r={px(layout.chip() * 0.72)} />
            }
            <g>{ for titles }</g>
            <g>{ for signs }</g>
            <g>{ for labels }</g>
        </g>
    }
}

fn sign(sign: &Sign, layout: &Layout) -> Html {
    let Point { x, y } = sign.at;
    match sign.kind {
        SignKind::Term(term) => chip(term, sign.at, layout.chip(), layout.least),
        SignKind::Crash => {
            let d = format!(
                "M{x:.1} {:.1}v{:.1}",
                y - layout.chip() * 0.55,
                layout.chip() * 1.1
            );
            html! { <path class="crash" {d} /> }
        }
        SignKind::Dot { is_failure } => html! {
            <circle class={classes!("exchange", is_failure.then_some("fails"))} cx={px(x)} cy={px(y)} r={px(layout.em * 0.26)} />
        },
        SignKind::Network { is_cut } => {
            let d = format!(
                "M{x:.1} {:.1}V{:.1}",
                layout.top(),
                layout.bottom - layout.em * 0.8
            );
            html! { <path class={classes!("network-change", is_cut.then_some("fails"))} {d} /> }
        }
    }
}

/// The chip of a term, in the colour of its entries.
pub(super) fn chip(term: u64, at: Point, height: f64, least_font: f64) -> Html {
    let width = chip_width(term, height);
    let text = term.to_string();
    let font = (height * 0.68).max(least_font) * (2.0 / text.len() as f64).min(1.0);
    html! {
        <g class={classes!("term-chip", term_class(term))}>
            <rect class="box" x={px(at.x - width / 2.0)} y={px(at.y - height / 2.0)} width={px(width)} height={px(height)}
                rx={px(height * 0.2)} />
            <text x={px(at.x)} y={px(at.y)} dy="0.36em" font-size={px(font)}>{ text }</text>
        </g>
    }
}
