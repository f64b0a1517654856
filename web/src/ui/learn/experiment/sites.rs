//! The chart of data centres: for each layout and failure, the nodes that are left and a bar for the latency of a write.

use glassraft_experiments::{Case, Series};

use crate::model::{Measured, Results};
use crate::texts::{experiment, phrase};
use crate::words::experiment::{failure, rounded_time, sites};

use super::drawing::{Anchor, Area, Drawing, Place, ROW, toned, width_of};

/// The width, in em, below which only the pictures tell the layouts apart.
const WIDE: f64 = 42.0;

fn failed_site(series: &Series) -> Option<u8> {
    match series.case() {
        Case::Sites { failed, .. } => failed,
        Case::Failover | Case::Cost(_) => None,
    }
}

pub(super) fn draw(drawing: &mut Drawing, results: &Results) {
    let widest = |text: &dyn Fn(&Measured) -> String| {
        results
            .all
            .iter()
            .map(|it| width_of(&text(it)))
            .fold(0.0, f64::max)
            + 0.6
    };
    let time_us =
        |measured: &Measured| measured.summary.median().map_or(0, |median| median.time_us);
    let is_wide = drawing.width >= WIDE;
    let (picture_x, pitch) = if is_wide {
        (widest(&|it| sites(&it.series)), 0.9)
    } else {
        (0.2, 0.58)
    };
    let failure_x = picture_x + pitch * (f64::from(results.experiment.lines()[0].nodes) + 2.6);
    let bar_x = failure_x + widest(&|it| failure(failed_site(&it.series)));
    let room = drawing.width - bar_x - widest(&|it| rounded_time(time_us(it)));
    let longest_us = results.all.iter().map(time_us).fold(1, u64::max);
    let row = (drawing.height - ROW - 0.3) / results.all.len() as f64;

    drawing.heading(experiment::write_axis());
    for measured in &results.all {
        let series = &measured.series;
        let y = ROW + 0.2 + (measured.index as f64 + 0.5) * row;
        let line = series.site_sizes().len() - 1;
        let failed = failed_site(series);
        if failed.is_none() {
            drawing.line(
                "grid-line",
                &[(0.0, y - row / 2.0), (drawing.width, y - row / 2.0)],
            );
            if is_wide {
                drawing.text(
                    &toned("line-label", line),
                    (0.2, y),
                    Anchor::Start,
                    &sites(series),
                );
            }
        }
        draw_nodes(drawing, series, (picture_x, y), pitch);
        drawing.text("axis-text", (failure_x, y), Anchor::Start, &failure(failed));
        let Some((trial, median)) = measured.median() else {
            continue;
        };
        let right = bar_x + room * time_us(measured) as f64 / longest_us as f64;
        if let Some(latency_us) = median.time_us {
            let half = (0.32 * row).min(0.8);
            drawing.block(
                &toned("solid", line),
                Area {
                    left: bar_x,
                    top: y - half,
                    right,
                    bottom: y + half,
                },
            );
            drawing.text(
                "line-label",
                (right + 0.4, y),
                Anchor::Start,
                &rounded_time(latency_us),
            );
        } else {
            drawing.text(
                "line-label lost",
                (right, y),
                Anchor::Start,
                &why_unfinished(series, drawing.width - right),
            );
        }
        drawing.spots.push(vec![((right, y), trial)]);
    }
}

fn why_unfinished(series: &Series, room: f64) -> String {
    let name = if series.has_majority() {
        experiment::unfinished()
    } else {
        experiment::no_majority()
    };
    let value = phrase!(
        experiment::NodesUp,
        part = series.survivors(),
        all = series.settings().nodes
    );
    let whole = phrase!(experiment::Labelled, name, value).text();
    if width_of(&whole) <= room {
        whole
    } else {
        name.to_owned()
    }
}

/// A box for each site with a dot for each node. The failed site is struck through.
fn draw_nodes(drawing: &mut Drawing, series: &Series, (mut left, y): Place, pitch: f64) {
    for (site, nodes) in (0..).zip(series.site_sizes()) {
        let right = left + pitch * (f64::from(nodes) + 0.4);
        let area = Area {
            left,
            top: y - 0.55,
            right,
            bottom: y + 0.55,
        };
        let has_failed = failed_site(series) == Some(site);
        drawing.block(
            if has_failed {
                "outline lost"
            } else {
                "outline"
            },
            area,
        );
        for node in 0..nodes {
            let class = if has_failed { "outline lost" } else { "solid" };
            drawing.dot(
                class,
                (left + pitch * (f64::from(node) + 0.7), y),
                0.32 * pitch,
            );
        }
        if has_failed {
            drawing.line("outline lost", &[area.at(0.0, 0.0), area.at(1.0, 1.0)]);
        }
        left = right + 0.35 * pitch;
    }
}
