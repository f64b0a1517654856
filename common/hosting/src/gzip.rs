//! The compression in which the app's files travel.

use std::io::{Read as _, Result, Write as _};

use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;

/// Compresses a file as web hosts do.
pub fn compress(content: &[u8]) -> Vec<u8> {
    compress_with(Compression::default(), content)
}

/// Compresses a file several times as fast, for a browser that is waiting for it.
pub fn compress_quickly(content: &[u8]) -> Vec<u8> {
    compress_with(Compression::fast(), content)
}

fn compress_with(level: Compression, content: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), level);
    let compressed = encoder.write_all(content).and_then(|()| encoder.finish());
    compressed.expect("memory can be written to")
}

/// The opposite of [`compress`].
pub fn decompress(compressed: &[u8]) -> Result<Vec<u8>> {
    let mut content = Vec::new();
    GzDecoder::new(compressed).read_to_end(&mut content)?;
    Ok(content)
}

/// Whether a client with this header `Accept-Encoding` asks for gzip. Every browser does, but `curl` does not.
pub fn is_accepted(encodings: &str) -> bool {
    encodings.split(',').any(|encoding| {
        let (name, weight) = encoding.split_once(';').unwrap_or((encoding, ""));
        let quality = weight.split_once('=').map(|(_, it)| it.trim().parse());
        name.trim().eq_ignore_ascii_case("gzip") && quality != Some(Ok(0.0_f32))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn gzip_is_sent_only_on_request() {
        for wish in ["gzip", "br, GZIP , zstd", "deflate,gzip;q=0.5"] {
            assert!(is_accepted(wish), "{wish}");
        }
        for wish in ["", "identity", "br", "gzip;q=0", "br, gzip; q=0.000"] {
            assert!(!is_accepted(wish), "{wish}");
        }
    }
}
