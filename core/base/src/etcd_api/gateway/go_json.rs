//! The JSON of Go's `encoding/json` for etcd's messages, as `etcdctl -w json` prints it.
//!
//! It differs from the gateway's JSON: integers are numbers, enumerations too, and a `oneof` is
//! an object with the Go names. Fields with default values are left out in both.

use base64::engine::Engine as _;
use base64::engine::general_purpose::STANDARD;
use prost::Message as _;
use serde_json::{Map, Value, json};

use crate::etcd_api::schema::{Described as _, FieldSchema, FieldType, MessageSchema};
use crate::etcd_api::{Event, Response, ResponseHeader, ResponseOp};

use super::{WireField, WireFields};

/// A response as JSON.
pub fn response(response: &Response) -> Map<String, Value> {
    let message = MessageSchema::of_response(response.number());
    message.map_or_else(Map::new, |message| message.go_json(&response.encode()))
}

/// A header as JSON.
pub fn header(header: &ResponseHeader) -> Map<String, Value> {
    ResponseHeader::schema().go_json(&header.encode_to_vec())
}

/// An event as JSON.
pub fn event(event: &Event) -> Map<String, Value> {
    Event::schema().go_json(&event.encode_to_vec())
}

impl MessageSchema {
    fn go_json(&self, bytes: &[u8]) -> Map<String, Value> {
        let mut object = Map::new();
        for part in WireFields(bytes) {
            let Some(field) = self.field(part.number) else {
                continue;
            };
            let value = field.go_json(&part);
            if std::ptr::eq(self, ResponseOp::schema()) {
                let one_of = json!({field.name: value});
                object.insert("Response".to_owned(), one_of);
            } else {
                field.insert(&mut object, value);
            }
        }
        object
    }
}

impl FieldSchema {
    fn go_json(&self, part: &WireField<'_>) -> Value {
        let value = part.value;
        let bytes = part.bytes;
        match self.kind {
            FieldType::Bool => (value != 0).into(),
            FieldType::Int64 | FieldType::Enum(_) => value.cast_signed().into(),
            FieldType::Uint64 | FieldType::Uint32 => value.into(),
            FieldType::String => String::from_utf8_lossy(bytes).into(),
            FieldType::Bytes => STANDARD.encode(bytes).into(),
            FieldType::Message(message) => message().go_json(bytes).into(),
        }
    }
}
