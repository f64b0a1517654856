//! An order of byte strings in which similar ones are close to each other.
//!
//! Each string is reduced to a sample of its short *fragments*. The next string is always the one with the largest share of
//! its fragments in the strings just before it.

use std::cmp::Reverse;

/// How far back a fragment counts. gzip looks back twice as far, which leaves room for the string itself.
const WINDOW_BYTES: usize = 16_000;

/// A fragment that more strings have says little about them, and would take long to count.
const MAX_OWNERS: usize = 100;

/// The score of a string whose fragments are all in the window.
const WHOLE: usize = 1 << 24;

/// The indices of all strings, in their new order.
pub(crate) fn order(strings: &[&[u8]]) -> Vec<usize> {
    let mut window = Window::new(strings);
    let mut left: Vec<usize> = (0..strings.len()).collect();
    let (mut ordered, mut oldest, mut bytes) = (Vec::new(), 0, 0);
    while let Some(best) = (0..left.len()).min_by_key(|at| Reverse(window.scores[left[*at]])) {
        let next = left.remove(best);
        window.add(next);
        bytes += strings[next].len();
        while bytes > WINDOW_BYTES && oldest < ordered.len() {
            let old: usize = ordered[oldest];
            window.remove(old);
            bytes -= strings[old].len();
            oldest += 1;
        }
        ordered.push(next);
    }
    ordered
}

/// The strings that were placed last, and how much each string has in common with them.
struct Window {
    /// For each fragment, the strings that have it, and how many of them are in the window.
    owners: Vec<Vec<usize>>,
    present: Vec<usize>,
    /// For each string, its fragments, and the share of them that is in the window.
    fragments: Vec<Vec<usize>>,
    scores: Vec<usize>,
}

impl Window {
    fn new(strings: &[&[u8]]) -> Self {
        let owners = shared_fragments(strings);
        let mut fragments = vec![Vec::new(); strings.len()];
        for (fragment, all) in owners.iter().enumerate() {
            for &owner in all {
                fragments[owner].push(fragment);
            }
        }
        Self {
            present: vec![0; owners.len()],
            owners,
            fragments,
            scores: vec![0; strings.len()],
        }
    }

    fn add(&mut self, string: usize) {
        for &fragment in &self.fragments[string] {
            self.present[fragment] += 1;
            if self.present[fragment] == 1 {
                for &owner in &self.owners[fragment] {
                    self.scores[owner] += WHOLE / (self.fragments[owner].len() + 1);
                }
            }
        }
    }

    fn remove(&mut self, string: usize) {
        for &fragment in &self.fragments[string] {
            self.present[fragment] -= 1;
            if self.present[fragment] == 0 {
                for &owner in &self.owners[fragment] {
                    self.scores[owner] -= WHOLE / (self.fragments[owner].len() + 1);
                }
            }
        }
    }
}

/// For each sampled fragment of eight bytes that several strings have, the indices of these strings.
fn shared_fragments(strings: &[&[u8]]) -> Vec<Vec<usize>> {
    let mut found = Vec::new();
    for (owner, string) in strings.iter().enumerate() {
        let all = string
            .array_windows()
            .map(|bytes| u64::from_le_bytes(*bytes));
        // Sampling by value picks the same fragments in every string.
        found.extend(
            all.filter(|value| value % 3 == 0)
                .map(|value| (value, owner)),
        );
    }
    found.sort_unstable();
    found.dedup();
    found
        .chunk_by(|one, next| one.0 == next.0)
        .filter(|same| (2..=MAX_OWNERS).contains(&same.len()))
        .map(|same| same.iter().map(|(_, owner)| *owner).collect())
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn similar_strings_become_neighbours() {
        let strings = [
            "n1 appends an entry to its log",
            "n2 votes for the first candidate",
            "",
            "n3 appends an entry to its log",
            "n4 votes for the first candidate",
        ];
        assert_eq!(order(&strings.map(str::as_bytes)), [0, 3, 1, 4, 2]);
    }
}
