//! What an experiment, its settings, its lines and its trials are called.

use glassraft_experiments::{
    Case, Experiment, Kind, Knob, Operation, Published, Series, Settings, Start,
};

use crate::model::{Measured, WatchedTrial};
use crate::texts::numbers::grouped;
use crate::texts::{Phrase, common, experiment, phrase};

use super::amounts::{exact_time, percent, range, time_limit, time_or_range};

/// The question that an experiment answers.
pub fn title(kind: Kind) -> &'static str {
    match kind {
        Kind::Failover => experiment::failover(),
        Kind::WriteCost => experiment::cost(),
        Kind::DataCentres => experiment::centres(),
    }
}

/// What the chart of an experiment shows.
pub fn description(shown: &Experiment) -> String {
    let sentence = match shown.kind() {
        Kind::Failover => experiment::about_failover(),
        Kind::WriteCost => experiment::about_cost(),
        Kind::DataCentres => experiment::about_centres(),
    };
    sentence.to_owned()
}

pub fn knob_name(kind: Kind, knob: Knob) -> &'static str {
    match knob {
        Knob::Timeout => experiment::timeout(),
        Knob::TimeoutExtra => experiment::timeout_extra(),
        Knob::Delay if kind == Kind::DataCentres => experiment::site_delay(),
        Knob::Delay => experiment::delay(),
        Knob::DelayExtra => experiment::delay_extra(),
        Knob::Disk => experiment::disk(),
        Knob::Nodes => experiment::nodes(),
        Knob::Down => experiment::down(),
        Knob::Slow => experiment::slow(),
        Knob::Distance => experiment::distance(),
    }
}

pub fn knob_value(kind: Kind, knob: Knob, line: &Settings) -> String {
    let value = knob.value(line);
    match knob {
        Knob::Nodes | Knob::Down => value.to_string(),
        Knob::Disk => time_or_range(line.disk),
        Knob::Delay if kind == Kind::DataCentres => time_or_range(line.delay),
        Knob::TimeoutExtra | Knob::DelayExtra if value > 0 => {
            experiment::up_to(exact_time(value)).text()
        }
        _ => exact_time(value),
    }
}

fn joined(parts: impl IntoIterator<Item = String>) -> String {
    let join = |items: String, item: String| phrase!(common::ListNext, items, item).text();
    parts.into_iter().reduce(join).unwrap_or_default()
}

/// The settings that all lines share.
pub fn settings(shown: &Experiment) -> String {
    let kind = shown.kind();
    let lines = shown.lines();
    let shared = kind.knobs().iter().filter_map(|knob| {
        let value = knob_value(kind, *knob, &lines[0]);
        let is_shared = lines
            .iter()
            .all(|line| knob_value(kind, *knob, line) == value);
        is_shared.then(|| phrase!(experiment::Labelled, name = knob_name(kind, *knob), value))
    });
    crate::texts::series(shared).text()
}

/// A line of failovers is named by the settings in which the lines differ, or else by its timeouts.
pub fn line_name(shown: &Experiment, index: usize) -> String {
    let lines = shown.lines();
    let own = lines[index];
    let differs = |is_same: &dyn Fn(&Settings) -> bool| !lines.iter().all(is_same);
    let parts = [
        (differs(&|it| it.timeout == own.timeout) || !differs(&|it| *it == own))
            .then(|| range(own.timeout).into()),
        differs(&|it| it.delay == own.delay)
            .then(|| experiment::with_delay(time_or_range(own.delay))),
        differs(&|it| it.disk == own.disk).then(|| experiment::with_disk(time_or_range(own.disk))),
        differs(&|it| it.nodes == own.nodes).then(|| experiment::with_nodes(own.nodes)),
        differs(&|it| it.down == own.down).then(|| experiment::with_down(own.down)),
        differs(&|it| it.start == own.start).then(|| match own.start {
            Start::Together => experiment::equal_logs().into(),
            Start::Paper => experiment::unequal_logs().into(),
        }),
    ];
    joined(parts.iter().flatten().map(Phrase::text))
}

