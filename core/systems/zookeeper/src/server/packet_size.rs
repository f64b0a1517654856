//! The sizes of requests and responses in ZooKeeper's encoding, Jute.
//!
//! A znode has no limit of its own. Instead, whoever receives too large a packet closes the connection. Because a response has more
//! overhead than a request, a value just below the limit can be written but not read.

use bytes::Bytes;

use crate::request::{Read, Request, Response, Write};
use crate::tree::Path;
use glassraft_base::{Behaviour, Change};

/// The largest packet that a server or a client accepts (`jute.maxbuffer`).
const MAX_PACKET_BYTES: usize = 0xf_ffff;

const INTEGER_BYTES: usize = 4;
const REQUEST_HEADER_BYTES: usize = 8;
const RESPONSE_HEADER_BYTES: usize = 16;
/// The size of the header that precedes each operation of a multi, and follows the last.
const MULTI_HEADER_BYTES: usize = 9;
const OPEN_ACL_BYTES: usize = 27;
const STAT_BYTES: usize = 68;

pub(super) fn exceeds_limit(packet_bytes: usize, behaviour: Behaviour) -> bool {
    packet_bytes > MAX_PACKET_BYTES && behaviour.has(Change::ZooKeeperPacketLimit)
}

pub(super) fn request_bytes(request: &Request) -> usize {
    let body = match request {
        Request::Write(write) => write_bytes(write),
        Request::Read(Read::Ephemerals(prefix), _) => path_bytes(prefix),
        // One byte says whether the read sets a watch.
        Request::Read(
            Read::Data(path) | Read::Exists(path) | Read::Children(path) | Read::Descendants(path),
            _,
        ) => path_bytes(path) + 1,
        Request::AddWatch(path, _) | Request::RemoveWatches(path) => {
            path_bytes(path) + INTEGER_BYTES
        }
        Request::Sync => 0,
    };
    REQUEST_HEADER_BYTES + body
}

/// The size of a response with a znode's data or children. Of any other response, only the header is counted.
pub(super) fn response_bytes(response: &Response) -> usize {
    let body = match response {
        Response::Data(data, _) => data_bytes(data.as_ref()) + STAT_BYTES,
        Response::Children(names, _) => INTEGER_BYTES + names.iter().map(path_bytes).sum::<usize>(),
        _ => 0,
    };
    RESPONSE_HEADER_BYTES + body
}

fn write_bytes(write: &Write) -> usize {
    match write {
        Write::Create { path, data, .. } => {
            path_bytes(path) + data_bytes(data.as_ref()) + OPEN_ACL_BYTES + INTEGER_BYTES
        }
        Write::SetData { path, data, .. } => {
            path_bytes(path) + data_bytes(data.as_ref()) + INTEGER_BYTES
        }
        Write::Delete { path, .. } | Write::Check { path, .. } => path_bytes(path) + INTEGER_BYTES,
        Write::Multi(writes) => {
            (writes.len() + 1) * MULTI_HEADER_BYTES + writes.iter().map(write_bytes).sum::<usize>()
        }
        Write::Reconfigure
        | Write::CreateSession(_)
        | Write::CloseSession
        | Write::DeleteContainer(_) => 0,
    }
}

fn path_bytes(path: &Path) -> usize {
    INTEGER_BYTES + path.len()
}

fn data_bytes(data: Option<&Bytes>) -> usize {
    INTEGER_BYTES + data.map_or(0, Bytes::len)
}
