//! Messages about transactions and compaction (`etcdserverpb/rpc.proto`).

use bytes::Bytes;

use crate::etcd_api::schema::{Described, FieldType, MessageSchema, field, message, messages};

use super::{
    DeleteRangeRequest, DeleteRangeResponse, PutRequest, PutResponse, RangeRequest, RangeResponse,
    ResponseHeader,
};

messages! {
    /// How the target must compare with the operand (`Compare.CompareResult`).
    enumeration CompareResult "etcdserverpb.Compare_CompareResult" {
        /// Equal.
        Equal("EQUAL") = 0,
        /// Greater.
        Greater("GREATER") = 1,
        /// Less.
        Less("LESS") = 2,
        /// Not equal.
        NotEqual("NOT_EQUAL") = 3,
    }

    /// The field of a key that is compared (`Compare.CompareTarget`).
    enumeration CompareTarget "etcdserverpb.Compare_CompareTarget" {
        /// The version.
        Version("VERSION") = 0,
        /// The create revision.
        Create("CREATE") = 1,
        /// The mod revision.
        Mod("MOD") = 2,
        /// The value.
        Value("VALUE") = 3,
        /// The lease.
        Lease("LEASE") = 4,
    }
}

/// The operand of a comparison (`Compare.target_union`).
#[derive(Clone, PartialEq, Eq, prost::Oneof)]
pub enum TargetUnion {
    /// A version.
    #[prost(int64, tag = "4")]
    Version(i64),
    /// A create revision.
    #[prost(int64, tag = "5")]
    CreateRevision(i64),
    /// A mod revision.
    #[prost(int64, tag = "6")]
    ModRevision(i64),
    /// A value.
    #[prost(bytes = "bytes", tag = "7")]
    Value(Bytes),
    /// A lease.
    #[prost(int64, tag = "8")]
    Lease(i64),
}

/// A condition of a transaction (`etcdserverpb.Compare`).
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct Compare {
    /// A [`CompareResult`].
    #[prost(enumeration = "CompareResult", tag = "1")]
    pub result: i32,
    /// A [`CompareTarget`].
    #[prost(enumeration = "CompareTarget", tag = "2")]
    pub target: i32,
    /// The key, or the first key of a range.
    #[prost(bytes = "bytes", tag = "3")]
    pub key: Bytes,
    /// The operand; if missing, 0 or an empty value.
    #[prost(oneof = "TargetUnion", tags = "4, 5, 6, 7, 8")]
    pub target_union: Option<TargetUnion>,
    /// As in [`RangeRequest::range_end`]. All keys of the range must meet the condition.
    #[prost(bytes = "bytes", tag = "64")]
    pub range_end: Bytes,
}

impl Described for Compare {
    fn schema() -> &'static MessageSchema {
        static SCHEMA: MessageSchema = MessageSchema(&[
            field(1, "result", FieldType::Enum(CompareResult::SCHEMA)),
            field(2, "target", FieldType::Enum(CompareTarget::SCHEMA)),
            field(3, "key", FieldType::Bytes),
            field(4, "version", FieldType::Int64),
            field(5, "create_revision", FieldType::Int64),
            field(6, "mod_revision", FieldType::Int64),
            field(7, "value", FieldType::Bytes),
            field(8, "lease", FieldType::Int64),
            field(64, "range_end", FieldType::Bytes),
        ]);
        &SCHEMA
    }
}

/// An operation of a transaction.
#[derive(Clone, PartialEq, Eq, prost::Oneof)]
pub enum RequestUnion {
    /// A read.
    #[prost(message, tag = "1")]
    Range(RangeRequest),
    /// A put.
    #[prost(message, tag = "2")]
    Put(PutRequest),
    /// A deletion.
    #[prost(message, tag = "3")]
    DeleteRange(DeleteRangeRequest),
    /// A nested transaction.
    #[prost(message, tag = "4")]
    Txn(TxnRequest),
}

/// An operation of a transaction (`etcdserverpb.RequestOp`).
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct RequestOp {
    /// The operation.
    #[prost(oneof = "RequestUnion", tags = "1, 2, 3, 4")]
    pub request: Option<RequestUnion>,
}

impl Described for RequestOp {
    fn schema() -> &'static MessageSchema {
        static SCHEMA: MessageSchema = MessageSchema(&[
            message(1, "request_range", RangeRequest::schema),
            message(2, "request_put", PutRequest::schema),
            message(3, "request_delete_range", DeleteRangeRequest::schema),
            message(4, "request_txn", TxnRequest::schema),
        ]);
        &SCHEMA
    }
}

/// The response to one operation of a transaction.
#[derive(Clone, PartialEq, Eq, prost::Oneof)]
pub enum ResponseUnion {
    /// The response to a read.
    #[prost(message, tag = "1")]
    Range(RangeResponse),
    /// The response to a put.
    #[prost(message, tag = "2")]
    Put(PutResponse),
    /// The response to a deletion.
    #[prost(message, tag = "3")]
    DeleteRange(DeleteRangeResponse),
    /// The response to a nested transaction.
    #[prost(message, tag = "4")]
    Txn(TxnResponse),
}

/// The response to one operation of a transaction (`etcdserverpb.ResponseOp`).
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ResponseOp {
    #[prost(oneof = "ResponseUnion", tags = "1, 2, 3, 4")]
    pub response: Option<ResponseUnion>,
}

impl Described for ResponseOp {
    fn schema() -> &'static MessageSchema {
        static SCHEMA: MessageSchema = MessageSchema(&[
            message(1, "response_range", RangeResponse::schema),
            message(2, "response_put", PutResponse::schema),
            message(3, "response_delete_range", DeleteRangeResponse::schema),
            message(4, "response_txn", TxnResponse::schema),
        ]);
        &SCHEMA
    }
}

messages! {
    /// Applies one of two lists of operations atomically, depending on conditions
    /// (`etcdserverpb.TxnRequest`).
    TxnRequest {
        /// The conditions. The transaction succeeds if all hold.
        compare: repeated Compare = 1,
        /// The operations to apply if all conditions hold.
        success: repeated RequestOp = 2,
        /// The operations to apply if a condition does not hold.
        failure: repeated RequestOp = 3,
    }

    /// The response to a [`TxnRequest`].
    TxnResponse {
        header: optional ResponseHeader = 1,
        /// Whether all conditions held.
        succeeded: bool = 2,
        /// The responses to the applied operations, in order.
        responses: repeated ResponseOp = 3,
    }

    /// Removes all versions that are overwritten or deleted before a revision
    /// (`etcdserverpb.CompactionRequest`).
    CompactionRequest {
        /// The oldest revision that stays readable.
        revision: int64 = 1,
        /// Whether to respond only after the versions are removed from the disk.
        physical: bool = 2,
    }
}
