//! The checks of etcd's API layer, before a request reaches the store
//! (`etcdserver/api/v3rpc/key.go`).

use super::{
    DeleteRangeRequest, Error, PutRequest, RangeRequest, Request, RequestOp, RequestUnion,
    SortOrder, SortTarget, TxnRequest,
};

/// The maximum number of operations in a transaction (`embed/config.go`, `DefaultMaxTxnOps`).
pub const MAX_TXN_OPS: usize = 128;

/// The maximum depth of nested transactions. etcd limits only the operations. Here `prost` decodes
/// at most 100 nested messages, and a transaction takes two.
pub const MAX_TXN_DEPTH: usize = 32;

impl Request {
    /// Checks the request as etcd's API layer does.
    ///
    /// # Errors
    /// The request is invalid.
    pub fn validate(&self) -> Result<(), Error> {
        match self {
            Self::Range(range) => check_range(range),
            Self::Put(put) => check_put(put),
            Self::DeleteRange(delete) => check_delete(delete),
            Self::Txn(txn) => {
                check_txn(txn, MAX_TXN_OPS, MAX_TXN_DEPTH)?;
                WriteSet::of(&txn.success)?;
                WriteSet::of(&txn.failure)?;
                Ok(())
            }
            _ => Ok(()),
        }
    }
}

impl RangeRequest {
    /// What the call `RangeStream` refuses in this request (`checkRangeStreamRequest`).
    #[must_use]
    pub fn unsupported_in_stream(&self) -> Option<&'static str> {
        let has_default_order = match self.sort_order() {
            SortOrder::None => true,
            SortOrder::Ascend => self.sort_target() == SortTarget::Key,
            SortOrder::Descend => false,
        };
        let filters = [
            self.min_mod_revision,
            self.max_mod_revision,
            self.min_create_revision,
            self.max_create_revision,
        ];
        if !has_default_order {
            return Some("custom sort orders");
        }
        let is_filtered = filters.iter().any(|revision| *revision != 0);
        is_filtered.then_some("revision filters")
    }
}

impl TxnRequest {
    /// Whether both branches only read. Such a transaction needs no log entry
    /// (`etcdserver/v3_server.go`, `isTxnReadonly`).
    #[must_use]
    pub fn is_read_only(&self) -> bool {
        self.all_ops(|op| matches!(op, Some(RequestUnion::Range(_))))
    }

    /// Whether all operations are serializable reads, so any member may answer from its own
    /// store (`etcdserver/v3_server.go`, `isTxnSerializable`).
    #[must_use]
    pub fn is_serializable(&self) -> bool {
        self.all_ops(|op| matches!(op, Some(RequestUnion::Range(range)) if range.serializable))
    }

    fn all_ops(&self, meets: impl Fn(&Option<RequestUnion>) -> bool) -> bool {
        let mut ops = self.success.iter().chain(&self.failure);
        ops.all(|op| meets(&op.request))
    }
}

fn check_range(range: &RangeRequest) -> Result<(), Error> {
    if range.key.is_empty() {
        return Err(Error::EmptyKey);
    }
    if !SortTarget::is_valid(range.sort_target) || !SortOrder::is_valid(range.sort_order) {
        return Err(Error::InvalidSortOption);
    }
    Ok(())
}

fn check_put(put: &PutRequest) -> Result<(), Error> {
    if put.key.is_empty() {
        return Err(Error::EmptyKey);
    }
    if put.ignore_value && !put.value.is_empty() {
        return Err(Error::ValueProvided);
    }
    if put.ignore_lease && put.lease != 0 {
        return Err(Error::LeaseProvided);
    }
    Ok(())
}

fn check_delete(delete: &DeleteRangeRequest) -> Result<(), Error> {
    if delete.key.is_empty() {
        Err(Error::EmptyKey)
    } else {
        Ok(())
    }
}

