//! The statistics of an experiment as a table.

use std::collections::BTreeSet;

use glassraft_base::text::{Align, columns};
use glassraft_experiments::{
    Case, Experiment, Kind, MAX_CHART_TRIALS, Parameter, Point, Published, Series, Start, Summary,
    ms,
};

use crate::arguments::BaseUrl;
use crate::output::wrapped;

const SHORT_LOGS: &str =
    "The split votes include first terms whose only candidate has too short a log to win.\n";
const FITTED: &str = "Our delays are shorter than the paper's and fitted to its median, so the agreement confirms nothing.\n";

/// The cells of a row, each with the heading of its column.
type Row = Vec<(&'static str, String)>;

pub(super) fn report<'a>(
    experiment: &Experiment,
    summaries: impl Iterator<Item = (&'a Series, Summary)>,
    base: &BaseUrl,
) -> String {
    let lines = experiment.lines();
    let is_shared = |it: &Parameter| lines.iter().all(|line| it.text(line) == it.text(&lines[0]));
    let (shared, varied): (Vec<_>, Vec<_>) = experiment
        .kind()
        .parameters()
        .iter()
        .copied()
        .partition(is_shared);
    let mut rows = Vec::new();
    let mut limits_us = BTreeSet::new();
    let mut cites_paper = false;
    for (series, summary) in summaries {
        cites_paper |= !series.published().is_empty();
        let labels = varied
            .iter()
            .map(|it| (it.name(), it.text(series.settings())));
        rows.push(labels.chain(row(series, &summary)).collect());
        limits_us.extend((summary.unfinished > 0).then(|| series.limit_us()));
    }
    let mut settings = Vec::from_iter(
        shared
            .iter()
            .map(|it| format!("{} {}", it.name(), it.text(&lines[0]))),
    );
    settings.push(format!(
        "trials {}, seed {}",
        experiment.trials(),
        experiment.seed()
    ));
    let mut text = format!(
        "{}\n{}\n\n{}\n",
        heading(experiment.kind()),
        settings.join(", "),
        table(&rows)
    );
    if !limits_us.is_empty() {
        let limits = Vec::from_iter(limits_us.into_iter().map(ms)).join(" or ");
        let remark = format!(
            "An unfinished trial had no result within {limits} ms. It ranks as slower than all others, and the mean covers only the finished ones."
        );
        text += &wrapped("", &remark);
    }
    if lines.iter().any(|line| line.start == Start::Paper) {
        text += SHORT_LOGS;
    }
    if cites_paper {
        text += FITTED;
    }
    text += "Networks and disks are modelled, but processors are not.\n";
    if experiment.trials() <= MAX_CHART_TRIALS {
        text += &format!(
            "The app draws the chart at {}\n",
            base.or_hash(&experiment.to_fragment())
        );
    }
    text
}

pub(super) fn heading(kind: Kind) -> &'static str {
    match kind {
        Kind::Failover => "Milliseconds from the leader's crash until there is a new leader",
        Kind::WriteCost => "Milliseconds until a client beside the leader has its response",
        Kind::DataCentres => {
            "Milliseconds for a write at the leader, after any failure and election"
        }
    }
}

fn row(series: &Series, summary: &Summary) -> Row {
    let time = |time_us: Option<u64>| {
        time_us.map_or("-".to_owned(), |us| format!("{:.1}", us as f64 / 1_000.0))
    };
    let ranked = |point: Option<Point>| time(point.map(|it| it.time_us));
    let percent = |rate: f64| format!("{:.1} %", 100.0 * rate);
    let mut cells = match series.case() {
        Case::Failover => vec![
            ("split votes", percent(summary.split_vote_rate())),
            (
                "needless elections",
                percent(summary.needless_election_rate()),
            ),
        ],
        Case::Cost(operation) => vec![
            ("operation", operation.name().to_owned()),
            ("nodes", series.settings().nodes.to_string()),
            ("messages", format!("{:.1}", summary.mean_messages())),
        ],
        Case::Sites { failed, .. } => vec![
            (
                "sites",
                Vec::from_iter(series.site_sizes().iter().map(u8::to_string)).join("+"),
            ),
            (
                "failed site",
                failed.map_or("none".to_owned(), |site| (site + 1).to_string()),
            ),
            ("nodes left", series.survivors().to_string()),
            (
                "majority",
                if series.has_majority() { "yes" } else { "no" }.to_owned(),
            ),
        ],
    };
    cells.extend([
        ("median", ranked(summary.median())),
        ("mean", time(summary.mean_us())),
        ("slowest", ranked(summary.slowest())),
        ("unfinished", summary.unfinished.to_string()),
        (
            "the paper",
            Vec::from_iter(series.published().iter().copied().map(published)).join(", "),
        ),
    ]);
    cells
}

fn published(figure: Published) -> String {
    match figure {
        Published::Median(us) => format!("median {}", ms(us)),
        Published::Mean(us) => format!("mean {}", ms(us)),
        Published::Slowest(us) => format!("slowest {}", ms(us)),
        Published::Over(us) => format!("over {}", ms(us)),
    }
}

/// Aligns rows that have the same columns, and omits the empty columns.
fn table(rows: &[Row]) -> String {
    let mut cells = vec![Vec::new(); rows.len() + 1];
    for (column, (title, _)) in rows.first().into_iter().flatten().enumerate() {
        let values = || rows.iter().map(|row| row[column].1.as_str());
        if values().any(|value| !value.is_empty()) {
            for (line, cell) in cells.iter_mut().zip([*title].into_iter().chain(values())) {
                line.push(cell.to_owned());
            }
        }
    }
    columns(&cells, Align::Right).join("\n") + "\n"
}
