//! Replaces the crate `protobuf` 2, of which the raft crate needs only this trait.
//!
//! The messages themselves are encoded by prost. So the real crate, which has an open advisory and is slow
//! to compile, would be of no use.

use std::error::Error;
use std::fmt;

// Ties the compiled crate to this clone, as `.cargo/config.toml` explains.
const _: Option<&str> = option_env!("GLASSRAFT_CLONE");

/// An encodable message.
pub trait Message {
    /// The encoded size in bytes.
    fn compute_size(&self) -> u32;

    /// Encodes the message.
    ///
    /// # Errors
    /// Never. `protobuf` has this signature.
    fn write_to_bytes(&self) -> Result<Vec<u8>, ProtobufError>;

    /// Decodes fields, and merges them into the message.
    ///
    /// # Errors
    /// The bytes are not a message of this type.
    fn merge_from_bytes(&mut self, bytes: &[u8]) -> Result<(), ProtobufError>;
}

impl<M: prost::Message> Message for M {
    fn compute_size(&self) -> u32 {
        u32::try_from(self.encoded_len()).unwrap_or(u32::MAX)
    }

    fn write_to_bytes(&self) -> Result<Vec<u8>, ProtobufError> {
        Ok(self.encode_to_vec())
    }

    fn merge_from_bytes(&mut self, bytes: &[u8]) -> Result<(), ProtobufError> {
        self.merge(bytes).map_err(ProtobufError)
    }
}

/// Why bytes are not a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProtobufError(prost::DecodeError);

impl fmt::Display for ProtobufError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl Error for ProtobufError {}