/// Checks a transaction (`checkTxnRequest`). The longest of its three lists counts against
/// `ops_max`; each nested transaction may use the rest.
fn check_txn(txn: &TxnRequest, ops_max: usize, depth_max: usize) -> Result<(), Error> {
    let depth_left = depth_max.checked_sub(1).ok_or(Error::TooManyOps)?;
    let ops = txn
        .compare
        .len()
        .max(txn.success.len())
        .max(txn.failure.len());
    let Some(ops_left) = ops_max.checked_sub(ops) else {
        return Err(Error::TooManyOps);
    };
    if txn.compare.iter().any(|compare| compare.key.is_empty()) {
        return Err(Error::EmptyKey);
    }
    for op in txn.success.iter().chain(&txn.failure) {
        match &op.request {
            Some(RequestUnion::Range(range)) => check_range(range)?,
            Some(RequestUnion::Put(put)) => check_put(put)?,
            Some(RequestUnion::DeleteRange(delete)) => check_delete(delete)?,
            Some(RequestUnion::Txn(inner)) => check_txn(inner, ops_left, depth_left)?,
            None => return Err(Error::KeyNotFound),
        }
    }
    Ok(())
}

/// A half-open range of keys. The end of a single key is empty.
type Span<'a> = (&'a [u8], &'a [u8]);

/// The keys that a list of operations may change (`checkIntervals`).
#[derive(Debug, Default)]
struct WriteSet<'a> {
    /// The keys of puts, ascending and without duplicates.
    puts: Vec<Span<'a>>,
    /// The keys and ranges of deletions, ascending and without overlaps.
    deletes: Vec<Span<'a>>,
}

impl<'a> WriteSet<'a> {
    /// Collects the write set. A key may be put only once, and not be deleted too. The two
    /// branches of a nested transaction may put the same key, as only one is applied.
    ///
    /// Two conflicts are not detected, as in etcd: with a deletion up to the end of all keys
    /// (`\0`), and between a put in a nested transaction and a deletion in a later one.
    fn of(ops: &'a [RequestOp]) -> Result<Self, Error> {
        let mut writes = Self::default();
        for op in ops {
            if let Some(RequestUnion::DeleteRange(delete)) = &op.request {
                writes.deletes.push((&delete.key, &delete.range_end));
            }
        }
        merge_spans(&mut writes.deletes);
        for op in ops {
            if let Some(RequestUnion::Txn(inner)) = &op.request {
                let mut success = Self::of(&inner.success)?;
                let failure = Self::of(&inner.failure)?;
                success.puts.extend(failure.puts);
                success.puts.sort_unstable();
                success.puts.dedup();
                writes.check_puts(&success.puts)?;
                writes.puts.extend(success.puts);
                writes.deletes.extend(success.deletes);
                writes.deletes.extend(failure.deletes);
                merge_spans(&mut writes.deletes);
            }
        }
        let first_own = writes.puts.len();
        for op in ops {
            if let Some(RequestUnion::Put(put)) = &op.request {
                writes.puts.push((&put.key, &[]));
            }
        }
        writes.check_puts(&writes.puts[first_own..])?;
        writes.puts.sort_unstable();
        if writes.puts.windows(2).any(|pair| pair[0] == pair[1]) {
            Err(Error::DuplicateKey)
        } else {
            Ok(writes)
        }
    }

    fn check_puts(&self, puts: &[Span<'a>]) -> Result<(), Error> {
        if puts.iter().any(|(key, _)| self.deletes(key)) {
            Err(Error::DuplicateKey)
        } else {
            Ok(())
        }
    }

    fn deletes(&self, key: &[u8]) -> bool {
        let after = self.deletes.partition_point(|(first, _)| *first <= key);
        after.checked_sub(1).is_some_and(|place| {
            let (first, end) = self.deletes[place];
            first == key || key < end
        })
    }
}

/// Sorts keys and ranges, and merges those that overlap.
fn merge_spans(spans: &mut Vec<Span<'_>>) {
    spans.sort_unstable();
    let mut merged: Vec<Span<'_>> = Vec::with_capacity(spans.len());
    for &(first, end) in spans.iter() {
        match merged.last_mut() {
            // The range is empty.
            _ if !end.is_empty() && end <= first => {}
            Some((_, last_end)) if first < *last_end => *last_end = end.max(*last_end),
            // A single key, then a range from it on.
            Some((last, last_end)) if first == *last => *last_end = end.max(*last_end),
            _ => merged.push((first, end)),
        }
    }
    crate::invariant!(merged.is_sorted_by(|a, b| a.0 < b.0));
    *spans = merged;
}
