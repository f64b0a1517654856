//! The few colours of a picture in a GIF.
//!
//! The view has large areas of one colour, and many mixtures at their edges. So the most frequent colours are kept
//! exactly, and each other one becomes the nearest of them.

use std::cmp::Reverse;
use std::collections::BTreeMap;

/// Red, green and blue.
pub(super) type Colour = [u8; 3];

/// The most colours in a palette. With one more index for unchanged pixels, each index takes seven bits.
const MAX_COLOURS: usize = 127;

/// A colour with fewer than `AREA` pixels is left out if its squared distance to a chosen colour is at most `NEAR`.
const AREA: usize = 400;
const NEAR: u32 = 250;

/// The chosen colours, and the one that stands for each colour of a picture.
pub(super) struct Palette {
    pub(super) colours: Vec<Colour>,
    indices: BTreeMap<Colour, u8>,
}

impl Palette {
    /// The palette for runs of pixels, each with its colour and its length.
    pub(super) fn of(runs: impl Iterator<Item = (Colour, usize)>) -> Self {
        let mut counts: BTreeMap<Colour, usize> = BTreeMap::new();
        for (colour, length) in runs {
            *counts.entry(colour).or_default() += length;
        }
        let mut by_count: Vec<(Colour, usize)> = counts.into_iter().collect();
        by_count.sort_by_key(|(_, count)| Reverse(*count));
        let mut colours: Vec<Colour> = Vec::new();
        for (colour, count) in &by_count {
            let is_new = || colours.iter().all(|kept| distance(*kept, *colour) > NEAR);
            if colours.len() < MAX_COLOURS && (*count >= AREA || is_new()) {
                colours.push(*colour);
            }
        }
        let nearest = |(colour, _): &(Colour, usize)| {
            let kept = (0..=u8::MAX).zip(&colours);
            let found = kept.min_by_key(|(_, kept)| distance(**kept, *colour));
            (*colour, found.map_or(0, |(index, _)| index))
        };
        let indices = by_count.iter().map(nearest).collect();
        Self { colours, indices }
    }

    /// The index for a colour of the picture.
    pub(super) fn index(&self, colour: Colour) -> u8 {
        self.indices.get(&colour).copied().unwrap_or(0)
    }
}

fn distance(one: Colour, other: Colour) -> u32 {
    let parts = one.into_iter().zip(other);
    parts.map(|(a, b)| u32::from(a.abs_diff(b)).pow(2)).sum()
}
