//! Looks into a JSON value without parsing all of it, so that an entry which was seen before costs only a comparison.

use std::borrow::Cow;
use std::fmt;

use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use serde_json::value::RawValue;

/// The largest term or index. Larger ones are treated as unknown, so that no sum can overflow.
const MAX_NUMBER: u64 = 1 << 53;

/// The name of a field.
#[derive(Deserialize)]
pub(super) struct Name<'a>(#[serde(borrow)] pub(super) Cow<'a, str>);

/// The fields of an object, in their order.
pub(super) struct Object<'a>(pub(super) Vec<(Name<'a>, &'a RawValue)>);

impl<'de> Deserialize<'de> for Object<'de> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Fields;
        impl<'de> Visitor<'de> for Fields {
            type Value = Object<'de>;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("an object")
            }

            fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
                let fields = std::iter::from_fn(|| map.next_entry().transpose());
                Ok(Object(fields.collect::<Result<_, _>>()?))
            }
        }
        deserializer.deserialize_map(Fields)
    }
}

impl<'a> Object<'a> {
    pub(super) fn of(value: &'a RawValue) -> Option<Self> {
        let text = Some(value.get()).filter(|text| text.starts_with('{'))?;
        serde_json::from_str(text).ok()
    }

    pub(super) fn get(&self, name: &str) -> Option<&'a RawValue> {
        let found = self.0.iter().find(|(key, _)| key.0 == name);
        found.map(|(_, value)| *value)
    }
}

pub(super) fn list(value: &RawValue) -> Option<Vec<&RawValue>> {
    let text = Some(value.get()).filter(|text| text.starts_with('['))?;
    serde_json::from_str(text).ok()
}

pub(super) fn number(value: &RawValue) -> Option<i64> {
    let read: i64 = value.get().parse().ok()?;
    (read.unsigned_abs() <= MAX_NUMBER).then_some(read)
}
