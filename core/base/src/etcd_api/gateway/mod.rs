//! The JSON of etcd's gateway (grpc-gateway's `runtime/marshal_jsonpb.go`, with
//! `golang/protobuf/jsonpb`).
//!
//! One reader and one writer serve all messages. Both work on the encoded protobuf bytes, with a
//! table of the fields ([`MessageSchema`]).
//!
//! - 64-bit integers are strings. Numbers are accepted too.
//! - Fields with default values are left out, except in a `oneof`.
//! - Bytes are padded standard base64. etcd accepts no other alphabet.
//! - Fields have their names in the proto. Their camel case is accepted too.
//! - Enumerations have names. Numbers are accepted too.
//! - Unknown fields and `null` are ignored. The last of two equal names counts.
//!
//! Two differences from etcd: text after a request is an error here, and errors about invalid
//! JSON have other texts.

pub mod go_json;
mod unmarshal;

use base64::engine::Engine as _;
use base64::engine::general_purpose::STANDARD;
use prost::Message as _;
use prost::encoding::decode_varint;
use serde_json::value::RawValue;
use serde_json::{Map, Value, json};

use super::schema::{Described, EnumSchema, FieldSchema, FieldType};
use super::{
    CampaignRequest, CampaignResponse, Code, EmptyResponse, Error, LeaderRequest, LeaderResponse,
    LockRequest, LockResponse, Operation, ProclaimRequest, Request, ResignRequest, Response,
    StreamRequest, StreamResponse, UnlockRequest, WatchRequest, WatchResponse,
};

pub use super::schema::MessageSchema;
pub use unmarshal::{UnknownFields, UnmarshalError};

/// The path of watch streams.
pub const WATCH_PATH: &str = "/v3/watch";

/// The path of keep-alive streams.
pub const KEEP_ALIVE_PATH: &str = "/v3/lease/keepalive";

/// The number of [`Request::LeaseKeepAlive`].
const KEEP_ALIVE: u8 = 12;

/// The number of the call with this path, if there is one. This also accepts the paths
/// of version 3.3 and the old paths of leases (`etcdserverpb/rpc.proto`,
/// `additional_bindings`).
#[must_use]
pub fn call_for_path(path: &str) -> Option<u8> {
    let rest = path
        .strip_prefix("/v3/")
        .or_else(|| path.strip_prefix("/v3beta/"))?;
    let rest = match rest {
        "kv/lease/revoke" | "kv/lease/timetolive" | "kv/lease/leases" => &rest[3..],
        _ => rest,
    };
    let mut paths = Request::PATHS.iter();
    let (_, number) = paths.find(|(known, _)| known[4..] == *rest)?;
    Some(*number)
}

/// Parses the body of an HTTP request. An empty body means a request with default fields.
///
/// # Errors
/// No call has this path, or the body is invalid.
pub fn request_for_path(path: &str, body: &str) -> Result<Request, UnmarshalError> {
    let number = call_for_path(path).ok_or_else(|| UnmarshalError::new("Not Found"))?;
    parse_request(number, if body.is_empty() { "{}" } else { body })
}

/// Parses a request with this number (`Request::number`).
///
/// # Errors
/// No call has this number, or the text is invalid.
pub fn parse_request(number: u8, text: &str) -> Result<Request, UnmarshalError> {
    let missing = || UnmarshalError::new("Not Found");
    let bytes = MessageSchema::of_request(number)
        .ok_or_else(missing)?
        .proto_from_json(text)?;
    Request::decode(number, &bytes).ok_or_else(missing)
}

/// Parses a client's message on a watch stream.
///
/// # Errors
/// The text is invalid.
pub fn parse_watch_request(text: &str) -> Result<StreamRequest, UnmarshalError> {
    let bytes = WatchRequest::schema().proto_from_json(text)?;
    StreamRequest::decode(0, &bytes).ok_or_else(|| UnmarshalError::new("Not Found"))
}

