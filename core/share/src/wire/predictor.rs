//! Predicts one growing number from another.
//!
//! The steps of a run grow with its time, and its events with its steps, each at a rate that
//! changes slowly. So a number is written as its difference from a prediction, which is small.

/// Predicts `y` from `x` by the average slope of the last pairs.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Predictor {
    /// The last pairs of x and y, oldest first.
    past: [(u64, u64); PAIRS],
}

const PAIRS: usize = 4;

impl Predictor {
    /// The difference between `y` and its prediction.
    pub(super) fn encode(&mut self, x: u64, y: u64) -> i64 {
        let difference = y.wrapping_sub(self.predict(x)).cast_signed();
        self.add(x, y);
        difference
    }

    /// The number with this difference from its prediction.
    pub(super) fn decode(&mut self, x: u64, difference: i64) -> u64 {
        let y = self.predict(x).wrapping_add(difference.cast_unsigned());
        self.add(x, y);
        y
    }

    fn add(&mut self, x: u64, y: u64) {
        self.past.rotate_left(1);
        self.past[PAIRS - 1] = (x, y);
    }

    fn predict(&self, x: u64) -> u64 {
        let (first_x, first_y) = self.past[0];
        let (last_x, last_y) = self.past[PAIRS - 1];
        let run = u128::from(last_x.saturating_sub(first_x)).max(1);
        let rise = u128::from(last_y.saturating_sub(first_y));
        let ahead = u128::from(x.saturating_sub(last_x)) * rise / run;
        u64::try_from(u128::from(last_y).saturating_add(ahead)).unwrap_or(last_y)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn written_numbers_are_read_back() {
        let points = [
            (0, 0),
            (7, 1_000),
            (7, 1_000),
            (u64::MAX, 3),
            (5, u64::MAX),
            (6, u64::MAX),
            (1 << 40, 12),
        ];
        let mut writer = Predictor::default();
        let mut reader = Predictor::default();
        for (x, y) in points {
            let difference = writer.encode(x, y);
            assert_eq!(reader.decode(x, difference), y);
        }
    }

    #[test]
    fn even_growth_is_predicted() {
        let mut predictor = Predictor::default();
        for i in 1..20 {
            let distance = predictor.encode(i * 1_000, i * 130);
            assert!(i < 3 || distance.abs() <= 1, "{i}: {distance}");
        }
    }
}
