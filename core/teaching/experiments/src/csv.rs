//! The measures as CSV, with one row for each trial. No field needs quotation marks.

use crate::series::{Case, Series};
use crate::settings::Kind;
use crate::span::ms;
use crate::summary::Measure;

/// The first line of the file.
#[must_use]
pub fn csv_header(kind: Kind) -> String {
    let settings: Vec<&str> = kind.parameters().iter().map(|it| it.name()).collect();
    let (case, elections) = match kind {
        Kind::Failover => ("", ",split_vote,needless_elections"),
        Kind::WriteCost => ("operation,nodes,", ""),
        Kind::DataCentres => ("sites,failed_site,survivors,", ""),
    };
    format!(
        "{case}{},trial,finished,time_ms,messages{elections}\n",
        settings.join(",")
    )
}

/// The lines for one series. Trials and sites count from 1, and an unfinished trial has no time.
#[must_use]
pub fn csv_rows(series: &Series, measures: &[Measure]) -> String {
    let mut fields = match series.case() {
        Case::Failover => Vec::new(),
        Case::Cost(operation) => vec![
            operation.name().to_owned(),
            series.settings().nodes.to_string(),
        ],
        Case::Sites { sites, failed } => vec![
            sites.to_string(),
            failed
                .map(|site| (site + 1).to_string())
                .unwrap_or_default(),
            series.survivors().to_string(),
        ],
    };
    let parameters = series.case().kind().parameters();
    fields.extend(parameters.iter().map(|it| it.text(series.settings())));
    let shared = fields.join(",");
    let mut rows = String::new();
    for (trial, measure) in (1_u32..).zip(measures) {
        let time = measure.time_us.map(ms).unwrap_or_default();
        rows += &format!(
            "{shared},{trial},{},{time},{}",
            measure.time_us.is_some(),
            measure.messages
        );
        if series.case() == Case::Failover {
            rows += &format!(",{},{}", measure.is_split_vote, measure.needless_elections);
        }
        rows.push('\n');
    }
    rows
}