/// Parses a client's message on a stream with this number (`StreamRequest::number`). Unknown
/// fields are errors.
///
/// # Errors
/// No streaming call has this number, or the value is invalid.
pub fn parse_stream_request(number: u8, value: &RawValue) -> Result<StreamRequest, UnmarshalError> {
    let schema = match number {
        0 => Some(WatchRequest::schema()),
        _ => MessageSchema::of_request(KEEP_ALIVE),
    };
    let missing = || UnmarshalError::new("Not Found");
    let message = schema.ok_or_else(missing)?;
    let bytes = message.proto_from_value(value, UnknownFields::Reject)?;
    StreamRequest::decode(number, &bytes).ok_or_else(missing)
}

/// Parses a client's message on a keep-alive stream.
///
/// # Errors
/// The text is invalid.
pub fn parse_keep_alive_request(text: &str) -> Result<StreamRequest, UnmarshalError> {
    match parse_request(KEEP_ALIVE, text)? {
        Request::LeaseKeepAlive(request) => Ok(StreamRequest::LeaseKeepAlive(request)),
        _ => Err(UnmarshalError::new("Not Found")),
    }
}

/// A request as JSON.
#[must_use]
pub fn request_json(request: &Request) -> String {
    to_json(
        MessageSchema::of_request(request.number()),
        &request.encode(),
    )
}

/// A response as JSON.
#[must_use]
pub fn response_json(response: &Response) -> String {
    to_json(
        MessageSchema::of_response(response.number()),
        &response.encode(),
    )
}

/// A response without its header: the name of the call (`Request::label`), and the other fields
/// as JSON.
#[must_use]
pub fn response_body_json(response: &Response) -> (&'static str, String) {
    let number = response.number();
    let name = Request::blank(number).map_or("unknown", |request| request.label());
    let mut bytes = &response.encode()[..];
    let mut parts = WireFields(bytes);
    if parts.next().is_some_and(|part| part.number == 1) {
        bytes = parts.0;
    }
    (name, to_json(MessageSchema::of_response(number), bytes))
}

/// A client's message on a stream as JSON.
#[must_use]
pub fn stream_request_json(request: &StreamRequest) -> String {
    match request {
        StreamRequest::Watch(request) => json_of(request),
        StreamRequest::LeaseKeepAlive(request) => to_json(
            MessageSchema::of_request(KEEP_ALIVE),
            &request.encode_to_vec(),
        ),
    }
}

/// A member's message on a stream as JSON: `{"result":…}`.
#[must_use]
pub fn stream_response_json(response: &StreamResponse) -> String {
    let result = match response {
        StreamResponse::Watch(response) => json_of(response),
        StreamResponse::LeaseKeepAlive(response) => to_json(
            MessageSchema::of_response(KEEP_ALIVE),
            &response.encode_to_vec(),
        ),
    };
    format!("{{\"result\":{result}}}")
}

/// An operation in the log: the name of the call (`Request::label`), and the message as JSON.
#[must_use]
pub fn operation_json(operation: &Operation) -> (&'static str, String) {
    match operation {
        Operation::Authenticate(request) => ("authenticate", json_of(request)),
        Operation::Attributes(request) => ("attributes", json_of(request)),
        // The text of a trace decides its hash, and it never had names for these reads.
        Operation::UserGet(_)
        | Operation::UserList(_)
        | Operation::RoleGet(_)
        | Operation::RoleList(_) => ("unknown", String::new()),
        _ => operation
            .request()
            .map_or(("unknown", String::new()), |request| {
                (request.label(), request_json(&request))
            }),
    }
}

/// An error as the body of an HTTP response with the status [`http_status`].
#[must_use]
pub fn error_json(error: &Error) -> String {
    let message = error.message();
    let code = error.code() as u64;
    json!({"code": code, "message": message}).to_string()
}

/// An error on a stream as JSON: `{"error":…}`.
#[must_use]
pub fn stream_error_json(error: &Error) -> String {
    format!("{{\"error\":{}}}", error_json(error))
}

/// The HTTP status of a gRPC code (grpc-gateway's `runtime/errors.go`, `HTTPStatusFromCode`).
#[must_use]
pub fn http_status(code: Code) -> u16 {
    match code {
        Code::Canceled => 499,
        Code::InvalidArgument | Code::OutOfRange | Code::FailedPrecondition => 400,
        Code::DeadlineExceeded => 504,
        Code::NotFound => 404,
        Code::PermissionDenied => 403,
        Code::Unauthenticated => 401,
        Code::ResourceExhausted => 429,
        Code::Unavailable => 503,
        Code::Unknown | Code::DataLoss => 500,
    }
}

