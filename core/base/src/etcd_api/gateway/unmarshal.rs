//! Requests from JSON: converts JSON to protobuf bytes, as Go unmarshals it.

use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;

use base64::engine::Engine as _;
use base64::engine::general_purpose::{GeneralPurpose, PAD};
use base64::{DecodeError, alphabet};
use prost::encoding::encode_varint;
use serde::Deserialize;
use serde_json::value::RawValue;

use crate::etcd_api::schema::{EnumSchema, FieldSchema, FieldType, MessageSchema};

/// Go's `base64.StdEncoding`: padded, and without a check of the trailing bits.
const STANDARD: GeneralPurpose = GeneralPurpose::new(
    &alphabet::STANDARD,
    PAD.with_decode_allow_trailing_bits(true),
);

/// Why a JSON text is not a valid message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnmarshalError {
    /// The path to the invalid field, as `success[0].request_put.key`; empty for the whole text.
    pub path: String,
    /// The reason, with the text of etcd's gateway if it has one.
    pub message: String,
}

impl UnmarshalError {
    /// An error with this message.
    pub fn new(message: &str) -> Self {
        Self {
            path: String::new(),
            message: message.to_owned(),
        }
    }

    /// Adds the name of the enclosing field to the path of the error.
    pub fn inside(mut self, name: &str) -> Self {
        if !self.path.is_empty() && !self.path.starts_with('[') {
            self.path.insert(0, '.');
        }
        self.path.insert_str(0, name);
        self
    }
}

impl fmt::Display for UnmarshalError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.path.is_empty() {
            f.write_str(&self.message)
        } else {
            write!(f, "{}: {}", self.path, self.message)
        }
    }
}

impl std::error::Error for UnmarshalError {}

/// How unknown fields are treated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnknownFields {
    /// Unknown fields are ignored, as in etcd's gateway.
    Ignore,
    /// Unknown fields are an error, as in scenario files.
    Reject,
}

fn unknown_field(name: &str) -> UnmarshalError {
    UnmarshalError::new(&format!("unknown field `{}`", truncated(name)))
}

/// The maximum depth of nested messages. Each level takes a recursive call.
const MAX_DEPTH: u32 = 128;

