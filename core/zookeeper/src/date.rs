//! Dates as Java prints them. A run begins on 1 January 1970.

use time::OffsetDateTime;

/// The date of a time in ms since the run began.
pub(super) fn date(ms: u64) -> String {
    let date = i64::try_from(ms / 1_000)
        .ok()
        .and_then(|seconds| OffsetDateTime::from_unix_timestamp(seconds).ok())
        .unwrap_or(OffsetDateTime::UNIX_EPOCH);
    let (hour, minute, second) = date.to_hms();
    format!(
        "{:.3} {:.3} {:02} {hour:02}:{minute:02}:{second:02} UTC {}",
        date.weekday(),
        date.month(),
        date.day(),
        date.year()
    )
}

#[cfg(test)]
mod tests {
    use super::date;

    #[test]
    fn dates_are_those_of_java() {
        for (ms, text) in [
            (0, "Thu Jan 01 00:00:00 UTC 1970"),
            (951_782_400_000, "Tue Feb 29 00:00:00 UTC 2000"),
            (1_797_496_610_999, "Thu Dec 17 08:36:50 UTC 2026"),
        ] {
            assert_eq!(date(ms), text);
        }
    }
}