fn json_of<T: Described + prost::Message>(message: &T) -> String {
    T::schema().json_from_proto(&message.encode_to_vec())
}

fn to_json(message: Option<&MessageSchema>, bytes: &[u8]) -> String {
    message.map_or_else(String::new, |message| message.json_from_proto(bytes))
}

impl MessageSchema {
    /// The schema of the request with this number (`Request::number`).
    #[must_use]
    pub fn of_request(number: u8) -> Option<&'static Self> {
        Request::schemas(number).map(|(request, _)| request)
    }

    /// The schema of the response with this number.
    #[must_use]
    pub fn of_response(number: u8) -> Option<&'static Self> {
        Request::schemas(number).map(|(_, response)| response)
    }

    /// The schemas of the request and the response of a call about locks or elections, by its path.
    #[must_use]
    pub fn of_concurrency_call(path: &str) -> Option<(&'static Self, &'static Self)> {
        Some(match path {
            "/v3/lock/lock" => (LockRequest::schema(), LockResponse::schema()),
            "/v3/lock/unlock" => (UnlockRequest::schema(), EmptyResponse::schema()),
            "/v3/election/campaign" => (CampaignRequest::schema(), CampaignResponse::schema()),
            "/v3/election/proclaim" => (ProclaimRequest::schema(), EmptyResponse::schema()),
            "/v3/election/leader" => (LeaderRequest::schema(), LeaderResponse::schema()),
            "/v3/election/resign" => (ResignRequest::schema(), EmptyResponse::schema()),
            _ => return None,
        })
    }

    /// The schema of [`super::WatchResponse`].
    #[must_use]
    pub fn of_watch_response() -> &'static Self {
        WatchResponse::schema()
    }

    /// Converts an encoded message to JSON. Unknown fields are left out.
    #[must_use]
    pub fn json_from_proto(&self, bytes: &[u8]) -> String {
        Value::Object(self.json(bytes)).to_string()
    }

    /// Counts the messages nested in an encoded one, itself included; `None` if there are more
    /// than `depth` levels. It allocates nothing, so it is safe before decoding.
    pub fn message_count(&self, bytes: &[u8], depth: u32) -> Option<usize> {
        let depth = depth.checked_sub(1)?;
        let mut count = 1;
        for part in WireFields(bytes) {
            if let Some(FieldType::Message(message)) =
                self.field(part.number).map(|field| field.kind)
            {
                count += message().message_count(part.bytes, depth)?;
            }
        }
        Some(count)
    }

    fn json(&self, bytes: &[u8]) -> Map<String, Value> {
        let mut object = Map::new();
        for part in WireFields(bytes) {
            if let Some(field) = self.field(part.number) {
                field.insert(&mut object, field.json(&part));
            }
        }
        object
    }

    fn field(&self, number: u64) -> Option<&'static FieldSchema> {
        self.0
            .iter()
            .find(|field| u64::from(field.number) == number)
    }
}

impl FieldSchema {
    fn json(&self, part: &WireField<'_>) -> Value {
        let WireField {
            number: _,
            value,
            bytes,
        } = *part;
        match self.kind {
            FieldType::Bool => (value != 0).into(),
            FieldType::Int64 => value.cast_signed().to_string().into(),
            FieldType::Uint64 => value.to_string().into(),
            FieldType::Uint32 => value.into(),
            FieldType::String => String::from_utf8_lossy(bytes).into(),
            FieldType::Bytes => STANDARD.encode(bytes).into(),
            FieldType::Message(message) => message().json(bytes).into(),
            FieldType::Enum(names) if self.is_list => {
                let mut rest = bytes;
                let values = std::iter::from_fn(|| decode_varint(&mut rest).ok());
                values.map(|number| names.json(number)).collect()
            }
            FieldType::Enum(names) => names.json(value),
        }
    }

