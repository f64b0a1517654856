//! The statistics of an experiment as JSON. Trials and sites count from 1.

use glassraft_experiments::{Case, Experiment, Point, Published, Series, Span, Summary};
use serde_json::{Value, json};

/// The statistics as JSON. The figures of a single series are at the top level, and several are listed under `series`.
pub(super) fn json<'a>(
    experiment: &Experiment,
    summaries: impl Iterator<Item = (&'a Series, Summary)>,
) -> Value {
    let mut rows: Vec<Value> = summaries
        .map(|(series, summary)| row(series, &summary))
        .collect();
    let general = json!({
        "experiment": experiment.kind().name(),
        "trials": experiment.trials(),
        "seed": experiment.seed(),
    });
    let results = if rows.len() == 1 {
        rows.remove(0)
    } else {
        json!({ "series": rows })
    };
    merged([general, results])
}

fn row(series: &Series, summary: &Summary) -> Value {
    let settings = series.settings();
    let time = |point: Option<Point>| point.map(|it| ms(it.time_us));
    let trial = |point: Option<Point>| point.map(|it| it.trial + 1);
    let cluster = json!({
        "nodes": settings.nodes,
        "delay_ms": ends(settings.delay),
        "disk_ms": ends(settings.disk),
    });
    let own = match series.case() {
        Case::Failover => json!({
            "down": settings.down,
            "timeout_ms": ends(settings.timeout),
            "start": settings.start.name(),
            "paper": merged(series.published().iter().copied().map(published)),
            "split_vote_rate": summary.split_vote_rate(),
            "needless_election_rate": summary.needless_election_rate(),
        }),
        Case::Cost(operation) => json!({
            "operation": operation.name(),
            "slow_ms": ms(settings.slow_us),
        }),
        Case::Sites { failed, .. } => json!({
            "distance_ms": ms(settings.distance_us),
            "site_sizes": series.site_sizes(),
            "failed_site": failed.map(|site| site + 1),
            "survivors": series.survivors(),
            "has_majority": series.has_majority(),
        }),
    };
    let statistics = json!({
        "median_ms": time(summary.median()),
        "mean_ms": summary.mean_us().map(ms),
        "p99_ms": time(summary.quantile(990)),
        "p999_ms": time(summary.quantile(999)),
        "slowest_ms": time(summary.slowest()),
        "mean_messages": summary.mean_messages(),
        "unfinished": summary.unfinished,
        "limit_ms": ms(series.limit_us()),
        "median_trial": trial(summary.median()),
        "slowest_trial": trial(summary.slowest()),
    });
    merged([cluster, own, statistics])
}

fn published(figure: Published) -> Value {
    match figure {
        Published::Median(us) => json!({ "median_ms": ms(us) }),
        Published::Mean(us) => json!({ "mean_ms": ms(us) }),
        Published::Slowest(us) => json!({ "slowest_ms": ms(us) }),
        Published::Over(us) => json!({ "over_ms": ms(us) }),
    }
}

fn merged(objects: impl IntoIterator<Item = Value>) -> Value {
    objects
        .into_iter()
        .filter_map(|object| object.as_object().cloned())
        .flatten()
        .collect()
}

fn ms(us: u64) -> f64 {
    us as f64 / 1_000.0
}

fn ends(span: Span) -> [f64; 2] {
    [span.min_us, span.max_us].map(ms)
}
