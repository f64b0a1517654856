//! Messages about keys (`etcdserverpb/rpc.proto`, `mvccpb/kv.proto`).

use bytes::Bytes;

use crate::etcd_api::schema::messages;

messages! {
    /// One version of one key (`mvccpb.KeyValue`).
    KeyValue {
        /// The key. Never empty.
        key: bytes = 1,
        /// The revision of the put that created the key.
        create_revision: int64 = 2,
        /// The revision of the last change.
        mod_revision: int64 = 3,
        /// The number of puts since the creation, from 1.
        version: int64 = 4,
        value: bytes = 5,
        /// The lease that the key is attached to; 0 for none.
        lease: int64 = 6,
    }

    /// The header of every response (`etcdserverpb.ResponseHeader`).
    ResponseHeader {
        /// The cluster.
        cluster_id: uint64 = 1,
        /// The member that answered.
        member_id: uint64 = 2,
        /// The revision of the member's store when it applied the request.
        revision: int64 = 3,
        /// The member's Raft term when it applied the request.
        raft_term: uint64 = 4,
    }

    /// A response with only a header. etcd has a message of its own for each request, with the same
    /// fields.
    EmptyResponse {
        header: optional ResponseHeader = 1,
    }

    /// The order of the pairs in a response (`RangeRequest.SortOrder`).
    enumeration SortOrder "etcdserverpb.RangeRequest_SortOrder" {
        /// By key. If the target is not the key: ascending by target.
        None("NONE") = 0,
        /// Ascending by target.
        Ascend("ASCEND") = 1,
        /// Descending by target.
        Descend("DESCEND") = 2,
    }

    /// The field that pairs are sorted by (`RangeRequest.SortTarget`).
    enumeration SortTarget "etcdserverpb.RangeRequest_SortTarget" {
        /// The key.
        Key("KEY") = 0,
        /// The version.
        Version("VERSION") = 1,
        /// The create revision.
        Create("CREATE") = 2,
        /// The mod revision.
        Mod("MOD") = 3,
        /// The value.
        Value("VALUE") = 4,
    }

    /// Reads a key or a range of keys (`etcdserverpb.RangeRequest`).
    RangeRequest {
        /// The first key.
        key: bytes = 1,
        /// The end of the range, excluded. Empty for the single key; `\0` for all keys from the first
        /// on.
        range_end: bytes = 2,
        /// The maximum number of pairs in the response; 0 and below for no limit.
        limit: int64 = 3,
        /// The revision to read at; 0 and below for the newest.
        revision: int64 = 4,
        /// A [`SortOrder`].
        sort_order: enumeration SortOrder = 5,
        /// A [`SortTarget`].
        sort_target: enumeration SortTarget = 6,
        /// Whether the member may answer from its own store, which may be stale.
        serializable: bool = 7,
        /// Whether to leave out the values.
        keys_only: bool = 8,
        /// Whether to return only the count.
        count_only: bool = 9,
        /// The lowest mod revision to return; 0 for any.
        min_mod_revision: int64 = 10,
        /// The highest mod revision to return; 0 for any.
        max_mod_revision: int64 = 11,
        /// The lowest create revision to return; 0 for any.
        min_create_revision: int64 = 12,
        /// The highest create revision to return; 0 for any.
        max_create_revision: int64 = 13,
    }

    /// The response to a [`RangeRequest`].
    RangeResponse {
        header: optional ResponseHeader = 1,
        /// The pairs, in the requested order.
        kvs: repeated KeyValue = 2,
        /// Whether the limit has cut off further pairs.
        more: bool = 3,
        /// The number of keys in the range, before filters and limit.
        count: int64 = 4,
    }

    /// A part of the response to a [`RangeRequest`] on a stream.
    RangeStreamResponse {
        range_response: optional RangeResponse = 1,
    }

    /// Writes a key (`etcdserverpb.PutRequest`).
    PutRequest {
        /// The key. Must not be empty.
        key: bytes = 1,
        value: bytes = 2,
        /// The lease to attach the key to; 0 for none.
        lease: int64 = 3,
        /// Whether to return the previous pair.
        prev_kv: bool = 4,
        /// Whether to keep the current value.
        ignore_value: bool = 5,
        /// Whether to keep the current lease.
        ignore_lease: bool = 6,
    }

    /// The response to a [`PutRequest`].
    PutResponse {
        header: optional ResponseHeader = 1,
        /// The previous pair, if requested.
        prev_kv: optional KeyValue = 2,
    }

    /// Deletes a key or a range of keys (`etcdserverpb.DeleteRangeRequest`).
    DeleteRangeRequest {
        /// The first key.
        key: bytes = 1,
        /// As in [`RangeRequest::range_end`].
        range_end: bytes = 2,
        /// Whether to return the deleted pairs.
        prev_kv: bool = 3,
    }

    /// The response to a [`DeleteRangeRequest`].
    DeleteRangeResponse {
        header: optional ResponseHeader = 1,
        /// The number of deleted keys.
        deleted: int64 = 2,
        /// The deleted pairs, if requested.
        prev_kvs: repeated KeyValue = 3,
    }
}

/// The end of the range of all keys with a prefix (`client/v3/op.go`, `getPrefix`): the prefix
/// with its last byte below 0xff incremented, or `\0` if it has no such byte.
#[must_use]
pub fn prefix_range_end(prefix: &[u8]) -> Bytes {
    let mut end = prefix.to_vec();
    while let Some(last) = end.last_mut() {
        if *last < 0xff {
            *last += 1;
            return end.into();
        }
        end.pop();
    }
    Bytes::from_static(b"\0")
}

#[cfg(test)]
mod tests {
    use super::prefix_range_end;

    #[test]
    fn a_prefix_ends_before_its_successor() {
        assert_eq!(&prefix_range_end(b"foo")[..], b"fop");
        assert_eq!(&prefix_range_end(b"a\xff")[..], b"b");
        assert_eq!(&prefix_range_end(b"\xff\xff")[..], b"\0");
        assert_eq!(&prefix_range_end(b"")[..], b"\0");
    }
}