/// What the curve of these failovers does not show.
pub fn line_remark(measured: &Measured) -> Option<String> {
    let summary = &measured.summary;
    if summary.unfinished > 0 && summary.points.is_empty() {
        return Some(experiment::no_leader(time_limit(measured.series.limit_us())).text());
    }
    let share = |count| (count > 0).then(|| percent(count, summary.trials));
    let parts = [
        share(summary.unfinished).map(experiment::share_unfinished),
        share(summary.disturbed).map(experiment::share_needless),
    ];
    Some(joined(parts.iter().flatten().map(Phrase::text))).filter(|remark| !remark.is_empty())
}

/// A figure of the paper.
pub fn published(figure: Published) -> String {
    let (name, us) = match figure {
        Published::Over(us) => return experiment::over(time_limit(us)).text(),
        Published::Median(us) => (experiment::median(), us),
        Published::Mean(us) => (experiment::mean(), us),
        Published::Slowest(us) => (experiment::slowest(), us),
    };
    format!("{name} {}", exact_time(us))
}

pub fn operation(request: Operation) -> &'static str {
    match request {
        Operation::Write => experiment::write(),
        Operation::SlowFollower => experiment::slow_follower(),
        Operation::SlowMajority => experiment::slow_majority(),
        Operation::LinearizableRead => experiment::linearizable_read(),
        Operation::LocalRead => experiment::local_read(),
    }
}

/// The number of sites, and the nodes in each.
pub fn sites(series: &Series) -> String {
    let sizes: Vec<String> = series.site_sizes().iter().map(u8::to_string).collect();
    match sizes.len() {
        1 => experiment::one_site().to_owned(),
        count => phrase!(experiment::Sites, count, sizes = sizes.join("+")).text(),
    }
}

pub fn failure(site: Option<u8>) -> String {
    site.map_or_else(
        || experiment::no_failure().to_owned(),
        |failed| experiment::site_down(failed + 1).text(),
    )
}

fn series_name(shown: &Experiment, index: usize, series: &Series) -> String {
    match series.case() {
        Case::Failover => line_name(shown, index),
        Case::Cost(request) => {
            let nodes = match series.settings().nodes {
                1 => experiment::one_node().into(),
                count => experiment::with_nodes(count),
            };
            joined([operation(request).to_owned(), nodes.text()])
        }
        Case::Sites { failed, .. } => joined([sites(series), failure(failed)]),
    }
}

/// The name of a point's series, and its trial with the exact time.
pub fn point(shown: &Experiment, measured: &Measured, number: u32) -> (String, String) {
    let time_us = measured.measures[number as usize].time_us;
    let time = time_us.map_or_else(|| experiment::unfinished().to_owned(), exact_time);
    (
        series_name(shown, measured.index, &measured.series),
        phrase!(
            experiment::Point,
            number = grouped(u64::from(number) + 1),
            time
        )
        .text(),
    )
}

/// The name of a trial, and what was measured in it.
pub fn trial(watched: &WatchedTrial) -> (String, String) {
    let WatchedTrial {
        id,
        series,
        measure,
        ..
    } = watched;
    let time = measure
        .time_us
        .map_or_else(|| time_limit(series.limit_us()), exact_time);
    let mut result = match (series.case(), measure.time_us) {
        (Case::Failover, Some(_)) => experiment::trial_won(time),
        (Case::Failover, None) => experiment::trial_not_won(time),
        (_, Some(_)) => experiment::trial_answered(time),
        (_, None) => experiment::trial_not_answered(time),
    };
    if measure.needless_elections > 0 {
        result = result.then(experiment::trial_disturbed());
    }
    let name = series_name(&watched.experiment, id.series, series);
    (
        phrase!(
            experiment::Trial,
            number = grouped(u64::from(id.number) + 1),
            name
        )
        .text(),
        result.text(),
    )
}
