//! Dates as Java prints them. A run begins on 1 January 1970.

use glassraft_base::Date;

const WEEKDAYS: [&str; 7] = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];
const MONTHS: [&str; 12] = [
    "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec",
];

/// Formats a time, in ms since the run began, as a date. A time after the year 9999 is shown as the start of the run.
pub(super) fn date(ms: u64) -> String {
    let Some(date) = i64::try_from(ms / 1_000).ok().and_then(Date::from_unix) else {
        return date(0);
    };
    let weekday = WEEKDAYS[date.weekday];
    let month = MONTHS[date.month - 1];
    format!(
        "{weekday} {month} {:02} {} UTC {}",
        date.day,
        date.clock(),
        date.year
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
