//! Objects as JSON.

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use serde_json::{Map, Value};

use crate::date::Date;

use super::envelope::Stored;
use super::schema::{self, Field};
use super::wire::{Raw, field, fields};

/// The maximum depth of nested types, which no object of Kubernetes exceeds.
const MAX_DEPTH: usize = 40;

/// All fields of an object, under the names that `kubectl get -o json` prints. `None` if the value is no object of
/// Kubernetes.
#[must_use]
pub fn object(value: &[u8]) -> Option<Value> {
    let (api_version, kind, message) = match Stored::read(value)? {
        Stored::Protobuf {
            api_version,
            kind,
            message,
        } => (api_version, kind, message),
        Stored::Json(json) => return serde_json::from_slice(json).ok(),
    };
    let name = schema::type_of(api_version, kind)?;
    let mut object = Map::new();
    object.insert("apiVersion".to_owned(), api_version.into());
    object.insert("kind".to_owned(), kind.into());
    add_fields(&mut object, name, message, 0);
    Some(Value::Object(object))
}

fn add_fields(object: &mut Map<String, Value>, of: &str, message: &[u8], depth: usize) {
    let known = schema::fields(of);
    for (number, raw) in fields(message) {
        let found = known.iter().find(|field| field.number == number);
        if depth < MAX_DEPTH
            && let Some(field) = found
        {
            add_field(object, field, raw, depth);
        }
    }
}

/// Adds a field. Each element of a list and each entry of a map is a field of its own.
fn add_field(object: &mut Map<String, Value>, field: &Field, raw: Raw<'_>, depth: usize) {
    let Field { name, shape, .. } = *field;
    if name == "." {
        add_fields(object, shape, raw.bytes().unwrap_or_default(), depth + 1);
    } else if let Some(element) = shape.strip_prefix("[]") {
        let list = object
            .entry(name)
            .or_insert_with(|| Value::Array(Vec::new()));
        if let (Some(list), Some(value)) = (list.as_array_mut(), value(element, raw, depth)) {
            list.push(value);
        }
    } else if let Some(element) = shape.strip_prefix("{}") {
        let entry = raw.bytes().unwrap_or_default();
        let key = self::field(entry, 1)
            .and_then(Raw::text)
            .unwrap_or_default();
        let value = self::field(entry, 2).unwrap_or(Raw::Bytes(&[]));
        let map = object
            .entry(name)
            .or_insert_with(|| Value::Object(Map::new()));
        if let (Some(map), Some(value)) = (map.as_object_mut(), self::value(element, value, depth))
        {
            map.insert(key.to_owned(), value);
        }
    } else if let Some(value) = value(shape, raw, depth) {
        object.insert(name.to_owned(), value);
    }
}

/// A single value. `None` if JSON leaves it out.
fn value(shape: &str, raw: Raw<'_>, depth: usize) -> Option<Value> {
    if let Some(shape) = shape.strip_prefix('?') {
        let is_zero = matches!(raw, Raw::Number(0) | Raw::Bytes([]));
        return if is_zero {
            None
        } else {
            value(shape, raw, depth)
        };
    }
    if let Some(element) = shape.strip_prefix("[]") {
        // A list as the value of a map is a message of its own.
        let items = fields(raw.bytes()?)
            .filter(|(number, _)| *number == 1)
            .filter_map(|(_, item)| value(element, item, depth));
        return Some(items.collect());
    }
    Some(match (shape, raw) {
        ("bool", Raw::Number(number)) => (number != 0).into(),
        ("int", Raw::Number(number)) => number.cast_signed().into(),
        ("string", raw) => String::from_utf8_lossy(raw.bytes()?).into(),
        ("bytes", raw) => BASE64_STANDARD.encode(raw.bytes()?).into(),
        ("json", raw) => serde_json::from_slice(field(raw.bytes()?, 1)?.bytes()?).ok()?,
        ("quantity", raw) => field(raw.bytes()?, 1)?.text()?.into(),
        ("time", raw) => format!("{}Z", time(raw)?).into(),
        ("microtime", raw) => {
            let microseconds = number(raw, 2).unwrap_or(0) / 1_000;
            format!("{}.{microseconds:06}Z", time(raw)?).into()
        }
        // Type 0 is a number, and 1 a text.
        ("intorstring", raw) => match number(raw, 1).unwrap_or(0) {
            0 => number(raw, 2).unwrap_or(0).into(),
            _ => field(raw.bytes()?, 3)?.text()?.into(),
        },
        (of, raw) => {
            let mut object = Map::new();
            add_fields(&mut object, of, raw.bytes()?, depth + 1);
            Value::Object(object)
        }
    })
}

fn number(message: Raw<'_>, of: u32) -> Option<i64> {
    match field(message.bytes()?, of)? {
        Raw::Number(number) => Some(number.cast_signed()),
        Raw::Bytes(_) => None,
    }
}

/// A time in whole seconds, without its zone. One that was never set has no fields.
fn time(raw: Raw<'_>) -> Option<String> {
    let date = Date::from_unix(number(raw, 1)?)?;
    let Date {
        year, month, day, ..
    } = date;
    Some(format!("{year:04}-{month:02}-{day:02}T{}", date.clock()))
}
