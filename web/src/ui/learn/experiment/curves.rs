//! The chart of failovers, as in Figure 16: the share of trials that have a new leader after each time.

use glassraft_base::Micros;
use glassraft_experiments::Published;

use crate::model::{Measured, Results};
use crate::texts::{duration, experiment, phrase};
use crate::words::experiment::{line_name, line_remark, percent, published};

use super::drawing::{Anchor, Area, Drawing, Place, ROW, distance, toned, width_of};
use super::labels::Labels;
use super::scale::Scale;

/// The width, in em, below which the numbers of the paper's figures would cover the curves.
const NARROW: f64 = 36.0;

struct Axes {
    plot: Area,
    scale: Scale,
}

impl Axes {
    fn at(&self, time_us: Micros, share: f64) -> Place {
        self.plot.at(self.scale.share(time_us), share)
    }
}

/// The time and the share at which a figure of the paper is marked. One that has no share stands on the axis.
fn mark_of(figure: Published) -> (Micros, f64) {
    match figure {
        Published::Median(us) => (us, 0.5),
        Published::Slowest(us) => (us, 1.0),
        Published::Mean(us) | Published::Over(us) => (us, 0.0),
    }
}

pub(super) fn draw(drawing: &mut Drawing, results: &Results) {
    let axes = draw_axes(drawing, results);
    let mut labels = Labels::within(axes.plot);
    for measured in &results.all {
        labels.avoid(&draw_curve(drawing, &axes, measured));
    }
    let mut marks = Vec::new();
    for measured in &results.all {
        for figure in measured.series.published() {
            let (time_us, share) = mark_of(*figure);
            let (x, y) = axes.at(time_us, share);
            let diamond = [
                (x - 0.4, y),
                (x, y - 0.4),
                (x + 0.4, y),
                (x, y + 0.4),
                (x - 0.4, y),
            ];
            drawing.line(&toned("published", measured.index), &diamond);
            labels.avoid(&diamond);
            marks.push((measured.index, (x, y), published(*figure)));
        }
    }
    let caveat = experiment::fitted();
    let has_room = width_of(experiment::share_axis()) + width_of(caveat) + 1.0 < drawing.width;
    // Until the last trial, this corner shows the progress.
    if !marks.is_empty() && has_room && results.is_complete() {
        drawing.text(
            "axis-text",
            (drawing.width - 0.2, ROW / 2.0),
            Anchor::End,
            caveat,
        );
    }
    name_curves(drawing, &mut labels, results);
    for (line, place, value) in marks {
        let name = experiment::paper();
        let texts = [
            phrase!(experiment::Labelled, name, value).text(),
            name.to_owned(),
        ];
        let fitting = &texts[usize::from(drawing.width < NARROW)..];
        labels.add(drawing, &toned("paper-label", line), place, fitting);
    }
}

fn draw_axes(drawing: &mut Drawing, results: &Results) -> Axes {
    let plot = Area {
        left: width_of(&percent(1, 1)) + 0.7,
        top: ROW + 0.8,
        right: drawing.width - 2.2,
        bottom: drawing.height - 2.0 * ROW - 0.7,
    };
    let times = results.all.iter().flat_map(|measured| {
        let points = &measured.summary.points;
        let ends = [points.first(), points.last()]
            .into_iter()
            .flatten()
            .map(|point| point.time_us);
        ends.chain(
            measured
                .series
                .published()
                .iter()
                .map(|figure| mark_of(*figure).0),
        )
    });
    let longest_us = times
        .clone()
        .max()
        .unwrap_or(results.all[0].series.limit_us());
    let scale = Scale::spanning(times.min().unwrap_or(0), longest_us, plot.width() / 4.6);
    drawing.heading(experiment::share_axis());
    for quarter in 0..=4 {
        let (x, y) = plot.at(0.0, f64::from(quarter) / 4.0);
        drawing.line("grid-line", &[(x, y), (plot.right, y)]);
        drawing.text("axis-text", (x - 0.5, y), Anchor::End, &percent(quarter, 4));
    }
    for tick_us in &scale.ticks_us {
        let (x, y) = plot.at(scale.share(*tick_us), 0.0);
        drawing.line("grid-line", &[(x, plot.top), (x, y + 0.4)]);
        let time = if *tick_us == 0 {
            "0".to_owned()
        } else {
            duration(*tick_us)
        };
        drawing.text("axis-text", (x, y + 1.35), Anchor::Middle, &time);
    }
    let title = if scale.is_logarithmic() {
        experiment::log_time_axis()
    } else {
        experiment::time_axis()
    };
    drawing.text(
        "axis-text",
        (drawing.width / 2.0, drawing.height - ROW / 2.0),
        Anchor::Middle,
        title,
    );
    Axes { plot, scale }
}

