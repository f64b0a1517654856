//! The codec of the nodes: it counts the bytes of all messages.

use std::sync::Arc;

use bytes::{Buf as _, Bytes};
use tonic::Status;
use tonic::codec::{Codec, DecodeBuf, Decoder, EncodeBuf, Encoder};

use super::codec::BytesCodec;
use super::metrics::NodeMetrics;

/// Passes encoded messages on, and counts them at a node.
#[derive(Clone, Debug)]
pub(super) struct CountedCodec(pub(super) Arc<NodeMetrics>);

impl Codec for CountedCodec {
    type Encode = Bytes;
    type Decode = Bytes;
    type Encoder = Self;
    type Decoder = Self;

    fn encoder(&mut self) -> Self {
        self.clone()
    }

    fn decoder(&mut self) -> Self {
        self.clone()
    }
}

impl Encoder for CountedCodec {
    type Item = Bytes;
    type Error = Status;

    fn encode(&mut self, message: Bytes, buffer: &mut EncodeBuf<'_>) -> Result<(), Status> {
        self.0.client_sent_bytes.inc_by(message.len() as u64);
        BytesCodec.encode(message, buffer)
    }
}

impl Decoder for CountedCodec {
    type Item = Bytes;
    type Error = Status;

    fn decode(&mut self, buffer: &mut DecodeBuf<'_>) -> Result<Option<Bytes>, Status> {
        let bytes = buffer.remaining() as u64;
        self.0.client_received_bytes.inc_by(bytes);
        BytesCodec.decode(buffer)
    }
}
