//! Encoding and decoding requests.

use bytes::Bytes;
use prost::encoding::encode_varint;

use crate::limits::{MAX_PEER_URL_BYTES, MAX_PEER_URLS, is_call, message_count};
use glassraft_base::etcd_api::gateway::WireFields;
use glassraft_base::etcd_api::{
    MemberAddRequest, MemberListRequest, MemberPromoteRequest, MemberRemoveRequest,
    MemberUpdateRequest, Request,
};
use glassraft_base::{Micros, NodeId};
use glassraft_world::Action;

use super::format::{MembersRequest, RequestOption, WireAction};
use super::texts::{TextReader, TextRef, TextWriter};

/// The timeout that is not written, in µs.
const DEFAULT_TIMEOUT_US: Micros = 5_000_000;

/// The form of a request in a link.
pub(super) fn encode(
    node: NodeId,
    request: &Request,
    timeout_us: Micros,
    texts: &mut TextWriter,
) -> WireAction {
    let is_default = timeout_us == DEFAULT_TIMEOUT_US;
    match request {
        Request::Put(put) => {
            let key = texts.add(&put.key);
            let value = texts.add(&put.value);
            let options = options(request);
            if is_default && options.is_empty() {
                WireAction::Put(node, key, value)
            } else {
                WireAction::PutWith(node, key, value, timeout_us, options)
            }
        }
        Request::Range(range) => {
            let key = texts.add(&range.key);
            let options = options(request);
            if is_default && options.is_empty() && range.range_end.is_empty() {
                return WireAction::Get(node, key);
            }
            let end = texts.add(&range.range_end);
            WireAction::Range(node, key, end, timeout_us, options)
        }
        Request::DeleteRange(delete) => {
            let key = texts.add(&delete.key);
            let end = texts.add(&delete.range_end);
            WireAction::DeleteRange(node, key, end, timeout_us, options(request))
        }
        request if request.is_about_members() => {
            WireAction::Members(node, timeout_us, encode_members(request, texts))
        }
        request => {
            let message = texts.add(&request.encode().into());
            WireAction::Call(node, timeout_us, request.number().into(), message)
        }
    }
}

fn encode_members(request: &Request, texts: &mut TextWriter) -> MembersRequest {
    let mut add = |urls: &[String]| {
        let urls = urls.iter();
        urls.map(|url| texts.add(&url.clone().into())).collect()
    };
    match request {
        Request::MemberAdd(request) => {
            MembersRequest::Add(add(&request.peer_urls), request.is_learner)
        }
        Request::MemberUpdate(request) => {
            MembersRequest::Update(request.id, add(&request.peer_urls))
        }
        Request::MemberRemove(request) => MembersRequest::Remove(request.id),
        Request::MemberPromote(request) => MembersRequest::Promote(request.id),
        Request::MemberList(list) if list.linearizable => MembersRequest::ListNewest,
        _ => MembersRequest::List,
    }
}

/// The options of a put, a read or a deletion.
fn options(request: &Request) -> Vec<RequestOption> {
    let bytes = request.encode();
    let fields = WireFields(&bytes)
        .map(|field| (field.number, field.value.cast_signed()))
        .filter_map(|(number, value)| Some((u8::try_from(number).ok()?, value)));
    fields.skip_while(|(number, _)| *number <= 2).collect()
}

/// The action of a request; `None` if the form is invalid, or is not that of a request.
pub(super) fn decode(wire: WireAction, texts: &mut TextReader) -> Option<Action> {
    const RANGE: u8 = 0;
    const PUT: u8 = 1;
    const DELETE_RANGE: u8 = 2;
    let mut about_keys = |number, key, second: Option<TextRef>, options: &[RequestOption]| {
        let key = texts.get(key)?;
        let second = second.map_or(Some(Bytes::new()), |second| texts.get(second))?;
        decode_about_keys(number, key, second, options)
    };
    let (node, request, timeout_us) = match wire {
        WireAction::Put(node, key, value) => {
            let request = about_keys(PUT, key, Some(value), &[])?;
            (node, request, DEFAULT_TIMEOUT_US)
        }
        WireAction::Get(node, key) => {
            let request = about_keys(RANGE, key, None, &[])?;
            (node, request, DEFAULT_TIMEOUT_US)
        }
        WireAction::PutWith(node, key, value, timeout_us, options) => (
            node,
            about_keys(PUT, key, Some(value), &options)?,
            timeout_us,
        ),
        WireAction::Range(node, key, end, timeout_us, options) => (
            node,
            about_keys(RANGE, key, Some(end), &options)?,
            timeout_us,
        ),
        WireAction::DeleteRange(node, key, end, timeout_us, options) => (
            node,
            about_keys(DELETE_RANGE, key, Some(end), &options)?,
            timeout_us,
        ),
        WireAction::Members(node, timeout_us, members) => {
            (node, decode_members(members, texts)?, timeout_us)
        }
        WireAction::Call(node, timeout_us, number, message) => {
            let number = u8::try_from(number).ok()?;
            let message = texts.get(message)?;
            // A few bytes can decode to a large request, so its messages are counted first.
            message_count(number, &message)?;
            let request = Request::decode(number, &message).filter(is_call)?;
            (node, request, timeout_us)
        }
        _ => return None,
    };
    Some(Action::Request {
        node,
        request,
        timeout_us,
    })
}

/// A put, a read or a deletion.
fn decode_about_keys(
    number: u8,
    key: Bytes,
    second: Bytes,
    options: &[RequestOption],
) -> Option<Request> {
    let mut bytes = Vec::new();
    for (field, value) in options {
        encode_varint(u64::from(*field) << 3, &mut bytes);
        encode_varint(value.cast_unsigned(), &mut bytes);
    }
    let mut request = Request::decode(number, &bytes)?;
    // Protobuf skips unknown fields, and truncates numbers that are too large.
    if self::options(&request) != options {
        return None;
    }
    match &mut request {
        Request::Put(put) => (put.key, put.value) = (key, second),
        Request::Range(range) => (range.key, range.range_end) = (key, second),
        Request::DeleteRange(delete) => (delete.key, delete.range_end) = (key, second),
        _ => return None,
    }
    Some(request)
}

fn decode_members(members: MembersRequest, texts: &mut TextReader) -> Option<Request> {
    // Many references to one long text would take much memory, so the limits are checked first.
    let mut get = |urls: Vec<TextRef>| {
        if urls.len() > MAX_PEER_URLS {
            return None;
        }
        let urls = urls.into_iter().map(|url| {
            let url = texts.get(url)?;
            let is_short = url.len() <= MAX_PEER_URL_BYTES;
            String::from_utf8(is_short.then(|| url.to_vec())?).ok()
        });
        urls.collect()
    };
    Some(match members {
        MembersRequest::Add(urls, is_learner) => Request::MemberAdd(MemberAddRequest {
            peer_urls: get(urls)?,
            is_learner,
        }),
        MembersRequest::Update(id, urls) => Request::MemberUpdate(MemberUpdateRequest {
            id,
            peer_urls: get(urls)?,
        }),
        MembersRequest::Remove(id) => Request::MemberRemove(MemberRemoveRequest { id }),
        MembersRequest::Promote(id) => Request::MemberPromote(MemberPromoteRequest { id }),
        MembersRequest::List => Request::MemberList(MemberListRequest::default()),
        MembersRequest::ListNewest => Request::MemberList(MemberListRequest { linearizable: true }),
    })
}
