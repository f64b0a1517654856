//! The messages of etcd's API, described once: as structs, and as tables for the readers and writers of JSON.
//!
//! `prost` keeps neither the JSON names of fields nor their types at run time.

/// The fields of a message, by ascending number.
#[derive(Debug)]
pub struct MessageSchema(pub(super) &'static [FieldSchema]);

#[derive(Debug)]
pub(super) struct FieldSchema {
    pub(super) number: u16,
    /// The name in the proto and in JSON.
    pub(super) name: &'static str,
    pub(super) kind: FieldType,
    /// Whether the field is repeated.
    pub(super) is_list: bool,
}

#[derive(Clone, Copy, Debug)]
pub(super) enum FieldType {
    Bool,
    Int64,
    Uint64,
    Uint32,
    String,
    Bytes,
    Enum(&'static EnumSchema),
    /// A nested message. Its schema comes from a function, because messages may contain themselves.
    Message(fn() -> &'static MessageSchema),
}

/// An enumeration, with the names of its values from 0 on.
#[derive(Debug)]
pub(super) struct EnumSchema {
    /// The Go type, as in etcd's error messages.
    pub(super) name: &'static str,
    pub(super) values: &'static [&'static str],
}

/// A message with a table of its fields.
pub(super) trait Described {
    fn schema() -> &'static MessageSchema;
}

/// A field of a message that is described by hand, because it has a `oneof`.
pub(super) const fn field(number: u16, name: &'static str, kind: FieldType) -> FieldSchema {
    FieldSchema {
        number,
        name,
        kind,
        is_list: false,
    }
}

/// A field that holds a nested message, in a message that is described by hand.
pub(super) const fn message(
    number: u16,
    name: &'static str,
    schema: fn() -> &'static MessageSchema,
) -> FieldSchema {
    field(number, name, FieldType::Message(schema))
}

/// Defines messages and enumerations in the words of etcd's proto files. A field has its name, its name in JSON where
/// that differs, its type and its number: `id("ID"): int64 = 1`.
macro_rules! messages {
    () => {};
    ($(#[doc = $doc:literal])+ enumeration $name:ident $go_name:literal {
        $($(#[doc = $about:literal])+ $value:ident($json:literal) = $number:literal,)+
    } $($rest:tt)*) => {
        $(#[doc = $doc])+
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, prost::Enumeration)]
        #[repr(i32)]
        pub enum $name { $($(#[doc = $about])+ $value = $number,)+ }

        impl $name {
            pub(in crate::etcd_api) const SCHEMA: &'static $crate::etcd_api::schema::EnumSchema =
                &$crate::etcd_api::schema::EnumSchema { name: $go_name, values: &[$($json),+] };
        }

        messages! { $($rest)* }
    };
    ($(#[doc = $doc:literal])+ $name:ident { $($fields:tt)* } $($rest:tt)*) => {
        messages!(@field $name [$(#[doc = $doc])+] [] [] $($fields)*);
        messages! { $($rest)* }
    };

    // All fields are read.
    (@field $name:ident [$($doc:tt)*] [$($fields:tt)*] [$($schema:tt)*]) => {
        $($doc)*
        #[derive(Clone, PartialEq, Eq, prost::Message)]
        pub struct $name { $($fields)* }

        impl $crate::etcd_api::schema::Described for $name {
            fn schema() -> &'static $crate::etcd_api::schema::MessageSchema {
                static SCHEMA: $crate::etcd_api::schema::MessageSchema =
                    $crate::etcd_api::schema::MessageSchema(&[$($schema)*]);
                &SCHEMA
            }
        }
    };
    (@field $name:ident $doc:tt $fields:tt $schema:tt
        $(#[doc = $about:literal])* $field:ident($json:literal): $($rest:tt)*) => {
        messages!(@type $name $doc $fields $schema [$(#[doc = $about])*] $field $json, $($rest)*);
    };
    (@field $name:ident $doc:tt $fields:tt $schema:tt
        $(#[doc = $about:literal])* $field:ident: $($rest:tt)*) => {
        messages!(@type $name $doc $fields $schema [$(#[doc = $about])*] $field stringify!($field), $($rest)*);
    };

    // The type of a field: that of the struct, and that of the table.
    (@type $name:ident $doc:tt $fields:tt $schema:tt $about:tt $field:ident $json:expr,
        bool = $number:tt, $($rest:tt)*) => {
        messages!(@add $name $doc $fields $schema $about $field $json, [bool] bool, Bool, false, $number, $($rest)*);
    };
    (@type $name:ident $doc:tt $fields:tt $schema:tt $about:tt $field:ident $json:expr,
        int64 = $number:tt, $($rest:tt)*) => {
        messages!(@add $name $doc $fields $schema $about $field $json, [int64] i64, Int64, false, $number, $($rest)*);
    };
    (@type $name:ident $doc:tt $fields:tt $schema:tt $about:tt $field:ident $json:expr,
        uint64 = $number:tt, $($rest:tt)*) => {
        messages!(@add $name $doc $fields $schema $about $field $json, [uint64] u64, Uint64, false, $number, $($rest)*);
    };
    (@type $name:ident $doc:tt $fields:tt $schema:tt $about:tt $field:ident $json:expr,
        uint32 = $number:tt, $($rest:tt)*) => {
        messages!(@add $name $doc $fields $schema $about $field $json, [uint32] u32, Uint32, false, $number, $($rest)*);
    };
    (@type $name:ident $doc:tt $fields:tt $schema:tt $about:tt $field:ident $json:expr,
        string = $number:tt, $($rest:tt)*) => {
        messages!(@add $name $doc $fields $schema $about $field $json,
            [string] String, String, false, $number, $($rest)*);
    };
    (@type $name:ident $doc:tt $fields:tt $schema:tt $about:tt $field:ident $json:expr,
        repeated string = $number:tt, $($rest:tt)*) => {
        messages!(@add $name $doc $fields $schema $about $field $json,
            [string, repeated] Vec<String>, String, true, $number, $($rest)*);
    };
    (@type $name:ident $doc:tt $fields:tt $schema:tt $about:tt $field:ident $json:expr,
        bytes = $number:tt, $($rest:tt)*) => {
        messages!(@add $name $doc $fields $schema $about $field $json,
            [bytes = "bytes"] bytes::Bytes, Bytes, false, $number, $($rest)*);
    };
    (@type $name:ident $doc:tt $fields:tt $schema:tt $about:tt $field:ident $json:expr,
        repeated bytes = $number:tt, $($rest:tt)*) => {
        messages!(@add $name $doc $fields $schema $about $field $json,
            [bytes = "bytes", repeated] Vec<bytes::Bytes>, Bytes, true, $number, $($rest)*);
    };
    (@type $name:ident $doc:tt $fields:tt $schema:tt $about:tt $field:ident $json:expr,
        enumeration $of:ident = $number:tt, $($rest:tt)*) => {
        messages!(@add $name $doc $fields $schema $about $field $json,
            [enumeration($of)] i32, Enum($of::SCHEMA), false, $number, $($rest)*);
    };
    (@type $name:ident $doc:tt $fields:tt $schema:tt $about:tt $field:ident $json:expr,
        repeated enumeration $of:ident = $number:tt, $($rest:tt)*) => {
        messages!(@add $name $doc $fields $schema $about $field $json,
            [enumeration($of), repeated] Vec<i32>, Enum($of::SCHEMA), true, $number, $($rest)*);
    };
    (@type $name:ident $doc:tt $fields:tt $schema:tt $about:tt $field:ident $json:expr,
        optional $of:ident = $number:tt, $($rest:tt)*) => {
        messages!(@add $name $doc $fields $schema $about $field $json,
            [message, optional] Option<$of>,
            Message(<$of as $crate::etcd_api::schema::Described>::schema), false, $number, $($rest)*);
    };
    (@type $name:ident $doc:tt $fields:tt $schema:tt $about:tt $field:ident $json:expr,
        repeated $of:ident = $number:tt, $($rest:tt)*) => {
        messages!(@add $name $doc $fields $schema $about $field $json,
            [message, repeated] Vec<$of>,
            Message(<$of as $crate::etcd_api::schema::Described>::schema), true, $number, $($rest)*);
    };

    (@add $name:ident $doc:tt [$($fields:tt)*] [$($schema:tt)*] [$($about:tt)*] $field:ident $json:expr,
        [$($prost:tt)*] $type:ty, $kind:ident $(($of:expr))?, $is_list:literal, $number:tt, $($rest:tt)*) => {
        messages!(@field $name $doc
            [$($fields)* $($about)* #[prost($($prost)*, tag = $number)] pub $field: $type,]
            [$($schema)* $crate::etcd_api::schema::FieldSchema {
                number: $number,
                name: $json,
                kind: $crate::etcd_api::schema::FieldType::$kind$(($of))?,
                is_list: $is_list,
            },]
            $($rest)*);
    };
}

pub(super) use messages;
