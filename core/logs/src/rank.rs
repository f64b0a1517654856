//! The comparisons of logs on which all answers rest.

/// How up-to-date a log is: the term of its last entry, then its length (§5.4.1).
pub(crate) fn rank(log: &[u64]) -> (u64, usize) {
    (log.last().copied().unwrap_or(0), log.len())
}

/// How many entries two logs share at their beginning.
pub(crate) fn shared(one: &[u64], other: &[u64]) -> usize {
    one.iter().zip(other).take_while(|(a, b)| a == b).count()
}

/// The entries of a log that are older than a term.
pub(crate) fn before(log: &[u64], term: u64) -> &[u64] {
    &log[..log.partition_point(|&it| it < term)]
}

pub(crate) fn majority(nodes: usize) -> usize {
    nodes / 2 + 1
}

/// An index as the length of the log that ends there.
pub(crate) fn length(index: u64) -> usize {
    usize::try_from(index).unwrap_or(usize::MAX)
}