/// A JSON value. As in Go, nested values stay unparsed until they are needed.
#[derive(Debug)]
enum Json<'a> {
    Null,
    Bool(bool),
    Number(&'a str),
    String(String),
    Array(Vec<&'a RawValue>),
    Object(BTreeMap<String, &'a RawValue>),
}

impl<'a> Json<'a> {
    fn new(value: &'a RawValue) -> Result<Self, UnmarshalError> {
        let text = value.get();
        Ok(match text.as_bytes()[0] {
            b'n' => Self::Null,
            b't' | b'f' => Self::Bool(text == "true"),
            b'"' => Self::String(parse(text)?),
            b'[' => Self::Array(parse(text)?),
            b'{' => Self::Object(parse(text)?),
            _ => Self::Number(text),
        })
    }

    /// The error for a value that does not fit its field, whose Go type is `type_name`.
    fn type_error(&self, type_name: &str) -> UnmarshalError {
        let kind = match self {
            Self::Null => "null",
            Self::Bool(_) => "bool",
            Self::Number(_) => "number",
            Self::String(_) => "string",
            Self::Array(_) => "array",
            Self::Object(_) => "object",
        };
        UnmarshalError::new(&format!(
            "json: cannot unmarshal {kind} into Go value of type {type_name}"
        ))
    }
}

fn parse<'a, T: Deserialize<'a>>(text: &'a str) -> Result<T, UnmarshalError> {
    serde_json::from_str(text).map_err(|error| UnmarshalError::new(&error.to_string()))
}

impl MessageSchema {
    /// Converts a JSON text to an encoded message.
    ///
    /// # Errors
    /// The text is not JSON, or a value does not fit its field.
    pub fn proto_from_json(&self, text: &str) -> Result<Vec<u8>, UnmarshalError> {
        self.proto_from_value(parse(text)?, UnknownFields::Ignore)
    }

    /// Converts a JSON value to an encoded message.
    pub fn proto_from_value(
        &self,
        value: &RawValue,
        unknown: UnknownFields,
    ) -> Result<Vec<u8>, UnmarshalError> {
        let mut bytes = Vec::new();
        self.read_nested(value, unknown, MAX_DEPTH, &mut bytes)?;
        Ok(bytes)
    }

    fn read_nested(
        &self,
        value: &RawValue,
        unknown: UnknownFields,
        depth: u32,
        out: &mut Vec<u8>,
    ) -> Result<(), UnmarshalError> {
        let mut members = match Json::new(value)? {
            Json::Object(members) => members,
            Json::Null => return Ok(()),
            other => return Err(other.type_error("map[string]json.RawMessage")),
        };
        let depth = depth
            .checked_sub(1)
            .ok_or_else(|| UnmarshalError::new("json: exceeded max depth"))?;
        for field in self.0 {
            let original = members.remove(field.name);
            // If both names are given, Go uses the camel case.
            let Some(member) = members.remove(&json_name(field.name)).or(original) else {
                continue;
            };
            let read = field.read(member, unknown, depth, out);
            read.map_err(|problem| problem.inside(field.name))?;
        }
        match members.keys().next() {
            Some(name) if unknown == UnknownFields::Reject => Err(unknown_field(name)),
            _ => Ok(()),
        }
    }
}

/// Protobuf's JSON name of a field: `rangeEnd` for `range_end`.
fn json_name(name: &str) -> String {
    name[..1].to_owned() + &camel_case(name)[1..]
}

/// The Go name of a field: `ResponseDeleteRange` for `response_delete_range`.
pub(super) fn camel_case(name: &str) -> String {
    let words = name.split('_');
    words
        .map(|word| word[..1].to_ascii_uppercase() + &word[1..])
        .collect()
}

impl FieldSchema {
    /// Encodes a value; of an array, each item.
    fn read(
        &self,
        value: &RawValue,
        unknown: UnknownFields,
        depth: u32,
        out: &mut Vec<u8>,
    ) -> Result<(), UnmarshalError> {
        match Json::new(value)? {
            Json::Null => {}
            Json::Array(items) if self.is_list => {
                for (place, item) in items.into_iter().enumerate() {
                    let read = self.read_one(item, unknown, depth, out);
                    read.map_err(|problem| problem.inside(&format!("[{place}]")))?;
                }
            }
            other if self.is_list => return Err(other.type_error("[]json.RawMessage")),
            _ => self.read_one(value, unknown, depth, out)?,
        }
        Ok(())
    }

    fn read_one(
        &self,
        value: &RawValue,
        unknown: UnknownFields,
        depth: u32,
        out: &mut Vec<u8>,
    ) -> Result<(), UnmarshalError> {
        let number = match self.kind {
            FieldType::Message(message) => {
                let mut bytes = Vec::new();
                message().read_nested(value, unknown, depth, &mut bytes)?;
                return self.put(out, &bytes);
            }
            FieldType::String => return self.put(out, text(value, "string")?.as_bytes()),
            FieldType::Bytes => return self.put(out, &decode_base64(&text(value, "[]uint8")?)?),
            FieldType::Bool => match Json::new(value)? {
                Json::Bool(flag) => flag.into(),
                other => return Err(other.type_error("bool")),
            },
            FieldType::Int64 => integer::<i64>(value, "int64")?.cast_unsigned(),
            FieldType::Uint64 => integer(value, "uint64")?,
            FieldType::Uint32 => integer::<u32>(value, "uint32")?.into(),
            FieldType::Enum(names) => match names.read(value) {
                Ok(number) => i64::from(number).cast_unsigned(),
                // The gateway ignores unknown names, too.
                Err(_) if unknown == UnknownFields::Ignore && is_string(value) => return Ok(()),
                Err(error) => return Err(error),
            },
        };
        encode_varint(u64::from(self.number) << 3, out);
        encode_varint(number, out);
        Ok(())
    }

    fn put(&self, out: &mut Vec<u8>, bytes: &[u8]) -> Result<(), UnmarshalError> {
        const BYTES: u64 = 2;
        encode_varint(u64::from(self.number) << 3 | BYTES, out);
        encode_varint(bytes.len() as u64, out);
        out.extend_from_slice(bytes);
        Ok(())
    }
}

impl EnumSchema {
    fn read(&self, value: &RawValue) -> Result<i32, UnmarshalError> {
        let Json::String(name) = Json::new(value)? else {
            return integer(value, self.name);
        };
        let place = self.values.iter().position(|known| *known == name);
        let number = place.and_then(|place| i32::try_from(place).ok());
        number.ok_or_else(|| {
            let name = truncated(&name);
            UnmarshalError::new(&format!("unknown value {name:?} for enum {}", self.name))
        })
    }
}

fn is_string(value: &RawValue) -> bool {
    value.get().starts_with('"')
}

fn text(value: &RawValue, type_name: &str) -> Result<String, UnmarshalError> {
    match Json::new(value)? {
        Json::String(text) => Ok(text),
        // An item of an array; elsewhere `null` is ignored.
        Json::Null => Ok(String::new()),
        other => Err(other.type_error(type_name)),
    }
}

/// Decodes base64. Like Go, this ignores line breaks.
fn decode_base64(text: &str) -> Result<Vec<u8>, UnmarshalError> {
    let plain: String = text.chars().filter(|c| !"\r\n".contains(*c)).collect();
    STANDARD.decode(plain).map_err(|error| {
        let at = match error {
            DecodeError::InvalidByte(at, _) | DecodeError::InvalidLastSymbol { offset: at, .. } => {
                at
            }
            // The start of the incomplete group.
            DecodeError::InvalidLength(length) => length / 4 * 4,
            DecodeError::InvalidPadding => text.len() / 4 * 4,
        };
        UnmarshalError::new(&format!("illegal base64 data at input byte {at}"))
    })
}

/// Parses an integer, which may be quoted.
fn integer<N: FromStr>(value: &RawValue, type_name: &str) -> Result<N, UnmarshalError> {
    let number = match Json::new(value)? {
        Json::String(text) => parse::<Box<RawValue>>(&text)?,
        _ => value.to_owned(),
    };
    let number = match Json::new(&number)? {
        Json::Number(number) => number,
        other => return Err(other.type_error(type_name)),
    };
    number.parse().map_err(|_| {
        let number = truncated(number);
        UnmarshalError::new(&format!(
            "json: cannot unmarshal number {number} into Go value of type {type_name}"
        ))
    })
}

/// Truncates a text for an error message.
fn truncated(text: &str) -> &str {
    const MAX_BYTES: usize = 200;
    &text[..text.floor_char_boundary(MAX_BYTES)]
}
