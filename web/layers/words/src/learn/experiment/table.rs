//! The numbers of a chart as a table.

use glassraft_experiments::{Case, Kind, Operation, Point};

use crate::model::{Measured, Results, TrialId};
use crate::texts::numbers::grouped;
use crate::texts::{self, experiment, phrase};

use super::amounts::{percent, rounded_time, time_limit};
use super::labels::{failure, line_name, operation, published, sites};

pub struct Table {
    /// The headers of the columns. The first stands above the names of the rows.
    pub columns: Vec<String>,
    pub rows: Vec<(String, Vec<Cell>)>,
    /// How to read the table.
    pub legend: &'static str,
}

#[derive(Clone, Default)]
pub struct Cell {
    pub text: String,
    /// The trial that has this value, or an example of what is counted.
    pub trial: Option<TrialId>,
    pub remarks: Vec<String>,
}

pub fn table(results: &Results) -> Table {
    match results.experiment.kind() {
        Kind::Failover => failovers(results),
        Kind::WriteCost => costs(results),
        Kind::DataCentres => centres(results),
    }
}

fn cell(measured: &Measured, text: String, number: Option<u32>) -> Cell {
    if measured.measures.is_empty() {
        return Cell::default();
    }
    Cell {
        text,
        trial: number.map(|it| measured.trial(it)),
        remarks: Vec::new(),
    }
}

/// The trial of some rank, which is an unfinished one if it has no point.
fn ranked(measured: &Measured, point: Option<Point>) -> Cell {
    let limit = || experiment::over(time_limit(measured.series.limit_us())).text();
    match point {
        Some(Point { time_us, trial }) => cell(measured, rounded_time(time_us), Some(trial)),
        None => cell(measured, limit(), measured.summary.first_unfinished),
    }
}

fn unfinished(measured: &Measured) -> String {
    let [part, all] =
        [measured.summary.unfinished, measured.summary.trials].map(|count| grouped(count.into()));
    phrase!(experiment::PartOf, part, all).text()
}

/// The cell with the mean. With unfinished trials, the mean of the others is only a lower bound.
fn mean(measured: &Measured) -> Cell {
    let limit = || time_limit(measured.series.limit_us());
    let time = measured.summary.mean_us().map_or_else(limit, rounded_time);
    let text = if measured.summary.unfinished > 0 {
        experiment::over(time).text()
    } else {
        time
    };
    cell(measured, text, None)
}

fn failovers(results: &Results) -> Table {
    let has_needless = results.all.iter().any(|it| it.summary.disturbed > 0);
    let has_paper = results
        .all
        .iter()
        .any(|it| !it.series.published().is_empty());
    let mut columns = vec![
        experiment::settings(),
        experiment::split_votes(),
        experiment::median(),
        experiment::mean(),
        experiment::slowest(),
        experiment::unfinished(),
    ];
    columns.extend(has_needless.then(experiment::needless));
    columns.extend(has_paper.then(experiment::paper));
    let row = |measured: &Measured| {
        let summary = &measured.summary;
        let share = |count, example| cell(measured, percent(count, summary.trials), example);
        let mut cells = vec![
            share(summary.split_votes, summary.first_split_vote),
            ranked(measured, summary.median()),
            mean(measured),
            ranked(measured, summary.slowest()),
            cell(measured, unfinished(measured), summary.first_unfinished),
        ];
        cells.extend(has_needless.then(|| share(summary.disturbed, summary.first_disturbed)));
        let figures = measured.series.published().iter().copied().map(published);
        cells.extend(has_paper.then(|| cell(measured, texts::series(figures).text(), None)));
        (line_name(&results.experiment, measured.index), cells)
    };
    Table {
        columns: columns.into_iter().map(str::to_owned).collect(),
        rows: results.all.iter().map(row).collect(),
        legend: if has_needless {
            experiment::needless_legend()
        } else {
            experiment::failover_legend()
        },
    }
}

fn request(measured: &Measured, remark: Option<String>) -> Cell {
    let mut median = ranked(measured, measured.summary.median());
    median.remarks.extend(remark);
    if measured.summary.unfinished > 0 {
        median
            .remarks
            .push(experiment::share_unfinished(unfinished(measured)).text());
    }
    if !measured.series.has_majority() {
        median.text = experiment::no_majority().to_owned();
    }
    median
}

fn costs(results: &Results) -> Table {
    let nodes = |measured: &Measured| measured.series.settings().nodes;
    let sizes = 1..=results.all.iter().map(nodes).max().unwrap_or(1);
    let row = |shown: Operation| {
        let cells = sizes.clone().map(|size| {
            let measured = results
                .all
                .iter()
                .find(|it| it.series.case() == Case::Cost(shown) && nodes(it) == size)?;
            Some(request(
                measured,
                measured
                    .median()
                    .map(|(_, it)| format!("({})", it.messages)),
            ))
        });
        (
            operation(shown).to_owned(),
            cells.map(Option::unwrap_or_default).collect(),
        )
    };
    Table {
        rows: Operation::ALL.map(row).into(),
        columns: [experiment::nodes().to_owned()]
            .into_iter()
            .chain(sizes.map(|size| size.to_string()))
            .collect(),
        legend: experiment::cost_legend(),
    }
}

fn centres(results: &Results) -> Table {
    let layouts = || {
        results
            .all
            .chunk_by(|one, next| one.series.site_sizes() == next.series.site_sizes())
    };
    let failures: Vec<_> = [None]
        .into_iter()
        .chain((0..).map(Some).take(layouts().count()))
        .map(failure)
        .collect();
    let row = |layout: &[Measured]| {
        let outcome = |measured: &Measured| {
            let part = measured.series.survivors();
            let all = measured.series.settings().nodes;
            request(
                measured,
                Some(phrase!(experiment::NodesUp, part, all).text()),
            )
        };
        let mut cells: Vec<Cell> = layout.iter().map(outcome).collect();
        cells.resize(failures.len(), Cell::default());
        (sites(&layout[0].series), cells)
    };
    Table {
        rows: layouts().map(row).collect(),
        columns: [experiment::nodes().to_owned()]
            .into_iter()
            .chain(failures)
            .collect(),
        legend: experiment::centres_legend(),
    }
}
