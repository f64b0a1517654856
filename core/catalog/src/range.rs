//! Range reads (`etcdserver/txn/range.go`).

use std::cmp::Ordering;
use std::sync::Arc;

use bytes::Bytes;

use glassraft_base::etcd_api::{
    Error, KeyRange, KeyValue, RangeRequest, RangeResponse, ResponseHeader, SortOrder, SortTarget,
    Version,
};

use super::Catalog;

impl Catalog {
    /// Reads a range: filters, then sorts, then applies the limit. `count` in the response is
    /// the number of keys in the range, before filters and limit.
    ///
    /// # Errors
    /// The revision is compacted, or in the future.
    pub fn range(&self, request: &RangeRequest) -> Result<RangeResponse, Error> {
        self.range_at(request, self.revision())
    }

    /// [`Catalog::range`] with `current` as the newest revision. Within a write transaction
    /// with changes, that is the transaction's own.
    pub(super) fn range_at(
        &self,
        request: &RangeRequest,
        current: i64,
    ) -> Result<RangeResponse, Error> {
        let revision = self.read_revision(request.revision, current)?;
        let range = KeyRange::new(&request.key, &request.range_end);
        let limit = match usize::try_from(request.limit) {
            Ok(0) | Err(_) => usize::MAX,
            Ok(limit) => limit,
        };
        // The limit applies after sorting, so a sorted read needs all keys. Without an order
        // or a filter, etcd applies the limit first, even if a sort target is given.
        let sorts_all = is_sorted(request)
            && (request.sort_order != SortOrder::None as i32 || is_filtered(request));
        let fetch_max = if sorts_all {
            usize::MAX
        } else {
            // One more than the limit, to know whether there are more.
            limit.saturating_add(1)
        };
        let mut found = Vec::new();
        let mut count = 0;
        for version in self.visible(&range, revision) {
            count += 1;
            if !request.count_only && found.len() < fetch_max && passes(request, version) {
                found.push(version);
            }
        }
        sort(&mut found, request);
        let more = found.len() > limit;
        found.truncate(limit);
        Ok(RangeResponse {
            header: Some(ResponseHeader {
                revision: current,
                ..ResponseHeader::default()
            }),
            kvs: found.iter().map(|version| pair(version, request)).collect(),
            more,
            count,
        })
    }
}

fn pair(version: &Version, request: &RangeRequest) -> KeyValue {
    let mut kv = version.kv.clone();
    if request.keys_only {
        kv.value = Bytes::new();
        // Where etcd needs no value to sort by, it reads its index alone, which has no leases.
        if request.sort_target() != SortTarget::Value {
            kv.lease = 0;
        }
    }
    kv
}

/// Whether the request filters by revision.
fn is_filtered(request: &RangeRequest) -> bool {
    let bounds = [
        request.min_mod_revision,
        request.max_mod_revision,
        request.min_create_revision,
        request.max_create_revision,
    ];
    bounds.iter().any(|bound| *bound != 0)
}

fn passes(request: &RangeRequest, version: &Version) -> bool {
    let within =
        |revision, min, max| (min == 0 || revision >= min) && (max == 0 || revision <= max);
    let kv = &version.kv;
    within(
        kv.mod_revision,
        request.min_mod_revision,
        request.max_mod_revision,
    ) && within(
        kv.create_revision,
        request.min_create_revision,
        request.max_create_revision,
    )
}

/// Whether the request sorts. As in etcd, an unknown order is ignored.
fn is_sorted(request: &RangeRequest) -> bool {
    match SortOrder::from_i32(request.sort_order) {
        Some(SortOrder::None) => request.sort_target() != SortTarget::Key,
        Some(SortOrder::Ascend | SortOrder::Descend) => true,
        None => false,
    }
}

/// Sorts versions that are in key order. The sort is stable: equal targets stay in key order,
/// which etcd does not specify.
fn sort(found: &mut [&Arc<Version>], request: &RangeRequest) {
    if !is_sorted(request) {
        return;
    }
    let target = request.sort_target();
    let descending = request.sort_order() == SortOrder::Descend;
    found.sort_by(|a, b| {
        let order = compare(&a.kv, &b.kv, target);
        if descending { order.reverse() } else { order }
    });
}

fn compare(a: &KeyValue, b: &KeyValue, target: SortTarget) -> Ordering {
    match target {
        SortTarget::Key => a.key.cmp(&b.key),
        SortTarget::Version => a.version.cmp(&b.version),
        SortTarget::Create => a.create_revision.cmp(&b.create_revision),
        SortTarget::Mod => a.mod_revision.cmp(&b.mod_revision),
        SortTarget::Value => a.value.cmp(&b.value),
    }
}
