//! The value of a key as a prefix of what was read, so that appending to it copies nothing.

use bytes::Bytes;

/// The first `length` bytes of the reads with the numbers `from..to`. All values with which no read begins behave
/// alike, so the default stands for any of them.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Prefix {
    from: usize,
    to: usize,
    length: usize,
}

/// The distinct values that were read, in ascending order.
pub(super) struct ReadValues(Vec<Bytes>);

impl ReadValues {
    pub(super) fn new(mut values: Vec<Bytes>) -> Self {
        values.sort_unstable();
        values.dedup();
        Self(values)
    }

    /// The index of a value that was read.
    pub(super) fn number(&self, value: &Bytes) -> usize {
        self.0.partition_point(|other| other < value)
    }

    /// The value of a missing key.
    pub(super) fn empty(&self) -> Prefix {
        Prefix {
            from: 0,
            to: self.0.len(),
            length: 0,
        }
    }

    pub(super) fn append(&self, value: Prefix, text: &[u8]) -> Prefix {
        let reads = &self.0[value.from..value.to];
        let smaller = reads.partition_point(|read| read[value.length..] < *text);
        let from = value.from + smaller;
        match reads[smaller..].partition_point(|read| read[value.length..].starts_with(text)) {
            0 => Prefix::default(),
            count => Prefix {
                from,
                to: from + count,
                length: value.length + text.len(),
            },
        }
    }

    /// What would have to be appended to a value to give a read, if the read begins with that value.
    pub(super) fn rest(&self, value: Prefix, read: usize) -> Option<&[u8]> {
        (value.from..value.to)
            .contains(&read)
            .then(|| &self.0[read][value.length..])
    }
}
