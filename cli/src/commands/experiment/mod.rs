//! `glassraft experiment`: measures many failovers or writes.

mod json;
mod options;
mod report;
mod threads;

use std::process::ExitCode;

use clap::ArgMatches;
use glassraft_experiments::{Kind, Preset, Summary, csv_header, csv_rows};
use glassraft_share::link;

use crate::arguments::{BaseUrl, is_strict};
use crate::list_option::{self, Item};
use crate::output::Output;
use crate::status::Status;
pub(crate) use options::command;
use options::{Format, Options};
use threads::Driver;

/// Runs the trials, and prints their results. It keeps the measures of only one series at a time.
///
/// # Errors
/// The experiment is unknown, or a setting is invalid.
pub(crate) fn experiment(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    if matches.get_flag("list") {
        return list_option::print(&items(), matches);
    }
    let base = BaseUrl::read(matches);
    let mut has_unfinished = false;
    let options = Options::read(matches)?;
    let experiment = &options.experiment;
    let all = options.experiment.series();
    let mut driver = Driver::new(all.len(), experiment.trials(), options.jobs);
    let summaries = all
        .iter()
        .map(|series| (series, Summary::of(&driver.measure(series))))
        .inspect(|(_, summary)| has_unfinished |= summary.unfinished > 0);
    let mut output = Output::new();
    match (options.link, options.format) {
        (Some(trial), _) => {
            for series in &all {
                writeln!(
                    output,
                    "{}",
                    base.or_bare(&link::encode(series.open(trial).run.recording())?)
                );
            }
        }
        (None, Format::Text) => {
            let text = report::report(experiment, summaries, &base);
            driver.progress.clear();
            write!(output, "{text}");
        }
        (None, Format::Json) => {
            let document = json::json(experiment, summaries);
            driver.progress.clear();
            writeln!(output, "{document:#}");
        }
        (None, Format::Csv) => {
            write!(output, "{}", csv_header(experiment.kind()));
            for series in &all {
                let measures = driver.measure(series);
                has_unfinished |= measures.iter().any(|it| it.time_us.is_none());
                driver.progress.clear();
                write!(output, "{}", csv_rows(series, &measures));
                if !output.flush()? {
                    break;
                }
            }
        }
    }
    output.flush()?;
    Ok(Status::Failed
        .when(has_unfinished && is_strict(matches))
        .into())
}

fn items() -> Vec<Item> {
    let kinds = Kind::ALL.map(|kind| (kind.name(), report::heading(kind)));
    let presets = Preset::ALL.map(|preset| {
        let title = match preset {
            Preset::Figure16Top => "The paper's failovers with more and more randomness",
            Preset::Figure16Bottom => "The paper's failovers with longer and longer timeouts",
        };
        (preset.name(), title)
    });
    let item = |(name, title): (&str, &str)| Item {
        name: name.to_owned(),
        kind: "experiment",
        title: title.to_owned(),
    };
    kinds.into_iter().chain(presets).map(item).collect()
}