    /// Adds a value to the object of its message. Values of a repeated field are collected in an
    /// array.
    pub(super) fn insert(&self, object: &mut Map<String, Value>, value: Value) {
        if !self.is_list {
            object.insert(self.name.to_owned(), value);
            return;
        }
        let list = object.entry(self.name).or_insert_with(|| json!([]));
        if let Value::Array(list) = list {
            match value {
                // Repeated enumerations are packed into one wire field.
                Value::Array(values) => list.extend(values),
                value => list.push(value),
            }
        }
    }
}

impl EnumSchema {
    fn json(&self, value: u64) -> Value {
        let place = usize::try_from(value).ok();
        match place.and_then(|place| self.values.get(place)) {
            Some(name) => (*name).into(),
            // Negative numbers are encoded with 64 bits.
            None => value.cast_signed().into(),
        }
    }
}

/// One field of an encoded message.
#[derive(Debug)]
pub struct WireField<'b> {
    pub number: u64,
    /// The value, if it is a number.
    pub value: u64,
    /// The value, if it is length-delimited.
    bytes: &'b [u8],
}

/// Iterates over the fields of an encoded message. It stops at a wire type that etcd does not
/// use.
#[derive(Debug)]
pub struct WireFields<'b>(pub &'b [u8]);

impl<'b> Iterator for WireFields<'b> {
    type Item = WireField<'b>;

    fn next(&mut self) -> Option<WireField<'b>> {
        const NUMBER: u64 = 0;
        const BYTES: u64 = 2;
        let key = decode_varint(&mut self.0).ok()?;
        let value = decode_varint(&mut self.0).ok()?;
        let number = key >> 3;
        let bytes = match key & 7 {
            NUMBER => &[][..],
            BYTES => {
                let (bytes, rest) = self.0.split_at_checked(usize::try_from(value).ok()?)?;
                self.0 = rest;
                bytes
            }
            _ => return None,
        };
        Some(WireField {
            number,
            value,
            bytes,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// JSON texts that each set one field of a message or of a nested message.
    fn examples(message: &MessageSchema, depth: u32) -> Vec<String> {
        let mut all = vec!["{}".to_owned()];
        for field in message.0 {
            let values = match field.kind {
                FieldType::Bool => vec!["true".to_owned()],
                FieldType::Int64 => vec!["\"-7\"".to_owned()],
                FieldType::Uint64 => vec!["\"18446744073709551615\"".to_owned()],
                FieldType::Uint32 => vec!["4294967295".to_owned()],
                FieldType::String => vec!["\"text\"".to_owned()],
                FieldType::Bytes => vec!["\"/+8=\"".to_owned()],
                FieldType::Enum(names) => vec![format!("\"{}\"", names.values[1])],
                // Transactions may be nested.
                FieldType::Message(_) if depth == 4 => Vec::new(),
                FieldType::Message(nested) => examples(nested(), depth + 1),
            };
            for value in values {
                let value = if field.is_list {
                    format!("[{value},{value}]")
                } else {
                    value
                };
                all.push(format!("{{\"{}\":{value}}}", field.name));
            }
        }
        all
    }

    #[test]
    fn messages_come_back_from_json() {
        for &(path, number) in Request::PATHS {
            let (request_schema, response_schema) = Request::schemas(number).unwrap();
            for text in examples(request_schema, 0) {
                let request = parse_request(number, &text).unwrap();
                assert_eq!(request_json(&request), text, "{path}");
            }
            for text in examples(response_schema, 0) {
                let bytes = response_schema.proto_from_json(&text).unwrap();
                let response = Response::decode(number, &bytes).unwrap();
                assert_eq!(response_json(&response), text, "{path}");
            }
        }
        for text in examples(WatchRequest::schema(), 0) {
            let request = parse_watch_request(&text).unwrap();
            assert_eq!(stream_request_json(&request), text);
        }
        for text in examples(WatchResponse::schema(), 0) {
            let bytes = WatchResponse::schema().proto_from_json(&text).unwrap();
            let response = WatchResponse::decode(&bytes[..]).unwrap();
            assert_eq!(json_of(&response), text);
        }
    }
}