/// Draws a staircase with a step for each trial, and returns its corners. Unfinished trials keep it below 100 %, and
/// lie along the level part at its end.
fn draw_curve(drawing: &mut Drawing, axes: &Axes, measured: &Measured) -> Vec<Place> {
    let summary = &measured.summary;
    let mut spots = Vec::new();
    let mut corners = Vec::new();
    let mut last = axes.at(summary.points.first().map_or(0, |point| point.time_us), 0.0);
    corners.push(last);
    for (rank, point) in (1_u32..).zip(&summary.points) {
        let place = axes.at(point.time_us, f64::from(rank) / f64::from(summary.trials));
        spots.push((place, measured.trial(point.trial)));
        // Steps too small to see would only slow the app down and blur the dashes.
        if distance(last, place) > 0.3 {
            corners.extend([last, (place.0, last.1), place]);
        } else if corners
            .last()
            .is_some_and(|drawn| distance(*drawn, place) > 0.15)
        {
            corners.push(place);
        }
        last = place;
    }
    corners.push(last);
    let (end, _) = axes.at(measured.series.limit_us(), 0.0);
    let unfinished = (0..)
        .zip(&measured.measures)
        .filter(|(_, measure)| measure.time_us.is_none());
    for (rank, (number, _)) in (1_u32..).zip(unfinished) {
        let x = last.0 + (end - last.0) * f64::from(rank) / f64::from(summary.unfinished);
        spots.push(((x, last.1), measured.trial(number)));
    }
    corners.extend(summary.first_unfinished.map(|_| (end, last.1)));
    drawing.line(&toned("curve", measured.index), &corners);
    drawing.spots.push(spots);
    corners
}

/// Labels the curves. A faster curve gets its label further up, where it has room on its right.
fn name_curves(drawing: &mut Drawing, labels: &mut Labels, results: &Results) {
    let mut ordered: Vec<&Measured> = results.all.iter().collect();
    ordered.sort_by_key(|it| {
        it.summary
            .quantile(750)
            .map_or(Micros::MAX, |point| point.time_us)
    });
    for (rank, measured) in ordered.into_iter().enumerate() {
        let line = measured.index;
        let spots = &drawing.spots[measured.index];
        let along = if measured.summary.points.is_empty() {
            60
        } else {
            80 - 11 * rank
        };
        let Some(&(place, _)) = spots.get(spots.len() * along / 100) else {
            continue;
        };
        let remark = line_remark(measured);
        let names = [
            line_name(&results.experiment, line),
            experiment::line(line + 1).text(),
        ];
        let texts = names.into_iter().flat_map(|name| {
            let whole = remark
                .as_ref()
                .map(|value| phrase!(experiment::Labelled, name = &name, value).text());
            whole.into_iter().chain([name])
        });
        drawing.dot(&toned("solid", line), place, 0.26);
        labels.add(
            drawing,
            &toned("line-label", line),
            place,
            &texts.collect::<Vec<_>>(),
        );
    }
}
