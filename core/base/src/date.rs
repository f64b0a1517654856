//! Dates in UTC. Two systems print them, which does not repay the time that a calendar library takes to compile.

const DAY_S: i64 = 86_400;

/// The Gregorian calendar repeats itself after 400 years, which have this many days.
const CYCLE_DAYS: i64 = 146_097;

/// The number of days from 1 January 0000 to 1 January 1970.
const DAYS_BEFORE_1970: i64 = 719_528;

/// A moment in the years that have four digits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Date {
    /// The year, from 0 to 9999.
    pub year: i64,
    /// The month, where January is 1.
    pub month: usize,
    /// The day of the month, from 1.
    pub day: i64,
    /// The day of the week, where Monday is 0.
    pub weekday: usize,
    /// The seconds since midnight.
    second: i64,
}

impl Date {
    /// The date so many seconds after 1970 began, if its year has four digits.
    pub fn from_unix(seconds: i64) -> Option<Self> {
        let since_year_0 = seconds.div_euclid(DAY_S) + DAYS_BEFORE_1970;
        if !(0..25 * CYCLE_DAYS).contains(&since_year_0) {
            return None;
        }
        let mut year = since_year_0 / CYCLE_DAYS * 400;
        let mut month = 1;
        let mut day = since_year_0 % CYCLE_DAYS + 1;
        while day > 337 + days_of(2, year) {
            day -= 337 + days_of(2, year);
            year += 1;
        }
        while day > days_of(month, year) {
            day -= days_of(month, year);
            month += 1;
        }
        Some(Self {
            year,
            month,
            day,
            // The year 0 began on a Saturday.
            weekday: usize::try_from((since_year_0 + 5) % 7).ok()?,
            second: seconds.rem_euclid(DAY_S),
        })
    }

    /// The time of day, such as `08:36:50`.
    pub fn clock(self) -> String {
        let minute = self.second / 60;
        let second = self.second % 60;
        format!("{:02}:{:02}:{second:02}", minute / 60, minute % 60)
    }
}

/// The number of days in a month. The months other than February have 337 days together.
fn days_of(month: usize, year: i64) -> i64 {
    match month {
        2 => 28 + i64::from(year % 4 == 0 && (year % 100 != 0 || year % 400 == 0)),
        4 | 6 | 9 | 11 => 30,
        _ => 31,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The values are those of GNU `date -u -d @SECONDS '+%Y-%-m-%-d %T %u'`.
    #[test]
    fn dates_are_those_of_the_gregorian_calendar() {
        for (seconds, expected) in [
            (-62_167_219_200, "0000-1-1 00:00:00 6"),
            (-62_135_596_800, "0001-1-1 00:00:00 1"),
            (-2_203_891_201, "1900-2-28 23:59:59 3"),
            (-1, "1969-12-31 23:59:59 3"),
            (0, "1970-1-1 00:00:00 4"),
            (951_782_400, "2000-2-29 00:00:00 2"),
            (951_868_799, "2000-2-29 23:59:59 2"),
            (978_307_199, "2000-12-31 23:59:59 7"),
            (1_797_496_610, "2026-12-17 08:36:50 4"),
            (4_107_542_400, "2100-3-1 00:00:00 1"),
            (253_402_300_799, "9999-12-31 23:59:59 5"),
        ] {
            let date = Date::from_unix(seconds).unwrap();
            let Date {
                year, month, day, ..
            } = date;
            let written = format!(
                "{year:04}-{month}-{day} {} {}",
                date.clock(),
                date.weekday + 1
            );
            assert_eq!(written, expected, "{seconds}");
        }
        for outside in [i64::MIN, -62_167_219_201, 253_402_300_800, i64::MAX] {
            assert_eq!(Date::from_unix(outside), None, "{outside}");
        }
    }
}
