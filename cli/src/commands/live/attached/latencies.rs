//! What the metrics of a member say of its disk and its network (`etcd.io/docs/v3.6/metrics`).

use std::collections::{BTreeMap, VecDeque};
use std::time::{Duration, Instant};

use glassraft_run::MemberMetrics;

/// The histograms, in the order of the fields of [`MemberMetrics`].
const HISTOGRAMS: [&str; 3] = [
    "etcd_disk_wal_fsync_duration_seconds",
    "etcd_disk_backend_commit_duration_seconds",
    "etcd_network_peer_round_trip_time_seconds",
];

/// The period that the latencies cover. Older observations do not count.
const WINDOW: Duration = Duration::from_secs(60);

/// How many observations took at most each time in µs, since the member started. The last time is `u64::MAX`.
type Buckets = BTreeMap<u64, u64>;

/// The histograms of the last minute.
#[derive(Debug, Default)]
pub(super) struct Latencies(VecDeque<(Instant, [Buckets; 3])>);

impl Latencies {
    /// Reads the text of `/metrics`.
    pub(super) fn add(&mut self, now: Instant, text: &str) -> MemberMetrics {
        let newest = HISTOGRAMS.map(|name| buckets(text, name));
        let has_restarted =
            |before: &[Buckets; 3]| before[0].values().last() > newest[0].values().last();
        self.0
            .retain(|(at, before)| now - *at <= WINDOW && !has_restarted(before));
        let [sync_us, commit_us, peer_us] =
            [0, 1, 2].map(|place| percentile_99(&self.0.front()?.1[place], &newest[place]));
        self.0.push_back((now, newest));
        let quota = samples(text, "etcd_server_quota_backend_bytes").next();
        MemberMetrics {
            sync_us,
            commit_us,
            peer_us,
            quota_bytes: quota.map(|(_, bytes)| bytes),
        }
    }
}

#[allow(
    clippy::cast_possible_truncation,
    reason = "metrics are floating-point numbers, and infinity becomes the largest"
)]
fn whole(number: f64) -> u64 {
    number.round() as u64
}

/// The labels and values of a metric.
fn samples<'a>(text: &'a str, name: &'a str) -> impl Iterator<Item = (&'a str, u64)> {
    text.lines().filter_map(move |line| {
        let (labels, value) = line.strip_prefix(name)?.rsplit_once(' ')?;
        Some((labels, whole(value.parse().ok()?)))
    })
}

/// Adds up the histograms of all peers.
fn buckets(text: &str, name: &str) -> Buckets {
    let mut all = Buckets::new();
    for (labels, count) in samples(text, name) {
        let bound = labels
            .split_once("le=\"")
            .and_then(|(_, rest)| rest.split('"').next()?.parse::<f64>().ok());
        if let Some(seconds) = bound {
            let sum = all.entry(whole(seconds * 1e6)).or_default();
            *sum = sum.saturating_add(count);
        }
    }
    all
}

/// The lowest bucket bound that covers 99 % of the observations made since `before`; `None` if there are none.
fn percentile_99(before: &Buckets, now: &Buckets) -> Option<u64> {
    let mut new = now.iter().map(|(bound, count)| {
        (
            *bound,
            count.saturating_sub(*before.get(bound).unwrap_or(&0)),
        )
    });
    let (_, all) = new.clone().next_back().filter(|(_, count)| *count > 0)?;
    new.find(|(_, count)| *count >= all - all / 100)
        .map(|(bound, _)| bound)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text([fast, slow, all]: [u64; 3]) -> String {
        let name = HISTOGRAMS[0];
        format!(
            "{name}_bucket{{le=\"0.001\"}} {fast}\n{name}_bucket{{le=\"0.512\"}} {slow}\n\
             {name}_bucket{{le=\"+Inf\"}} {all}\n{name}_count {all}\netcd_server_quota_backend_bytes 2.147483648e+09\n"
        )
    }

    #[test]
    fn only_the_last_minute_counts() {
        let start = Instant::now();
        let mut latencies = Latencies::default();
        let mut at =
            |seconds, counts| latencies.add(start + Duration::from_secs(seconds), &text(counts));
        let first = at(0, [1_000_000; 3]);
        assert_eq!((first.sync_us, first.quota_bytes), (None, Some(2 << 30)));
        assert_eq!(
            at(30, [1_000_097, 1_000_100, 1_000_100]).sync_us,
            Some(512_000)
        );
        assert_eq!(
            at(70, [1_000_197, 1_000_200, 1_000_200]).sync_us,
            Some(1_000)
        );
        assert_eq!(
            at(75, [1_000_197, 1_000_200, 1_000_300]).sync_us,
            Some(u64::MAX)
        );
        // The member has started anew.
        assert_eq!(at(80, [5; 3]).sync_us, None);
    }
}
