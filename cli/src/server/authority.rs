//! Lets old clients of etcd in.
//!
//! For some calls (`endpoint status`, for example) they send a URL as the `:authority` of an HTTP/2
//! request, where only a host is allowed (etcd #13192). Go's server takes it, but `h2` refuses the
//! request. Nothing here reads that field, so such a value is replaced on the way by one of the same
//! length.

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};

/// How an HTTP/2 connection begins.
const PREFACE: &[u8] = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

const FRAME_HEADER_BYTES: usize = 9;

/// The longest frame, unless the server allows more (RFC 9113, section 4.2).
const MAX_FRAME_BYTES: usize = 16_384;

const HEADERS: u8 = 1;
const PADDED: u8 = 0x08;
const PRIORITY: u8 = 0x20;

/// The index of `:authority` in HPACK's static table (RFC 7541, appendix A).
const AUTHORITY: usize = 1;

/// `http://` and `https:/`, as they are and in HPACK's Huffman code. The code of `http://` has one more bit.
const URL_STARTS: [&[u8]; 4] = [
    b"http://",
    b"https:/",
    &[0x9d, 0x29, 0xae, 0xe3, 0x0c],
    &[0x9d, 0x29, 0xad, 0x17, 0x18],
];

/// A connection whose requests are corrected while they are read.
#[derive(Debug)]
pub(super) struct Corrected<S> {
    connection: S,
    /// The bytes that were read from the connection, but not yet by the server.
    buffer: Vec<u8>,
    /// The number of bytes in `buffer` that were corrected.
    corrected: usize,
    /// The number of bytes after the corrected ones that need no correction. They may not have arrived yet.
    skipped: usize,
    protocol: Protocol,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Protocol {
    Unknown,
    Http1,
    Http2,
}

impl<S> Corrected<S> {
    pub(super) fn new(connection: S) -> Self {
        Self {
            connection,
            buffer: Vec::new(),
            corrected: 0,
            skipped: 0,
            protocol: Protocol::Unknown,
        }
    }

    /// Corrects the new bytes, up to a frame that has not arrived completely.
    fn correct(&mut self) {
        if self.protocol == Protocol::Unknown {
            let known = self.buffer.len().min(PREFACE.len());
            if self.buffer[..known] != PREFACE[..known] {
                self.protocol = Protocol::Http1;
            } else if known == PREFACE.len() {
                self.protocol = Protocol::Http2;
                self.skipped = known;
            }
        }
        match self.protocol {
            Protocol::Unknown => {}
            Protocol::Http1 => self.corrected = self.buffer.len(),
            Protocol::Http2 => while self.correct_frame() {},
        }
    }

    /// Returns whether more bytes may follow that can be corrected.
    fn correct_frame(&mut self) -> bool {
        let arrived = self.skipped.min(self.buffer.len() - self.corrected);
        self.skipped -= arrived;
        self.corrected += arrived;
        let rest = &mut self.buffer[self.corrected..];
        let Some((header, payload)) = rest.split_at_mut_checked(FRAME_HEADER_BYTES) else {
            return false;
        };
        let len =
            usize::from(header[0]) << 16 | usize::from(header[1]) << 8 | usize::from(header[2]);
        // The server refuses longer frames.
        if header[3] == HEADERS && len <= MAX_FRAME_BYTES {
            let flags = header[4];
            let Some(payload) = payload.get_mut(..len) else {
                return false;
            };
            let padding = usize::from(flags & PADDED != 0);
            let priority = if flags & PRIORITY != 0 { 5 } else { 0 };
            if let Some(fields) = payload.get_mut(padding + priority..) {
                let _undecodable = correct_fields(fields);
            }
        }
        self.skipped = FRAME_HEADER_BYTES + len;
        true
    }
}

/// Goes through encoded header fields (RFC 7541, section 6), and replaces a URL as the authority. `None`
/// at the end.
fn correct_fields(mut fields: &mut [u8]) -> Option<()> {
    loop {
        let first = *fields.first()?;
        let prefix_bits = match first {
            // An indexed field has no value, and neither has a new size of the table.
            0x80.. => {
                take_integer(&mut fields, 7)?;
                continue;
            }
            0x40.. => 6,
            0x20.. => {
                take_integer(&mut fields, 5)?;
                continue;
            }
            _ => 4,
        };
        let name = take_integer(&mut fields, prefix_bits)?;
        if name == 0 {
            take_string(&mut fields)?;
        }
        let (length, value) = take_string(&mut fields)?;
        if name == AUTHORITY && URL_STARTS.iter().any(|start| value.starts_with(start)) {
            // Without the flag of the Huffman code.
            *length &= 0x7f;
            value.fill(b'x');
        }
    }
}

/// Takes an integer with a prefix of so many bits (section 5.1).
fn take_integer(bytes: &mut &mut [u8], prefix_bits: u32) -> Option<usize> {
    let max = (1_usize << prefix_bits) - 1;
    let mut value = usize::from(*bytes.split_off_first_mut()?) & max;
    if value < max {
        return Some(value);
    }
    for shift in (0..28).step_by(7) {
        let byte = usize::from(*bytes.split_off_first_mut()?);
        value += (byte & 0x7f) << shift;
        if byte & 0x80 == 0 {
            return Some(value);
        }
    }
    None
}

/// Takes a string (section 5.2): the first byte of its length, and the encoded string.
fn take_string<'a>(bytes: &mut &'a mut [u8]) -> Option<(&'a mut u8, &'a mut [u8])> {
    let first = bytes.split_off_first_mut()?;
    let mut length = usize::from(*first & 0x7f);
    if length == 0x7f {
        // No host is that long, so the string stays as it is.
        let mut more = 0;
        for shift in (0..28).step_by(7) {
            let byte = usize::from(*bytes.split_off_first_mut()?);
            more += (byte & 0x7f) << shift;
            if byte & 0x80 == 0 {
                break;
            }
        }
        length += more;
    }
    Some((first, bytes.split_off_mut(..length)?))
}

impl<S: AsyncRead + Unpin> AsyncRead for Corrected<S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        out: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        while self.corrected == 0 {
            let mut bytes = [0; 8 * 1024];
            let mut buffer = ReadBuf::new(&mut bytes);
            ready!(Pin::new(&mut self.connection).poll_read(context, &mut buffer))?;
            let read = buffer.filled();
            if read.is_empty() {
                // The end; an incomplete frame does not matter any longer.
                return Poll::Ready(Ok(()));
            }
            self.buffer.extend_from_slice(read);
            self.correct();
        }
        let len = self.corrected.min(out.remaining());
        out.put_slice(&self.buffer[..len]);
        self.buffer.drain(..len);
        self.corrected -= len;
        Poll::Ready(Ok(()))
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for Corrected<S> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.connection).poll_write(context, bytes)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        slices: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.connection).poll_write_vectored(context, slices)
    }

    fn is_write_vectored(&self) -> bool {
        self.connection.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.connection).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.connection).poll_shutdown(context)
    }
}
