//! Positions in the chunks of a map, and the walk between two of them.

/// The position of an entry. The one behind the last entry is the start of a chunk that does not exist.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Position {
    pub(crate) chunk: usize,
    pub(crate) index: usize,
}

impl Position {
    #[inline]
    pub(crate) fn start_of(chunk: usize) -> Self {
        Self { chunk, index: 0 }
    }

    /// The next position, if the chunk of this one has `length` entries.
    #[inline]
    pub(crate) fn next(self, length: usize) -> Self {
        let index = self.index + 1;
        if index < length {
            Self { index, ..self }
        } else {
            Self::start_of(self.chunk + 1)
        }
    }
}

/// The entries, the keys or the values of a map in order, or a range of them.
pub struct Iter<'a, K, V, T> {
    pub(crate) chunks: &'a [Vec<(K, V)>],
    pub(crate) front: Position,
    /// The first position that is left out. It is never before `front`.
    pub(crate) back: Position,
    /// The part of an entry that is wanted.
    pub(crate) part: fn(&'a (K, V)) -> T,
}

impl<K, V, T> Clone for Iter<'_, K, V, T> {
    fn clone(&self) -> Self {
        Self { ..*self }
    }
}

impl<K, V, T> Iterator for Iter<'_, K, V, T> {
    type Item = T;

    fn next(&mut self) -> Option<T> {
        if self.front == self.back {
            return None;
        }
        let chunk = &self.chunks[self.front.chunk];
        let entry = &chunk[self.front.index];
        self.front = self.front.next(chunk.len());
        Some((self.part)(entry))
    }
}

impl<K, V, T> DoubleEndedIterator for Iter<'_, K, V, T> {
    fn next_back(&mut self) -> Option<T> {
        if self.front == self.back {
            return None;
        }
        if self.back.index == 0 {
            self.back.chunk -= 1;
            self.back.index = self.chunks[self.back.chunk].len();
        }
        self.back.index -= 1;
        Some((self.part)(&self.chunks[self.back.chunk][self.back.index]))
    }
}
