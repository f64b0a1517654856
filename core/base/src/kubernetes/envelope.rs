//! The two formats in which Kubernetes stores an object: protobuf and JSON.

use super::wire::{Raw, field};

/// The beginning of a value in protobuf (kubernetes/apimachinery, `pkg/runtime/serializer/protobuf`).
const MAGIC: &[u8] = b"k8s\0";

/// Fields of the envelope, `runtime.Unknown`, and of the type in it.
const TYPE: u32 = 1;
const OBJECT: u32 = 2;
const API_VERSION: u32 = 1;
const KIND: u32 = 2;

/// A value that can be an object.
#[derive(Clone, Copy, Debug)]
pub(super) enum Stored<'a> {
    Protobuf {
        api_version: &'a str,
        kind: &'a str,
        /// The message with the fields of the object.
        message: &'a [u8],
    },
    /// Types that were added to Kubernetes later are kept as JSON.
    Json(&'a [u8]),
}

impl<'a> Stored<'a> {
    /// Recognises the format of a value; `None` if it is not an object of Kubernetes.
    pub(super) fn read(value: &'a [u8]) -> Option<Self> {
        let Some(envelope) = value.strip_prefix(MAGIC) else {
            // Kubernetes writes the type first.
            let is_object =
                value.starts_with(b"{\"kind\":") || value.starts_with(b"{\"apiVersion\":");
            return is_object.then_some(Self::Json(value));
        };
        let of = field(envelope, TYPE)?.bytes()?;
        let text = |number| field(of, number).and_then(Raw::text);
        Some(Self::Protobuf {
            api_version: text(API_VERSION)?,
            kind: text(KIND)?,
            message: field(envelope, OBJECT)?.bytes()?,
        })
    }
}
