//! The chart of writes and reads: the median latency by the size of the cluster, with the messages below the axis.

use glassraft_experiments::{Case, Operation};

use crate::model::{Measured, Results};
use crate::texts::experiment;
use crate::words::experiment::{exact_time, operation};

use super::drawing::{Anchor, Area, Drawing, Place, ROW, toned, width_of};
use super::scale::Scale;

/// The room between the plot and the names on its right, in em.
const GAP: f64 = 1.1;

pub(super) fn draw(drawing: &mut Drawing, results: &Results) {
    let top = ROW + 0.8;
    let bottom = drawing.height - 2.0 * ROW - 0.8;
    let medians = results
        .all
        .iter()
        .filter_map(|it| Some(it.summary.median()?.time_us));
    let scale = Scale::linear(medians.max().unwrap_or(0), (bottom - top) / 2.2);
    let names = Operation::ALL
        .map(operation)
        .into_iter()
        .chain([experiment::messages_axis()]);
    let plot = Area {
        left: scale
            .ticks_us
            .iter()
            .map(|us| width_of(&exact_time(*us)))
            .fold(0.0, f64::max)
            + 0.7,
        top,
        right: drawing.width - GAP - names.map(width_of).fold(0.0, f64::max),
        bottom,
    };
    drawing.heading(experiment::latency_axis());
    for tick_us in &scale.ticks_us {
        let (x, y) = plot.at(0.0, scale.share(*tick_us));
        drawing.line("grid-line", &[(x, y), (plot.right, y)]);
        drawing.text(
            "axis-text",
            (x - 0.5, y),
            Anchor::End,
            &exact_time(*tick_us),
        );
    }

    let of = |shown| {
        results
            .all
            .iter()
            .filter(move |it| it.series.case() == Case::Cost(shown))
    };
    let gaps = (of(Operation::Write).count() - 1) as f64;
    let across = |measured: &Measured| f64::from(measured.series.settings().nodes - 1) / gaps;
    let nodes_y = bottom + ROW;
    let messages_y = bottom + 2.0 * ROW;
    drawing.text(
        "axis-text",
        (plot.right + GAP, nodes_y),
        Anchor::Start,
        experiment::nodes_axis(),
    );
    drawing.text(
        "axis-text",
        (plot.right + GAP, messages_y),
        Anchor::Start,
        experiment::messages_axis(),
    );
    for measured in of(Operation::Write).step_by(if plot.width() / gaps < 1.6 { 2 } else { 1 }) {
        let (x, _) = plot.at(across(measured), 0.0);
        drawing.text(
            "line-label",
            (x, nodes_y),
            Anchor::Middle,
            &measured.series.settings().nodes.to_string(),
        );
        if let Some((_, median)) = measured.median() {
            drawing.text(
                "axis-text",
                (x, messages_y),
                Anchor::Middle,
                &median.messages.to_string(),
            );
        }
    }

    let mut ends = Vec::new();
    for (line, shown) in Operation::ALL.into_iter().enumerate() {
        let spot = |measured: &Measured| {
            let median = measured.summary.median()?;
            Some((
                plot.at(across(measured), scale.share(median.time_us)),
                measured.trial(median.trial),
            ))
        };
        let spots: Vec<_> = of(shown).filter_map(spot).collect();
        let places: Vec<Place> = spots.iter().map(|(place, _)| *place).collect();
        drawing.line(&toned("curve", line), &places);
        for place in &places {
            drawing.dot(&toned("solid", line), *place, 0.26);
        }
        ends.extend(places.last().map(|end| (line, *end)));
        drawing.spots.push(spots);
    }
    name_lines(drawing, plot, ends);
}

/// Writes each name beside the end of its line, as far as the others leave room.
fn name_lines(drawing: &mut Drawing, plot: Area, mut ends: Vec<(usize, Place)>) {
    ends.sort_by(|(_, one), (_, other)| one.1.total_cmp(&other.1));
    let mut y = plot.bottom + ROW;
    for (above, (line, end)) in ends.into_iter().enumerate().rev() {
        y = end.1.min(y - ROW).max(plot.top + above as f64 * ROW);
        drawing.line(&toned("pointer", line), &[end, (plot.right + GAP - 0.2, y)]);
        drawing.text(
            &toned("line-label", line),
            (plot.right + GAP, y),
            Anchor::Start,
            operation(Operation::ALL[line]),
        );
    }
}
