//! Helpers for files in JSON, to be named in attributes such as `#[serde(with)]`.
//!
//! Derived code alone would also read a struct from an array of its fields, which the schema of scenario
//! files forbids. And where it expects an enum, its errors do not say what it found.

use std::fmt;
use std::marker::PhantomData;

use serde::de::value::{self, MapAccessDeserializer};
use serde::de::{
    Deserialize, Deserializer, Error, IgnoredAny, IntoDeserializer as _, MapAccess, SeqAccess,
    Unexpected, Visitor,
};
use serde::ser::{Serialize, Serializer};

/// Reads a struct, or an enum whose variants all have fields, from an object.
pub fn object<'de, T, D>(deserializer: D) -> Result<T, D::Error>
where
    T: Deserialize<'de>,
    D: Deserializer<'de>,
{
    deserializer.deserialize_any(ObjectVisitor::<T, false>(PhantomData))
}

/// Reads an enum from the name of a variant, or from an object if the variant has fields.
pub fn name_or_object<'de, T, D>(deserializer: D) -> Result<T, D::Error>
where
    T: Deserialize<'de>,
    D: Deserializer<'de>,
{
    deserializer.deserialize_any(ObjectVisitor::<T, true>(PhantomData))
}

#[derive(Debug)]
struct ObjectVisitor<T, const NAMES: bool>(PhantomData<T>);

impl<'de, T: Deserialize<'de>, const NAMES: bool> Visitor<'de> for ObjectVisitor<T, NAMES> {
    type Value = T;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if NAMES {
            "a name or an object"
        } else {
            "an object"
        })
    }

    fn visit_str<E: Error>(self, name: &str) -> Result<T, E> {
        if NAMES {
            T::deserialize(name.into_deserializer())
        } else {
            Err(E::invalid_type(Unexpected::Str(name), &self))
        }
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<T, A::Error> {
        let value = T::deserialize(MapAccessDeserializer::new(&mut map))?;
        // A struct reads all fields, an enum only one.
        match map.next_key::<IgnoredAny>()? {
            Some(_) => Err(A::Error::custom("expected exactly one field")),
            None => Ok(value),
        }
    }
}

/// A value in a list or an option that is read by [`object`].
#[derive(Debug)]
pub struct Object<T>(pub T);

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Object<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        object(deserializer).map(Self)
    }
}

/// A number of 64 bits. Above 2^53 − 1 it is written as a string of digits, because many JSON
/// parsers round larger numbers.
#[derive(Clone, Copy, Debug)]
pub struct Number64(pub u64);

/// The largest integer that every JSON parser keeps exactly: 2^53 − 1.
const MAX_SAFE_INTEGER: u64 = (1 << 53) - 1;

impl Serialize for Number64 {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.0 <= MAX_SAFE_INTEGER {
            return serializer.serialize_u64(self.0);
        }
        serializer.collect_str(&self.0)
    }
}

impl<'de> Deserialize<'de> for Number64 {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(Number64Visitor)
    }
}

#[derive(Debug)]
struct Number64Visitor;

impl Visitor<'_> for Number64Visitor {
    type Value = Number64;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a whole number from 0 to 2^64 - 1, as a number or a string of digits")
    }

    fn visit_u64<E: Error>(self, number: u64) -> Result<Number64, E> {
        Ok(Number64(number))
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Number64, E> {
        // `parse` also takes a plus sign.
        let number = if text.starts_with('+') {
            None
        } else {
            text.parse().ok()
        };
        let invalid = || E::invalid_value(Unexpected::Str(text), &self);
        number.map(Number64).ok_or_else(invalid)
    }
}

/// Writes a number like [`Number64`].
pub mod number64 {
    use serde::{Deserialize as _, Deserializer, Serialize as _, Serializer};

    use super::Number64;

    /// Writes the number.
    pub fn serialize<S: Serializer>(number: &u64, serializer: S) -> Result<S::Ok, S::Error> {
        Number64(*number).serialize(serializer)
    }

    /// Reads the number.
    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u64, D::Error> {
        Number64::deserialize(deserializer).map(|number| number.0)
    }
}

/// Writes a variant as its only field.
pub mod only_field {
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    /// Writes the field.
    pub fn serialize<T: Serialize, S: Serializer>(
        field: &T,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        field.serialize(serializer)
    }

    /// Reads the field.
    pub fn deserialize<'de, T: Deserialize<'de>, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<T, D::Error> {
        super::object(deserializer)
    }
}

/// Writes a variant without fields as `{}`, so that it has the same form as the variants with fields.
pub mod no_fields {
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    #[derive(Debug, Serialize, Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Empty {}

    /// Writes a variant without fields.
    pub fn serialize<S: Serializer>(serializer: S) -> Result<S::Ok, S::Error> {
        Empty {}.serialize(serializer)
    }

    /// Reads a variant without fields.
    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<(), D::Error> {
        super::object(deserializer).map(|Empty {}| ())
    }
}

/// For `#[serde(deserialize_with)]`: reads a list of at most `MAX` items. A longer one is
/// refused before it takes memory.
pub fn at_most<'de, const MAX: usize, T, D>(deserializer: D) -> Result<Vec<T>, D::Error>
where
    T: Deserialize<'de>,
    D: Deserializer<'de>,
{
    deserializer.deserialize_seq(ListVisitor::<MAX, T>(Vec::new()))
}

#[derive(Debug)]
struct ListVisitor<const MAX: usize, T>(Vec<T>);

impl<'de, const MAX: usize, T: Deserialize<'de>> Visitor<'de> for ListVisitor<MAX, T> {
    type Value = Vec<T>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a list of at most {MAX} items")
    }

    fn visit_seq<A: SeqAccess<'de>>(mut self, mut items: A) -> Result<Vec<T>, A::Error> {
        while let Some(item) = items.next_element()? {
            if self.0.len() == MAX {
                return Err(A::Error::invalid_length(MAX + 1, &self));
            }
            self.0.push(item);
        }
        Ok(self.0)
    }
}

/// The names of the variants of an enum that derives [`Deserialize`].
pub fn variants<'de, T: Deserialize<'de>>() -> &'static [&'static str] {
    let mut names = VariantNames(&[]);
    let _always_fails = T::deserialize(&mut names);
    names.0
}

/// Records the names that derived code passes to `deserialize_enum`, and then fails.
#[derive(Debug)]
struct VariantNames(&'static [&'static str]);

impl<'de> Deserializer<'de> for &mut VariantNames {
    type Error = value::Error;

    fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Result<V::Value, value::Error> {
        Err(value::Error::custom(""))
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        variants: &'static [&'static str],
        _: V,
    ) -> Result<V::Value, value::Error> {
        self.0 = variants;
        Err(value::Error::custom(""))
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf option unit
        unit_struct newtype_struct seq tuple tuple_struct map struct identifier ignored_any
    }
}
