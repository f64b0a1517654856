//! The random numbers of the generator. They are its own, so that no update of a dependency can change a sheet.

/// The generator SplitMix64 (Steele, Lea and Flood, 2014).
#[derive(Clone, Debug)]
pub(crate) struct Dice(u64);

impl Dice {
    /// A stream that depends on each of these numbers.
    pub(crate) fn new(numbers: &[u64]) -> Self {
        let mix = |mut dice: Self, number: &u64| Self(dice.draw() ^ number);
        numbers.iter().fold(Self(0), mix)
    }

    fn draw(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let once = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let twice = (once ^ (once >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        twice ^ (twice >> 31)
    }

    /// A number below `end`, which is at most 2³². It is 0 if `end` is.
    pub(crate) fn below(&mut self, end: u64) -> u64 {
        ((self.draw() >> 32) * end) >> 32
    }

    /// A position in a list of this length.
    pub(crate) fn position(&mut self, length: usize) -> usize {
        usize::try_from(self.below(length as u64)).unwrap_or(0)
    }

    pub(crate) fn one_in(&mut self, times: u64) -> bool {
        self.below(times) == 0
    }

    pub(crate) fn pick<T>(&mut self, items: impl IntoIterator<Item = T>) -> Option<T> {
        let mut all: Vec<T> = items.into_iter().collect();
        (!all.is_empty()).then(|| all.swap_remove(self.position(all.len())))
    }

    pub(crate) fn shuffled<T>(&mut self, items: impl IntoIterator<Item = T>) -> Vec<T> {
        let mut all: Vec<T> = items.into_iter().collect();
        for last in (1..all.len()).rev() {
            all.swap(last, self.position(last + 1));
        }
        all
    }
}
